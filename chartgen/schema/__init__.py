"""The values schema as data: defaults, sections, types and descriptions."""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from chartgen import bundle
from chartgen.findings import KeyPath, format_path
from chartgen.schema import consul_versions
from chartgen.values import access_tracking, tree
from chartgen.values.access_tracking import Section

# the first word of `errorMessage` and `patternErrorMessage` in the schema
EXPECTED_PREFIX = "Expected "
# marks an editor-only subschema; its value holds the keywords that replace the subschema everywhere else
EDITOR_ONLY_KEYWORD = "x-for-editors"


def read_schema_file(name: str) -> bytes:
    """Read a generated schema file for the current Consul version. Older versions have their own subdirectories."""
    version = consul_versions.get_current_version()
    directory = "" if version == consul_versions.get_newest_version() else f"{version.name}/"
    return bundle.read_bundled_file(f"schema/{directory}{name}")


@consul_versions.cache_per_version
def _load_table(name: str) -> dict[str, Any]:
    """Load a generated JSON file for the current Consul version. The result is shared; do not mutate it."""
    table: dict[str, Any] = json.loads(read_schema_file(f"{name}.json"))
    return table


def load_defaults() -> dict[str, Any]:
    """Return the default values as a nested map."""
    return _load_table("defaults")


def load_sections() -> dict[str, Any]:
    """Return the section names as a nested map, without the keys that hold values."""
    return _load_table("sections")


def load_validation_schema() -> dict[str, Any]:
    """Return the JSON Schema without descriptions."""
    return _load_table("shapes")


def load_embedded_formats() -> dict[str, str]:
    """Return the format (`yaml` or `json`) of each value that accepts an embedded document, by dotted path."""
    return _load_table("texts")


@consul_versions.cache_per_version
def load_full_schema() -> dict[str, Any]:
    """Return the JSON Schema (draft-07) of the values, with descriptions but without editor-only subschemas."""
    json_schema: dict[str, Any] = json.loads(read_schema_file("values.schema.json"), object_hook=_strip_editor_schemas)
    return json_schema


def _strip_editor_schemas(node: dict[str, Any]) -> dict[str, Any]:
    """Replace the editor-only subschemas of a node with their standard keywords, in place."""
    for keyword in ("allOf", "anyOf"):
        subschemas = node.get(keyword)
        if isinstance(subschemas, list) and EDITOR_ONLY_KEYWORD in subschemas[-1]:
            node.update(subschemas.pop()[EDITOR_ONLY_KEYWORD])
            if not subschemas:
                del node[keyword]
    return node


@consul_versions.cache_per_version
def list_unsupported_sections() -> tuple[str, ...]:
    """Return the dotted paths of the values that chartgen accepts only at their defaults."""
    return tuple(json.loads(read_schema_file("not_built.json")))


def find_unsupported_section(path: KeyPath) -> str | None:
    """Return the unsupported section that contains `path`, or None."""
    return next(
        (name for name in list_unsupported_sections() if path[: name.count(".") + 1] == tuple(name.split("."))), None
    )


@consul_versions.cache_per_version
def list_embedded_paths(format_name: str) -> tuple[str, ...]:
    """Return the dotted paths of the values that accept a string in a format: `yaml` or `json`."""
    return tuple(path for path, embedded_format in load_embedded_formats().items() if embedded_format == format_name)


@consul_versions.cache_per_version
def list_section_paths(section: str) -> tuple[str, ...]:
    """Return the dotted paths of the values in a section and its subsections."""
    path = tuple(section.split("."))
    return tuple(map(format_path, tree.collect_leaves(tree.get_value(load_defaults(), path), path)))


@consul_versions.cache_per_version
def list_paths_referencing(definition: str) -> tuple[str, ...]:
    """Return the dotted paths of the values that reference a shared definition in `schema/_defs.yaml`."""
    reference = {"$ref": f"#/$defs/{definition}"}

    def walk(node: Mapping[str, Any], path: KeyPath) -> Iterator[str]:
        if reference in (node, *node.get("allOf", ())):
            yield format_path(path)
        for key, child in node.get("properties", {}).items():
            yield from walk(child, (*path, key))

    return tuple(walk(load_validation_schema(), ()))


def fill_removed_defaults(effective: Mapping[str, Any]) -> dict[str, Any]:
    """Return the effective values with each removed default restored as None, so that templates can read the key."""
    return _fill_missing_keys(effective, load_defaults(), include_removed=True)


def normalize_values(effective: Mapping[str, Any]) -> dict[str, Any]:
    """Order the effective values like the defaults, and add each missing key whose default is null.

    Templates treat such a key the same whether it is missing or null.
    """
    return _fill_missing_keys(effective, load_defaults(), include_removed=False)


def _fill_missing_keys(
    values: Mapping[str, Any], default_values: Mapping[str, Any], *, include_removed: bool
) -> dict[str, Any]:
    """Order values like their defaults, adding None for missing keys that default to None.

    With `include_removed`, add None for all other missing keys too.
    """
    filled: dict[str, Any] = {}
    for key, default in default_values.items():
        if key in values:
            value = values[key]
        elif default is None or include_removed:
            # a section without defaults exists even if a null removed it
            value = {} if is_all_null_section(default) else None
        else:
            continue
        # a default section is already complete, but `normalize_values` copies it because its callers may mutate it
        if isinstance(default, dict) and isinstance(value, dict) and not (include_removed and value is default):
            value = _fill_missing_keys(value, default, include_removed=include_removed)
        filled[key] = value
    # keys without a default come last
    return {**filled, **values, **filled}


def reset_invalid_values(effective: Mapping[str, Any], invalid_paths: Iterable[KeyPath]) -> dict[str, Any]:
    """Reset the values at `invalid_paths` to their defaults, dropping any value that has no default."""
    repaired: dict[str, Any] = dict(effective)
    # later list items first, because removing an item shifts the following ones
    for path in sorted(invalid_paths, key=lambda path: [(isinstance(key, int), key) for key in path], reverse=True):
        if tree.has_path(load_defaults(), path):
            repaired = tree.replace_value(repaired, path, tree.get_value(load_defaults(), path))
        elif tree.get_value(repaired, path[:-1]) is not None:
            repaired = tree.remove_value(repaired, path)
    return repaired


def is_all_null_section(default: Any) -> bool:
    """Return whether `default` is a section in which every value defaults to null."""
    return isinstance(default, dict) and bool(default) and all(value is None for value in default.values())


def create_values_view(
    values: Mapping[str, Any], invalid_paths: Collection[KeyPath] = (), reads: access_tracking.ReadTracker | None = None
) -> Section:
    """Wrap complete values in the access-tracking view that rules and templates read.

    Reading a value in `invalid_paths`, or a section that contains such a value, raises `InvalidValueError`.
    """
    return access_tracking.create_view(values, load_sections(), invalid_paths, reads)


@consul_versions.cache_per_version
def index_defaults() -> dict[KeyPath, Any]:
    """Return the default of every value and section, by path."""
    return {path: default for path, default in tree.walk_tree(load_defaults(), into_lists=False) if path}


def find_nulled_defaults(user: Mapping[str, Any]) -> list[KeyPath]:
    """Return the paths whose defaults the user removes with null."""
    return [
        path
        for path, value in tree.walk_tree(user)
        if value is None and tree.get_value(load_defaults(), path) is not None
    ]
