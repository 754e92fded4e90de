"""The filters and functions of templates for install-time values. Each writes the Go expression with the same result.

For example, `{{ global.datacenter | upper }}` becomes `{{ upper $.Values.global.datacenter }}` in the chart.
"""

import hashlib
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from chartgen.compiler.install_values.expressions import (
    at_build,
    expression,
    in_json,
    include,
    json_text,
    merge,
)
from chartgen.compiler.install_values.value import PARTS, InstallValue, Limits, install_values_in
from chartgen.render import scalar
from chartgen.render.filters import FILTERS
from chartgen.render.filters import joined as usual_joined
from chartgen.values import helm_scalar, placeholders
from chartgen.values.placeholders import go_quote, placeholder

# for texts with placeholders, which do not say from which settings they come
_NO_LIMITS = Limits()


def _as_value(data: Any) -> Any:
    """A text that contains install-time values as one of them; other data as it is."""
    if not isinstance(data, str) or not placeholders.yields_more_than("word", data):
        return data
    return InstallValue(placeholders.go_text(data), data, {}, _NO_LIMITS, yields="text")


def needed(usual: Callable[..., Any]) -> Callable[..., Any]:
    """A filter or function that needs the value at the build."""

    def applied(value: Any, *more: Any, **named: Any) -> Any:
        for each in install_values_in(value):
            each.refuse(PARTS)
        return usual(at_build(value), *more, **named)

    return applied


# ---------------------------------------------------------------- filters


def _shell(helper: str) -> Callable[..., InstallValue]:
    return lambda value: value.result(include(helper, value.text), value.at_build, yields="line")


def _text(function: str, usual: Callable[[str], str]) -> Callable[[InstallValue], InstallValue]:
    """A filter that changes text, with the name of Helm's function for it."""
    return lambda value: value.result(
        f"({function} {value.text})", usual(helm_scalar.go_text(value.at_build)), yields="text"
    )


def _string(value: InstallValue) -> InstallValue:
    return value.result(value.text, helm_scalar.go_text(value.at_build), yields="text", is_setting=value.is_setting)


def _trim(value: InstallValue, characters: str) -> InstallValue:
    return _text(f"trimAll {go_quote(characters)}", lambda text: text.strip(characters))(value)


def _each(value: InstallValue, before: Any, after: Any = "", globs: bool = True) -> InstallValue:
    quote = go_quote("consul.sh" if globs else "consul.shNoglob")
    go = include("each", value.go, expression(before), expression(after), quote)
    return value.result(go, FILTERS["each"](value.at_build or [], "", ""), before, after, yields="lines")


def _join(value: InstallValue, between: str) -> InstallValue:
    return value.result(
        f"(join {go_quote(between)} {value.go})", FILTERS["join"](value.at_build or [], between), yields="text"
    )


def _int(value: InstallValue, *_: Any) -> InstallValue:
    text = str(value.at_build or 0)
    number = int(text) if text.lstrip("-").isdigit() else 0
    return value.result(f"(int {value.go})", number, is_setting=value.is_setting)


OWN: dict[str, Callable[..., Any]] = {
    "bool_text": lambda value: value.result(
        include("boolText", f"(list {value.go})"), FILTERS["bool_text"](value.at_build), yields="text"
    ),
    "each": _each,
    "int": _int,
    "join": _join,
    "lower": _text("lower", str.lower),
    "sh": _shell("sh"),
    "sh_bare": _shell("shBare"),
    "sh_expand": _shell("shExpand"),
    "sh_noglob": _shell("shNoglob"),
    "string": _string,
    "suffix": lambda value, ending: value.result(
        f"(print {value.text} {go_quote(ending)})", f"{value.at_build}{ending}", yields="text"
    ),
    "trim": _trim,
    "upper": _text("upper", str.upper),
}
# these change each character of a text, so also the install-time values in it
_ENCODERS = frozenset(("lower", "sh", "sh_bare", "sh_expand", "sh_noglob", "upper"))


