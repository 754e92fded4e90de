"""Go's string and number literals."""

import math
import re

from chartgen.gotemplate.errors import GoTemplateSyntaxError

_ESCAPE = re.compile(r"\\(?:([0-7]{3})|x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|(.))", re.DOTALL)
_CHARACTERS = dict(zip('abfnrtv\\"', '\a\b\f\n\r\t\v\\"', strict=True))
_ESCAPES = {character: f"\\{letter}" for letter, character in _CHARACTERS.items()}


def parse_number_literal(text: str, at: int) -> int | float:
    """Parse a number literal. Raise `GoTemplateSyntaxError` if Go rejects it."""
    is_float = "." in text or ("e" in text.lower() and "x" not in text.lower())
    is_octal = re.fullmatch("[+-]?0[0-9_]+", text)
    try:
        value = float(text) if is_float else int(text, 8 if is_octal else 0)
    except ValueError:
        raise GoTemplateSyntaxError(f"{text} is not a valid number", at) from None
    if math.isinf(value) or (isinstance(value, int) and not -(2**63) <= value < 2**64):
        raise GoTemplateSyntaxError(f"{text} is too large", at)
    return value


def parse_string_literal(literal: str, at: int) -> str:
    """Parse a string literal. Raise `GoTemplateSyntaxError` for escapes that Go does not support."""
    if literal[0] == "`":
        return literal[1:-1].replace("\r", "")
    text = _ESCAPE.sub(lambda match: _decode_escape(match, at), literal[1:-1])
    return text.encode(errors="surrogateescape").decode(errors="replace")


def _decode_escape(match: re.Match[str], at: int) -> str:
    """Decode one Go escape sequence. Raise `GoTemplateSyntaxError` if the sequence is invalid."""
    octal, byte, short, long, character = match.groups()
    if character:
        if character not in _CHARACTERS:
            raise GoTemplateSyntaxError(f"{match[0]} is not a valid Go escape sequence", at)
        return _CHARACTERS[character]
    code = int(octal, 8) if octal else int(byte or short or long, 16)
    if (octal and code > 0xFF) or code > 0x10FFFF or 0xD800 <= code < 0xE000:
        raise GoTemplateSyntaxError(f"{match[0]} is not a valid character", at)
    # \xff and \377 stand for bytes, which `surrogateescape` keeps in this form
    return chr(0xDC00 + code) if (octal or byte) and code > 0x7F else chr(code)


def parse_char_literal(literal: str, at: int) -> int:
    """Return the code point of a single-quoted character literal."""
    text = "'" if literal == r"'\''" else parse_string_literal(f'"{literal[1:-1]}"', at)
    if len(text) != 1 or '\\"' in literal:
        raise GoTemplateSyntaxError(f"{literal} is not a single character; use double quotes for strings", at)
    return ord(text)


def format_string_literal(text: str) -> str:
    """Format a string as a Go string literal, as %q does."""
    return '"' + "".join(map(_escape_character, text)) + '"'


def _escape_character(character: str) -> str:
    if character in _ESCAPES:
        return _ESCAPES[character]
    # the two noncharacters around a placeholder stand for text that is printable
    if character.isprintable() or character in "\ufdd0\ufdd1":
        return character
    code = ord(character)
    if code < 0x80:
        return f"\\x{code:02x}"
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"
