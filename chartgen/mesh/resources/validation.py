"""Validate a custom resource against its CRD's schema, as the API server does. CEL rules are not evaluated.

The general validators in `chartgen.schema` do not fit: the API server drops nulls, applies defaults and rejects unknown
fields, and later checks need a copy of the resource in which every field has the right type.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.findings import Fix, KeyPath, format_path
from chartgen.mesh.check import Problem
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject
from chartgen.mesh.placeholders import has_placeholder
from chartgen.mesh.resources import definitions
from chartgen.mesh.resources.definitions import Definition, Schema
from chartgen.mesh.resources.formats import SCHEMA_FORMATS
from chartgen.mesh.resources.wording import describe_invalid_choice, describe_invalid_value, format_value
from chartgen.schema.describe import SCHEMA_TYPE_PHRASES
from chartgen.schema.fast_validator import has_type, matches_pattern
from chartgen.schema.suggest import find_closest_name

_EMPTY_VALUES: Mapping[str, Any] = {"object": {}, "array": [], "string": "", "integer": 0, "number": 0}
_QUOTED_SCALARS = {"integer": "-?[0-9]+", "number": r"-?[0-9]+(\.[0-9]+)?", "boolean": "true|false"}
_INTEGER_LIMITS = {"int32": 2**31, "int64": 2**63}
_SIZE_KEYWORDS: Mapping[type, tuple[str, str]] = {
    str: ("Length", "characters"),
    list: ("Items", "items"),
    dict: ("Properties", "keys"),
}
# checked separately, or not written by users
_UNCHECKED_KEYS = ("apiVersion", "kind", "metadata", "status")
_FIRST_CHART_WITH_GATEWAY_CRDS = "1.2.0"


class ValidatedResource(NamedTuple):
    """The result of validating a resource against its schema."""

    # the resource's `spec` without the fields that are unknown, null or of the wrong type
    spec: Mapping[str, Any]
    unknown_fields: tuple[Problem, ...] = ()
    invalid_fields: tuple[Problem, ...] = ()
    # the paths at which `spec` does not show what the author meant, and their ancestors
    unreliable_paths: frozenset[KeyPath] = frozenset()


def find_definition(resource: MeshObject, context: MeshContext) -> Definition | None:
    """Return a resource's CRD. Others install Gateway API CRDs too, so those count only if the chart installs them."""
    definition = definitions.index_definitions().get((resource.group, resource.kind))
    if definition is None or definition.group == CONSUL_GROUP:
        return definition
    has_own_crd = context.objects.find("CustomResourceDefinition", definition.crd.name, None, "apiextensions.k8s.io")
    if has_own_crd or context.is_chart_before(_FIRST_CHART_WITH_GATEWAY_CRDS):
        return None
    is_installed = context.read_if_known(
        lambda: definitions.is_enabled(definition, context) and definition.crd.name not in context.facts.existing_crds
    )
    return definition if is_installed else None


def get_api_version(resource: MeshObject) -> str:
    """Return a resource's API version without the group, such as `v1alpha1`."""
    return str(resource.get("apiVersion")).rpartition("/")[2]


def validate_resource(resource: MeshObject, context: MeshContext) -> ValidatedResource:
    """Validate a resource once per run. If its kind or API version is unknown, its `spec` is empty and unreliable."""
    return context.memoize(_validate_resource, resource)


def _validate_resource(resource: MeshObject, context: MeshContext) -> ValidatedResource:
    definition = find_definition(resource, context)
    schema = definition.schemas.get(get_api_version(resource)) if definition else None
    if schema is None:
        return ValidatedResource({}, unreliable_paths=frozenset({("spec",)}))
    validator = _Validator()
    data = {key: value for key, value in resource.data.items() if key not in _UNCHECKED_KEYS}
    spec = validator.clean_map(data, schema, ()).get("spec", {})
    paths = [*(problem.path for problem in (*validator.unknown, *validator.invalid)), *validator.placeholder_paths]
    # a key beside `spec` may belong in it
    paths = [path if len(path) > 1 else ("spec",) for path in paths]
    unreliable = frozenset(path[:length] for path in paths for length in range(1, len(path) + 1))
    return ValidatedResource(spec, tuple(validator.unknown), tuple(validator.invalid), unreliable)


