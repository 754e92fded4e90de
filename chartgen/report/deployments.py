"""Describe the deployments that `check` found, and their unknown values."""

from collections.abc import Sequence
from typing import Any

from chartgen.discovery.deployment import Deployment, Unknown
from chartgen.findings import format_path


def describe_deployment(deployment: Deployment, unknown: Sequence[Unknown] = ()) -> str:
    """Describe a deployment in one line, such as `main.tf:3: helm_release.consul (chart 1.9.2, release consul)`."""
    missing_version = "chart version unknown" if deployment.chart_version_span else "chart not pinned"
    details = [f"chart {deployment.chart_version}" if deployment.chart_version else missing_version]
    details += [f"release {deployment.release}"] if deployment.release else []
    details += [f"namespace {deployment.namespace}"] if deployment.namespace else []
    suffix = f"; unknown: {format_unknown_count(unknown)}" if unknown else ""
    return f"{deployment.span.source}:{deployment.span.line}: {deployment.name} ({', '.join(details)}){suffix}"


def describe_unknown(unknown: Unknown) -> str:
    """Describe an unknown value or source in one line."""
    subject = f"{format_path(unknown.path)} is unknown" if unknown.path else "an unknown source may set any key"
    return f"{unknown.span}: {subject}" + (f": {unknown.reason}" if unknown.reason else "")


def format_unknown_count(unknown: Sequence[Unknown]) -> str:
    """Format the number of unknown values and sources, such as "2 values and 1 source"."""
    sources = sum(not value.path for value in unknown)
    counts = ((len(unknown) - sources, "value"), (sources, "source"))
    return " and ".join(f"{number} {noun}{'s' * (number != 1)}" for number, noun in counts if number)


def serialize_deployment(deployment: Deployment, unknown: Sequence[Unknown]) -> dict[str, Any]:
    """Convert a deployment to JSON data as specified by schema/report.schema.json."""
    return {
        "tool": deployment.tool,
        "name": deployment.name,
        "file": deployment.span.source,
        "line": max(1, deployment.span.line),
        "chartVersion": deployment.chart_version,
        "release": deployment.release,
        "namespace": deployment.namespace,
        "unknown": [
            {"path": format_path(path), "file": span.source, "line": max(1, span.line), "reason": reason}
            for path, span, reason in unknown
        ],
    }
