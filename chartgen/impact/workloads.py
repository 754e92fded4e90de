"""Predict how an upgrade affects pods: when they are replaced, how they scale, and when they read new configuration."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import product
from typing import Any, NamedTuple

from chartgen.impact.accessors import index_autoscalers, list_maps
from chartgen.impact.consequences import Effect, create_effect
from chartgen.impact.normalize import normalize_object
from chartgen.impact.object_diff import Change
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.kubernetes.pod_template import get_pod_spec
from chartgen.values import tree

# the kinds whose controllers replace pods in an upgrade, each with its documentation
WORKLOADS = {
    "DaemonSet": "Kubernetes: Perform a Rolling Update on a DaemonSet",
    "Deployment": "Kubernetes: Deployments, “Updating a Deployment”, “Strategy”",
    "StatefulSet": "Kubernetes: StatefulSets, “Update strategies”",
}
# the kinds with configuration for pods, each with the fields of a pod that refer to them
CONFIG_REFERENCE_FIELDS = {
    "ConfigMap": ("configMap", "configMapRef", "configMapKeyRef"),
    "Secret": ("secret", "secretRef", "secretKeyRef"),
}
_REPLICAS = ("spec", "replicas")
_RETENTION = "persistentVolumeClaimRetentionPolicy"


def is_pod_template_changed(change: Change) -> bool:
    """Return whether a change modifies a workload's pod template, so that Kubernetes replaces its pods."""
    return change.kind in WORKLOADS and any(
        field.weight != "stored" and field.path[:2] == ("spec", "template") for field in change.fields
    )


class ConfigConsumer(NamedTuple):
    """A workload that reads a ConfigMap or Secret."""

    # the workload's kind and name, such as `StatefulSet/consul-server`
    title: str
    # true for a mounted volume; environment variables and `subPath` mounts are read only at pod start
    sees_updates: bool


class WorkloadIndex:
    """Cached lookups between the workloads of an upgrade and their ConfigMaps, Secrets and autoscalers."""

    def __init__(self, changes: Sequence[Change]) -> None:
        self._changes = changes
        self._new_objects = changes[0].new_objects if changes else ()

    @cached_property
    def restarting_workloads(self) -> set[str]:
        """The titles of the workloads whose pod templates change."""
        return {change.title for change in self._changes if is_pod_template_changed(change)}

    @cached_property
    def consumers(self) -> Mapping[str, Sequence[ConfigConsumer]]:
        """A map from the title of each ConfigMap or Secret to the workloads that read it."""
        readers = defaultdict(list)
        for workload in (data for data in self._new_objects if data.get("kind") in WORKLOADS):
            for title, sees_updates in _map_config_references(workload).items():
                readers[title].append(ConfigConsumer(_format_title(workload), sees_updates))
        return readers

    @cached_property
    def changed_configuration(self) -> Mapping[str, Sequence[str]]:
        """A map from each workload's title to the titles of its changed ConfigMaps and Secrets."""
        titles = defaultdict(list)
        for change in self._changes:
            if change.kind in CONFIG_REFERENCE_FIELDS and change.weight == "meaning":
                for reader in self.consumers.get(change.title, ()):
                    titles[reader.title].append(change.title)
        return titles

    @cached_property
    def autoscalers(self) -> Mapping[str, str]:
        """A map from each autoscaled workload's title to its HorizontalPodAutoscaler's title, after the upgrade."""
        return {title: _format_title(data) for title, data in index_autoscalers(self._new_objects).items()}

    @cached_property
    def no_longer_autoscaled(self) -> set[str]:
        """The titles of the workloads whose HorizontalPodAutoscalers the upgrade removes."""
        return set(index_autoscalers(as_map(change.old) for change in self._changes if change.what == "removed"))


