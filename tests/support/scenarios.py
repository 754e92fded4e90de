"""Seeded scenarios for property tests: build values, a target, install-time values, and what an installation sets for them.

Values are drawn from a small pool that is mostly valid. `tests/cluster/drawing.py` draws edge cases for the API server instead.
"""

import json
import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from random import Random
from typing import Any

import pytest

import chartgen
from chartgen import schema
from chartgen.findings import Rejected, format_path
from chartgen.schema import bundled_paths, consul_versions, fast_validator, nodes
from chartgen.validation.install_time import collect_referenced_definitions
from chartgen.values import merging, source, tree
from chartgen.values.access_tracking import paths_overlap
from tests.support import compiled
from tools import install_time

KeyPath = tuple[Any, ...]

CONSUL_VERSIONS = ("1.21", "2.0", "2.1")
# including names that YAML reads as another type, and one that is too long for a PVC name
RELEASE_NAMES = ("consul", "mesh", "a", "123", "true", "eu-west-1")
NAMESPACES = ("consul", "default", "kube-system", "007", "null", "1e3", "n" * 63)
_STRINGS = (
    "", "x", "a \"b\" $c 'd' \\ f", "two\nlines", "<é&>", "10Gi", "300Mi", "100m", "1.5", "5s", "eu-1", "true", "123", "25%",
    "example.com/a/b:1.2.3", "10.0.0.1", "/a", "http://a.b", "${HOST_IP}", "*.example.com", "debug",
    "a: b", "a: null\nb: c", 'a: "{{ .Release.Name }}"', "a: {{ .Values.global.datacenter | quote }}",
    "- {key: a, operator: Exists}", '{"node_meta": {"a": "{{ .Release.Namespace }}"}}', '{"datacenter": "{{ .Values.global.datacenter }}"}',
)  # fmt: skip
_OTHERS = (
    None, 0, 1, 2, 3, 5, 8301, 8303, 30443, 12345678, 0.5, True, False,
    [], ["a", "b c"], ["10.0.0.1"], [{"name": "a"}], [{"key": "a", "operator": "Exists", "effect": None}],
    {}, {"a": "b"}, {"a": None, "c.d/e": "f"}, {"requests": {"cpu": "50m"}}, {"limits": {"cpu": None}}, {"fsGroup": 7},
    {"runAsUser": 1234}, {"nodeAffinity": {}},
)  # fmt: skip


@dataclass(frozen=True)
class Scenario:
    """A chart to build from `base` and `changes`, and a Helm release that passes `install_values` to it."""

    base: Path
    consul: str = "2.1"
    release: str = "consul"
    namespace: str = "consul"
    changes: Mapping[KeyPath, Any] = field(default_factory=dict)
    late: tuple[KeyPath, ...] = ()
    install_values: Mapping[KeyPath, Any] = field(default_factory=dict)

    @property
    def build_values(self) -> dict[str, Any]:
        """The content of the values file that the chart is built from."""
        return dict(merging.merge_layers(source.read_file(str(self.base)).data, nest(self.changes)))

    def compile(self) -> chartgen.Chart:
        return chartgen.compile(self.build_values, late=[*map(format_path, self.late)], consul=self.consul)

    def bake(self) -> "Scenario":
        """Return the scenario that builds the install-time values into the chart."""
        changes = tree.collect_leaves(merging.merge_layers(nest(self.changes), nest(self.install_values)))
        return replace(
            self,
            changes={path: value for path, value in changes.items() if path},
            late=(),
            install_values={},
        )


def list_seeds(fast: int, slow: int) -> list[Any]:
    """Return the seeds of a property test. `CHARTGEN_SEEDS=100:200` selects others."""
    if selected := os.environ.get("CHARTGEN_SEEDS"):
        return [*range(*map(int, selected.split(":")))]
    return [*range(fast), *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(fast, fast + slow))]


def nest(values: Mapping[KeyPath, Any]) -> dict[str, Any]:
    nested: dict[str, Any] = {}
    for path, value in values.items():
        nested = tree.replace_value(nested, path, value)
    return nested


def draw_scenario(random: Random) -> Scenario:
    """Draw a scenario that compiles."""
    while True:
        base = random.choice([*compiled.EXAMPLES, *compiled.SETS])
        scenario = Scenario(base, *map(random.choice, (CONSUL_VERSIONS, RELEASE_NAMES, NAMESPACES)))
        if not _find_errors(scenario):
            break
    scenario = draw_changes(random, scenario, random.sample(list_values(scenario.consul), 15))
    return draw_late(random, scenario)


