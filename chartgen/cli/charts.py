"""The implementation of `check` and `build` for the charts of `chartgen.yaml`."""

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

import click

from chartgen.cli.build_file import chosen
from chartgen.cli.chart_options import Choice
from chartgen.cli.command import typed
from chartgen.cli.exit_codes import exit_code
from chartgen.cli.output import Output, summary, table
from chartgen.cli.target import print_next_step, report_fleet_targets
from chartgen.findings import Finding
from chartgen.project import FILE, BuildFile, fleet
from chartgen.project.batch import Result
from chartgen.project.build import Build, Charts
from chartgen.project.stale import Compared
from chartgen.publishing.version import Step, Summary
from chartgen.report import text
from chartgen.report.finding import with_lines
from chartgen.target.text import serialize_target


def check(build_file: BuildFile, choice: Choice, output: Output, fail_on: str) -> int:
    """Check the selected charts, print the findings, and return the exit code."""
    findings, results = check_charts(chosen(build_file, choice, output), output)
    output.report(findings)
    rejected = [result.build.name for result in results if exit_code(result.findings, fail_on)]
    if output.format == "text":
        output.info(summary({"valid": len(results) - len(rejected), "rejected": len(rejected)}, rejected))
    return exit_code(findings, fail_on)


def check_charts(charts: Charts, output: Output) -> tuple[list[Finding], list[Result]]:
    """Check charts; return their merged findings and the result of each chart."""
    results = []
    with _show_progress(len(charts.builds), "checking", output) as advance:
        for result in fleet.check(charts):
            output.detail(f"checked {result.build.name}: {text.count(result.findings) or 'no findings'}")
            results.append(result)
            advance()
    return with_lines((*_require_charts(charts), *fleet.merged_findings(results)), [FILE]), results


def _require_charts(charts: Charts) -> list[Finding]:
    """Return the findings about chartgen.yaml. Having no charts, a warning for a build, is an error for a check."""
    return [
        replace(finding, weight="refused") if finding.code == "nothing-checked" else finding
        for finding in charts.findings
    ]


def build(
    charts: Charts, output: Output, fail_on: str, step: Step | None, scheduler: str | None, *, plain_http: bool
) -> int:
    """Build charts, print the new versions and the findings, and return the exit code.

    If `scheduler` is the address of a Dask scheduler, its workers compile the charts.
    """
    results = _build(charts, output, fail_on, step, scheduler, plain_http=plain_http)
    findings = with_lines((*charts.findings, *fleet.merged_findings(results)), [FILE])
    summaries = [result.summary for result in results if result.summary is not None]
    rejected = [result.build.name for result in results if result.summary is None]
    if output.format == "json":
        output.data(findings, charts=[chart_data(chart) for chart in summaries], rejected=rejected)
        return exit_code(findings, fail_on)
    output.warn(findings)
    if output.format == "text":
        rows = [_format_row(chart) for chart in summaries if chart.published.written or output.verbose]
        report_fleet_targets({chart.name: chart.target for chart in summaries}, output)
        if rows and not output.quiet:
            output.write(table(("chart", "version", "result"), rows) + "\n")
            if len(summaries) == 1:
                print_next_step(summaries[0].next_step, summaries[0].published.archive, output)
            output.write("\n")
        written = sum(chart.published.written for chart in summaries)
        counts = {"written": written, "unchanged": len(summaries) - written, "rejected": len(rejected)}
        output.info(summary(counts, rejected))
    return exit_code(findings, fail_on)


def _build(
    charts: Charts, output: Output, fail_on: str, step: Step | None, scheduler: str | None, *, plain_http: bool
) -> Sequence[Result]:
    built: list[Build] = []
    with _show_progress(len(charts.builds), "building", output) as advance:

        def record_progress(build: Build) -> None:
            built.append(build)
            advance()

        try:
            return fleet.build(
                charts, step=step, fail_on=fail_on, scheduler=scheduler, plain_http=plain_http, done=record_progress
            )
        except fleet.NoScheduler as error:
            raise click.BadParameter(str(error), param_hint="--scheduler") from None
        except KeyboardInterrupt:
            output.info(f"built {len(built)} of {len(charts.builds)} charts; no chart was partially written")
            raise


def compare(charts: Charts, output: Output, fail_on: str) -> int:
    """Compare charts with their output directories, print which are stale, and return the exit code."""
    comparisons = []
    with _show_progress(len(charts.builds), "comparing", output) as advance:
        for comparison in fleet.compared(charts):
            comparisons.append(comparison)
            advance()
    return show_stale(comparisons, _require_charts(charts), output, fail_on)


def show_stale(comparisons: Iterable[Compared], other_findings: Sequence[Finding], output: Output, fail_on: str) -> int:
    """Print which charts are stale, and return the exit code."""
    charts = [*comparisons]
    stale = [chart.build.name for chart in charts if chart.stale]
    rejected = [chart.build.name for chart in charts if chart.rejected]
    hint = f"to update it, run `{typed(changed={'--check': None})}`"
    findings = [
        replace(finding, hint=hint) if finding.code == "chart-stale" else finding
        for finding in with_lines((*other_findings, *fleet.merged_findings(charts)), [FILE])
    ]
    if output.format == "json":
        output.data(findings, stale=stale, rejected=rejected)
        return exit_code(findings, fail_on)
    output.warn(findings)
    if output.format == "text":
        unchanged = len(charts) - len(stale) - len(rejected)
        output.info(summary({"unchanged": unchanged, "stale": len(stale), "rejected": len(rejected)}, rejected))
        if stale:
            output.info(f"stale: {', '.join(stale)}")
    return exit_code(findings, fail_on)


def _format_row(chart: Summary) -> tuple[str, str, str]:
    if not chart.published.written:
        return chart.name, chart.version, "unchanged"
    step = f", {chart.step} bump from {chart.previous}" if chart.previous and chart.step else ""
    # the reason for a major version is what an upgrade would break
    reason = f"; {chart.reason}" if chart.step == "major" and chart.reason else ""
    return chart.name, chart.version + step, f"{len(chart.objects)} objects in {chart.published.place}{reason}"


def chart_data(chart: Summary) -> dict[str, Any]:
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
def _show_progress(count: int, label: str, output: Output) -> Iterator[Callable[[], None]]:
    """Show a progress bar on a terminal, and yield a function that advances it by one step."""
    if output.quiet or count < 2 or not sys.stderr.isatty():
        yield lambda: None
        return
    with click.progressbar(length=count, label=label, file=sys.stderr) as bar:
        yield lambda: bar.update(1)
