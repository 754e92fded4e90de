"""Parsing of YAML and JSON embedded in string values, so that the content is validated like other values.

The official chart accepts many maps and lists only as strings, in which Helm renders templates. The rendered string is
validated. Placeholders in it match anything; a string that only Helm can render is skipped.
"""

import json
import re
from bisect import bisect_right
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen import schema, values
from chartgen.findings import Finding, KeyPath, Rejected, Span, format_path
from chartgen.schema import templated
from chartgen.validation import validator
from chartgen.values import merging, placeholders, source, tree
from chartgen.values.source import Source

# replaces each character of a placeholder (a Unicode private-use character, not expected in values)
_PLACEHOLDER_FILLER = "\ue000"

# maps an offset in a string value to its location in the file
OffsetLocator = Callable[[int], Span]


class EmbeddedDocuments(NamedTuple):
    """The result of parsing the YAML and JSON strings in the user's values."""

    # the user's values, with each parsed string replaced by its content
    values: Mapping[str, Any]
    # `values` merged with the defaults
    effective: Mapping[str, Any]
    # the path of each parsed string
    paths: frozenset[KeyPath]
    # the locations of the keys and values inside the strings
    sources: tuple[Source, ...]
    # the parse errors
    findings: tuple[Finding, ...]


def parse_embedded_documents(
    user: Mapping[str, Any], effective: Mapping[str, Any], sources: Sequence[Source]
) -> EmbeddedDocuments:
    """Parse the YAML and JSON strings in the user's values, rendering their templates with `effective`."""
    parsed_values = user
    sources_by_path: dict[KeyPath, Source] = {}
    findings: list[Finding] = []
    for path, text, format_name in _iter_embedded_strings(user):
        try:
            content = _parse_embedded_document(path, text, format_name, effective, sources)
        except Rejected as rejected:
            findings += rejected.diagnostics
            continue
        if content is not None:
            parsed_values = tree.replace_value(parsed_values, path, content.data)
            sources_by_path[path] = content._replace(data={})
    paths = frozenset(sources_by_path)
    return EmbeddedDocuments(
        parsed_values,
        _merge_parsed_documents(parsed_values, effective, paths),
        paths,
        tuple(sources_by_path.values()),
        tuple(findings),
    )


def _parse_embedded_document(
    path: KeyPath, original: str, format_name: str, effective: Mapping[str, Any], sources: Sequence[Source]
) -> Source | None:
    """Parse a string into a source with file locations, or return None to skip it. Raise `Rejected` on errors."""
    rendered = _render_string(path, original, format_name, effective)
    if rendered is None:
        return None
    document, origin = rendered
    owner = _find_defining_source(path, sources)
    locate_offset = _make_offset_locator(path, original, owner)
    # an error at the end of the string may be on the line after the last one
    line_starts = [*_find_line_starts(document), len(document)]

    def locate_span(span: Span) -> Span:
        """Map a location in the rendered string to its location in the file."""
        return locate_offset(
            min(origin(line_starts[min(span.line, len(line_starts)) - 1] + span.column - 1), len(original))
        )

    try:
        parsed = _parse_document(document, format_name)
    except Rejected as rejected:
        if "{{" in original and format_name == "yaml" and placeholders.try_replace_name_actions(original) is None:
            # a rule reports invalid YAML from templates that do more than insert names
            return None
        findings = []
        for finding in rejected.diagnostics:
            message, locations = f"in {format_path(path)}: {finding.message}", tuple(map(locate_span, finding.spans))
            findings.append(replace(finding, message=message, path=(*path, *finding.path), spans=locations))
        raise Rejected(findings) from None
    if parsed.data is None:
        return None
    if not isinstance(parsed.data, (dict, list)) and format_name == "yaml":
        message, found = (
            f"{format_path(path)} must contain a YAML map or list",
            json.dumps(parsed.data, ensure_ascii=False),
        )
        expected = "YAML such as `key: value`"
        type_error = Finding(
            "wrong-type", message, path=path, spans=(locate_offset(0),), found=found[:80], expected=expected
        )
        raise Rejected([type_error])
    spans = {(*path, *inner_path): locate_span(span) for inner_path, span in parsed.spans.items()}
    value_spans = {
        (*path, *inner_path): locate_span(span) for inner_path, span in parsed.value_spans.items() if inner_path
    }
    return Source(owner.name if owner else "", parsed.data, spans, value_spans)


