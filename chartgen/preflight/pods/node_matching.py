"""Decide which nodes a pod may run on, whatever else runs there."""

from collections.abc import Iterator, Mapping
from typing import Any, Literal, NamedTuple

from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.kubernetes.selectors import is_tolerated, matches_node_selector_term
from chartgen.preflight.cluster.snapshot import KubernetesObject
from chartgen.values import tree

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
# the kinds of obstacles that `find_mismatch` returns
MISMATCHES = ("selector", "affinity", "taint", "state")
_PREFIX = "node.kubernetes.io/"
_STATES_BY_TAINT = {
    f"{_PREFIX}unschedulable": "cordoned", f"{_PREFIX}not-ready": "not ready", f"{_PREFIX}unreachable": "not ready",
}  # fmt: skip
# what the DaemonSet controller adds to its pods
DAEMON_SET_TOLERATIONS = [
    {"key": f"{_PREFIX}{name}", "operator": "Exists", "effect": effect}
    for effect, names in (
        ("NoExecute", ("not-ready", "unreachable")),
        ("NoSchedule", ("disk-pressure", "memory-pressure", "pid-pressure", "unschedulable")),
    )
    for name in names
]


class Obstacle(NamedTuple):
    """A reason why a pod cannot run on a node."""

    kind: Literal["selector", "affinity", "taint", "state", "topology", "port", "resources"]
    # completes "2 nodes …", such as "cordoned"
    text: str
    # the label, taint or resource, as kubectl writes it
    subject: str = ""


def find_mismatch(spec: Mapping[str, Any], node: KubernetesObject) -> Obstacle | None:
    """Return why a PodSpec's node selector, node affinity or tolerations exclude a node, or None."""
    return find_label_mismatch(spec, node) or find_untolerated_taint(spec.get("tolerations", []), node)


def find_label_mismatch(spec: Mapping[str, Any], node: KubernetesObject) -> Obstacle | None:
    """Return why a PodSpec's node selector or required node affinity excludes a node, or None."""
    labels = get_map(node["metadata"], "labels")
    missing = [f"{key}={value}" for key, value in get_map(spec, "nodeSelector").items() if labels.get(key) != value]
    if missing:
        return Obstacle("selector", f"without the label {' and '.join(missing)}", " ".join(missing))
    terms = tree.get_value(spec, ("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms"))
    if terms and not any(matches_node_selector_term(node, term) for term in terms):
        return Obstacle("affinity", "excluded by the node affinity")
    return None


def find_untolerated_taint(tolerations: list[Mapping[str, Any]], node: KubernetesObject) -> Obstacle | None:
    """Return the first taint that keeps a pod off a node, or None."""
    for taint in _list_taints(node):
        if taint.get("effect") != "PreferNoSchedule" and not is_tolerated(taint, tolerations):
            text = f"{taint['key']}{'=' + taint['value'] if taint.get('value') else ''}:{taint['effect']}"
            if taint["key"].startswith(_PREFIX):
                return Obstacle("state", _STATES_BY_TAINT.get(taint["key"], f"tainted {text}"), text)
            return Obstacle("taint", f"tainted {text}", text)
    return None


def _list_taints(node: KubernetesObject) -> Iterator[Mapping[str, Any]]:
    """Yield a node's taints. The scheduler respects a cordon before its taint appears."""
    if get_map(node, "spec").get("unschedulable"):
        yield {"key": f"{_PREFIX}unschedulable", "effect": "NoSchedule"}
    yield from (taint for _, taint in iter_list_items(node, "spec", "taints"))
