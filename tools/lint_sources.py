"""Lint the sources of generated files before anything is generated from them."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

import yaml12

from chartgen import rules
from chartgen.schema import bundled_paths
from tools import agent_options, schema_build
from tools.rule_pages import CASES

_MIN_DESCRIPTION_LENGTH = 40
# a value with one of these keywords has a type
_TYPE_KEYWORDS = ("$ref", "allOf", "anyOf", "enum", "type")
# words that add nothing to the words in a value's name
_FILLER_WORDS = {"a", "all", "by", "default", "enables", "for", "is", "of", "on", "sets", "setting", "settings", "the"}


def find_source_errors() -> list[str]:
    """Return a message for each error in the schema sources, the components and the rules."""
    sources = schema_build.load_schema_sources(bundled_paths.SCHEMA)
    # a schema with unknown definitions cannot be built
    schema_errors = [*lint_references(sources)] or [
        error
        for consul_version in sources["_consul_versions"]
        for error in lint_values(schema_build.build_values_schema(sources, consul_version), sources)
    ]
    return [*dict.fromkeys(schema_errors), *lint_components(), *lint_rules()]


def lint_references(sources: Mapping[str, Any]) -> Iterator[str]:
    """Report references to shared schema definitions that do not exist."""
    known = {*sources["_defs"], *agent_options.build_agent_definitions(sources["_agent"])}

    def iter_references(node: Any) -> Iterator[str]:
        if isinstance(node, dict) and isinstance(node.get("$ref"), str):
            yield node["$ref"].rpartition("/")[2]
        for child in node.values() if isinstance(node, dict) else node if isinstance(node, list) else ():
            yield from iter_references(child)

    for file, node in sources.items():
        for name in iter_references(node):
            if name not in known:
                yield f"schema/{file}.yaml: definition {name} not found in schema/_defs.yaml"


def lint_values(root: dict[str, Any], sources: Mapping[str, Any]) -> Iterator[str]:
    """Report values that lack a type or a useful description, and sections that lack a description."""
    name_by_description: dict[str, str] = {}
    for leaf in schema_build.iter_schema_leaves(root):
        name = ".".join(leaf.path)
        location = f"schema/{leaf.path[0] if leaf.path[0] in sources else '_top'}.yaml: {name}"
        description = leaf.node.get("description", "")
        if not any(keyword in leaf.node for keyword in _TYPE_KEYWORDS):
            yield f"{location} has no type; add `type` or `$ref`"
        if len(description) < _MIN_DESCRIPTION_LENGTH or not description.endswith("."):
            yield f"{location} needs a description of at least {_MIN_DESCRIPTION_LENGTH} characters, ending in a period"
        elif description in name_by_description:
            yield f"{location} has the same description as {name_by_description[description]}; explain how they differ"
        elif not _split_words(description) - _split_words(name) - _FILLER_WORDS:
            yield f"{location} has a description that only repeats its name; explain what it does"
        name_by_description.setdefault(description, name)
    for path, node in _iter_sections(root, ()):
        if not node.get("description"):
            file = path[0] if path[0] in sources else "_top"
            yield f"schema/{file}.yaml: the section {'.'.join(path)} needs a description"


def _split_words(text: str) -> set[str]:
    """Return the lowercase words in a sentence or a camelCase name."""
    return {word.lower() for word in re.findall(r"[A-Z]?[a-z0-9]+|[A-Z]+(?![a-z])", text)}


def _iter_sections(
    node: Mapping[str, Any], path: tuple[str, ...]
) -> Iterator[tuple[tuple[str, ...], Mapping[str, Any]]]:
    """Recursively yield the path and schema of each section under a node."""
    for key, child in node.get("properties", {}).items():
        if "properties" in child:
            yield (*path, key), child
            yield from _iter_sections(child, (*path, key))


def lint_components() -> Iterator[str]:
    """Report components whose component.yaml lacks a leading comment or a `when` condition."""
    for directory in sorted(
        entry for entry in bundled_paths.TEMPLATES.iterdir() if entry.is_dir() and entry.name[0] != "_"
    ):
        file = directory / "component.yaml"
        text = file.read_text(encoding="utf-8") if file.is_file() else ""
        location = f"templates/{directory.name}/component.yaml"
        if not text.startswith("# "):
            yield f"{location} must begin with a comment that describes the component"
        declared: Any = yaml12.parse_yaml(text)
        if not declared or "when" not in declared:
            yield f"{location} needs `when`: the condition that enables the component"


def lint_rules() -> Iterator[str]:
    """Report rules without a docstring or a test case."""
    for code, (_, rule) in rules.index_rules().items():
        if not rule.__doc__:
            file = f"{rule.__module__.replace('.', '/')}.py"
            yield f"{file}: {rule.__name__} needs a docstring that explains the rule to users"
        if not (CASES / code / "values.yaml").is_file():
            yield f"tests/cases/rejected/{code}/values.yaml is missing; add values that violate the rule {code}"
