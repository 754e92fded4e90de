"""Schema lookups by key or path, and comparison of values with schema nodes."""

import json
import re
from collections.abc import Iterator, Mapping
from enum import IntEnum
from typing import Any, cast

from chartgen import schema
from chartgen.findings import Path, dotted
from chartgen.schema import consul_versions, fast_validator

Node = Mapping[str, Any]
# a tab stop in an editor snippet, such as `${1:default}`
_SNIPPET_PLACEHOLDER = r"(?<!\\)\$\{\d+[:|]([^}|,]*)[^}]*\}"


def resolved(node: Node, definitions: Node | None = None) -> Node:
    """Merge a schema node with its `allOf` and `$ref` subschemas. The node's own keywords take precedence.

    References resolve in `definitions`, which defaults to the `$defs` with descriptions.
    """
    if "allOf" not in node and "$ref" not in node:
        return node
    merged: dict[str, Any] = {}
    for subschema in node.get("allOf", ()):
        merged |= resolved(subschema, definitions)
    if "$ref" in node:
        targets = definitions if definitions is not None else schema.document()["$defs"]
        merged |= resolved(targets[node["$ref"].rpartition("/")[2]], definitions)
    return merged | {key: value for key, value in node.items() if key not in ("allOf", "$ref")}


def types_of(node: Node) -> list[str]:
    """Return the types that a node accepts. An empty list means any type."""
    types = resolved(node).get("type", [])
    return [types] if isinstance(types, str) else list(types)


def named(key: str) -> list[Path]:
    """Return the paths that end in `key`."""
    return [path for path, _ in places(()).get(key, ())]


def known(path: Path, base: Path = ()) -> Node | None:
    """Return the schema at a path below `base`, with descriptions, or None if the path is unknown."""
    return next((node for other, node in places(base).get(str(path[-1]), ()) if other == path), None)


def settings(base: Path = ()) -> Iterator[tuple[Path, Node]]:
    """Yield the path and schema of every value and section below `base`."""
    node: Node = schema.document()
    for key in base:
        node = resolved(node)["properties"][key]
    # shared definitions are referenced from many keys, so follow references only inside an agent configuration
    return _walk_properties(node, base, follow_refs=bool(base))


def _walk_properties(node: Node, path: Path, *, follow_refs: bool) -> Iterator[tuple[Path, Node]]:
    for key, child in (resolved(node) if follow_refs else node).get("properties", {}).items():
        yield (*path, key), child
        yield from _walk_properties(child, (*path, key), follow_refs=follow_refs)


@consul_versions.cached
def places(base: Path) -> dict[str, list[tuple[Path, Node]]]:
    """Group the results of `settings(base)` by their last key."""
    by_key: dict[str, list[tuple[Path, Node]]] = {}
    for path, node in settings(base):
        by_key.setdefault(str(path[-1]), []).append((path, node))
    return by_key


class Fit(IntEnum):
    """How well a value matches a schema node: fully, in type only, or not at all."""

    RIGHT = 0
    NEARLY = 1
    WRONG = 2


def how_well_fits(node: Node, value: Any) -> Fit:
    """Rate how well a value matches a schema node, based on types, known keys and enums."""
    if value is None or not node:
        return Fit.RIGHT
    node = resolved(node)
    types = types_of(node)
    if isinstance(value, Mapping):
        properties = node.get("properties")
        if properties is None:
            return Fit.RIGHT if "object" in types else Fit.WRONG
        is_open = node.get("additionalProperties") is not False or "patternProperties" in node
        if is_open or value.keys() <= properties.keys():
            return Fit.RIGHT
        return Fit.NEARLY if value.keys() & properties.keys() else Fit.WRONG
    if isinstance(value, list) and value and isinstance(node.get("items"), Mapping) and "array" in types:
        return how_well_fits(node["items"], value[0])
    if "enum" in node:
        return Fit.RIGHT if value in node["enum"] else Fit.NEARLY
    if not types or fast_validator.has_type(value, types):
        return Fit.RIGHT
    return Fit.NEARLY if isinstance(value, str) and not {"object", "array"} & {*types} else Fit.WRONG


def takes(node: Node, value: Any) -> bool:
    """Return whether a node roughly accepts the value, either directly or as a list item."""
    is_list = "array" in types_of(resolved(node))
    return how_well_fits(node, value) != Fit.WRONG or (is_list and how_well_fits(node, [value]) == Fit.RIGHT)


def at(path: Path) -> Node | None:
    """Return the schema at a path, without descriptions, or None if the path is unknown."""
    child: Any = schema.shape()
    for key in path:
        node = resolved(child, schema.shape()["$defs"])
        child = node.get("items") if isinstance(key, int) else node.get("properties", {}).get(key)
        if not isinstance(child, Mapping):
            return None
    return cast(Node, child)


def keywords(path: Path) -> Node:
    """Return the resolved schema at a path, or an empty map if the path is unknown."""
    return resolved(at(path) or {}, schema.shape()["$defs"])


def accepts(path: Path, value: Any) -> bool:
    """Return whether the value is valid at a path as it is."""
    node = at(path)
    return node is not None and fast_validator.fits(value, node, schema.shape()["$defs"])


def fits_at(path: Path, value: Any) -> bool:
    """Return whether the value is valid at a path, either as it is or after unquoting numbers and booleans.

    A string with embedded YAML or JSON is not validated here and always yields False.
    """
    if isinstance(value, str) and dotted(path) in schema.texts():
        return False
    return accepts(path, value) or accepts(path, bare(value))


def bare(value: Any) -> Any:
    """Convert quoted integers and booleans to their types, recursing into maps."""
    if isinstance(value, Mapping):
        return {key: bare(item) for key, item in value.items()}
    if value in ("true", "false"):
        return value == "true"
    return int(value) if isinstance(value, str) and re.fullmatch("-?[0-9]{1,18}", value) else value


def snippets(node: Node) -> list[Any]:
    """Return the values that a node's editor snippets insert, with each placeholder set to its default."""
    examples = []
    for snippet in node.get("defaultSnippets", ()):
        value = _fill_snippet(snippet["body"])
        examples.append([value] if snippet.get("type") == "array" else value)
    return examples


def _fill_snippet(body: Any) -> Any:
    if isinstance(body, dict):
        return {_fill_snippet(key): _fill_snippet(item) for key, item in body.items()}
    if isinstance(body, list):
        return [_fill_snippet(item) for item in body]
    if not isinstance(body, str):
        return body
    text = re.sub(_SNIPPET_PLACEHOLDER, r"\1", body)
    return json.loads(re.sub(r"\\([\\$}])", r"\1", text)) if text.startswith('"') else text
