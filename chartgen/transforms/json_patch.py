"""Apply JSON patches (RFC 6902) to objects."""

import copy
import json
from collections.abc import Mapping, Sequence
from typing import Any

from chartgen.findings import KeyPath, truncate_text
from chartgen.transforms.strategic_merge import PatchError, PatchOrigins
from chartgen.values import tree
from chartgen.values.placeholders import PLACEHOLDER

# far more values than any real object has
MAX_OBJECT_VALUES = 20_000


def get_pointer_keys(operation: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the keys of an operation that hold JSON pointers. Only `move` and `copy` use `from`."""
    return ("path", "from") if operation["op"] in ("move", "copy") else ("path",)


def apply_json_patch(data: Any, operations: Sequence[Any], name: str, origins: PatchOrigins) -> Any:
    """Apply the operations to the object called `name` and return the result.

    Append the path that each operation changes to `origins`. Raise `PatchError` if an operation fails.
    """
    import jsonpatch
    import jsonpointer

    has_copies = any(operation["op"] == "copy" for operation in operations)
    size = sum(1 for _ in tree.walk_tree(data)) if has_copies else 0
    for index, operation in enumerate(operations):
        pointer = operation["path"]
        if operation["op"] == "copy":
            # each copy can double the object
            size += sum(
                1 for _ in tree.walk_tree(tree.get_value(data, _resolve_existing_path(data, operation["from"])))
            )
            if size > MAX_OBJECT_VALUES:
                message = f"the copy operations will make {name} too large"
                raise PatchError((index,), message, expected=f"at most {MAX_OBJECT_VALUES} values in the object")
        try:
            for key in get_pointer_keys(operation):
                data = _copy_along_pointer(data, operation[key])
            data = jsonpatch.JsonPatch([tree.copy_tree(operation)]).apply(data, in_place=True)
        except jsonpatch.JsonPatchTestFailed:
            actual = jsonpointer.resolve_pointer(data, pointer, None)
            actual = None if isinstance(actual, jsonpointer.EndOfList) else actual
            message = f"test failed: {pointer} of {name} has a different value"
            raise PatchError((index,), message, _format_value(operation.get("value")), _format_value(actual)) from None
        except (jsonpatch.JsonPatchException, jsonpointer.JsonPointerException, TypeError, KeyError):
            missing = operation[get_pointer_keys(operation)[-1]] or pointer
            message = f"{operation['op']} failed: {name} has no field {missing}"
            raise PatchError((index,), message, _describe_nearest_node(data, missing), missing) from None
        if operation["op"] == "move":
            origins.append((_find_changed_path(data, operation["from"]), (index,)))
        origins.append((_find_changed_path(data, pointer), (index,)))
    return data


def _resolve_existing_path(data: Any, pointer: str) -> KeyPath:
    """Return the path of the longest prefix of a JSON pointer that exists in the data."""
    from jsonpointer import JsonPointer

    path: KeyPath = ()
    for name in JsonPointer(pointer).parts:
        step = int(name) if isinstance(data, list) and name.isdecimal() else name
        exists = step in data if isinstance(data, dict) else isinstance(step, int) and step < len(data)
        if not exists:
            break
        path, data = (*path, step), data[step]
    return path


def _find_changed_path(data: Any, pointer: str) -> KeyPath:
    """Return the path that an operation changed, or the path of the whole list if list items may have shifted."""
    path = _resolve_existing_path(data, pointer)
    # in a map, `-` is an ordinary key
    if pointer.endswith("/-") and isinstance(items := tree.get_value(data, path), list) and path[-1:] != ("-",):
        return (*path, len(items) - 1)
    return path[:-1] if path and isinstance(path[-1], int) else path


def _copy_along_pointer(data: Any, pointer: str) -> Any:
    """Copy the maps and lists along a JSON pointer, so that an operation can modify them in place."""
    path = _resolve_existing_path(data, pointer)
    return tree.replace_value(data, path, copy.copy(tree.get_value(data, path)))


def _describe_nearest_node(data: Any, pointer: str) -> str:
    """Describe the deepest existing node along a JSON pointer, for an error message."""
    path = _resolve_existing_path(data, pointer)
    node, prefix = tree.get_value(data, path), "".join(f"/{step}" for step in pointer.split("/")[1 : len(path) + 1])
    if isinstance(node, dict):
        return f"{prefix or 'the object'} has {', '.join(PLACEHOLDER.sub('…', str(key)) for key in node) or 'no keys'}"
    return f"{prefix} has {len(node)} items" if isinstance(node, list) else f"{prefix} is not a map or a list"


def _format_value(value: Any) -> str:
    return truncate_text(PLACEHOLDER.sub("…", json.dumps(value, ensure_ascii=False)), 80)
