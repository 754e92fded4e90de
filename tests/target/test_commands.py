"""Every command uses the same target, says where it came from, and prints no guessed names."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.support.commands import run_chartgen

SERVERS_ONLY = "connectInject: {enabled: false}\n"
PINNED = """\
global:
  image: hashicorp/consul:1.21.5
  imageK8S: hashicorp/consul-k8s-control-plane:1.8.16
"""
FLEET = """\
defaults: {namespace: "mesh-{cluster}"}
charts:
  - {name: "consul-{cluster}", release: "{cluster}", values: ["clusters/{cluster}.yaml"]}
"""


@pytest.fixture
def project(tmp_path: Path) -> Path:
    (tmp_path / "values.yaml").write_text(SERVERS_ONLY)
    return tmp_path


@pytest.fixture
def fleet(tmp_path: Path) -> Path:
    (tmp_path / "chartgen.yaml").write_text(FLEET)
    (tmp_path / "clusters").mkdir()
    (tmp_path / "clusters/eu.yaml").write_text(SERVERS_ONLY)
    return tmp_path


def run_json(directory: Path, *arguments: str) -> Any:
    result = run_chartgen(*arguments, "--format", "json", cwd=directory)
    assert result.returncode == 0, result
    return json.loads(result.stdout)


def build(directory: Path, *options: str) -> Any:
    return run_json(directory, "build", "-f", "values.yaml", *options)["chart"]


def write_manifests(directory: Path, values: Any, **options: Any) -> None:
    (directory / "running.yaml").write_text(chartgen.compile(values, **options).manifests("mesh", "eu", upgrade=True))


def test_build_stays_on_the_previous_consul_version(project: Path) -> None:
    build(project, "--consul", "1.21")
    result = run_chartgen("build", "-f", "values.yaml", "--set", "global.logLevel=debug", cwd=project)
    assert result.stdout.startswith("consul 0.1.1, a patch bump")
    assert "Consul 1.21 (from the previous version: consul 0.1.0)" in result.stderr
    assert "to upgrade, pass --consul 2.0" in result.stderr
    assert "consul-0.1.1.tgz --release RELEASE --namespace NAMESPACE" in result.stdout
    assert "hashicorp/consul:1.21" in run_chartgen("render", "-f", "values.yaml", cwd=project).stdout


def test_fleet_stays_on_the_previous_consul_version(fleet: Path) -> None:
    run_json(fleet, "build", "--consul", "2.0")
    assert run_json(fleet, "build", "--check")["stale"] == []
    (chart,) = run_json(fleet, "build")["charts"]
    assert (chart["written"], chart["target"]["consul"]) == (False, {"value": "2.0", "origin": "previous-version"})


def test_change_of_consul_version_is_major(project: Path) -> None:
    build(project, "--consul", "1.21", "--version", "1.4.0")
    chart = build(project, "--consul", "2.0")
    assert (chart["version"], chart["reason"]) == ("2.0.0", "Consul 1.21 → 2.0")
    result = run_chartgen("build", "-f", "values.yaml", "--consul", "2.1", "--bump", "minor", cwd=project)
    assert "warning[consul-change-not-major]" in result.stderr


def test_removing_a_pinned_server_image_is_major(project: Path) -> None:
    build(project, "--consul", "2.0", "--set", "global.image=hashicorp/consul:1.21.5")
    assert build(project)["reason"] == "Consul 1.21 → 2.0"


def test_diff_takes_the_target_from_the_manifests(project: Path) -> None:
    write_manifests(project, project / "values.yaml", consul="2.0")
    result = run_json(project, "diff", "running.yaml", "values.yaml", "--ignore", "known-hole", "--fail-on", "any")
    assert [result["target"][part]["value"] for part in ("consul", "release", "namespace")] == ["2.0", "mesh", "eu"]
    assert result["diagnostics"] == []


@pytest.mark.parametrize("consul", ["2.0", "2.1"])
@pytest.mark.slow
def test_diff_withholds_the_upgrade_if_the_chart_leaves_pinned_images_behind(tmp_path: Path, consul: str) -> None:
    (tmp_path / "values.yaml").write_text(PINNED)
    write_manifests(tmp_path, tmp_path / "values.yaml")
    archive = build(tmp_path, "--consul", consul, "--lenient")["archive"]
    result = run_chartgen("diff", "running.yaml", archive, "--fail-on", "loses-data", cwd=tmp_path)
    assert result.returncode == 1
    assert "Build with --consul 1.21 to keep" in result.stdout
    assert "helm upgrade" not in result.stdout


@pytest.mark.slow
def test_chart_with_pinned_images_equals_its_own_manifests(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text(PINNED)
    write_manifests(tmp_path, tmp_path / "values.yaml", consul="2.0", strict=False)
    archive = build(tmp_path, "--consul", "2.0", "--lenient")["archive"]
    difference = run_json(tmp_path, "diff", "running.yaml", archive, "--fail-on", "any")["difference"]
    assert (difference["bump"], difference["consul"]) == (None, [])


@pytest.mark.parametrize(
    "command",
    [
        "diff --set server.replicas=3 values.yaml values.yaml,server.storage=5Gi",
        "diff values.yaml values.yaml,server.storageClass=fast -v",
        "diff values.yaml,server.replicas=5 values.yaml,server.replicas=3",
        "runbook uninstall -f values.yaml --format markdown",
    ],
)
def test_commands_have_placeholders_for_an_unknown_release(project: Path, command: str) -> None:
    stdout = run_chartgen(*command.split(), cwd=project).stdout
    commands = " ".join(re.findall(r"(?:kubectl|helm) [a-z]+ [^`\n]*", stdout))
    assert set(re.findall(r"--namespace (\w+)", commands)) == {"NAMESPACE"}
    assert "consul-consul" not in commands
    assert "data-default" not in commands
    assert "Replace RELEASE and NAMESPACE" in stdout


def test_build_file_names_the_release_and_namespace(fleet: Path) -> None:
    assert "helm install eu charts/consul-eu-0.1.0.tgz --namespace mesh-eu" in run_chartgen("build", cwd=fleet).stdout
    assert "namespace: mesh-eu" in run_chartgen("render", "-f", "clusters/eu.yaml", cwd=fleet).stdout
    assert "namespace: other" in run_chartgen("render", "--chart", "consul-eu", "-n", "other", cwd=fleet).stdout
    assert (
        "helm uninstall eu --namespace mesh-eu"
        in run_chartgen("runbook", "uninstall", "--chart", "consul-eu", cwd=fleet).stdout
    )


def test_invalid_namespace_in_the_build_file_is_reported(fleet: Path) -> None:
    (fleet / "chartgen.yaml").write_text(FLEET.replace("mesh-{cluster}", "{cluster}-"))
    assert "error[bad-target-name]: eu- is not a valid namespace name" in run_chartgen("check", cwd=fleet).stdout


@pytest.mark.parametrize("new", ["charts/consul-0.1.0.tgz", "values.yaml"])
@pytest.mark.slow
def test_diff_uses_the_install_time_values_of_the_release_or_says_so(project: Path, new: str) -> None:
    late = ("--late", "server.replicas")
    build(project, *late)
    write_manifests(project, [project / "values.yaml", {"server": {"replicas": 5}}], late=["server.replicas"])
    assert "install-values-not-compared" in run_chartgen("diff", "running.yaml", new, *late, cwd=project).stderr
    (project / "release.yaml").write_text("server: {replicas: 5}\n")
    result = run_json(
        project, "diff", "running.yaml", new, *late, "--install-values", "release.yaml", "--fail-on", "any"
    )
    assert "install-values-not-compared" not in [finding["code"] for finding in result["diagnostics"]]
