"""The schema of the values, as data: defaults, sections, types, descriptions."""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from chartgen import bundle
from chartgen.findings import Path, dotted
from chartgen.schema import releases
from chartgen.values import reads, tree
from chartgen.values.reads import Section

# the first word of `errorMessage` and `patternErrorMessage` in the schema
EXPECTED = "Expected "
# the key of a part that is only for editors; it contains what replaces this part for everybody else
FOR_EDITORS = "x-for-editors"


def of_release(name: str) -> bytes:
    """A generated file of the release of Consul that applies; files of older releases are in a folder with its name."""
    release = releases.current()
    folder = "" if release == releases.newest() else f"{release.name}/"
    return bundle.read(f"schema/{folder}{name}")


@releases.cached
def _table(name: str) -> dict[str, Any]:
    """The data of a generated file of the release that applies. Do not change it: all callers share it."""
    loaded: dict[str, Any] = json.loads(of_release(f"{name}.json"))
    return loaded


def defaults() -> dict[str, Any]:
    """The default of every value, nested."""
    return _table("defaults")


def sections() -> dict[str, Any]:
    """All sections, nested. Everything else is a setting."""
    return _table("sections")


def shape() -> dict[str, Any]:
    """The schema without descriptions."""
    return _table("shapes")


def texts() -> dict[str, str]:
    """The format of the text, `yaml` or `json`, in each setting where text may replace a map or list."""
    return _table("texts")


@releases.cached
def document() -> dict[str, Any]:
    """The JSON Schema of the values (draft-07) with descriptions, but without the parts that are only for editors."""
    loaded: dict[str, Any] = json.loads(of_release("values.schema.json"), object_hook=_plain)
    return loaded


def _plain(node: dict[str, Any]) -> dict[str, Any]:
    for keyword in ("allOf", "anyOf"):
        parts = node.get(keyword)
        if isinstance(parts, list) and FOR_EDITORS in parts[-1]:
            node.update(parts.pop()[FOR_EDITORS])
            if not parts:
                del node[keyword]
    return node


@releases.cached
def not_built() -> tuple[str, ...]:
    """The dotted paths of the settings that chartgen accepts at their default only."""
    return tuple(json.loads(of_release("not_built.json")))


def find_not_built(path: Path) -> str | None:
    """Return the section of `not_built()` that contains `path`, if any."""
    return next((name for name in not_built() if path[: name.count(".") + 1] == tuple(name.split("."))), None)


@releases.cached
def texts_of(kind: str) -> tuple[str, ...]:
    """The dotted paths of the settings whose text has this format, `yaml` or `json`."""
    return tuple(path for path, holds in texts().items() if holds == kind)


@releases.cached
def below(section: str) -> tuple[str, ...]:
    """The dotted paths of the settings in a section and its subsections."""
    path = tuple(section.split("."))
    return tuple(map(dotted, tree.leaves(tree.at(defaults(), path), path)))


@releases.cached
def referring(definition: str) -> tuple[str, ...]:
    """The dotted paths of the settings that use a shared definition of `schema/_defs.yaml`."""
    reference = {"$ref": f"#/$defs/{definition}"}

    def walk(node: Mapping[str, Any], path: Path) -> Iterator[str]:
        if reference in (node, *node.get("allOf", ())):
            yield dotted(path)
        for key, below in node.get("properties", {}).items():
            yield from walk(below, (*path, key))

    return tuple(walk(shape(), ()))


def complete(effective: Mapping[str, Any]) -> dict[str, Any]:
    """Effective values in which a default that a null removed is None, so that templates can read it."""
    return _filled(effective, defaults(), removed=True)


def settled(effective: Mapping[str, Any]) -> dict[str, Any]:
    """Effective values in the order of the defaults, with None for all settings without a value.

    Whether such a setting is missing or null makes no difference to templates.
    """
    return _filled(effective, defaults(), removed=False)


def _filled(given: Mapping[str, Any], standard: Mapping[str, Any], *, removed: bool) -> dict[str, Any]:
    """The values in the order of `standard`, with None where it has None, and with `removed` for all missing keys."""
    whole: dict[str, Any] = {}
    for key, default in standard.items():
        if key in given:
            value = given[key]
        elif default is None or removed:
            # a section without defaults is there even if it was removed
            value = {} if unset(default) else None
        else:
            continue
        is_section = isinstance(default, dict) and isinstance(value, dict)
        # a section that is the default is complete; settled values are copied, as programs may change them
        is_complete = removed and value is default
        whole[key] = _filled(value, default, removed=removed) if is_section and not is_complete else value
    return {**whole, **{key: value for key, value in given.items() if key not in whole}}


def without(effective: Mapping[str, Any], wrong: Iterable[Path]) -> dict[str, Any]:
    """The effective values, with the defaults in place of the wrong ones. What has no default is left out."""
    whole: dict[str, Any] = dict(effective)
    # later items of a list first, as removing one moves those after it
    for path in sorted(wrong, key=str, reverse=True):
        if tree.has(defaults(), path):
            whole = tree.replaced(whole, path, tree.at(defaults(), path))
        elif tree.at(whole, path[:-1]) is not None:
            whole = tree.removed(whole, path)
    return whole


def unset(default: Any) -> bool:
    """True for a section in which no value has a default."""
    return isinstance(default, dict) and bool(default) and all(value is None for value in default.values())


def view(complete: Mapping[str, Any], aside: Collection[Path] = (), shared: reads.Reads | None = None) -> Section:
    """Complete values as rules and templates get them.

    Reading a value in `aside`, or a section with one, raises SetAside.
    """
    return reads.view(complete, sections(), aside, shared)


@releases.cached
def leaves() -> dict[Path, Any]:
    """The default of every setting and section, by path."""
    return {path: default for path, default in tree.walk(defaults(), into_lists=False) if path}


def removed_defaults(user: Mapping[str, Any]) -> list[Path]:
    """The settings whose default the user removes with null."""
    return [path for path, value in tree.walk(user) if value is None and tree.at(defaults(), path) is not None]
