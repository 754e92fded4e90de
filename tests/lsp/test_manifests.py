"""Diagnostics and code actions in manifests."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from lsprotocol import types as lsp

from tests.lsp.client import Client
from tests.support.lsp import apply_edits, summarize_diagnostics
from tests.support.mesh import make_deployment, make_resource, make_service

NAME = "apps/web.yaml"


@pytest.fixture(scope="module")
def editor(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Client]:
    workspace = tmp_path_factory.mktemp("mesh")
    (workspace / "services").mkdir()
    (workspace / "services/web.yaml").write_text(make_service("web"))
    (workspace / "consul-values.yaml").write_text("global: {acls: {manageSystemACLs: true}}\n")
    with Client(workspace) as running:
        yield running


def list_codes(editor: Client, text: str) -> list[tuple[str, int]]:
    return [(code, line) for code, line, _ in summarize_diagnostics(editor.open(text, NAME))]


def test_manifest_is_checked_with_the_values_and_manifests_of_the_workspace(editor: Client) -> None:
    assert list_codes(editor, make_deployment("web")) == []
    assert list_codes(editor, make_deployment("web", account="other")) == [("pod-account-mismatch", 16)]


@pytest.mark.parametrize("line_ending", ["\n", "\r\n"])
def test_fix_and_ignore_comment_change_only_their_document(editor: Client, line_ending: str) -> None:
    first, second = (make_resource("ServiceDefaults", name, "{protocl: http}") for name in ("a", "b"))
    text = (first + second).replace("\n", line_ending)
    assert list_codes(editor, text) == [("resource-field-unknown", 6), ("resource-field-unknown", 12)]
    at = lsp.Range(lsp.Position(11, 0), lsp.Position(11, 0))
    params = lsp.CodeActionParams(lsp.TextDocumentIdentifier(editor.uri(NAME)), at, lsp.CodeActionContext([]))
    actions = editor.request(lsp.TEXT_DOCUMENT_CODE_ACTION, params)
    fixed, ignored = (apply_edits(text, action.edit, editor.uri(NAME)) for action in actions)
    assert fixed == (first + second.replace("protocl", "protocol")).replace("\n", line_ending)
    assert list_codes(editor, ignored) == [("resource-field-unknown", 6)]


def test_values_of_a_self_contained_directory_do_not_apply_elsewhere(tmp_path: Path) -> None:
    web = make_deployment("web", account="other") + make_service("web")
    (tmp_path / "demo").mkdir()
    (tmp_path / "demo/consul-values.yaml").write_text("global: {acls: {manageSystemACLs: true}}\n")
    (tmp_path / "demo/web.yaml").write_text(web)
    with Client(tmp_path) as editor:
        assert list_codes(editor, web) == []
        assert [diagnostic.code for diagnostic in editor.open(web, "demo/web.yaml")] == ["pod-account-mismatch"]
