"""The checks on nodes, in the cases that `tests/cluster/test_preflight_scheduling.py` does not install."""

import pytest

from chartgen.preflight.checks.kernel import check_kernel_versions
from chartgen.preflight.checks.nodes import check_scheduling
from tests.cluster.infrastructure import make_node, make_nodes
from tests.support.preflight import make_installation, make_object, make_release, run_check
from tests.support.preflight_objects import make_pod

THREE = "server: {replicas: 3}\nconnectInject: {enabled: false}\n"
CHANGED = THREE + "global: {logLevel: warn}\npods: {server: {labels: {new: label}}}\n"
FULL = {"cpu": "1"}
SERVER_LABELS = {"app": "consul", "chart": "consul-helm", "release": "consul", "component": "server", "hasDNS": "true"}


def summarize(outcome):
    return [(finding.code, finding.severity) for finding in outcome.findings]


def make_servers(count):
    pods = [make_pod(f"node-{number}", labels=SERVER_LABELS) for number in range(count)]
    return [{**pod, "metadata": {**pod["metadata"], "namespace": "consul"}} for pod in pods]


def test_three_servers_on_one_node_are_reported_at_the_replicas():
    (finding,) = run_check(check_scheduling, THREE, make_nodes(1)).findings
    assert finding.message == (
        "2 of the 3 pods of StatefulSet consul-consul-server will stay Pending: their anti-affinity allows one pod per "
        "node, and the cluster has 1 node"
    )
    assert finding.hint == "add 2 nodes that the pods can use, or set server.replicas: 1"
    assert (finding.path, len(finding.spans)) == (("server", "replicas"), 1)


def test_cordon_is_named_when_the_other_nodes_already_run_servers():
    nodes = make_nodes(3)
    nodes[2] = {**nodes[2], "spec": {"unschedulable": True}}
    installation = make_installation(THREE, existing=make_release(THREE))
    (finding,) = run_check(check_scheduling, installation, [*nodes, *make_servers(2)]).findings
    assert "anti-affinity with a running pod" in finding.message and "uncordon" in finding.hint


def test_hint_does_not_suggest_an_even_number_of_servers():
    (finding,) = run_check(check_scheduling, THREE, make_nodes(2)).findings
    assert finding.hint.endswith("server.replicas: 1")


@pytest.mark.parametrize("count", [0, 1])
def test_autoscaler_turns_the_error_into_a_warning(count):
    (finding,) = run_check(check_scheduling, THREE, make_nodes(count), api_versions=["karpenter.sh/v1"]).findings
    assert finding.severity == "warning"
    assert "Karpenter" in finding.message


def test_unreadable_pods_keep_the_findings_but_never_pass():
    assert run_check(check_scheduling, THREE, make_nodes(3), forbidden=["Pod"]).status == "not checked"
    assert run_check(check_scheduling, THREE, make_nodes(1), forbidden=["Pod"]).status == "failed"


@pytest.mark.parametrize(
    ("metadata", "phase", "status"),
    [
        ({}, "Running", "failed"),
        ({}, "Succeeded", "passed"),
        ({"deletionTimestamp": "2026-01-01T00:00:00Z"}, "Running", "passed"),
        ({"ownerReferences": [{"kind": "Job", "name": "backup"}]}, "Running", "passed"),
    ],
)
def test_only_lasting_pods_take_room(metadata, phase, status):
    pod = make_pod("node-0", requests=FULL)
    pod = {**pod, "metadata": {**pod["metadata"], **metadata}, "status": {"phase": phase}}
    assert run_check(check_scheduling, THREE, [*make_nodes(3, cpu="1"), pod]).status == status


@pytest.mark.parametrize(("policy", "status"), [("PreemptLowerPriority", "passed"), ("Never", "failed")])
def test_pods_of_lower_priority_make_room(policy, status):
    values = THREE + "pods: {server: {priorityClassName: high}}"
    priority = make_object("PriorityClass", "high", value=10, preemptionPolicy=policy)
    objects = [*make_nodes(3, cpu="1"), make_pod("node-0", requests=FULL), priority]
    assert run_check(check_scheduling, values, objects).status == status


