"""The components and connections that are derived from objects."""

import cProfile
import pstats
from typing import Any

import pytest

from chartgen.diagram.mermaid import render_mermaid
from chartgen.network.addresses import Address, parse_address
from chartgen.network.model import format_ports
from chartgen.network.topology import derive_topology
from tests.support.networks import get_objects, list_objects
from tests.support.paths import ROOT

COLLECTOR = {"telemetryCollector": {"enabled": True}}
TLS = {"global": {"tls": {"enabled": True}}}


def list_connections(objects: list[Any]) -> set[str]:
    """Return each connection as text, such as "ui > server 8501/TCP TLS"."""
    return {
        " ".join(filter(None, (each.source, ">", each.target, each.via, *format_ports(each.ports), each.encryption)))
        for each in derive_topology(objects).connections
    }


def test_ports_are_those_that_the_source_dials() -> None:
    values = {
        "global": {"peering": {"enabled": True}, "metrics": {"enabled": True, "enableTelemetryCollector": True}},
        "dns": {"proxy": {"enabled": True}},
        **{key: {"enabled": True} for key in ("client", "meshGateway", "syncCatalog", "telemetryCollector")},
    }
    assert list_connections(list_objects(TLS, values)) >= {
        "server > remote TLS",
        "remote > server 8502/TCP TLS",
        "prometheus > api-gateway 20200/TCP none",
        "dns-proxy > server 8502/TCP TLS",
        "mesh > consul-telemetry-collector 20000/TCP mTLS",
        "remote > mesh-gateway LoadBalancer 443/TCP → 8443 mTLS",
        "mesh > mesh-gateway 8443/TCP mTLS",
        "mesh > server 8501/TCP 8502/TCP TLS",
        "mesh-gateway > server 8501/TCP 8502/TCP TLS",
        "sync-catalog > server 8501/TCP 8502/TCP TLS",
        "client > server 8301/TCP+UDP none",
        "kubernetes > connect-injector 443/TCP → 8080 TLS",
    }


def test_federation_passes_through_the_mesh_gateway() -> None:
    assert list_connections(get_objects(ROOT / "examples" / "federation-secondary.yaml")) >= {
        "server > mesh-gateway 8443/TCP mTLS",
        "mesh-gateway > server 8300/TCP mTLS",
        "remote > kubernetes 6443/TCP TLS",
    }


def test_mesh_gateway_alone_implies_no_peers() -> None:
    components = derive_topology(list_objects({"meshGateway": {"enabled": True}})).components
    assert "remote" not in components
    assert components["callers/mesh-gateway"].title == "External network"


def test_mesh_gateway_for_partitions_implies_no_peers() -> None:
    objects = list_objects(ROOT / "examples" / "admin-partition.yaml", {"meshGateway": {"enabled": True}})
    assert derive_topology(objects).components["remote"].title == "Other partitions"


@pytest.mark.parametrize(
    ("example", "key", "location", "detail"),
    [
        ("external-servers", "external-servers", "outside", "consul.example.com"),
        ("client-cloud-join", "external-servers", "outside", "auto-join (aws)"),
        ("client-in-cluster-join", "external-servers", "cluster", "auto-join (k8s)"),
        ("client-grpc", "client", "node", "one per node"),
        ("openshift", "cni", "node", "one per node"),
        ("vault", "server", "cluster", "gossip key on"),
        ("gateways", "terminating-gateway/legacy", "cluster", "1 pod"),
    ],
)
def test_component_has_its_location_and_details(example: str, key: str, location: str, detail: str) -> None:
    component = derive_topology(get_objects(ROOT / "examples" / f"{example}.yaml")).components[key]
    assert component.location == location
    assert detail in component.details.values()


@pytest.mark.parametrize(
    ("tls", "expected"), [([], "80/TCP → 8501 none"), ([{"hosts": ["*.b.c"]}], "443/TCP → 8501 TLS")]
)
def test_ingress_port_depends_on_its_certificate(tls: list[Any], expected: str) -> None:
    ingress = {"enabled": True, "hosts": [{"host": "a.b.c"}], "tls": tls}
    assert f"browsers > ui Ingress {expected}" in list_connections(list_objects(TLS, {"ui": {"ingress": ingress}}))


