"""Predict the conflicts of server-side apply from the `managedFields` of live objects.

An apply conflicts if it changes the value of a field that another field manager has set.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.kubernetes.accessors import as_map
from chartgen.preflight.cluster.snapshot import KubernetesObject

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
    # may be secret, so it is never printed
    value: Any

    def __str__(self) -> str:
        parts = (
            f".{step[2:]}" if step.startswith("f:") else f"[{','.join(map(str, json.loads(step[2:]).values()))}]"
            for step in self.path
        )
        return "".join(parts).removeprefix(".")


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


def _list_leaf_paths(fields: Mapping[str, Any]) -> Iterator[tuple[str, ...]]:
    for step, children in fields.items():
        if step.startswith("f:") and not children:
            yield (step,)
        elif step.startswith(("f:", "k:")):
            yield from ((step, *path) for path in _list_leaf_paths(children))


def _get_field(node: Any, path: tuple[str, ...]) -> Any:
    """Return the value at a path of `managedFields`, or None."""
    for step in path:
        if step.startswith("f:"):
            node = as_map(node).get(step[2:])
        else:
            keys, items = json.loads(step[2:]), node if isinstance(node, list) else ()
            node = next((item for item in items if _has_keys(as_map(item), keys)), None)
    return node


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
