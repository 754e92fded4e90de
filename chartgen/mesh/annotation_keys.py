"""Find Consul's annotations and labels in an object, including misspelled ones."""

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any, NamedTuple

from chartgen.findings import KeyPath
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, GATEWAY_GROUP, MeshObject
from chartgen.schema import annotations, suggest
from chartgen.schema.annotations import DOMAIN, PREFIX, WILDCARD, Annotation

# the API groups whose controllers are known; others may copy keys to the pods and Services that they create
_KNOWN_GROUPS = ("", "apps", "batch", "networking.k8s.io", GATEWAY_GROUP, CONSUL_GROUP)
_MAX_DOMAIN_DISTANCE = 3


class KeyUse(NamedTuple):
    """One of Consul's keys in an object, or a key that resembles one."""

    path: KeyPath
    key: str
    value: Any
    # the kind of the object, `Pod` in a pod template, or "" if another controller may copy the key elsewhere
    kind: str
    # `annotations`, `labels`, or a listener's `options`
    field: str
    # the table's entry if Consul reads the key here
    entry: Annotation | None

    @property
    def name(self) -> str:
        """The key without Consul's usual prefix."""
        return self.key.removeprefix(PREFIX)


def list_key_uses(object_: MeshObject, context: MeshContext) -> list[KeyUse]:
    """Return the keys of an object that are meant for Consul."""
    return context.memoize(_find_key_uses, object_)


def _find_key_uses(object_: MeshObject, _: MeshContext) -> list[KeyUse]:
    uses = []
    for path, kind in _iter_key_maps(object_):
        field = str(path[-1])
        for key, value in object_.get_map(*path).items():
            if isinstance(key, str) and _is_meant_for_consul(key):
                entries = (
                    entry for entry in annotations.find_annotations(key) if annotations.is_read_at(entry, kind, field)
                )
                uses.append(KeyUse((*path, key), key, value, kind, field, next(entries, None)))
    return uses


def _iter_key_maps(object_: MeshObject) -> Iterator[tuple[KeyPath, str]]:
    """Yield the path of each map of annotations, labels or options, and the `KeyUse.kind` of its keys."""
    owners: dict[KeyPath, str] = {(): object_.kind if object_.group in _KNOWN_GROUPS or object_.pod_path else ""}
    if object_.kind == "CronJob":
        owners["spec", "jobTemplate"] = "Job"
    if object_.pod_path is not None:
        owners[object_.pod_path] = "Pod"
    for path, kind in owners.items():
        yield (*path, "metadata", "annotations"), kind
        yield (*path, "metadata", "labels"), kind
    if owners[()] == "Gateway":
        for path, _ in object_.iter_items("spec", "listeners"):
            yield (*path, "tls", "options"), "Gateway"


@lru_cache(maxsize=4096)
def _is_meant_for_consul(key: str) -> bool:
    """Return whether a key has one of Consul's prefixes, or is one of Consul's keys with a mistake in the prefix."""
    domain, slash, name = key.rpartition("/")
    if DOMAIN in key.lower():
        return True
    if not slash:
        return name.startswith("connect-") and bool(annotations.find_annotations(PREFIX + name))
    is_similar = "consul" in re.split("[.-]", domain.lower()) or suggest.find_within_distance(
        domain, [DOMAIN], _MAX_DOMAIN_DISTANCE
    )
    return bool(is_similar and annotations.find_annotations(PREFIX + name))


def is_known_key(key: str) -> bool:
    """Return whether a key is in the table, as a current, internal or obsolete key."""
    is_listed = key in annotations.list_internal_keys() or key in annotations.index_obsolete_keys()
    return is_listed or bool(annotations.find_annotations(key))


class Suggestion(NamedTuple):
    """The key that an unknown key probably stands for."""

    key: str
    # whether no other key is as likely
    is_certain: bool


@lru_cache(maxsize=256)
def suggest_key(key: str, kind: str, field: str) -> Suggestion | None:
    """Return the key that an unknown key most resembles, preferring the keys that Consul reads in the same place."""
    name = key.rpartition("/")[2] if "/" in key else key.removeprefix(DOMAIN).lstrip(".-_")
    local = annotations.list_placement_annotations(kind, field)
    for entries in (local, annotations.list_annotations()):
        keys = {entry.key.rpartition("/")[2]: entry.key for entry in reversed(entries) if WILDCARD not in entry.key}
        if matches := suggest.find_similar_names(name, keys):
            is_unique = len(matches) == 1 or matches[0][0] < matches[1][0]
            return Suggestion(keys[matches[0][1]], is_unique and matches[0][0] <= 2)
        if annotations.find_annotations(PREFIX + name):
            return Suggestion(PREFIX + name, is_certain=True)
        # words are missing, added or in another order, as in `upstreams` or `inject-connect`
        words = _split_words(name)
        nested = [known for known in keys if words <= _split_words(known) or _split_words(known) <= words]
        if nested:
            return Suggestion(keys[min(nested, key=lambda known: len(words ^ _split_words(known)))], is_certain=False)
    return None


def _split_words(name: str) -> set[str]:
    return set(re.split("[-_.]", name.lower()))
