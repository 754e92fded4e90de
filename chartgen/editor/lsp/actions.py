"""Offers code actions for findings: certain fixes, and comments that ignore a finding."""

import re
from collections.abc import Callable, Iterator, Sequence
from difflib import SequenceMatcher
from itertools import accumulate, takewhile
from typing import Any

from lsprotocol import types as lsp

from chartgen.editor.edit import fix, yaml_edits
from chartgen.editor.lsp import findings
from chartgen.editor.lsp.analysis import Analysis
from chartgen.editor.lsp.text import Text
from chartgen.findings import Finding, Fix, Span, dotted, shortened, single
from chartgen.secrets.redact import redact

FIX_ALL = "source.fixAll.chartgen"
# a fix may uncover a finding with a different fix
_PASSES = 5
_MARK = re.compile(r"(#\s*chartgen:\s*ignore\[)([^\]]*)\]")
# findings about comments to chartgen themselves
_OF_COMMENTS = frozenset(("ignore-unused", "bad-ignore"))

Analyse = Callable[[str], Analysis]


def offered(analysis: Analysis, where: lsp.Range, only: Sequence[str], analyse: Analyse) -> list[lsp.CodeAction]:
    """The code actions for the findings in a range, and one that fixes all findings. `analyse` checks a changed text."""
    actions: list[lsp.CodeAction] = []
    if _is_wanted(lsp.CodeActionKind.QuickFix, only):
        for finding in analysis.findings:
            spans = [span for part in (finding, *finding.parts) for span in part.spans]
            if any(_is_in(analysis, span, where) for span in spans):
                actions += _fixes(analysis, finding)
                actions += _ignoring(analysis, finding, analyse)
    if _is_wanted(FIX_ALL, only) and (change := fixed_all(analysis, analyse)) is not None:
        actions.append(lsp.CodeAction("Fix all that is certain", kind=FIX_ALL, edit=change))
    return actions


def _is_wanted(kind: str, only: Sequence[str]) -> bool:
    return not only or any(kind == wanted or kind.startswith(f"{wanted}.") for wanted in only)


def _is_in(analysis: Analysis, span: Span, where: lsp.Range) -> bool:
    if span.source != analysis.where.name or not span.line:
        return False
    # the whole line counts, wherever the cursor is in it
    line = analysis.text.of_span(span).start.line
    return where.start.line <= line <= where.end.line


def _fixes(analysis: Analysis, finding: Finding) -> Iterator[lsp.CodeAction]:
    """An action for each certain fix of a finding."""
    certain = [part.fix for part in single([finding]) if part.fix is not None]
    for each in certain:
        if change := _change(analysis, fix.apply(analysis.reading.text, [each])):
            yield _quick_fix(title(each), change, analysis, finding, is_preferred=len(certain) == 1)


def _quick_fix(
    title: str, edit: lsp.WorkspaceEdit, analysis: Analysis, finding: Finding, **details: Any
) -> lsp.CodeAction:
    diagnostics = [each for each in findings.shown(analysis) if each.code == finding.code]
    kind = lsp.CodeActionKind.QuickFix
    return lsp.CodeAction(title, kind=kind, diagnostics=diagnostics or None, edit=edit, **details)


def title(change: Fix) -> str:
    match change.action:
        case "rename":
            return f"Rename {change.path[-1]} to {change.to}"
        case "move":
            return f"Move {dotted(change.path)} to {dotted(change.to)}"
        case "replace":
            return f"Write {shortened(yaml_edits.inline(redact(change.to, change.path)), 60)}"
        case "remove":
            return f"Remove {dotted(change.path)}"
        case "become":
            news = ", ".join(f"{dotted(path)}: {yaml_edits.inline(redact(value, path))}" for path, value in change.to)
            return f"Write {shortened(news, 80)} instead"


