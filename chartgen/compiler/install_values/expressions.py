"""Go expressions for data that contains install-time values, and the placeholders with which templates write them."""

import json
import re
from collections.abc import Callable, Mapping
from typing import Any

from chartgen.compiler.install_values.value import OPTIONAL_KEY, InstallValue, install_values_in
from chartgen.render import scalar
from chartgen.render.scalar import Markup
from chartgen.values import placeholders
from chartgen.values.placeholders import placeholder

NOT_NULL: Mapping[str, Any] = {"not": {"type": "null"}}
# the value of a key that is a map which is set at the installation
_ENTRIES = object()
_AS_YAML = 'include "consul.yaml" '
_STRING = re.compile(r'"(?:[^"\\]|\\.)*"')


def expression(data: Any) -> str:
    """The Go expression for data, which may contain install-time values: `(list "a" $.Values.b)` for a list."""
    data = merged(data)
    if isinstance(data, InstallValue):
        return data.go
    if data is None:
        return "nil"
    if isinstance(data, str):
        return placeholders.go_text(data)
    if isinstance(data, dict):
        return f"(dict {' '.join(f'{expression(key)} {expression(item)}' for key, item in data.items())})"
    if isinstance(data, (list, tuple)):
        return f"(list {' '.join(map(expression, data))})"
    return json.dumps(data)


def include(helper: str, *arguments: str) -> str:
    """A call of one of the chart's named templates."""
    given = arguments[0] if len(arguments) == 1 else f"(list {' '.join(arguments)})"
    return f'(include "consul.{helper}" {given})'


def at_build(data: Any) -> Any:
    """`data` with the values at the build."""
    data = merged(data)
    return data.at_build if isinstance(data, InstallValue) else _with_each(data, at_build)


def _with_each(data: Any, change: Callable[[Any], Any]) -> Any:
    """`data` with `change` applied to what a map or list contains."""
    if isinstance(data, dict):
        return {change(key): change(item) for key, item in data.items()}
    return [change(item) for item in data] if isinstance(data, (list, tuple)) else data


# ---------------------------------------------------------------- maps


def merge(*maps: Any) -> InstallValue:
    """The entries of all maps, of which one is set at the installation; later ones override earlier ones."""
    given = [each for each in maps if isinstance(each, InstallValue) or each]
    entries: dict[Any, Any] = {}
    for each in given:
        entries |= at_build(each) or {}
    texts = " ".join(
        f"({each.go} | default dict)" if isinstance(each, InstallValue) else expression(each) for each in given
    )
    first = next(install_values_in(given))
    return first.result(f'(include "consul.merged" (list {texts}) | fromJson)', entries, given)


def update(into: dict[Any, Any], more: Any) -> None:
    """`into.update(more)` for templates. A map that is set at the installation becomes a key, which `merged` replaces."""
    if isinstance(more, InstallValue):
        into[more] = _ENTRIES
        return
    if any(item is _ENTRIES for item in into.values()):
        # move the keys behind the install-time maps, which they override
        for key in more:
            into.pop(key, None)
    into.update(more)


def merged(data: Any) -> Any:
    """`data`; if `update` has put install-time maps into it, one install-time value for all its entries."""
    if not isinstance(data, dict) or all(item is not _ENTRIES for item in data.values()):
        return data
    maps: list[Any] = [{}]
    for key, item in data.items():
        if item is _ENTRIES:
            maps += [key, {}]
        else:
            maps[-1][key] = item
    return merge(*maps)


# ---------------------------------------------------------------- what templates write


def with_placeholders(data: Any) -> Any:
    """Data in which a placeholder stands for each install-time value; Helm writes it as JSON, which is also YAML."""
    data = merged(data)
    if isinstance(data, InstallValue):
        return placeholder(f"{_AS_YAML}{data.go}", plain=True, yields="line")
    return _with_each(data, with_placeholders)


def omit_null_entries(data: Any) -> Any:
    """Rewrite a rendered object so that Helm omits each key whose install-time value is null, as the compiler does."""
    if not isinstance(data, dict):
        return _with_each(data, omit_null_entries)
    late = {key: go for key, item in data.items() if (go := _get_expression(item))}
    if late and len(late) == len(data):
        # without any entry, a block map would be null instead of empty
        entries = " ".join(f"{expression(key)} {go}" for key, go in late.items())
        return placeholder(f"{_AS_YAML}(dict {entries})", plain=True, yields="line")
    rewritten = {}
    for key, item in data.items():
        if key in late:
            rewritten[placeholders.make_entries_key(f'include "consul.entry" (list {expression(key)} {late[key]})')] = (
                ""
            )
        else:
            rewritten[key] = omit_null_entries(item)
    return rewritten


def _get_expression(data: Any) -> str:
    """Return the Go expression behind a placeholder of `with_placeholders`; "" for any other data."""
    if not isinstance(data, str) or not placeholders.PLACEHOLDER.fullmatch(data):
        return ""
    whole = placeholders.expression(data)
    return whole.text.removeprefix(_AS_YAML) if whole.plain and whole.text.startswith(_AS_YAML) else ""


def finalize(value: Any) -> Any:
    """The text that a template writes for an `{{ expression }}`."""
    if isinstance(value, InstallValue) and value.yields in ("line", "lines"):
        return Markup(value)
    return scalar.finalize(with_placeholders(value))


def json_text(text: str) -> str:
    """JSON in which Helm writes each scalar with an install-time value."""

    def written(found: re.Match[str]) -> str:
        if not placeholders.yields_more_than("word", found[0]):
            return found[0]
        action = placeholders.scalar_as_template(found[0])
        return placeholder(action.removeprefix("{{ ").removesuffix(" }}"), yields="line")

    return _STRING.sub(written, text)


def in_json(data: Any) -> Any:
    """`data` for JSON in a text. There, a key without a value must be missing, which is decided at the build."""
    data = merged(data)
    if isinstance(data, InstallValue):
        return with_placeholders(data)
    for item in data.values() if isinstance(data, dict) else ():
        if isinstance(item, InstallValue):
            if item.at_build is None or " nil" in item.go:
                item.refuse(OPTIONAL_KEY)
            elif item.is_setting:
                item.limits.require(next(iter(item.settings)), NOT_NULL)
    return _with_each(data, in_json)