def _merge_parsed_documents(
    parsed_values: Mapping[str, Any], effective: Mapping[str, Any], paths: Collection[KeyPath]
) -> Mapping[str, Any]:
    """Return the effective values with the parsed strings at `paths`.

    A string replaces its default, whereas a map is merged with it.
    """
    changed_keys = {str(path[0]) for path in paths}
    defaults = schema.load_defaults()
    merged: Mapping[str, Any] = merging.apply_defaults(
        {key: parsed_values[key] for key in changed_keys},
        {key: defaults[key] for key in changed_keys if key in defaults},
    )
    for path in paths:
        merged = tree.replace_value(merged, path, tree.get_value(parsed_values, path))
    return {key: merged[key] if key in changed_keys else item for key, item in effective.items()}


def check_embedded_documents(documents: EmbeddedDocuments, sources: Sequence[Source]) -> list[Finding]:
    """Return the parse and schema errors in embedded documents, with their locations."""
    findings = [replace(finding, weight="harmful") for finding in documents.findings]
    # all other sections were checked before
    if validator.is_schema_valid({key: documents.effective[key] for key in {str(path[0]) for path in documents.paths}}):
        return findings
    for finding in validator.validate_values(documents.effective, [*sources, *documents.sources]):
        is_embedded = any(path in documents.paths for path in tree.iter_ancestors(finding.path))
        if is_embedded and not any(
            _PLACEHOLDER_FILLER in str(part)
            for part in (*finding.path, tree.get_value(documents.effective, finding.path))
        ):
            # `chartgen fix` cannot edit inside a string
            message, found, hint = (
                re.sub(f"{_PLACEHOLDER_FILLER}+", "{{ }}", text) if _PLACEHOLDER_FILLER in text else text
                for text in (finding.message, finding.found, finding.hint)
            )
            finding = replace(finding, fix=None, weight="harmful", message=message, found=found, hint=hint)
            findings.append(finding)
    return findings


def select_valid_yaml(documents: EmbeddedDocuments, findings: Sequence[Finding]) -> dict[KeyPath, Any]:
    """Return the parsed content of each YAML string that has no finding, by path."""
    invalid = {path for finding in findings for path in tree.iter_ancestors(finding.path)}
    paths = (
        path
        for path in documents.paths - invalid
        if schema.load_embedded_formats()[templated.format_path_pattern(path)] == "yaml"
    )
    return {path: tree.get_value(documents.values, path) for path in paths}


def locate_string_offset(path: KeyPath, offset: int, sources: Sequence[Source]) -> tuple[Span, ...]:
    """Return the location of an offset in the string at `path`, or () if no source has the string."""
    owner = _find_defining_source(path, sources)
    text = tree.get_value(owner.data, path) if owner else None
    return (_make_offset_locator(path, text, owner)(offset),) if isinstance(text, str) else ()


def _iter_embedded_strings(user: Mapping[str, Any]) -> Iterator[tuple[KeyPath, str, str]]:
    """Yield the path, string and format (`yaml` or `json`) of each string that stands for a map or list."""
    for path, value in tree.walk_tree(user):
        format_name = schema.load_embedded_formats().get(templated.format_path_pattern(path))
        if format_name and isinstance(value, str) and value.strip() not in _EMPTY_DOCUMENTS:
            yield path, value, format_name


# strings without content, such as the defaults
_EMPTY_DOCUMENTS = ("", "{}", "[]")


def _render_string(
    path: KeyPath, text: str, format_name: str, effective: Mapping[str, Any]
) -> tuple[str, Callable[[int], int]] | None:
    """Return the rendered string and a function that maps its offsets to offsets in the original string.

    Return None if only Helm can render it, or if a rule reports an error in it.
    """
    rendered: Any
    if format_name == "json":
        rendered = templated.render_config(effective, text)
    elif "{{" not in text or templated.format_path_pattern(path) not in templated.load_templated_paths():
        return text, lambda offset: offset
    else:
        # imported lazily: few values contain templates
        from chartgen.schema import template_results

        rendered = template_results.try_expand_template(text, template_results.create_build_time_context(effective))
        rendered = None if rendered and rendered.missing else rendered
    if rendered is None:
        return None
    # the replacement has the same length, to keep the positions
    return placeholders.PLACEHOLDER.sub(
        lambda match: _PLACEHOLDER_FILLER * len(match[0]), rendered.text
    ), rendered.find_source_offset


