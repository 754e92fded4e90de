"""YAML documents with locations, parsed from files or from text in which some segments are unknown."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import Any

from chartgen.discovery.deployment import Unknown
from chartgen.discovery.segments import AssembledText, Segment
from chartgen.findings import Finding, KeyPath, Rejected, Span
from chartgen.secrets.findings import redact_findings
from chartgen.values import tree
from chartgen.values.yaml_reader import YamlReader
from chartgen.values.yaml_text import YamlText


class AssembledDocument:
    """A YAML document assembled from text segments, some of which cannot be evaluated statically.

    Spans point to each segment's source file.
    """

    def __init__(self, name: str, segments: Iterable[Segment]) -> None:
        self.name, self.text = name, AssembledText(segments)
        lines = self.text.text.splitlines(keepends=True)
        blocks = {number: line for number, line in enumerate(lines, 1) if self.text.is_only_unknown(line)}
        text = "".join(_comment_out(line) if number in blocks else line for number, line in enumerate(lines, 1))
        self._reader = YamlReader(YamlText(text, name))
        # None if the YAML is invalid; a marker replaces the unevaluated part of a key or string
        self.data: Any = None
        try:
            self.data, self.is_valid, findings = self._reader.parse_document(), True, self._reader.findings
        except Rejected as rejected:
            self.is_valid, findings = False, list(rejected.diagnostics)
        self.findings: Sequence[Finding] = redact_findings([*map(self.text.locate_finding, findings)], [text])
        self.spans = {path: self.text.locate(span) for path, span in self._reader.spans.items()}
        self.value_spans = {path: self.text.locate(span) for path, span in self._reader.value_spans.items()}
        # the maps and lists that an unevaluated line may extend
        self.unknown_blocks = [unknown for block in blocks.items() for unknown in self._infer_unknown_paths(*block)]

    def get(self, path: KeyPath) -> Any:
        """Return the value at a path, or None if the value is missing or contains text that cannot be evaluated."""
        value = tree.get_value(self.data, path)
        return None if self.text.find_unknown(value) else value

    def get_span(self, path: KeyPath) -> Span:
        """Return the location of the key at a path, or of its nearest ancestor."""
        spans = (self.spans[ancestor] for ancestor in tree.iter_ancestors(path) if ancestor in self.spans)
        return next(spans, None) or self.value_spans.get(()) or Span(self.name, 0, 0)

    def get_segments(self, path: KeyPath) -> list[Segment]:
        """Return the string at a path as segments. Each line of a literal block scalar keeps its own location."""
        value = tree.get_value(self.data, path)
        if not isinstance(value, str):
            return []
        return self._split_block_scalar(path, value) or self.text.split_markers(value, self.value_spans[path])

    def _split_block_scalar(self, path: KeyPath, value: str) -> list[Segment]:
        """Return the lines of a literal block scalar as segments, or [] for any other scalar."""
        header, lines = self._reader.value_spans[path], self._reader.text.lines
        if not re.match(r"(?:[&!]\S*\s+)*\|", header.text[header.column - 1 :]):
            return []
        segments: list[Segment] = []
        for number, content in enumerate(value.splitlines(), header.line + 1):
            if number > len(lines) or not lines[number - 1].endswith(content):
                return []
            start = self.text.get_offset(number, len(lines[number - 1]) - len(content) + 1)
            segments += self.text.slice(start, self.text.get_offset(number + 1))
        return segments

    def _infer_unknown_paths(self, number: int, line: str) -> Iterator[Unknown]:
        """Yield the paths that an unevaluated line may set: its parent, and a preceding empty or multiline value."""
        segment = self.text.find_unknown(line)
        strings = (value for _, value in tree.walk_tree(self.data) if isinstance(value, str))
        if segment is None or any(line.strip()[1:] in string for string in strings):
            # the line is part of a block scalar
            return
        indent = len(line) - len(line.lstrip())
        above = [(span.line, len(path), path) for path, span in self._reader.spans.items() if span.line < number]
        previous = max(above, key=lambda entry: entry[:2])[2] if above else ()
        parent = next((path for path in tree.iter_ancestors(previous) if self._is_parent_of_indent(path, indent)), ())
        yield Unknown(parent, segment.span, segment.reason)
        value = tree.get_value(self.data, previous)
        if previous != parent and (value in (None, "") or (isinstance(value, str) and "\n" in value)):
            yield Unknown(previous, segment.span, segment.reason)

    def _is_parent_of_indent(self, path: KeyPath, indent: int) -> bool:
        """Return whether a line with this indentation is nested in the value at a path."""
        span = self._reader.spans.get(path)
        is_item = isinstance(path[-1], int)
        return span is not None and span.column - is_item <= indent


def parse_documents(name: str, segments: Iterable[Segment]) -> list[AssembledDocument]:
    """Parse each document of a YAML stream on its own, so that an invalid document does not hide the others."""
    stream = AssembledText(segments)
    ranges = find_document_ranges(stream.text)
    documents = [AssembledDocument(name, stream.slice(start, end)) for start, end in ranges]
    return [document for document in documents if document.data is not None or not document.is_valid]


def find_document_ranges(text: str) -> Iterator[tuple[int, int]]:
    """Return the start and end offsets of each document in a YAML stream."""
    starts = [match.start() for match in re.finditer(r"(?m)^---(?=\s|$)", text)]
    return pairwise(dict.fromkeys([0, *starts, len(text)]))


def _comment_out(line: str) -> str:
    """Replace a line's first nonblank character with `#`, so that the line is valid YAML and keeps its length."""
    indent = len(line) - len(line.lstrip())
    return f"{line[:indent]}#{line[indent + 1 :]}"
