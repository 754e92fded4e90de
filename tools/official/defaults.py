"""Compare the default values of an official chart with chartgen's schema."""

import json
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from chartgen import Rejected, compile, schema
from chartgen.findings import KeyPath, format_path
from chartgen.schema import nodes, removed
from chartgen.schema.chart_versions import is_chartgen_only
from chartgen.values import tree

IMAGES = (("global", "image"), ("global", "imageK8S"), ("global", "imageConsulDataplane"))


class DefaultDifference(NamedTuple):
    """A value that differs between the official chart and chartgen (`here`).

    `kind` is "new", "gone", "default" (the defaults differ) or "type" (chartgen rejects the official default).
    """

    kind: str
    path: KeyPath
    official: Any = None
    chartgen: Any = None

    def __str__(self) -> str:
        name = f"`{format_path(self.path)}`"
        official, here = (f"`{json.dumps(value, ensure_ascii=False)}`" for value in (self.official, self.chartgen))
        return {
            "new": f"{name} is new, with the default {official}",
            "gone": f"{name} is gone; its default here is {here}",
            "default": f"{name} has the default {official}, here {here}",
            "type": f"{name} has the default {official}, which is refused here; the default here is {here}",
        }[self.kind]

    def format_schema_snippet(self, release: str) -> str:
        """Return the snippet to add to the schema source for a new value, or "" for any other difference."""
        if self.kind != "new":
            return ""
        kinds = {bool: "boolean", int: "integer", float: "number", str: "string", list: "array", dict: "object"}
        kind = kinds.get(type(self.official), "[string, 'null']")
        parent_path = ".".join(str(key) for key in self.path[1:-1])
        return (
            f"# schema/{self.path[0]}.yaml{f', in {parent_path}' if parent_path else ''}\n"
            f"{self.path[-1]}:\n"
            f'  since: "{release}"\n'
            f"  type: {kind}\n"
            f"  default: {json.dumps(self.official, ensure_ascii=False)}\n"
            '  description: ""'
        )


def compare_defaults(official: Mapping[str, Any], release: str) -> list[DefaultDifference]:
    """Return the values that differ between an official chart's defaults and the schema, except for the images."""
    differences = [
        setting for setting in _compare_defaults(official, schema.load_defaults(), ()) if setting.path not in IMAGES
    ]
    return [
        setting._replace(kind="type") if setting.kind == "default" and _is_rejected(setting, release) else setting
        for setting in differences
    ]


def _compare_defaults(
    official: Mapping[str, Any], here: Mapping[str, Any], path: KeyPath
) -> Iterator[DefaultDifference]:
    for key in (*official, *(key for key in here if key not in official)):
        key_path = (*path, key)
        official_value, chartgen_value = official.get(key), here.get(key)
        if is_chartgen_only(key_path):
            continue
        if key not in here:
            # a key inside a value such as `resources` has no default of its own, and removed values are already known
            if nodes.find_node(key_path) is None and removed.find_removal(key_path) is None:
                yield from (
                    DefaultDifference("new", leaf, value)
                    for leaf, value in tree.collect_leaves(official_value, key_path).items()
                )
        elif key not in official:
            yield DefaultDifference("gone", key_path, chartgen=chartgen_value)
        elif isinstance(official_value, Mapping) and isinstance(chartgen_value, Mapping):
            yield from _compare_defaults(official_value, chartgen_value, key_path)
        elif not tree.is_identical(official_value, chartgen_value):
            yield DefaultDifference("default", key_path, official_value, chartgen_value)


def _is_rejected(setting: DefaultDifference, release: str) -> bool:
    """Return whether chartgen rejects the official default."""
    try:
        compile(tree.replace_value({}, setting.path, setting.official), strict=False, consul=release)
    except Rejected as rejected:
        return any(finding.path == setting.path for finding in rejected.diagnostics)
    return False
