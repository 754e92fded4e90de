"""Read common fields of live objects, and name the objects in messages."""

from collections.abc import Iterable, Mapping

from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.cluster.snapshot import KubernetesObject

_MAX_NAMES = 3


def get_labels(data: KubernetesObject) -> Mapping[str, str]:
    return get_map(data.get("metadata"), "labels")


def is_pod_ready(pod: KubernetesObject) -> bool:
    """Return whether a pod is ready and is not being deleted."""
    conditions = get_map(pod, "status").get("conditions") or ()
    is_ready = any(condition["type"] == "Ready" and condition["status"] == "True" for condition in conditions)
    return is_ready and "deletionTimestamp" not in pod["metadata"]


def format_names(names: Iterable[str]) -> str:
    """List the first few names, such as `a, b, c and 2 more`."""
    distinct = [*dict.fromkeys(names)]
    omitted = len(distinct) - _MAX_NAMES
    return ", ".join(distinct[:_MAX_NAMES]) + (f" and {omitted} more" if omitted > 0 else "")
