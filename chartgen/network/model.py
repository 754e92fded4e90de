"""The data types of a topology."""

from collections.abc import Iterable, Mapping
from typing import Literal, NamedTuple

# `node` is inside the cluster, once on every node
Location = Literal["cluster", "node", "outside"]
# the keys of the components that several modules refer to
SERVERS, EXTERNAL_SERVERS, KUBERNETES_API, MESH, REMOTE = "server", "external-servers", "kubernetes", "mesh", "remote"
# the roles of the components that run Envoy
DATA_PLANE = (
    "api-gateway", "ingress-gateway", "mesh-gateway", MESH, "terminating-gateway", "consul-telemetry-collector",
)  # fmt: skip


class Component(NamedTuple):
    """A workload, a Service, or something that the release communicates with."""

    # unique in a topology, and the same before and after an upgrade
    key: str
    # the `component` label for a workload; all ingress gateways have the same role, for example
    role: str
    title: str
    location: Location = "cluster"
    # short phrases by subject, such as {"size": "3 servers"}
    details: Mapping[str, str] = {}
    # whether the chart creates it
    is_installed: bool = False
    # the name that tells components with the same title apart, or ""
    name: str = ""

    @property
    def full_title(self) -> str:
        return f"{self.title} {self.name}".rstrip()


class Port(NamedTuple):
    """A destination port."""

    # the port that the source dials; None for a node port that Kubernetes assigns
    number: int | None
    protocol: str = "TCP"
    # the port that a Service, an Ingress or a node forwards to, if it differs
    target: int | None = None


class Connection(NamedTuple):
    """Traffic that one component initiates to another."""

    source: str
    target: str
    # empty if the ports are configured outside the chart
    ports: tuple[Port, ...]
    # "TLS", "mTLS", "gossip key", "none", or "unknown" if it is configured outside the chart
    encryption: str
    purpose: str
    # how the traffic enters the cluster, such as "LoadBalancer"; or ""
    via: str = ""
    # whether most pods have such a connection, as for metrics
    is_common: bool = False


class Topology(NamedTuple):
    """The components of a release by key, and the connections between the components."""

    components: Mapping[str, Component]
    connections: tuple[Connection, ...]


def format_ports(ports: Iterable[Port]) -> list[str]:
    """Format each port number once, such as "443/TCP → 8443" or "8301/TCP+UDP"."""
    protocols: dict[tuple[int | None, int | None], list[str]] = {}
    for port in ports:
        protocols.setdefault((port.number, port.target), []).append(port.protocol)
    return [
        f"{number or 'auto'}/{'+'.join(names)}" + (f" → {target}" if target else "")
        for (number, target), names in protocols.items()
    ]
