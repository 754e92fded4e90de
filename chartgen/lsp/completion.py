"""Provide completions for keys and values, including key names that are familiar from other charts."""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from lsprotocol import types as lsp

from chartgen import bundle, project
from chartgen.explain.lookup import KeySchema, find_key_by_path
from chartgen.findings import KeyPath
from chartgen.kubernetes.accessors import as_map
from chartgen.lsp import indentation
from chartgen.lsp.analysis import DocumentAnalysis
from chartgen.schema import nodes
from chartgen.schema.describe import list_display_options
from chartgen.values import helm_scalar, tree

_PARTIAL_KEY = re.compile(r"(?P<before> *(?:- +)*)(?P<typed>[\w.-]*)")
_PARTIAL_VALUE = re.compile(r"\s*(?P<typed>\S*)")
# characters with a meaning in snippets
_SNIPPET_SPECIAL = re.compile(r"([\\$}])")


def list_completions(analysis: DocumentAnalysis, offset: int, *, snippet: bool = True) -> list[lsp.CompletionItem]:
    """Return the completions at the cursor, as plain text unless `snippet` is true."""
    position = analysis.text.to_position(offset)
    prefix = analysis.text.text[analysis.text.to_offset(lsp.Position(position.line, 0)) : offset]
    if re.search(r"(^|\s)#", prefix):
        return []
    lines = analysis.text.split_lines()[: position.line + 1]
    complete = _complete_key if _PARTIAL_KEY.fullmatch(prefix) else _complete_value
    items = complete(analysis, offset, lines, prefix)
    return [*items] if snippet else [_convert_to_plain_text(item) for item in items]


def _complete_key(
    analysis: DocumentAnalysis, offset: int, lines: list[str], prefix: str
) -> Iterator[lsp.CompletionItem]:
    """Yield completions for a key or scalar list item. The cursor is on the last line, after `prefix`."""
    *previous_lines, line = lines
    match = _PARTIAL_KEY.fullmatch(prefix)
    assert match is not None
    column = len(match["before"])
    parent = indentation.find_parent_path([*previous_lines, prefix[:column]], len(previous_lines), column)
    if parent is None:
        return
    after_cursor = line[len(prefix) :]
    after_key = re.sub(r"^[\w.-]+", "", after_cursor)
    stop = offset + len(after_cursor) - len(after_key)
    edit_range = analysis.text.to_range(offset - len(match["typed"]), stop)
    yield from _suggest_keys(analysis, parent, edit_range, has_value=after_key.lstrip().startswith(":"))
    if parent and isinstance(parent[-1], int) and (key_schema := analysis.find_key(parent)) is not None:
        yield from _suggest_values(key_schema, edit_range)


def _complete_value(
    analysis: DocumentAnalysis, offset: int, lines: list[str], prefix: str
) -> Iterator[lsp.CompletionItem]:
    """Yield completions for the value after a key."""
    keys = [*indentation.iter_nesting_levels(lines[-1])]
    if not keys or keys[-1][1] is None:
        return
    column, key, end = keys[-1]
    if len(prefix) < end:
        return
    parent = indentation.find_parent_path(lines, len(lines) - 1, column)
    value = _PARTIAL_VALUE.fullmatch(prefix[end:])
    if parent is None or value is None or (key_schema := analysis.find_key((*parent, str(key)))) is None:
        return
    edit_range = analysis.text.to_range(offset - len(value["typed"]), offset)
    yield from _suggest_values(key_schema, edit_range, gap="" if value[0][:1] == " " else " ")


