"""Check that every PVC will get a volume that its pod can use, and that an upgrade keeps the immutable fields."""

import json
import shlex
from collections.abc import Iterator, Sequence

from chartgen.chart.requirements import Volume
from chartgen.chart.requirements.workloads import list_volumes
from chartgen.findings import Finding
from chartgen.findings.hints import Hint, set_to, suggest_command
from chartgen.findings.words import join_words
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.formats import parse_quantity
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import KubernetesObject, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.storage.server_data import find_server_volume, list_bound_claims
from chartgen.preflight.storage.volume_binding import (
    Binding,
    can_hold,
    get_provisioner,
    list_storage_classes,
    predict_bindings,
)

_MINIKUBE_PROVISIONER = "k8s.io/minikube-hostpath"


@check("Volumes can be provisioned", applies=lambda installation: installation.requirements.volumes)
def check_volumes(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report the PVCs that will stay Pending."""
    for volume in installation.requirements.volumes:
        location = _locate_class(volume, installation)
        pending = [binding for binding in predict_bindings(volume, installation, cluster) if not binding.will_bind]
        if outdated := [binding.claim for binding in pending if binding.is_outdated]:
            message = (
                f"{_describe_claims(outdated)} from an earlier attempt will stay Pending with the old StorageClass"
            )
            command = (
                f"{cluster.kubectl} delete persistentvolumeclaims {' '.join(outdated)} --namespace {volume.namespace}"
            )
            hint = suggest_command(command, "unbound PVCs hold no data; to delete them, run ")
            yield location.report("volume-unavailable", message, hint=hint)
        if current := [binding for binding in pending if not binding.is_outdated]:
            yield _report_pending(volume, current, location, installation, cluster)


@check("Servers can write to their volumes", applies=find_server_volume)
def check_volume_ownership(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Warn about volumes to which Kubernetes does not apply `fsGroup`, so that they usually belong to root."""
    volume = find_server_volume(installation)
    servers = (workload for workload in installation.requirements.workloads if volume and workload.name == volume.name)
    if volume is None or any(get_map(workload.spec, "securityContext").get("runAsUser") == 0 for workload in servers):
        return
    bindings, location = predict_bindings(volume, installation, cluster), _locate_class(volume, installation)
    consequence = "so the servers may fail with `permission denied` for /consul/data"
    if names := [
        binding.volume["metadata"]["name"]
        for binding in bindings
        if binding.volume and "hostPath" in binding.volume["spec"]
    ]:
        message = f"Kubernetes does not apply fsGroup to hostPath volumes ({join_words(names)}), {consequence}"
        hint = "make the directories writable for the user in server.securityContext, or use volumes of type local"
        yield location.report("volume-not-writable", message, hint=hint)
    elif (
        any(binding.provisioner == _MINIKUBE_PROVISIONER for binding in bindings)
        and len(cluster.list_objects("Node")) > 1
    ):
        message = f"minikube's default volumes belong to root on additional nodes, {consequence}"
        change = set_to("server.storageClass", "csi-hostpath-sc")
        hint = change.with_text(f"run `minikube addons enable csi-hostpath-driver`, and {change}")
        yield location.report("volume-not-writable", message, hint=hint)


@check(
    "Size and class of the servers' volumes are unchanged",
    applies=lambda installation: find_server_volume(installation) and installation.existing,
)
def check_volume_changes(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Compare the servers' volume claim template, which is immutable, with that of the live StatefulSet."""
    new = find_server_volume(installation)
    live = cluster.get_object("StatefulSet", new.name, new.namespace) if new is not None else None
    old = next(list_volumes(live, installation.namespace), None) if live is not None else None
    if new is None or old is None:
        return
    rejection = f"Kubernetes will reject the upgrade, because the volumes of StatefulSet {new.name} are immutable"
    for key, change, hint in _list_volume_changes(old, new, installation, cluster):
        if old.claims and not list_bound_claims(old, cluster):
            hint = _suggest_reinstall(old, installation, cluster)
        yield installation.locate_value(key).report("volume-change-rejected", f"{rejection}: {change}", hint=hint)


def _suggest_reinstall(volume: Volume, installation: Installation, cluster: Snapshot) -> Hint:
    """Return a hint to remove a release whose servers never got a volume, with its unbound PVCs."""
    namespace = f"--namespace {installation.namespace}"
    command = (
        f"{cluster.helm} uninstall {installation.release} {namespace} && "
        f"{cluster.kubectl} delete persistentvolumeclaims {' '.join(volume.claims)} {namespace} --ignore-not-found"
    )
    advice = "the servers have no data yet, so install again. To delete the release and its custom resources, run "
    return suggest_command(command, advice)


def _list_volume_changes(
    old: Volume, new: Volume, installation: Installation, cluster: Snapshot
) -> Iterator[tuple[str, str, Hint]]:
    """Yield the key, a description and a hint that keeps the data, for each change of the servers' volumes."""
    if new.storage_class != old.storage_class:
        change = f"the class changes from {old.storage_class or 'unset'} to {new.storage_class or 'unset'}"
        advice = "to move the data to another class, follow the steps that `chartgen diff` prints"
        yield "server.storageClass", change, set_to("server.storageClass", old.storage_class).with_suffix(f"; {advice}")
    old_size, new_size = parse_quantity(old.size) or 0, parse_quantity(new.size) or 0
    if new_size != old_size:
        change = f"the size changes from {old.size} to {new.size}"
        advice = "volumes cannot shrink" if new_size < old_size else _advise_on_growth(old, installation, cluster)
        yield "server.storage", change, set_to("server.storage", old.size).with_suffix(f"; {advice}")


def _advise_on_growth(volume: Volume, installation: Installation, cluster: Snapshot) -> str:
    """Say whether and how the bound PVCs can be expanded."""
    classes = list_storage_classes(installation, cluster)
    for name in list_bound_claims(volume, cluster):
        claim = cluster.get_object("PersistentVolumeClaim", name, volume.namespace)
        if not classes.get(get_map(claim, "spec").get("storageClassName", ""), {}).get("allowVolumeExpansion"):
            return f"PVC {name} cannot grow, because it has no StorageClass with allowVolumeExpansion"
    return "then `chartgen runbook resize-storage` prints the steps that expand the volumes and keep the data"


def _report_pending(
    volume: Volume, pending: Sequence[Binding], location: Location, installation: Installation, cluster: Snapshot
) -> Finding:
    """Explain why PVCs get no volume, and suggest the simplest way to get them one."""
    classes, class_name = list_storage_classes(installation, cluster), pending[0].class_name
    claims = [binding.claim for binding in pending]
    consequence = f"so {_describe_claims(claims)} will stay Pending"
    if misdirected := _list_misdirected_volumes(volume, cluster):
        return _report_misdirected(volume, [*zip(claims, misdirected, strict=False)], location, cluster)
    if class_name in classes or volume.storage_class == "":
        code, problem = "volume-unavailable", "there are not enough free PersistentVolumes"
        problem += f" in StorageClass {class_name}, which provisions none" if class_name else " without a StorageClass"
    else:
        code = "storage-class-missing"
        problem = (
            f"StorageClass {class_name} does not exist" if class_name else "the cluster has no default StorageClass"
        )
    modes = join_words(volume.spec.get("accessModes") or [])
    manual = (
        f"create {len(claims)} PersistentVolume{'s' * (len(claims) > 1)} of at least {volume.size} with {modes} and "
        f"{f'storageClassName {class_name}' if class_name else 'no storageClassName'}"
    )
    usable = sorted(name for name, data in classes.items() if get_provisioner(data))
    is_immutable = volume.kind == "StatefulSet" and cluster.get_object(volume.kind, volume.name, volume.namespace)
    if usable and volume.storage_class is None and not class_name and is_immutable:
        annotation = "storageclass.kubernetes.io/is-default-class=true"
        command = f"{cluster.kubectl} annotate storageclass {usable[0]} {annotation} --overwrite"
        hint = suggest_command(command, f"{manual}, or choose a default StorageClass for the whole cluster with ")
    elif usable and location.path and not is_immutable:
        hint = set_to(location.path, usable[0]).with_suffix(f", or {manual}")
    else:
        hint = Hint(
            f"install a storage provisioner with {f'the class {class_name}' if class_name else 'a default StorageClass'}, or {manual}"
        )
    expected = f"a StorageClass that provisions volumes: {', '.join(usable)}" if usable else ""
    return location.report(code, f"{problem}, {consequence}", expected=expected, hint=hint)


def _list_misdirected_volumes(volume: Volume, cluster: Snapshot) -> list[KubernetesObject]:
    """Return the unused PersistentVolumes that seem meant for the PVCs, but are reserved for other names."""
    volumes = []
    for data in cluster.list_objects("PersistentVolume"):
        owner = get_map(data["spec"], "claimRef")
        is_correct = owner.get("namespace") == volume.namespace and owner.get("name") in volume.claims
        is_related = "consul" in str(owner.get("name")) and "uid" not in owner
        if is_related and not is_correct and can_hold(data, volume.spec):
            volumes.append(data)
    return sorted(volumes, key=lambda data: data["spec"]["claimRef"]["name"])


def _report_misdirected(
    volume: Volume, pairs: Sequence[tuple[str, KubernetesObject]], location: Location, cluster: Snapshot
) -> Finding:
    """Report volumes that are reserved for the wrong PVC names. Each pair is a PVC and the volume that it could get."""
    commands = [
        f"{cluster.kubectl} patch persistentvolume {data['metadata']['name']} --patch "
        + shlex.quote(json.dumps({"spec": {"claimRef": {"namespace": volume.namespace, "name": claim}}}))
        for claim, data in pairs
    ]
    name, owner = pairs[0][1]["metadata"]["name"], pairs[0][1]["spec"]["claimRef"]
    message = (
        f"{_describe_claims([claim for claim, _ in pairs])} will stay Pending: PersistentVolume {name} is reserved for "
        f"the PVC {owner.get('namespace')}/{owner['name']}, which the chart does not create"
    )
    hint = suggest_command(" && ".join(commands), "if the reserved volumes are meant for this release, run ")
    return location.report("volume-unavailable", message, hint=hint)


def _locate_class(volume: Volume, installation: Installation) -> Location:
    """Locate the value that selects a volume's StorageClass, or the extra manifest that declares the volume."""
    if volume is find_server_volume(installation):
        return installation.locate_value("server.storageClass")
    if volume.name == f"{installation.fullname}-gatewayapi-pvc":
        return installation.locate_value("global.generateManifestsStorageClassName")
    data = next(data for data in installation.list_objects(volume.kind) if data["metadata"]["name"] == volume.name)
    return Location(spans=installation.locate_field(data, ("spec",)).spans)


def _describe_claims(names: Sequence[str]) -> str:
    return f"PVC {names[0]}" + (f" and {len(names) - 1} more" if len(names) > 1 else "")
