"""Completion and hover for Consul's annotations and labels in manifests."""

import pytest
from lsprotocol import types as lsp

from tests.lsp.client import Client

PREFIX = "consul.hashicorp.com/"
TEMPLATE = "apiVersion: apps/v1\nkind: Deployment\nspec:\n  template:\n    metadata:\n      annotations:\n        "
SERVICE = "apiVersion: v1\nkind: Service\nmetadata:\n  {}:\n    "
LISTENER = "kind: Gateway\napiVersion: x/v1\nspec:\n  listeners:\n  - name: a\n    tls:\n      options:\n        "


def complete(client: Client, text: str) -> dict[str, str]:
    """Return the cursor's line after each completion, by label."""
    line = text.replace("¦", "").split("\n")[text.partition("¦")[0].count("\n")]
    edits = {item.label: item.text_edit for item in client.asked(lsp.TEXT_DOCUMENT_COMPLETION, text).items}
    return {
        label.removeprefix(PREFIX): (
            line[: edit.range.start.character] + edit.new_text + line[edit.range.end.character :]
        ).lstrip()
        for label, edit in edits.items()
    }


@pytest.mark.parametrize(
    ("text", "label", "line"),
    [
        (f"{TEMPLATE}¦", "connect-inject", f"{PREFIX}connect-inject: "),
        (f"{TEMPLATE}{PREFIX}con¦\n    spec: {{}}\n", "connect-service", f"{PREFIX}connect-service: "),
        (f'{TEMPLATE}{PREFIX}con¦x: "true"', "connect-inject", f'{PREFIX}connect-inject: "true"'),
        (f"{TEMPLATE}¦", "service-meta-<name>", f"{PREFIX}service-meta-"),
        (f"{TEMPLATE}{PREFIX}connect-inject:¦", "true", f'{PREFIX}connect-inject: "true"'),
        (f'{TEMPLATE}{PREFIX}connect-inject: "f¦"', "false", f'{PREFIX}connect-inject: "false"'),
        (f"{TEMPLATE}a: b\n---\n{SERVICE.format('labels')}¦", "service-ignore", f"{PREFIX}service-ignore: "),
        (
            f"{LISTENER}api-gateway.{PREFIX}tls_min_version: ¦",
            "TLSv1_2",
            f'api-gateway.{PREFIX}tls_min_version: "TLSv1_2"',
        ),
    ],
)
def test_completion_produces_the_expected_line(client: Client, text: str, label: str, line: str) -> None:
    assert complete(client, text)[label] == line


def test_only_keys_that_work_in_this_place_are_offered(client: Client) -> None:
    assert [*complete(client, SERVICE.format("labels") + "¦")] == ["service-ignore"]
    assert complete(client, "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    ¦") == {}
    assert complete(client, f"{TEMPLATE}a: |\n          ¦") == {}
    assert "connect-inject" not in complete(client, f'{TEMPLATE}¦\n        {PREFIX}connect-inject: "true"')


def test_hover_describes_the_key_for_its_place(client: Client) -> None:
    hover = client.asked(lsp.TEXT_DOCUMENT_HOVER, f"{SERVICE.format('annotations')}{PREFIX}service-t¦ags: a\n")
    assert hover.range == lsp.Range(lsp.Position(4, 4), lsp.Position(4, 37))
    assert "an annotation of a Service" in hover.contents.value and "pod template" not in hover.contents.value


def test_hover_names_the_replacement_of_an_obsolete_key(client: Client) -> None:
    assert (
        "connect-inject" in client.asked(lsp.TEXT_DOCUMENT_HOVER, f"{TEMPLATE}{PREFIX}mesh-¦inject: a").contents.value
    )
    assert client.asked(lsp.TEXT_DOCUMENT_HOVER, f"{TEMPLATE}{PREFIX}no-¦such-key: a") is None
