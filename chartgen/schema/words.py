"""Describes values and types for people."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from chartgen.schema import nodes

_VALUES = {type(None): "null", bool: "a boolean", int: "a whole number", float: "a number", str: "text", list: "a list"}
_TYPES = {
    "object": "a map",
    "array": "a list",
    "string": "text",
    "integer": "a whole number",
    "number": "a number",
    "boolean": "true or false",
    "null": "null",
}
# keywords with a limit, before their number
BOUNDS = {
    "minimum": "at least",
    "maximum": "at most",
    "minLength": "a length of at least",
    "maxLength": "a length of at most",
}
_WORDS = {
    "object": "map", "array": "list", "string": "text", "integer": "integer", "number": "number",
    "boolean": "boolean", "null": "null",
}  # fmt: skip


def shown(value: Any) -> str:
    """The value as JSON, shortened to one line."""
    text = json.dumps(value, ensure_ascii=False, default=str)
    return text if len(text) <= 80 else text[:77] + "..."


def format_nested(path: Sequence[str | int], value: Any = None) -> str:
    """Format an agent option as nested JSON. Only a boolean is shown, because other values may be secret."""
    text = json.dumps(value) if isinstance(value, bool) else "…"
    for key in reversed(path):
        text = f"{{{json.dumps(key)}: {text}}}"
    return text


def with_type(value: Any) -> str:
    """The value and its type: `"3" (text)`."""
    return f"{shown(value)} ({_VALUES.get(type(value), 'a map')})"


def types(names: str | Sequence[str]) -> str:
    """The value of the keyword `type` in words."""
    return " or ".join(_TYPES.get(name, name) for name in ([names] if isinstance(names, str) else names))


def expected(node: Mapping[str, Any]) -> str:
    """What a node of the schema accepts, in words."""
    node = nodes.resolved(node)
    if "enum" in node:
        return "one of " + ", ".join(map(shown, node["enum"]))
    return types(node["type"]) if "type" in node else "a different value"


def kind(node: Mapping[str, Any], definitions: Mapping[str, Any]) -> str:
    """The type of a node of the schema. `definitions` are those to which its references lead."""
    for inner in node.get("allOf", ()):
        return kind(inner, definitions)
    if "$ref" in node:
        name = node["$ref"].removeprefix("#/$defs/")
        return name if name == "quantity" else kind(definitions[name], definitions)
    if "anyOf" in node:
        return " or ".join(dict.fromkeys(kind(choice, definitions) for choice in node["anyOf"]))
    if "enum" in node:
        texts = [word if word and isinstance(word, str) else json.dumps(word) for word in enum_words(node["enum"])]
        return ", ".join(f"`{text}`" for text in texts)
    types = node.get("type", [])
    names = [_WORDS[name] for name in ([types] if isinstance(types, str) else types) if name != "null"]
    if names == ["list"] and isinstance(node.get("items"), dict):
        return f"list of {kind(node['items'], definitions)}s".replace("texts", "text")
    return " or ".join(names) or "any"


def enum_words(enum: Sequence[Any]) -> list[Any]:
    """The allowed values for people: without null, and without variants in capitals."""
    return [
        word
        for word in enum
        if word is not None and not (isinstance(word, str) and word.isupper() and word.lower() in enum)
    ]
