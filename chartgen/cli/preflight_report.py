"""Print the results of `preflight`: the checklist, the upgrade preview, the findings and the next commands."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import Any

from chartgen.cli.exit_codes import get_exit_code
from chartgen.cli.output import Output, format_chart_counts, format_table
from chartgen.diff.json_report import serialize_diff
from chartgen.diff.text import format_diff
from chartgen.findings import Finding
from chartgen.preflight.checks.upgrade import MANUAL_STEPS_CODE
from chartgen.preflight.cluster.kubectl import Connection
from chartgen.preflight.fleet import ChartPreflight
from chartgen.preflight.run import PreflightResult
from chartgen.report.terminal import make_painter
from chartgen.report.text import format_severity_counts
from chartgen.secrets.redact import is_redacted
from chartgen.target.text import describe_target, serialize_target
from chartgen.values.user_text import replace_nonprintable

# the symbol and ANSI color of each status
_MARKS = {
    "passed": ("✓", "32"), "warning": ("!", "33;1"), "failed": ("✗", "31;1"), "not checked": ("?", "33;1"),
    "ignored": ("-", "2"),
}  # fmt: skip


def print_connection(output: Output, connection: Connection) -> None:
    """Name the cluster, before anything is read from it."""
    if output.format == "text" and not output.quiet:
        output.write(replace_nonprintable(f"context {connection.context}, server {connection.server}") + "\n")


def print_result(result: PreflightResult, commands: Sequence[str], output: Output) -> None:
    """Print the result for one chart. `commands` is empty if Helm must not run."""
    if output.format == "json":
        output.write_json(result.findings, preflights=[_serialize_result("", result, commands)])
    elif output.format != "text" or output.quiet:
        output.write_findings(result.findings)
    else:
        output.write(_format_details(result, output) + "\n" * bool(result.findings))
        output.write_findings(result.findings)
        output.write(f"\n{_format_conclusion(result, commands)}\n")


def print_fleet_results(
    charts: Sequence[ChartPreflight], findings: Sequence[Finding], output: Output, fail_on: str
) -> None:
    """Print one row for each chart, followed by the merged findings. --verbose adds each chart's checklist."""
    if output.format == "json":
        results = [_serialize_result(chart.build.name, chart.result, chart.commands) for chart in charts]
        output.write_json(findings, preflights=results)
        return
    if output.format != "text" or output.quiet:
        output.write_findings(findings)
        return
    if len(charts) == 1 and (connection := charts[0].result.connection):
        print_connection(output, connection)
        print_result(charts[0].result._replace(findings=tuple(findings)), charts[0].commands, output)
        return
    for chart in charts if output.verbose else ():
        if chart.result.connection is not None:
            output.write(f"{chart.build.name}: {_format_details(chart.result, output)}\n")
    output.write(
        format_table(("chart", "context", "server", "result"), [*map(_format_row, charts)])
        + "\n"
        + "\n" * bool(findings)
    )
    output.write_findings(findings)
    for chart in charts:
        if chart.commands or chart.result.needs_manual_steps:
            output.write(
                f"\n{chart.build.name}: {_format_conclusion(chart.result, chart.commands, has_preview=output.verbose)}\n"
            )
    blocked = sum(bool(get_exit_code(chart.findings, fail_on)) for chart in charts)
    output.info("\n" + format_chart_counts({"passed": len(charts) - blocked, "failed": blocked}, ()))


def _format_row(chart: ChartPreflight) -> tuple[str, str, str, str]:
    context, server = chart.result.connection or (chart.context, "")
    action = chart.result.helm_command.action if chart.result.helm_command else "not checked"
    return chart.build.name, context, server, f"{action}: {format_severity_counts(chart.findings) or 'ready'}"


