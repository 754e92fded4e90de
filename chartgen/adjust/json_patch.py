"""Applies JSON patches (RFC 6902) to objects."""

import copy
import json
from collections.abc import Mapping, Sequence
from typing import Any

from chartgen.adjust.merge import Origins, PatchFails
from chartgen.findings import Path, shortened
from chartgen.values import tree
from chartgen.values.placeholders import PLACEHOLDER

# far more values than any real object has
MAX_OBJECT_VALUES = 20_000


def pointers(operation: Mapping[str, Any]) -> tuple[str, ...]:
    """The keys of an operation that name a place. Only `move` and `copy` read `from`."""
    return ("path", "from") if operation["op"] in ("move", "copy") else ("path",)


def operated(data: Any, operations: Sequence[Any], name: str, origins: Origins) -> Any:
    """The object with this name after all operations. Adds the path that each operation changes to `origins`. Raises PatchFails."""
    import jsonpatch
    import jsonpointer

    has_copies = any(operation["op"] == "copy" for operation in operations)
    size = sum(1 for _ in tree.walk(data)) if has_copies else 0
    for number, operation in enumerate(operations):
        pointer = operation["path"]
        if operation["op"] == "copy":
            # each copy can double the object
            size += sum(1 for _ in tree.walk(tree.at(data, _existing(data, operation["from"]))))
            if size > MAX_OBJECT_VALUES:
                message = f"the copy operations make {name} too large"
                raise PatchFails((number,), message, expected=f"at most {MAX_OBJECT_VALUES} values in the object")
        try:
            for key in pointers(operation):
                data = _copied_along(data, operation[key])
            data = jsonpatch.JsonPatch([tree.copied(operation)]).apply(data, in_place=True)
        except jsonpatch.JsonPatchTestFailed:
            there = jsonpointer.resolve_pointer(data, pointer, None)
            there = None if isinstance(there, jsonpointer.EndOfList) else there
            message = f"{pointer} of {name} has a different value"
            raise PatchFails((number,), message, _short(operation.get("value")), _short(there)) from None
        except (jsonpatch.JsonPatchException, jsonpointer.JsonPointerException, TypeError, KeyError):
            where = operation[pointers(operation)[-1]] or pointer
            message = f"{name} has no {where}, so the patch cannot {operation['op']} it"
            raise PatchFails((number,), message, _near(data, where), where) from None
        if operation["op"] == "move":
            origins.append((_changed(data, operation["from"]), (number,)))
        origins.append((_changed(data, pointer), (number,)))
    return data


def _existing(data: Any, pointer: str) -> Path:
    """The path of the deepest existing part of a JSON pointer."""
    from jsonpointer import JsonPointer

    path: Path = ()
    for name in JsonPointer(pointer).parts:
        step = int(name) if isinstance(data, list) and name.isdecimal() else name
        exists = step in data if isinstance(data, dict) else isinstance(step, int) and step < len(data)
        if not exists:
            break
        path, data = (*path, step), data[step]
    return path


def _changed(data: Any, pointer: str) -> Path:
    """The path that an operation changed. This is the whole list if other items of it may have moved."""
    path = _existing(data, pointer)
    if pointer.endswith("/-"):
        return (*path, len(tree.at(data, path)) - 1)
    return path[:-1] if path and isinstance(path[-1], int) else path


def _copied_along(data: Any, pointer: str) -> Any:
    """The data with copies of the maps and lists along a JSON pointer, so that an operation can change them."""
    path = _existing(data, pointer)
    return tree.replaced(data, path, copy.copy(tree.at(data, path)))


def _near(data: Any, pointer: str) -> str:
    """The content of the deepest existing part of a JSON pointer, for the hint."""
    path = _existing(data, pointer)
    here, way = tree.at(data, path), "".join(f"/{step}" for step in pointer.split("/")[1 : len(path) + 1])
    if isinstance(here, dict):
        return f"{way or 'the object'} has {', '.join(PLACEHOLDER.sub('…', str(key)) for key in here) or 'no keys'}"
    return f"{way} has {len(here)} items" if isinstance(here, list) else f"{way} is not a map or a list"


def _short(value: Any) -> str:
    return shortened(PLACEHOLDER.sub("…", json.dumps(value, ensure_ascii=False)), 80)
