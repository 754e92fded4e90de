"""Gossip and RPC are shown as encrypted only if the agents' options make them so."""

import json
from typing import Any

import pytest

from chartgen.diff.html_exposure import describe_exposure_changes
from chartgen.network.model import Topology
from chartgen.network.topology import derive_topology
from tests.support.networks import list_objects

BASE = {
    "global": {"gossipEncryption": {"secretName": "gossip", "secretKey": "key"}, "tls": {"enabled": True}},
    "server": {"replicas": 3, "exposeGossipAndRPCPorts": True, "ports": {"serflan": {"port": 9301}}},
    "client": {"enabled": True},
}
UNVERIFIED = {"global": {"tls": {"verify": False}}}
# from server to server, from client agent to server, and from outside to server
ENDS = (("server", "server"), ("client", "server"), ("agents", "server"))


def derive(*layers: Any) -> Topology:
    return derive_topology(list_objects(BASE, *layers))


def configure(role: str, **options: Any) -> dict[str, Any]:
    return {role: {"extraConfig": json.dumps(options)}}


def list_encryption(topology: Topology, number: int) -> list[str]:
    """Return the encryption of a port of the servers for each pair in `ENDS`."""
    return [
        connection.encryption
        for ends in ENDS
        for connection in topology.connections
        if connection[:2] == ends and any(port.number == number for port in connection.ports)
    ]


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, ["gossip key"] * 3),
        (configure("server", encrypt_verify_incoming=False, encrypt_verify_outgoing=False), ["none"] * 3),
        (configure("server", encrypt_verify_incoming=False), ["gossip key", "gossip key", "optional"]),
        (configure("client", encrypt_verify_outgoing=False), ["gossip key", "none", "gossip key"]),
    ],
)
def test_gossip_follows_the_verify_options(values: Any, expected: list[str]) -> None:
    assert list_encryption(derive(values), 9301) == expected


@pytest.mark.parametrize(
    ("layers", "expected"),
    [
        ([], ["mTLS"] * 3),
        ([UNVERIFIED], ["none", "none", "optional"]),
        ([UNVERIFIED, {"global": {"tls": {"enableAutoEncrypt": True}}}], ["none", "TLS", "optional"]),
        ([UNVERIFIED, configure("server", verify_outgoing=True)], ["TLS", "none", "optional"]),
        ([configure("server", tls={"internal_rpc": {"verify_incoming": False}})], ["TLS", "TLS", "optional"]),
        # the chart's `verify_server_hostname` implies `verify_outgoing`
        ([configure("server", tls={"defaults": {"verify_outgoing": False}})], ["mTLS"] * 3),
    ],
)
def test_rpc_follows_the_verify_options(layers: list[Any], expected: list[str]) -> None:
    assert list_encryption(derive(*layers), 8300) == expected


def test_plaintext_grpc_port_is_not_encrypted() -> None:
    assert list_encryption(derive(configure("server", ports={"grpc": 8502, "grpc_tls": -1})), 8502) == ["none"]


def test_box_names_what_weakens_its_encryption() -> None:
    volumes = {"server": {"extraVolumes": [{"type": "secret", "name": "more", "load": True}]}}
    servers = derive(UNVERIFIED, volumes, configure("server", encrypt_verify_incoming=False)).components["server"]
    notes = {"accepts plaintext gossip", "sends plaintext RPC", "extraVolumes may change encryption"}
    assert notes <= set(servers.details.values())
    assert notes.isdisjoint(derive().components["server"].details.values())


def test_verdict_names_an_open_port_that_starts_to_accept_plaintext() -> None:
    strict, optional = derive(), derive(UNVERIFIED)
    [change] = describe_exposure_changes(optional, strict)
    assert change.endswith("Traffic to 8300/TCP is also accepted without encryption.")
    assert not [*describe_exposure_changes(strict, optional)]
