"""Check `chartgen.yaml` in an editor and describe its keys."""

from pathlib import Path
from typing import Any

from chartgen import bundle, project, schema
from chartgen.explain.lookup import KeySchema, find_key_by_name
from chartgen.findings import Finding, KeyPath, Rejected, format_path
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles

# the key that holds chart values, which have their own schema
_VALUES_KEY = "set"


def check_build_file(text: str, name: str, directory: Path) -> tuple[Finding, ...]:
    """Return the findings for a build file and its charts."""
    try:
        build_file = project.parse_build_file(text.encode("utf-8", "surrogatepass"), name)
    except Rejected as rejected:
        return rejected.diagnostics
    charts = expand_charts(build_file, DiskFiles(str(directory)))
    chart_findings = [finding for build in charts.builds for finding in build.findings]
    # several charts may have the same finding
    return tuple(dict.fromkeys((*charts.findings, *chart_findings)))


def find_build_file_key(path: KeyPath) -> KeySchema | None:
    """Return the schema of the chartgen.yaml key at a path, or None if there is no such key.

    An empty path means the whole file. Keys under `set` are chart values and may be dotted paths.
    """
    node: Any = bundle.load_table("chartgen.schema")
    for depth, key in enumerate(path):
        if isinstance(key, int):
            node = node.get("items")
        elif key in node.get("properties", {}):
            node = node["properties"][key]
        else:
            node = node.get("additionalProperties")
        if not isinstance(node, dict):
            return None
        node = _merge_branch_properties(node)
        if key == _VALUES_KEY and depth and path[0] in ("charts", "defaults"):
            if value_path := path[depth + 1 :]:
                return find_key_by_name(
                    ".".join("[]" if isinstance(segment, int) else segment for segment in value_path)
                )
            return KeySchema(format_path(path), path, {**schema.load_full_schema(), **node}, None)
    return KeySchema(format_path(path), path, node, node.get("default"))


def _merge_branch_properties(node: dict[str, Any]) -> dict[str, Any]:
    """Return a schema with the properties of all its `anyOf` branches."""
    keys: dict[str, Any] = {}
    for branch in node.get("anyOf", ()):
        keys |= branch.get("properties", {})
    return {**node, "properties": keys} if keys else node
