"""Terraform's string functions. The first argument is the call's location."""

import json
import posixpath
import re
from collections.abc import Callable, Iterator

from chartgen.discovery.segments import LINE
from chartgen.discovery.terraform.scope import Function
from chartgen.discovery.terraform.text import Location, Text
from chartgen.discovery.terraform.value import MAX_SIZE, NotKnownError, Opaque, Value, make_string


def _call_join(call: Location, separator: Value, values: Value) -> Value:
    texts = [text for item in values.as_list() for text in (separator.as_text(), item.as_text())]
    return _concatenate_texts(iter(texts[1:]), call)


def _call_split(call: Location, separator: Value, value: Value) -> Value:
    if not separator.as_string():
        raise NotKnownError("chartgen does not evaluate split() with an empty separator")
    return Value([make_string(part, value.location) for part in value.as_string().split(separator.as_string())], call)


def _call_format(call: Location, template: Value, *arguments: Value) -> Value:
    """Evaluate `format()` with the verbs `%s`, `%q`, `%d`, `%v` and `%t`."""
    remaining = iter(arguments)

    def format_verb(verb: str) -> Text:
        if verb == "%%":
            return Text.from_string("%", template.location)
        if verb not in ("%s", "%q", "%d", "%v", "%t") or (argument := next(remaining, None)) is None:
            raise NotKnownError("chartgen does not evaluate this format() string")
        if verb == "%q":
            quoted = re.sub("[<>&]", lambda match: f"\\u{ord(match[0]):04x}", json.dumps(_require_plain_text(argument)))
            return Text.from_string(quoted, argument.location)
        return argument.as_text()

    template.as_string()
    return _replace_matches(call, template, "%.?", format_verb)


def _call_formatlist(call: Location, template: Value, *arguments: Value) -> Value:
    """Evaluate `formatlist()`, which formats once for each item of the arguments that are lists."""
    for argument in arguments:
        if isinstance(argument.data, Opaque):
            # it may be a list of any length
            raise argument.make_error("a value")
    lengths = {len(argument.data) for argument in arguments if isinstance(argument.data, list)} or {1}
    if len(lengths) > 1:
        raise NotKnownError("the lists differ in length", is_error=True)
    count = lengths.pop()
    if count * (template.size + sum(item.size for item in arguments if not item.children)) > MAX_SIZE:
        raise NotKnownError("the value is too large to evaluate")
    rows = ([item.children[index] if item.children else item for item in arguments] for index in range(count))
    return Value([_call_format(call, template, *row) for row in rows], call)


def _call_substr(_call: Location, value: Value, offset: Value, length: Value) -> Value:
    string, start, count = _require_plain_text(value), int(offset.as_number()), int(length.as_number())
    # Terraform ignores a length of 0 if the offset is negative
    is_open_ended = count < 0 or (count == 0 and start < 0)
    start = max(len(string) + start, 0) if start < 0 else start
    return Value(value.as_text().slice(start, len(string) if is_open_ended else start + count), value.location)


def _call_title(_call: Location, value: Value) -> Value:
    return make_string(re.sub(r"\b\w", lambda match: match[0].upper(), _require_plain_text(value)), value.location)


def _call_basename(_call: Location, path: Value) -> Value:
    string = path.as_string()
    return make_string(posixpath.basename(string.rstrip("/")) or string[:1] or ".", path.location)


def _call_dirname(_call: Location, path: Value) -> Value:
    return make_string(posixpath.normpath(posixpath.dirname(re.sub("/+", "/", path.as_string()))), path.location)


def _require_plain_text(value: Value) -> str:
    """Return a string of printable ASCII. For other characters, Python's results may differ from Terraform's."""
    if not (value.as_string().isascii() and value.as_string().isprintable()):
        raise NotKnownError("chartgen evaluates this function only for printable ASCII characters")
    return value.as_string()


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
    # what remains of a sensitive word may be a number
    text = Text(tuple(piece._replace(is_word=False) for piece in value.as_text().pieces))
    start = match.end() if (match := re.match(prefix, text.string)) else 0
    end = match.start() if (match := re.compile(suffix + r"\Z").search(text.string, start)) else len(text.string)
    return Value(text.slice(start, end), value.location)


STRING_FUNCTIONS: dict[str, Function] = {
    "basename": _call_basename,
    "chomp": lambda _, value: _trim_patterns(value, suffix=r"(?<![\r\n])[\r\n]*"),
    "dirname": _call_dirname,
    "endswith": lambda call, value, suffix: Value(value.as_string().endswith(suffix.as_string()), call),
    "format": _call_format,
    "formatlist": _call_formatlist,
    "indent": _call_indent,
    "join": _call_join,
    "lower": lambda _, value: make_string(value.as_string().lower(), value.location),
    "replace": _call_replace,
    "split": _call_split,
    "startswith": lambda call, value, prefix: Value(value.as_string().startswith(prefix.as_string()), call),
    "strcontains": lambda call, value, part: Value(part.as_string() in value.as_string(), call),
    "substr": _call_substr,
    "title": _call_title,
    "trim": lambda _, value, cutset: make_string(value.as_string().strip(cutset.as_string()), value.location),
    "trimprefix": lambda _, value, prefix: _trim_patterns(value, prefix=re.escape(prefix.as_string())),
    "trimspace": lambda _, value: _trim_patterns(value, prefix=r"\s*", suffix=r"(?<!\s)\s*"),
    "trimsuffix": lambda _, value, suffix: _trim_patterns(value, suffix=re.escape(suffix.as_string())),
    "upper": lambda _, value: make_string(value.as_string().upper(), value.location),
}
