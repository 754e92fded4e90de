"""Every summary of a changed chart says whether its upgrade needs an operator."""

import json
import subprocess
from pathlib import Path

import pytest

from tests.support.commands import run_chartgen


def write_project(directory: Path, replicas: int, late: str = "") -> None:
    values = {"server": {"replicas": replicas}, "connectInject": {"enabled": False}}
    (directory / "values.yaml").write_text(json.dumps(values))
    (directory / "chartgen.yaml").write_text(f"charts:\n- name: east\n  values: [values.yaml]\n  late: [{late}]\n")


def commit_project(directory: Path, replicas: int, late: str = "") -> None:
    write_project(directory, replicas, late)
    git = ("git", "-c", "user.name=test", "-c", "user.email=test@example.com")
    for arguments in (("init", "-b", "main"), ("add", "."), ("commit", "-m", "Add a chart")):
        subprocess.run([*git, *arguments], cwd=directory, check=True, capture_output=True)


def summarize(directory: Path, output_format: str) -> tuple[int, str]:
    """Return the exit code of the loses-data gate, and the output that is visible without unfolding anything."""
    flags = ("--changed-since", "main", "--fail-on", "loses-data", "--format", output_format)
    result = run_chartgen("diff", *flags, cwd=directory)
    return result.returncode, result.stdout.partition("<details>")[0]


@pytest.mark.parametrize(
    ("old", "new", "exit_code", "step"),
    [(5, 3, 1, "Remove one server at a time"), (5, 4, 0, "Check that all 5 servers are healthy")],
)
def test_removing_servers_shows_the_key_step(old: int, new: int, exit_code: int, step: str, tmp_path: Path) -> None:
    commit_project(tmp_path, old)
    write_project(tmp_path, new)
    actual_code, comment = summarize(tmp_path, "markdown")
    assert actual_code == exit_code
    assert "needs an operator" in comment and step in comment
    assert "needs an operator" in summarize(tmp_path, "text")[1]
    (chart,) = json.loads(summarize(tmp_path, "json")[1])["charts"]
    assert step in chart["difference"]["needsOperator"]


@pytest.mark.parametrize(("old", "new", "bump"), [("server.replicas", "", "major"), ("", "server.replicas", "minor")])
def test_install_time_keys_determine_the_bump(old: str, new: str, bump: str, tmp_path: Path) -> None:
    commit_project(tmp_path, 3, old)
    write_project(tmp_path, 3, new)
    _, comment = summarize(tmp_path, "markdown")
    assert f"| {bump} |" in comment
    assert ("can no longer be set at install time" in comment) == (bump == "major")
