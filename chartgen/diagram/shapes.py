"""The positioned shapes that a layout produces, and the text measurements that it needs. All lengths are pixels."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from chartgen.diagram.scene import Arrow, Box
from chartgen.values.user_text import replace_nonprintable

Point = tuple[int, int]
CLUSTER_TITLE = "Kubernetes cluster"
# the font size of each kind of text; kinds that `svg` draws in bold are wider
FONT_SIZES = {"title": 14, "name": 13, "detail": 12, "label": 12, "frame": 12}
LINE_HEIGHT, PADDING, ICON_WIDTH = 16, 10, 22
# upper bounds of character widths in Helvetica and Arial, relative to the font size
_CHARACTER_WIDTHS = {
    **dict.fromkeys("abcdeghknopqsuvxyz0123456789_–−+?#$", 0.57),
    **dict.fromkeys("ijl'", 0.24),
    **dict.fromkeys(" .,:;/!ftI[]·", 0.29),
    **dict.fromkeys("r-()", 0.35),
    **dict.fromkeys("ABCDEFGHJKLNOPQRSTUVXYZw", 0.75),
    **dict.fromkeys("mM", 0.85),
}


class Rect(NamedTuple):
    """A rectangle, given by its edges."""

    left: int
    top: int
    right: int
    bottom: int

    def grow(self, margin: int) -> "Rect":
        return Rect(self.left - margin, self.top - margin, self.right + margin, self.bottom + margin)

    def overlaps(self, other: "Rect") -> bool:
        return (
            self.left < other.right and other.left < self.right and self.top < other.bottom and other.top < self.bottom
        )


class TextLine(NamedTuple):
    """One line of text in a box."""

    text: str
    # a key of `FONT_SIZES`
    kind: str
    status: str = ""


class PlacedBox(NamedTuple):
    """A box with its position and its wrapped text."""

    box: Box
    rect: Rect
    lines: list[TextLine]
    # the top of the first line
    text_top: int


class PlacedArrow(NamedTuple):
    """An arrow with its path from the source to the target, and its label."""

    arrow: Arrow
    points: list[Point]
    label: list[str]
    label_rect: Rect


class Frame(NamedTuple):
    """A titled outline around boxes: the cluster or the data plane."""

    title: str
    rect: Rect

    @property
    def title_rect(self) -> Rect:
        left, top = self.rect.left + PADDING, self.rect.top + 6
        return Rect(left, top, left + measure_text(self.title, "frame"), top + LINE_HEIGHT)


class Layout(NamedTuple):
    """A complete diagram, except for its legend."""

    width: int
    height: int
    frames: list[Frame]
    boxes: list[PlacedBox]
    arrows: list[PlacedArrow]


def measure_text(text: str, kind: str) -> int:
    """Estimate the width of a line of text, erring on the wide side."""
    weight = 1.08 if kind in ("title", "frame") else 1
    return round(sum(_CHARACTER_WIDTHS.get(character, 1.05) for character in text) * FONT_SIZES[kind] * weight)


def wrap_text(text: str, kind: str, width: int) -> Iterator[str]:
    """Yield the lines of a text, breaking at spaces, then after dots and hyphens, and anywhere as a last resort."""
    pieces: list[str] = []
    for word in re.findall(r"\S+\s*", replace_nonprintable(text)):
        for part in [word] if measure_text(word.rstrip(), kind) <= width else re.findall(r"[^.-]*[.-]|[^.-]+", word):
            pieces += [part] if measure_text(part.rstrip(), kind) <= width else part
    line = ""
    for piece in pieces:
        if line and measure_text((line + piece).rstrip(), kind) > width:
            yield line.rstrip()
            line = ""
        line += piece
    yield line.rstrip()


def wrap_box(box: Box, width: int) -> list[TextLine]:
    """Return the lines of a box with this outer width."""
    inner = width - 2 * PADDING
    lines = [TextLine(text, "title") for text in wrap_text(box.component.title, "title", inner - ICON_WIDTH)]
    lines += [TextLine(text, "name") for text in wrap_text(box.component.name, "name", inner) if text]
    for detail in box.details:
        lines += [TextLine(text, "detail", detail.status) for text in wrap_text(detail.text, "detail", inner)]
    return lines
