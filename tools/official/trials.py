"""Test inputs for comparing the two charts: the defaults, user values files, and single-value changes."""

import json
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from typing import Any, NamedTuple

import yaml

from chartgen import Chart, Rejected, schema
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.explain.affected_objects import iter_alternative_values
from chartgen.findings import Finding, Hint, KeyPath, flatten_findings, format_path
from chartgen.findings.hints import REMOVED, Edit
from chartgen.schema import consul_versions, nodes
from chartgen.schema.chart_versions import is_chartgen_only
from chartgen.values import source, tree
from tools.official.charts import get_default_images

DEFAULTS = "the defaults"
# how many alternatives are tried for each value
_MAX_ALTERNATIVES = 2
# a value may require another value, which in turn requires a third
_MAX_FIX_ROUNDS = 5


class Trial(NamedTuple):
    """A set of values to compare. `path` is the key under test, or () for a file or the defaults."""

    name: str
    values: Mapping[str, Any]
    path: KeyPath = ()


def generate_trials(files: Sequence[str] = (), skipped: Sequence[KeyPath] = ()) -> Iterator[Trial]:
    """Yield trials for the defaults, then for each file, then for each official value that is not under `skipped`."""
    yield Trial(DEFAULTS, {})
    for file in files:
        yield Trial(file, source.read_file(file).data)
    defaults = schema.load_defaults()
    for path, default in schema.index_defaults().items():
        if not (
            is_chartgen_only(path) or _has_path_prefix(path, skipped) or (isinstance(default, Mapping) and default)
        ):
            alternatives = (
                value for value in iter_alternative_values(defaults, path) if nodes.is_valid_at(path, value)
            )
            for value in islice(alternatives, _MAX_ALTERNATIVES):
                yield Trial(format_path(path), tree.replace_value({}, path, value), path)


def _has_path_prefix(path: KeyPath, prefixes: Sequence[KeyPath]) -> bool:
    return any(path[: len(prefix)] == prefix for prefix in prefixes)


def compile_trial(
    trial: Trial, official_defaults: Mapping[str, Any], consul_version: str
) -> tuple[Mapping[str, Any], Chart | Rejected]:
    """Compile a trial. Return the values for both charts, and the compiled chart or the rejection.

    The values gain the official chart's images, and the prerequisites that the hints of findings suggest.
    """
    global_values = {**get_default_images(official_defaults), **(trial.values.get("global") or {})}
    values = stringify_embedded_values({**trial.values, "global": global_values}, official_defaults)
    outcome = _compile_leniently(values, consul_version)
    for _ in range(_MAX_FIX_ROUNDS if trial.path else 0):
        edits = find_prerequisites(trial.path, outcome.diagnostics)
        if not edits:
            break
        for edit in edits:
            values = tree.replace_value(values, edit.path, edit.value)
        outcome = _compile_leniently(values, consul_version)
    return values, outcome


def stringify_embedded_values(values: Mapping[str, Any], official_defaults: Mapping[str, Any]) -> Mapping[str, Any]:
    """Convert maps and lists to strings where the official chart requires a string, as in `server.tolerations`."""
    formats = schema.load_embedded_formats()
    for path, value in [*tree.walk_tree(values)]:
        name = "".join("[]" if isinstance(key, int) else f".{key}" for key in path).lstrip(".")
        takes_collection = isinstance(tree.get_value(official_defaults, path), Mapping | list)
        if name in formats and isinstance(value, Mapping | list) and not takes_collection:
            text = json.dumps(value) if formats[name] == "json" else yaml.safe_dump(value, sort_keys=False)
            values = tree.replace_value(values, path, text)
    return values


def _compile_leniently(values: Mapping[str, Any], consul_version: str) -> Chart | Rejected:
    try:
        return pipeline.compile_sources(pipeline.load_values(values), Options(strict=False, consul=consul_version))
    except Rejected as rejected:
        return rejected


def find_prerequisites(path: KeyPath, findings: Sequence[Finding]) -> tuple[Edit, ...]:
    """Return the edits that the findings suggest to make the value at `path` valid.

    Edits that undo the value are skipped, and edits that disable nothing are preferred.
    """
    candidates = [
        edits
        for finding in flatten_findings(findings)
        if isinstance(finding.hint, Hint) and (finding.severity == "error" or finding.code == "settings-of-what-is-off")
        for edits in finding.hint.alternatives
        if not any(_is_trial_undone_by(edit, path) for edit in edits)
    ]
    # by identity, because 0 == False
    return min(candidates, key=lambda edits: any(edit.value is False for edit in edits), default=())


def _is_trial_undone_by(edit: Edit, path: KeyPath) -> bool:
    """Return whether an edit removes a value, changes the value at `path`, or disables a section around it."""
    disables_section = edit.value is False and _has_path_prefix(path, [edit.path[:-1]])
    return edit.value is REMOVED or disables_section or _has_path_prefix(edit.path, [path])


def find_nearest_version(app_version: str) -> str:
    """Return the newest supported Consul version up to `app_version`, or the oldest if all are newer."""
    minor = consul_versions.parse_version_number(".".join(app_version.split(".")[:2]))
    older = [name for name, version in consul_versions.load_supported_versions().items() if version.sort_key <= minor]
    return older[-1] if older else next(iter(consul_versions.load_supported_versions()))
