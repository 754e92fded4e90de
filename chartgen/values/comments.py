"""Parse ignore comments in values files.

`# chartgen: ignore[code] reason` applies to one line, and `# chartgen: ignore-file[code]` to the whole file.
"""

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import yaml

from chartgen.findings import Finding, Span
from chartgen.values.source import Source
from chartgen.values.yaml_text import YamlLoader

# a text without this string has no ignore comments
MARKER = "chartgen:"
_COMMENT = r"(?:^|\s)((?:#|//)\s*chartgen:\s*(.*?)\s*)$"
_IGNORE = r"(ignore|ignore-file)\[\s*([a-z0-9*-]+(?:\s*,\s*[a-z0-9*-]+)*)\s*\](?:\s.*)?"


class IgnoreComment(NamedTuple):
    """A `# chartgen: ignore[...]` or `# chartgen: ignore-file[...]` comment."""

    # the finding codes to ignore
    codes: tuple[str, ...]
    # the line that the comment applies to, or 0 for the whole file
    line: int
    # the location of the comment itself
    span: Span


def parse_ignore_comments(source: Source) -> tuple[list[IgnoreComment], list[Finding]]:
    """Return a source's ignore comments, and warnings about malformed `chartgen:` comments.

    A comment on its own line applies to the next line that is not blank or a comment.
    """
    if MARKER not in "\n".join(source.lines):
        return [], []
    comments: list[IgnoreComment] = []
    warnings: list[Finding] = []
    next_lines = _find_next_content_lines(source.lines)
    for span, directive in _iter_directives(source):
        match = re.fullmatch(_IGNORE, directive)
        if match is None:
            message = "invalid chartgen comment"
            warnings.append(Finding("bad-ignore", message, spans=(span,), found=directive))
            continue
        follows_value = span.text[: span.column - 1].strip()
        line = span.line if follows_value else next_lines[span.line - 1]
        codes = tuple(code.strip() for code in match[2].split(","))
        comments.append(IgnoreComment(codes, 0 if match[1] == "ignore-file" else line, span))
    return comments, warnings


def _find_next_content_lines(lines: Sequence[str]) -> list[int]:
    """Return the number of the next content line after each line. Blank lines and comments are not content.

    A line with no content after it gets its own number.
    """
    numbers, following = [], 0
    for number in range(len(lines), 0, -1):
        numbers.append(following or number)
        text = lines[number - 1].lstrip()
        if text and not text.startswith(("#", "//")):
            following = number
    return numbers[::-1]


def _iter_directives(source: Source) -> Iterator[tuple[Span, str]]:
    """Yield the location and text of each `chartgen:` comment, skipping any `#` inside a scalar."""
    scalars = [] if source.is_embedded else list(_iter_scalar_ranges("\n".join(source.lines)))
    starts = [start for start, _ in scalars]
    for number, line in enumerate(source.lines, 1):
        if MARKER not in line or (match := re.search(_COMMENT, line.rstrip("\r\n"))) is None:
            continue
        position = (number - 1, match.start(1))
        # scalars do not overlap, so only the last one that starts before the comment can contain it
        preceding = bisect_right(starts, position)
        if not preceding or position >= scalars[preceding - 1][1]:
            column = match.start(1) + 1
            yield Span(source.name, number, column, column + len(match[1]), line.rstrip("\r\n")), match[2]


def _iter_scalar_ranges(text: str) -> Iterator[tuple[tuple[int, int], tuple[int, int]]]:
    """Yield the start and end of each scalar as zero-based (line, column) pairs."""
    for token in yaml.scan(text, Loader=YamlLoader):
        if isinstance(token, yaml.ScalarToken):
            start, end = token.start_mark, token.end_mark
            # a block scalar's content starts on the next line
            begin = (start.line + 1, 0) if token.style in ("|", ">") else (start.line, start.column)
            yield begin, (end.line, end.column)
