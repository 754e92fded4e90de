"""Decide whether an edit of values is safe for a running release.

Helm ignores a misspelled key, so correcting it changes the release. The change is assessed as `chartgen diff` would.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple, TypeAlias

from chartgen import diff, schema, values
from chartgen.compiler.options import Options
from chartgen.diff import upgrade
from chartgen.diff.consul_change import find_consul_change
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, Fix, KeyPath, Rejected, flatten_findings, format_path
from chartgen.impact.effects import advise_on_upgrade
from chartgen.schema import chart_versions, removed
from chartgen.values import helm_scalar, source, tree
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source

UserValues: TypeAlias = Mapping[str, Any]

_UNDETERMINED = "the effect of the change cannot be determined because the values have an error"
# these decide which pods a change affects; charts before 1.0 default to three servers, client agents and no injector
_CLUSTER_KEYS: tuple[KeyPath, ...] = (("server", "replicas"), ("client", "enabled"), ("connectInject", "enabled"))


class ReleaseContext(NamedTuple):
    """The other values and the chart version of a Helm release that uses a values file."""

    # the layers that the file overrides
    below: Sequence[Source] = ()
    # the layers that override the file
    above: Sequence[Source] = ()
    # nearby values files that the file may override, if the actual layers are unknown
    neighbors: Sequence[Source] = ()
    # the deployed version of the official chart, or None if it is unknown
    since: str | None = None
    options: Options = Options()


def find_upgrade_risk(before: UserValues, after: UserValues, release: ReleaseContext | None = None) -> str:
    """Return why changing a file's values from `before` to `after` is unsafe, or "" if it is safe.

    A change is unsafe if the upgrade is rejected, loses data, breaks the cluster or needs an operator, or if it is not
    known to be safe. Nothing is compiled unless Helm reads a different value afterward.
    """
    release = release or ReleaseContext()
    old, new = (_merge_layers(data, release) for data in (before, after))
    changed = find_changed_paths(old, new)
    if not changed:
        return ""
    try:
        if risk := _assess_with_chart_defaults(old, new, changed, release):
            return risk + _describe_assumed_servers(risk, old, new, changed, release)
    except Rejected as rejected:
        return f"{_UNDETERMINED}: {_list_errors(rejected)[0].message}"
    unset = [path for path in changed if not tree.has_path(old, path)]
    for condition, inherited in _iter_inherited_values(unset, release):
        try:
            if risk := _assess_with_chart_defaults(_merge(inherited, old), _merge(inherited, new), changed, release):
                return f"{condition}, {risk}"
        except Rejected:
            # the release cannot be running with these values
            continue
    return ""


def find_rollback_risk(before: UserValues, after: UserValues, release: ReleaseContext) -> str:
    """Return why a rollback of a safe change is unsafe, with the first step to take, or "" if it is safe too."""
    old, new = (_merge_layers(data, release) for data in (before, after))
    changed = find_changed_paths(old, new)
    if not changed:
        return ""
    defaults = _get_release_defaults(changed, release)
    try:
        states = _compile_upgrade_states(_merge(defaults, old), _merge(defaults, new), changed, release.options)
    except Rejected:
        # `find_upgrade_risk` reports this
        return ""
    with states[1].target.use_consul():
        advice = advise_on_upgrade(diff.compare_objects(*states, states[1].target))
    return next((item.summary for item in advice if item.is_rollback_only), "")


def _merge_layers(data: UserValues, release: ReleaseContext) -> UserValues:
    """Merge a file's values with the release's other layers."""
    return values.merge_sources([*release.below, source.read_mapping(data), *release.above])


def _get_release_defaults(changed: Collection[KeyPath], release: ReleaseContext) -> UserValues:
    """Return the relevant defaults of the deployed chart version that differ from the current defaults."""
    return _nest_overrides(_get_chart_defaults(changed, release.since)) if release.since else {}


def _describe_assumed_servers(
    risk: str, old: UserValues, new: UserValues, changed: Collection[KeyPath], release: ReleaseContext
) -> str:
    """Return a remark if a risk rests on the default number of servers, which depends on the unknown chart version."""
    if release.since or tree.has_path(old, ("server", "replicas")):
        return ""
    three_servers = {"server": {"replicas": 3}}
    with suppress(Rejected):
        if risk != _assess_upgrade(_merge(three_servers, old), _merge(three_servers, new), changed, release.options):
            return " (assuming one server; charts before 1.0 default to three, so pass --from with your chart version)"
    return ""


def find_unsafe_fixes(fixes: Sequence[Fix], assess: Callable[[Collection[Fix]], str]) -> list[tuple[Fix, str]]:
    """Return each fix that must be skipped to keep the edit safe, with its risk.

    `assess` takes the fixes to skip, and returns the risk of applying all others.
    """
    skipped, risks = list(fixes), []
    batches = [fixes] if fixes else []
    while batches:
        batch = batches.pop()
        rest = [fix for fix in skipped if fix not in batch]
        if not (risk := assess(rest)):
            skipped = rest
        elif len(batch) == 1:
            risks.append((batch[0], risk))
        else:
            batches += [batch[len(batch) // 2 :], batch[: len(batch) // 2]]
    return risks


def find_changed_paths(old: UserValues, new: UserValues) -> list[KeyPath]:
    """Return the paths that are set to a different value, and the deleted paths that the current chart may read."""
    old_leaves, new_leaves = tree.collect_leaves(old), tree.collect_leaves(new)
    deleted = [path for path in old_leaves if not tree.has_path(new, path) and not removed.find_removal(path)]
    return deleted + [
        path
        for path, value in new_leaves.items()
        if path and not (path in old_leaves and _is_equivalent_value(old_leaves[path], value))
    ]


def _is_equivalent_value(old: Any, new: Any) -> bool:
    """Return whether two values render the same and have the same truthiness, such as `"3"` and `3`."""
    if isinstance(old, (str, int)) and isinstance(new, (str, int)):
        return helm_scalar.format_go_value(old) == helm_scalar.format_go_value(new) and bool(old) == bool(new)
    return tree.is_identical(old, new)


def _iter_inherited_values(paths: Sequence[KeyPath], release: ReleaseContext) -> Iterator[tuple[str, UserValues]]:
    """Yield (condition, values) for each set of values that the unset `paths` may inherit.

    The values come from a neighboring values file or from the defaults of an older chart version.
    """
    alternatives = [
        (f"if this file is merged over {neighbor.name}", {path: tree.get_value(neighbor.data, path) for path in paths})
        for neighbor in release.neighbors
    ]
    for version in () if release.since else reversed(chart_versions.list_chart_versions()):
        alternatives.append((f"with the defaults of chart {version}", _get_chart_defaults(paths, version)))
    seen: list[UserValues] = [{}]
    for condition, leaves in alternatives:
        if (inherited := _nest_overrides(leaves)) not in seen:
            seen.append(inherited)
            yield condition, inherited


def _get_chart_defaults(paths: Collection[KeyPath], version: str) -> dict[KeyPath, Any]:
    """Return a chart version's defaults for `paths` and for the keys that shape a cluster."""
    # images are excluded because every chart version has its own
    keys = [path for path in paths if format_path(path) not in schema.list_paths_referencing("imageReference")]
    return {key: chart_versions.get_default(key, version) for key in (*keys, *_CLUSTER_KEYS)}


