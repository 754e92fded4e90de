"""Dask workers build the same files as a local build, even after failures."""

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from contextlib import ExitStack, contextmanager

import pytest

from chartgen.chart import index
from chartgen.project import dask as fleet_dask
from chartgen.version import __version__
from tests.support import fleets
from tests.support.commands import run_process
from tests.support.directories import read_files
from tests.support.paths import ROOT

# timeout in seconds
PATIENCE = 120


@contextmanager
def run_dask_program(name, *options, folder, code=ROOT):
    """Run a Dask program with the chartgen in the directory `code`."""
    with (folder / f"{name}-{time.monotonic_ns()}.log").open("wb") as log:
        process = subprocess.Popen(
            [sys.executable, "-m", f"distributed.cli.dask_{name}", "--no-dashboard", *options],
            cwd=folder, stdout=log, stderr=log, env={**os.environ, "PYTHONPATH": str(code)},
        )  # fmt: skip
    try:
        yield process
    finally:
        process.kill()
        process.wait()


class Dask:
    """A local scheduler and its workers."""

    def __init__(self, folder):
        self.folder = folder
        self.workers = []
        self._stack = ExitStack()
        file = folder / "scheduler.json"
        options = ("--host", "127.0.0.1", "--port", "0", "--scheduler-file", str(file))
        self._stack.enter_context(run_dask_program("scheduler", *options, folder=folder))
        for _ in range(PATIENCE * 10):
            if file.exists() and file.stat().st_size:
                break
            time.sleep(0.1)
        self.address = json.loads(file.read_text())["address"]

    def start_worker(self, code=ROOT):
        own = self.folder / f"worker-{len(self.workers)}"
        options = (self.address, "--nthreads", "1", "--no-nanny", "--local-directory", str(own))
        self.workers.append(
            self._stack.enter_context(run_dask_program("worker", *options, folder=self.folder, code=code))
        )

    def wait_for_workers(self, count):
        script = "import sys, distributed; distributed.Client(sys.argv[1]).wait_for_workers(*map(int, sys.argv[2:]))"
        subprocess.run([sys.executable, "-c", script, self.address, str(count), str(PATIENCE)], check=True)

    def close(self):
        self._stack.close()


@pytest.fixture
def dask(tmp_path_factory):
    started = Dask(tmp_path_factory.mktemp("dask"))
    try:
        for _ in range(2):
            started.start_worker()
        yield started
    finally:
        started.close()


@pytest.fixture
def twice(tmp_path):
    """Write the same fleet to two directories, with some invalid files and a base above the build file."""
    first, second = tmp_path / "here" / "fleet", tmp_path / "there" / "fleet"
    first.mkdir(parents=True)
    fleets.write_fleet(first, 40, seed=3, mistakes=0.1)
    shutil.move(first / "base.yaml", first.parent / "base.yaml")
    build_file = (first / "chartgen.yaml").read_text()
    assert "base.yaml" in build_file
    (first / "chartgen.yaml").write_text(build_file.replace("base.yaml", "../base.yaml"))
    shutil.copytree(first.parent, second.parent)
    return first, second


@pytest.fixture
def nobody():
    """Yield an address on which nothing listens."""
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        yield f"tcp://127.0.0.1:{bound.getsockname()[1]}"


def build(folder, *options):
    """Return the exit code and output of a build."""
    done = run_process("build", "--format", "json", *options, cwd=folder)
    return done.returncode, json.loads(done.stdout)


def start_build(folder, address):
    """Start a build and wait until it has written some of its charts."""
    process = subprocess.Popen(
        [sys.executable, "-m", "chartgen", "build", "--quiet", "--scheduler", address],
        cwd=folder,
        stderr=subprocess.DEVNULL,
        # a shell's background job ignores the signal, and so would this one
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    )
    for _ in range(PATIENCE * 20):
        if list((folder / "charts").glob(".chartgen-*/**/*.tgz")):
            return process
        time.sleep(0.05)
    process.kill()
    raise AssertionError("no chart was ready, or all of them were at once")


