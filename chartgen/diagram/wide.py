"""Lay out a diagram for a wide screen: five columns, of which the middle three are in the cluster."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from chartgen.diagram.bands import Band, Row, arrange_bands
from chartgen.diagram.flows import DATA_PLANE_FRAME
from chartgen.diagram.routing import GRID, LABEL_LINE_HEIGHT, Router
from chartgen.diagram.scene import DATA_PLANE_TITLE, Arrow, Scene
from chartgen.diagram.shapes import (
    CLUSTER_TITLE,
    LINE_HEIGHT,
    PADDING,
    Frame,
    Layout,
    PlacedArrow,
    PlacedBox,
    Rect,
    wrap_box,
)
from chartgen.network.model import REMOTE

_OUTER_LEFT, _LEFT, _HUB, _RIGHT, _OUTER_RIGHT = range(5)
_COLUMN_WIDTHS = (12 * GRID, 16 * GRID, 14 * GRID, 16 * GRID, 12 * GRID)
# the space between columns, and between the cluster boundary and the boxes on either side of it
_COLUMN_GAP, _INSIDE_MARGIN, _OUTSIDE_MARGIN = 9 * GRID, 6 * GRID, 5 * GRID
# the space between rows, without and with an arrow between them
_ROW_GAP, _ARROW_GAP = 2 * GRID, 5 * GRID


def lay_out_wide(scene: Scene) -> Layout:
    """Position the boxes of a scene and route its arrows."""
    bands = arrange_bands(scene)
    placer = _BoxPlacer(scene, bands)
    rects = placer.place_bands()
    inside = [rect for key, rect in rects.items() if scene.boxes[key].component.location != "outside"]
    bottom = max((rect.bottom for rect in inside), default=4 * GRID) + 2 * GRID
    frames = [Frame(CLUSTER_TITLE, Rect(placer.cluster_left, GRID, placer.cluster_right, bottom))]
    boxes = []
    for key, rect in rects.items():
        lines = wrap_box(scene.boxes[key], rect.right - rect.left)
        boxes.append(PlacedBox(scene.boxes[key], rect, lines, (rect.top + rect.bottom - len(lines) * LINE_HEIGHT) // 2))
    if scene.data_plane:
        proxies = _enclose(rects[key] for key in scene.data_plane).grow(GRID)
        rects[DATA_PLANE_FRAME] = proxies._replace(top=proxies.top - 2 * GRID)
        frames.append(Frame(DATA_PLANE_TITLE, rects[DATA_PLANE_FRAME]))
    bounds = _enclose([frames[0].rect, *rects.values()]).grow(GRID)
    router = Router(bounds, [box.rect for box in boxes], frames)
    return Layout(bounds.right, bounds.bottom, frames, boxes, _route_arrows(router, scene.arrows, rects))


def _enclose(rects: Iterable[Rect]) -> Rect:
    lefts, tops, rights, bottoms = zip(*rects, strict=True)
    return Rect(min(lefts), min(tops), max(rights), max(bottoms))


def _group_parallel_arrows(arrows: Sequence[Arrow]) -> dict[frozenset[str], list[Arrow]]:
    """Group the arrows by the two boxes that they connect."""
    groups = defaultdict(list)
    for arrow in arrows:
        groups[frozenset(arrow[:2])].append(arrow)
    return groups


def _measure_spacing(arrows: Sequence[Arrow]) -> int:
    """Return the distance between parallel arrows that keeps their labels apart."""
    return _round_up(max(len(arrow.label) for arrow in arrows) * LABEL_LINE_HEIGHT + 6)


def _route_arrows(router: Router, arrows: Sequence[Arrow], rects: dict[str, Rect]) -> list[PlacedArrow]:
    """Route the arrows that can be horizontal first, then those that can be vertical, and short before long."""

    def rate_difficulty(group: Sequence[Arrow]) -> tuple[bool, bool, int]:
        one, other = rects[group[0].source], rects[group[0].target]
        dx = max(one.left, other.left) - min(one.right, other.right)
        dy = max(one.top, other.top) - min(one.bottom, other.bottom)
        is_blocked = dy < 0 and any(_separates(rect, one, other) for rect in rects.values())
        return dy >= 0 or is_blocked, dx >= 0, max(dx, 0) + max(dy, 0)

    placed = []
    for group in sorted(_group_parallel_arrows(arrows).values(), key=rate_difficulty):
        spacing = 8 * GRID if _are_stacked(rects[group[0].source], rects[group[0].target]) else _measure_spacing(group)
        for index, arrow in enumerate(group):
            offset = (2 * index - len(group) + 1) * spacing // 2
            placed.append(router.route(arrow, rects[arrow.source], rects[arrow.target], offset))
    return placed


def _separates(rect: Rect, one: Rect, other: Rect) -> bool:
    """Return whether a rectangle blocks every horizontal line between two others."""
    is_between = min(one.right, other.right) <= rect.left and rect.right <= max(one.left, other.left)
    return is_between and rect.top <= max(one.top, other.top) and min(one.bottom, other.bottom) <= rect.bottom


def _are_stacked(one: Rect, other: Rect) -> bool:
    return one.left < other.right and other.left < one.right


class _BoxPlacer:
    """Computes the rectangle of each box from the bands."""

    def __init__(self, scene: Scene, bands: Sequence[Band]) -> None:
        self._scene, self._bands = scene, bands
        self._parallel = _group_parallel_arrows(scene.arrows)
        self._rects: dict[str, Rect] = {}
        rows = [(_LEFT, _OUTER_LEFT, row) for band in bands for row in band.left]
        rows += [(_RIGHT, _OUTER_RIGHT, row) for band in bands for row in band.right]
        self._row_counts = Counter(row.outer for *_, row in rows)
        used = {column for inner, outer, row in rows for column, key in zip((inner, outer), row, strict=True) if key}
        used |= {_HUB for band in bands if band.hub}
        # the left and right edge of each column; unused columns take no space
        self._columns = {_OUTER_LEFT: (GRID, GRID + _COLUMN_WIDTHS[_OUTER_LEFT])}
        self.cluster_left = self._columns[_OUTER_LEFT][1] + _OUTSIDE_MARGIN if _OUTER_LEFT in used else GRID
        x = self.cluster_left + (_INSIDE_MARGIN if _OUTER_LEFT in used else 3 * GRID)
        self._inner_left = x
        for column in sorted(used & {_LEFT, _HUB, _RIGHT}) or [_HUB]:
            self._columns[column] = x, x + _COLUMN_WIDTHS[column]
            x += _COLUMN_WIDTHS[column] + _COLUMN_GAP
        self._inner_right = x - _COLUMN_GAP
        self.cluster_right = self._inner_right + (5 if _OUTER_RIGHT in used else 4) * GRID
        x = self.cluster_right + _OUTSIDE_MARGIN
        self._columns[_OUTER_RIGHT] = x, x + _COLUMN_WIDTHS[_OUTER_RIGHT]

    def place_bands(self) -> dict[str, Rect]:
        """Return the rectangle of each box."""
        has_frame = bool(self._scene.data_plane)
        top = (7 if has_frame else 4) * GRID
        for index, band in enumerate(self._bands):
            top = self._place_band(band, top) + _ARROW_GAP + (GRID if has_frame and index == 0 else 0)
        return self._rects

    def _place_band(self, band: Band, top: int) -> int:
        """Place the boxes of a band, and return its bottom edge."""
        if band.is_bar:
            height = self._measure_box_height(band.hub, self._inner_right - self._inner_left)
            self._rects[band.hub] = Rect(self._inner_left, top, self._inner_right, top + height)
            return top + height
        stacks = [(band.left, (_LEFT, _OUTER_LEFT)), (band.right, (_RIGHT, _OUTER_RIGHT))]
        spans = [self._stack_rows(rows, columns, band.hub) for rows, columns in stacks]
        height = max([stack[-1][1] for stack in spans if stack], default=0)
        # arrows between the hub and a gateway in the band above attach above the stacks
        is_below_proxies = band is not self._bands[0]
        arrows = [self._parallel.get(frozenset((band.hub, key)), ()) for key in ("mesh-gateway", REMOTE)]
        headroom = 3 * GRID * is_below_proxies * sum(map(len, arrows))
        if band.hub:
            height = max(height, self._measure_box_height(band.hub, _COLUMN_WIDTHS[_HUB]) - headroom)
            self._add_rect(band.hub, _HUB, top, top + headroom + height)
        for (rows, columns), stack in zip(stacks, spans, strict=True):
            for row, (start, end) in zip(rows, stack, strict=True):
                shift = top + headroom + (height - stack[-1][1]) // (2 * GRID) * GRID
                # without a hub, a single box outside the cluster faces all rows on the other side
                edges = (top, top + height) if not (band.hub or row.inner or rows[1:]) else (shift + start, shift + end)
                for key, column in zip(row, columns, strict=True):
                    if key:
                        self._add_rect(key, column, *edges)
        return top + headroom + height

    def _stack_rows(self, rows: Sequence[Row], columns: tuple[int, int], hub: str) -> list[tuple[int, int]]:
        """Return the top and bottom of each row, relative to the top of the stack."""
        spans: list[tuple[int, int]] = []
        for index, row in enumerate(rows):
            top = 0
            if index:
                has_arrow = frozenset((row.inner, rows[index - 1].inner)) in self._parallel
                top = spans[-1][1] + (_ARROW_GAP if has_arrow else _ROW_GAP)
            heights = [self._measure_box_height(row.inner, _COLUMN_WIDTHS[columns[0]])] if row.inner else []
            if row.outer:
                shared = self._measure_box_height(row.outer, _COLUMN_WIDTHS[columns[1]]) // self._row_counts[row.outer]
                heights.append(_round_up(shared))
            key = row.inner or row.outer
            for ends, arrows in self._parallel.items():
                if key in ends and (row.inner or hub in ends):
                    heights.append((len(arrows) - 1) * _measure_spacing(arrows) + 4 * GRID)
            spans.append((top, top + max(heights)))
        return spans

    def _measure_box_height(self, key: str, width: int) -> int:
        """Return the height that a box needs for its text."""
        return _round_up(len(wrap_box(self._scene.boxes[key], width)) * LINE_HEIGHT + 2 * PADDING - 4)

    def _add_rect(self, key: str, column: int, top: int, bottom: int) -> None:
        """Place a box, or extend a box that spans several rows."""
        left, right = self._columns[column]
        self._rects[key] = Rect(left, self._rects[key].top if key in self._rects else top, right, bottom)


def _round_up(height: int) -> int:
    """Round up to an even number of grid steps, so that the middle of a box is on the grid."""
    return height + -height % (2 * GRID)
