"""Explain why pods will stay Pending, and what to do about it."""

import json
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from chartgen.findings import Finding, format_path
from chartgen.findings.hints import Hint, set_to, suggest_command
from chartgen.kubernetes.resources import format_amount
from chartgen.preflight.cluster.live_objects import format_names
from chartgen.preflight.cluster.snapshot import Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods.node_matching import MISMATCHES, Obstacle
from chartgen.preflight.pods.rollouts import Rollout
from chartgen.preflight.pods.scheduling import Placement
from chartgen.values import tree

_FIELDS = {"selector": ("nodeSelector",), "affinity": ("affinity", "nodeAffinity"), "taint": ("tolerations",)}
_REQUESTS = ("containers", 0, "resources")
# the values that make a workload use host ports
_HOST_PORT_KEYS = {
    "server": ("server.exposeGossipAndRPCPorts",),
    "client": ("client.enabled",),
    "meshGateway": ("meshGateway.hostPort", "meshGateway.hostNetwork"),
}


@dataclass(frozen=True)
class NodeReporter:
    """Builds the findings about nodes."""

    installation: Installation
    cluster: Snapshot
    # what may add nodes, or ""
    autoscaler: str

    def report(self, location: Location, code: str, message: str, hint: str) -> Finding:
        """Return a finding that more nodes resolve, which is only a warning if an autoscaler may add them."""
        if self.autoscaler:
            message += f"; {self.autoscaler} may add suitable nodes"
        return location.report(code, message, is_certain=not self.autoscaler, hint=hint)

    def report_no_eligible_node(self, group: Sequence[Rollout], obstacles: Sequence[Obstacle]) -> Finding:
        """Report workloads that every node excludes, for the given reasons."""
        reasons = _count_obstacles(obstacles) or "the cluster has no nodes"
        message = f"no node accepts the pods of {format_names(map(str, group))}: {reasons}"
        fields = [_FIELDS[obstacle.kind] for obstacle in dict.fromkeys(obstacles) if obstacle.kind in _FIELDS]
        location = group[0].locate(self.installation, *fields)
        hint = self._suggest_more_nodes(group, obstacles, max(1, *(rollout.workload.nodes for rollout in group)))
        if all(rollout.is_daemon_set for rollout in group):
            # Helm does not wait for a DaemonSet without pods
            return location.report("no-eligible-node", message, is_certain=False, hint=hint)
        return self.report(location, "no-eligible-node", message, hint)

    def report_pending_pods(self, rollout: Rollout, placement: Placement) -> Finding:
        """Report a workload with more pods than the nodes can take."""
        missing = rollout.unscheduled_pods - int(placement.count_pods())
        total = rollout.workload.pods or 0
        count = "the pod" if total == 1 else f"{missing} of the {total} pods"
        message = f"{count} of {rollout} will stay Pending"
        obstacles = [*placement.obstacles.values()]
        if placement.count_pods(ignored=("port", "resources")) < rollout.unscheduled_pods:
            rule = self._describe_spreading(rollout, placement)
            reasons = filter(None, (rule, _count_obstacles(obstacles)))
            hint = self._suggest_more_nodes([rollout], obstacles, missing)
            if fewer := self._suggest_fewer_replicas(rollout, total - missing):
                hint = Hint(f"{hint}, or {fewer}", (*hint.alternatives, *fewer.alternatives), hint.command)
            return self.report(
                self._locate_replicas(rollout), "too-few-nodes", f"{message}: {'; '.join(reasons)}", hint
            )
        if placement.count_pods(ignored=("resources",)) < rollout.unscheduled_pods:
            message += f": {_count_obstacles(obstacles)}"
            hint_text = f"{_suggest_free_ports(obstacles)}, or add {_format_nodes(missing)}"
            return self.report(self._locate_ports(rollout), "host-port-in-use", message, hint_text)
        return self._report_shortage(rollout, placement, message, f"add {_format_nodes(missing)} with enough room")

    def report_pending_daemons(self, rollout: Rollout, placement: Placement) -> Finding:
        """Report a DaemonSet whose pods cannot run on some of its nodes."""
        blocked = {node: obstacle for node, obstacle in placement.obstacles.items() if obstacle.kind not in MISMATCHES}
        message = f"the pods of {rollout} will stay Pending on {format_names(sorted(blocked))}"
        kinds = {obstacle.kind for obstacle in blocked.values()}
        if kinds == {"resources"}:
            return self._report_shortage(rollout, placement, message, "move other pods off these nodes")
        message += f": {_count_obstacles(blocked.values())}"
        exclude = "exclude these nodes with a nodeSelector"
        if "port" in kinds:
            hint = f"{_suggest_free_ports(blocked.values())}, or {exclude}"
            return self._locate_ports(rollout).report("host-port-in-use", message, hint=hint)
        return rollout.locate(self.installation, ("affinity",)).report("no-eligible-node", message, hint=exclude)

    def report_stuck_rollout(self, rollout: Rollout, placement: Placement) -> Finding:
        """Report a Deployment that has no room for the extra pod of its rolling update."""
        reasons = _count_obstacles(placement.obstacles.values()) or "the spread constraints exclude all nodes"
        message = f"the rolling update of {rollout} will not start, because its extra pod fits on no node: {reasons}"
        patch = json.dumps({"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}}}, separators=(",", ":"))
        workload = rollout.workload
        command = f"{self.cluster.kubectl} patch deployment {workload.name} --namespace {workload.namespace}"
        hint = suggest_command(f"{command} --patch '{patch}'", "add a node, or let the update stop one old pod first: ")
        return self.report(self._locate_replicas(rollout), "rollout-cannot-surge", message, hint)

    def _report_shortage(self, rollout: Rollout, placement: Placement, message: str, action: str) -> Finding:
        requests = placement.pod.requests
        # the most that is left on the nodes that lack each resource
        left: Counter[str] = Counter()
        for node, obstacle in placement.obstacles.items():
            if obstacle.kind == "resources":
                left[obstacle.subject] = max(left[obstacle.subject], placement.free[node][obstacle.subject])
        names = sorted((left or requests).keys() - {"pods"})
        details = [
            f"each pod requests {name}: {format_amount(name, requests[name])}"
            + (f", but these nodes have at most {format_amount(name, left[name])} left" if left else "")
            for name in names
        ]
        reasons = "; ".join(filter(None, (_count_obstacles(placement.obstacles.values()), *details)))
        location = rollout.locate(self.installation, *((*_REQUESTS, "requests", name) for name in names), _REQUESTS)
        hint = f"{action}, or lower the requests" if details else action
        return self.report(location, "insufficient-node-resources", f"{message}: {reasons}", hint)

    def _describe_spreading(self, rollout: Rollout, placement: Placement) -> str:
        """Describe the rule that limits the number of pods per node or zone."""
        if placement.count_pods_per_domain() >= rollout.unscheduled_pods:
            return "the topology spread constraints cannot be met" if placement.spread else ""
        keys = [term["topologyKey"] for term in placement.own_anti_affinity]
        if not keys and not placement.pod.ports:
            return ""
        unit = next((f"value of {key}" for key in keys if key != "kubernetes.io/hostname"), "node")
        cause = "anti-affinity allows" if keys else "host ports allow"
        return f"their {cause} one pod per {unit}, and the cluster has {_format_nodes(len(placement.nodes))}"

    def _suggest_more_nodes(self, group: Sequence[Rollout], obstacles: Iterable[Obstacle], missing: int) -> Hint:
        """Suggest adding nodes, or making use of the nodes that one obstacle excludes."""
        is_spread = group[0].spec.get("topologySpreadConstraints") and group[0].unscheduled_pods > 1
        add = f"add {_format_nodes(missing)} that the pods can use{' in the emptiest zones' if is_spread else ''}"
        counts = Counter(obstacle for obstacle in obstacles if obstacle.kind not in ("port", "resources"))
        sufficient = (reason for reason, count in counts.most_common() if count >= missing)
        obstacle = min(sufficient, key=_rank_remedy, default=None)
        if obstacle is None:
            return Hint(add)
        if obstacle.kind == "taint" and all(rollout.key for rollout in group):
            tolerate = self._suggest_toleration(group, obstacle.subject)
            return tolerate.with_text(f"{add}, or {tolerate}")
        if obstacle.kind == "state":
            return Hint(f"{add}, or {'uncordon' if obstacle.text == 'cordoned' else 'repair'} the existing nodes")
        if obstacle.kind == "selector":
            return Hint(f"label {_format_nodes(missing)} with {obstacle.subject}, or change the nodeSelector")
        if obstacle.kind == "topology" and obstacle.subject:
            return Hint(f"label the nodes with {obstacle.subject}, or change the topologyKey")
        return Hint(f"{add}, or change the {'tolerations' if obstacle.kind == 'taint' else 'affinity'}")

    def _suggest_toleration(self, group: Sequence[Rollout], taint: str) -> Hint:
        pair, _, effect = taint.rpartition(":")
        toleration: dict[str, Any] = {"key": pair.partition("=")[0], "operator": "Exists", "effect": effect}
        path = ("pods", group[0].key if len({rollout.key for rollout in group}) == 1 else "defaults", "tolerations")
        return set_to(path, [*(tree.get_value(self.installation.merged.user, path) or ()), toleration])

    def _suggest_fewer_replicas(self, rollout: Rollout, room: int) -> Hint | None:
        """Suggest as many replicas as fit, unless that would remove running pods or prevent a leader election."""
        section = self.installation.get_value(rollout.key) or {}
        if rollout.key == "server":
            room -= 1 - room % 2
        is_scalable = section.get("replicas") == rollout.workload.pods and (section.get("bootstrapExpect") or 0) <= room
        return (
            set_to((rollout.key, "replicas"), room) if is_scalable and room >= max(1, len(rollout.live_pods)) else None
        )

    def _locate_replicas(self, rollout: Rollout) -> Location:
        location = self.installation.locate_field(rollout.workload.data, ("spec", "replicas"))
        is_replicas = format_path(location.path).lower().endswith("replicas")
        return location if is_replicas else rollout.locate(self.installation, ("affinity",))

    def _locate_ports(self, rollout: Rollout) -> Location:
        keys = _HOST_PORT_KEYS.get(rollout.key)
        return self.installation.locate_value(*keys) if keys else rollout.locate(self.installation, ("containers",))


def _rank_remedy(obstacle: Obstacle) -> tuple[bool, bool]:
    """Sort a cordoned or broken node first, and affinity between pods last, because it is usually intended."""
    return obstacle.kind != "state", obstacle.kind == "topology" and not obstacle.subject


def _suggest_free_ports(obstacles: Iterable[Obstacle]) -> str:
    users = (obstacle.subject for obstacle in obstacles if obstacle.kind == "port")
    return f"free the port by moving or removing {format_names(sorted(users))}"


def _count_obstacles(obstacles: Iterable[Obstacle]) -> str:
    """Summarize why nodes are unusable: "2 nodes cordoned, 1 node without the label disk=ssd"."""
    counts = Counter(obstacle.text for obstacle in obstacles)
    return ", ".join(f"{_format_nodes(count)} {text}" for text, count in counts.most_common(4))


def _format_nodes(count: int) -> str:
    return f"{count} node{'' if count == 1 else 's'}"
