"""Kubernetes confirms what preflight predicts about nodes, ports and admission, and each hint works."""

import re
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from chartgen.values.merging import merge_layers
from tests.cluster.api import MERGE
from tests.cluster.infrastructure import NODES, make_node, make_nodes
from tests.cluster.trial import WITHOUT_INJECTOR, Object, Trial, start_trial
from tests.support.cluster import Cluster
from tests.support.preflight_objects import OTHERS, make_limit_range, make_namespace, make_pod, make_quota, make_service

ZONE = "topology.kubernetes.io/zone"
THREE = {"server": {"replicas": 3}}
CLIENTS = {"client": {"enabled": True}}
SYNC = {"syncCatalog": {"enabled": True}}
# the servers stay: a restarting server frees room for a moment, and the extra pod may take it
RESTART = {"pods": {"syncCatalog": {"annotations": {"restart": "now"}}}}
SPREAD = {"maxSkew": 1, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule"}
SPREAD_SERVERS = {"topologySpreadConstraints": [{**SPREAD, "labelSelector": {"matchLabels": {"component": "server"}}}]}


def make_anti_affinity(labels: Object, **term: Any) -> Object:
    term = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": labels}, **term}
    return {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def add_node(**options: Any) -> Callable[[Trial], object]:
    return lambda trial: trial.api.apply(make_node("added", **options))


def patch_node(patch: Object) -> Callable[[Trial], object]:
    return lambda trial: trial.api.request(f"{NODES}/node-0", "PATCH", patch, MERGE)


def delete_other_pods(trial: Trial) -> None:
    trial.api.request(f"/api/v1/namespaces/{OTHERS}/pods?gracePeriodSeconds=0", "DELETE")


class Case(NamedTuple):
    values: Object
    objects: Sequence[Object]
    code: str
    # patterns for the hint, and for what Kubernetes says
    hint: str
    failure: str
    # carries out a hint that has neither a command nor values
    fix: Callable[[Trial], object] | None = None


CASES = {
    "one node": Case(THREE, make_nodes(1), "too-few-nodes", "server.replicas: 1", "anti-affinity"),
    "cordoned node": Case(
        THREE, [make_node("node-0", is_cordoned=True), *make_nodes(2, "ready")],
        "too-few-nodes", "uncordon", "unschedulable", patch_node({"spec": {"unschedulable": False, "taints": None}}),
    ),
    "taint blocks the hook": Case(
        {"global": {"tls": {"enabled": True}}, "server": {"tolerations": "- {key: team, operator: Exists}"}},
        make_nodes(1, taints=["team=db:NoSchedule"]),
        "no-eligible-node", "pods.tlsInit.tolerations", "tls-init.*untolerated taint",
    ),
    "node selector": Case(
        {"server": {"nodeSelector": "disk: ssd"}}, make_nodes(2),
        "no-eligible-node", "label 1 node with disk=ssd", "affinity/selector",
        patch_node({"metadata": {"labels": {"disk": "ssd"}}}),
    ),
    "tainted zone": Case(
        {**THREE, "pods": {"server": SPREAD_SERVERS}},
        [*make_nodes(2, "a", labels={ZONE: "a"}), make_node("b", labels={ZONE: "b"}),
         make_node("c", labels={ZONE: "c"}, taints=["gpu:NoSchedule"])],
        "too-few-nodes", "add 1 node .* in the emptiest zone", "topology spread", add_node(labels={ZONE: "c"}),
    ),
    "another pod's anti-affinity": Case(
        {}, [*make_nodes(1), make_pod("node-0", affinity=make_anti_affinity({"app": "consul"}, namespaceSelector={}))],
        "too-few-nodes", "add 1 node", "existing pods anti-affinity", add_node(),
    ),
    "init container is too large": Case(
        {"pods": {"server": {"initContainerResources": {"requests": {"cpu": "600m"}}}}},
        [*make_nodes(1, cpu="1"), make_pod("node-0", requests={"cpu": "500m"})],
        "insufficient-node-resources", "add 1 node", "Insufficient cpu", add_node(cpu="600m"),
    ),
    "pods fit only one by one": Case(
        SYNC, make_nodes(1, memory="240Mi"),
        "insufficient-node-resources", "add nodes", "Insufficient memory", add_node(memory="240Mi"),
    ),
    "host port": Case(
        CLIENTS, [*make_nodes(2), make_pod("node-1", port=8500)],
        "host-port-in-use", "removing pod others/app-8500-node-1", "free ports", delete_other_pods,
    ),
    "node port": Case(
        {"ui": {"service": {"type": "NodePort", "nodePort": {"http": 30000}}}}, [make_service("web", node_port=30000)],
        "service-address-unavailable", "ui.service.nodePort.http: 30001", "already allocated",
    ),
    "cluster IP": Case(
        {"dns": {"enabled": True, "clusterIP": "192.168.0.53"}}, [],
        "service-address-unavailable", "dns.clusterIP: 10.0.0.2", "failed to allocate IP",
    ),
    "Pod Security": Case(
        CLIENTS, [make_namespace("consul", "baseline")],
        "pod-security-rejects-pods", "enforce=privileged", "violates PodSecurity",
    ),
    "quota needs resources": Case(
        {}, [make_quota({"requests.cpu": "2", "limits.memory": "2Gi"})],
        "quota-requires-resources", "initContainerResources", "must specify .*locality-init",
    ),
    "quota lacks room for a hook": Case(
        {"global": {"tls": {"enabled": True}, "acls": {"manageSystemACLs": True}}}, [make_quota({"pods": "1"})],
        "quota-exceeded", "patch resourcequota", "exceeded quota",
    ),
    "storage quota": Case(
        THREE, [make_quota({"standard.storageclass.storage.k8s.io/requests.storage": "25Gi"})],
        "quota-exceeded", "30Gi", "exceeded quota",
    ),
    "LimitRange minimum and ratio": Case(
        {"server": {"resources": {"limits": {"cpu": "2"}}}},
        [make_limit_range(min={"memory": "256Mi"}, maxLimitRequestRatio={"cpu": "4"})],
        "limit-range-violated", "pods.server.resources", "minimum memory usage per Container",
    ),
    "default limit below a request": Case(
        {"pods": {"server": {"initContainerResources": {"requests": {"cpu": "80m"}}}}},
        [make_limit_range(default={"cpu": "50m"})],
        "limit-range-violated", "initContainerResources", "must be less than or equal to cpu limit",
    ),
    "PVC maximum": Case(
        {}, [make_limit_range("PersistentVolumeClaim", max={"storage": "5Gi"})],
        "limit-range-violated", "server.storage: 5Gi", "maximum storage usage",
    ),
}  # fmt: skip
# the values of the running release, which the upgrade restarts
UPGRADES = {
    "no node for the extra pod": Case(
        {**SYNC, "pods": {"syncCatalog": {"affinity": make_anti_affinity({"component": "sync-catalog"})}}}, make_nodes(1),
        "rollout-cannot-surge", "patch deployment", "anti-affinity",
    ),
    "no quota for the extra pod": Case(
        SYNC, [make_quota({"pods": "2"})], "quota-exceeded", '"pods":"3"', "exceeded quota",
    ),
}  # fmt: skip


def confirm_prediction(trial: Trial, case: Case) -> Callable[[], object]:
    """Assert that preflight reports the case and that it fails as predicted. Return a function that fixes it."""
    (finding,) = trial.predict()
    assert (finding["code"], finding["severity"]) == (case.code, "error")
    assert re.search(case.hint, finding["hint"])
    assert re.search(case.failure, trial.install(case.failure))
    return lambda: case.fix(trial) if case.fix else trial.follow(finding["hint"])


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_predicted_failure_happens_and_the_hint_fixes_it(cluster: Cluster, case: Case, tmp_path: Path) -> None:
    with start_trial(cluster, tmp_path, merge_layers(WITHOUT_INJECTOR, case.values), case.objects) as trial:
        fix = confirm_prediction(trial, case)
        trial.uninstall()
        fix()
        assert trial.predict() == []
        assert trial.install() == ""


@pytest.mark.parametrize("case", UPGRADES.values(), ids=UPGRADES)
def test_predicted_upgrade_hangs_and_the_hint_fixes_it(cluster: Cluster, case: Case, tmp_path: Path) -> None:
    with start_trial(cluster, tmp_path, merge_layers(WITHOUT_INJECTOR, case.values), case.objects) as trial:
        assert trial.install() == ""
        # the release's own pods are no obstacle
        assert trial.predict() == []
        trial.set_values(RESTART)
        fix = confirm_prediction(trial, case)
        cluster.helm.rollback("consul", 1, trial.namespace)
        fix()
        assert trial.predict() == []
        assert trial.install() == ""
