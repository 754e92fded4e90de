"""Describe Consul's annotations and labels for `chartgen explain`, editors and the reference page."""

from collections.abc import Iterable, Iterator
from typing import Any

from chartgen.schema import annotations, suggest
from chartgen.schema.annotations import Annotation

INTERNAL_DESCRIPTION = "Consul or the chart writes this key. Do not set it yourself."


def resolve_annotation_key(query: str) -> str:
    """Return the full key for a query with or without Consul's prefix, or "" if the key is unknown."""
    keys = [annotations.qualify_key(query), *(key for key in _list_keys() if key.endswith(f"/{query}"))]
    return next((key for key in keys if annotations.find_annotations(key) or key in _list_keys()), "")


def suggest_annotation_key(query: str) -> str:
    """Return the key that is most similar to a query, or ""."""
    return suggest.find_closest_name(annotations.qualify_key(query), _list_keys())


def _list_keys() -> list[str]:
    return [
        *annotations.index_annotations(),
        *annotations.index_obsolete_keys(),
        *sorted(annotations.list_internal_keys()),
    ]


def iter_annotation_facts(annotation: Annotation) -> Iterator[tuple[str, str]]:
    """Yield a (label, Markdown) row for each property of an annotation."""
    yield "Value", annotation.type.expected
    if annotation.default:
        yield "Default", annotation.default
    if annotation.needs:
        yield "Requires", annotation.needs.name
    if annotation.since:
        yield "Since", f"Consul {annotation.since}"
    if annotation.type.name != "text":
        yield "If invalid", annotations.OUTCOMES[annotation.if_invalid]


def describe_annotations(entries: Iterable[Annotation]) -> str:
    """Describe the entries of one key in Markdown."""
    return "\n\n".join(
        f"{entry.description}\n\n- Set as: {entry.placement.location}\n"
        + "\n".join(f"- {label}: {text}" for label, text in iter_annotation_facts(entry))
        for entry in entries
    )


def describe_annotation_key(key: str) -> str:
    """Describe a full key in Markdown; return "" if it is unknown."""
    if key in annotations.list_internal_keys():
        return INTERNAL_DESCRIPTION
    if obsolete := annotations.index_obsolete_keys().get(key):
        return f"Consul ignores this key: {obsolete.reason}.\n\nWhat to do: {obsolete.advice}."
    return describe_annotations(annotations.find_annotations(key))


def serialize_annotation_key(key: str) -> dict[str, Any]:
    """Describe a full key as data (schema/answers/explain.schema.json)."""
    placements = [
        {
            "location": entry.placement.location,
            "description": entry.description,
            "facts": {label.lower(): text for label, text in iter_annotation_facts(entry)},
        }
        for entry in annotations.find_annotations(key)
    ]
    return {"kind": "annotation", "key": key, "page": describe_annotation_key(key), "placements": placements}
