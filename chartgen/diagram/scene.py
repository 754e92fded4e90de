"""Decide what a diagram shows: a box for each component, and arrows for the connections, with their changes."""

import textwrap
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import Literal, NamedTuple

from chartgen.network.model import DATA_PLANE, SERVERS, Component, Connection, Topology

Status = Literal["", "added", "removed", "changed"]
# the key of the frame around all proxies; an arrow from the frame stands for an arrow from each box in it
DATA_PLANE_FRAME = "data-plane"
DATA_PLANE_TITLE = "Data plane"
_LINE_STYLES = {"none": "plaintext", "unknown": "unknown"}


class Detail(NamedTuple):
    """A phrase in a box, such as "3 → 5 servers"."""

    text: str
    status: Status = ""


class Box(NamedTuple):
    """A component as it is drawn."""

    component: Component
    details: tuple[Detail, ...]
    status: Status = ""


class Arrow(NamedTuple):
    """A connection as it is drawn."""

    source: str
    target: str
    # the ports that the source dials
    ports: tuple[str, ...]
    # "encrypted", "plaintext" or "unknown"
    style: str
    # how the traffic enters the cluster, "gossip", or ""
    caption: str = ""
    is_two_way: bool = False
    status: Status = ""
    # the change in words, such as "added" or "was 8500"
    history: str = ""

    @property
    def label(self) -> list[str]:
        """The lines of the label, with two ports per line."""
        ports = [", ".join(self.ports[start : start + 2]) for start in range(0, len(self.ports), 2)]
        unknown = "listeners" if self.is_entry else "their ports"
        return [line for line in (self.caption, *(ports or [unknown]), *textwrap.wrap(self.history, 13)) if line]

    @property
    def is_entry(self) -> bool:
        """Whether the arrow enters the cluster through a load balancer, a node port, an Ingress or a host port."""
        return self.caption not in ("", "gossip")


class Scene(NamedTuple):
    """The boxes of a diagram by component key, and its arrows."""

    boxes: dict[str, Box]
    arrows: list[Arrow]

    @property
    def data_plane(self) -> list[str]:
        """The keys of the boxes in the data plane frame."""
        return [key for role in DATA_PLANE for key, box in self.boxes.items() if box.component.role == role]

    def get_title(self, key: str) -> str:
        return DATA_PLANE_TITLE if key == DATA_PLANE_FRAME else self.boxes[key].component.full_title


def build_scene(new: Topology, old: Topology | None = None) -> Scene:
    """Return the scene for a topology, marking the changes from `old` if it is given."""
    components, arrows = _select_drawn_parts(new)
    old_components, old_arrows = (components, arrows) if old is None else _select_drawn_parts(old)
    boxes = {
        key: _compare_components(components.get(key), old_components.get(key)) for key in components | old_components
    }
    return Scene(boxes, [*_compare_arrows(arrows, old_arrows)])


def _select_drawn_parts(topology: Topology) -> tuple[dict[str, Component], list[Arrow]]:
    """Return the components and arrows to draw. Connections that would clutter the diagram become details."""
    components = {key: component for key, component in topology.components.items() if component.is_drawn}
    connections = [connection for connection in topology.connections if components.keys() >= set(connection[:2])]
    drawn = []
    for connection in connections:
        source, target = components[connection.source], components[connection.target]
        ports = ", ".join(_list_dialed_ports(connection))
        if source == target:
            owner, text = source, f"{'gossip' if connection.is_gossip else 'pod to pod'}: {ports}"
        elif not connection.is_common or SERVERS in connection[:2]:
            drawn.append(connection)
            continue
        elif connection.purpose.startswith("Metrics"):
            owner, text = target, f"scraped on {ports}"
        else:
            owner, text = source, f"calls {target.title} {ports}".rstrip()
        components[owner.key] = owner._replace(details={**owner.details, text: text})
    connected = {key for connection in drawn for key in connection[:2]}
    for connection in connections:
        # Prometheus and Vault keep one arrow even if the release has no servers
        if connection.is_common and not connected.issuperset(connection[:2]):
            drawn.append(connection)
            connected.update(connection[:2])
    arrows = [_build_arrow(connection) for connection in _bundle_data_plane(topology, _merge_tls_variants(drawn))]
    return components, _merge_opposite_arrows(arrows)


def _merge_tls_variants(connections: Sequence[Connection]) -> list[Connection]:
    """Merge connections that differ only in their host or in TLS and mTLS, because their arrows look the same."""
    merged: dict[tuple[object, ...], Connection] = {}
    for connection in connections:
        empty = connection._replace(uses=(), address=None, encryption=connection.encryption.replace("mTLS", "TLS"))
        key = empty, connection.is_gossip, bool(connection.ports)
        merged[key] = empty._replace(uses=merged.get(key, empty).uses + connection.uses)
    return [*merged.values()]


