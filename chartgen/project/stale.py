"""Whether the written charts are up to date, for `build --check`."""

from pathlib import Path
from typing import NamedTuple

from chartgen.chart import Chart, existing, index, publish, released
from chartgen.chart.index import Index
from chartgen.findings import Finding, Span
from chartgen.project.build import Build
from chartgen.publishing import version as versions


class Compared(NamedTuple):
    """The findings about a build, and whether its written chart is stale."""

    build: Build
    findings: tuple[Finding, ...] = ()
    stale: bool = False
    rejected: bool = False


def compare(chart: Chart, build: Build, folder_index: Index | None = None) -> Compared:
    """Compares a chart with the one in its output folder. `folder_index` is the index of the folder, if it was read before.

    Raises Rejected as `versions.decided`.
    """
    reason = _difference(chart, build, folder_index or released.released(Path(build.output)))
    if not reason:
        return Compared(build, chart.diagnostics)
    found = Finding(
        "chart-stale",
        f"{build.name} is stale: {reason}",
        spans=(build.span or Span(f"{build.output}/{index.FILE}", 0, 0),),
    )
    return Compared(build, (*chart.diagnostics, found), stale=True)


def _difference(chart: Chart, build: Build, folder_index: Index) -> str:
    """What a build would write into its output folder; "" if the chart there is up to date."""
    root = Path(build.output)
    decision = versions.decided(chart, root, build.version, folder_index=folder_index)
    if decision.released is not None:
        return ""
    wanted = decision.chart
    entry = folder_index.entry(wanted.name, wanted.version)
    if entry is None:
        after = f", {decision.step} after {decision.previous}," if decision.previous and decision.step else ""
        return f"{wanted.version}{after} does not exist yet"
    folder, archive = publish.places(wanted.chart_yaml, root, build.folder)
    # with `folder: name`, git may have only the chart's folder, and the archives here may be from a different branch
    if build.folder != "name":
        if not archive.is_file():
            return f"{archive} is missing"
        if archive.read_bytes() != wanted.archive():
            return f"{archive} differs from what the values make now"
    if build.folder in ("none", False):
        return ""
    written = existing.in_folder(folder)
    for name in sorted(wanted.files.keys() | written.keys()):
        if name not in written:
            return f"{folder / name} is missing"
        if name not in wanted.files:
            return f"{folder / name} does not belong to the chart"
        if written[name] != wanted.files[name].encode():
            return f"{folder / name} differs from what the values make now"
    return ""
