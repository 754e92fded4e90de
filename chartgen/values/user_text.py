"""Escape user input for terminals and Markdown, so that its control characters and markup have no effect."""

import re
from collections.abc import Iterable


def replace_nonprintable(text: str) -> str:
    """Replace each nonprintable character with a space or U+FFFD."""
    if text.isprintable():
        return text
    return "".join(char if char.isprintable() else _get_replacement_character(char) for char in text)


def _get_replacement_character(char: str) -> str:
    return " " if char in "\t\u00a0\u3000" else "\ufffd"


def escape_markdown(text: str) -> str:
    """Escape a string for a Markdown paragraph or table cell."""
    return re.sub(r"[`*|~]|\](?=\()", r"\\\g<0>", replace_nonprintable(text)).replace("<", "&lt;")


def format_code_span(text: str) -> str:
    """Format one line as a Markdown code span."""
    text = replace_nonprintable(text)
    ticks = "`" * (_measure_longest_backtick_run(text) + 1)
    # Markdown removes one space on each side; it separates the text's own backticks from the outer ones
    space = " " if text[:1] in "` " or text[-1:] in "` " else ""
    return f"{ticks}{space}{text}{space}{ticks}"


def format_code_cell(text: str) -> str:
    """Format one line as a Markdown code span for a table cell."""
    return format_code_span(text).replace("|", "\\|")


def format_code_block(lines: Iterable[str], language: str = "") -> list[str]:
    """Format lines as a fenced Markdown code block."""
    escaped = [replace_nonprintable(line) for line in lines]
    fence = "`" * max([3, *(_measure_longest_backtick_run(line) + 1 for line in escaped)])
    return [f"{fence}{language}", *escaped, fence]


def _measure_longest_backtick_run(text: str) -> int:
    return max(map(len, re.findall("`+", text)), default=0)
