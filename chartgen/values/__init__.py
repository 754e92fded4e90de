"""Merge values sources as Helm does, and trace each value to its source."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from typing import Any, NamedTuple

from chartgen.findings import KeyPath, Span
from chartgen.values import tree
from chartgen.values.merging import apply_defaults, merge_layers
from chartgen.values.source import Source


def merge_sources(sources: Sequence[Source]) -> dict[str, Any]:
    """Merge the user's sources; later sources win.

    Nulls are kept, because they remove defaults later. Top-level `x-` keys only hold YAML anchors and are dropped. The
    result shares data with the sources, so do not mutate it.
    """
    merged: dict[str, Any] = {}
    for source in sources:
        if not source.edits:
            merged = merge_layers(merged, source.data)
            continue
        # imported lazily: only --set flags have edits
        from chartgen.values import set_flag

        # assignments replace values instead of merging
        merged = tree.copy_tree(merged)
        for path, value in source.edits:
            set_flag.assign_value(merged, (path, tree.copy_tree(value)))
    return {key: value for key, value in merged.items() if not key.startswith("x-")}


def find_key_spans(path: KeyPath, sources: Sequence[Source], *, exact: bool = False) -> tuple[Span, ...]:
    """Return the location of the key at `path` in the last source that sets it, falling back to the nearest parent.

    With `exact`, consider only the path itself and its descendants.
    """
    for candidate in (path,) if exact else tree.iter_ancestors(path):
        for source in reversed(sources):
            if candidate in source.spans:
                return (source.spans[candidate],)
    descendant_spans = (
        span for source in reversed(sources) for key_path, span in source.spans.items() if key_path[: len(path)] == path
    )
    return tuple(islice(descendant_spans, 1)) if exact else ()


def find_value_spans(path: KeyPath, sources: Sequence[Source]) -> tuple[Span, ...]:
    """Return the location of the value at `path`, or of its key if the value starts on a later line.

    If no source sets the path, return the location of the nearest parent key.
    """
    for source in reversed(sources):
        if path in source.spans:
            key, value = source.spans[path], source.value_spans.get(path)
            if value is None or value.line == key.line:
                return (value or key,)
            is_block = not source.edits and isinstance(tree.get_value(source.data, path), (dict, list))
            return (value if source.is_embedded and (value.source != key.source or not is_block) else key,)
    return find_key_spans(path, sources)


def find_source_lines(path: KeyPath, sources: Sequence[Source]) -> set[tuple[str, int]]:
    """Return the (source, line) of each key and value at or below `path`."""
    return {
        (span.source, span.line)
        for source in sources
        for spans in (source.spans, source.value_spans)
        for key_path, span in spans.items()
        if key_path[: len(path)] == path and span.line
    }


def iter_strings(data: Any) -> Iterator[tuple[KeyPath, str]]:
    """Yield (path, string) for each string in the data, including map keys."""
    for path, value in tree.walk_tree(data):
        yield from ((path, text) for text in (*path[-1:], value) if isinstance(text, str))


class MergedValues(NamedTuple):
    """The result of merging values sources."""

    sources: tuple[Source, ...]
    # the merged sources, without the defaults
    user: Mapping[str, Any]
    # the user's values merged over the defaults
    effective: dict[str, Any]


def merge_values(sources: Sequence[Source], defaults: Mapping[str, Any]) -> MergedValues:
    """Merge the sources over the defaults by Helm's rules."""
    user = merge_sources(sources)
    return MergedValues(tuple(sources), user, apply_defaults(user, defaults))


class ValueOrigin(NamedTuple):
    """The source and location that determine a value."""

    source: Source
    span: Span | None
    # false if a null at a parent path removed the value
    exact: bool

    def __str__(self) -> str:
        name = self.source.name
        return name if self.span is None or name.startswith("--") else f"{self.span.source}:{self.span.line}"


def find_origin(path: KeyPath, sources: Sequence[Source]) -> ValueOrigin | None:
    """Return the source that set or removed the value at `path`, or None for a default."""
    for source in reversed(sources):
        for target, data in reversed(source.edits or (((), source.data),)):
            if target != path[: len(target)]:
                continue
            steps, value = _follow_path(data, path[len(target) :])
            reached = path[: len(target) + steps]
            if len(reached) == len(path) or value is None:
                span = next(
                    (source.spans[ancestor] for ancestor in tree.iter_ancestors(reached) if ancestor in source.spans),
                    None,
                )
                return ValueOrigin(source, span, len(reached) == len(path))
            # an assignment replaces everything before it, and so does a value that is not a map
            if source.edits or not isinstance(value, dict):
                return None
    return None


def iter_origins(merged: MergedValues, defaults: Mapping[str, Any]) -> Iterator[tuple[KeyPath, Any, str]]:
    """Yield (path, value, origin) for each effective leaf, including list items, in order.

    A default that a null removed is yielded as None, with the origin "removed by …".
    """

    def walk(node: Any, default: Any, path: KeyPath) -> Iterator[tuple[KeyPath, Any, str]]:
        if isinstance(node, dict) and (node or isinstance(default, dict)):
            child_defaults = default if isinstance(default, dict) else {}
            for key in dict.fromkeys((*child_defaults, *node)):
                if key in node:
                    yield from walk(node[key], child_defaults.get(key), (*path, key))
                elif child_defaults[key] is not None:
                    yield (*path, key), None, f"removed by {find_origin((*path, key), merged.sources)}"
        elif isinstance(node, list) and node:
            for index, item in enumerate(node):
                yield from walk(item, None, (*path, index))
        else:
            yield path, node, describe_origin(path, merged.sources)

    yield from walk(merged.effective, defaults, ())


def describe_origin(path: KeyPath, sources: Sequence[Source]) -> str:
    """Describe what set the effective value at `path`: a file and line, a flag, or "default"."""
    value_origin = find_origin(path, sources)
    return str(value_origin) if value_origin is not None and value_origin.exact else "default"


def _follow_path(data: Any, path: KeyPath) -> tuple[int, Any]:
    """Follow `path` as far as the data allows; return the number of steps taken and the value reached."""
    for step, key in enumerate(path):
        if isinstance(data, list):
            if not isinstance(key, int) or key >= len(data):
                return step, data
        elif not isinstance(data, dict) or key not in data:
            return step, data
        data = data[key]
    return len(path), data
