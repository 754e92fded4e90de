"""Look up keys in the schema by name or path."""

import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from chartgen import schema
from chartgen.findings import KeyPath
from chartgen.schema.describe import list_display_options
from chartgen.schema.nodes import resolve_refs


@dataclass(frozen=True, slots=True)
class KeySchema:
    """A key and its schema."""

    # the dotted name, such as `ingressGateways.gateways[].name`
    name: str
    # for a chart key inside a list item, the path of the list
    path: KeyPath
    schema: Mapping[str, Any]
    default: Any

    @property
    def keys(self) -> Mapping[str, Any]:
        """The schemas of the nested keys or, for a list, of its items' keys."""
        items = self.schema.get("items")
        inner = resolve_refs(items) if isinstance(items, dict) else self.schema
        properties: Mapping[str, Any] = inner.get("properties", {})
        return properties


def find_key_by_name(name: str) -> KeySchema | None:
    """Return the schema for a name such as `ingressGateways.gateways[].name`, or None if there is no such key."""
    return _find_key(split_key_name(name))


def find_key_by_path(path: KeyPath) -> KeySchema | None:
    """Return the schema of the key at a values path, or None if there is no such key."""
    return _find_key(["[]" if isinstance(key, int) else key for key in path])


def _find_key(keys: Iterable[str]) -> KeySchema | None:
    """Look up nested keys in the schema. A list's `[]` is optional: `gateways.name` means `gateways[].name`."""
    node: Mapping[str, Any] = resolve_refs(schema.load_full_schema())
    default: Any = schema.load_defaults()
    path: KeyPath = ()
    name, in_list = "", False
    for key in keys:
        items = node.get("items")
        if isinstance(items, dict) and key not in node.get("properties", {}):
            node, default, name, in_list = resolve_refs(items), None, f"{name}[]", True
            if key == "[]":
                continue
        entry = node.get("properties", {}).get(key, node.get("additionalProperties"))
        if key == "[]" or not isinstance(entry, dict):
            return None
        node = resolve_refs(entry)
        default = default.get(key) if isinstance(default, Mapping) else None
        name = f"{name}.{key}" if name else key
        path = path if in_list else (*path, key)
    return KeySchema(name, path, node, default) if path else None


def split_key_name(name: str) -> list[str]:
    """Split a name into keys, dropping list indexes: `a.b[0].c` becomes `a`, `b`, `[]`, `c`."""
    return re.sub(r"\.?\[\d*\]", ".[]", name).split(".")


def list_accepted_values(key_schema: KeySchema) -> list[str]:
    """Return the allowed values of an enum or boolean key, or an empty list for other types."""
    if "enum" in key_schema.schema:
        words = list_display_options(key_schema.schema["enum"])
        return [word if isinstance(word, str) else json.dumps(word) for word in words]
    return ["true", "false"] if key_schema.schema.get("type") in ("boolean", ["boolean", "null"]) else []
