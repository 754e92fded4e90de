"""The route, port and encryption of the rows that depend on how Consul behaves."""

from typing import Any

import pytest

from chartgen.diagram.scene import build_scene
from chartgen.diff.html_network import group_connection_rows, list_open_port_rows
from chartgen.network.topology import derive_topology
from tests.support.networks import list_objects
from tests.support.paths import ROOT

GATEWAY = {"global": {"tls": {"enabled": True}}, "meshGateway": {"enabled": True}}
PEERING = {"global": {"peering": {"enabled": True}}}
POD_ADDRESSES = "via pod addresses, which must be routable"
WAN_ADDRESS = "via WAN address, which you must route to the gateway"


def list_rows(*layers: Any) -> list[tuple[str, ...]]:
    """Return the source, target, ports, encryption and purpose of each row in the connections table."""
    groups = group_connection_rows(derive_topology(list_objects(*layers)), None)
    return [cells for rows in groups.values() for _, cells in rows]


@pytest.mark.parametrize(
    ("server", "route"),
    [
        ({"exposeService": {"enabled": True, "type": "LoadBalancer"}}, POD_ADDRESSES),
        ({"exposeService": {"enabled": True, "type": "NodePort", "nodePort": {"grpc": 31502}}}, POD_ADDRESSES),
        ({"exposeGossipAndRPCPorts": True}, "via host port"),
    ],
)
def test_peers_and_agents_dial_the_advertised_address(server: Any, route: str) -> None:
    rows = list_rows(GATEWAY, PEERING, {"server": server})
    assert ("Cluster peers", f"Consul servers ({route})", "8502/TCP") in [row[:3] for row in rows]
    [rpc] = [row for row in rows if row[0] == "External agents and proxies" and "8300" in row[2]]
    assert ("only if the servers advertise" in rpc[4]) == (route == POD_ADDRESSES)


def test_every_leg_of_peering_through_gateways_has_tls_without_client_certificates() -> None:
    assert {row[:4] for row in list_rows(GATEWAY, PEERING) if "peerThroughMeshGateways" in row[4]} >= {
        ("Consul servers", "Mesh gateway", "8443/TCP", "TLS"),
        ("Mesh gateway", "Cluster peers", "set outside the chart", "TLS"),
        ("Cluster peers", "Mesh gateway (via LoadBalancer)", "443/TCP → 8443", "TLS"),
    }


def test_federation_has_no_peering_rows() -> None:
    assert not [row for row in list_rows(GATEWAY, {"global": {"federation": {"enabled": True}}}) if "Peering" in row[4]]


@pytest.mark.parametrize(
    ("gateway", "route", "port"),
    [
        ({"service": {"type": "NodePort", "nodePort": 31443}}, "via NodePort", 31443),
        ({"service": {"type": "ClusterIP"}}, WAN_ADDRESS, 443),
        ({"wanAddress": {"source": "NodeIP", "port": 443}}, WAN_ADDRESS, 443),
        ({"hostPort": 443, "wanAddress": {"source": "NodeIP", "port": 443}}, "via host port", 443),
        ({"wanAddress": {"source": "Static", "static": "gw.example.com", "port": 443}}, "via LoadBalancer", 443),
    ],
)
def test_peers_dial_only_the_announced_gateway_address(gateway: Any, route: str, port: int) -> None:
    rows = [row for row in list_rows(GATEWAY, PEERING, {"meshGateway": gateway}) if row[0] == "Cluster peers"]
    for purpose in ("Service traffic", "peerThroughMeshGateways"):
        assert [row[1:3] for row in rows if purpose in row[4]] == [(f"Mesh gateway ({route})", f"{port}/TCP → 8443")]


@pytest.mark.parametrize("has_metrics", [True, False])
def test_api_gateways_are_scraped_while_they_have_metrics(has_metrics: bool) -> None:
    topology = derive_topology(list_objects({"global": {"metrics": {"enableGatewayMetrics": has_metrics}}}))
    assert (("prometheus", "api-gateway") in [connection[:2] for connection in topology.connections]) == has_metrics
    assert "prometheus" not in build_scene(topology).boxes


