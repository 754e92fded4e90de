"""The SVG form of the topology diagram."""

from xml.etree import ElementTree

from chartgen.diagram.svg import svg
from chartgen.diagram.topology import installation


def test_installation_without_components_has_a_diagram_without_boxes() -> None:
    root = ElementTree.fromstring(svg(installation([])))
    assert root.tag.endswith("svg")
    assert root.findall(".//{*}rect") == []
