"""Predict what Kubernetes and Helm do when an upgrade changes an object.

The messages are in `schema/_effects.yaml`. Immutable fields are handled in `immutable`.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from typing import Any

from chartgen.impact import consul, immutable, unverified
from chartgen.impact.accessors import get_annotations, get_component, is_hook, list_maps
from chartgen.impact.consequences import (
    HARMFUL_CONSEQUENCES,
    Consequence,
    Effect,
    create_effect,
    sort_by_severity,
)
from chartgen.impact.object_diff import Change
from chartgen.impact.safe_changes import list_unverified_changes
from chartgen.impact.steps import Advice
from chartgen.impact.workloads import (
    CONFIG_REFERENCE_FIELDS,
    WORKLOADS,
    WorkloadIndex,
    predict_config_effect,
    predict_workload_effects,
)
from chartgen.kubernetes.accessors import get_map

# kinds whose objects contain data, which is deleted with them
_KINDS_WITH_DATA = ("CustomResourceDefinition", "PersistentVolumeClaim", "Namespace")
# by default, Helm deletes a hook before it creates the next one
_DEFAULT_DELETE_POLICY = "before-hook-creation"
_CREATED = "will be created"


@dataclass(frozen=True, slots=True)
class Impact:
    """A change to an object, and the effects of that change."""

    change: Change
    # at least one effect, most severe first
    effects: tuple[Effect, ...]

    @property
    def consequence(self) -> Consequence:
        return self.effects[0].consequence

    @property
    def sentence(self) -> str:
        """The reasons of all effects, joined into one sentence."""
        return "; ".join(effect.reason for effect in self.effects if effect.reason)


def predict_impacts(changes: Sequence[Change]) -> tuple[Impact, ...]:
    """Pair each change with its effects."""
    if _is_first_installation(changes):
        return tuple(Impact(change, (Effect("nothing", _CREATED),)) for change in changes)
    index = WorkloadIndex(changes)
    sorted_effects = ((change, sort_by_severity(_predict_effects(change, changes, index))) for change in changes)
    return tuple(Impact(change, tuple(effects) or (Effect("nothing", ""),)) for change, effects in sorted_effects)


def advise_on_upgrade(changes: Sequence[Change]) -> tuple[Advice, ...]:
    """Return advice on how the changes affect Consul.

    Changes that are not known to be safe are reported too. If other advice already requires an operator, only removed
    Services are, because a procedure such as enabling TLS changes many objects. The HTML report lists them all.
    """
    if _is_first_installation(changes):
        return consul.advise_on_consul_changes(changes)
    applied = [change for change in changes if _is_applied_by_helm(change)]
    advice = (*consul.advise_on_consul_changes(changes), *unverified.advise_on_storage_and_load_balancers(applied))
    accepted = select_accepted_changes(predict_impacts(changes))
    if any(item.consequence != "nothing" and not item.is_rollback_only for item in advice):
        accepted = [change for change in accepted if change.what == "removed" and change.kind == "Service"]
    return (*advice, *unverified.advise_on_unverified_changes(accepted))


def select_accepted_changes(impacts: Sequence[Impact]) -> list[Change]:
    """Return the changes that Helm applies to a running release and that are not known to be harmful."""
    if _is_first_installation([impact.change for impact in impacts]):
        return []
    changes = (impact.change for impact in impacts if impact.consequence not in HARMFUL_CONSEQUENCES)
    return [change for change in changes if _is_applied_by_helm(change)]


def _is_applied_by_helm(change: Change) -> bool:
    """Return whether Helm applies a change in an upgrade or rollback.

    Helm does not delete hooks or objects with the `keep` resource policy, and it runs only upgrade and rollback hooks.
    """
    annotations = get_annotations(change.new or change.old)
    if change.what == "removed":
        return not is_hook(change.old) and annotations.get("helm.sh/resource-policy") != "keep"
    if change.what == "changed" and not is_hook(change.old):
        # an object that becomes a hook leaves the release
        return True
    return not is_hook(change.new) or re.search("upgrade|rollback", str(annotations["helm.sh/hook"])) is not None


def _predict_effects(change: Change, changes: Sequence[Change], index: WorkloadIndex) -> Iterator[Effect]:
    """Yield the effects of `change`, unsorted. `changes` holds all changes of the upgrade."""
    if change.what == "added":
        may_interfere = _is_applied_by_helm(change) and list_unverified_changes(change)
        yield Effect("reloads" if may_interfere else "nothing", _CREATED)
        yield from _predict_rollback_data_loss(change)
    elif change.what == "removed":
        yield _predict_removal_effect(change, changes)
    elif change.weight == "stored":
        yield Effect("nothing", "the API server will store an identical object")
    elif is_hook(change.old) or is_hook(change.new):
        yield _predict_hook_effect(change)
    elif change.kind == "Job" and _has_hook_job(change, "cleanup"):
        yield create_effect("job-runs-again" if _has_hook_job(change, "removal") else "job-may-run-again", change)
    elif rejections := immutable.find_rejected_updates(change):
        yield from rejections
    else:
        yield from _predict_accepted_effects(change, index)
        yield from immutable.find_rejected_rollbacks(change)


def _predict_rollback_data_loss(added: Change) -> Iterator[Effect]:
    """Yield an effect if a rollback would lose data by deleting an added object."""
    removal = _predict_removal_effect(replace(added, what="removed", old=added.new, new=None), ())
    if removal.consequence == "loses-data":
        yield create_effect("rollback-loses-data", added, reason=removal.reason)


def _is_first_installation(changes: Sequence[Change]) -> bool:
    """Return whether every object of the new release, apart from hooks, is newly added."""
    if not changes or any(change.what != "added" for change in changes):
        return False
    # a comparison with manifests omits the hooks
    added = sum(not is_hook(change.new) for change in changes)
    return added == sum(not is_hook(data) for data in changes[0].new_objects)


def _predict_accepted_effects(change: Change, index: WorkloadIndex) -> Iterator[Effect]:
    """Yield the effects of a change that the API server accepts."""
    if change.kind in WORKLOADS:
        yield from predict_workload_effects(change, index)
    elif change.kind in CONFIG_REFERENCE_FIELDS:
        yield predict_config_effect(change, index)
    else:
        yield from _predict_update_effects(change)


def _predict_update_effects(change: Change) -> Iterator[Effect]:
    """Yield the effects of updating an object that is neither a workload nor a ConfigMap or Secret."""
    if change.kind == "CustomResourceDefinition":
        versions = [list_maps(get_map(data, "spec"), "versions") for data in (change.old, change.new)]
        old, new = ({str(entry.get("name")) for entry in entries if entry.get("served")} for entries in versions)
        for version in sorted(old - new):
            yield create_effect("version-not-served", change, ("spec", "versions"), version=version)
    if _is_cluster_endpoint(change) and _collect_endpoint_fields(change.old) - _collect_endpoint_fields(change.new):
        yield create_effect("endpoint-changed", change, ("spec",))
    takes_effect = False
    for field in change.fields:
        if field.weight == "stored":
            continue
        if not immutable.is_old_value_kept(change, field):
            takes_effect = True
            continue
        yield create_effect("service-keeps", change, field.path, field=field.path[-1], old=field.old)
    if takes_effect:
        formatting_note = "" if change.weight == "meaning" else "; only the formatting differs"
        yield Effect("reloads", f"will take effect immediately{formatting_note}")


def _is_cluster_endpoint(change: Change) -> bool:
    """Return whether an object is a Service through which other agents or datacenters reach this cluster."""
    return change.kind == "Service" and get_component(change.old) in ("server", "mesh-gateway")


def _collect_endpoint_fields(service: Mapping[str, Any] | None) -> set[tuple[str, str]]:
    """Return a Service's type, ports and explicit node ports as (field, value) pairs."""
    spec = get_map(service, "spec")
    ports = {
        (key, str(port[key])) for port in list_maps(spec, "ports") for key in ("port", "nodePort") if port.get(key)
    }
    return {("type", str(spec.get("type") or "ClusterIP")), *ports}


