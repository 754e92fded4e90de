"""Route arrows along a grid, around boxes and labels, with few bends and crossings."""

import heapq
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise

from chartgen.diagram.scene import Arrow
from chartgen.diagram.shapes import Frame, PlacedArrow, Point, Rect, measure_text

# the distance between grid points; the edges of boxes and frames are on the grid
GRID = 12
LABEL_LINE_HEIGHT = 14
_DIRECTIONS = ((1, 0), (-1, 0), (0, 1), (0, -1))
# costs, relative to one step
_BEND, _CROSSING, _FRAME_CROSSING, _CLOSE_PASS, _OFF_CENTER, _OVERLAP = 12, 24, 4, 3, 1.1, 500
# a grid point, and the direction in which the path arrives there
_State = tuple[Point, Point]


class Router:
    """Routes one arrow after another. Each arrow and its label become obstacles for the next."""

    def __init__(self, bounds: Rect, boxes: Sequence[Rect], frames: Sequence[Frame]) -> None:
        self._bounds, self._frames = bounds, frames
        self._obstacles = [*boxes, *(frame.title_rect for frame in frames)]
        self._boxes = {point for rect in boxes for point in _iter_points(rect)}
        # the extra cost of passing a point horizontally (True) or vertically (False)
        self._costs: dict[tuple[Point, bool], float] = defaultdict(float)
        self._arrow_points: set[Point] = set()
        for rect in boxes:
            self._add_line(_list_outline(rect), 0)
        # keeps arrows off the edge of the image
        self._add_line(_list_outline(Rect(0, 0, bounds.right, bounds.bottom)), 0, margin=0)
        for frame in frames:
            self._add_line(_list_outline(frame.rect), _FRAME_CROSSING)
            self._add_text(frame.title_rect)

    def route(self, arrow: Arrow, source: Rect, target: Rect, offset: int) -> PlacedArrow:
        """Find the path and label position of an arrow that prefers to attach `offset` pixels off center."""
        path = self._find_path(source, target, offset)
        label_rect = self._place_label(arrow, path)
        # leaves room for the label of a parallel arrow
        self._add_line(path, _CROSSING, margin=GRID * min(len(arrow.label), 2))
        self._arrow_points.update(path)
        self._obstacles.append(label_rect)
        self._add_text(label_rect)
        return PlacedArrow(arrow, [path[0], *_list_corners(path), path[-1]], arrow.label, label_rect)

    def _add_line(self, points: Sequence[Point], crossing_cost: float, margin: int = GRID) -> None:
        """Make it expensive to run along a line, to run within `margin` of it, and to cross it."""
        for start, end in pairwise(points):
            is_horizontal = start[1] == end[1]
            for x, y in (start, end):
                self._costs[(x, y), is_horizontal] += _OVERLAP / 2
                self._costs[(x, y), not is_horizontal] += crossing_cost / 2
                for side in range(-margin, margin + 1, GRID):
                    self._costs[(x, y + side) if is_horizontal else (x + side, y), is_horizontal] += _CLOSE_PASS / 2

    def _add_text(self, rect: Rect) -> None:
        for point in _iter_points(rect.grow(3)):
            self._costs[point, True] += _OVERLAP
            self._costs[point, False] += _OVERLAP

    def _find_path(self, source: Rect, target: Rect, offset: int) -> list[Point]:
        """Return the grid points of the cheapest path from one outline to the other (A* search)."""
        goals = {(point, (-dx, -dy)): cost for (point, (dx, dy)), cost in _iter_attachments(target, source, offset)}
        queue: list[tuple[float, float, _State, _State | None]] = [
            (cost + _measure_distance(state[0], target), cost, state, None)
            for state, cost in _iter_attachments(source, target, offset)
        ]
        heapq.heapify(queue)
        parents: dict[_State, _State | None] = {}
        while True:
            _, cost, state, parent = heapq.heappop(queue)
            if state in parents:
                continue
            parents[state] = parent
            if state in goals:
                break
            for step, step_cost in self._iter_steps(state, may_turn=parent is not None):
                if step not in parents and (step in goals or step[0] not in self._boxes):
                    total = cost + step_cost + goals.get(step, 0)
                    heapq.heappush(queue, (total + _measure_distance(step[0], target), total, step, state))
        path = [state[0]]
        while (parent := parents[state]) is not None:
            state = parent
            path.append(state[0])
        return path[::-1]

    def _iter_steps(self, state: _State, *, may_turn: bool) -> Iterator[tuple[_State, float]]:
        """Yield each state that follows `state`, with the cost of the step."""
        (x, y), heading = state
        for dx, dy in _DIRECTIONS if may_turn else (heading,):
            point = x + dx * GRID, y + dy * GRID
            is_inside = 0 <= point[0] <= self._bounds.right and 0 <= point[1] <= self._bounds.bottom
            if is_inside and (-dx, -dy) != heading:
                cost = 1 + self._costs.get((point, dy == 0), 0)
                if (dx, dy) != heading:
                    cost += _BEND + self._costs.get(((x, y), dy == 0), 0)
                yield (point, (dx, dy)), cost

    def _place_label(self, arrow: Arrow, path: Sequence[Point]) -> Rect:
        """Return the free position on a path that is closest to the cluster boundary, or to the longest segment's middle."""
        half_width = max((measure_text(line, "label") for line in arrow.label), default=0) // 2 + 5
        half_height = len(arrow.label) * LABEL_LINE_HEIGHT // 2 + 2
        boundary = set(_list_outline(self._frames[0].rect))
        inner_frames = {point for frame in self._frames[1:] for point in _list_outline(frame.rect)}
        corners = _list_corners(path)
        start, end = max(pairwise((0, *map(path.index, corners), len(path) - 1)), key=lambda span: span[1] - span[0])
        preferred = next((index for index, point in enumerate(path) if point in boundary), (start + end) / 2)
        # keeps the arrowheads visible
        ends = [Rect(*point, *point).grow(8) for point in (path[0], path[-1])]
        extent = Rect(*map(min, zip(*path, strict=True)), *map(max, zip(*path, strict=True))).grow(2 * half_width)
        obstacles = [rect for rect in self._obstacles if rect.overlaps(extent)]

        def rate_position(index: int) -> tuple[float, Rect]:
            x, y = path[index]
            rect = Rect(x - half_width, y - half_height, x + half_width, y + half_height)
            conflicts = 3 * sum(rect.grow(2).overlaps(other) for other in obstacles) + sum(map(rect.overlaps, ends))
            conflicts += sum(point in self._arrow_points for point in _iter_points(rect.grow(2)))
            conflicts += rect.left < 0 or rect.right > self._bounds.right
            flaws = sum(rect.grow(6).overlaps(Rect(*corner, *corner)) for corner in corners)
            flaws += sum(point in inner_frames for point in _iter_points(rect))
            flaws += any(rect.grow(6).overlaps(other) for other in obstacles)
            return conflicts * _OVERLAP + flaws * _CROSSING + abs(index - preferred), rect

        return min(map(rate_position, range(len(path))))[1]


