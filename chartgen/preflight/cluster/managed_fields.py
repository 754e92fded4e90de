"""Predict from the `managedFields` of live objects what an upgrade does to the fields that others have set.

A server-side apply conflicts if it changes the value of such a field. A client-side apply overwrites the value.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.findings import KeyPath
from chartgen.kubernetes.accessors import as_map
from chartgen.kubernetes.resources import parse_amount
from chartgen.preflight.cluster.snapshot import KubernetesObject, get_kind
from chartgen.values import tree

# the key under which a trimmed object stores the result of `list_foreign_fields`
FOREIGN_FIELDS = "foreignFields"
# the name endings of the maps that are applied as a whole; other maps are merged key by key
_ATOMIC_MAP_SUFFIXES = ("selector", "Selector", "Ref")


class ForeignField(NamedTuple):
    """A field of a live object that a field manager other than Helm has set."""

    # such as `kubectl-edit`
    manager: str
    # as in `managedFields`: `f:NAME` selects a key of a map, and `k:JSON` selects an item of a list
    path: tuple[str, ...]
    # may be secret
    value: Any

    def __str__(self) -> str:
        parts = (
            f".{step[2:]}" if step.startswith("f:") else f"[{','.join(map(str, json.loads(step[2:]).values()))}]"
            for step in self.path
        )
        return "".join(parts).removeprefix(".")

    @property
    def names(self) -> tuple[str, ...]:
        """The keys and the names of the list items on the path, such as `("env", "TOKEN", "value")`."""
        return tuple(
            step[2:] if step.startswith("f:") else str(json.loads(step[2:]).get("name", "")) for step in self.path
        )

    @property
    def is_set_by_helm(self) -> bool:
        """Whether the manager is Helm under another name, such as Flux's `helm-controller`."""
        return "helm" in self.manager

    def find_path(self, data: KubernetesObject) -> KeyPath:
        """Return the keys and list indexes of this field in an object that has it."""
        return _find_path(data, self.path) or ()

    def is_set_in(self, live: KubernetesObject) -> bool:
        """Return whether a live object may have this value. A map or list only has to exist."""
        value = _get_field(live, self.path)
        if isinstance(self.value, (dict, list)):
            return bool(value)
        return bool(value == self.value) or self.is_same_quantity(value)

    def is_same_quantity(self, other: Any) -> bool:
        """Return whether this is a resource quantity with the same amount as `other`, as 1Gi and 1024Mi."""
        return "f:resources" in self.path and parse_amount(self.value) == parse_amount(other) != 0


def list_foreign_fields(live: KubernetesObject) -> list[ForeignField]:
    """Return the fields that others than Helm have set, except for the status."""
    return [
        ForeignField(str(entry.get("manager")), path, _get_field(live, path))
        for entry in live["metadata"].get("managedFields") or ()
        if entry.get("manager") != "helm"
        for path in _list_leaf_paths(as_map(entry.get("fieldsV1")))
        if path[0] != "f:status"
    ]


def find_conflicts(applied: KubernetesObject, live: KubernetesObject) -> list[ForeignField]:
    """Return the foreign fields of a trimmed live object that applying an object would change."""
    return [field for field in live.get(FOREIGN_FIELDS, ()) if _is_changed(field, _get_field(applied, field.path))]


def is_three_way_patched(data: KubernetesObject) -> bool:
    """Return whether client-side apply consults the live object. It patches other kinds from two manifests alone."""
    return data["kind"] != "CustomResourceDefinition" and "." not in get_kind(data)


def find_reverted_fields(
    deployed: KubernetesObject, applied: KubernetesObject, live: KubernetesObject
) -> list[ForeignField]:
    """Return the manual changes of a trimmed live object that a client-side upgrade would overwrite.

    A three-way patch resets every field that the chart sets. A two-way patch has only the fields that the chart changes.
    """

    def is_reverted(field: ForeignField) -> bool:
        old, new = _get_field(deployed, field.path), _get_field(applied, field.path)
        is_patched = new is not None and (is_three_way_patched(applied) or old != new)
        is_expected = any(_is_contained(value, field.value) or field.is_same_quantity(value) for value in (old, new))
        return is_patched and field.value is not None and not is_expected

    return [field for field in live.get(FOREIGN_FIELDS, ()) if not field.is_set_by_helm and is_reverted(field)]


def _list_leaf_paths(fields: Mapping[str, Any]) -> Iterator[tuple[str, ...]]:
    for step, children in fields.items():
        if step.startswith("f:") and not children:
            yield (step,)
        elif step.startswith(("f:", "k:")):
            yield from ((step, *path) for path in _list_leaf_paths(children))


def _get_field(node: Any, path: tuple[str, ...]) -> Any:
    """Return the value at a path of `managedFields`, or None."""
    keys = _find_path(node, path)
    return None if keys is None else tree.get_value(node, keys)


def _find_path(node: Any, path: tuple[str, ...]) -> KeyPath | None:
    """Convert a path of `managedFields` to keys and list indexes. Return None if the field does not exist."""
    found: list[str | int] = []
    for step in path:
        key: str | int | None
        if step.startswith("f:"):
            key = step[2:] if step[2:] in as_map(node) else None
        else:
            keys, items = json.loads(step[2:]), node if isinstance(node, list) else ()
            key = next((index for index, item in enumerate(items) if _has_keys(as_map(item), keys)), None)
        if key is None:
            return None
        found.append(key)
        node = node[key]
    return tuple(found)


def _has_keys(item: Mapping[str, Any], keys: Mapping[str, Any]) -> bool:
    # a port's protocol is part of its key, and has a default
    return all({"protocol": "TCP", **item}.get(key) == value for key, value in keys.items())


def _is_changed(field: ForeignField, applied: Any) -> bool:
    if applied is None or field.value is None:
        return False
    if isinstance(applied, Mapping):
        return field.path[-1].endswith(_ATOMIC_MAP_SUFFIXES) and applied != field.value
    return not _is_contained(applied, field.value)


def _is_contained(applied: Any, live: Any) -> bool:
    """Return whether a live value equals an applied value, apart from the defaults that Kubernetes adds."""
    if isinstance(applied, Mapping) and isinstance(live, Mapping):
        return all(_is_contained(value, live[key]) if key in live else not value for key, value in applied.items())
    if isinstance(applied, list) and isinstance(live, list):
        return len(applied) == len(live) and all(map(_is_contained, applied, live))
    return bool(applied == live)
