"""Diagnostics, hover and completion in `chartgen.yaml`."""

import json
from pathlib import Path

import pytest
from lsprotocol import types as lsp

from tests.lsp.client import CURSOR, Client
from tests.support.commands import run_chartgen

NAME = "chartgen.yaml"
WRONG = {
    "a key": "charts:\n  - name: a\n    values: [base.yaml]\n    strickt: true\nfindings:\n  failOn: sometimes\n",
    "a file": "charts:\n  - name: a\n    values: [none.yaml]\n  - name: b-{cluster}\n    values: ['none/{cluster}.yaml']\n",
    "a name": "defaults:\n  values: [base.yaml]\ncharts:\n  - name: Loud\n  - name: b-{zone}\n",
    "a value": "charts:\n  - name: a\n    values: [base.yaml]\n    set: {server.replicas: '{cluster}'}\n",
    "a bracket": "charts:\n  - name: a\n    values: [x/{cluster}.yaml]\n",
    "a line": "charts:\n  - name: a\n   values: x\n",
}  # fmt: skip


def make_directory(client: Client, name: str) -> Path:
    """Create a directory with a values file in the client's workspace."""
    here = client.workspace / name.replace(" ", "-")
    here.mkdir(exist_ok=True)
    (here / "base.yaml").write_text("server:\n  replicas: 3\n")
    return here


@pytest.mark.parametrize("what", WRONG)
def test_diagnostics_match_check(client: Client, what: str) -> None:
    here, text = make_directory(client, what), WRONG[what]
    (here / NAME).write_text(text)
    answer = json.loads(run_chartgen("check", "--format", "json", cwd=here).stdout)
    wanted = sorted((one["code"], one["spans"][0]["line"], one["spans"][0]["column"]) for one in answer["diagnostics"])
    told = client.open(text, f"{here.name}/{NAME}")
    assert wanted
    assert sorted((one.code, one.range.start.line + 1, one.range.start.character + 1) for one in told) == wanted


def test_diagnostics_clear_after_an_edit(client: Client) -> None:
    here = make_directory(client, "typed")
    name = f"{here.name}/{NAME}"
    assert client.open("charts:\n  - name: a\n    values: [bass.yaml]\n", name)
    client.change("charts:\n  - name: a\n    values: [base.yaml]\n", name)
    assert client.told(name) == []


def test_hover_describes_a_key(client: Client) -> None:
    shown = client.asked(lsp.TEXT_DOCUMENT_HOVER, "findings:\n  fail¦On: never\n", NAME)
    assert shown.range == lsp.Range(lsp.Position(1, 2), lsp.Position(1, 8))
    assert "**findings.failOn**" in shown.contents.value and 'default    "error"' in shown.contents.value


def test_hover_describes_a_value_under_set(client: Client) -> None:
    place = "charts:\n  - name: a\n    set:\n      server.repl¦icas: 3\n"
    assert "**server.replicas**" in client.asked(lsp.TEXT_DOCUMENT_HOVER, place, NAME).contents.value


@pytest.mark.parametrize(
    ("place", "some"),
    [
        ("ch¦", {"charts", "defaults", "findings"}),
        ("charts:\n  - name: a\n    ¦", {"values", "set", "strict", "kubeVersion"}),
        ("charts:\n  - name: a\n    values:\n      - ¦", {"file", "optional"}),
        ("findings:\n  failOn: ¦", {"error", "warning", "never"}),
        ("defaults:\n  set:\n    server:\n      ¦", {"replicas", "storage"}),
        ("defaults:\n  set:\n    ¦", {"server", "global"}),
    ],
)
def test_keys_are_completed(client: Client, place: str, some: set[str]) -> None:
    assert CURSOR in place
    labels = {one.label for one in client.asked(lsp.TEXT_DOCUMENT_COMPLETION, place, NAME).items}
    assert some <= labels
    # keys of other charts do not apply here
    assert not {"replicaCount", "acl.enabled"} & labels


def test_outline_lists_the_charts(client: Client) -> None:
    client.open("charts:\n  - name: a\n    values: [a.yaml]\n", NAME)
    (charts,) = client.request(
        lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL,
        lsp.DocumentSymbolParams(lsp.TextDocumentIdentifier(client.uri(NAME))),
    )
    assert charts.name == "charts" and [one.name for one in charts.children] == ["name: a"]
