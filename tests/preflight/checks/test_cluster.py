"""Checks of the Kubernetes version, APIs, namespaces, PriorityClasses, CRDs and OpenShift."""

import pytest

from chartgen.preflight.checks import cluster, crds, openshift
from tests.support.preflight import make_installation, make_object, run_check

OPENSHIFT = "global: {openshift: {enabled: true}}"
OPENSHIFT_APIS = ["security.openshift.io/v1", "route.openshift.io/v1"]
DELETED = {"deletionTimestamp": "2026-01-01T00:00:00Z"}
MESHES = "meshes.consul.hashicorp.com"


@pytest.mark.parametrize(
    ("version", "status"),
    [("v1.21.9", "failed"), ("v1.31.2-gke.1", "warning"), ("v1.35.0+k3s1", "passed"), ("v1.99.0", "warning")],
)
def test_version_is_compared_with_the_chart_and_consul(version: str, status: str) -> None:
    assert run_check(cluster.check_kubernetes_version, version=version).status == status


def test_unserved_kind_is_traced_to_the_value_that_enables_it() -> None:
    values = "global:\n  metrics: {enabled: true, enableAgentMetrics: true, podMonitors: {enabled: true}}"
    (finding,) = run_check(cluster.check_served_apis, values).findings
    assert finding.hint.startswith("set global.metrics.podMonitors.enabled: false") and finding.spans[0].line == 2
    monitor = make_object("PodMonitor", "other", "other", api_version="monitoring.coreos.com/v1")
    assert run_check(cluster.check_served_apis, values, [monitor]).status == "passed"


def test_only_the_release_namespace_may_be_missing() -> None:
    values = "connectInject: {cni: {enabled: true, namespace: plugins}}"
    (finding,) = run_check(cluster.check_namespaces, values).findings
    assert (finding.code, finding.path) == ("namespace-missing", ("connectInject", "cni", "namespace"))
    assert run_check(cluster.check_namespaces, values, [make_object("Namespace", "plugins")]).status == "passed"


def test_terminating_namespace_is_an_error() -> None:
    (finding,) = run_check(
        cluster.check_namespaces, "{}", [make_object("Namespace", "consul", metadata=DELETED)]
    ).findings
    assert finding.code == "namespace-terminating"


def test_priority_class_must_exist() -> None:
    values = "server: {priorityClassName: high}"
    (finding,) = run_check(cluster.check_priority_classes, values).findings
    assert finding.path == ("server", "priorityClassName")
    assert run_check(cluster.check_priority_classes, values, [make_object("PriorityClass", "high")]).status == "passed"
    assert run_check(cluster.check_priority_classes) is None


@pytest.mark.parametrize(
    ("fields", "codes"),
    [
        ({"status": {"storedVersions": ["v1alpha1"]}}, []),
        ({"status": {"storedVersions": ["v1alpha1", "v9"]}}, ["crd-stored-version"]),
        ({"metadata": DELETED}, ["crd-terminating"]),
    ],
)
def test_live_crd_must_accept_the_update(fields: dict, codes: list[str]) -> None:
    outcome = run_check(crds.check_crds, "{}", [make_object(crds.CRD, MESHES, **fields)])
    assert [finding.code for finding in outcome.findings] == codes


@pytest.mark.parametrize(
    ("values", "apis", "version", "hints"),
    [
        ("{}", [], "", []),
        ("{}", OPENSHIFT_APIS[:1], "", []),
        ("{}", OPENSHIFT_APIS, "", ["set global.openshift.enabled: true"]),
        (OPENSHIFT, [], "", ["set global.openshift.enabled: false"]),
        (OPENSHIFT, OPENSHIFT_APIS, "", []),
        (OPENSHIFT, OPENSHIFT_APIS, "4.18.3", []),
        (OPENSHIFT, OPENSHIFT_APIS, "4.19.0", ["set global.openshift.isOcpGreaterthan4_18: true"]),
        ("global: {openshift: {enabled: true, isOcpGreaterthan4_18: true}}", OPENSHIFT_APIS, "4.20.1", []),
    ],
)
def test_openshift_values_must_match_the_cluster(values: str, apis: list[str], version: str, hints: list[str]) -> None:
    status = {"desired": {"version": version}}
    objects = [make_object("ClusterVersion", "version", api_version="config.openshift.io/v1", status=status)]
    outcome = run_check(
        openshift.check_openshift, make_installation(values), objects * bool(version), api_versions=apis
    )
    assert [finding.hint for finding in outcome.findings] == hints
