"""Compare the diagnostics of the language server with the findings of `check`."""

from lsprotocol import types as lsp

from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.lsp import diagnostics
from chartgen.values import source
from chartgen.values.inputs import LoadedValues


def list_check_findings(text: str, name: str = "values.yaml") -> list[tuple[str, int, str]]:
    """Return the code, line and message of each finding of `check`."""
    found = pipeline.run_pipeline(LoadedValues((source.read_text(text, name),)), Options()).findings
    return sorted((one.code, one.spans[0].line if one.spans else 1, diagnostics.format_message(one)) for one in found)


def summarize_diagnostics(diagnostics: list[lsp.Diagnostic]) -> list[tuple[str, int, str]]:
    """Return the code, line and message of each diagnostic, except hints."""
    return sorted(
        (str(one.code), one.range.start.line + 1, one.message)
        for one in diagnostics
        if one.severity != lsp.DiagnosticSeverity.Hint
    )


STROKES = ["\n", " ", "  ", ":", ": ", "-", "- ", '"', "'", "{", "}", "[", "]", "|", "|\n", "#", "&a ", "*a", "!", "%", "@", "`", ",", "\t",
           "x", "é", "😀", "?", "? ", "---", "...", "\n- ", "\n\n", "key", "<<: "]  # fmt: skip


def apply_edits(text: str, change: lsp.WorkspaceEdit | None, uri: str) -> str:
    assert change is not None and change.changes is not None and [*change.changes] == [uri]
    lines = text.splitlines(True)
    starts = [sum(map(len, lines[:number])) for number in range(len(lines) + 1)]
    pieces = sorted(
        ((starts[one.range.start.line] + one.range.start.character, starts[one.range.end.line] + one.range.end.character,
          one.new_text) for one in change.changes[uri]),
        reverse=True,
    )  # fmt: skip
    for start, stop, new in pieces:
        text = text[:start] + new + text[stop:]
    return text
