"""Template filters and functions for install-time values. Each produces the equivalent Go template expression.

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

# for strings with placeholders, which do not record the values that they came from
_NO_LIMITS = Limits()


def _wrap_placeholders(data: Any) -> Any:
    """Convert a string that contains install-time values to an `InstallValue`; return other data unchanged."""
    if not isinstance(data, str) or not placeholders.yields_more_than("word", data):
        return data
    return InstallValue(placeholders.go_text(data), data, {}, _NO_LIMITS, yields="text")


def needed(usual: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a filter or function that needs its argument at build time, so that it rejects install-time values."""

    def wrapper(value: Any, *args: Any, **kwargs: Any) -> Any:
        for install_value in install_values_in(value):
            install_value.refuse(PARTS)
        return usual(at_build(value), *args, **kwargs)

    return wrapper


# ---------------------------------------------------------------- filters


def _make_shell_filter(helper: str) -> Callable[..., InstallValue]:
    return lambda value: value.result(include(helper, value.text), value.at_build, yields="line")


def _text(function: str, usual: Callable[[str], str]) -> Callable[[InstallValue], InstallValue]:
    """Create a string filter from the name of a Helm function and its Python equivalent."""
    return lambda value: value.result(
        f"({function} {value.text})", usual(helm_scalar.go_text(value.at_build)), yields="text"
    )


def _convert_to_string(value: InstallValue) -> InstallValue:
    return value.result(value.text, helm_scalar.go_text(value.at_build), yields="text", is_setting=value.is_setting)


def _trim(value: InstallValue, characters: str) -> InstallValue:
    return _text(f"trimAll {go_quote(characters)}", lambda text: text.strip(characters))(value)


def _format_each(value: InstallValue, before: Any, after: Any = "", globs: bool = True) -> InstallValue:
    quote = go_quote("consul.sh" if globs else "consul.shNoglob")
    go = include("each", value.go, expression(before), expression(after), quote)
    return value.result(go, FILTERS["sh_lines"](value.at_build or [], "", ""), before, after, yields="lines")


def _join(value: InstallValue, between: str) -> InstallValue:
    return value.result(
        f"(join {go_quote(between)} {value.go})", FILTERS["join"](value.at_build or [], between), yields="text"
    )


def _convert_to_int(value: InstallValue, *_: Any) -> InstallValue:
    text = str(value.at_build or 0)
    number = int(text) if text.lstrip("-").isdigit() else 0
    return value.result(f"(int {value.go})", number, is_setting=value.is_setting)


OWN: dict[str, Callable[..., Any]] = {
    "bool_text": lambda value: value.result(
        include("boolText", f"(list {value.go})"), FILTERS["bool_text"](value.at_build), yields="text"
    ),
    "sh_lines": _format_each,
    "int": _convert_to_int,
    "join": _join,
    "lower": _text("lower", str.lower),
    "sh": _make_shell_filter("sh"),
    "sh_bare": _make_shell_filter("shBare"),
    "sh_expand": _make_shell_filter("shExpand"),
    "sh_noglob": _make_shell_filter("shNoglob"),
    "string": _convert_to_string,
    "suffix": lambda value, ending: value.result(
        f"(print {value.text} {go_quote(ending)})", f"{value.at_build}{ending}", yields="text"
    ),
    "trim": _trim,
    "upper": _text("upper", str.upper),
}
# these filters transform every character of a string, including the install-time values in it
_ENCODERS = frozenset(("lower", "sh", "sh_bare", "sh_expand", "sh_noglob", "upper"))


def extended(name: str, usual: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a filter so that it also accepts install-time values."""
    install_filter = OWN.get(name, needed(usual))

    def wrapper(value: Any, *args: Any, **kwargs: Any) -> Any:
        value = _wrap_placeholders(value) if name in _ENCODERS else value
        return (
            install_filter(value, *args, **kwargs)
            if isinstance(value, InstallValue)
            else usual(at_build(value), *args, **kwargs)
        )

    return wrapper


def concatenate(parts: Iterable[Any]) -> Any:
    """Concatenate `parts`, for the `~` operator."""
    parts = [*map(_wrap_placeholders, parts)]
    first = next((part for part in parts if isinstance(part, InstallValue)), None)
    if first is None:
        return usual_joined(parts)
    operands = [
        part.text if isinstance(part, InstallValue) else placeholders.go_text(helm_scalar.go_text(part))
        for part in parts
    ]
    return first.result(f"(print {' '.join(operands)})", usual_joined(at_build(parts)), parts, yields="text")


# ---------------------------------------------------------------- functions


def _extend_function(
    usual: Callable[[Any], Any], go: Callable[[InstallValue], str], yields: str = ""
) -> Callable[[Any], Any]:
    """Wrap `usual` so that, for an install-time value, Helm evaluates the expression that `go` returns."""
    return lambda value: (
        value.result(go(value), usual(value.at_build), yields=yields)
        if isinstance(value, InstallValue)
        else usual(value)
    )


def _make_structure_expression(kind: str) -> Callable[[InstallValue], str]:
    return lambda value: f'(include "consul.structure" (list $ {value.go} "{kind}") | fromJson | dig "v" nil)'


def functions(usual: Mapping[str, Any]) -> dict[str, Any]:
    """Return the versions of the template functions that accept install-time values."""
    # copy it, because the caller updates this same dict with the result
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
        expressions = dict.fromkeys(
            expression.text for expression in placeholders.expressions(text) if expression.yields != "word"
        )
        if not expressions:
            return digest
        operands = " ".join(f"({expression})" for expression in expressions)
        return placeholder(f'print "{digest}" (list {operands} | toJson) | sha256sum')

    return {
        "as_config": _extend_function(
            usual["as_config"], lambda value: f'(include "consul.config" (list $ {value.go}))', "text"
        ),
        "as_list": _extend_function(usual["as_list"], _make_structure_expression("list")),
        "as_map": _extend_function(usual["as_map"], _make_structure_expression("map")),
        "checksum": checksum,
        "go_entry": entry,
        "go_quote": _extend_function(usual["go_quote"], lambda value: include("yaml", value.text), "line"),
        "json_string": json_string,
        "image_tag": needed(usual["image_tag"]),
        "merge": lambda *maps: (
            merge(*maps) if any(isinstance(each, InstallValue) for each in maps) else usual["merge"](*maps)
        ),
        # expressions cannot create objects, so these use the build-time values
        "searched_namespaces": lambda *args: usual["searched_namespaces"](*map(at_build, args)),
        "has_wan_pod_discovery": lambda config: usual["has_wan_pod_discovery"](at_build(config)),
        "range": _extend_function(lambda count: [*range(count or 0)], lambda count: f"(until (int {count.go}))"),
        "yaml_string": needed(usual["yaml_string"]),
    }