def _predict_removal_effect(change: Change, changes: Sequence[Change]) -> Effect:
    """Return the effect of removing an object."""
    if get_annotations(change.old).get("helm.sh/resource-policy") == "keep":
        return create_effect("removed-kept", change)
    if is_hook(change.old):
        return create_effect("removed-hook", change)
    spec = get_map(change.old, "spec")
    if change.kind in _KINDS_WITH_DATA:
        return create_effect(f"removed-{change.kind}", change, objects=get_map(spec, "names").get("plural", "objects"))
    successor = _find_replacement_workload(change, changes) if change.kind in WORKLOADS else ""
    if change.kind == "StatefulSet" and spec.get("volumeClaimTemplates"):
        if get_map(spec, "persistentVolumeClaimRetentionPolicy").get("whenDeleted") == "Delete":
            return create_effect("volumes-deleted", change)
        successor_note = f", and {successor} will start with empty volumes" if successor else ""
        return create_effect("volumes-unused", change, successor_note=successor_note)
    if change.kind in WORKLOADS:
        return Effect("restarts", f"its pods will stop, and {successor or 'nothing'} will replace them")
    return (
        create_effect("endpoint-removed", change)
        if _is_cluster_endpoint(change)
        else Effect("reloads", "will be deleted")
    )


def _find_replacement_workload(removed: Change, changes: Sequence[Change]) -> str:
    """Return the title of the added workload that replaces a removed workload, or "" if there is none."""
    candidates = [
        change
        for change in changes
        if change.what == "added"
        and change.kind == removed.kind
        and get_component(change.new) == get_component(removed.old)
    ]
    # gateways share a component, so the most similar name decides
    return next(iter(get_close_matches(removed.title, [change.title for change in candidates], n=1, cutoff=0)), "")


