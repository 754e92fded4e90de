"""Decide whether the features that annotations depend on are enabled for an object."""

from collections.abc import Callable, Mapping

from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods.injection import find_excluding_list, is_injected
from chartgen.mesh.pods.pod import Pod, get_pod
from chartgen.schema.annotations import PREFIX, Feature

# the features of a pod that has a sidecar
_POD_FEATURES: Mapping[str, Callable[[Pod], bool]] = {
    "injection": lambda _: True,
    "transparent-proxy": lambda pod: pod.uses_transparent_proxy,
    "lifecycle": lambda pod: pod.uses_lifecycle,
    "native-sidecar": lambda pod: pod.uses_native_sidecar,
    "metrics": lambda pod: pod.exposes_metrics,
    "merged-metrics": lambda pod: pod.merges_metrics,
}


def is_feature_enabled(feature: Feature, object_: MeshObject, context: MeshContext) -> bool | None:
    """Return whether a feature of `schema/_annotations.yaml` is enabled, or None if that needs an unknown value."""
    if feature.id in _POD_FEATURES:
        pod = get_pod(object_, context)
        return context.read_if_known(lambda: is_injected(pod) and _POD_FEATURES[feature.id](pod))
    return context.read_if_known(lambda: _OBJECT_FEATURES[feature.id](object_, context))


def _is_synced(service: MeshObject, context: MeshContext) -> bool:
    section = context.values["syncCatalog"]
    is_excluded = service.namespace and find_excluding_list(section, service.namespace)
    return bool(context.facts.sync_catalog and section["toConsul"] and not is_excluded)


def _is_scaling_enabled(_: MeshObject, context: MeshContext) -> bool:
    gateway_class = context.values["connectInject"]["apiGateway"]["managedGatewayClass"]
    return bool(gateway_class.get("scaling", {}).get("enabled"))


def _has_autoscaler(gateway: MeshObject, context: MeshContext) -> bool:
    is_requested = gateway.get("metadata", "annotations", f"{PREFIX}hpa-enabled") in ("true", True)
    return is_requested and _is_scaling_enabled(gateway, context)


_OBJECT_FEATURES: Mapping[str, Callable[[MeshObject, MeshContext], bool]] = {
    "catalog-sync": _is_synced,
    "gateway-scaling": _is_scaling_enabled,
    "autoscaler": _has_autoscaler,
}
