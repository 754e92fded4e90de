"""Pull the newest chart versions from their registries, with a timeout.

If a registry accepts a connection but never responds, Helm's engine blocks for more than a minute and cannot be
interrupted. It therefore runs in a separate process, which is killed once no result has arrived for a few seconds.
"""

import tempfile
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor, as_completed
from contextlib import suppress
from multiprocessing.connection import Connection
from typing import TypeAlias

from chartgen.chart.index import Entry
from chartgen.findings import Finding, Rejected, Span
from chartgen.project import pool
from chartgen.project.build import Build
from chartgen.publishing import registry
from chartgen.publishing.version import AUTO

# the newest versions of a chart in a registry, or the error from pulling them
PullResult: TypeAlias = tuple[Entry, ...] | Rejected
# seconds without a result after which the remaining pulls are abandoned
_TIMEOUT_SECONDS = 5
# concurrent pulls per registry
_MAX_CONCURRENT_PULLS = 8


def pull_latest_charts(builds: Sequence[Build], directory: str, *, plain_http: bool) -> list[PullResult]:
    """Pull the newest charts from each build's registry into `directory`, and return one result per build.

    The result is empty for a build that has no registry, has a fixed version, or has errors in its entry.
    """
    results: dict[int, PullResult] = {}
    requested = [
        position
        for position, build in enumerate(builds)
        if build.registry and build.version == AUTO and not build.findings
    ]
    if requested:
        context = pool.get_process_context()
        receiver, sender = context.Pipe(duplex=False)
        arguments = ([(position, builds[position]) for position in requested], directory, plain_http, sender)
        process = context.Process(target=_pull_and_send_charts, args=arguments, daemon=True)
        process.start()
        # close the parent's copy, so that the child's exit raises EOFError
        sender.close()
        try:
            # wait for "ready" without a timeout: a busy machine may be slow to start the process
            receiver.recv()
            while len(results) < len(requested) and receiver.poll(_TIMEOUT_SECONDS):
                position, result = receiver.recv()
                if not isinstance(result, (tuple, Rejected)):
                    raise result
                results[position] = result
        except EOFError:
            raise ChildProcessError("the process that queries registries exited unexpectedly") from None
        finally:
            process.kill()
            process.join()
    return [
        results.get(position, _create_timeout_error(build) if position in requested else ())
        for position, build in enumerate(builds)
    ]


def _pull_and_send_charts(
    builds: Sequence[tuple[int, Build]], directory: str, plain_http: bool, sender: Connection
) -> None:
    """Pull each chart and send the results as they arrive. An unresponsive registry does not block the others."""
    pool.initialize_worker()
    with suppress(Rejected):
        registry.load_helm_engine()
    sender.send("ready")
    pools = {build.registry: ThreadPoolExecutor(_MAX_CONCURRENT_PULLS) for _, build in builds}
    futures: dict[Future[PullResult], int] = {
        pools[build.registry].submit(_pull_chart, build, directory, plain_http): position for position, build in builds
    }
    for future in as_completed(futures):
        sender.send((futures[future], future.exception() or future.result()))


def _pull_chart(build: Build, directory: str, plain_http: bool) -> PullResult:
    """Pull the newest versions of one chart into `directory`, and return their index entries or the error."""
    destination = tempfile.mkdtemp(dir=directory)
    try:
        return registry.pull_newest_versions(
            str(build.registry), build.name, destination, root=build.output, plain_http=plain_http
        )
    except Rejected as rejected:
        return rejected


def _create_timeout_error(build: Build) -> Rejected:
    host = str(build.registry).removeprefix(registry.SCHEME).partition("/")[0]
    finding = Finding(
        "registry-unreachable",
        f"{host} is not responding",
        spans=(Span(str(build.registry), 0, 0),),
        found=f"no response within {_TIMEOUT_SECONDS} seconds",
        hint=f"check that a registry is running at {host}",
    )
    return Rejected([finding])
