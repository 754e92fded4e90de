"""Publishing writes the directory and the archive atomically, even when interrupted."""

import hashlib
import io
import os
import random
import re
import signal
import subprocess
import sys
import tarfile
import threading
import time
from pathlib import Path

import pytest

import chartgen
from chartgen.chart.published import read_published_charts
from chartgen.values import source
from tests.support.commands import run_process
from tests.support.directories import list_names, read_files

VALUES = {"server": {"replicas": 3}}
PUBLISHED = {"consul", "consul-0.1.0.tgz", "index.yaml"}


def read_archive(path: Path) -> dict[str, bytes]:
    with tarfile.open(fileobj=io.BytesIO(path.read_bytes())) as tar:
        return {one.name.partition("/")[2]: tar.extractfile(one).read() for one in tar.getmembers()}  # type: ignore[union-attr]


def test_directory_and_archive_have_the_same_files(tmp_path: Path) -> None:
    chart = chartgen.compile(VALUES)
    for _ in range(2):
        made = chart.publish(tmp_path)
        assert read_files(made.folder) == read_archive(made.archive)
        assert list_names(tmp_path) == PUBLISHED
        assert list_names(tmp_path / "consul") == {"0.1.0"}


@pytest.mark.parametrize("what", ["folder", "archive"])
def test_unrelated_directory_is_not_overwritten(what: str, tmp_path: Path) -> None:
    chart = chartgen.compile(VALUES)
    taken = tmp_path / ("consul/0.1.0" if what == "folder" else "consul-0.1.0.tgz")
    taken.mkdir(parents=True)
    (taken / "thesis.tex").write_text("years of work")
    with pytest.raises(FileExistsError):
        chart.publish(tmp_path)
    if what == "folder":
        with pytest.raises(FileExistsError):
            chart.write(taken)
    assert list_names(taken) == {"thesis.tex"}
    assert {path.name for path in tmp_path.rglob("*") if path.name.startswith(".")} == set()


def test_failure_restores_the_old_chart(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    made = chartgen.compile(VALUES).publish(tmp_path)
    folder, archive = made.folder, made.archive
    before = read_files(folder), archive.read_bytes()
    # versions that are not in the index are unpublished and may be replaced
    index = tmp_path / "index.yaml"
    index.write_text("entries: {}\n")
    real = Path.replace

    def fails(path: Path, target: Path) -> Path:
        if target == archive:
            raise KeyboardInterrupt
        return real(path, target)

    monkeypatch.setattr(Path, "replace", fails)
    with pytest.raises(KeyboardInterrupt):
        chartgen.compile({"server": {"replicas": 5}}).publish(tmp_path)
    assert (read_files(folder), archive.read_bytes()) == before
    assert index.read_text() == "entries: {}\n"
    archive.unlink()
    (folder / "Chart.yaml").rename(tmp_path / "kept")
    with pytest.raises(FileExistsError):
        chartgen.compile(VALUES).publish(tmp_path)


def list_consistent_versions(folder: Path) -> list[str]:
    """Return the indexed versions, asserting that the directory and archive of each are identical."""
    if not (folder / "index.yaml").exists():
        return []
    entries = source.read_file(str(folder / "index.yaml")).data["entries"]["consul"]
    for one in entries:
        packed = folder / one["urls"][0]
        assert hashlib.sha256(packed.read_bytes()).hexdigest() == one["digest"]
        assert read_archive(packed) == read_files(folder / "consul" / one["version"])
    return [one["version"] for one in entries]


def start_build(values: Path, out: Path) -> subprocess.Popen[bytes]:
    return subprocess.Popen(
        [sys.executable, "-m", "chartgen", "build", "-f", str(values), "-o", str(out), "--ignore", "different-cluster"],
        stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
    )  # fmt: skip


def wait_for_exit(process: subprocess.Popen[bytes]) -> int:
    process.communicate()
    return process.returncode


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["SIGINT", "SIGTERM", "SIGKILL"])
def test_killed_builds_leave_a_consistent_index(ending: str, tmp_path: Path) -> None:
    """Kill builds at random times. Indexed charts exist, and the next build continues from them."""
    values, out = tmp_path / "values.yaml", tmp_path / "out"
    values.write_text("{}")
    started = time.monotonic()
    assert wait_for_exit(start_build(values, out)) == 0
    length = time.monotonic() - started
    moments = random.Random(ending)
    for number in range(int(os.environ.get("CHARTGEN_KILLS", "7"))):
        values.write_text(f"server: {{replicas: {3 if number % 2 else 5}}}\n")
        process = start_build(values, out)
        # most files are written at the end
        time.sleep(length * moments.choice((moments.random(), 0.7 + 0.5 * moments.random())))
        process.send_signal(getattr(signal, ending))
        told = process.communicate()[1].decode()
        # Python prints its own message if it is interrupted during startup
        assert "/chartgen/" not in told.partition("Traceback")[2] or process.returncode < 0, told
        assert list_consistent_versions(out)
        assert ending == "SIGKILL" or not [name for name in list_names(out) if name.startswith(".")]
    assert wait_for_exit(start_build(values, out)) == 0
    newest = list_consistent_versions(out)[0]
    assert {f"consul-{newest}.tgz", "index.yaml"} <= list_names(out)


