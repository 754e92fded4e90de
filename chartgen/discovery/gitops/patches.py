"""Apply kustomize's patches to custom resources, keeping the location of every value."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor
from chartgen.findings import Span


def merge_nodes(base: YamlCursor, patch: YamlCursor) -> YamlCursor:
    """Apply a merge patch. Maps merge recursively, null removes a key, and any other value replaces the old one."""
    if not isinstance(patch.value, Mapping):
        return patch
    is_merged = isinstance(base.value, Mapping) and patch.get("$patch").text != "replace"
    if not is_merged and not patch.get("$patch").is_set:
        return patch
    entries = dict(base.entries) if is_merged else {}
    for key, entry in patch.entries.items():
        if key == "$patch" or not entry.is_set or entry.get("$patch").text == "delete":
            entries.pop(key, None)
        else:
            entries[key] = merge_nodes(entries[key], entry) if key in entries else entry
    return (base if is_merged else patch).with_children(entries)


def apply_json_patch(node: YamlCursor, operations: YamlCursor) -> YamlCursor:
    """Apply the operations of a JSON patch (RFC 6902). The targets of `move` and `copy` become unknown."""
    for operation in operations.items:
        kind, path = operation.get("op").text, operation.get("path")
        value = None if kind == "remove" else operation.get("value")
        if kind in ("move", "copy"):
            value = path.with_scalar([Segment(None, path.value_span, "a patch copies the value from another field")])
        if kind == "move":
            node = set_field(node, _split_pointer(operation.get("from")), None, path.value_span)
        if kind != "test":
            node = set_field(node, _split_pointer(path), value, path.value_span, inserts=kind == "add")
    return node


def _split_pointer(pointer: YamlCursor) -> list[str]:
    """Split a JSON pointer such as `/spec/values` into unescaped keys."""
    return [key.replace("~1", "/").replace("~0", "~") for key in (pointer.text or "").removeprefix("/").split("/")]


def set_field(
    node: YamlCursor, keys: Sequence[str], value: YamlCursor | None, key_span: Span, *, inserts: bool = False
) -> YamlCursor:
    """Return a copy of a node with the field at `keys` replaced, or removed if `value` is None.

    `key_span` is the location to record for new keys. With `inserts`, a list item is inserted instead of replaced.
    """
    key, *rest = keys
    if isinstance(node.value, list):
        items = list(node.items)
        index = int(key) if key.isdecimal() else len(items)
        if not rest:
            items[index : index + (not inserts)] = [value] if value else []
        elif index < len(items):
            items[index] = set_field(items[index], rest, value, key_span, inserts=inserts)
        return node.with_children(items)
    entries = dict(node.entries)
    if rest and key in entries:
        entries[key] = set_field(entries[key], rest, value, key_span, inserts=inserts)
    elif value is not None:
        child = set_field(value.with_children({}), rest, value, key_span) if rest else value
        entries[key] = replace(child, key_span=key_span)
    elif not rest:
        entries.pop(key, None)
    return node.with_children(entries)
