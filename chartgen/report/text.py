"""Findings for people: each with its source line, the place underlined, and a count at the end."""

import unicodedata
from collections.abc import Sequence

from chartgen.findings import Finding, Span, dotted
from chartgen.report.finding import by_place, charts, labelled_details, parts
from chartgen.report.terminal import Paint, painter
from chartgen.secrets.findings import collapse_masks
from chartgen.values.user_text import visible

# ANSI codes
_COLOURS = {"error": "31;1", "warning": "33;1", "note": "36;1"}


def written(findings: Sequence[Finding], *, colour: bool = False, width: int = 120) -> str:
    """The findings for a terminal with `width` columns."""
    if not findings:
        return ""
    paint = painter(colour)
    blocks = ["\n".join(_block(finding, width, paint)) for finding in by_place(findings)]
    return "\n\n".join([*blocks, count(findings)]) + "\n"


def _block(finding: Finding, width: int, paint: Paint) -> list[str]:
    """The lines of one finding."""
    tone = _COLOURS[finding.severity]
    lines = [f"{paint(finding.severity, tone)}[{finding.code}]: {paint(visible(finding.message), '1')}"]
    gutter = max((len(str(span.line)) for span in finding.spans), default=1)
    margin = " " * gutter
    for span in finding.spans:
        lines.append(f"{margin}{paint('-->', '34')} {visible(str(span))}")
        if span.text:
            lines.extend(_excerpt(collapse_masks(span), gutter, width, tone, paint))
    for label, detail in (*labelled_details(finding), *charts(finding)):
        lines.append(f"{margin} {paint('= ' + label, '36')}: {visible(detail)}")
    for place, hint in parts(finding):
        lines.append(f"{margin} {paint('=', '36')} {visible(place)}: {visible(hint)}")
    if not finding.spans and finding.path:
        lines.append(f"{margin} {paint('= at', '36')}: {visible(dotted(finding.path))}")
    return lines


def _excerpt(span: Span, gutter: int, width: int, tone: str, paint: Paint) -> list[str]:
    """The source line with the place underlined. A long line is cut so that the place is visible."""
    room = max(20, width - gutter - 3)
    first = span.column - 1
    length = max(1, span.end_column - span.column)
    # the text before the place gets the rest of the room, at most two thirds
    marked = _fitting(visible(span.text[first : first + min(length, room)]), room)
    before = room - min(_cells(marked), 2 * room // 3)
    lead = visible(span.text[max(0, first - before) : first])
    while _cells(lead) > before:
        lead = lead[1:]
    shown = _fitting(lead + visible(span.text[first : first + room]), room)
    marks = max(1, min(_cells(marked), room - _cells(lead)))
    bar = paint("|", "34")
    return [
        f"{' ' * gutter} {bar}",
        f"{paint(str(span.line).rjust(gutter), '34')} {bar} {shown}".rstrip(),
        f"{' ' * gutter} {bar} {' ' * _cells(lead)}{paint('^' * marks, tone)}",
    ]


def _fitting(text: str, room: int) -> str:
    """The beginning of the text that fits into `room` columns."""
    end = min(len(text), room)
    while _cells(text[:end]) > room:
        end -= 1
    return text[:end]


def _cells(text: str) -> int:
    """The columns of a terminal that a text takes."""
    if text.isascii():
        return len(text)
    return sum(
        0 if unicodedata.combining(char) else 2 if unicodedata.east_asian_width(char) in "WF" else 1 for char in text
    )


def count(findings: Sequence[Finding]) -> str:
    """How many findings there are of each severity, such as "2 errors, 1 warning"."""
    counted = [(sum(finding.severity == word for finding in findings), word) for word in _COLOURS]
    return ", ".join(f"{number} {word}{'s' * (number != 1)}" for number, word in counted if number)
