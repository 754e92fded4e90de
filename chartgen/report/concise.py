"""Format findings one per line, as compilers do, for grep, quickfix lists and long logs."""

from collections.abc import Sequence

from chartgen.findings import Finding
from chartgen.report.finding import by_place, sentence
from chartgen.values.user_text import visible


def format_findings(findings: Sequence[Finding]) -> str:
    """Format each finding as `file:line:column: severity[code] message; found: …; expected: …; hint: …`."""
    lines = []
    for finding in by_place(findings):
        location = f"{finding.spans[0]}: " if finding.spans else ""
        lines.append(visible(f"{location}{finding.severity}[{finding.code}] {sentence(finding)}"))
    return "".join(line + "\n" for line in lines)
