"""The values that may contain Go templates. `template_results` evaluates the templates."""

import json
from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple

from chartgen import schema
from chartgen.findings import Path, dotted
from chartgen.schema import consul_versions
from chartgen.schema.facts import Facts
from chartgen.values.access_tracking import Section, SetAside

# sections that are not tied to their top-level component, and the fact that decides whether Helm uses them
_USED_IF = {
    "global.acls": "acl_init",
    "global.tls": "tls_init",
    "global.secretsBackend": "vault",
    "webhookCertManager": "connect_inject",
}
# the official chart strips these characters from both ends of a configuration file
_STRIPPED = '" \n'


@consul_versions.cached
def paths() -> frozenset[str]:
    """Return the dotted paths of the values in which Helm renders templates. `[]` stands for any list item."""
    return frozenset(json.loads(schema.of_release("templated.json")))


def setting(path: Path) -> str:
    """Format a path as in `paths`, with `[]` for each list index."""
    return "".join("[]" if isinstance(part, int) else f".{part}" for part in path).removeprefix(".")


@consul_versions.cached
def _build_path_tree() -> dict[str, Any]:
    """Return `paths` as a nested map whose leaves are empty maps."""
    root: dict[str, Any] = {}
    for name in sorted(paths()):
        subtree = root
        for part in name.split("."):
            subtree = subtree.setdefault(part, {})
    return root


def texts(values: Mapping[str, Any]) -> Iterator[tuple[Path, str]]:
    """Yield the path and string of each templated value that contains `{{`, skipping invalid values."""
    return _texts(values, _build_path_tree(), ())


def _texts(node: Any, path_tree: Mapping[str, Any], path: Path) -> Iterator[tuple[Path, str]]:
    """Yield the templated strings below a node. `path_tree` is the matching part of `_build_path_tree()`."""
    for name, subtree in path_tree.items():
        key = name.removesuffix("[]")
        try:
            value = node.get(key)
        except SetAside:
            continue
        if key != name:
            for index, item in enumerate(value if isinstance(value, list) else ()):
                if isinstance(item, dict):
                    yield from _texts(item, subtree, (*path, key, index))
        elif not subtree:
            if isinstance(value, str) and "{{" in value:
                yield (*path, key), value
        elif isinstance(value, (dict, Section)):
            yield from _texts(value, subtree, (*path, key))


class Config(NamedTuple):
    """A configuration file as the chart writes it. `origin` maps its offsets to offsets in the original string."""

    text: str
    origin: Callable[[int], int]


def config(values: Mapping[str, Any], text: str) -> Config | None:
    """Return the configuration file that the chart renders from a string.

    Return None if only Helm can render it, or if Helm would fail, which a rule reports.
    """
    origin: Callable[[int], int]
    rendered, origin = text, lambda offset: offset
    if "{{" in text:
        # imported lazily: few values contain templates, and the evaluator is a fifth of what a check would load
        from chartgen.schema import template_results

        expansion = template_results.expanded(text, template_results.compile_data(values))
        if expansion is None:
            return None
        rendered, origin = expansion.text, expansion.origin
    start = len(rendered) - len(rendered.lstrip(_STRIPPED))
    return Config(stripped(rendered), lambda offset: origin(offset + start))


def stripped(text: str) -> str:
    """Strip surrounding quotes, spaces and newlines from a configuration file, as the official chart does."""
    return text.strip(_STRIPPED)


def is_used(path: Path, facts: Facts) -> bool:
    """Return whether the official chart uses the value at `path`, given the enabled components."""
    for section, fact_name in _USED_IF.items():
        if dotted(path).startswith(f"{section}."):
            return bool(getattr(facts, fact_name))
    return facts.on(str(path[0]))
