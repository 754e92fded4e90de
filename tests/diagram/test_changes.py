"""The diagram of a change marks what the connections table marks, and nothing else."""

from functools import cache
from itertools import permutations
from typing import Any

import pytest

from chartgen.diagram.flows import DATA_PLANE_FRAME
from chartgen.diagram.scene import Arrow, Scene, build_scene
from chartgen.diff.html_network import compare_connections
from chartgen.network.model import Connection, Topology
from chartgen.network.topology import derive_topology
from tests.support import compiled
from tests.support.networks import get_objects, list_objects
from tests.support.sampling import sample_size

EXTERNAL = {
    "global": {"enabled": False, "metrics": {"enabled": True}},
    "externalServers": {"enabled": True, "hosts": ["consul.example.com"]},
}
TLS = {"global": {"tls": {"enabled": True}}, "server": {"replicas": 3}, "client": {"enabled": True}}


@cache
def get_topology(case: Any) -> Topology:
    return derive_topology(get_objects(case))


def is_drawn_by(arrow: Arrow, connection: Connection, scene: Scene) -> bool:
    """Return whether an arrow has the ends, the caption, the style and one of the ports of a row."""
    sources = scene.data_plane if arrow.source == DATA_PLANE_FRAME else [arrow.source]
    ends = {(source, arrow.target) for source in sources}
    ends |= {pair[::-1] for pair in ends if arrow.is_two_way}
    caption = connection.via or "gossip" * connection.is_gossip
    if connection[:2] not in ends or caption != arrow.caption:
        return False
    style = {"none": "plaintext", "unknown": "unknown", "optional": "unknown"}.get(connection.encryption, "encrypted")
    numbers = {str(port.number or "auto") if port else "" for port, _ in connection.uses}
    has_port = not numbers.isdisjoint([port.partition("/")[0] for port in arrow.ports] or [""])
    # a changed arrow also stands for its old ports and style
    return arrow.status == "changed" or (arrow.style == style and has_port)


def list_note_statuses(connection: Connection, topology: Topology, scene: Scene) -> set[str]:
    """Return the statuses of the notes that stand for a row."""
    source, target = connection[:2]
    if source == target:
        owner, label = source, "gossip:" if connection.is_gossip else "pod to pod:"
    elif connection.is_common and connection.purpose.startswith("Metrics"):
        owner, label = target, "scraped on"
    else:
        owner, label = source, f"calls {topology.components[target].title}"
    box = scene.boxes[owner]
    notes = [detail for detail in box.details if detail.text.lstrip("+− ").startswith(label)]
    return {box.status if box.status in ("added", "removed") else note.status for note in notes}


def check_agreement(new: Topology, old: Topology) -> Scene:
    scene = build_scene(new, old)
    rows = [row for row in compare_connections(new, old) if scene.boxes.keys() >= set(row[2][:2])]
    for arrow in scene.arrows:
        # a proxy that is added or removed takes its share of an arrow from the frame with it
        statuses = {
            status
            for status, _, connection in rows
            if is_drawn_by(arrow, connection, scene)
            and (arrow.source != DATA_PLANE_FRAME or arrow.status or scene.boxes[connection.source].status != status)
        }
        if arrow.status == "changed":
            assert statuses - {""}, arrow
        elif any(port.startswith("auto") for port in arrow.ports):
            # the arrows for gossip and for other unassigned node ports look alike
            assert arrow.status in statuses, arrow
        else:
            assert statuses <= {arrow.status}, (arrow, statuses)
    for status, topology, connection in rows:
        arrows = [arrow for arrow in scene.arrows if is_drawn_by(arrow, connection, scene)]
        statuses = {arrow.status for arrow in arrows} | list_note_statuses(connection, topology, scene)
        if any(arrow.source == DATA_PLANE_FRAME for arrow in arrows):
            statuses |= {scene.boxes[connection.source].status} & {"added", "removed"}
        assert statuses & {status, "changed"}, (status, connection, statuses)
    return scene


@pytest.mark.parametrize("new", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_diagram_and_table_agree_for_each_pair_of_examples(new: Any) -> None:
    for old in compiled.EXAMPLES:
        check_agreement(get_topology(new), get_topology(old))


@pytest.mark.slow
def test_diagram_and_table_agree_for_each_pair_of_drawn_values() -> None:
    topologies = [*map(get_topology, range(sample_size(16)))]
    for new, old in permutations(topologies, 2):
        check_agreement(new, old)


def test_new_scrape_target_does_not_remove_the_arrow_to_another() -> None:
    states = [derive_topology(list_objects(EXTERNAL, {"meshGateway": {"enabled": has}})) for has in (True, False)]
    for new, old in permutations(states):
        arrows = check_agreement(new, old).arrows
        assert {arrow.status for arrow in arrows if arrow[:2] == ("prometheus", "mesh")} == {""}


@pytest.mark.parametrize(
    ("base", "change", "history"),
    [
        (EXTERNAL, {"externalServers": {"hosts": ["other.example.com"]}}, "other host"),
        (TLS, {"server": {"extraConfig": '{"tls": {"internal_rpc": {"verify_incoming": false}}}'}}, "was mTLS"),
    ],
)
def test_arrow_that_looks_the_same_says_what_changed(base: Any, change: Any, history: str) -> None:
    scene = check_agreement(derive_topology(list_objects(base, change)), derive_topology(list_objects(base)))
    assert {arrow.history for arrow in scene.arrows} == {"", history}
