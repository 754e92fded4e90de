"""Convert the new text of a document to an LSP edit or quick fix."""

from collections.abc import Iterator
from difflib import SequenceMatcher
from itertools import accumulate, takewhile
from typing import Any, NamedTuple

from lsprotocol import types as lsp

from chartgen.findings import Finding
from chartgen.lsp import diagnostics
from chartgen.lsp.analysis import DocumentAnalysis
from chartgen.lsp.text import DocumentText


class FixedText(NamedTuple):
    """A document's text after fixes, with what they risk for a running release."""

    text: str
    # why the change is unsafe, or ""
    risk: str = ""
    # why the rollback of a safe change is unsafe, or ""
    rollback_risk: str = ""


def restore_line_endings_and_bom(original: DocumentText, text: str) -> str:
    """Convert LF `text` to the line endings of `original`, and restore any byte order mark."""
    bom = "\ufeff" if original.text.startswith("\ufeff") else ""
    return bom + text.replace("\n", original.detect_line_ending())


def make_quick_fix(
    title: str, edit: lsp.WorkspaceEdit, analysis: DocumentAnalysis, finding: Finding, **details: Any
) -> lsp.CodeAction:
    """Return a quick fix that is attached to the diagnostic of its finding."""
    resolved = [diagnostics.make_diagnostic(analysis, finding)]
    return lsp.CodeAction(title, kind=lsp.CodeActionKind.QuickFix, diagnostics=resolved, edit=edit, **details)


def make_workspace_edit(analysis: DocumentAnalysis, new_text: str) -> lsp.WorkspaceEdit | None:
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
