"""Apply fixes to YAML text and to parsed values.

Only the affected lines change. Comments, order, quotes, indentation, line endings and a byte order mark are preserved.
The result is parsed again, and a fix is skipped if it does not produce the expected values.
"""

from collections.abc import Sequence
from typing import Any

from yaml.error import YAMLError

from chartgen.findings import Fix, KeyPath, Rejected
from chartgen.rewrite import yaml_edits
from chartgen.values import source, tree


def apply_fixes(text: str, fixes: Sequence[Fix]) -> str:
    """Apply fixes to YAML text, skipping any whose key is missing or whose new key already exists."""
    bom = "\ufeff" if text.startswith("\ufeff") else ""
    text = text.removeprefix("\ufeff")
    # deeper keys first, because renaming a parent changes their paths
    new_text = _apply_and_verify(text, sorted(fixes, key=lambda fix: -len(fix.path)))
    return bom + (
        yaml_edits.quote_plain_scalars(new_text) if new_text != text and yaml_edits.is_json_object(text) else new_text
    )


def _apply_and_verify(text: str, fixes: Sequence[Fix]) -> str:
    """Apply fixes and verify the result by parsing it. Bisect to skip only the fixes that fail."""
    if not fixes:
        return text
    try:
        # an alias shares its data with the anchor, and must not change along with it
        expected = tree.copy_tree(source.read_text(text, "").data)
        if all(apply_fix_to_data(expected, fix) for fix in fixes):
            new_text = yaml_edits.edit_yaml(text, fixes)
            if source.read_text(new_text, "").data == expected:
                return new_text
    except (Rejected, YAMLError, yaml_edits.NotEditable):
        pass
    if len(fixes) == 1:
        return text
    half = len(fixes) // 2
    return _apply_and_verify(_apply_and_verify(text, fixes[:half]), fixes[half:])


def apply_fix_to_data(data: Any, fix: Fix) -> bool:
    """Apply a fix to parsed values. Return False if its key is missing or the new key already exists."""
    parent, key = tree.get_value(data, fix.path[:-1]), fix.path[-1]
    is_list_item = isinstance(parent, list) and key in range(len(parent))
    if not is_list_item and not tree.has_path(parent, (key,)):
        return False
    value = parent[key]
    match fix.action:
        case "replace":
            parent[key] = fix.to
            return True
        case "rename":
            if not isinstance(parent, dict) or fix.to in parent:
                return False
            parent[fix.to] = parent.pop(key)
            return True
        case "move":
            is_inside = fix.to[: len(fix.path)] == fix.path
            return not is_inside and _set_if_absent(data, fix.to, value) and _remove_entry(data, fix.path)
        case "remove":
            return _remove_entry(data, fix.path)
        case "become":
            return all(_set_if_absent(data, path, new_value) for path, new_value in fix.to) and _remove_entry(
                data, fix.path
            )


def _set_if_absent(data: Any, path: KeyPath, value: Any) -> bool:
    """Set a value unless the path has one. Return whether the path now holds that value."""
    for key in path[:-1]:
        if data.get(key) is None:
            data[key] = {}
        data = data[key]
        if not isinstance(data, dict):
            return False
    return bool(data.setdefault(path[-1], value) == value)


def _remove_entry(data: Any, path: KeyPath) -> bool:
    """Remove an entry and any sections left empty, because an empty (null) section would remove its defaults."""
    parents = [data]
    for key in path[:-1]:
        parents.append(parents[-1][key])
    for parent, key in zip(reversed(parents), reversed(path), strict=True):
        if not isinstance(parent, dict):
            return False
        del parent[key]
        if parent:
            break
    return True
