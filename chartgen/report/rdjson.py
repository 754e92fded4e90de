"""Findings in the format of reviewdog, which posts them as review comments."""

from collections.abc import Sequence
from typing import Any

from chartgen.findings import Finding, Span
from chartgen.report.finding import by_place, is_file, line, relative, sentence_with_flag
from chartgen.report.json import as_text
from chartgen.secrets.policy import MASK

_SEVERITIES = {"error": "ERROR", "warning": "WARNING", "note": "INFO"}


def written(findings: Sequence[Finding]) -> str:
    """A DiagnosticResult (reviewdog's proto/rdf) with a diagnostic for each finding."""
    found = [_diagnostic(finding) for finding in by_place(findings)]
    return as_text({"source": {"name": "chartgen"}, "diagnostics": found})


def _diagnostic(finding: Finding) -> dict[str, Any]:
    data: dict[str, Any] = {
        "message": sentence_with_flag(finding),
        "severity": _SEVERITIES[finding.severity],
        "code": {"value": finding.code},
        "location": _location(line(finding)),
    }
    if others := [span for span in finding.spans if is_file(span)][1:]:
        data["relatedLocations"] = [{"location": _location(span)} for span in others]
    return data


def _location(span: Span) -> dict[str, Any]:
    place: dict[str, Any] = {"path": relative(span.source)}
    if span.line:
        place["range"] = {"start": _position(span, span.column)}
        if span.end_column > span.column:
            place["range"]["end"] = _position(span, span.end_column)
    return place


def _position(span: Span, column: int) -> dict[str, int]:
    """reviewdog counts columns in UTF-8 bytes."""
    before = span.text[: column - 1].replace(MASK, "*")
    return {"line": span.line, "column": column + len(before.encode(errors="surrogatepass")) - len(before)}
