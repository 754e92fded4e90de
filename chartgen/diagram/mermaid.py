"""Render a topology as a Mermaid diagram, which GitHub and Artifact Hub display and which is readable as text."""

from collections.abc import Iterator

from chartgen.diagram.topology import Topology
from chartgen.values.user_text import replace_nonprintable

# Mermaid's entity codes for characters that are special in Mermaid or Markdown
_ESCAPES = {'"': "#quot;", "<": "#lt;", ">": "#gt;", "`": "#96;", "#": "#35;"}


def render_mermaid(topology: Topology) -> str:
    """Return the Mermaid source for a topology."""
    return "flowchart TB\n" + "".join(f"  {line}\n" for line in _iter_mermaid_statements(topology))


def _iter_mermaid_statements(topology: Topology) -> Iterator[str]:
    """Yield a Mermaid statement for each box and each connection."""
    for key, box in topology.boxes.items():
        yield f'{key}["{"<br>".join(map(_escape_label, (box.title, *box.details)))}"]'
    for line in topology.connections:
        words = [", ".join(map(str, line.ports))] if line.ports else []
        words += ["TLS"] if line.encrypted else []
        label = f' -- "{" ".join(words)}"' if words else ""
        yield f"{line.start}{label} --> {line.end}"


def _escape_label(text: str) -> str:
    return "".join(_ESCAPES.get(character, character) for character in replace_nonprintable(text))