def _list_corners(path: Sequence[Point]) -> list[Point]:
    """Return the points at which a path turns."""
    return [b for a, b, c in zip(path, path[1:], path[2:], strict=False) if a[0] != c[0] and a[1] != c[1]]


def _iter_points(rect: Rect) -> Iterator[Point]:
    """Yield the grid points in a rectangle, including its edges."""
    for x in range(rect.left + -rect.left % GRID, rect.right + 1, GRID):
        for y in range(rect.top + -rect.top % GRID, rect.bottom + 1, GRID):
            yield x, y


def _list_outline(rect: Rect) -> list[Point]:
    """Return the grid points around a rectangle, clockwise."""
    return [
        *((x, rect.top) for x in range(rect.left, rect.right, GRID)),
        *((rect.right, y) for y in range(rect.top, rect.bottom, GRID)),
        *((x, rect.bottom) for x in range(rect.right, rect.left, -GRID)),
        *((rect.left, y) for y in range(rect.bottom, rect.top - 1, -GRID)),
    ]


def _iter_attachments(rect: Rect, other: Rect, offset: int) -> Iterator[tuple[_State, float]]:
    """Yield each point where an arrow can leave a rectangle, with a cost for its distance from the best point."""
    for is_side, (start, end), (other_start, other_end) in (
        (True, rect[1::2], other[1::2]),
        (False, rect[::2], other[::2]),
    ):
        low, high = max(start, other_start), min(end, other_end)
        # the middle of the part that faces the other rectangle allows a straight arrow
        best = (low + high) / 2 + offset
        if high - low <= GRID:
            inset = min(3 * GRID, (end - start) // 2)
            best = start + inset if other_start < start else end - inset
        for position in range(start + GRID, end, GRID):
            cost = _OFF_CENTER * min(abs(position - best) / GRID, 10)
            if is_side:
                yield ((rect.left, position), (-1, 0)), cost
                yield ((rect.right, position), (1, 0)), cost
            else:
                yield ((position, rect.top), (0, -1)), cost
                yield ((position, rect.bottom), (0, 1)), cost


def _measure_distance(point: Point, rect: Rect) -> float:
    """Return the number of steps from a point to a rectangle."""
    x, y = point
    return (max(rect.left - x, 0, x - rect.right) + max(rect.top - y, 0, y - rect.bottom)) / GRID
