"""Properties of compiled charts and of `diff`, with Helm's engine as the judge.

Run more draws with `CHARTGEN_SEEDS=100:200 pytest tests/properties`.
"""

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random
from typing import Any

import pytest
from click.testing import CliRunner

from chartgen.cli.commands import cli
from chartgen.findings import format_path
from chartgen.values import tree
from tests.support import engine, scenarios
from tests.support.scenarios import Scenario, list_seeds, nest
from tools import install_time

WORKLOAD_KINDS = ("DaemonSet", "Deployment", "StatefulSet")
PARTITION = ("server", "updatePartition")


@dataclass(frozen=True)
class Release:
    """A scenario's chart on disk, and what Helm renders from it."""

    scenario: Scenario
    chart: Path

    @classmethod
    def build(cls, scenario: Scenario, directory: Path) -> "Release":
        return cls(scenario, scenario.compile().write(directory))

    def get_options(self, values: dict[str, Any] | None = None) -> dict[str, Any]:
        values = nest(self.scenario.install_values) if values is None else values
        return {"release": self.scenario.release, "namespace": self.scenario.namespace, "values": values}

    def render_objects(self, values: dict[str, Any] | None = None) -> dict[tuple[str, str], Any]:
        objects = engine.render_objects(self.chart, upgrade=True, **self.get_options(values))
        return {(data["kind"], data["metadata"]["name"]): data for data in objects}

    def write_manifests(self) -> str:
        """Write what `helm template` prints, and return the file name."""
        files = engine.render(self.chart, **self.get_options())
        manifests = self.chart.with_suffix(".manifests.yaml")
        manifests.write_text("".join(f"\n---\n{text}" for name, text in files.items() if name.endswith(".yaml")))
        return str(manifests)

    def write_diff_argument(self) -> str:
        """Write the install-time values, and return the argument that passes them to `diff` with the chart."""
        if not self.scenario.install_values:
            return str(self.chart)
        values = self.chart.with_suffix(".values.yaml")
        values.write_text(json.dumps(nest(self.scenario.install_values)))
        return f"{self.chart},{values}"


