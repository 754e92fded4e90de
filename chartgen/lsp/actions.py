"""Provide code actions for findings: their fixes, fix-all and ignore comments."""

from bisect import bisect_left
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from functools import cache

from lsprotocol import types as lsp

from chartgen.findings import Finding, Fix, Rejected, Span, truncate_text
from chartgen.lsp.analysis import Analyzer, DocumentAnalysis
from chartgen.lsp.deployment_actions import DocumentFixer
from chartgen.lsp.edits import FixedText, make_quick_fix, make_workspace_edit, restore_line_endings_and_bom
from chartgen.lsp.ignore_actions import iter_ignore_actions, iter_values_ignore_actions
from chartgen.lsp.text import DocumentText
from chartgen.lsp.tolerant_reader import PartialParse
from chartgen.mesh.reader import split_documents
from chartgen.rewrite import fix, safety
from chartgen.rewrite.apply import apply_fixes

FIX_ALL = "source.fixAll.chartgen"
_MAX_RISK_LENGTH = 120


def list_code_actions(
    analysis: DocumentAnalysis, selection: lsp.Range, only: Sequence[str], analyze: Analyzer
) -> list[lsp.CodeAction]:
    """Return the code actions for the findings in a range, plus fix-all. `analyze` checks an edited text."""
    actions: list[lsp.CodeAction] = []
    analyze = cache(analyze)
    if _is_kind_requested(lsp.CodeActionKind.QuickFix, only):
        for finding in analysis.findings:
            spans = [span for part in (finding, *finding.parts) for span in part.spans]
            if any(_is_in_range(analysis, span, selection) for span in spans):
                actions += _iter_fix_actions(analysis, finding)
                actions += iter_values_ignore_actions(analysis, finding, analyze)
    # clients ask on every cursor move, and fixing a whole deployment is too slow for that
    is_wanted = bool(only or actions) or analysis.deployments is None
    if is_wanted and _is_kind_requested(FIX_ALL, only):
        fixed = _apply_safe_fixes(analysis, analyze)
        if edit := make_workspace_edit(analysis, fixed.text):
            actions.append(lsp.CodeAction(f"Apply all safe fixes{_describe_risk(fixed)}", kind=FIX_ALL, edit=edit))
    return actions


def list_manifest_actions(
    analysis: DocumentAnalysis, selection: lsp.Range, only: Sequence[str], analyze: Analyzer
) -> list[lsp.CodeAction]:
    """Return a quick fix and an ignore comment for each manifest finding in a range."""
    actions: list[lsp.CodeAction] = []
    # the text was not read as values, which may have skipped lines
    analysis = replace(analysis, parsed=PartialParse(None, analysis.text.text))
    for finding in analysis.manifest_findings if _is_kind_requested(lsp.CodeActionKind.QuickFix, only) else ():
        if not _is_in_range(analysis, finding.spans[0], selection):
            continue
        if finding.fix and (edit := make_workspace_edit(analysis, _fix_manifest(analysis.text, finding, finding.fix))):
            actions.append(make_quick_fix(_format_title(finding.fix), edit, analysis, finding, is_preferred=True))
        # JSON has no comments
        if not analysis.text.text.lstrip("\ufeff \r\n").startswith("{"):
            actions += iter_ignore_actions(analysis, finding, analyze)
    return actions


def _fix_manifest(text: DocumentText, finding: Finding, candidate: Fix) -> str:
    """Return the text with a fix applied to the YAML document that the finding is in."""
    documents = [*split_documents("", text.text)]
    index = bisect_left(documents, finding.spans[0].line, key=lambda document: document.line_offset) - 1
    parts = [document.text for document in documents]
    fixed = apply_fixes(parts[index], [candidate])
    if fixed == parts[index]:
        return text.text
    return restore_line_endings_and_bom(text, "".join((*parts[:index], fixed, *parts[index + 1 :])))


def _is_kind_requested(kind: str, only: Sequence[str]) -> bool:
    return not only or any(kind == requested or kind.startswith(f"{requested}.") for requested in only)


