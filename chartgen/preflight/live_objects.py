"""Read common fields of live objects, and name the objects in messages."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.snapshot import KubernetesObject

_MAX_NAMES = 3
MANAGED_BY_LABEL = "app.kubernetes.io/managed-by"
RELEASE_ANNOTATION, NAMESPACE_ANNOTATION = "meta.helm.sh/release-name", "meta.helm.sh/release-namespace"


class HelmOwner(NamedTuple):
    """The Helm release that an object belongs to."""

    release: str
    namespace: str

    def __str__(self) -> str:
        return f"Helm release {self.release} in namespace {self.namespace}"


def get_labels(data: KubernetesObject) -> Mapping[str, str]:
    return get_map(data.get("metadata"), "labels")


def get_helm_owner(data: KubernetesObject) -> HelmOwner | None:
    """Return the release that Helm considers the owner of an object, or None."""
    annotations = get_map(data["metadata"], "annotations")
    owner = HelmOwner(annotations.get(RELEASE_ANNOTATION, ""), annotations.get(NAMESPACE_ANNOTATION, ""))
    return owner if all(owner) and get_labels(data).get(MANAGED_BY_LABEL) == "Helm" else None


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
