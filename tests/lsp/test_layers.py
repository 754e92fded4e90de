"""A document that is a layer in the build file is checked together with the other layers."""

from pathlib import Path

import pytest
from lsprotocol import types as lsp

from tests.lsp.client import CURSOR, Client

pytestmark = pytest.mark.slow

BUILD_FILE = """\
defaults:
  values: [base.yaml]
charts:
  - name: c-{cluster}
    values:
      - regions/{region}.yaml
      - clusters/{region}/{cluster}.yaml
    set:
      global.datacenter: of-{cluster}
    kubeVersion: "1.34"
"""
FILES = {
    "chartgen.yaml": BUILD_FILE,
    "base.yaml": "server:\n  replicas: 3\n  storage: 10Gi\nglobal:\n  name: a\n",
    "regions/eu.yaml": "server:\n  storage: 20Gi\n",
    "regions/us.yaml": "server:\n  storageClass: gp3\n",
    "clusters/eu/one.yaml": "ui:\n  enabled: true\n",
    "clusters/us/two.yaml": "ui:\n  enabled: true\n",
    "clusters/us/three.yaml": "ui:\n  enabled: false\n",
}


@pytest.fixture
def repository(tmp_path: Path) -> Path:
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    return tmp_path


def get_hover(client: Client, text: str, name: str) -> str:
    return str(client.asked(lsp.TEXT_DOCUMENT_HOVER, text, name).contents.value)


def test_hover_shows_the_layer_that_sets_a_value(repository: Path) -> None:
    with Client(repository) as client:
        told = get_hover(client, "server:\n  exposeService: {}\n  stor¦age:\n", "clusters/eu/one.yaml")
        assert "Used by chart `c-one`" in told
        told = get_hover(client, "ser¦ver: {}\n", "clusters/eu/one.yaml")
        assert "storage: 20Gi" in told or "regions/eu.yaml" in told
        # higher layers, here the chart's `set`, take precedence
        told = get_hover(client, "global:\n  data¦center: mine\n", "clusters/eu/one.yaml")
        assert '"of-one"\n           set by: chartgen.yaml:9' in told
        # a file shared by several charts is checked without higher layers
        told = get_hover(client, "server:\n  storage¦Class: gp4\n", "regions/us.yaml")
        assert '"gp4"\n           set by: regions/us.yaml:2' in told
        assert "Used by 2 charts, whose later layers are not applied here: `c-three`, `c-two`" in told


def test_definition_goes_to_the_lower_layer(repository: Path) -> None:
    with Client(repository) as client:
        for text, file, line in (
            ("server:\n  stor¦age: 30Gi\n", "regions/eu.yaml", 1),
            ("server:\n  repli¦cas: 5\n", "base.yaml", 1),
            ("global:\n  na¦me: b\n", "base.yaml", 4),
        ):
            client.open(text.replace(CURSOR, ""), "clusters/eu/one.yaml")
            (found,) = client.asked(lsp.TEXT_DOCUMENT_DEFINITION, text, "clusters/eu/one.yaml")
            assert (found.uri, found.range.start.line) == ((repository / file).as_uri(), line)
        assert not client.asked(lsp.TEXT_DOCUMENT_DEFINITION, "server:\n  repli¦cas: 5\n", "base.yaml")


def test_diagnostics_use_the_merged_layers(repository: Path) -> None:
    with Client(repository) as client:
        found = client.open("server:\n  bootstrapExpect: 5\n", "clusters/eu/one.yaml")
        (told,) = (each for each in found if each.code == "bootstrap-expect-above-replicas")
        related = [each.location.uri for each in told.related_information or ()]
        assert (repository / "base.yaml").as_uri() in related
        # once the build file no longer lists it, the file has no layers
        (repository / "chartgen.yaml").write_text("charts: []\n")
        client.change("server:\n  bootstrapExpect: 3\n", "clusters/eu/one.yaml")
        (told,) = client.told("clusters/eu/one.yaml")
        assert "replicas is 1" in told.message and not told.related_information


def test_new_cluster_file_gets_its_layers(repository: Path) -> None:
    with Client(repository) as client:
        client.open("ui:\n  enabled: true\n", "clusters/eu/one.yaml")
        (repository / "clusters/eu/new.yaml").write_text("{}\n")
        (found,) = client.asked(lsp.TEXT_DOCUMENT_DEFINITION, "server:\n  stor¦age: 30Gi\n", "clusters/eu/new.yaml")
        assert found.uri == (repository / "regions/eu.yaml").as_uri()


def test_unreadable_layer_does_not_hide_findings(repository: Path) -> None:
    (repository / "regions/eu.yaml").write_text("server: {\n")
    with Client(repository) as client:
        assert [each.code for each in client.open("ui:\n  enable: true\n", "clusters/eu/one.yaml")] == ["unknown-key"]
        text = "server:\n  repli¦cas: 5\n"
        (found,) = client.asked(lsp.TEXT_DOCUMENT_DEFINITION, text, "clusters/eu/one.yaml")
        assert found.uri == (repository / "base.yaml").as_uri()


@pytest.mark.parametrize("said", ["charts: 3\n", "charts: [\n", BUILD_FILE.replace("base.yaml", "gone.yaml")])
def test_broken_build_file_does_not_hide_findings(repository: Path, said: str) -> None:
    (repository / "chartgen.yaml").write_text(said)
    with Client(repository) as client:
        found = client.open("ui:\n  enable: true\n", "clusters/eu/one.yaml")
        assert "unknown-key" in [each.code for each in found]


def test_client_base_takes_precedence_over_the_build_file(repository: Path) -> None:
    (repository / "other.yaml").write_text("server:\n  replicas: 1\n")
    with Client(repository, {"base": ["other.yaml"]}) as client:
        text = "server:\n  repli¦cas: 5\n"
        (found,) = client.asked(lsp.TEXT_DOCUMENT_DEFINITION, text, "clusters/eu/one.yaml")
        assert found.uri == (repository / "other.yaml").as_uri()


def test_consul_version_of_the_chart_applies(tmp_path: Path) -> None:
    (tmp_path / "chartgen.yaml").write_text('charts: [{name: old, consul: "2.0", values: [old.yaml]}]\n')
    (tmp_path / "old.yaml").touch()
    text = "connectInject:\n  cni:\n    enabled: true\n    toler¦ations: [{operator: Exists}]\n"
    with Client(tmp_path) as client:
        codes = [found.code for found in client.open(text.replace(CURSOR, ""), "old.yaml")]
        # the 2.0 images have known vulnerabilities
        assert [code for code in codes if code != "known-hole"] == ["setting-of-other-release"]
        assert client.asked(lsp.TEXT_DOCUMENT_HOVER, text, "old.yaml") is None
        assert client.open(text.replace(CURSOR, ""), "new.yaml") == []
        assert "toleration" in get_hover(client, text, "new.yaml")
