"""Settings that the official chart has removed, and what to use instead (`schema/_removed.yaml`)."""

import json
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Literal, NamedTuple, TypeAlias

from chartgen import bundle, schema, values
from chartgen.findings import Finding, Fix, Hint, Path, dotted, single
from chartgen.findings.hints import REMOVED, Edit, on_files, remove
from chartgen.findings.kinds import Weight
from chartgen.schema import chart_versions, releases
from chartgen.values import tree
from chartgen.values.reads import touches
from chartgen.values.source import Source

_NOTHING: tuple[Any, ...] = (None, "", [], {})


def _path(name: str) -> Path:
    return tuple(name.split("."))


class Removed(NamedTuple):
    """A removed setting, with the keys of `schema/_removed.yaml`. `entry` is its path."""

    entry: Path
    last: str
    why: str
    today: str = ""
    to: Path = ()
    also: tuple[tuple[Path, Any], ...] = ()
    list: bool = False
    becomes: tuple[tuple[Any, tuple[tuple[Path, Any], ...]], ...] = ()
    idle: tuple[Any, ...] = ()
    drop: bool = False
    asks: bool = False
    usual: str = ""
    switch: str = ""
    needs: Path = ()
    unless: Mapping[Path, Any] = {}


def _pairs(news: Mapping[str, Any]) -> tuple[tuple[Path, Any], ...]:
    return tuple((_path(name), value) for name, value in news.items())


# how the fields of `Removed` are read from `schema/removed.json`; all others are the same there
_READ: Mapping[str, Callable[[Any], Any]] = {
    "to": _path,
    "also": _pairs,
    "becomes": lambda rows: tuple((value, _pairs(news)) for value, news in rows),
    "idle": tuple,
    "needs": _path,
    "unless": lambda values: dict(_pairs(values)),
}


@cache
def entries() -> dict[Path, Removed]:
    """All removed settings by their path."""
    found: dict[Path, Removed] = {}
    for name, entry in bundle.table("removed").items():
        fields = {key: _READ[key](value) if key in _READ else value for key, value in entry.items()}
        found[_path(name)] = Removed(_path(name), **fields)
    return found


def removed(path: Path) -> Removed | None:
    """The removed setting at a path or above it; None if there is none."""
    return next(iter(_above(path)), None)


def _above(path: Path) -> list[Removed]:
    """The removed settings at a path and above it, the nearest first."""
    return [entries()[part] for part in tree.upwards(path) if part in entries()]


def _entry(path: Path) -> Removed:
    return _above(path)[0]


def finding(path: Path, effective: Mapping[str, Any], user: Mapping[str, Any] | None = None) -> Finding:
    """The finding about a removed setting, with `parts` if settings below it have different replacements.

    It is a warning if the setting had no effect. `user` are the values without the defaults: a component that is
    off only by default may be on in another file, so its old settings are not dropped.
    """
    leaves = tree.leaves(tree.at(effective, path), path)
    needed = {gone.needs for leaf in leaves for gone in _above(leaf) if gone.needs and user is not None}
    off_by_default = [switch for switch in sorted(needed) if not _on(effective, switch) and not tree.has(user, switch)]
    for switch in off_by_default:
        effective = tree.replaced(effective, switch, True)
    found = [_finding(part, below, effective, user) for part, below in _parts(path, leaves, effective)]
    whole = found[0]
    if len(found) > 1:
        gone, idle = _entry(path), all(part.weight == "unwise" for part in found)
        whole = _was_removed(path, idle, hint=gone.today or f"set {dotted(gone.to)}", parts=tuple(found))
    for switch in reversed(off_by_default):
        whole = _if_on_elsewhere(whole, switch)
    return whole


def _parts(
    path: Path, leaves: Mapping[Path, Any], effective: Mapping[str, Any]
) -> Iterator[tuple[Path, Mapping[Path, Any]]]:
    """(path, values) of each part of a removed setting that is reported by itself.

    That is each entry of `schema/_removed.yaml`. If there are more entries below one, its other values are reported
    one by one.
    """
    if _are_removable(leaves, effective):
        yield path, leaves
        return
    by_entry: dict[Path, dict[Path, Any]] = {}
    for leaf, value in leaves.items():
        by_entry.setdefault(max(_entry(leaf).entry, path, key=len), {})[leaf] = value
    for entry, below in by_entry.items():
        if any(other != entry and other[: len(entry)] == entry for other in by_entry):
            yield from ((leaf, {leaf: value}) for leaf, value in below.items())
        else:
            yield entry, below


