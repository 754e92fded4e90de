"""Values sources (a YAML file, standard input, a flag or a Python mapping) with the location of each value."""

import math
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, TypeAlias

from chartgen.findings import Finding, KeyPath, Rejected, Span, format_path, has_errors
from chartgen.secrets.findings import redact_findings
from chartgen.values import files, helm_scalar, yaml_errors
from chartgen.values.findings import (
    MAX_DEPTH,
    reject,
    reject_invalid_characters,
    report_lost_precision,
    report_too_deep,
)
from chartgen.values.yaml_reader import MAX_NODES, PlaceholderReader, YamlReader
from chartgen.values.yaml_text import YamlText

Assignment: TypeAlias = tuple[KeyPath, Any]


class Source(NamedTuple):
    """One source of values, such as a file or a `--set` flag."""

    name: str
    # the values as plain Python data
    data: Any
    # the location of each key and list item
    spans: Mapping[KeyPath, Span] = {}
    # the location of each value
    value_spans: Mapping[KeyPath, Span] = {}
    # the assignments of a flag of the --set family, in order: they replace values instead of merging
    edits: tuple[Assignment, ...] = ()
    # warnings about values that Helm reads differently than they look
    warnings: tuple[Finding, ...] = ()
    # the lines of a file, for locations inside a value
    lines: Sequence[str] = ()
    # whether the values are only part of the file, such as a heredoc: `lines` may not be YAML, and a value may be
    # written far from its key
    is_embedded: bool = False


def read_file(path: str) -> Source:
    """Load a values file, or standard input for `-`. Raise `Rejected` if it is unreadable or invalid."""
    return read_text(files.read_input(path), files.get_display_name(path))


def read_mapping(mapping: Mapping[str, Any], name: str = "<values>") -> Source:
    """Copy a Python mapping into a source without locations, converting numbers and keys as Helm does.

    Raise `Rejected` for data that JSON cannot represent.
    """
    warnings: list[Finding] = []
    data = _normalize_value(mapping, name, (), warnings)
    return Source(name, data, warnings=tuple(warnings))


def read_text(
    text: str | bytes,
    name: str,
    *,
    any_shape: bool = False,
    read_placeholder: PlaceholderReader | None = None,
    max_nodes: int = MAX_NODES,
) -> Source:
    """Parse YAML text as a source. With `any_shape`, the top level may also be a list or a scalar.

    `read_placeholder` returns the value of each scalar that contains a placeholder. Without it, placeholders are
    rejected.

    Raise `Rejected`, with locations, for text that Helm rejects or would misread.
    """
    if isinstance(text, bytes):
        text = files.decode_text(text, name)
    reader = YamlReader(YamlText(text, name), read_placeholder, max_nodes)
    try:
        data = reader.parse_document()
        if has_errors(reader.findings):
            raise Rejected(reader.findings)
        return _build_source(reader, data, any_shape=any_shape)
    except Rejected as rejected:
        raise Rejected(redact_findings(rejected.diagnostics, [text])) from None


def read_partial_source(text: str, name: str) -> tuple[Source | None, tuple[Finding, ...]]:
    """Parse YAML text despite errors; return (source, errors). The source is None after a fatal error."""
    reader = YamlReader(YamlText(text, name))
    try:
        source = _build_source(reader, reader.parse_document())
        return source, tuple(finding for finding in reader.findings if finding.severity == "error")
    except Rejected as rejected:
        return None, redact_findings(rejected.diagnostics, [text])


def _build_source(reader: YamlReader, data: Any, *, any_shape: bool = False) -> Source:
    """Wrap parsed YAML in a `Source`. Raise `Rejected` if the data is not a map, unless `any_shape` is true."""
    text = reader.text
    if data is None and not any_shape:
        data = {}
    if not isinstance(data, dict) and not any_shape:
        if findings := yaml_errors.detect_non_values_file(text):
            raise Rejected(findings)
        reject(
            "not-a-mapping",
            f"{text.name} is not a map of values",
            text.name,
            spans=(reader.value_spans[()],),
            found="a list" if isinstance(data, list) else "a single value",
            hint="add a space after the colon that follows a key" if ":" in str(data) else "",
            expected="top-level keys such as `server:`",
        )
    warnings = tuple(finding for finding in reader.findings if finding.severity != "error")
    return Source(text.name, data, reader.spans, reader.value_spans, warnings=warnings, lines=text.lines)


# ---------------------------------------------------------------- Python data


def _normalize_value(value: Any, name: str, path: KeyPath, warnings: list[Finding]) -> Any:
    """Copy the data at `path`, converting numbers and keys as Helm does and appending to `warnings`.

    Raise `Rejected` for data that JSON cannot represent.
    """
    if len(path) > MAX_DEPTH:
        raise Rejected([report_too_deep(Span(name, 0, 0))])
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, str):
        reject_invalid_characters(value, Span(name, 0, 0))
        return str(value)
    if isinstance(value, (int, float)):
        return _normalize_number(value, name, path, warnings)
    if isinstance(value, Mapping):
        copy = {}
        for key, item in value.items():
            string_key = _normalize_key(key, name, path)
            copy[string_key] = _normalize_value(item, name, (*path, string_key), warnings)
        return copy
    if isinstance(value, (list, tuple)):
        return [_normalize_value(item, name, (*path, index), warnings) for index, item in enumerate(value)]
    return reject(
        "bad-value", f"{format_path(path)} is a {type(value).__name__}", name, expected="JSON-compatible data"
    )


def _normalize_number(value: int | float, name: str, path: KeyPath, warnings: list[Finding]) -> int | float:
    """Round a number to a 64-bit float, warning if digits are lost. Raise `Rejected` for infinity and NaN."""
    try:
        number = helm_scalar.round_to_float64(value)
    except (OverflowError, ValueError):
        number = math.inf
    if not math.isfinite(number):
        reject("bad-number", f"{format_path(path)} is not a finite number", name, found=str(value)[:80])
    if isinstance(value, int) and number != value:
        warnings.append(report_lost_precision(value, (), path))
    return number


def _normalize_key(key: Any, name: str, path: KeyPath) -> str:
    """Convert a map key to a string as Helm does. Raise `Rejected` if Helm would reject or alter the key."""
    if isinstance(key, str):
        reject_invalid_characters(key, Span(name, 0, 0))
        return str(key)
    text = helm_scalar.convert_key_to_string(str(key), key) if isinstance(key, (bool, int, float)) else None
    if text is None:
        reject("bad-key", f"a key in {format_path(path) or 'the values'} is not a string", name, found=repr(key)[:80])
    return text
