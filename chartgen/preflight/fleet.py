"""Check the charts of `chartgen.yaml` in parallel, each on its own cluster."""

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from chartgen.compiler.selection import Selection
from chartgen.findings import Finding, Rejected
from chartgen.preflight.candidate import Candidate
from chartgen.preflight.cluster.kubectl import Kubectl
from chartgen.preflight.next_commands import BuildCommand, list_next_commands
from chartgen.preflight.run import PreflightResult, run_preflight
from chartgen.project.build import Build, ProjectCharts
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.pool import map_in_processes
from chartgen.project.targets import TargetFinder

# most of the time is spent waiting for clusters, so this does not depend on the number of CPUs
_PARALLEL_CLUSTERS = 8


class ChartPreflight(NamedTuple):
    """The preflight of one chart of `chartgen.yaml`."""

    build: Build
    result: PreflightResult
    # the commands that build and apply the chart
    commands: tuple[str, ...] = ()
    # the context that was requested, if its cluster could not be checked
    context: str = ""

    @property
    def findings(self) -> tuple[Finding, ...]:
        return self.result.findings


def check_clusters(charts: ProjectCharts, kubectl: Kubectl, build_flags: tuple[str, ...]) -> Iterator[ChartPreflight]:
    """Yield the preflight of each chart, in order. An unreachable cluster does not stop the others.

    `build_flags` are the command-line options that override `chartgen.yaml`, which the printed builds repeat.
    """
    builds = [*map(TargetFinder().add_previous_version, charts.builds)]
    check_build = partial(
        _check_build,
        selection=charts.selection,
        kubectl=kubectl,
        build_flags=build_flags,
        is_only_chart=len(builds) == 1,
    )
    return map_in_processes(check_build, builds, _PARALLEL_CLUSTERS)


def _check_build(
    build: Build, *, selection: Selection, kubectl: Kubectl, build_flags: tuple[str, ...], is_only_chart: bool
) -> ChartPreflight:
    kubectl = kubectl._replace(context=kubectl.context or build.context)
    if kubectl.context is None and not is_only_chart:
        missing = Finding(
            "context-missing",
            "the chart has no `context`, so its cluster is unknown",
            spans=(build.span,) if build.span else (),
        )
        return ChartPreflight(build, PreflightResult((missing,)))
    try:
        candidate = Candidate(build.load_values(ValuesFiles(DiskFiles())), build.make_options(selection))
        result = run_preflight(candidate, kubectl)
        build_command = BuildCommand(
            ("--chart", build.name, *build_flags), build.output, build.version, bool(build.registry)
        )
        return ChartPreflight(
            build, result._replace(candidate=None), list_next_commands(result, kubectl, build_command)
        )
    except Rejected as rejected:
        return ChartPreflight(build, PreflightResult(rejected.diagnostics), context=kubectl.context or "")
