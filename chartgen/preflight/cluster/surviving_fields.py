"""Predict which fields of a failed revision survive a client-side upgrade.

Helm patches from the deployed manifest to the new one, so it never removes a field that neither of them has.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.kubernetes.accessors import as_map
from chartgen.preflight.cluster.managed_fields import ForeignField, is_three_way_patched
from chartgen.preflight.cluster.snapshot import KubernetesObject

# the lists that a three-way patch merges item by item, with the keys that can identify an item; others are replaced
_MERGE_KEYS = {
    **dict.fromkeys(
        ("containers", "initContainers", "env", "volumes", "imagePullSecrets", "secrets", "webhooks"), ("name",)
    ),
    "volumeMounts": ("mountPath",),
    "ports": ("containerPort", "port"),
    "hostAliases": ("ip",),
    "topologySpreadConstraints": ("topologyKey",),
}


def find_surviving_fields(
    failed: KubernetesObject, deployed: KubernetesObject, applied: KubernetesObject
) -> list[ForeignField]:
    """Return the fields of `failed` that a patch from `deployed` to `applied` neither removes nor resets."""
    is_three_way = is_three_way_patched(applied)

    def walk(path: tuple[str, ...], value: Any, old: Any, new: Any) -> Iterator[ForeignField]:
        if new is None:
            if old is None and value not in (None, {}, []):
                yield ForeignField("helm", path, value)
        elif children := _index_children(path, value, merges_lists=is_three_way):
            before, after = (_index_children(path, node, merges_lists=is_three_way) for node in (old, new))
            for step, child in children.items():
                yield from walk((*path, step), child, before.get(step), after.get(step))
        elif not is_three_way and old == new != value:
            yield ForeignField("helm", path, value)

    return [*walk((), failed, deployed, applied)]


def _index_children(path: tuple[str, ...], node: Any, *, merges_lists: bool) -> Mapping[str, Any]:
    """Return the parts of a node that are patched separately, by their steps in a path of `managedFields`."""
    if not isinstance(node, list):
        return {f"f:{key}": value for key, value in as_map(node).items()}
    keys = _MERGE_KEYS.get(path[-1].removeprefix("f:"), ()) if merges_lists else ()
    return {f"k:{json.dumps({key: item[key]})}": item for item in node for key in keys if key in as_map(item)}
