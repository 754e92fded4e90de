"""`init --from`, which converts a deployment of the official chart."""

import json
import shlex
from typing import get_args

import pytest

from chartgen.adoption import instructions
from chartgen.discovery.deployment import Tool
from chartgen.values import source
from tests.support.commands import read_tree, run_chartgen
from tests.support.deployments import (
    format_application,
    format_flux_release,
    format_helm_release,
    format_helmfile,
    write_repository,
)

BASE = """\
# for all clusters
global:
  name: consul # short names
server:
  # a laptop
  replicas: 1
  annotations: |
    a: b
    # part of the value
  storage: 10Gi
# the end
"""
TERRAFORM = 'variable "later" {}\n' + format_helm_release(
    """\
    values = [file("base.yaml")]
    # production needs a quorum
    set {
      name  = "server.replicas"
      value = 3 // one for each zone
    }
    set {
      name  = "global.datacenter"
      value = var.later
    }
    set {
      name  = "global.tls.enabled"
      value = var.later
    }
    set_sensitive {
      name  = "server.extraLabels.owner"
      value = "plain-looking"
    }"""
)


def convert(root, files, *arguments):
    write_repository(root, files)
    return run_chartgen("init", "--from", ".", *arguments, cwd=root)


def read_values(path):
    return source.read_file(str(path)).data


def test_layers_are_merged_with_their_comments_and_the_target(tmp_path):
    files = {"main.tf": TERRAFORM, "base.yaml": BASE}
    result = convert(tmp_path, files)
    assert result.returncode == 0, result.stderr
    assert (tmp_path / "values.yaml").read_text().partition("\n\n")[2] == BASE.replace(
        "  replicas: 1\n", "  # production needs a quorum\n  replicas: 3 # one for each zone\n"
    )
    (chart,) = read_values(tmp_path / "chartgen.yaml")["charts"]
    assert (chart["consul"], chart["release"], chart["namespace"]) == ("2.1", "consul", "mesh")
    assert "global.datacenter" in chart["late"]
    assert "global.tls.enabled (main.tf:" in result.stdout.partition("Not carried over")[2]
    assert all((tmp_path / name).read_text() == text for name, text in files.items())
    assert "plain-looking" not in result.stdout + (tmp_path / "values.yaml").read_text()


def test_printed_commands_build_and_compare_the_chart(tmp_path):
    terraform = 'variable "dc" {}\n' + format_helm_release('set {\nname = "global.datacenter"\nvalue = var.dc\n}')
    result = convert(tmp_path, {"main.tf": terraform}, "new/values.yaml")
    assert 'chart        = "${path.module}/new/charts/consul-0.1.0.tgz"' in result.stdout
    running = run_chartgen("render", "-f", "values.yaml", "--namespace", "mesh", cwd=tmp_path / "new").stdout
    (tmp_path / "new/running.yaml").write_text(running)
    commands = [shlex.split(line) for line in result.stdout.splitlines() if line.startswith("     chartgen ")]
    assert [command[1] for command in commands] == ["build", "diff"]
    for _, *arguments in commands:
        step = run_chartgen(*(part.replace("VALUE", "dc1") for part in arguments), cwd=tmp_path / "new")
        assert step.returncode == 0, step.stderr


def test_strings_are_written_so_that_helm_reads_them_back(tmp_path):
    texts = ["yes", "010", "1:30", "1e3", "~", "", " a", "a\n\n", " a\n b", "a\r\n", "é\u2028#", "<<"]
    variables = {f"V{index}": text for index, text in enumerate(texts)}
    values = {"server": {"extraEnvironmentVars": variables, "extraLabels": {"on": "x"}, "affinity": None}}
    convert(tmp_path, {"helmfile.yaml": format_helmfile("values: [a.yaml]"), "a.yaml": json.dumps(values)})
    assert read_values(tmp_path / "values.yaml") == values


def test_secrets_are_not_copied_from_values_or_comments(tmp_path):
    secret = "hunter2hunter2hunter2"
    values = f"server:\n  # was {secret}\n  replicas: 3\n  extraEnvironmentVars:\n    API_TOKEN: {secret}\n"
    result = convert(tmp_path, {"helmfile.yaml": format_helmfile("values: [a.yaml]"), "a.yaml": values})
    assert read_values(tmp_path / "values.yaml") == {"server": {"replicas": 3}}
    assert secret not in result.stdout + (tmp_path / "values.yaml").read_text()
    assert "API_TOKEN (a.yaml:5): the value is a secret" in result.stdout


def test_defaults_of_the_pinned_chart_are_kept_or_listed(tmp_path):
    result = convert(tmp_path, {"helmfile.yaml": format_helmfile("", version="1.8.11")})
    assert read_values(tmp_path / "values.yaml")["global"]["imageConsulDataplane"].endswith(":1.8.11")
    assert "global.imageK8S will change from hashicorp/consul-k8s-control-plane:1.8.11" in result.stdout


@pytest.mark.parametrize(
    ("version", "hint"),
    [("1.4.3", "set the chart version at helmfile.yaml:7 to 1.6.10, then 1.8.18."), ("2.x", "--chart-version")],
)
def test_consul_version_is_never_guessed(tmp_path, version, hint):
    result = convert(tmp_path, {"helmfile.yaml": format_helmfile("", version=version)})
    assert (result.returncode, list(read_tree(tmp_path))) == (1, ["helmfile.yaml"])
    assert hint in result.stderr
    assert convert(tmp_path, {}, "--chart-version", "2.1.1").returncode == 0


def test_one_of_several_deployments_must_be_chosen(tmp_path):
    result = convert(tmp_path, {"main.tf": format_helm_release("", label="eu") + format_helm_release("", label="us")})
    assert result.returncode == 2
    assert "2  main.tf:9: helm_release.us" in result.stderr
    convert(tmp_path, {}, "--deployment", "us")
    assert "release: us" in (tmp_path / "chartgen.yaml").read_text()


@pytest.mark.parametrize(("name", "text", "returncode"), [("values.yaml", "{}", 2), ("a.yaml", "a: [", 1)])
def test_nothing_is_written_over_a_file_or_from_invalid_values(tmp_path, name, text, returncode):
    result = convert(tmp_path, {"helmfile.yaml": format_helmfile(f"values: [{name}]"), name: text})
    assert (result.returncode, set(read_tree(tmp_path))) == (returncode, {"helmfile.yaml", name})


@pytest.mark.parametrize(
    ("text", "edit"),
    [
        (format_flux_release("valuesFrom: [{kind: Secret, name: x}]"), "kind: OCIRepository"),
        (format_application("releaseName: mesh-a"), "releaseName: mesh-a"),
    ],
    ids=["flux", "argocd"],
)
def test_edit_is_for_the_users_tool(tmp_path, text, edit):
    assert edit in convert(tmp_path, {"consul.yaml": text}).stdout


def test_every_tool_has_steps():
    assert set(instructions._STEPS) == set(get_args(Tool))


@pytest.mark.parametrize(
    ("name", "text"),
    [("main.tf", format_helm_release("")), ("helmfile.yaml", format_helmfile(""))],
    ids=["terraform", "helmfile"],
)
def test_edit_that_adds_a_chart_says_to_remove_the_old_one(tmp_path, name, text):
    write_repository(tmp_path, {name: text})
    assert "remove `chart`, " in run_chartgen("init", "--from", name, "new/values.yaml", cwd=tmp_path).stdout
