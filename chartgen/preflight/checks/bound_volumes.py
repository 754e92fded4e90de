"""Check that the servers' existing volumes will survive a restart, and that the servers can return to them."""

import json
from collections.abc import Iterator
from dataclasses import replace

from chartgen.chart.requirements import Volume
from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.findings.words import join_words
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.selectors import matches_node_selector_term
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster import suppliers
from chartgen.preflight.cluster.snapshot import KubernetesObject, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods import rollouts
from chartgen.preflight.pods.node_matching import find_mismatch
from chartgen.preflight.pods.rollouts import Rollout
from chartgen.preflight.storage.server_data import find_server_volume, is_bound
from chartgen.values import tree

_RETAIN_PATCH = json.dumps({"spec": {"persistentVolumeReclaimPolicy": "Retain"}}, separators=(",", ":"))


@check("No server's PVC is being deleted or has lost its volume", applies=find_server_volume)
def check_claim_state(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report PVCs that only a running pod keeps alive, and PVCs whose PersistentVolume is gone."""
    volume = find_server_volume(installation)
    if volume is None or not (claims := [*_index_claims_by_pod(volume, cluster).values()]):
        return
    if lost := [claim["metadata"]["name"] for claim in claims if get_map(claim, "status").get("phase") == "Lost"]:
        message = (
            f"the PersistentVolume of {join_words(lost)} no longer exists, so a restarted server will stay Pending"
        )
        hint = "restore the PersistentVolume, or replace the server: `chartgen runbook replace-server` prints the steps"
        is_certain = not _find_rollout(volume, installation, cluster).keeps_pods
        yield Location().report("volume-unavailable", message, is_certain=is_certain, hint=hint)
    if terminating := [claim for claim in claims if "deletionTimestamp" in claim["metadata"] and is_bound(claim)]:
        yield _report_terminating(terminating, _find_rollout(volume, installation, cluster), cluster)


@check("Servers can run where their volumes are", applies=find_server_volume)
def check_volume_nodes(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report a server that needs a node, if its volume's node affinity allows only nodes that the pod cannot use."""
    volume = find_server_volume(installation)
    if volume is None or not (claims := _index_claims_by_pod(volume, cluster)):
        return
    rollout = _find_rollout(volume, installation, cluster)
    staying = {pod["metadata"]["name"] for pod in rollout.live_pods if rollout.keeps_pods and "nodeName" in pod["spec"]}
    for pod, claim in claims.items():
        if pod in staying or not (name := claim["spec"].get("volumeName")):
            continue
        live = cluster.get_object("PersistentVolume", name)
        if not (terms := tree.get_value(live, ("spec", "nodeAffinity", "required", "nodeSelectorTerms"))):
            continue
        obstacles = [
            find_mismatch(rollout.spec, node)
            for node in cluster.list_objects("Node")
            if any(matches_node_selector_term(node, term) for term in terms)
        ]
        if not all(obstacles):
            continue
        reasons = join_words([*dict.fromkeys(obstacle.text for obstacle in obstacles if obstacle)])
        message = f"pod {pod} will stay Pending, because all nodes that can attach its volume are {reasons or 'gone'}"
        if autoscaler := suppliers.find_node_autoscaler(cluster):
            message += f"; {autoscaler} may add a suitable node"
        hint = suggest_command(
            f"{cluster.kubectl} describe persistentvolume {name}",
            "make one of these nodes usable for the pod first. To see the volume's node affinity, run ",
        )
        location = rollout.locate(installation, ("nodeSelector",), ("affinity", "nodeAffinity"))
        yield location.report("volume-unavailable", message, is_certain=not autoscaler, hint=hint)


def _index_claims_by_pod(volume: Volume, cluster: Snapshot) -> dict[str, KubernetesObject]:
    """Return the existing PVCs of a StatefulSet, by the names of their pods."""
    claims = (cluster.get_object("PersistentVolumeClaim", name, volume.namespace) for name in volume.claims)
    return {f"{volume.name}-{ordinal}": claim for ordinal, claim in enumerate(claims) if claim is not None}


def _find_rollout(volume: Volume, installation: Installation, cluster: Snapshot) -> Rollout:
    """Return the servers' rollout. A staged rollout keeps only some pods, so each pod counts as replaced."""
    planned = rollouts.plan_rollouts(installation, cluster)
    rollout = next(item for item in planned if (item.workload.kind, item.workload.name) == (volume.kind, volume.name))
    return replace(rollout, keeps_pods=False) if installation.restarts_servers else rollout


def _report_terminating(claims: list[KubernetesObject], rollout: Rollout, cluster: Snapshot) -> Finding:
    names = join_words([claim["metadata"]["name"] for claim in claims])
    subject = f"PVC {names} is being deleted" if len(claims) == 1 else f"PVCs {names} are being deleted"
    if not rollout.live_pods:
        message = f"{subject}, and a server cannot start until its PVC is gone"
        return Location().report("volume-terminating", message, is_certain=False, hint="wait for the deletion")
    message = f"{subject}, so the servers will lose that data when " + (
        "they next restart" if rollout.keeps_pods else "this upgrade restarts them"
    )
    volumes = " ".join(claim["spec"]["volumeName"] for claim in claims)
    hint = suggest_command(
        f"{cluster.kubectl} patch persistentvolume {volumes} --patch '{_RETAIN_PATCH}'",
        "the deletion cannot be canceled. Save a snapshot with `consul snapshot save`, then move the servers to new "
        "PVCs one at a time, or restore the snapshot if there is only one server. First keep the old volumes with ",
    )
    return Location().report("volume-terminating", message, is_certain=not rollout.keeps_pods, hint=hint)
