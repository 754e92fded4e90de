"""Validation of the names of install-time values."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import Finding, KeyPath, Span, format_path
from chartgen.schema import consul_versions, suggest
from chartgen.values import tree

_MAX_SUGGESTED = 3


@consul_versions.cache_per_version
def list_value_paths() -> tuple[KeyPath, ...]:
    """Return the paths of all values, excluding sections."""
    return tuple(path for path in schema.index_defaults() if not tree.has_path(schema.load_sections(), path))


def check_install_time_keys(names: Iterable[str]) -> Iterator[Finding]:
    """Yield a finding for each dotted name that is unknown or refers to a section."""
    for name in names:
        path = tuple(name.split("."))
        if path in list_value_paths():
            continue
        is_section = tree.has_path(schema.load_sections(), path)
        hint = _suggest_section_keys(path) if is_section else _suggest_spelling(name)
        message = f"{name} is a section, not a value" if is_section else f"unknown key {name}"
        spans, expected = (Span("--late", 0, 0),), "a key such as server.replicas"
        yield Finding("unknown-key", message, spans=spans, found=name, expected=expected, hint=hint)


def _suggest_section_keys(section: KeyPath) -> str:
    """Return a hint that lists a section's install-time values."""
    paths = sorted((path for path in list_value_paths() if path[: len(section)] == section), key=len)
    names = [name for name in map(format_path, paths) if can_be_install_time(name)]
    if not names:
        return "no value in this section can be set at install time"
    return f"specify a key in this section, such as {', '.join(names[:_MAX_SUGGESTED])}"


def _suggest_spelling(name: str) -> str:
    """Return a hint that names the key most similar to `name`, or "" if no key is similar."""
    suggestion = suggest.find_closest_name(name, [*map(format_path, list_value_paths())])
    if suggestion and not can_be_install_time(suggestion):
        return f"the closest key is {suggestion}, which must be set at build time"
    return f"did you mean {suggestion}?" if suggestion else ""


def can_be_install_time(name: str) -> bool:
    """Return whether a value, and every value inside it, can be set at install time."""
    needed_at_build = (*bundle.load_table("install_time"), *schema.list_unsupported_sections())
    return not any(f"{other}.".startswith(f"{name}.") or name.startswith(f"{other}.") for other in needed_at_build)


def collect_referenced_definitions(node: Any) -> dict[str, Any]:
    """Return the `$defs` entries that the schemas in `node` reference, directly or indirectly."""
    referenced: dict[str, Any] = {}
    pending = [node]
    while pending:
        for _, child in tree.walk_tree(pending.pop()):
            name = str(child.get("$ref", "")).removeprefix("#/$defs/") if isinstance(child, Mapping) else ""
            if name and name not in referenced:
                referenced[name] = schema.load_validation_schema()["$defs"][name]
                pending.append(referenced[name])
    return referenced
