"""Format findings as rdjson, which reviewdog posts as review comments."""

from collections.abc import Sequence
from typing import Any

from chartgen.findings import Finding, Span
from chartgen.report.finding import (
    format_one_line_with_source,
    get_report_location,
    is_file_span,
    make_relative_path,
    sort_by_location,
)
from chartgen.report.json import dump_json
from chartgen.secrets.policy import MASK

_SEVERITIES = {"error": "ERROR", "warning": "WARNING", "note": "INFO"}


def format_findings(findings: Sequence[Finding]) -> str:
    """Format findings as a DiagnosticResult (reviewdog's proto/rdf)."""
    diagnostics = [_build_diagnostic(finding) for finding in sort_by_location(findings)]
    return dump_json({"source": {"name": "chartgen"}, "diagnostics": diagnostics})


def _build_diagnostic(finding: Finding) -> dict[str, Any]:
    """Convert a finding to an rdjson diagnostic."""
    data: dict[str, Any] = {
        "message": format_one_line_with_source(finding),
        "severity": _SEVERITIES[finding.severity],
        "code": {"value": finding.code},
        "location": _build_location(get_report_location(finding)),
    }
    if related_spans := [span for span in finding.spans if is_file_span(span)][1:]:
        data["relatedLocations"] = [{"location": _build_location(span)} for span in related_spans]
    return data


def _build_location(span: Span) -> dict[str, Any]:
    """Convert a span to an rdjson location. A span without a line number has no range."""
    location: dict[str, Any] = {"path": make_relative_path(span.source)}
    if span.line:
        location["range"] = {"start": _build_position(span, span.column)}
        if span.end_column > span.column:
            location["range"]["end"] = _build_position(span, span.end_column)
    return location


def _build_position(span: Span, column: int) -> dict[str, int]:
    """Return a position with its column in UTF-8 bytes, as reviewdog expects."""
    prefix = span.text[: column - 1].replace(MASK, "*")
    return {"line": span.line, "column": column + len(prefix.encode(errors="surrogatepass")) - len(prefix)}
