"""List the objects in a cluster, and remove those that a test left."""

import time
from collections.abc import Callable, Iterator

from tests.cluster.api import NAMES, Api

WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "Job")
Name = tuple[str, str]


def list_objects(api: Api, namespace: str) -> set[Name]:
    """Return the kind and name of each object in the namespace and each cluster-scoped object."""
    return {(kind, name) for kind, name, _ in _walk_objects(api, namespace)}


# created by Kubernetes itself, or maintained by controllers for other objects
_PASSING = {"Event", "Node", "Namespace", "APIService", "Lease", "FlowSchema", "PriorityLevelConfiguration", "IPAddress",
            "PersistentVolume", "ComponentStatus", "ServiceCIDR", "CSINode"}  # fmt: skip
_OWN = {("ConfigMap", "kube-root-ca.crt"), ("ServiceAccount", "default")}


def _walk_objects(api: Api, namespace: str) -> Iterator[tuple[str, str, str]]:
    """Yield the kind, name and path of each object in the namespace and each cluster-scoped object."""
    for root in api.groups():
        for kind, (pattern, namespaced) in api.kinds(root).items():
            if kind in _PASSING:
                continue
            folder = pattern.format(f"namespaces/{namespace}/" if namespaced else "")
            for one in api.listed(folder, NAMES):
                name = one["metadata"]["name"]
                if (kind, name) not in _OWN:
                    yield kind, name, f"{folder}/{name}"


def wait_for_objects(look: Callable[[], set[Name]], expected: set[Name]) -> set[Name]:
    """Poll until garbage collection leaves the expected objects or time runs out. Return the last result."""
    for _ in range(60):
        if (found := look()) == expected:
            break
        time.sleep(0.5)
    return found


def wipe(api: Api, namespace: str, before: set[Name]) -> None:
    """Delete everything that a release left behind.

    Workloads go first, because a StatefulSet recreates its PVCs. Objects created meanwhile go in the next round.
    """
    for _ in range(60):
        left = [each for each in _walk_objects(api, namespace) if each[:2] not in before]
        if not left:
            break
        for _, _, path in sorted(left, key=lambda each: each[0] not in WORKLOADS):
            api.request(f"{path}?propagationPolicy=Background", "DELETE")
        time.sleep(0.5)
    path = f"/api/v1/namespaces/{namespace}"
    api.request(path, "DELETE")
    # nothing can be created in a namespace that is still being deleted
    for _ in range(240):
        if not api.get(path):
            break
        time.sleep(0.5)
    api.forget_namespaces()