@pytest.fixture(autouse=True)
def forbid_helm_in_diff(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep Helm from judging itself: `diff` must get by without the optional engine."""
    monkeypatch.setattr(
        "chartgen.diff.charts._render_with_helm", lambda path, *_: pytest.fail(f"diff needs Helm for {path}")
    )


def run_diff(old: str, new: str, scenario: Scenario) -> list[dict[str, Any]]:
    target = ["--release", scenario.release, "--namespace", scenario.namespace]
    result = CliRunner().invoke(cli, ["diff", old, new, *target, "--format", "json"], catch_exceptions=False)
    assert result.exit_code == 0, result.output
    changes: list[dict[str, Any]] = json.loads(result.stdout)["difference"]["changes"]
    return changes


def list_differences(left: Any, right: Any, path: tuple[Any, ...] = ()) -> list[tuple[Any, ...]]:
    """Return the key path and both values wherever two trees differ. A null differs from a missing key."""
    if isinstance(left, list) and isinstance(right, list) and len(left) == len(right):
        left, right = dict(enumerate(left)), dict(enumerate(right))
    if not isinstance(left, dict) or not isinstance(right, dict):
        return [] if tree.is_identical(left, right) else [(path, left, right)]
    pairs = ((key, left.get(key, "<missing>"), right.get(key, "<missing>")) for key in {**left, **right})
    return [difference for key, *values in pairs for difference in list_differences(*values, (*path, key))]


def is_documented_difference(path: tuple[Any, ...], late: Any, baked: Any) -> bool:
    """Return whether docs/guides/install-time-values.md lists this difference between an install-time value and a baked one."""
    if len(path) == 1:
        kind, name = path[0]
        return kind in ("Role", "RoleBinding") and "-auto-join" in name
    if path[-1] == "consul.hashicorp.com/config-checksum":
        return "<missing>" not in (late, baked)
    try:
        return path[0][0] == "ConfigMap" and tree.is_identical(json.loads(late), json.loads(baked))
    except (TypeError, ValueError):
        return False


def assert_same_objects_as_baked(scenario: Scenario, directory: Path) -> None:
    late = Release.build(scenario, directory / "late").render_objects()
    baked = Release.build(scenario.bake(), directory / "baked").render_objects()
    differences = [entry for entry in list_differences(late, baked) if not is_documented_difference(*entry)]
    assert not differences, "\n".join(map(str, [*differences, scenario]))


def assert_no_differences_from_helm(scenario: Scenario, directory: Path) -> None:
    release = Release.build(scenario, directory / "chart")
    changes = run_diff(release.write_manifests(), release.write_diff_argument(), scenario)
    assert not changes, json.dumps(changes, indent=2)


def is_restarted(old: Mapping[str, Any], new: Mapping[str, Any]) -> bool:
    """Return whether Kubernetes replaces pods: their template differs, or a lower partition releases some."""
    old_partition, new_partition = (
        tree.get_value(data, ("spec", "updateStrategy", "rollingUpdate", "partition")) or 0 for data in (old, new)
    )
    replicas = min(data["spec"].get("replicas", 1) for data in (old, new))
    differences = list_differences(old["spec"]["template"], new["spec"]["template"])
    return new_partition < min(old_partition, replicas) or not all(is_default(*entry) for entry in differences)


def is_default(path: tuple[Any, ...], old: Any, new: Any) -> bool:
    """Return whether both values are what the API server stores for a missing field."""
    defaults = {"imagePullPolicy": "IfNotPresent", "dnsPolicy": "ClusterFirst", "securityContext": {}, "resources": {}}
    return all(value in ("<missing>", [], defaults.get(path[-1], [])) for value in (old, new))


@pytest.mark.parametrize("seed", list_seeds(fast=1, slow=8))
def test_chart_does_not_differ_from_its_helm_template_output(seed: int, tmp_path: Path) -> None:
    assert_no_differences_from_helm(scenarios.draw_scenario(Random(seed)), tmp_path)


@pytest.mark.parametrize("seed", list_seeds(fast=0, slow=7))
def test_restart_is_reported_exactly_when_helm_replaces_pods(seed: int, tmp_path: Path) -> None:
    random = Random(f"restart {seed}")
    before = scenarios.draw_scenario(random)
    after = scenarios.draw_changes(random, before, random.sample(scenarios.list_values(before.consul), 10))
    before, after = (scenarios.draw_changes(random, scenario, [PARTITION]) for scenario in (before, after))
    # half of the upgrades change which values are install-time values
    after = scenarios.draw_late(random, after) if seed % 2 else after
    old, new = Release.build(before, tmp_path / "old"), Release.build(after, tmp_path / "new")

    changes = run_diff(old.write_diff_argument(), new.write_diff_argument(), before)
    verdicts = {
        (change["kind"], change["name"]): {effect["consequence"] for effect in change["effects"]} for change in changes
    }
    old_objects, new_objects = old.render_objects(), new.render_objects()
    workloads = [key for key in old_objects.keys() & new_objects.keys() if key[0] in WORKLOAD_KINDS]
    # the API server rejects these updates, so no pod restarts
    workloads = [key for key in workloads if "refused" not in verdicts.get(key, ())]
    reported = {key for key in workloads if "restarts" in verdicts.get(key, ())}
    assert reported == {key for key in workloads if is_restarted(old_objects[key], new_objects[key])}


@pytest.mark.parametrize("seed", list_seeds(fast=1, slow=8))
def test_chart_accepts_the_values_it_was_built_from(seed: int, tmp_path: Path) -> None:
    random = Random(f"own values {seed}")
    scenario = scenarios.draw_nulls(random, replace(scenarios.draw_scenario(random), install_values={}))
    release = Release.build(scenario, tmp_path / "chart")
    assert list_differences(release.render_objects(scenario.build_values), release.render_objects()) == []


@pytest.mark.parametrize("seed", list_seeds(fast=1, slow=8))
def test_install_time_values_give_the_same_objects_as_baked_values(seed: int, tmp_path: Path) -> None:
    assert_same_objects_as_baked(scenarios.draw_scenario(Random(f"baked {seed}")), tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seed", list_seeds(fast=1, slow=0))
def test_every_install_time_value_matches_the_baked_value_and_diff(seed: int, tmp_path: Path) -> None:
    random = Random(seed)
    usable_by_base: dict[str, set[Any]] = {}
    for path, reasons in install_time.collect_build_time_reasons().items():
        for base in (base for base, reason in reasons.items() if reason is None):
            usable_by_base.setdefault(base, set()).add(path)
    uncovered = set().union(*usable_by_base.values())
    while uncovered:
        base = max(usable_by_base, key=lambda base: len(usable_by_base[base] & uncovered))
        late = sorted(usable_by_base[base] & uncovered)
        scenario = scenarios.draw_install_values(random, Scenario(Path(base), late=tuple(late)), late, tries=3)
        assert_same_objects_as_baked(scenario, tmp_path / format_path(late[0]))
        assert_no_differences_from_helm(scenario, tmp_path / format_path(late[0]))
        uncovered -= set(late)
