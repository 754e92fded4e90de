"""Work out which pods an install or upgrade will create, and which running pods they replace."""

import json
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from chartgen.chart.requirements.workloads import Workload, describe_workload
from chartgen.findings import KeyPath
from chartgen.findings.hints import Hint, combine_hints, set_to
from chartgen.impact.accessors import index_autoscalers
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.kubernetes.resources import parse_amount
from chartgen.kubernetes.selectors import is_selected_by
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods.node_matching import DAEMON_SET_TOLERATIONS, find_mismatch
from chartgen.render import pods
from chartgen.render.document import AFTER, BEFORE, WITH, drop_nulls, get_install_order
from chartgen.values import merging, tree

_CONTROLLERS = ("Deployment", "StatefulSet", "DaemonSet")
# what hints suggest for a pod that states nothing
_SUGGESTED_AMOUNTS = {"cpu": "100m", "memory": "128Mi"}
# the priorities of the built-in classes
_SYSTEM_PRIORITIES = {"system-cluster-critical": 2_000_000_000, "system-node-critical": 2_000_001_000}


@dataclass(frozen=True, eq=False)
class Rollout:
    """What the installation does to the pods of one workload."""

    workload: Workload
    # the workload's key under `pods`, or "" for an extra manifest
    key: str
    # the PodSpec after Kubernetes has added default resources, the priority and a DaemonSet's tolerations
    spec: Mapping[str, Any]
    # `BEFORE` or `AFTER` for hooks, otherwise `WITH`
    phase: int
    # the workload's pods that exist now
    live_pods: Sequence[KubernetesObject]
    # whether the live pods stay, because the pod template does not change or is not rolled out
    keeps_pods: bool
    # whether a new pod must become ready before the first live pod stops
    needs_surge: bool

    def __str__(self) -> str:
        return f"{self.workload.kind} {self.workload.name}"

    @property
    def is_daemon_set(self) -> bool:
        return self.workload.pods is None

    @property
    def creates_pods(self) -> bool:
        """Whether the installation creates at least one pod."""
        if self.is_daemon_set:
            return not (self.keeps_pods and self.live_pods)
        return (self.workload.pods or 0) > (len(self.live_pods) if self.keeps_pods else 0)

    @property
    def needs_nodes(self) -> bool:
        """Whether the scheduler must place a pod: a new one, or one that is Pending now."""
        return self.creates_pods or self.unscheduled_pods > 0

    @property
    def unscheduled_pods(self) -> int:
        """The number of pods that will need a node, unless the workload is a DaemonSet."""
        placed = sum("nodeName" in pod["spec"] for pod in self.live_pods) if self.keeps_pods else 0
        return max(0, (self.workload.pods or 0) - placed)

    @property
    def containers(self) -> list[Mapping[str, Any]]:
        """The init containers and containers, each with `resources.requests` and `resources.limits`."""
        return [*self.spec["initContainers"], *self.spec["containers"]]

    @property
    def runs_first(self) -> bool:
        """Whether the pods finish before Helm changes any long-running workload."""
        return self.phase == BEFORE

    @property
    def runs_last(self) -> bool:
        """Whether the pods start when all long-running pods exist."""
        return self.phase == AFTER

    def count_new_pods(self, cluster: Snapshot) -> int:
        """Return how many pods the installation creates."""
        total = self.workload.pods
        if total is None:
            total = sum(find_mismatch(self.spec, node) is None for node in cluster.list_objects("Node"))
        return max(0, total - (len(self.live_pods) if self.keeps_pods else 0))

    def choose_amount(self, bound: str, resource: str) -> int:
        """Return a request or limit that is enough for each of the containers."""
        resources = [container["resources"] for container in self.containers]
        stated = [
            amounts[field][resource]
            for amounts in resources
            for field in ("requests", bound)
            if resource in amounts[field]
        ]
        return max(map(parse_amount, stated or [_SUGGESTED_AMOUNTS.get(resource, "1Gi")]))

    def suggest_resources(
        self, installation: Installation, resources: Mapping[str, Any], *, init_only: bool = False
    ) -> Hint:
        """Return a hint to add requests and limits to all containers, or only to the init containers."""
        if not self.key:
            return Hint(f"set the resources of the containers to {json.dumps(resources)}")
        paths = [(pods.KEY, self.key, name) for name in ("initContainerResources", "resources")]
        current = {path: tree.get_value(installation.merged.user, path) or {} for path in paths}
        # `initContainerResources` takes precedence, so it must change too if the user has set it
        changed = paths[:1] if init_only else paths if current[paths[0]] else paths[1:]
        return combine_hints(*(set_to(path, merging.merge_layers(current[path], resources)) for path in changed))

    def locate(self, installation: Installation, *paths: KeyPath) -> Location:
        """Locate the first of these PodSpec fields that the user set, or else the values of the workload."""
        for path in paths:
            field = (*self.workload.template_path, "spec", *path)
            if tree.get_value(self.workload.data, field) is not None:
                location = installation.locate_field(self.workload.data, field)
                if location.spans:
                    return location
        return installation.locate_value(self.key) if self.key in installation.merged.user else Location()


