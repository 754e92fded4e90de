"""Render an installation as a Mermaid diagram, which GitHub and Artifact Hub display and which is readable as text."""

from collections.abc import Iterator

from chartgen.diagram.topology import Installation
from chartgen.values.user_text import visible

# Mermaid's entity codes for characters that are special in Mermaid or Markdown
_ESCAPES = {'"': "#quot;", "<": "#lt;", ">": "#gt;", "`": "#96;", "#": "#35;"}


def diagram(installation: Installation) -> str:
    """Return the Mermaid source for an installation."""
    return "flowchart TB\n" + "".join(f"  {line}\n" for line in _iter_statements(installation))


def _iter_statements(installation: Installation) -> Iterator[str]:
    for key, box in installation.boxes.items():
        yield f'{key}["{"<br>".join(map(_text, (box.title, *box.facts)))}"]'
    for line in installation.lines:
        words = [", ".join(map(str, line.ports))] if line.ports else []
        words += ["TLS"] if line.encrypted else []
        label = f' -- "{" ".join(words)}"' if words else ""
        yield f"{line.start}{label} --> {line.end}"


def _text(text: str) -> str:
    return "".join(_ESCAPES.get(character, character) for character in visible(text))
