"""The words that a shell can add to what is typed."""

from chartgen import project, rules, schema
from chartgen.editor.explain.setting import accepted_words, setting_named
from chartgen.findings import Rejected, dotted
from chartgen.project.entries import charts_in


def assignments(typed: str) -> list[str]:
    """`key=` for each setting that starts like this. After the `=`, `key=value` for a setting that has only a few values."""
    path, equals, value = typed.rpartition("=")
    if equals:
        setting = setting_named(path)
        words = accepted_words(setting) if setting else ()
        return [f"{path}={word}" for word in words if word.startswith(value)]
    return [
        f"{name}="
        for leaf, default in schema.leaves().items()
        if not (isinstance(default, dict) and default) and (name := dotted(leaf)).startswith(typed)
    ]


def charts(typed: str) -> list[str]:
    """The charts of chartgen.yaml whose names start like this."""
    try:
        return [build.name for build in charts_in(project.read()).builds if build.name.startswith(typed)]
    except Rejected:
        return []


def topics(typed: str) -> list[str]:
    """The settings and codes that `explain` describes and that start like this."""
    paths = [dotted(path) for path in schema.leaves()]
    return [name for name in (*paths, *rules.kinds()) if name.startswith(typed)]