def plan_rollouts(installation: Installation, cluster: Snapshot) -> list[Rollout]:
    """Return the rollout of each workload. Raise `NotReadError` if the pods of an existing release are unknown."""
    autoscalers = index_autoscalers(installation.list_objects("HorizontalPodAutoscaler"))
    running = {installation.make_query(data): data for data in installation.deployed_objects}
    rollouts = []
    for document, data in zip(installation.documents, installation.objects, strict=True):
        workload = describe_workload(data, installation.namespace, autoscalers)
        if workload is None or workload.kind == "CronJob":
            continue
        old = running.get(installation.make_query(data))
        is_unchanged = old is not None and _get_template(old) == _get_template(data)
        if is_unchanged and workload.kind not in _CONTROLLERS:
            continue
        live_pods = _list_live_pods(data, installation, cluster)
        keeps_pods = is_unchanged or _is_rollout_held(data)
        is_replaced = old is not None and not keeps_pods and len(live_pods) == workload.pods
        rollouts.append(
            Rollout(
                workload=workload,
                key="" if document.field_spans else pods.get_workload_name(document),
                spec=_admit_pod(workload, cluster),
                phase=get_install_order(data, upgrade=bool(installation.existing))[0] if workload.hooks else WITH,
                live_pods=live_pods,
                keeps_pods=keeps_pods,
                needs_surge=is_replaced and _needs_surge(workload, installation, cluster),
            )
        )
    return rollouts


def list_departing_pods(
    installation: Installation, cluster: Snapshot, rollouts: Sequence[Rollout]
) -> list[KubernetesObject]:
    """Return the live pods that the installation replaces, scales down, or deletes with their workload."""
    departing: list[KubernetesObject] = []
    for rollout in rollouts:
        kept = len(rollout.live_pods) if rollout.is_daemon_set else rollout.workload.pods
        departing += rollout.live_pods[kept if rollout.keeps_pods else 0 :]
    remaining = {installation.make_query(data) for data in installation.objects}
    for data in installation.deployed_objects:
        if installation.make_query(data) not in remaining:
            departing += _list_live_pods(data, installation, cluster)
    return departing


def is_active(pod: KubernetesObject) -> bool:
    """Return whether a pod has not finished."""
    return get_map(pod, "status").get("phase") not in ("Succeeded", "Failed")


