"""Rate how strongly each key of a file indicates the Consul chart."""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any, NamedTuple

from chartgen import bundle, schema
from chartgen.findings import KeyPath
from chartgen.schema import consul_versions, nodes, removed, suggest
from chartgen.values import tree

# what many charts and files have in common (`schema/_other_charts.yaml`)
_OTHER_CHARTS = bundle.load_table("other_charts")


class KeyEvidence(NamedTuple):
    """A file's key paths, grouped by how strongly they indicate the Consul chart. Descendants are omitted."""

    # keys that are unique to the Consul chart, or that look like misspellings of such keys
    distinctive: tuple[KeyPath, ...] = ()
    # keys that many charts have, and Consul keys in the wrong section
    shared: tuple[KeyPath, ...] = ()
    # keys that the Consul chart does not have
    foreign: tuple[KeyPath, ...] = ()


def collect_key_evidence(data: Mapping[str, Any]) -> KeyEvidence:
    """Group the keys of values by how strongly they indicate the Consul chart."""
    paths_by_kind: dict[str, list[KeyPath]] = {name: [] for name in KeyEvidence._fields}
    for path, kind in _classify_keys(data, ()):
        paths_by_kind[kind].append(path)
    return KeyEvidence(*map(tuple, paths_by_kind.values()))


def _classify_keys(data: Mapping[str, Any], path: KeyPath) -> Iterator[tuple[KeyPath, str]]:
    """Yield each key path with its category: "distinctive", "shared" or "foreign"."""
    for key, value in data.items():
        key_path = (*path, key)
        if not path and key.startswith("x-"):
            continue
        first, dot, rest = key.partition(".")
        if not path and any(key in keys for keys in _OTHER_CHARTS["charts"].values()):
            # `pushgateway` is not a typo for `meshGateway`
            yield key_path, "foreign"
        elif dot and nodes.find_node((*path, first)) is not None:
            # a dotted key, as in --set, is classified like the nested keys
            yield from _classify_keys({first: {rest: value}}, path)
        elif nodes.find_node(key_path) is None and removed.find_removal(key_path) is None:
            # a very short key is similar to too many names
            similar_key = (
                suggest.find_closest_name(key, [*nodes.get_keywords(path).get("properties", ())])
                if len(key) > 2
                else ""
            )
            # a key from another section or Consul version is weak evidence
            kind = (
                "shared"
                if similar_key in _OTHER_CHARTS["shared"] or key in _collect_distinctive_keys()
                else "distinctive"
                if similar_key
                else "foreign"
            )
            yield key_path, kind
        elif key not in _OTHER_CHARTS["shared"]:
            yield key_path, "distinctive"
        elif isinstance(value, Mapping) and tree.get_value(schema.load_sections(), key_path) is not None:
            yield from _classify_keys(value, key_path)
        else:
            is_map = isinstance(value, Mapping)
            yield (
                key_path,
                "foreign"
                if is_map and "object" not in nodes.get_keywords(key_path).get("type", "object")
                else "shared",
            )


@cache
def _collect_distinctive_keys() -> frozenset[str]:
    """Return the key names that are unique to the Consul chart, across all Consul versions."""
    names: set[str] = set()
    for release in consul_versions.load_supported_versions():
        with consul_versions.use_consul_version(release):
            names.update(str(key) for path in schema.index_defaults() for key in path)
    return frozenset(names - {*_OTHER_CHARTS["shared"]})
