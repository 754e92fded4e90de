"""Compare the default values of an official chart with chartgen's schema."""

import json
from collections.abc import Iterator, Mapping
from typing import Any, Literal, NamedTuple

from chartgen import Rejected, compile, schema
from chartgen.findings import KeyPath, format_path
from chartgen.schema import nodes, removed
from chartgen.schema.chart_versions import is_chartgen_only
from chartgen.values import tree
from tools.official.charts import IMAGE_KEYS

_IMAGE_PATHS = [("global", key) for key in IMAGE_KEYS]
_JSON_TYPES = {bool: "boolean", int: "integer", float: "number", str: "string", list: "array", dict: "object"}


class DefaultDifference(NamedTuple):
    """A key that only one chart has, or whose default differs.

    The kind "rejected" means that chartgen rejects the official default.
    """

    kind: Literal["added", "removed", "changed", "rejected"]
    path: KeyPath
    official: Any = None
    chartgen: Any = None

    def __str__(self) -> str:
        name = f"`{format_path(self.path)}`"
        official, chartgen = (f"`{json.dumps(value, ensure_ascii=False)}`" for value in (self.official, self.chartgen))
        return {
            "added": f"{name} exists only in the official chart (default {official})",
            "removed": f"{name} exists only in chartgen (default {chartgen})",
            "changed": f"{name}: official {official}, chartgen {chartgen}",
            "rejected": f"{name}: official {official} (rejected by chartgen), chartgen {chartgen}",
        }[self.kind]

    def format_schema_snippet(self, consul_version: str) -> str:
        """Return the lines that add this value to the schema source."""
        json_type = _JSON_TYPES.get(type(self.official), "[string, 'null']")
        parent_path = ".".join(str(key) for key in self.path[1:-1])
        return (
            f"# schema/{self.path[0]}.yaml{f', in {parent_path}' if parent_path else ''}\n"
            f"{self.path[-1]}:\n"
            f'  since: "{consul_version}"\n'
            f"  type: {json_type}\n"
            f"  default: {json.dumps(self.official, ensure_ascii=False)}\n"
            '  description: ""'
        )


def compare_defaults(official: Mapping[str, Any], consul_version: str) -> list[DefaultDifference]:
    """Return the values that differ between an official chart's defaults and the schema, except for the images."""
    return [
        difference._replace(kind="rejected") if _is_default_rejected(difference, consul_version) else difference
        for difference in _compare_sections(official, schema.load_defaults(), ())
        if difference.path not in _IMAGE_PATHS
    ]


def _compare_sections(
    official: Mapping[str, Any], chartgen: Mapping[str, Any], path: KeyPath
) -> Iterator[DefaultDifference]:
    """Recursively yield the keys that only one chart has, and the keys whose defaults differ."""
    for key in {**official, **chartgen}:
        key_path = (*path, key)
        official_value, chartgen_value = official.get(key), chartgen.get(key)
        if is_chartgen_only(key_path):
            continue
        if key not in chartgen:
            # a key inside a value such as `resources` has no default of its own, and removed values are already known
            if nodes.find_node(key_path) is None and removed.find_removal(key_path) is None:
                for leaf, value in tree.collect_leaves(official_value, key_path).items():
                    yield DefaultDifference("added", leaf, value)
        elif key not in official:
            yield DefaultDifference("removed", key_path, chartgen=chartgen_value)
        elif isinstance(official_value, Mapping) and isinstance(chartgen_value, Mapping):
            yield from _compare_sections(official_value, chartgen_value, key_path)
        elif not tree.is_identical(official_value, chartgen_value):
            yield DefaultDifference("changed", key_path, official_value, chartgen_value)


def _is_default_rejected(difference: DefaultDifference, consul_version: str) -> bool:
    """Return whether chartgen rejects the official chart's changed default."""
    if difference.kind != "changed":
        return False
    try:
        compile(tree.replace_value({}, difference.path, difference.official), strict=False, consul=consul_version)
    except Rejected as rejected:
        return any(finding.path == difference.path for finding in rejected.diagnostics)
    return False
