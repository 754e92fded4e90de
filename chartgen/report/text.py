"""Format findings for a terminal: each with its underlined source line, and a count at the end."""

import re
import unicodedata
from collections.abc import Sequence

from chartgen.findings import Finding, Span, format_path
from chartgen.report.finding import list_affected_charts, list_finding_details, list_part_hints, sort_by_location
from chartgen.report.terminal import Paint, make_painter
from chartgen.secrets.findings import collapse_masks
from chartgen.values.user_text import replace_nonprintable

# ANSI codes
_COLORS = {"error": "31;1", "warning": "33;1", "note": "36;1"}
_HINT_WITH_COMMAND = r"(?P<sentence>.*(?:\brun|\bwith|:)) `(?P<command>[a-z][\w-]* [^`]+)`"


def format_findings(findings: Sequence[Finding], *, use_color: bool = False, width: int = 120) -> str:
    """Format findings for a terminal with `width` columns."""
    if not findings:
        return ""
    paint = make_painter(use_color)
    blocks = ["\n".join(_format_finding(finding, width, paint)) for finding in sort_by_location(findings)]
    return "\n\n".join([*blocks, format_severity_counts(findings)]) + "\n"


def _format_finding(finding: Finding, width: int, paint: Paint) -> list[str]:
    """Return the output lines for one finding."""
    color = _COLORS[finding.severity]
    lines = [f"{paint(finding.severity, color)}[{finding.code}]: {paint(replace_nonprintable(finding.message), '1')}"]
    gutter = max((len(str(span.line)) for span in finding.spans), default=1)
    margin = " " * gutter
    for span in finding.spans:
        lines.append(f"{margin}{paint('-->', '34')} {replace_nonprintable(str(span))}")
        if span.text:
            lines.extend(_format_excerpt(collapse_masks(span), gutter, width, color, paint))
    for label, detail in (*list_finding_details(finding), *list_affected_charts(finding)):
        sentence, command = _split_command(detail) if label == "hint" else (detail, "")
        lines.append(f"{margin} {paint('= ' + label, '36')}: {replace_nonprintable(sentence)}")
        if command:
            lines.append(f"{margin}     {replace_nonprintable(command)}")
    for location, hint in list_part_hints(finding):
        lines.append(f"{margin} {paint('=', '36')} {replace_nonprintable(location)}: {replace_nonprintable(hint)}")
    if not finding.spans and finding.path:
        lines.append(f"{margin} {paint('= at', '36')}: {replace_nonprintable(format_path(finding.path))}")
    return lines


def _split_command(hint: str) -> tuple[str, str]:
    """Split off the command at the end of a hint, so that it can be printed on its own line, ready to paste."""
    match = re.fullmatch(_HINT_WITH_COMMAND, hint)
    return (f"{match['sentence'].removesuffix(':')}:", match["command"]) if match else (hint, "")


def _format_excerpt(span: Span, gutter: int, width: int, color: str, paint: Paint) -> list[str]:
    """Return the source line with the span underlined. A long line is cropped so that the span stays visible."""
    available = max(20, width - gutter - 3)
    start = span.column - 1
    length = max(1, span.end_column - span.column)
    # the span reserves at most two thirds of the width; the text before it gets the rest
    marked = _truncate_to_width(replace_nonprintable(span.text[start : start + min(length, available)]), available)
    lead_width = available - min(_measure_width(marked), 2 * available // 3)
    lead = replace_nonprintable(span.text[max(0, start - lead_width) : start])
    while _measure_width(lead) > lead_width:
        lead = lead[1:]
    excerpt = _truncate_to_width(lead + replace_nonprintable(span.text[start : start + available]), available)
    caret_count = max(1, min(_measure_width(marked), available - _measure_width(lead)))
    bar = paint("|", "34")
    return [
        f"{' ' * gutter} {bar}",
        f"{paint(str(span.line).rjust(gutter), '34')} {bar} {excerpt}".rstrip(),
        f"{' ' * gutter} {bar} {' ' * _measure_width(lead)}{paint('^' * caret_count, color)}",
    ]


def _truncate_to_width(text: str, width: int) -> str:
    """Return the longest prefix of a string that fits in `width` columns."""
    end = min(len(text), width)
    while _measure_width(text[:end]) > width:
        end -= 1
    return text[:end]


def _measure_width(text: str) -> int:
    """Return the number of terminal columns that a string occupies."""
    if text.isascii():
        return len(text)
    return sum(
        0 if unicodedata.combining(char) else 2 if unicodedata.east_asian_width(char) in "WF" else 1 for char in text
    )


def format_severity_counts(findings: Sequence[Finding]) -> str:
    """Summarize the number of findings by severity, such as "2 errors, 1 warning"."""
    counts = [(sum(finding.severity == severity for finding in findings), severity) for severity in _COLORS]
    return ", ".join(f"{number} {severity}{'s' * (number != 1)}" for number, severity in counts if number)