def _nest_overrides(leaves: Mapping[KeyPath, Any]) -> UserValues:
    """Return the leaves that differ from the current defaults, as nested values."""
    nested: UserValues = {}
    for path, value in leaves.items():
        if value is not None and not tree.is_identical(value, tree.get_value(schema.load_defaults(), path)):
            nested = tree.replace_value(nested, path, value)
    return nested


def _merge(below: UserValues, above: UserValues) -> UserValues:
    return values.merge_sources([source.read_mapping(below), source.read_mapping(above)])


def _assess_with_chart_defaults(
    old: UserValues, new: UserValues, changed: Collection[KeyPath], release: ReleaseContext
) -> str:
    """Assess an upgrade over the defaults of the deployed chart version, if it is known."""
    defaults = _get_release_defaults(changed, release)
    return _assess_upgrade(_merge(defaults, old), _merge(defaults, new), changed, release.options)


def _assess_upgrade(old: UserValues, new: UserValues, changed: Collection[KeyPath], options: Options) -> str:
    """Return why the upgrade is unsafe, or "". Raise `Rejected` if the old or new values do not compile."""
    old_state, new_state = _compile_upgrade_states(old, new, changed, options)
    if error := _find_new_error(old_state, new_state):
        return f"the new values will have an error: {error.message}"
    with new_state.target.use_consul():
        changes = diff.compare_objects(old_state, new_state, new_state.target)
        difference = upgrade.assess_upgrade(changes, old_state, new_state)
    if difference.harm_reason:
        return difference.harm_reason
    if change := find_consul_change(changes, old_state, new_state):
        return f"the Consul version will change from {change.old} to {change.new}"
    reasons = [
        advice.reason for advice in difference.advice if advice.consequence != "nothing" and not advice.is_rollback_only
    ]
    reasons += [
        f"{impact.change.title}: {effect.reason}"
        for impact in difference.impacts
        for effect in impact.effects
        if effect.needs_operator
    ]
    return next(iter(reasons), "")


def _find_new_error(old: ReleaseState, new: ReleaseState) -> Finding | None:
    """Return an error that only the new state has, such as an object that the API server will reject."""
    old_errors, new_errors = (
        {
            (finding.code, finding.path): finding
            for finding in flatten_findings(state.findings)
            if finding.weight == "harmful" and not _is_ignored_key(finding)
        }
        for state in (old, new)
    )
    return next((error for key, error in new_errors.items() if key not in old_errors), None)


def _is_ignored_key(finding: Finding) -> bool:
    """Return whether a finding is about a key that the chart ignores. Consul does not ignore unknown agent options."""
    is_unknown = finding.code == "unknown-key" and "extraConfig" not in finding.path[:-1]
    return is_unknown or removed.is_removed_value_finding(finding)


def _compile_upgrade_states(
    old: UserValues, new: UserValues, changed: Collection[KeyPath], options: Options
) -> tuple[ReleaseState, ReleaseState]:
    """Compile the states before and after an upgrade. Raise `Rejected` if either does not compile."""
    try:
        old_state = _compile_release_state(old, options)
    except Rejected as rejected:
        # values that even the official chart rejects have never been deployed
        for path in {tuple(error.path) for error in _list_errors(rejected) if error.path}:
            is_edited = any(path[: len(key)] == key[: len(path)] for key in changed)
            old, new = tree.remove_value(old, path), new if is_edited else tree.remove_value(new, path)
        old_state = _compile_release_state(old, options)
    return old_state, _compile_release_state(new, options)


def _compile_release_state(user: UserValues, options: Options) -> ReleaseState:
    """Compile values as the official chart reads them, ignoring unknown keys."""
    sources = (source.read_mapping(user),)
    return diff.compile_values_state(
        "values", LoadedValues(sources), options._replace(strict=False), options.resolve_target(sources)
    )


def _list_errors(rejected: Rejected) -> list[Finding]:
    errors = [finding for finding in flatten_findings(rejected.diagnostics) if finding.severity == "error"]
    return errors or [*rejected.diagnostics]
