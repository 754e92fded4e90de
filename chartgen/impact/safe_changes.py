"""Find the parts of a change that are not known to be safe, according to `schema/_safe_changes.yaml`.

Everything that the table lists is removed from the old and the new object, and any remaining difference is unverified.
Both objects are treated alike, so the result holds for the rollback too.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any

from chartgen import bundle
from chartgen.impact.accessors import get_component
from chartgen.impact.immutable import is_old_value_kept
from chartgen.impact.normalize import normalize_object
from chartgen.impact.object_diff import Change, FieldChange, diff_fields, expand_permissions
from chartgen.kubernetes.accessors import as_map, get_map

_Path = tuple[str, ...]
# a flag with the whitespace and line continuation before it
_FLAG = re.compile(r"""(?:^|(?:\s|\\\n)+)--?(?P<flag>[a-z](?:[^\s"'\\;&|`]|"[^"`]*"|'[^']*')*)""")
# the patch number and the digest of an image; the repository and a suffix such as -ent stay
_PATCH_RELEASE = re.compile(r"(?<=\w)(:v?\d+\.\d+)\.\d+(?![.\d])([\w.-]*)(?:@sha256:\w+)?")


def list_unverified_changes(change: Change) -> list[str]:
    """Return the objects and fields in a change that are not known to be safe, such as `Service/ui spec.type`."""
    if change.what != "changed":
        component = str(get_component(change.new))
        is_safe = change.what == "added" and _has_glob_match(
            component, _load_safe_changes()["added"].get(change.kind, ())
        )
        # these types expose ports outside the cluster, and a rollback releases their address
        is_exposed = get_map(change.new, "spec").get("type") in ("LoadBalancer", "NodePort")
        return [] if is_safe and not is_exposed else [f"{change.title} ({change.what})"]
    if all(not field.changes_behavior or is_old_value_kept(change, field) for field in change.fields):
        return []
    old, new = (normalize_object(as_map(data)) for data in (change.old, change.new))
    rules = [
        rule
        for rule in _load_safe_changes()["fields"]
        if change.kind in rule.get("kinds", [change.kind]) and _has_glob_match(change.name, rule.get("names", ["*"]))
    ]
    fields = diff_fields(*_strip_safe_diffs(old, new, (), rules))
    return [
        f"{change.title} {name}" for field in fields if field.changes_behavior for name in _iter_field_labels(field)
    ]


def _load_safe_changes() -> Mapping[str, Any]:
    return as_map(bundle.load_table("safe_changes"))


def _has_glob_match(text: str, patterns: Sequence[str]) -> bool:
    return any(fnmatchcase(text, pattern) for pattern in patterns)


def _strip_safe_diffs(old: Any, new: Any, path: _Path, rules: Sequence[Mapping[str, Any]]) -> tuple[Any, Any]:
    """Return the two versions of a field without their safe differences."""
    if old == new:
        return old, new
    if path and _is_condition_met(_find_safety_condition(path, rules), old, new, path):
        return None, None
    if all(isinstance(side, Mapping | None) for side in (old, new)):
        before, after = as_map(old), as_map(new)
        pairs = {
            key: _strip_safe_diffs(before.get(key), after.get(key), (*path, str(key)), rules)
            for key in {**before, **after}
        }
        maps = [{key: pair[side] for key, pair in pairs.items() if pair[side] is not None} for side in (0, 1)]
        # a map that held only safe fields is as good as a missing one
        return (None, None) if pairs and not any(maps) else (old and maps[0], new and maps[1])
    if path[0] == "data" and _is_json_object(old) and _is_json_object(new):
        documents = _strip_safe_diffs(json.loads(old), json.loads(new), path, rules)
        return json.dumps(documents[0] or {}), json.dumps(documents[1] or {})
    before_items, after_items = _index_items_by_name(old), _index_items_by_name(new)
    if before_items is not None and after_items is not None:
        remaining = _strip_safe_diffs(before_items, after_items, path, rules)
        return [*as_map(remaining[0]).values()] or None, [*as_map(remaining[1]).values()] or None
    return _strip_patch_numbers_and_safe_flags(old, path), _strip_patch_numbers_and_safe_flags(new, path)


def _index_items_by_name(items: Any) -> dict[str, Any] | None:
    """Index a list by the names of its items, or return None if they have no unique names."""
    if not isinstance(items, list):
        return {} if items is None else None
    by_name = {str(item["name"]): item for item in items if "name" in as_map(item)}
    return by_name if len(by_name) == len(items) else None


def _find_safety_condition(path: _Path, rules: Sequence[Mapping[str, Any]]) -> str:
    """Return the `safe` condition of the first rule that matches a field path, or "never" if no rule matches."""
    for rule in rules:
        for pattern in rule["paths"]:
            segments = pattern.split(".", len(path) - 1)
            if len(segments) == len(path) and all(map(fnmatchcase, path, segments)):
                return str(rule.get("safe", "always"))
    return "never"


def _is_condition_met(condition: str, old: Any, new: Any, path: _Path) -> bool:
    """Return whether a field's old and new values satisfy a condition from `schema/_safe_changes.yaml`."""
    match condition:
        case "if-positive":
            return all(isinstance(side, int) and side > 0 for side in (old, new))
        case "if-retain":
            return new in (None, "Retain")
        case "if-json":
            return all(side is None or _is_json_object(side) for side in (old, new))
        case "if-extended" if isinstance(old, list | None) and isinstance(new, list):
            if path == ("rules",):
                return expand_permissions(old or []) <= expand_permissions(new)
            return all(item in new for item in old or ())
    return condition == "always"


def _is_json_object(text: Any) -> bool:
    try:
        return isinstance(text, str) and isinstance(json.loads(text), dict)
    except ValueError:
        return False


def _strip_patch_numbers_and_safe_flags(value: Any, path: _Path) -> Any:
    """Remove patch versions from image tags, and remove the flags that are safe to change from a command."""
    if path[-1] in ("command", "args") and isinstance(value, list):
        words = (_FLAG.sub(_drop_safe_flag, _PATCH_RELEASE.sub(r"\1\2", str(word))) for word in value)
        return [word for word in words if word]
    return _PATCH_RELEASE.sub(r"\1\2", value) if isinstance(value, str) else value


def _drop_safe_flag(match: re.Match[str]) -> str:
    """Return "" for a matched flag that is safe to change, and otherwise the flag itself."""
    return "" if _has_glob_match(match["flag"], _load_safe_changes()["flags"]) else match[0]


def _iter_field_labels(field: FieldChange) -> Iterator[str]:
    """Yield the names of the flags that differ in a command, or else the path of the field."""
    flags: set[str] = set()
    if field.path[-1] in ("command", "args"):
        for words in (field.old, field.new):
            flags ^= {match["flag"] for word in words or () for match in _FLAG.finditer(str(word))}
    names = sorted({flag.partition("=")[0] for flag in flags})
    yield from [f"flag -{name}" for name in names] or [field.display_path]
