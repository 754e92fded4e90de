"""Decides whether values fit a JSON Schema. `schema_errors` explains why they do not.

It supports the keywords that `schema/` uses. Importing a general validator takes longer than everything else that
`chartgen check` does, and is only necessary if there is an error. Tests compare the decisions with jsonschema's.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeAlias

MAX_LENGTH = 10_000

Shape: TypeAlias = Mapping[str, Any] | bool
Definitions: TypeAlias = Mapping[str, Shape]


def fits(value: Any, shape: Shape, definitions: Definitions) -> bool:
    """True if the value fits the schema. `definitions` are the schemas to which `$ref` refers."""
    if isinstance(shape, bool):
        return shape
    if "$ref" in shape:
        # in draft-07, keywords beside a reference have no effect
        return fits(value, definitions[str(shape["$ref"]).removeprefix("#/$defs/")], definitions)
    return all(KEYWORDS[keyword](value, wanted, shape, definitions) for keyword, wanted in shape.items())


def matches(pattern: str, text: str) -> bool:
    """True if the pattern occurs in the text. As in Helm and editors, `$` does not match before a line break.

    Patterns are for names and amounts. Very long text never matches, because Python would need too much memory for it.
    """
    if len(text) > MAX_LENGTH:
        return False
    if pattern.endswith("$") and not pattern.endswith("\\$"):
        pattern = pattern[:-1] + r"\Z"
    return re.search(pattern, text) is not None


def _is_number(value: Any) -> bool:
    return isinstance(value, (int, float)) and not isinstance(value, bool)


_TYPES: Mapping[str, Callable[[Any], bool]] = {
    "object": lambda value: isinstance(value, dict),
    "array": lambda value: isinstance(value, list),
    "string": lambda value: isinstance(value, str),
    "boolean": lambda value: isinstance(value, bool),
    "null": lambda value: value is None,
    "number": _is_number,
    "integer": lambda value: _is_number(value) and (isinstance(value, int) or value.is_integer()),
}


def has_type(value: Any, wanted: str | Sequence[str], *_: Any) -> bool:
    """True if the value has the type, or one of the types, that a schema names."""
    return any(_TYPES[kind](value) for kind in ([wanted] if isinstance(wanted, str) else wanted))


def _properties(value: Any, wanted: Mapping[str, Shape], _: Any, definitions: Definitions) -> bool:
    known = value.keys() & wanted.keys() if isinstance(value, dict) else ()
    return all(fits(value[key], wanted[key], definitions) for key in known)


def _pattern_properties(value: Any, wanted: Mapping[str, Shape], _: Any, definitions: Definitions) -> bool:
    return not isinstance(value, dict) or all(
        fits(item, shape, definitions)
        for pattern, shape in wanted.items()
        for key, item in value.items()
        if matches(pattern, key)
    )


def _additional_properties(value: Any, wanted: Shape, shape: Mapping[str, Any], definitions: Definitions) -> bool:
    named, patterns = shape.get("properties", {}), shape.get("patternProperties", {})
    return not isinstance(value, dict) or all(
        fits(item, wanted, definitions)
        for key, item in value.items()
        if key not in named and not any(matches(pattern, key) for pattern in patterns)
    )


def _each(kind: type[Any], value: Any, wanted: Shape, definitions: Definitions) -> bool:
    """True if each item of a list, or each key of a map, fits. Values of another type than `kind` do."""
    return not isinstance(value, kind) or all(fits(item, wanted, definitions) for item in value)


def _no_check(*_: Any) -> bool:
    """For keywords that belong to another one."""
    return True


KEYWORDS: Mapping[str, Callable[[Any, Any, Mapping[str, Any], Definitions], bool]] = {
    "$defs": _no_check,
    "$ref": _no_check,
    "$schema": _no_check,
    "type": has_type,
    # they are text, booleans and null: true is not 1
    "enum": lambda value, wanted, *_: any(type(value) is type(option) and value == option for option in wanted),
    "const": lambda value, wanted, *_: type(value) is type(wanted) and value == wanted,
    "minItems": lambda value, wanted, *_: not isinstance(value, list) or len(value) >= wanted,
    "minProperties": lambda value, wanted, *_: not isinstance(value, dict) or len(value) >= wanted,
    "allOf": lambda value, wanted, _, definitions: all(fits(value, shape, definitions) for shape in wanted),
    "anyOf": lambda value, wanted, _, definitions: any(fits(value, shape, definitions) for shape in wanted),
    "not": lambda value, wanted, _, definitions: not fits(value, wanted, definitions),
    "properties": _properties,
    "patternProperties": _pattern_properties,
    "additionalProperties": _additional_properties,
    "propertyNames": lambda value, wanted, _, definitions: _each(dict, value, wanted, definitions),
    "required": lambda value, wanted, *_: not isinstance(value, dict) or all(key in value for key in wanted),
    "items": lambda value, wanted, _, definitions: _each(list, value, wanted, definitions),
    "pattern": lambda value, wanted, *_: not isinstance(value, str) or matches(wanted, value),
    "minLength": lambda value, wanted, *_: not isinstance(value, str) or len(value) >= wanted,
    "maxLength": lambda value, wanted, *_: not isinstance(value, str) or len(value) <= wanted,
    "minimum": lambda value, wanted, *_: not _is_number(value) or value >= wanted,
    "maximum": lambda value, wanted, *_: not _is_number(value) or value <= wanted,
}
