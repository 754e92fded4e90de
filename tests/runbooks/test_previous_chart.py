"""The builds in a runbook reproduce the previous chart version, or the runbook is rejected."""

import shlex
from pathlib import Path

import pytest

from tests.support.commands import run_chartgen

PATCHES = "objects:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: extra}}\n"
RECORDED = ("--mirror", "registry.example.com/m", "--kube-version", "1.33", "--late", "server.replicas")
RUNBOOK = ("runbook", "resize-storage", "-f", "values.yaml", "--format", "markdown")


def build(directory: Path, *options: str) -> None:
    (directory / "values.yaml").write_text("server: {replicas: 3}\n")
    (directory / "patches.yaml").write_text(PATCHES)
    result = run_chartgen("build", "-f", "values.yaml", *options, cwd=directory)
    assert result.returncode == 0, result.stderr


def test_recorded_flags_are_inherited(tmp_path: Path) -> None:
    build(tmp_path, *RECORDED)
    result = run_chartgen(*RUNBOOK, cwd=tmp_path)
    assert f"chartgen build -f values.yaml {shlex.join(RECORDED)} --consul 2.1 " in result.stdout, result.stderr
    assert "--reset-then-reuse-values" in result.stdout


@pytest.mark.parametrize(
    ("options", "missing"),
    [(("--patches", "patches.yaml"), "--patches"), (("--set", "ui.enabled=false"), "ui.enabled")],
)
def test_build_that_drops_an_input_is_not_printed(options: tuple[str, ...], missing: str, tmp_path: Path) -> None:
    build(tmp_path, *options)
    result = run_chartgen(*RUNBOOK, cwd=tmp_path)
    assert (result.returncode, result.stdout) == (2, "")
    assert missing in result.stderr
    assert shlex.join(options) in run_chartgen(*RUNBOOK, *options, cwd=tmp_path).stdout
    assert run_chartgen("runbook", "uninstall", "-f", "values.yaml", cwd=tmp_path).returncode == 0


def test_unknown_consul_version_is_not_guessed(tmp_path: Path) -> None:
    assert "chartgen build --consul CONSUL_VERSION " in run_chartgen("runbook", "resize-storage", cwd=tmp_path).stdout
    assert run_chartgen("build", "--consul", "CONSUL_VERSION", cwd=tmp_path).returncode == 2


def test_builds_do_not_read_standard_input(tmp_path: Path) -> None:
    result = run_chartgen("runbook", "resize-storage", "-f", "-", stdin="server: {replicas: 3}\n", cwd=tmp_path)
    assert "chartgen build -f PIPED_FILE " in result.stdout
