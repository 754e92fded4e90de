"""Finds the settings that are to be install-time values by their names."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import Finding, Path, Span, dotted
from chartgen.schema import releases, suggest
from chartgen.values import tree

_MAX_SUGGESTED = 3


@releases.cached
def settings() -> tuple[Path, ...]:
    """The paths of all settings, without the sections."""
    return tuple(path for path in schema.leaves() if not tree.has(schema.sections(), path))


def unknown(names: Iterable[str]) -> Iterator[Finding]:
    """A finding for each name that is not the name of a setting."""
    for name in names:
        path = tuple(name.split("."))
        if path in settings():
            continue
        is_section = tree.has(schema.sections(), path)
        hint = _suggest_values(path) if is_section else _suggest_spelling(name)
        message = f"{name} is a section, not a setting" if is_section else f"there is no setting {name}"
        spans, expected = (Span("--late", 0, 0),), "a setting, such as server.replicas"
        yield Finding("unknown-key", message, spans=spans, found=name, expected=expected, hint=hint)


def _suggest_values(section: Path) -> str:
    """Return a hint with the values in a section that can be set at install time."""
    below = sorted((path for path in settings() if path[: len(section)] == section), key=len)
    names = [name for name in map(dotted, below) if _can_be_install_time(name)]
    if not names:
        return "none of its values can be set at install time"
    return f"specify a value in it, such as {', '.join(names[:_MAX_SUGGESTED])}"


def _suggest_spelling(name: str) -> str:
    near = suggest.closest(name, [*map(dotted, settings())])
    if near and not _can_be_install_time(near):
        return f"the closest value is {near}, which must be known at build time"
    return f"did you mean {near}?" if near else ""


def _can_be_install_time(name: str) -> bool:
    """Return whether a value, and every value inside it, can be set at install time."""
    needed_at_build = (*bundle.table("install_time"), *schema.not_built())
    return not any(f"{other}.".startswith(f"{name}.") or name.startswith(f"{other}.") for other in needed_at_build)


def definitions(node: Any) -> dict[str, Any]:
    """The definitions to which the schemas in `node` refer, directly or not."""
    found: dict[str, Any] = {}
    waiting = [node]
    while waiting:
        for _, each in tree.walk(waiting.pop()):
            name = str(each.get("$ref", "")).removeprefix("#/$defs/") if isinstance(each, Mapping) else ""
            if name and name not in found:
                found[name] = schema.shape()["$defs"][name]
                waiting.append(found[name])
    return found
