"""Checks or builds all charts of a build file.

The builds are divided into portions. `portion` compiles the charts of one, `pool` distributes the portions to processes, and `dask`
to other machines. Only this process moves charts into their folders.
"""

import tempfile
from collections import Counter
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from typing import TypeVar

from chartgen.chart import atomic, publish
from chartgen.chart.index import Index
from chartgen.chart.released import released
from chartgen.findings import Finding, Rejected, extras
from chartgen.project import portion, pulls
from chartgen.project.build import Build, Charts
from chartgen.project.portion import Portion, Result
from chartgen.project.stale import Compared
from chartgen.project.targets import TargetFinder
from chartgen.project.trees import Disk, ValuesFiles
from chartgen.publishing import version as versions
from chartgen.publishing.version import Step

T = TypeVar("T")
# The number of builds in a portion for a process, and for another machine. Files that they share are read only once, but an
# interruption waits for the whole portion.
_LOCAL, _REMOTE = 4, 8


class NoScheduler(Exception):
    """There is no Dask scheduler with workers that can build the charts; the message says why."""


def check(charts: Charts, *, workers: int | None = None) -> Iterator[Result]:
    """Checks the charts, and yields their results in order.

    `workers` is the number of processes; by default, there is one for each processor.
    """
    builds = [*map(TargetFinder().add_previous_version, charts.builds)]
    return _run(portion.check, _portions(builds, Portion((), charts.selection)), workers)


def compared(charts: Charts, *, workers: int | None = None) -> Iterator[Compared]:
    """Compares the charts with what is published in their folders, yields the results in order, and writes nothing.

    Raises OSError if what is published cannot be read.
    """
    common = Portion((), charts.selection, indexes=_indexes(charts.builds))
    return _run(portion.compare, _portions(charts.builds, common), workers)


def build(
    charts: Charts,
    *,
    step: Step | None = None,
    fail_on: str = "error",
    workers: int | None = None,
    scheduler: str | None = None,
    plain_http: bool = False,
    done: Callable[[Build], object] = lambda build: None,
) -> list[Result]:
    """Builds all charts and writes them into their folders, except those that are rejected.

    All charts of a folder appear at the end, together with its index. After an interruption, the charts that were ready appear.
    `done` is called after each build. `scheduler` is the address of a Dask scheduler whose workers compile the charts.
    Raises OSError after the others are written if a chart cannot be written, and NoScheduler if there is no such scheduler.
    """
    common = Portion((), charts.selection, step, fail_on, _indexes(charts.builds))
    ready: list[Result] = []
    with ExitStack() as stack:
        if any(build.registry for build in charts.builds):
            folder = stack.enter_context(tempfile.TemporaryDirectory())
            found = pulls.newest(charts.builds, folder, plain_http=plain_http)
            common = common._replace(pulled=dict(zip(map(_place, charts.builds), found, strict=True)))
        stagings = {output: stack.enter_context(atomic.staging_in(Path(output))) for output in common.indexes}
        common = common._replace(stagings=stagings)
        compiled = stack.enter_context(closing(_compiled(charts.builds, common, workers, scheduler)))
        try:
            for result in compiled:
                ready.append(portion.staged(result, common))
                done(result.build)
        finally:
            results = _moved(ready, common)
    failed = next((result.failed for result in results if result.failed is not None), None)
    if failed is not None:
        raise failed
    return results


def _indexes(builds: Iterable[Build]) -> dict[str, Index | Rejected | OSError]:
    """The published charts of each output folder, or the reason why its index cannot be read."""
    found: dict[str, Index | Rejected | OSError] = {}
    for output in dict.fromkeys(build.output for build in builds):
        try:
            found[output] = released(Path(output))
        except (Rejected, OSError) as error:
            found[output] = error
    return found


def _place(build: Build) -> tuple[str, str]:
    return build.output, build.name


