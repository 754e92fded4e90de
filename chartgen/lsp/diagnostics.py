"""Convert findings to LSP diagnostics."""

import os.path
from collections.abc import Iterable, Iterator
from pathlib import Path

from lsprotocol import types as lsp

from chartgen import rules
from chartgen.findings import Finding, Span
from chartgen.lsp.analysis import DocumentAnalysis
from chartgen.lsp.text import DocumentText
from chartgen.report import finding as report
from chartgen.schema import bundled_paths, nodes, removed

SOURCE = "chartgen"
_SEVERITIES = {
    "error": lsp.DiagnosticSeverity.Error,
    "warning": lsp.DiagnosticSeverity.Warning,
    "note": lsp.DiagnosticSeverity.Information,
}


def list_diagnostics(analysis: DocumentAnalysis) -> list[lsp.Diagnostic]:
    """Return the document's diagnostics: findings located in it or without a location, and deprecation hints."""
    diagnostics = [
        make_diagnostic(analysis, finding)
        for finding in report.sort_by_location((*analysis.findings, *analysis.manifest_findings))
        if find_local_span(analysis, finding) is not None or not any(span.line for span in finding.spans)
    ]
    return [*diagnostics, *_iter_deprecation_hints(analysis)]


def describe_crash(error: Exception) -> lsp.Diagnostic:
    """Return a diagnostic on the first line that says that the document could not be checked."""
    # the exception's text may quote a secret
    message = (
        f"this file was not checked because of a bug in chartgen ({type(error).__name__}). "
        "The language server's log has the details"
    )
    first_line = lsp.Range(lsp.Position(0, 0), lsp.Position(1, 0))
    return lsp.Diagnostic(first_line, message, severity=lsp.DiagnosticSeverity.Error, source=SOURCE)


def _iter_deprecation_hints(analysis: DocumentAnalysis) -> Iterator[lsp.Diagnostic]:
    """Yield hints for deprecated keys that still work. Clients strike them through."""
    if analysis.source is None or analysis.checked is None:
        return
    for path, node in nodes.walk_schema():
        if node.get("deprecated") and path in analysis.source.spans:
            yield lsp.Diagnostic(
                range=analysis.text.convert_span(analysis.source.spans[path]),
                message=str(node.get("deprecationMessage", "this value is deprecated")),
                severity=lsp.DiagnosticSeverity.Hint,
                code="deprecated",
                source=SOURCE,
                tags=[lsp.DiagnosticTag.Deprecated],
            )


def find_local_span(analysis: DocumentAnalysis, finding: Finding) -> Span | None:
    """Return a finding's first location in the document, or None."""
    return next((span for span in finding.spans if span.source == analysis.project.name and span.line), None)


def make_diagnostic(analysis: DocumentAnalysis, finding: Finding) -> lsp.Diagnostic:
    """Convert a finding to an LSP diagnostic at its first location in the document, or else at the start."""
    local_span = find_local_span(analysis, finding)
    # rule pages ship with chartgen
    page = bundled_paths.RULE_PAGES / f"{finding.code}.md"
    has_page = rules.has_rule_page(finding.code) and page.is_file()
    related = [
        lsp.DiagnosticRelatedInformation(location, label)
        for span, label in _list_related_spans(finding, local_span)
        for location in convert_spans(analysis, [span])
    ]
    return lsp.Diagnostic(
        range=analysis.text.convert_span(local_span) if local_span is not None else analysis.text.to_range(0, 0),
        message=format_message(finding),
        severity=_SEVERITIES[finding.severity],
        code=finding.code,
        code_description=lsp.CodeDescription(page.resolve().as_uri()) if has_page else None,
        source=SOURCE,
        tags=_choose_tags(finding) or None,
        related_information=related or None,
    )


def format_message(finding: Finding) -> str:
    """Format a finding's message and details as the text of an LSP diagnostic."""
    details = [row for row in report.list_finding_details(finding) if row[0] != "found"]
    rows = [f"{label}: {text}" for label, text in (*details, *report.list_part_hints(finding))]
    return "\n".join([finding.message, *rows])


def _list_related_spans(finding: Finding, local_span: Span | None) -> list[tuple[Span, str]]:
    """Return (span, label) for each location of a finding other than `local_span`, and for each nested finding."""
    role = "the error starts here" if finding.code == "yaml-syntax" else "conflicting value"
    related = [(span, role) for span in finding.spans if span != local_span]
    related += [(span, part.hint or part.message) for part in finding.parts for span in part.spans[:1]]
    return list(dict.fromkeys(related))


def convert_spans(analysis: DocumentAnalysis, spans: Iterable[Span]) -> Iterator[lsp.Location]:
    """Yield an LSP location for each span in the document or one of its layers."""
    layers = {layer.name: layer for layer in (*analysis.layers.below, *analysis.layers.above)}
    for span in spans:
        if span.line and span.source == analysis.project.name:
            yield lsp.Location(analysis.text.uri, analysis.text.convert_span(span))
        elif span.line and span.source in layers:
            file = Path(os.path.normpath(analysis.project.directory / span.source))
            text = DocumentText("\n".join(layers[span.source].lines), analysis.text.codec)
            yield lsp.Location(file.as_uri(), text.convert_span(span))


def _choose_tags(finding: Finding) -> list[lsp.DiagnosticTag]:
    kind = rules.index_finding_kinds().get(finding.code)
    if (kind and kind.about == "no effect") or (finding.weight == "unwise" and finding.code == "removed-value"):
        return [lsp.DiagnosticTag.Unnecessary]
    return [lsp.DiagnosticTag.Deprecated] if removed.is_removed_value_finding(finding) else []
