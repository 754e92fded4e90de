"""Removes values that equal their defaults from a values file, or that equal the values in the files below it.

All other lines stay exactly as they are; with `ordered`, the sections are sorted. The new text is read again to make sure
that the effective values are the same. A YAML library is not used for this, because it moves comments to the wrong section.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import pairwise
from operator import itemgetter
from typing import Any

from chartgen import schema, values
from chartgen.editor.edit import fix, yaml_edits
from chartgen.editor.edit.changed_defaults import find_key, summarize_kept
from chartgen.findings import Finding, Fix, Path, Rejected
from chartgen.schema import chart_versions, removed
from chartgen.values import source, tree
from chartgen.values.source import Source

# equals no value
_OTHER = object()


def tidied(
    text: str,
    name: str,
    below: Sequence[Source] = (),
    *,
    ordered: bool = False,
    set_elsewhere: Collection[Path] = (),
    since: str | None = None,
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Returns the shorter text, findings that say what was removed, and the findings in the new text.

    `below` are the sources that the file overrides. Defaults at the paths `set_elsewhere` stay, because the file may override
    another one that sets something else there. With `ordered`, its sections get the order of the schema. Comments
    directly above a removed value, or beside it, are removed too. Raises Rejected if the text cannot be read.

    A default also stays if an official chart from version `since` on, or any chart without `since`, has a different one.
    """
    data = source.read_text(text, name).data
    lower = values.layer(below)
    base = values.effective(lower, schema.defaults())
    for path in set_elsewhere:
        own = next((part for part in tree.upwards(path) if tree.has(data, part)), None)
        if own is not None and not (isinstance(tree.at(data, own), Mapping) and tree.at(data, own)):
            base = tree.replaced(base, own, _OTHER)
    pinned = _find_pinned_defaults(data, base, lower, since)
    for path in pinned:
        base = tree.replaced(base, path, _OTHER)
    after = fix.apply(text, [Fix("remove", path) for path in _redundant(data, base, ())])
    left = tree.leaves(source.read_text(after, "").data)
    dropped = [path for path in tree.leaves(data) if path and path not in left]
    done = []
    for section, count in Counter(path[0] for path in dropped).items():
        what = "1 value" if count == 1 else f"{count} values"
        done.append(Finding("equals-default", f"{section}: {what} had no effect", hint="removed"))
    if ordered and (in_order := _in_order(after)) != after:
        after = in_order
        message = "the sections were not in the schema's order"
        done.append(Finding("equals-default", message, hint="moved"))
    return after, done, (*fix.findings(after, name, below), *summarize_kept(pinned, since))


def _find_pinned_defaults(
    data: Mapping[str, Any], base: Mapping[str, Any], lower: Mapping[str, Any], since: str | None
) -> dict[Path, str]:
    """Return the values that repeat the current default but not that of every chart, each with the last such chart version."""
    pinned = {}
    for path, value in tree.leaves(data).items():
        is_default = (
            path and tree.has(base, path) and tree.same(value, tree.at(base, path)) and not tree.has(lower, path)
        )
        if is_default and (versions := chart_versions.list_affected_versions(path, value, find_key(path), since)):
            pinned[path] = versions[-1]
    return pinned


def changed_defaults(user: Mapping[str, Any]) -> frozenset[Path]:
    """Return the paths at which values differ from the defaults. A removed key is compared with its old defaults."""
    return frozenset(path for path, value in tree.leaves(user).items() if path and not _is_default(path, value))


def _is_default(path: Path, value: Any) -> bool:
    if gone := removed.removed(path):
        return not chart_versions.list_affected_versions(path, value, gone.entry)
    return tree.same(value, schema.leaves().get(path))


def _redundant(data: Mapping[str, Any], base: Mapping[str, Any], path: Path) -> Iterator[Path]:
    """The paths of the values that are the same in `base`. If that is a whole section, only the path of the section."""
    for key, value in data.items():
        here, other = (*path, key), base.get(key)
        if isinstance(value, Mapping) and value and isinstance(other, Mapping):
            below = [*_redundant(value, other, here)]
            is_whole = below == [(*here, inner) for inner in value]
            yield from [here] if is_whole else below
        elif key in base and (tree.same(value, other) or (value == {} and isinstance(other, Mapping))):
            yield here


def _in_order(text: str) -> str:
    """The text with its sections, and the comments above them, in the order of the schema. Unchanged if that is not safe."""
    root = yaml_edits.composed(text)
    if root is None or root.id != "mapping" or root.flow_style or not root.value:
        return text
    ranks = [_rank(key.value) for key, _ in root.value]
    if ranks == sorted(ranks):
        return text
    try:
        places = [yaml_edits.lines_of(text, key, value) for key, value in root.value]
    except yaml_edits.NotEditable:
        return text
    newline = "\r\n" if "\r\n" in text else "\n"
    # a section begins where the previous one ends
    bounds = [places[0][0], *(stop for _, stop in places)]
    head, tail = text[: bounds[0]], text[bounds[-1] :]
    sections = [text[start:stop] for start, stop in pairwise(bounds)]
    if not sections[-1].endswith("\n"):
        sections[-1] += newline
    blank_line = newline if any(section.startswith(("\n", "\r\n")) for section in sections[1:]) else ""
    ranked = sorted(zip(ranks, sections, strict=True), key=itemgetter(0))
    # a comment at the beginning of the file is about the whole file, so a blank line separates it from the first section
    after_head = newline if head.strip() and not head.endswith(("\n\n", "\n\r\n")) else ""
    moved = head + after_head + blank_line.join(section.lstrip("\r\n") for _, section in ranked) + tail
    try:
        same = source.read_text(moved, "").data == source.read_text(text, "").data
    except Rejected:
        return text
    return moved if same else text


def _rank(key: str) -> int:
    """The place of a section: those with anchors (x-…) come first, unknown ones last."""
    order = list(schema.document()["properties"])
    if key.startswith("x-"):
        return -1
    return order.index(key) if key in order else len(order)
