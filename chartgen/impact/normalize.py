"""Normalize an object to the form that the API server stores: fill in defaults and remove empty fields.

Most defaults are in `schema/_api_server_defaults.yaml`.
"""

import base64
from collections.abc import Callable, Mapping
from typing import Any

from chartgen import bundle
from chartgen.impact.accessors import list_maps
from chartgen.kubernetes import image_name, merge_keys

# kinds and fields, grouped by shared behavior (`schema/_fields.yaml`)
FIELD_GROUPS: Mapping[str, Any] = bundle.load_table("fields")


def normalize_object(data: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of the object in the form that the API server stores.

    Custom resources lose only their nulls, because their defaults are in their CRDs.
    """
    kind = str(data.get("kind"))
    version = str(data.get("apiVersion"))
    # OpenShift's own kinds treat empty lists as Kubernetes kinds do
    is_built_in = merge_keys.is_built_in_api_version(version) or version.startswith(
        ("extensions/", "security.openshift.io/")
    )
    # empty nodes are significant in the schema of a CRD
    copy = _prune_empty_fields(data, drop_empty=is_built_in and kind != "CustomResourceDefinition")
    if kind in FIELD_GROUPS["cluster_wide"] and isinstance(copy.get("metadata"), dict):
        copy["metadata"].pop("namespace", None)
    _apply_defaults(copy, bundle.load_table("api_server_defaults").get(kind, {}))
    if kind in _NORMALIZERS:
        _NORMALIZERS[kind](copy)
    return copy


def _prune_empty_fields(node: Mapping[str, Any], *, drop_empty: bool, free_keys: bool = False) -> dict[str, Any]:
    """Return a copy of a map without nulls. With `drop_empty`, also drop fields whose empty value has no effect."""
    copy: dict[str, Any] = {}
    for key, item in node.items():
        if isinstance(item, Mapping):
            if drop_empty and key in ("annotations", "labels"):
                # the API server stores a null annotation or label as an empty string
                item = {name: "" if text is None else text for name, text in item.items()}
            item = _prune_empty_fields(item, drop_empty=drop_empty, free_keys=key in FIELD_GROUPS["free_maps"])
        elif isinstance(item, list):
            item = [
                _prune_empty_fields(entry, drop_empty=drop_empty) if isinstance(entry, Mapping) else entry
                for entry in item
            ]
        if item is not None and not (drop_empty and _is_same_as_missing(key, item, free_keys=free_keys)):
            copy[key] = item
    return copy


def _is_same_as_missing(key: str, item: Any, *, free_keys: bool) -> bool:
    """Return whether a field with this value is equivalent to a missing field."""
    if isinstance(item, list):
        return not item
    if free_keys or item:
        return False
    if isinstance(item, dict):
        return key in FIELD_GROUPS["free_maps"] or key in FIELD_GROUPS["empty_is_absent"]
    return key in FIELD_GROUPS["zero_is_absent"] or (item == "" and key not in FIELD_GROUPS["empty_text_counts"])


def _ensure_map(node: dict[str, Any], key: str) -> dict[str, Any]:
    """Return the map at `key`, creating it if it is missing. For a value of another type, return a detached map."""
    child = node.setdefault(key, {})
    return child if isinstance(child, dict) else {}


def _apply_defaults(node: dict[str, Any], defaults: Mapping[str, Any]) -> None:
    """Add defaults to a map in place. `schema/_api_server_defaults.yaml` documents the syntax of their keys."""
    for key, default in defaults.items():
        field, _, value = key.partition("=")
        if value:
            if node.get(field) == value:
                _apply_defaults(node, default)
        elif key.endswith("[]"):
            for item in list_maps(node, key[:-2]):
                _apply_defaults(item, default)
        elif key.endswith("?"):
            if isinstance(node.get(key[:-1]), dict):
                _apply_defaults(node[key[:-1]], default)
        elif isinstance(default, dict):
            _apply_defaults(_ensure_map(node, key), default)
        else:
            node.setdefault(key, default)


def _normalize_pod_spec(spec: dict[str, Any]) -> None:
    """Add the default pull policies and volume types to a pod spec in place, and rename `serviceAccount`."""
    # the old name of the same field
    if "serviceAccount" in spec:
        spec.setdefault("serviceAccountName", spec.pop("serviceAccount"))
    for kind in ("containers", "initContainers", "ephemeralContainers"):
        for container in list_maps(spec, kind):
            container.setdefault("imagePullPolicy", _infer_pull_policy(container.get("image", "")))
    for volume in list_maps(spec, "volumes"):
        if set(volume) <= {"name"}:
            volume["emptyDir"] = {}
        if isinstance(volume.get("image"), dict):
            volume["image"].setdefault("pullPolicy", _infer_pull_policy(volume["image"].get("reference", "")))


def _infer_pull_policy(image: Any) -> str:
    is_latest = "@" not in str(image) and image_name.get_tag(str(image)) in ("", "latest")
    return "Always" if is_latest else "IfNotPresent"


def _normalize_workload(data: dict[str, Any]) -> None:
    _normalize_pod_spec(_ensure_map(_ensure_map(_ensure_map(data, "spec"), "template"), "spec"))


def _normalize_job(data: dict[str, Any]) -> None:
    """Add the defaults for a Job's pod template, completions, parallelism and retries in place."""
    _normalize_workload(data)
    spec = _ensure_map(data, "spec")
    if "completions" not in spec and "parallelism" not in spec:
        spec["completions"] = 1
    spec.setdefault("parallelism", 1)
    spec.setdefault("backoffLimit", 2**31 - 1 if "backoffLimitPerIndex" in spec else 6)
    spec.setdefault("podReplacementPolicy", "Failed" if "podFailurePolicy" in spec else "TerminatingOrFailed")


def _normalize_service(data: dict[str, Any]) -> None:
    """Add a Service's default traffic policy and target ports in place, and drop an unused `sessionAffinityConfig`."""
    spec = _ensure_map(data, "spec")
    if spec.get("sessionAffinity") == "None":
        spec.pop("sessionAffinityConfig", None)
    if spec.get("type") != "ExternalName":
        spec.setdefault("internalTrafficPolicy", "Cluster")
        for port in list_maps(spec, "ports"):
            port.setdefault("targetPort", port.get("port"))


def _normalize_crd(data: dict[str, Any]) -> None:
    """Add a CRD's default names in place, and drop the fields that controllers set."""
    # the controllers set these
    data.pop("status", None)
    _ensure_map(data, "metadata").pop("creationTimestamp", None)
    spec = _ensure_map(data, "spec")
    if spec.get("preserveUnknownFields") is False:
        del spec["preserveUnknownFields"]
    names = _ensure_map(spec, "names")
    kind = str(names.get("kind", ""))
    names.setdefault("singular", kind.lower())
    names.setdefault("listKind", f"{kind}List")


def _normalize_secret(data: dict[str, Any]) -> None:
    """Move a Secret's `stringData` into `data` in place, encoded as Base64."""
    string_data = data.pop("stringData", None)
    if isinstance(string_data, dict):
        encoded = _ensure_map(data, "data")
        for key, text in string_data.items():
            encoded[key] = base64.b64encode(str(text).encode()).decode()


def _normalize_network_policy(data: dict[str, Any]) -> None:
    spec = _ensure_map(data, "spec")
    spec.setdefault("policyTypes", ["Ingress", *(["Egress"] if "egress" in spec else [])])


_NORMALIZERS: Mapping[str, Callable[[dict[str, Any]], None]] = {
    "CustomResourceDefinition": _normalize_crd,
    "DaemonSet": _normalize_workload,
    "Deployment": _normalize_workload,
    "Job": _normalize_job,
    "NetworkPolicy": _normalize_network_policy,
    "Pod": lambda data: _normalize_pod_spec(_ensure_map(data, "spec")),
    "Secret": _normalize_secret,
    "Service": _normalize_service,
    "StatefulSet": _normalize_workload,
}
