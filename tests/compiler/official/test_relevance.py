"""Rules apply to a pinned chart only as far as they can hold for it."""

import pytest

from tests.support.pinned import check_values

THREE_EXPECTED = "server: {bootstrapExpect: 3}"


@pytest.mark.parametrize(
    ("version", "severities"), [("2.0.3", ["error"]), ("1.6.3", ["warning"]), ("0.49.8", []), ("1.11.1", [])]
)
def test_rule_uses_the_defaults_and_certainty_of_the_version(version: str, severities: list[str]) -> None:
    assert [finding.severity for finding in check_values(THREE_EXPECTED, version)] == severities


def test_downgraded_error_can_be_ignored() -> None:
    text = "server:\n  replicas: 3\n  bootstrapExpect: 1  # chartgen: ignore[bootstrap-expect-below-replicas]\n"
    assert [finding.code for finding in check_values(text, "1.6.3")] == []


@pytest.mark.parametrize(
    ("version", "text"),
    [
        ("0.49.8", "{global: {peering: {enabled: true}}, connectInject: {enabled: true}}"),
        ("0.49.8", "server: {exposeGossipAndRPCPorts: true}"),
        ("0.49.8", "connectInject: {consulNamespaces: {mirroringK8S: false}}"),
        ("1.4.3", "global: {image: 'hashicorp/consul:1.18.1'}"),
        ("1.8.0", "{}"),
        ("2.0.3", """server: {annotations: 'a: "{{ include "consul.imagePullPolicy" . }}"'}"""),
    ],
)
def test_finding_about_another_chart_is_dropped(version: str, text: str) -> None:
    assert check_values(text, version) == []


def test_unknown_key_of_a_future_chart_is_a_warning() -> None:
    assert [finding.severity for finding in check_values("server: {novelty: 1}", "9.0.0")] == ["warning"]
