"""The part of `check` that checks deployments and lists them."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen.cli.output import Output
from chartgen.compiler.deployments import DeploymentResult, check_deployment, merge_findings
from chartgen.compiler.options import Options
from chartgen.discovery.deployment import Deployment, Layer
from chartgen.findings import Finding
from chartgen.report import deployments as report
from chartgen.values.inputs import ValuesArguments
from chartgen.values.user_text import replace_nonprintable


class DeploymentsReport(NamedTuple):
    """The merged findings of deployments, their entries in the JSON report, and a count of their unknown values."""

    findings: list[Finding]
    entries: list[dict[str, Any]]
    unknown_count: str


def check_and_print_deployments(
    deployments: Sequence[Deployment], inputs: ValuesArguments, options: Options, output: Output
) -> DeploymentsReport:
    """Check each deployment and print a line about it. Its values override -f files, and --set flags override both."""
    loaded = inputs.load_inputs()
    below = tuple(Layer(source) for source in loaded.sources if not source.name.startswith("--"))
    above = tuple(Layer(source) for source in loaded.sources if source.name.startswith("--"))
    results: list[DeploymentResult] = []
    for deployment in deployments:
        layers, findings = (*below, *deployment.layers, *above), (*loaded.findings, *deployment.findings)
        result = check_deployment(replace(deployment, layers=layers, findings=findings), options)
        output.info(replace_nonprintable(report.describe_deployment(deployment, result.unknown)))
        for unknown in result.unknown:
            output.detail(f"  {replace_nonprintable(report.describe_unknown(unknown))}")
        results.append(result)
    return DeploymentsReport(
        merge_findings(results),
        [report.serialize_deployment(result.deployment, result.unknown) for result in results],
        report.format_unknown_count([*{unknown for result in results for unknown in result.unknown}]),
    )
