"""Broken references between a chart's objects are found. Each test breaks one reference in a valid chart."""

import copy
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

import chartgen
from chartgen.manifests import references
from chartgen.render.document import Document
from chartgen.values import merge_values, source

VALUES = {
    "global": {
        "name": "mesh",
        "tls": {"enabled": True, "httpsOnly": False},
        "acls": {"manageSystemACLs": True},
        "gossipEncryption": {"autoGenerate": True},
        "enablePodSecurityPolicies": True,
    },
    "server": {"replicas": 3, "extraVolumes": [{"type": "secret", "name": "own-certs"}]},
    "client": {"enabled": True},
    "connectInject": {"enabled": True},
    "ui": {"ingress": {"enabled": True, "hosts": [{"host": "consul.example.com", "paths": ["/"]}]}},
    "prometheus": {"enabled": True},
}
MADE = {
    f"mesh-{name}"
    for name in ("ca-cert", "ca-key", "server-cert", "gossip-encryption-key", "connect-inject-webhook-cert")
}


@pytest.fixture(scope="module")
def chart() -> chartgen.Chart:
    return chartgen.compile(VALUES)


@pytest.fixture
def documents(chart: chartgen.Chart) -> list[Document]:
    return [replace(one, head=copy.deepcopy(one.head)) for one in chart.documents]


def list_findings(documents: list[Document], chart: chartgen.Chart) -> set[tuple[str, str, str]]:
    findings = references.check_object_references(documents, merge_values([source.read_mapping(VALUES)], {}), MADE)
    return {(one.code, one.message, one.found) for one in findings}


def get_object(documents: list[Document], kind: str, name: str) -> Any:
    return next(one.data for one in documents if one.kind == kind and one.name == name)


def get_pod_spec(documents: list[Document], kind: str, name: str) -> Any:
    return get_object(documents, kind, name)["spec"]["template"]["spec"]


def make_removal(kind: str, name: str) -> Callable[[list[Document]], None]:
    def change(documents: list[Document]) -> None:
        there = [one for one in documents if (one.kind, one.name) == (kind, name)]
        assert there
        documents.remove(there[0])

    return change


def rename_port(documents: list[Document]) -> None:
    container = get_pod_spec(documents, "Deployment", "mesh-connect-injector")["containers"][0]
    container["ports"][0]["name"] = "other"
    container["readinessProbe"]["httpGet"]["port"] = "webhook-server"
    get_object(documents, "Service", "mesh-connect-injector")["spec"]["ports"][0]["targetPort"] = "webhook-server"


def use_before_definition(documents: list[Document]) -> None:
    environment = get_pod_spec(documents, "Deployment", "mesh-connect-injector")["containers"][0]["env"]
    environment.insert(0, {"name": "WHERE", "value": "$(NAMESPACE)/$(POD_NAME)"})


def make_change(kind: str, name: str, *path: Any, to: Any) -> Callable[[list[Document]], None]:
    def apply(documents: list[Document]) -> None:
        node = get_object(documents, kind, name)
        for key in path[:-1]:
            node = node[key]
        assert path[-1] in node or isinstance(node, list)
        node[path[-1]] = to

    return apply


