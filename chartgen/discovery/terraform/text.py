"""Terraform strings that track the source location of each piece, and which pieces are unknown."""

import bisect
import itertools
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from chartgen.discovery.segments import LINE, Segment, TextFile
from chartgen.findings import Span


class RedactedTextFile(TextFile):
    """A file's text, whose spans show asterisks in place of secrets."""

    def __init__(self, name: str, text: str) -> None:
        super().__init__(name, text)
        # ranges of offsets
        self.secrets: set[tuple[int, int]] = set()

    def make_span(self, start: int, end: int) -> Span:
        span = super().make_span(start, end)
        line, offset = span.text, start - span.column + 1
        for secret_start, secret_end in self.secrets:
            first, last = max(secret_start - offset, 0), min(secret_end - offset, len(line))
            if first < last:
                line = line[:first] + "*" * (last - first) + line[last:]
        return span._replace(text=line)


class Location(NamedTuple):
    """A range of character offsets in a document."""

    document: RedactedTextFile
    start: int
    end: int

    @property
    def text(self) -> str:
        return self.document.text[self.start : self.end]

    def to_span(self) -> Span:
        """Return the span of the range's first line."""
        return self.document.make_span(self.start, self.end)


class Guard(NamedTuple):
    """One branch of a condition or loop whose outcome is unknown."""

    location: Location
    is_else: bool
    reason: str


class Piece(NamedTuple):
    """A substring of a Terraform string, with its source location."""

    text: str
    location: Location
    # why the text is unknown; empty if it is known
    reason: str = ""
    # the branches that must all be taken for the piece to be present
    guards: frozenset[Guard] = frozenset()
    # whether the unknown text is a sensitive word; see `Opaque.is_word`
    is_word: bool = False

    def slice(self, start: int, end: int) -> "Piece":
        """Return a substring of the piece. Narrow its location only if the text appears verbatim in the file."""
        document, offset, stop = self.location
        if stop - offset == len(self.text) and document.text.startswith(self.text, offset):
            return self._replace(text=self.text[start:end], location=Location(document, offset + start, offset + end))
        return self._replace(text=self.text[start:end])


# the text of an unknown piece: a plain YAML scalar that nobody writes
UNKNOWN_TEXT = "chartgen0unknown0text"


@dataclass(frozen=True)
class Text:
    """A Terraform string, stored as pieces that each have a source location and may be unknown."""

    pieces: tuple[Piece, ...] = ()

    @classmethod
    def from_string(cls, text: str, location: Location) -> "Text":
        """Return a known string that comes from one location."""
        return cls((Piece(text, location),))

    @classmethod
    def concatenate(cls, texts: Iterable["Text"]) -> "Text":
        return cls(tuple(piece for text in texts for piece in text.pieces))

    @cached_property
    def string(self) -> str:
        """The text of all pieces, including unknown and guarded pieces."""
        return "".join(piece.text for piece in self.pieces)

    @cached_property
    def offsets(self) -> list[int]:
        """The offset of each piece in `string`, followed by the length of `string`."""
        return [0, *itertools.accumulate(len(piece.text) for piece in self.pieces)]

    @cached_property
    def reason(self) -> str:
        """Why the string is not fully known, or "" if it is."""
        reasons = (piece.reason or min((guard.reason for guard in piece.guards), default="") for piece in self.pieces)
        return next(filter(None, reasons), "")

    def slice(self, start: int, end: int) -> "Text":
        """Return the pieces between two offsets in `string`."""
        pieces = []
        for index in range(bisect.bisect_right(self.offsets, start) - 1, len(self.pieces)):
            piece, offset = self.pieces[index], self.offsets[index]
            if offset >= end:
                break
            if piece.text:
                pieces.append(piece.slice(max(start - offset, 0), min(end - offset, len(piece.text))))
        return Text(tuple(pieces))

    def locate(self, start: int, end: int) -> Location | None:
        """Return where the text between two offsets is written, or None if the string is empty."""
        start = max(min(start, len(self.string) - 1), 0)
        pieces = self.slice(start, max(end, start + 1)).pieces
        if not pieces:
            return None
        location = pieces[0].location
        for piece in pieces[1:]:
            if piece.location.document is location.document and piece.location.start == location.end:
                location = location._replace(end=piece.location.end)
        return location

    def relocate(self, copy: RedactedTextFile, original: "Text") -> "Text":
        """Return the text with its locations in the temporary document `copy` mapped back to the string `original`."""
        pieces: list[Piece] = []
        for piece in self.pieces:
            document, start, end = piece.location
            if document is not copy:
                pieces.append(piece)
            elif piece.text == piece.location.text and not piece.reason:
                pieces += (part._replace(guards=piece.guards) for part in original.slice(start, end).pieces)
            else:
                pieces.append(piece._replace(location=original.locate(start, end) or piece.location))
        return Text(tuple(pieces))

    def with_guard(self, guard: Guard) -> "Text":
        """Return a copy with each piece marked as belonging to a branch that may not be taken."""
        return Text(tuple(piece._replace(guards=piece.guards | {guard}) for piece in self.pieces))

    def to_segments(self) -> list[Segment]:
        """Return the pieces as segments of at most one line, regardless of their guards."""
        segments = []
        for piece in self.pieces:
            for line in (piece.slice(*match.span()) for match in LINE.finditer(piece.text)):
                segments.append(Segment(None if line.reason else line.text, line.location.to_span(), line.reason))
        return segments
