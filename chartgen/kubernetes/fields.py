"""Validate the fields of built-in Kubernetes objects, and the metadata of all other objects.

Field types are in `schema/kubernetes_fields.json`. `types` holds the API server's additional constraints on single
fields, and `cross_field` its cross-field validation.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from chartgen import bundle
from chartgen.findings import KeyPath
from chartgen.kubernetes import types
from chartgen.kubernetes.cross_field import ObjectFinding
from chartgen.kubernetes.formats import FormatCheck, has_placeholder
from chartgen.kubernetes.kube_version import OLDEST_MAINTAINED
from chartgen.kubernetes.merge_keys import BUILT_IN_GROUPS, is_built_in_api_version
from chartgen.kubernetes.types import CHOICES, NUMBER_RANGES, TypeConstraints
from chartgen.schema import suggest
from chartgen.values.placeholders import decode_placeholders, is_entries_placeholder

Version = tuple[int, int]
# for each scalar type: the accepted Python types, and its description in messages
_SCALARS: Mapping[str, tuple[tuple[type, ...], str]] = {
    "string": ((str,), "a string"),
    "integer": ((int,), "an integer"),
    "boolean": ((bool,), "true or false"),
    "number or text": ((int, str), "an integer or a string"),
}


@cache
def index_built_in_kinds() -> Mapping[str, tuple[str, ...]]:
    """Return the kinds in each stable built-in API version, such as `batch/v1`."""
    kinds_by_version: dict[str, tuple[str, ...]] = {}
    groups = {group.partition(".")[0] or "core": group for group in BUILT_IN_GROUPS}
    for name, fields in bundle.load_table("kubernetes_fields").items():
        group, version, kind = name.split(".")
        if group in groups and "apiVersion" in fields and "metadata" in fields:
            api_version = f"{groups[group]}/{version}".lstrip("/")
            kinds_by_version[api_version] = (*kinds_by_version.get(api_version, ()), kind)
    return kinds_by_version


def validate_object(data: Mapping[str, Any], version: Version | None = None) -> Iterator[ObjectFinding]:
    """Validate all fields of a built-in object, or only the metadata of any other object.

    `version` defaults to the oldest maintained Kubernetes version.
    """
    api_version = str(data.get("apiVersion"))
    group, _, number = api_version.rpartition("/")
    # `rbac.v1.Role` for rbac.authorization.k8s.io/v1
    type_name = f"{group.partition('.')[0] or 'core'}.{number}.{data.get('kind')}"
    if is_built_in_api_version(api_version) and type_name in bundle.load_table("kubernetes_fields"):
        return _check_typed_value(data, type_name, (), version or OLDEST_MAINTAINED)
    return _check_typed_value(data.get("metadata"), "meta.v1.ObjectMeta", ("metadata",), version or OLDEST_MAINTAINED)


def select_well_formed(objects: Iterable[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """Return the objects that have their required fields and no field of the wrong type."""
    return [data for data in objects if not any(finding.is_malformed for finding in validate_object(data))]


def _check_typed_value(node: Any, type_name: str, path: KeyPath, version: Version) -> Iterator[ObjectFinding]:
    """Validate a value against a type in `kubernetes_fields.json`, such as `[core.v1.Container]` for a list."""
    if node is None or not type_name:
        return
    # Helm replaces some placeholders with a map or list, and all others with a string
    if has_placeholder(node) and (
        type_name in _SCALARS
        or is_entries_placeholder(node)
        or any(expression.plain for expression in decode_placeholders(node))
    ):
        return
    python_types, expected = _SCALARS.get(type_name) or (
        ((list,), "a list") if type_name[0] == "[" else ((dict,), "a map")
    )
    # bool is a subclass of int
    if not isinstance(node, python_types) or (isinstance(node, bool) and type_name != "boolean"):
        name = next(key for key in reversed(path) if isinstance(key, str))
        yield ObjectFinding(path, f"{name} is not {expected}", expected, is_malformed=True)
    elif isinstance(node, list):
        for index, item in enumerate(node):
            if item is None and type_name[1:-1] not in _SCALARS:
                yield ObjectFinding((*path, index), f"{path[-1]} contains a null item", "a map", is_malformed=True)
            yield from _check_typed_value(item, type_name[1:-1], (*path, index), version)
    elif isinstance(node, dict):
        fields = bundle.load_table("kubernetes_fields").get(type_name)
        if fields is not None:
            yield from _check_struct_fields(node, fields, type_name.rpartition(".")[2], path, version)
            return
        # a map with user-defined keys
        for key, item in node.items():
            if not isinstance(item, str) or type_name[1:-1] != "string":
                yield from _check_typed_value(item, type_name[1:-1], (*path, key), version)


def _check_struct_fields(
    node: dict[str, Any], fields: Mapping[str, str], name: str, path: KeyPath, version: Version
) -> Iterator[ObjectFinding]:
    """Validate a map against the fields and constraints of the Kubernetes type `name`."""
    constraints, constrained_fields = types.get_constraints(name), types.list_constrained_fields(name)
    for key in constraints.required:
        if node.get(key) in (None, "", [], {}):
            yield ObjectFinding(
                (*path, key), f"required field {key} is missing or empty", "a value", is_malformed=node.get(key) is None
            )
    for key, value in node.items():
        if key in fields:
            # most fields are strings, and have no constraints
            if not isinstance(value, str) or fields[key] != "string":
                yield from _check_typed_value(value, fields[key], (*path, key), version)
            if key in constrained_fields:
                yield from _check_field_constraints(key, value, constraints, (*path, key), version)
        elif not has_placeholder(key):
            suggestion = suggest.find_closest_name(str(key), [*fields])
            if path:
                yield ObjectFinding((*path, key), f"unknown field {key}", suggestion, code="no-such-field")
            else:
                # probably a patch whose fields are not nested under `spec`
                yield ObjectFinding((key,), f"{key} is not a top-level field", suggestion or f"spec.{key}")
    for finding in constraints.cross_field_check(node):
        yield finding._replace(path=(*path, *finding.path), is_cross_field=constraints.compares)
    for keys in constraints.unique:
        yield from _check_duplicate_list_entries(node.get(keys[0]), keys[1:], (*path, keys[0]))


def _check_field_constraints(
    key: str, value: Any, constraints: TypeConstraints, path: KeyPath, version: Version
) -> Iterator[ObjectFinding]:
    """Validate a field's value against its enum, range, format and minimum Kubernetes version."""
    if isinstance(value, str):
        choices = constraints.choices.get(key) or CHOICES.get(key)
        if choices and value and value not in choices and not has_placeholder(value):
            yield ObjectFinding(path, f"unsupported {key}: {value}", f"one of {', '.join(choices)}")
    elif isinstance(value, dict):
        key_format, value_format = types.get_entry_formats(key)
        for name, text in value.items():
            if key_format:
                yield from _check_format(name, key_format, (*path, name))
            if value_format:
                yield from _check_format(text, value_format, (*path, name))
    elif isinstance(value, int) and not isinstance(value, bool):
        minimum, maximum = constraints.numbers.get(key) or NUMBER_RANGES.get(key) or (value, value)
        if not minimum <= value <= maximum:
            expected = f"{minimum} or more" if maximum >= 2**31 - 1 else f"{minimum} to {maximum}"
            yield ObjectFinding(path, f"{key} is out of range: {value}", expected)
    if key in constraints.formats:
        yield from _check_format(value, constraints.formats[key], path)
    for since, minor in constraints.since[key].items() if key in constraints.since else ():
        if version < (1, minor) and since in ("", value):
            expected = f"a supported value, or --kube-version 1.{minor} if none of your clusters is older"
            yield ObjectFinding(path, f"{since or key} requires Kubernetes 1.{minor} or later", expected)
    if key in constraints.dropped_before and version < (1, minor := constraints.dropped_before[key]):
        message = f"Kubernetes versions before 1.{minor} silently drop {key}"
        yield ObjectFinding(path, message, f"no {key}", code="dropped-by-kubernetes")