def _list_dialed_ports(connection: Connection) -> tuple[str, ...]:
    """Return each port number once. Gossip normally uses TCP and UDP, so a gossip port with only one names it."""
    protocols: dict[str, set[str]] = defaultdict(set)
    for port in connection.ports:
        protocols[str(port.number or "auto")].add(port.protocol)
    return tuple(
        f"{number}/{min(names)}" if connection.is_gossip and len(names) == 1 else number
        for number, names in protocols.items()
    )


def _build_arrow(connection: Connection) -> Arrow:
    caption = connection.via or ("gossip" if connection.is_gossip else "")
    style = _LINE_STYLES.get(connection.encryption, "encrypted")
    return Arrow(connection.source, connection.target, _list_dialed_ports(connection), style, caption)


def _bundle_data_plane(topology: Topology, connections: Sequence[Connection]) -> Iterator[Connection]:
    """Yield the connections, with the ports that every proxy dials moved to one connection from the frame."""
    members = {key for key, component in topology.components.items() if component.role in DATA_PLANE}
    groups: dict[tuple[str, str], list[Connection]] = defaultdict(list)
    for connection in connections:
        if connection.source in members and connection.target not in members and connection.ports:
            groups[connection.target, connection.encryption].append(connection)
        else:
            yield connection
    for group in groups.values():
        is_shared = len(members) > 1 and {connection.source for connection in group} == members
        shared = {port for port in group[0].ports if is_shared and all(port in other.ports for other in group)}
        if shared:
            yield group[0]._replace(
                source=DATA_PLANE_FRAME, uses=tuple(use for use in group[0].uses if use[0] in shared)
            )
        for connection in group:
            if remaining := tuple(use for use in connection.uses if use[0] not in shared):
                yield connection._replace(uses=remaining)


def _merge_opposite_arrows(arrows: Sequence[Arrow]) -> list[Arrow]:
    """Merge arrows that look alike, and replace two that differ only in direction with a two-way arrow."""
    merged: dict[Arrow, bool] = {}
    for arrow in arrows:
        opposite = arrow._replace(source=arrow.target, target=arrow.source)
        if opposite in merged:
            merged[opposite] = True
        else:
            merged.setdefault(arrow, False)
    return [arrow._replace(is_two_way=is_two_way) for arrow, is_two_way in merged.items()]


def _compare_components(new: Component | None, old: Component | None) -> Box:
    """Return the box for a component that exists in at least one topology."""
    if new is None or old is None:
        component = new or old
        assert component is not None
        return Box(component, tuple(map(Detail, component.details.values())), "added" if new else "removed")
    details = [Detail(f"was: {old.title}", "changed")] if old.title != new.title else []
    for subject in {**new.details, **old.details}:
        before, after = old.details.get(subject), new.details.get(subject)
        if before is None or after is None:
            details.append(Detail(f"+ {after}", "added") if after else Detail(f"− {before}", "removed"))
        else:
            details.append(Detail(after) if before == after else Detail(format_change(before, after), "changed"))
    if new.will_restart:
        details.append(Detail("pods restart", "changed"))
    return Box(new, tuple(details), "changed" if any(detail.status for detail in details) else "")


def format_change(old: str, new: str) -> str:
    """Format a changed phrase without repeating its unchanged words, such as "3 → 5 servers"."""
    before, after = old.split(), new.split()
    start = _count_equal_words(before[:-1], after[:-1])
    end = _count_equal_words(before[:start:-1], after[:start:-1])
    return " ".join((*before[: len(before) - end], "→", *after[start:]))


def _count_equal_words(one: Sequence[str], other: Sequence[str]) -> int:
    """Return how many leading words two phrases have in common."""
    return sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], zip(one, other, strict=False)))


def _compare_arrows(new: Sequence[Arrow], old: Sequence[Arrow]) -> Iterator[Arrow]:
    """Yield the arrows of both topologies with their status. An arrow with other ports or encryption is changed."""
    kept = set(new) & set(old)
    unmatched = [arrow for arrow in old if arrow not in kept]
    for arrow in new:
        if arrow in kept:
            yield arrow
            continue
        previous = next(
            (other for other in unmatched if (other[:2], other.caption) == (arrow[:2], arrow.caption)), None
        )
        if previous is None:
            yield arrow._replace(status="added", history="added")
            continue
        unmatched.remove(previous)
        yield arrow._replace(status="changed", history=_describe_previous_arrow(previous, arrow))
    yield from (arrow._replace(status="removed", history="removed") for arrow in unmatched)


def _describe_previous_arrow(old: Arrow, new: Arrow) -> str:
    """Describe the old ports and encryption of an arrow as far as they differ, such as "was plaintext 8500, 8502"."""
    parts = [old.style] if old.style != new.style else []
    if old.ports != new.ports:
        parts.append(", ".join(old.ports) or "their ports")
    if old.is_two_way != new.is_two_way:
        parts.append("two-way" if old.is_two_way else "one-way")
    return f"was {' '.join(parts)}"
