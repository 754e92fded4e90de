"""Objects that stand in the way of an installation. They are valid for a real API server and for `run_check`."""

from typing import Any

Object = dict[str, Any]
# the namespace of the pods and Services that do not belong to the release
OTHERS = "others"


def _make_object(kind: str, name: str, namespace: str, spec: Object, **metadata: Any) -> Object:
    return {
        "apiVersion": "v1",
        "kind": kind,
        "metadata": {"name": name, "namespace": namespace, **metadata},
        "spec": spec,
    }


def make_pod(
    node: str, *, requests: Object | None = None, port: int = 0, labels: Object | None = None, **spec: Any
) -> Object:
    """Return another team's pod on a node. `port` is a host port."""
    ports = [{"containerPort": port, "hostPort": port}] if port else []
    container = {"name": "app", "image": "app", "ports": ports, "resources": {"requests": requests or {}}}
    spec = {"nodeName": node, "containers": [container], **spec}
    return _make_object("Pod", f"app-{port}-{node}", OTHERS, spec, labels=labels or {})


def make_service(name: str, *, node_port: int = 0, **spec: Any) -> Object:
    """Return another team's Service."""
    kind = (
        {"type": "NodePort", "ports": [{"port": 80, "nodePort": node_port}]} if node_port else {"ports": [{"port": 80}]}
    )
    return _make_object("Service", name, OTHERS, {**kind, **spec})


def make_namespace(name: str, level: str = "") -> Object:
    """Return a Namespace that enforces a Pod Security level."""
    labels = {"pod-security.kubernetes.io/enforce": level} if level else {}
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


def make_quota(hard: Object, **spec: Any) -> Object:
    return _make_object("ResourceQuota", "quota", "consul", {"hard": hard, **spec})


def make_limit_range(limit_type: str = "Container", **limits: Any) -> Object:
    return _make_object("LimitRange", "limits", "consul", {"limits": [{"type": limit_type, **limits}]})
