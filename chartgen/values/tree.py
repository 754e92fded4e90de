"""Walk, query, copy and compare trees of maps and lists."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from chartgen.findings import KeyPath

# `dict` comes first, because testing for an abstract class is several times slower
_MAP_TYPES = (dict, Mapping)


def get_value(data: Any, path: Sequence[str | int]) -> Any:
    """Return the value at a path, or None if the path does not exist."""
    for key in path:
        if isinstance(data, _MAP_TYPES):
            data = data.get(key)
        elif isinstance(data, list) and isinstance(key, int) and 0 <= key < len(data):
            data = data[key]
        else:
            return None
        if data is None:
            break
    return data


def iter_ancestors(path: KeyPath) -> Iterator[KeyPath]:
    """Yield the path and its ancestors, nearest first: `("dns", "proxy")`, then `("dns",)`."""
    return (path[:length] for length in range(len(path), 0, -1))


def has_path(data: Any, path: Sequence[str | int]) -> bool:
    """Return whether a map key exists at the path, even if its value is null. Lists are not entered."""
    for key in path:
        if not isinstance(data, Mapping) or key not in data:
            return False
        data = data[key]
    return True


def replace_value(data: Any, path: KeyPath, value: Any) -> Any:
    """Return a copy of `data` with `value` at a path.

    A value along the path that cannot hold the next key becomes a map. Everything off the path is shared with `data`.
    """
    if not path:
        return value
    key: Any = path[0]
    copy: Any = {}
    if isinstance(data, list) and isinstance(key, int):
        copy = list(data)
    elif isinstance(data, Mapping):
        copy = dict(data)
    copy[key] = replace_value(copy[key] if isinstance(copy, list) else copy.get(key), path[1:], value)
    return copy


def remove_value(data: Any, path: KeyPath) -> Any:
    """Return a copy of `data` without the entry at a path, which need not exist."""
    parent = get_value(data, path[:-1])
    if isinstance(parent, Mapping):
        return replace_value(data, path[:-1], {key: item for key, item in parent.items() if key != path[-1]})
    if isinstance(parent, list):
        return replace_value(data, path[:-1], [item for index, item in enumerate(parent) if index != path[-1]])
    return data


def copy_tree(data: Any) -> Any:
    """Return a deep copy of the maps and lists in `data`."""
    if isinstance(data, dict):
        return {key: copy_tree(item) for key, item in data.items()}
    if isinstance(data, list):
        return [copy_tree(item) for item in data]
    return data


def is_identical(left: Any, right: Any) -> bool:
    """Return whether two trees are equal in value and type: true is not 1, 1.0 is not 1, and -0.0 is not 0.0."""
    if isinstance(left, Mapping) and isinstance(right, Mapping):
        return left.keys() == right.keys() and all(is_identical(item, right[key]) for key, item in left.items())
    if isinstance(left, list) and isinstance(right, list):
        return len(left) == len(right) and all(map(is_identical, left, right))
    if type(left) is float is type(right):
        return repr(left) == repr(right)
    return type(left) is type(right) and bool(left == right)


def sort_keys(node: Any) -> Any:
    """Return a copy with the keys of every map sorted."""
    if isinstance(node, Mapping):
        return {key: sort_keys(node[key]) for key in sorted(node, key=str)}
    return [sort_keys(item) for item in node] if isinstance(node, list) else node


def diff_from_defaults(data: Mapping[str, Any], defaults: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values of `data` that differ from `defaults`, with None for each key that `data` lacks."""
    differences: dict[str, Any] = {}
    for key in (*data, *(key for key in defaults if key not in data)):
        value, default = data.get(key), defaults.get(key)
        if key not in defaults:
            # keep nulls too: a misspelled key may have no value
            differences[key] = value
        elif value is default:
            continue
        elif isinstance(value, Mapping) and isinstance(default, Mapping):
            if nested := diff_from_defaults(value, default):
                differences[key] = nested
        elif not is_identical(value, default):
            differences[key] = value
    return differences


def walk_tree(data: Any, path: KeyPath = (), *, into_lists: bool = True) -> Iterator[tuple[KeyPath, Any]]:
    """Yield (path, value) for the data and everything nested in it. Enter lists only if `into_lists` is true."""
    yield path, data
    items: Iterable[tuple[Any, Any]] = ()
    if isinstance(data, _MAP_TYPES):
        items = data.items()
    elif isinstance(data, list) and into_lists:
        items = enumerate(data)
    for key, item in items:
        yield from walk_tree(item, (*path, key), into_lists=into_lists)


def collect_leaves(data: Any, path: KeyPath = ()) -> dict[KeyPath, Any]:
    """Return the leaf values by path. Lists and empty maps count as leaves."""
    nodes = walk_tree(data, path, into_lists=False)
    return {path: value for path, value in nodes if not (isinstance(value, Mapping) and value)}
