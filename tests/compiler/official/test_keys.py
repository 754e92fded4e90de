"""Keys and types are those of the pinned chart version."""

import pytest

from tests.support.hints import strip_caveat
from tests.support.pinned import check_values


@pytest.mark.parametrize(
    ("version", "text", "message"),
    [
        ("1.1.2", "server: {logLevel: info}", "server.logLevel needs chart 1.1.4; you pin 1.1.2"),
        ("1.2.0", "server: {logLevel: info}", "server.logLevel needs chart 1.2.1; you pin 1.2.0"),
        (
            "1.0.x",
            "controller: {}",
            "controller was removed after chart 0.49.8; you pin 1.0.x, which resolves to 1.0.11",
        ),
        ("0.49.8", "controller: {replica: 1}", "unknown key controller.replica"),
        ("0.49.8", "controller: {replicas: many}", "controller.replicas has the wrong type"),
        ("0.49.8", "controller: true", "controller has the wrong type"),
        ("0.49.8", "server: {replicas: many}", "server.replicas has the wrong type"),
        ("1.6.3", "server: {tolerations: [{operator: Exists}]}", "server.tolerations must be a string in chart 1.6.3"),
        ("1.4.3", "client: {enabled: 'no'}", "client.enabled has an invalid value"),
        ("2.1.1", "pods: {}", "the official chart ignores pods"),
        (
            "0.40.0",
            "ingressGateways: {gateways: [{name: a, topologySpreadConstraints: ''}]}",
            "ingressGateways.gateways[0].topologySpreadConstraints needs chart 0.45.0",
        ),
    ],
)
def test_mistake_is_one_located_error(version: str, text: str, message: str) -> None:
    (error,) = [finding for finding in check_values(text, version) if finding.severity == "error"]
    assert error.message.startswith(message)
    assert error.spans[0].line == 1


@pytest.mark.parametrize(
    ("version", "text"),
    [
        ("0.49.8", "controller: {enabled: true, resources: {limits: {ephemeral-storage: 1Gi}}}"),
        ("0.49.8", "global: {imageEnvoy: 'envoyproxy/envoy:v1.23.1'}"),
        ("0.35.0", "server: {enterpriseLicense: {secretName: license, secretKey: key}}"),
        ("0.20.1", "server: {resources: 'limits: {cpu: 1}'}"),
        ("1.4.3", "global: {imagePullPolicy: Always}"),
        ("0.45.0", "client: {logLevel: debug}"),
        ("1.6.3", "fullnameOverride: mesh"),
        ("2.1.1", "ai: {enabled: true}"),
    ],
)
def test_key_of_that_version_has_no_finding(version: str, text: str) -> None:
    assert check_values(text, version) == []


def test_plain_yaml_of_a_disabled_component_is_a_warning() -> None:
    (finding,) = check_values("client: {nodeSelector: {disk: ssd}}", "1.6.3")
    assert (finding.code, finding.severity) == ("wrong-type", "warning")


def test_typo_is_corrected_only_to_a_key_of_that_version() -> None:
    (old_key,) = check_values("global: {imageEnvoi: envoy}", "0.49.8")
    (new_key,) = check_values("server: {logLevl: info}", "1.1.2")
    assert strip_caveat(old_key.hint) == "did you mean global.imageEnvoy?"
    assert (new_key.fix, new_key.hint) == (None, "")
