"""Layers from a release's `set`, `set_list`, `set_sensitive` and `set_wo`."""

import re
from collections.abc import Mapping

from chartgen.discovery.deployment import Layer
from chartgen.discovery.layers import build_unknown_layer, parse_assignment_layer, parse_text_layer
from chartgen.discovery.segments import Segment
from chartgen.discovery.terraform.partial_values import get_possible_value
from chartgen.discovery.terraform.text import Text
from chartgen.discovery.terraform.value import NotKnownError, Value, make_unknown

# from lowest to highest precedence; the provider removed `set_string` in 2020
SET_ARGUMENTS = ("set", "set_list", "set_sensitive", "set_wo", "set_string")
SENSITIVE_ARGUMENTS = ("set_sensitive", "set_wo")

# the complete keys before the last dot of an assignment's name
_PARENT_KEYS = re.compile(r"((?:\\.|[^\\])+)\.", re.DOTALL)


def build_set_layer(argument: str, assignment: Value) -> Layer:
    """Return the layer for one `set`-style entry with `name`, `value` and `type`, or an unknown layer on failure."""
    possible = get_possible_value(assignment)
    try:
        entries = (possible or assignment).as_map()
        fields = {name: entry.value for name, entry in entries.items() if entry.value.data is not None}
        if possible and "value" in fields:
            fields["value"] = make_unknown(assignment.reason, fields["value"].location)
        if "name" not in fields:
            raise NotKnownError("the assignment has no name")
        return _parse_assignment(argument, fields)
    except NotKnownError as error:
        return build_unknown_layer(assignment.location.to_span(), str(error))


def _parse_assignment(argument: str, fields: Mapping[str, Value]) -> Layer:
    """Return the layer for the `name`, `value` and `type` of one assignment."""
    name, kind = fields["name"], fields.get("type")
    if name.reason:
        return _parse_partial_name(name)
    key = _to_segment(name)
    if "value" not in fields:
        return parse_assignment_layer(key, Segment(None, key.span, "the value is null"))
    if kind and kind.reason:
        return parse_assignment_layer(key, Segment(None, kind.location.to_span(), kind.reason))
    if kind and kind.as_string() == "literal":
        return _parse_literal(key, _to_segment(fields["value"]))
    value = _join_items(fields["value"]) if argument == "set_list" else _to_segment(fields["value"])
    is_string = argument == "set_string" or (kind is not None and kind.as_string() == "string")
    layer = parse_assignment_layer(key, value, "set-string" if is_string else "set")
    return _locate_items(layer, fields["value"]) if argument == "set_list" else layer


def _parse_literal(key: Segment, value: Segment) -> Layer:
    """Return the layer for a `set` entry with `type = "literal"`, which replaces a top-level key with parsed YAML."""
    layer = parse_text_layer(key.span.source, [key, Segment(": ", value.span), value])
    edits = tuple(((name,), data) for name, data in layer.source.data.items())
    return layer._replace(source=layer.source._replace(edits=edits))


def _parse_partial_name(name: Value) -> Layer:
    """Return the layer for a partly unknown name: `global.extraLabels.${x}` makes `global.extraLabels` unknown."""
    text = name.as_text()
    known = next(index for index, piece in enumerate(text.pieces) if piece.reason or piece.guards)
    span = name.location.to_span()
    if match := _PARENT_KEYS.match(Text(text.pieces[:known]).string):
        return parse_assignment_layer(Segment(match[1], span), Segment(None, span, name.reason))
    return build_unknown_layer(span, name.reason)


def _to_segment(value: Value) -> Segment:
    return Segment(None if value.reason else value.as_string(), value.location.to_span(), value.reason)


def _join_items(items: Value) -> Segment:
    """Format a list in Helm's `--set` syntax, `{a,b}`. The result is unknown if any item is unknown or empty."""
    try:
        strings = [item.as_string() for item in items.as_list()]
        if "" in strings:
            raise NotKnownError("the list has an empty item, which some Helm provider versions drop")
    except NotKnownError as error:
        return Segment(None, items.location.to_span(), str(error))
    return Segment(f"{{{','.join(strings)}}}", items.location.to_span())


def _locate_items(layer: Layer, items: Value) -> Layer:
    """Return a `set_list` layer with a span for each item, unless Helm splits an item at a comma."""
    spans = {
        (*path, index): item.location.to_span()
        for path, value in layer.source.edits
        if isinstance(value, list) and len(value) == len(items.children)
        for index, item in enumerate(items.children)
    }
    source = layer.source
    return layer._replace(
        source=source._replace(spans={**source.spans, **spans}, value_spans={**source.value_spans, **spans})
    )