@pytest.mark.slow
def test_workers_build_the_same_charts(dask, twice):
    here, there = twice
    assert build(there, "--scheduler", dask.address) == build(here)
    assert read_files(there) == read_files(here)
    assert len(index.read_index(here / "charts").entries) > 25
    # after a change in some files, the next version depends on the published chart
    for folder in twice:
        for path in sorted((folder / "clusters").rglob("*.yaml"))[::4]:
            path.write_text(path.read_text() + "\nsyncCatalog: {logLevel: debug}\n")
    code, answer = build(there, "--scheduler", dask.address)
    assert (code, answer) == build(here)
    assert read_files(there) == read_files(here)
    assert any(chart["step"] for chart in answer["charts"])


@pytest.mark.slow
def test_build_survives_the_death_of_a_worker(dask, twice):
    here, there = twice
    process = start_build(there, dask.address)
    dask.workers[0].kill()
    assert process.wait(PATIENCE) == build(here)[0]
    assert read_files(there) == read_files(here)


@pytest.mark.slow
def test_interruption_leaves_complete_charts(dask, twice):
    _, there = twice
    process = start_build(there, dask.address)
    process.send_signal(signal.SIGINT)
    assert process.wait(PATIENCE) == 130
    for name, (entry, *_) in index.read_index(there / "charts").entries.items():
        assert (there / "charts" / f"{name}-{entry['version']}.tgz").is_file()
    assert not list((there / "charts").glob(".chartgen-*"))


def change_version(folder):
    for name in ("chartgen", "templates", "schema"):
        shutil.copytree(ROOT / name, folder / name)
    shutil.copy(ROOT / "LICENSE", folder)
    version = folder / "chartgen" / "version.py"
    version.write_text(version.read_text().replace(f'"{__version__}"', '"9.9.9"'))


def break_package(folder):
    # shadows the installed chartgen
    (folder / "chartgen").mkdir(parents=True)
    (folder / "chartgen" / "__init__.py").write_text("")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("install", "found"), [(change_version, "has chartgen 9.9.9 on"), (break_package, "has no compatible chartgen")]
)
def test_worker_with_a_different_chartgen_is_rejected(install, found, tmp_path, twice):
    _, there = twice
    install(tmp_path / "code")
    (tmp_path / "dask").mkdir()
    dask = Dask(tmp_path / "dask")
    try:
        dask.start_worker()
        dask.start_worker(tmp_path / "code")
        dask.wait_for_workers(2)
        done = run_process("build", "--scheduler", dask.address, cwd=there)
    finally:
        dask.close()
    assert (done.returncode, done.stdout) == (2, ""), done.stderr
    assert found in done.stderr and done.stderr.count("tcp://") == 1
    assert not list((there / "charts").rglob("*.tgz"))


def test_worker_that_joins_later_checks_the_versions_itself():
    with pytest.raises(fleet_dask.VersionMismatchError, match="Python"):
        fleet_dask.compile_on_worker("chartgen 9.9.9 on Python 3.11.0", b"", {})


@pytest.mark.slow
def test_unreachable_scheduler_is_reported(nobody, twice):
    here, _ = twice
    for address in (nobody, "nonsense://"):
        done = run_process("build", "--scheduler", address, cwd=here)
        assert done.returncode == 2
        assert f"cannot connect to a scheduler at {address}" in done.stderr
        assert not (here / "charts").exists() or not list((here / "charts").iterdir())


@pytest.mark.slow
def test_scheduler_needs_a_build_file_and_builds(nobody, twice):
    here, _ = twice
    done = run_process("build", "-f", "base.yaml", "--scheduler", nobody, cwd=here.parent)
    assert (done.returncode, "chartgen.yaml" in done.stderr) == (2, True)
    done = run_process("build", "--check", "--scheduler", nobody, cwd=here)
    assert (done.returncode, "--check" in done.stderr) == (2, True)
