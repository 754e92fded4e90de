"""Provide code actions for findings: safe fixes and ignore comments."""

import re
from bisect import bisect_left
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from functools import cache
from itertools import accumulate, takewhile
from typing import Any

from lsprotocol import types as lsp

from chartgen.findings import Finding, Fix, Rejected, Span, truncate_text
from chartgen.lsp import diagnostics
from chartgen.lsp.analysis import DocumentAnalysis
from chartgen.lsp.deployment_actions import DocumentFixer
from chartgen.lsp.text import DocumentText
from chartgen.lsp.tolerant_reader import PartialParse
from chartgen.mesh.reader import split_documents
from chartgen.rewrite import fix, safety
from chartgen.rewrite.apply import apply_fixes

FIX_ALL = "source.fixAll.chartgen"
# a fix may uncover a finding with a different fix
_MAX_PASSES = 5
_MAX_RISK_LENGTH = 120
_IGNORE_COMMENT = re.compile(r"(#\s*chartgen:\s*ignore\[)([^\]]*)\]")
# findings about the ignore comments themselves
_IGNORE_COMMENT_CODES = frozenset(("ignore-unused", "bad-ignore"))

Analyzer = Callable[[str], DocumentAnalysis]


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
                actions += _iter_ignore_actions(analysis, finding, analyze)
    # clients ask on every cursor move, and fixing a whole deployment is too slow for that
    is_wanted = bool(only or actions) or analysis.deployments is None
    if is_wanted and _is_kind_requested(FIX_ALL, only) and (edit := make_fix_all_edit(analysis, analyze)) is not None:
        actions.append(lsp.CodeAction("Apply all safe fixes", kind=FIX_ALL, edit=edit))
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
        if finding.fix and (edit := _make_workspace_edit(analysis, _fix_manifest(analysis.text, finding, finding.fix))):
            description = fix.describe_fix(finding.fix)
            title = description[0].upper() + description[1:]
            actions.append(_make_quick_fix(title, edit, analysis, finding, is_preferred=True))
        # JSON has no comments
        if not analysis.text.text.lstrip("\ufeff \r\n").startswith("{"):
            actions += _iter_working_ignore_action(analysis, finding, analyze)
    return actions


def _fix_manifest(text: DocumentText, finding: Finding, candidate: Fix) -> str:
    """Return the text with a fix applied to the YAML document that the finding is in."""
    documents = [*split_documents("", text.text)]
    index = bisect_left(documents, finding.spans[0].line, key=lambda document: document.line_offset) - 1
    parts = [document.text for document in documents]
    fixed = apply_fixes(parts[index], [candidate])
    if fixed == parts[index]:
        return text.text
    return _restore_line_endings_and_bom(text, "".join((*parts[:index], fixed, *parts[index + 1 :])))


def _is_kind_requested(kind: str, only: Sequence[str]) -> bool:
    return not only or any(kind == requested or kind.startswith(f"{requested}.") for requested in only)


def _is_in_range(analysis: DocumentAnalysis, span: Span, selection: lsp.Range) -> bool:
    if span.source != analysis.project.name or not span.line:
        return False
    # the whole line counts, wherever the cursor is in it
    line = analysis.text.convert_span(span).start.line
    return selection.start.line <= line <= selection.end.line


def _iter_fix_actions(analysis: DocumentAnalysis, finding: Finding) -> Iterator[lsp.CodeAction]:
    """Yield a quick fix for each fix of a finding. An unsafe fix shows its risk in the title and is never preferred."""
    fixes = fix.list_fixes([finding])
    for candidate, new_text, risk in _iter_fix_edits(analysis, finding):
        if edit := _make_workspace_edit(analysis, new_text):
            description = fix.describe_fix(candidate)
            title = description[0].upper() + description[1:]
            title += f" (unsafe for a running release: {truncate_text(risk, _MAX_RISK_LENGTH)})" if risk else ""
            yield _make_quick_fix(title, edit, analysis, finding, is_preferred=len(fixes) == 1 and not risk)


