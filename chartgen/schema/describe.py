"""Human-readable descriptions of values and types."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from chartgen.schema import nodes

_PYTHON_TYPE_PHRASES = {
    type(None): "null",
    bool: "a boolean",
    int: "an integer",
    float: "a number",
    str: "a string",
    list: "a list",
}
SCHEMA_TYPE_PHRASES = {
    "object": "a map",
    "array": "a list",
    "string": "a string",
    "integer": "an integer",
    "number": "a number",
    "boolean": "true or false",
    "null": "null",
}
# the phrase that precedes the number of each range keyword
BOUND_PHRASES = {
    "minimum": "at least",
    "maximum": "at most",
    "minLength": "a length of at least",
    "maxLength": "a length of at most",
}
# the YAML names of JSON Schema types, where they differ
_YAML_TYPE_NAMES = {"object": "map", "array": "list"}


def format_value(value: Any) -> str:
    """Format a value as JSON, truncated to 80 characters."""
    text = json.dumps(value, ensure_ascii=False, default=str)
    return text if len(text) <= 80 else text[:77] + "..."


def format_nested_option(path: Sequence[str | int], value: Any = None) -> str:
    """Format an agent option as nested JSON. Only a boolean is shown, because other values may be secret."""
    text = json.dumps(value) if isinstance(value, bool) else "…"
    for key in reversed(path):
        text = f"{{{json.dumps(key)}: {text}}}"
    return text


def format_with_type(value: Any) -> str:
    """Format a value with its type, such as `"3" (a string)`."""
    return f"{format_value(value)} ({_PYTHON_TYPE_PHRASES.get(type(value), 'a map')})"


def describe_types(names: str | Sequence[str]) -> str:
    """Describe the value of a `type` keyword in words."""
    return " or ".join(SCHEMA_TYPE_PHRASES.get(name, name) for name in ([names] if isinstance(names, str) else names))


def describe_expected(node: Mapping[str, Any]) -> str:
    """Describe what a schema node accepts."""
    node = nodes.resolve_refs(node)
    if "enum" in node:
        return "one of " + ", ".join(map(format_value, node["enum"]))
    return describe_types(node["type"]) if "type" in node else "a different value"


def format_type_name(node: Mapping[str, Any], definitions: Mapping[str, Any]) -> str:
    """Return a short type name for a schema node. `$ref` is resolved in `definitions`."""
    for subschema in node.get("allOf", ()):
        return format_type_name(subschema, definitions)
    if "$ref" in node:
        name = node["$ref"].removeprefix("#/$defs/")
        return name if name == "quantity" else format_type_name(definitions[name], definitions)
    if "anyOf" in node:
        return " or ".join(dict.fromkeys(format_type_name(choice, definitions) for choice in node["anyOf"]))
    if "enum" in node:
        labels = [
            word if word and isinstance(word, str) else json.dumps(word) for word in list_display_options(node["enum"])
        ]
        return ", ".join(f"`{label}`" for label in labels)
    declared = node.get("type", [])
    schema_types = [declared] if isinstance(declared, str) else declared
    names = [_YAML_TYPE_NAMES.get(name, name) for name in schema_types if name != "null"]
    if names == ["list"] and isinstance(node.get("items"), dict):
        return f"list of {format_type_name(node['items'], definitions)}s"
    return " or ".join(names) or "any"


def list_display_options(enum: Sequence[Any]) -> list[Any]:
    """Return the enum values to display, omitting null and uppercase duplicates."""
    return [
        word
        for word in enum
        if word is not None and not (isinstance(word, str) and word.isupper() and word.lower() in enum)
    ]
