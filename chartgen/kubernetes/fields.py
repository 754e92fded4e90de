"""Finds wrong fields in Kubernetes' own objects, and in the metadata of all others.

The types of all fields are in `schema/kubernetes_fields.json`. `types` says what else the API server wants of them, and
`relations` what it wants of several fields together.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from chartgen import bundle
from chartgen.findings import Path
from chartgen.kubernetes import types
from chartgen.kubernetes.formats import Format, unknown
from chartgen.kubernetes.merge_keys import GROUPS, is_built_in
from chartgen.kubernetes.relations import ObjectFinding
from chartgen.kubernetes.types import CHOICES, NUMBERS, Type
from chartgen.schema import suggest
from chartgen.schema.kube_version import MAINTAINED
from chartgen.values.placeholders import expressions, is_entries

Version = tuple[int, int]
# the Python types of a value, and what it is called
_SCALARS: Mapping[str, tuple[tuple[type, ...], str]] = {
    "string": ((str,), "text"),
    "integer": ((int,), "a whole number"),
    "boolean": ((bool,), "true or false"),
    "number or text": ((int, str), "a whole number or text"),
}


@cache
def kinds() -> Mapping[str, tuple[str, ...]]:
    """The kinds in each stable version of Kubernetes' own groups, such as `batch/v1`."""
    found: dict[str, tuple[str, ...]] = {}
    groups = {group.partition(".")[0] or "core": group for group in GROUPS}
    for name, fields in bundle.table("kubernetes_fields").items():
        group, version, kind = name.split(".")
        if group in groups and "apiVersion" in fields and "metadata" in fields:
            api_version = f"{groups[group]}/{version}".lstrip("/")
            found[api_version] = (*found.get(api_version, ()), kind)
    return found


def findings(data: Mapping[str, Any], version: Version | None = None) -> Iterator[ObjectFinding]:
    """What is wrong with the fields of an object. Without a `version`, the oldest maintained version counts."""
    api_version = str(data.get("apiVersion"))
    group, _, number = api_version.rpartition("/")
    # `rbac.v1.Role` for rbac.authorization.k8s.io/v1
    type = f"{group.partition('.')[0] or 'core'}.{number}.{data.get('kind')}"
    if is_built_in(api_version) and type in bundle.table("kubernetes_fields"):
        return _in_value(data, type, (), version or MAINTAINED)
    return _in_value(data.get("metadata"), "meta.v1.ObjectMeta", ("metadata",), version or MAINTAINED)


def _in_value(node: Any, type: str, path: Path, version: Version) -> Iterator[ObjectFinding]:
    """`type` is as in the table of fields, such as `[core.v1.Container]` for a list."""
    if node is None or not type:
        return
    # Helm replaces some placeholders with a map or list, and all others with text
    if unknown(node) and (type in _SCALARS or is_entries(node) or any(each.plain for each in expressions(node))):
        return
    python_types, expected = _SCALARS.get(type) or (((list,), "a list") if type[0] == "[" else ((dict,), "a map"))
    # in Python, true is a number
    if not isinstance(node, python_types) or (isinstance(node, bool) and type != "boolean"):
        name = next(key for key in reversed(path) if isinstance(key, str))
        yield ObjectFinding(path, f"{name} is not {expected}", expected, is_malformed=True)
    elif isinstance(node, list):
        for number, item in enumerate(node):
            if item is None and type[1:-1] not in _SCALARS:
                yield ObjectFinding((*path, number), f"an item of {path[-1]} is null", "a map", is_malformed=True)
            yield from _in_value(item, type[1:-1], (*path, number), version)
    elif isinstance(node, dict):
        fields = bundle.table("kubernetes_fields").get(type)
        if fields is not None:
            yield from _in_map(node, fields, type.rpartition(".")[2], path, version)
            return
        # a map in which users choose the keys
        for key, item in node.items():
            yield from _in_value(item, type[1:-1], (*path, key), version)