def _format_details(result: PreflightResult, output: Output) -> str:
    """Format the target, the checklist and, for an upgrade, the verdict of `diff`."""
    assert result.target is not None
    target = result.target
    action = f"{result.helm_command.action} of " if result.helm_command else ""
    lines = [
        f"Kubernetes {result.kubernetes_version}; {action}release {target.release} in namespace {target.namespace}; "
        + (describe_target(target, ["consul"], with_locations=False) or f"Consul {target.consul}"),
        *_format_checklist(result, use_color=output.is_color_enabled()),
    ]
    if result.difference is not None:
        preview = format_diff(
            # the chart's version is a matter for `build`
            replace(result.difference, bump=None),
            details=output.verbose,
            use_color=output.is_color_enabled(),
            width=output.get_width(),
            has_diff_options=False,
        )
        lines += ("", preview.rstrip("\n"))
        if result.has_cluster_flags and result.connection and not result.difference.is_routine_upgrade:
            lines.append(
                f"Commands in these steps use the current context; switch to {result.connection.context} first."
            )
    return "\n".join(lines) + "\n"


def _format_checklist(result: PreflightResult, *, use_color: bool) -> Iterator[str]:
    paint = make_painter(use_color)
    for heading, rows in groupby(result.outcomes, key=lambda row: row[0]):
        yield from ("", paint(heading, "1"))
        for _, outcome in rows:
            suffix = " (ignored)" if outcome.status == "ignored" else ""
            suffix = f" (not checked: {replace_nonprintable(outcome.obstacle)})" if outcome.obstacle else suffix
            yield f"  {paint(*_MARKS[outcome.status])} {outcome.title}{suffix}"


def _format_conclusion(result: PreflightResult, commands: Sequence[str], *, has_preview: bool = True) -> str:
    """Format the commands to run, or the reason not to run Helm."""
    helm = result.helm_command
    steps = "above" if has_preview else "that --verbose shows"
    if not commands or helm is None:
        errors = [finding.code for finding in result.findings if finding.severity == "error"]
        if result.needs_manual_steps and {*errors} <= {MANUAL_STEPS_CODE}:
            return (
                f"Do not upgrade yet. Follow the steps {steps}. To print the Helm command when they call for it, "
                f"pass --ignore {MANUAL_STEPS_CODE}."
            )
        codes = errors or [finding.code for finding in result.findings if finding.severity == "warning"]
        return f"Do not {helm.action if helm else 'run Helm'} yet. First resolve: {', '.join(dict.fromkeys(codes))}."
    sentences = []
    if skipped := sum(bool(outcome.obstacle) for _, outcome in result.outcomes):
        sentences.append(f"{skipped} of {len(result.outcomes)} checks could not run.")
    if result.difference is not None and not result.difference.is_routine_upgrade:
        sentences.append(f"This upgrade is not routine. Review the changes and steps {steps} first.")
    if helm.secret_keys:
        sentences.append(f"Replace FILE with a values file that sets {', '.join(helm.secret_keys)}.")
    if any(map(is_redacted, commands)):
        sentences.append("Secrets are redacted: replace each `(N characters)` with the value that you passed.")
    if " ARCHIVE " in commands[-1]:
        sentences.append("Replace ARCHIVE with the archive that the build writes.")
    return " ".join((*sentences, f"To {helm.action}, run:\n\n")) + "\n".join(f"  {command}" for command in commands)


def _serialize_result(chart_name: str, result: PreflightResult, commands: Sequence[str]) -> dict[str, Any]:
    """Serialize a result as specified by schema/answers/preflight.schema.json."""
    return {
        "chart": chart_name or None,
        "context": result.connection.context if result.connection else None,
        "server": result.connection.server if result.connection else None,
        "kubernetesVersion": result.kubernetes_version or None,
        "target": serialize_target(result.target) if result.target else None,
        "action": result.helm_command.action if result.helm_command else None,
        "checks": [
            {"topic": heading, "title": outcome.title, "status": outcome.status, "reason": outcome.obstacle}
            for heading, outcome in result.outcomes
        ],
        "difference": serialize_diff(result.difference) if result.difference else None,
        "commands": [*commands],
    }
