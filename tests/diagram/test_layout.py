"""Both layouts draw every connection, and nothing in them overlaps."""

from itertools import pairwise
from typing import Any

import pytest

from chartgen.diagram.flows import DATA_PLANE_FRAME
from chartgen.diagram.scene import build_scene
from chartgen.network.topology import derive_topology
from tests.support import compiled
from tests.support.layouts import check_scene, count_crossings
from tests.support.networks import get_objects, iter_cases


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
