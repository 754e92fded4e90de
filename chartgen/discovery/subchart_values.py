"""Select the values that a parent chart passes to a subchart, with their locations."""

from collections.abc import Callable, Iterable, Mapping, Sequence

from chartgen.discovery.deployment import Layer
from chartgen.findings import KeyPath, Span
from chartgen.schema import chart_versions, nodes
from chartgen.values import tree

# maps a path to its new path, or to None to drop it
_MovePath = Callable[[KeyPath], KeyPath | None]


def extract_subchart_layers(
    layers: Sequence[Layer], key: str, version: str | None, *, has_siblings: bool
) -> list[Layer]:
    """Return the values under `key`, followed by the parent's `global`, which takes precedence.

    Keys in `global` that the Consul chart lacks are dropped: at any depth if the subchart has siblings, and otherwise
    only directly under `global`.
    """
    own = [_extract_section(layer, key) for layer in layers]
    shared = [_extract_globals(layer, version, None if has_siblings else 2) for layer in layers]
    return [*own, *(layer for layer in shared if layer.source.data.get("global") or layer.unknown)]


def _extract_section(layer: Layer, key: str) -> Layer:
    section = layer.source.data.get(key)
    # a flag such as --set-json may assign the whole section
    edits = [
        edit
        for path, value in layer.source.edits
        for edit in (
            [((key, name), item) for name, item in value.items()]
            if path == (key,) and isinstance(value, Mapping)
            else [(path, value)]
        )
    ]
    layer = layer._replace(source=layer.source._replace(edits=tuple(edits)))
    moved = _move_paths(layer, lambda path: path[1:] if path[:1] in ((), (key,)) else None)
    return moved._replace(source=moved.source._replace(data=section if isinstance(section, Mapping) else {}))


def _extract_globals(layer: Layer, version: str | None, depth: int | None) -> Layer:
    """Return a layer with only the parent's `global`, dropping non-Consul keys down to `depth` (None for all)."""
    section = layer.source.data.get("global")
    moved = _move_paths(layer, lambda path: path if path[:1] == ("global",) else None)
    data = {"global": section} if isinstance(section, Mapping) else {}
    # the subchart's section already carries the file's comments and findings
    moved = moved._replace(source=moved.source._replace(data=data, lines=()), findings=())
    paths = [*tree.collect_leaves(data), *(unknown.path for unknown in moved.unknown)]
    return remove_custom_keys([moved], [path[:depth] for path in paths], version)[0]


def remove_custom_keys(layers: Iterable[Layer], paths: Iterable[KeyPath], version: str | None) -> tuple[Layer, ...]:
    """Remove each key in `paths` from the layers unless chart `version` has that key."""
    custom = {key for path in paths if (key := _find_custom_key(path, version))}

    def remove_from_layer(layer: Layer) -> Layer:
        data = layer.source.data
        for path in custom:
            data = tree.remove_value(data, path)
        kept = _move_paths(layer, lambda path: path if custom.isdisjoint(tree.iter_ancestors(path)) else None)
        return kept._replace(source=kept.source._replace(data=data))

    return tuple(map(remove_from_layer, layers))


def _find_custom_key(path: KeyPath, version: str | None) -> KeyPath | None:
    """Return the shortest prefix of `path` that is not a key of the chart, or None."""
    recorded = chart_versions.find_recorded_version(version or "")
    for start in reversed([*tree.iter_ancestors(path)]):
        if recorded and chart_versions.list_versions_with_key(start):
            is_known = chart_versions.has_key(start, recorded)
        else:
            properties = (nodes.find_node(start[:-1]) or {}).get("properties")
            is_known = properties is None or start[-1] in properties
        if not is_known:
            return start
    return None


def select_edited_values(layer: Layer, version: str | None) -> Layer:
    """Return a vendored chart's values that differ from the defaults of `version`, or all values if it is unknown."""
    recorded = chart_versions.find_recorded_version((version or "").partition("-")[0])
    if recorded is None:
        return layer
    edited: dict[str, object] = {}
    for path, value in tree.collect_leaves(layer.source.data).items():
        default = chart_versions.get_default(path, recorded)
        if path and not (chart_versions.has_key(path, recorded) and tree.is_identical(value, default)):
            edited = tree.replace_value(edited, path, value)
    return layer._replace(source=layer.source._replace(data=edited))


def _move_paths(layer: Layer, move: _MovePath) -> Layer:
    """Apply `move` to the key paths of a layer's spans, assignments and unknown values, but not to its data."""

    def move_spans(spans: Mapping[KeyPath, Span]) -> dict[KeyPath, Span]:
        return {moved: span for path, span in spans.items() if (moved := move(path))}

    source = layer.source
    spans, value_spans = move_spans(source.spans), move_spans(source.value_spans)
    lines = {span.line for span in (*spans.values(), *value_spans.values())}
    dropped_lines = {span.line for path, span in source.spans.items() if move(path) is None} - lines
    return layer._replace(
        source=source._replace(
            spans=spans,
            value_spans=value_spans,
            edits=tuple((moved, value) for path, value in source.edits if (moved := move(path))),
            warnings=tuple(warning for warning in source.warnings if any(span.line in lines for span in warning.spans)),
            lines=["" if number in dropped_lines else line for number, line in enumerate(source.lines, 1)],
        ),
        unknown=tuple(item._replace(path=moved) for item in layer.unknown if (moved := move(item.path)) is not None),
        stand_in=None,
    )
