"""Format the differences as a Markdown report, with the most important first."""

import json
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from chartgen import schema
from chartgen.schema import consul_versions
from tools.official.charts import OfficialChart, get_default_images
from tools.official.defaults import DefaultDifference
from tools.official.objects import CRD_KIND, PRESENT, TrialResult
from tools.official.trials import DEFAULTS

# the maximum number of rows per section, unless `--all` is given
_MAX_ROWS = 25
_MAX_VALUE_LENGTH = 160


def format_comparison_report(
    official: OfficialChart,
    consul_version: str,
    defaults: Sequence[DefaultDifference],
    results: Sequence[TrialResult],
    *,
    show_all: bool = False,
) -> str:
    """Return a Markdown report of the differences between an official chart and chartgen."""
    chart_consul = ".".join(str(official.metadata.get("appVersion")).split(".")[:2])
    snippets = [difference.format_schema_snippet(chart_consul) for difference in defaults if difference.kind == "added"]
    object_rows, crd_rows = _format_differences(results)
    sections = {
        "Differences in defaults": [*map(str, defaults)],
        "Differences in objects": object_rows,
        "Differences in CRDs": crd_rows,
        "Rejected only by chartgen": _format_rejections(
            [(result.trial, result.chartgen_error) for result in results if not result.official_error]
        ),
        "Rejected only by the official chart": _format_rejections(
            [(result.trial, result.official_error) for result in results if not result.chartgen_error]
        ),
        "Images and Kubernetes versions": [*_describe_version_differences(official, consul_version)],
    }
    rendered = sum(not result.official_error and not result.chartgen_error for result in results)
    paragraphs = [
        f"# Official chart {official.metadata.get('version')} compared with chartgen for Consul {consul_version}",
        f"Tried {len(results)} sets of values; both charts rendered {rendered}.",
    ]
    if chart_consul != consul_version:
        paragraphs.append(f"This chart is for Consul {chart_consul}, so differences are expected.")
    for heading, rows in sections.items():
        if rows:
            paragraphs += [f"## {heading} ({len(rows)})", _format_bullet_list(rows, show_all)]
    if snippets:
        paragraphs += ["## Schema entries for the new values", "```yaml\n" + "\n\n".join(snippets) + "\n```"]
    return "\n\n".join(paragraphs) + "\n"


def _format_bullet_list(rows: Sequence[str], show_all: bool) -> str:
    if len(rows) > _MAX_ROWS and not show_all:
        rows = [*rows[:_MAX_ROWS], f"and {len(rows) - _MAX_ROWS} more; pass `ALL=1` for the full list"]
    return "\n".join(f"- {row}" for row in rows)


class _DifferenceGroup(NamedTuple):
    """The objects that share a difference, with their templates, and the trials in which it occurs."""

    objects: dict[str, str]
    trials: dict[str, TrialResult]


def _format_differences(results: Sequence[TrialResult]) -> tuple[list[str], list[str]]:
    """Return the report rows for ordinary objects and for CRDs.

    Differences that occur with the default values come first.
    """
    groups: dict[tuple[str, ...], _DifferenceGroup] = defaultdict(lambda: _DifferenceGroup({}, {}))
    for result in results:
        for difference in result.differences:
            # objects that exist on only one side are not grouped together
            group = groups[difference.field or difference.object, difference.official, difference.chartgen]
            group.objects[difference.object] = difference.template
            group.trials[result.trial] = result
    rows, crd_rows = [], []
    for (field, official, chartgen), group in groups.items():
        first = min(group.objects)
        description = _describe_difference(field, official, chartgen)
        text = f"{_abbreviate_name_list(group.objects)}: {description}{_describe_smallest_trial(group.trials)}"
        if first.startswith(CRD_KIND):
            crd_rows.append(text)
        else:
            template = group.objects[first]
            rows.append((DEFAULTS not in group.trials, template, -len(group.trials), f"`{template}`: {text}"))
    return [row[-1] for row in sorted(rows)], sorted(crd_rows)


def _abbreviate_name_list(names: Collection[str]) -> str:
    return min(names) + (f" and {len(names) - 1} more" if len(names) > 1 else "")


def _describe_difference(field: str, official: str, chartgen: str) -> str:
    """Describe a difference: which chart has the object, or the field's value in each chart."""
    if PRESENT in (official, chartgen):
        return "only in the official chart" if official else "only in chartgen"
    return f"`{field}`: official {_format_value(official)}, chartgen {_format_value(chartgen)}"


def _format_value(text: str) -> str:
    return f"`{text if len(text) <= _MAX_VALUE_LENGTH else text[:_MAX_VALUE_LENGTH] + '…'}`" if text else "not set"


def _describe_smallest_trial(trials: Mapping[str, TrialResult]) -> str:
    """Describe the smallest trial that reproduces a difference, or return "" if the defaults reproduce it."""
    if DEFAULTS in trials:
        return ""
    smallest = min(trials.values(), key=lambda result: (len(json.dumps(result.values)), result.trial))
    return f" (with {smallest.trial}" + (f" and {len(trials) - 1} more)" if len(trials) > 1 else ")")


def _format_rejections(errors: Sequence[tuple[str, str]]) -> list[str]:
    """Format each distinct (trial, error) pair as a line, skipping empty errors."""
    return [f"{trial}: {_format_value(error)}" for trial, error in dict.fromkeys(errors) if error]


def _describe_version_differences(official: OfficialChart, consul_version: str) -> Iterator[str]:
    """Yield a line for each default image that differs, and a line with both charts' Kubernetes versions."""
    for key, image in get_default_images(official.defaults).items():
        chartgen_image = schema.load_defaults()["global"][key]
        if image != chartgen_image:
            yield f"`global.{key}`: official `{image}`, chartgen `{chartgen_image}`"
    oldest, newest = consul_versions.get_supported_version(consul_version).kubernetes
    yield f"Kubernetes: official `{official.metadata.get('kubeVersion')}`, chartgen {oldest} to {newest}"
