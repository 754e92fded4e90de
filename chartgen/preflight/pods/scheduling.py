"""Count how many pods of a workload the scheduler can place at most.

The count is an upper bound: whatever is uncertain is decided in the pods' favor. If the count is too low, pods will
certainly stay Pending.
"""

import math
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.kubernetes.resources import UNIT, Amounts, parse_amounts, sum_pod_amounts
from chartgen.kubernetes.selectors import is_selected_by
from chartgen.preflight.cluster.snapshot import KubernetesObject
from chartgen.preflight.pods import node_matching
from chartgen.preflight.pods.node_matching import REQUIRED, Obstacle
from chartgen.preflight.pods.rollouts import Rollout

_ANY_ADDRESS = "0.0.0.0"


class PodSummary(NamedTuple):
    """What the scheduler considers of a live or planned pod."""

    # how messages refer to the pod
    name: str
    namespace: str
    labels: Mapping[str, Any]
    node: str
    priority: float
    requests: Amounts
    # the number, protocol and address of each host port
    ports: tuple[tuple[int, str, str], ...]
    anti_affinity: Sequence[Mapping[str, Any]]


def summarize_live_pod(data: KubernetesObject) -> PodSummary:
    """Summarize a pod of the cluster."""
    metadata = data["metadata"]
    name = f"pod {metadata['namespace']}/{metadata['name']}"
    return _summarize_pod(name, metadata["namespace"], get_map(metadata, "labels"), data["spec"])


def summarize_planned_pod(rollout: Rollout) -> PodSummary:
    """Summarize a pod that the installation will create."""
    return _summarize_pod(str(rollout), rollout.workload.namespace, rollout.workload.labels, rollout.spec)


def _summarize_pod(name: str, namespace: str, labels: Mapping[str, Any], spec: Mapping[str, Any]) -> PodSummary:
    sidecars = [container for container in spec.get("initContainers", ()) if container.get("restartPolicy") == "Always"]
    field = "containerPort" if spec.get("hostNetwork") else "hostPort"
    ports = tuple(
        (port[field], port.get("protocol") or "TCP", port.get("hostIP") or _ANY_ADDRESS)
        for container in (*sidecars, *spec.get("containers", ()))
        for port in container.get("ports") or ()
        if port.get(field)
    )
    requests = sum_pod_amounts(spec, "requests")
    requests["pods"] = UNIT
    terms = _list_affinity_terms(spec, "podAntiAffinity")
    return PodSummary(
        name, namespace, labels, spec.get("nodeName", ""), spec.get("priority", 0), requests, ports, terms
    )


def _list_affinity_terms(spec: Mapping[str, Any], kind: str) -> list[Mapping[str, Any]]:
    """Return the required terms of a pod affinity or anti-affinity, except those that depend on generated labels."""
    terms = (term for _, term in iter_list_items(spec, "affinity", kind, REQUIRED))
    return [term for term in terms if not term.get("matchLabelKeys") and not term.get("mismatchLabelKeys")]


@dataclass(frozen=True)
class Scheduler:
    """The nodes of a cluster and the pods on them."""

    nodes: Mapping[str, KubernetesObject]
    # the pods that stay on their nodes
    placed: Sequence[PodSummary]
    # one pod for each workload of the chart
    planned: Sequence[PodSummary]
    # the labels of each namespace
    namespaces: Mapping[str, Mapping[str, Any]]

    def add_pods(self, pods: Iterable[PodSummary]) -> "Scheduler":
        """Return the scheduler with more pods on its nodes."""
        return replace(self, placed=[*self.placed, *pods])

    def get_label(self, node: str, key: str) -> str | None:
        """Return a label of a node, or None."""
        return get_map(get_map(self.nodes.get(node), "metadata"), "labels").get(key)

    def is_selected(self, pod: PodSummary, term: Mapping[str, Any], owner: PodSummary) -> bool:
        """Return whether an affinity term of `owner` selects `pod`."""
        names, selector = term.get("namespaces") or (), term.get("namespaceSelector")
        if not names and selector is None:
            names = (owner.namespace,)
        if pod.namespace not in names and not is_selected_by(self.namespaces.get(pod.namespace, {}), selector):
            return False
        return is_selected_by(pod.labels, term.get("labelSelector"))


