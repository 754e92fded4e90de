"""Render a topology as SVG. It follows the reader's light or dark mode, and loads no external resources.

Line style shows encryption. Green, red and amber show only changes.
"""

from collections.abc import Iterator
from html import escape
from itertools import pairwise

from chartgen import bundle
from chartgen.diagram.narrow import lay_out_narrow
from chartgen.diagram.routing import LABEL_LINE_HEIGHT
from chartgen.diagram.scene import Scene, build_scene
from chartgen.diagram.shapes import (
    CLUSTER_TITLE,
    ICON_WIDTH,
    LINE_HEIGHT,
    PADDING,
    Frame,
    Layout,
    PlacedArrow,
    PlacedBox,
    Point,
    Rect,
    measure_text,
)
from chartgen.diagram.wide import lay_out_wide
from chartgen.network.model import SERVERS, Topology
from chartgen.values.user_text import replace_nonprintable

_STATUSES = ("added", "changed", "removed")
_LINE_LEGEND = {"encrypted": "encrypted", "plaintext": "not encrypted", "unknown": "encryption set outside the chart"}
# 16 by 16 pixel outlines
_ICONS = {
    "server": "M2 2h12v5H2zM2 9h12v5H2zM4.5 4.5h1M4.5 11.5h1",
    "gateway": "M2 5h11l-3-3M14 11H3l3 3",
    "pods": "M8 1.5l6 3v7l-6 3-6-3v-7zM2 4.5l6 3 6-3M8 7.5v7",
    "globe": "M8 1.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 1 0 0-13c-4 4-4 9 0 13c4-4 4-9 0-13M1.5 8h13",
    "service": "M6 2h4v4H6zM1.5 10h4v4h-4zM10.5 10h4v4h-4zM8 6v2M3.5 10V8h9v2",
    "chart": "M2 2v12h12M5 10l3-4 2 2 4-5",
    "lock": "M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2",
    "wheel": "M8 3.5a4.5 4.5 0 1 0 0 9a4.5 4.5 0 1 0 0-9M8 1v14M2 4.5l12 7M14 4.5l-12 7",
}
_ROLE_ICONS = {
    "server": "server", "external-servers": "server", "ui": "service", "dns": "service", "prometheus": "chart",
    "datadog": "chart", "consul-telemetry-collector": "chart", "vault": "lock", "webhook-cert-manager": "lock",
    "kubernetes": "wheel",
}  # fmt: skip


def render_svg(new: Topology, old: Topology | None = None, title: str = "Topology", *, is_narrow: bool = False) -> str:
    """Render a topology as SVG, highlighting the changes from `old` if it is given."""
    scene = build_scene(new, old)
    layout = lay_out_narrow(scene) if is_narrow else lay_out_wide(scene)
    legend, height = _draw_legend(scene, layout)
    name = "narrow" if is_narrow else "wide"
    parts = [
        f'<svg class="diagram {name}" xmlns="http://www.w3.org/2000/svg" width="{layout.width}" height="{height}" '
        f'viewBox="0 0 {layout.width} {height}" role="img" aria-labelledby="{name}-title" aria-describedby="{name}-text">',
        f'<title id="{name}-title">{_escape(title)}</title>',
        f'<desc id="{name}-text">{_escape(" ".join(_describe_scene(scene)))}</desc>',
        f"<style>\n{bundle.read_bundled_file('templates/_page/diagram.css').decode()}</style>",
        '<g aria-hidden="true">',
        _draw_rect(Rect(0, 0, layout.width, height), "canvas", 8),
        *map(_draw_frame, layout.frames),
        *map(_draw_box, layout.boxes),
        *map(_draw_arrow, layout.arrows),
        *(_draw_label(placed, is_narrow=is_narrow) for placed in layout.arrows),
        *legend,
        "</g>\n</svg>\n",
    ]
    return "\n".join(parts)


def _describe_scene(scene: Scene) -> Iterator[str]:
    """Yield the sentences of the diagram's text alternative."""
    for box in scene.boxes.values():
        notes = ", ".join(filter(None, (box.status, "outside the cluster" * (box.component.location == "outside"))))
        details = ", ".join(detail.text for detail in box.details)
        yield f"{box.component.full_title}{f' ({notes})' if notes else ''}{f': {details}' if details else ''}."
    for arrow in scene.arrows:
        ends = f"{scene.get_title(arrow.source)} to {'and from ' * arrow.is_two_way}{scene.get_title(arrow.target)}"
        ports = f" on port {', '.join(arrow.ports)}" if arrow.ports else ""
        encryption = "" if arrow.style == "unknown" else _LINE_LEGEND[arrow.style]
        yield ", ".join(filter(None, (ends + ports, arrow.caption, encryption, arrow.history))) + "."


def _escape(text: str) -> str:
    return escape(replace_nonprintable(text))


def _draw_rect(rect: Rect, classes: str, radius: int) -> str:
    size = f'width="{rect.right - rect.left}" height="{rect.bottom - rect.top}"'
    return f'<rect class="{classes}" x="{rect.left}" y="{rect.top}" {size} rx="{radius}"/>'


def _draw_text(text: str, classes: str, x: int, top: int) -> str:
    return f'<text class="{classes.strip()}" x="{x}" y="{top + 12}">{_escape(text)}</text>'


def _draw_frame(frame: Frame) -> str:
    outline = _draw_rect(frame.rect, "cluster" if frame.title == CLUSTER_TITLE else "group", 10)
    return outline + _draw_text(frame.title, "frame", frame.title_rect.left, frame.title_rect.top)


