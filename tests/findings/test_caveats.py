"""Hints say when following them can disrupt a running cluster, or only works with chartgen."""

import pytest

from chartgen.findings import Finding, Hint, flatten_findings
from chartgen.findings.caveats import add_caveats
from chartgen.findings.hints import set_to
from chartgen.values import source
from tests.support.checked import check_sources


def find_hint(values: str, code: str) -> str:
    findings = check_sources([source.read_text(values, "values.yaml")]).findings
    return next(finding.hint for finding in flatten_findings(findings) if finding.code == code)


@pytest.mark.parametrize(
    ("values", "code", "key"),
    [
        ("global: {acls: {manageSystemACLs: true}}", "acls-without-tls", "global.tls.enabled"),
        ("server: {extraConfig: {datacenter: eu1}}", "extra-config-undoes-chart", "global.datacenter"),
        (
            "server: {extraConfig: {data_dir: /consul/data/v2}}",
            "extra-config-undoes-chart",
            "server.extraConfig.data_dir",
        ),
        ("server: {replicas: 4}", "server-replicas-even", "server.replicas"),
        ("server: {auditLogs: {enabled: true}}", "audit-log-without-acls", "global.acls.manageSystemACLs"),
        ("server: {storage: 1Mi}", "server-storage-too-small", "server.storage"),
        ("server: {replicas: 2}", "server-replicas-even", "server.replicas"),
        ("externalServers: {hosts: [consul.example.com]}", "external-hosts-unused", "server.enabled"),
        ("connectInject: {replicas: 0}", "injector-replicas-none", "connectInject.enabled"),
    ],
)
def test_disruptive_hint_points_to_diff(values: str, code: str, key: str) -> None:
    assert find_hint(values, code).endswith(f"Changing {key} can disrupt a running cluster; run `chartgen diff` first")


@pytest.mark.parametrize(
    ("values", "code"),
    [
        ("{connectInject: {enabled: false}, meshGateway: {enabled: true}}", "mesh-gateway-without-injector"),
    ],
)
def test_harmless_hint_has_no_caveat(values: str, code: str) -> None:
    assert "chartgen diff" not in find_hint(values, code)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ("global: {tls: {enable: true}}", "global.tls.enabled? Fixing it can disrupt a running cluster"),
        ("server: {loglevel: warn}", "server.logLevel? Fixing it changes a running release"),
    ],
)
def test_caveat_for_a_typo_does_not_repeat_the_key(values: str, expected: str) -> None:
    assert find_hint(values, "unknown-key") == f"did you mean {expected}; run `chartgen diff` first"


def test_hint_that_introduces_pods_says_the_official_chart_ignores_it() -> None:
    hint = find_hint("server: {extraEnvironmentVars: {VAULT_TOKEN: hvs.CAESIJ9x8y7z6w5v4u3t2s1r}}", "secret-in-values")
    assert hint.endswith("to pods.server.env instead. The official chart ignores `pods`")


def test_user_of_pods_is_not_told_about_the_official_chart() -> None:
    values = "{pods: {defaults: {nodeSelector: {pool: a}}}, connectInject: {cni: {enabled: true}}}"
    assert find_hint(values, "cni-on-some-nodes") == "set pods.cni.nodeSelector: null"


def test_caveat_keeps_the_edits_of_the_hint() -> None:
    original = set_to("global.tls.enabled", True)
    hint = add_caveats(Finding("unknown-key", "message", hint=original)).hint
    assert isinstance(hint, Hint)
    assert hint.alternatives == original.alternatives


@pytest.mark.parametrize(
    ("values", "code"),
    [
        ("conectInject: {default: true}", "unknown-key"),
        ("server: {connectInject: {default: true}}", "unknown-key"),
        ("server.priorityClassName: high", "unknown-key"),
    ],
)
def test_hint_that_activates_ignored_values_points_to_diff(values: str, code: str) -> None:
    assert find_hint(values, code).endswith("changes a running release; run `chartgen diff` first")


@pytest.mark.parametrize("code", ["first-key-indented", "merge-after-key"])
def test_hint_about_layout_points_to_diff(code: str) -> None:
    assert add_caveats(Finding(code, "message")).hint.endswith("changes a running release; run `chartgen diff` first")
