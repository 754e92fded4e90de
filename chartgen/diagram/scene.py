"""Decide what a diagram shows: a box for each component, and arrows for the connections, with their changes."""

import textwrap
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import takewhile
from typing import Literal, NamedTuple

from chartgen.diagram.flows import DATA_PLANE_FRAME, select_drawn_flows
from chartgen.network.model import DATA_PLANE, OPTIONAL, Component, Flow, Topology, collect_drawn_keys

Status = Literal["", "added", "removed", "changed"]
DATA_PLANE_TITLE = "Data plane"
_SIGNS = {"added": "+ ", "removed": "− "}
_LINE_STYLES = {"none": "plaintext", "unknown": "unknown", OPTIONAL: "unknown"}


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
    old = old or new
    keys = collect_drawn_keys(new, old)
    after, before = select_drawn_flows((new, old), keys)
    boxes = {}
    for key in (key for key in {**new.components, **old.components} if key in keys):
        notes = _compare_notes(after.notes.get(key, {}), before.notes.get(key, {}))
        boxes[key] = _compare_components(new.components.get(key), old.components.get(key), [*notes])
    return Scene(boxes, _merge_opposite_arrows(_compare_arrows(after.arrows, before.arrows)))


def _list_dialed_ports(flows: Sequence[Flow]) -> tuple[str, ...]:
    """Return each port number once. Gossip normally uses TCP and UDP, so a gossip port with only one names it."""
    protocols: dict[str, set[str]] = defaultdict(set)
    for port in sorted((flow.port for flow in flows if flow.port), key=lambda port: port.number or 0):
        protocols[str(port.number or "auto")].add(port.protocol)
    return tuple(
        f"{number}/{min(names)}" if flows[0].is_gossip and len(names) == 1 else number
        for number, names in protocols.items()
    )


def _get_line_style(flow: Flow) -> str:
    return _LINE_STYLES.get(flow.encryption, "encrypted")


def _build_arrow(flows: Sequence[Flow]) -> Arrow:
    first = flows[0]
    caption = first.via or ("gossip" if first.is_gossip else "")
    return Arrow(first.source, first.target, _list_dialed_ports(flows), _get_line_style(first), caption)


def _merge_opposite_arrows(arrows: Iterable[Arrow]) -> list[Arrow]:
    """Merge arrows that look alike, and replace two that differ only in direction with a two-way arrow."""
    merged: dict[Arrow, bool] = {}
    for arrow in arrows:
        opposite = arrow._replace(source=arrow.target, target=arrow.source)
        if opposite in merged:
            merged[opposite] = True
        else:
            merged.setdefault(arrow, False)
    return [arrow._replace(is_two_way=is_two_way) for arrow, is_two_way in merged.items()]


def _compare_components(new: Component | None, old: Component | None, notes: Sequence[Detail]) -> Box:
    """Return the box for a component that exists in at least one topology."""
    if new is None or old is None:
        component = new or old
        assert component is not None
        texts = (*component.details.values(), *(note.text for note in notes))
        return Box(component, tuple(map(Detail, texts)), "added" if new else "removed")
    details = [Detail(f"was: {old.title}", "changed")] if old.title != new.title else []
    for subject in {**new.details, **old.details}:
        before, after = old.details.get(subject), new.details.get(subject)
        if before is None or after is None:
            details.append(Detail(after, "added") if after else Detail(str(before), "removed"))
        else:
            details.append(Detail(after) if before == after else Detail(format_change(before, after), "changed"))
    details = [detail._replace(text=_SIGNS.get(detail.status, "") + detail.text) for detail in (*details, *notes)]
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


def _compare_notes(new: Mapping[str, Sequence[Flow]], old: Mapping[str, Sequence[Flow]]) -> Iterator[Detail]:
    """Yield the notes of a box in both topologies with their status."""
    for label in {**new, **old}:
        after, before = new.get(label, ()), old.get(label, ())
        text, old_text = (f"{label} {', '.join(_list_dialed_ports(flows))}".rstrip() for flows in (after, before))
        if not after or not before:
            yield Detail(text, "added") if after else Detail(old_text, "removed")
        elif set(after) == set(before):
            yield Detail(text)
        else:
            yield Detail(f"{text} ({_describe_previous_flows(before, after)})", "changed")


def _group_by_arrow(flows: Iterable[Flow]) -> dict[tuple[object, ...], list[Flow]]:
    """Group the flows that share an arrow. They may differ in their port, in their host, and in TLS and mTLS."""
    groups: dict[tuple[object, ...], list[Flow]] = {}
    for flow in flows:
        groups.setdefault((*flow[:4], _get_line_style(flow), flow.port is None), []).append(flow)
    return groups


def _compare_arrows(new: Iterable[Flow], old: Iterable[Flow]) -> Iterator[Arrow]:
    """Yield the arrows of both topologies with their status. An arrow is changed if any of its flows differs."""
    after, before = _group_by_arrow(new), _group_by_arrow(old)
    unmatched = [key for key in before if key not in after]
    for key, flows in after.items():
        # an arrow with another line style is the same arrow if its ends and caption are the same
        old_key = key if key in before else next((other for other in unmatched if other[:4] == key[:4]), None)
        if old_key in unmatched:
            unmatched.remove(old_key)
        arrow = _build_arrow(flows)
        if old_key is None:
            yield arrow._replace(status="added", history="added")
        elif set(before[old_key]) == set(flows):
            yield arrow
        else:
            yield arrow._replace(status="changed", history=_describe_previous_flows(before[old_key], flows))
    yield from (_build_arrow(before[key])._replace(status="removed", history="removed") for key in unmatched)


def _describe_previous_flows(old: Sequence[Flow], new: Sequence[Flow]) -> str:
    """Describe the old encryption and ports as far as they differ, such as "was plaintext 8500, 8502"."""
    parts = []
    if {*map(_get_line_style, old)} != {*map(_get_line_style, new)}:
        parts.append(" or ".join(sorted({*map(_get_line_style, old)})))
    elif {flow.encryption for flow in old} != {flow.encryption for flow in new}:
        parts.append(" or ".join(sorted({flow.encryption for flow in old})))
    if _list_dialed_ports(old) != _list_dialed_ports(new):
        parts.append(", ".join(_list_dialed_ports(old)) or "their ports")
    if parts:
        return f"was {' '.join(parts)}"
    return "other host" if {flow.address for flow in old} != {flow.address for flow in new} else "changed; see table"
