"""Format findings one per line, as compilers do, for grep, quickfix lists and long logs."""

from collections.abc import Sequence

from chartgen.findings import Finding
from chartgen.report.finding import format_one_line, sort_by_location
from chartgen.values.user_text import replace_nonprintable


def format_findings(findings: Sequence[Finding]) -> str:
    """Format each finding as `file:line:column: severity[code] message; found: …; expected: …; hint: …`."""
    lines = []
    for finding in sort_by_location(findings):
        location = f"{finding.spans[0]}: " if finding.spans else ""
        lines.append(replace_nonprintable(f"{location}{finding.severity}[{finding.code}] {format_one_line(finding)}"))
    return "".join(line + "\n" for line in lines)
