"""Apply a strategic merge patch to an object, as the API server does.

Maps are merged key by key, and lists by their merge keys. Directives such as `$patch: delete` replace or delete parts.
See "Update API Objects in Place Using kubectl patch" and, in the API conventions, "Strategic Merge Patch".
"""

from typing import Any, TypeAlias

from chartgen.findings import KeyPath
from chartgen.kubernetes import merge_keys
from chartgen.values import tree

_DIRECTIVE, _RETAIN, _DELETE_FROM = "$patch", "$retainKeys", "$deleteFromPrimitiveList/"


# (path in the object, path in the patch) for each change; the last entry for a field wins
PatchOrigins: TypeAlias = list[tuple[KeyPath, KeyPath]]


class PatchError(Exception):
    """Raised when a patch cannot be applied to its object. `path` is the location in the patch."""

    def __init__(self, path: KeyPath, message: str, expected: str = "", found: str = "") -> None:
        self.path, self.message, self.expected, self.found = path, message, expected, found
        super().__init__(message)


# the result of a merge that deletes the object, or a part of it
DELETED: Any = object()


def apply_merge_patch(data: Any, patch: Any, kind: str, origins: PatchOrigins, *, lists: bool) -> Any:
    """Return the object with a patch merged in, or `DELETED` if the patch deletes it. Raise `PatchError` on errors.

    Without `lists`, all lists are replaced, as for custom resources. Changed list items are appended to `origins`,
    because their indexes in the patch differ from those in the object.
    """
    origins.append(((), ()))
    return _merge_node(data, patch, (), (), kind if lists else "", origins)


def _merge_node(data: Any, patch: Any, path: KeyPath, patch_path: KeyPath, kind: str, origins: PatchOrigins) -> Any:
    """Merge the node at `patch_path` in the patch into `path` in the object. Without `kind`, replace lists."""
    if isinstance(patch, dict):
        return _merge_map(data if isinstance(data, dict) else {}, patch, path, patch_path, kind, origins)
    if isinstance(patch, list) and kind and path:
        return _merge_list(data if isinstance(data, list) else [], patch, path, patch_path, kind, origins)
    return tree.copy_tree(patch)


def _merge_map(
    data: dict[Any, Any], patch: dict[Any, Any], path: KeyPath, patch_path: KeyPath, kind: str, origins: PatchOrigins
) -> Any:
    """Merge a patch map into `data` key by key, applying its directives. Return `DELETED` for `$patch: delete`."""
    directive = patch.get(_DIRECTIVE)
    if directive == "delete":
        return DELETED
    if directive not in (None, "replace", "merge"):
        raise PatchError((*patch_path, _DIRECTIVE), f"unknown patch directive {directive}", "replace, delete or merge")
    patch_fields = {key: item for key, item in patch.items() if not str(key).startswith("$")}
    merged_map = dict(data)
    for key, items in patch.items():
        if not str(key).startswith("$") or key == _DIRECTIVE:
            continue
        field = str(key).removeprefix(_DELETE_FROM)
        if key not in (_RETAIN, _DELETE_FROM + field):
            expected = f"{_DIRECTIVE}, {_RETAIN} or {_DELETE_FROM}FIELD"
            raise PatchError((*patch_path, key), f"unknown patch directive {key}", expected)
        if not isinstance(items, list):
            raise PatchError((*patch_path, key), f"{key} must be a list", "a list such as [name, emptyDir]")
        if isinstance(merged_map.get(field), list):
            merged_map[field] = [item for item in merged_map[field] if item not in items]
    if directive == "replace" or (kind and path and merge_keys.is_map_replaced(kind, path)):
        return tree.copy_tree(patch_fields)
    for key, item in patch_fields.items():
        if item is None:
            merged_map.pop(key, None)
            continue
        result = _merge_node(merged_map.get(key), item, (*path, key), (*patch_path, key), kind, origins)
        if result is DELETED:
            merged_map.pop(key, None)
        else:
            merged_map[key] = result
    if _RETAIN in patch:
        merged_map = {key: item for key, item in merged_map.items() if key in patch[_RETAIN]}
    return merged_map


def _merge_list(
    data: list[Any], patch: list[Any], path: KeyPath, patch_path: KeyPath, kind: str, origins: PatchOrigins
) -> list[Any]:
    """Merge a patch list into `data` by the list's merge key, or replace a list that has no merge key."""
    # `- $patch: replace` replaces the whole list with the other items
    if {_DIRECTIVE: "replace"} in patch:
        kept = [patch_index for patch_index, item in enumerate(patch) if item != {_DIRECTIVE: "replace"}]
        origins += [((*path, index), (*patch_path, patch_index)) for index, patch_index in enumerate(kept)]
        return [tree.copy_tree(patch[patch_index]) for patch_index in kept]
    if merge_keys.is_merged_scalar_list(path):
        return [*data, *(item for item in patch if item not in data)]
    key = merge_keys.find_merge_key(kind, path)
    if key is None:
        for patch_index, item in enumerate(patch):
            if isinstance(item, dict) and item.get(_DIRECTIVE) == "delete":
                raise PatchError(
                    (*patch_path, patch_index),
                    f"{path[-1]} has no merge key, so a merge patch cannot delete individual items",
                    "the whole list, or a JSON patch",
                )
        return [tree.copy_tree(item) for item in patch]
    items = list(data)
    for patch_index, item in enumerate(patch):
        item_path = (*patch_path, patch_index)
        if not isinstance(item, dict) or item.get(key) is None:
            raise PatchError(item_path, f"item of {path[-1]} is missing the merge key {key}", f"an item with {key}")
        matches = (
            position for position, other in enumerate(items) if isinstance(other, dict) and other.get(key) == item[key]
        )
        index = next(matches, len(items))
        is_new = index == len(items)
        if item.get(_DIRECTIVE) == "delete":
            if is_new:
                raise PatchError(
                    item_path, f"no item with {key} {item[key]} to delete", _format_merge_key_values(items, key)
                )
            del items[index]
            continue
        if len(items) >= len(data):
            # otherwise the object's items have shifted, and the whole list counts as changed
            origins.append(((*path, index), item_path))
        before = {} if is_new else items[index]
        items[index : index + 1] = [_merge_node(before, item, (*path, index), item_path, kind, origins)]
    return items


def _format_merge_key_values(items: list[Any], key: str) -> str:
    return ", ".join(str(item[key]) for item in items if isinstance(item, dict) and key in item) or "nothing"
