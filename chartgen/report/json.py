"""Format findings as JSON, as specified by schema/report.schema.json."""

import json
import re
from collections.abc import Sequence
from typing import Any

from chartgen.findings import Finding, flatten_findings, format_path
from chartgen.report.finding import sort_by_location
from chartgen.version import __version__

VERSION = 1


def format_findings(findings: Sequence[Finding], **results: Any) -> str:
    """Format the JSON report: the findings, the error and warning counts, and the command's other `results`."""
    report = {
        "version": VERSION,
        "tool": f"chartgen {__version__}",
        "errors": sum(finding.severity == "error" for finding in findings),
        "warnings": sum(finding.severity == "warning" for finding in findings),
        "diagnostics": [_serialize_finding(finding) for finding in sort_by_location(findings)],
        **results,
    }
    return dump_json(report)


def dump_json(data: Any) -> str:
    """Serialize data as JSON. Characters that UTF-8 cannot encode, such as a Latin-1 byte in a path, become U+FFFD."""
    return re.sub("[\ud800-\udfff]", "\ufffd", json.dumps(data, indent=2, ensure_ascii=False)) + "\n"


def _serialize_finding(finding: Finding) -> dict[str, Any]:
    """Convert a finding to JSON data as specified by schema/report.schema.json."""
    return {
        "code": finding.code,
        "severity": finding.severity,
        "message": finding.message,
        "path": format_path(finding.path),
        "spans": [
            {
                "source": span.source,
                "line": max(1, span.line),
                "column": max(1, span.column),
                "endColumn": max(1, span.end_column, span.column),
            }
            for span in finding.spans
        ],
        "found": finding.found,
        "expected": finding.expected,
        "hint": finding.hint,
        "fixable": any(leaf.fix for leaf in flatten_findings([finding])),
        "parts": [_serialize_finding(part) for part in finding.parts],
        "charts": list(finding.charts),
    }
