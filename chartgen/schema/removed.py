"""Values that the official chart has removed, and their replacements (`schema/_removed.yaml`)."""

import json
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any, Literal, NamedTuple, TypeAlias

from chartgen import bundle, schema, values
from chartgen.findings import Finding, Fix, Hint, KeyPath, flatten_findings, format_path
from chartgen.findings.hints import REMOVED, Edit, format_file_command, remove
from chartgen.findings.kinds import Weight
from chartgen.schema import chart_versions, consul_versions
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap
from chartgen.values.source import Source

_EMPTY_VALUES: tuple[Any, ...] = (None, "", [], {})


def _parse_path(name: str) -> KeyPath:
    return tuple(name.split("."))


class RemovedValue(NamedTuple):
    """A removed value, with the fields documented in `schema/_removed.yaml`."""

    path: KeyPath
    last: str
    why: str
    advice: str = ""
    to: KeyPath = ()
    also: tuple[tuple[KeyPath, Any], ...] = ()
    list: bool = False
    becomes: tuple[tuple[Any, tuple[tuple[KeyPath, Any], ...]], ...] = ()
    no_effect: tuple[Any, ...] = ()
    drop: bool = False
    requested: bool = False
    default_pattern: str = ""
    enabled_key: str = ""
    needs: KeyPath = ()
    unless: Mapping[KeyPath, Any] = {}


def _parse_assignments(assignments: Mapping[str, Any]) -> tuple[tuple[KeyPath, Any], ...]:
    return tuple((_parse_path(name), value) for name, value in assignments.items())


# converters from `schema/removed.json` to the fields of `RemovedValue`; other fields are used as they are
_FIELD_PARSERS: Mapping[str, Callable[[Any], Any]] = {
    "to": _parse_path,
    "also": _parse_assignments,
    "becomes": lambda rows: tuple((value, _parse_assignments(assignments)) for value, assignments in rows),
    "no_effect": tuple,
    "needs": _parse_path,
    "unless": lambda values: dict(_parse_assignments(values)),
}


@cache
def load_removed_values() -> dict[KeyPath, RemovedValue]:
    """Return all removed values by path."""
    by_path: dict[KeyPath, RemovedValue] = {}
    for name, entry in bundle.load_table("removed").items():
        fields = {key: _FIELD_PARSERS[key](value) if key in _FIELD_PARSERS else value for key, value in entry.items()}
        by_path[_parse_path(name)] = RemovedValue(_parse_path(name), **fields)
    return by_path


def find_removal(path: KeyPath) -> RemovedValue | None:
    """Return the `_removed.yaml` entry for `path` or its nearest ancestor, or None if the key was not removed."""
    return next(iter(_find_enclosing_removals(path)), None)


def _find_enclosing_removals(path: KeyPath) -> list[RemovedValue]:
    """Return the `_removed.yaml` entries for `path` and its ancestors, nearest first."""
    return [
        load_removed_values()[ancestor] for ancestor in tree.iter_ancestors(path) if ancestor in load_removed_values()
    ]


def _get_removal_entry(path: KeyPath) -> RemovedValue:
    """Return the `_removed.yaml` entry for `path` or its nearest ancestor. The entry must exist."""
    return _find_enclosing_removals(path)[0]


def report_removed_value(path: KeyPath, effective: Mapping[str, Any], user: Mapping[str, Any] | None = None) -> Finding:
    """Build the finding for a removed value, with `parts` if its nested keys have different replacements.

    The finding is a warning if the value had no effect. `user` holds the values without defaults: a component that is
    only disabled by default may be enabled in another file, so its removed values are not dropped.
    """
    leaves = tree.collect_leaves(tree.get_value(effective, path), path)
    required_paths = {
        removal.needs
        for leaf in leaves
        for removal in _find_enclosing_removals(leaf)
        if removal.needs and user is not None
    }
    disabled_by_default = [
        enabled_path
        for enabled_path in sorted(required_paths)
        if not _is_enabled(effective, enabled_path) and not tree.has_path(user, enabled_path)
    ]
    for enabled_path in disabled_by_default:
        effective = tree.replace_value(effective, enabled_path, True)
    part_findings = [
        _build_part_finding(part, part_leaves, effective, user)
        for part, part_leaves in _split_by_removal_entry(path, leaves, effective)
    ]
    combined = part_findings[0]
    if len(part_findings) > 1:
        removal, is_unused = _get_removal_entry(path), all(part.weight == "unwise" for part in part_findings)
        combined = _report_removal(
            path, is_unused, hint=removal.advice or f"set {format_path(removal.to)}", parts=tuple(part_findings)
        )
    for enabled_path in reversed(disabled_by_default):
        combined = _downgrade_to_conditional(combined, enabled_path)
    return combined


