"""Text that is assembled from pieces of files, such as an expanded template, with the source location of each piece."""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import accumulate, islice
from typing import Any, NamedTuple

from chartgen.findings import Finding, Span

# one line of text, with its newline
LINE = re.compile(r"[^\n]*\n|[^\n]+")
# stands for an unknown segment; valid anywhere in a YAML scalar and in a `--set` flag
_MARKER = "_chartgenUnknown{}_"
# the first character becomes `#` where a whole line is unknown
_MARKER_PATTERN = re.compile(r"[_#]chartgenUnknown(\d+)_")


class Segment(NamedTuple):
    """A piece of text with its source location."""

    # None if the text cannot be determined from the repository
    text: str | None
    # substrings get exact locations only if the text appears verbatim here, optionally after a quote
    span: Span
    # why `text` is None
    reason: str = ""


class TextFile:
    """A file's text, with conversions from character offsets to spans and segments."""

    def __init__(self, name: str, text: str) -> None:
        self.name, self.text = name, text
        self.lines = text.split("\n")
        self._line_starts = [0, *accumulate(len(line) + 1 for line in self.lines[:-1])]

    def make_span(self, start: int, end: int) -> Span:
        """Return the span between two offsets, truncated to the line of `start`."""
        index = bisect_right(self._line_starts, start) - 1
        line, column = self.lines[index], start - self._line_starts[index] + 1
        return Span(self.name, index + 1, column, max(min(column + end - start, len(line) + 1), column + 1), line)

    def make_segments(self, start: int = 0, end: int | None = None) -> list[Segment]:
        """Return the text between two offsets, as one segment for each line."""
        lines = LINE.finditer(self.text, start, len(self.text) if end is None else end)
        return [Segment(line[0], self.make_span(*line.span())) for line in lines]


class AssembledText:
    """Text concatenated from segments, with a unique placeholder string (a marker) for each unknown segment."""

    def __init__(self, segments: Iterable[Segment]) -> None:
        self.segments = [segment for segment in segments if segment.text != ""]
        self._texts = [
            _MARKER.format(index) if segment.text is None else segment.text
            for index, segment in enumerate(self.segments)
        ]
        self.text = "".join(self._texts)
        self._starts = [0, *accumulate(map(len, self._texts))][:-1]
        self._line_starts = [0, *accumulate(map(len, self.text.splitlines(keepends=True)))]

    def find_unknown(self, value: Any) -> Segment | None:
        """Return the first unknown segment in a key or scalar that was parsed from the text."""
        matches = _MARKER_PATTERN.finditer(value) if isinstance(value, str) else ()
        segments = (self.segments[int(match[1])] for match in matches if int(match[1]) < len(self.segments))
        return next((segment for segment in segments if segment.text is None), None)

    def is_only_unknown(self, line: str) -> bool:
        """Return whether a line of the text consists of unknown segments and white space."""
        return self.find_unknown(line) is not None and not _MARKER_PATTERN.sub("", line).strip()

    def get_offset(self, line: int, column: int = 1) -> int:
        """Return the offset of a one-based position in the text."""
        return self._line_starts[min(line, len(self._line_starts)) - 1] + column - 1

    def locate(self, span: Span) -> Span:
        """Map a span in the assembled text to the corresponding span in the source file."""
        if not self.segments:
            return span
        start = self.get_offset(max(span.line, 1), max(span.column, 1))
        length = max(span.end_column - span.column, 1)
        # only the first few pieces matter, and one line of JSON can have thousands
        pieces = list(islice(self.slice(start, start + length), 4)) or self.segments[-1:]
        if len(pieces) > 1 and pieces[0].text in ('"', "'"):
            # the quotes of "${x}" are in the template, but the value is written elsewhere
            return pieces[1].span if len(pieces) == 3 else pieces[0].span
        return pieces[0].span

    def locate_finding(self, finding: Finding) -> Finding:
        """Return a finding with its spans mapped from the assembled text to the source files."""
        return replace(finding, spans=tuple(map(self.locate, finding.spans)))

    def slice(self, start: int, end: int) -> Iterator[Segment]:
        """Yield the parts of the segments between two offsets."""
        for index in range(max(bisect_right(self._starts, start) - 1, 0), bisect_right(self._starts, end - 1)):
            segment, offset = self.segments[index], self._starts[index]
            if start < offset + len(self._texts[index]):
                yield _slice_segment(segment, max(start - offset, 0), end - offset)

    def split_markers(self, value: str, span: Span) -> list[Segment]:
        """Split a parsed string into unknown segments and known segments. The known segments are located at `span`."""
        parts = re.split(r"([_#]chartgenUnknown\d+_)", value)
        return [self.find_unknown(part) or Segment(part, span) for part in parts if part]


def _slice_segment(segment: Segment, start: int, end: int) -> Segment:
    """Return a substring of a segment, with a narrower span if the text appears verbatim in the file."""
    text, span, _ = segment
    if text is None:
        return segment
    part, content = text[start:end], text.removesuffix("\n")
    for column in (span.column, span.column + 1):
        if span.line and span.text.startswith(content, column - 1):
            length = max(len(part.removesuffix("\n")), 1)
            return Segment(part, span._replace(column=column + start, end_column=column + start + length))
    return Segment(part, span)
