"""What `check` and `build` do with all charts of `chartgen.yaml`."""

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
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
from chartgen.project.build import Build, Charts
from chartgen.project.portion import Result
from chartgen.project.stale import Compared
from chartgen.publishing.version import Step, Summary
from chartgen.report import text
from chartgen.report.finding import with_lines
from chartgen.target.text import serialize_target


def check(build_file: BuildFile, choice: Choice, output: Output, fail_on: str) -> int:
    """Checks charts, prints the findings, and returns the exit code."""
    findings, results = check_charts(chosen(build_file, choice, output), output)
    output.report(findings)
    rejected = [result.build.name for result in results if exit_code(result.findings, fail_on)]
    if output.format == "text":
        output.info(summary({"valid": len(results) - len(rejected), "rejected": len(rejected)}, rejected))
    return exit_code(findings, fail_on)


def check_charts(charts: Charts, output: Output) -> tuple[list[Finding], list[Result]]:
    """Check charts; return their merged findings and the result of each chart."""
    results = []
    with _progress(len(charts.builds), "checking", output) as advance:
        for result in fleet.check(charts):
            output.detail(f"checked {result.build.name}: {text.count(result.findings) or 'no findings'}")
            results.append(result)
            advance()
    return with_lines((*_require_charts(charts), *fleet.merged_findings(results)), [FILE]), results


def _require_charts(charts: Charts) -> list[Finding]:
    """Return the findings about chartgen.yaml. Having no charts, a warning for a build, is an error for a check."""
    return [
        finding._replace(weight="refused") if finding.code == "nothing-checked" else finding
        for finding in charts.findings
    ]


def build(
    charts: Charts, output: Output, fail_on: str, step: Step | None, scheduler: str | None, *, plain_http: bool
) -> int:
    """Builds charts, prints the new ones and the findings, and returns the exit code.

    The workers of a Dask scheduler compile the charts if its address is given.
    """
    made = _build(charts, output, fail_on, step, scheduler, plain_http=plain_http)
    findings = with_lines((*charts.findings, *fleet.merged_findings(made)), [FILE])
    summaries = [each.summary for each in made if each.summary is not None]
    rejected = [each.build.name for each in made if each.summary is None]
    if output.format == "json":
        output.data(findings, charts=[chart_data(chart) for chart in summaries], rejected=rejected)
        return exit_code(findings, fail_on)
    output.warn(findings)
    if output.format == "text":
        rows = [_row(chart) for chart in summaries if chart.published.written or output.verbose]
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
    with _progress(len(charts.builds), "building", output) as advance:

        def done(build: Build) -> None:
            built.append(build)
            advance()

        try:
            return fleet.build(
                charts, step=step, fail_on=fail_on, scheduler=scheduler, plain_http=plain_http, done=done
            )
        except fleet.NoScheduler as error:
            raise click.BadParameter(str(error), param_hint="--scheduler") from None
        except KeyboardInterrupt:
            output.info(f"{len(built)} of {len(charts.builds)} charts were built; none is incomplete")
            raise


def compare(charts: Charts, output: Output, fail_on: str) -> int:
    """Compares charts with those in their output folders, prints which are stale, and returns the exit code."""
    compared = []
    with _progress(len(charts.builds), "comparing", output) as advance:
        for each in fleet.compared(charts):
            compared.append(each)
            advance()
    return show_stale(compared, _require_charts(charts), output, fail_on)


def show_stale(compared: Iterable[Compared], more: Sequence[Finding], output: Output, fail_on: str) -> int:
    """Prints which charts are stale, and returns the exit code."""
    charts = [*compared]
    stale = [chart.build.name for chart in charts if chart.stale]
    rejected = [chart.build.name for chart in charts if chart.rejected]
    hint = f"`{typed(changed={'--check': None})}` writes it"
    findings = [
        finding._replace(hint=hint) if finding.code == "chart-stale" else finding
        for finding in with_lines((*more, *fleet.merged_findings(charts)), [FILE])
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


def _row(chart: Summary) -> tuple[str, str, str]:
    if not chart.published.written:
        return chart.name, chart.version, "unchanged"
    step = f", {chart.step} after {chart.previous}" if chart.previous and chart.step else ""
    # the reason for a major version is what an upgrade would break
    reason = f"; {chart.reason}" if chart.step == "major" and chart.reason else ""
    return chart.name, chart.version + step, f"{len(chart.objects)} objects in {chart.published.place}{reason}"


def chart_data(chart: Summary) -> dict[str, Any]:
    """A chart as `build --format json` shows it."""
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
def _progress(count: int, label: str, output: Output) -> Iterator[Callable[[], None]]:
    """Shows a progress bar on a terminal. Yields a function that advances it by one."""
    if output.quiet or count < 2 or not sys.stderr.isatty():
        yield lambda: None
        return
    with click.progressbar(length=count, label=label, file=sys.stderr) as bar:
        yield lambda: bar.update(1)
