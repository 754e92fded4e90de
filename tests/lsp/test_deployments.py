"""The language server in repositories that deploy the official chart."""

from unittest import mock

import pytest
from lsprotocol import types as lsp

from chartgen.discovery import repository
from chartgen.lsp.deployments import DeploymentIndex
from chartgen.lsp.text import DocumentText
from tests.lsp.client import Client
from tests.support.deployments import format_flux_release, format_helm_release, format_helmfile, write_repository

FILES = {
    "tf/main.tf": 'variable "count_" {}\n'
    + format_helm_release('values = [templatefile("values.tftpl", { replicas = var.count_ })]'),
    "tf/terraform.tfvars": "count_ = 3\n",
    "tf/values.tftpl": "server:\n  replicas: ${replicas}\n",
    "flux/consul.yaml": format_flux_release("values:\n  global:\n    logLevel: debug"),
    "old/helmfile.yaml": format_helmfile("values: [values.yaml]", version="0.49.8"),
    "old/values.yaml": "controller:\n  enabled: true\nconnectInject:\n  enabled: true\n",
    "vault/main.tf": format_helm_release('values = [file("values.yaml")]', chart="vault"),
    "vault/values.yaml": "connectInject:\n  enabeld: true\n",
}


@pytest.fixture(scope="module")
def editor(tmp_path_factory):
    root = tmp_path_factory.mktemp("deployments")
    write_repository(root, FILES)
    with Client(root) as running:
        yield running


def list_errors(diagnostics):
    errors = (diagnostic for diagnostic in diagnostics if diagnostic.severity == lsp.DiagnosticSeverity.Error)
    return [(error.code, error.range.start.line + 1) for error in errors]


@pytest.mark.parametrize("name", FILES)
def test_valid_files_and_other_charts_have_no_errors(editor, name):
    assert list_errors(editor.open(FILES[name], name)) == []
    editor.close(name)


@pytest.mark.parametrize(
    ("name", "text", "error"),
    [
        ("tf/terraform.tfvars", 'count_ = "many"\n', ("wrong-type", 1)),
        ("tf/values.tftpl", "server:\n  replica: ${replicas}\n", ("unknown-key", 2)),
        ("old/values.yaml", "server:\n  logLevel: debug\n", ("key-not-in-chart", 2)),
        ("old/values.yaml", "server:\n  replicas: 3\n  storage: [\n", ("yaml-syntax", 4)),
    ],
)
def test_unsaved_text_is_checked_with_its_deployment(editor, name, text, error):
    assert list_errors(editor.open(text, name)) == [error]
    editor.close(name)


def test_quick_fix_warns_of_an_unsafe_rollback(editor):
    name, text = "flux/consul.yaml", format_flux_release("values:\n  server:\n    replics: 3")
    (error,) = [found for found in editor.open(text, name) if found.code == "unknown-key"]
    document = lsp.TextDocumentIdentifier(editor.uri(name))
    params = lsp.CodeActionParams(document, error.range, lsp.CodeActionContext([error]))
    actions = editor.request(lsp.TEXT_DOCUMENT_CODE_ACTION, params)
    assert ["unsafe to roll back" in action.title for action in actions] == [True, True]
    editor.close(name)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("flux/consul.yaml", FILES["flux/consul.yaml"].replace("\n", "\r\n")),
        ("vault/unsaved.tf", format_helm_release('set {\n  name = "global.logLevel"\n  value = "debug"\n}')),
    ],
    ids=["flux", "terraform"],
)
def test_quick_fix_and_fix_all_edit_in_place(editor, name, text):
    typed = text.replace("logLevel", "logLevl")
    (error,) = [found for found in editor.open(typed, name) if found.code == "unknown-key"]
    document = lsp.TextDocumentIdentifier(editor.uri(name))
    params = lsp.CodeActionParams(document, error.range, lsp.CodeActionContext([error]))
    actions = editor.request(lsp.TEXT_DOCUMENT_CODE_ACTION, params)
    assert [action.title for action in actions] == ["Rename global.logLevl to logLevel", "Apply all safe fixes"]
    for action in actions:
        (edit,) = action.edit.changes[editor.uri(name)]
        start, end = map(DocumentText(typed).to_offset, (edit.range.start, edit.range.end))
        assert typed[:start] + edit.new_text + typed[end:] == text
    editor.close(name)


def test_repository_is_searched_again_only_for_new_files(tmp_path):
    write_repository(tmp_path, FILES)
    index, file, helmfile = DeploymentIndex(), tmp_path / "old/values.yaml", tmp_path / "old/helmfile.yaml"
    with mock.patch.object(repository, "walk_files", wraps=repository.walk_files) as walk:
        index.find_deployments(file, [tmp_path], {file: "a: 1\n"})
        helmfile.write_text(FILES["old/helmfile.yaml"].replace("0.49.8", "1.0.2"))
        index.refresh_snapshots([helmfile])
        assert [
            found.chart_version for found in index.find_deployments(file, [tmp_path], {file: "a: 2\n"}).deployments
        ] == ["1.0.2"]
        assert walk.call_count == 1
        helmfile.unlink()
        index.refresh_snapshots([helmfile])
        assert index.find_deployments(file, [tmp_path], {file: "a: 2\n"}) is None
