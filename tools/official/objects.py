"""Compare the objects that an official chart and chartgen render from the same values."""

import json
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, partial
from multiprocessing import get_context
from typing import Any, NamedTuple

from chartgen.diff.difference import diff_lines
from chartgen.impact.object_diff import Change, diff_objects
from chartgen.kubernetes import manifest_reader
from chartgen.schema import consul_versions
from tools.official.trials import DEFAULTS, Trial, compile_trial

RELEASE, NAMESPACE = "consul", "consul"
CRD_KIND = "CustomResourceDefinition"
PRESENT = "there"
# the intentional deviations in docs/reference/deviations.md: fields, and whole objects
_DEVIATING_FIELDS = re.compile(
    r"\.ports\[https?\]\.hostPort|^spec\.hostPorts|auto-join-port|-global-image-pull-policy"
    r"|^metadata\.labels\.(chart|helm\.sh/chart)$|annotations\.\S*checksum"
    # validation messages in CRDs
    r"|x-kubernetes-validations\[\d+\]\.message$"
)
_DEVIATING_OBJECTS = re.compile(r"-(uninstall|uninstall-disabled|test-servers|server-acl-init-removal)$")


class ObjectDifference(NamedTuple):
    """An object or field that differs between the charts. `here` is chartgen's side, and "" means absent."""

    object: str
    template: str
    field: str
    official: str
    chartgen: str


class TrialResult(NamedTuple):
    """The result of one trial. `refused` is the side that rejects the values: "official", "here", "both" or ""."""

    trial: str
    size: int
    rejected_by: str = ""
    differences: tuple[ObjectDifference, ...] = ()


class OfficialChart:
    """An official chart on disk, rendered by Helm's engine."""

    def __init__(self, path: str) -> None:
        from helm_python.chart import Chart

        self.chart = Chart.load(path)
        self.metadata: Mapping[str, Any] = self.chart.metadata
        self.values: Mapping[str, Any] = self.chart.values

    @property
    def images(self) -> dict[str, Any]:
        """The chart's default images."""
        global_values = self.values.get("global") or {}
        return {
            key: global_values[key] for key in ("image", "imageK8S", "imageConsulDataplane") if key in global_values
        }

    def render(self, values: Mapping[str, Any]) -> list[tuple[str, Mapping[str, Any]]] | None:
        """Render the chart and return (template, object) pairs, or None if it rejects the values."""
        import helm_python
        from helm_python import _native

        options = {"name": RELEASE, "namespace": NAMESPACE, "is_upgrade": False, "is_install": True}
        try:
            rendered = _native.call_string("helm_render", self.chart._raw(), json.dumps(values), json.dumps(options))
        except helm_python.HelmError:
            return None
        files = {path.partition("/")[2]: text for path, text in json.loads(rendered).items()}
        return [
            (file, data)
            for file, text in sorted(files.items())
            if not file.endswith("NOTES.txt") and "/_" not in file
            for data in _parse_manifest(file, text)
        ]


@cache
def _parse_manifest(file: str, text: str) -> list[Mapping[str, Any]]:
    """Parse a rendered file. Results are cached, because most files are identical across trials."""
    return manifest_reader.parse_manifests(file, text)


# a cache per process, because charts loaded by Helm's engine cannot be pickled
_charts: dict[str, OfficialChart] = {}


def run_trials(path: str, release: str, trials: Sequence[Trial]) -> list[TrialResult]:
    """Run the trials against a chart in parallel, and return their results in order."""
    trial_results = []
    # a forked process would wait forever for the threads of Helm's engine, which it does not inherit
    with get_context("spawn").Pool() as pool:
        for result in pool.imap(partial(_run_trial, path, release), trials, chunksize=8):
            trial_results.append(result)
            if len(trial_results) % 50 == 0 or len(trial_results) == len(trials):
                print(f"{path}: {len(trial_results)} of {len(trials)} sets of values", file=sys.stderr)
    return trial_results


def _run_trial(path: str, release: str, trial: Trial) -> TrialResult:
    if path not in _charts:
        _charts[path] = OfficialChart(path)
    with consul_versions.use_consul_version(release):
        return compare_trial(_charts[path], trial, release)


def compare_trial(official: OfficialChart, trial: Trial, release: str) -> TrialResult:
    """Render both charts with a trial's values and compare their objects."""
    values, chart = compile_trial(trial, official.images, release)
    official_objects = official.render(values)
    size = len(json.dumps(values))
    if official_objects is None or chart is None:
        refused = (
            "both" if official_objects is None and chart is None else "official" if official_objects is None else "here"
        )
        return TrialResult(trial.name, size, refused)
    chartgen_objects = [*chart.objects(RELEASE, NAMESPACE)]
    templates = {_format_title(data): template for template, data in (*official_objects, *chartgen_objects)}
    skip_crd_specs = trial.name != DEFAULTS
    object_changes = diff_objects(
        (_strip_crd_spec(data) if skip_crd_specs else data for _, data in official_objects),
        (_strip_crd_spec(data) if skip_crd_specs else data for _, data in chartgen_objects),
        NAMESPACE,
    )
    differences = [difference for change in object_changes for difference in _iter_differences(change, templates)]
    return TrialResult(trial.name, size, differences=tuple(differences))


def _format_title(data: Mapping[str, Any]) -> str:
    return f"{data.get('kind')}/{(data.get('metadata') or {}).get('name')}"


def _strip_crd_spec(data: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the object, without its spec if it is a CRD: values only determine whether a CRD is installed."""
    return {key: item for key, item in data.items() if key != "spec"} if data.get("kind") == CRD_KIND else data


def _iter_differences(change: Change, templates: Mapping[str, str]) -> Iterator[ObjectDifference]:
    template = templates.get(change.title, "")
    if change.what != "changed":
        if not _DEVIATING_OBJECTS.search(change.name):
            sides = (PRESENT, "") if change.what == "removed" else ("", PRESENT)
            yield ObjectDifference(change.title, template, "", *sides)
        return
    for field in change.fields:
        if field.changes_behavior and not _DEVIATING_FIELDS.search(field.display_path):
            official, here = _format_both_sides(field.old, field.new)
            if official or here:
                yield ObjectDifference(change.title, template, field.display_path, official, here)


def _format_both_sides(official: Any, here: Any) -> tuple[str, str]:
    """Format two differing values. For strings and lists, keep only the lines that the other side lacks."""
    if isinstance(official, str | list) and isinstance(here, str | list):
        lines = diff_lines(official, here)
        sides = ("; ".join(line[1:].strip() for line in lines if line.startswith(sign)) for sign in "-+")
        return next(sides), next(sides)
    return _format_json(official), _format_json(here)


def _format_json(value: Any) -> str:
    return "" if value is None else json.dumps(value, ensure_ascii=False, default=str)
