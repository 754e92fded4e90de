"""The sets of values that both charts are compared with: the defaults, user files, and one changed value at a time."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from chartgen import Chart, Rejected, schema
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.explain.affected_objects import iter_alternative_values
from chartgen.findings import Finding, Hint, KeyPath, flatten_findings, format_path
from chartgen.findings.hints import REMOVED, Edit
from chartgen.schema import consul_versions
from chartgen.schema.chart_versions import is_chartgen_only
from chartgen.values import source, tree

# values that only chartgen has
DEFAULTS = "the defaults"
# how many alternatives are tried for each value
_MAX_ALTERNATIVES = 2
# a value may require another value, which in turn requires a third
_MAX_FIX_ROUNDS = 5


class Trial(NamedTuple):
    """A set of values to compare. `setting` is the path of the value under test, or () for a file or the defaults."""

    name: str
    values: Mapping[str, Any]
    path: KeyPath = ()


def generate_trials(files: Sequence[str] = ()) -> Iterator[Trial]:
    """Yield trials for the defaults, then for each file, then for alternatives to each official value."""
    yield Trial(DEFAULTS, {})
    for file in files:
        yield Trial(file, source.read_file(str(Path(file))).data)
    defaults = schema.load_defaults()
    for path, default in schema.index_defaults().items():
        if not is_chartgen_only(path) and not (isinstance(default, Mapping) and default):
            for value in [*iter_alternative_values(defaults, path)][:_MAX_ALTERNATIVES]:
                yield Trial(format_path(path), tree.replace_value({}, path, value), path)


def compile_trial(trial: Trial, images: Mapping[str, Any], release: str) -> tuple[Mapping[str, Any], Chart | None]:
    """Compile a trial. Return its values with their prerequisites added, and the chart (None if rejected).

    The prerequisites come from the hints of findings. `images` are the official chart's images.
    """
    values: Mapping[str, Any] = tree.replace_value(
        trial.values, ("global",), {**images, **(trial.values.get("global") or {})}
    )
    chart: Chart | None = None
    for _ in range(_MAX_FIX_ROUNDS):
        try:
            chart = pipeline.compile_sources(pipeline.load_values(values), Options(strict=False, consul=release))
            findings = chart.diagnostics
        except Rejected as rejected:
            chart, findings = None, rejected.diagnostics
        edits = next(_iter_suggested_edits(trial.path, findings), None) if trial.path else None
        if edits is None:
            break
        for edit in edits:
            values = tree.replace_value(values, edit.path, edit.value)
    return values, chart


def _iter_suggested_edits(setting: KeyPath, findings: Sequence[Finding]) -> Iterator[tuple[Edit, ...]]:
    """Yield the sets of edits that hints suggest, except those that remove or disable a value or change `setting`."""
    for finding in flatten_findings(findings):
        if finding.severity == "error" or finding.code == "settings-of-what-is-off":
            for edits in finding.hint.alternatives if isinstance(finding.hint, Hint) else ():
                if all(edit.value not in (REMOVED, False) and edit.path[: len(setting)] != setting for edit in edits):
                    yield edits


def find_nearest_version(version: str) -> str:
    """Return the Consul version to compare with: that of `version`, else the newest earlier one, else the oldest."""
    number = consul_versions.parse_version_number(".".join(version.split(".")[:2]))
    older = [name for name, release in consul_versions.load_supported_versions().items() if release.sort_key <= number]
    return older[-1] if older else next(iter(consul_versions.load_supported_versions()))