def _change(analysis: Analysis, after: str) -> lsp.WorkspaceEdit | None:
    """The edit that turns the readable text of a document into `after`.

    None if nothing changes, or if lines that cannot be read are in the way: these are blank in the readable text.
    """
    readable = Text(analysis.reading.text, analysis.text.codec)
    read, whole = readable.lines(), analysis.text.lines()
    changes = []
    for start, stop, new in _differences(readable.text, after):
        where = readable.range(start, stop)
        lines = slice(where.start.line, readable.position(max(stop - 1, start)).line + 1)
        if read[lines] != whole[lines]:
            return None
        changes.append(lsp.TextEdit(where, new))
    return lsp.WorkspaceEdit(changes={analysis.text.uri: changes}) if changes else None


def _ignoring(analysis: Analysis, finding: Finding, analyse: Analyse) -> Iterator[lsp.CodeAction]:
    """The action that adds an ignore comment: at the line, above it, or for the whole file if neither works."""
    if (
        finding.weight in ("refused", "note")
        or finding.code in _OF_COMMENTS
        or analysis.text.text != analysis.reading.text
    ):
        return
    for name, text in _with_comment(analysis.text, _line(analysis, finding), finding.code):
        if _is_gone(finding, analyse(text)):
            if change := _change(analysis, text):
                yield _quick_fix(name, change, analysis, finding)
            return


def _is_gone(finding: Finding, after: Analysis) -> bool:
    """Whether a comment ignores the finding, and has no mistake itself."""
    codes = {each.code for each in after.findings}
    return not codes & _OF_COMMENTS and not any(
        (each.code, each.path, each.message) == (finding.code, finding.path, finding.message) for each in after.findings
    )


def _line(analysis: Analysis, finding: Finding) -> int:
    """The line of the finding's key, or else of the finding; 0 if it has no line."""
    here = findings.span_here(analysis, finding)
    if analysis.source is not None:
        here = analysis.source.spans.get(finding.path, here)
    return here.line if here is not None else 0


def _with_comment(text: Text, number: int, code: str) -> Iterator[tuple[str, str]]:
    """(title, new text) for each place of an ignore comment: beside the line with this number, above it, on top of the file."""
    if number:
        start = text.index(number, 1)
        before, after = text.text[:start], text.text[start:]
        line = re.split("[\r\n]", after, maxsplit=1)[0]
        if mark := _MARK.search(line):
            beside = f"{line[: mark.end(2)]}, {code}{line[mark.end(2) :]}"
        else:
            beside = f"{line.rstrip()}  # chartgen: ignore[{code}]"
        yield f"Ignore {code} here", before + beside + after[len(line) :]
        margin = " " * (len(line) - len(line.lstrip(" ")))
        yield f"Ignore {code} here", f"{before}{margin}# chartgen: ignore[{code}]{text.end()}{after}"
    yield f"Ignore {code} in this file", f"# chartgen: ignore-file[{code}]{text.end()}{text.text}"


def fixed_all(analysis: Analysis, analyse: Analyse) -> lsp.WorkspaceEdit | None:
    """The edit with all certain fixes; None if there are none."""
    if analysis.source is None:
        return None
    text, found = analysis.reading.text, analysis.findings
    # findings that a fix uncovers have to wait until the whole text can be read
    for _ in range(_PASSES if text == analysis.text.text else 1):
        certain = [finding.fix for finding in single(found) if finding.fix is not None]
        if (after := fix.apply(text, certain)) == text:
            break
        text, found = after, analyse(after).findings
    return _change(analysis, text)


def _differences(before: str, after: str) -> Iterator[tuple[int, int, str]]:
    """(start, end, new text) of each of the smallest edits that turn one text into another."""
    old, new = before.splitlines(True), after.splitlines(True)
    starts = [0, *accumulate(map(len, old))]
    for kind, first, last, begin, end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if kind == "equal":
            continue
        gone, come = "".join(old[first:last]), "".join(new[begin:end])
        same = _shared(gone, come)
        tail = _shared(gone[same:][::-1], come[same:][::-1])
        # a line ending of two characters is not split
        if tail and gone[len(gone) - tail] == "\n" and gone[: len(gone) - tail].endswith("\r"):
            tail -= 1
        yield starts[first] + same, starts[first] + len(gone) - tail, come[same : len(come) - tail]


def _shared(left: str, right: str) -> int:
    """The number of characters with which both begin."""
    return len([*takewhile(lambda pair: pair[0] == pair[1], zip(left, right, strict=False))])
