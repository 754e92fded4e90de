"""Provide go-to-definition, references and rename for anchors, aliases, findings and overridden values."""

import re
from contextlib import suppress
from dataclasses import dataclass

import yaml
from lsprotocol import types as lsp

from chartgen import values
from chartgen.findings import Span
from chartgen.lsp import diagnostics, hover
from chartgen.lsp.analysis import Analysis
from chartgen.values.yaml_text import parser

# the names of anchors that libyaml accepts
_ANCHOR_NAME = re.compile(r"[0-9A-Za-z_-]+")


@dataclass(frozen=True, slots=True)
class Named:
    """An anchor or alias and its location. An anchor and its aliases share a `group`."""

    name: str
    is_anchor: bool
    start: int
    range: lsp.Range
    group: int


def anchors(analysis: Analysis) -> list[Named]:
    """Return a document's anchors and aliases in order. An alias belongs to the last preceding anchor of its name."""
    occurrences: list[Named] = []
    groups: dict[str, int] = {}
    # up to the first error
    with suppress(yaml.YAMLError, ValueError):
        for token in yaml.scan(analysis.reading.text.removeprefix("\ufeff"), Loader=parser):
            is_anchor = isinstance(token, yaml.AnchorToken)
            if is_anchor:
                groups[token.value] = len(occurrences)
            elif not isinstance(token, yaml.AliasToken):
                continue
            start = analysis.text.index(token.start_mark.line + 1, token.start_mark.column + 1) + 1
            name_range = analysis.text.range(start, start + len(token.value))
            occurrences.append(Named(token.value, is_anchor, start, name_range, groups.get(token.value, -1)))
    return occurrences


def _find_anchor_group(analysis: Analysis, offset: int) -> tuple[Named | None, list[Named]]:
    """Return the anchor or alias at an offset, and all occurrences in its group."""
    occurrences = anchors(analysis)
    current = next(
        (
            occurrence
            for occurrence in occurrences
            if occurrence.start - 1 <= offset <= occurrence.start + len(occurrence.name)
        ),
        None,
    )
    return current, [
        occurrence for occurrence in occurrences if current is not None and occurrence.group == current.group
    ]


def definition(analysis: Analysis, offset: int) -> list[lsp.Location]:
    """Locate an alias's anchor, a finding's other locations, or the lower layer that sets the value."""
    current, group = _find_anchor_group(analysis, offset)
    if current is not None and not current.is_anchor:
        return [lsp.Location(analysis.text.uri, occurrence.range) for occurrence in group if occurrence.is_anchor]
    line, column = analysis.text.place(offset)
    related: list[Span] = []
    for finding in analysis.findings:
        spans = [*finding.spans, *(span for part in finding.parts for span in part.spans)]
        on_line = [span for span in spans if (span.source, span.line) == (analysis.where.name, line)]
        if any(span.column <= column <= span.end_column for span in on_line):
            related += [span for span in spans if span not in on_line]
    return [*diagnostics.locations(analysis, related)] or _find_in_lower_layers(analysis, line, column)


def _find_in_lower_layers(analysis: Analysis, line: int, column: int) -> list[lsp.Location]:
    """Return the location where a lower layer sets the value at a position."""
    if analysis.source is None or (match := hover.path_at(analysis.source, line, column)) is None:
        return []
    origin = values.origin(match[0], analysis.layers.below)
    spans = [origin.span] if origin is not None and origin.span is not None else []
    return [*diagnostics.locations(analysis, spans)]


def references(analysis: Analysis, offset: int, *, declared: bool = True) -> list[lsp.Location]:
    """Return the locations of an anchor's aliases or, for a value, where a lower layer sets it.

    With `declared`, include the anchor itself.
    """
    current, group = _find_anchor_group(analysis, offset)
    if current is not None:
        return [
            lsp.Location(analysis.text.uri, occurrence.range)
            for occurrence in group
            if declared or not occurrence.is_anchor
        ]
    return _find_in_lower_layers(analysis, *analysis.text.place(offset))


def renamed_at(analysis: Analysis, offset: int) -> tuple[lsp.Range, str] | None:
    """Return the range and name of the renamable anchor or alias at an offset, or None."""
    current, _ = _find_anchor_group(analysis, offset)
    return (current.range, current.name) if current is not None and current.group >= 0 else None


def rename(analysis: Analysis, offset: int, new: str) -> lsp.WorkspaceEdit | str | None:
    """Return the edit that renames an anchor and its aliases, an error message, or None if there is no anchor."""
    current, group = _find_anchor_group(analysis, offset)
    if current is None or current.group < 0:
        return None
    if not _ANCHOR_NAME.fullmatch(new):
        return "an anchor name may contain only letters, digits, hyphens and underscores"
    if any(occurrence.name == new and occurrence.group != current.group for occurrence in anchors(analysis)):
        return f"the anchor {new} already exists"
    changes = [lsp.TextEdit(occurrence.range, new) for occurrence in group]
    return lsp.WorkspaceEdit(changes={analysis.text.uri: changes})