def _if_on_elsewhere(finding: Finding, switch: Path) -> Finding:
    """The finding about a setting that only has an effect if a different file turns the switch on."""
    parts = tuple(_if_on_elsewhere(part, switch) for part in finding.parts)
    finding = finding._replace(weight="unwise", parts=parts)
    removal = remove(finding.path)
    is_only_removed = isinstance(finding.hint, Hint) and finding.hint.ways == removal.ways
    if parts or (finding.fix and finding.fix.action == "remove") or is_only_removed:
        return finding
    # a check of this file alone does not need the other ways
    text = f"if a different file turns {dotted(switch)} on, {finding.hint}; if none does, remove it"
    return finding._replace(fix=None, hint=Hint(text, removal.ways))


def switches() -> dict[str, Any]:
    """The current defaults of the settings without which some removed settings have no effect."""
    found: dict[str, Any] = {}
    for switch in sorted({entry.needs for entry in entries().values() if entry.needs}):
        found = tree.replaced(found, switch, schema.leaves()[switch])
    return found


def _was_removed(path: Path, idle: bool, **details: Any) -> Finding:
    gone = _entry(path)
    message = f"{dotted(path)} was removed after release {gone.last}: {gone.why}"
    weight: Weight = "unwise" if idle else "harmful"
    return Finding("removed-value", message, weight, path=path, found=dotted(path), **details)


def _finding(
    path: Path, leaves: Mapping[Path, Any], effective: Mapping[str, Any], user: Mapping[str, Any] | None
) -> Finding:
    """The finding about a removed setting without parts. `leaves` are its values."""
    gone = _entry(path)
    target = (*gone.to, *path[len(gone.entry) :]) if gone.to else ()
    news = _news(gone, next(iter(leaves.values())), effective) if path == gone.entry else ()
    value = tree.at(effective, path)
    hint, fix = Hint(gone.today), None
    if _are_removable(leaves, effective) and not (target and _are_defaults(leaves, effective)):
        hint = Hint(gone.today if gone.drop else "remove it: it has no effect", remove(path).ways)
        fix = Fix("remove", path)
    elif news:
        text = " and ".join(f"{dotted(new)}: {json.dumps(item)}" for new, item in news)
        hint, fix = Hint(f"set {text}", [_replaced(path, news)]), Fix("become", path, news)
    elif target:
        hint, fix = Hint(f"set {dotted(target)}", [_replaced(path, [(target, value)])]), Fix("move", path, target)
        if user is not None and tree.has(user, target) and tree.same(tree.at(user, target), value):
            hint = Hint(f"remove it: {dotted(target)} has the same value", remove(path).ways)
    elif gone.drop:
        hint = Hint(gone.today, remove(path).ways)
    if fix and fix.action != "remove" and not _is_certain(gone, news, effective):
        fix = None
    idle = all(_had_no_effect(leaf, value, effective) for leaf, value in leaves.items())
    return _was_removed(path, idle, hint=hint, fix=fix, meant=target)


def _replaced(path: Path, news: Iterable[tuple[Path, Any]]) -> tuple[Edit, ...]:
    """The edits that set other settings in place of a removed one."""
    return (Edit(path, REMOVED), *(Edit(new, value) for new, value in news))


def _news(gone: Removed, value: Any, effective: Mapping[str, Any]) -> tuple[tuple[Path, Any], ...]:
    """The settings that replace a removed one; () if it only has a new path."""
    for old, news in gone.becomes:
        if tree.same(old, value):
            return news
    if not gone.list and not gone.also:
        return ()
    moving = {other.to for other in entries().values() if tree.has(effective, other.entry)}
    also = (pair for pair in gone.also if pair[0] not in moving)
    return ((gone.to, [value] if gone.list else value), *also)


def _is_certain(gone: Removed, news: tuple[tuple[Path, Any], ...], effective: Mapping[str, Any]) -> bool:
    """True if the old setting had an effect, and no other one sets its replacement to a different value."""
    # the switch may be in a different file
    switches = [(*above.entry, above.switch) for above in _above(gone.entry) if above.switch]
    if _unless(gone.entry, effective) or not all(tree.has(effective, switch) for switch in switches):
        return False
    wanted = dict(news)
    others = ((other, tree.at(effective, other.entry)) for other in entries().values() if other != gone)
    return not any(
        wanted.get(place, new) != new
        for other, value in others
        if value not in _NOTHING
        for place, new in _news(other, value, effective)
    )


