"""Quote a value so that it cannot escape its context: as a YAML scalar, as JSON or as one shell argument."""

import json
import re
from typing import Any

from chartgen.values import helm_scalar

# line breaks (except \n) and control characters of YAML 1.1 and 1.2, the byte order mark, and surrogates
_ESCAPED = re.compile("[\x00-\x09\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff\ud800-\udfff]")
_SAFE_WORD = re.compile(r"[A-Za-z0-9_@%+=:,./\ufdd0\ufdd1-]+")


class Markup(str):
    """A string that is rendered verbatim, without quoting or escaping, like Jinja's `Markup`."""

    __slots__ = ()

    def __html__(self) -> str:
        return self


def is_markup(value: Any) -> bool:
    """Return whether a value is rendered verbatim, without quoting or escaping."""
    return hasattr(value, "__html__")


class UnwritableValueError(ValueError):
    """Raised when a template cannot safely write a value. `text` is the rejected value."""

    def __init__(self, message: str, text: str = "") -> None:
        super().__init__(message)
        self.text = text


_JSON = json.JSONEncoder(ensure_ascii=False, allow_nan=False)


def format_inline_json(value: Any) -> str:
    """Format `value` as single-line JSON that is also a flow value in YAML 1.1 and 1.2."""
    # fast path: integers and booleans are common, and this is ten times as fast
    if type(value) is int:
        return str(value)
    if isinstance(value, bool):
        return "true" if value else "false"
    return _escape_control_characters(_JSON.encode(value))


def format_indented_json(value: Any, indent: int = 2) -> str:
    """Format `value` as indented JSON."""
    return _escape_control_characters(json.dumps(value, ensure_ascii=False, allow_nan=False, indent=indent))


def _escape_control_characters(text: str) -> str:
    return text if text.isprintable() else _ESCAPED.sub(lambda match: f"\\u{ord(match[0]):04x}", text)


def format_truncated_json(value: Any, max_length: int = 60) -> str:
    """Format `value` as single-line JSON, truncated to `max_length` characters."""
    text = format_inline_json(value)
    return text if len(text) <= max_length else text[: max_length - 3] + "..."


def format_expression_result(value: Any) -> Any:
    """Format the result of a Jinja `{{ expression }}` as a plain YAML scalar or JSON. Markup is unchanged."""
    if is_markup(value):
        return value
    return Markup(value if isinstance(value, str) and helm_scalar.can_omit_quotes(value) else format_inline_json(value))


def quote_shell(value: Any) -> Markup:
    """Quote `value` as one POSIX shell argument, such as `'two words'`.

    Raise `UnwritableValueError` if the value has control characters.
    """
    text = _convert_for_shell(value)
    return Markup(text if _SAFE_WORD.fullmatch(text) else "'" + text.replace("'", "'\\''") + "'")


def quote_shell_noglob(value: Any) -> Markup:
    """Quote `value` as one argument in a script with globbing disabled, where `*` needs no quotes."""
    text = _convert_for_shell(value)
    return Markup(text) if _SAFE_WORD.fullmatch(text.replace("*", "x")) else quote_shell(text)


def quote_shell_expanding(value: Any) -> Markup:
    """Quote `value` as one argument in which the shell expands only `$NAME` and `${NAME}`: `"$HOST_IP:8500"`."""
    text = re.sub(r'([\\"`])', r"\\\1", _convert_for_shell(value))
    return Markup('"' + re.sub(r"\$(?!\{?[A-Za-z_])", r"\\$", text) + '"')


def quote_shell_minimally(value: Any) -> Markup:
    """Quote `value` like `quote_shell_expanding`, but omit the quotes if it needs none, as in `${HOST_IP}:8500`."""
    text = _convert_for_shell(value)
    rest = re.sub(r"\$\{[A-Za-z_][A-Za-z0-9_]*\}", "", text)
    return Markup(text) if not rest or _SAFE_WORD.fullmatch(rest) else quote_shell_expanding(text)


def is_shell_safe(text: str) -> bool:
    """Return whether a string can be used in a shell command: it has no control characters or line breaks."""
    return "\n" not in text and _ESCAPED.search(text) is None


def _convert_for_shell(value: Any) -> str:
    """Format a value as a string. Raise `UnwritableValueError` if the string has a control character or line break."""
    text = helm_scalar.format_go_value(value)
    if not is_shell_safe(text):
        message = f"a control character or line break in {format_inline_json(text)} cannot be passed to a shell command"
        raise UnwritableValueError(message, text)
    return text