def _split_by_removal_entry(
    path: KeyPath, leaves: Mapping[KeyPath, Any], effective: Mapping[str, Any]
) -> Iterator[tuple[KeyPath, Mapping[KeyPath, Any]]]:
    """Split a removed value into groups that are reported separately; yield (path, leaves) for each group.

    Each entry of `schema/_removed.yaml` is one group. If an entry has nested entries, its remaining leaves are reported
    individually.
    """
    if _can_remove_values(leaves, effective):
        yield path, leaves
        return
    by_entry: dict[KeyPath, dict[KeyPath, Any]] = {}
    for leaf, value in leaves.items():
        by_entry.setdefault(max(_get_removal_entry(leaf).path, path, key=len), {})[leaf] = value
    for entry, entry_leaves in by_entry.items():
        if any(other != entry and other[: len(entry)] == entry for other in by_entry):
            yield from ((leaf, {leaf: value}) for leaf, value in entry_leaves.items())
        else:
            yield entry, entry_leaves


def _downgrade_to_conditional(finding: Finding, enabled_path: KeyPath) -> Finding:
    """Downgrade a finding to a warning, for a value that only matters if another file enables `enabled_path`."""
    parts = tuple(_downgrade_to_conditional(part, enabled_path) for part in finding.parts)
    finding = replace(finding, weight="unwise", parts=parts)
    removal = remove(finding.path)
    is_only_removed = isinstance(finding.hint, Hint) and finding.hint.alternatives == removal.alternatives
    if parts or (finding.fix and finding.fix.action == "remove") or is_only_removed:
        return finding
    # a check of this file alone does not need the other alternatives
    text = f"if another values file enables {format_path(enabled_path)}, {finding.hint}; otherwise, remove it"
    return replace(finding, fix=None, hint=Hint(text, removal.alternatives))


def collect_prerequisite_defaults() -> dict[str, Any]:
    """Return the defaults of the booleans that removed values depend on, as a nested map."""
    defaults: dict[str, Any] = {}
    for enabled_path in sorted({entry.needs for entry in load_removed_values().values() if entry.needs}):
        defaults = tree.replace_value(defaults, enabled_path, schema.index_defaults()[enabled_path])
    return defaults


def _report_removal(path: KeyPath, is_unused: bool, **details: Any) -> Finding:
    """Return a `removed-value` finding, which is only a warning if `is_unused` is true."""
    removal = _get_removal_entry(path)
    message = f"{format_path(path)} was removed after chart {removal.last}: {removal.why}"
    weight: Weight = "unwise" if is_unused else "harmful"
    return Finding("removed-value", message, weight, path=path, found=format_path(path), **details)


def _build_part_finding(
    path: KeyPath, leaves: Mapping[KeyPath, Any], effective: Mapping[str, Any], user: Mapping[str, Any] | None
) -> Finding:
    """Build the finding, with hint and fix, for removed values that share one entry in `_removed.yaml`."""
    removal = _get_removal_entry(path)
    target = (*removal.to, *path[len(removal.path) :]) if removal.to else ()
    replacements = _find_replacements(removal, next(iter(leaves.values())), effective) if path == removal.path else ()
    value = tree.get_value(effective, path)
    hint, fix = Hint(removal.advice), None
    if _can_remove_values(leaves, effective) and not (target and _has_only_defaults(leaves, effective)):
        hint = Hint(removal.advice if removal.drop else "remove it: it has no effect", remove(path).alternatives)
        fix = Fix("remove", path)
    elif replacements:
        text = " and ".join(f"{format_path(new_path)}: {json.dumps(item)}" for new_path, item in replacements)
        hint, fix = (
            Hint(f"set {text}", [_build_replacement_edits(path, replacements)]),
            Fix("become", path, replacements),
        )
    elif target:
        hint, fix = (
            Hint(f"set {format_path(target)}", [_build_replacement_edits(path, [(target, value)])]),
            Fix("move", path, target),
        )
        if user is not None and tree.has_path(user, target) and tree.is_identical(tree.get_value(user, target), value):
            hint = Hint(f"remove it: {format_path(target)} has the same value", remove(path).alternatives)
    elif removal.drop:
        hint = Hint(removal.advice, remove(path).alternatives)
    if fix and fix.action != "remove" and not _is_fix_unambiguous(removal, replacements, effective):
        fix = None
    is_unused = all(_is_value_unused(leaf, value, effective) for leaf, value in leaves.items())
    return _report_removal(path, is_unused, hint=hint, fix=fix, meant=target)


