"""`chartgen check` in repositories that deploy the chart with another tool."""

import json
from pathlib import Path
from typing import Any

import jsonschema
import pytest

from chartgen.cli import commands
from tests.support.paths import ROOT

RELEASE = """resource "helm_release" "{name}" {{
  name       = "{name}"
  repository = "https://helm.releases.hashicorp.com"
  chart      = "{name}"
  values     = [{values}]
}}
"""
TYPO = "connectInject:\n  enabeld: true\n"


@pytest.fixture(autouse=True)
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / ".git").mkdir()
    monkeypatch.chdir(tmp_path)


def write_release(values: str, name: str = "consul") -> None:
    Path(f"{name}.tf").write_text(RELEASE.format(name=name, values=values))


def check(capsys: pytest.CaptureFixture[str], *arguments: str) -> tuple[int, dict[str, Any]]:
    code = commands.run_command(["check", "--format", "json", *arguments])
    report = json.loads(capsys.readouterr().out)
    jsonschema.validate(report, json.loads((ROOT / "schema/report.schema.json").read_text()))
    return code, report


def list_errors(report: dict[str, Any]) -> list[tuple[str, str]]:
    errors = [finding for finding in report["diagnostics"] if finding["severity"] == "error"]
    return [(error["code"], error["spans"][0]["source"] if error["spans"] else "") for error in errors]


@pytest.mark.parametrize("arguments", [["."], ["consul.tf"], ["--skip-others", "a.yaml"], [".", "consul.tf"]])
def test_mistake_in_a_deployment_is_reported_once(capsys: pytest.CaptureFixture[str], arguments: list[str]) -> None:
    write_release('file("a.yaml")')
    Path("a.yaml").write_text(TYPO)
    code, report = check(capsys, *arguments)
    assert (code, list_errors(report)) == (1, [("unknown-key", "a.yaml")])
    assert [(entry["file"], entry["release"]) for entry in report["deployments"]] == [("consul.tf", "consul")]


def test_values_file_is_checked_only_with_its_other_layers(capsys: pytest.CaptureFixture[str]) -> None:
    write_release('file("a.yaml"), file("b.yaml")')
    Path("a.yaml").write_text("global:\n  tls:\n    enableAutoEncrypt: true\n  federation:\n    enabled: true\n")
    Path("b.yaml").write_text("global:\n  tls:\n    enabled: true\nmeshGateway:\n  enabled: true\n")
    assert check(capsys, ".")[0] == 0
    code, report = check(capsys, "a.yaml")
    assert (code, report["deployments"]) == (1, [])


def test_values_of_another_release_are_never_checked(capsys: pytest.CaptureFixture[str]) -> None:
    write_release("")
    write_release('file("a.yaml")', "vault")
    Path("a.yaml").write_text(TYPO)
    assert check(capsys, ".")[0] == 0


def test_file_without_a_release_of_consul_does_not_pass(capsys: pytest.CaptureFixture[str]) -> None:
    write_release("", "vault")
    code, report = check(capsys, "vault.tf")
    assert (code, list_errors(report)) == (2, [("nothing-checked", "vault.tf")])
    assert check(capsys, "--skip-others", "vault.tf")[0] == 0


def test_another_chart_named_consul_is_no_error_but_does_not_pass(capsys: pytest.CaptureFixture[str]) -> None:
    release = RELEASE.format(name="consul", values="")
    Path("consul.tf").write_text(release.replace("helm.releases.hashicorp.com", "charts.bitnami.com/bitnami"))
    code, report = check(capsys, ".")
    assert (code, list_errors(report), report["deployments"]) == (2, [], [])


def test_summary_counts_what_is_unknown(capsys: pytest.CaptureFixture[str]) -> None:
    write_release("data.external.values.result")
    assert commands.run_command(["check", "."]) == 0
    assert "skipped 1 source that cannot be resolved" in capsys.readouterr().err


def test_plan_is_checked(capsys: pytest.CaptureFixture[str]) -> None:
    after = {"name": "consul", "chart": "hashicorp/consul", "values": [TYPO]}
    change = {"address": "helm_release.consul", "mode": "managed", "type": "helm_release", "change": {"after": after}}
    plan = {"format_version": "1.2", "terraform_version": "1.9.0", "planned_values": {}, "resource_changes": [change]}
    Path("plan.json").write_text(json.dumps(plan))
    code, report = check(capsys, "plan.json")
    assert (code, [code for code, _ in list_errors(report)]) == (1, ["unknown-key"])


def test_build_without_values_lists_the_deployments(capsys: pytest.CaptureFixture[str]) -> None:
    write_release("")
    commands.run_command(["build"])
    assert "consul.tf:1: helm_release.consul" in capsys.readouterr().err
