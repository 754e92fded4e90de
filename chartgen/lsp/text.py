"""Convert between offsets, chartgen positions and LSP positions.

chartgen counts lines and characters from 1. A language client counts from 0, in its own code units.
"""

import re
from bisect import bisect_left, bisect_right

from lsprotocol import types as lsp
from pygls.workspace import PositionCodec

from chartgen.findings import Span

# line endings for a language client, and for YAML
_LINE_ENDINGS = re.compile(r"\r\n|\n|\r")
_YAML_LINE_ENDINGS = re.compile("\r\n|[\n\r\x85\u2028\u2029]")


class DocumentText:
    """A document's text and URI. `codec` defines how the client counts characters."""

    def __init__(self, text: str, codec: PositionCodec | None = None, uri: str = "") -> None:
        self.text, self.codec, self.uri = text, codec or PositionCodec(), uri
        self._starts = [0, *(match.end() for match in _LINE_ENDINGS.finditer(text))]
        # chartgen does not count a byte order mark
        bom_length = 1 if text.startswith("\ufeff") else 0
        self._yaml_starts = [bom_length, *(match.end() for match in _YAML_LINE_ENDINGS.finditer(text))]

    def split_lines(self) -> list[str]:
        """Return the lines as the client splits them, without line endings."""
        return _LINE_ENDINGS.split(self.text)

    def detect_line_ending(self) -> str:
        """Return the first line ending, for use in new lines."""
        match = _LINE_ENDINGS.search(self.text)
        return match[0] if match else "\n"

    def to_position(self, offset: int) -> lsp.Position:
        """Convert an offset to an LSP position."""
        offset = max(0, min(offset, len(self.text)))
        line = bisect_right(self._starts, offset) - 1
        return lsp.Position(line, self._count_code_units(self.text[self._starts[line] : offset]))

    def to_offset(self, position: lsp.Position) -> int:
        """Convert an LSP position to the nearest offset."""
        if position.line >= len(self._starts):
            return len(self.text)
        start = self._starts[position.line]
        line = self.split_lines()[position.line]
        return start + bisect_left(
            range(len(line)), position.character, key=lambda end: self._count_code_units(line[:end])
        )

    def _count_code_units(self, piece: str) -> int:
        return len(piece) if piece.isascii() else int(self.codec.client_num_units(piece))

    def to_range(self, start: int, stop: int) -> lsp.Range:
        """Convert two offsets to an LSP range."""
        return lsp.Range(self.to_position(start), self.to_position(stop))

    def to_line_and_column(self, offset: int) -> tuple[int, int]:
        """Convert an offset to chartgen's one-based line and column."""
        line = max(bisect_right(self._yaml_starts, offset) - 1, 0)
        return line + 1, offset - self._yaml_starts[line] + 1

    def line_column_to_offset(self, line: int, column: int) -> int:
        """Convert a one-based line and column to an offset."""
        if line > len(self._yaml_starts):
            return len(self.text)
        return min(self._yaml_starts[line - 1] + max(column, 1) - 1, len(self.text))

    def convert_span(self, span: Span) -> lsp.Range:
        """Convert a span to an LSP range. A span without a line maps to the start of the text."""
        if not span.line:
            return self.to_range(0, 0)
        start = self.line_column_to_offset(span.line, span.column)
        line_end = self._yaml_starts[span.line] if span.line < len(self._yaml_starts) else len(self.text)
        stop = min(self.line_column_to_offset(span.line, span.end_column or span.column + 1), line_end)
        while stop > start and self.text[stop - 1] in "\r\n":
            stop -= 1
        return self.to_range(start, max(start, stop))
