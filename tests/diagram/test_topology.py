"""Diagrams of an installation."""

from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from chartgen import bundle, compile
from chartgen.diagram.svg import render_svg
from chartgen.diagram.topology import derive_topology
from tests.support import compiled
from tests.support.paths import ROOT

NAMESPACE = "{http://www.w3.org/2000/svg}"


def render_objects(values: Any) -> list[Any]:
    return [data for _, data in compile(values, strict=False).objects()]


def draw_diagram(*states: Any) -> tuple[set[str], str]:
    """Return the titles in a diagram and its description."""
    picture = ElementTree.fromstring(render_svg(*(derive_topology(render_objects(state)) for state in states)))
    titles = {text.text or "" for text in picture.iter(f"{NAMESPACE}text") if text.get("class") == "title"}
    described = picture.find(f"{NAMESPACE}desc")
    assert described is not None
    return titles, described.text or ""


def test_each_line_connects_two_known_boxes() -> None:
    table = bundle.load_table("diagram")
    assert {line[end] for line in table["lines"] for end in ("from", "to")} <= table["boxes"].keys()
    places = [tuple(box["at"]) for box in table["boxes"].values()]
    assert len({*places}) == len(places)


def test_diagram_shows_the_enabled_components() -> None:
    titles, text = draw_diagram(
        {"server": {"replicas": 5}, "global": {"tls": {"enabled": True}}, "syncCatalog": {"enabled": True}}
    )
    assert titles == {"Servers", "Injector", "Mesh workloads", "DNS", "UI", "Catalog sync"}
    assert "Servers: 5 pods, 10Gi each, TLS." in text
    assert "Catalog sync to Servers on port 8501, with TLS." in text


def test_diagram_shows_external_servers() -> None:
    hosts = {"enabled": True, "hosts": ["consul.example.com"], "k8sAuthMethodHost": "https://api.example.com"}
    _, text = draw_diagram({"server": {"enabled": False}, "externalServers": hosts})
    assert "Servers: external: consul.example.com, no TLS, no ACLs." in text
    assert "Injector to Servers on port 8501, 8502." in text


def test_diagram_connects_clients_to_remote_servers() -> None:
    _, text = draw_diagram(ROOT / "examples" / "client-cloud-join.yaml")
    assert "Servers: external." in text and "Client agents to Servers on port 8300, 8301." in text


def test_diagram_shows_tls_with_vault_certificates() -> None:
    assert "Servers: 3 pods, 10Gi each, TLS, ACLs, gossip key." in draw_diagram(ROOT / "examples" / "vault.yaml")[1]


def test_diagram_marks_added_changed_and_removed_components() -> None:
    before = {"client": {"enabled": True}, "server": {"replicas": 3}}
    titles, text = draw_diagram(
        {"server": {"replicas": 5}, "meshGateway": {"enabled": True}, "global": {"tls": {"enabled": True}}}, before
    )
    assert {"− Client agents", "± Servers", "+ Mesh gateway", "Injector"} <= titles
    assert "Servers (changed): 5 pods, 10Gi each, TLS (before: 3 pods, 10Gi each, no TLS, no ACLs)." in text


@pytest.mark.slow
@pytest.mark.parametrize("path", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_each_example_has_a_diagram(path: Path) -> None:
    titles, text = draw_diagram(path)
    assert titles and all(title in text for title in titles)
