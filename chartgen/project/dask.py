"""Has the workers of a Dask scheduler compile the charts, on other machines.

Source: "Client" and "Resilience" in the documentation of Dask.distributed. A different worker repeats the work of one that is lost.
"""

import pickle
import platform
import subprocess
import sys
import tempfile
from collections.abc import Generator, Iterator, Mapping, Sequence
from concurrent.futures import Future
from pathlib import Path

from distributed import Client

from chartgen.chart.index import Index
from chartgen.findings import Finding, Rejected
from chartgen.project import pool, portion
from chartgen.project.build import FILE_FIELDS, Build
from chartgen.project.portion import Portion, Result
from chartgen.project.trees import normal
from chartgen.publishing import version as versions
from chartgen.values import files as user_files
from chartgen.version import __version__

# seconds in which a scheduler has to answer, and to have a worker
_PATIENCE = 20
# portions for each thread of a worker that are under way
_AHEAD = 2
# characters of a worker's error that a finding shows
_SHOWN = 300


class OtherProgram(Exception):
    """The worker has a different chartgen or Python; the message says which."""


def program() -> str:
    """The versions of chartgen and Python, which have to be the same everywhere."""
    return f"chartgen {__version__} on Python {platform.python_version()}"


def connect(address: str) -> Client:
    """The scheduler at an address. Raises ConnectionError if there is none, or if it has no workers that fit."""
    try:
        client = Client(address, timeout=_PATIENCE, set_as_default=False)
    except (OSError, ValueError, TypeError) as error:
        raise ConnectionError(f"no scheduler answers at {address}: {error}") from None
    try:
        client.wait_for_workers(1, timeout=_PATIENCE)
        answers = client.run(program, on_error="return")
    except TimeoutError:
        client.close()
        raise ConnectionError(f"the scheduler at {address} has no worker") from None
    # a worker that is lost by now raises OSError
    wrong = {
        worker: answer if isinstance(answer, str) else "no chartgen that fits"
        for worker, answer in sorted(answers.items())
        if answer != program() and not isinstance(answer, OSError)
    }
    if wrong:
        client.close()
        found = ", ".join(f"{worker} has {answer}" for worker, answer in wrong.items())
        raise ConnectionError(f"all workers need {program()}: {found}")
    return client


def run(portions: Sequence[Portion], client: Client) -> Generator[Result, None, None]:
    """The result of each build, in order."""
    executor = client.get_executor(pure=False)

    def submit(some: Portion) -> Future[bytes]:
        files = _files(some)
        if files is not None:
            sent: Future[bytes] = executor.submit(compile_sent, program(), pickle.dumps(some), files)
            return sent
        here: Future[bytes] = Future()
        here.set_result(pickle.dumps(portion.for_each(portion.compile_build, some)))
        return here

    try:
        ahead = _AHEAD * max(1, sum(client.nthreads().values()))
        for some, future in pool.in_order(submit, portions, ahead):
            yield from _received(some, future)
    finally:
        executor.shutdown(wait=False)
        client.close()


def _files(some: Portion) -> dict[str, bytes] | None:
    """The content of each file that the builds read, by its path from the folder of the build file.

    None if a file cannot be read, or if a path is absolute: then only this machine can compile the builds.
    """
    paths = {path for build in some.builds for path in _paths(build, some)}
    if any(Path(path).is_absolute() for path in paths | some.indexes.keys()):
        return None
    try:
        return {normal(path): user_files.read(path) for path in paths}
    except Rejected:
        return None


def _paths(build: Build, some: Portion) -> Iterator[str]:
    """The values, the files that change the chart, and the archives that it is compared with."""
    yield from build.files
    for named in (getattr(build, field) for field in FILE_FIELDS):
        yield from [named] if isinstance(named, str) else named or ()
    index = some.indexes[build.output]
    for entry in versions.compared_with(index, build.name, build.version) if isinstance(index, Index) else ():
        archive = Path(build.output, f"{build.name}-{entry['version']}.tgz")
        if archive.is_file():
            yield str(archive)
    pulled = some.pulled.get((build.output, build.name), ())
    for entry in () if isinstance(pulled, Rejected) else pulled:
        yield from (str(Path(build.output, url)) for url in entry["urls"])


def compile_sent(wanted: str, some: bytes, files: Mapping[str, bytes]) -> bytes:
    """Compiles a pickled Portion on a worker, and returns the pickled results.

    It runs in its own process, as paths are relative to the folder of the build file, and a process has only one current folder.
    """
    if wanted != program():
        raise OtherProgram(program())
    with tempfile.TemporaryDirectory(prefix="chartgen-") as root:
        # some files are above the folder of the build file
        levels = max((path.split("/").count("..") for path in files), default=0)
        folder = Path(root, *["project"] * (levels + 1))
        folder.mkdir(parents=True)
        for path, content in files.items():
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / path).write_bytes(content)
        # -P: Python imports no modules from the project's folder
        command = [sys.executable, "-P", "-c", f"from {portion.__name__} import main; main()"]
        done = subprocess.run(command, input=some, capture_output=True, check=False, cwd=folder)
    if done.returncode:
        error = done.stderr.decode(errors="replace").strip()
        raise ChildProcessError(error[-_SHOWN:] or f"exit code {done.returncode}")
    return done.stdout


def _received(some: Portion, future: Future[bytes]) -> list[Result]:
    try:
        results: list[Result] = pickle.loads(future.result())
        return results
    except OtherProgram as other:
        finding = Finding(
            "other-worker",
            "a worker of the scheduler could compile a different chart, so it compiled none",
            found=str(other),
            expected=program(),
        )
    except Exception as error:
        # the other charts are still built
        finding = Finding(
            "worker-failed",
            "no worker of the scheduler could build this",
            found=f"{type(error).__name__}: {error}"[:_SHOWN],
        )
    return [Result(build, (finding,)) for build in some.builds]
