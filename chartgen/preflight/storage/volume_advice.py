"""Adapt the procedure for changing the servers' volumes to what has already been done in the cluster."""

import json
from dataclasses import replace

from chartgen.chart.requirements import Volume
from chartgen.impact.steps import Advice, Step
from chartgen.kubernetes.resources import parse_amount
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.preflight.storage.server_data import find_server_volume, has_server_data
from chartgen.values import tree

_REINSTALL = Step("Uninstall the release, delete its unbound PVCs, and install again.")
_QUORUM_SUBJECTS = ("number of servers", "bootstrapExpect")


def refine_storage_advice(advice: Advice, installation: Installation, cluster: Snapshot, *, is_deleted: bool) -> Advice:
    """Return the advice with only the steps that remain. `is_deleted` refers to the servers' StatefulSet."""
    if advice.about != "storage" or advice.consequence != "refused":
        return advice
    if is_deleted:
        return _list_remaining_steps(advice, find_server_volume(installation), cluster)
    if not has_server_data(installation, cluster):
        reason = "Kubernetes will reject the change to the servers' volumes. They are empty, so you can reinstall"
        return replace(advice, reason=reason, steps=(_REINSTALL,))
    return advice


def select_advice_for_unstarted_servers(advice: tuple[Advice, ...]) -> tuple[Advice, ...]:
    """Return the advice that applies if no server has ever run: there is no quorum, and a reinstall needs no steps."""
    reinstall = tuple(item for item in advice if _REINSTALL in item.steps)
    return reinstall[:1] or tuple(item for item in advice if item.about not in _QUORUM_SUBJECTS)


def _list_remaining_steps(advice: Advice, volume: Volume | None, cluster: Snapshot) -> Advice:
    """Return the advice for the time after the StatefulSet was deleted."""
    reason = "the upgrade recreates the deleted StatefulSet, but does not change the size or class of existing PVCs"
    # the resize runbook ends with the deletion and the upgrade
    deletions = (
        number for number, step in enumerate(advice.steps, 1) if step.runbook or "--cascade=orphan" in str(step)
    )
    steps = advice.steps[max(deletions, default=0) :]
    # any remaining steps replace the volumes; otherwise they are expanded
    if not steps and volume is not None and cluster.can_read(Query("PersistentVolumeClaim", volume.namespace)):
        if small := [name for name in volume.claims if _is_too_small(name, volume, cluster)]:
            patch = json.dumps({"spec": {"resources": {"requests": {"storage": volume.size}}}})
            command = f"kubectl patch pvc {' '.join(small)} --namespace {volume.namespace} --patch '{patch}'"
            steps = (Step("Expand the remaining PVCs, before or after the upgrade:", (command,)),)
        else:
            reason = f"the PVCs already request {volume.size} and the StatefulSet is deleted; only the upgrade remains"
    return replace(advice, consequence="nothing", reason=reason, steps=steps)


def _is_too_small(name: str, volume: Volume, cluster: Snapshot) -> bool:
    claim = cluster.get_object("PersistentVolumeClaim", name, volume.namespace)
    size = tree.get_value(claim, ("spec", "resources", "requests", "storage"))
    return claim is not None and parse_amount(size) < parse_amount(volume.size)