def _in_map(
    node: dict[str, Any], fields: Mapping[str, str], name: str, path: Path, version: Version
) -> Iterator[ObjectFinding]:
    type = types.named(name)
    for key in type.required:
        if node.get(key) in (None, "", [], {}):
            yield ObjectFinding(
                (*path, key), f"the field {key} is missing or empty", "a value", is_malformed=node.get(key) is None
            )
    for key, value in node.items():
        if key in fields:
            # most fields are text
            if not isinstance(value, str) or fields[key] != "string":
                yield from _in_value(value, fields[key], (*path, key), version)
            yield from _in_field(key, value, type, (*path, key), version)
        elif not unknown(key):
            near = suggest.closest(str(key), [*fields])
            if path:
                yield ObjectFinding((*path, key), f"there is no field {key}", near, code="no-such-field")
            else:
                # a patch without `spec` around its fields
                yield ObjectFinding((key,), f"{key} is not a field at its top", near or f"spec.{key}")
    for found in type.relations(node):
        yield found._replace(path=(*path, *found.path), compares=type.compares)
    for keys in type.unique:
        yield from _duplicates(node.get(keys[0]), keys[1:], (*path, keys[0]))


def _in_field(key: str, value: Any, type: Type, path: Path, version: Version) -> Iterator[ObjectFinding]:
    """What is wrong with the value of a field that has the right type."""
    if isinstance(value, str):
        choices = type.choices.get(key) or CHOICES.get(key)
        if choices and value and value not in choices and not unknown(value):
            yield ObjectFinding(path, f"{key} is {value}", f"one of {', '.join(choices)}")
    elif isinstance(value, dict):
        of_keys, of_values = types.formats_of_entries(key)
        for name, text in value.items() if of_keys or of_values else ():
            yield from _in_wrong_format(name, of_keys, (*path, name))
            yield from _in_wrong_format(text, of_values, (*path, name))
    elif isinstance(value, int) and not isinstance(value, bool):
        least, most = type.numbers.get(key) or NUMBERS.get(key) or (value, value)
        if not least <= value <= most:
            expected = f"{least} or more" if most >= 2**31 - 1 else f"{least} to {most}"
            yield ObjectFinding(path, f"{key} is {value}", expected)
    if key in type.formats:
        yield from _in_wrong_format(value, type.formats[key], path)
    for since, minor in type.since[key].items() if key in type.since else ():
        if version < (1, minor) and since in ("", value):
            expected = f"no such value, or --kube-version 1.{minor} if none of your clusters is older"
            yield ObjectFinding(path, f"{since or key} needs Kubernetes 1.{minor} or later", expected)
    if key in type.dropped_before and version < (1, minor := type.dropped_before[key]):
        message = f"Kubernetes drops {key} before version 1.{minor}"
        yield ObjectFinding(path, message, f"no {key}", code="dropped-by-kubernetes")


def _in_wrong_format(value: Any, format: Format | None, path: Path) -> Iterator[ObjectFinding]:
    """A finding about a text, or about each text in a list, that has the wrong format. Empty text counts as missing."""
    if format is None or unknown(value):
        return
    if isinstance(value, list):
        for number, item in enumerate(value):
            yield from _in_wrong_format(item, format, (*path, number))
    elif isinstance(value, str) and value and (expected := format(value)):
        yield ObjectFinding(path, f"invalid value: {value}", expected)


def _duplicates(node: Any, keys: Sequence[str], path: Path) -> Iterator[ObjectFinding]:
    """The entries of a list with the same `keys` as an earlier entry.

    Server-side apply, which Helm 4 uses, refuses them. Other ways to create an object silently keep only one of them.
    """
    seen: set[tuple[Any, ...]] = set()
    for number, entry in enumerate(node if isinstance(node, list) else ()):
        given = entry if isinstance(entry, dict) else {}
        values = tuple(given.get(key) or ("TCP" if key == "protocol" else None) for key in keys)
        if not all(isinstance(value, (str, int)) and not unknown(value) for value in values):
            continue
        if values in seen:
            # `port` for containerPort
            word = re.findall("[A-Z]?[a-z]+", keys[0])[-1].lower()
            message = f"the {word} {values[0]} occurs twice"
            yield ObjectFinding((*path, number, keys[0]), message, "each of them once", compares=True)
        seen.add(values)
