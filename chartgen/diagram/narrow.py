"""Lay out a diagram for a phone: one column of boxes, with the arrows in lanes on the right.

Each arrow starts at a row in its source box that names the target and the ports. Arrows to one target share a lane.
"""

from collections import defaultdict
from collections.abc import Sequence

from chartgen.diagram.flows import DATA_PLANE_FRAME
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
    measure_text,
    wrap_box,
    wrap_text,
)
from chartgen.network.model import EXTERNAL_SERVERS, KUBERNETES_API, SERVERS

WIDTH = 336
_BOX_LEFT, _BOX_GAP, _FRAME_HEADER = 16, 14, 32
# the width of all lanes together, the largest distance between lanes, and the distance between arrowheads on a box
_MAX_LANES_WIDTH, _LANE_GAP, _ENTRY_GAP = 90, 12, 11
# the target, line style and status that the arrows in a lane have in common
_Trunk = tuple[str, str, str]


def lay_out_narrow(scene: Scene) -> Layout:
    """Position the boxes of a scene in one column, and route its arrows next to the column."""
    # on a shared lane, a second arrowhead would suggest that every source also calls this one
    one_way = [arrow._replace(is_two_way=False) for arrow in scene.arrows]
    returning = [arrow for arrow in scene.arrows if arrow.is_two_way]
    one_way += [arrow._replace(source=arrow.target, target=arrow.source, is_two_way=False) for arrow in returning]
    scene = scene._replace(arrows=one_way)
    above, proxies, inside, below = _order_boxes(scene)
    lanes = _assign_lanes(scene.arrows, [*above, *proxies, DATA_PLANE_FRAME, *inside, *below])
    lane_count = max(lanes.values(), default=0) + 1
    gap = min(_LANE_GAP, _MAX_LANES_WIDTH // lane_count)
    column = _Column(scene, lanes, right=WIDTH - 22 - gap * lane_count)
    column.add_boxes(above)
    cluster_top = column.open_frame()
    frames = []
    if proxies:
        top = column.open_frame()
        column.add_boxes(proxies)
        column.y = column.add_labels(DATA_PLANE_FRAME, column.y - 6) + 6
        frames.append(Frame(DATA_PLANE_TITLE, Rect(_BOX_LEFT - 7, top, column.right + 7, column.y)))
        column.y += _BOX_GAP
    column.add_boxes(inside)
    frames.insert(0, Frame(CLUSTER_TITLE, Rect(1, cluster_top, WIDTH - 1, column.y)))
    column.y += _BOX_GAP + 4
    column.add_boxes(below)
    arrows = []
    for arrow, label, rect in column.labels:
        x, start_y = column.right + 22 + gap * lanes[_get_trunk(arrow)], (rect.top + rect.bottom) // 2
        start_x, end_y = column.right + 7 * (arrow.source == DATA_PLANE_FRAME), column.entries[_get_trunk(arrow)]
        arrows.append(
            PlacedArrow(arrow, [(start_x, start_y), (x, start_y), (x, end_y), (column.right, end_y)], label, rect)
        )
    return Layout(WIDTH, column.y - _BOX_GAP + 4, frames, column.boxes, arrows)


def _order_boxes(scene: Scene) -> tuple[list[str], list[str], list[str], list[str]]:
    """Return the keys of the boxes above the cluster, in the data plane, elsewhere in the cluster, and below it."""
    callers = {arrow.source for arrow in scene.arrows if arrow.is_entry}
    outside = [key for key, box in scene.boxes.items() if box.component.location == "outside"]
    proxies = scene.data_plane
    api_users = {arrow.source for arrow in scene.arrows if arrow.target == KUBERNETES_API}
    inside = sorted(
        (key for key in scene.boxes if key not in outside and key not in proxies),
        key=lambda key: (key == KUBERNETES_API, key in api_users, key not in (SERVERS, EXTERNAL_SERVERS)),
    )
    return (
        [key for key in outside if key in callers][::-1],
        proxies,
        inside,
        [key for key in outside if key not in callers],
    )


def _get_trunk(arrow: Arrow) -> _Trunk:
    return arrow.target, arrow.style, arrow.status


def _assign_lanes(arrows: Sequence[Arrow], order: Sequence[str]) -> dict[_Trunk, int]:
    """Return the lane of each trunk. Short trunks get the inner lanes, so that few arrows cross."""
    positions = {key: index for index, key in enumerate(order)}
    ends: dict[_Trunk, list[int]] = defaultdict(list)
    for arrow in arrows:
        ends[_get_trunk(arrow)] += [positions[arrow.source], positions[arrow.target]]
    spans = {trunk: set(range(min(indexes), max(indexes) + 1)) for trunk, indexes in ends.items()}
    occupied: dict[int, set[int]] = defaultdict(set)
    lanes = {}
    for trunk in sorted(spans, key=lambda trunk: len(spans[trunk])):
        lanes[trunk] = next(lane for lane in range(len(spans)) if occupied[lane].isdisjoint(spans[trunk]))
        occupied[lanes[trunk]] |= spans[trunk]
    return lanes


class _Column:
    """The boxes and labels placed so far, from top to bottom."""

    def __init__(self, scene: Scene, lanes: dict[_Trunk, int], right: int) -> None:
        self._scene, self._lanes, self.right = scene, lanes, right
        self.y = 10
        self.boxes: list[PlacedBox] = []
        self.labels: list[tuple[Arrow, list[str], Rect]] = []
        # the height at which each trunk enters its target
        self.entries: dict[_Trunk, int] = {}

    def open_frame(self) -> int:
        """Leave room for a frame's title, and return the frame's top edge."""
        self.y += _FRAME_HEADER
        return self.y - _FRAME_HEADER

    def add_boxes(self, keys: Sequence[str]) -> None:
        """Append boxes, each with its text, its incoming trunks and the labels of its outgoing arrows."""
        for key in keys:
            box, top = self._scene.boxes[key], self.y
            lines = wrap_box(box, self.right - _BOX_LEFT)
            trunks = sorted((trunk for trunk in self._lanes if trunk[0] == key), key=self._lanes.__getitem__)
            self.entries |= {trunk: top + 16 + index * _ENTRY_GAP for index, trunk in enumerate(trunks)}
            header = max(len(lines) * LINE_HEIGHT, len(trunks) * _ENTRY_GAP)
            bottom = self.add_labels(key, top + PADDING + header) + 8
            self.boxes.append(PlacedBox(box, Rect(_BOX_LEFT, top, self.right, bottom), lines, top + PADDING))
            self.y = bottom + _BOX_GAP

    def add_labels(self, source: str, y: int) -> int:
        """Append a label for each arrow from a box or frame, and return the bottom edge of the last label."""
        for arrow in self._scene.arrows:
            if arrow.source == source:
                target = self._scene.boxes[arrow.target].component
                details = " ".join(filter(None, (arrow.caption, ", ".join(arrow.ports), arrow.history)))
                heading = f"{'all to' if source == DATA_PLANE_FRAME else 'to'} {target.name or target.title}"
                width = self.right - _BOX_LEFT - 2 * PADDING - 4
                lines = [f"{heading}: {details}" if details else heading]
                if measure_text(lines[0], "label") > width:
                    lines = [line for text in (heading, details) if text for line in wrap_text(text, "label", width)]
                rect = Rect(_BOX_LEFT + 5, y + 3, self.right - 5, y + 7 + len(lines) * 14)
                self.labels.append((arrow, lines, rect))
                y = rect.bottom
        return y
