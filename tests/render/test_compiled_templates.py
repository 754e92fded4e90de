"""Precompiled templates are refreshed after a change, and errors point to template lines."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

import chartgen
from chartgen.render import environment
from tests.support.paths import ROOT

NOTES = "templates/NOTES.txt.j2"


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    for folder in ("chartgen", "templates", "schema"):
        shutil.copytree(ROOT / folder, tmp_path / folder, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(ROOT / "LICENSE", tmp_path)
    return tmp_path


def build_notes(checkout: Path) -> str:
    shutil.rmtree(checkout / "charts", ignore_errors=True)
    subprocess.run(
        [sys.executable, "-m", "chartgen", "build", "-f", "-", "-o", "charts"],
        input="server: {replicas: 3}\n", text=True, check=True, capture_output=True, cwd=checkout,
        env={**os.environ, "PYTHONPATH": str(checkout)},
    )  # fmt: skip
    return (checkout / "charts/consul/0.1.0/templates/NOTES.txt").read_text()


@pytest.mark.slow
def test_changed_template_is_recompiled(checkout: Path) -> None:
    file = checkout / NOTES
    before = build_notes(checkout)
    module = checkout / "build/compiled_templates.py"
    written = module.stat().st_mtime_ns
    assert build_notes(checkout) == before
    assert module.stat().st_mtime_ns == written
    file.write_text(file.read_text() + "One more line\n")
    assert build_notes(checkout) == before + "One more line\n"


@pytest.mark.slow
def test_read_only_checkout_still_builds(checkout: Path) -> None:
    # a file where the folder would be
    (checkout / "build").write_text("")
    assert "consul" in build_notes(checkout)


def test_errors_have_the_line_of_the_template(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object) -> None:
        raise ZeroDivisionError("a bug")

    # the module is written with the usual filters
    chartgen.compile({})
    monkeypatch.setitem(environment.get_shared_environment().filters, "bool_text", fail)
    with pytest.raises(chartgen.Rejected) as rejected:
        chartgen.compile({"global": {"logJSON": True}})
    places = [finding.spans[0] for finding in rejected.value.diagnostics]
    assert places
    assert [str(place) for place in places if "bool_text" not in place.text] == []
