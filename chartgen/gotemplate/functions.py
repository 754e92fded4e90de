"""The functions that Helm's templates can call. Those that people use in values are here; Helm evaluates all others."""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from chartgen import bundle
from chartgen.gotemplate.errors import CannotEvaluate, HelmFails
from chartgen.gotemplate.literals import quoted
from chartgen.gotemplate.values import has_incomplete_keys, is_incomplete, shown

FUNCTION_NAMES = frozenset(bundle.table("helm_functions"))
# the longest text that a function creates
_MAX_TEXT = 10_000_000


class _Stop(Exception):
    """Raised by functions with which templates stop an installation."""


def call(name: str, arguments: Sequence[Any], at: int) -> Any:
    """The result of a function. Raises HelmFails for `fail` and `required`, and CannotEvaluate for what is left to Helm."""
    if name in _OF_TEXT and not all(isinstance(each, str) and each.isascii() for each in arguments):
        raise CannotEvaluate(f"{name} of something else than ASCII text, or of what only the installation knows")
    function = _OF_TEXT.get(name) or _OTHERS.get(name)
    if function is None:
        raise CannotEvaluate(f"{name} is not implemented")
    try:
        return function(*arguments)
    except _Stop as stop:
        raise HelmFails(f"{name} stops the installation: {stop}", at) from None
    except TypeError:
        raise CannotEvaluate(f"{name} with these arguments") from None


def _required(message: str, value: Any) -> Any:
    if not isinstance(message, str):
        raise CannotEvaluate("a message that is no text")
    if value is None or value == "":
        raise _Stop(message)
    return value


def replace(old: str, new: str, text: str) -> str:
    if len(text) * (1 + len(new)) > _MAX_TEXT:
        raise CannotEvaluate("too much text")
    return text.replace(old, new)


def _print(*values: Any) -> str:
    out = ""
    for position, value in enumerate(values):
        # Go separates two values if neither is text
        if position and not isinstance(value, str) and not isinstance(values[position - 1], str):
            out += " "
        out += shown(value)
    return out


def _printf(pattern: str, *values: Any) -> str:
    formats, remaining = re.findall("%.?", pattern), list(values)
    if is_incomplete(pattern) or len(formats) != len(values):
        raise CannotEvaluate("a format with a placeholder, or with more or fewer values than it has")

    def formatted(match: re.Match[str]) -> str:
        value = remaining.pop(0)
        if match[0] == "%v" or (match[0] == "%s" and isinstance(value, str)):
            return shown(value)
        if match[0] == "%d" and type(value) is int:
            return str(value)
        if match[0] == "%q" and isinstance(value, str):
            return quoted(value)
        raise CannotEvaluate(f"{match[0]} of this value")

    return re.sub("%.?", formatted, pattern)


def _trunc(length: int, text: str) -> str:
    if type(length) is not int or length < 0 or not isinstance(text, str) or not text.isascii():
        raise CannotEvaluate("the end of a text, or of what only the installation knows")
    return text[:length]


def _nindent(spaces: int, text: str) -> str:
    if type(spaces) is not int or not 0 <= spaces <= 100 or not isinstance(text, str):
        raise CannotEvaluate("an unusual indentation")
    return ("\n" + text).replace("\n", "\n" + " " * spaces)


def _ternary(yes: Any, no: Any, condition: Any) -> Any:
    if not isinstance(condition, bool):
        raise CannotEvaluate("a condition that is neither true nor false")
    return yes if condition else no


def _equal(left: Any, right: Any) -> bool:
    # Go compares no numbers in values with those in templates
    if type(left) is not type(right) or not isinstance(left, (bool, str)) or is_incomplete([left, right]):
        raise CannotEvaluate("a comparison of other values than text")
    return bool(left == right)


def entry(table: Any, key: Any, default: Any = None) -> Any:
    """The entry of a map, or `default`."""
    if not isinstance(table, dict) or not isinstance(key, str) or has_incomplete_keys(table) or is_incomplete(key):
        raise CannotEvaluate("the key depends on the installation")
    return table.get(key, default)


def _index(value: Any, *keys: Any) -> Any:
    """`index .Values.list 0 "name"` is the name of the first item."""
    for key in keys:
        if not isinstance(value, list):
            value = entry(value, key)
        elif type(key) is int and 0 <= key < len(value):
            value = value[key]
        else:
            raise CannotEvaluate("there is no such item")
    return value


def _dict(*parts: Any) -> dict[str, Any]:
    """`dict "a" 1` is `{a: 1}`."""
    if len(parts) % 2 or not all(isinstance(key, str) for key in parts[::2]):
        raise CannotEvaluate("keys without values, or that are not text")
    return dict(zip(parts[::2], parts[1::2], strict=True))


def format_json(value: Any, *, escape_html: bool = True) -> str:
    """Format a value as Go's package encoding/json does."""
    text = json.dumps(_with_integers(value), ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    escaped = "[<>&\u2028\u2029]" if escape_html else "[\u2028\u2029]"
    return re.sub(escaped, lambda found: f"\\u{ord(found[0]):04x}", text)


def _with_integers(value: Any) -> Any:
    """The value with whole numbers as Go's JSON has them: 3 instead of 3.0."""
    if isinstance(value, dict):
        if has_incomplete_keys(value):
            raise CannotEvaluate("the order of the keys depends on the installation")
        return {key: _with_integers(item) for key, item in value.items()}
    if isinstance(value, list):
        return [*map(_with_integers, value)]
    if isinstance(value, float) and "e" in str(value):
        raise CannotEvaluate("a number with an exponent")
    return int(value) if isinstance(value, float) and value.is_integer() else value


# these look at the characters of text
_OF_TEXT: Mapping[str, Callable[..., Any]] = {
    "contains": lambda part, text: part in text,
    "hasPrefix": lambda start, text: text.startswith(start),
    "hasSuffix": lambda end, text: text.endswith(end),
    "lower": lambda text: text.lower(),
    "replace": replace,
    "trim": lambda text: text.strip(" \t\n\v\f\r"),
    "trimPrefix": lambda start, text: text.removeprefix(start),
    "trimSuffix": lambda end, text: text.removesuffix(end),
    "upper": lambda text: text.upper(),
}
# text in these may contain placeholders
_OTHERS: Mapping[str, Callable[..., Any]] = {
    "default": lambda default, value: value or default,
    "dict": _dict,
    "empty": lambda value: not value,
    "eq": _equal,
    "fail": lambda message: _required(message, None),
    "get": lambda table, key: entry(table, key, ""),
    "indent": lambda spaces, text: _nindent(spaces, text)[1:],
    "index": _index,
    "list": lambda *values: list(values),
    "ne": lambda left, right: not _equal(left, right),
    "nindent": _nindent,
    "not": lambda value: not value,
    "print": _print,
    "printf": _printf,
    "quote": lambda *values: " ".join(quoted(shown(value)) for value in values if value is not None),
    "required": _required,
    "ternary": _ternary,
    "toJson": format_json,
    "trunc": _trunc,
}
