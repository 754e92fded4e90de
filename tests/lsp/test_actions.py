"""Code actions, go-to-definition, rename and the document outline."""

from pathlib import Path
from typing import Any

import pytest
from lsprotocol import types as lsp

from chartgen.rewrite import fix
from tests.lsp.client import CURSOR, Client, get_end_position
from tests.support.lsp import apply_edits, summarize_diagnostics


def list_actions(client: Client, text: str, only: list[str] | None = None) -> list[lsp.CodeAction]:
    """Open a text and return the code actions at its cursor."""
    before, _, after = text.partition(CURSOR)
    client.open(before + after)
    at = get_end_position(before)
    return list(
        client.request(
            lsp.TEXT_DOCUMENT_CODE_ACTION,
            lsp.CodeActionParams(
                lsp.TextDocumentIdentifier(client.uri("values.yaml")),
                lsp.Range(at, at),
                lsp.CodeActionContext(diagnostics=[], only=only),
            ),
        )
    )


MENDED = [
    ("server:\n  replic¦s: 3\n", "Rename server.replics to replicas", "server:\n  replicas: 3\n"),
    ('server:\n  replicas: "3¦"\n', "Change server.replicas to 3", "server:\n  replicas: 3\n"),
    ("server:\r\n  # why\r\n  replic¦s: 3\r\n", "Rename server.replics to replicas", "server:\r\n  # why\r\n  replicas: 3\r\n"),
    ("global:\n  logLevel: warn¦ing # loud\n", "Change global.logLevel to warn", "global:\n  logLevel: warn # loud\n"),
    ("ü: 1\nserver: {replic¦s: 3}\n", "Rename server.replics to replicas", "ü: 1\nserver: {replicas: 3}\n"),
    # unreadable lines are left unchanged
    ("client:\n  enabled true\nserver:\n  replic¦s: 3\n", "Rename server.replics to replicas",
     "client:\n  enabled true\nserver:\n  replicas: 3\n"),
]  # fmt: skip


@pytest.mark.parametrize(("text", "title", "after"), MENDED)
def test_safe_fix_is_offered(client: Client, text: str, title: str, after: str) -> None:
    action = next(one for one in list_actions(client, text) if one.title.partition(" (unsafe to roll")[0] == title)
    assert action.kind == lsp.CodeActionKind.QuickFix
    assert action.is_preferred
    assert apply_edits(text.replace(CURSOR, ""), action.edit, client.uri("values.yaml")) == after


IGNORED = [
    ("server:\n  replicas: ¦2\n", "server:\n  replicas: 2  # chartgen: ignore[server-replicas-even]\n"),
    ("server:\n  replicas: ¦2 # two\n",
     "server:\n  replicas: 2 # two  # chartgen: ignore[server-replicas-even]\n"),
    ("server: {replicas: ¦2}", "server: {replicas: 2}  # chartgen: ignore[server-replicas-even]"),
]  # fmt: skip


@pytest.mark.parametrize(("text", "after"), IGNORED)
def test_finding_can_be_ignored(client: Client, text: str, after: str) -> None:
    action = next(one for one in list_actions(client, text) if one.title == "Ignore server-replicas-even on this line")
    assert apply_edits(text.replace(CURSOR, ""), action.edit, client.uri("values.yaml")) == after
    assert client.open(after) == []


def test_fatal_error_cannot_be_ignored(client: Client) -> None:
    text = "global:\n  acls:\n    bootstrapToken:\n      secretName¦: a\n"
    codes = [one.code for one in client.open(text.replace(CURSOR, ""))]
    titles = [one.title for one in list_actions(client, text)]
    assert {"bootstrap-token-half-given", "acl-tokens-unused"} <= {*codes}
    assert titles == ["Ignore acl-tokens-unused on this line"]


def test_fix_all_applies_every_safe_fix(client: Client) -> None:
    text = 'server:\n  replics: "3"\n  priorityClassNam: fast # why\nglobal:\n  logLevel: INFOS¦\n'
    (action,) = list_actions(client, text, ["source.fixAll"])
    assert action.kind == "source.fixAll.chartgen"
    bare = text.replace(CURSOR, "")
    after = apply_edits(bare, action.edit, client.uri("values.yaml"))
    assert after == fix.fix_values_text(bare, "values.yaml")[0] != bare
    assert list_actions(client, after + CURSOR, ["source.fixAll"]) == []


def test_only_requested_action_kinds_are_offered(client: Client) -> None:
    assert list_actions(client, "server:\n  replic¦s: 3\n", ["refactor"]) == []


ANCHORS = "x-a: &small\n  cpu: 1\nserver:\n  resources: &small {limits: {cpu: 1}}\nclient:\n  resources: *sm¦all\n"


def test_alias_definition_is_its_anchor(client: Client) -> None:
    (found,) = client.asked(lsp.TEXT_DOCUMENT_DEFINITION, ANCHORS)
    assert found.range == lsp.Range(lsp.Position(3, 14), lsp.Position(3, 19))


def test_references_include_the_anchor_and_its_aliases(client: Client) -> None:
    found = client.asked(lsp.TEXT_DOCUMENT_REFERENCES, ANCHORS, context=lsp.ReferenceContext(include_declaration=True))
    assert [one.range.start.line for one in found] == [3, 5]


def test_anchor_and_its_aliases_are_renamed(client: Client) -> None:
    change = client.asked(lsp.TEXT_DOCUMENT_RENAME, ANCHORS, new_name="tiny")
    text = ANCHORS.replace(CURSOR, "")
    after = apply_edits(text, change, client.uri("values.yaml"))
    assert after == "&tiny".join(text.replace("*small", "*tiny").rsplit("&small", 1))


