"""Reads settings whose text contains YAML or JSON, so that the content is checked like other values.

The official chart accepts many maps and lists only as text, in which Helm expands templates. The expanded text is
checked. Placeholders in it match anything; if only Helm can expand the text, it is not checked.
"""

import json
import re
from bisect import bisect_right
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen import schema, values
from chartgen.findings import Finding, Path, Rejected, Span, dotted
from chartgen.schema import templated, validator
from chartgen.values import placeholders, source, tree
from chartgen.values.source import Source

# replaces each character of a placeholder (a private character of Unicode, which no text has)
_UNKNOWN = "\ue000"

# the place in a file of the character at an offset of a text
Place = Callable[[int], Span]


class Opened(NamedTuple):
    """The user's values, in which text is replaced by its content.

    `effective` are these values with the defaults, `sources` has the places in the text, `findings` are errors in
    the text.
    """

    values: Mapping[str, Any]
    effective: Mapping[str, Any]
    paths: frozenset[Path]
    sources: tuple[Source, ...]
    findings: tuple[Finding, ...]


def opened(user: Mapping[str, Any], effective: Mapping[str, Any], sources: Sequence[Source]) -> Opened:
    """The values with the content of all texts. Templates in texts read `effective`."""
    whole = user
    places: dict[Path, Source] = {}
    findings: list[Finding] = []
    for path, text, kind in _texts(user):
        try:
            content = _content(path, text, kind, effective, sources)
        except Rejected as rejected:
            findings += rejected.diagnostics
            continue
        if content is not None:
            whole = tree.replaced(whole, path, content.data)
            places[path] = content._replace(data={})
    paths = frozenset(places)
    return Opened(whole, _with_texts(whole, effective, paths), paths, tuple(places.values()), tuple(findings))


def _content(
    path: Path, written: str, kind: str, effective: Mapping[str, Any], sources: Sequence[Source]
) -> Source | None:
    """The content of a text, with its places in the file; None if it is not checked here. Raises Rejected."""
    used = _used(path, written, kind, effective)
    if used is None:
        return None
    plain, origin = used
    owner = _owner(path, sources)
    in_file = _place(path, written, owner)
    # an error at the end of the text may be in the line after the last one
    lines = [*_line_starts(plain), len(plain)]

    def place(span: Span) -> Span:
        """The place in the file of one in the text."""
        return in_file(min(origin(lines[min(span.line, len(lines)) - 1] + span.column - 1), len(written)))

    try:
        read = _read(plain, kind)
    except Rejected as rejected:
        if "{{" in written and kind == "yaml":
            # there is a separate rule for templates whose result is not YAML
            return None
        findings = []
        for finding in rejected.diagnostics:
            message, places = f"in {dotted(path)}: {finding.message}", tuple(map(place, finding.spans))
            findings.append(finding._replace(message=message, path=(*path, *finding.path), spans=places))
        raise Rejected(findings) from None
    if read.data is None:
        return None
    if not isinstance(read.data, (dict, list)) and kind == "yaml":
        message, found = f"the text in {dotted(path)} is not a map or list", json.dumps(read.data, ensure_ascii=False)
        expected = "YAML such as `key: value`"
        wrong = Finding("wrong-type", message, path=path, spans=(in_file(0),), found=found[:80], expected=expected)
        raise Rejected([wrong])
    spans = {(*path, *inner): place(span) for inner, span in read.spans.items()}
    value_spans = {(*path, *inner): place(span) for inner, span in read.value_spans.items() if inner}
    return Source(owner.name if owner else "", read.data, spans, value_spans)


def _with_texts(whole: Mapping[str, Any], effective: Mapping[str, Any], paths: Collection[Path]) -> Mapping[str, Any]:
    """The effective values with the content of the texts at `paths`. A text replaces a default; a map is merged with it."""
    changed = {str(path[0]) for path in paths}
    defaults = schema.defaults()
    opened: Mapping[str, Any] = values.effective(
        {key: whole[key] for key in changed}, {key: defaults[key] for key in changed if key in defaults}
    )
    for path in paths:
        opened = tree.replaced(opened, path, tree.at(whole, path))
    return {key: opened[key] if key in changed else item for key, item in effective.items()}


def check(texts: Opened, sources: Sequence[Source]) -> list[Finding]:
    """The errors in the texts, each at its place."""
    findings = [finding._replace(weight="harmful") for finding in texts.findings]
    # all other sections were checked before
    if validator.fits({key: texts.effective[key] for key in {str(path[0]) for path in texts.paths}}):
        return findings
    for finding in validator.check(texts.effective, [*sources, *texts.sources]):
        inside = any(path in texts.paths for path in tree.upwards(finding.path))
        if inside and not any(
            _UNKNOWN in str(part) for part in (*finding.path, tree.at(texts.effective, finding.path))
        ):
            # `chartgen fix` cannot change text inside a value
            finding = finding._replace(fix=None, weight="harmful")
            for name in ("message", "found", "hint"):
                if _UNKNOWN in (text := getattr(finding, name)):
                    finding = finding._replace(**{name: re.sub(f"{_UNKNOWN}+", "{{ }}", text)})
            findings.append(finding)
    return findings


