"""The implementation of `check` for directories: finds values files, and checks those in `chartgen.yaml` as charts."""

from collections.abc import Callable, Collection, Sequence
from contextlib import chdir
from pathlib import Path
from typing import NamedTuple

from chartgen import project
from chartgen.cli import values_search
from chartgen.cli.chart_options import ChartSelection
from chartgen.cli.deployment_search import DeploymentSearch, report_unread_files
from chartgen.cli.output import Output
from chartgen.compiler import selection
from chartgen.discovery import classify
from chartgen.discovery.key_evidence import collect_key_evidence
from chartgen.findings import Finding, Rejected
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.report.finding import relocate_finding
from chartgen.schema import nodes
from chartgen.values.files import read_input
from chartgen.values.inputs import ValuesArguments


class Project(NamedTuple):
    """A chartgen.yaml, and those of its charts that were checked."""

    directory: Path
    build_file: BuildFile
    builds: Sequence[Build]

    @property
    def has_manifests(self) -> bool:
        return bool(self.build_file.manifests) or any(build.manifests for build in self.builds)


class DirectoryResult(NamedTuple):
    """The result of searching paths and checking their charts."""

    # the values files that remain to be checked individually
    files: Sequence[str]
    findings: Sequence[Finding]
    # whether any chartgen.yaml had charts or errors
    has_charts: bool
    projects: Sequence[Project]
    # the directories that hold manifests instead of values
    manifest_directories: Sequence[Path]


def check_discovered_projects(
    paths: Sequence[str],
    inputs: ValuesArguments,
    read_build_file: Callable[[], BuildFile],
    output: Output,
    deployments: DeploymentSearch,
    *,
    skip_others: bool,
    manifest_directories: Collection[str],
) -> DirectoryResult:
    """Search `paths` and check the charts of each chartgen.yaml that is found.

    A layer of a chart can be valid alone and invalid with the other layers, or the reverse, so it is checked only as
    part of its charts. That does not apply to files that the user passed explicitly, or if `inputs` supplies other
    layers. The files of `deployments` are checked only as part of those.
    """
    search_result = values_search.find_values_files(
        paths,
        output,
        skip_others=skip_others,
        include_probable=True,
        known=deployments.classifications,
        manifest_directories=manifest_directories,
    )
    skipped = [*report_unread_files(deployments.deployments)]
    for note in search_result.skipped:
        # where the deployments are known, a file that shares a few keys with Consul's chart is another chart's
        if not deployments.deployments or _has_consul_evidence(Path(note.spans[0].source)):
            skipped.append(note)
        else:
            output.detail(note.message)
    findings = [*filter(selection.create_selector(read_build_file().selection, ()).record_and_select, skipped)]
    discovered = {Path(file).resolve() for file in search_result.files if file not in paths}
    # None selects every chart; a chartgen.yaml above the searched directories contributes only the charts that use a
    # discovered file
    projects: dict[Path, Collection[Path] | None] = (
        {Path(): discovered} if project.has_build_file() and discovered else {}
    )
    projects |= {Path() if file.parent.samefile(".") else file.parent: None for file in search_result.build_files}
    layers: set[Path] = set()
    checked: list[Project] = []
    for directory, wanted in projects.items() if inputs == ValuesArguments() else ():
        with chdir(directory):
            chart_findings, chart_files, found = _check_project(directory, read_build_file, wanted, output)
        findings += [relocate_finding(finding, directory) for finding in chart_findings]
        layers |= chart_files
        checked += [found] if found else []
    covered = layers | deployments.own_files
    # a file that was passed is not checked again as a discovered file
    covered |= {Path(path).resolve() for path in paths}
    files = [
        file for file in dict.fromkeys(search_result.files) if file in paths or Path(file).resolve() not in covered
    ]
    return DirectoryResult(files, findings, bool(layers), checked, search_result.manifest_directories)


def _has_consul_evidence(file: Path) -> bool:
    """Return whether a file's name or text mentions Consul, or the file has a key that only Consul's chart has."""
    text = read_input(str(file)).decode(errors="replace")
    evidence = collect_key_evidence(classify.recover_key_outline(text))
    return "consul" in f"{file} {text}".lower() or any(map(nodes.find_node, evidence.distinctive))


def _check_project(
    directory: Path, read_build_file: Callable[[], BuildFile], wanted: Collection[Path] | None, output: Output
) -> tuple[Sequence[Finding], set[Path], Project | None]:
    """Check the charts of chartgen.yaml that use a file in `wanted`, or all charts if it is None.

    Call this function in `directory`. Return the findings, the files that were checked, and the project.
    """
    try:
        build_file = read_build_file()
    except Rejected as rejected:
        return rejected.diagnostics, {Path(project.FILE).resolve()}, None
    if not build_file.has_charts:
        return (), set(), Project(directory, build_file, ()) if wanted is None and build_file.manifests else None
    # imported lazily: most directories have no charts
    from chartgen.cli.build_file import resolve_charts
    from chartgen.cli.charts import check_charts

    charts = resolve_charts(build_file, ChartSelection(), output)
    if wanted is not None:
        builds = (build for build in charts.builds if any(Path(file).resolve() in wanted for file in build.files))
        charts = charts._replace(builds=tuple(builds))
        if not charts.builds:
            return (), set(), None
    findings, _ = check_charts(charts, output)
    files = {project.FILE, *(file for build in charts.builds for file in build.files)}
    return findings, {Path(file).resolve() for file in files}, Project(directory, build_file, charts.builds)
