"""Both layouts draw every connection, and nothing in them overlaps."""

from itertools import combinations, pairwise
from typing import Any

import pytest

from chartgen.diagram.narrow import lay_out_narrow
from chartgen.diagram.scene import DATA_PLANE_FRAME, Scene, build_scene
from chartgen.diagram.shapes import LINE_HEIGHT, Layout, PlacedArrow, Rect
from chartgen.diagram.wide import lay_out_wide
from chartgen.network.topology import derive_topology
from tests.support import compiled
from tests.support.networks import get_objects, iter_cases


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


@pytest.mark.parametrize("case", [*iter_cases()])
def test_nothing_overlaps(case: Any) -> None:
    layout = check_scene(build_scene(derive_topology(get_objects(case))))
    assert case not in compiled.EXAMPLES or count_crossings(layout) <= 1


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new"), [*pairwise(compiled.EXAMPLES)], ids=lambda path: path.stem)
def test_nothing_overlaps_in_a_change(old: Any, new: Any) -> None:
    check_scene(build_scene(derive_topology(get_objects(new)), derive_topology(get_objects(old))))


@pytest.mark.parametrize("case", [*iter_cases()])
def test_diagram_shows_exactly_the_connections(case: Any) -> None:
    topology = derive_topology(get_objects(case))
    scene, drawn = build_scene(topology), set()
    for arrow in scene.arrows:
        for source in scene.data_plane if arrow.source == DATA_PLANE_FRAME else [arrow.source]:
            numbers = [port.partition("/")[0] for port in arrow.ports]
            drawn |= {(source, arrow.target, port) for port in numbers or [""]}
            drawn |= {(arrow.target, source, port) for port in numbers if arrow.is_two_way}
    expected, omitted = set(), topology.components.keys() - scene.boxes.keys()
    # only the table has the hop behind an Ingress, and a Prometheus that would scrape nothing but API gateways
    assert {connection[:2] for connection in topology.connections if omitted & set(connection[:2])} <= {
        ("ingress-controller", "ui"),
        ("prometheus", "api-gateway"),
    }
    for connection in (connection for connection in topology.connections if connection.source not in omitted):
        for port in [str(port.number or "auto") for port in connection.ports] or [""]:
            expected.add((*connection[:2], port))
            if (*connection[:2], port) not in drawn:
                assert connection.is_common or connection.source == connection.target
                notes = [detail.text for key in connection[:2] for detail in scene.boxes[key].details]
                assert any(
                    note.startswith(("scraped", "calls", "gossip:", "pod to pod")) and port in note for note in notes
                )
    assert drawn <= expected
