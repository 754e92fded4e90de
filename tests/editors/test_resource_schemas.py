"""The schemas of `chartgen schema --crds` in yaml-language-server."""

from collections.abc import Iterator

import pytest

from chartgen.mesh.resources.json_schemas import write_schemas
from tests.editors.editor import SCHEMA, Editor
from tests.support.resources import format_resource

HEAD = "apiVersion: consul.hashicorp.com/v1alpha1\nkind: ServiceDefaults\nmetadata:\n  name: api\nspec:\n"
MODELINE = "# yaml-language-server: $schema=schemas/consul.hashicorp.com/servicedefaults_v1alpha1.json\n"


@pytest.fixture(scope="module")
def editor(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Editor]:
    """An editor that maps `apps-*.yaml` to the index of all kinds, as the guide describes."""
    workspace = tmp_path_factory.mktemp("workspace")
    write_schemas(workspace / "schemas")
    schemas = {SCHEMA.as_uri(): ["consul-*.yaml"], "./schemas/consul.hashicorp.com/all.json": ["apps-*.yaml"]}
    with Editor(workspace, schemas=schemas) as running:
        yield running


def test_index_validates_each_document_by_its_kind(editor: Editor) -> None:
    text = (
        format_resource("ServiceDefaults", "{protocl: http}")
        + format_resource("ServiceResolver", "{connectTimeout: 5s}")
        + format_resource("ServiceSplitter", "{splits: [{weight: half}]}")
        + "---\napiVersion: v1\nkind: Service\nspec: {ports: []}\n"
    )
    assert editor.problems(text, "apps") == [
        (5, "Property protocl is not allowed."),
        (15, 'Incorrect type. Expected "number".'),
    ]


def test_fields_and_choices_complete(editor: Editor) -> None:
    assert {"protocol", "upstreamConfig"} <= editor.complete(f"{MODELINE}{HEAD}  ¦").keys()
    assert {"tcp", "http", "http2", "grpc"} <= editor.complete(f"{MODELINE}{HEAD}  protocol: ¦").keys()


def test_hover_describes_a_field(editor: Editor) -> None:
    assert "Server name" in editor.hover(f"{MODELINE}{HEAD}  extern¦alSNI: api.example.com\n")
