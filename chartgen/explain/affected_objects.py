"""Find the objects that a value affects by rendering the chart with alternative values."""

from collections.abc import Iterator, Mapping
from operator import itemgetter
from typing import Any

from chartgen import schema
from chartgen.diff import probe_render
from chartgen.explain.lookup import find_key_by_path
from chartgen.findings import KeyPath
from chartgen.schema import nodes
from chartgen.target import Target
from chartgen.values import tree

PLACEHOLDER_TARGET = Target("RELEASE", "NAMESPACE")


def find_affected_objects(path: KeyPath, effective: dict[str, Any]) -> list[tuple[str, str]]:
    """Return (kind/name, file) for each object that the value at `path` affects.

    This includes objects that a different value would add or remove. For a section, return the objects that read any of
    its values. `effective` must be valid. The Helm release is named RELEASE.
    """
    before = probe_render.render_trial(effective, PLACEHOLDER_TARGET)
    if before is None:
        return []
    renders = [
        probe_render.render_trial(tree.replace_value(effective, path, value), PLACEHOLDER_TARGET)
        for value in iter_alternative_values(effective, path)
    ]
    charts = [chart for chart in renders if chart is not None]
    affected = {key: versions[-1] for chart in charts for key, versions in before.find_changed_documents(chart).items()}
    if not charts:
        # a section has too many values to try each one
        affected = {
            key: candidate
            for key, candidate in before.documents.items()
            if any(read[: len(path)] == path for read in candidate.reads)
        }
    rows = [(f"{kind}/{name}", f"templates/{document.template}") for (_, kind, _, name), document in affected.items()]
    return sorted(rows, key=itemgetter(1, 0))


def iter_alternative_values(effective: Mapping[str, Any], path: KeyPath) -> Iterator[Any]:
    """Yield a few sample values to try in place of a key's current value. Yield nothing for a section with defaults."""
    value, key_schema = tree.get_value(effective, path), find_key_by_path(path)
    node = key_schema.schema if key_schema is not None else {}
    if "properties" in node and "default" not in node:
        if not tree.has_path(schema.load_defaults(), path):
            # a section such as `pods.server`: its first key shows what it is for
            first = next(iter(node["properties"]))
            yield from ({first: alternative} for alternative in iter_alternative_values(effective, (*path, first)))
        return
    yield from [allowed for allowed in node.get("enum", ()) if allowed != value and allowed is not None][:3]
    yield from [allowed for allowed in node.get("examples", ()) if allowed != value][:1]
    yield from nodes.expand_snippets(node)[:1]
    kinds = node.get("type", ())
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, (int, float)):
        yield value + 1
    elif isinstance(value, str) and "enum" not in node:
        yield f"{value}x"
    elif isinstance(value, list) and value:
        yield []
    elif isinstance(value, list) and "string" in nodes.resolve_refs(node.get("items", {})).get("type", ()):
        yield ["x"]
    elif value is None:
        samples = {"string": "x", "integer": 1, "boolean": True, "object": {"x": "x"}, "array": ["x"]}
        yield from (sample for kind, sample in samples.items() if kind in kinds)
