"""Reads a YAML scalar as Helm does (YAML 1.1 by Go's yaml package, then JSON), and prints values as Helm's templates do.

The behaviour was observed on Helm 4.
"""

import base64
import math
import re
from decimal import Decimal
from functools import lru_cache
from typing import Any

Scalar = None | bool | int | float | str

_WORDS: dict[str, Scalar] = {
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
# a number that starts with its point may have underscores, but only between digits
_POINT_FIRST = r"\.[0-9]+(?:_[0-9]+)*(?:[eE][-+]?[0-9]+(?:_[0-9]+)*)?"
_ORDINARY = r"[A-Za-z0-9/][A-Za-z0-9_./:%=!-]*[A-Za-z0-9]"
# fractions that Helm writes as a key in the same way as they were given
_FRACTION = r"-?(?:0|[1-9][0-9]*)\.[0-9]*[1-9]"
# text without quotes in YAML 1.1 and 1.2, except for the words below
_BARE = re.compile(r"[A-Za-z/][A-Za-z0-9_./-]*(?:[:=][A-Za-z0-9_./-]+)*")
_NOT_TEXT = frozenset(["y", "n", "yes", "no", "on", "off", "true", "false", "null", "nan", "inf"])


class BadTag(ValueError):
    """The text is not of the type that its tag names, or Helm knows no such tag."""


def plain(text: str) -> Scalar:
    """An unquoted scalar without a tag: null, bool, int (64 bits), float (infinities and NaN too) or the text."""
    first = text[:1]
    if text in _WORDS:
        return _WORDS[text]
    if first == ".":
        return _float(text.replace("_", ""), text) if re.fullmatch(_POINT_FIRST, text) else text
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
    return _float(digits, text) if _FLOAT.fullmatch(digits) else text


def _float(digits: str, text: str) -> float | str:
    """A number that is too large for a float is text."""
    value = float(digits)
    return value if math.isfinite(value) else text


def is_ordinary(text: str) -> bool:
    """True if an editor can write `text` without quotes: YAML 1.1 reads it as text, amounts such as 100m included."""
    return re.fullmatch(_ORDINARY, text) is not None and isinstance(plain(text), str)


# the same keys and words are in many objects
@lru_cache(4000)
def is_plain(text: str) -> bool:
    """True if `text` needs no quotes: every YAML reader takes it for this string."""
    return _BARE.fullmatch(text) is not None and text.lower() not in _NOT_TEXT


def tagged(text: str, tag: str) -> Scalar:
    """A scalar with one of YAML's own tags, given without its prefix (`int`); raises BadTag."""
    if tag == "str":
        return text
    if tag == "binary":
        return _binary(text)
    value = plain(text)
    kind = {type(None): "null", bool: "bool", int: "int", float: "float"}.get(type(value))
    if tag == "float" and isinstance(value, int) and not isinstance(value, bool) and value < 2**63:
        return float(value)
    if kind is None or kind != tag:
        raise BadTag(f"{text!r} is not of the type that its tag names")
    return value


def _binary(text: str) -> str:
    try:
        return base64.b64decode(text.replace("\n", "").replace("\r", ""), validate=True).decode()
    except UnicodeDecodeError:
        raise BadTag("the bytes of !!binary are not text in UTF-8") from None
    except ValueError:
        raise BadTag("!!binary needs base64") from None


def rounded(number: int | float) -> int | float:
    """A finite number as Helm stores it: rounded to a 64-bit float. Whole numbers are returned as int."""
    if isinstance(number, int) and abs(number) <= 2**53:
        return number
    value = float(number)
    return int(go_number(value, most=21)) if value.is_integer() and abs(value) < 1e21 else value


def key(text: str, value: Scalar) -> str | None:
    """The text that Helm makes of a key. None if Helm refuses the key or writes its number differently."""
    if isinstance(value, str):
        return value
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int):
        return str(value) if value < 2**63 else None
    # Helm rounds fractions in keys to 32 bits, which changes those with more than six digits
    short = isinstance(value, float) and re.fullmatch(_FRACTION, text) and sum(map(str.isdigit, text)) <= 6
    return text if short and 1e-4 <= abs(float(text)) < 1e6 else None


def go_text(value: Any) -> str:
    """`value` as Go's templates print it: `true`, `1e+06`, `[a b]`, and nothing for null.

    Every number is a 64-bit float to Helm, printed by the rules of Go's package fmt for `%v`.
    """
    if isinstance(value, str):
        return value
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, (int, float)):
        return go_number(float(value))
    if isinstance(value, dict):
        return "map[" + " ".join(f"{key}:{_go_item(item)}" for key, item in sorted(value.items())) + "]"
    if isinstance(value, (list, tuple)):
        return "[" + " ".join(map(_go_item, value)) + "]"
    return str(value)


def _go_item(value: Any) -> str:
    return "<nil>" if value is None else go_text(value)


def go_number(value: float, *, least: int = -4, most: int = 6) -> str:
    """A float64 in the fewest digits, with an exponent from 10 to the `most`, or below 10 to the `least`."""
    shortest = Decimal(repr(value)).normalize()
    if least <= shortest.adjusted() < most:
        return f"{shortest:f}"
    digits, exponent = f"{shortest:e}".split("e")
    return f"{digits}e{int(exponent):+03d}"
