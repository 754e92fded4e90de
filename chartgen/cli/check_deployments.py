"""The part of `check` that checks deployments and lists them."""

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen.cli.output import Output
from chartgen.compiler.deployments import (
    DeploymentResult,
    add_command_line_values,
    check_deployment,
    merge_findings,
    merge_outdated_charts,
)
from chartgen.compiler.official.relevance import is_hint_about_building
from chartgen.compiler.options import Options
from chartgen.discovery.deployment import Deployment
from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.report import deployments as report
from chartgen.values.inputs import ValuesArguments
from chartgen.values.user_text import replace_nonprintable


class DeploymentsReport(NamedTuple):
    """The result of checking several deployments."""

    # the findings of all deployments, without duplicates
    findings: list[Finding]
    # one entry per deployment, for the JSON report
    entries: list[dict[str, Any]]
    # the number of unknown values and sources, such as "2 values and 1 source"; empty if there are none
    unknown_count: str


def suggest_chart_version(findings: Sequence[Finding]) -> Iterator[Finding]:
    """Yield the findings, replacing each hint about building a chart with a hint to pass --chart-version."""
    for finding in findings:
        if finding.spans and is_hint_about_building(finding):
            command = f"chartgen check --chart-version CHART_VERSION {shlex.quote(finding.spans[0].source)}"
            hint = suggest_command(command, "to check this file against the chart version that installs it, run ")
            yield replace(finding, hint=hint)
        else:
            yield finding


def check_and_print_deployments(
    deployments: Sequence[Deployment], inputs: ValuesArguments, options: Options, output: Output
) -> DeploymentsReport:
    """Check each deployment and print a line about it. Its values override -f files, and --set flags override both."""
    loaded = inputs.load_inputs()
    results: list[DeploymentResult] = []
    for deployment in deployments:
        result = check_deployment(add_command_line_values(deployment, loaded), options)
        output.info(replace_nonprintable(report.describe_deployment(deployment, result.unknown)))
        for unknown in result.unknown:
            output.detail(f"  {replace_nonprintable(report.describe_unknown(unknown))}")
        results.append(result)
    return DeploymentsReport(
        merge_outdated_charts(merge_findings(results)),
        [report.serialize_deployment(result.deployment, result.unknown) for result in results],
        report.format_unknown_count([*{unknown for result in results for unknown in result.unknown}]),
    )
