"""The diagram and the connections table agree."""

from typing import Any

import pytest

from chartgen.diagram.flows import DATA_PLANE_FRAME
from chartgen.diagram.scene import Scene, build_scene
from chartgen.diff.html_network import group_connection_rows
from chartgen.network.model import Connection
from chartgen.network.topology import derive_topology
from tests.support.networks import get_objects, iter_cases


def list_labels(scene: Scene, connection: Connection) -> list[str]:
    """Return the ports on each arrow, and the text of each note, between the ends of a connection."""
    source, target = connection[:2]
    if not scene.boxes.keys() >= {source, target}:
        return []
    sources = (source, DATA_PLANE_FRAME) if source in scene.data_plane else (source,)
    labels = [
        " ".join(arrow.ports)
        for arrow in scene.arrows
        if (arrow.source in sources and arrow.target == target)
        or (arrow.is_two_way and arrow.target in sources and arrow.source == target)
    ]
    starts = ("gossip:", "pod to pod:") if source == target else f"calls {scene.boxes[target].component.title}"
    labels += [detail.text for detail in scene.boxes[source].details if detail.text.startswith(starts)]
    if source == "prometheus":
        labels += [detail.text for detail in scene.boxes[target].details if detail.text.startswith("scraped on")]
    return labels


@pytest.mark.parametrize("case", [*iter_cases()])
def test_each_row_is_an_arrow_or_a_note_or_is_marked(case: Any) -> None:
    topology = derive_topology(get_objects(case))
    scene = build_scene(topology)
    for connection in topology.connections:
        groups = group_connection_rows(topology._replace(connections=(connection,)), None)
        [(_, cells)] = [*groups[True], *groups[False]]
        labels = list_labels(scene, connection)
        assert cells[-1].endswith("(not in the diagram)") == (not labels), cells
        if labels:
            assert all(str(port.number or "auto") in " ".join(labels) for port in connection.ports), cells
