"""Recognize a parent chart's values file without its Chart.yaml, and split it with `subchart_values`."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from chartgen import schema
from chartgen.discovery import classify, other_files, subchart_values
from chartgen.discovery.deployment import Layer
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source


def split_by_subchart(loaded: LoadedValues) -> list[LoadedValues]:
    """Split a parent chart's values into one set per Consul subchart, preserving source locations.

    Other values are returned unchanged. Helm passes the parent's `global` to subcharts, so it is included and takes
    precedence.
    """
    subchart_keys = find_subchart_keys(loaded.sources)
    if not subchart_keys and (outer_key := _find_common_intermediate_chart_key(loaded.sources)):
        return [_extract_subchart(loaded, (outer_key, "consul"))]
    return [_extract_subchart(loaded, (key,)) for key in subchart_keys] or [loaded]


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


def has_consul_globals(data: Mapping[str, Any]) -> bool:
    """Return whether a parent chart's `global` has values that the Consul chart reads."""
    return bool(other_files.filter_known_globals(data.get("global")))


def _extract_subchart(loaded: LoadedValues, prefix: Sequence[str]) -> LoadedValues:
    """Return the values that the subchart at `prefix` receives, without the condition `enabled`."""
    layers = [Layer(source) for source in loaded.sources]
    for key in prefix:
        layers = subchart_values.extract_subchart_layers(layers, key, None, has_siblings=False)
    own_layers = subchart_values.remove_custom_keys(layers, [("enabled",)], None)
    return loaded._replace(sources=tuple(layer.source for layer in own_layers))