def _draw_box(placed: PlacedBox) -> str:
    """Return the SVG group for a box: its outline, icon and text, and a tag if the box has changed."""
    component, rect, status = placed.box.component, placed.rect, placed.box.status
    # the text of a bar across the cluster is centered
    left = rect.left + PADDING if rect.right - rect.left < 360 else (rect.left + rect.right) // 2 - 84
    shapes = []
    if component.location == "node":
        shapes += [
            _draw_rect(Rect(rect.left + d, rect.top - d, rect.right - d, rect.bottom), "card", 7) for d in (8, 4)
        ]
    shapes.append(_draw_rect(rect, "card", 7))
    fallback = "globe" if component.location == "outside" else "gateway" if "-gateway" in component.role else "pods"
    icon = _ICONS[_ROLE_ICONS.get(component.role, fallback)]
    shapes.append(f'<path class="icon" transform="translate({left} {placed.text_top - 1})" d="{icon}"/>')
    for index, line in enumerate(placed.lines):
        x, top = left + ICON_WIDTH * (line.kind == "title"), placed.text_top + index * LINE_HEIGHT
        shapes.append(_draw_text(line.text, f"{line.kind} {line.status}", x, top + (-1 if line.kind == "title" else 1)))
    if status:
        tag = Rect(rect.right - 64, rect.top - 8, rect.right - 8, rect.top + 6)
        shapes += [_draw_rect(tag, "tag", 7), _draw_text(status, "tag", tag.left + 28, tag.top - 2)]
    kind = "servers" if component.key == SERVERS else "installed" if component.is_installed else "foreign"
    return f'<g class="{f"box {kind} {status}".strip()}">{"".join(shapes)}</g>'


def _move_toward(start: Point, end: Point, distance: int) -> Point:
    """Return the point at a distance from `start`, on the horizontal or vertical line to `end`."""
    dx, dy = ((b > a) - (b < a) for a, b in zip(start, end, strict=True))
    return start[0] + dx * distance, start[1] + dy * distance


def _draw_arrow(placed: PlacedArrow) -> str:
    """Return the SVG group for an arrow: a line with rounded corners, and one or two arrowheads."""
    # drawn from the target, so that the dashes of arrows that share a lane coincide
    arrow, points = placed.arrow, placed.points[::-1]
    start = _move_toward(points[0], points[1], 7)
    path = f"M{start[0]} {start[1]}"
    for (before, corner), (_, after) in pairwise(pairwise(points)):
        (x1, y1), (x2, y2) = _move_toward(corner, before, 5), _move_toward(corner, after, 5)
        path += f"L{x1} {y1}Q{corner[0]} {corner[1]} {x2} {y2}"
    end = _move_toward(points[-1], points[-2], 7 * arrow.is_two_way)
    heads = _format_head(points[0], points[1]) + (_format_head(points[-1], points[-2]) if arrow.is_two_way else "")
    return (
        f'<g class="{f"arrow {arrow.status}".strip()}"><path class="line {arrow.style}" d="{path}L{end[0]} {end[1]}"/>'
        f'<path class="head" d="{heads}"/></g>'
    )


def _format_head(tip: Point, previous: Point) -> str:
    x, y = _move_toward(tip, previous, 9)
    dx, dy = (0, 4) if y == tip[1] else (4, 0)
    return f"M{tip[0]} {tip[1]}L{x + dx} {y + dy}L{x - dx} {y - dy}Z"


def _draw_label(placed: PlacedArrow, *, is_narrow: bool) -> str:
    """Return the SVG group for an arrow's label. Labels at the cluster boundary stand out."""
    rect, arrow = placed.label_rect, placed.arrow
    x = rect.right - 5 if is_narrow else (rect.left + rect.right) // 2
    texts = (
        _draw_text(text, "", x, rect.top + 1 + index * LABEL_LINE_HEIGHT) for index, text in enumerate(placed.label)
    )
    classes = " ".join(filter(None, ("label", "entry" * arrow.is_entry, arrow.status)))
    return f'<g class="{classes}">{_draw_rect(rect, "pill", 5)}{"".join(texts)}</g>'


def _draw_legend(scene: Scene, layout: Layout) -> tuple[list[str], int]:
    """Return the legend entries for the styles in use, and the height of the diagram with its legend."""
    styles = {arrow.style for arrow in scene.arrows}
    statuses = {arrow.status for arrow in scene.arrows} | {box.status for box in scene.boxes.values()}
    card = _draw_rect(Rect(0, 2, 24, 14), "card", 3)
    entries = [
        (f'<g class="arrow"><path class="line {style}" d="M0 8h24"/></g>', text)
        for style, text in _LINE_LEGEND.items()
        if style in styles
    ]
    entries += [
        (f'<g class="installed">{card}</g>', "installed by the chart"),
        (f'<g class="foreign">{card}</g>', "other"),
    ]
    if any(box.component.location == "node" for box in scene.boxes.values()):
        entries.append((f'<g class="installed">{_draw_rect(Rect(3, -1, 21, 9), "card", 3)}{card}</g>', "on every node"))
    entries += [(f'<g class="foreign {status}">{card}</g>', status) for status in _STATUSES if status in statuses]
    shapes, x, y = [], 12, layout.height + 2
    for symbol, text in entries:
        width = 30 + measure_text(text, "detail")
        if x + width > layout.width - 4:
            x, y = 12, y + 22
        shapes.append(f'<g transform="translate({x} {y})">{symbol}{_draw_text(text, "detail", 30, 0)}</g>')
        x += width + 16
    return shapes, y + 28