def _build_replacement_edits(path: KeyPath, replacements: Iterable[tuple[KeyPath, Any]]) -> tuple[Edit, ...]:
    """Return the edits that delete a removed value and set its replacements."""
    return (Edit(path, REMOVED), *(Edit(new_path, value) for new_path, value in replacements))


def _find_replacements(
    removal: RemovedValue, value: Any, effective: Mapping[str, Any]
) -> tuple[tuple[KeyPath, Any], ...]:
    """Return the assignments that replace a removed value, or () if it only moves to a new path."""
    for old_value, replacements in removal.becomes:
        if tree.is_identical(old_value, value):
            return replacements
    if not removal.list and not removal.also:
        return ()
    move_targets = {other.to for other in load_removed_values().values() if tree.has_path(effective, other.path)}
    extra_assignments = (pair for pair in removal.also if pair[0] not in move_targets)
    return ((removal.to, [value] if removal.list else value), *extra_assignments)


def _is_fix_unambiguous(
    removal: RemovedValue, replacements: tuple[tuple[KeyPath, Any], ...], effective: Mapping[str, Any]
) -> bool:
    """Return whether the removed value had an effect and no other removed value conflicts with its replacement."""
    # the key that enables the section may be in another file
    enabled_paths = [
        (*ancestor.path, ancestor.enabled_key)
        for ancestor in _find_enclosing_removals(removal.path)
        if ancestor.enabled_key
    ]
    if _is_unless_condition_met(removal.path, effective) or not all(
        tree.has_path(effective, enabled_path) for enabled_path in enabled_paths
    ):
        return False
    by_path = dict(replacements)
    others = (
        (other, tree.get_value(effective, other.path)) for other in load_removed_values().values() if other != removal
    )
    return not any(
        by_path.get(new_path, new_value) != new_value
        for other, value in others
        if value not in _EMPTY_VALUES
        for new_path, new_value in _find_replacements(other, value, effective)
    )


def _can_remove_values(leaves: Mapping[KeyPath, Any], effective: Mapping[str, Any]) -> bool:
    """Return whether removing the values changes nothing."""
    return all(
        _is_value_unused(path, value, effective)
        or (
            _get_removal_entry(path).drop
            and not _get_removal_entry(path).default_pattern
            and not _is_unless_condition_met(path, effective)
        )
        for path, value in leaves.items()
    )


def _has_only_defaults(leaves: Mapping[KeyPath, Any], effective: Mapping[str, Any]) -> bool:
    """Return whether at least one value is set and all set values equal the defaults of their replacements."""
    set_paths = [path for path, value in leaves.items() if value not in _EMPTY_VALUES]
    return bool(set_paths) and all(_is_default_of_replacement(path, leaves[path], effective) for path in set_paths)


def _is_unless_condition_met(path: KeyPath, effective: Mapping[str, Any]) -> bool:
    """Return whether any boolean in the removal entry's `unless` map has the listed state."""
    return any(
        _is_enabled(effective, enabled_path) == state for enabled_path, state in _get_removal_entry(path).unless.items()
    )


def _is_value_unused(path: KeyPath, value: Any, effective: Mapping[str, Any]) -> bool:
    """Return whether a removed value had no effect, such as an empty or default value, or one in a disabled section."""
    removal = _get_removal_entry(path)
    if any(_is_section_disabled(ancestor, effective) for ancestor in _find_enclosing_removals(path)):
        return True
    return not _is_unless_condition_met(path, effective) and (
        value in _EMPTY_VALUES
        or any(tree.is_identical(value, unused_value) for unused_value in removal.no_effect)
        or (isinstance(value, str) and bool(re.fullmatch(removal.default_pattern, value)))
        or _is_default_of_replacement(path, value, effective)
        or (removal.drop and not removal.requested)
    )