def _suggest_keys(
    analysis: DocumentAnalysis, parent: KeyPath, edit_range: lsp.Range, *, has_value: bool
) -> Iterator[lsp.CompletionItem]:
    """Yield completions for a map's keys, omitting deprecated keys and, unless `has_value`, keys that already exist."""
    key_schema = analysis.find_key(parent)
    if key_schema is None:
        return
    existing = as_map(tree.get_value(analysis.source.data, parent) if analysis.source is not None else None)
    keys: Mapping[str, Any] = key_schema.schema.get("properties", {})
    for number, (key, child) in enumerate(keys.items()):
        node = nodes.resolve_refs(child)
        if (key in existing and not has_value) or node.get("deprecated"):
            continue
        kind = lsp.CompletionItemKind.Module if _is_section(node) else lsp.CompletionItemKind.Property
        edit = lsp.TextEdit(edit_range, _escape_scalar(key) + ("" if has_value else f":{_format_initial_value(node)}"))
        text = node.get("markdownDescription") or node.get("description")
        documentation = lsp.MarkupContent(lsp.MarkupKind.Markdown, str(text)) if text else None
        yield _make_snippet_item(key, kind, f"{number:04}", edit, documentation=documentation)
        for label, detail, text in () if has_value else _iter_snippets(node):
            edit = lsp.TextEdit(edit_range, f"{_escape_scalar(key)}:{text}")
            yield _make_snippet_item(
                f"{key} ({label})", lsp.CompletionItemKind.Snippet, f"{number:04}s", edit, detail=detail
            )
    if not has_value and analysis.project.name != project.FILE:
        yield from _suggest_aliases(parent, keys, existing, edit_range)


def _suggest_aliases(
    parent: KeyPath, keys: Mapping[str, Any], existing: Mapping[str, Any], edit_range: lsp.Range
) -> Iterator[lsp.CompletionItem]:
    """Yield completions for other charts' key names, each of which inserts this chart's equivalent key."""
    for alias, name in bundle.load_table("words")["names"].items():
        if name in keys and name not in existing and alias not in keys:
            yield _make_alias_item(
                alias,
                name,
                f"{_escape_scalar(name)}:{_format_initial_value(nodes.resolve_refs(keys[name]))}",
                edit_range,
            )
    for alias, target in bundle.load_table("words")["paths"].items():
        path, alias_path = tuple(target.split(".")), tuple(alias.split("."))
        rest = path[len(parent) :]
        if not path[: len(parent)] == alias_path[: len(parent)] == parent or not rest or rest[0] in existing:
            continue
        if (key_schema := find_key_by_path(path)) is None:
            continue
        lines = [f"{'  ' * depth}{_escape_scalar(key)}:" for depth, key in enumerate(rest)]
        value = _format_initial_value(key_schema.schema).replace("\n", "\n" + "  " * (len(rest) - 1))
        yield _make_alias_item(".".join(alias_path[len(parent) :]), target, "\n".join(lines) + value, edit_range)


def _make_alias_item(alias: str, name: str, text: str, edit_range: lsp.Range) -> lsp.CompletionItem:
    """Create a completion item that is labeled with another chart's key and inserts this chart's key."""
    edit, kind = lsp.TextEdit(edit_range, text), lsp.CompletionItemKind.Reference
    return _make_snippet_item(alias, kind, f"z{alias}", edit, detail=f"called {name} in this chart", filter_text=alias)


def _suggest_values(key_schema: KeySchema, edit_range: lsp.Range, gap: str = "") -> Iterator[lsp.CompletionItem]:
    """Yield a key's default, allowed values, examples and snippets."""
    node = key_schema.schema
    default = [_format_scalar(key_schema.default)] if _is_scalar(key_schema.default) and "default" in node else []
    allowed = [_format_scalar(choice) for choice in _list_allowed_values(node)]
    examples = [_format_scalar(example) for example in node.get("examples", ()) if _is_scalar(example)]
    for number, text in enumerate(dict.fromkeys((*default, *allowed, *examples))):
        yield lsp.CompletionItem(
            text,
            kind=lsp.CompletionItemKind.EnumMember if text in allowed else lsp.CompletionItemKind.Value,
            detail="default" if text in default else None,
            sort_text=f"{number:04}",
            preselect=True if text in default else None,
            text_edit=lsp.TextEdit(edit_range, gap + text),
        )
    for number, (label, description, text) in enumerate(_iter_snippets(node)):
        edit = lsp.TextEdit(edit_range, text.removeprefix(" "))
        yield _make_snippet_item(label, lsp.CompletionItemKind.Snippet, f"s{number:04}", edit, detail=description)


