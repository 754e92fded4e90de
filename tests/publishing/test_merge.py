"""Merging the outputs of several workers gives the same result as a single build."""

import shutil
from pathlib import Path

import pytest

from chartgen.chart import index
from chartgen.findings import Rejected
from chartgen.publishing.merge import merge_directories
from tests.support.commands import run_chartgen

CHARTS = "charts: [{name: a}, {name: b, set: {ui.enabled: false}}, {name: c, set: {server.replicas: 5}}]\n"


def read_files(folder: str) -> dict[str, bytes]:
    root = Path(folder)
    return {path.relative_to(root).as_posix(): path.read_bytes() for path in root.rglob("*") if path.is_file()}


@pytest.fixture(autouse=True)
def built(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Build all charts into `whole`, and again as two shards."""
    monkeypatch.chdir(tmp_path)
    Path("chartgen.yaml").write_text(CHARTS)
    assert run_chartgen("build", "-o", "whole", cwd=tmp_path).returncode == 0
    for part in (1, 2):
        assert run_chartgen("build", "--shard", f"{part}/2", "-o", f"shard-{part}", cwd=tmp_path).returncode == 0


def list_merge_errors(*folders: str, into: str = "out") -> list[str]:
    before = read_files(into)
    with pytest.raises(Rejected) as caught:
        merge_directories(folders, into)
    assert read_files(into) == before
    return [finding.code for finding in caught.value.diagnostics]


def test_merged_shards_equal_a_single_build() -> None:
    for order in (("shard-1", "shard-2"), ("shard-2", "shard-1")):
        shutil.rmtree("out", ignore_errors=True)
        merged = merge_directories(order, "out")
        assert sorted(str(entry["name"]) for entry in merged.added) == ["a", "b", "c"]
        assert read_files("out") == read_files("whole")
        # merging again changes nothing
        assert merge_directories(order, "out").added == ()
        assert read_files("out") == read_files("whole")


def test_shard_can_be_the_destination() -> None:
    merged = merge_directories(["shard-1", "shard-2"], "shard-1")
    assert [entry["name"] for entry in merged.added] == ["b"]
    assert read_files("shard-1") == read_files("whole")


def test_previously_published_charts_are_kept() -> None:
    shutil.copytree("shard-1", "out")
    assert run_chartgen("build", "-o", "out", "--name", "old", "--set", "ui.enabled=true", cwd=Path()).returncode == 0
    merge_directories(["shard-1", "shard-2"], "out")
    assert sorted(index.read_index(Path("out")).entries) == ["a", "b", "c", "old"]
    assert read_files("out").items() >= {k: v for k, v in read_files("whole").items() if k != "index.yaml"}.items()


def test_archives_alone_are_enough() -> None:
    shutil.rmtree("shard-1/a")
    merge_directories(["shard-1"], "out")
    assert "a-0.1.0.tgz" in read_files("out") and not Path("out/a").exists()


def test_conflicting_contents_of_one_version_are_rejected() -> None:
    assert run_chartgen("build", "-o", "other", "--name", "a", "--set", "ui.enabled=true", cwd=Path()).returncode == 0
    assert list_merge_errors("shard-1", "other") == ["version-published"]
    assert list_merge_errors("other", into="whole") == ["version-published"]


def test_all_errors_are_reported_in_one_run() -> None:
    Path("none").mkdir()
    Path("shard-1/a-0.1.0.tgz").unlink()
    archive = Path("shard-2/b-0.1.0.tgz")
    archive.write_bytes(archive.read_bytes()[:-1])
    assert list_merge_errors("none", "shard-1", "shard-2") == ["bad-index", "archive-missing", "archive-differs"]
    assert run_chartgen("index", "merge", "none", cwd=Path()).returncode == 2


def test_index_entry_cannot_point_outside_its_directory() -> None:
    text = Path("shard-2/index.yaml").read_text()
    Path("shard-2/index.yaml").write_text(text.replace("name: b", "name: ../../b"))
    assert list_merge_errors("shard-2") == ["bad-index"]


def test_shard_without_charts_can_be_merged() -> None:
    Path("few").mkdir()
    Path("few/chartgen.yaml").write_text("charts: [{name: only}]\n")
    for number in ("1", "2"):
        built = run_chartgen("build", "--shard", f"{number}/2", "--output-dir", f"s{number}", cwd=Path("few"))
        assert built.returncode == 0, built.stderr
    done = run_chartgen("index", "merge", "s1", "s2", "--output-dir", "charts", cwd=Path("few"))
    assert done.returncode == 0, done.stderr
    assert Path("few/charts/only-0.1.0.tgz").is_file()


def test_shard_without_charts_writes_its_index_to_the_configured_directory() -> None:
    Path("few").mkdir()
    Path("few/chartgen.yaml").write_text("{defaults: {output: dist}, charts: [{name: only}]}\n")
    assert run_chartgen("build", "--shard", "2/2", cwd=Path("few")).returncode == 0
    assert [*Path("few").glob("*/index.yaml")] == [Path("few/dist/index.yaml")]
