"""Lay out the text that `explain` prints."""

import json
import re
from collections.abc import Sequence
from textwrap import wrap
from typing import Any

from chartgen.render.yaml_writer import format_block_yaml
from chartgen.report.terminal import make_painter
from chartgen.values.user_text import replace_nonprintable

_LABEL_WIDTH = 11
_CODE_SPAN = re.compile("`[^`]+`")


def wrap_paragraph(text: str, width: int) -> list[str]:
    return wrap(text, width - 2, initial_indent="  ", subsequent_indent="  ")


def format_row(label: str, text: str, width: int) -> list[str]:
    """Format a label and its wrapped text, preserving line breaks."""
    margin = " " * (_LABEL_WIDTH + 2)
    rows: list[str] = []
    for line in map(replace_nonprintable, text.split("\n")):
        rows += wrap(line, width - len(margin), break_on_hyphens=False, replace_whitespace=False) or [""]
    return [f"  {label:<{_LABEL_WIDTH}}{rows[0]}", *(margin + row for row in rows[1:])]


def format_table(rows: Sequence[tuple[str, str, str]], width: int) -> list[str]:
    key_width, default_width = (max(len(row[column]) for row in rows) for column in (0, 1))
    lines = []
    for key, default, summary in rows:
        line = f"    {key:<{key_width}}  {default:<{default_width}}  {summary}"
        lines.append(line.rstrip() if len(line) <= width else line[: width - 1].rstrip() + "…")
    return lines


def format_json_or_yaml(value: Any) -> str:
    """Format a value as one line of JSON or, if that is long, as YAML or a raw string."""
    text = json.dumps(value, ensure_ascii=False)
    if len(text) <= 60:
        return text
    return (value if isinstance(value, str) else format_block_yaml(value)).rstrip("\n")


def format_markdown(markdown: str, width: int, colour: bool) -> str:
    """Format Markdown for a terminal with bold headings, indented code and wrapped text."""
    lines: list[str] = []
    is_code = False
    for line in markdown.splitlines():
        if line.startswith("```"):
            is_code = not is_code
        elif is_code:
            lines.append(f"    {line}".rstrip())
        elif line.startswith("#"):
            lines.append(make_painter(colour)(line.lstrip("# "), "1"))
        else:
            # do not wrap inside code spans
            unbreakable = _CODE_SPAN.sub(lambda span: span[0].replace(" ", "\xa0"), line)
            indent = "  " if line.startswith("- ") else ""
            wrapped = wrap(unbreakable, width, break_on_hyphens=False, subsequent_indent=indent, break_long_words=False)
            lines += [wrapped_line.replace("\xa0", " ") for wrapped_line in wrapped] or [""]
    return "\n".join(lines) + "\n"