def predict_workload_effects(change: Change, index: WorkloadIndex) -> Iterator[Effect]:
    """Yield the pod restarts, scaling and PVC retention changes that a changed workload causes."""
    autoscaler = "" if _has_replica_count(change.new) else index.autoscalers.get(change.title, "")
    scaling = _predict_scaling(change, index, autoscaler)
    if is_pod_template_changed(change):
        yield _predict_pod_replacement(change, index, has_autoscaler=autoscaler != "")
    elif resumed := _describe_resumed_rollout(change):
        yield Effect("restarts", resumed, source=WORKLOADS[change.kind], path=("spec",))
    elif scaling is None:
        yield Effect("reloads", "will take effect immediately")
    if scaling is not None:
        yield scaling
    yield from _check_pvc_retention(change)


def _check_pvc_retention(change: Change) -> Iterator[Effect]:
    """Report a retention policy that now deletes a StatefulSet's PVCs on uninstall or scale-down."""
    old, new = (get_map(get_map(data, "spec"), _RETENTION) for data in (change.old, change.new))
    for event, name in (("whenDeleted", "pvcs-deleted-on-uninstall"), ("whenScaled", "pvcs-deleted-on-scale-down")):
        if new.get(event) == "Delete" and old.get(event) != "Delete":
            yield create_effect(name, change, ("spec", _RETENTION, event))


def _describe_resumed_rollout(change: Change) -> str:
    """Describe which pods restart because a paused or partitioned rollout resumes; return "" if none do.

    An earlier upgrade may have changed the pod template, so these pods restart even if this upgrade does not.
    """
    old, new = (get_map(normalize_object(as_map(data)), "spec") for data in (change.old, change.new))
    if change.kind != "StatefulSet":
        is_resumed = _is_rollout_paused_or_manual(old) and not _is_rollout_paused_or_manual(new)
        return "the rollout will resume and replace pods that still run an older revision" if is_resumed else ""
    held, still_held, kept = _get_held_ordinals(old), _get_held_ordinals(new), _get_pod_ordinals(new)
    ordinals = range(max(held.start, kept.start, still_held.stop), min(held.stop, kept.stop))
    if not ordinals:
        return ""
    first, last = f"{change.name}-{ordinals[0]}", f"{change.name}-{ordinals[-1]}"
    if first == last:
        return f"the rollout will continue and replace {first} if it still runs an older revision"
    return f"the rollout will continue and replace pods {last} to {first} if they still run an older revision"


def _is_rollout_paused_or_manual(spec: Mapping[str, Any]) -> bool:
    """Return whether a workload is paused or uses the OnDelete strategy, so that its pods are not replaced."""
    return spec.get("paused") is True or get_map(spec, "updateStrategy").get("type") == "OnDelete"


def _get_pod_ordinals(spec: Mapping[str, Any]) -> range:
    """Return the ordinals of a StatefulSet's pods."""
    start, replicas = _coerce_int(get_map(spec, "ordinals").get("start")), _coerce_int(spec.get("replicas"))
    return range(start, start + replicas)


def _get_held_ordinals(spec: Mapping[str, Any]) -> range:
    """Return the ordinals of the pods that a StatefulSet's controller does not update."""
    ordinals = _get_pod_ordinals(spec)
    if _is_rollout_paused_or_manual(spec):
        return ordinals
    partition = _coerce_int(get_map(get_map(spec, "updateStrategy"), "rollingUpdate").get("partition"))
    return range(ordinals.start, min(ordinals.stop, partition))


def _coerce_int(value: Any) -> int:
    return value if isinstance(value, int) else 0


