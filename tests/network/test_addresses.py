"""Each configured address has its own location and port, and no port is taken from another address."""

import json
from typing import Any

import pytest

from chartgen.diagram.scene import build_scene
from chartgen.diff.html_exposure import describe_exposure_changes
from chartgen.diff.html_network import group_connection_rows
from chartgen.network.model import Topology
from chartgen.network.topology import derive_topology
from tests.support.layouts import check_scene
from tests.support.networks import list_objects
from tests.support.paths import ROOT

SECONDARY = ROOT / "examples" / "federation-secondary.yaml"
OTHER = "consul-server.other.svc"


def derive(*layers: Any) -> Topology:
    return derive_topology(list_objects({"global": {"name": "consul"}}, *layers))


def list_rows(topology: Topology, *, is_across: bool) -> set[tuple[str, ...]]:
    """Return the source, target and ports of the rows in one of the two connection tables."""
    return {cells[:3] for _, cells in group_connection_rows(topology, None)[is_across]}


def join(*addresses: str) -> dict[str, Any]:
    return {"client": {"enabled": True, "join": [*addresses]}}


@pytest.mark.parametrize("has_servers", [True, False])
@pytest.mark.parametrize("step", [1, -1])
def test_each_join_address_has_its_own_location_and_port(has_servers: bool, step: int) -> None:
    addresses = ["10.0.0.10", "10.0.0.11:7301", f"{OTHER}:9301"][::step]
    topology = derive(join(*addresses), {"server": {"enabled": has_servers}, "connectInject": {"enabled": False}})
    inside, across = (list_rows(topology, is_across=is_across) for is_across in (False, True))
    assert ("Client agents", f"Servers of another release at {OTHER}", "9301/TCP+UDP") in inside
    assert {row[1:] for row in across if row[0] == "Client agents"} == {
        ("External servers at 10.0.0.10", "8301/TCP+UDP"),
        ("External servers at 10.0.0.11", "7301/TCP+UDP"),
        ("External servers", "set outside the chart"),
    }
    assert ("External servers", "Client agents (via pod addresses, which must be routable)", "8301/TCP+UDP") in across
    assert ("client", "server") not in {connection[:2] for connection in topology.connections}
    check_scene(build_scene(topology))


@pytest.mark.parametrize("option", ["retry_join", "start_join", "retry_join_wan", "start_join_wan", "recursors"])
def test_addresses_of_one_option_can_be_on_both_sides(option: str) -> None:
    topology = derive({"server": {"extraConfig": json.dumps({option: ["10.0.0.1:7000", f"{OTHER}:7001"]})}})
    for is_across, expected in ((True, "7000/TCP+UDP"), (False, "7001/TCP+UDP")):
        assert [row[2] for row in list_rows(topology, is_across=is_across) if row[2].startswith("700")] == [expected]
    check_scene(build_scene(topology))


@pytest.mark.parametrize(
    ("address", "target"),
    [
        ("consul-server", "server"),
        ("consul-server.consul", "server"),
        ("consul-server-0.consul-server.consul.svc.cluster.local:8301", "server"),
        ("consul-server.consul.svc:9301", "closed-join"),
        ("consul-server.default.svc", "external-servers"),
        ('provider=k8s namespace=consul label_selector="app=consul,component=server"', "server"),
        ('provider=k8s namespace=consul label_selector="release=other,component=server"', "external-servers"),
        ('provider=k8s label_selector="app=consul,component=server"', "external-servers"),
    ],
)
def test_clients_reach_the_own_servers_only_at_their_address(address: str, target: str) -> None:
    targets = {each.target for each in derive(join(address)).connections if each.source == "client"}
    assert targets - {"client", "kubernetes"} == {target}


def test_only_servers_dial_the_port_of_the_primary_gateways() -> None:
    topology = derive(SECONDARY, {"global": {"federation": {"primaryGateways": ["gw.example.com:7443"]}}})
    ports = {
        each.source: [port.number for port in each.ports] for each in topology.connections if each.target == "remote"
    }
    assert ports == {"server": [7443], "mesh-gateway": []}


def test_public_address_of_the_api_server_is_across_the_boundary() -> None:
    topology = derive(SECONDARY)
    assert ("Consul servers", "6443/TCP") in {row[::2] for row in list_rows(topology, is_across=True)}
    assert not [row for row in list_rows(topology, is_across=False) if "6443/TCP" in row[2]]


def test_prometheus_of_another_namespace_is_not_the_bundled_one() -> None:
    metrics = {"enabled": True, "baseURL": "http://prometheus-server.other.svc"}
    topology = derive(
        {"global": {"metrics": {"enabled": True}}, "prometheus": {"enabled": True}, "ui": {"metrics": metrics}}
    )
    [query] = [each for each in topology.connections if each.purpose == "Metrics for the UI"]
    assert (query.target, query.ports) == ("ui-metrics", ((80, "TCP", None),))


@pytest.mark.parametrize(("host", "target"), [("datadog.datadog.svc", "datadog"), ("datadog.example.com", "statsd")])
def test_dogstatsd_is_the_datadog_agent_only_inside_the_cluster(host: str, target: str) -> None:
    statsd = {"enabled": True, "socketTransportType": "UDP", "dogstatsdAddr": host, "dogstatsdPort": 8125}
    metrics = {"enabled": True, "enableAgentMetrics": True, "datadog": {"enabled": True, "dogstatsd": statsd}}
    connections = derive({"global": {"metrics": metrics}}).connections
    assert [each.target for each in connections if (8125, "UDP", None) in each.ports] == [target]


@pytest.mark.parametrize("has_tls", [True, False])
def test_verdict_names_plaintext_exposure(has_tls: bool) -> None:
    tls = {"global": {"tls": {"enabled": has_tls}}}
    [change] = describe_exposure_changes(derive(tls, {"ui": {"service": {"type": "LoadBalancer"}}}), derive(tls))
    assert ("is not encrypted" in change) != has_tls


@pytest.mark.parametrize(("client_joins", "is_in_pool"), [(None, True), (["10.0.0.2"], False)])
def test_clients_reach_the_servers_that_their_pool_joins(client_joins: list[str] | None, is_in_pool: bool) -> None:
    server = {"extraConfig": '{"retry_join": ["10.0.0.1"]}'}
    rows = list_rows(derive({"server": server, "client": {"enabled": True, "join": client_joins}}), is_across=True)
    assert any(row[:2] == ("Client agents", "External servers at 10.0.0.1") for row in rows) == is_in_pool
    assert any(row[0].startswith("External servers") and "8302" in row[2] for row in rows)


def test_join_address_without_a_port_has_the_gossip_port_of_the_agent() -> None:
    server = {"ports": {"serflan": {"port": 9301}}, "extraConfig": '{"retry_join": ["10.0.0.1"]}'}
    rows = list_rows(derive({"server": server}), is_across=True)
    assert ("Consul servers", "External servers at 10.0.0.1", "9301/TCP+UDP") in rows


@pytest.mark.parametrize("is_exposed", [True, False])
def test_other_datacenters_use_a_host_port_only_if_it_exists(is_exposed: bool) -> None:
    server = {"exposeGossipAndRPCPorts": is_exposed, "extraConfig": '{"retry_join_wan": ["10.0.0.1"]}'}
    rows = list_rows(derive({"server": server}), is_across=True)
    [target] = {row[1] for row in rows if row[0] == "Servers of other datacenters"}
    assert ("via host port" if is_exposed else "via pod addresses") in target
