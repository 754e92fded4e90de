"""Accessors that tolerate malformed objects."""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.findings import KeyPath


def iter_list_items(node: Any, *keys: str) -> Iterator[tuple[KeyPath, Any]]:
    """Yield (path, item) for each item of the list at `keys`; yield nothing if there is no list."""
    for key in keys:
        node = node.get(key) if isinstance(node, dict) else None
    if isinstance(node, list):
        for index, item in enumerate(node):
            yield (*keys, index), item


def as_map(node: Any) -> Mapping[str, Any]:
    """Return the node if it is a map, otherwise an empty map."""
    return node if isinstance(node, dict) else {}


def get_map(node: Any, key: str) -> Mapping[str, Any]:
    """Return the map at `key`, or an empty map."""
    value = node.get(key) if isinstance(node, dict) else None
    return value if isinstance(value, dict) else {}
