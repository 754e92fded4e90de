"""Choose the nodes and StorageClasses of a test cluster."""

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from tests.cluster.api import NAMES, Api

Object = dict[str, Any]
NODES = "/api/v1/nodes"
STORAGE_CLASSES = "/apis/storage.k8s.io/v1/storageclasses"


def make_node(
    name: str,
    *,
    labels: Mapping[str, str] | None = None,
    taints: Iterable[str] = (),
    cpu: str = "1k",
    memory: str = "10Ti",
    pods: int = 10_000,
    is_ready: bool = True,
    is_cordoned: bool = False,
    kernel: str = "6.8.0",
) -> Object:
    """Return a Node. Taints are written as for kubectl: `key=value:NoSchedule`."""
    # the node lifecycle controller, which adds these two taints, does not run
    taints = [
        *taints,
        *["node.kubernetes.io/not-ready:NoSchedule"] * (not is_ready),
        *["node.kubernetes.io/unschedulable:NoSchedule"] * is_cordoned,
    ]
    standard_labels = {"kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64", "kubernetes.io/hostname": name}
    resources = {"cpu": cpu, "memory": memory, "pods": str(pods), "ephemeral-storage": "10Ti"}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {**standard_labels, **(labels or {})}},
        "spec": {"taints": [_parse_taint(taint) for taint in taints], "unschedulable": is_cordoned},
        "status": {
            "capacity": resources,
            "allocatable": resources,
            "conditions": [{"type": "Ready", "status": str(is_ready), "reason": "Simulated"}],
            "addresses": [{"type": "InternalIP", "address": "192.0.2.1"}],
            "nodeInfo": {"kernelVersion": kernel, "operatingSystem": "linux", "architecture": "amd64"},
        },
    }


def _parse_taint(text: str) -> Object:
    pair, _, effect = text.rpartition(":")
    key, _, value = pair.partition("=")
    return {"key": key, "value": value, "effect": effect}


def make_nodes(count: int, prefix: str = "node", **options: Any) -> list[Object]:
    """Return equal Nodes named `node-0`, `node-1` and so on. The options are those of `make_node`."""
    return [make_node(f"{prefix}-{number}", **options) for number in range(count)]


def make_storage_class(name: str, *, is_default: bool = False, **fields: Any) -> Object:
    """Return a StorageClass. It provisions volumes unless `provisioner` is `kubernetes.io/no-provisioner`."""
    annotations = {"storageclass.kubernetes.io/is-default-class": "true"} if is_default else {}
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "StorageClass",
        "metadata": {"name": name, "annotations": annotations},
        "provisioner": "example.com/simulated",
        **fields,
    }


DEFAULT_NODES = make_nodes(5)
DEFAULT_STORAGE_CLASSES = [make_storage_class("standard", is_default=True)]


def set_infrastructure(
    api: Api, nodes: Sequence[Object] = DEFAULT_NODES, storage_classes: Sequence[Object] = DEFAULT_STORAGE_CLASSES
) -> None:
    """Replace all Nodes and StorageClasses."""
    for path, objects in ((NODES, nodes), (STORAGE_CLASSES, storage_classes)):
        assert api.request(path, "DELETE").fine
        wait_until(lambda path=path: not api.listed(path, NAMES))
        for data in objects:
            api.apply(data)


@contextmanager
def use_infrastructure(
    api: Api, nodes: Sequence[Object] = DEFAULT_NODES, storage_classes: Sequence[Object] = DEFAULT_STORAGE_CLASSES
) -> Iterator[None]:
    """Replace all Nodes and StorageClasses, and restore the defaults afterwards."""
    set_infrastructure(api, nodes, storage_classes)
    try:
        yield
    finally:
        set_infrastructure(api)


def wait_until(condition: Callable[..., Any], seconds: float = 60) -> Any:
    """Poll until `condition` returns a true value, and return that value. Raise TimeoutError."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"the condition was not met within {seconds} seconds")
        time.sleep(0.1)
    return result
