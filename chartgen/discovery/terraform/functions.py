"""Terraform functions that are commonly used to build Helm values. The first argument is the call's location."""

from collections.abc import Callable
from dataclasses import replace

from chartgen.discovery.terraform import encoding
from chartgen.discovery.terraform.partial_values import get_possible_value, list_partial_entries, merge_entries
from chartgen.discovery.terraform.scope import Function
from chartgen.discovery.terraform.string_functions import STRING_FUNCTIONS
from chartgen.discovery.terraform.text import Location, Text
from chartgen.discovery.terraform.value import (
    Entry,
    NotKnownError,
    Opaque,
    Value,
    make_set,
    redact_value,
)

# Terraform's own limit
_MAX_RANGE_LENGTH = 1024


def _call_try(_call: Location, first: Value, *others: Value) -> Value:
    return next((value for value in (first, *others) if not _has_error(value)), first)


def _call_can(call: Location, value: Value) -> Value:
    if not _has_error(value):
        # an unknown part may still turn out to be an error
        value.as_plain()
    return Value(not _has_error(value), call)


def _has_error(value: Value) -> bool:
    return value.is_error or (not get_possible_value(value) and any(map(_has_error, value.children)))


def _call_coalesce(_call: Location, first: Value, *others: Value) -> Value:
    return next((value for value in (first, *others) if not _is_blank(value)), first)


def _call_coalescelist(_call: Location, first: Value, *others: Value) -> Value:
    return next((value for value in (first, *others) if value.as_list()), first)


def _is_blank(value: Value) -> bool:
    """Return whether a value is null or the empty string."""
    if isinstance(value.data, Text) and any(
        piece.text and not piece.reason and not piece.guards for piece in value.data.pieces
    ):
        return False
    if value.reason:
        raise value.make_error("a value")
    return value.data is None or isinstance(value.data, Text)


def _call_compact(call: Location, values: Value) -> Value:
    items = [item for item in values.as_partial_list() if item.reason or not _is_blank(item)]
    reason = next((item.reason for item in items if item.reason), "")
    return Value(Opaque(reason, items=tuple(items)) if reason else items, call)


def _call_concat(call: Location, *lists: Value) -> Value:
    for value in lists:
        if value.is_error:
            raise value.make_error("a list")
    items = [item for value in lists for item in value.as_partial_list()]
    reason = next((value.reason for value in lists if value.reason), "")
    return Value(Opaque(reason, items=tuple(items)) if reason else items, call)


def _call_distinct(call: Location, values: Value) -> Value:
    """Evaluate `distinct()`. If an item is unknown, so is the number of items, and all of them are kept."""
    items = values.as_list()
    try:
        return Value([*{repr(item.as_plain()): item for item in items}.values()], call)
    except NotKnownError as error:
        return Value(replace(error.opaque, items=tuple(items)), call)


def _call_flatten(call: Location, values: Value) -> Value:
    if isinstance(values.data, Opaque):
        return values
    items = values.as_list()
    lists = (
        _call_flatten(call, item) if isinstance(item.data, list | Opaque) else Value([item], call) for item in items
    )
    return _call_concat(call, *lists)


def _call_merge(call: Location, *maps: Value) -> Value:
    entries = [entry for value in maps if value.data is not None for entry in list_partial_entries(value)]
    return merge_entries(entries, call)


def _call_lookup(_call: Location, collection: Value, key: Value, default: Value | None = None) -> Value:
    if entry := collection.as_map().get(key.as_string()):
        return entry.value
    if default is None:
        raise NotKnownError("the key does not exist", is_error=True)
    return default


def _call_element(_call: Location, values: Value, index: Value) -> Value:
    if not values.as_list():
        raise values.make_error("a list with items")
    return values.as_list()[int(index.as_number()) % len(values.as_list())]


def _call_one(call: Location, values: Value) -> Value:
    if len(values.as_list()) > 1:
        raise values.make_error("at most one item")
    return next(iter(values.as_list()), Value(None, call))


def _call_length(call: Location, value: Value) -> Value:
    return Value(len(value.data if isinstance(value.data, list | dict) else value.as_string()), call)


def _call_range(call: Location, first: Value, limit: Value | None = None, step: Value | None = None) -> Value:
    start, stop = (first.as_number(), limit.as_number()) if limit else (0, first.as_number())
    increment = step.as_number() if step else 1 if start <= stop else -1
    if not (isinstance(start, int) and isinstance(stop, int) and isinstance(increment, int) and increment):
        raise NotKnownError("chartgen evaluates range() only for integers and a nonzero step")
    if not 0 <= (stop - start) / increment <= _MAX_RANGE_LENGTH:
        raise NotKnownError("Terraform rejects this range", is_error=True)
    return Value([Value(number, call) for number in range(start, stop, increment)], call)


def _call_zipmap(call: Location, keys: Value, values: Value) -> Value:
    pairs = zip(keys.as_list(), values.as_list(), strict=False)
    return Value({key.as_string(): Entry(key, value) for key, value in pairs}, call)


def _convert_unless_null(convert: Callable[[Value], bool | int | float | Text]) -> Function:
    """Return a Terraform function that applies `convert` to its argument and passes null through."""
    return lambda _, value: value if value.data is None else Value(convert(value), value.location)


FUNCTIONS: dict[str, Function] = {
    # collections
    "coalesce": _call_coalesce,
    "coalescelist": _call_coalescelist,
    "compact": _call_compact,
    "concat": _call_concat,
    "contains": lambda call, values, item: Value(item.as_plain() in map(Value.as_plain, values.as_list()), call),
    "distinct": _call_distinct,
    "element": _call_element,
    "flatten": _call_flatten,
    "keys": lambda call, value: Value([entry.key for entry in value.as_entries()], call),
    "length": _call_length,
    "lookup": _call_lookup,
    "max": lambda _, first, *others: max((first, *others), key=Value.as_number),
    "merge": _call_merge,
    "min": lambda _, first, *others: min((first, *others), key=Value.as_number),
    "one": _call_one,
    "range": _call_range,
    "sort": lambda call, values: Value(sorted(values.as_list(), key=Value.as_string), call),
    "values": lambda call, value: Value([entry.value for entry in value.as_entries()], call),
    "zipmap": _call_zipmap,
    # strings
    **STRING_FUNCTIONS,
    # encodings
    "jsondecode": encoding.decode_yaml_or_json,
    "jsonencode": encoding.encode_json,
    "yamldecode": encoding.decode_yaml_or_json,
    "yamlencode": encoding.encode_yaml,
    # types and errors
    "can": _call_can,
    "nonsensitive": lambda _, value: value,
    "sensitive": lambda _, value: redact_value(value),
    "tobool": _convert_unless_null(Value.as_bool),
    "tolist": lambda call, values: Value(list(values.as_list()), call),
    "tomap": lambda _, value: value,
    "tonumber": _convert_unless_null(Value.as_number),
    "toset": lambda call, values: make_set(values.as_list(), call),
    "tostring": _convert_unless_null(Value.as_text),
    "try": _call_try,
}