POD = ("spec", "template", "spec")
BREAKS: dict[str, tuple[Callable[[list[Document]], None], set[tuple[str, str]]]] = {
    "no service account": (
        make_removal("ServiceAccount", "mesh-client"),
        {("DaemonSet mesh-client references a ServiceAccount", "mesh-client"),
         ("RoleBinding mesh-client references a ServiceAccount", "mesh-client")},
    ),
    "no role": (make_removal("Role", "mesh-client"), {("RoleBinding mesh-client references a Role", "mesh-client")}),
    "no cluster role": (
        make_removal("ClusterRole", "mesh-connect-injector"),
        {("ClusterRoleBinding mesh-connect-injector references a ClusterRole", "mesh-connect-injector")},
    ),
    "an account in a cluster role's binding": (
        make_change("ClusterRoleBinding", "mesh-connect-injector", "subjects", 0, "name", to="nobody"),
        {("ClusterRoleBinding mesh-connect-injector references a ServiceAccount", "nobody")},
    ),
    "no config map": (
        make_removal("ConfigMap", "mesh-server-config"),
        {("StatefulSet mesh-server references a ConfigMap", "mesh-server-config")},
    ),
    "a secret that nobody makes": (
        make_change("StatefulSet", "mesh-server", *POD, "volumes", 4, "secret", "secretName", to="mesh-other-ca-cert"),
        {("StatefulSet mesh-server references a Secret", "mesh-other-ca-cert")},
    ),
    "a secret in the environment": (
        make_change("DaemonSet", "mesh-client", *POD, "containers", 0, "env", 0,
               to={"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "mesh-key", "key": "key"}}}),
        {("DaemonSet mesh-client references a Secret", "mesh-key")},
    ),
    "no headless service": (
        make_removal("Service", "mesh-server"),
        {("StatefulSet mesh-server references a Service", "mesh-server")},
    ),
    "a policy": (
        make_removal("PodSecurityPolicy", "mesh-client"),
        {("Role mesh-client references a PodSecurityPolicy", "mesh-client")},
    ),
    "a port whose name stands in the defaults": (
        make_change("Deployment", "mesh-connect-injector", *POD, "containers", 0, "readinessProbe", "httpGet", "port", to="http"),
        {("Deployment mesh-connect-injector references a container port", "http")},
    ),
    "an account whose name stands in the defaults": (
        make_change("Deployment", "mesh-connect-injector", *POD, "serviceAccountName", to="default"),
        {("Deployment mesh-connect-injector references a ServiceAccount", "default")},
    ),
    "a name that the user gives to something else": (
        make_change("DaemonSet", "mesh-client", *POD, "serviceAccountName", to="own-certs"),
        {("DaemonSet mesh-client references a ServiceAccount", "own-certs")},
    ),
    "an account's token": (
        make_removal("ServiceAccount", "mesh-auth-method"),
        {("Secret mesh-auth-method references a ServiceAccount", "mesh-auth-method"),
         ("ClusterRoleBinding mesh-auth-method references a ServiceAccount", "mesh-auth-method"),
         ("ClusterRoleBinding mesh-authdelegator references a ServiceAccount", "mesh-auth-method")},
    ),
    "the name of a port": (
        rename_port,
        {("Deployment mesh-connect-injector references a container port", "webhook-server"),
         ("Service mesh-connect-injector references a target port", "webhook-server")},
    ),
    "a backend": (
        make_change("Ingress", "mesh-ui", "spec", "rules", 0, "http", "paths", 0, "backend", "service", "name", to="gui"),
        {("Ingress mesh-ui references a Service", "gui")},
    ),
    "a backend's port": (
        make_change("Service", "mesh-ui", "spec", "ports", 1, "port", to=8443),
        {("Ingress mesh-ui references a Service port", "mesh-ui:443")},
    ),
    "the service of webhooks": (
        make_removal("Service", "mesh-connect-injector"),
        {("MutatingWebhookConfiguration mesh-connect-injector references a Service", "mesh-connect-injector"),
         ("ValidatingWebhookConfiguration mesh-connect-injector references a Service", "mesh-connect-injector")},
    ),
    "the port of webhooks": (
        make_change("Service", "mesh-connect-injector", "spec", "ports", 0, "port", to=8443),
        {("MutatingWebhookConfiguration mesh-connect-injector references a Service port", "mesh-connect-injector:443"),
         ("ValidatingWebhookConfiguration mesh-connect-injector references a Service port",
          "mesh-connect-injector:443")},
    ),
    "a service's selector": (
        make_change("Service", "mesh-ui", "spec", "selector", "component", to="gui"),
        {("Service mesh-ui references a pod", "component=gui")},
    ),
    "a budget's selector": (
        make_change("PodDisruptionBudget", "mesh-server", "spec", "selector", "matchLabels", "component", to="servers"),
        {("PodDisruptionBudget mesh-server references a pod",
          "component=servers")},
    ),
    "a variable further down": (
        use_before_definition,
        {("Deployment mesh-connect-injector references a variable for WHERE", "NAMESPACE"),
         ("Deployment mesh-connect-injector references a variable for WHERE", "POD_NAME")},
    ),
    "a variable in an argument": (
        make_change("DaemonSet", "mesh-client", *POD, "containers", 0, "command", 2, to="echo $(NOWHERE)"),
        {("DaemonSet mesh-client references a variable", "NOWHERE")},
    ),
}  # fmt: skip


def test_valid_chart_has_no_findings(documents: list[Document], chart: chartgen.Chart) -> None:
    assert list_findings(documents, chart) == set()


@pytest.mark.parametrize("name", BREAKS)
def test_each_broken_reference_is_reported(name: str, documents: list[Document], chart: chartgen.Chart) -> None:
    break_it, expected = BREAKS[name]
    break_it(documents)
    assert list_findings(documents, chart) == {
        ("dangling-reference", f"{what} that does not exist", name) for what, name in expected
    }


def test_duplicate_object_is_reported(documents: list[Document], chart: chartgen.Chart) -> None:
    again = next(one for one in documents if one.kind == "DaemonSet")
    documents.append(replace(again, template="other.yaml"))
    assert list_findings(documents, chart) == {
        (
            "object-twice",
            "two templates create DaemonSet mesh-client",
            "client-daemonset.yaml and other.yaml",
        )
    }


def test_secrets_created_by_jobs_are_known(documents: list[Document], chart: chartgen.Chart) -> None:
    wanted = {
        one.found
        for one in references.check_object_references(documents, merge_values([source.read_mapping(VALUES)], {}), ())
    }
    assert wanted == MADE


def test_names_from_values_are_external_references(documents: list[Document], chart: chartgen.Chart) -> None:
    values = {**VALUES, "server": {"replicas": 3}}
    assert {
        one.found
        for one in references.check_object_references(documents, merge_values([source.read_mapping(values)], {}), MADE)
    } == {"own-certs"}


def test_dangling_reference_in_values_is_a_warning() -> None:
    values: dict[str, Any] = {
        "global": {"tls": {"enabled": True}},
        "server": {"enabled": False},
        "externalServers": {"enabled": True, "hosts": ["consul.example.com"]},
    }
    warnings = [one for one in chartgen.compile(values, strict=False).diagnostics if one.code == "dangling-reference"]
    assert {(one.severity, one.found) for one in warnings} == {("warning", "RELEASE-ca-cert")}
    values["global"]["tls"]["caCert"] = {"secretName": "own-ca", "secretKey": "tls.crt"}
    assert [one for one in chartgen.compile(values).diagnostics if one.code == "dangling-reference"] == []


def test_license_job_token_is_a_kubernetes_secret_with_vault() -> None:
    acls = {"manageSystemACLs": True, "bootstrapToken": {"secretName": "secret/token", "secretKey": "token"}}
    licence = {"secretName": "secret/licence", "secretKey": "key", "enableLicenseAutoload": False}
    roles = {f"{role}Role": "any" for role in ("consulServer", "consulClient", "consulCA", "manageSystemACLs")}
    vault = {"enabled": True, **roles}
    chart = chartgen.compile(
        {"global": {"acls": acls, "enterpriseLicense": licence, "secretsBackend": {"vault": vault}}}, strict=False
    )
    assert any(document.kind == "Job" and document.name.endswith("enterprise-license") for document in chart.documents)
    assert "dangling-reference" not in {finding.code for finding in chart.diagnostics}