def _predict_pod_replacement(change: Change, index: WorkloadIndex, *, has_autoscaler: bool) -> Effect:
    """Return the effect of a changed pod template: how the pods will be replaced, and any workaround."""
    old, spec = (get_map(normalize_object(as_map(data)), "spec") for data in (change.old, change.new))
    counts = [count for side in (old, spec) if isinstance(count := side.get("replicas"), int) and count]
    if has_autoscaler:
        # without `replicas` in the chart, the number of pods is known only in the cluster
        spec = {**spec, "replicas": None}
    elif len(counts) == 2:
        # pods that the upgrade adds already use the new template
        spec = {**spec, "replicas": min(counts)}
    reason = _describe_rollout(change.kind, change.name, spec)
    configuration = index.changed_configuration.get(change.title)
    if configuration:
        reason += f"; the new pods will read the changed {', '.join(configuration)}"
    is_needed = configuration or any(
        field.changes_behavior and field.path[:2] == ("spec", "template") for field in change.fields
    )
    workaround = "" if is_needed else "keep the current formatting; the new pods would behave identically"
    return Effect("restarts", reason, workaround, WORKLOADS[change.kind], ("spec", "template"))


def _describe_rollout(kind: str, name: str, spec: Mapping[str, Any]) -> str:
    """Describe in which order a workload's controller replaces its pods, and how many at a time."""
    strategy = get_map(spec, "strategy" if kind == "Deployment" else "updateStrategy")
    rolling, replicas = get_map(strategy, "rollingUpdate"), spec.get("replicas")
    max_unavailable, max_surge = rolling.get("maxUnavailable"), rolling.get("maxSurge")
    if strategy.get("type") == "OnDelete":
        return "pods will be replaced only when you delete them (OnDelete)"
    if kind == "DaemonSet":
        if max_surge in (None, 0, "0%", "0"):
            return f"rolling update of the pod on every node (maxUnavailable {max_unavailable})"
        return f"rolling update of the pod on every node (maxSurge {max_surge}); each new pod will start first"
    if kind == "Deployment":
        if strategy.get("type") == "Recreate":
            pods = "pods" if replicas is None else f"{replicas} pods"
            return f"all {pods} will stop before the new pods start (Recreate)"
        return (
            f"rolling update of {_format_pod_count(replicas)} (maxUnavailable {max_unavailable}, maxSurge {max_surge})"
        )
    partition = rolling.get("partition") or 0
    first = get_map(spec, "ordinals").get("start") or 0
    if not isinstance(replicas, int) or not isinstance(partition, int):
        return "rolling update of its pods, one at a time in reverse ordinal order"
    last, lowest = first + replicas - 1, max(partition, first)
    if last < lowest:
        return f"no pod will be replaced, because all ordinals are below partition {partition}"
    others = f"; pods below partition {partition} will keep running" if lowest > first else ""
    if last == lowest:
        return f"{name}-{last} will be replaced{others}"
    pace = "one at a time" if max_unavailable in (None, 1) else f"{max_unavailable} at a time"
    return f"rolling update of {last - lowest + 1} pods, from {name}-{last} to {name}-{lowest}, {pace}{others}"


def _format_pod_count(count: Any) -> str:
    """Format a number of pods; None stands for an unknown number."""
    return "the pods" if count is None else "1 pod" if count == 1 else f"{count} pods"


def _predict_scaling(change: Change, index: WorkloadIndex, autoscaler: str) -> Effect | None:
    """Return the effect on the number of pods, or None if it is unchanged.

    `autoscaler` is the title of the HorizontalPodAutoscaler that controls the new number, if there is one.
    """
    old_replicas = get_map(change.old, "spec").get("replicas")
    if autoscaler and isinstance(old_replicas, int):
        return predict_autoscaler_takeover(change, autoscaler, old_replicas)
    spec = get_map(normalize_object(as_map(change.new)), "spec")
    old, new = get_map(normalize_object(as_map(change.old)), "spec").get("replicas"), spec.get("replicas")
    if not _has_replica_count(change.old) and change.title in index.no_longer_autoscaled:
        return Effect("reloads", f"the replica count will be set to {new}", path=_REPLICAS)
    if not isinstance(old, int) or not isinstance(new, int) or old == new:
        return None
    if new > old or change.kind != "StatefulSet":
        action = "added" if new > old else "removed"
        others = "" if is_pod_template_changed(change) else "; the other pods will keep running"
        return Effect("reloads", f"{_format_pod_count(abs(new - old))} will be {action}{others}", path=_REPLICAS)
    name = change.name
    stopping = (
        f"pod {name}-{new} will stop" if old - new == 1 else f"{old - new} pods will stop, {name}-{old - 1} first"
    )
    if get_map(spec, _RETENTION).get("whenScaled") != "Delete":
        return Effect("reloads", f"{stopping}; the PVCs will be retained", path=_REPLICAS)
    return create_effect("scale-down-deletes-pvcs", change, _REPLICAS, stopping=stopping)


