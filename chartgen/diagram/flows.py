"""Decide which flows become arrows and which become notes.

The old and the new topology are treated together, so that a flow that both have is drawn the same way in both.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from typing import NamedTuple

from chartgen.network.model import DATA_PLANE, SERVERS, Connection, Flow, Topology

# the key of the frame around all proxies; an arrow from the frame stands for an arrow from each box in it
DATA_PLANE_FRAME = "data-plane"


class DrawnFlows(NamedTuple):
    """The flows of one topology, as a diagram shows them."""

    arrows: list[Flow]
    # by component key, and by the words before the ports
    notes: dict[str, dict[str, list[Flow]]]


def select_drawn_flows(topologies: Sequence[Topology], keys: Collection[str]) -> list[DrawnFlows]:
    """Return the flows of each topology between the components with these keys."""
    sides = [
        [connection for connection in topology.connections if connection.source in keys and connection.target in keys]
        for topology in topologies
    ]
    promoted = _select_promoted_ends(sides)
    arrows = [
        [flow for connection in side if _is_arrow(connection, promoted) for flow in connection.flows] for side in sides
    ]
    proxies = [
        {key for key, component in topology.components.items() if component.role in DATA_PLANE}
        for topology in topologies
    ]
    shared = _select_shared_flows(arrows, proxies)
    return [
        DrawnFlows(_bundle_data_plane(flows, members, shared), _group_notes(topology, side))
        for topology, side, flows, members in zip(topologies, sides, arrows, proxies, strict=True)
    ]


def _is_note(connection: Connection) -> bool:
    """Return whether an arrow for a connection would clutter the diagram."""
    return connection.source == connection.target or (connection.is_common and SERVERS not in connection[:2])


def _is_arrow(connection: Connection, promoted: Collection[tuple[str, str]]) -> bool:
    return not _is_note(connection) or connection[:2] in promoted


def _select_promoted_ends(sides: Iterable[Sequence[Connection]]) -> set[tuple[str, str]]:
    """Return the ends of the notes that are also arrows, because a box such as Prometheus would have no arrow."""
    promoted: set[tuple[str, str]] = set()
    for side in sides:
        connected = {key for connection in side if _is_arrow(connection, promoted) for key in connection[:2]}
        for connection in side:
            if connection.is_common and not connected.issuperset(connection[:2]):
                promoted.add(connection[:2])
                connected.update(connection[:2])
    return promoted


def _group_notes(topology: Topology, connections: Iterable[Connection]) -> dict[str, dict[str, list[Flow]]]:
    notes: dict[str, dict[str, list[Flow]]] = {}
    for connection in filter(_is_note, connections):
        if connection.source == connection.target:
            owner, label = connection.source, "gossip:" if connection.is_gossip else "pod to pod:"
        elif connection.purpose.startswith("Metrics"):
            owner, label = connection.target, "scraped on"
        else:
            owner, label = connection.source, f"calls {topology.components[connection.target].title}"
        notes.setdefault(owner, {}).setdefault(label, []).extend(connection.flows)
    return notes


def _leaves_data_plane(flow: Flow, proxies: Collection[str]) -> bool:
    return flow.source in proxies and flow.target not in proxies and flow.port is not None


def _select_shared_flows(sides: Sequence[Sequence[Flow]], proxies: Sequence[set[str]]) -> set[Flow]:
    """Return the flows from the frame: those that, in each topology, either all proxies have or none has."""
    if len(set().union(*proxies)) < 2:
        return set()
    shared: dict[Flow, bool] = {}
    for flows, members in zip(sides, proxies, strict=True):
        sources: dict[Flow, set[str]] = defaultdict(set)
        for flow in flows:
            if _leaves_data_plane(flow, members):
                sources[flow._replace(source=DATA_PLANE_FRAME)].add(flow.source)
        shared |= {flow: shared.get(flow, True) and keys == members for flow, keys in sources.items()}
    return {flow for flow, is_shared in shared.items() if is_shared}


def _bundle_data_plane(flows: Sequence[Flow], proxies: Collection[str], shared: Collection[Flow]) -> list[Flow]:
    """Return the flows with the shared ones moved to the frame. Those that leave the data plane come last."""
    groups: dict[str, list[Flow]] = defaultdict(list)
    for flow in flows:
        if _leaves_data_plane(flow, proxies):
            bundled = flow._replace(source=DATA_PLANE_FRAME)
            groups[flow.target].append(bundled if bundled in shared else flow)
    return [
        *(flow for flow in flows if not _leaves_data_plane(flow, proxies)),
        *(flow for group in groups.values() for flow in sorted(group, key=lambda flow: flow not in shared)),
    ]
