"""Jinja filters and functions that translate operations on install-time values into Go template expressions.

For example, `{{ global.datacenter | upper }}` becomes `{{ upper $.Values.global.datacenter }}` in the chart.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from chartgen.compiler.install_values.expressions import (
    format_include,
    merge_maps,
    prepare_for_json,
    resolve_build_values,
    rewrite_json_strings,
    to_go_expression,
)
from chartgen.compiler.install_values.value import NEEDED_AT_BUILD, Constraints, InstallValue, iter_install_values
from chartgen.render import scalar
from chartgen.render.filters import FILTERS, concatenate_strings
from chartgen.values import helm_scalar, placeholders
from chartgen.values.placeholders import make_placeholder, quote_go_string

# for strings with placeholders, which do not record the values that they came from
_NO_CONSTRAINTS = Constraints()


def _convert_to_install_value(data: Any) -> Any:
    """Convert a string with install-time placeholders to an `InstallValue`. Return other data unchanged."""
    if not isinstance(data, str) or not placeholders.can_yield_more_than("word", data):
        return data
    return InstallValue(placeholders.convert_to_go_expression(data), data, {}, _NO_CONSTRAINTS, yields="text")


def require_build_time_value(original: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a filter or function that needs its argument at build time, so that it rejects install-time values."""

    def wrapper(value: Any, *args: Any, **kwargs: Any) -> Any:
        for install_value in iter_install_values(value):
            install_value.reject(NEEDED_AT_BUILD)
        return original(resolve_build_values(value), *args, **kwargs)

    return wrapper


# ---------------------------------------------------------------- filters


def _make_shell_filter(helper: str) -> Callable[..., InstallValue]:
    return lambda value: value.derive(format_include(helper, value.text), value.at_build, yields="line")


def _make_string_filter(function: str, original: Callable[[str], str]) -> Callable[[InstallValue], InstallValue]:
    """Create a string filter from the name of a Helm function and its Python equivalent."""
    return lambda value: value.derive(
        f"({function} {value.text})", original(helm_scalar.format_go_value(value.at_build)), yields="text"
    )


def _convert_to_string(value: InstallValue) -> InstallValue:
    return value.derive(
        value.text, helm_scalar.format_go_value(value.at_build), yields="text", is_single_value=value.is_single_value
    )


def _trim_characters(value: InstallValue, characters: str) -> InstallValue:
    return _make_string_filter(f"trimAll {quote_go_string(characters)}", lambda text: text.strip(characters))(value)


def _format_shell_lines(value: InstallValue, before: Any, after: Any = "", globs: bool = True) -> InstallValue:
    """Implement the `sh_lines` filter for an install-time list."""
    quote = quote_go_string("consul.sh" if globs else "consul.shNoglob")
    go = format_include("each", value.go, to_go_expression(before), to_go_expression(after), quote)
    return value.derive(go, FILTERS["sh_lines"](value.at_build or [], "", ""), before, after, yields="lines")


def _join_items(value: InstallValue, separator: str) -> InstallValue:
    return value.derive(
        f"(join {quote_go_string(separator)} {value.go})",
        FILTERS["join"](value.at_build or [], separator),
        yields="text",
    )


def _convert_to_int(value: InstallValue, *_: Any) -> InstallValue:
    text = str(value.at_build or 0)
    number = int(text) if text.lstrip("-").isdigit() else 0
    return value.derive(f"(int {value.go})", number, is_single_value=value.is_single_value)


INSTALL_TIME_FILTERS: dict[str, Callable[..., Any]] = {
    "bool_text": lambda value: value.derive(
        format_include("boolText", f"(list {value.go})"), FILTERS["bool_text"](value.at_build), yields="text"
    ),
    "sh_lines": _format_shell_lines,
    "int": _convert_to_int,
    "join": _join_items,
    "lower": _make_string_filter("lower", str.lower),
    "sh": _make_shell_filter("sh"),
    "sh_bare": _make_shell_filter("shBare"),
    "sh_expand": _make_shell_filter("shExpand"),
    "sh_noglob": _make_shell_filter("shNoglob"),
    "string": _convert_to_string,
    "suffix": lambda value, suffix: value.derive(
        f"(print {value.text} {quote_go_string(suffix)})", f"{value.at_build}{suffix}", yields="text"
    ),
    "trim": _trim_characters,
    "upper": _make_string_filter("upper", str.upper),
}
# these filters transform every character of a string, including the install-time values in it
_ENCODERS = frozenset(("lower", "sh", "sh_bare", "sh_expand", "sh_noglob", "upper"))


