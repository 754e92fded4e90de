"""Check that the scheduler will find a node for every pod."""

import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from chartgen.findings import Finding
from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.kubernetes.resources import Amounts, format_amount
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster import suppliers
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods import node_findings, rollouts
from chartgen.preflight.pods.node_matching import MISMATCHES, Obstacle, find_mismatch
from chartgen.preflight.pods.rollouts import Rollout
from chartgen.preflight.pods.scheduling import (
    Placement,
    PodSummary,
    Scheduler,
    summarize_live_pod,
    summarize_planned_pod,
)


@check("Pods fit on the nodes")
def check_scheduling(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Check selectors, taints, anti-affinity, spread constraints, host ports and resource requests."""
    nodes = {node["metadata"]["name"]: node for node in cluster.list_objects("Node")}
    planned = rollouts.plan_rollouts(installation, cluster)
    scheduled = [rollout for rollout in planned if rollout.needs_nodes and _uses_default_scheduler(rollout)]
    reporter = node_findings.NodeReporter(installation, cluster, suppliers.find_node_autoscaler(cluster))
    # workloads that all nodes exclude for the same reasons share a finding
    excluded: dict[tuple[Obstacle, ...], list[Rollout]] = defaultdict(list)
    for rollout in [*scheduled]:
        mismatches = [find_mismatch(rollout.spec, node) for node in nodes.values()]
        if all(mismatches):
            excluded[tuple(filter(None, mismatches))].append(rollout)
            scheduled.remove(rollout)
    for obstacles, group in excluded.items():
        yield reporter.report_no_eligible_node(group, obstacles)

    staying = _list_staying_pods(installation, cluster, planned)
    namespaces = cluster.list_objects("Namespace") if cluster.can_read(Query("Namespace")) else ()
    scheduler = Scheduler(
        nodes,
        staying,
        [*map(summarize_planned_pod, planned)],
        {data["metadata"]["name"]: get_map(data["metadata"], "labels") for data in namespaces},
    )
    yield from _check_placements(reporter, scheduler, scheduled)
    # without the running pods, the result so far is incomplete
    cluster.list_objects("Pod")


def _uses_default_scheduler(rollout: Rollout) -> bool:
    return rollout.spec.get("schedulerName") in (None, "default-scheduler") and not rollout.spec.get("nodeName")


def _list_staying_pods(installation: Installation, cluster: Snapshot, planned: Sequence[Rollout]) -> list[PodSummary]:
    """Return the pods that will certainly keep their nodes."""
    departing = {_get_pod_identity(pod) for pod in rollouts.list_departing_pods(installation, cluster, planned)}
    pods = cluster.list_objects("Pod") if cluster.can_read(Query("Pod")) else ()
    return [summarize_live_pod(pod) for pod in pods if _stays_on_node(pod) and _get_pod_identity(pod) not in departing]


def _get_pod_identity(pod: KubernetesObject) -> tuple[str, str]:
    return pod["metadata"]["namespace"], pod["metadata"]["name"]


def _stays_on_node(pod: KubernetesObject) -> bool:
    """Return whether a pod is on a node and is not expected to leave it."""
    is_job = any(owner.get("kind") == "Job" for _, owner in iter_list_items(pod, "metadata", "ownerReferences"))
    is_leaving = is_job or "deletionTimestamp" in pod["metadata"] or not rollouts.is_active(pod)
    return bool(get_map(pod, "spec").get("nodeName")) and not is_leaving


def _check_placements(
    reporter: node_findings.NodeReporter, scheduler: Scheduler, scheduled: Sequence[Rollout]
) -> Iterator[Finding]:
    """Place the DaemonSets, then each other workload on its own, then all of them together."""
    without_daemons = scheduler
    for rollout in (rollout for rollout in scheduled if rollout.is_daemon_set):
        placement = Placement(scheduler, rollout)
        if any(obstacle.kind not in MISMATCHES for obstacle in placement.obstacles.values()):
            yield reporter.report_pending_daemons(rollout, placement)
        usable = (node for node in scheduler.nodes if node not in placement.obstacles)
        scheduler = scheduler.add_pods(placement.pod._replace(node=node, priority=math.inf) for node in usable)
    fitting = {}
    for rollout in (rollout for rollout in scheduled if not rollout.is_daemon_set):
        # a Job may finish before the DaemonSets start
        is_concurrent = rollout.workload.is_long_running or rollout.runs_last
        placement = Placement(scheduler if is_concurrent else without_daemons, rollout)
        if placement.count_pods() < rollout.unscheduled_pods:
            yield reporter.report_pending_pods(rollout, placement)
            continue
        if is_concurrent:
            fitting[rollout] = placement
        if rollout.needs_surge and all(map(_stays_on_node, rollout.live_pods)):
            during = Placement(scheduler.add_pods(map(summarize_live_pod, rollout.live_pods)), rollout)
            if not during.count_pods():
                yield reporter.report_stuck_rollout(rollout, during)
    yield from _check_total_requests(reporter, fitting)


def _check_total_requests(
    reporter: node_findings.NodeReporter, placements: dict[Rollout, Placement]
) -> Iterator[Finding]:
    """Report if workloads that fit one by one do not fit together."""
    free: dict[str, Amounts] = defaultdict(Counter)
    for placement in placements.values():
        for node in placement.free.keys() - placement.obstacles.keys():
            free[node] |= placement.free[node]
    if not free:
        return
    needed: Amounts = Counter()
    # hooks run one at a time
    largest_hook: Amounts = Counter()
    for rollout, placement in placements.items():
        if rollout.runs_last:
            largest_hook |= placement.pod.requests
        else:
            needed.update({name: amount * rollout.unscheduled_pods for name, amount in placement.pod.requests.items()})
    needed += largest_hook
    available: Amounts = sum(free.values(), Counter())
    hint = "add nodes, or lower the replicas or resource requests"
    if short := [name for name in needed if needed[name] > available[name]]:
        amounts = (
            f"{name} {format_amount(name, needed[name])} (free: {format_amount(name, available[name])})"
            for name in short
        )
        message = f"together, the pods request more than their nodes have left: {', '.join(amounts)}"
        yield reporter.report(Location(), "insufficient-node-resources", message, hint)
    elif left_over := _pack_pods(placements, free):
        message = (
            f"{left_over} may stay Pending: the other pods of the release will probably take the room on its nodes"
        )
        yield Location().report("insufficient-node-resources", message, is_certain=False, hint=hint)


def _pack_pods(placements: dict[Rollout, Placement], free: dict[str, Amounts]) -> Rollout | None:
    """Place each pod on the emptiest node, as the scheduler prefers. Return the first workload that does not fit."""
    for rollout, placement in sorted(placements.items(), key=lambda item: item[0].runs_last):
        requests = placement.pod.requests
        candidates = [node for node in free if node not in placement.obstacles]
        for _ in range(rollout.unscheduled_pods):
            candidates = [node for node in candidates if requests <= free[node]]
            if not candidates:
                return rollout
            node = max(candidates, key=lambda node: min(free[node][name] / size for name, size in requests.items()))
            if not rollout.runs_last:
                free[node].subtract(requests)
            if rollout.workload.nodes > 1:
                candidates.remove(node)
    return None
