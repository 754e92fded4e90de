"""Provide the code actions that add an ignore comment."""

import re
from collections.abc import Iterator

from lsprotocol import types as lsp

from chartgen.findings import Finding
from chartgen.lsp import diagnostics
from chartgen.lsp.analysis import Analyzer, DocumentAnalysis
from chartgen.lsp.edits import make_quick_fix, make_workspace_edit
from chartgen.lsp.text import DocumentText

_IGNORE_COMMENT = re.compile(r"(#\s*chartgen:\s*ignore\[)([^\]]*)\]")
# findings about the ignore comments themselves
_IGNORE_COMMENT_CODES = frozenset(("ignore-unused", "bad-ignore"))


def iter_values_ignore_actions(
    analysis: DocumentAnalysis, finding: Finding, analyze: Analyzer
) -> Iterator[lsp.CodeAction]:
    """Yield an action that adds an ignore comment, unless no comment can suppress the finding."""
    if (
        finding.weight in ("refused", "note")
        or finding.code in _IGNORE_COMMENT_CODES
        or analysis.text.text != analysis.parsed.text
        # in HCL or a template, a comment may land inside a string
        or not analysis.is_consul_values
    ):
        return
    yield from iter_ignore_actions(analysis, finding, analyze)


def iter_ignore_actions(analysis: DocumentAnalysis, finding: Finding, analyze: Analyzer) -> Iterator[lsp.CodeAction]:
    """Yield an action for the first ignore comment that suppresses the finding, if there is one."""
    for label, text in _propose_ignore_comments(analysis.text, _find_comment_line(analysis, finding), finding.code):
        if _is_suppressed(finding, analyze(text)):
            if edit := make_workspace_edit(analysis, text):
                yield make_quick_fix(label, edit, analysis, finding)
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