def _is_section_disabled(removal: RemovedValue, effective: Mapping[str, Any]) -> bool:
    """Return whether the removed section or its required component is disabled."""
    enabled_path = (*removal.path, removal.enabled_key)
    is_set = bool(removal.enabled_key) and tree.has_path(effective, enabled_path)
    return (is_set and not _is_enabled(effective, enabled_path)) or (
        bool(removal.needs) and not _is_enabled(effective, removal.needs)
    )


def _is_default_of_replacement(path: KeyPath, value: Any, effective: Mapping[str, Any]) -> bool:
    """Return whether the value equals both the default and the current value of its replacement."""
    removal = _get_removal_entry(path)
    target = (*removal.to, *path[len(removal.path) :])
    if not removal.to or removal.list or removal.also or target not in schema.index_defaults():
        return False
    return tree.is_identical(schema.index_defaults()[target], value) and tree.is_identical(
        tree.get_value(effective, target), value
    )


def is_required_by_removed_value(enabled_path: KeyPath, user: Mapping[str, Any]) -> bool:
    """Return whether the values enable a removed component whose successor requires `enabled_path` to be true."""
    return any(
        removal.unless.get(enabled_path) is False and tree.get_value(user, removal.path) is True
        for removal in load_removed_values().values()
    )


def _is_enabled(effective: Mapping[str, Any], path: KeyPath) -> bool:
    """Return whether the value at `path` is true, with "-" inheriting `global.enabled`."""
    value = tree.get_value(effective, path)
    return bool(tree.get_value(effective, ("global", "enabled")) if value == "-" else value)


# ---------------------------------------------------------------- chart versions that still have the key


def find_conversions(user: Mapping[str, Any], effective: Mapping[str, Any]) -> Iterator[Finding]:
    """Yield the finding for each removed key in the values, with the fix that converts it for the current chart."""
    for path in load_removed_values():
        if len(_find_enclosing_removals(path)) == 1 and tree.has_path(user, path):
            yield report_removed_value(path, effective, user)


def is_removed_key_in_chart_version(path: KeyPath, version: str) -> bool:
    """Return whether a chart version still has a removed key."""
    return chart_versions.has_key(_get_removal_entry(path).path, version)


def is_affected_by_other_files(path: KeyPath, set_elsewhere: Collection[KeyPath]) -> bool:
    """Return whether `set_elsewhere` contains the removed key or a boolean that enables the key."""
    enabled_paths = {removal.needs for removal in load_removed_values().values() if paths_overlap(removal.path, path)}
    enabled_paths |= {(*removal.path, removal.enabled_key) for removal in _find_enclosing_removals(path)}
    return any(paths_overlap(other, path) or other in enabled_paths for other in set_elsewhere)


def drop_unsafe_fix(finding: Finding, effective: Mapping[str, Any], since: str | None = None) -> Finding:
    """Drop a finding's fix if it would change the output of any official chart from version `since` on.

    A fix converts a removed value for the current chart, but the values may still be deployed with an older chart.
    If that chart needs the value, the hint says so.
    """
    if finding.parts:
        return replace(finding, parts=tuple(drop_unsafe_fix(part, effective, since) for part in finding.parts))
    if needed := [*_find_removals_still_in_use(finding.path, effective, since)]:
        last = max((removal.last for removal in needed), key=consul_versions.parse_version_number)
        text = f"keep it for chart {last} or earlier; for later charts, {finding.hint}"
        return replace(finding, fix=None, hint=Hint(text, _get_alternatives(finding)))
    return replace(finding, fix=None) if _sets_non_default_replacement(finding.fix, effective, since) else finding


def _get_alternatives(finding: Finding) -> tuple[tuple[Edit, ...], ...]:
    return finding.hint.alternatives if isinstance(finding.hint, Hint) else ()


def _find_removals_still_in_use(
    path: KeyPath, effective: Mapping[str, Any], since: str | None
) -> Iterator[RemovedValue]:
    """Yield the removal entries for the values at or below `path` that still affect an older chart version."""
    for leaf, value in tree.collect_leaves(tree.get_value(effective, path), path).items():
        is_unused = any(_is_section_disabled(ancestor, effective) for ancestor in _find_enclosing_removals(leaf))
        if not is_unused and chart_versions.list_affected_versions(leaf, value, _get_removal_entry(leaf).path, since):
            yield _get_removal_entry(leaf)


def _sets_non_default_replacement(fix: Fix | None, effective: Mapping[str, Any], since: str | None) -> bool:
    """Return whether a fix sets a replacement key to something other than its default in some chart version."""
    if fix is None or fix.action == "remove":
        return False
    assignments = fix.to if fix.action == "become" else [(fix.to, tree.get_value(effective, fix.path))]
    return any(chart_versions.list_affected_versions(path, value, path, since) for path, value in assignments)


