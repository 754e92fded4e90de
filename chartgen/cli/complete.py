"""Candidates for shell completion."""

from chartgen import project, rules, schema
from chartgen.explain.lookup import accepted_words, setting_named
from chartgen.findings import Rejected, dotted
from chartgen.project.entries import charts_in


def assignments(prefix: str) -> list[str]:
    """Complete a --set argument: `key=` for matching keys, or `key=value` once a key with few valid values is typed."""
    path, equals, value = prefix.rpartition("=")
    if equals:
        setting = setting_named(path)
        words = accepted_words(setting) if setting else ()
        return [f"{path}={word}" for word in words if word.startswith(value)]
    return [
        f"{name}="
        for leaf, default in schema.leaves().items()
        if not (isinstance(default, dict) and default) and (name := dotted(leaf)).startswith(prefix)
    ]


def charts(prefix: str) -> list[str]:
    """Complete the name of a chart in chartgen.yaml."""
    try:
        return [build.name for build in charts_in(project.read()).builds if build.name.startswith(prefix)]
    except Rejected:
        return []


def topics(prefix: str) -> list[str]:
    """Complete a key or finding code for `explain`."""
    paths = [dotted(path) for path in schema.leaves()]
    return [name for name in (*paths, *rules.kinds()) if name.startswith(prefix)]
