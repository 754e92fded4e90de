"""The keys and defaults of every version of the official chart.

`tools/chart_versions.py` writes the table, `schema/chart_versions.json`, and describes its format. The table is loaded
by the first query.
"""

import re
from collections.abc import Mapping
from functools import cache
from typing import Any

from chartgen import bundle
from chartgen.findings import KeyPath
from chartgen.schema import consul_versions
from chartgen.values import tree


@cache
def list_versions() -> tuple[str, ...]:
    """Return all recorded chart versions, lowest first."""
    return tuple(bundle.load_table("chart_versions")["consul"])


def find_version(text: str) -> str | None:
    """Return the recorded version for a version such as `1.6.3`, or None if no chart has that minor version.

    A patch version that is not recorded resolves to the one before it, or else to the first of its minor version.
    """
    match = re.fullmatch(r"v?([0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9})", text)
    if match is None:
        return None
    wanted = consul_versions.parse_version_number(match[1])
    patches = [
        version for version in list_versions() if consul_versions.parse_version_number(version)[:2] == wanted[:2]
    ]
    earlier = [version for version in patches if consul_versions.parse_version_number(version) <= wanted]
    return earlier[-1] if earlier else next(iter(patches), None)


def get_next_version(version: str) -> str:
    """Return the version after a recorded one, which must not be the last."""
    return list_versions()[list_versions().index(version) + 1]


def get_consul_version(version: str) -> str:
    """Return the Consul version that a chart version installs by default."""
    return str(bundle.load_table("chart_versions")["consul"][version])


def has_key(path: KeyPath, version: str) -> bool:
    """Return whether the values.yaml of a chart version has a key. Keys inside lists are not recorded."""
    return version in _load_history(path)


def list_versions_with(path: KeyPath) -> list[str]:
    """Return the chart versions that have a key, lowest first. There may be gaps, because keys get backported."""
    return [*_load_history(path)]


def get_default(path: KeyPath, version: str) -> Any:
    """Return the default of a key or a whole section in a chart version, or None if that version lacks the key."""
    default = _load_history(path).get(version)
    if path and default != {}:
        return default
    children = ((*path, key) for key in _index_children().get(path, ()))
    return {child[-1]: get_default(child, version) for child in children if has_key(child, version)}


def list_affected_versions(path: KeyPath, value: Any, key: KeyPath, since: str | None = None) -> list[str]:
    """Return the chart versions in which writing `value` at `path` differs from omitting it.

    `key` is the path, or the part of it, that a chart must have to read the value: `server.resources` for
    `server.resources.limits.cpu`. Versions before `since` are skipped.
    """
    lowest = consul_versions.parse_version_number(since) if since else ()
    versions = [
        version for version in list_versions_with(key) if consul_versions.parse_version_number(version) >= lowest
    ]
    leaves = tree.collect_leaves(value, path)
    return [
        version
        for version in versions
        if not all(tree.is_identical(leaf, _load_history(leaf_path).get(version)) for leaf_path, leaf in leaves.items())
    ]


@cache
def _load_history(path: KeyPath) -> Mapping[str, Any]:
    """Return a key's default by chart version. A map's default is `{}`, because its keys have their own rows."""
    versions = list_versions()
    return {
        version: default
        for first, last, default in bundle.load_table("chart_versions")["defaults"].get(".".join(map(str, path)), ())
        for version in versions[versions.index(first) : versions.index(last) + 1]
    }


@cache
def _index_children() -> Mapping[KeyPath, list[str]]:
    """Return the keys that any version has in each map."""
    children: dict[KeyPath, list[str]] = {}
    for name in bundle.load_table("chart_versions")["defaults"]:
        *parent, key = name.split(".")
        children.setdefault(tuple(parent), []).append(key)
    return children