@pytest.mark.parametrize(
    ("values", "is_cordoned", "status"),
    [(CHANGED, False, "passed"), (THREE, True, "passed"), (CHANGED, True, "failed")],
)
def test_upgrade_needs_nodes_only_for_the_pods_that_it_replaces(values, is_cordoned, status):
    installation = make_installation(values, existing=make_release(THREE))
    objects = [*make_nodes(3, is_cordoned=is_cordoned), *make_servers(3)]
    assert run_check(check_scheduling, installation, objects).status == status


def test_scale_up_counts_the_running_servers():
    installation = make_installation(THREE.replace("3", "5"), existing=make_release(THREE))
    (finding,) = run_check(check_scheduling, installation, [*make_nodes(4), *make_servers(3)]).findings
    assert finding.message.startswith("1 of the 5 pods")


def test_pods_of_a_deployment_without_helm_release_are_not_rivals():
    assert run_check(check_scheduling, THREE, [*make_nodes(3), *make_servers(3)]).status == "passed"


def test_daemon_set_without_nodes_is_a_warning():
    values = THREE + "client: {enabled: true, nodeSelector: 'pool: agents'}"
    assert summarize(run_check(check_scheduling, values, make_nodes(3))) == [("no-eligible-node", "warning")]


def test_workloads_with_the_same_obstacle_share_a_finding():
    (finding,) = run_check(check_scheduling, "{}", make_nodes(1, taints=["team=db:NoSchedule"])).findings
    assert "and 1 more: 1 node tainted team=db:NoSchedule" in finding.message
    assert "pods.defaults.tolerations" in finding.hint


def test_fragmented_room_is_a_warning():
    values = (
        THREE.replace("3", "1") + "syncCatalog: {enabled: true, resources: {requests: {cpu: 90m}, limits: {cpu: 90m}}}"
    )
    nodes = [make_node("large", cpu="150m"), make_node("small", cpu="80m")]
    assert summarize(run_check(check_scheduling, values, nodes)) == [("insufficient-node-resources", "error")]
    values += "\nclient: {enabled: false}\ndns: {proxy: {enabled: true}}\npods: {dnsProxy: {resources: {requests: {cpu: 10m}}}}"
    assert summarize(run_check(check_scheduling, values, nodes)) == [("insufficient-node-resources", "warning")]


@pytest.mark.parametrize(
    ("kernels", "status"),
    [
        (["5.2.0", "6.1.0-aws"], "passed"),
        (["4.19.0", "5.1.9"], "failed"),
        (["4.19.0", "6.1.0"], "warning"),
        (["4.18.0-553.el8_10.x86_64"], "warning"),
    ],
)
def test_nftables_needs_a_recent_kernel(kernels, status):
    nodes = [make_node(kernel, kernel=kernel) for kernel in kernels]
    assert run_check(check_kernel_versions, make_installation(consul="2.1"), nodes).status == status
    assert run_check(check_kernel_versions, make_installation(consul="2.0"), nodes) is None


def test_pending_pods_are_checked_although_their_template_is_unchanged() -> None:
    installation = make_installation(THREE, existing=make_release(THREE))
    metadata = installation.list_objects("StatefulSet")[0]["spec"]["template"]["metadata"]
    pods = [make_object("Pod", f"server-{n}", "consul", metadata=metadata, spec={"containers": []}) for n in range(3)]
    nodes = [
        make_object("Node", f"node-{n}", spec={"taints": [{"key": "x", "effect": "NoSchedule"}]}) for n in range(3)
    ]
    (finding,) = run_check(check_scheduling, installation, [*pods, *nodes]).findings
    assert finding.code == "no-eligible-node" and finding.hint.startswith("add 3 nodes")