@pytest.mark.parametrize("has_ingress", [True, False])
def test_ingress_controller_dials_each_backend_port(has_ingress: bool) -> None:
    ingress = {"enabled": has_ingress, "hosts": [{"host": "a.example.com"}]}
    rows = list_rows({"global": {"tls": {"enabled": True, "httpsOnly": False}}, "ui": {"ingress": ingress}})
    hops = {row[2]: row[3] == "TLS" for row in rows if row[:2] == ("Ingress controller", "UI Service")}
    assert hops == ({"80/TCP → 8500": False, "443/TCP → 8501": True} if has_ingress else {})


def test_only_the_api_service_has_an_endpoint_port() -> None:
    servers = {"enabled": True, "hosts": ["consul.example.com"], "k8sAuthMethodHost": "https://k8s.example.com"}
    rows = list_rows({"global": {"enabled": False, "acls": {"manageSystemACLs": True}}, "externalServers": servers})
    ports = {row[0]: row[2] for row in rows if row[1].startswith("Kubernetes API server")}
    assert ports["Injector"] == "443/TCP → the endpoint's port (often 6443)"
    assert ports["External servers"] == "443/TCP"


def test_login_verification_is_conditional_without_the_acl_job() -> None:
    rows = list_rows({"server": {"extraConfig": '{"acl": {"enabled": true}}'}})
    assert "Verifies ACL logins, if a Kubernetes auth method exists" in [row[4] for row in rows]


def test_demo_prometheus_is_not_encrypted() -> None:
    topology = derive_topology(list_objects({"prometheus": {"enabled": True}, "ui": {"enabled": False}}))
    assert [row[1:3] for row in list_open_port_rows(topology) if "Prometheus" in row[0]] == [("80/TCP → 9090", "none")]


@pytest.mark.parametrize("is_exposed", [False, True])
def test_agents_reach_each_other_at_the_advertised_address(is_exposed: bool) -> None:
    server = {"replicas": 3, "exposeGossipAndRPCPorts": is_exposed, "ports": {"serflan": {"port": 9301}}}
    rows = list_rows({"server": server, "client": {"enabled": True}})
    target = "Consul servers" + " (via host port)" * is_exposed
    assert ("Consul servers", target, "8302/TCP+UDP, 9301/TCP+UDP", "none", "WAN gossip, LAN gossip") in rows
    assert {("Client agents", target), ("Consul servers", "Client agents")} <= {row[:2] for row in rows}


def test_gossip_label_names_a_single_protocol() -> None:
    server = {"exposeGossipAndRPCPorts": True, "exposeService": {"enabled": True, "type": "LoadBalancer"}}
    scene = build_scene(derive_topology(list_objects({"server": server})))
    labels = {(arrow.caption, port) for arrow in scene.arrows for port in arrow.ports if "8301" in port}
    assert labels == {("LoadBalancer", "8301/TCP"), ("host port", "8301")}


def test_shared_boxes_say_what_each_host_is_for() -> None:
    ca = {"address": "https://vault.example.com", "rootPKIPath": "root", "intermediatePKIPath": "dc1"}
    vault = list_objects(ROOT / "examples" / "vault.yaml", {"global": {"secretsBackend": {"vault": {"connectCA": ca}}}})
    assert "mesh CA: vault.example.com" in derive_topology(vault).components["vault"].details.values()
    secondary = derive_topology(list_objects(ROOT / "examples" / "federation-secondary.yaml"))
    assert secondary.components["kubernetes"].details["address"].startswith("for ACL logins: ")


@pytest.mark.parametrize("is_exposed", [False, True])
def test_grpc_clients_also_dial_the_advertised_node_address(is_exposed: bool) -> None:
    rows = list_rows({"server": {"exposeGossipAndRPCPorts": is_exposed}, "syncCatalog": {"enabled": True}})
    sources = {row[0] for row in rows if "may dial 8500, 8502 via host port" in row[1]}
    assert sources >= {"Injector", "Catalog sync", "Mesh workloads"} if is_exposed else not sources
    assert "UI Service" not in sources


@pytest.mark.parametrize("skips_watch", [False, True])
def test_grpc_clients_also_dial_what_external_servers_advertise(skips_watch: bool) -> None:
    servers = {"enabled": True, "hosts": ["consul.example.com"], "skipServerWatch": skips_watch}
    rows = list_rows({"meshGateway": {"enabled": True}}, {"global": {"enabled": False}, "externalServers": servers})
    assert {"servers advertise" in row[4] for row in rows if "gRPC" in row[4]} == {not skips_watch}