class _Validator:
    """Collects the problems of one resource while it copies the valid parts."""

    def __init__(self) -> None:
        self.unknown: list[Problem] = []
        self.invalid: list[Problem] = []
        # the paths of strings that a deployment tool replaces
        self.placeholder_paths: list[KeyPath] = []

    def clean(self, value: Any, schema: Schema, path: KeyPath) -> Any:
        """Return the valid part of a value, or None if it has the wrong type."""
        if has_placeholder(value):
            self.placeholder_paths.append(path)
            return value if schema.get("type") == "string" else None
        if "type" not in schema and "x-kubernetes-int-or-string" not in schema:
            return value
        types = [schema["type"]] if "type" in schema else ["integer", "string"]
        if not has_type(value, types):
            self.invalid.append(_describe_wrong_type(path, value, types))
            return None
        self.invalid += _check_constraints(value, schema, path)
        if isinstance(value, dict):
            return self.clean_map(value, schema, path)
        return self._clean_list(value, schema, path) if isinstance(value, list) else value

    def clean_map(self, value: Mapping[str, Any], schema: Schema, path: KeyPath) -> dict[str, Any]:
        """Return the known fields of a map that have the right type."""
        properties = schema.get("properties", {})
        cleaned, misspelled = {}, set()
        for key, item in value.items():
            item_schema = properties.get(key) or schema.get("additionalProperties")
            if item_schema is not None:
                cleaned[key] = None if item is None else self.clean(item, item_schema, (*path, key))
            elif schema.get("x-kubernetes-preserve-unknown-fields"):
                cleaned[key] = item
            else:
                problem = _describe_unknown_field((*path, key), value, schema)
                self.unknown.append(problem)
                misspelled.add(problem.fix.to if problem.fix else None)
        for key in schema.get("required", ()):
            if value.get(key) is None and "default" not in properties[key] and key not in misspelled:
                self.invalid.append(Problem(f"{format_path((*path, key))} is required", (*path, key), f"add {key}"))
        return {key: item for key, item in cleaned.items() if item is not None}

    def _clean_list(self, value: list[Any], schema: Schema, path: KeyPath) -> list[Any]:
        """Return a list of the same length, with an empty value in place of each item of the wrong type."""
        items = [self.clean(item, schema["items"], (*path, index)) for index, item in enumerate(value)]
        if schema.get("x-kubernetes-list-type") in ("map", "set"):
            keys = schema.get("x-kubernetes-list-map-keys", ())
            valid_items = ((index, item) for index, item in enumerate(items) if item is not None)
            identities = {index: repr([item.get(key) for key in keys] or item) for index, item in valid_items}
            self.invalid += find_duplicates({(*path, index): text for index, text in identities.items()}, keys)
        return [_EMPTY_VALUES.get(schema["items"].get("type")) if item is None else item for item in items]


def find_duplicates(identities: Mapping[KeyPath, Any], keys: Sequence[str] = ()) -> Iterator[Problem]:
    """Report each list item whose identity an earlier item has. `keys` are the fields that make up the identity."""
    first_paths: dict[Any, KeyPath] = {}
    for path, identity in identities.items():
        if (first := first_paths.setdefault(identity, path)) != path:
            relation = f"has the same {keys[0]} as" if keys else "repeats"
            yield Problem(f"{format_path(path)} {relation} {format_path(first)}", path, "remove or change one of them")


def _check_constraints(value: Any, schema: Schema, path: KeyPath) -> Iterator[Problem]:
    """Check a value of the right type against the other keywords of its schema."""
    if "enum" in schema and value not in schema["enum"]:
        yield describe_invalid_choice(path, value, schema["enum"])
    elif expected := next(_iter_unmet_requirements(value, schema), ""):
        yield describe_invalid_value(path, value, expected)


def _iter_unmet_requirements(value: Any, schema: Schema) -> Iterator[str]:
    if type(value) in _SIZE_KEYWORDS:
        suffix, unit = _SIZE_KEYWORDS[type(value)]
        if len(value) < (minimum := schema.get(f"min{suffix}", 0)):
            yield f"at least {minimum} {unit if minimum > 1 else unit[:-1]}"
        if len(value) > schema.get(f"max{suffix}", len(value)):
            yield f"at most {schema[f'max{suffix}']} {unit}"
    elif not isinstance(value, bool):
        limit = _INTEGER_LIMITS.get(schema.get("format", ""), _INTEGER_LIMITS["int64"])
        if value < (minimum := schema.get("minimum", -limit)):
            yield f"{minimum} or more"
        if value > (maximum := schema.get("maximum", limit - 1)):
            yield f"{maximum} or less"
    if isinstance(value, str):
        # unlike Go, Python accepts flags only at the very start
        if "pattern" in schema and not matches_pattern(schema["pattern"].replace("^(?i)", "(?i)^"), value):
            yield f"a string that matches {schema['pattern']}"
        if (string_format := SCHEMA_FORMATS.get(schema.get("format", ""))) and not string_format.is_valid(value):
            yield string_format.expected


def _describe_wrong_type(path: KeyPath, value: Any, types: list[str]) -> Problem:
    expected = " or ".join(SCHEMA_TYPE_PHRASES[name] for name in types)
    hint = f"use {expected}"
    if "string" in types and isinstance(value, (int, float)):
        is_duration = str(path[-1]).lower().endswith(("timeout", "interval", "duration", "time", "ttl"))
        hint = f"use a duration, such as {format_value(value)}s" if is_duration else "put the value in quotes"
    elif isinstance(value, str) and re.fullmatch(_QUOTED_SCALARS.get(types[0], "(?!)"), value):
        hint = "remove the quotes"
    return Problem(f"{format_path(path)} must be {expected}", path, hint, found=format_value(value), at_value=True)


def _describe_unknown_field(path: KeyPath, siblings: Mapping[str, Any], schema: Schema) -> Problem:
    """Return the problem of an unknown key, with the field that was probably meant."""
    key, properties = str(path[-1]), schema.get("properties", {})
    message = f"unknown field {format_path(path)}"
    unused = [name for name in properties if name not in siblings and name not in _UNCHECKED_KEYS]
    # Consul's own configuration entries spell fields as `ServiceSubset` or `service_subset`
    if closest := find_closest_name(key.replace("_", "").replace("-", ""), unused):
        return Problem(message, path, f"did you mean {closest}?", Fix("rename", path, closest))
    if nested := [name for name, child in properties.items() if key in child.get("properties", ())]:
        return Problem(message, path, f"did you mean {format_path((*path[:-1], nested[0], key))}?")
    if similar := [name for name in unused if len(key) > 3 and key.lower() in name.lower()]:
        return Problem(message, path, f"did you mean {' or '.join(similar)}?")
    if key == "protocol" and "config" in properties:
        return Problem(message, path, f"did you mean {format_path((*path[:-1], 'config', key))}?")
    return Problem(message, path, "remove it, or check its indentation", expected=f"one of {', '.join(properties)}")