def predict_autoscaler_takeover(change: Change, autoscaler: str, count: int, *, is_kept: bool = False) -> Effect:
    """Return the effect of removing `replicas` from a workload with `count` pods. It is reset unless `is_kept`."""
    name = "autoscaled" if is_kept or count < 2 else "autoscaled-from-one"
    return create_effect(name, change, _REPLICAS, autoscaler=autoscaler, count=count)


def _has_replica_count(workload: Mapping[str, Any] | None) -> bool:
    return get_map(workload, "spec").get("replicas") is not None


def _format_title(data: Mapping[str, Any]) -> str:
    return f"{data['kind']}/{get_map(data, 'metadata').get('name')}"


def predict_config_effect(change: Change, index: WorkloadIndex) -> Effect:
    """Return the effect of a changed ConfigMap or Secret: when each workload will read the new data."""
    source = "Kubernetes: ConfigMaps, “Mounted ConfigMaps are updated automatically”"
    if change.weight == "spelling":
        return Effect("reloads", "the data is the same; only the formatting differs", source=source)
    readers, restarted = index.consumers.get(change.title, ()), index.restarting_workloads
    mounted = [reader.title for reader in readers if reader.sees_updates]
    at_start = [reader.title for reader in readers if not reader.sees_updates]
    restarting = [title for title in (*mounted, *at_start) if title in restarted]
    live, stale = ([title for title in titles if title not in restarted] for titles in (mounted, at_start))
    reasons = (
        (restarting, "{} will read the new data when its pods restart in this upgrade"),
        (live, "the mounted files in {} will be updated within two minutes"),
        (stale, "{} will read the new data only at the next pod restart, which this upgrade does not trigger"),
    )
    reason = "; ".join(text.format(", ".join(titles)) for titles, text in reasons if titles)
    return Effect("reloads", reason or "will take effect the next time a program reads the data", source=source)


def _map_config_references(workload: Mapping[str, Any]) -> dict[str, bool]:
    """Map the title of each ConfigMap and Secret that a workload uses to True if running pods see its updates."""
    spec = get_pod_spec(workload)
    containers = [*list_maps(spec, "containers"), *list_maps(spec, "initContainers")]
    mounts = [mount for container in containers for mount in list_maps(container, "volumeMounts")]
    variables = [[container.get("env"), container.get("envFrom")] for container in containers]
    sees_updates = {
        f"{kind}/{name}": False
        for kind in CONFIG_REFERENCE_FIELDS
        for name in find_referenced_config_names(variables, kind)
    }
    volumes = {str(volume.get("name")): volume for volume in list_maps(spec, "volumes")}
    for mount, kind in product(mounts, CONFIG_REFERENCE_FIELDS):
        for name in find_referenced_config_names(volumes.get(str(mount.get("name"))), kind):
            title = f"{kind}/{name}"
            sees_updates[title] = sees_updates.get(title, False) or not mount.get("subPath")
    return sees_updates


def find_referenced_config_names(node: Any, kind: str) -> set[str]:
    """Return the names of all ConfigMaps or all Secrets, depending on `kind`, referenced under `node`."""
    return {
        str(reference.get("name") or reference.get("secretName"))
        for path, reference in tree.walk_tree(node)
        if path and path[-1] in CONFIG_REFERENCE_FIELDS[kind] and isinstance(reference, Mapping)
    }
