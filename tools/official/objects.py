"""Compare the objects that an official chart and chartgen render from the same values."""

import gc
import json
import re
import sys
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from multiprocessing import get_context
from pathlib import Path
from typing import Any, NamedTuple

from chartgen import Chart, Rejected
from chartgen.impact import object_diff
from chartgen.schema import consul_versions
from tools.official import deviations
from tools.official.charts import NAMESPACE, RELEASE, OfficialChart, RenderError
from tools.official.trials import DEFAULTS, Trial, compile_trial

CRD_KIND = "CustomResourceDefinition"
PRESENT = "present"


class ObjectDifference(NamedTuple):
    """An object or field that differs between the charts. `official` or `chartgen` is "" where it is absent."""

    object: str
    template: str
    field: str
    official: str
    chartgen: str


class TrialResult(NamedTuple):
    """The result of rendering both charts with one set of values. An error is "" if that chart accepts the values."""

    trial: str
    values: Mapping[str, Any]
    official_error: str = ""
    chartgen_error: str = ""
    differences: tuple[ObjectDifference, ...] = ()


def run_trials(chart: Path, consul_version: str, trials: Sequence[Trial]) -> list[TrialResult]:
    """Run the trials in parallel against both charts, and return the results in trial order."""
    results = []
    # A forked process would wait forever for the threads of Helm's engine, which it does not inherit.
    # With the default threshold, the garbage collector keeps rescanning the cached objects.
    with get_context("spawn").Pool(initializer=gc.set_threshold, initargs=(200_000,)) as pool:
        for result in pool.imap(partial(_run_trial, chart, consul_version), trials, chunksize=8):
            results.append(result)
            if len(results) % 100 == 0 or len(results) == len(trials):
                print(f"{chart.name}: {len(results)} of {len(trials)} sets of values", file=sys.stderr)
    return results


# each worker loads the chart once, because a loaded chart cannot be pickled
_load_chart = cache(OfficialChart)


def _run_trial(chart: Path, consul_version: str, trial: Trial) -> TrialResult:
    with consul_versions.use_consul_version(consul_version):
        return compare_trial(_load_chart(chart), trial, consul_version)


def compare_trial(official: OfficialChart, trial: Trial, consul_version: str) -> TrialResult:
    """Render both charts with a trial's values and compare their objects."""
    values, outcome = compile_trial(trial, official.defaults, consul_version)
    chartgen_objects, chartgen_error = _render_chartgen_objects(outcome)
    try:
        official_objects = official.render(values)
    except RenderError as error:
        return TrialResult(trial.name, values, str(error), chartgen_error)
    if chartgen_error:
        return TrialResult(trial.name, values, chartgen_error=chartgen_error)
    # values only determine whether a CRD is installed, so the large specs are compared once
    with_crd_specs = trial.name == DEFAULTS
    differences = _compare_objects(
        _index_objects(official_objects, with_crd_specs),
        _index_objects(chartgen_objects, with_crd_specs),
    )
    return TrialResult(trial.name, values, differences=tuple(differences))


def _render_chartgen_objects(outcome: Chart | Rejected) -> tuple[list[tuple[str, Mapping[str, Any]]], str]:
    """Return a compiled chart's (template, object) pairs, and the error codes if the values were rejected."""
    if isinstance(outcome, Rejected):
        return [], _format_error_codes(outcome)
    try:
        return [*outcome.objects(RELEASE, NAMESPACE)], ""
    except Rejected as rejected:
        return [], _format_error_codes(rejected)


def _format_error_codes(rejected: Rejected) -> str:
    return ", ".join(dict.fromkeys(finding.code for finding in rejected.diagnostics if finding.severity == "error"))


class _RenderedObject(NamedTuple):
    template: str
    json: str


_ObjectIndex = dict[object_diff.ObjectIdentity, _RenderedObject]


def _index_objects(objects: Iterable[tuple[str, Mapping[str, Any]]], with_crd_specs: bool) -> _ObjectIndex:
    """Index objects as JSON by their identity. CRD specs are dropped unless `with_crd_specs` is true."""
    index = {}
    for template, data in objects:
        if data["kind"] == CRD_KIND and not with_crd_specs:
            data = {**data, "spec": None}
        index[object_diff.get_identity(data, NAMESPACE)] = _RenderedObject(template, json.dumps(data, default=str))
    return index


def _compare_objects(official: _ObjectIndex, chartgen: _ObjectIndex) -> Iterator[ObjectDifference]:
    """Yield the objects and fields that differ between the charts, except for the documented deviations."""
    for identity in sorted(official.keys() | chartgen.keys()):
        _, kind, _, name = identity
        title, template = f"{kind}/{name}", (chartgen.get(identity) or official[identity]).template
        if identity in official and identity in chartgen:
            for field, *sides in _compare_fields(official[identity].json, chartgen[identity].json):
                if not deviations.FIELDS.search(f"{title} {field}"):
                    yield ObjectDifference(title, template, field, *sides)
        elif not deviations.OBJECTS.search(name):
            yield ObjectDifference(title, template, "", *((PRESENT, "") if identity in official else ("", PRESENT)))


@cache
def _compare_fields(official_json: str, chartgen_json: str) -> list[tuple[str, str, str]]:
    """Return the path and both values of each differing field. Cached, because most objects recur in most trials."""
    official, chartgen = (json.loads(deviations.strip_script_lines(text)) for text in (official_json, chartgen_json))
    return [
        (field.display_path, *_format_both_sides(field.old, field.new))
        for field in object_diff.diff_fields(official, chartgen)
        if field.changes_behavior
    ]


def _format_both_sides(official: Any, chartgen: Any) -> tuple[str, str]:
    """Format two differing values. For strings and lists, show only the lines that differ."""
    if not (isinstance(official, str | list) and isinstance(chartgen, str | list)):
        return _format_json(official), _format_json(chartgen)
    official_lines, chartgen_lines = Counter(_iter_lines(official)), Counter(_iter_lines(chartgen))
    if official_lines == chartgen_lines:
        # only the order or the quoting differs
        return _format_json(official), _format_json(chartgen)
    return "; ".join(official_lines - chartgen_lines), "; ".join(chartgen_lines - official_lines)


def _iter_lines(value: Any) -> Iterator[str]:
    """Yield the lines of a string or list, with quotes and line continuations removed."""
    if isinstance(value, list):
        for item in value:
            yield from _iter_lines(item)
    elif isinstance(value, str):
        yield from filter(None, (line.strip(" \\") for line in re.sub("[\"']", "", value).splitlines()))
    else:
        yield json.dumps(value, ensure_ascii=False, sort_keys=True)


def _format_json(value: Any) -> str:
    return "" if value is None else json.dumps(value, ensure_ascii=False)
