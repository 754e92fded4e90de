"""Determine what has changed since a published chart version."""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from chartgen.chart import Chart
from chartgen.chart.index import Entry
from chartgen.chart.models import ChangelogEntries
from chartgen.diff import charts, recompile
from chartgen.diff.consul_change import ConsulChange, find_consul_change
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, Rejected, Span, format_path
from chartgen.impact.object_diff import Change, diff_objects
from chartgen.impact.version_bump import Bump, choose_bump, explain_bump, raise_bump_for_install_keys
from chartgen.secrets.conceal import has_unpublishable_value
from chartgen.secrets.redact import is_redacted
from chartgen.target import Target
from chartgen.values import tree

# the maximum number of changed fields per object, and of objects, that Chart.yaml lists
_MAX_FIELDS, _MAX_CHANGES = 5, 60


class VersionChanges(NamedTuple):
    """The changes since a published chart version."""

    # the changed objects; None if another tool built the published chart and Helm's engine cannot render it
    changes: tuple[Change, ...] | None
    warnings: tuple[Finding, ...]
    # the keys that can now be set at install time
    added_install_values: tuple[str, ...] = ()
    # the keys that can no longer be set at install time
    removed_install_values: tuple[str, ...] = ()
    consul_change: ConsulChange | None = None

    @property
    def step(self) -> Bump | None:
        """The version bump that these changes require. Unknown changes count as breaking."""
        if self.changes is None or self.consul_change:
            return "major"
        bump = choose_bump(self.changes)
        return raise_bump_for_install_keys(bump, self.added_install_values, self.removed_install_values)

    @property
    def reason(self) -> str:
        """A short explanation of the version bump."""
        if self.consul_change:
            return str(self.consul_change)
        if self.removed_install_values:
            return f"{', '.join(self.removed_install_values)} can no longer be set at install time"
        return explain_bump(self.changes) if self.changes is not None else "the previous chart cannot be compared"

    def format_changelog(self) -> ChangelogEntries:
        """Return the changes as changelog entries for Artifact Hub."""
        return (
            *((("changed", str(self.consul_change)),) if self.consul_change else ()),
            *(("removed", f"{name} can no longer be set at install time") for name in self.removed_install_values),
            *(("added", f"{name} can be set at install time") for name in self.added_install_values),
            *_build_changelog_entries(self.changes),
        )


def compare_with_chart(chart: Chart, path: str, entry: Entry) -> VersionChanges:
    """Compare a chart with the published chart at `path`, whose index entry is `entry`."""
    target = Target("RELEASE", "NAMESPACE")
    try:
        old = charts.load_chart_state(path, target)
    except Rejected as rejected:
        if {finding.code for finding in rejected.diagnostics} <= {"needs-helm-engine", "helm-refuses"}:
            return VersionChanges(None, ())
        raise
    new = [data for _, data in chart.objects(target.release, target.namespace, upgrade=True)]
    old_names, new_names = recompile.read_install_time_keys(entry), sorted(map(format_path, chart.late))
    added_keys, removed_keys = (
        tuple(name for name in names if name not in others)
        for names, others in ((new_names, old_names), (old_names, new_names))
    )
    warnings = _check_same_cluster(chart, entry, old.values)
    differences = diff_objects(old.objects, new, target.namespace)
    new_state = ReleaseState(chart.name, "values", tuple(new), target=target.with_consul_of(chart.target))
    return VersionChanges(
        differences, warnings, added_keys, removed_keys, find_consul_change(differences, old, new_state)
    )


def _check_same_cluster(chart: Chart, previous: Entry, old_values: Mapping[str, Any] | None) -> tuple[Finding, ...]:
    """Return a warning if the datacenter has changed, which suggests that the chart is for a different cluster.

    The names of values files are no evidence: users rename them, and scripts write them to temporary directories.
    """
    old, new = (
        str(tree.get_value(values or {}, ("global", "datacenter")) or "") for values in (old_values, chart.values)
    )
    if not old or old == new:
        return ()
    finding = Finding(
        "different-cluster",
        f"{chart.name} {previous['version']} appears to be for a different cluster: "
        f"the datacenter changed from {old} to {new}",
        spans=tuple(Span(name, 0, 0) for name in chart.values_files[-1:]),
    )
    return (finding,)


def _build_changelog_entries(changes: Iterable[Change] | None) -> ChangelogEntries:
    """Return changelog entries for Artifact Hub, without secrets."""
    rows = [(change.what, _describe_change(change)) for change in changes or () if change.weight != "stored"]
    if len(rows) > _MAX_CHANGES:
        rows = [*rows[:_MAX_CHANGES], ("changed", f"and {len(rows) - _MAX_CHANGES} more objects")]
    return tuple(rows)


def _describe_change(change: Change) -> str:
    """Describe a changed object for the changelog, such as `StatefulSet/server: spec.replicas from 3 to 5`."""
    fields = [field for field in change.fields if field.weight == change.weight]
    if change.what != "changed" or not fields:
        return change.title
    if change.weight == "spelling" and all("checksum" in str(field.path[-1]) for field in fields):
        return f"{change.title}: pods restart to pick up the new configuration"
    if change.weight == "spelling":
        return f"{change.title}: formatting changes only"
    parts = [_describe_field(change, field.path, field.old, field.new) for field in fields[:_MAX_FIELDS]]
    more = f" and {len(fields) - _MAX_FIELDS} more" if len(fields) > _MAX_FIELDS else ""
    return f"{change.title}: {', '.join(parts)}{more}"


def _describe_field(change: Change, path: Any, old: Any, new: Any) -> str:
    """Return `FIELD from OLD to NEW`, or only FIELD if a value is missing, long, nested, secret or a checksum."""
    name = format_path(path)
    scalar_types = (str, int, float, bool)
    is_short = all(
        isinstance(side, scalar_types) and len(str(side)) <= 40 and "\n" not in str(side) for side in (old, new)
    )
    is_hidden = any(is_redacted(side) or has_unpublishable_value(side, path) for side in (old, new))
    if change.kind == "Secret" or not is_short or is_hidden or "checksum" in name:
        return name
    return f"{name} from {old} to {new}"
