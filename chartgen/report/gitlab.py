"""Format findings as a GitLab Code Quality report, which merge requests show at the changed lines."""

from collections.abc import Sequence

from chartgen.findings import Finding
from chartgen.report.finding import (
    format_one_line_with_source,
    get_report_location,
    make_relative_path,
    sort_by_location,
)
from chartgen.report.fingerprint import compute_fingerprints
from chartgen.report.json import dump_json

# GitLab has info, minor, major, critical and blocker
_SEVERITIES = {"error": "critical", "warning": "minor", "note": "info"}


def format_findings(findings: Sequence[Finding]) -> str:
    """Format findings as a JSON array. GitLab requires a file and line for each entry."""
    ordered = sort_by_location(findings)
    entries = [
        {
            "description": format_one_line_with_source(finding),
            "check_name": finding.code,
            "fingerprint": fingerprint,
            "severity": _SEVERITIES[finding.severity],
            "location": {
                "path": make_relative_path(get_report_location(finding).source),
                "lines": {"begin": max(1, get_report_location(finding).line)},
            },
        }
        for finding, fingerprint in zip(ordered, compute_fingerprints(ordered), strict=True)
    ]
    return dump_json(entries)
