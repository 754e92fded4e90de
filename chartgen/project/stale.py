"""Check whether the charts on disk are up to date, for `build --check`."""

from pathlib import Path
from typing import NamedTuple

from chartgen.chart import Chart, index, publish, published, reader
from chartgen.chart.index import Index
from chartgen.findings import Finding, Span
from chartgen.project.build import Build
from chartgen.publishing.version import choose_version


class StalenessResult(NamedTuple):
    """A build's findings, and whether its chart on disk is stale."""

    build: Build
    findings: tuple[Finding, ...] = ()
    stale: bool = False
    rejected: bool = False


def check_staleness(chart: Chart, build: Build, output_index: Index | None = None) -> StalenessResult:
    """Return a chart's findings and whether its copy in the output directory is stale.

    Pass `output_index` if the index is already loaded. Raise `Rejected` in the same cases as `choose_version`.
    """
    reason = _explain_staleness(chart, build, output_index or published.read_published_charts(Path(build.output)))
    if not reason:
        return StalenessResult(build, chart.diagnostics)
    finding = Finding(
        "chart-stale",
        f"{build.name} is stale: {reason}",
        spans=(build.span or Span(f"{build.output}/{index.FILE}", 0, 0),),
    )
    return StalenessResult(build, (*chart.diagnostics, finding), stale=True)


def _explain_staleness(chart: Chart, build: Build, output_index: Index) -> str:
    """Return why the chart in the output directory is stale, or "" if it is up to date."""
    root = Path(build.output)
    decision = choose_version(chart, root, build.version, output_index=output_index)
    if decision.published_content is not None:
        return ""
    expected = decision.chart
    entry = output_index.find_entry(expected.name, expected.version)
    if entry is None:
        after = f", a {decision.step} bump from {decision.previous}," if decision.previous and decision.step else ""
        return f"version {expected.version}{after} has not been built yet"
    directory, archive = publish.get_chart_paths(expected.chart_yaml, root, build.folder)
    # with `folder: name`, git may track only the chart directory, so the archives may be from another branch
    if build.folder != "name":
        if not archive.is_file():
            return f"{archive} is missing"
        if archive.read_bytes() != expected.archive():
            return f"{archive} does not match the current values"
    if build.folder in ("none", False):
        return ""
    written = reader.read_directory_files(directory)
    for name in sorted(expected.files.keys() | written.keys()):
        if name not in written:
            return f"{directory / name} is missing"
        if name not in expected.files:
            return f"{directory / name} is not part of the chart"
        if written[name] != expected.files[name].encode():
            return f"{directory / name} does not match the current values"
    return ""
