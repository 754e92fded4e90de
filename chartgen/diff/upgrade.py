"""Assess an upgrade between two release states, including any steps needed besides `helm upgrade`.

The steps for reaching a newer Consul version come from the rows of `schema/_upgrades.yaml` that apply to the values.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from chartgen import bundle, schema
from chartgen.chart import Chart
from chartgen.diff import compare_objects, diff_build_flags
from chartgen.diff.advice_details import complete_advice
from chartgen.diff.consul_change import check_chart_consul_version, find_consul_change, find_running_version
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.release_values import advise_on_rejected_values, advise_on_removed_install_keys
from chartgen.diff.state import ReleaseState
from chartgen.impact.effects import advise_on_upgrade, predict_impacts
from chartgen.impact.object_diff import Change
from chartgen.impact.steps import Advice, Step, parse_step
from chartgen.impact.version_bump import choose_bump, raise_bump_for_install_keys
from chartgen.render import context, environment
from chartgen.rules.image_versions import is_enterprise_image
from chartgen.schema import consul_versions
from chartgen.schema.facts import Facts
from chartgen.target import Target
from chartgen.transforms import Baseline
from chartgen.values import tree

# the evidence for a row of the table, by its code
_EVIDENCE_LABELS = {"D": "Consul documentation", "C": "the official chart", "I": "inferred, not tested on a cluster"}


def assess_upgrade(changes: Sequence[Change], old: ReleaseState, new: ReleaseState) -> UpgradeDiff:
    """Return the impacts, advice and chart version bump for an upgrade from `old` to `new`."""
    consul_change = find_consul_change(changes, old, new)
    consul_advice = complete_advice(
        (*check_chart_consul_version(changes, old, new), *advise_on_upgrade(changes)), old, new, consul_change
    )
    added, removed = _list_extra_install_keys(new, old), _list_extra_install_keys(old, new)
    all_advice = (*consul_advice, *_advise_on_consul_versions(old, new), *advise_on_removed_install_keys(removed, new))
    version_bump = "major" if consul_change else raise_bump_for_install_keys(choose_bump(changes), added, removed)
    difference = UpgradeDiff(
        old.name, new.name, predict_impacts(changes), all_advice, version_bump, diff_build_flags(old, new)
    )
    if not new.rejected_keys:
        return difference
    rejection = advise_on_rejected_values(new, is_harmful=bool(difference.harm_reason))
    return replace(difference, advice=(rejection, *all_advice), bump="major")


def assess_baseline_upgrade(baseline: Baseline, chart: Chart) -> UpgradeDiff:
    """Return the impacts, advice and chart version bump for an upgrade from a baseline's objects to a chart."""
    target = Target(baseline.release, baseline.namespace)
    objects = tuple(data for _, data in chart.objects(target.release, target.namespace, upgrade=True))
    old = ReleaseState(baseline.release, "manifests", baseline.objects)
    new = ReleaseState(chart.name, "values", objects, chart.values, target=target.with_consul_of(chart.target))
    return assess_upgrade(compare_objects(old, new, target), old, new)


def _list_extra_install_keys(state: ReleaseState, other: ReleaseState) -> list[str]:
    """Return the install-time keys of `state` that `other` lacks; none if the build flags of `other` are unknown."""
    return [] if other.flags is None else [key for key in state.install_keys if key not in other.install_keys]


def _advise_on_consul_versions(old: ReleaseState, new: ReleaseState) -> Iterator[Advice]:
    """Yield advice for each Consul version that the upgrade enters or the rollback leaves."""
    versions = [find_running_version(state) for state in (old, new)]
    if versions[0] is None or versions[1] is None:
        return
    first, last = consul_versions.parse_version_number(versions[0]), consul_versions.parse_version_number(versions[1])
    # manifests and other tools' charts have no values, so the other state's values describe the installation
    older, newer = (old, new) if first < last else (new, old)
    values = older.values if newer.values is None else newer.values
    for version, table in bundle.load_table("upgrades").items():
        if values is not None and min(first, last) < consul_versions.parse_version_number(version) <= max(first, last):
            for row in _select_upgrade_notes(version, table["rows"], values):
                if first < last or "rollback" in row:
                    yield _create_version_advice(version, row, is_upgrade=first < last)


def _select_upgrade_notes(
    version: str, rows: Iterable[Mapping[str, Any]], values: Mapping[str, Any]
) -> list[Mapping[str, Any]]:
    """Return the entries of `schema/_upgrades.yaml` whose `when` condition is true for the values."""
    with consul_versions.use_consul_version(version):
        view = schema.create_values_view(schema.fill_removed_defaults(values))
        image = tree.get_value(values, ("server", "image")) or tree.get_value(values, ("global", "image"))
        variables = {**context.build_template_context(view, Facts(view)), "enterprise": is_enterprise_image(str(image))}
        return [
            row
            for row in rows
            if environment.get_shared_environment().compile_expression(row.get("when", "true"))(**variables)
        ]


def _create_version_advice(version: str, row: Mapping[str, Any], *, is_upgrade: bool) -> Advice:
    """Create advice from an entry of `schema/_upgrades.yaml`. Without `is_upgrade`, include only the rollback steps."""

    def parse_phase(name: str) -> tuple[Step, ...]:
        return tuple(parse_step(step, {}) for step in row.get(name, ()))

    before, after = (parse_phase(name) if is_upgrade else () for name in ("before", "after"))
    rollback = parse_phase("rollback")
    steps = (
        *before,
        *(replace(step, text=f"After the upgrade: {step.text}") for step in after),
        *(replace(step, text=f"Before a rollback: {step.text}") for step in rollback),
    )
    source = f"upgrade to Consul {version}, {_EVIDENCE_LABELS[row['source'][0]]}"
    consequence = row.get("consequence", "restarts")
    return Advice(consequence, f"Consul {version}", row["what"], steps, source, "", version, before, after, rollback)