def extend_filter(name: str, original: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a filter to pass install-time values to its `INSTALL_TIME_FILTERS` variant, or else to reject them."""
    install_filter = INSTALL_TIME_FILTERS.get(name, require_build_time_value(original))

    def wrapper(value: Any, *args: Any, **kwargs: Any) -> Any:
        value = _convert_to_install_value(value) if name in _ENCODERS else value
        return (
            install_filter(value, *args, **kwargs)
            if isinstance(value, InstallValue)
            else original(resolve_build_values(value), *args, **kwargs)
        )

    return wrapper


def concatenate(parts: Iterable[Any]) -> Any:
    """Concatenate `parts`, for the `~` operator."""
    parts = [*map(_convert_to_install_value, parts)]
    first = next((part for part in parts if isinstance(part, InstallValue)), None)
    if first is None:
        return concatenate_strings(parts)
    operands = [
        part.text
        if isinstance(part, InstallValue)
        else placeholders.convert_to_go_expression(helm_scalar.format_go_value(part))
        for part in parts
    ]
    return first.derive(
        f"(print {' '.join(operands)})", concatenate_strings(resolve_build_values(parts)), parts, yields="text"
    )


# ---------------------------------------------------------------- functions


def _extend_function(
    original: Callable[[Any], Any], go: Callable[[InstallValue], str], yields: str = ""
) -> Callable[[Any], Any]:
    """Wrap a template function so that it accepts an install-time value. `go` builds the equivalent Go expression."""
    return lambda value: (
        value.derive(go(value), original(value.at_build), yields=yields)
        if isinstance(value, InstallValue)
        else original(value)
    )


def _make_structure_expression(kind: str) -> Callable[[InstallValue], str]:
    return lambda value: f'(include "consul.structure" (list $ {value.go} "{kind}") | fromJson | dig "v" nil)'


def wrap_functions_for_install_values(original: Mapping[str, Any]) -> dict[str, Any]:
    """Return replacements for the template functions that also accept install-time values."""
    # copy it, because the caller updates this same dict with the result
    original = dict(original)

    def format_json_string(value: Any, indent: int | None = 2) -> Any:
        if isinstance(value, InstallValue):
            return value.derive(
                format_include("yaml", value.go), original["json_string"](value.at_build, indent), yields="line"
            )
        return rewrite_json_strings(original["json_string"](prepare_for_json(value), indent))

    def format_go_entry(of: str, key: Any) -> Any:
        if not isinstance(key, InstallValue):
            return original["go_entry"](of, key)
        return key.derive(
            format_include("goEntry", quote_go_string(of), key.text),
            original["go_entry"](of, key.at_build),
            yields="text",
        )

    def compute_checksum(*sources: str) -> Any:
        """Return the SHA-256 of the templates' objects, as a Helm expression if they use install-time values."""
        text = scalar.format_inline_json([original["objects"](source) for source in sources])
        digest = original["checksum"](*sources)
        expressions = dict.fromkeys(
            expression.text for expression in placeholders.decode_placeholders(text) if expression.yields != "word"
        )
        if not expressions:
            return digest
        operands = " ".join(f"({expression})" for expression in expressions)
        return make_placeholder(f'print "{digest}" (list {operands} | toJson) | sha256sum')

    return {
        "as_config": _extend_function(
            original["as_config"], lambda value: f'(include "consul.config" (list $ {value.go}))', "text"
        ),
        "as_list": _extend_function(original["as_list"], _make_structure_expression("list")),
        "as_map": _extend_function(original["as_map"], _make_structure_expression("map")),
        "checksum": compute_checksum,
        "go_entry": format_go_entry,
        "go_quote": _extend_function(original["go_quote"], lambda value: format_include("yaml", value.text), "line"),
        "json_string": format_json_string,
        "image_tag": require_build_time_value(original["image_tag"]),
        "merge": lambda *maps: (
            merge_maps(*maps)
            if any(isinstance(operand, InstallValue) for operand in maps)
            else original["merge"](*maps)
        ),
        # expressions cannot create objects, so these use the build-time values
        "searched_namespaces": lambda *args: original["searched_namespaces"](*map(resolve_build_values, args)),
        "has_wan_join": lambda config: original["has_wan_join"](resolve_build_values(config)),
        "has_wan_pod_discovery": lambda config: original["has_wan_pod_discovery"](resolve_build_values(config)),
        "range": _extend_function(lambda count: [*range(count or 0)], lambda count: f"(until (int {count.go}))"),
        "yaml_string": require_build_time_value(original["yaml_string"]),
    }