def _are_removable(leaves: Mapping[Path, Any], effective: Mapping[str, Any]) -> bool:
    """True if removing the settings changes nothing."""
    return all(
        _had_no_effect(path, value, effective)
        or (_entry(path).drop and not _entry(path).usual and not _unless(path, effective))
        for path, value in leaves.items()
    )


def _are_defaults(leaves: Mapping[Path, Any], effective: Mapping[str, Any]) -> bool:
    """True if there are values, and all are the defaults of their replacements."""
    given = [path for path, value in leaves.items() if value not in _NOTHING]
    return bool(given) and all(_is_default(path, leaves[path], effective) for path in given)


def _unless(path: Path, effective: Mapping[str, Any]) -> bool:
    return any(_on(effective, place) == other for place, other in _entry(path).unless.items())


def _had_no_effect(path: Path, value: Any, effective: Mapping[str, Any]) -> bool:
    """True if the value was the default or is that of its replacement, or if its component is off."""
    gone = _entry(path)
    if any(_is_off(above, effective) for above in _above(path)):
        return True
    return not _unless(path, effective) and (
        value in _NOTHING
        or any(tree.same(value, idle) for idle in gone.idle)
        or (isinstance(value, str) and bool(re.fullmatch(gone.usual, value)))
        or _is_default(path, value, effective)
        or (gone.drop and not gone.asks)
    )


def _is_off(gone: Removed, effective: Mapping[str, Any]) -> bool:
    """True if a setting that it needs is off, or the switch in the removed section itself."""
    switch = (*gone.entry, gone.switch)
    is_set = bool(gone.switch) and tree.has(effective, switch)
    return (is_set and not _on(effective, switch)) or (bool(gone.needs) and not _on(effective, gone.needs))


def _is_default(path: Path, value: Any, effective: Mapping[str, Any]) -> bool:
    """True if the value is both the default and the current value of its replacement."""
    gone = _entry(path)
    target = (*gone.to, *path[len(gone.entry) :])
    if not gone.to or gone.list or gone.also or target not in schema.leaves():
        return False
    return tree.same(schema.leaves()[target], value) and tree.same(tree.at(effective, target), value)


def is_needed_by_removed(switch: Path, user: Mapping[str, Any]) -> bool:
    """Return whether the values enable a removed component whose successor only runs with this switch on."""
    return any(gone.unless.get(switch) is False and tree.at(user, gone.entry) is True for gone in entries().values())


def _on(effective: Mapping[str, Any], switch: Path) -> bool:
    value = tree.at(effective, switch)
    return bool(tree.at(effective, ("global", "enabled")) if value == "-" else value)


# ---------------------------------------------------------------- chart versions that still have the key


def find_conversions(user: Mapping[str, Any], effective: Mapping[str, Any]) -> Iterator[Finding]:
    """Yield the finding for each removed key in the values, with the fix that converts it for the current chart."""
    for path in entries():
        if len(_above(path)) == 1 and tree.has(user, path):
            yield finding(path, effective, user)


def is_read_by(path: Path, version: str) -> bool:
    """Return whether a chart version still has a removed key."""
    return chart_versions.has_key(_entry(path).entry, version)


def is_overriding(path: Path, set_elsewhere: Collection[Path]) -> bool:
    """Return whether another values file sets the same removed key, or a switch that gives the key an effect."""
    switches = {gone.needs for gone in entries().values() if touches(gone.entry, path)}
    switches |= {(*gone.entry, gone.switch) for gone in _above(path)}
    return any(touches(other, path) or other in switches for other in set_elsewhere)


def restrict_fix(finding: Finding, effective: Mapping[str, Any], since: str | None = None) -> Finding:
    """Withhold a fix that changes what any official chart from version `since` on installs.

    `finding()` converts a removed value for the current chart, but the values may still be deployed with an older one. If
    that chart needs the value, the hint says so.
    """
    if finding.parts:
        return finding._replace(parts=tuple(restrict_fix(part, effective, since) for part in finding.parts))
    if needed := [*_find_needed_entries(finding.path, effective, since)]:
        last = max((gone.last for gone in needed), key=releases.number)
        text = f"keep it for chart {last} or earlier; for later charts, {finding.hint}"
        return finding._replace(fix=None, hint=Hint(text, _get_ways(finding)))
    return finding._replace(fix=None) if _changes_replacement(finding.fix, effective, since) else finding


