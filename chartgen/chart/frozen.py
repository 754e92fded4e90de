"""The frozen values of a chart: `values.yaml`, and the file that makes Helm reject changes to them.

A guard template (`templates/zzz-frozen.yaml.j2`) compares an installation's values with `frozen.json` and reports the
differences. A schema could only report "value must be 3", so `values.schema.json` describes these values without
enforcing them.

`install_values` maps each install-time value to the schemas that it must satisfy. Helm enforces these through
`values.schema.json`.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from functools import reduce
from typing import Any, TypeAlias

from chartgen import schema
from chartgen.findings import KeyPath, format_path
from chartgen.kubernetes import images
from chartgen.render.document import drop_nulls
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.schema import fast_validator
from chartgen.validation import install_time
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap

_BAKED_DESCRIPTION = "Values are baked into this chart. To change one, build a new version; see README.md."
_PARTLY_BAKED_DESCRIPTION = (
    "Keys with a type can be set at install time. To change any other value, build a new version."
)
# stands for an install-time value in frozen.json
_ANY_VALUE = "any"

InstallValues: TypeAlias = Mapping[KeyPath, Sequence[Mapping[str, Any]]]


def format_values_file(values: Mapping[str, Any], install_values: InstallValues) -> str:
    """Return the content of `values.yaml`."""
    exceptions = f", except {', '.join(map(format_path, install_values))}" if install_values else ""
    header = f"# Values are baked into this chart{exceptions}. To change one, build a new version.\n"
    return header + format_block_yaml(drop_nulls(values))


def format_schema_file(values: Mapping[str, Any], install_values: InstallValues) -> str:
    """Return the content of `values.schema.json`: a draft-07 schema with each value as a default."""
    values = _add_missing_install_values(values, install_values)
    header = {"$schema": "http://json-schema.org/draft-07/schema#"}
    keywords = (
        {"$defs": install_time.collect_referenced_definitions([*install_values.values()])}
        if install_values
        else {"readOnly": True}
    )
    description = _PARTLY_BAKED_DESCRIPTION if install_values else _BAKED_DESCRIPTION
    return _format_diffable_json(
        {**header, **keywords, "description": description, **_build_values_schema(values, install_values, ())}
    )


def format_frozen_file(
    values: Mapping[str, Any], install_values: InstallValues, renamed_images: Mapping[str, str]
) -> str:
    """Return the content of `frozen.json`, which lists the accepted forms of each value.

    For a renamed image, the original name is accepted too, because the user's values file still contains it.
    """
    values = _add_missing_install_values(values, install_values)
    original_names = {new: old for old, new in renamed_images.items()}
    original = (
        images.replace_images(values, lambda use: original_names.get(use.image, use.image))
        if renamed_images
        else values
    )
    return _format_diffable_json(_build_accepted_values(values, original, schema.load_sections(), install_values, ()))


def is_accepted_override(
    values: Mapping[str, Any],
    built: Mapping[str, Any],
    install_paths: Sequence[KeyPath],
    chart_schema: Mapping[str, Any],
) -> bool:
    """Return whether `values` equal the `built` values apart from install-time values, which must be valid."""
    for path in install_paths:
        section = tree.get_value(chart_schema, [step for key in path[:-1] for step in ("properties", key)])
        limits = {"allOf": tree.get_value(section, ("properties", path[-1], "allOf")) or []}
        if tree.has_path(values, path):
            if not fast_validator.matches_schema(tree.get_value(values, path), limits, chart_schema.get("$defs", {})):
                return False
        elif path[-1] in (tree.get_value(section, ("required",)) or ()):
            return False
    fixed_values, fixed_built = (drop_nulls(reduce(tree.remove_value, install_paths, data)) for data in (values, built))
    return tree.is_identical(fixed_values, fixed_built)


def find_rejected_keys(
    values: Mapping[str, Any],
    built: Mapping[str, Any],
    install_paths: Sequence[KeyPath],
    renamed_images: Mapping[str, str],
) -> tuple[KeyPath, ...]:
    """Return the key paths in `values` that the chart's guard template rejects."""
    accepted = json.loads(format_frozen_file(built, dict.fromkeys(install_paths, ()), renamed_images))
    without_anchors = {key: value for key, value in values.items() if not key.startswith("x-")}
    return tuple(_iter_rejected_paths(drop_nulls(without_anchors), accepted, ()))


def _iter_rejected_paths(value: Any, accepted: Any, path: KeyPath) -> Iterator[KeyPath]:
    """Yield each key path at or under `path` whose value is not listed in `accepted`, a subtree of frozen.json."""
    if isinstance(accepted, dict) and isinstance(value, dict | None):
        for key in sorted({*accepted, *(value or ())}):
            yield from _iter_rejected_paths((value or {}).get(key), accepted.get(key, [None]), (*path, key))
    elif accepted != _ANY_VALUE and (isinstance(accepted, dict) or value not in accepted):
        yield path


def _add_missing_install_values(values: Mapping[str, Any], install_values: InstallValues) -> Mapping[str, Any]:
    """Add a null for each install-time value that is missing from `values`, so that Helm can still set it."""
    for path in install_values:
        if not tree.has_path(values, path):
            values = tree.replace_value(values, path, None)
    return values


def _format_diffable_json(data: Any) -> str:
    """Format JSON with one value per line, so that two chart versions are easy to diff."""
    return json.dumps(data, separators=(",\n", ": "), check_circular=False) + "\n"


def _build_values_schema(value: Any, install_values: InstallValues, path: KeyPath) -> dict[str, Any]:
    """Return the JSON Schema for the value at `path`: its default, plus constraints if it is an install-time value."""
    if not isinstance(value, dict) or not value or path in install_values:
        # Helm drops nulls in lists of a chart's own values
        default = {"default": drop_nulls(value)}
        if path not in install_values:
            return default
        limits = install_values[path]
        # Helm validates a null that removes no default, such as the one in the values file of the build
        return {**default, "allOf": [{"anyOf": [{"type": "null"}, {"allOf": limits}]}] if value is None else limits}
    if not install_values:
        return {"properties": {key: _build_values_schema(item, install_values, path) for key, item in value.items()}}
    node: dict[str, Any] = {
        "properties": {key: _build_values_schema(item, install_values, (*path, key)) for key, item in value.items()}
    }
    if required := [key for key in value if _is_required_key((*path, key), install_values)]:
        node["required"] = required
    return node


def _is_required_key(path: KeyPath, install_values: InstallValues) -> bool:
    """Return whether a key is a section with install-time values, or an install-time value that cannot be empty.

    Users clear a value by setting it to null, which removes its key.
    """
    is_section = any(entry[: len(path)] == path != entry for entry in install_values)
    return is_section or any("not" in entry for entry in install_values.get(path, ())[1:])


def _build_accepted_values(
    value: Any, original: Any, sections: Mapping[str, Any] | None, install_values: InstallValues, path: KeyPath
) -> Any:
    """Return the frozen.json subtree for the value at `path`: a map, a list of accepted values, or "any"."""
    if path in install_values:
        return _ANY_VALUE
    if not isinstance(value, dict) or (
        sections is None and not any(paths_overlap(path, install_path) for install_path in install_values)
    ):
        return [drop_nulls(value)] if value == original else [drop_nulls(value), drop_nulls(original)]
    return {
        key: _build_accepted_values(item, original[key], (sections or {}).get(key), install_values, (*path, key))
        for key, item in sorted(value.items())
    }