# ---------------------------------------------------------------- summaries of many removed values


# up to this number, the findings stay separate
_MAX_SEPARATE = 2
_MAX_NAMED = 8

# whether the removed values had an effect, had none, or have one only with an older chart or a different values file
RemovalEffect: TypeAlias = Literal["none", "conditional", "some"]
_SUMMARY_PHRASES: dict[RemovalEffect, str] = {
    "none": "that had no effect",
    "conditional": "that only older chart versions may need",
    "some": "that had an effect in older chart versions",
}
# the words before "run" in the hint, and the command
_SUMMARY_COMMANDS: dict[RemovalEffect, tuple[str, str]] = {
    "none": ("to remove the keys,", "fix"),
    "conditional": ("to remove the keys, add -f for each other values file and", "migrate --from CHART_VERSION"),
    "some": ("to convert the keys that have a clear replacement,", "migrate --from CHART_VERSION"),
}


def is_removed_value_finding(finding: Finding) -> bool:
    """Return whether a finding is about a removed value. All such codes start with `removed-`."""
    return finding.code.startswith("removed-")


def summarize_removed_values(findings: Sequence[Finding], sources: Sequence[Source]) -> list[Finding]:
    """Merge findings about removed values into one summary per `RemovalEffect`, if there are more than two."""
    others = [finding for finding in findings if not is_removed_value_finding(finding)]
    about_removed = [_add_line_count(finding, sources) for finding in findings if is_removed_value_finding(finding)]
    if len(about_removed) <= _MAX_SEPARATE:
        return [*others, *about_removed]
    effects = [*map(_classify_removal_effect, about_removed)]
    if "conditional" in effects:
        # one command removes both kinds
        effects = ["conditional" if effect == "none" else effect for effect in effects]
    for effect in _SUMMARY_PHRASES:
        group = [
            finding for finding, finding_effect in zip(about_removed, effects, strict=True) if finding_effect == effect
        ]
        others += [_build_removal_summary(effect, group, sources)] if len(group) > 1 else group
    return others


def _classify_removal_effect(finding: Finding) -> RemovalEffect:
    """Return whether the removed value in a finding had no effect, a conditional effect or a definite effect."""
    if finding.weight != "unwise":
        return "some"
    return "none" if all(part.fix for part in flatten_findings([finding])) else "conditional"


def _build_removal_summary(effect: RemovalEffect, group: Sequence[Finding], sources: Sequence[Source]) -> Finding:
    """Merge findings about removed values into one finding that counts the keys and suggests a command."""
    lines = {line for finding in group for line in values.find_source_lines(finding.path, sources)}
    purpose, command = _SUMMARY_COMMANDS[effect]
    files = [span.source for finding in group for span in finding.spans]
    found, hint = (
        f"{len(lines)} line{'s' * (len(lines) != 1)}",
        f"{purpose} run `{format_file_command(command, files)}`",
    )
    if effect != "none":
        hint = f"keep these keys while you deploy a chart version that reads them; {hint}"
    if effect != "some":
        names = [_format_key_with_line(finding) for finding in group]
        more = f" and {len(names) - _MAX_NAMED} more" if len(names) > _MAX_NAMED else ""
        found += f": {', '.join(names[:_MAX_NAMED])}{more}"
    elif not any(map(_get_alternatives, flatten_findings(group))):
        hint = ""
    weight: Weight = "harmful" if effect == "some" else "unwise"
    if any(finding.weight == "refused" for finding in group):
        weight = "refused"
    message, first = f"the chart no longer has {len(group)} keys {_SUMMARY_PHRASES[effect]}", group[0]
    parts = tuple(group)
    return Finding("removed-value", message, weight, first.path, first.spans, found=found, hint=hint, parts=parts)


def _add_line_count(finding: Finding, sources: Sequence[Source]) -> Finding:
    """Return the finding with the value's number of lines in `found`, if the value spans several lines."""
    line_count = len(values.find_source_lines(finding.path, sources))
    return replace(finding, found=f"{format_path(finding.path)}, {line_count} lines") if line_count > 1 else finding


def _format_key_with_line(finding: Finding) -> str:
    line = finding.spans[0].line if finding.spans else 0
    return format_path(finding.path) + (f" (line {line})" if line else "")
