"""The SVG form of the topology diagram."""

from xml.etree import ElementTree

from chartgen.diagram.svg import render_svg
from chartgen.diagram.topology import derive_topology


def test_installation_without_components_has_a_diagram_without_boxes() -> None:
    root = ElementTree.fromstring(render_svg(derive_topology([])))
    assert root.tag.endswith("svg")
    assert root.findall(".//{*}rect") == []