def test_vault_as_mesh_ca_has_its_port() -> None:
    ca = {"address": "https://vault.example.com:8200", "rootPKIPath": "root", "intermediatePKIPath": "dc1"}
    objects = list_objects(
        ROOT / "examples" / "vault.yaml", {"global": {"secretsBackend": {"vault": {"connectCA": ca}}}}
    )
    assert "server > vault 8200/TCP TLS" in list_connections(objects)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("https://user:password@example.com/path?token=x", Address("example.com", 443, "https")),
        ("provider=aws secret_access_key=x", Address("auto-join (aws)", 1, provider="aws")),
        ("exec=discover -q addrs key=x", Address("found at run time")),
        ("2001:db8::1", Address("[2001:db8::1]", 1)),
        ("[2001:db8::1]:8302", Address("[2001:db8::1]", 8302)),
        ("consul-server.other.svc:9301", Address("consul-server.other.svc", 9301, is_in_cluster=True)),
    ],
)
def test_address_keeps_only_its_host_and_port(text: str, expected: Address) -> None:
    assert parse_address(text, 1) == expected


METRICS = {"enabled": True, "enableAgentMetrics": True}
HOST_GATEWAY = {"meshGateway": {"enabled": True, "hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}}


def test_metrics_port_on_the_host_network_is_exposed_only_while_it_is_open() -> None:
    entry = "nodes > mesh-gateway host network 20200/TCP none"
    assert entry in list_connections(list_objects(HOST_GATEWAY, {"global": {"metrics": METRICS}}))
    assert entry not in list_connections(list_objects(HOST_GATEWAY))


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"client": {"enabled": True, "join": ["provider=aws tag_key=a"]}}, "client > discovery 443/TCP TLS"),
        ({"client": {"enabled": True, "join": ["provider=k8s kubeconfig=/a"]}}, "client > discovery unknown"),
        (
            {"server": {"extraConfig": '{"start_join_wan": ["a.example:9302"]}'}},
            "server > wan-servers 9302/TCP+UDP none",
        ),
        (
            {"server": {"snapshotAgent": {"enabled": True, "configSecret": {"secretName": "a", "secretKey": "b"}}}},
            "server > snapshots unknown",
        ),
        (
            {
                "global": {"metrics": {**METRICS, "datadog": {"enabled": True, "otlp": {"enabled": True}}}},
                "telemetryCollector": {"enabled": True},
            },
            "consul-telemetry-collector > datadog 4318/TCP none",
        ),
    ],
)
def test_option_adds_its_connection(values: Any, expected: str) -> None:
    assert expected in list_connections(list_objects(values))


def test_collector_sends_nothing_to_datadog_by_default() -> None:
    assert not [text for text in list_connections(list_objects(COLLECTOR)) if "datadog" in text]


@pytest.mark.parametrize("has_metrics", [True, False])
def test_collector_sidecar_serves_metrics_on_the_default_scrape_port(has_metrics: bool) -> None:
    metrics = {"defaultEnabled": has_metrics, "defaultPrometheusScrapePort": 20300}
    open_ports = derive_topology(list_objects(COLLECTOR, {"connectInject": {"metrics": metrics}})).open_ports
    numbers = {entry.port.number for entry in open_ports if entry.component == "consul-telemetry-collector"}
    assert numbers & {20200, 20300} == ({20300} if has_metrics else set())


def test_secondary_servers_verify_logins_at_the_auth_method_host() -> None:
    connections = derive_topology(get_objects(ROOT / "examples" / "federation-secondary.yaml")).connections
    [login] = [each for each in connections if each.source == "server" and each.purpose == "Verifies ACL logins"]
    assert [port.number for port in login.ports] == [6443]


def test_extra_workload_with_the_label_of_the_servers_is_not_a_server() -> None:
    objects = list_objects(TLS)
    servers = next(data for data in objects if data["kind"] == "StatefulSet")
    topology = derive_topology([*objects, {**servers, "metadata": {**servers["metadata"], "name": "copy"}}])
    assert topology.components["StatefulSet/copy"].full_title == "StatefulSet copy"
    assert topology.components["server"].details["size"] == "1 server"


def test_work_grows_linearly_with_the_gateways() -> None:
    """Function calls stand for time, because their number does not depend on the machine."""

    def count_calls(gateways: int) -> int:
        names = [{"name": f"gateway-{number}"} for number in range(gateways)]
        objects = list_objects({"ingressGateways": {"enabled": True, "gateways": names}})
        # fills the caches of tables and regular expressions
        derive_topology(objects)
        with cProfile.Profile() as profile:
            render_mermaid(derive_topology(objects))
        return int(pstats.Stats(profile).total_calls)

    assert count_calls(80) < 4 * count_calls(20)
