"""Tell the user how a pinned chart version was resolved, and what could not be checked for it."""

from collections.abc import Iterator

from chartgen.compiler.official.relevance import FIRST_CHART_WITH_RULES
from chartgen.findings import Finding, truncate_text
from chartgen.schema import chart_versions
from chartgen.schema.chart_pin import ChartPin


def explain_pinned_version(pin: ChartPin) -> Iterator[Finding]:
    """Yield notes on how a pinned chart version was resolved and which checks were skipped."""
    spans = pin.origin.spans
    if pin.resolution == "unknown":
        message = (
            f"no known version of the official chart matches {truncate_text(pin.text)}; "
            "keys of all chart versions were accepted, and rules were skipped"
        )
        yield Finding("chart-version-unknown", message, spans=spans, hint=_suggest_version(pin.text))
    elif resolution := _describe_resolution(pin):
        yield Finding("chart-version-assumed", resolution, spans=spans)
    if pin.is_before(FIRST_CHART_WITH_RULES):
        message = (
            f"chart {pin.name} is older than {FIRST_CHART_WITH_RULES}: its keys were checked, "
            "but types were not verified and rules were skipped"
        )
        yield Finding("chart-version-assumed", message, spans=spans)


def _describe_resolution(pin: ChartPin) -> str:
    """Return which chart version was checked in place of the pinned version, or "" for an exact match."""
    if pin.origin.state == "unpinned":
        return f"no chart version is pinned; checked against chart {pin.version}"
    if pin.origin.state == "unknown":
        return f"the chart version cannot be resolved from the repository; checked against chart {pin.version}"
    match pin.resolution:
        case "range":
            return f"checked against chart {pin.version}, the highest known version that matches {pin.text}"
        case "unrecorded":
            return f"chartgen has no record of chart {pin.text}; checked against {' and '.join(pin.candidates)}"
        case "newer":
            return (
                f"chart {pin.text} is newer than {pin.version}, the latest that chartgen knows; "
                f"checked against {pin.version}, so unknown keys and rule violations are only warnings"
            )
    return ""


def _suggest_version(text: str) -> str:
    charts = [v for v in chart_versions.list_chart_versions() if chart_versions.get_consul_version(v) == text]
    if charts:
        return f"{text} is a Consul version; chart {charts[-1]} installs it"
    return "use the version in the CHART column of `helm list`, or one from `helm search repo consul --versions`"
