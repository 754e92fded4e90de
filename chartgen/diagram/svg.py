"""Render an installation as SVG. Every box has a fixed position, so that two diagrams can be compared.

Labels are text elements, the colors follow the reader's light or dark mode, and no external resources are loaded.
"""

from collections.abc import Iterator, Sequence
from html import escape
from typing import NamedTuple

from chartgen import bundle
from chartgen.diagram.topology import Box, Connection, Topology
from chartgen.values.user_text import replace_nonprintable

_WIDTH, _HEIGHT, _COLUMN_GAP, _ROW_GAP = 196, 66, 44, 44
_MARGIN = 12
_LEGEND_HEIGHT = 44
# characters that fit into a box
_MAX_TITLE_LENGTH, _MAX_FACT_LENGTH = 20, 25
_ARROW_SIZE = 7
_SIGNS = {"added": "+", "removed": "−", "changed": "±"}

_STYLE = """
.picture { --ink: #1b2330; --soft: #58657a; --box: #ffffff; --edge: #8a96a8; --tls: #14774a; --plain: #9a5b00;
  --added: #14774a; --removed: #b3261e; --changed: #9a5b00; font: 12px system-ui, sans-serif; }
@media (prefers-color-scheme: dark) { .picture { --ink: #e8edf5; --soft: #a9b5c7; --box: #1c2430; --edge: #6c7a90;
  --tls: #5fd39b; --plain: #f0b25c; --added: #5fd39b; --removed: #ff8a80; --changed: #f0b25c; } }
.picture text { fill: var(--ink); }
.picture .fact { fill: var(--soft); }
.picture .title { font-size: 13.5px; font-weight: 600; }
.picture rect { fill: var(--box); stroke: var(--edge); stroke-width: 1.2; }
.picture .line { stroke: var(--plain); stroke-width: 1.6; stroke-dasharray: 5 4; fill: none; }
.picture .line.tls { stroke: var(--tls); stroke-dasharray: none; }
.picture .head { fill: var(--plain); }
.picture .head.tls { fill: var(--tls); }
.picture .port { paint-order: stroke; stroke: var(--page, var(--box)); stroke-width: 4px; }
.picture .added rect { stroke: var(--added); stroke-width: 3; }
.picture .removed rect { stroke: var(--removed); stroke-width: 3; stroke-dasharray: 7 4; }
.picture .changed rect { stroke: var(--changed); stroke-width: 3; }
.picture .added .title { fill: var(--added); }
.picture .removed .title { fill: var(--removed); }
.picture .changed .title { fill: var(--changed); }
"""


class BoxChange(NamedTuple):
    """A diagram box and how it differs between two topologies."""

    box: Box
    # "added", "removed", "changed", or "" if the box is unchanged
    what: str = ""
    # the old details of a changed box
    before: tuple[str, ...] = ()


def compare_boxes(new: Topology, old: Topology | None) -> list[BoxChange]:
    """Return the boxes of both topologies, each with its change status. Without `old`, no box has changed."""
    changes = []
    for key in bundle.load_table("diagram")["boxes"]:
        box, old_box = new.boxes.get(key), old.boxes.get(key) if old is not None else new.boxes.get(key)
        if box is not None:
            status = "added" if old_box is None else "changed" if old_box.details != box.details else ""
            changes.append(BoxChange(box, status, old_box.details if old_box is not None and status else ()))
        elif old_box is not None:
            changes.append(BoxChange(old_box, "removed"))
    return changes


def render_svg(new: Topology, old: Topology | None = None, title: str = "Topology") -> str:
    """Render a topology as SVG, highlighting the changes from `old` if it is given."""
    changes = compare_boxes(new, old)
    # lines are identified by their endpoints; a new line replaces the old one
    current = {line[:2] for line in new.connections}
    lines = [*new.connections, *(line for line in (old.connections if old else ()) if line[:2] not in current)]
    columns, used_rows = 3, [_get_grid_cell(change.box.key)[1] for change in changes]
    top, rows = min(used_rows, default=0), 1 + max(used_rows, default=0)
    width = 2 * _MARGIN + columns * _WIDTH + (columns - 1) * _COLUMN_GAP
    min_y = _locate_cell_corner(0, top)[1] - _MARGIN
    height = 2 * _MARGIN + (rows - top) * (_HEIGHT + _ROW_GAP) - _ROW_GAP + _LEGEND_HEIGHT
    body = [
        *(shape for line in lines for shape in _draw_arrow(line)),
        *map(_draw_box, changes),
        *(_draw_port_label(line) for line in lines if line.ports),
    ]
    return (
        f'<svg class="picture" xmlns="http://www.w3.org/2000/svg" viewBox="0 {min_y} {width} {height}" role="img" '
        f'aria-labelledby="picture-title picture-text">\n'
        f'<title id="picture-title">{_escape_and_truncate(title)}</title>\n'
        f'<desc id="picture-text">{_escape_and_truncate(" ".join(describe_diagram(changes, lines)))}</desc>\n'
        f"<style>{_STYLE}</style>\n"
        + "\n".join(body)
        + f"\n{_draw_legend(min_y + height - _LEGEND_HEIGHT + 10, changes)}\n</svg>\n"
    )


