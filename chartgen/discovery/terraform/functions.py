"""Terraform functions that are commonly used to build Helm values. The first argument is the call's location."""

import re
from collections.abc import Callable, Iterator
from dataclasses import replace

from chartgen.discovery.segments import LINE
from chartgen.discovery.terraform import encoding
from chartgen.discovery.terraform.scope import Function
from chartgen.discovery.terraform.text import Location, Text
from chartgen.discovery.terraform.value import (
    MAX_SIZE,
    Entry,
    NotKnownError,
    Opaque,
    Value,
    make_set,
    make_string,
    redact_value,
)


def _call_try(_call: Location, first: Value, *others: Value) -> Value:
    return next((value for value in (first, *others) if not _has_error(value)), first)


def _call_can(call: Location, value: Value) -> Value:
    if not _has_error(value):
        # an unknown part may still turn out to be an error
        value.as_plain()
    return Value(not _has_error(value), call)


def _has_error(value: Value) -> bool:
    return value.is_error or any(map(_has_error, value.children))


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
    entries = {key: entry for value in maps if value.data is not None for key, entry in value.as_map().items()}
    return Value(entries, call)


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


def _call_zipmap(call: Location, keys: Value, values: Value) -> Value:
    pairs = zip(keys.as_list(), values.as_list(), strict=False)
    return Value({key.as_string(): Entry(key, value) for key, value in pairs}, call)


def _call_join(call: Location, separator: Value, values: Value) -> Value:
    texts = [text for item in values.as_list() for text in (separator.as_text(), item.as_text())]
    return _concatenate_texts(iter(texts[1:]), call)


def _call_split(call: Location, separator: Value, value: Value) -> Value:
    if not separator.as_string():
        raise NotKnownError("chartgen does not evaluate split() with an empty separator")
    return Value([make_string(part, value.location) for part in value.as_string().split(separator.as_string())], call)


def _call_format(call: Location, template: Value, *arguments: Value) -> Value:
    """Evaluate `format()` with the verbs `%s`, `%d`, `%v` and `%t`."""
    remaining = iter(arguments)

    def format_verb(verb: str) -> Text:
        if verb == "%%":
            return Text.from_string("%", template.location)
        if verb not in ("%s", "%d", "%v", "%t") or (argument := next(remaining, None)) is None:
            raise NotKnownError("chartgen does not evaluate this format() string")
        return argument.as_text()

    template.as_string()
    return _replace_matches(call, template, "%.?", format_verb)


def _call_replace(call: Location, value: Value, search: Value, replacement: Value) -> Value:
    if re.fullmatch(r"/.*/|", search.as_string(), re.DOTALL):
        raise NotKnownError("chartgen does not evaluate regular expressions")
    # an unknown piece could contain a match
    value.as_string()
    return _replace_matches(call, value, re.escape(search.as_string()), lambda _: replacement.as_text())


def _call_indent(call: Location, width: Value, value: Value) -> Value:
    text, spaces = value.as_text(), " " * min(int(width.as_number()), 1000)
    lines = [line.span() for line in LINE.finditer(text.string)]
    return _concatenate_texts((_pad_line(text.slice(*line), spaces) for line in lines), call)


def _pad_line(line: Text, spaces: str) -> Text:
    """Append spaces after a line's newline, in the same conditional branch as the newline."""
    return Text((*line.pieces, line.pieces[-1]._replace(text=spaces))) if line.string.endswith("\n") else line


def _replace_matches(call: Location, value: Value, pattern: str, substitute: Callable[[str], Text]) -> Value:
    """Replace each match in a string. The other text keeps its locations."""
    text = value.as_text()

    def generate_parts() -> Iterator[Text]:
        offset = 0
        for match in re.finditer(pattern, text.string):
            yield from (text.slice(offset, match.start()), substitute(match[0]))
            offset = match.end()
        yield text.slice(offset, len(text.string))

    return _concatenate_texts(generate_parts(), call)


def _concatenate_texts(texts: Iterator[Text], location: Location) -> Value:
    """Concatenate strings. Raise `NotKnownError` as soon as the result exceeds `MAX_SIZE`."""
    parts, size = [], 0
    for text in texts:
        parts.append(text)
        size += len(text.string) + 10 * len(text.pieces)
        if size > MAX_SIZE:
            raise NotKnownError("the value is too large to evaluate")
    return Value(Text.concatenate(parts), location)


def _trim_patterns(value: Value, *, prefix: str = "", suffix: str = "") -> Value:
    """Remove the regular expression `prefix` from the start of a string, and `suffix` from its end."""
    text = value.as_text()
    start = match.end() if (match := re.match(prefix, text.string)) else 0
    end = match.start() if (match := re.compile(suffix + r"\Z").search(text.string, start)) else len(text.string)
    return Value(text.slice(start, end), value.location)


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
    "sort": lambda call, values: Value(sorted(values.as_list(), key=Value.as_string), call),
    "values": lambda call, value: Value([entry.value for entry in value.as_entries()], call),
    "zipmap": _call_zipmap,
    # strings
    "chomp": lambda _, value: _trim_patterns(value, suffix=r"(?<![\r\n])[\r\n]*"),
    "endswith": lambda call, value, suffix: Value(value.as_string().endswith(suffix.as_string()), call),
    "format": _call_format,
    "indent": _call_indent,
    "join": _call_join,
    "lower": lambda _, value: make_string(value.as_string().lower(), value.location),
    "replace": _call_replace,
    "split": _call_split,
    "startswith": lambda call, value, prefix: Value(value.as_string().startswith(prefix.as_string()), call),
    "trimprefix": lambda _, value, prefix: _trim_patterns(value, prefix=re.escape(prefix.as_string())),
    "trimspace": lambda _, value: _trim_patterns(value, prefix=r"\s*", suffix=r"(?<!\s)\s*"),
    "trimsuffix": lambda _, value, suffix: _trim_patterns(value, suffix=re.escape(suffix.as_string())),
    "upper": lambda _, value: make_string(value.as_string().upper(), value.location),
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
