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

# the values that no official chart has
CHARTGEN_ONLY_PATHS = (
    ("pods",),
    ("global", "crds", "existing"),
    ("global", "metrics", "podMonitors"),
    ("global", "networkPolicies"),
    ("ingressGateways", "defaults", "autoscaling"),
    ("meshGateway", "autoscaling"),
    ("terminatingGateways", "defaults", "autoscaling"),
)
_EMPTY: tuple[Any, ...] = (None, "", [], {})
# the boolean that "-" inherits from, where it is not global.enabled
_INHERITS_FROM: Mapping[KeyPath, KeyPath] = {
    ("dns", "enableRedirection"): ("connectInject", "transparentProxy", "defaultEnabled")
}


@cache
def list_chart_versions() -> tuple[str, ...]:
    """Return all recorded chart versions, lowest first."""
    return tuple(bundle.load_table("chart_versions")["consul"])


def find_recorded_version(text: str) -> str | None:
    """Return the recorded version for a version such as `1.6.3`, or None if no chart has that minor version.

    A patch version that is not recorded resolves to the one before it, or else to the first of its minor version.
    """
    match = re.fullmatch(r"v?([0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9})", text)
    if match is None:
        return None
    wanted = consul_versions.parse_version_number(match[1])
    patches = [
        version for version in list_chart_versions() if consul_versions.parse_version_number(version)[:2] == wanted[:2]
    ]
    earlier = [version for version in patches if consul_versions.parse_version_number(version) <= wanted]
    return earlier[-1] if earlier else next(iter(patches), None)


def get_next_version(version: str) -> str:
    """Return the next recorded chart version. `version` must not be the latest."""
    return list_chart_versions()[list_chart_versions().index(version) + 1]


def get_consul_version(version: str) -> str:
    """Return the Consul version that a chart version installs by default."""
    return str(bundle.load_table("chart_versions")["consul"][version])


def has_key(path: KeyPath, version: str) -> bool:
    """Return whether the values.yaml of a chart version has a key. Keys inside lists are not recorded."""
    return version in _load_key_history(path)


def list_versions_with_key(path: KeyPath) -> list[str]:
    """Return the chart versions that have a key, lowest first. There may be gaps, because keys get backported."""
    return [*_load_key_history(path)]


def reads_key(path: KeyPath, version: str) -> bool:
    """Return whether a chart version reads a key, even if its values.yaml does not list it."""
    return has_key(path, version) or version in _load_key_history(path, "undocumented")


def list_versions_reading_key(path: KeyPath) -> list[str]:
    """Return the chart versions that read a key, lowest first."""
    return [version for version in list_chart_versions() if reads_key(path, version)]


def list_section_keys(section: KeyPath) -> list[str]:
    """Return the keys of a section across all chart versions."""
    return _index_children().get(section, [])


def requires_string(path: KeyPath, version: str) -> bool:
    """Return whether the templates of a chart version fail if a key holds a map or a list."""
    return version in _load_key_history(path, "strings")


def is_chartgen_only(path: KeyPath) -> bool:
    """Return whether a value exists only in chartgen."""
    return any(path[: len(own)] == own for own in CHARTGEN_ONLY_PATHS)


def get_default(path: KeyPath, version: str) -> Any:
    """Return the default of a key or a whole section in a chart version, or None if that version lacks the key."""
    default = _load_key_history(path).get(version)
    if path and default != {}:
        return default
    children = ((*path, key) for key in list_section_keys(path))
    return {child[-1]: get_default(child, version) for child in children if has_key(child, version)}


def list_affected_versions(path: KeyPath, value: Any, key: KeyPath, since: str | None = None) -> list[str]:
    """Return the chart versions in which writing `value` at `path` differs from omitting it.

    `key` is the path, or the part of it, that a chart must have to read the value: `server.resources` for
    `server.resources.limits.cpu`. Versions before `since` are skipped.
    """
    lowest = consul_versions.parse_version_number(since) if since else ()
    versions = [
        version for version in list_versions_with_key(key) if consul_versions.parse_version_number(version) >= lowest
    ]
    leaves = tree.collect_leaves(value, path)
    return [
        version
        for version in versions
        if not all(
            tree.is_identical(leaf, _load_key_history(leaf_path).get(version)) for leaf_path, leaf in leaves.items()
        )
    ]


def is_key_in_use(key: KeyPath, effective: Mapping[str, Any]) -> bool:
    """Return whether all components and features that a key belongs to are enabled."""
    toggles = [(*section, "enabled") for section in tree.iter_ancestors(key[:-1]) if section != ("global",)]
    if "consulNamespaces" in key:
        toggles.append(("global", "enableConsulNamespaces"))
    return all(
        resolve_value(toggle, effective) for toggle in toggles if toggle != key and tree.has_path(effective, toggle)
    )


def resolve_value(key: KeyPath, effective: Mapping[str, Any]) -> Any:
    """Return the value at `key` with `"-"` resolved, or None if the value is empty.

    A map is flattened to its nonempty leaves, by path.
    """
    value = tree.get_value(effective, key)
    if value == "-":
        value = tree.get_value(effective, _INHERITS_FROM.get(key, ("global", "enabled")))
    if isinstance(value, Mapping):
        value = {path: leaf for path, leaf in tree.collect_leaves(value).items() if leaf not in _EMPTY}
    return None if value in _EMPTY else value


@cache
def _load_key_history(path: KeyPath, table: str = "defaults") -> Mapping[str, Any]:
    """Return a key's entry in `table`, by chart version. In the defaults table, a map is recorded as `{}`."""
    versions = list_chart_versions()
    # a key with a dot is not the nested key of the same spelling
    name = "" if any("." in str(key) for key in path) else ".".join(map(str, path))
    return {
        version: default
        for first, last, default in bundle.load_table("chart_versions")[table].get(name, ())
        for version in versions[versions.index(first) : versions.index(last) + 1]
    }


@cache
def _index_children() -> Mapping[KeyPath, list[str]]:
    """Return the keys of each map across all chart versions, by path."""
    children: dict[KeyPath, list[str]] = {}
    for name in bundle.load_table("chart_versions")["defaults"]:
        *parent, key = name.split(".")
        children.setdefault(tuple(parent), []).append(key)
    return children
