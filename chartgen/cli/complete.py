"""Candidates for shell completion."""

from chartgen import project, rules, schema
from chartgen.explain.lookup import find_key_by_name, list_accepted_values
from chartgen.findings import Rejected, format_path
from chartgen.project.entries import expand_charts


def complete_assignments(prefix: str) -> list[str]:
    """Complete a --set argument: the key before `=`, or an enum or boolean value after it."""
    path, equals, value = prefix.rpartition("=")
    if equals:
        key_schema = find_key_by_name(path)
        words = list_accepted_values(key_schema) if key_schema else ()
        return [f"{path}={word}" for word in words if word.startswith(value)]
    return [
        f"{name}="
        for leaf, default in schema.index_defaults().items()
        if not (isinstance(default, dict) and default) and (name := format_path(leaf)).startswith(prefix)
    ]


def complete_chart_names(prefix: str) -> list[str]:
    """Complete the name of a chart in chartgen.yaml."""
    try:
        return [
            build.name for build in expand_charts(project.load_build_file()).builds if build.name.startswith(prefix)
        ]
    except Rejected:
        return []


def complete_topics(prefix: str) -> list[str]:
    """Complete a key or finding code for `explain`."""
    paths = [format_path(path) for path in schema.index_defaults()]
    return [name for name in (*paths, *rules.index_finding_kinds()) if name.startswith(prefix)]