def _check_format(value: Any, check: FormatCheck, path: KeyPath) -> Iterator[ObjectFinding]:
    """Validate the format of a string, or of each string in a list. An empty string counts as unset."""
    if has_placeholder(value):
        return
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _check_format(item, check, (*path, index))
    elif isinstance(value, str) and value and (expected := check(value)):
        yield ObjectFinding(path, f"invalid value: {value}", expected)


def _check_duplicate_list_entries(node: Any, keys: Sequence[str], path: KeyPath) -> Iterator[ObjectFinding]:
    """Report each list entry whose values for `keys` repeat an earlier entry.

    Server-side apply, which Helm 4 uses, rejects duplicates. Other ways of creating an object silently keep only one.
    """
    seen: set[tuple[Any, ...]] = set()
    for index, entry in enumerate(node if isinstance(node, list) else ()):
        fields = entry if isinstance(entry, dict) else {}
        values = tuple(fields.get(key) or ("TCP" if key == "protocol" else None) for key in keys)
        if not all(isinstance(value, (str, int)) and not has_placeholder(value) for value in values):
            continue
        if values in seen:
            # `port` for containerPort
            word = re.findall("[A-Z]?[a-z]+", keys[0])[-1].lower()
            message = f"duplicate {word} {values[0]}"
            yield ObjectFinding((*path, index, keys[0]), message, f"a unique {word}", is_cross_field=True)
        seen.add(values)