def _iter_fix_edits(analysis: DocumentAnalysis, finding: Finding) -> Iterator[tuple[Fix, str, str]]:
    """Yield (fix, fixed text, risk) for each of a finding's applicable fixes. The risk is "" for a safe fix."""
    if analysis.deployments is not None:
        for candidate, text, risk in DocumentFixer(analysis.deployments, analysis.options).iter_fix_edits(finding):
            yield candidate, _restore_line_endings_and_bom(analysis.text, text), risk
        return
    for candidate in fix.list_fixes([finding]):
        text = apply_fixes(analysis.parsed.text, [candidate])
        yield candidate, text, _find_edit_risk(analysis, text)


def _restore_line_endings_and_bom(original: DocumentText, text: str) -> str:
    """Convert LF `text` to the line endings of `original`, and restore any byte order mark."""
    bom = "\ufeff" if original.text.startswith("\ufeff") else ""
    return bom + text.replace("\n", original.detect_line_ending())


def _find_edit_risk(analysis: DocumentAnalysis, new_text: str) -> str:
    """Return why an edit of the document is unsafe for a running release, or "" if it is safe."""
    if analysis.release is None:
        return ""
    try:
        return fix.find_edit_risk(analysis.parsed.text, new_text, [analysis.release])
    except Rejected:
        return "the effect of the change cannot be determined because the file cannot be parsed"


def _make_quick_fix(
    title: str, edit: lsp.WorkspaceEdit, analysis: DocumentAnalysis, finding: Finding, **details: Any
) -> lsp.CodeAction:
    related = [diagnostic for diagnostic in diagnostics.list_diagnostics(analysis) if diagnostic.code == finding.code]
    kind = lsp.CodeActionKind.QuickFix
    return lsp.CodeAction(title, kind=kind, diagnostics=related or None, edit=edit, **details)


def _make_workspace_edit(analysis: DocumentAnalysis, new_text: str) -> lsp.WorkspaceEdit | None:
    """Return the LSP edit that turns `analysis.parsed.text` into `new_text`.

    Return None if nothing changes, or if the edit touches a line that was skipped because it cannot be parsed.
    """
    readable = DocumentText(analysis.parsed.text, analysis.text.codec)
    readable_lines, document_lines = readable.split_lines(), analysis.text.split_lines()
    changes = []
    for start, stop, replacement in _compute_minimal_edits(readable.text, new_text):
        edit_range = readable.to_range(start, stop)
        lines = slice(edit_range.start.line, readable.to_position(max(stop - 1, start)).line + 1)
        if readable_lines[lines] != document_lines[lines]:
            return None
        changes.append(lsp.TextEdit(edit_range, replacement))
    return lsp.WorkspaceEdit(changes={analysis.text.uri: changes}) if changes else None


def _iter_ignore_actions(analysis: DocumentAnalysis, finding: Finding, analyze: Analyzer) -> Iterator[lsp.CodeAction]:
    """Yield an action that adds an ignore comment, unless no comment can suppress the finding."""
    if (
        finding.weight in ("refused", "note")
        or finding.code in _IGNORE_COMMENT_CODES
        or analysis.text.text != analysis.parsed.text
        # in HCL or a template, a comment may land inside a string
        or not analysis.is_consul_values
    ):
        return
    yield from _iter_working_ignore_action(analysis, finding, analyze)


def _iter_working_ignore_action(
    analysis: DocumentAnalysis, finding: Finding, analyze: Analyzer
) -> Iterator[lsp.CodeAction]:
    """Yield an action for the first ignore comment that suppresses the finding, if there is one."""
    for label, text in _propose_ignore_comments(analysis.text, _find_comment_line(analysis, finding), finding.code):
        if _is_suppressed(finding, analyze(text)):
            if edit := _make_workspace_edit(analysis, text):
                yield _make_quick_fix(label, edit, analysis, finding)
            return


def _is_suppressed(finding: Finding, after: DocumentAnalysis) -> bool:
    """Return whether the finding is gone from the new analysis and no ignore comment is invalid or unused."""
    codes = {other.code for other in after.findings}
    return not codes & _IGNORE_COMMENT_CODES and not any(
        (other.code, other.path, other.message) == (finding.code, finding.path, finding.message)
        for other in (*after.findings, *after.manifest_findings)
    )


