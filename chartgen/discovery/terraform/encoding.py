"""`yamlencode`, `jsonencode` and their inverses. Every key and scalar keeps its location."""

import json
import re
from collections.abc import Iterator
from typing import Any

from chartgen.discovery.terraform.partial_values import flatten_partial_maps
from chartgen.discovery.terraform.text import UNKNOWN_TEXT, Location, Piece, Text
from chartgen.discovery.terraform.value import Entry, NotKnownError, Opaque, Value, make_string, make_unknown
from chartgen.findings import KeyPath, Rejected, Span
from chartgen.values import source

# characters that JSON allows in a string, but YAML does not
_UNPRINTABLE = r"[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]"


def encode_yaml(_call: Location, value: Value) -> Value:
    """Encode a value in Terraform's block style, with quoted keys and strings."""
    return Value(Text(tuple(_iter_yaml_pieces(flatten_partial_maps(value), ""))), value.location)


def encode_json(_call: Location, value: Value) -> Value:
    return Value(Text(tuple(_iter_json_pieces(flatten_partial_maps(value)))), value.location)


def _iter_yaml_pieces(value: Value, indent: str) -> Iterator[Piece]:
    """Yield the pieces of a value's YAML encoding, ending in a newline. `indent` precedes every line but the first."""
    if not isinstance(value.data, list | dict) or not value.data:
        yield from (*_iter_json_pieces(value), Piece("\n", value.location))
        return
    for index, (key, item) in enumerate(value.as_entries()):
        if index:
            yield Piece(indent, key.location)
        if isinstance(value.data, list):
            yield Piece("- ", item.location)
            yield from _iter_yaml_pieces(item, indent + "  ")
            continue
        inner = indent if isinstance(item.data, list) else indent + "  "
        is_block = isinstance(item.data, list | dict) and item.data
        yield from (_encode_scalar(key), Piece(f":\n{inner}" if is_block else ": ", key.location))
        yield from _iter_yaml_pieces(item, inner)


def _iter_json_pieces(value: Value) -> Iterator[Piece]:
    """Yield the pieces of a value's compact JSON encoding."""
    if not isinstance(value.data, list | dict):
        yield _encode_scalar(value, escaped=f"[<>&]|{_UNPRINTABLE}")
        return
    is_map = isinstance(value.data, dict)
    yield Piece("{" if is_map else "[", value.location)
    for index, (key, item) in enumerate(value.as_entries()):
        if index:
            yield Piece(",", value.location)
        if is_map:
            yield from (_encode_scalar(key), Piece(": " if key.reason else ":", key.location))
        yield from _iter_json_pieces(item)
    yield Piece("}" if is_map else "]", value.location)


def _encode_scalar(value: Value, escaped: str = _UNPRINTABLE) -> Piece:
    if value.reason:
        is_word = isinstance(value.data, Opaque) and value.data.is_word
        return Piece(UNKNOWN_TEXT, value.location, value.reason, is_word=is_word)
    text = json.dumps(value.data.string if isinstance(value.data, Text) else value.data, ensure_ascii=False)
    return Piece(re.sub(escaped, lambda match: f"\\u{ord(match[0]):04x}", text), value.location)


def decode_yaml_or_json(_call: Location, value: Value) -> Value:
    """Implement `yamldecode` and `jsondecode`, keeping source locations.

    A scalar that contains unknown text decodes to an unknown value. Raise `NotKnownError` if the string is invalid or
    if unknown text may change its structure.
    """
    text = value.as_text()
    if any(piece.guards for piece in text.pieces) or re.search(f"(?m)^[ \t]*{UNKNOWN_TEXT}", text.string):
        raise NotKnownError(text.reason)
    try:
        decoded = source.read_text(text.string, value.location.document.name, any_shape=True)
    except Rejected:
        raise NotKnownError(text.reason or "chartgen cannot decode this string as YAML or JSON") from None
    line_offsets = [0, *(match.end() for match in re.finditer("\n", text.string))]

    def locate_span(span: Span | None) -> Location:
        if span is None or not 0 < span.line <= len(line_offsets):
            return value.location
        offset = line_offsets[span.line - 1] - 1
        return text.locate(offset + span.column, offset + span.end_column) or value.location

    def convert_to_value(data: Any, path: KeyPath) -> Value:
        """Convert decoded data to a Terraform value with source locations."""
        location = locate_span(decoded.value_spans.get(path))
        if isinstance(data, list):
            return Value([convert_to_value(item, (*path, index)) for index, item in enumerate(data)], location)
        if UNKNOWN_TEXT in (" ".join(data) if isinstance(data, dict) else str(data)):
            return make_unknown(text.reason or "chartgen cannot decode this string as YAML or JSON", location)
        if isinstance(data, dict):
            keys = {key: make_string(key, locate_span(decoded.spans.get((*path, key)))) for key in data}
            return Value(
                {key: Entry(keys[key], convert_to_value(item, (*path, key))) for key, item in data.items()}, location
            )
        return make_string(data, location) if isinstance(data, str) else Value(data, location)

    return convert_to_value(decoded.data, ())
