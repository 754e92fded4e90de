"""The topology agrees with what the objects expose and dial, for all examples and for random values."""

from typing import Any

import pytest

from chartgen.network.topology import derive_topology
from tests.network.oracle import SIDECAR_PORT, list_pods
from tests.support.networks import get_objects, iter_cases

pytestmark = pytest.mark.parametrize("case", [*iter_cases()])
SERVICE_BOXES = ("ui", "dns")


def list_entry_points(objects: list[Any]) -> set[tuple[str, str, int | None, str, int]]:
    """Return the target, kind, outer port, protocol and inner port of each Service port and host port."""
    entries = set()
    for pods in list_pods(objects):
        for service, port, inner in pods.iter_service_ports():
            kind, label = service["spec"].get("type"), service["metadata"]["labels"].get("component")
            # a rule reports a Service whose target port was moved
            if (
                kind in ("LoadBalancer", "NodePort")
                and (inner, port.get("protocol") or "TCP") in pods.list_open_ports()
            ):
                outer = port.get("nodePort") if kind == "NodePort" else port["port"]
                target = label if label in SERVICE_BOXES else pods.key
                entries.add((target, kind, outer, port.get("protocol") or "TCP", inner))
                if port.get("nodePort"):
                    entries.add((target, "NodePort", port["nodePort"], port.get("protocol") or "TCP", inner))
        if pods.spec.get("hostNetwork"):
            entries |= {
                (pods.key, "host network", inner, protocol, inner) for inner, protocol in pods.list_open_ports()
            }
            continue
        for port in (port for port in pods.ports if port.get("hostPort")):
            entries.add((pods.key, "host port", port["hostPort"], port.get("protocol") or "TCP", port["containerPort"]))
    return entries


def test_every_arrow_ends_at_an_open_port(case: Any) -> None:
    objects = get_objects(case)
    workloads = {pods.key: pods for pods in list_pods(objects)}
    for connection in derive_topology(objects).connections:
        pods = workloads.get(connection.target)
        if connection.target == "mesh" and connection.source != "prometheus":
            assert [port.number for port in connection.ports] == [SIDECAR_PORT]
        if pods is None:
            continue
        assert connection.ports, connection
        forwarded = {(port["port"], inner) for _, port, inner in pods.iter_service_ports()}
        for port in connection.ports:
            inner = port.target or port.number
            assert (inner, port.protocol) in pods.list_open_ports(), connection
            assert connection.via or not port.target or (port.number, inner) in forwarded, connection
            if pods.key in ("server", "client") and not connection.via:
                options = {number: name for name, number in pods.read_agent_ports().items()}
                is_tls = options[inner] in ("https", "grpc_tls") or (
                    options[inner] == "server" and "https" in options.values()
                )
                assert (connection.encryption in ("TLS", "mTLS")) == is_tls, connection


def test_arrows_into_the_cluster_are_exactly_the_exposed_ports(case: Any) -> None:
    objects = get_objects(case)
    connections = derive_topology(objects).connections
    drawn = {
        (connection.target, connection.via, port.number, port.protocol, port.target or port.number)
        for connection in connections
        if connection.via not in ("", "Ingress", "WAN address")
        for port in connection.ports
    }
    assert drawn == list_entry_points(objects)
    has_ingress = any(data["kind"] == "Ingress" and data["spec"].get("rules") for data in objects)
    assert any(connection.via == "Ingress" for connection in connections) == has_ingress


def test_every_container_port_and_service_port_is_listed(case: Any) -> None:
    objects = get_objects(case)
    topology = derive_topology(objects)
    listed = {(connection.target, port) for connection in topology.connections for port in connection.ports}
    listed |= {(entry.component, entry.port) for entry in topology.open_ports}
    inner_ports = {(key, port.target or port.number, port.protocol) for key, port in listed}
    outer_ports = {(key, port.number, port.protocol) for key, port in listed}
    for pods in list_pods(objects):
        for number, protocol in pods.list_open_ports():
            assert (pods.key, number, protocol) in inner_ports
        for service, port, _ in pods.iter_service_ports():
            label = service["metadata"]["labels"].get("component")
            key = label if label in SERVICE_BOXES else pods.key
            assert (key, port["port"], port.get("protocol") or "TCP") in outer_ports


def test_gossip_flows_in_both_directions(case: Any) -> None:
    pairs = {connection[:2] for connection in derive_topology(get_objects(case)).connections if connection.is_gossip}
    # agents outside the cluster have an arrow only to the members that are exposed
    assert {(target, source) for source, target in pairs if target != "agents"} <= pairs


def test_every_dialed_address_has_an_arrow(case: Any) -> None:
    objects = get_objects(case)
    connections = derive_topology(objects).connections
    for pods in list_pods(objects):
        outgoing = [connection for connection in connections if connection.source == pods.key]
        # a single server joins only itself
        own = {pods.read_agent_ports()["serf_lan"]} if pods.key == "server" else set()
        assert set(pods.iter_dialed_ports()) - own <= {port.number for each in outgoing for port in each.ports}, (
            pods.name
        )
        if pods.annotations.get("vault.hashicorp.com/agent-inject") == "true":
            assert "vault" in {connection.target for connection in outgoing}, pods.name


def test_network_policies_allow_every_connection(case: Any) -> None:
    objects = get_objects(case)
    topology, workloads = derive_topology(objects), {pods.key: pods for pods in list_pods(objects)}
    policies = [data["spec"] for data in objects if data["kind"] == "NetworkPolicy"]
    for connection in topology.connections:
        # NetworkPolicies do not apply to pods on the host network
        if connection.via == "host network":
            continue
        labels = workloads[connection.target].labels if connection.target in workloads else {}
        rules = [
            rule
            for policy in policies
            if policy["podSelector"]["matchLabels"].items() <= labels.items()
            for rule in policy["ingress"]
        ]
        is_outside = topology.components[connection.source].location == "outside"
        # extra containers, and agents outside a release that has its own servers, need an additional policy
        is_foreign = connection.source == "external-servers" and "server" in workloads
        for port in connection.ports if rules and connection.purpose != "Container port" and not is_foreign else ():
            wanted = {"port": port.target or port.number, "protocol": port.protocol}
            [peers] = [rule.get("from") for rule in rules if wanted in rule["ports"]]
            if peers and "podSelector" in peers[0]:
                assert connection.source in peers[0]["podSelector"]["matchExpressions"][0]["values"], connection
            else:
                assert not (peers and is_outside), connection