def extended(name: str, usual: Callable[..., Any]) -> Callable[..., Any]:
    """A filter that also takes install-time values."""
    own = OWN.get(name, needed(usual))

    def applied(value: Any, *more: Any, **named: Any) -> Any:
        value = _as_value(value) if name in _ENCODERS else value
        return own(value, *more, **named) if isinstance(value, InstallValue) else usual(at_build(value), *more, **named)

    return applied


def joined(parts: Iterable[Any]) -> Any:
    """The text of `parts`, for the operator `~`."""
    parts = [*map(_as_value, parts)]
    first = next((part for part in parts if isinstance(part, InstallValue)), None)
    if first is None:
        return usual_joined(parts)
    texts = [
        part.text if isinstance(part, InstallValue) else placeholders.go_text(helm_scalar.go_text(part))
        for part in parts
    ]
    return first.result(f"(print {' '.join(texts)})", usual_joined(at_build(parts)), parts, yields="text")


# ---------------------------------------------------------------- functions


def _also(usual: Callable[[Any], Any], go: Callable[[InstallValue], str], yields: str = "") -> Callable[[Any], Any]:
    """The `usual` function. For an install-time value, Helm evaluates the expression that `go` returns."""
    return lambda value: (
        value.result(go(value), usual(value.at_build), yields=yields)
        if isinstance(value, InstallValue)
        else usual(value)
    )


def _structure(kind: str) -> Callable[[InstallValue], str]:
    return lambda value: f'(include "consul.structure" (list $ {value.go} "{kind}") | fromJson | dig "v" nil)'


def functions(usual: Mapping[str, Any]) -> dict[str, Any]:
    """The functions of templates that also take install-time values."""
    # the caller puts the result into this very map
    usual = dict(usual)

    def json_string(value: Any, indent: int | None = 2) -> Any:
        if isinstance(value, InstallValue):
            return value.result(include("yaml", value.go), usual["json_string"](value.at_build, indent), yields="line")
        return json_text(usual["json_string"](in_json(value), indent))

    def entry(of: str, key: Any) -> Any:
        if not isinstance(key, InstallValue):
            return usual["go_entry"](of, key)
        return key.result(
            include("goEntry", go_quote(of), key.text), usual["go_entry"](of, key.at_build), yields="text"
        )

    def checksum(*sources: str) -> Any:
        text = scalar.json_text([usual["objects"](source) for source in sources])
        digest = hashlib.sha256(placeholders.as_template(text).encode()).hexdigest()
        found = dict.fromkeys(each.text for each in placeholders.expressions(text) if each.yields != "word")
        if not found:
            return digest
        values = " ".join(f"({each})" for each in found)
        return placeholder(f'print "{digest}" (list {values} | toJson) | sha256sum')

    return {
        "as_config": _also(usual["as_config"], lambda value: f'(include "consul.config" (list $ {value.go}))', "text"),
        "as_list": _also(usual["as_list"], _structure("list")),
        "as_map": _also(usual["as_map"], _structure("map")),
        "checksum": checksum,
        "go_entry": entry,
        "go_quote": _also(usual["go_quote"], lambda value: include("yaml", value.text), "line"),
        "json_string": json_string,
        "image_tag": needed(usual["image_tag"]),
        "merge": lambda *maps: (
            merge(*maps) if any(isinstance(each, InstallValue) for each in maps) else usual["merge"](*maps)
        ),
        # no expression makes objects: they are those for the values at the build
        "searched_namespaces": lambda *given: usual["searched_namespaces"](*map(at_build, given)),
        "has_wan_pod_discovery": lambda config: usual["has_wan_pod_discovery"](at_build(config)),
        "numbers": _also(lambda count: [*range(count or 0)], lambda count: f"(until (int {count.go}))"),
        "yaml_string": needed(usual["yaml_string"]),
    }
