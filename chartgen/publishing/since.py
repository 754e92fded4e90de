"""What has changed since a released chart."""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from chartgen.changes.changes import Change, changes
from chartgen.changes.effects import Bump, bump, reason
from chartgen.chart import Chart
from chartgen.chart.fields import Changes
from chartgen.chart.index import Entry
from chartgen.diff import charts, recompile
from chartgen.diff.consul_change import ConsulChange, find_consul_change
from chartgen.diff.state import State
from chartgen.findings import Finding, Rejected, Span, dotted
from chartgen.secrets.redact import is_redacted
from chartgen.target import Target
from chartgen.values import tree

# how many changed fields of an object, and how many objects, Chart.yaml lists
_FIELDS, _CHANGES = 5, 60


class Since(NamedTuple):
    """What changed since a released chart.

    `changes` is None if another tool made that chart and Helm's engine cannot render it. `opened` and `closed` are the settings
    that can, or can no longer, be set at the installation.
    """

    changes: tuple[Change, ...] | None
    warnings: tuple[Finding, ...]
    opened: tuple[str, ...] = ()
    closed: tuple[str, ...] = ()
    consul_change: ConsulChange | None = None

    @property
    def step(self) -> Bump | None:
        """The step between versions with these changes. Unknown changes may be incompatible."""
        if self.changes is None or self.closed or self.consul_change:
            return "major"
        step = bump(self.changes)
        return "minor" if self.opened and step != "major" else step

    @property
    def reason(self) -> str:
        """Why it is this step, in a few words."""
        if self.consul_change:
            return str(self.consul_change)
        if self.closed:
            return f"{', '.join(self.closed)} can no longer be set at the installation"
        return reason(self.changes) if self.changes is not None else "the previous chart cannot be compared"

    def listed(self) -> Changes:
        """The changes as text for Artifact Hub."""
        return (
            *((("changed", str(self.consul_change)),) if self.consul_change else ()),
            *(("removed", f"{name} can no longer be set at the installation") for name in self.closed),
            *(("added", f"{name} can be set at the installation") for name in self.opened),
            *_change_list(self.changes),
        )


def compared(chart: Chart, path: str, entry: Entry) -> Since:
    """The changes since the released chart at a path."""
    target = Target("RELEASE", "NAMESPACE")
    try:
        old = charts.state(path, target)
    except Rejected as rejected:
        if {found.code for found in rejected.diagnostics} <= {"needs-helm-engine", "helm-refuses"}:
            return Since(None, ())
        raise
    new = [data for _, data in chart.objects(target.release, target.namespace, upgrade=True)]
    before, now = recompile.install_values(entry), sorted(map(dotted, chart.late))
    opened, closed = (
        tuple(name for name in some if name not in others) for some, others in ((now, before), (before, now))
    )
    warnings = _different_cluster(chart, entry, old.values)
    differences = changes(old.objects, new, target.namespace)
    new_state = State(chart.name, "values", tuple(new), target=target.with_consul_of(chart.target))
    return Since(differences, warnings, opened, closed, find_consul_change(differences, old, new_state))


def _different_cluster(chart: Chart, released: Entry, old_values: Mapping[str, Any] | None) -> tuple[Finding, ...]:
    """A warning if the chart seems to be for a different cluster, which has a different datacenter.

    The names of the values files say nothing: people rename them, and scripts write them into temporary folders.
    """
    old, new = (str(tree.at(values or {}, ("global", "datacenter")) or "") for values in (old_values, chart.values))
    if not old or old == new:
        return ()
    finding = Finding(
        "different-cluster",
        f"{chart.name} {released['version']} seems to be for a different cluster: the datacenter is {new} instead of {old}",
        spans=tuple(Span(name, 0, 0) for name in chart.values_files[-1:]),
    )
    return (finding,)


def _change_list(changes: Iterable[Change] | None) -> Changes:
    """The changes as text for Artifact Hub, without secrets."""
    rows = [(change.what, _described(change)) for change in changes or () if change.weight != "stored"]
    if len(rows) > _CHANGES:
        rows = [*rows[:_CHANGES], ("changed", f"and {len(rows) - _CHANGES} more objects")]
    return tuple(rows)


def _described(change: Change) -> str:
    fields = [changed for changed in change.fields if changed.weight == change.weight]
    if change.what != "changed" or not fields:
        return change.title
    if change.weight == "spelling" and all("checksum" in str(changed.path[-1]) for changed in fields):
        return f"{change.title}: its pods restart with the new configuration"
    if change.weight == "spelling":
        return f"{change.title} has a different format and the same meaning"
    parts = [_field(change, changed.path, changed.old, changed.new) for changed in fields[:_FIELDS]]
    more = f" and {len(fields) - _FIELDS} more" if len(fields) > _FIELDS else ""
    return f"{change.title}: {', '.join(parts)}{more}"


def _field(change: Change, path: Any, old: Any, new: Any) -> str:
    name = dotted(path)
    plain = (str, int, float, bool)
    short = all(isinstance(side, plain) and len(str(side)) <= 40 and "\n" not in str(side) for side in (old, new))
    if change.kind == "Secret" or not short or is_redacted(old) or is_redacted(new) or "checksum" in name:
        return name
    return f"{name} from {old} to {new}"