def list_limit_ranges(cluster: Snapshot, namespace: str, limit_type: str) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield the name of each LimitRange that has limits of a type, such as `Container`, with those limits."""
    for limit_range in cluster.list_objects("LimitRange", namespace):
        for limits in get_map(limit_range, "spec").get("limits") or ():
            if limits.get("type") == limit_type:
                yield limit_range["metadata"]["name"], limits


def _get_template(data: KubernetesObject) -> Any:
    return drop_nulls(get_map(data, "spec").get("template", data.get("spec")))


def _list_live_pods(data: KubernetesObject, installation: Installation, cluster: Snapshot) -> list[KubernetesObject]:
    """Return the pods of a controller. They can exist without a Helm release, as with Argo CD."""
    namespace = installation.get_namespace(data)
    if data["kind"] not in _CONTROLLERS or not (installation.existing or cluster.can_read(Query("Pod", namespace))):
        return []
    selector = get_map(data, "spec").get("selector")
    candidates = filter(is_active, cluster.list_objects("Pod", namespace))
    return [pod for pod in candidates if is_selected_by(get_map(pod["metadata"], "labels"), selector)]


def _is_rollout_held(data: KubernetesObject) -> bool:
    """Return whether the update strategy leaves running pods alone."""
    strategy = get_map(get_map(data, "spec"), "updateStrategy")
    return strategy.get("type") == "OnDelete" or bool(get_map(strategy, "rollingUpdate").get("partition"))


def _needs_surge(workload: Workload, installation: Installation, cluster: Snapshot) -> bool:
    """Return whether a Deployment's rolling update allows no unavailable pod."""
    if workload.kind != "Deployment" or not workload.pods:
        return False
    # a strategy that the chart does not set keeps its live value
    live = cluster.get_object(workload.kind, workload.name, workload.namespace)
    strategy = get_map(get_map(workload.data, "spec"), "strategy") or get_map(get_map(live, "spec"), "strategy")
    options = get_map(strategy, "rollingUpdate")
    if strategy.get("type") == "Recreate" or options.get("maxSurge") in (0, "0%"):
        return False
    limit = str(options.get("maxUnavailable", "25%"))
    return limit == "0" or (limit.endswith("%") and math.floor(workload.pods * int(limit[:-1]) / 100) == 0)


def _admit_pod(workload: Workload, cluster: Snapshot) -> Mapping[str, Any]:
    """Return a PodSpec with what the API server adds, as far as its sources could be read."""
    spec = {**drop_nulls(dict(workload.spec)), **_resolve_priority(workload.spec, cluster)}
    is_known = cluster.can_read(Query("LimitRange", workload.namespace))
    defaults = [limits for _, limits in list_limit_ranges(cluster, workload.namespace, "Container")] if is_known else []
    for key in ("initContainers", "containers"):
        spec[key] = [_add_default_resources(container, defaults) for container in spec.get(key, ())]
    if workload.pods is None:
        spec["tolerations"] = [*spec.get("tolerations", ()), *DAEMON_SET_TOLERATIONS]
    return spec


def _add_default_resources(container: Mapping[str, Any], defaults: Sequence[Mapping[str, Any]]) -> Mapping[str, Any]:
    """Return a container whose requests default to its own limits first, and then to the LimitRanges."""
    limits = get_map(get_map(container, "resources"), "limits")
    requests = {**limits, **get_map(get_map(container, "resources"), "requests")}
    for default in defaults:
        limits = {**get_map(default, "default"), **limits}
        requests = {**get_map(default, "defaultRequest"), **requests}
    return {**container, "resources": {"requests": requests, "limits": limits}}


def _resolve_priority(spec: Mapping[str, Any], cluster: Snapshot) -> Mapping[str, Any]:
    """Return the fields that the pod's PriorityClass, or the default class, adds to a PodSpec."""
    name = spec.get("priorityClassName")
    if name in _SYSTEM_PRIORITIES:
        return {"priority": _SYSTEM_PRIORITIES[name]}
    if not cluster.can_read(Query("PriorityClass")):
        # assume the best case, so that no error is false
        return {"priority": math.inf if name else 0}
    classes = cluster.list_objects("PriorityClass")
    matching = (data for data in classes if (data["metadata"]["name"] == name if name else data.get("globalDefault")))
    found = as_map(next(matching, None))
    return {
        "priority": found.get("value", 0),
        "priorityClassName": get_map(found, "metadata").get("name", name),
        "preemptionPolicy": found.get("preemptionPolicy"),
    }
