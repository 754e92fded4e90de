"""The implementation of `check` and `build` for the charts of `chartgen.yaml`."""

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Any

import click

from chartgen.cli.build_file import resolve_charts
from chartgen.cli.chart_options import ChartSelection
from chartgen.cli.command import format_command_line
from chartgen.cli.exit_codes import get_exit_code
from chartgen.cli.output import Output, format_chart_counts, format_table
from chartgen.cli.target import print_chart_targets, print_next_step
from chartgen.findings import Finding
from chartgen.project import FILE, BuildFile, fleet
from chartgen.project.batch import BuildResult
from chartgen.project.build import Build, ProjectCharts
from chartgen.project.stale import StalenessResult
from chartgen.publishing.version import ChartSummary, VersionBump
from chartgen.report import text
from chartgen.report.finding import attach_fallback_locations
from chartgen.target.text import serialize_target


def check_and_report_charts(build_file: BuildFile, choice: ChartSelection, output: Output, fail_on: str) -> int:
    """Check the selected charts and their manifests, print the findings, and return the exit code."""
    findings, results = check_charts(resolve_charts(build_file, choice, output), output)
    # a change may touch only manifests, so --changed-since does not apply to them
    builds = [result.build for result in results]
    if choice.changed_since is not None:
        builds = [*resolve_charts(build_file, choice._replace(changed_since=None), output).builds]
    manifests = None
    if build_file.manifests or any(build.manifests for build in builds):
        # imported lazily: most projects list no manifests
        from chartgen.cli.manifest_results import ManifestResults

        manifests = ManifestResults()
        manifests.add_project(Path(), build_file, builds)
        findings += manifests.findings
    output.write_check_report(findings, manifests=manifests.serialize() if manifests else None)
    if manifests and output.format == "text":
        manifests.print_summary(output)
    rejected = [result.build.name for result in results if get_exit_code(result.findings, fail_on)]
    if output.format == "text" and build_file.has_charts:
        output.info(format_chart_counts({"valid": len(results) - len(rejected), "rejected": len(rejected)}, rejected))
    return get_exit_code(findings, fail_on)


def check_charts(charts: ProjectCharts, output: Output) -> tuple[list[Finding], list[BuildResult]]:
    """Check charts; return their merged findings and the result of each chart."""
    results = []
    with show_progress(len(charts.builds), "checking", output) as advance:
        for result in fleet.check_all_charts(charts):
            output.detail(
                f"checked {result.build.name}: {text.format_severity_counts(result.findings) or 'no findings'}"
            )
            results.append(result)
            advance()
    return attach_fallback_locations(
        (*escalate_empty_chart_list(charts), *fleet.merge_findings(results)), [FILE]
    ), results


def escalate_empty_chart_list(charts: ProjectCharts) -> list[Finding]:
    """Return the findings about chartgen.yaml, treating an empty chart list as an error instead of a warning."""
    return [
        replace(finding, weight="refused") if finding.code == "nothing-checked" else finding
        for finding in charts.findings
    ]


def build_and_report_charts(
    charts: ProjectCharts,
    output: Output,
    fail_on: str,
    step: VersionBump | None,
    scheduler: str | None,
    *,
    plain_http: bool,
) -> int:
    """Build charts, print the new versions and the findings, and return the exit code.

    If `scheduler` is the address of a Dask scheduler, its workers compile the charts.
    """
    results = _build_with_progress(charts, output, fail_on, step, scheduler, plain_http=plain_http)
    findings = attach_fallback_locations((*charts.findings, *fleet.merge_findings(results)), [FILE])
    summaries = [result.summary for result in results if result.summary is not None]
    rejected = [result.build.name for result in results if result.summary is None]
    if output.format == "json":
        output.write_json(findings, charts=[serialize_chart(chart) for chart in summaries], rejected=rejected)
        return get_exit_code(findings, fail_on)
    output.warn(findings)
    if output.format == "text":
        rows = [_format_chart_row(chart) for chart in summaries if chart.published.written or output.verbose]
        print_chart_targets({chart.name: chart.target for chart in summaries}, output)
        if rows and not output.quiet:
            output.write(format_table(("chart", "version", "result"), rows) + "\n")
            if len(summaries) == 1:
                context = next(result.build.context for result in results if result.summary is not None)
                step_after = summaries[0].next_step._replace(context=context)
                print_next_step(step_after, summaries[0].published.archive, output)
            output.write("\n")
        written = sum(chart.published.written for chart in summaries)
        counts = {"written": written, "unchanged": len(summaries) - written, "rejected": len(rejected)}
        output.info(format_chart_counts(counts, rejected))
    return get_exit_code(findings, fail_on)


