"""A fast JSON Schema validator that only decides validity; `schema_errors` explains the failures.

It supports the keywords that `schema/` uses. Importing a general validator takes longer than everything else that
`chartgen check` does, and is only necessary if there is an error. Tests compare the results with jsonschema's.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeAlias

MAX_PATTERN_INPUT_LENGTH = 10_000

Subschema: TypeAlias = Mapping[str, Any] | bool
Definitions: TypeAlias = Mapping[str, Subschema]


def matches_schema(value: Any, node: Subschema, definitions: Definitions) -> bool:
    """Return whether a value is valid under a schema. `$ref` is resolved in `definitions`."""
    if isinstance(node, bool):
        return node
    if "$ref" in node:
        # in draft-07, keywords beside a reference have no effect
        return matches_schema(value, definitions[str(node["$ref"]).removeprefix("#/$defs/")], definitions)
    return all(
        KEYWORD_VALIDATORS[keyword](value, constraint, node, definitions) for keyword, constraint in node.items()
    )


def matches_pattern(pattern: str, text: str) -> bool:
    """Return whether a pattern occurs in a string. As in Helm and editors, `$` does not match before a newline.

    Patterns are meant for names and quantities. A very long string never matches, because matching would use too much
    memory.
    """
    if len(text) > MAX_PATTERN_INPUT_LENGTH:
        return False
    if pattern.endswith("$") and not pattern.endswith("\\$"):
        pattern = pattern[:-1] + r"\Z"
    return re.search(pattern, text) is not None


def _is_number(value: Any) -> bool:
    return isinstance(value, (int, float)) and not isinstance(value, bool)


_TYPE_PREDICATES: Mapping[str, Callable[[Any], bool]] = {
    "object": lambda value: isinstance(value, dict),
    "array": lambda value: isinstance(value, list),
    "string": lambda value: isinstance(value, str),
    "boolean": lambda value: isinstance(value, bool),
    "null": lambda value: value is None,
    "number": _is_number,
    "integer": lambda value: _is_number(value) and (isinstance(value, int) or value.is_integer()),
}


def has_type(value: Any, type_names: str | Sequence[str], *_: Any) -> bool:
    """Return whether a value has the JSON Schema type, or one of the types, in `type_names`."""
    return any(
        _TYPE_PREDICATES[type_name](value)
        for type_name in ([type_names] if isinstance(type_names, str) else type_names)
    )


def _matches_properties(value: Any, properties: Mapping[str, Subschema], _: Any, definitions: Definitions) -> bool:
    known_keys = value.keys() & properties.keys() if isinstance(value, dict) else ()
    return all(matches_schema(value[key], properties[key], definitions) for key in known_keys)


def _matches_pattern_properties(
    value: Any, schemas_by_pattern: Mapping[str, Subschema], _: Any, definitions: Definitions
) -> bool:
    return not isinstance(value, dict) or all(
        matches_schema(item, node, definitions)
        for pattern, node in schemas_by_pattern.items()
        for key, item in value.items()
        if matches_pattern(pattern, key)
    )


def _matches_additional_properties(
    value: Any, additional_schema: Subschema, node: Mapping[str, Any], definitions: Definitions
) -> bool:
    properties, patterns = node.get("properties", {}), node.get("patternProperties", {})
    return not isinstance(value, dict) or all(
        matches_schema(item, additional_schema, definitions)
        for key, item in value.items()
        if key not in properties and not any(matches_pattern(pattern, key) for pattern in patterns)
    )


def _matches_members(container_type: type[Any], value: Any, node: Subschema, definitions: Definitions) -> bool:
    """Return whether all list items or map keys are valid. A value that is not a `container_type` always passes."""
    return not isinstance(value, container_type) or all(matches_schema(item, node, definitions) for item in value)


def _skip_keyword(*_: Any) -> bool:
    """Accept any value, for keywords that are metadata or are handled elsewhere."""
    return True


KEYWORD_VALIDATORS: Mapping[str, Callable[[Any, Any, Mapping[str, Any], Definitions], bool]] = {
    "$defs": _skip_keyword,
    "$ref": _skip_keyword,
    "$schema": _skip_keyword,
    "type": has_type,
    # the options are strings, booleans and null; compare types so that true does not equal 1
    "enum": lambda value, constraint, *_: any(type(value) is type(option) and value == option for option in constraint),
    "const": lambda value, constraint, *_: type(value) is type(constraint) and value == constraint,
    "minItems": lambda value, constraint, *_: not isinstance(value, list) or len(value) >= constraint,
    "minProperties": lambda value, constraint, *_: not isinstance(value, dict) or len(value) >= constraint,
    "allOf": lambda value, constraint, _, definitions: all(
        matches_schema(value, node, definitions) for node in constraint
    ),
    "anyOf": lambda value, constraint, _, definitions: any(
        matches_schema(value, node, definitions) for node in constraint
    ),
    "not": lambda value, constraint, _, definitions: not matches_schema(value, constraint, definitions),
    "properties": _matches_properties,
    "patternProperties": _matches_pattern_properties,
    "additionalProperties": _matches_additional_properties,
    "propertyNames": lambda value, constraint, _, definitions: _matches_members(dict, value, constraint, definitions),
    "required": lambda value, constraint, *_: not isinstance(value, dict) or all(key in value for key in constraint),
    "items": lambda value, constraint, _, definitions: _matches_members(list, value, constraint, definitions),
    "pattern": lambda value, constraint, *_: not isinstance(value, str) or matches_pattern(constraint, value),
    "minLength": lambda value, constraint, *_: not isinstance(value, str) or len(value) >= constraint,
    "maxLength": lambda value, constraint, *_: not isinstance(value, str) or len(value) <= constraint,
    "minimum": lambda value, constraint, *_: not _is_number(value) or value >= constraint,
    "maximum": lambda value, constraint, *_: not _is_number(value) or value <= constraint,
}
