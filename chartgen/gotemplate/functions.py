"""The Helm template functions that are common in values. A template that calls any other function is left to Helm."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from chartgen import bundle
from chartgen.gotemplate.errors import HelmExecutionError, NotEvaluableError
from chartgen.gotemplate.literals import format_string_literal
from chartgen.gotemplate.values import format_go_scalar, has_incomplete_keys, is_incomplete

FUNCTION_NAMES = frozenset(bundle.load_table("helm_functions"))
# the longest string that a function may create
_MAX_STRING_LENGTH = 10_000_000


class _AbortError(Exception):
    """Raised when `fail` or `required` aborts the installation."""


def call_function(name: str, arguments: Sequence[Any], at: int) -> Any:
    """Call a template function and return its result.

    Raise `HelmExecutionError` if `fail` or `required` aborts, and `NotEvaluableError` if only Helm can evaluate the
    call.
    """
    if name in _STRING_FUNCTIONS and not all(
        isinstance(argument, str) and argument.isascii() for argument in arguments
    ):
        raise NotEvaluableError(f"{name} with a non-ASCII, non-string or install-time argument")
    function = _STRING_FUNCTIONS.get(name) or _GENERAL_FUNCTIONS.get(name)
    if function is None:
        raise NotEvaluableError(f"{name} is not implemented")
    try:
        return function(*arguments)
    except _AbortError as error:
        raise HelmExecutionError(f"{name} will abort the install: {error}", at) from None
    except TypeError:
        raise NotEvaluableError(f"{name} with these arguments") from None


def _require_value(message: str, value: Any) -> Any:
    """Implement `required`: return the value, or abort with `message` if the value is nil or an empty string."""
    if not isinstance(message, str):
        raise NotEvaluableError("a message that is not a string")
    if value is None or value == "":
        raise _AbortError(message)
    return value


def replace_substring(old: str, new: str, text: str) -> str:
    """Implement Helm's `replace`. Raise `NotEvaluableError` if the result may be too long."""
    if len(text) * (1 + len(new)) > _MAX_STRING_LENGTH:
        raise NotEvaluableError("the result is too long")
    return text.replace(old, new)


def _format_print(*values: Any) -> str:
    """Implement `print`, which puts a space between two values if neither is a string."""
    output = ""
    for position, value in enumerate(values):
        # Go separates two values if neither is a string
        if position and not isinstance(value, str) and not isinstance(values[position - 1], str):
            output += " "
        output += format_go_scalar(value)
    return output


def _format_printf(pattern: str, *values: Any) -> str:
    """Implement `printf` for the verbs %v, %s, %d and %q."""
    verbs, remaining = re.findall("%.?", pattern), list(values)
    if is_incomplete(pattern) or len(verbs) != len(values):
        raise NotEvaluableError("printf with a placeholder in its format, or with the wrong number of arguments")

    def format_verb(match: re.Match[str]) -> str:
        value = remaining.pop(0)
        if match[0] == "%v" or (match[0] == "%s" and isinstance(value, str)):
            return format_go_scalar(value)
        if match[0] == "%d" and type(value) is int:
            return str(value)
        if match[0] == "%q" and isinstance(value, str):
            return format_string_literal(value)
        raise NotEvaluableError(f"{match[0]} of this value")

    return re.sub("%.?", format_verb, pattern)


def _truncate_string(length: int, text: str) -> str:
    if type(length) is not int or length < 0 or not isinstance(text, str) or not text.isascii():
        raise NotEvaluableError("trunc requires a non-negative integer and an ASCII string known at build time")
    return text[:length]


def _indent_on_new_line(spaces: int, text: str) -> str:
    if type(spaces) is not int or not 0 <= spaces <= 100 or not isinstance(text, str):
        raise NotEvaluableError("indent requires a width from 0 to 100 and a string")
    return ("\n" + text).replace("\n", "\n" + " " * spaces)


def _evaluate_ternary(if_true: Any, if_false: Any, condition: Any) -> Any:
    if not isinstance(condition, bool):
        raise NotEvaluableError("a condition that is neither true nor false")
    return if_true if condition else if_false


