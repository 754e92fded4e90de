"""Complete and describe Consul's annotations and labels in manifests, even while the YAML is invalid."""

import json
import re
from collections.abc import Iterator, Sequence

from lsprotocol import types as lsp

from chartgen.explain.annotations import describe_annotation_key, describe_annotations
from chartgen.findings import KeyPath
from chartgen.lsp import indentation
from chartgen.lsp.text import DocumentText
from chartgen.schema import annotations
from chartgen.schema.annotations import WILDCARD, Annotation
from chartgen.schema.consul_versions import is_consul_at_least

_DOCUMENT_START = re.compile(r"---(\s|$)")
_KIND = re.compile(r"""kind:\s*["']?(\w+)""")
_KEY_CHARACTERS = r"[\w./-]*"
_PARTIAL_KEY = re.compile(rf"(?P<indent> +)(?P<typed>{_KEY_CHARACTERS})")
_PARTIAL_VALUE = re.compile(rf"""(?P<indent> +)["']?(?P<key>{_KEY_CHARACTERS})["']?:(?P<space> *)(?P<typed>["']?\w*)""")
_KEY = re.compile(rf"[\w.-]*{re.escape(annotations.PREFIX)}[\w.-]+")


def describe_annotation_at(text: DocumentText, offset: int) -> lsp.Hover | None:
    """Describe the annotation or label key at the cursor; return None if there is none."""
    lines, row, column = _split_at_cursor(text, offset)
    match = next((match for match in _KEY.finditer(lines[row]) if match.start() <= column <= match.end()), None)
    if match is None:
        return None
    local = _list_local_annotations(lines, row, len(lines[row]) - len(lines[row].lstrip()))
    entries = [entry for entry in annotations.find_annotations(match[0]) if entry in local]
    if not (description := describe_annotations(entries) or describe_annotation_key(match[0])):
        return None
    line_start = offset - column
    key_range = text.to_range(line_start + match.start(), line_start + match.end())
    return lsp.Hover(lsp.MarkupContent(lsp.MarkupKind.Markdown, f"**`{match[0]}`**\n\n{description}"), key_range)


def list_annotation_completions(text: DocumentText, offset: int) -> list[lsp.CompletionItem]:
    """Return the keys that Consul reads in the map at the cursor, or the values of the key before the cursor."""
    lines, row, column = _split_at_cursor(text, offset)
    before, after = lines[row][:column], lines[row][column:]
    if match := _PARTIAL_KEY.fullmatch(before):
        rest = re.sub(f"^{_KEY_CHARACTERS}", "", after)
        edit_range = text.to_range(offset - len(match["typed"]), offset + len(after) - len(rest))
        used = _list_sibling_keys(lines, row, len(match["indent"]))
        entries = (
            entry for entry in _list_local_annotations(lines, row, len(match["indent"])) if entry.key not in used
        )
        return [
            _make_key_item(entry, edit_range, has_colon=rest.lstrip().startswith(":"))
            for entry in entries
            if not entry.since or is_consul_at_least(entry.since)
        ]
    if match := _PARTIAL_VALUE.fullmatch(before):
        rest = re.sub(r"""^\w*["']?""", "", after)
        edit_range = text.to_range(offset - len(match["typed"]), offset + len(after) - len(rest))
        return [
            _make_value_completion(value, match, edit_range)
            for entry in _list_local_annotations(lines, row, len(match["indent"]))
            if entry.key == match["key"]
            for value in entry.type.choices or entry.type.suggestions
        ]
    return []


def _split_at_cursor(text: DocumentText, offset: int) -> tuple[list[str], int, int]:
    """Return the lines of the YAML document at the cursor, and the cursor's zero-based row and column in them."""
    lines, row = text.split_lines(), text.to_position(offset).line
    starts = [number for number, line in enumerate(lines) if _DOCUMENT_START.match(line)]
    start = max((number for number in starts if number <= row), default=0)
    stop = min((number for number in starts if number > row), default=len(lines))
    return lines[start:stop], row - start, offset - text.to_offset(lsp.Position(row, 0))


def _list_local_annotations(lines: Sequence[str], row: int, indent: int) -> list[Annotation]:
    """Return the entries that Consul reads in the map that has a key at this row and indentation."""
    kind = next((match[1] for line in lines if (match := _KIND.match(line))), None)
    path: KeyPath = indentation.find_parent_path([*lines[:row], " " * indent], row, indent) or ()
    if kind is None or not path:
        return []
    if path[-3:-1] == ("template", "metadata"):
        kind = "Pod"
    elif path[:-1] != ("metadata",) and path[-2:] != ("tls", "options"):
        return []
    return annotations.list_placement_annotations(kind, str(path[-1]))


def _list_sibling_keys(lines: Sequence[str], row: int, indent: int) -> set[str | None]:
    """Return the other keys of the map that has a key at this row and indentation."""
    return {key for side in (reversed(lines[:row]), lines[row + 1 :]) for key in _iter_keys_at_indent([*side], indent)}


def _iter_keys_at_indent(lines: Sequence[str], indent: int) -> Iterator[str | None]:
    """Yield the keys at one indentation, until a line is indented less."""
    for line in lines:
        for column, key, _ in indentation.iter_nesting_levels(line):
            if column < indent:
                return
            if column == indent:
                yield key


def _make_key_item(entry: Annotation, edit_range: lsp.Range, *, has_colon: bool) -> lsp.CompletionItem:
    # the user completes a key with a wildcard
    start, wildcard, _ = entry.key.partition(WILDCARD)
    return lsp.CompletionItem(
        entry.key,
        kind=lsp.CompletionItemKind.Property,
        detail=entry.type.expected,
        documentation=lsp.MarkupContent(lsp.MarkupKind.Markdown, describe_annotations([entry])),
        text_edit=lsp.TextEdit(edit_range, start if wildcard or has_colon else f"{start}: "),
    )


def _make_value_completion(value: str, line: re.Match[str], edit_range: lsp.Range) -> lsp.CompletionItem:
    quote = line["typed"][:1] if line["typed"].startswith(("'", '"')) else ""
    return lsp.CompletionItem(
        value,
        kind=lsp.CompletionItemKind.Value,
        filter_text=quote + value,
        text_edit=lsp.TextEdit(edit_range, ("" if line["space"] else " ") + json.dumps(value)),
    )
