"""`diff --install-values` fails if the new chart rejects values that `helm upgrade` would reuse."""

import json
import os
import shlex
from pathlib import Path
from typing import Any

import helm_python
import pytest

import chartgen
from tests.support import engine
from tests.support.commands import run_chartgen

VALUES = {"global": {"name": "consul"}, "connectInject": {"enabled": False}}
RELEASE_VALUES = {"global": {"logLevel": "debug", "datacenter": "eu"}, "server": {"replicas": 5}}
CHART = "charts/consul-0.1.0.tgz"


def compare(directory: Path, release_values: Any, late: list[str], new: str = CHART) -> tuple[int, Any]:
    """Compare a release that has these values with a chart that has these install-time keys."""
    running = chartgen.compile([VALUES, release_values]).manifests("mesh", "infra", upgrade=True)
    (directory / "running.yaml").write_text(running)
    (directory / "release.yaml").write_text(json.dumps(release_values))
    (directory / "values.yaml").write_text(json.dumps(VALUES))
    chartgen.compile(VALUES, late=late).publish(directory / "charts")
    flags = ("--install-values", "release.yaml", "--fail-on", "refused", "--format", "json")
    result = run_chartgen("diff", "running.yaml", new, *flags, *(f"--late={key}" for key in late), cwd=directory)
    return result.returncode, json.loads(result.stdout)["difference"]


def list_commands(difference: Any) -> list[str]:
    return [command for action in difference["consul"][0]["actions"] for command in action["commands"]]


def test_baked_value_is_rejected_and_the_command_keeps_the_install_time_values(tmp_path: Path) -> None:
    exit_code, difference = compare(tmp_path, RELEASE_VALUES, ["server.replicas", "global.datacenter"])
    assert (exit_code, difference["consequence"]) == (1, "refused")
    assert "global.logLevel" in difference["consul"][0]["reason"]
    (command,) = list_commands(difference)
    assert shlex.split(command) == [
        *("helm", "upgrade", "mesh", CHART, "--namespace", "infra", "--reset-values"),
        *("--set-json", 'global.datacenter="eu"', "--set-json", "server.replicas=5"),
    ]
    folder = tmp_path / "charts/consul/0.1.0"
    with pytest.raises(helm_python.HelmError, match=r"global\.logLevel"):
        engine.render(folder, values=RELEASE_VALUES)
    assert engine.render(folder, values={"global": {"datacenter": "eu"}, "server": {"replicas": 5}})


@pytest.mark.parametrize("new", [CHART, "values.yaml"])
def test_harmful_upgrade_gets_no_command(tmp_path: Path, new: str) -> None:
    exit_code, difference = compare(tmp_path, RELEASE_VALUES, [], new)
    assert (exit_code, difference["consequence"], list_commands(difference)) == (1, "refused", [])


def test_values_that_equal_the_baked_ones_are_accepted(tmp_path: Path) -> None:
    exit_code, difference = compare(tmp_path, {**VALUES, "server": {"replicas": 5}}, ["server.replicas"])
    assert (exit_code, difference["consul"]) == (0, [])


def test_command_has_no_secret(tmp_path: Path) -> None:
    token = "9f1c2d3e-aaaa-bbbb-cccc-1234567890ab"
    release_values = {"global": {"logLevel": "debug"}, "server": {"extraLabels": {"token": token}}}
    _, difference = compare(tmp_path, release_values, ["server.extraLabels"])
    assert list_commands(difference)[0].endswith("--reset-values --values FILE")
    assert token not in json.dumps(difference["consul"])


def test_gate_fails_until_it_knows_the_install_time_values(tmp_path: Path) -> None:
    compare(tmp_path, {}, ["server.replicas"])
    gate = ("diff", "running.yaml", CHART, "--fail-on", "loses-data")
    result = run_chartgen(*gate, cwd=tmp_path)
    assert (result.returncode, result.stdout) == (1, "")
    assert f"--install-values {os.devnull}" in result.stderr
    assert run_chartgen(*gate, "--install-values", os.devnull, cwd=tmp_path).returncode == 0


def test_gate_fails_if_helm_printed_no_values(tmp_path: Path) -> None:
    compare(tmp_path, {}, ["server.replicas"])
    reader, writer = os.pipe()
    os.close(writer)
    flags = ("--fail-on", "refused", "--install-values", f"/dev/fd/{reader}")
    result = run_chartgen("diff", "running.yaml", CHART, *flags, cwd=tmp_path)
    os.close(reader)
    assert result.returncode == 1
    assert "--install-values is empty" in result.stderr


def test_gate_compares_two_versions_of_a_chart_without_the_release(tmp_path: Path) -> None:
    compare(tmp_path, {}, ["server.replicas"])
    result = run_chartgen("diff", CHART, "values.yaml", "--late=server.replicas", "--fail-on", "any", cwd=tmp_path)
    assert result.returncode == 0, result.stderr