def _get_delete_policies(data: Mapping[str, Any] | None) -> set[str]:
    """Return the deletion policies of a hook."""
    policies = get_annotations(data).get("helm.sh/hook-delete-policy")
    return {policy.strip() for policy in str(policies).split(",")} if policies else {_DEFAULT_DELETE_POLICY}


def _predict_hook_effect(change: Change) -> Effect:
    """Return the effect on an object that is a hook before the upgrade, after it, or both."""
    is_deleted_first = _DEFAULT_DELETE_POLICY in _get_delete_policies(change.new)
    if is_hook(change.old) and is_hook(change.new):
        is_pvc = change.kind == "PersistentVolumeClaim" and is_deleted_first
        return create_effect("pvc-hook-recreated" if is_pvc else "hook-recreated", change)
    if is_hook(change.new):
        return create_effect("becomes-hook" if is_deleted_first else "becomes-lasting-hook", change)
    if "hook-succeeded" in _get_delete_policies(change.old):
        return create_effect("was-deleted", change)
    if change.kind == "Job":
        return create_effect("was-job", change)
    release = get_map(get_map(change.new, "metadata"), "labels").get("release", "RELEASE")
    namespace = change.namespace or "NAMESPACE"
    if (target := change.placeholders.target) is not None:
        release, namespace = target.printed_release, target.printed_namespace
    owner = f"meta.helm.sh/release-name={release} meta.helm.sh/release-namespace={namespace}"
    label = change.format_kubectl("label", "app.kubernetes.io/managed-by=Helm")
    return create_effect("was-hook", change, annotate=change.format_kubectl("annotate", owner), label=label)


def _has_hook_job(change: Change, suffix: str) -> bool:
    """Return whether the new chart has a hook Job named `<change.name>-<suffix>`.

    A `cleanup` hook deletes the changed Job after the upgrade, and a `removal` hook deletes it before.
    """
    hooks = (data for data in change.new_objects if data.get("kind") == "Job" and is_hook(data))
    return any(get_map(hook, "metadata").get("name") == f"{change.name}-{suffix}" for hook in hooks)
