"""Provide go-to-definition, references and rename for anchors, aliases, findings and overridden values."""

import re
from contextlib import suppress
from dataclasses import dataclass

import yaml
from lsprotocol import types as lsp

from chartgen import values
from chartgen.findings import Span
from chartgen.lsp import diagnostics, hover
from chartgen.lsp.analysis import DocumentAnalysis
from chartgen.values.yaml_text import YamlLoader

# the names of anchors that libyaml accepts
_ANCHOR_NAME = re.compile(r"[0-9A-Za-z_-]+")


@dataclass(frozen=True, slots=True)
class AnchorOccurrence:
    """One occurrence of a YAML anchor or alias."""

    name: str
    is_anchor: bool
    # the offset of the name, after `&` or `*`
    start: int
    range: lsp.Range
    # shared by an anchor and its aliases; -1 for an alias without an anchor
    group: int


def list_anchors(analysis: DocumentAnalysis) -> list[AnchorOccurrence]:
    """Return a document's anchors and aliases in order. An alias belongs to the last preceding anchor of its name."""
    occurrences: list[AnchorOccurrence] = []
    groups: dict[str, int] = {}
    # up to the first error
    with suppress(yaml.YAMLError, ValueError):
        for token in yaml.scan(analysis.parsed.text.removeprefix("\ufeff"), Loader=YamlLoader):
            is_anchor = isinstance(token, yaml.AnchorToken)
            if is_anchor:
                groups[token.value] = len(occurrences)
            elif not isinstance(token, yaml.AliasToken):
                continue
            start = analysis.text.line_column_to_offset(token.start_mark.line + 1, token.start_mark.column + 1) + 1
            name_range = analysis.text.to_range(start, start + len(token.value))
            occurrences.append(AnchorOccurrence(token.value, is_anchor, start, name_range, groups.get(token.value, -1)))
    return occurrences


def _find_anchor_group(
    analysis: DocumentAnalysis, offset: int
) -> tuple[AnchorOccurrence | None, list[AnchorOccurrence]]:
    """Return the anchor or alias at an offset, and all occurrences in its group."""
    occurrences = list_anchors(analysis)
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


def find_definition(analysis: DocumentAnalysis, offset: int) -> list[lsp.Location]:
    """Return the go-to-definition targets at an offset.

    An alias leads to its anchor, a finding to its other locations, and a value to the lower layer that sets it.
    """
    current, group = _find_anchor_group(analysis, offset)
    if current is not None and not current.is_anchor:
        return [lsp.Location(analysis.text.uri, occurrence.range) for occurrence in group if occurrence.is_anchor]
    line, column = analysis.text.to_line_and_column(offset)
    related: list[Span] = []
    for finding in analysis.findings:
        spans = [*finding.spans, *(span for part in finding.parts for span in part.spans)]
        on_line = [span for span in spans if (span.source, span.line) == (analysis.project.name, line)]
        if any(span.column <= column <= span.end_column for span in on_line):
            related += [span for span in spans if span not in on_line]
    return [*diagnostics.convert_spans(analysis, related)] or _find_overridden_value(analysis, line, column)


def _find_overridden_value(analysis: DocumentAnalysis, line: int, column: int) -> list[lsp.Location]:
    """Return the location where a lower layer sets the value at a position."""
    if analysis.source is None or (match := hover.find_path_at(analysis.source, line, column)) is None:
        return []
    origin = values.find_origin(match[0], analysis.layers.below)
    spans = [origin.span] if origin is not None and origin.span is not None else []
    return [*diagnostics.convert_spans(analysis, spans)]


def find_references(analysis: DocumentAnalysis, offset: int, *, include_declaration: bool = True) -> list[lsp.Location]:
    """Return the references at an offset: an anchor's aliases, or the lower layer that sets a value.

    With `include_declaration`, include the anchor itself.
    """
    current, group = _find_anchor_group(analysis, offset)
    if current is not None:
        return [
            lsp.Location(analysis.text.uri, occurrence.range)
            for occurrence in group
            if include_declaration or not occurrence.is_anchor
        ]
    return _find_overridden_value(analysis, *analysis.text.to_line_and_column(offset))


def prepare_anchor_rename(analysis: DocumentAnalysis, offset: int) -> tuple[lsp.Range, str] | None:
    """Return the range and name of the renamable anchor or alias at an offset, or None."""
    current, _ = _find_anchor_group(analysis, offset)
    return (current.range, current.name) if current is not None and current.group >= 0 else None


def rename_anchor(analysis: DocumentAnalysis, offset: int, new: str) -> lsp.WorkspaceEdit | str | None:
    """Return the edit that renames an anchor and its aliases, an error message, or None if there is no anchor."""
    current, group = _find_anchor_group(analysis, offset)
    if current is None or current.group < 0:
        return None
    if not _ANCHOR_NAME.fullmatch(new):
        return "an anchor name may contain only letters, digits, hyphens and underscores"
    if any(occurrence.name == new and occurrence.group != current.group for occurrence in list_anchors(analysis)):
        return f"the anchor {new} already exists"
    changes = [lsp.TextEdit(occurrence.range, new) for occurrence in group]
    return lsp.WorkspaceEdit(changes={analysis.text.uri: changes})