@pytest.mark.parametrize("name", ["not a name", "", "x]"])
def test_invalid_anchor_name_is_rejected(client: Client, name: str) -> None:
    with pytest.raises(Exception, match="an anchor name"):
        client.asked(lsp.TEXT_DOCUMENT_RENAME, ANCHORS, new_name=name)


def test_definition_goes_to_the_related_location_of_a_finding(client: Client) -> None:
    text = "externalServers:\n  ena¦bled: true\n  hosts: [a]\nserver:\n  enabled: true\n"
    found = client.asked(lsp.TEXT_DOCUMENT_DEFINITION, text)
    assert 4 in {one.range.start.line for one in found}


def flatten_outline(symbols: Any) -> list[Any]:
    return [(one.name, flatten_outline(one.children or ())) for one in symbols]


def test_outline_lists_nested_keys(client: Client) -> None:
    text = "server:\n  replicas: 3\n  tolerations:\n    - key: a\n      effect: b\n    - c\nx-a: &n {b: 1}\ny: *n\n"
    client.open(text)
    document = lsp.TextDocumentIdentifier(client.uri("values.yaml"))
    symbols = client.request(lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL, lsp.DocumentSymbolParams(document))
    tolerations = ("tolerations", [("key: a", [("key", []), ("effect", [])]), ("c", [])])
    assert flatten_outline(symbols) == [
        ("server", [("replicas", []), tolerations]), ("x-a", [("b", [])]), ("y", [])
    ]  # fmt: skip
    folds = client.request(lsp.TEXT_DOCUMENT_FOLDING_RANGE, lsp.FoldingRangeParams(document))
    assert [(one.start_line, one.end_line) for one in folds] == [(0, 5), (2, 5), (3, 4)]


def test_section_range_ends_at_a_trailing_alias(client: Client) -> None:
    text = "x-a: &n {b: 1}\nserver:\n  replicas: 1\n  annotations: *n\n\n# below\nclient:\n  - d: 1\n  - *n\n# below\nui:\n  <<: *n\n"
    client.open(text)
    document = lsp.TextDocumentIdentifier(client.uri("values.yaml"))
    symbols = client.request(lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL, lsp.DocumentSymbolParams(document))
    assert [(one.name, one.range.end.line) for one in symbols] == [
        ("x-a", 0),
        ("server", 3),
        ("client", 8),
        ("ui", 11),
    ]
    folds = client.request(lsp.TEXT_DOCUMENT_FOLDING_RANGE, lsp.FoldingRangeParams(document))
    assert [(one.start_line, one.end_line) for one in folds] == [(1, 3), (6, 8), (10, 11)]


def test_base_file_is_merged_and_navigable(tmp_path: Path) -> None:
    """The client's settings name a file that underlies every document."""
    (tmp_path / "base.yaml").write_text("# shared\nserver:\n  replicas: 2\nglobal:\n  name: a\n")
    with Client(tmp_path, {"base": ["base.yaml"]}) as client:
        text = "server:\n  replicas: 3\nglobal:\n  na¦me: b\n"
        assert client.open(text.replace(CURSOR, "")) == []
        (found,) = client.asked(lsp.TEXT_DOCUMENT_DEFINITION, text)
        assert found.uri == (tmp_path / "base.yaml").as_uri()
        assert found.range.start == lsp.Position(4, 2)
        hovered = client.asked(lsp.TEXT_DOCUMENT_HOVER, "global:\n  na¦me: b\n").contents.value
        assert "set by: values.yaml:2" in hovered
        # errors in the base file are reported there; conflicts with it are reported here
        text = "server:\n  bootstrapExpect: 5\n"
        found = client.open(text)
        assert {one.code for one in found} >= {"bootstrap-expect-above-replicas"}
        related = [each.location.uri for one in found for each in one.related_information or ()]
        assert (tmp_path / "base.yaml").as_uri() in related


def test_project_ignore_rules_apply(tmp_path: Path) -> None:
    (tmp_path / "chartgen.yaml").write_text("findings:\n  files:\n    'old/*': [server-replicas-even]\n")
    with Client(tmp_path) as client:
        text = "server:\n  replicas: 2\n"
        assert [code for code, *_ in summarize_diagnostics(client.open(text))] == ["server-replicas-even"]
        assert client.open(text, "old/values.yaml") == []


@pytest.mark.slow
def test_all_files_are_checked_on_request(tmp_path: Path) -> None:
    with Client(tmp_path, {"files": "all"}) as client:
        assert [one.code for one in client.open("replicaCount: 1\n", "other.yaml")] == [
            "unknown-key",
            "rules-wait",
        ]


def test_unsafe_fix_is_labeled_and_left_out_of_fix_all(client: Client) -> None:
    text = "fullnameover¦ride: mesh\nglobal:\n  datacenter: eu1\nserver:\n  replics: 3\n"
    rename, *_, fix_all = list_actions(client, text)
    assert "unsafe for a running release" in rename.title
    assert not rename.is_preferred
    fixed = apply_edits(text.replace(CURSOR, ""), fix_all.edit, client.uri("values.yaml"))
    assert fixed == "fullnameoverride: mesh\nglobal:\n  datacenter: eu1\nserver:\n  replicas: 3\n"


def test_fix_that_cannot_be_rolled_back_says_so(client: Client) -> None:
    rename, _, fix_all = list_actions(client, "server:\n  replic¦s: 3\n")
    for action in (rename, fix_all):
        assert "(unsafe to roll back: adding servers is safe, but a rollback to 1 will lose quorum" in action.title


def test_quick_fix_resolves_only_its_own_diagnostic(client: Client) -> None:
    rename, *_ = list_actions(client, "global:\n  logLevl: debug\n  logJSO¦M: true\n")
    assert [diagnostic.range.start.line for diagnostic in rename.diagnostics] == [2]
