"""Predict how Kubernetes will bind PVCs to volumes."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.chart.requirements import Volume
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.formats import parse_quantity
from chartgen.kubernetes.selectors import is_selected_by
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.preflight.storage.server_data import is_bound
from chartgen.values import tree

_DEFAULT_CLASS_ANNOTATIONS = (
    "storageclass.kubernetes.io/is-default-class",
    "storageclass.beta.kubernetes.io/is-default-class",
)


class Binding(NamedTuple):
    """The prediction for one PVC that is not bound yet."""

    claim: str
    # the name of the PVC's StorageClass, or "" if it has none
    class_name: str
    # whether the PVC exists already, with a StorageClass that differs from the chart's
    is_outdated: bool
    # the existing PersistentVolume that the PVC will get
    volume: KubernetesObject | None
    # the provisioner that will create a volume otherwise, or ""
    provisioner: str

    @property
    def will_bind(self) -> bool:
        return self.volume is not None or bool(self.provisioner)


def list_storage_classes(installation: Installation, cluster: Snapshot) -> dict[str, KubernetesObject]:
    """Return the StorageClasses of the cluster and of the chart's extra manifests, by name."""
    classes = (*cluster.list_objects("StorageClass"), *installation.list_objects("StorageClass"))
    return {data["metadata"]["name"]: data for data in classes}


def find_default_class(classes: Mapping[str, KubernetesObject]) -> str:
    """Return the name of the default StorageClass, or "". The newest of several defaults wins."""
    defaults = [
        data["metadata"]
        for _, data in sorted(classes.items())
        if "true" in map(get_map(data["metadata"], "annotations").get, _DEFAULT_CLASS_ANNOTATIONS)
    ]
    return str(max(defaults, key=lambda metadata: metadata.get("creationTimestamp", "9"))["name"]) if defaults else ""


def get_provisioner(storage_class: KubernetesObject | None) -> str:
    """Return the provisioner that creates the volumes of a StorageClass, or "" if they must be created by hand."""
    provisioner = str((storage_class or {}).get("provisioner", ""))
    return "" if provisioner == "kubernetes.io/no-provisioner" else provisioner


def predict_bindings(volume: Volume, installation: Installation, cluster: Snapshot) -> list[Binding]:
    """Predict the binding of each of the volume's PVCs, except those that are already bound."""
    live = {name: cluster.get_object("PersistentVolumeClaim", name, volume.namespace) for name in volume.claims}
    unbound = {name: claim for name, claim in live.items() if claim is None or not is_bound(claim)}
    if not unbound:
        return []
    classes = list_storage_classes(installation, cluster)
    default = find_default_class(classes)
    bindings: list[Binding] = []
    for name, claim in unbound.items():
        spec = claim["spec"] if claim is not None else volume.spec
        class_name = spec.get("storageClassName", default)
        provisioner = "" if "selector" in spec else get_provisioner(classes.get(class_name))
        # with a provisioner, existing volumes only refine the prediction
        is_skipped = provisioner and not cluster.can_read(Query("PersistentVolume"))
        volumes = (
            ()
            if is_skipped
            else (*cluster.list_objects("PersistentVolume"), *installation.list_objects("PersistentVolume"))
        )
        taken = {binding.volume["metadata"]["name"] for binding in bindings if binding.volume is not None}
        reference = {"namespace": volume.namespace, "name": name, "uid": get_map(claim, "metadata").get("uid")}
        match = _find_volume(
            reference, spec, class_name, [data for data in volumes if data["metadata"]["name"] not in taken]
        )
        is_outdated = class_name != volume.spec.get("storageClassName", default)
        bindings.append(Binding(name, class_name, is_outdated, match, provisioner))
    return bindings


def can_hold(volume: KubernetesObject, claim_spec: Mapping[str, Any]) -> bool:
    """Return whether a PersistentVolume has the size, access modes and volume mode that a PVC requests."""
    spec, requested = volume["spec"], tree.get_value(claim_spec, ("resources", "requests", "storage"))
    return (
        "deletionTimestamp" not in volume["metadata"]
        and _get_capacity(volume) >= (parse_quantity(requested) or 0)
        and set(claim_spec.get("accessModes") or ()) <= set(spec.get("accessModes") or ())
        and spec.get("volumeMode", "Filesystem") == claim_spec.get("volumeMode", "Filesystem")
    )


def _find_volume(
    reference: Mapping[str, Any], spec: Mapping[str, Any], class_name: str, volumes: Sequence[KubernetesObject]
) -> KubernetesObject | None:
    """Return the volume that is reserved for a PVC, whatever its class, or else the smallest free one that fits."""
    free = []
    for volume in volumes:
        if not can_hold(volume, spec) or spec.get("volumeName") not in (None, volume["metadata"]["name"]):
            continue
        if owner := get_map(volume["spec"], "claimRef"):
            # a reference with a UID belongs to one PVC, and not to a later PVC of the same name
            is_same_name = (owner.get("namespace"), owner.get("name")) == (reference["namespace"], reference["name"])
            if is_same_name and owner.get("uid") in (None, reference["uid"]):
                return volume
        elif volume["spec"].get("storageClassName", "") == class_name and is_selected_by(
            get_map(volume["metadata"], "labels"), spec.get("selector", {})
        ):
            free.append(volume)
    return min(free, key=_get_capacity, default=None)


def _get_capacity(volume: KubernetesObject) -> float:
    return parse_quantity(get_map(volume["spec"], "capacity").get("storage")) or 0
