"""Decides what an upgrade from one state to another does, and whether `helm upgrade` is all that it needs.

What an upgrade to a newer release of Consul needs is in `schema/_upgrades.yaml`: the rows that apply to the values.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from chartgen import bundle, schema
from chartgen.adjust import Baseline
from chartgen.changes.changes import Change
from chartgen.changes.consul import Advice, advice
from chartgen.changes.effects import bump, impacts
from chartgen.chart import Chart
from chartgen.diff import compared_objects, flags_apart
from chartgen.diff.difference import Difference
from chartgen.diff.state import State
from chartgen.kubernetes import images
from chartgen.render import context, environment
from chartgen.schema import releases
from chartgen.schema.facts import Facts
from chartgen.target import Target

_OF_CONSUL = re.compile(r"(?:^|/)consul(?:-enterprise|-k8s-control-plane)?(?:-fips)?:v?(\d+\.\d+)")
# what a row of the table is based on
_BASIS = {"D": "documentation of Consul", "C": "the official chart", "I": "follows from these; not tried on a cluster"}


def decided(changes: Sequence[Change], old: State, new: State) -> Difference:
    """What an upgrade from one state to another does, which differ in these changes."""
    found = (*advice(changes), *_steps(old, new))
    return Difference(old.name, new.name, impacts(changes), found, bump(changes), flags_apart(old, new))


def from_baseline(baseline: Baseline, chart: Chart) -> Difference:
    """What an upgrade from the baseline to a chart does."""
    target = Target(baseline.release, baseline.namespace)
    objects = tuple(data for _, data in chart.objects(target.release, target.namespace, upgrade=True))
    old = State(baseline.release, "manifests", baseline.objects)
    new = State(chart.name, "chart", objects, chart.values)
    return decided(compared_objects(old, new, target), old, new)


def _steps(old: State, new: State) -> tuple[Advice, ...]:
    """What to do before and after an upgrade from one state to the other; nothing if both have the same release."""
    first, last = _release(old.objects), _release(new.objects)
    if first is None or last is None or new.values is None:
        return ()
    return tuple(
        advice
        for release, rows in bundle.table("upgrades").items()
        if first < releases.number(release) <= last
        for advice in _of_release(release, rows, new.values)
    )


def _release(objects: Iterable[Mapping[str, Any]]) -> tuple[int, ...] | None:
    """The newest release of Consul among the images of the objects; None if there is none."""
    named = (_OF_CONSUL.search(use.image) for data in objects for use in images.uses(data))
    return max((releases.number(found[1]) for found in named if found), default=None)


def _of_release(release: str, rows: Mapping[str, Any], values: Mapping[str, Any]) -> Iterator[Advice]:
    view = schema.view(schema.complete(values))
    variables = context.variables(view, Facts(view))
    compiled = environment.shared().compile_expression
    for row in rows["rows"]:
        if compiled(row["when"])(**variables):
            back = f"to go back to the release before: {row['back']}" if "back" in row else ""
            yield Advice(
                "restarts",
                f"Consul {release}",
                row["what"],
                tuple(filter(None, (row["before"], f"upgrade. {row.get('after', '')}".strip(), back))),
                f"upgrade to Consul {release}, {_BASIS[row['source'][0]]}",
                release=release,
                before=row["before"],
                after=row.get("after", ""),
            )
    yield Advice(
        "nothing",
        f"Consul {release}, what only the cluster can tell",
        "look for these before the upgrade",
        tuple(f"{each['what']}: `{each['command']}`" for each in rows["look"]),
        f"upgrade to Consul {release}",
        release=release,
        before=f"Look for {len(rows['look'])} things that only the cluster can tell: -v has the commands",
    )
