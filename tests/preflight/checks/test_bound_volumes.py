"""Servers' volumes that are being deleted, are gone, or are tied to unusable nodes."""

import pytest

from chartgen.preflight.checks.bound_volumes import check_claim_state, check_volume_nodes
from tests.support.preflight import make_object, plan_upgrade, run_check
from tests.support.storage import CLAIMS, make_claim, make_volume

RUNNING = "global: {name: consul}\nconnectInject: {enabled: false}\n"
RESTART = RUNNING + "server: {logLevel: debug}"
CLAIM = make_claim(CLAIMS[0], volumeName="disk")
TERMINATING = {**CLAIM, "metadata": {**CLAIM["metadata"], "deletionTimestamp": "2026-01-01T00:00:00Z"}}
IN_ZONE = {"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a"]}]}
PINNED = make_volume("disk", nodeAffinity={"required": {"nodeSelectorTerms": [IN_ZONE]}})


def check_upgrade(check, values, objects, running=RUNNING, **cluster):
    installation = plan_upgrade(running, values)
    (servers,) = (data for data in installation.deployed_objects if data["kind"] == "StatefulSet")
    labels = {"labels": servers["spec"]["template"]["metadata"]["labels"]}
    pod = make_object("Pod", "consul-server-0", "consul", metadata=labels, spec={"nodeName": "a", "containers": []})
    return run_check(check, installation, [pod, *objects], **cluster)


def make_node(zone, **spec):
    return make_object("Node", zone, metadata={"labels": {"zone": zone}}, spec=spec)


@pytest.mark.parametrize("claim", [TERMINATING, make_claim(CLAIMS[0], "Lost")], ids=["terminating", "lost"])
@pytest.mark.parametrize(("values", "status"), [(RESTART, "failed"), (RUNNING, "warning")])
def test_doomed_pvc_is_an_error_if_the_servers_restart(claim, values, status):
    assert check_upgrade(check_claim_state, values, [claim]).status == status
    assert check_upgrade(check_claim_state, values, [CLAIM]).status == "passed"


def test_terminating_pvc_without_a_pod_only_delays_the_install():
    (finding,) = run_check(check_claim_state, RUNNING, [TERMINATING]).findings
    assert (finding.severity, finding.hint) == ("warning", "wait for the deletion")


@pytest.mark.parametrize(
    ("values", "nodes", "reason"),
    [
        (RESTART, [make_node("a")], None),
        (RESTART, [make_node("a", unschedulable=True)], "cordoned"),
        (RUNNING, [make_node("a", unschedulable=True)], None),
        (RESTART, [], "gone"),
        (RUNNING + "server: {nodeSelector: 'zone: b'}", [make_node("a")], "without the label zone=b"),
    ],
)
def test_restarted_server_needs_a_node_near_its_volume(values, nodes, reason):
    outcome = check_upgrade(check_volume_nodes, values, [CLAIM, PINNED, make_node("b"), *nodes])
    assert [finding.message.rpartition(" are ")[2] for finding in outcome.findings] == ([reason] if reason else [])


@pytest.mark.parametrize(
    ("old", "new"),
    [("updatePartition: 3", "updatePartition: 0"), ("", "updatePartition: 1, logLevel: debug")],
    ids=["released", "partly held"],
)
def test_staged_rollout_counts_as_a_restart(old, new):
    running, values = (f"{RUNNING}server: {{replicas: 3, {options}}}" for options in (old, new))
    assert check_upgrade(check_claim_state, values, [TERMINATING], running).status == "failed"
    assert check_upgrade(check_volume_nodes, values, [CLAIM, PINNED], running).status == "failed"


def test_unreadable_volume_is_not_checked():
    assert check_upgrade(check_volume_nodes, RESTART, [CLAIM], forbidden=["PersistentVolume"]).status == "not checked"
