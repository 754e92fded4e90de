"""Following a hint once gives the result that the values asked for."""

from typing import Any

import pytest

import chartgen
from chartgen.findings import Finding, Hint
from chartgen.findings.hints import REMOVED
from chartgen.values import source, tree
from tests.support.checked import check_sources


def list_findings(values: Any) -> list[Finding]:
    return [*check_sources([source.read_mapping(values)]).findings]


def follow_hint(values: Any, code: str) -> Any:
    (hint,) = (finding.hint for finding in list_findings(values) if finding.code == code)
    assert isinstance(hint, Hint)
    for path, value, _ in hint.alternatives[0]:
        values = tree.remove_value(values, path) if value == REMOVED else tree.replace_value(values, path, value)
    return values


@pytest.mark.parametrize(
    ("option", "value", "code"),
    [
        ("disable_hostname", True, "extra-config-repeats-hide-hostname"),
        ("enable_host_metrics", True, "extra-config-repeats-host-metrics"),
        ("prefix_filter", ["-consul.raft"], "extra-config-repeats-prefix-filter"),
    ],
)
def test_moved_telemetry_option_is_still_rendered(option: str, value: Any, code: str) -> None:
    values = follow_hint({"server": {"extraConfig": {"telemetry": {option: value}}}}, code)
    assert option in chartgen.compile(values).manifests("consul", "consul")


@pytest.mark.parametrize("dns", [{"enabled": True}, {"proxy": {"enabled": True}}])
def test_dns_proxy_gets_servers_to_query(dns: Any) -> None:
    values = {"server": {"enabled": False}, "connectInject": {"enabled": False}, "dns": dns}
    manifests = chartgen.compile(follow_hint(values, "dns-service-without-pods")).manifests("consul", "consul")
    assert "-addresses=consul.example.com" in manifests
