"""`chartgen check .` on files that no deployment refers to, and on deployments without a pinned version."""

import json
from pathlib import Path

import pytest

from chartgen.cli import commands
from tests.support.deployments import HASHICORP, format_helm_release, write_repository

OLD_VALUES = "connectInject: {enabled: true}\ncontroller: {enabled: true}\n"
INSTALL = "helm install consul hashicorp/consul"
VENDORED_CHART = {
    "vendor/consul/Chart.yaml": "name: consul\nversion: 0.49.8\ndescription: Official HashiCorp Consul Chart\n",
    "vendor/consul/values.yaml": "server: {replicas: 3}\n",
    "vendor/consul/templates/_helpers.tpl": "",
}


@pytest.fixture
def check(tmp_path, monkeypatch, capsys):
    """Return a function that writes a repository, checks it, and returns the findings."""
    monkeypatch.chdir(tmp_path)

    def check_files(files, *arguments):
        write_repository(tmp_path, files)
        commands.run_command(["check", "--format", "json", *(arguments or ["."])])
        return json.loads(capsys.readouterr().out)["diagnostics"]

    return check_files


def list_codes(findings, severity):
    return [finding["code"] for finding in findings if finding["severity"] == severity]


@pytest.mark.parametrize(
    "line",
    [
        "%{ if large }\n  replicas: 5\n%{ endif }",
        "{% if large %}\n  replicas: 5\n{% endif %}",
        "  replicas: {{ .Values.replicas }}",
        "  replicas: {{ .Release.Name }}",
        "  replicas: ${var.large ? 5 : 3}",
        "  replicas: ${replicas}\n  enabeld: true",
        "  replicas: $REPLICAS",
        "  replicas: <number of servers>",
        "  replicas: __REPLICAS__",
        "  replicas: @REPLICAS@",
    ],
)
def test_template_is_an_error_only_if_the_user_passes_it(check, line):
    files = {"consul.yaml": f"connectInject:\n  enabled: true\nserver:\n{line}\n"}
    findings = check(files)
    assert "file-skipped" in list_codes(findings, "note")
    assert set(list_codes(findings, "error")) <= {"nothing-checked"}
    assert list_codes(check(files, "consul.yaml"), "error")


def test_variable_in_a_valid_value_does_not_excuse_mistakes(check):
    text = 'connectInject: {enabeld: true}\nserver:\n  extraEnvironmentVars: {ADDRESS: "$(HOST_IP)"}\n'
    assert list_codes(check({"consul.yaml": text}), "error") == ["unknown-key"]


@pytest.mark.parametrize(
    ("resource", "argument", "reference"),
    [
        ("google_storage_bucket_object", "content = TEXT", "content"),
        ("terraform_data", "input = TEXT", "output"),
        ("null_resource", "triggers = { text = TEXT }", "triggers.text"),
        ("kubernetes_config_map", "data = { text = TEXT }", 'data["text"]'),
    ],
)
def test_template_is_followed_through_a_resource_attribute(check, resource, argument, reference):
    argument = argument.replace("TEXT", 'templatefile("consul.yaml", { large = true })')
    release = format_helm_release(f"values = [{resource}.values.{reference}]")
    files = {
        "main.tf": f'resource "{resource}" "values" {{\n  {argument}\n}}\n{release}',
        "consul.yaml": "server:\n%{ if large }\n  replica: 5\n%{ endif }\n",
    }
    assert list_codes(check(files), "error") == ["unknown-key"]


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": format_helm_release("", version="0.49.8")},
        {"README.md": f"Run `{INSTALL} --version 0.49.8`.\n"},
        {"bin/up.sh": f'CHART="0.49.8"\n{INSTALL} \\\n  -f consul.yaml \\\n  --version "$CHART"\n'},
        VENDORED_CHART,
    ],
    ids=["deployment", "readme", "script", "vendored"],
)
def test_file_is_checked_against_the_version_that_the_repository_pins(check, capsys, files):
    findings = check({**files, "consul.yaml": OLD_VALUES})
    assert not list_codes(findings, "error")
    assert not [finding for finding in findings if "controller" in finding["message"]]
    assert commands.run_command(["fix", "."]) == 0
    assert Path("consul.yaml").read_text() == OLD_VALUES


@pytest.mark.parametrize(
    ("command", "severity"),
    [
        (f"{INSTALL} --version 1.6.3 -f consul.yaml", "error"),
        (f"{INSTALL} --version 1.6.3 -f other.yaml", "warning"),
        (f"{INSTALL} -f consul.yaml", "warning"),
        ("helm install vault hashicorp/vault --version 0.49.8", "warning"),
    ],
)
def test_key_of_another_version_is_an_error_only_if_the_version_is_certain(check, command, severity):
    findings = check({"up.sh": f"# consul\n{command}\n", "consul.yaml": OLD_VALUES})
    assert [finding["severity"] for finding in findings if "controller" in finding["message"]] == [severity]


def test_key_of_no_version_stays_an_error(check):
    files = {"README.md": f"{INSTALL} --version 0.49.8\n", "consul.yaml": f"{OLD_VALUES}ui: {{enabeld: true}}\n"}
    assert list_codes(check(files), "error") == ["unknown-key"]


@pytest.mark.parametrize(("flags", "has_errors"), [("", True), ("--set global.tls.enabled=true", False)])
def test_conflict_is_no_error_if_the_command_passes_other_values(check, flags, has_errors):
    values = "global: {federation: {enabled: true}}\nmeshGateway: {enabled: true}\n"
    findings = check({"up.sh": f"{INSTALL} --version 2.0.3 -f consul.yaml {flags}\n", "consul.yaml": values})
    assert bool(list_codes(findings, "error")) == has_errors


def test_old_key_in_an_unpinned_deployment_is_a_warning(check):
    release = format_helm_release('values = [file("consul.yaml")]', version="")
    (finding,) = [f for f in check({"main.tf": release, "consul.yaml": OLD_VALUES}) if f["code"] == "removed-value"]
    assert finding["severity"] == "warning" and "no chart version is pinned" in finding["message"]


def test_unedited_vendored_chart_is_named(check):
    (finding,) = check(VENDORED_CHART)
    assert "vendor/consul/values.yaml has only the defaults of HashiCorp's chart 0.49.8" in finding["message"]


def test_nested_inline_values_are_told_to_move_up(check):
    entry = f"- name: consul\n  repo: {HASHICORP}\n  valuesInline:\n    consul:\n      server: {{replicas: 3}}\n"
    (error,) = [f for f in check({"kustomization.yaml": f"helmCharts:\n{entry}"}) if f["severity"] == "error"]
    assert error["code"] == "values-of-a-parent-chart" and "to the top level" in error["hint"]
    assert "changes a running release; first run `chartgen diff` on the rendered manifests" in error["hint"]