def _get_ways(finding: Finding) -> tuple[tuple[Edit, ...], ...]:
    return finding.hint.ways if isinstance(finding.hint, Hint) else ()


def _find_needed_entries(path: Path, effective: Mapping[str, Any], since: str | None) -> Iterator[Removed]:
    """Yield the entry of each value at or below a path that some chart version reads and that is not its default there."""
    for leaf, value in tree.leaves(tree.at(effective, path), path).items():
        is_unused = any(_is_off(above, effective) for above in _above(leaf))
        if not is_unused and chart_versions.list_affected_versions(leaf, value, _entry(leaf).entry, since):
            yield _entry(leaf)


def _changes_replacement(fix: Fix | None, effective: Mapping[str, Any], since: str | None) -> bool:
    """Return whether a fix sets a replacement key to something other than its default in some chart version."""
    if fix is None or fix.action == "remove":
        return False
    written = fix.to if fix.action == "become" else [(fix.to, tree.at(effective, fix.path))]
    return any(chart_versions.list_affected_versions(path, value, path, since) for path, value in written)


# ---------------------------------------------------------------- many removed settings


# up to this number, the findings stay separate
_MAX_SEPARATE = 2
_MAX_NAMED = 8

# whether the old settings had an effect, had none, or have one only with an older chart or a different values file
Effect: TypeAlias = Literal["none", "conditional", "some"]
_MESSAGES: dict[Effect, str] = {
    "none": "without effect in older releases",
    "conditional": "that only an older chart may need",
    "some": "with an effect in older releases",
}
# a command, and the text after it
_HINTS: dict[Effect, tuple[str, str]] = {
    "none": ("fix", "removes them"),
    "conditional": ("migrate --from CHART_VERSION", "removes them; pass the release's other values files with -f"),
    "some": ("migrate --from CHART_VERSION", "converts the values that have a clear replacement"),
}


def is_about(finding: Finding) -> bool:
    """Whether a finding is about a removed setting. The codes of these begin alike, so that users can ignore them together."""
    return finding.code.startswith("removed-")


def summarized(findings: Sequence[Finding], sources: Sequence[Source]) -> list[Finding]:
    """The findings, with one for all removed settings of the same effect if there are many."""
    others = [finding for finding in findings if not is_about(finding)]
    about_removed = [_with_lines(finding, sources) for finding in findings if is_about(finding)]
    if len(about_removed) <= _MAX_SEPARATE:
        return [*others, *about_removed]
    effects = [*map(_effect, about_removed)]
    if "conditional" in effects:
        # one command removes both kinds
        effects = ["conditional" if effect == "none" else effect for effect in effects]
    for effect in _MESSAGES:
        group = [finding for finding, own in zip(about_removed, effects, strict=True) if own == effect]
        others += [_summary(effect, group, sources)] if len(group) > 1 else group
    return others


def _effect(finding: Finding) -> Effect:
    if finding.weight != "unwise":
        return "some"
    return "none" if all(part.fix for part in single([finding])) else "conditional"


def _summary(effect: Effect, group: Sequence[Finding], sources: Sequence[Source]) -> Finding:
    lines = {line for finding in group for line in values.lines_of(finding.path, sources)}
    command, does = _HINTS[effect]
    files = [span.source for finding in group for span in finding.spans]
    found, hint = f"{len(lines)} lines", f"{on_files(command, files)} {does}"
    if effect != "none":
        hint = f"keep them for the older charts that have them; to upgrade, {hint}"
    if effect != "some":
        names = [_name(finding) for finding in group]
        more = f" and {len(names) - _MAX_NAMED} more" if len(names) > _MAX_NAMED else ""
        found += f": {', '.join(names[:_MAX_NAMED])}{more}"
    elif not any(map(_get_ways, single(group))):
        hint = ""
    weight: Weight = "harmful" if effect == "some" else "unwise"
    if any(finding.weight == "refused" for finding in group):
        weight = "refused"
    message, first = f"{len(group)} settings {_MESSAGES[effect]} were removed", group[0]
    parts = tuple(group)
    return Finding("removed-value", message, weight, first.path, first.spans, found=found, hint=hint, parts=parts)


def _with_lines(finding: Finding, sources: Sequence[Source]) -> Finding:
    lines = len(values.lines_of(finding.path, sources))
    return finding._replace(found=f"{dotted(finding.path)}, {lines} lines") if lines > 1 else finding


def _name(finding: Finding) -> str:
    line = finding.spans[0].line if finding.spans else 0
    return dotted(finding.path) + (f" (line {line})" if line else "")
