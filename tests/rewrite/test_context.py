"""Editing one layer keeps the values that override another layer."""

import re
from pathlib import Path

import pytest

from tests.support.commands import run_chartgen

OVERRIDE = "global:\n  datacenter: dc1\n"
CHARTS = (
    "charts:\n- {name: alone, values: [prod/values.yaml]}\n- {name: prod, values: [base/*.yaml, prod/values.yaml]}\n"
)


@pytest.fixture
def overlay(tmp_path: Path) -> Path:
    for directory in (".git", "base", "prod"):
        (tmp_path / directory).mkdir()
    (tmp_path / "base/values.yaml").write_text("global:\n  name: consul\n  datacenter: staging\n")
    (tmp_path / "prod/values.yaml").write_text(f"{OVERRIDE}  domain: consul\n")
    return tmp_path / "prod/values.yaml"


@pytest.mark.parametrize("is_listed", [True, False])
@pytest.mark.parametrize(("directory", "file"), [(".", "prod/values.yaml"), ("prod", "values.yaml")])
def test_tidy_keeps_override_of_another_directory(
    overlay: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, directory: str, file: str, is_listed: bool
) -> None:
    if is_listed:
        (tmp_path / "chartgen.yaml").write_text(CHARTS)
    monkeypatch.chdir(tmp_path / directory)
    result = run_chartgen("tidy", file)
    assert overlay.read_text() == OVERRIDE
    assert ("assuming that" in result.stderr) != is_listed


def test_tidy_removes_nothing_above_an_unreadable_layer(
    overlay: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "chartgen.yaml").write_text(CHARTS)
    (tmp_path / "base/values.yaml").write_text("global: [")
    monkeypatch.chdir(tmp_path)
    run_chartgen("tidy", "prod/values.yaml")
    assert overlay.read_text() == f"{OVERRIDE}  domain: consul\n"


@pytest.mark.parametrize("command", ["fix", "tidy", "migrate"])
def test_file_is_checked_for_the_target_of_a_nested_build_file(overlay: Path, tmp_path: Path, command: str) -> None:
    overlay.with_name("chartgen.yaml").write_text("charts: [{name: prod, values: [values.yaml], consul: '1.21'}]")
    findings = [
        re.findall(r"(?m)^(?:error|warning)\[.*", result.stdout + result.stderr)
        for result in (run_chartgen("check", cwd=overlay.parent), run_chartgen(command, "--diff", "prod", cwd=tmp_path))
    ]
    assert "consul:1.21" in str(findings[0])
    assert findings[1] == findings[0]


@pytest.mark.parametrize("command", ["fix", "tidy", "migrate"])
def test_only_a_preview_defaults_to_the_current_directory(overlay: Path, tmp_path: Path, command: str) -> None:
    assert run_chartgen(command, "--diff", cwd=tmp_path) == run_chartgen(command, "--diff", ".", cwd=tmp_path)
    assert run_chartgen(command, cwd=tmp_path).returncode == 2
    assert run_chartgen(command, "--diff", "-f", "prod/values.yaml", cwd=tmp_path).returncode == 2
