"""Parse a values file while it is being edited, skipping unreadable lines."""

import re
import sys
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice
from typing import Any

import yaml

from chartgen.explain.lookup import find_key_by_path
from chartgen.findings import Finding, KeyPath, Rejected, Span
from chartgen.lsp import indentation
from chartgen.values import source, tree
from chartgen.values.source import Source
from chartgen.values.yaml_text import YamlLoader

# how many lines to try blanking before skipping the whole section
_MAX_ATTEMPTS = 10
_SYNTAX_ERROR = "yaml-syntax"
# a line as YAML defines it, including its line ending
_LINE = re.compile("[^\r\n\x85\u2028\u2029]*(?:\r\n|[\r\n\x85\u2028\u2029])|[^\r\n\x85\u2028\u2029]+")
_ANCHOR = re.compile(r"&([^\s\[\]{},]+)")


@dataclass(frozen=True, slots=True)
class PartialParse:
    """The result of parsing a values file while skipping its invalid lines."""

    # None if nothing can be parsed
    source: Source | None
    # the text with the skipped lines blanked
    text: str
    findings: tuple[Finding, ...] = ()
    # the key paths of the skipped values; None if no line was skipped or nothing can be parsed
    unreadable_paths: frozenset[KeyPath] | None = None
    # whether a skipped line may be a top-level key
    has_lost_section: bool = False


def parse_tolerantly(text: str, name: str) -> PartialParse:
    """Parse a values file, skipping the lines that are not valid YAML."""
    try:
        return PartialParse(source.read_text(text, name), text)
    except Rejected as rejected:
        findings = rejected.diagnostics
    # skipping lines does not help
    if any(finding.about == "whole text" for finding in findings):
        return PartialParse(None, text, findings)
    return _parse_readable_lines(text, name, findings)


def _parse_readable_lines(text: str, name: str, findings: tuple[Finding, ...]) -> PartialParse:
    """Parse the readable lines of an invalid text. `findings` are the errors from parsing the whole text."""
    lines = _LINE.findall(text)
    blank, syntax_errors = _find_unreadable_lines(lines, name)
    fatal_errors: list[Finding] = []
    for _ in range(_MAX_ATTEMPTS):
        readable = "".join(_blank_lines(lines, blank))
        partial_source, errors = source.read_partial_source(readable, name)
        if partial_source is not None or not (error_spans := errors[0].spans[:1]):
            break
        # the section parses, but the reader stops at one of its values
        row = error_spans[0].line - 1
        section = next((bounds for bounds in _split_sections(lines) if bounds[0] <= row < bounds[1]), None)
        if section is None or blank.issuperset(range(*section)):
            break
        blank |= {*range(*section)}
        fatal_errors.append(errors[0])
    if partial_source is None:
        return PartialParse(None, text, findings)
    # if every section parses on its own, report the errors for the whole text
    syntax_errors = syntax_errors or [finding for finding in findings if finding.code == _SYNTAX_ERROR]
    anchors = {anchor for number in blank for anchor in _ANCHOR.findall(lines[number])}
    errors = tuple(finding for finding in errors if not _is_about_blanked_anchor(finding, anchors))
    by_location = {(finding.code, finding.spans[:1]): finding for finding in (*syntax_errors, *fatal_errors, *errors)}
    reported = tuple(by_location.values()) or findings
    unread = (
        path
        for path in _iter_unreadable_paths(reported, lines, blank, partial_source)
        if find_key_by_path(path) is not None
    )
    # a line without indentation may be the key of a section
    lost_section = any(lines[number][0].strip() not in ("", "#") for number in blank)
    return PartialParse(partial_source, readable, reported, frozenset(unread), lost_section)


def restore_unreadable_values(parsed: PartialParse, before: Source | None) -> tuple[Source | None, frozenset[KeyPath]]:
    """Fill in unreadable values from the last readable state; return the source and the restored paths.

    A line is often unreadable while it is being typed. Keeping its old value keeps the rules' findings stable.
    """
    source = parsed.source
    if source is None or parsed.unreadable_paths is None:
        return source, frozenset()
    missing, old = set(parsed.unreadable_paths), before.data if before is not None else {}
    if parsed.has_lost_section:
        missing |= {(key,) for key in old if key not in source.data}
    data = source.data
    paths: set[KeyPath] = set()
    for path in sorted(missing, key=len):
        # a map without readable lines looks like a different value
        broken_parent = next(
            (
                path[:length]
                for length in range(1, len(path))
                if not isinstance(tree.get_value(data, path[:length]), dict)
            ),
            (),
        )
        target = broken_parent or path
        if any(isinstance(key, int) for key in broken_parent) or is_at_or_below(target, paths):
            continue
        if broken_parent or (_has_key(old, path) and not _has_key(data, path)):
            value = tree.get_value(old, target)
            data = tree.replace_value(data, target, {} if broken_parent and not isinstance(value, dict) else value)
            paths.add(target)
    return source._replace(data=data), frozenset(paths)


def is_at_or_below(path: KeyPath, others: Collection[KeyPath]) -> bool:
    """Return whether a path is at or below one of `others`."""
    return any(ancestor in others for ancestor in tree.iter_ancestors(path))


def _has_key(data: Any, path: KeyPath) -> bool:
    parent = tree.get_value(data, path[:-1])
    return isinstance(parent, dict) and path[-1] in parent


def _blank_lines(lines: Sequence[str], blank: Collection[int]) -> list[str]:
    """Return `lines` with each line number in `blank` emptied, keeping the line endings."""
    return [
        line[len(line.rstrip("\r\n\x85\u2028\u2029")) :] if number in blank else line
        for number, line in enumerate(lines)
    ]


