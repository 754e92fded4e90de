"""Failed installations from public reports: preflight names each cause, and nothing else, before the install."""

from collections.abc import Mapping
from typing import Any, NamedTuple

import pytest

from chartgen.preflight import checklist, checks
from tests.cluster.infrastructure import make_nodes
from tests.support.preflight import make_installation, make_object, make_snapshot
from tests.support.storage import CLAIMS, make_claim, make_class, make_secret, make_volume

NODES, DEFAULT_CLASS = make_nodes(3), make_class("standard", is_default=True)
HEALTHY = [*NODES, DEFAULT_CLASS]
STARTER = "global: {name: consul}\nserver: {replicas: 3}"
SECURE = "global: {name: consul, tls: {enabled: true}, acls: {manageSystemACLs: true}}"
OWN_TOKEN = SECURE.replace(
    "ACLs: true", "ACLs: true, bootstrapToken: {secretName: consul-bootstrap-acl-token, secretKey: token}"
)
HELM_OWNER = {
    "labels": {"app.kubernetes.io/managed-by": "Helm"},
    "annotations": {"meta.helm.sh/release-name": "consul", "meta.helm.sh/release-namespace": "consul"},
}


class Report(NamedTuple):
    codes: list[str]
    values: str
    objects: list[Any]
    # the keyword arguments of `make_snapshot`
    cluster: Mapping[str, Any] = {}


def make_crd(**metadata):
    name = "serviceintentions.consul.hashicorp.com"
    return make_object("CustomResourceDefinition", name, api_version="apiextensions.k8s.io/v1", metadata=metadata)


def reserve(number):
    return make_volume(f"disk-{number}", claimRef={"namespace": "consul", "name": f"data-consul-server-{number}"})


CALICO = make_object(
    "Pod", "calico", "kube-system", metadata={"labels": {"k8s-app": "calico-node"}}, spec={"containers": []}
)
MINIKUBE_CLASS = make_class("standard", "k8s.io/minikube-hostpath", is_default=True)
OPENSHIFT = {"api_versions": ["security.openshift.io/v1", "route.openshift.io/v1"]}
REPORTS = {
    "healthy cluster": Report([], STARTER, HEALTHY),
    "more servers than nodes": Report(["too-few-nodes"], STARTER, [NODES[0], DEFAULT_CLASS]),
    "no default StorageClass": Report(["storage-class-missing"], STARTER, NODES),
    "volumes reserved for other names": Report(["volume-unavailable"], STARTER, [*NODES, *map(reserve, range(3))]),
    "volumes that belong to root": Report(["volume-not-writable"], STARTER, [*NODES, MINIKUBE_CLASS]),
    "token without data": Report(
        ["leftover-acl-token"], SECURE, [*HEALTHY, make_secret("consul-bootstrap-acl-token", {"token": b"old"})]
    ),
    "data without token": Report(
        ["leftover-data", "bootstrap-token-missing"], SECURE, [*HEALTHY, make_claim(CLAIMS[0])]
    ),
    "token Secret that nobody created": Report(["secret-missing"], OWN_TOKEN, HEALTHY),
    "terminating CRD": Report(
        ["crd-terminating"], STARTER, [*HEALTHY, make_crd(deletionTimestamp="2026-01-01T00:00:00Z", **HELM_OWNER)]
    ),
    "CRD of another owner": Report(["object-owned"], STARTER, [*HEALTHY, make_crd()]),
    "no Gateway API": Report(["gateway-api-missing"], "global: {installK8sNetworkingCRDs: false}", HEALTHY),
    "OpenShift without its values": Report(["openshift-mismatch"], STARTER, HEALTHY, OPENSHIFT),
    "EKS with Calico": Report(["webhook-unreachable"], STARTER, [*HEALTHY, CALICO], {"version": "v1.34.1-eks-3025e55"}),
}


@pytest.mark.parametrize("report", REPORTS.values(), ids=REPORTS)
def test_cause_is_named_with_a_hint(report):
    installation, all_checks = make_installation(report.values), checks.list_checks()
    with installation.chart.target.use_consul():
        cluster = make_snapshot(all_checks, installation, report.objects, **report.cluster)
        outcomes = checklist.run_checks(all_checks, installation, cluster)
    findings = [finding for outcome in outcomes for finding in outcome.findings]
    assert [finding.code for finding in findings] == report.codes
    assert all(finding.hint for finding in findings)
    assert not any(outcome.obstacle for outcome in outcomes)
