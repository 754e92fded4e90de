"""Assertions about the layouts of a diagram."""

from itertools import combinations, pairwise

from chartgen.diagram.flows import DATA_PLANE_FRAME
from chartgen.diagram.narrow import lay_out_narrow
from chartgen.diagram.scene import Scene
from chartgen.diagram.shapes import LINE_HEIGHT, Layout, PlacedArrow, Rect
from chartgen.diagram.wide import lay_out_wide


def list_segments(placed: PlacedArrow) -> list[Rect]:
    return [Rect(*map(min, start, end), *map(max, start, end)) for start, end in pairwise(placed.points)]


def contains(outer: Rect, inner: Rect) -> bool:
    return (
        outer.left <= inner.left
        and outer.top <= inner.top
        and inner.right <= outer.right
        and inner.bottom <= outer.bottom
    )


def check_boxes_and_arrows(scene: Scene, layout: Layout) -> None:
    """Assert that boxes are apart and on their side of the boundary, and that arrows join boxes without crossing any."""
    rects = {placed.box.component.key: placed.rect for placed in layout.boxes}
    assert rects.keys() == scene.boxes.keys()
    assert not [pair for pair in combinations(rects, 2) if rects[pair[0]].grow(4).overlaps(rects[pair[1]])]
    for box, rect, lines, top in layout.boxes:
        assert contains(Rect(0, 0, layout.width, layout.height), rect)
        assert rect.top < top and top + len(lines) * LINE_HEIGHT < rect.bottom, box
        assert layout.frames[0].rect.overlaps(rect) == (box.component.location != "outside"), box
        assert layout.frames[-1].rect.overlaps(rect) == (box.component.key in scene.data_plane) or not scene.data_plane
    ends = rects | {DATA_PLANE_FRAME: layout.frames[-1].rect}
    for placed in layout.arrows:
        for key, point in ((placed.arrow.source, placed.points[0]), (placed.arrow.target, placed.points[-1])):
            assert contains(ends[key], Rect(*point, *point)), placed
        assert not [key for key in rects for segment in list_segments(placed) if segment.overlaps(rects[key])], placed
    for one, other in combinations(layout.arrows, 2):
        assert not one.label_rect.overlaps(other.label_rect), (one, other)


def count_crossings(layout: Layout) -> int:
    return sum(
        a.grow(1).overlaps(b.grow(1))
        for one, other in combinations(layout.arrows, 2)
        for a in list_segments(one)
        for b in list_segments(other)
    )


def check_scene(scene: Scene) -> Layout:
    """Check both layouts of a scene, and return the wide layout."""
    wide = lay_out_wide(scene)
    check_boxes_and_arrows(scene, lay_out_narrow(scene))
    check_boxes_and_arrows(scene, wide)
    assert len(wide.arrows) == len(scene.arrows)
    for placed in wide.arrows:
        assert not [box for box in wide.boxes if box.rect.overlaps(placed.label_rect)], placed
        crossing = [each for each in wide.arrows if any(map(placed.label_rect.overlaps, list_segments(each)))]
        assert crossing == [placed]
    return wide
