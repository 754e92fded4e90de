"""Schema lookups by key or path, and comparison of values with schema nodes."""

import json
import re
from collections.abc import Iterator, Mapping
from enum import IntEnum
from typing import Any, cast

from chartgen import schema
from chartgen.findings import KeyPath, format_path
from chartgen.schema import consul_versions, fast_validator

Node = Mapping[str, Any]
# a tab stop in an editor snippet, such as `${1:default}`
_SNIPPET_PLACEHOLDER = r"(?<!\\)\$\{\d+[:|]([^}|,]*)[^}]*\}"


def resolve_refs(node: Node, definitions: Node | None = None) -> Node:
    """Merge a schema node with its `allOf` and `$ref` subschemas. The node's own keywords take precedence.

    References resolve in `definitions`, which defaults to the `$defs` with descriptions.
    """
    if "allOf" not in node and "$ref" not in node:
        return node
    merged: dict[str, Any] = {}
    for subschema in node.get("allOf", ()):
        merged |= resolve_refs(subschema, definitions)
    if "$ref" in node:
        targets = definitions if definitions is not None else schema.load_full_schema()["$defs"]
        merged |= resolve_refs(targets[node["$ref"].rpartition("/")[2]], definitions)
    return merged | {key: value for key, value in node.items() if key not in ("allOf", "$ref")}


def get_types(node: Node) -> list[str]:
    """Return the types that a node accepts. An empty list means any type."""
    types = resolve_refs(node).get("type", [])
    return [types] if isinstance(types, str) else list(types)


def find_paths_named(key: str) -> list[KeyPath]:
    """Return the schema paths that end in `key`."""
    return [path for path, _ in index_by_key(()).get(key, ())]


def find_documented_node(path: KeyPath, base: KeyPath = ()) -> Node | None:
    """Return the schema at a path below `base`, with descriptions, or None if the path is unknown."""
    return next((node for other, node in index_by_key(base).get(str(path[-1]), ()) if other == path), None)


def walk_schema(base: KeyPath = ()) -> Iterator[tuple[KeyPath, Node]]:
    """Yield the path and schema of every value and section below `base`."""
    node: Node = schema.load_full_schema()
    for key in base:
        node = resolve_refs(node)["properties"][key]
    # shared definitions are referenced from many keys, so follow references only inside an agent configuration
    return _walk_properties(node, base, follow_refs=bool(base))


def _walk_properties(node: Node, path: KeyPath, *, follow_refs: bool) -> Iterator[tuple[KeyPath, Node]]:
    for key, child in (resolve_refs(node) if follow_refs else node).get("properties", {}).items():
        yield (*path, key), child
        yield from _walk_properties(child, (*path, key), follow_refs=follow_refs)


@consul_versions.cache_per_version
def index_by_key(base: KeyPath) -> dict[str, list[tuple[KeyPath, Node]]]:
    """Group the results of `walk_schema(base)` by the last key of each path."""
    by_key: dict[str, list[tuple[KeyPath, Node]]] = {}
    for path, node in walk_schema(base):
        by_key.setdefault(str(path[-1]), []).append((path, node))
    return by_key


class MatchQuality(IntEnum):
    """How well a value matches a schema node, best first. See `rate_match`."""

    FULL = 0
    PARTIAL = 1
    NONE = 2


def rate_match(node: Node, value: Any) -> MatchQuality:
    """Rate how well a value matches a schema node, based on types, known keys and enums."""
    if value is None or not node:
        return MatchQuality.FULL
    node = resolve_refs(node)
    types = get_types(node)
    if isinstance(value, Mapping):
        properties = node.get("properties")
        if properties is None:
            return MatchQuality.FULL if "object" in types else MatchQuality.NONE
        is_open = node.get("additionalProperties") is not False or "patternProperties" in node
        if is_open or value.keys() <= properties.keys():
            return MatchQuality.FULL
        return MatchQuality.PARTIAL if value.keys() & properties.keys() else MatchQuality.NONE
    if isinstance(value, list) and value and isinstance(node.get("items"), Mapping) and "array" in types:
        return rate_match(node["items"], value[0])
    if "enum" in node:
        return MatchQuality.FULL if value in node["enum"] else MatchQuality.PARTIAL
    if not types or fast_validator.has_type(value, types):
        return MatchQuality.FULL
    return MatchQuality.PARTIAL if isinstance(value, str) and not {"object", "array"} & {*types} else MatchQuality.NONE


def is_plausible_value(node: Node, value: Any) -> bool:
    """Return whether a value at least partially matches a schema node, or is a valid item of a list node."""
    is_list = "array" in get_types(resolve_refs(node))
    return rate_match(node, value) != MatchQuality.NONE or (is_list and rate_match(node, [value]) == MatchQuality.FULL)


def find_node(path: KeyPath) -> Node | None:
    """Return the schema at a path, without descriptions, or None if the path is unknown."""
    child: Any = schema.load_validation_schema()
    for key in path:
        node = resolve_refs(child, schema.load_validation_schema()["$defs"])
        child = node.get("items") if isinstance(key, int) else node.get("properties", {}).get(key)
        if not isinstance(child, Mapping):
            return None
    return cast(Node, child)


def get_keywords(path: KeyPath) -> Node:
    """Return the resolved schema at a path, or an empty map if the path is unknown."""
    return resolve_refs(find_node(path) or {}, schema.load_validation_schema()["$defs"])


def is_valid_at(path: KeyPath, value: Any) -> bool:
    """Return whether a path is in the schema and accepts the value."""
    node = find_node(path)
    return node is not None and fast_validator.matches_schema(value, node, schema.load_validation_schema()["$defs"])


def is_valid_when_unquoted(path: KeyPath, value: Any) -> bool:
    """Return whether a path accepts the value, either unchanged or with its numbers and booleans unquoted.

    A string with embedded YAML or JSON is not validated here and always yields False.
    """
    if isinstance(value, str) and format_path(path) in schema.load_embedded_formats():
        return False
    return is_valid_at(path, value) or is_valid_at(path, unquote_scalars(value))


def unquote_scalars(value: Any) -> Any:
    """Convert quoted integers and booleans to their types, recursing into maps."""
    if isinstance(value, Mapping):
        return {key: unquote_scalars(item) for key, item in value.items()}
    if value in ("true", "false"):
        return value == "true"
    return int(value) if isinstance(value, str) and re.fullmatch("-?[0-9]{1,18}", value) else value


def expand_snippets(node: Node) -> list[Any]:
    """Return the values that a node's editor snippets insert, with each placeholder set to its default."""
    examples = []
    for snippet in node.get("defaultSnippets", ()):
        value = _fill_snippet(snippet["body"])
        examples.append([value] if snippet.get("type") == "array" else value)
    return examples


def _fill_snippet(body: Any) -> Any:
    """Return a snippet body with each tab stop, such as `${1:default}`, replaced by its default."""
    if isinstance(body, dict):
        return {_fill_snippet(key): _fill_snippet(item) for key, item in body.items()}
    if isinstance(body, list):
        return [_fill_snippet(item) for item in body]
    if not isinstance(body, str):
        return body
    text = re.sub(_SNIPPET_PLACEHOLDER, r"\1", body)
    return json.loads(re.sub(r"\\([\\$}])", r"\1", text)) if text.startswith('"') else text
