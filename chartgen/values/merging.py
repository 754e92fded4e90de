"""Helm's rules for merging values, as deepmerge strategies.

The strategies build new maps, because the built-in ones modify their inputs. Results share data with the inputs.
"""

from collections.abc import Mapping
from typing import Any

from deepmerge import Merger

from chartgen.values import tree

_Map = dict[str, Any]


def merge_layers(base: Any, override: Any) -> Any:
    """Merge two layers of user values: maps merge recursively, and anything else, including null, replaces."""
    return _LAYERS.merge(base, override)


def apply_defaults(user: Mapping[str, Any], defaults: Mapping[str, Any]) -> _Map:
    """Merge the user's values over the defaults: maps merge, lists and scalars replace, and null removes.

    Keys follow the order of the defaults and all other keys are sorted, so key order in a user's file has no effect.
    """
    merged: _Map = _DEFAULTS.merge(dict(defaults), dict(user))
    return merged


def _merge_maps(merger: Merger, path: list[str], base: _Map, override: _Map) -> _Map:
    merged = dict(base)
    for key, value in override.items():
        merged[key] = merger.value_strategy([*path, key], base[key], value) if key in base else value
    return merged


def _merge_over_defaults(merger: Merger, path: list[str], defaults: _Map, user: _Map) -> _Map:
    """Merge the user's map over a map of defaults. A null removes the default."""
    merged = dict(defaults)
    for key in sorted(user, key=str):
        if key not in defaults:
            merged[key] = tree.sort_keys(user[key])
        elif user[key] is None:
            del merged[key]
        else:
            merged[key] = merger.value_strategy([*path, key], defaults[key], user[key])
    return merged


def _replace_sorted(_merger: Merger, _path: list[str], _default: Any, value: Any) -> Any:
    return tree.sort_keys(value)


_LAYERS = Merger([(dict, _merge_maps)], fallback_strategies=["override"], type_conflict_strategies=["override"])
_DEFAULTS = Merger(
    [(dict, _merge_over_defaults)], fallback_strategies=[_replace_sorted], type_conflict_strategies=[_replace_sorted]
)
