"""Applies the fixes of findings to the text of a values file.

Only the affected lines change. Comments, order, quotes, indentation, line ends and a byte order mark stay as they are. The new
text is read again: if it does not contain the expected values, the fix is not applied.
"""

import difflib
from collections.abc import Collection, Sequence
from typing import Any

from yaml.error import YAMLError

from chartgen import rules, schema, values
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.editor.edit import yaml_edits
from chartgen.findings import Finding, Fix, Path, Rejected, single
from chartgen.schema import owner, removed, validator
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
    text: str, name: str, codes: Collection[str] = (), others: Sequence[Source] | None = None
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Returns the fixed text, the findings that were fixed, and the findings in the new text.

    `codes` limits the fixes to findings with these codes. `others` are all other values files of the chart, or None if they
    are unknown. In that case, removed settings of components that this text does not mention stay, because another file may
    switch the component on. Raises Rejected if the text cannot be read.
    """
    below = () if others is None else (source.from_mapping(removed.switches(), "defaults"), *others)
    done: list[Finding] = []
    found = findings(text, name, below)
    for _ in range(_MAX_PASSES):
        is_cut = any(each.code == "too-many-findings" for each in found)
        every = single(_all_findings(text, name, below) if is_cut else found)
        fixable = [each for each in every if each.fix and (not codes or each.code in codes)]
        after = apply(text, [each.fix for each in fixable if each.fix])
        if after == text:
            break
        text, found = after, findings(after, name, below)
        left = {(each.code, each.path) for each in single(found)}
        done += [each for each in fixable if (each.code, each.path) not in left]
    return text, done, tuple(finding for finding in found if not below or _is_about(finding, name))


def migrate(
    text: str, name: str = "values.yaml", others: Sequence[Source] | None = None
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Returns the new text, the settings that were moved or removed, and the findings that remain.

    Works for values of any release since 2018. The findings include defaults that have changed since 1.0: as notes, unless old
    settings show that the values are that old. `others` are all other values files of the chart, as for `fixed`. Raises
    Rejected if the text cannot be read.
    """
    codes = {"removed-value", *(slug for slug in rules.by_slug() if slug.startswith("removed-"))}
    after, done, left = fixed(text, name, codes, others)
    old = [finding.path for finding in single((*done, *left)) if finding.code in codes]
    is_old = any(entry.last.startswith("0.") for entry in map(removed.removed, old) if entry)
    user = values.layer([*(others or ()), source.read_text(after, name)])
    if user and (owner.no_values(user) or owner.of_data(user, chosen=True).verdict == "other"):
        # the defaults of this chart are nothing to a file of another program or chart
        return after, done, left
    effective = values.effective(user, schema.defaults())
    changed = removed.changed(user, effective, {str(path[0]) for path in old})
    return after, done, (*left, *(finding if is_old else finding._replace(weight="note") for finding in changed))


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
    """The changes as a unified diff; empty if there are none."""
    lines = difflib.unified_diff(before.splitlines(True), after.splitlines(True), name, name)
    return "".join(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in lines)


def _applied(text: str, fixes: Sequence[Fix]) -> str:
    """The text with all fixes. If they cannot be applied together, applies each half of them separately."""
    if not fixes:
        return text
    try:
        expected = source.read_text(text, "").data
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
