"""Umbrella charts and vendored copies of the official chart."""

import pytest

from tests.support.gitops import (
    HASHICORP,
    VENDORED_CHART,
    discover,
    discover_one,
    locate_value,
    merge_values,
)

pytestmark = pytest.mark.usefixtures("empty_directory")

DEPENDENCY = f"name: consul, version: 1.6.3, repository: '{HASHICORP}'"
UMBRELLA = {"Chart.yaml": f"name: shop\ndependencies: [{{{DEPENDENCY}}}]"}


def test_parents_global_wins_without_the_keys_of_other_charts() -> None:
    text = """
        global: {datacenter: parent, storefront: x}
        mesh:
          install: true
          global: {datacenter: own, domain: own}
    """
    dependencies = f"dependencies: [{{{DEPENDENCY}, alias: mesh, condition: mesh.install}}]"
    deployment = discover_one({"Chart.yaml": "name: shop", "requirements.yaml": dependencies, "values.yaml": text})
    assert merge_values(deployment) == {"global": {"datacenter": "parent", "domain": "own"}}
    assert (deployment.span.source, deployment.chart_version) == ("requirements.yaml", "1.6.3")


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("{}", 1),
        ("consul: {enabled: false}", 0),
        ("tags: {mesh: false}", 0),
        ("{consul: {enabled: true}, tags: {mesh: false}}", 1),
    ],
)
def test_condition_decides_before_tags(text: str, count: int) -> None:
    metadata = f"name: shop\ndependencies: [{{{DEPENDENCY}, condition: consul.enabled, tags: [mesh]}}]"
    assert len(discover({"Chart.yaml": metadata, "values.yaml": text}).deployments) == count


@pytest.mark.parametrize(("others", "tls"), [("", {"issuer": "x"}), (", {name: queue}", {})])
def test_nested_global_key_may_belong_to_another_dependency(others: str, tls: object) -> None:
    metadata = f"name: shop\ndependencies: [{{{DEPENDENCY}}}{others}]"
    deployment = discover_one({"Chart.yaml": metadata, "values.yaml": "global: {tls: {issuer: x}}"})
    assert merge_values(deployment) == {"global": {"tls": tls}}


def test_terraform_installs_an_umbrella_chart() -> None:
    resource = """
        resource "helm_release" "shop" {
          name   = "shop"
          chart  = "./"
          values = ["consul: {b: 2}"]
        }
    """
    deployment = discover_one(UMBRELLA | {"values.yaml": "consul: {a: 1}", "main.tf": resource})
    assert (deployment.tool, deployment.chart_version) == ("terraform", "1.6.3")
    assert merge_values(deployment) == {"a": 1, "b": 2}


def test_values_pass_through_two_levels() -> None:
    files = {
        "top/Chart.yaml": "name: top\ndependencies: [{name: shop, repository: 'file://../shop'}]",
        "top/values.yaml": "shop:\n  consul:\n    server: {replicas: 5}",
        "shop/Chart.yaml": UMBRELLA["Chart.yaml"],
        "shop/values.yaml": "consul: {server: {replicas: 1, storage: 1Gi}}",
    }
    deployment = discover_one(files)
    assert merge_values(deployment) == {"server": {"replicas": 5, "storage": "1Gi"}}
    assert locate_value(deployment, "server", "replicas") == ("top/values.yaml", 3)


def test_each_environment_file_is_a_deployment() -> None:
    files = {
        "values.yaml": "consul: {a: 1}",
        "values-live.yaml": "consul: {b: 2}",
        "values/test.yaml": "consul: {b: 3}",
    }
    assert [merge_values(item) for item in discover(UMBRELLA | files).deployments] == [
        {"a": 1, "b": 2},
        {"a": 1, "b": 3},
    ]


def test_keys_that_the_parents_templates_read_are_not_consul_values() -> None:
    files = {
        "values.yaml": "consul: {route: {host: x}, server: {replicas: 3}}",
        "templates/route.yaml": "{{ .Values.consul.route.host }} {{ .Values.consul.server.replicas }}",
    }
    assert merge_values(discover_one(UMBRELLA | files)) == {"server": {"replicas": 3}}


@pytest.mark.parametrize(("replicas", "expected"), [(1, []), (5, [{"server": {"replicas": 5}}])])
def test_vendored_chart_contributes_only_its_edits(replicas: int, expected: object) -> None:
    text = f"global: {{datacenter: dc1}}\nserver: {{replicas: {replicas}}}"
    found = discover({"consul/Chart.yaml": VENDORED_CHART, "consul/values.yaml": text})
    assert [merge_values(item) for item in found.deployments] == expected
