"""Drop the fields that no check reads, so that the snapshot of a large cluster fits in memory."""

from collections.abc import Mapping
from typing import Any

from chartgen.preflight.cluster.live_objects import get_labels
from chartgen.preflight.cluster.managed_fields import FOREIGN_FIELDS, list_foreign_fields
from chartgen.preflight.cluster.owners import get_annotated_release
from chartgen.preflight.cluster.snapshot import KubernetesObject


def _keep(*names: str, **nested: Mapping[str, Any]) -> Mapping[str, Any]:
    """Describe the fields to keep: `names` entirely, and `nested` in part. A list is trimmed item by item."""
    return {**dict.fromkeys(names), **nested}


_METADATA = _keep("name", "namespace", "labels", "deletionTimestamp", ownerReferences=_keep("kind", "name"))
_CONTAINER = _keep("name", "image", "ports", "resources", "restartPolicy")
_MESH_ANNOTATIONS = _keep("consul.hashicorp.com/connect-inject", "consul.hashicorp.com/transparent-proxy")
_CONDITION = _keep("type", "status")
_PROBE = _keep("httpGet", "tcpSocket", "grpc")
_TEMPLATE_CONTAINER = {
    **_CONTAINER,
    **_keep("command", "args", "securityContext", volumeMounts=_keep("mountPath")),
    **dict.fromkeys(("livenessProbe", "readinessProbe", "startupProbe"), _PROBE),
}
# what the injector reads
_POD_TEMPLATE = _keep(
    metadata=_keep("labels", "annotations"),
    spec=_keep(
        *("serviceAccountName", "automountServiceAccountToken", "securityContext", "dnsConfig", "hostNetwork"),
        containers=_TEMPLATE_CONTAINER,
        initContainers=_TEMPLATE_CONTAINER,
        volumes=_keep("name"),
    ),
)
# a copy of the whole object
_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
# the kinds that are not listed here are kept whole
_KEPT_FIELDS: Mapping[str, Mapping[str, Any]] = {
    "Pod": _keep(
        metadata={**_METADATA, "annotations": _MESH_ANNOTATIONS},
        spec=_keep(
            *("nodeName", "hostNetwork", "overhead", "resources", "priority"),
            *("priorityClassName", "activeDeadlineSeconds"),
            affinity=_keep("podAffinity", "podAntiAffinity"),
            containers=_CONTAINER,
            initContainers=_CONTAINER,
        ),
        status=_keep("phase", conditions=_CONDITION),
    ),
    "Deployment": _keep(
        metadata={**_METADATA, "annotations": None}, spec=_keep("replicas", "strategy", template=_POD_TEMPLATE)
    ),
    "Node": _keep(
        "metadata", "spec", status=_keep("allocatable", "capacity", "nodeInfo", "addresses", conditions=_CONDITION)
    ),
    "CustomResourceDefinition": _keep(
        "metadata", "status", spec=_keep("group", "names", "scope", versions=_keep("name", "served", "storage"))
    ),
}


def trim_object(data: KubernetesObject, kind: str) -> KubernetesObject:
    """Drop the fields that no check reads. Of `managedFields`, keep only what others have set on Helm's objects."""
    trimmed = dict(_select_fields(data, _get_kept_fields(data, kind)))
    trimmed["metadata"] = {key: value for key, value in trimmed["metadata"].items() if key != "managedFields"}
    if _LAST_APPLIED in (annotations := trimmed["metadata"].get("annotations") or {}):
        trimmed["metadata"]["annotations"] = {key: value for key, value in annotations.items() if key != _LAST_APPLIED}
    if kind != "Pod" and get_annotated_release(data) and (fields := list_foreign_fields(data)):
        trimmed[FOREIGN_FIELDS] = fields
    return {"kind": kind.partition(".")[0], **trimmed}


def is_trimmed(live: KubernetesObject) -> bool:
    """Return whether an object of the snapshot may lack fields that it has in the cluster."""
    return _get_kept_fields(live, live["kind"]) is not None


def _get_kept_fields(data: KubernetesObject, kind: str) -> Mapping[str, Any] | None:
    # Consul's few Deployments are compared with failed revisions
    is_whole = kind == "Deployment" and get_labels(data).get("chart") == "consul-helm"
    return None if is_whole else _KEPT_FIELDS.get(kind)


def _select_fields(node: Any, fields: Mapping[str, Any] | None) -> Any:
    if fields is None:
        return node
    if isinstance(node, list):
        return [_select_fields(item, fields) for item in node]
    return {name: _select_fields(node[name], nested) for name, nested in fields.items() if node.get(name) is not None}
