"""Parse booleans, numbers and JSON as Consul's Go libraries do. Invalid text yields None, or `INVALID_JSON`."""

import json
import re
from typing import Any

from chartgen.kubernetes import formats

MAX_PORT = 65535
_BOOLEANS = dict.fromkeys(("1", "t", "T", "true", "True", "TRUE"), True) | dict.fromkeys(
    ("0", "f", "F", "false", "False", "FALSE"), False
)
_INTEGER_LITERAL = re.compile(
    r"[+-]?(?:0x(?:_?[0-9a-f])+|0b(?:_?[01])+|0o(?:_?[0-7])+|(?P<octal>0(?:_?[0-7])*)|[1-9](?:_?[0-9])*)", re.IGNORECASE
)
_MAX_DIGITS = 100
INVALID_JSON = object()


def parse_bool(text: str) -> bool | None:
    """Parse a boolean like `strconv.ParseBool`."""
    return _BOOLEANS.get(text)


def parse_decimal(text: str) -> int | None:
    """Parse a signed 64-bit integer like `strconv.Atoi`."""
    number = int(text) if re.fullmatch(rf"[+-]?[0-9]{{1,{_MAX_DIGITS}}}", text) else None
    return number if number is not None and -(2**63) <= number < 2**63 else None


def parse_unsigned(text: str) -> int | None:
    """Parse a decimal 64-bit integer without a sign like `strconv.ParseUint`."""
    return int(text) if re.fullmatch(rf"[0-9]{{1,{_MAX_DIGITS}}}", text) and int(text) < 2**64 else None


def parse_integer_literal(text: str) -> int | None:
    """Parse a 32-bit integer like `strconv.ParseInt` with base 0: a leading `0` means octal, and `0x` hexadecimal."""
    match = _INTEGER_LITERAL.fullmatch(text) if len(text) <= _MAX_DIGITS else None
    number = int(text, 8 if match["octal"] else 0) if match else None
    return number if number is not None and -(2**31) <= number < 2**31 else None


def parse_json(text: str) -> Any:
    """Parse JSON like `json.Unmarshal`; return `INVALID_JSON` for invalid text."""
    try:
        # Go has no NaN or Infinity, and int() rejects these words
        return json.loads(text, parse_constant=int)
    except (ValueError, RecursionError):
        return INVALID_JSON


def parse_quantity(text: str) -> float | None:
    """Parse a quantity like `resource.ParseQuantity`, for which a unit without a number is zero."""
    return formats.parse_quantity(re.sub(r"^[+-]?(?=[A-Za-z])", "0", text))