def _is_in_range(analysis: DocumentAnalysis, span: Span, selection: lsp.Range) -> bool:
    if span.source != analysis.project.name or not span.line:
        return False
    # the whole line counts, wherever the cursor is in it
    line = analysis.text.convert_span(span).start.line
    return selection.start.line <= line <= selection.end.line


def _iter_fix_actions(analysis: DocumentAnalysis, finding: Finding) -> Iterator[lsp.CodeAction]:
    """Yield a quick fix for each fix of a finding, with any risk in its title. An unsafe fix is never preferred."""
    is_only_fix = len(fix.list_fixes([finding])) == 1
    for candidate, fixed in _iter_fixed_texts(analysis, finding):
        if edit := make_workspace_edit(analysis, fixed.text):
            title = _format_title(candidate) + _describe_risk(fixed)
            yield make_quick_fix(title, edit, analysis, finding, is_preferred=is_only_fix and not fixed.risk)


def _format_title(candidate: Fix) -> str:
    description = fix.describe_fix(candidate)
    return description[0].upper() + description[1:]


def _describe_risk(fixed: FixedText) -> str:
    """Return the caution that ends the title of an action, or "" if the edit and its rollback are safe."""
    if fixed.risk:
        return f" (unsafe for a running release: {truncate_text(fixed.risk, _MAX_RISK_LENGTH)})"
    if fixed.rollback_risk:
        return f" (unsafe to roll back: {truncate_text(fixed.rollback_risk, _MAX_RISK_LENGTH)})"
    return ""


def _iter_fixed_texts(analysis: DocumentAnalysis, finding: Finding) -> Iterator[tuple[Fix, FixedText]]:
    """Yield each of a finding's applicable fixes with its result."""
    if analysis.deployments is not None:
        yield from DocumentFixer(analysis.deployments, analysis.text, analysis.options).iter_fixed_texts(finding)
        return
    for candidate in fix.list_fixes([finding]):
        yield candidate, _assess_edit(analysis, apply_fixes(analysis.parsed.text, [candidate]))


def _assess_edit(analysis: DocumentAnalysis, new_text: str) -> FixedText:
    """Return a new text of the document with its risks, which are computed once per analysis."""
    if analysis.release is not None and new_text not in analysis.edit_risks:
        edit = (analysis.parsed.text, new_text, [analysis.release])
        try:
            risk = fix.find_edit_risk(*edit)
        except Rejected:
            risk = "the effect of the change cannot be determined because the file cannot be parsed"
        analysis.edit_risks[new_text] = (risk, "" if risk else fix.find_edit_rollback_risk(*edit))
    return FixedText(new_text, *analysis.edit_risks.get(new_text, ()))


def _apply_safe_fixes(analysis: DocumentAnalysis, analyze: Analyzer) -> FixedText:
    """Return the text after all safe fixes."""
    if analysis.deployments is not None and fix.list_fixes(analysis.findings):
        return DocumentFixer(analysis.deployments, analysis.text, analysis.options).fix_all()
    if analysis.source is None:
        return FixedText(analysis.parsed.text)

    def apply_passes(skipped: Collection[Fix]) -> str:
        """Return the text after repeatedly applying all fixes except `skipped`."""
        text, remaining = analysis.parsed.text, analysis.findings
        # findings that a fix uncovers are left until the whole text can be parsed
        for _ in range(fix.MAX_PASSES if text == analysis.text.text else 1):
            fixes = [candidate for candidate in fix.list_fixes(remaining) if candidate not in skipped]
            if (new_text := apply_fixes(text, fixes)) == text:
                break
            text, remaining = new_text, analyze(new_text).findings
        return text

    fixes = fix.list_fixes(analysis.findings)
    risks = safety.find_unsafe_fixes(fixes, lambda skipped: _assess_edit(analysis, apply_passes(skipped)).risk)
    return _assess_edit(analysis, apply_passes([unsafe for unsafe, _ in risks]))
