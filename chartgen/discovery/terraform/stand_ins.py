"""Stand-ins for sensitive strings, so that their type can be checked although their text never leaves the reader."""

from collections.abc import Callable

from chartgen.discovery.deployment import Layer
from chartgen.discovery.terraform.text import Text
from chartgen.discovery.terraform.value import Opaque, Value

_STAND_IN = "sensitive"


def build_layer_with_stand_ins(build_layer: Callable[[Value], Layer], value: Value) -> Layer:
    """Return the layer for a value, with a `stand_in` layer if the value has sensitive words."""
    layer = build_layer(value)
    return layer._replace(stand_in=build_layer(_insert_stand_ins(value))) if _has_word(value) else layer


def _has_word(value: Value) -> bool:
    if isinstance(value.data, Text | Opaque):
        return not value.is_error and any(piece.is_word for piece in value.as_text().pieces)
    return any(map(_has_word, value.children))


def _insert_stand_ins(value: Value) -> Value:
    if not _has_word(value):
        return value
    if isinstance(value.data, list | dict):
        return value.map_children(_insert_stand_ins)
    pieces = (piece._replace(text=_STAND_IN, reason="") if piece.is_word else piece for piece in value.as_text().pieces)
    return Value(Text(tuple(pieces)), value.location)