def _find_line_starts(text: str) -> list[int]:
    """Return the offset at which each line starts."""
    return [0, *(match.end() for match in re.finditer("\n", text))]


def _parse_document(text: str, format_name: str) -> Source:
    """Parse a YAML or JSON string, with locations relative to the string.

    Raise `Rejected` on invalid YAML or duplicate keys. For invalid JSON, which a rule reports, the data is None.
    """
    if format_name == "yaml":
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
        # JSON that YAML cannot express, such as surrogates: the data is correct but has no locations
        return Source("text", data)


def _find_defining_source(path: KeyPath, sources: Sequence[Source]) -> Source | None:
    return next((candidate for candidate in reversed(sources) if path in candidate.spans), None)


def _make_offset_locator(path: KeyPath, text: str, owner: Source | None) -> OffsetLocator:
    """Return a function that maps string offsets to file locations, falling back to the whole value's location."""
    if owner is None:
        return lambda offset: Span("<values>", 0, 0)
    (full_span,), value_span = values.find_value_spans(path, [owner]), owner.value_spans.get(path)
    if value_span is None or not owner.lines or value_span.source != owner.name:
        return lambda offset: full_span
    # the scalar begins after its anchor and tag
    prefix = re.compile(r"(?:[&!]\S*\s+)*").match(value_span.text, value_span.column - 1)
    first = prefix.end() if prefix else value_span.column - 1
    if value_span.text[first : first + 1] == "|":
        return _make_block_locator(text, value_span, owner, full_span)
    columns = _map_characters_to_columns(text, value_span.text, first)
    return lambda offset: (
        _find_token_span(owner.name, value_span.line, value_span.text, columns[offset]) if columns else full_span
    )


def _make_block_locator(text: str, header: Span, owner: Source, full_span: Span) -> OffsetLocator:
    """Return the locator for a literal block scalar, whose indented lines follow the header."""
    starts, lines = _find_line_starts(text), text.rstrip("\n").split("\n")

    def locate(offset: int) -> Span:
        # errors at the end of the string are shown at the end of its last line
        number = min(bisect_right(starts, offset), len(lines))
        line, file_line_number = lines[number - 1], header.line + number
        if file_line_number > len(owner.lines) or not owner.lines[file_line_number - 1].endswith(line):
            return full_span
        file_line = owner.lines[file_line_number - 1]
        column = len(file_line) - len(line) + min(offset - starts[number - 1], len(line)) + 1
        return _find_token_span(owner.name, file_line_number, file_line, column)

    return locate


def _find_token_span(source: str, number: int, line: str, column: int) -> Span:
    """Return the span of the word, quoted string or single character at a column."""
    match = re.compile(r'"(?:[^"\\]|\\.)*"|\\"(?:(?!\\").)*\\"|\'[^\']*\'|[\w./$-]+').match(line, column - 1)
    return Span(source, number, column, column + (len(match[0]) if match else 1), line)


# the lengths of escapes in double quotes; all others have two characters
_ESCAPE_LENGTHS = {"x": 4, "u": 6, "U": 10}


def _map_characters_to_columns(text: str, line: str, position: int) -> list[int] | None:
    """Return the column of each character of a scalar, then the end column; None for a multiline scalar."""
    quote = line[position : position + 1]
    if quote in ('"', "'"):
        position += 1
    columns = []
    for character in text:
        columns.append(position + 1)
        if quote == '"' and line[position : position + 1] == "\\":
            position += _ESCAPE_LENGTHS.get(line[position + 1 : position + 2], 2)
        elif quote == "'" and line[position : position + 2] == "''":
            position += 2
        elif line[position : position + 1] == character:
            position += 1
        else:
            return None
    return [*columns, position + 1]
