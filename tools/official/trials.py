"""The sets of values that both charts are compared with: the defaults, user files, and one changed value at a time."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path as File
from typing import Any, NamedTuple

from chartgen import Chart, Rejected, schema
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.explain.affected_objects import others
from chartgen.findings import Finding, Hint, Path, dotted, single
from chartgen.findings.hints import REMOVED, Edit
from chartgen.schema import consul_versions
from chartgen.values import source, tree

# values that only chartgen has
OWN = (
    ("pods",),
    ("global", "crds", "existing"),
    ("global", "metrics", "podMonitors"),
    ("global", "networkPolicies"),
    ("ingressGateways", "defaults", "autoscaling"),
    ("meshGateway", "autoscaling"),
    ("terminatingGateways", "defaults", "autoscaling"),
)
DEFAULTS = "the defaults"
# how many alternatives are tried for each value
_MAX_ALTERNATIVES = 2
# a value may require another value, which in turn requires a third
_MAX_FIX_ROUNDS = 5


class Trial(NamedTuple):
    """A set of values to compare. `setting` is the path of the value under test, or () for a file or the defaults."""

    name: str
    values: Mapping[str, Any]
    setting: Path = ()


def all_trials(files: Sequence[str] = ()) -> Iterator[Trial]:
    """Yield trials for the defaults, then for each file, then for alternatives to each official value."""
    yield Trial(DEFAULTS, {})
    for file in files:
        yield Trial(file, source.read_file(str(File(file))).data)
    defaults = schema.defaults()
    for path, default in schema.leaves().items():
        if not is_own(path) and not (isinstance(default, Mapping) and default):
            for value in [*others(defaults, path)][:_MAX_ALTERNATIVES]:
                yield Trial(dotted(path), tree.replaced({}, path, value), path)


def is_own(path: Path) -> bool:
    """Return whether a value exists only in chartgen."""
    return any(path[: len(own)] == own for own in OWN)


def compiled(trial: Trial, images: Mapping[str, Any], release: str) -> tuple[Mapping[str, Any], Chart | None]:
    """Compile a trial. Return its values with their prerequisites added, and the chart (None if rejected).

    The prerequisites come from the hints of findings. `images` are the official chart's images.
    """
    values: Mapping[str, Any] = tree.replaced(
        trial.values, ("global",), {**images, **(trial.values.get("global") or {})}
    )
    chart: Chart | None = None
    for _ in range(_MAX_FIX_ROUNDS):
        try:
            chart = pipeline.compile_sources(pipeline.read(values), Options(strict=False, consul=release))
            findings = chart.diagnostics
        except Rejected as rejected:
            chart, findings = None, rejected.diagnostics
        edits = next(_iter_suggested_edits(trial.setting, findings), None) if trial.setting else None
        if edits is None:
            break
        for edit in edits:
            values = tree.replaced(values, edit.path, edit.value)
    return values, chart


def _iter_suggested_edits(setting: Path, findings: Sequence[Finding]) -> Iterator[tuple[Edit, ...]]:
    """Yield the sets of edits that hints suggest, except those that remove or disable a value or change `setting`."""
    for finding in single(findings):
        if finding.severity == "error" or finding.code == "settings-of-what-is-off":
            for edits in finding.hint.ways if isinstance(finding.hint, Hint) else ():
                if all(edit.value not in (REMOVED, False) and edit.path[: len(setting)] != setting for edit in edits):
                    yield edits


def nearest(version: str) -> str:
    """Return the Consul version to compare with: that of `version`, else the newest earlier one, else the oldest."""
    number = consul_versions.number(".".join(version.split(".")[:2]))
    older = [name for name, release in consul_versions.all_releases().items() if release.number <= number]
    return older[-1] if older else next(iter(consul_versions.all_releases()))