@pytest.mark.slow
def test_concurrent_builds_are_all_published(tmp_path: Path) -> None:
    """Each build picks a different version."""
    processes = []
    for replicas in (1, 3, 5, 7):
        values = tmp_path / f"{replicas}.yaml"
        values.write_text(f"server: {{replicas: {replicas}}}\n")
        processes.append(start_build(values, tmp_path / "out"))
    results = [(one.communicate()[1].decode(), one.returncode) for one in processes]
    assert [re.sub(r"(?m)^(target: |Replace RELEASE).*\n", "", stderr) for stderr, _ in results] == [""] * 4
    assert [exit_code for _, exit_code in results] == [0] * 4
    assert len(list_consistent_versions(tmp_path / "out")) == 4
    assert list_names(tmp_path / "out" / "consul") == set(list_consistent_versions(tmp_path / "out"))


def test_threads_publish_one_version_once(tmp_path: Path) -> None:
    charts = [chartgen.compile({"server": {"replicas": number}}) for number in (1, 3, 5)]
    errors: list[BaseException] = []

    def publish(chart: chartgen.Chart) -> None:
        for _ in range(5):
            try:
                chart.publish(tmp_path)
            except BaseException as error:
                errors.append(error)

    threads = [threading.Thread(target=publish, args=(chart,)) for chart in charts]
    for one in threads:
        one.start()
    for one in threads:
        one.join()
    assert list_consistent_versions(tmp_path) == ["0.1.0"]
    # those that came second, each time
    refused = [error for error in errors if isinstance(error, chartgen.Rejected)]
    assert [error.diagnostics[0].code for error in refused] == ["version-published"] * 10
    assert len(errors) == 10
    assert list_names(tmp_path) == PUBLISHED


def test_published_version_is_not_overwritten(tmp_path: Path) -> None:
    first = chartgen.compile(VALUES).publish(tmp_path)
    before = {path: path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()}
    again = chartgen.compile(VALUES).publish(tmp_path)
    assert (first.written, again.written, again.digest) == (True, False, first.digest)
    other = chartgen.compile({"server": {"replicas": 5}})
    with pytest.raises(chartgen.Rejected) as refused:
        other.publish(tmp_path)
    told = refused.value.diagnostics[0]
    assert (told.code, told.expected) == ("version-published", f"sha256 {first.digest}")
    assert told.found == f"sha256 {hashlib.sha256(other.archive()).hexdigest()}"
    assert {path: path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()} == before


def test_missing_files_of_a_published_chart_are_restored(tmp_path: Path) -> None:
    made = chartgen.compile(VALUES).publish(tmp_path)
    (made.folder / "values.yaml").unlink()
    made.archive.unlink()
    assert chartgen.compile(VALUES).publish(tmp_path).written
    assert list_consistent_versions(tmp_path) == ["0.1.0"]


def test_leftovers_of_killed_builds_are_removed(tmp_path: Path) -> None:
    for name, age in (("a" * 16, 7200), ("b" * 16, 60), ("notes", 7200)):
        (tmp_path / f".chartgen-{name}").mkdir()
        then = time.time() - age
        os.utime(tmp_path / f".chartgen-{name}", (then, then))
    chartgen.compile(VALUES).publish(tmp_path)
    assert list_names(tmp_path) == {*PUBLISHED, ".chartgen-" + "b" * 16, ".chartgen-notes"}


def test_unwritable_output_is_reported(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    told = run_process("build", "-f", "-", "-o", "file", stdin="{}", cwd=tmp_path)
    assert (told.returncode, told.stderr.count("\n"), told.stderr.startswith("error: ")) == (2, 1, True)
    (tmp_path / "consul" / "0.1.0").mkdir(parents=True)
    (tmp_path / "consul" / "0.1.0" / "mine").write_text("")
    told = run_process("build", "-f", "-", "-o", ".", stdin="{}", cwd=tmp_path)
    assert told.returncode == 2
    assert told.stderr.startswith(
        "error: consul/0.1.0: was not replaced because it is not a chart that chartgen compiled"
    )


@pytest.mark.skipif(os.name != "posix", reason="symbolic links")
def test_output_directory_can_be_a_symlink(tmp_path: Path) -> None:
    (tmp_path / "disk").mkdir()
    (tmp_path / "charts").symlink_to("disk")
    chartgen.compile(VALUES).publish(tmp_path / "charts")
    assert list_names(tmp_path / "disk") == PUBLISHED


def test_charts_in_hidden_directories_are_not_published(tmp_path):
    """Without an index, every chart in the directory counts as published, except staged charts."""
    chart = chartgen.compile(VALUES)
    for folder in (".chartgen-1/consul", ".git/consul/0.1.0"):
        chart.write(tmp_path / folder)
    assert read_published_charts(tmp_path).entries == {}
    chart.write(tmp_path / "consul/0.1.0")
    assert [*read_published_charts(tmp_path).entries] == ["consul"]


def test_committed_chart_without_a_semantic_version_is_not_published(tmp_path: Path) -> None:
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    (tmp_path / ".gitignore").write_text("index.yaml\n*.tgz\n")
    chart_yaml = chartgen.compile(VALUES).publish(tmp_path, folder="name").folder / "Chart.yaml"
    chart_yaml.write_text(re.sub("(?m)^version: .*", "version: dev", chart_yaml.read_text()))
    assert [entry["version"] for entry in read_published_charts(tmp_path).entries["consul"]] == ["0.1.0"]
