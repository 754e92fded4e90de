"""Trace a field of a rendered object back to the user's value that produced the field."""

import re
from collections.abc import Mapping, Sequence
from itertools import takewhile
from typing import Any

import yaml12

from chartgen import values
from chartgen.findings import KeyPath, Span
from chartgen.render.document import Document
from chartgen.values import MergedValues, tree


def guess_value_path(document: Document, path: KeyPath, field_value: Any, user: Mapping[str, Any]) -> KeyPath:
    """Guess which user value produced `field_value` at `path` in an object; return the value's path, or ().

    Candidates are the values that the object's template read and that contain `field_value`. The one whose path shares
    the most keys with `path` wins. Ties go to the longest common suffix, then the shortest path, then the last
    candidate.
    """
    field = path[-1] if path else ""
    names = {name for name in path if isinstance(name, str)}
    best: tuple[int, int, int, KeyPath] = (-1, 0, 0, ())
    read_ancestors = {read[:length] for read in document.reads for length in range(len(read))}
    for candidate_path, value in tree.walk_tree(user):
        was_read = candidate_path in read_ancestors or any(
            candidate_path[:length] in document.reads for length in range(len(candidate_path) + 1)
        )
        if not candidate_path or not was_read:
            continue
        # names are keys in some values, and the chart adds a prefix to those of volumes
        is_name_match = field == "name" and (
            candidate_path[-1] == field_value
            or (candidate_path[-1] == field and str(field_value).endswith(f"-{value}"))
        )
        if (
            is_name_match
            or (_is_key_suffix_of_field(candidate_path[-1], field) and value == field_value)
            # as in `nodePort.http`
            or (candidate_path[-2:-1] == (field,) and value == field_value)
            or _has_field_value(value, field, field_value)
        ):
            component = re.sub(r"[A-Z]", lambda match: "-" + match[0].lower(), str(candidate_path[0]))
            score = 2 * len(names.intersection(candidate_path)) + document.template.startswith(component)
            score += (
                sum(word.lower() in str(field_value) for word in re.findall("[A-Z]?[a-z]+", str(candidate_path[1:-1])))
                if is_name_match
                else 0
            )
            candidate = (
                score,
                _count_common_prefix(path[::-1], candidate_path[::-1]),
                -len(candidate_path),
                candidate_path,
            )
            best = max(candidate, best, key=lambda ranked: ranked[:3])
    return best[3]


def _is_key_suffix_of_field(key: str | int, field: str | int) -> bool:
    """Return whether `field` equals or ends with `key`, ignoring case: `containerPort` matches `port`."""
    return key == field or (isinstance(key, str) and str(field).lower().endswith(key.lower()))


def find_field_origin(
    document: Document, path: KeyPath, field_value: Any, merged: MergedValues
) -> tuple[KeyPath, tuple[Span, ...]]:
    """Return the path and source location of the user's value that produced the field at `path`.

    If a patch changed the field, or the object is an extra manifest, return () and the location in that file.
    """
    patches = [(mark.path, mark.span) for mark in document.changed_fields if mark.span is not None]
    overlapping = [patch for patch in patches if _count_common_prefix(path, patch[0]) == min(len(path), len(patch[0]))]
    if document.field_spans and not any(source_path for source_path, _ in overlapping):
        return (), (locate_field(document.field_spans, path),)
    source_path = () if overlapping else guess_value_path(document, path, field_value, merged.user)
    if patches and not source_path:
        # only patches can cause errors in a patched object
        return (), (
            max(overlapping or patches, key=lambda patch: (_count_common_prefix(path, patch[0]), len(patch[0])))[1],
        )
    # a field that is missing from the object is also missing from the value
    existing_depth = next(
        length for length in range(len(path), -1, -1) if tree.get_value(document.data, path[:length]) is not None
    )
    if source_path and tree.get_value(merged.user, source_path) == tree.get_value(document.data, path[:existing_depth]):
        source_path = (*source_path, *path[existing_depth:])
    return source_path, values.find_value_spans(source_path, merged.sources)


def suggest_bug_report(document: Document, source_path: KeyPath, spans: Sequence[Span]) -> str:
    """Return a hint to report the error as a bug, or "" if `find_field_origin` traced it to the user's input."""
    return "" if source_path or spans else f"this is a bug in {document.template}; please report it with your values"


def locate_field(spans: Mapping[KeyPath, Span], path: KeyPath) -> Span:
    """Return the location of a field in an extra manifest, falling back to the field's nearest ancestor."""
    return next(spans[path[:length]] for length in range(len(path), -1, -1) if path[:length] in spans)


def locate_string(document: Document, text: str) -> tuple[Span, ...]:
    """Return the location of a string in an extra manifest; () for other objects."""
    if not document.field_spans:
        return ()
    path = next((path for path, value in tree.walk_tree(document.data) if value == text), ())
    return (locate_field(document.field_spans, path),)


def _count_common_prefix(path: KeyPath, other: KeyPath) -> int:
    """Return the length of the common prefix of two paths."""
    return sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], zip(path, other, strict=False)))


def _has_field_value(value: Any, field: str | int, field_value: Any) -> bool:
    """Return whether `value` equals `field_value`, or contains it as a substring, as YAML or in a template."""
    if not isinstance(value, str):
        return isinstance(value, (dict, list)) and value == field_value
    if value == field_value or (isinstance(field_value, str) and len(field_value) > 3 and field_value.strip() in value):
        return True
    if ":" not in value:
        return False
    if "{{" in value:
        return str(field) in value
    try:
        return any(node == field_value for _, node in tree.walk_tree(yaml12.parse_yaml(value)))
    except ValueError:
        return False