def select_valid_yaml(texts: Opened, findings: Sequence[Finding]) -> dict[Path, Any]:
    """Return the content of the YAML strings without `findings`, by path."""
    invalid = {path for finding in findings for path in tree.upwards(finding.path)}
    paths = (path for path in texts.paths - invalid if schema.texts()[templated.setting(path)] == "yaml")
    return {path: tree.at(texts.values, path) for path in paths}


def at_offset(path: Path, offset: int, sources: Sequence[Source]) -> tuple[Span, ...]:
    """The place of the character at an offset of the text at `path`; () if no source has it."""
    owner = _owner(path, sources)
    text = tree.at(owner.data, path) if owner else None
    return (_place(path, text, owner)(offset),) if isinstance(text, str) else ()


def _texts(user: Mapping[str, Any]) -> Iterator[tuple[Path, str, str]]:
    """(path, text, format: `yaml` or `json`) of each value that is text instead of a map or list."""
    for path, value in tree.walk(user):
        kind = schema.texts().get(templated.setting(path))
        if kind and isinstance(value, str) and value.strip() not in _NO_TEXT:
            yield path, value, kind


# text without content, such as the defaults
_NO_TEXT = ("", "{}", "[]")


def _used(path: Path, text: str, kind: str, effective: Mapping[str, Any]) -> tuple[str, Callable[[int], int]] | None:
    """The text as the chart uses it, and a function that converts offsets in it to offsets in the original text.

    None if only Helm can expand it, or if a rule reports an error in it.
    """
    used: Any
    if kind == "json":
        used = templated.config(effective, text)
    elif "{{" not in text or templated.setting(path) not in templated.paths():
        return text, lambda offset: offset
    else:
        # few values contain templates
        from chartgen.schema import template_results

        used = template_results.expanded(text, template_results.compile_data(effective))
        used = None if used and used.missing else used
    if used is None:
        return None
    # the replacement has the same length, to keep the positions
    return placeholders.PLACEHOLDER.sub(lambda found: _UNKNOWN * len(found[0]), used.text), used.origin


def _line_starts(text: str) -> list[int]:
    """The offset of each line."""
    return [0, *(match.end() for match in re.finditer("\n", text))]


def _read(text: str, kind: str) -> Source:
    """The content of the text, with places in it. Raises Rejected."""
    if kind == "yaml":
        return source.read_text(text, "text", any_shape=True)
    try:
        data = json.loads(text)
    except (ValueError, RecursionError):
        # a rule reports invalid JSON
        return Source("text", None)
    try:
        return source.read_text(text, "text", any_shape=True)._replace(data=data)
    except Rejected as rejected:
        if all(finding.code == "duplicate-key" for finding in rejected.diagnostics):
            raise
        # JSON that YAML cannot express, such as surrogates: the data is right, but has no places
        return Source("text", data)


def _owner(path: Path, sources: Sequence[Source]) -> Source | None:
    return next((source_ for source_ in reversed(sources) if path in source_.spans), None)


def _place(path: Path, text: str, owner: Source | None) -> Place:
    """Converts offsets in the text to places in the file, or to the place of the value if that is impossible."""
    if owner is None:
        return lambda offset: Span("<values>", 0, 0)
    (whole,), value = values.value_spans_of(path, [owner]), owner.value_spans.get(path)
    if value is None or not owner.lines:
        return lambda offset: whole
    # the text begins after its anchor and tag
    start = re.compile(r"(?:[&!]\S*\s+)*").match(value.text, value.column - 1)
    first = start.end() if start else value.column - 1
    if value.text[first : first + 1] == "|":
        return _in_block(text, value, owner, whole)
    columns = _columns(text, value.text, first)
    return lambda offset: _word(owner.name, value.line, value.text, columns[offset]) if columns else whole


def _in_block(text: str, value: Span, owner: Source, whole: Span) -> Place:
    """The places in a block of text: its lines follow the header, indented."""
    starts, lines = _line_starts(text), text.rstrip("\n").split("\n")

    def place(offset: int) -> Span:
        # errors at the end of the text are shown at the end of its last line
        number = min(bisect_right(starts, offset), len(lines))
        line, there = lines[number - 1], value.line + number
        if there > len(owner.lines) or not owner.lines[there - 1].endswith(line):
            return whole
        shown = owner.lines[there - 1]
        column = len(shown) - len(line) + min(offset - starts[number - 1], len(line)) + 1
        return _word(owner.name, there, shown, column)

    return place


def _word(source: str, number: int, line: str, column: int) -> Span:
    """The word, quoted text or single character at a column."""
    match = re.compile(r'"(?:[^"\\]|\\.)*"|\\"(?:(?!\\").)*\\"|\'[^\']*\'|[\w./$-]+').match(line, column - 1)
    return Span(source, number, column, column + (len(match[0]) if match else 1), line)


# the lengths of escapes in double quotes; all others have two characters
_ESCAPES = {"x": 4, "u": 6, "U": 10}


def _columns(text: str, line: str, place: int) -> list[int] | None:
    """The column of each character of a scalar, and of its end; None if the scalar has several lines."""
    quote = line[place : place + 1]
    if quote in ('"', "'"):
        place += 1
    columns = []
    for character in text:
        columns.append(place + 1)
        if quote == '"' and line[place : place + 1] == "\\":
            place += _ESCAPES.get(line[place + 1 : place + 2], 2)
        elif quote == "'" and line[place : place + 2] == "''":
            place += 2
        elif line[place : place + 1] == character:
            place += 1
        else:
            return None
    return [*columns, place + 1]
