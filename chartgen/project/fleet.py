"""Check or build all charts of a build file.

The builds are split into batches. `batch` compiles one batch, `pool` distributes batches to local processes, and
`dask` distributes them to other machines. Only the main process moves charts into their output directories.
"""

import tempfile
from collections import Counter
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Protocol, TypeVar

from chartgen import optional_deps
from chartgen.chart import atomic, publish
from chartgen.chart.index import Index
from chartgen.chart.published import read_published_charts
from chartgen.findings import Finding, Rejected
from chartgen.project import batch, pulls
from chartgen.project.batch import Batch, BuildResult
from chartgen.project.build import Build, ProjectCharts
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.stale import StalenessResult
from chartgen.project.targets import TargetFinder
from chartgen.publishing.version import VersionBump, publish_chart, summarize_outcome

T = TypeVar("T")
# Builds per batch, for a local process and for a remote worker. A batch reads shared files only once, but an interrupt
# has to wait for the whole batch.
_LOCAL_BATCH_SIZE, _REMOTE_BATCH_SIZE = 4, 8


class ChartFindings(Protocol):
    """Any result for one chart that has findings."""

    @property
    def build(self) -> Build: ...

    @property
    def findings(self) -> Sequence[Finding]: ...


class SchedulerUnavailableError(Exception):
    """Raised when no Dask scheduler with compatible workers is available."""


def check_all_charts(charts: ProjectCharts, *, workers: int | None = None) -> Iterator[BuildResult]:
    """Check the charts and yield their results in order.

    `workers` is the number of processes, by default one per CPU.
    """
    builds = [*map(TargetFinder().add_previous_version, charts.builds)]
    return _run_batches(batch.check_build, _split_into_batches(builds, Batch((), charts.selection)), workers)


def compare_all_charts(charts: ProjectCharts, *, workers: int | None = None) -> Iterator[StalenessResult]:
    """Yield a staleness result for each chart, in order, without writing anything.

    Raise `OSError` if the published charts cannot be read.
    """
    template = Batch((), charts.selection, indexes=_read_indexes(charts.builds))
    return _run_batches(batch.check_build_staleness, _split_into_batches(charts.builds, template), workers)


def build_all_charts(
    charts: ProjectCharts,
    *,
    step: VersionBump | None = None,
    fail_on: str = "error",
    workers: int | None = None,
    scheduler: str | None = None,
    plain_http: bool = False,
    on_built: Callable[[Build], object] = lambda build: None,
) -> list[BuildResult]:
    """Build all charts, and write the accepted charts to their output directories.

    All charts of a directory appear at the end, together with its index. After an interrupt, the finished charts still
    appear. `on_built` is called after each build. `scheduler` is the address of a Dask scheduler to compile on.

    If a chart cannot be written, write the others and then raise `OSError`. Raise `SchedulerUnavailableError` if the
    scheduler is unavailable.
    """
    template = Batch((), charts.selection, step, fail_on, _read_indexes(charts.builds))
    ready: list[BuildResult] = []
    with ExitStack() as stack:
        if any(build.registry for build in charts.builds):
            pull_directory = stack.enter_context(tempfile.TemporaryDirectory())
            pulled = pulls.pull_latest_charts(charts.builds, pull_directory, plain_http=plain_http)
            template = template._replace(pulled=dict(zip(map(_get_chart_key, charts.builds), pulled, strict=True)))
        stagings = {
            output: stack.enter_context(atomic.use_staging_directory(Path(output))) for output in template.indexes
        }
        template = template._replace(stagings=stagings)
        compiled = stack.enter_context(closing(_compile_builds(charts.builds, template, workers, scheduler)))
        try:
            for result in compiled:
                ready.append(batch.stage_result(result, template))
                on_built(result.build)
        finally:
            results = _move_staged_charts(ready, template)
    failed = next((result.io_error for result in results if result.io_error is not None), None)
    if failed is not None:
        raise failed
    return results


def _read_indexes(builds: Iterable[Build]) -> dict[str, Index | Rejected | OSError]:
    """Return the index of each output directory, or the error that reading it raised."""
    indexes: dict[str, Index | Rejected | OSError] = {}
    for output in dict.fromkeys(build.output for build in builds):
        try:
            indexes[output] = read_published_charts(Path(output))
        except (Rejected, OSError) as error:
            indexes[output] = error
    return indexes


def _get_chart_key(build: Build) -> tuple[str, str]:
    return build.output, build.name