def _find_comment_line(analysis: DocumentAnalysis, finding: Finding) -> int:
    """Return the line number of a finding's key, falling back to the finding's own line and then to 0."""
    span = diagnostics.find_local_span(analysis, finding)
    if analysis.source is not None:
        span = analysis.source.spans.get(finding.path, span)
    return span.line if span is not None else 0


def _propose_ignore_comments(text: DocumentText, number: int, code: str) -> Iterator[tuple[str, str]]:
    """Yield (title, new text) for each ignore comment position: inline, above the line, and top of the file."""
    if number:
        start = text.line_column_to_offset(number, 1)
        before, after = text.text[:start], text.text[start:]
        line = re.split("[\r\n]", after, maxsplit=1)[0]
        if existing := _IGNORE_COMMENT.search(line):
            commented = f"{line[: existing.end(2)]}, {code}{line[existing.end(2) :]}"
        else:
            commented = f"{line.rstrip()}  # chartgen: ignore[{code}]"
        yield f"Ignore {code} on this line", before + commented + after[len(line) :]
        margin = " " * (len(line) - len(line.lstrip(" ")))
        yield (
            f"Ignore {code} on this line",
            f"{before}{margin}# chartgen: ignore[{code}]{text.detect_line_ending()}{after}",
        )
    yield f"Ignore {code} in this file", f"# chartgen: ignore-file[{code}]{text.detect_line_ending()}{text.text}"


def make_fix_all_edit(analysis: DocumentAnalysis, analyze: Analyzer) -> lsp.WorkspaceEdit | None:
    """Return the edit that applies all safe fixes, or None if there are none."""
    if analysis.deployments is not None and fix.list_fixes(analysis.findings):
        fixed_text = DocumentFixer(analysis.deployments, analysis.options).fix_all()
        return _make_workspace_edit(analysis, _restore_line_endings_and_bom(analysis.text, fixed_text))
    if analysis.source is None:
        return None

    def apply_passes(skipped: Collection[Fix]) -> str:
        """Return the text after repeatedly applying all fixes except `skipped`."""
        text, remaining = analysis.parsed.text, analysis.findings
        # findings that a fix uncovers are left until the whole text can be parsed
        for _ in range(_MAX_PASSES if text == analysis.text.text else 1):
            fixes = [candidate for candidate in fix.list_fixes(remaining) if candidate not in skipped]
            if (new_text := apply_fixes(text, fixes)) == text:
                break
            text, remaining = new_text, analyze(new_text).findings
        return text

    fixes = fix.list_fixes(analysis.findings)
    risks = safety.find_unsafe_fixes(fixes, lambda skipped: _find_edit_risk(analysis, apply_passes(skipped)))
    return _make_workspace_edit(analysis, apply_passes([unsafe for unsafe, _ in risks]))


def _compute_minimal_edits(before: str, after: str) -> Iterator[tuple[int, int, str]]:
    """Yield (start, end, replacement) for each minimal edit that turns one text into another."""
    old, new = before.splitlines(True), after.splitlines(True)
    starts = [0, *accumulate(map(len, old))]
    for kind, first, last, begin, end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if kind == "equal":
            continue
        deleted, inserted = "".join(old[first:last]), "".join(new[begin:end])
        head = _count_common_prefix(deleted, inserted)
        tail = _count_common_prefix(deleted[head:][::-1], inserted[head:][::-1])
        # do not split a CRLF
        if tail and deleted[len(deleted) - tail] == "\n" and deleted[: len(deleted) - tail].endswith("\r"):
            tail -= 1
        yield starts[first] + head, starts[first] + len(deleted) - tail, inserted[head : len(inserted) - tail]


def _count_common_prefix(left: str, right: str) -> int:
    """Return the length of the common prefix."""
    return len([*takewhile(lambda pair: pair[0] == pair[1], zip(left, right, strict=False))])
