"""Compile charts on the workers of a Dask scheduler.

If a worker is lost, another one repeats its work. See "Client" and "Resilience" in the Dask.distributed documentation.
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
from chartgen.project import batch, pool
from chartgen.project.batch import Batch, BuildResult
from chartgen.project.build import FILE_FIELDS, Build
from chartgen.project.file_source import normalize_path
from chartgen.publishing.version import list_comparison_entries
from chartgen.values.files import read_input
from chartgen.version import __version__

# seconds to wait for the scheduler to respond, and again for its first worker
_TIMEOUT_SECONDS = 20
# batches in flight per worker thread
_BATCHES_PER_THREAD = 2
# maximum length of a worker's error message in a finding
_MAX_ERROR_LENGTH = 300


class VersionMismatchError(Exception):
    """Raised when a worker runs a different chartgen or Python version. The message holds the worker's versions."""


def describe_runtime() -> str:
    """Describe the chartgen and Python versions, which must match on every machine."""
    return f"chartgen {__version__} on Python {platform.python_version()}"


def connect_to_scheduler(address: str) -> Client:
    """Connect to a Dask scheduler.

    Raise `ConnectionError` if the scheduler is unreachable, has no workers, or has an incompatible worker.
    """
    try:
        client = Client(address, timeout=_TIMEOUT_SECONDS, set_as_default=False)
    except (OSError, ValueError, TypeError) as error:
        raise ConnectionError(f"cannot connect to a scheduler at {address}: {error}") from None
    try:
        client.wait_for_workers(1, timeout=_TIMEOUT_SECONDS)
        responses = client.run(describe_runtime, on_error="return")
    except TimeoutError:
        client.close()
        raise ConnectionError(f"the scheduler at {address} has no workers") from None
    # a worker that has been lost in the meantime yields an OSError
    incompatible = {
        worker: response if isinstance(response, str) else "no compatible chartgen"
        for worker, response in sorted(responses.items())
        if response != describe_runtime() and not isinstance(response, OSError)
    }
    if incompatible:
        client.close()
        details = ", ".join(f"{worker} has {response}" for worker, response in incompatible.items())
        raise ConnectionError(f"all workers must run {describe_runtime()}: {details}")
    return client


def run_batches(batches: Sequence[Batch], client: Client) -> Generator[BuildResult, None, None]:
    """Compile the batches on the workers and yield each build's result in order. Close the client afterward."""
    executor = client.get_executor(pure=False)

    def submit_batch(work: Batch) -> Future[bytes]:
        files = _read_batch_files(work)
        if files is not None:
            remote_future: Future[bytes] = executor.submit(
                compile_on_worker, describe_runtime(), pickle.dumps(work), files
            )
            return remote_future
        local_future: Future[bytes] = Future()
        local_future.set_result(pickle.dumps(batch.map_builds(batch.compile_and_stage_build, work)))
        return local_future

    try:
        max_pending = _BATCHES_PER_THREAD * max(1, sum(client.nthreads().values()))
        for work, future in pool.submit_in_order(submit_batch, batches, max_pending):
            yield from _receive_results(work, future)
    finally:
        executor.shutdown(wait=False)
        client.close()


def _read_batch_files(batch: Batch) -> dict[str, bytes] | None:
    """Return the content of each file that a batch reads, keyed by its path relative to the build file.

    Return None if a file is unreadable or a path is absolute; such a batch can only be compiled locally.
    """
    paths = {path for build in batch.builds for path in _iter_input_paths(build, batch)}
    if any(Path(path).is_absolute() for path in paths | batch.indexes.keys()):
        return None
    try:
        return {normalize_path(path): read_input(path) for path in paths}
    except Rejected:
        return None


def _iter_input_paths(build: Build, batch: Batch) -> Iterator[str]:
    """Yield the path of every file that a build reads, including the archives of earlier chart versions."""
    yield from build.files
    for field_value in (getattr(build, field) for field in FILE_FIELDS):
        yield from [field_value] if isinstance(field_value, str) else field_value or ()
    index = batch.indexes[build.output]
    for entry in list_comparison_entries(index, build.name, build.version) if isinstance(index, Index) else ():
        archive = Path(build.output, f"{build.name}-{entry['version']}.tgz")
        if archive.is_file():
            yield str(archive)
    pulled = batch.pulled.get((build.output, build.name), ())
    for entry in () if isinstance(pulled, Rejected) else pulled:
        yield from (str(Path(build.output, url)) for url in entry["urls"])


def compile_on_worker(expected_versions: str, pickled_batch: bytes, files: Mapping[str, bytes]) -> bytes:
    """Compile a pickled `Batch` on a worker and return the pickled results.

    This uses a subprocess, because paths are relative to the build file and a process has only one working directory.
    """
    if expected_versions != describe_runtime():
        raise VersionMismatchError(describe_runtime())
    with tempfile.TemporaryDirectory(prefix="chartgen-") as root:
        # nest the directory, because some files are above the directory of the build file
        levels = max((path.split("/").count("..") for path in files), default=0)
        directory = Path(root, *["project"] * (levels + 1))
        directory.mkdir(parents=True)
        for path, content in files.items():
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_bytes(content)
        # -P keeps Python from importing modules from the project directory
        command = [sys.executable, "-P", "-c", f"from {batch.__name__} import main; main()"]
        process = subprocess.run(command, input=pickled_batch, capture_output=True, check=False, cwd=directory)
    if process.returncode:
        error = process.stderr.decode(errors="replace").strip()
        raise ChildProcessError(error[-_MAX_ERROR_LENGTH:] or f"exit code {process.returncode}")
    return process.stdout


def _receive_results(batch: Batch, future: Future[bytes]) -> list[BuildResult]:
    """Wait for a batch's results. If the worker failed, return an error finding for each build."""
    try:
        results: list[BuildResult] = pickle.loads(future.result())
        return results
    except VersionMismatchError as other:
        finding = Finding(
            "other-worker",
            "a worker runs a different chartgen or Python version, so it did not compile the chart",
            found=str(other),
            expected=describe_runtime(),
        )
    except Exception as error:
        # the other charts are still built
        finding = Finding(
            "worker-failed",
            "no worker could build this chart",
            found=f"{type(error).__name__}: {error}"[:_MAX_ERROR_LENGTH],
        )
    return [BuildResult(build, (finding,)) for build in batch.builds]