def draw_late(random: Random, scenario: Scenario) -> Scenario:
    """Draw which values are install-time values, and set half of them."""
    late = random.sample(list_late_values(scenario.consul), random.choice((0, 20, 60, 150)))
    scenario = add_late(scenario, late)
    return draw_install_values(random, scenario, scenario.late[::2])


def draw_changes(random: Random, scenario: Scenario, key_paths: Sequence[KeyPath]) -> Scenario:
    """Change the build values at the key paths, except where the compiler rejects the drawn value."""
    return _add_changes(scenario, _draw_values(random, scenario.consul, key_paths))


def draw_nulls(random: Random, scenario: Scenario) -> Scenario:
    """Set some values and sections to null, except where the compiler rejects it."""
    with consul_versions.use_consul_version(scenario.consul):
        key_paths = random.sample([path for path in schema.index_defaults() if len(path) > 1], 25)
    return _add_changes(scenario, dict.fromkeys(key_paths))


def _add_changes(scenario: Scenario, drawn: Mapping[KeyPath, Any]) -> Scenario:
    changes = _add_valid(scenario.changes, drawn, lambda changes: replace(scenario, changes=changes))
    return replace(scenario, changes=changes)


def add_late(scenario: Scenario, key_paths: Sequence[KeyPath]) -> Scenario:
    """Make those of the key paths install-time values that can be with these build values."""
    late = _add_valid({}, dict.fromkeys(key_paths), lambda late: replace(scenario, late=tuple(late)))
    return replace(scenario, late=tuple(late), install_values={})


def draw_install_values(random: Random, scenario: Scenario, key_paths: Sequence[KeyPath], tries: int = 1) -> Scenario:
    """Set install-time values that the chart's schema accepts, and that the compiler would accept at build time."""
    limits = scenario.compile().late
    values: Mapping[KeyPath, Any] = {}
    for _ in range(tries):
        drawn = _draw_values(random, scenario.consul, [path for path in key_paths if path not in values], limits)
        values = _add_valid(values, drawn, lambda values: replace(scenario, install_values=values).bake())
    return replace(scenario, install_values=values)


@cache
def list_values(consul: str) -> list[KeyPath]:
    with consul_versions.use_consul_version(consul):
        return install_time.list_supported_paths()


@cache
def list_late_values(consul: str) -> list[KeyPath]:
    """Return the values that the documentation offers for `--late`."""
    needed_at_build = json.loads((bundled_paths.ROOT / "schema/install_time.json").read_text(encoding="utf-8"))
    return [path for path in list_values(consul) if format_path(path) not in needed_at_build]


def _draw_values(
    random: Random, consul: str, key_paths: Sequence[KeyPath], limits: Mapping[KeyPath, Sequence[Any]] | None = None
) -> dict[KeyPath, Any]:
    drawn = {}
    with consul_versions.use_consul_version(consul):
        for path in key_paths:
            node = nodes.find_node(path) or {}
            shape = {"allOf": [node, *(limits or {}).get(path, ())]}
            pool = (*_STRINGS, *_OTHERS, *_list_enum_values(node))
            if choices := [
                value
                for value in pool
                if fast_validator.matches_schema(value, shape, schema.load_validation_schema()["$defs"])
            ]:
                drawn[path] = random.choice(choices)
    return drawn


def _list_enum_values(node: Mapping[str, Any]) -> list[Any]:
    referenced = collect_referenced_definitions(node)
    return [value for path, values in tree.walk_tree([node, referenced]) if path[-1:] == ("enum",) for value in values]


def _find_errors(scenario: Scenario) -> list[KeyPath]:
    """Return the key path of each compile error."""
    try:
        scenario.compile()
    except Rejected as rejected:
        return [finding.path for finding in rejected.diagnostics if finding.severity == "error"]
    return []


def _add_valid(
    valid: Mapping[KeyPath, Any], drawn: Mapping[KeyPath, Any], apply: Callable[[Mapping[KeyPath, Any]], Scenario]
) -> Mapping[KeyPath, Any]:
    """Add those of the drawn values with which the scenario still compiles. Bisect if no error points at one of them."""
    errors = _find_errors(apply({**valid, **drawn})) if drawn else []
    if not errors:
        return {**valid, **drawn}
    innocent = [item for item in drawn.items() if not any(error and paths_overlap(item[0], error) for error in errors)]
    if len(innocent) < len(drawn):
        return _add_valid(valid, dict(innocent), apply)
    if len(drawn) == 1:
        return valid
    middle = len(innocent) // 2
    return _add_valid(_add_valid(valid, dict(innocent[:middle]), apply), dict(innocent[middle:]), apply)
