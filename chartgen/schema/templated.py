"""The values that may contain Go templates. `template_results` evaluates the templates."""

import json
from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple

from chartgen import schema
from chartgen.findings import KeyPath, format_path
from chartgen.schema import consul_versions
from chartgen.schema.facts import Facts
from chartgen.values.access_tracking import InvalidValueError, Section

# sections that are not tied to their top-level component, and the fact that decides whether Helm uses them
_FACT_BY_SECTION = {
    "global.acls": "acl_init",
    "global.tls": "tls_init",
    "global.secretsBackend": "vault",
    "webhookCertManager": "connect_inject",
}
# the official chart strips these characters from both ends of a configuration file
_STRIPPED_CHARACTERS = '" \n'


@consul_versions.cache_per_version
def load_templated_paths() -> frozenset[str]:
    """Return the dotted paths of the values in which Helm renders templates. `[]` stands for any list item."""
    return frozenset(json.loads(schema.read_schema_file("templated.json")))


def format_path_pattern(path: KeyPath) -> str:
    """Format a path as in `load_templated_paths`, with `[]` for each list index."""
    return "".join("[]" if isinstance(part, int) else f".{part}" for part in path).removeprefix(".")


@consul_versions.cache_per_version
def _build_path_tree() -> dict[str, Any]:
    """Return `load_templated_paths` as a nested map whose leaves are empty maps."""
    root: dict[str, Any] = {}
    for name in sorted(load_templated_paths()):
        subtree = root
        for part in name.split("."):
            subtree = subtree.setdefault(part, {})
    return root


def iter_templated_strings(values: Mapping[str, Any]) -> Iterator[tuple[KeyPath, str]]:
    """Yield the path and string of each templated value that contains `{{`, skipping invalid values."""
    return _walk_templated_strings(values, _build_path_tree(), ())


def _walk_templated_strings(node: Any, path_tree: Mapping[str, Any], path: KeyPath) -> Iterator[tuple[KeyPath, str]]:
    """Yield the templated strings below a node. `path_tree` is the matching part of `_build_path_tree()`."""
    for name, subtree in path_tree.items():
        key = name.removesuffix("[]")
        try:
            value = node.get(key)
        except InvalidValueError:
            continue
        if key != name:
            for index, item in enumerate(value if isinstance(value, list) else ()):
                if isinstance(item, dict):
                    yield from _walk_templated_strings(item, subtree, (*path, key, index))
        elif not subtree:
            if isinstance(value, str) and "{{" in value:
                yield (*path, key), value
        elif isinstance(value, (dict, Section)):
            yield from _walk_templated_strings(value, subtree, (*path, key))


class RenderedConfig(NamedTuple):
    """A rendered configuration file, with a function that maps its offsets to offsets in the original string."""

    text: str
    find_source_offset: Callable[[int], int]


def render_config(values: Mapping[str, Any], text: str) -> RenderedConfig | None:
    """Return the configuration file that the chart renders from a string.

    Return None if only Helm can render it, or if Helm would fail, which a rule reports.
    """
    find_source_offset: Callable[[int], int]
    rendered, find_source_offset = text, lambda offset: offset
    if "{{" in text:
        # imported lazily: few values contain templates, and the evaluator is a fifth of what a check would load
        from chartgen.schema import template_results

        expansion = template_results.try_expand_template(text, template_results.create_build_time_context(values))
        if expansion is None:
            return None
        rendered, find_source_offset = expansion.text, expansion.find_source_offset
    start = len(rendered) - len(rendered.lstrip(_STRIPPED_CHARACTERS))
    return RenderedConfig(strip_config(rendered), lambda offset: find_source_offset(offset + start))


def strip_config(text: str) -> str:
    """Strip surrounding quotes, spaces and newlines from a configuration file, as the official chart does."""
    return text.strip(_STRIPPED_CHARACTERS)


def is_value_used(path: KeyPath, facts: Facts) -> bool:
    """Return whether the official chart uses the value at `path`, given the enabled components."""
    for section, fact_name in _FACT_BY_SECTION.items():
        if format_path(path).startswith(f"{section}."):
            return bool(getattr(facts, fact_name))
    return facts.is_enabled(str(path[0]))
