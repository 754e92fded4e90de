"""The page and the picture of an installation: what they say, and that they need nothing else."""

import re
from html.parser import HTMLParser
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from chartgen import bundle, compile
from chartgen.diagram.svg import svg
from chartgen.diagram.topology import installation
from tests import compiled
from tests.test_cli import run

NAMESPACE = "{http://www.w3.org/2000/svg}"


def objects(values: Any) -> list[Any]:
    return [data for _, data in compile(values, strict=False).objects()]


def drawn(*states: Any) -> tuple[set[str], str]:
    """The titles in a picture, and its description."""
    picture = ElementTree.fromstring(svg(*(installation(objects(state)) for state in states)))
    titles = {text.text or "" for text in picture.iter(f"{NAMESPACE}text") if text.get("class") == "title"}
    described = picture.find(f"{NAMESPACE}desc")
    assert described is not None
    return titles, described.text or ""


def test_each_line_leads_from_one_box_to_another() -> None:
    table = bundle.table("picture")
    assert {line[end] for line in table["lines"] for end in ("from", "to")} <= table["boxes"].keys()
    places = [tuple(box["at"]) for box in table["boxes"].values()]
    assert len({*places}) == len(places)


def test_what_runs() -> None:
    titles, text = drawn(
        {"server": {"replicas": 5}, "global": {"tls": {"enabled": True}}, "syncCatalog": {"enabled": True}}
    )
    assert titles == {"Servers", "Injector", "Pods of the mesh", "DNS", "UI", "Catalog sync"}
    assert "Servers: 5 pods, 10Gi each, TLS." in text
    assert "Catalog sync to Servers on port 8501, with TLS." in text


def test_servers_outside() -> None:
    hosts = {"enabled": True, "hosts": ["consul.example.com"], "k8sAuthMethodHost": "https://api.example.com"}
    _, text = drawn({"server": {"enabled": False}, "externalServers": hosts})
    assert "Servers: outside: consul.example.com, no TLS, no ACLs." in text
    assert "Injector to Servers on port 8501, 8502." in text


def test_agents_whose_servers_are_elsewhere() -> None:
    _, text = drawn(compiled.ROOT / "examples" / "client-cloud-join.yaml")
    assert "Servers: outside." in text and "Client agents to Servers on port 8300, 8301." in text


def test_servers_with_certificates_of_vault() -> None:
    assert "Servers: 3 pods, 10Gi each, TLS, ACLs." in drawn(compiled.ROOT / "examples" / "vault.yaml")[1]


def test_what_a_change_adds_and_removes() -> None:
    before = {"client": {"enabled": True}, "server": {"replicas": 3}}
    titles, text = drawn(
        {"server": {"replicas": 5}, "meshGateway": {"enabled": True}, "global": {"tls": {"enabled": True}}}, before
    )
    assert {"− Client agents", "± Servers", "+ Mesh gateway", "Injector"} <= titles
    assert "Servers (changed): 5 pods, 10Gi each, TLS (before: 3 pods, 10Gi each, no TLS, no ACLs)." in text


class Loaded(HTMLParser):
    """What a page loads or runs, and the text in it."""

    def __init__(self) -> None:
        super().__init__()
        self.loaded: list[str] = []
        self.text = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = dict(attrs)
        if tag in ("script", "link", "img", "iframe") or any(name.startswith("on") for name in given):
            self.loaded.append(tag)

    def handle_data(self, data: str) -> None:
        self.text += data


def test_a_page_needs_nothing_else_and_text_stays_text(tmp_path: Path) -> None:
    evil = "<img src=x onerror=alert(1)>"
    (tmp_path / "values.yaml").write_text(
        f"server: {{replicas: 3}}\nclient: {{enabled: true, extraLabels: {{note: '{evil}'}}}}\n"
    )
    done = run("page", "-f", "values.yaml", "--lenient", "--output-file", "consul.html", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    text = (tmp_path / "consul.html").read_text("utf-8")
    page = Loaded()
    page.feed(text)
    assert page.loaded == [] and evil in page.text
    assert not re.search(r"https?://(?!www\.w3\.org/2000/svg)", text)
    assert "values.yaml:1" in page.text


def test_the_page_of_a_change(tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text("server: {replicas: 3}\n")
    (tmp_path / "new.yaml").write_text("server: {replicas: 3, storage: 20Gi}\n")
    done = run("page", "-f", "new.yaml", "--from", "old.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert "What the change does" in done.stdout and "The upgrade is refused" in done.stdout
    alone = run("page", "-f", "new.yaml", "--format", "svg", cwd=tmp_path)
    assert alone.stdout.startswith("<svg") and "± Servers" not in alone.stdout


@pytest.mark.slow
@pytest.mark.parametrize("path", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_each_example_has_a_picture(path: Path) -> None:
    titles, text = drawn(path)
    assert titles and all(title in text for title in titles)
