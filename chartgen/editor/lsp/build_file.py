"""Checks `chartgen.yaml` in an editor, and describes its keys."""

from pathlib import Path as File
from typing import Any

from chartgen import bundle, project, schema
from chartgen.editor.explain.setting import Setting, setting_named
from chartgen.findings import Finding, Path, Rejected, dotted
from chartgen.project.entries import charts_in
from chartgen.project.trees import Disk

# the key with values, which have their own keys
_VALUES = "set"


def findings(text: str, name: str, folder: File) -> tuple[Finding, ...]:
    """The findings about a build file and its charts."""
    try:
        said = project.of(text.encode("utf-8", "surrogatepass"), name)
    except Rejected as rejected:
        return rejected.diagnostics
    charts = charts_in(said, Disk(str(folder)))
    of_charts = [finding for build in charts.builds for finding in build.findings]
    # several charts may have the same finding
    return tuple(dict.fromkeys((*charts.findings, *of_charts)))


def at(path: Path) -> Setting | None:
    """The key at a path, or the whole file for an empty path; None if there is no such key.

    Below `set`, there are settings of the values. Their keys may be paths with dots.
    """
    node: Any = bundle.table("chartgen.schema")
    for place, key in enumerate(path):
        if isinstance(key, int):
            node = node.get("items")
        elif key in node.get("properties", {}):
            node = node["properties"][key]
        else:
            node = node.get("additionalProperties")
        if not isinstance(node, dict):
            return None
        node = _with_branches(node)
        if key == _VALUES and place and path[0] in ("charts", "defaults"):
            if below := path[place + 1 :]:
                return setting_named(".".join("[]" if isinstance(each, int) else each for each in below))
            return Setting(dotted(path), path, {**schema.document(), **node}, None)
    return Setting(dotted(path), path, node, node.get("default"))


def _with_branches(node: dict[str, Any]) -> dict[str, Any]:
    """A schema with the keys of all its alternatives."""
    keys: dict[str, Any] = {}
    for branch in node.get("anyOf", ()):
        keys |= branch.get("properties", {})
    return {**node, "properties": keys} if keys else node