def _is_about_blanked_anchor(finding: Finding, anchors: set[str]) -> bool:
    """Return whether a finding is about an alias whose anchor is on an unreadable line."""
    alias = re.match(r"\*([^\s,\]}]+)", finding.spans[0].text[finding.spans[0].column - 1 :]) if finding.spans else None
    return finding.code == "unknown-anchor" and alias is not None and alias[1] in anchors


def _split_sections(lines: Sequence[str]) -> list[tuple[int, int]]:
    """Return the zero-based, half-open line range of each top-level section."""
    rows = [
        number
        for number, line in enumerate(lines)
        if line[0] not in "# \t\r\n]}" and not (line[0] == "-" and line[1:2] in " \r\n")
    ]
    if not rows or any(line.strip() and line.lstrip()[0] != "#" for line in lines[: rows[0]]):
        rows.insert(0, 0)
    rows[0] = 0
    return list(zip(rows, [*rows[1:], len(lines)], strict=True))


def _find_unreadable_lines(lines: Sequence[str], name: str) -> tuple[set[int], list[Finding]]:
    """Return the zero-based lines to blank so that every section parses, and the findings for them."""
    blank: set[int] = set()
    findings: list[Finding] = []
    sections = _split_sections(lines)
    # a text that is indented as a whole is one section
    margin = 0 if len(sections) > 1 else sys.maxsize
    for start, stop in sections:
        if _find_first_error(lines[start:stop], margin) is None:
            continue
        blank |= {start + number for number in _choose_lines_to_skip(lines[start:stop], margin)}
        findings.append(_report_syntax_error(lines, start, stop, name))
    return blank, findings


def _choose_lines_to_skip(lines: Sequence[str], margin: int) -> set[int]:
    """Return the line numbers to skip so that a section parses, or all line numbers if a few are not enough."""
    skipped: set[int] = set()

    def measure_progress(number: int) -> int:
        """Return the line that the parser reaches if this line is skipped too."""
        error = _find_first_error(_blank_lines(lines, skipped | {number}), margin)
        # the parser reports the line after the last if something is not closed
        return len(lines) + 1 if error is None else max(error)

    for _ in range(_MAX_ATTEMPTS + 1):
        current = _blank_lines(lines, skipped)
        error = _find_first_error(current, margin)
        if error is None:
            return skipped
        candidates = [number for number in _find_suspect_lines(current, error) if number not in skipped and number > 0]
        if not candidates:
            break
        skipped.add(max(candidates, key=measure_progress))
    return set(range(len(lines)))


def _find_suspect_lines(lines: Sequence[str], error: tuple[int, ...]) -> Iterator[int]:
    """Yield the line numbers in a parse error, and the nonblank line before each."""
    for row in error:
        if row < len(lines):
            yield row
        preceding = (number for number in range(min(row, len(lines)) - 1, 0, -1) if lines[number].strip())
        yield from islice(preceding, 1)


def _find_first_error(lines: Sequence[str], margin: int) -> tuple[int, ...] | None:
    """Return the zero-based line numbers of the first parse error, or None if there is no error.

    A top-level node that is not a map, or is indented by more than `margin`, counts as an error.
    """
    text = "".join(lines)
    try:
        events = YamlLoader(text)
        first = None
        while not isinstance(event := events.get_event(), yaml.StreamEndEvent):
            if first is None and isinstance(event, yaml.NodeEvent):
                first = event
                is_map = isinstance(event, yaml.MappingStartEvent) and event.start_mark.column <= margin
                if not is_map and text.strip():
                    return (int(event.start_mark.line),)
        return None
    except yaml.MarkedYAMLError as error:
        marks = (error.problem_mark, error.context_mark)
        return tuple(int(mark.line) for mark in marks if mark is not None) or (0,)
    except (yaml.YAMLError, ValueError):
        return (0,)


def _report_syntax_error(lines: Sequence[str], start: int, stop: int, name: str) -> Finding:
    """Return the finding for a section that does not parse."""
    try:
        source.read_text("".join(lines[start:stop]), name, any_shape=True)
    except Rejected as rejected:
        for finding in rejected.diagnostics:
            if finding.code == _SYNTAX_ERROR:
                spans = tuple(span._replace(line=span.line + start) for span in finding.spans)
                return replace(finding, spans=spans)
    first = next((number for number in range(start, stop) if lines[number].strip()), start)
    line = lines[first].rstrip("\r\n")
    return Finding(
        _SYNTAX_ERROR,
        "invalid YAML: expected a key",
        spans=(Span(name, first + 1, 1, len(line) + 1, line),),
        expected="a key and a colon, such as `server:`",
    )


def _iter_unreadable_paths(
    findings: Sequence[Finding], lines: Sequence[str], blank: set[int], partial_source: Source
) -> Iterator[KeyPath]:
    """Yield the paths of the unreadable values, as far as they can be inferred from the lines."""
    for number in blank:
        for column, key, _ in indentation.iter_nesting_levels(lines[number]):
            if key is None or (parent := indentation.find_parent_path(lines, number, column)) is None:
                continue
            # a different line may set the same key
            if not _has_key(partial_source.data, (*parent, key)):
                yield (*parent, key)
    error_lines = {span.line for finding in findings if finding.code != _SYNTAX_ERROR for span in finding.spans[:1]}
    yield from (finding.path for finding in findings if finding.path)
    yield from (path for path, span in partial_source.spans.items() if span.line in error_lines)
