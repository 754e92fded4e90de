"""Converts an object to the form that an API server stores: defaults are filled in, and empty fields are removed.

Most defaults are in `schema/_stored.yaml`.
"""

import base64
from collections.abc import Callable, Mapping
from typing import Any

from chartgen import bundle
from chartgen.kubernetes import image_name, merge_keys

# what kinds and fields have in common (`schema/_fields.yaml`)
FIELDS: Mapping[str, Any] = bundle.table("fields")


def stored(data: Mapping[str, Any]) -> dict[str, Any]:
    """A copy of the object in the form that an API server stores.

    Custom resources lose only their nulls, because their defaults are in their definitions.
    """
    kind = str(data.get("kind"))
    version = str(data.get("apiVersion"))
    # OpenShift's own kinds treat empty lists as those of Kubernetes do
    is_built_in = merge_keys.is_built_in(version) or version.startswith(("extensions/", "security.openshift.io/"))
    # in the schema of a definition, empty parts have a meaning
    copy = _without_empty(data, drop_empty=is_built_in and kind != "CustomResourceDefinition")
    if kind in FIELDS["cluster_wide"] and isinstance(copy.get("metadata"), dict):
        copy["metadata"].pop("namespace", None)
    _fill(copy, bundle.table("stored").get(kind, {}))
    if kind in _DEPENDENT:
        _DEPENDENT[kind](copy)
    return copy


def _without_empty(node: Mapping[str, Any], *, drop_empty: bool, free_keys: bool = False) -> dict[str, Any]:
    """A copy without nulls and, with `drop_empty`, without fields for which empty means the same as missing."""
    copy: dict[str, Any] = {}
    for key, item in node.items():
        if isinstance(item, Mapping):
            if drop_empty and key in ("annotations", "labels"):
                # the API server stores a null annotation or label as an empty string
                item = {name: "" if text is None else text for name, text in item.items()}
            item = _without_empty(item, drop_empty=drop_empty, free_keys=key in FIELDS["free_maps"])
        elif isinstance(item, list):
            item = [
                _without_empty(entry, drop_empty=drop_empty) if isinstance(entry, Mapping) else entry for entry in item
            ]
        if item is not None and not (drop_empty and _means_missing(key, item, free_keys=free_keys)):
            copy[key] = item
    return copy


def _means_missing(key: str, item: Any, *, free_keys: bool) -> bool:
    """Whether a field with this value is the same as a missing field."""
    if isinstance(item, list):
        return not item
    if free_keys or item:
        return False
    if isinstance(item, dict):
        return key in FIELDS["free_maps"] or key in FIELDS["empty_is_absent"]
    return key in FIELDS["zero_is_absent"] or (item == "" and key not in FIELDS["empty_text_counts"])


def _part(node: dict[str, Any], key: str) -> dict[str, Any]:
    found = node.setdefault(key, {})
    return found if isinstance(found, dict) else {}


def parts(node: Any, key: str) -> list[Any]:
    """The maps in the list at `key`; an empty list if there is none."""
    found = node.get(key) if isinstance(node, Mapping) else None
    return [entry for entry in found if isinstance(entry, Mapping)] if isinstance(found, list) else []


def _fill(node: dict[str, Any], defaults: Mapping[str, Any]) -> None:
    """Adds the defaults to a map. `schema/_stored.yaml` explains their keys."""
    for key, default in defaults.items():
        field, _, value = key.partition("=")
        if value:
            if node.get(field) == value:
                _fill(node, default)
        elif key.endswith("[]"):
            for item in parts(node, key[:-2]):
                _fill(item, default)
        elif key.endswith("?"):
            if isinstance(node.get(key[:-1]), dict):
                _fill(node[key[:-1]], default)
        elif isinstance(default, dict):
            _fill(_part(node, key), default)
        else:
            node.setdefault(key, default)


def _pod(spec: dict[str, Any]) -> None:
    # the old name of the same field
    if "serviceAccount" in spec:
        spec.setdefault("serviceAccountName", spec.pop("serviceAccount"))
    for kind in ("containers", "initContainers", "ephemeralContainers"):
        for container in parts(spec, kind):
            container.setdefault("imagePullPolicy", _pull_policy(container.get("image", "")))
    for volume in parts(spec, "volumes"):
        if set(volume) <= {"name"}:
            volume["emptyDir"] = {}
        if isinstance(volume.get("image"), dict):
            volume["image"].setdefault("pullPolicy", _pull_policy(volume["image"].get("reference", "")))


def _pull_policy(image: Any) -> str:
    moves = "@" not in str(image) and image_name.tag(str(image)) in ("", "latest")
    return "Always" if moves else "IfNotPresent"


def _workload(data: dict[str, Any]) -> None:
    _pod(_part(_part(_part(data, "spec"), "template"), "spec"))


def _job(data: dict[str, Any]) -> None:
    _workload(data)
    spec = _part(data, "spec")
    if "completions" not in spec and "parallelism" not in spec:
        spec["completions"] = 1
    spec.setdefault("parallelism", 1)
    spec.setdefault("backoffLimit", 2**31 - 1 if "backoffLimitPerIndex" in spec else 6)
    spec.setdefault("podReplacementPolicy", "Failed" if "podFailurePolicy" in spec else "TerminatingOrFailed")


def _service(data: dict[str, Any]) -> None:
    spec = _part(data, "spec")
    if spec.get("sessionAffinity") == "None":
        spec.pop("sessionAffinityConfig", None)
    if spec.get("type") != "ExternalName":
        spec.setdefault("internalTrafficPolicy", "Cluster")
        for port in parts(spec, "ports"):
            port.setdefault("targetPort", port.get("port"))


def _definition(data: dict[str, Any]) -> None:
    # the controllers set these
    data.pop("status", None)
    _part(data, "metadata").pop("creationTimestamp", None)
    spec = _part(data, "spec")
    if spec.get("preserveUnknownFields") is False:
        del spec["preserveUnknownFields"]
    names = _part(spec, "names")
    kind = str(names.get("kind", ""))
    names.setdefault("singular", kind.lower())
    names.setdefault("listKind", f"{kind}List")


def _secret(data: dict[str, Any]) -> None:
    texts = data.pop("stringData", None)
    if isinstance(texts, dict):
        encoded = _part(data, "data")
        for key, text in texts.items():
            encoded[key] = base64.b64encode(str(text).encode()).decode()


def _network_policy(data: dict[str, Any]) -> None:
    spec = _part(data, "spec")
    spec.setdefault("policyTypes", ["Ingress", *(["Egress"] if "egress" in spec else [])])


_DEPENDENT: Mapping[str, Callable[[dict[str, Any]], None]] = {
    "CustomResourceDefinition": _definition,
    "DaemonSet": _workload,
    "Deployment": _workload,
    "Job": _job,
    "NetworkPolicy": _network_policy,
    "Pod": lambda data: _pod(_part(data, "spec")),
    "Secret": _secret,
    "Service": _service,
    "StatefulSet": _workload,
}
