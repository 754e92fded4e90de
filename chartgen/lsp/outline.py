"""Provide a document's symbols and folding ranges."""

from collections.abc import Iterator, Sequence
from typing import Any

import yaml
from lsprotocol import types as lsp

from chartgen.findings import Rejected
from chartgen.lsp.analysis import DocumentAnalysis
from chartgen.rewrite import yaml_edits
from chartgen.secrets.redact import format_redacted_length
from chartgen.secrets.search import Secret, find_secrets

_SYMBOL_KINDS = {"mapping": lsp.SymbolKind.Object, "sequence": lsp.SymbolKind.Array, "scalar": lsp.SymbolKind.Property}


def list_symbols(analysis: DocumentAnalysis) -> list[lsp.DocumentSymbol]:
    """Return a document's keys and list items as symbols. Aliased entries appear only under their anchor."""
    text = analysis.parsed.text.removeprefix("\ufeff")
    try:
        root = yaml_edits.compose_nodes(text)
    except (yaml.YAMLError, ValueError, Rejected):
        return []
    return [*_iter_symbols(analysis, text, root, [*find_secrets(text)])] if root is not None else []


def _iter_symbols(
    analysis: DocumentAnalysis, text: str, node: Any, secrets: Sequence[Secret]
) -> Iterator[lsp.DocumentSymbol]:
    """Yield a symbol for each entry of a YAML map or list, with nested symbols as children."""
    if node.id == "scalar":
        return
    is_map = node.id == "mapping"
    pairs = [pair for pair in node.value if pair[0].id == "scalar"] if is_map else [(item, item) for item in node.value]
    for index, (key, value) in enumerate(pairs):
        if key.start_mark.index < node.start_mark.index:
            continue  # an item that is an alias, or a merged key
        is_alias = value is not key and value.start_mark.index < key.end_mark.index
        start = analysis.text.line_column_to_offset(key.start_mark.line + 1, key.start_mark.column + 1)
        key_stop = (
            analysis.text.line_column_to_offset(key.end_mark.line + 1, key.end_mark.column + 1) if is_map else start
        )
        stop = _convert_offset(analysis, text, key.end_mark.index if is_alias else _find_value_end(text, key, value))
        children = [] if is_alias else [*_iter_symbols(analysis, text, value, secrets)]
        yield lsp.DocumentSymbol(
            name=(str(key.value) if is_map else _format_item_label(value, index, secrets)) or "…",
            detail=_preview_scalar(value, secrets) or None if is_map and value.id == "scalar" else None,
            kind=lsp.SymbolKind.Variable if is_alias else _SYMBOL_KINDS[value.id],
            range=analysis.text.to_range(start, max(start, stop)),
            selection_range=analysis.text.to_range(start, min(key_stop, stop) if is_map else start),
            children=children or None,
        )


def _find_value_end(text: str, key: Any, value: Any) -> int:
    """Return the end of a value in the parsed text, excluding trailing comments and blank lines."""
    try:
        return yaml_edits.find_value_end(text, key, value)
    except yaml_edits.NotEditable:
        # it ends with an alias, whose node has the location of the anchor: the entry ends before the next one
        lines = text[: value.end_mark.index].split("\n")
        while len(lines) > 1 and lines[-1].lstrip()[:1] in ("", "#"):
            lines.pop()
        return len("\n".join(lines).rstrip())


def _convert_offset(analysis: DocumentAnalysis, text: str, index: int) -> int:
    """Convert an offset in the parsed text to an offset in the document."""
    return analysis.text.line_column_to_offset(text.count("\n", 0, index) + 1, index - text.rfind("\n", 0, index))


def _format_item_label(value: Any, index: int, secrets: Sequence[Secret]) -> str:
    """Label a list item with its scalar value, its `name`, `key` or `host` field, or its index."""
    if value.id == "scalar":
        return _preview_scalar(value, secrets)
    if value.id == "mapping":
        for key, item in value.value:
            if key.id == item.id == "scalar" and key.value in ("name", "key", "host"):
                return f"{key.value}: {_preview_scalar(item, secrets)}"[:60]
    return f"[{index}]"


def _preview_scalar(scalar: Any, secrets: Sequence[Secret]) -> str:
    """Return up to 60 characters of a scalar's first line, or only the scalar's length if it contains a secret."""
    if any(secret.start < scalar.end_mark.index and scalar.start_mark.index < secret.end for secret in secrets):
        return format_redacted_length(len(scalar.value))
    return str(scalar.value)[:60].split("\n")[0]


def iter_folding_ranges(entries: Sequence[lsp.DocumentSymbol]) -> Iterator[lsp.FoldingRange]:
    """Yield a folding range for each symbol that spans several lines."""
    for entry in entries:
        first, last = entry.range.start.line, entry.range.end.line
        if last > first:
            yield lsp.FoldingRange(start_line=first, end_line=last)
        yield from iter_folding_ranges(entry.children or ())