def _portions(builds: Sequence[Build], common: Portion, size: int = _LOCAL) -> list[Portion]:
    """Divides the builds into portions. Each is `common` with some of the builds and the published versions of their charts."""
    return [
        common._replace(
            builds=some,
            indexes=_with_entries_of(some, common.indexes),
            pulled={place: newest for place, newest in common.pulled.items() if place in map(_place, some)},
        )
        for some in (tuple(builds[start : start + size]) for start in range(0, len(builds), size))
    ]


def _with_entries_of(
    builds: Sequence[Build], indexes: Mapping[str, Index | Rejected | OSError]
) -> dict[str, Index | Rejected | OSError]:
    """The indexes of the builds' output folders, without the entries of other charts."""
    found = {}
    for output in {build.output for build in builds} & indexes.keys():
        index = indexes[output]
        if isinstance(index, Index):
            names = {build.name for build in builds} & index.entries.keys()
            index = Index({name: index.entries[name] for name in names})
        found[output] = index
    return found


def _run(
    function: Callable[[Build, Portion, ValuesFiles], T], portions: Sequence[Portion], workers: int | None
) -> Generator[T, None, None]:
    """What a function of `portion` returns for each build, in order."""
    # `build --check` of one chart imports this module, but starts no processes
    from chartgen.project import pool

    for results in pool.run(partial(portion.for_each, function), portions, workers or pool.processors()):
        yield from results


def _compiled(
    builds: Sequence[Build], common: Portion, workers: int | None, scheduler: str | None
) -> Generator[Result, None, None]:
    if scheduler is None:
        return _run(portion.compile_build, _portions(builds, common), workers)
    try:
        from chartgen.project import dask
    except ImportError:
        raise NoScheduler(f"it needs Dask; {extras.install('dask')}") from None
    try:
        # other machines cannot write into a folder here
        return dask.run(_portions(builds, common._replace(stagings={}), _REMOTE), dask.connect(scheduler))
    except ConnectionError as error:
        raise NoScheduler(str(error)) from None


def _moved(ready: Sequence[Result], common: Portion) -> list[Result]:
    """Moves the staged charts into their output folders. Returns all charts, with the errors of those that cannot be written."""
    results = [*ready]
    for output in common.stagings:
        staged = {
            number: chart.staged
            for number, chart in enumerate(ready)
            if chart.staged is not None and chart.build.output == output
        }
        placed = publish.place([*staged.values()], output) if staged else []
        for number, result in zip(staged, placed, strict=True):
            summary = results[number].summary
            if isinstance(result, Rejected):
                # a different process has written this version in the meantime
                results[number] = _built_again(results[number].build, common)
            elif isinstance(result, OSError):
                results[number] = results[number]._replace(summary=None, failed=result)
            elif summary is not None:
                results[number] = results[number]._replace(summary=summary._replace(published=result))
    return results


def _built_again(build: Build, common: Portion) -> Result:
    """Builds one chart and writes it into its output folder, as the next version."""
    try:
        chart = portion.chart(build, common, ValuesFiles(Disk()))
        outcome = versions.published(
            chart, build.output, build.version, common.step, folder=build.folder, pulled=common.newest(build)
        )
    except Rejected as rejected:
        return Result(build, rejected.diagnostics)
    except OSError as error:
        return Result(build, failed=error)
    return Result(build, outcome.decision.findings(common.selection), versions.summary(outcome))


def merged_findings(results: Iterable[Result | Compared]) -> tuple[Finding, ...]:
    """The findings of several builds, each once with the names of its charts.

    An ignore comment without effect is reported only if it has none in any chart of its file.
    """
    charts_by_finding: dict[str, tuple[Finding, list[str]]] = {}
    charts_of_file: Counter[str] = Counter()
    for result in results:
        charts_of_file.update(result.build.files)
        for finding in result.findings:
            charts_by_finding.setdefault(repr(finding), (finding, []))[1].append(result.build.name)
    return tuple(
        finding._replace(charts=tuple(names))
        for finding, names in charts_by_finding.values()
        if finding.code != "ignore-unused"
        or len(names) >= charts_of_file[finding.spans[0].source if finding.spans else ""]
    )
