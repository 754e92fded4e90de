"""Format findings as a GitLab Code Quality report, which merge requests show at the changed lines."""

from collections.abc import Sequence

from chartgen.findings import Finding
from chartgen.report.finding import by_place, line, relative, sentence_with_flag
from chartgen.report.fingerprint import fingerprints
from chartgen.report.json import as_text

# GitLab has info, minor, major, critical and blocker
_SEVERITIES = {"error": "critical", "warning": "minor", "note": "info"}


def format_findings(findings: Sequence[Finding]) -> str:
    """Format findings as a JSON array. GitLab requires a file and line for each entry."""
    ordered = by_place(findings)
    entries = [
        {
            "description": sentence_with_flag(finding),
            "check_name": finding.code,
            "fingerprint": fingerprint,
            "severity": _SEVERITIES[finding.severity],
            "location": {"path": relative(line(finding).source), "lines": {"begin": max(1, line(finding).line)}},
        }
        for finding, fingerprint in zip(ordered, fingerprints(ordered), strict=True)
    ]
    return as_text(entries)
