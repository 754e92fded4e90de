"""Render a topology as a Mermaid diagram, which GitHub and Artifact Hub display and which is readable as text."""

from collections.abc import Iterable, Iterator

from chartgen.diagram.scene import DATA_PLANE_FRAME, DATA_PLANE_TITLE, Scene, build_scene
from chartgen.network.model import Topology
from chartgen.values.user_text import replace_nonprintable

# the characters that are special in Mermaid, Markdown or HTML
_SPECIAL_CHARACTERS = '"<>`#&%*\\$'
_LINKS = {"encrypted": "==>", "plaintext": "-.->", "unknown": "-->"}


def render_mermaid(topology: Topology) -> str:
    """Return the Mermaid source for a topology."""
    return "flowchart LR\n" + "".join(f"  {line}\n" for line in _iter_statements(build_scene(topology)))


def _iter_statements(scene: Scene) -> Iterator[str]:
    """Yield a Mermaid statement for each frame, box and arrow."""
    # component keys contain users' names, so they are not used as identifiers
    names = {key: f"n{index}" for index, key in enumerate(scene.boxes)} | {DATA_PLANE_FRAME: "proxies"}

    def format_boxes(keys: Iterable[str], indent: str) -> Iterator[str]:
        for key in keys:
            lines = (scene.get_title(key), *(detail.text for detail in scene.boxes[key].details))
            yield f'{indent}{names[key]}["{"<br>".join(map(_escape_label, lines))}"]'

    outside = [key for key, box in scene.boxes.items() if box.component.location == "outside"]
    proxies = scene.data_plane
    yield from format_boxes(outside, "")
    yield 'subgraph kubernetes["Kubernetes cluster"]'
    if proxies:
        yield from (f'  subgraph proxies["{DATA_PLANE_TITLE}"]', *format_boxes(proxies, "    "), "  end")
    yield from format_boxes((key for key in scene.boxes if key not in outside and key not in proxies), "  ")
    yield "end"
    for arrow in scene.arrows:
        label = f"{arrow.caption} {', '.join(arrow.ports)}".strip()
        link = "<" * arrow.is_two_way + _LINKS[arrow.style] + (f'|"{label}"|' if label else "")
        yield f"{names[arrow.source]} {link} {names[arrow.target]}"


def _escape_label(text: str) -> str:
    """Replace special characters with Mermaid's entity codes."""
    return "".join(f"#{ord(char)};" if char in _SPECIAL_CHARACTERS else char for char in replace_nonprintable(text))
