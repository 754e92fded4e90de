"""Decides what an upgrade from one state to another does, and whether `helm upgrade` is all that it needs.

What an upgrade to a newer release of Consul needs is in `schema/_upgrades.yaml`: the rows that apply to the values.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from chartgen import bundle, schema
from chartgen.adjust import Baseline
from chartgen.changes.changes import Change
from chartgen.changes.consul import advice
from chartgen.changes.effects import bump, impacts
from chartgen.changes.steps import Advice, Step, parse_step
from chartgen.chart import Chart
from chartgen.diff import compared_objects, flags_apart
from chartgen.diff.consul_change import check_chart_version, find_consul_change
from chartgen.diff.difference import Difference
from chartgen.diff.release_values import advise_on_rejected_values
from chartgen.diff.runbook_links import complete_advice
from chartgen.diff.state import State
from chartgen.render import context, environment
from chartgen.rules.image_versions import is_enterprise
from chartgen.schema import releases
from chartgen.schema.facts import Facts
from chartgen.target import Target
from chartgen.target.inputs import find_consul_version
from chartgen.values import tree

# what a row of the table is based on
_BASIS = {"D": "documentation of Consul", "C": "the official chart", "I": "follows from these; not tried on a cluster"}


def decided(changes: Sequence[Change], old: State, new: State) -> Difference:
    """What an upgrade from one state to another does, which differ in these changes."""
    about_consul = complete_advice((*check_chart_version(changes, old, new), *advice(changes)), old, new)
    found = (*about_consul, *_advise_on_versions(old, new))
    step = "major" if find_consul_change(changes, old, new) else bump(changes)
    difference = Difference(old.name, new.name, impacts(changes), found, step, flags_apart(old, new))
    if not new.rejected_keys:
        return difference
    rejection = advise_on_rejected_values(new, is_harmful=bool(difference.harm))
    return replace(difference, advice=(rejection, *found), bump="major")


def from_baseline(baseline: Baseline, chart: Chart) -> Difference:
    """What an upgrade from the baseline to a chart does."""
    target = Target(baseline.release, baseline.namespace)
    objects = tuple(data for _, data in chart.objects(target.release, target.namespace, upgrade=True))
    old = State(baseline.release, "manifests", baseline.objects)
    new = State(chart.name, "values", objects, chart.values, target=target.with_consul_of(chart.target))
    return decided(compared_objects(old, new, target), old, new)


def _advise_on_versions(old: State, new: State) -> Iterator[Advice]:
    """Yield what to do for each Consul version that an upgrade reaches, or that a rollback leaves."""
    versions = [find_consul_version(state.objects) for state in (old, new)]
    if versions[0] is None or versions[1] is None:
        return
    first, last = releases.number(versions[0]), releases.number(versions[1])
    # if a state is manifests or another tool's chart, the other state's values are the best description of the installation
    older, newer = (old, new) if first < last else (new, old)
    values = older.values if newer.values is None else newer.values
    for version, table in bundle.table("upgrades").items():
        if values is not None and min(first, last) < releases.number(version) <= max(first, last):
            for row in _select_rows(version, table["rows"], values):
                if first < last or "rollback" in row:
                    yield _create_advice(version, row, is_upgrade=first < last)


def _select_rows(version: str, rows: Iterable[Mapping[str, Any]], values: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    with releases.use(version):
        view = schema.view(schema.complete(values))
        image = tree.at(values, ("server", "image")) or tree.at(values, ("global", "image"))
        variables = {**context.variables(view, Facts(view)), "enterprise": is_enterprise(str(image))}
        return [row for row in rows if environment.shared().compile_expression(row.get("when", "true"))(**variables)]


def _create_advice(version: str, row: Mapping[str, Any], *, is_upgrade: bool) -> Advice:
    def parse_phase(name: str) -> tuple[Step, ...]:
        return tuple(parse_step(step, {}) for step in row.get(name, ()))

    before, after = (parse_phase(name) if is_upgrade else () for name in ("before", "after"))
    rollback = parse_phase("rollback")
    steps = (
        *before,
        *(replace(step, text=f"After the upgrade: {step.text}") for step in after),
        *(replace(step, text=f"Before a rollback: {step.text}") for step in rollback),
    )
    source = f"upgrade to Consul {version}, {_BASIS[row['source'][0]]}"
    consequence = row.get("consequence", "restarts")
    return Advice(consequence, f"Consul {version}", row["what"], steps, source, "", version, before, after, rollback)