class Placement:
    """Where the pods of one workload can run."""

    def __init__(self, scheduler: Scheduler, rollout: Rollout) -> None:
        self._scheduler, self._spec = scheduler, rollout.spec
        self.pod = summarize_planned_pod(rollout)
        # the scheduler evicts pods of lower priority to make room
        lowest = -math.inf if rollout.spec.get("preemptionPolicy") == "Never" else self.pod.priority
        self._neighbors = [pod for pod in scheduler.placed if pod.priority >= lowest]
        self.nodes = scheduler.nodes
        # the anti-affinity terms that keep the workload's pods apart
        self.own_anti_affinity = [
            term for term in self.pod.anti_affinity if scheduler.is_selected(self.pod, term, self.pod)
        ]
        self.spread = [
            constraint
            for constraint in rollout.spec.get("topologySpreadConstraints", ())
            if constraint.get("whenUnsatisfiable") == "DoNotSchedule"
        ]
        # why each node is unusable; a node that is not listed has room for a pod
        self.obstacles: dict[str, Obstacle] = {}
        # what is left on each node that reports its resources
        self.free = self._count_free_resources()
        mismatches = ((name, node_matching.find_mismatch(rollout.spec, node)) for name, node in scheduler.nodes.items())
        for obstacles in (mismatches, self._find_topology_obstacles(), self._find_used_ports(), self._find_shortages()):
            for name, obstacle in obstacles:
                if obstacle and name in scheduler.nodes:
                    self.obstacles.setdefault(name, obstacle)

    def count_pods(self, ignored: Collection[str] = ()) -> float:
        """Return how many pods can be placed at most if the obstacles of the `ignored` kinds did not exist."""
        room = {name: self._count_room(name, ignored) for name in self._scheduler.nodes}
        by_spread = (self._apply_spread_constraint(room, constraint) for constraint in self.spread)
        return min((self._limit_per_domain(room), *by_spread))

    def count_pods_per_domain(self) -> float:
        """Return how many pods the anti-affinity and the pods' own host ports allow on the matching nodes."""
        return self._limit_per_domain({name: self._count_room(name, ("port", "resources")) for name in self.nodes})

    def _limit_per_domain(self, room: Mapping[str, float]) -> float:
        by_term = (self._apply_anti_affinity(room, term["topologyKey"]) for term in self.own_anti_affinity)
        return min((sum(room.values()), *by_term))

    def _count_room(self, node: str, ignored: Collection[str]) -> float:
        if node in self.obstacles and self.obstacles[node].kind not in ignored:
            return 0
        limits = [1 if self.pod.ports else math.inf]
        if "resources" not in ignored and node in self.free:
            limits += [max(0, self.free[node][name] // amount) for name, amount in self.pod.requests.items()]
        return min(limits)

    def _group_by_domain(self, room: Mapping[str, float], key: str) -> dict[str | None, float]:
        domains: dict[str | None, float] = defaultdict(int)
        for node, count in room.items():
            domains[self._scheduler.get_label(node, key)] += count
        return domains

    def _apply_anti_affinity(self, room: Mapping[str, float], key: str) -> float:
        """Return the room if each domain takes one pod. Nodes without the label are not restricted."""
        domains = self._group_by_domain(room, key)
        return sum(count if domain is None else min(count, 1) for domain, count in domains.items())

    def _apply_spread_constraint(self, room: Mapping[str, float], constraint: Mapping[str, Any]) -> float:
        """Return the room if no domain may have `maxSkew` pods more than the emptiest domain."""
        term, key = {"labelSelector": constraint.get("labelSelector")}, constraint["topologyKey"]
        scheduler = self._scheduler
        planned = [pod.name for pod in scheduler.planned if scheduler.is_selected(pod, term, self.pod)]
        live = [pod for pod in scheduler.placed if scheduler.is_selected(pod, term, self.pod)]
        # other workloads can fill the emptiest domain, and an empty selector counts no pods
        if planned != [self.pod.name] or not term["labelSelector"] or (live and constraint.get("matchLabelKeys")):
            return math.inf
        counted = {name: count for name, count in room.items() if self._is_counted(name, constraint)}
        domains = self._group_by_domain(counted, key)
        present = Counter(scheduler.get_label(pod.node, key) for pod in live if pod.node in counted)
        fewest = min((present[domain] + count for domain, count in domains.items()), default=0)
        most = constraint.get("maxSkew", 1) + (fewest if len(domains) >= constraint.get("minDomains", 1) else 0)
        return float(sum(min(count, max(0, most - present[domain])) for domain, count in domains.items()))

    def _is_counted(self, name: str, constraint: Mapping[str, Any]) -> bool:
        """Return whether a node counts for a spread constraint. By default, even a tainted node does."""
        node = self._scheduler.nodes[name]
        if any(self._scheduler.get_label(name, other["topologyKey"]) is None for other in self.spread):
            return False
        if constraint.get("nodeAffinityPolicy") != "Ignore" and node_matching.find_label_mismatch(self._spec, node):
            return False
        honors_taints = constraint.get("nodeTaintsPolicy") == "Honor"
        return not (honors_taints and node_matching.find_untolerated_taint(self._spec.get("tolerations", []), node))

    def _count_free_resources(self) -> dict[str, Amounts]:
        allocatable = {name: get_map(node.get("status"), "allocatable") for name, node in self._scheduler.nodes.items()}
        free = {name: parse_amounts(quantities) for name, quantities in allocatable.items() if quantities}
        for pod in self._neighbors:
            if pod.node in free:
                free[pod.node].subtract(pod.requests)
        return free

    def _find_shortages(self) -> Iterator[tuple[str, Obstacle]]:
        for node, free in self.free.items():
            for name, amount in self.pod.requests.items():
                if amount > free[name]:
                    text = "at the pod limit" if name == "pods" else f"with too little unrequested {name}"
                    yield node, Obstacle("resources", text, name)

    def _find_used_ports(self) -> Iterator[tuple[str, Obstacle]]:
        for port, protocol, address in self.pod.ports:
            for pod in self._neighbors:
                for used in pod.ports:
                    if used[:2] == (port, protocol) and (address == used[2] or _ANY_ADDRESS in (address, used[2])):
                        yield pod.node, Obstacle("port", f"with host port {port} in use", pod.name)

    def _find_topology_obstacles(self) -> Iterator[tuple[str, Obstacle]]:
        """Yield the nodes that spread constraints, pod affinity and either side's anti-affinity exclude."""
        scheduler, own = self._scheduler, self.pod
        affinity = _list_affinity_terms(self._spec, "podAffinity")
        for key in (term["topologyKey"] for term in (*self.spread, *affinity)):
            obstacle = Obstacle("topology", f"without the topology label {key}", key)
            yield from ((node, obstacle) for node in scheduler.nodes if scheduler.get_label(node, key) is None)
        for term in affinity:
            if not any(scheduler.is_selected(pod, term, own) for pod in scheduler.planned):
                partners = (pod for pod in scheduler.placed if scheduler.is_selected(pod, term, own))
                near = self._list_nodes_near(partners, term["topologyKey"])
                obstacle = Obstacle("topology", "excluded by the pod affinity")
                yield from ((node, obstacle) for node in scheduler.nodes if node not in near)
        rivals = defaultdict(list)
        for pod in self._neighbors:
            for owner, other in ((own, pod), (pod, own)):
                for term in owner.anti_affinity:
                    if scheduler.is_selected(other, term, owner):
                        rivals[term["topologyKey"]].append(pod)
        for key, pods in rivals.items():
            obstacle = Obstacle("topology", "excluded by anti-affinity with a running pod")
            yield from ((node, obstacle) for node in self._list_nodes_near(pods, key))

    def _list_nodes_near(self, pods: Iterable[PodSummary], key: str) -> set[str]:
        """Return the nodes in the same topology domain as any of the pods."""
        domains = {self._scheduler.get_label(pod.node, key) for pod in pods} - {None}
        return {node for node in self._scheduler.nodes if self._scheduler.get_label(node, key) in domains}
