"""Parse YAML scalars as Helm does, and format values as Helm templates do.

Helm parses YAML 1.1 with Go's yaml package and then converts it to JSON. This behavior was observed on Helm 4.
"""

import base64
import math
import re
from functools import lru_cache
from typing import Any

Scalar = None | bool | int | float | str

_KEYWORDS: dict[str, Scalar] = {
    **dict.fromkeys(["true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "y", "Y"], True),
    **dict.fromkeys(["false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF", "n", "N"], False),
    **dict.fromkeys(["", "~", "null", "Null", "NULL"], None),
    **dict.fromkeys([".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF"], math.inf),
    **dict.fromkeys(["-.inf", "-.Inf", "-.INF"], -math.inf),
    **dict.fromkeys([".nan", ".NaN", ".NAN"], math.nan),
}
_INTEGERS = (
    (re.compile(r"([-+]?)0[bB]([01]+)"), 2),
    (re.compile(r"([-+]?)0[xX]([0-9a-fA-F]+)"), 16),
    (re.compile(r"([-+]?)0[oO]?([0-7]+)"), 8),
    (re.compile(r"([-+]?)(0|[1-9][0-9]*)"), 10),
)
_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")
# a number that starts with a decimal point may have underscores, but only between digits
_LEADING_DOT_FLOAT = r"\.[0-9]+(?:_[0-9]+)*(?:[eE][-+]?[0-9]+(?:_[0-9]+)*)?"
_YAML_11_PLAIN = r"[A-Za-z0-9/][A-Za-z0-9_./:%=!-]*[A-Za-z0-9]"
# decimals that Helm leaves unchanged when they are keys
_FRACTION = r"-?(?:0|[1-9][0-9]*)\.[0-9]*[1-9]"
# strings that need no quotes in YAML 1.1 and 1.2, except for the words below
_PORTABLE_PLAIN = re.compile(r"[A-Za-z/][A-Za-z0-9_./-]*(?:[:=][A-Za-z0-9_./-]+)*")
_RESERVED_WORDS = frozenset(["y", "n", "yes", "no", "on", "off", "true", "false", "null", "nan", "inf"])


class YamlTagError(ValueError):
    """Raised when a scalar does not match its tag, or when Helm does not support the tag."""


def parse_plain_scalar(text: str) -> Scalar:
    """Parse an unquoted, untagged scalar as null, a boolean, a 64-bit integer, a float (or inf, NaN) or a string."""
    first = text[:1]
    if text in _KEYWORDS:
        return _KEYWORDS[text]
    if first == ".":
        return _parse_float(text.replace("_", ""), text) if re.fullmatch(_LEADING_DOT_FLOAT, text) else text
    if first not in "+-0123456789":
        return text
    digits = text.replace("_", "")
    for pattern, base in _INTEGERS:
        match = pattern.fullmatch(digits)
        if match:
            number = int(match[2], base) if len(match[2]) < 100 else 2**64
            number = -number if match[1] == "-" else number
            if -(2**63) <= number < (2**63 if match[1] else 2**64):
                return number
    return _parse_float(digits, text) if _FLOAT.fullmatch(digits) else text


def _parse_float(digits: str, text: str) -> float | str:
    """Parse `digits` as a float; return `text` if the number overflows."""
    value = float(digits)
    return value if math.isfinite(value) else text


def is_plain_in_yaml_11(text: str) -> bool:
    """Return whether `text`, such as `100m`, is known to be read as a string in YAML 1.1 when it is unquoted."""
    return re.fullmatch(_YAML_11_PLAIN, text) is not None and isinstance(parse_plain_scalar(text), str)


# cached, because many objects have the same keys and strings
@lru_cache(4000)
def can_omit_quotes(text: str) -> bool:
    """Return whether `text` is known to be read as the same string by every YAML parser when it is unquoted."""
    return _PORTABLE_PLAIN.fullmatch(text) is not None and text.lower() not in _RESERVED_WORDS


def parse_tagged_scalar(text: str, tag: str) -> Scalar:
    """Parse a scalar with a standard YAML tag, given without its prefix (`int`). Raise `YamlTagError` on a mismatch."""
    if tag == "str":
        return text
    if tag == "binary":
        return _decode_binary(text)
    value = parse_plain_scalar(text)
    kind = {type(None): "null", bool: "bool", int: "int", float: "float"}.get(type(value))
    if tag == "float" and isinstance(value, int) and not isinstance(value, bool) and value < 2**63:
        return float(value)
    if kind is None or kind != tag:
        raise YamlTagError(f"{text!r} does not match its tag")
    return value


def _decode_binary(text: str) -> str:
    try:
        return base64.b64decode(text.replace("\n", "").replace("\r", ""), validate=True).decode()
    except UnicodeDecodeError:
        raise YamlTagError("the !!binary value does not decode to valid UTF-8") from None
    except ValueError:
        raise YamlTagError("the !!binary value is not valid base64") from None


def round_to_float64(number: int | float) -> int | float:
    """Round a finite number to a 64-bit float, as Helm does. Integral results below 1e21 are returned as int."""
    if isinstance(number, int) and abs(number) <= 2**53:
        return number
    value = float(number)
    return int(format_go_number(value, max_exponent=21)) if value.is_integer() and abs(value) < 1e21 else value


def convert_key_to_string(text: str, value: Scalar) -> str | None:
    """Return the string that Helm converts a key to, or None if Helm rejects the key or reformats its number."""
    if isinstance(value, str):
        return value
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int):
        return str(value) if value < 2**63 else None
    # Helm rounds float keys to 32 bits, which changes those with more than six digits
    is_short = isinstance(value, float) and re.fullmatch(_FRACTION, text) and sum(map(str.isdigit, text)) <= 6
    return text if is_short and 1e-4 <= abs(float(text)) < 1e6 else None


def format_go_value(value: Any) -> str:
    """Format a value as Go templates print it: `true`, `1e+06`, `[a b]`, or nothing for null.

    Helm treats every number as a 64-bit float and prints it with Go's `%v` verb.
    """
    if isinstance(value, str):
        return value
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if type(value) is int and abs(value) < 10**6:
        return str(value)
    if isinstance(value, (int, float)):
        return format_go_number(float(value))
    if isinstance(value, dict):
        return "map[" + " ".join(f"{key}:{_format_go_item(item)}" for key, item in sorted(value.items())) + "]"
    if isinstance(value, (list, tuple)):
        return "[" + " ".join(map(_format_go_item, value)) + "]"
    return str(value)


def _format_go_item(value: Any) -> str:
    return "<nil>" if value is None else format_go_value(value)


def format_go_number(value: float, *, min_exponent: int = -4, max_exponent: int = 6) -> str:
    """Format a float64 with the fewest digits, in scientific notation if its exponent is outside the range."""
    # imported lazily: few values are floats or large integers
    from decimal import Decimal

    shortest = Decimal(repr(value)).normalize()
    if min_exponent <= shortest.adjusted() < max_exponent:
        return f"{shortest:f}"
    digits, exponent = f"{shortest:e}".split("e")
    return f"{digits}e{int(exponent):+03d}"
