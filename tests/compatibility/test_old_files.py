"""Files from older chartgen versions still work, and files in a newer format are rejected."""

import hashlib
import shutil
from pathlib import Path

import pytest

from chartgen.chart import index, reader
from chartgen.version import FORMAT
from tests.support.commands import run_chartgen
from tests.support.paths import TESTS

OLD = TESTS / "data" / "0.1.0"
EAST, WEST = "charts/consul-east-0.1.0.tgz", "charts/consul-west-0.1.0.tgz"


@pytest.fixture
def project(tmp_path: Path) -> Path:
    return shutil.copytree(OLD, tmp_path / "project")


def test_build_keeps_published_charts_and_adds_a_patch_version(project: Path) -> None:
    before = {path: path.read_bytes() for path in (project / "charts").glob("*.tgz")}
    # their Consul version has newer default images today
    done = run_chartgen("build", "--consul", "2.0", cwd=project)
    assert done.returncode == 0, done.stderr
    assert {path: path.read_bytes() for path in before} == before
    entries = index.read_index(project / "charts").entries
    assert [[entry["version"] for entry in entries[f"consul-{name}"]] for name in ("east", "west")] == [
        ["0.1.1", "0.1.0"]
    ] * 2


def test_build_with_new_values_takes_the_next_version(project: Path) -> None:
    for name in ("east", "west"):
        with (project / "clusters" / f"{name}.yaml").open("a") as file:
            file.write("global: {logLevel: debug}\n")
    done = run_chartgen("build", cwd=project)
    assert done.returncode == 0, done.stderr
    entries = index.read_index(project / "charts").entries
    for name in ("consul-east", "consul-west"):
        new, old = entries[name]
        assert (old["version"], new["version"] > "0.1.0") == ("0.1.0", True)
        for entry in (new, old):
            archive = (project / "charts" / entry["urls"][0]).read_bytes()
            assert hashlib.sha256(archive).hexdigest() == entry["digest"]
    # the format of the running objects is still that of the .adopted.yaml file
    files = reader.read_chart_files(project / "charts" / str(entries["consul-east"][0]["urls"][0]))
    assert b"sessionAffinity: None" in files["templates/server-service.yaml"]


def test_diff_shows_new_values(project: Path) -> None:
    images = (
        "--set",
        "global.image=hashicorp/consul:2.0.3",
        "--set",
        "global.imageK8S=hashicorp/consul-k8s-control-plane:2.0.3",
    )
    same = run_chartgen("diff", WEST, "clusters/west.yaml", "--consul", "2.0", *images, cwd=project)
    assert (same.returncode, "StatefulSet" in same.stdout) == (0, False)
    changed = run_chartgen("diff", WEST, "clusters/west.yaml", "--set", "global.logLevel=debug", cwd=project)
    assert "StatefulSet" in changed.stdout


def test_verify_names_the_compiler_version_and_how_to_run_it(project: Path) -> None:
    done = run_chartgen("verify", EAST, cwd=project)
    assert done.returncode == 1
    assert "error[made-by-another]: this chart was built by chartgen 0.1.0 (commit 3bb8a56)" in done.stderr
    assert f"uvx --from SOURCE chartgen verify {EAST}" in done.stderr


@pytest.mark.parametrize("file", ["chartgen.yaml", "clusters/east.adopted.yaml"])
def test_file_in_a_newer_format_is_rejected(file: str, project: Path) -> None:
    text = (project / file).read_text()
    (project / file).write_text(f"format: {FORMAT}\n{text}")
    assert run_chartgen("build", cwd=project).returncode == 0
    (project / file).write_text(f"format: {FORMAT + 1}\n{text}")
    done = run_chartgen("build", cwd=project)
    assert "error[newer-format]" in done.stderr
    assert f"found: format {FORMAT + 1}" in done.stderr


def test_chart_in_a_newer_format_is_rejected(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("{}\n")
    assert run_chartgen("build", "-f", "values.yaml", cwd=tmp_path).returncode == 0
    chart_yaml = tmp_path / "charts/consul/0.1.0/Chart.yaml"
    text = chart_yaml.read_text()
    assert f'chartgen/format: "{FORMAT}"' in text
    chart_yaml.write_text(text.replace(f'format: "{FORMAT}"', f'format: "{FORMAT + 1}"'))
    done = run_chartgen("diff", "charts/consul/0.1.0", "values.yaml", cwd=tmp_path)
    assert (done.returncode, "error[newer-format]" in done.stderr) == (2, True)