def _build_with_progress(
    charts: ProjectCharts,
    output: Output,
    fail_on: str,
    step: VersionBump | None,
    scheduler: str | None,
    *,
    plain_http: bool,
) -> Sequence[BuildResult]:
    """Build the charts while showing a progress bar, and return the results."""
    built: list[Build] = []
    with show_progress(len(charts.builds), "building", output) as advance:

        def record_progress(build: Build) -> None:
            built.append(build)
            advance()

        try:
            return fleet.build_all_charts(
                charts, step=step, fail_on=fail_on, scheduler=scheduler, plain_http=plain_http, on_built=record_progress
            )
        except fleet.SchedulerUnavailableError as error:
            raise click.BadParameter(str(error), param_hint="--scheduler") from None
        except KeyboardInterrupt:
            output.info(f"built {len(built)} of {len(charts.builds)} charts; no chart was partially written")
            raise


def report_staleness(charts: ProjectCharts, output: Output, fail_on: str) -> int:
    """Compare charts with their output directories, print which are stale, and return the exit code."""
    comparisons = []
    with show_progress(len(charts.builds), "comparing", output) as advance:
        for comparison in fleet.compare_all_charts(charts):
            comparisons.append(comparison)
            advance()
    return print_stale_charts(comparisons, escalate_empty_chart_list(charts), output, fail_on)


def print_stale_charts(
    comparisons: Iterable[StalenessResult], other_findings: Sequence[Finding], output: Output, fail_on: str
) -> int:
    """Print the findings and the stale and rejected charts, and return the exit code."""
    charts = [*comparisons]
    stale = [chart.build.name for chart in charts if chart.stale]
    rejected = [chart.build.name for chart in charts if chart.rejected]
    hint = f"to update the chart, run `{format_command_line(replacements={'--check': None})}`"
    findings = [
        replace(finding, hint=hint) if finding.code == "chart-stale" else finding
        for finding in attach_fallback_locations((*other_findings, *fleet.merge_findings(charts)), [FILE])
    ]
    if output.format == "json":
        output.write_json(findings, stale=stale, rejected=rejected)
        return get_exit_code(findings, fail_on)
    output.warn(findings)
    if output.format == "text":
        unchanged = len(charts) - len(stale) - len(rejected)
        output.info(
            format_chart_counts({"unchanged": unchanged, "stale": len(stale), "rejected": len(rejected)}, rejected)
        )
        if stale:
            output.info(f"stale: {', '.join(stale)}")
    return get_exit_code(findings, fail_on)


def _format_chart_row(chart: ChartSummary) -> tuple[str, str, str]:
    """Return the name, version and result cells for a chart in the table that `build` prints."""
    if not chart.published.written:
        return chart.name, chart.version, "unchanged"
    step = f", {chart.step} bump from {chart.previous}" if chart.previous and chart.step else ""
    # the reason for a major version is what an upgrade would break
    reason = f"; {chart.reason}" if chart.step == "major" and chart.reason else ""
    return chart.name, chart.version + step, f"{len(chart.objects)} objects in {chart.published.place}{reason}"


def serialize_chart(chart: ChartSummary) -> dict[str, Any]:
    """Serialize a chart's summary for `build --format json`."""
    kept = chart.kept
    return {
        "name": chart.name,
        "version": chart.version,
        "previous": chart.previous,
        "step": chart.step,
        "written": chart.published.written,
        "changes": [{"kind": kind, "description": text} for kind, text in chart.changes],
        "folder": str(chart.published.folder),
        "archive": str(chart.published.archive),
        "digest": f"sha256:{chart.published.digest}",
        "objects": [*chart.objects],
        "adopted": {"release": kept.release, "namespace": kept.namespace, "objects": kept.total} if kept else None,
        "reason": chart.reason,
        "target": serialize_target(chart.target),
    }


@contextmanager
def show_progress(count: int, label: str, output: Output) -> Iterator[Callable[[], None]]:
    """Yield a function that advances a progress bar, which is shown only for several charts on a terminal."""
    if output.quiet or count < 2 or not sys.stderr.isatty():
        yield lambda: None
        return
    with click.progressbar(length=count, label=label, file=sys.stderr) as bar:
        yield lambda: bar.update(1)
