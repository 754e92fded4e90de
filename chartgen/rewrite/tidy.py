"""Remove values that repeat the defaults or a lower layer from a values file.

All other lines are preserved; with `ordered`, the sections are sorted. The result is parsed again to verify that the
effective values are unchanged. A round-trip YAML library is not used, because it moves comments to the wrong section.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import pairwise
from operator import itemgetter
from typing import Any

from chartgen import schema, values
from chartgen.findings import Finding, Fix, KeyPath, Rejected
from chartgen.rewrite import fix, yaml_edits
from chartgen.rewrite.apply import apply_fixes
from chartgen.rewrite.changed_defaults import get_chart_key, summarize_kept_defaults
from chartgen.schema import chart_versions, removed
from chartgen.values import merging, source, tree
from chartgen.values.source import Source

# a sentinel that is unequal to every value
_UNEQUAL = object()


def tidy_values_text(
    text: str,
    name: str,
    below: Sequence[Source] = (),
    *,
    ordered: bool = False,
    set_elsewhere: Collection[KeyPath] = (),
    since: str | None = None,
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Return the tidied text, findings that describe the changes, and the findings in the new text.

    `below` holds the sources that the file overrides. Defaults at the paths in `set_elsewhere` are kept, because the
    file may override another file that sets them. With `ordered`, sections are sorted in schema order. Comments
    directly above or beside a removed value are removed too.

    A default is also kept if it differs in an official chart from version `since` on, or in any chart without `since`.

    Raise `Rejected` if the text cannot be read.
    """
    data = source.read_text(text, name).data
    lower = values.merge_sources(below)
    base = merging.apply_defaults(lower, schema.load_defaults())
    # below an unknown map or source, any value may be an override
    nested = [leaf for leaf in tree.collect_leaves(data) for path in set_elsewhere if leaf[: len(path)] == path]
    for path in (*set_elsewhere, *nested):
        nearest = next((ancestor for ancestor in tree.iter_ancestors(path) if tree.has_path(data, ancestor)), None)
        if nearest is not None and not (
            isinstance(tree.get_value(data, nearest), Mapping) and tree.get_value(data, nearest)
        ):
            base = tree.replace_value(base, nearest, _UNEQUAL)
    pinned = _find_pinned_defaults(data, base, lower, since)
    for path in pinned:
        base = tree.replace_value(base, path, _UNEQUAL)
    new_text = apply_fixes(text, [Fix("remove", path) for path in _find_redundant_paths(data, base, ())])
    remaining = tree.collect_leaves(source.read_text(new_text, "").data)
    dropped = [path for path in tree.collect_leaves(data) if path and path not in remaining]
    changes = []
    for section, count in Counter(path[0] for path in dropped).items():
        quantity = "1 redundant value" if count == 1 else f"{count} redundant values"
        changes.append(Finding("equals-default", f"removed {quantity} from {section}"))
    if ordered and (sorted_text := _sort_sections(new_text)) != new_text:
        new_text = sorted_text
        changes.append(Finding("equals-default", "sorted the sections in schema order"))
    return new_text, changes, (*fix.check_values_text(new_text, name, below), *summarize_kept_defaults(pinned, since))


def _find_pinned_defaults(
    data: Mapping[str, Any], base: Mapping[str, Any], lower: Mapping[str, Any], since: str | None
) -> dict[KeyPath, str]:
    """Find the values that equal the current default but differ from the default of an older chart.

    Map each key path to the last chart version with a different default.
    """
    pinned = {}
    for path, value in tree.collect_leaves(data).items():
        is_default = (
            path
            and tree.has_path(base, path)
            and tree.is_identical(value, tree.get_value(base, path))
            and not tree.has_path(lower, path)
        )
        if is_default and (versions := chart_versions.list_affected_versions(path, value, get_chart_key(path), since)):
            pinned[path] = versions[-1]
    return pinned


def find_changed_defaults(user: Mapping[str, Any]) -> frozenset[KeyPath]:
    """Return the paths at which values differ from the defaults. A removed key is compared with its old defaults."""
    return frozenset(
        path for path, value in tree.collect_leaves(user).items() if path and not _is_default_value(path, value)
    )


def _is_default_value(path: KeyPath, value: Any) -> bool:
    if removal := removed.find_removal(path):
        return not chart_versions.list_affected_versions(path, value, removal.path)
    return tree.is_identical(value, schema.index_defaults().get(path))


def _find_redundant_paths(data: Mapping[str, Any], base: Mapping[str, Any], path: KeyPath) -> Iterator[KeyPath]:
    """Yield the paths of the values that match `base`. For a fully redundant section, yield only its path."""
    for key, value in data.items():
        key_path, base_value = (*path, key), base.get(key)
        if isinstance(value, Mapping) and value and isinstance(base_value, Mapping):
            nested = [*_find_redundant_paths(value, base_value, key_path)]
            is_whole = nested == [(*key_path, child_key) for child_key in value]
            yield from [key_path] if is_whole else nested
        elif key in base and (
            tree.is_identical(value, base_value) or (value == {} and isinstance(base_value, Mapping))
        ):
            yield key_path


def _sort_sections(text: str) -> str:
    """Sort the sections and their comments in schema order. Return the text unchanged if that is unsafe."""
    if text.startswith("\ufeff"):
        # the parser's offsets do not count a byte order mark
        return "\ufeff" + _sort_sections(text[1:])
    root = yaml_edits.compose_nodes(text)
    if root is None or root.id != "mapping" or root.flow_style or not root.value:
        return text
    ranks = [_rank_section(key.value) for key, _ in root.value]
    if ranks == sorted(ranks):
        return text
    try:
        ranges = [yaml_edits.find_entry_lines(text, key, value) for key, value in root.value]
    except yaml_edits.NotEditable:
        return text
    newline = "\r\n" if "\r\n" in text else "\n"
    # a section begins where the previous one ends
    bounds = [ranges[0][0], *(stop for _, stop in ranges)]
    head, tail = text[: bounds[0]], text[bounds[-1] :]
    sections = [text[start:stop] for start, stop in pairwise(bounds)]
    if not sections[-1].endswith("\n"):
        sections[-1] += newline
    blank_line = newline if any(section.startswith(("\n", "\r\n")) for section in sections[1:]) else ""
    ranked = sorted(zip(ranks, sections, strict=True), key=itemgetter(0))
    # a leading comment applies to the whole file, so a blank line separates it from the first section
    after_head = newline if head.strip() and not head.endswith(("\n\n", "\n\r\n")) else ""
    sorted_text = head + after_head + blank_line.join(section.lstrip("\r\n") for _, section in ranked) + tail
    try:
        is_unchanged = source.read_text(sorted_text, "").data == source.read_text(text, "").data
    except Rejected:
        return text
    return sorted_text if is_unchanged else text


def _rank_section(key: str) -> int:
    """Return a section's sort key: anchor sections (`x-…`) come first and unknown sections last."""
    order = list(schema.load_full_schema()["properties"])
    if key.startswith("x-"):
        return -1
    return order.index(key) if key in order else len(order)
