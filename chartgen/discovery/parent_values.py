"""Extraction of Consul values from a parent chart's values, where they are nested under a key such as `consul`."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, TypeVar

from chartgen import schema, values
from chartgen.discovery import classify, other_files
from chartgen.findings import KeyPath
from chartgen.values import tree
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Assignment, Source

T = TypeVar("T")


def split_by_subchart(loaded: LoadedValues) -> list[LoadedValues]:
    """Split a parent chart's values into one set per Consul subchart, preserving source locations.

    Other values are returned unchanged. Helm passes the parent's `global` to subcharts, so it is included and takes
    precedence.
    """
    subchart_keys = find_subchart_keys(loaded.sources)
    if not subchart_keys and (outer_key := _find_common_intermediate_chart_key(loaded.sources)):
        return [loaded._replace(sources=_extract_nested_sources(loaded.sources, outer_key))]
    return [
        loaded._replace(sources=_extract_subchart_sources(loaded.sources, key, subchart_keys)) for key in subchart_keys
    ] or [loaded]


def find_subchart_keys(sources: Sequence[Source]) -> tuple[str, ...]:
    """Return the keys under which the Consul values are nested, or () unless every nonempty file nests its values."""
    subchart_keys: dict[str, None] = {}
    for source in sources:
        if source.edits or not source.data:
            continue
        if source.data.keys() <= schema.load_validation_schema()["properties"].keys():
            return ()
        source_keys = classify.classify_file(Path(source.name), source.data).subchart_keys
        if not source_keys:
            return ()
        subchart_keys |= dict.fromkeys(source_keys)
    return tuple(subchart_keys)


def _find_common_intermediate_chart_key(sources: Sequence[Source]) -> str | None:
    keys = {classify.find_intermediate_chart_key(source.data) for source in sources if source.data and not source.edits}
    return keys.pop() if len(keys) == 1 else None


def _extract_nested_sources(sources: Sequence[Source], outer_key: str) -> tuple[Source, ...]:
    """Return the values under `outer_key.consul`, followed by the globals of each parent, outermost last."""
    middle = [_extract_subchart_source(source, outer_key, ()) for source in sources]
    outer_globals = [
        _extract_subchart_source(source, "global", None) for source in sources if has_consul_globals(source.data)
    ]
    return (*_extract_subchart_sources(middle, "consul", ()), *outer_globals)


def _extract_subchart_sources(sources: Sequence[Source], key: str, all_keys: Sequence[str]) -> tuple[Source, ...]:
    other_keys = [other for other in all_keys if other != key]
    subchart_sources = [_extract_subchart_source(source, key, other_keys) for source in sources]
    return (
        *subchart_sources,
        *(_extract_subchart_source(source, "global", None) for source in sources if has_consul_globals(source.data)),
    )


def has_consul_globals(data: Mapping[str, Any]) -> bool:
    """Return whether a parent chart's `global` has values that the Consul chart reads."""
    return bool(other_files.filter_known_globals(data.get("global")))


def _extract_subchart_source(source: Source, key: str, other_keys: Sequence[str] | None) -> Source:
    """Return a source with only the values under `key`, moved to the top level. The parent's `global` is not moved.

    `other_keys` are the keys of other Consul subcharts, whose comments do not apply to this one. None omits all
    comments.
    """
    old_prefix, section = (key,), source.data.get(key)
    new_prefix = old_prefix if key == "global" else ()
    data = classify.strip_enabled_key(section) if isinstance(section, Mapping) else {}
    if new_prefix:
        data = {"global": other_files.filter_known_globals(section)}

    def rebase_paths(locations: Mapping[KeyPath, T]) -> dict[KeyPath, T]:
        relocated = {
            (*new_prefix, *path[1:]): location for path, location in locations.items() if path[:1] == old_prefix
        }
        return {
            path: location
            for path, location in relocated.items()
            if path == new_prefix or tree.has_path(data, path[: len(new_prefix) + 1])
        }

    spans, value_spans = rebase_paths(source.spans), rebase_paths(source.value_spans)
    own_lines = {span.line for span in (*spans.values(), *value_spans.values())}
    other_lines = {line for other in other_keys or () for _, line in values.find_source_lines((other,), [source])}
    return source._replace(
        data=data,
        spans=spans,
        value_spans=value_spans,
        edits=_rebase_edits(source.edits, old_prefix, new_prefix),
        warnings=tuple(warning for warning in source.warnings if any(span.line in own_lines for span in warning.spans)),
        lines=[
            "" if number in other_lines else line
            for number, line in enumerate(source.lines, 1)
            if other_keys is not None
        ],
    )


def _rebase_edits(edits: Sequence[Assignment], old_prefix: KeyPath, new_prefix: KeyPath) -> tuple[Assignment, ...]:
    """Return a flag's assignments under `old_prefix`, moved to `new_prefix`."""
    rebased: list[Assignment] = []
    for path, value in edits:
        if path == (*old_prefix, "enabled"):
            continue
        if path == old_prefix and isinstance(value, Mapping):
            rebased += [((*new_prefix, key), item) for key, item in classify.strip_enabled_key(value).items()]
        elif path[:1] == old_prefix and len(path) > 1:
            rebased.append(((*new_prefix, *path[1:]), value))
    return tuple(rebased)
