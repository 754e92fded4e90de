"""The table of Consul's annotations and labels, from `schema/_annotations.yaml`."""

import re
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Literal, NamedTuple

from chartgen import bundle

DOMAIN = "consul.hashicorp.com"
PREFIX = f"{DOMAIN}/"
# the part of a key that stands for any text
WILDCARD = "<name>"

Outcome = Literal["rejected", "pods-rejected", "stuck", "failed", "unchecked", "ignored"]
# what happens if a value is invalid
OUTCOMES: Mapping[Outcome, str] = {
    "rejected": "the pod will be rejected",
    "pods-rejected": "mesh pods in the namespace will be rejected",
    "stuck": "the pod will hang in its init container",
    "failed": "Consul will not apply the object",
    "unchecked": "it will reach the pod unchecked, and may fail there",
    "ignored": "Consul will ignore it",
}


class ValueType(NamedTuple):
    """The syntax of an annotation's value."""

    name: str
    # describes the valid values
    expected: str
    # the only valid values
    choices: Sequence[str] = ()
    # the usual values, if others are also valid
    suggestions: Sequence[str] = ()
    # the bounds of an integer
    minimum: int | None = None
    maximum: int | None = None


class Feature(NamedTuple):
    """A feature without which some annotations have no effect."""

    id: str
    name: str
    # how to enable the feature
    hint: str


class Placement(NamedTuple):
    """A place where Consul reads keys, such as the labels of a Service."""

    id: str
    # the heading on the reference page
    title: str
    # describes the place in messages
    location: str
    # the kinds of objects; empty for pods and pod templates
    kinds: tuple[str, ...] = ()
    # `annotations`, `labels`, or a listener's `options`
    field: str = "annotations"


class Annotation(NamedTuple):
    """An annotation, label or listener option in one placement."""

    key: str
    placement: Placement
    description: str
    type: ValueType
    # describes what applies if the key is absent
    default: str = ""
    # the feature without which Consul does not use the key
    needs: Feature | None = None
    if_invalid: Outcome = "ignored"
    # the first Consul version that reads the key; "" if all supported versions do
    since: str = ""
    # whether an empty value stands for the default
    can_be_empty: bool = False
    # whether an invalid value has its outcome even if the feature in `needs` is disabled
    is_always_parsed: bool = False


class ObsoleteKey(NamedTuple):
    """A key that no supported Consul version reads."""

    reason: str
    # the key that takes the same value today, or ""
    replacement: str
    # what to do instead
    advice: str


def qualify_key(name: str) -> str:
    """Add Consul's prefix to a name that has none."""
    return name if "/" in name else PREFIX + name


@cache
def list_annotations() -> tuple[Annotation, ...]:
    """Return the keys that users can set, in the order of the table. A key appears once per placement."""
    table = bundle.load_table("annotations")
    types = {name: ValueType(name, **row) for name, row in table["types"].items()}
    features = {name: Feature(name, **row) for name, row in table["features"].items()}
    annotations = []
    for name, section in table["placements"].items():
        kinds, field = tuple(section.get("kinds", ())), section.get("field", "annotations")
        placement = Placement(name, section["title"], section["location"], kinds, field)
        for key, row in section["keys"].items():
            resolved = {
                "type": types[row.get("type", "text")],
                "needs": features[row["needs"]] if "needs" in row else None,
            }
            annotations.append(Annotation(qualify_key(key), placement, **row | resolved))
    return tuple(annotations)


@cache
def index_annotations() -> Mapping[str, tuple[Annotation, ...]]:
    """Return the entries of each key, one per placement."""
    index: dict[str, tuple[Annotation, ...]] = {}
    for annotation in list_annotations():
        index[annotation.key] = (*index.get(annotation.key, ()), annotation)
    return index


@cache
def _compile_wildcard_keys() -> Mapping[str, re.Pattern[str]]:
    keys = (key for key in index_annotations() if WILDCARD in key)
    return {key: re.compile(".+".join(map(re.escape, key.split(WILDCARD)))) for key in keys}


def find_annotations(key: str) -> tuple[Annotation, ...]:
    """Return the entries for a full key, one per placement; none if the key is unknown, internal or obsolete."""
    if key not in index_annotations():
        key = next((name for name, pattern in _compile_wildcard_keys().items() if pattern.fullmatch(key)), key)
    return index_annotations().get(key, ())


def list_placement_annotations(kind: str, field: str) -> list[Annotation]:
    """Return the entries that Consul reads in one field of an object. The kind of a pod template is `Pod`."""
    return [annotation for annotation in list_annotations() if is_read_at(annotation, kind, field)]


def is_read_at(annotation: Annotation, kind: str, field: str) -> bool:
    """Return whether Consul reads an entry in one field of an object. The kind of a pod template is `Pod`."""
    return annotation.placement.field == field and kind in (annotation.placement.kinds or ("Pod",))


@cache
def list_internal_keys() -> frozenset[str]:
    """Return the keys that Consul or the chart writes."""
    return frozenset(map(qualify_key, bundle.load_table("annotations")["internal"]))


@cache
def index_obsolete_keys() -> Mapping[str, ObsoleteKey]:
    """Return the keys that no supported Consul version reads."""
    index = {}
    for name, row in bundle.load_table("annotations")["obsolete"].items():
        replacement = qualify_key(row["replacement"]) if "replacement" in row else ""
        advice = f"use {replacement}" if replacement else row.get("advice", "remove it")
        index[qualify_key(name)] = ObsoleteKey(row["reason"], replacement, advice)
    return index
