"""The chart's NetworkPolicies open the required ports, and extra policies that block them are reported."""

import re

import pytest

import chartgen
from tests.support import compiled
from tests.support.patches import compile_with_patches
from tests.support.paths import ROOT

PAGE = (ROOT / "docs" / "guides" / "network-policies.md").read_text(encoding="utf-8")
# probes come from the node, which no policy stops, and only its sidecar connects to the telemetry collector
LOCAL_PORTS = {"gateway-health", "metricsserver"}
OPEN = {"global": {"networkPolicies": {"enabled": True}}}
POLICY = """objects:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: servers}
    spec:
      podSelector: {matchLabels: {component: server}}
      ingress:
        - ports: [%s]
"""
PORTS = ["{port: 8500}", "{port: 8502}", "{port: 8300}", "{port: 8301}", "{port: 8301, protocol: UDP}"]
CODE = "network-policy-closes-port"


def list_findings(text, values=None):
    """Return the line and message of each finding about NetworkPolicies."""
    return [
        (each.spans[0].line, each.message)
        for each in compile_with_patches(text, values).diagnostics
        if each.code == CODE
    ]


def list_ports(template):
    for container in template["spec"]["containers"]:
        for port in container.get("ports") or ():
            if port.get("name") not in LOCAL_PORTS:
                yield port["containerPort"], port.get("protocol") or "TCP"


@pytest.mark.slow
@pytest.mark.parametrize("path", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_each_port_of_a_component_is_open(path):
    objects = [data for _, data in chartgen.compile([path, OPEN]).objects("mesh", "consul")]
    open_ports = {
        data["spec"]["podSelector"]["matchLabels"]["component"]: {
            (port["port"], port["protocol"]) for rule in data["spec"]["ingress"] for port in rule["ports"]
        }
        for data in objects
        if data["kind"] == "NetworkPolicy"
    }
    assert open_ports
    for data in objects:
        template = (data.get("spec") or {}).get("template") or {}
        component = template.get("metadata", {}).get("labels", {}).get("component")
        if (
            data["kind"] in ("Deployment", "StatefulSet", "DaemonSet")
            and template["metadata"]["labels"]["app"] != "prometheus"
        ):
            assert set(list_ports(template)) <= open_ports.get(component, set()), component


def test_policies_are_the_same_with_install_time_ports_and_labels():
    values = {**OPEN, "meshGateway": {"enabled": True}, "dns": {"proxy": {"enabled": True}}}
    late = ["global.extraLabels", "server.ports.serflan.port", "meshGateway.containerPort", "dns.proxy.port"]
    baked, deferred = (
        [data["spec"] for _, data in chartgen.compile(values, late=keys).objects() if data["kind"] == "NetworkPolicy"]
        for keys in ([], late)
    )
    assert len(baked) == 4 and deferred == baked


def get_ingress_rules(values, component):
    objects = [data for _, data in chartgen.compile([OPEN, values]).objects() if data["kind"] == "NetworkPolicy"]
    return next(data["spec"]["ingress"] for data in objects if data["metadata"]["labels"]["component"] == component)


def test_telemetry_collector_is_reached_only_through_its_sidecar():
    rules = get_ingress_rules({"telemetryCollector": {"enabled": True}}, "consul-telemetry-collector")
    assert rules[0] == {"ports": [{"port": 20000, "protocol": "TCP"}]}


def test_servers_that_join_other_datacenters_accept_their_gossip():
    assert "from" in get_ingress_rules({}, "server")[1]
    rule = get_ingress_rules({"server": {"extraConfig": '{"retry_join_wan": ["dc2.example.com"]}'}}, "server")[1]
    assert {"port": 8302, "protocol": "UDP"} in rule["ports"] and "from" not in rule


def test_policy_that_blocks_the_proxy_port_is_reported():
    assert list_findings(POLICY % ", ".join(PORTS)) == []
    [(line, message)] = list_findings(POLICY % ", ".join(PORTS[:1] + PORTS[2:]))
    assert line == 7
    assert message in PAGE


@pytest.mark.parametrize(
    "spec",
    [
        "{podSelector: {matchLabels: {component: other}}}",
        "{podSelector: {matchExpressions: [{key: component, operator: NotIn, values: [server, connect-injector]}]}}",
        "{podSelector: {}, policyTypes: [Egress]}",
        "{podSelector: {}, ingress: [{}]}",
        "{podSelector: {}, ingress: [{ports: [{port: 8000, endPort: 9000}, {port: 8301, protocol: UDP}]}]}",
    ],
)
def test_policy_that_blocks_no_required_port_is_accepted(spec):
    head = "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: own}"
    assert list_findings(f"objects: [{{{head}, spec: {spec}}}]") == []


def test_deny_all_policy_is_accepted_with_the_chart_policies():
    text = "objects: [{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: own}, spec: {podSelector: {}}}]"
    assert len(list_findings(text)) == 2
    assert list_findings(text, OPEN) == []


def test_documented_ports_match_the_chart():
    values = {**OPEN, "client": {"enabled": True}, "syncCatalog": {"enabled": True, "metrics": {"enabled": True}},
              "meshGateway": {"enabled": True}, "terminatingGateways": {"enabled": True}}  # fmt: skip
    rows = dict(re.findall(r"^\| `([\w-]+)` \| ([^|]*) \|", PAGE, re.M))
    for _, data in chartgen.compile(values).objects("mesh", "consul"):
        if data["kind"] == "NetworkPolicy":
            row = rows[data["spec"]["podSelector"]["matchLabels"]["component"]]
            numbers = {str(port["port"]) for rule in data["spec"]["ingress"] for port in rule["ports"]}
            assert numbers <= set(re.findall(r"\d+", row))
