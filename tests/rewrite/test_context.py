"""Editing one layer keeps the values that override another layer."""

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