def _split_into_batches(builds: Sequence[Build], template: Batch, size: int = _LOCAL_BATCH_SIZE) -> list[Batch]:
    """Split the builds into batches with the settings of `template` and only the index entries that they need."""
    return [
        template._replace(
            builds=batch,
            indexes=_filter_indexes(batch, template.indexes),
            pulled={key: newest for key, newest in template.pulled.items() if key in map(_get_chart_key, batch)},
        )
        for batch in (tuple(builds[start : start + size]) for start in range(0, len(builds), size))
    ]


def _filter_indexes(
    builds: Sequence[Build], indexes: Mapping[str, Index | Rejected | OSError]
) -> dict[str, Index | Rejected | OSError]:
    """Return the indexes of the builds' output directories, without the entries of other charts."""
    filtered = {}
    for output in {build.output for build in builds} & indexes.keys():
        index = indexes[output]
        if isinstance(index, Index):
            names = {build.name for build in builds} & index.entries.keys()
            index = Index({name: index.entries[name] for name in names})
        filtered[output] = index
    return filtered


def _run_batches(
    function: Callable[[Build, Batch, ValuesFiles], T], batches: Sequence[Batch], workers: int | None
) -> Generator[T, None, None]:
    """Call `function` for each build in worker processes, and yield the results in order."""
    # `build --check` of one chart imports this module, but starts no processes
    from chartgen.project import pool

    for results in pool.map_in_processes(partial(batch.map_builds, function), batches, workers or pool.count_cpus()):
        yield from results


def _compile_builds(
    builds: Sequence[Build], template: Batch, workers: int | None, scheduler: str | None
) -> Generator[BuildResult, None, None]:
    """Compile the builds in local processes or on the Dask `scheduler`, and return a generator of the results."""
    if scheduler is None:
        return _run_batches(batch.compile_and_stage_build, _split_into_batches(builds, template), workers)
    try:
        from chartgen.project import dask
    except ImportError:
        raise SchedulerUnavailableError(
            f"Dask is not installed; {optional_deps.suggest_installing_extra('dask')}"
        ) from None
    try:
        # remote workers cannot write to local staging directories
        return dask.run_batches(
            _split_into_batches(builds, template._replace(stagings={}), _REMOTE_BATCH_SIZE),
            dask.connect_to_scheduler(scheduler),
        )
    except ConnectionError as error:
        raise SchedulerUnavailableError(str(error)) from None


def _move_staged_charts(ready: Sequence[BuildResult], template: Batch) -> list[BuildResult]:
    """Move staged charts to their output directories. Return all results, updated with any write errors."""
    results = [*ready]
    for output in template.stagings:
        staged = {
            position: chart.staged
            for position, chart in enumerate(ready)
            if chart.staged is not None and chart.build.output == output
        }
        outcomes = publish.move_staged_charts([*staged.values()], output) if staged else []
        for position, result in zip(staged, outcomes, strict=True):
            summary = results[position].summary
            if isinstance(result, Rejected):
                # another process has published this version in the meantime
                results[position] = _rebuild_chart(results[position].build, template)
            elif isinstance(result, OSError):
                results[position] = results[position]._replace(summary=None, io_error=result)
            elif summary is not None:
                results[position] = results[position]._replace(summary=summary._replace(published=result))
    return results


def _rebuild_chart(build: Build, template: Batch) -> BuildResult:
    """Build one chart again and write it to its output directory, choosing its version anew."""
    try:
        chart = batch.compile_chart(build, template, ValuesFiles(DiskFiles()))
        outcome = publish_chart(
            chart,
            build.output,
            build.version,
            template.step,
            folder=build.folder,
            pulled=template.get_pulled_charts(build),
        )
    except Rejected as rejected:
        return BuildResult(build, rejected.diagnostics)
    except OSError as error:
        return BuildResult(build, io_error=error)
    return BuildResult(build, outcome.decision.collect_findings(template.selection), summarize_outcome(outcome))


def merge_findings(results: Iterable[ChartFindings]) -> tuple[Finding, ...]:
    """Deduplicate the findings of several builds, and label each with the names of its charts.

    An unused ignore comment is reported only if it is unused in every chart that reads its file.
    """
    charts_by_finding: dict[str, tuple[Finding, list[str]]] = {}
    charts_of_file: Counter[str] = Counter()
    for result in results:
        charts_of_file.update(result.build.files)
        for finding in result.findings:
            charts_by_finding.setdefault(repr(finding), (finding, []))[1].append(result.build.name)
    return tuple(
        replace(finding, charts=tuple(names))
        for finding, names in charts_by_finding.values()
        if finding.code != "ignore-unused"
        or len(names) >= charts_of_file[finding.spans[0].source if finding.spans else ""]
    )
