"""`init --from`, which converts a deployment of the official chart to a values file and a chartgen.yaml."""

import os
import shlex
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import click

from chartgen import project
from chartgen.adoption import files, instructions
from chartgen.adoption.comments import collect_comments
from chartgen.adoption.plan import plan_adoption
from chartgen.cli.deployment_search import find_deployments
from chartgen.cli.output import Output
from chartgen.discovery.deployment import Deployment
from chartgen.findings import Finding, Rejected
from chartgen.report.deployments import describe_deployment
from chartgen.schema import consul_versions
from chartgen.schema.chart_pin import resolve_pin
from chartgen.schema.version_ranges import filter_versions, is_version_range
from chartgen.values.user_text import replace_nonprintable
from chartgen.values.writing import write_file


def convert_deployment(path: str, values_file: Path, selector: str | None, chart_version: str | None) -> None:
    """Write the values file and, next to it, the chartgen.yaml for a deployment at `path`; print the next steps."""
    search = find_deployments([path])
    if not search.deployments:
        message = f"no release of HashiCorp's Consul chart found in {path}"
        if vendored := search.describe_vendored_chart([path]):
            message += f"; {vendored}"
        hint = "pass the directory of the repository, or the file that declares the release"
        raise Rejected([*search.findings, Finding("nothing-checked", message, hint=hint)])
    deployment = _choose_deployment(search.deployments, selector)
    siblings = [
        other
        for other in search.snapshots[0].discovery.deployments
        if other is not deployment and other.span[:2] == deployment.span[:2]
    ]
    notes = []
    if chart_version is not None:
        # `helm list` shows consul-1.8.3
        version = chart_version.removeprefix("consul-")
        notes = _describe_overridden_pin(deployment, version)
        deployment = replace(deployment, chart_version=version, chart_version_span=None)
    plan = plan_adoption(deployment)
    build_file = values_file.with_name(project.FILE)
    options = {"--from": path, "--deployment": selector, "--chart-version": chart_version}
    if consul_versions.is_version_explicit():
        options["--consul"] = plan.consul
    _require_unused_destination(
        [word for flag, text in options.items() if text for word in (flag, text)], values_file, build_file
    )
    comments = collect_comments(deployment, search.snapshots[0].repository)
    texts = {
        values_file: files.format_values_file(plan, comments),
        build_file: files.format_build_file(plan, values_file.name),
    }
    values_file.parent.mkdir(parents=True, exist_ok=True)
    for file, text in texts.items():
        write_file(file, text.encode())
    summary = f"wrote {values_file} and {build_file} from {deployment.name}, for Consul {plan.consul}"
    lines = [summary, "", *notes, *instructions.format_instructions(plan, values_file, siblings).splitlines()]
    Output().write("".join(f"{replace_nonprintable(line)}\n" for line in lines))


def _describe_overridden_pin(deployment: Deployment, version: str) -> list[str]:
    """Return the lines of a warning if the deployment's pin does not allow `version`."""
    pinned = deployment.chart_version
    if (
        pinned is None
        or pinned == version
        or not is_version_range(pinned)
        or filter_versions(pinned, [resolve_pin(version).version])
    ):
        return []
    span = deployment.chart_version_span or deployment.span
    return [
        f"warning: {span.source}:{span.line} pins chart {pinned}, but the steps below assume chart {version}.",
        *_suggest_pin_resolution(deployment, pinned, version),
        "",
    ]


def _suggest_pin_resolution(deployment: Deployment, pinned: str, version: str) -> list[str]:
    """Return the lines that say what to do if the release runs the pinned chart instead of `version`."""
    if filter_versions(f">{resolve_pin(version).version}", [resolve_pin(pinned).version]):
        return [
            f"If the release runs chart {pinned}, these steps will downgrade it.",
            "Delete the generated files, and run this command again without --chart-version.",
        ]
    return [
        f"If the release runs chart {pinned}, upgrade it with the official chart first. For the upgrade path, run:",
        f"  chartgen check {shlex.quote(deployment.span.source)}",
    ]


def _choose_deployment(deployments: Sequence[Deployment], selector: str | None) -> Deployment:
    """Return the deployment whose number, name or release is `selector`. Raise UsageError unless just one matches."""
    numbered = dict(enumerate(deployments, 1))
    matches = [
        deployment
        for number, deployment in numbered.items()
        if selector is None or selector in (str(number), deployment.name, deployment.release)
    ]
    if len(matches) == 1:
        return matches[0]
    problem = f"{len(matches)} deployments {'found' if selector is None else f'match {selector!r}'}"
    listed = (f"  {number}  {describe_deployment(deployment, ())}" for number, deployment in numbered.items())
    lines = [f"{problem}. Pass --deployment with one of these numbers:", *listed]
    raise click.UsageError("\n".join(map(replace_nonprintable, lines)))


def _require_unused_destination(arguments: Sequence[str], values_file: Path, build_file: Path) -> None:
    """Raise UsageError if the two new files have the same path, or would replace a file or join an existing chart."""
    if values_file == build_file:
        raise click.UsageError(f"With --from, FILE is the values file to create. {project.FILE} is created next to it.")
    existing = [
        file for file in (values_file, build_file, values_file.with_name("Chart.yaml")) if os.path.lexists(file)
    ]
    if existing:
        raise click.UsageError(
            f"{existing[0]} already exists, and --from never changes an existing file or chart. Pass a values file in "
            f"another directory, as in:\n  chartgen init {shlex.join(arguments)} consul-chart/values.yaml"
        )
