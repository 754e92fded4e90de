"""Pulls the newest versions of charts from their registries, and gives up if a registry is silent.

Helm's engine waits more than a minute for a registry that accepts a connection and then says nothing, and nobody can interrupt it.
So it runs in a process of its own, which ends when no chart has arrived for a few seconds.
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

# what a registry has of a chart: the newest versions, or the reason why it cannot be read
Pulled: TypeAlias = tuple[Entry, ...] | Rejected
# seconds without a chart after which the remaining ones are given up
_PATIENCE = 5
# charts of one registry that are pulled at the same time
_AT_ONCE = 8


def newest(builds: Sequence[Build], folder: str, *, plain_http: bool) -> list[Pulled]:
    """The newest charts in the registry of each build, which are pulled into `folder`; none for a build without a registry, and for
    one whose version does not follow the registry."""
    found: dict[int, Pulled] = {}
    asked = [
        number for number, build in enumerate(builds) if build.registry and build.version == AUTO and not build.findings
    ]
    if asked:
        context = pool.context()
        receiver, sender = context.Pipe(duplex=False)
        arguments = ([(number, builds[number]) for number in asked], folder, plain_http, sender)
        process = context.Process(target=_pull_all, args=arguments, daemon=True)
        process.start()
        # only the other process may have it open, so that its end is noticed
        sender.close()
        try:
            # a busy machine may take long to start it
            receiver.recv()
            while len(found) < len(asked) and receiver.poll(_PATIENCE):
                number, result = receiver.recv()
                if not isinstance(result, (tuple, Rejected)):
                    raise result
                found[number] = result
        except EOFError:
            raise ChildProcessError("the process that asks registries ended before its work was done") from None
        finally:
            process.kill()
            process.join()
    return [found.get(number, _silent(build) if number in asked else ()) for number, build in enumerate(builds)]


def _pull_all(builds: Sequence[tuple[int, Build]], folder: str, plain_http: bool, sender: Connection) -> None:
    """Sends what each registry has. One that is silent does not keep the others waiting."""
    pool.prepare()
    with suppress(Rejected):
        registry.load_engine()
    sender.send("ready")
    pools = {build.registry: ThreadPoolExecutor(_AT_ONCE) for _, build in builds}
    futures: dict[Future[Pulled], int] = {
        pools[build.registry].submit(_pull, build, folder, plain_http): number for number, build in builds
    }
    for future in as_completed(futures):
        sender.send((futures[future], future.exception() or future.result()))


def _pull(build: Build, folder: str, plain_http: bool) -> Pulled:
    own = tempfile.mkdtemp(dir=folder)
    try:
        return registry.pull_newest(str(build.registry), build.name, own, root=build.output, plain_http=plain_http)
    except Rejected as rejected:
        return rejected


def _silent(build: Build) -> Rejected:
    host = str(build.registry).removeprefix(registry.SCHEME).partition("/")[0]
    finding = Finding(
        "registry-unreachable",
        f"{host} does not answer",
        spans=(Span(str(build.registry), 0, 0),),
        found=f"no answer within {_PATIENCE} seconds",
        hint=f"is there a registry at {host}?",
    )
    return Rejected([finding])
