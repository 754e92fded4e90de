"""A check never passes on data that could not be read, and its findings point to values."""

from chartgen.findings import Finding
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster import suppliers
from chartgen.preflight.cluster.snapshot import Query, Unreadable
from tests.support.preflight import make_installation, make_object, make_snapshot, run_check


@check("Nodes exist")
def check_nodes_exist(installation, cluster):
    if not cluster.list_objects("Node"):
        (servers,) = installation.list_objects("StatefulSet")
        yield installation.locate_field(servers, ("spec", "replicas")).report("no-nodes", "there are no nodes")


def test_empty_kind_differs_from_unreadable_kind() -> None:
    assert run_check(check_nodes_exist, objects=[make_object("Node", "a")]).status == "passed"
    assert run_check(check_nodes_exist).status == "failed"
    outcome = run_check(check_nodes_exist, forbidden=["Node"])
    assert (outcome.status, outcome.obstacle) == ("not checked", "cannot read Node objects: forbidden")


def test_finding_is_located_at_its_value() -> None:
    (finding,) = run_check(check_nodes_exist, "server:\n  replicas: 3\n").findings
    assert (finding.path, str(finding.spans[0])) == (("server", "replicas"), "values.yaml:2:13")


def test_findings_before_an_unreadable_kind_are_kept() -> None:
    @check("Secret exists", reads=lambda installation: [Query("Secret", installation.namespace, "key")])
    def check_secret(installation, cluster):
        yield Finding("first", "a warning", "unwise")
        cluster.get_object("Secret", "key", installation.namespace)

    outcome = run_check(check_secret, forbidden=["Secret"])
    assert (outcome.status, len(outcome.findings)) == ("not checked", 1)


def test_upgrade_check_is_not_checked_if_the_release_is_unreadable() -> None:
    upgrade_check = check("Upgrade is safe", applies=lambda installation: installation.existing)(lambda *_: ())
    assert run_check(upgrade_check) is None
    assert run_check(upgrade_check, make_installation(existing=Unreadable("forbidden"))).status == "not checked"


def test_autoscalers_and_secrets_operators_are_detected() -> None:
    def detect(objects=(), **cluster):
        snapshot = make_snapshot([], make_installation(), objects, **cluster)
        return suppliers.find_node_autoscaler(snapshot), suppliers.find_secrets_operator(snapshot)

    assert detect() == detect(forbidden=["ConfigMap", "Node"]) == ("", "")
    assert detect(api_versions=["karpenter.sh/v1", "bitnami.com/v1alpha1"]) == ("Karpenter", "Sealed Secrets")
    assert detect([make_object("ConfigMap", "cluster-autoscaler-status", "kube-system")])[0] == "the Cluster Autoscaler"
    assert detect([make_object("Node", "gk3-a")], api_versions=["auto.gke.io/v1"])[0] == "GKE Autopilot"
    assert detect([make_object("Node", "gke-a")], api_versions=["auto.gke.io/v1"])[0] == ""