def describe_diagram(changes: Sequence[BoxChange], lines: Sequence[Connection]) -> Iterator[str]:
    """Yield the sentences of the diagram's alt text."""
    titles = {change.box.key: change.box.title for change in changes}
    for change in changes:
        facts = f": {', '.join(change.box.details)}" if change.box.details else ""
        before = f" (before: {', '.join(change.before)})" if change.before else ""
        yield f"{change.box.title}{f' ({change.what})' if change.what else ''}{facts}{before}."
    for line in lines:
        ports = f" on port {', '.join(map(str, line.ports))}" if line.ports else ""
        yield f"{titles[line.start]} to {titles[line.end]}{ports}{', with TLS' if line.encrypted else ''}."


def _get_grid_cell(key: str) -> tuple[int, int]:
    column, row = bundle.load_table("diagram")["boxes"][key]["at"]
    return column, row


def _locate_cell_corner(column: int, row: int) -> tuple[int, int]:
    return _MARGIN + column * (_WIDTH + _COLUMN_GAP), _MARGIN + row * (_HEIGHT + _ROW_GAP)


def _escape_and_truncate(text: str, limit: int = 0) -> str:
    """Escape a string for XML, truncated to `limit` characters unless `limit` is 0."""
    text = replace_nonprintable(text)
    return escape(text if not limit or len(text) <= limit else text[: limit - 1] + "…")


def _draw_box(change: BoxChange) -> str:
    """Return the SVG group for a box: its outline, its title and up to two lines of details."""
    x, y = _locate_cell_corner(*_get_grid_cell(change.box.key))
    sign = f"{_SIGNS[change.what]} " if change.what else ""
    texts = [
        f'<text class="title" x="{x + 10}" y="{y + 22}">'
        f"{sign}{_escape_and_truncate(change.box.title, _MAX_TITLE_LENGTH)}</text>"
    ]
    texts += [
        f'<text class="fact" x="{x + 10}" y="{y + 40 + 16 * number}">'
        f"{_escape_and_truncate(fact, _MAX_FACT_LENGTH)}</text>"
        for number, fact in enumerate(change.box.details[:2])
    ]
    return (
        f'<g class="{change.what or "same"}"><rect x="{x}" y="{y}" width="{_WIDTH}" height="{_HEIGHT}" rx="6"/>'
        f"{''.join(texts)}</g>"
    )


def _locate_endpoints(line: Connection) -> tuple[tuple[float, float], tuple[float, float]]:
    """Return the points where a line leaves one box and meets the other."""
    (column, row), (to_column, to_row) = _get_grid_cell(line.start), _get_grid_cell(line.end)
    (x, y), (to_x, to_y) = _locate_cell_corner(column, row), _locate_cell_corner(to_column, to_row)
    if row == to_row:
        middle = y + _HEIGHT / 2
        return ((x + _WIDTH, middle), (to_x, middle)) if column < to_column else ((x, middle), (to_x + _WIDTH, middle))
    # offset diagonal lines so that they attach at different points of an edge
    offset = (to_column - column) * _WIDTH * 0.3
    start, end = x + _WIDTH / 2 + offset, to_x + _WIDTH / 2 - offset
    return ((start, y + _HEIGHT), (end, to_y)) if row < to_row else ((start, y), (end, to_y + _HEIGHT))


def _draw_arrow(line: Connection) -> Iterator[str]:
    """Yield the SVG paths for a connection's line and arrowhead."""
    (x, y), (to_x, to_y) = _locate_endpoints(line)
    length = ((to_x - x) ** 2 + (to_y - y) ** 2) ** 0.5
    unit_x, unit_y = (to_x - x) / length, (to_y - y) / length
    back_x, back_y = to_x - _ARROW_SIZE * 1.4 * unit_x, to_y - _ARROW_SIZE * 1.4 * unit_y
    side_x, side_y = -unit_y * _ARROW_SIZE * 0.6, unit_x * _ARROW_SIZE * 0.6
    tls = " tls" if line.encrypted else ""
    yield f'<path class="line{tls}" d="M{x:.0f} {y:.0f}L{back_x:.1f} {back_y:.1f}"/>'
    points = ((to_x, to_y), (back_x + side_x, back_y + side_y), (back_x - side_x, back_y - side_y))
    yield f'<path class="head{tls}" d="M{"L".join(f"{px:.1f} {py:.1f}" for px, py in points)}Z"/>'


def _draw_port_label(line: Connection) -> str:
    """Return the SVG label with a connection's ports, placed at the middle of its line."""
    (x, y), (to_x, to_y) = _locate_endpoints(line)
    ports = [str(port) for port in line.ports]
    text = ", ".join(ports[:2]) + ("…" if len(ports) > 2 else "")
    middle, anchor = ((x + to_x) / 2, "middle") if x != to_x else (x + 7, "start")
    height = (y + to_y) / 2 + (-5 if y == to_y else 4)
    return f'<text class="port" x="{middle:.0f}" y="{height:.0f}" text-anchor="{anchor}">{text}</text>'


def _draw_legend(y: int, changes: Sequence[BoxChange]) -> str:
    """Return the SVG legend that explains the line styles and the change symbols in use."""
    signs = [f"{_SIGNS[status]} {status}" for status in _SIGNS if any(change.what == status for change in changes)]
    caption = "; ".join(filter(None, ("numbers are ports", ", ".join(signs))))
    return (
        f'<path class="line tls" d="M{_MARGIN} {y + 8}h30"/>'
        f'<text class="fact" x="{_MARGIN + 38}" y="{y + 12}">TLS</text>'
        f'<path class="line" d="M{_MARGIN + 110} {y + 8}h30"/>'
        f'<text class="fact" x="{_MARGIN + 148}" y="{y + 12}">no TLS</text>'
        f'<text class="fact" x="{_MARGIN + 230}" y="{y + 12}">{escape(caption)}</text>'
    )
