"""Render a topology as a Mermaid diagram, which GitHub and Artifact Hub display and which is readable as text."""

from collections.abc import Iterable, Iterator

from chartgen.diagram.flows import DATA_PLANE_FRAME
from chartgen.diagram.scene import Arrow, Scene, build_scene
from chartgen.network.model import KUBERNETES_API, SERVERS, Topology
from chartgen.values.user_text import replace_nonprintable

# the characters that are special in Mermaid, Markdown or HTML
_SPECIAL_CHARACTERS = '"<>`#&%*\\$'
_LINKS = {"encrypted": "==>", "plaintext": "-.->", "unknown": "-->"}


def render_mermaid(topology: Topology) -> str:
    """Return the Mermaid source for a topology."""
    return "flowchart TB\n" + "".join(f"  {line}\n" for line in _iter_statements(build_scene(topology)))


def _iter_statements(scene: Scene) -> Iterator[str]:
    """Yield a Mermaid statement for the cluster boundary, each box and each arrow."""
    # component keys contain users' names, so they are not used as identifiers
    names = {key: f"n{index}" for index, key in enumerate(scene.boxes)}

    def format_boxes(keys: Iterable[str], indent: str) -> Iterator[str]:
        for key in keys:
            component, details, _ = scene.boxes[key]
            lines = filter(None, (component.title, component.name, *(detail.text for detail in details)))
            yield f'{indent}{names[key]}["{"<br>".join(map(_escape_label, lines))}"]'

    outside = _list_outside_boxes(scene)
    yield from format_boxes(outside, "")
    yield 'subgraph kubernetes["Kubernetes cluster"]'
    yield from format_boxes((key for key in scene.boxes if key not in outside), "  ")
    yield "end"
    for arrows in _group_links(scene):
        first = arrows[0]
        has_return = any(arrow.source != first.source for arrow in arrows)
        lines = [f"to {scene.get_title(arrow.target)}: " * has_return + _format_label(arrow) for arrow in arrows]
        link = "<" * (has_return or first.is_two_way) + _LINKS[first.style]
        yield f'{names[first.source]} {link}|"{"<br>".join(map(_escape_label, lines))}"| {names[first.target]}'


def _group_links(scene: Scene) -> list[list[Arrow]]:
    """Return the arrows that each Mermaid link stands for.

    Mermaid routes links through boxes if they start at a subgraph or form a cycle. So each proxy gets its own link,
    opposite arrows share a link, and links point from outside toward the servers.
    """
    proxies = scene.data_plane
    order = {key: index for index, key in enumerate((*_list_outside_boxes(scene), *proxies))}

    def rank(key: str) -> int:
        return order.get(key, len(order) + (key == SERVERS) + 2 * (key == KUBERNETES_API))

    links: dict[tuple[frozenset[str], str, bool], list[Arrow]] = {}
    for arrow in scene.arrows:
        for source in proxies if arrow.source == DATA_PLANE_FRAME else [arrow.source]:
            ends = sorted((source, arrow.target), key=rank) if arrow.is_two_way else (source, arrow.target)
            link = links.setdefault((frozenset(ends), arrow.style, arrow.is_two_way), [])
            link.append(arrow._replace(source=ends[0], target=ends[1]))
    return [sorted(arrows, key=lambda arrow: rank(arrow.source)) for arrows in links.values()]


def _format_label(arrow: Arrow) -> str:
    return f"{arrow.caption} {', '.join(arrow.ports)}".strip() if arrow.ports else " ".join(arrow.label)


def _list_outside_boxes(scene: Scene) -> list[str]:
    return [key for key, box in scene.boxes.items() if box.component.location == "outside"]


def _escape_label(text: str) -> str:
    """Replace special characters with Mermaid's entity codes."""
    return "".join(f"#{ord(char)};" if char in _SPECIAL_CHARACTERS else char for char in replace_nonprintable(text))
