"""`check`, `fix`, `migrate` and `init --from` agree on the chart version that a repository pins."""

import re
import shlex

import pytest

from chartgen.cli import commands
from tests.support.deployments import HASHICORP, format_helm_release, write_repository

INSTALL = "helm install consul hashicorp/consul --version {} -f values.yaml\n"
CLOUD = "global: \n  cloud:\n    enabled: false\nconnectInject: {enabled: true}\n"
USES_VALUES = 'values = [file("values.yaml")]'


@pytest.fixture
def run(tmp_path, monkeypatch, capsys):
    """Return a function that writes a repository, runs a command in it, and returns the exit code and all output."""
    monkeypatch.chdir(tmp_path)

    def run_command(files, command):
        write_repository(tmp_path, files)
        return commands.run_command(shlex.split(command)), "".join(capsys.readouterr())

    return run_command


def test_umbrella_environment_that_no_tool_deploys_keeps_the_pin(run):
    files = {
        "app/Chart.yaml": f"name: app\ndependencies: [{{name: consul, version: 1.2.0, repository: '{HASHICORP}'}}]",
        "app/values-prod.yaml": "consul: {server: {replicas: 3}}",
        "app/values-dev.yaml": "consul: {controller: {enabled: true}}",
        "helmfile.yaml": "releases:\n- {name: app, chart: ./app, values: [app/values-prod.yaml]}",
    }
    code, text = run(files, "check .")
    assert code == 1 and "controller was removed after chart 0.49.8; you pin 1.2.0" in text
    assert "with values-prod.yaml" not in text


def test_manifests_of_old_charts_are_not_checked_against_the_newest_consul(run):
    grant = (
        "apiVersion: gateway.networking.k8s.io/v1alpha2\nkind: ReferenceGrant\nmetadata: {name: a}\n"
        "spec: {from: [{group: '', kind: HTTPRoute, namespace: a}], to: [{group: '', kind: Service}]}\n"
    )
    releases = "".join(format_helm_release("", version="1.3.0", label=label) for label in ("a", "b"))
    _, text = run({"main.tf": releases, "apps/grant.yaml": grant}, "check . apps/grant.yaml")
    assert "does not serve" not in text


def test_assumed_consul_version_is_stated_on_the_line_of_the_hint(run):
    route = "apiVersion: gateway.networking.k8s.io/v1alpha2\nkind: ReferenceGrant\nmetadata: {name: a}\nspec: {}\n"
    _, text = run(
        {"main.tf": format_helm_release("", version="*"), "apps/grant.yaml": route}, "check . apps/grant.yaml"
    )
    assert "(this finding assumes Consul" in text and "\ufffd" not in text


@pytest.mark.parametrize(("enabled", "expected"), [("true", 1), ("false", 0)])
def test_malformed_quantity_is_an_error_if_an_old_chart_uses_it(run, enabled, expected):
    files = {"values.yaml": f"server: {{enabled: {enabled}, storage: Gi}}"}
    assert run(files, "check --chart-version 0.44.0 values.yaml")[0] == expected


def test_migrate_command_for_a_script_pin_runs(run):
    _, text = run({"README.md": INSTALL.format("1.0.1"), "values.yaml": "connectInject: {enabled: true}\n"}, "check .")
    (command,) = re.findall(r"chartgen (migrate .*)", text)
    assert command == "migrate --from 1.0.1 --diff values.yaml"
    assert "upgrade-step" in run({}, command)[1]


@pytest.mark.parametrize("command", ["fix .", "migrate ."])
@pytest.mark.parametrize(
    "pin", [{"up.sh": INSTALL.format("1.5.0")}, {"main.tf": format_helm_release("", version="1.5.0")}]
)
def test_keys_that_check_accepts_are_kept(run, tmp_path, pin, command):
    _, text = run({**pin, "values.yaml": CLOUD}, command)
    assert (tmp_path / "values.yaml").read_text() == CLOUD and "[removed-value]" not in text


def test_migrate_reports_findings_for_the_pinned_chart(run):
    files = {
        "main.tf": format_helm_release(USES_VALUES, version="0.49.8"),
        "values.yaml": "connectInject: {enabled: true}\ncontroller: {enabled: true}\nserver: {logLevel: info}\n",
    }
    _, text = run(files, "migrate --diff .")
    assert "server.logLevel needs chart" in text and "[removed-value]" not in text


def test_fix_states_when_it_assumes_one_server(run):
    files = {"values.yaml": "connectInject: {enabled: true}\nserver:\n  bootstrapExpec: 3\n"}
    assert "assuming one server" in run(files, "fix --diff .")[1]
    _, text = run({"up.sh": INSTALL.format("0.49.8")}, "fix --diff .")
    assert "would fix: renamed server.bootstrapExpec" in text


def test_fix_reports_an_outdated_chart_once(run):
    releases = "".join(format_helm_release("", version="1.3.0", label=label) for label in ("a", "b"))
    assert run({"main.tf": releases}, "fix --diff .")[1].count("[chart-outdated]") == 1


def test_remote_helmfile_is_reported_as_unread(run):
    files = {"helmfile.yaml": "helmfiles:\n- path: git::https://example.com/a.git@consul/helmfile.yaml?ref=main\n"}
    assert "remote helmfile was not read" in run(files, "check .")[1]


@pytest.mark.parametrize(("pin", "is_warned"), [("1.2.0", True), ("2.0.3", False), ("2.0.x", False)])
def test_init_warns_if_the_chart_version_contradicts_the_pin(run, pin, is_warned):
    _, text = run(
        {"main.tf": format_helm_release("", version=pin)}, "init --from . out/values.yaml --chart-version 2.0.3"
    )
    assert (f"pins chart {pin}" in text) == is_warned


@pytest.mark.parametrize("option", ["--chart-version 1.8.16", "--consul 1.21"])
def test_init_warns_about_a_downgrade(run, option):
    _, text = run({"main.tf": format_helm_release("", version="2.0.3")}, f"init --from . out/values.yaml {option}")
    assert "downgrade" in text and "upgrade it" not in text and "also an upgrade" not in text
