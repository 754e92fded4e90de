"""Find out who manages a live object: a Helm release, a GitOps tool, a controller or the platform."""

from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.preflight.cluster.live_objects import get_labels
from chartgen.preflight.cluster.snapshot import HelmOwner, KubernetesObject, Snapshot, Unreadable

MANAGED_BY_LABEL = "app.kubernetes.io/managed-by"
RELEASE_ANNOTATION, NAMESPACE_ANNOTATION = "meta.helm.sh/release-name", "meta.helm.sh/release-namespace"
# the labels and annotations with which tools mark their objects
_MANAGERS_BY_MARKER = {
    "argocd.argoproj.io/tracking-id": "Argo CD",
    "argocd.argoproj.io/instance": "Argo CD",
    "helm.toolkit.fluxcd.io/name": "Flux",
    "kustomize.toolkit.fluxcd.io/name": "Flux",
    "addonmanager.kubernetes.io/mode": "the platform's add-on manager",
    "components.gke.io/component-name": "GKE",
    "configmanagement.gke.io/managed": "Config Sync",
    "kubernetes.azure.com/managedby": "AKS",
    "eks.amazonaws.com/component": "EKS",
    "objectset.rio.cattle.io/hash": "Rancher",
    "olm.managed": "Operator Lifecycle Manager",
    "kapp.k14s.io/app": "kapp",
}
# the default tracking label of Argo CD 2, which other tools also set
_INSTANCE_LABEL = "app.kubernetes.io/instance"


def get_annotated_release(data: KubernetesObject) -> HelmOwner | None:
    """Return the release that an object's annotations name, or None."""
    annotations = get_map(data["metadata"], "annotations")
    release = HelmOwner(annotations.get(RELEASE_ANNOTATION, ""), annotations.get(NAMESPACE_ANNOTATION, ""))
    return release if all(release) else None


def get_helm_owner(data: KubernetesObject) -> HelmOwner | None:
    """Return the release that Helm considers the owner of an object, or None. Helm also requires its label."""
    return get_annotated_release(data) if get_labels(data).get(MANAGED_BY_LABEL) == "Helm" else None


def find_active_manager(data: KubernetesObject, cluster: Snapshot, own_release: HelmOwner) -> str:
    """Describe who else manages an object, or may still do so. Return "" only if the object is abandoned."""
    labels, release = get_labels(data), get_annotated_release(data)
    markers = {*labels, *get_map(data["metadata"], "annotations")}
    if tool := next((tool for marker, tool in _MANAGERS_BY_MARKER.items() if marker in markers), ""):
        return f"{tool} ({release})" if release else tool
    for _, parent in iter_list_items(data, "metadata", "ownerReferences"):
        return f"{parent['kind']} {parent['name']}"
    if (tool := labels.get(MANAGED_BY_LABEL, "Helm")) != "Helm":
        return tool
    if release is None:
        return f"the application {labels[_INSTANCE_LABEL]}" if _INSTANCE_LABEL in labels else ""
    exists = release != own_release and cluster.other_releases.get(release, Unreadable("it was not read"))
    if isinstance(exists, Unreadable):
        return f"{release}, which may still exist (cannot read its Secrets: {exists.reason})"
    return str(release) if exists else ""


def suggest_alternative(data: KubernetesObject) -> str:
    """Return the advice to work on the installation that an object belongs to, instead of taking the object."""
    release = get_annotated_release(data)
    if release is None or any(marker in get_labels(data) for marker in _MANAGERS_BY_MARKER):
        return "to change that installation, use the tool that manages it"
    return f"to upgrade that release, pass --release {release.release} --namespace {release.namespace}"
