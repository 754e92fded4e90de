"""Validation of the names of install-time values."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import Finding, Path, Span, dotted
from chartgen.schema import consul_versions, suggest
from chartgen.values import tree

_MAX_SUGGESTED = 3


@consul_versions.cached
def settings() -> tuple[Path, ...]:
    """Return the paths of all values, excluding sections."""
    return tuple(path for path in schema.leaves() if not tree.has(schema.sections(), path))


def unknown(names: Iterable[str]) -> Iterator[Finding]:
    """Yield a finding for each dotted name that is unknown or refers to a section."""
    for name in names:
        path = tuple(name.split("."))
        if path in settings():
            continue
        is_section = tree.has(schema.sections(), path)
        hint = _suggest_values(path) if is_section else _suggest_spelling(name)
        message = f"{name} is a section, not a value" if is_section else f"unknown key {name}"
        spans, expected = (Span("--late", 0, 0),), "a key such as server.replicas"
        yield Finding("unknown-key", message, spans=spans, found=name, expected=expected, hint=hint)


def _suggest_values(section: Path) -> str:
    """Return a hint with the values in a section that can be set at install time."""
    paths = sorted((path for path in settings() if path[: len(section)] == section), key=len)
    names = [name for name in map(dotted, paths) if _can_be_install_time(name)]
    if not names:
        return "no value in this section can be set at install time"
    return f"specify a key in this section, such as {', '.join(names[:_MAX_SUGGESTED])}"


def _suggest_spelling(name: str) -> str:
    suggestion = suggest.closest(name, [*map(dotted, settings())])
    if suggestion and not _can_be_install_time(suggestion):
        return f"the closest key is {suggestion}, which must be set at build time"
    return f"did you mean {suggestion}?" if suggestion else ""


def _can_be_install_time(name: str) -> bool:
    """Return whether a value, and every value inside it, can be set at install time."""
    needed_at_build = (*bundle.table("install_time"), *schema.not_built())
    return not any(f"{other}.".startswith(f"{name}.") or name.startswith(f"{other}.") for other in needed_at_build)


def definitions(node: Any) -> dict[str, Any]:
    """Return the `$defs` entries that the schemas in `node` reference, directly or indirectly."""
    referenced: dict[str, Any] = {}
    pending = [node]
    while pending:
        for _, child in tree.walk(pending.pop()):
            name = str(child.get("$ref", "")).removeprefix("#/$defs/") if isinstance(child, Mapping) else ""
            if name and name not in referenced:
                referenced[name] = schema.shape()["$defs"][name]
                pending.append(referenced[name])
    return referenced
