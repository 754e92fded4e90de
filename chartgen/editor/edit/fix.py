"""Applies the fixes of findings to the text of a values file.

Only the affected lines change. Comments, order, quotes, indentation, line ends and a byte order mark stay as they are. The new
text is read again: if it does not contain the expected values, the fix is not applied.
"""

import difflib
from collections.abc import Collection, Iterator, Sequence
from typing import Any

from yaml.error import YAMLError

from chartgen import rules, schema, values
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.editor.edit import changed_defaults, yaml_edits
from chartgen.findings import Finding, Fix, Path, Rejected, Span, single
from chartgen.schema import chart_versions, owner, releases, removed, validator
from chartgen.secrets.redact import redact_lines
from chartgen.values import files, source, tree
from chartgen.values.inputs import Read
from chartgen.values.source import Source

# a fix can lead to new findings, for example about the value of a key that now has the right name
_MAX_PASSES = 5


def read(path: str) -> str:
    """The text of a values file, or of standard input for `-`, with its line ends and byte order mark.

    Raises Rejected if it cannot be read.
    """
    raw = files.read(path)
    source.read_text(raw, files.display_name(path))
    return files.decoded(raw, path)


def fixed(
    text: str,
    name: str,
    codes: Collection[str] = (),
    others: Sequence[Source] | None = None,
    *,
    since: str | None = None,
    convert: bool = False,
    set_elsewhere: Collection[Path] = (),
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Return the fixed text, the findings that were fixed, and the findings in the new text.

    `codes` limits the fixes to findings with these codes. `others` are the release's other values files, or None if they are
    unknown. In that case, the removed values of a component that the text does not mention stay, because another file may
    enable the component.

    A removed value also stays if an official chart from version `since` on needs it, or if it overrides a path in
    `set_elsewhere`. With `convert`, the removed values that chart `since` reads are converted for the current chart anyway.

    Raise `Rejected` if the text cannot be read.
    """
    below = () if others is None else (source.from_mapping(removed.switches(), "defaults"), *others)
    done: list[Finding] = []
    found = findings(text, name, below)
    for _ in range(_MAX_PASSES):
        is_cut = any(each.code == "too-many-findings" for each in found)
        every = [*single(_all_findings(text, name, below) if is_cut else found)]
        if since is not None:
            every = _reassess_removed(every, [*below, source.read_text(text, name)], since, convert=convert)
        every = [
            each for each in every if not (removed.is_about(each) and removed.is_overriding(each.path, set_elsewhere))
        ]
        fixable = [each for each in every if each.fix and (not codes or each.code in codes)]
        after = apply(text, [each.fix for each in fixable if each.fix])
        if after == text:
            break
        text, found = after, findings(after, name, below)
        left = {(each.code, each.path) for each in single(found)}
        done += [each for each in fixable if (each.code, each.path) not in left]
    return text, done, tuple(finding for finding in found if not below or _is_about(finding, name))


def _reassess_removed(
    found: Sequence[Finding], sources: Sequence[Source], since: str, *, convert: bool
) -> list[Finding]:
    """Give the findings about removed values the fixes that a known chart version allows. A check assumes any version."""
    _, user, effective = values.merge(sources, schema.defaults())
    allowed = {}
    for conversion in single(removed.find_conversions(user, effective)):
        # moving a value that the chart ignores would switch something on; removing it does not
        is_removal = conversion.fix is not None and conversion.fix.action == "remove"
        is_converted = convert and (is_removal or removed.is_read_by(conversion.path, since))
        allowed[conversion.path] = conversion if is_converted else removed.restrict_fix(conversion, effective, since)
    return [
        each._replace(fix=allowed[each.path].fix, hint=allowed[each.path].hint) if each.path in allowed else each
        for each in found
    ]


def migrate(
    text: str,
    name: str = "values.yaml",
    others: Sequence[Source] | None = None,
    *,
    since: str | None = None,
    set_elsewhere: Collection[Path] = (),
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Convert values that chart version `since` installs for the current chart.

    Return the new text, the values that were moved or removed, and the remaining findings, including changed defaults. Without
    `since`, make only the changes that no chart version notices. The other arguments are those of `fixed`.
    """
    codes = {"removed-value", *(slug for slug in rules.by_slug() if slug.startswith("removed-"))}
    after, done, left = fixed(text, name, codes, others, since=since, set_elsewhere=set_elsewhere)
    if since is not None:
        after, converted, left = fixed(after, name, codes, others, since=since, convert=True)
        done, left = [*done, *converted], (*left, *_report_oldest_chart(converted, name, since))
    old_user = values.layer([*(others or ()), source.read_text(text, name)])
    if old_user and (owner.no_values(old_user) or owner.of_data(old_user, chosen=True).verdict == "other"):
        # the defaults of this chart are nothing to a file of another program or chart
        return after, done, left
    sources = [*(others or ()), source.read_text(after, name)]
    if since is None:
        return after, done, (*left, *changed_defaults.summarize_unset(values.layer(sources)))
    return after, done, (*left, *changed_defaults.find_changes(sources, old_user, since))


def _report_oldest_chart(converted: Sequence[Finding], name: str, since: str) -> Iterator[Finding]:
    """Say from which chart version on the converted values work, unless they still work with `since`."""
    entries = [entry for finding in converted if (entry := removed.removed(finding.path))]
    if entries:
        oldest = chart_versions.get_next_version(max((entry.last for entry in entries), key=releases.number))
        message = f"the converted values are for chart {oldest} or later"
        hint = f"keep using the previous values with chart {since} and with any upgrade step before {oldest}"
        yield Finding("needs-newer-chart", message, spans=(Span(name, 0, 0),), hint=hint)


def _is_about(finding: Finding, name: str) -> bool:
    """Whether a finding is in this file, or in no file at all."""
    spans = [span for each in (finding, *single([finding])) for span in each.spans]
    return not spans or any(span.source == name for span in spans)


def findings(text: str, name: str, below: Sequence[Source] = ()) -> tuple[Finding, ...]:
    """The findings in the text, merged over the sources `below`."""
    return pipeline.check(Read((*below, source.read_text(text, name))), Options()).findings


def _all_findings(text: str, name: str, below: Sequence[Source]) -> list[Finding]:
    """All findings about names and types, without the limit of a normal check."""
    sources = [*below, source.read_text(text, name)]
    effective = values.effective(values.layer(sources), schema.defaults())
    return validator.check(effective, sources, most=10**9)


def apply(text: str, fixes: Sequence[Fix]) -> str:
    """The YAML text with the fixes applied. Skips a fix if its key is missing, or if the new key already exists."""
    mark = "\ufeff" if text.startswith("\ufeff") else ""
    text = text.removeprefix("\ufeff")
    # deeper keys first, because renaming a parent changes their paths
    after = _applied(text, sorted(fixes, key=lambda fix: -len(fix.path)))
    return mark + (yaml_edits.with_quotes(after) if after != text and yaml_edits.is_json(text) else after)


def unified_diff(before: str, after: str, name: str) -> str:
    """Return the changes as a unified diff without secrets; empty if there are none."""
    before, after = redact_lines(before), redact_lines(after)
    lines = difflib.unified_diff(before.splitlines(True), after.splitlines(True), name, name)
    return "".join(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in lines)


def _applied(text: str, fixes: Sequence[Fix]) -> str:
    """The text with all fixes. If they cannot be applied together, applies each half of them separately."""
    if not fixes:
        return text
    try:
        # an alias shares its data with the anchor, and must not change along with it
        expected = tree.copied(source.read_text(text, "").data)
        if all(_change(expected, fix) for fix in fixes):
            after = yaml_edits.edited(text, fixes)
            if source.read_text(after, "").data == expected:
                return after
    except (Rejected, YAMLError, yaml_edits.NotEditable):
        pass
    if len(fixes) == 1:
        return text
    half = len(fixes) // 2
    return _applied(_applied(text, fixes[:half]), fixes[half:])


def _change(data: Any, fix: Fix) -> bool:
    """Applies a fix to the values. Returns False if its key is missing, or if the new key already exists."""
    parent, key = tree.at(data, fix.path[:-1]), fix.path[-1]
    try:
        value = parent[key]
    except (IndexError, KeyError, TypeError):
        return False
    match fix.action:
        case "replace":
            parent[key] = fix.to
            return True
        case "rename":
            if not isinstance(parent, dict) or fix.to in parent:
                return False
            parent[fix.to] = parent.pop(key)
            return True
        case "move":
            is_inside = fix.to[: len(fix.path)] == fix.path
            return not is_inside and _set(data, fix.to, value) and _remove(data, fix.path)
        case "remove":
            return _remove(data, fix.path)
        case "become":
            return all(_set(data, path, new) for path, new in fix.to) and _remove(data, fix.path)


def _set(data: Any, path: Path, value: Any) -> bool:
    for key in path[:-1]:
        if data.get(key) is None:
            data[key] = {}
        data = data[key]
        if not isinstance(data, dict):
            return False
    return bool(data.setdefault(path[-1], value) == value)


def _remove(data: Any, path: Path) -> bool:
    """Removes an entry, and sections that are empty then, because an empty section (null) would remove its defaults."""
    parents = [data]
    for key in path[:-1]:
        parents.append(parents[-1][key])
    for parent, key in zip(reversed(parents), reversed(path), strict=True):
        if not isinstance(parent, dict):
            return False
        del parent[key]
        if parent:
            break
    return True
