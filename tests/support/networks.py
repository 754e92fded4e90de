"""Releases with many different networks: the examples, the compiled sets, and random combinations of values."""

from collections.abc import Iterator
from functools import cache
from random import Random
from typing import Any

import pytest

import chartgen
from tests.support import compiled
from tests.support.sampling import sample_size

POLICIES = {"global": {"networkPolicies": {"enabled": True}}}
_TYPES = ("ClusterIP", "NodePort", "LoadBalancer")
_TLS = {"tls": {"enabled": True}}
_METRICS = {"enabled": True, "enableAgentMetrics": True}


def list_objects(*layers: Any) -> list[Any]:
    """Return the objects, except CRDs, of the release `mesh` in the namespace `consul`."""
    objects = chartgen.compile(list(layers), strict=False).objects("mesh", "consul")
    return [data for _, data in objects if data["kind"] != "CustomResourceDefinition"]


def _list_features(random: Random) -> list[dict[str, Any]]:
    """Return values that each change a port, an address or a component."""

    def port() -> int:
        return random.randrange(9500, 19000)

    def node_port() -> int:
        return random.randrange(30000, 32767)

    def gateways(prefix: str, **fields: Any) -> list[dict[str, Any]]:
        return [{"name": f"{prefix}-{index}", **fields} for index in range(random.randint(1, 3))]

    def mesh_gateway(**fields: Any) -> dict[str, Any]:
        return {"meshGateway": {"enabled": True, **fields}}

    ingress_service = {"type": random.choice(_TYPES), "ports": [{"port": port()} for _ in range(random.randint(1, 3))]}
    outside = {"enabled": True, "hosts": ["consul.example.com"], "httpsPort": port(), "grpcPort": port()}
    statsd = {
        "enabled": True,
        "socketTransportType": "UDP",
        "dogstatsdAddr": "statsd.example.com",
        "dogstatsdPort": port(),
    }
    return [
        {"global": {"tls": {"enabled": True, "httpsOnly": random.random() < 0.5}}},
        {"global": {"acls": {"manageSystemACLs": True}}},
        {"global": {"gossipEncryption": {"autoGenerate": True}}},
        {"global": {"metrics": {**_METRICS, "podMonitors": {"enabled": random.random() < 0.5}}}},
        {"global": {"metrics": {**_METRICS, "datadog": {"enabled": True, "dogstatsd": statsd}}}},
        {"global": {"metrics": {"enabled": True, "enableTelemetryCollector": True}}, "telemetryCollector": {"enabled": True}},
        {"global": {"recursors": ["192.0.2.53", f"192.0.2.54:{port()}"]}},
        {"global": {**_TLS, "peering": {"enabled": True}}, **mesh_gateway()},
        {"global": {**_TLS, "federation": {"enabled": True, "primaryGateways": [f"gw.example.com:{port()}"]}}, **mesh_gateway()},
        mesh_gateway(containerPort=port(), service={"port": port()}),
        mesh_gateway(service={"type": "NodePort", "nodePort": node_port()}),
        mesh_gateway(hostPort=port(), wanAddress={"source": "NodeIP", "port": port()}),
        {"ingressGateways": {"enabled": True, "gateways": gateways("in", service=ingress_service)}},
        {"terminatingGateways": {"enabled": True, "gateways": gateways("out")}},
        {"server": {"replicas": 3, "ports": {"serflan": {"port": port()}}}},
        {"server": {"exposeGossipAndRPCPorts": True}},
        {"server": {"exposeService": {"enabled": True, "type": random.choice(_TYPES[1:])}}},
        {"server": {"extraConfig": f'{{"retry_join_wan": ["dc2.example.com:{port()}"]}}'}},
        {"server": {"enabled": False}, "externalServers": outside},
        {"client": {"enabled": True, "exposeGossipPorts": random.random() < 0.3}},
        {"client": {"enabled": True, "join": [f"agents.example.com:{port()}"]}},
        {"connectInject": {"cni": {"enabled": True}}},
        {"dns": {"proxy": {"enabled": True, "port": port()}}},
        {"dns": {"type": random.choice(_TYPES)}},
        {"syncCatalog": {"enabled": True, "metrics": {"enabled": True, "port": port()}}},
        {"prometheus": {"enabled": True}},
        {"ui": {"service": {"type": random.choice(_TYPES)}}},
        {"ui": {"ingress": {"enabled": True, "hosts": [{"host": "consul.example.com"}]}}},
        {"ui": {"metrics": {"enabled": True, "baseURL": f"https://metrics.example.com:{port()}"}}},
    ]  # fmt: skip


@cache
def get_objects(case: Any) -> list[Any]:
    """Return the objects, with NetworkPolicies, of a values file or of the values drawn from a seed."""
    if not isinstance(case, int):
        return list_objects(case, POLICIES)
    random = Random(case)
    while True:
        try:
            return list_objects(*random.sample(_list_features(random), random.randint(3, 10)), POLICIES)
        except chartgen.Rejected:
            continue


def iter_cases() -> Iterator[Any]:
    """Yield the test parameters for `get_objects`. All but the examples and a few seeds are slow."""
    yield from (pytest.param(path, id=path.stem) for path in compiled.EXAMPLES)
    yield from (pytest.param(path, id=f"set-{path.stem}", marks=pytest.mark.slow) for path in compiled.SETS)
    for seed in range(sample_size(50)):
        yield pytest.param(seed, id=f"seed-{seed}", marks=[pytest.mark.slow] if seed >= 4 else [])
