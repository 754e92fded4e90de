"""The SVG and Mermaid forms of a diagram."""

from typing import Any
from xml.etree import ElementTree

import pytest

from chartgen.diagram.mermaid import render_mermaid
from chartgen.diagram.scene import format_change
from chartgen.diagram.svg import render_svg
from chartgen.network.model import Component, Topology
from chartgen.network.topology import derive_topology
from tests.support.networks import list_objects


def describe(*states: Any) -> str:
    """Return the text alternative of the diagram for new values, or for new and old values."""
    root = ElementTree.fromstring(render_svg(*(derive_topology(list_objects(state)) for state in states)))
    return root.findtext("{*}desc") or ""


@pytest.mark.parametrize("is_narrow", [False, True])
def test_installation_without_components_has_a_diagram_without_boxes(is_narrow: bool) -> None:
    text = render_svg(derive_topology([]), is_narrow=is_narrow)
    assert ElementTree.fromstring(text).tag.endswith("svg")
    assert 'class="box' not in text


def test_change_shows_old_and_new() -> None:
    old = {"server": {"replicas": 3}, "syncCatalog": {"enabled": True}}
    text = describe(
        {"server": {"replicas": 5}, "meshGateway": {"enabled": True}, "global": {"tls": {"enabled": True}}}, old
    )
    assert "Consul servers (changed): 3 → 5 servers" in text and "TLS off → on" in text
    assert "Mesh gateway (added)" in text and "Catalog sync (removed)" in text
    assert "Injector to Consul servers on port 8501, 8502, encrypted, was plaintext 8500, 8502." in text
    assert "Injector: 1 pod." in text


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("1 server", "3 servers", "1 server → 3 servers"),
        ("20Gi each", "50Gi each", "20Gi → 50Gi each"),
        ("Consul 2.0.4", "Consul 2.1.1", "Consul 2.0.4 → 2.1.1"),
        ("port 80", "port 80, 443", "port 80 → 80, 443"),
    ],
)
def test_change_does_not_repeat_unchanged_words(old: str, new: str, expected: str) -> None:
    assert format_change(old, new) == expected


def test_user_text_stays_text() -> None:
    text = '"]<b>`x`&#1;%%\x1b\n'
    topology = Topology({text: Component(text, "other", "Deployment", details={"a": text}, name=text)}, ())
    for is_narrow in (False, True):
        root = ElementTree.fromstring(render_svg(topology, title=text, is_narrow=is_narrow))
        assert not root.findall(".//{*}b") and any('"]<b>' in (node.text or "") for node in root.findall(".//{*}text"))
    [line] = [line for line in render_mermaid(topology).splitlines() if "Deployment" in line]
    assert not set('"<>`&%\x1b') & set(line.strip().removeprefix('n0["').removesuffix('"]').replace("<br>", ""))


def test_mermaid_has_the_boundary_and_the_ports() -> None:
    lines = [
        *map(str.strip, render_mermaid(derive_topology(list_objects({"meshGateway": {"enabled": True}}))).splitlines())
    ]
    outside = [line for line in lines[: lines.index('subgraph kubernetes["Kubernetes cluster"]')] if "[" in line]
    assert [line.split('"')[1] for line in outside] == ["External clients", "External network"]
    # from the injector, the mesh gateway, the mesh workloads and the API gateways
    assert sum(line.endswith('-.->|"8500, 8502"| n0') for line in lines) == 4
    assert any('==>|"LoadBalancer 443"|' in line for line in lines)
    assert any('<==>|"to Mesh workloads: 20000<br>to Mesh gateway: 8443"|' in line for line in lines)