def _is_equal(left: Any, right: Any) -> bool:
    # Go cannot compare numbers from values (float64) with integer literals in templates
    if type(left) is not type(right) or not isinstance(left, (bool, str)) or is_incomplete([left, right]):
        raise NotEvaluableError("a comparison of values other than known strings or booleans")
    return bool(left == right)


def get_map_entry(mapping: Any, key: Any, default: Any = None) -> Any:
    """Return a map's value for a key, or `default` if the key is missing.

    Raise `NotEvaluableError` if an argument has the wrong type, or if a key is not known at build time.
    """
    if not isinstance(mapping, dict) or not isinstance(key, str) or has_incomplete_keys(mapping) or is_incomplete(key):
        raise NotEvaluableError("this map lookup cannot be evaluated at build time")
    return mapping.get(key, default)


def _get_nested_value(value: Any, *keys: Any) -> Any:
    """Implement `index`: `index .Values.list 0 "name"` is the name of the first item."""
    for key in keys:
        if not isinstance(value, list):
            value = get_map_entry(value, key)
        elif type(key) is int and 0 <= key < len(value):
            value = value[key]
        else:
            raise NotEvaluableError("an invalid list index")
    return value


def _build_dict(*keys_and_values: Any) -> dict[str, Any]:
    """Implement `dict`: `dict "a" 1` is `{a: 1}`."""
    if len(keys_and_values) % 2 or not all(isinstance(key, str) for key in keys_and_values[::2]):
        raise NotEvaluableError("dict with a missing value or a non-string key")
    return dict(zip(keys_and_values[::2], keys_and_values[1::2], strict=True))


def format_json(value: Any, *, escape_html: bool = True) -> str:
    """Format a value as Go's package encoding/json does."""
    text = json.dumps(_convert_integral_floats(value), ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    escaped = "[<>&\u2028\u2029]" if escape_html else "[\u2028\u2029]"
    return re.sub(escaped, lambda match: f"\\u{ord(match[0]):04x}", text)


def _convert_integral_floats(value: Any) -> Any:
    """Convert integral floats to integers recursively, because Go's JSON encoder writes 3.0 as 3."""
    if isinstance(value, dict):
        if has_incomplete_keys(value):
            raise NotEvaluableError("the key order is only known at install time")
        return {key: _convert_integral_floats(item) for key, item in value.items()}
    if isinstance(value, list):
        return [*map(_convert_integral_floats, value)]
    if isinstance(value, float) and "e" in str(value):
        raise NotEvaluableError("a number with an exponent")
    return int(value) if isinstance(value, float) and value.is_integer() else value


# these functions inspect characters, so their arguments must be ASCII strings without placeholders
_STRING_FUNCTIONS: Mapping[str, Callable[..., Any]] = {
    "contains": lambda part, text: part in text,
    "hasPrefix": lambda start, text: text.startswith(start),
    "hasSuffix": lambda end, text: text.endswith(end),
    "lower": lambda text: text.lower(),
    "replace": replace_substring,
    "trim": lambda text: text.strip(" \t\n\v\f\r"),
    "trimPrefix": lambda start, text: text.removeprefix(start),
    "trimSuffix": lambda end, text: text.removesuffix(end),
    "upper": lambda text: text.upper(),
}
# string arguments of these functions may contain placeholders
_GENERAL_FUNCTIONS: Mapping[str, Callable[..., Any]] = {
    "default": lambda default, value: value or default,
    "dict": _build_dict,
    "empty": lambda value: not value,
    "eq": _is_equal,
    "fail": lambda message: _require_value(message, None),
    "get": lambda mapping, key: get_map_entry(mapping, key, ""),
    "indent": lambda spaces, text: _indent_on_new_line(spaces, text)[1:],
    "index": _get_nested_value,
    "list": lambda *values: list(values),
    "ne": lambda left, right: not _is_equal(left, right),
    "nindent": _indent_on_new_line,
    "not": lambda value: not value,
    "print": _format_print,
    "printf": _format_printf,
    "quote": lambda *values: " ".join(
        format_string_literal(format_go_scalar(value)) for value in values if value is not None
    ),
    "required": _require_value,
    "ternary": _evaluate_ternary,
    "toJson": format_json,
    "trunc": _truncate_string,
}
