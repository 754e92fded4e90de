"""Diagnostics, hover and completion from the language server."""

import pytest
from lsprotocol import types as lsp
from pygls.workspace import Workspace

from chartgen import schema
from chartgen.lsp.server import ValuesLanguageServer
from tests.lsp.client import Client, get_end_position
from tests.support.lsp import list_check_findings, summarize_diagnostics

WRONG = "server:\n  replicas: 2\n  replicaz: 4\nglobal:\n  tls:\n    caCert:\n      secretName: x\n"


def test_diagnostics_match_check(client: Client) -> None:
    shown = client.open(WRONG)
    assert summarize_diagnostics(shown) == list_check_findings(WRONG)
    assert {one.code for one in shown} == {"server-replicas-even", "unknown-key", "tls-settings-unused"}


def test_crash_replaces_the_previous_diagnostics(monkeypatch: pytest.MonkeyPatch) -> None:
    server, uri, published = ValuesLanguageServer(), "file:///values.yaml", []
    server.protocol._workspace = Workspace(None)
    server.workspace.put_text_document(lsp.TextDocumentItem(uri, "yaml", 1, WRONG))
    server.documents[uri] = None
    monkeypatch.setattr(server, "analyze_text", lambda *_: {}["secret"])
    monkeypatch.setattr(server, "text_document_publish_diagnostics", published.append)
    server.check_document(uri)
    (crash,) = published[0].diagnostics
    assert "was not checked" in crash.message
    assert "secret" not in crash.message


def test_diagnostic_has_a_range_and_a_documentation_link(client: Client) -> None:
    even = next(one for one in client.open(WRONG) if one.code == "server-replicas-even")
    assert even.range == lsp.Range(lsp.Position(1, 2), lsp.Position(1, 10))
    assert even.severity == lsp.DiagnosticSeverity.Warning
    assert even.code_description is not None
    assert even.code_description.href.endswith("/rules/server-replicas-even.md")


def test_unused_value_is_tagged_as_unnecessary(client: Client) -> None:
    unused = next(one for one in client.open(WRONG) if one.code == "tls-settings-unused")
    assert unused.tags == (lsp.DiagnosticTag.Unnecessary,)


def test_diagnostic_has_related_locations(client: Client) -> None:
    text = "externalServers:\n  enabled: true\n  hosts: [a]\nserver:\n  enabled: true\n"
    both = next(one for one in client.open(text) if one.code == "both-own-and-external-servers")
    assert both.related_information
    lines = {both.range.start.line, *(one.location.range.start.line for one in both.related_information)}
    assert lines == {1, 4}


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("deployment.yaml", "apiVersion: apps/v1\nkind: Deployment\nserver: 1\n"),
        ("other.yaml", "replicaCount: 1\nimage:\n  tag: x\n"),
    ],
)
def test_unrelated_files_are_not_checked(client: Client, name: str, text: str) -> None:
    assert client.open(text, name) == []


def test_findings_about_rendered_objects_are_shown(client: Client) -> None:
    text = "server:\n  extraContainers:\n    - {name: consul, image: a:1.0.0}\n"
    assert [one.code for one in client.open(text)] == ["refused-by-kubernetes"]
    client.change(text + "  replicas: 3\n")
    assert [one.code for one in client.told()] == ["refused-by-kubernetes"]


def test_closing_a_file_clears_its_diagnostics(client: Client) -> None:
    assert client.open(WRONG, "values-closed.yaml")
    assert client.close("values-closed.yaml") == []


def test_hover_describes_a_value(client: Client) -> None:
    shown = client.asked(lsp.TEXT_DOCUMENT_HOVER, "server:\n  repl¦icas: 3\n")
    assert shown.range == lsp.Range(lsp.Position(1, 2), lsp.Position(1, 10))
    text = shown.contents.value
    assert schema.load_full_schema()["properties"]["server"]["properties"]["replicas"]["description"] in text
    assert "default: `1`" in text
    assert "value      3\n           set by: values.yaml:2" in text
    assert "StatefulSet/RELEASE-consul-server  templates/server-statefulset.yaml" in text
    assert "server-replicas-even: " in text


def test_hover_escapes_markdown_in_values(client: Client) -> None:
    lines = [
        "```",
        "# Heading",
        "[a link](http://localhost/)",
        "and a line that makes it too long for one",
        "```",
    ]
    block = "".join(f"      {line}\n" for line in lines)
    text = f"server:\n  annotations:\n    example.com/no¦te: |\n{block}"
    shown = client.asked(lsp.TEXT_DOCUMENT_HOVER, text).contents.value
    assert all(line in shown for line in lines) and "\n````" in shown
    text = "server:\n  annotations:\n    example.com/b¦: see `values`\n"
    shown = client.asked(lsp.TEXT_DOCUMENT_HOVER, text).contents.value
    assert 'value      "see `values`"\n           set by: values.yaml:3' in shown


def test_unknown_key_has_no_hover(client: Client) -> None:
    assert client.asked(lsp.TEXT_DOCUMENT_HOVER, "ser¦vers:\n  replicas: 3\nserver: {}\n") is None


COMPLETED = [
    ("server:\n  ¦", "replicas", "replicas: ${1:1}"),
    ("server:\n  repl¦", "replicas", "replicas: ${1:1}"),
    ("server:\n  storage: 1Gi\n  repl¦\n  image: x\n", "replicas", "replicas: ${1:1}"),
    ("server:\n  ¦", "storage", "storage: ${1:10Gi}"),
    ("server:\n  ¦", "enabled", 'enabled: ${1:"-"}'),
    ("¦", "connectInject", "connectInject:\n  $0"),
    ("server:\n  tolerations:\n    - ¦", "key", "key: $0"),
    ("server:\n  tolerations:\n    - key: a\n      ¦", "effect", "effect: $0"),
    ("ingressGateways:\n  gateways:\n  - na¦", "name", "name: $0"),
    ("global:\n  logLevel: ¦", "debug", "debug"),
    ("global:\n  logLevel: de¦", "debug", "debug"),
    ("global:\n  tls:\n    enabled:¦", "true", " true"),
    ("server:\n  ¦", "replicaCount", "replicas: ${1:1}"),
    ("¦", "persistence.size", "server:\n  storage: ${1:10Gi}"),
    (
        "server:\n  ¦",
        "resources (requests and limits)",
        "resources:\n  requests:\n    memory: ${1:100Mi}\n    cpu: ${2:100m}\n"
        "  limits:\n    memory: ${3:100Mi}\n    cpu: ${4:100m}",
    ),
]


@pytest.mark.parametrize(("text", "label", "inserted"), COMPLETED)
def test_completion_inserts_the_expected_text(client: Client, text: str, label: str, inserted: str) -> None:
    items = {one.label: one for one in client.asked(lsp.TEXT_DOCUMENT_COMPLETION, text).items}
    assert items[label].text_edit.new_text == inserted
    edited = items[label].text_edit.range
    assert edited.end == get_end_position(text.partition("¦")[0])


@pytest.mark.parametrize(
    "text", ["server:\n  # ¦", "server:\n  extraConfig: |\n    {¦\n", "server:\n  noSuchKey:\n    ¦"]
)
def test_comments_strings_and_unknown_sections_have_no_completion(client: Client, text: str) -> None:
    assert not client.asked(lsp.TEXT_DOCUMENT_COMPLETION, text).items


def test_existing_keys_are_not_offered_again(client: Client) -> None:
    items = client.asked(lsp.TEXT_DOCUMENT_COMPLETION, "server:\n  replicas: 3\n  ¦").items
    assert "replicas" not in {one.label for one in items}
