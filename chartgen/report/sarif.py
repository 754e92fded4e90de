"""Format findings as SARIF 2.1.0, for GitHub code scanning and similar tools."""

import os
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote

from chartgen import rules
from chartgen.findings import Finding, Span, format_path
from chartgen.report.finding import (
    format_one_line_with_source,
    get_report_location,
    is_file_span,
    make_relative_path,
    sort_by_location,
)
from chartgen.report.fingerprint import FINGERPRINT_VERSIONS, compute_fingerprints
from chartgen.report.json import dump_json
from chartgen.version import __version__


def format_findings(findings: Sequence[Finding]) -> str:
    """Format findings as a SARIF log of one run. Every result has a file location, or GitHub would reject the log."""
    ordered = sort_by_location(findings)
    codes = sorted({finding.code for finding in ordered})
    # consumers compare the newest fingerprint version that both reports have
    ids = {version: compute_fingerprints(ordered, version) for version in FINGERPRINT_VERSIONS}
    driver = {"name": "chartgen", "semanticVersion": __version__, "rules": [_build_sarif_rule(code) for code in codes]}
    log = {
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
        "version": "2.1.0",
        "runs": [
            {
                "tool": {"driver": driver},
                "columnKind": "unicodeCodePoints",
                "results": [
                    _build_sarif_result(
                        finding, codes.index(finding.code), {version: ids[version][number] for version in ids}
                    )
                    for number, finding in enumerate(ordered)
                ],
            }
        ],
    }
    return dump_json(log)


def _build_sarif_rule(code: str) -> dict[str, Any]:
    """Return the SARIF rule for a finding code, with its description and help page."""
    description = (
        rules.index_finding_kinds()[code].text if code in rules.index_finding_kinds() else code.replace("-", " ")
    )
    return {
        "id": code,
        "shortDescription": {"text": description},
        "fullDescription": {"text": description},
        "help": {"text": f"{description} See `chartgen explain {code}`.", "markdown": rules.load_finding_page(code)},
    }


def _build_sarif_result(finding: Finding, rule_index: int, ids: dict[str, str]) -> dict[str, Any]:
    """Convert a finding to a SARIF result. `ids` are its fingerprints, by version."""
    name = format_path(finding.path)
    location: dict[str, Any] = {"physicalLocation": _build_physical_location(get_report_location(finding))}
    if name:
        location["logicalLocations"] = [{"fullyQualifiedName": name, "kind": "member"}]
    related_spans = [span for span in finding.spans if is_file_span(span)][1:]
    related_spans += [span for part in finding.parts for span in part.spans[:1] if is_file_span(span)]
    return {
        "ruleId": finding.code,
        "ruleIndex": rule_index,
        "level": finding.severity,
        "message": {"text": format_one_line_with_source(finding)},
        "locations": [location],
        "relatedLocations": [{"physicalLocation": _build_physical_location(span)} for span in related_spans],
        "partialFingerprints": ids,
    }


def _build_physical_location(span: Span) -> dict[str, Any]:
    """Convert a span to a SARIF file URI and region."""
    path = Path(make_relative_path(span.source))
    # a file name may not be valid UTF-8
    uri = path.as_uri() if path.is_absolute() else quote(os.fsencode(path.as_posix()))
    region = {"startLine": max(1, span.line), "startColumn": max(1, span.column)}
    if span.end_column > span.column:
        region["endColumn"] = span.end_column
    return {"artifactLocation": {"uri": uri}, "region": region}
