"""Format the differences as a Markdown report, with the most important first."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from chartgen.schema import consul_versions
from tools.official.defaults import DefaultDifference
from tools.official.objects import CRD_KIND, PRESENT, OfficialChart, TrialResult
from tools.official.trials import DEFAULTS

# the maximum number of rows per section, unless `--all` is given
_MAX_ROWS = 25
_MAX_VALUE_LENGTH = 90


def format_report(
    official: OfficialChart,
    release: str,
    settings: Sequence[DefaultDifference],
    results: Sequence[TrialResult],
    *,
    whole: bool = False,
) -> str:
    """Return the report for an official chart as Markdown."""
    version = str(official.metadata.get("version"))
    name = ".".join(str(official.metadata.get("appVersion")).split(".")[:2])
    limit = len(results) if whole else _MAX_ROWS
    settings_rows = [str(setting) for setting in settings]
    schema_snippets = [row for setting in settings if (row := setting.format_schema_snippet(name))]
    objects, crds = _format_differences(results)
    parts = [
        (
            _pluralize(len(settings), "different setting"),
            _format_list(settings_rows, limit)
            + (["", "```yaml", "\n\n".join(schema_snippets), "```"] if schema_snippets else []),
        ),
        (_pluralize(len(objects), "difference") + " in objects", _format_list(objects, limit)),
        *_iter_rejection_sections(results, limit),
        ("Images and Kubernetes", [*_compare_versions(official, release)]),
        (_pluralize(len(crds), "difference") + " in definitions of custom resources", _format_list(crds, limit)),
    ]
    title = f"# {official.metadata.get('name')} {version}, compared with chartgen for Consul {release}\n"
    summary = f"{len(results)} sets of values were compared.\n"
    return "\n".join(
        [title, summary, *(f"## {heading}\n\n" + "\n".join(rows) + "\n" for heading, rows in parts if rows)]
    )


def _pluralize(count: int, noun: str) -> str:
    return f"{count} {noun}{'s' * (count != 1)}"


def _format_list(rows: Sequence[str], limit: int) -> list[str]:
    more = [f"- and {len(rows) - limit} more: `ALL=1` shows them"] if len(rows) > limit else []
    return [*(f"- {row}" for row in rows[:limit]), *more]


class _DifferenceGroup(NamedTuple):
    """One difference that several objects share, with each object's template and the trials that show it."""

    objects: dict[str, str]
    trials: dict[str, TrialResult]


def _format_differences(results: Sequence[TrialResult]) -> tuple[list[str], list[str]]:
    """Return the rows for ordinary objects, with differences under the defaults first, and the rows for CRDs."""
    groups: dict[tuple[str, ...], _DifferenceGroup] = defaultdict(lambda: _DifferenceGroup({}, {}))
    for result in results:
        for difference in result.differences:
            # objects that exist on only one side are not grouped together
            group = groups[difference.field or difference.object, difference.official, difference.chartgen]
            group.objects[difference.object] = difference.template
            group.trials[result.trial] = result
    rows, crd_rows = [], []
    for (field, official, here), group in groups.items():
        first = min(group.objects)
        text = f"{_summarize_names(group.objects)}: {_describe_difference(field, official, here)}{_describe_cause(group.trials)}"
        if first.startswith(CRD_KIND):
            crd_rows.append(text)
        else:
            template = group.objects[first]
            rows.append((DEFAULTS not in group.trials, template, -len(group.trials), f"`{template}`: {text}"))
    return [row[-1] for row in sorted(rows)], sorted(crd_rows)


def _summarize_names(names: Collection[str]) -> str:
    return min(names) + (f" and {len(names) - 1} more" if len(names) > 1 else "")


def _describe_difference(field: str, official: str, here: str) -> str:
    if PRESENT in (official, here):
        return "only in the official chart" if official else "only here"
    return f"`{field}` is {_format_value(official)}, here {_format_value(here)}"


def _format_value(text: str) -> str:
    return f"`{text if len(text) <= _MAX_VALUE_LENGTH else text[:_MAX_VALUE_LENGTH] + '…'}`" if text else "not set"


def _describe_cause(trials: Mapping[str, TrialResult]) -> str:
    """Name the smallest trial that shows a difference, or return "" if the defaults show it."""
    if DEFAULTS in trials:
        return ""
    smallest = min(trials.values(), key=lambda result: (result.size, result.trial))
    more = len(trials) - 1
    return f", with {smallest.trial}" + (f" and {more} other sets" if more else "")


def _iter_rejection_sections(results: Sequence[TrialResult], limit: int) -> Iterator[tuple[str, list[str]]]:
    for side, title in (("here", "Refused here only"), ("official", "Refused by the official chart only")):
        names = [*dict.fromkeys(result.trial for result in results if result.rejected_by == side)]
        if names:
            yield f"{title}: {len(names)}", _format_list(names, limit)


def _compare_versions(official: OfficialChart, release: str) -> Iterator[str]:
    known = consul_versions.get_supported_version(release)
    expected_tags = {
        "image": known.version,
        "imageK8S": known.control_plane,
        "imageConsulDataplane": known.control_plane,
    }
    for key, image in official.images.items():
        if not str(image).endswith(f":{expected_tags[key]}"):
            yield f"- `global.{key}` is `{image}`, here `{expected_tags[key]}` (`schema/_consul_versions.yaml`)"
    oldest, newest = known.kubernetes
    yield f"- it asks for Kubernetes `{official.metadata.get('kubeVersion')}`; here {oldest} to {newest} are supported"