def _iter_snippets(node: Mapping[str, Any]) -> Iterator[tuple[str, str | None, str]]:
    """Yield (label, description, text after the key's colon) for each of a key's snippets."""
    for snippet in node.get("defaultSnippets", ()):
        body = [snippet["body"]] if snippet.get("type") == "array" else snippet["body"]
        yield snippet["label"], snippet.get("description"), _format_block(body, "  ")


def _make_snippet_item(
    label: str, kind: lsp.CompletionItemKind, sort_text: str, edit: lsp.TextEdit, **details: Any
) -> lsp.CompletionItem:
    """Create a completion item whose text has tab stops."""
    text_format = lsp.InsertTextFormat.Snippet
    return lsp.CompletionItem(
        label, kind=kind, sort_text=sort_text, text_edit=edit, insert_text_format=text_format, **details
    )


def _list_allowed_values(node: Mapping[str, Any]) -> list[Any]:
    if "enum" in node:
        return list_display_options(node["enum"])
    return [True, False] if "boolean" in nodes.get_types(node) else []


def _is_section(node: Mapping[str, Any]) -> bool:
    return bool(node.get("properties")) and "default" not in node


def _format_initial_value(node: Mapping[str, Any]) -> str:
    """Return the snippet to insert after a new key's colon, such as the key's default."""
    if _is_section(node):
        return "\n  $0"
    if "default" not in node or node["default"] is None:
        return " $0"
    default = node["default"]
    if isinstance(default, (dict, list)) and default:
        return _format_block(_escape_strings(default), "  ")
    if (default == "" and not _list_allowed_values(node)) or (isinstance(default, str) and "\n" in default):
        # empty quotes and multiline strings would only be in the way
        return " $0"
    return f" ${{1:{_escape_scalar(default)}}}"


def _escape_strings(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _escape_strings(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_escape_strings(item) for item in value]
    return _escape_scalar(value) if isinstance(value, str) else value


def _format_block(body: Any, indent: str) -> str:
    """Format a snippet body as block-style YAML, to be inserted after a key's colon. Strings are not escaped."""
    if isinstance(body, dict) and body:
        return "".join(f"\n{indent}{key}:{_format_block(item, indent + '  ')}" for key, item in body.items())
    if isinstance(body, list) and body:
        return "".join(f"\n{indent}-{_format_list_item(line, indent)}" for line in body)
    return f" {body}" if isinstance(body, str) else f" {json.dumps(body)}"


def _format_list_item(body: Any, indent: str) -> str:
    """Format a list item, to be inserted after its dash. A map starts on the same line as the dash."""
    text = _format_block(body, indent + "  ")
    return " " + text.lstrip() if isinstance(body, dict) and body else text


def _is_scalar(value: Any) -> bool:
    return value is None or isinstance(value, (str, bool, int, float))


def _format_scalar(value: Any) -> str:
    """Format a scalar on one line, quoted if necessary."""
    if isinstance(value, str) and helm_scalar.is_plain_in_yaml_11(value):
        return value
    return json.dumps(value, ensure_ascii=False)


def _escape_scalar(value: Any) -> str:
    """Format a scalar and escape it for use in a snippet."""
    return _SNIPPET_SPECIAL.sub(r"\\\1", _format_scalar(value))


_TAB_STOP = re.compile(r"(?<!\\)\$(?:\{\d+(?:[:|]((?:\\.|[^}\\])*))?\}|\d+)")


def _convert_to_plain_text(item: lsp.CompletionItem) -> lsp.CompletionItem:
    """Convert an item in place for a client without snippet support, and return it."""
    if item.insert_text_format == lsp.InsertTextFormat.Snippet and isinstance(item.text_edit, lsp.TextEdit):
        text = _TAB_STOP.sub(lambda stop: stop[1] or "", item.text_edit.new_text)
        item.text_edit = lsp.TextEdit(item.text_edit.range, re.sub(r"\\([\\$}])", r"\1", text))
        item.insert_text_format = lsp.InsertTextFormat.PlainText
    return item
