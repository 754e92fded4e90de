"""The data types of a topology."""

from collections.abc import Iterable, Mapping
from typing import Literal, NamedTuple

from chartgen.network.addresses import Address, parse_port

# `node` is inside the cluster, once on every node
Location = Literal["cluster", "node", "outside"]
# the keys of the components that several modules refer to
SERVERS, EXTERNAL_SERVERS, KUBERNETES_API, MESH, REMOTE = "server", "external-servers", "kubernetes", "mesh", "remote"
# the purpose of the connections that the user's Mesh resource enables
GATEWAY_PEERING = "Peering (with peerThroughMeshGateways)"
# the encryption of traffic from outside the release to a port that accepts both encrypted and plaintext traffic
OPTIONAL = "optional"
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
    # whether an upgrade restarts its pods
    will_restart: bool = False
    # whether the diagram shows it and its connections; the table always does, and marks them if the diagram does not
    is_drawn: bool = True

    @property
    def full_title(self) -> str:
        return f"{self.title} {self.name}".rstrip()


class Port(NamedTuple):
    """A destination port."""

    # the port that the source dials; None for a node port that Kubernetes assigns
    number: int | None
    protocol: str = "TCP"
    # the container port that a Service, an Ingress or a node forwards to, if it differs
    target: int | None = None


class Flow(NamedTuple):
    """One port of a connection. The diagram and the table both show a change as added and removed flows."""

    source: str
    target: str
    via: str
    is_gossip: bool
    encryption: str
    address: Address | None
    port: Port | None


class Connection(NamedTuple):
    """Traffic that one component initiates to another."""

    source: str
    target: str
    # each port with its purpose; the port is None if it is configured outside the chart
    uses: tuple[tuple[Port | None, str], ...]
    # "TLS", "mTLS", "gossip key", "none", `OPTIONAL`, or "unknown" if it is configured outside the chart
    encryption: str
    # how the traffic enters the cluster, such as "LoadBalancer"; or ""
    via: str = ""
    # whether most pods have such a connection, as for metrics
    is_common: bool = False
    # the address that the source is configured to dial, without its port; None if it dials the release's own pods
    address: Address | None = None

    @property
    def ports(self) -> tuple[Port, ...]:
        """The known ports, in ascending order."""
        return tuple(sorted(dict.fromkeys(port for port, _ in self.uses if port), key=lambda port: port.number or 0))

    @property
    def purpose(self) -> str:
        """The purposes in the order of `ports`, followed by those whose port is not known."""
        order = (*self.ports, None)
        return ", ".join(dict.fromkeys(purpose for port in order for used, purpose in self.uses if used == port))

    @property
    def is_gossip(self) -> bool:
        return "gossip" in self.purpose

    @property
    def flows(self) -> list[Flow]:
        """The flow of each entry in `uses`."""
        route = (self.source, self.target, self.via, self.is_gossip, self.encryption, self.address)
        return [Flow(*route, port) for port, _ in self.uses]


class OpenPort(NamedTuple):
    """A container port or Service port that no connection uses."""

    component: str
    # the name of the Service, or "" for a container port
    service: str
    port: Port
    encryption: str
    purpose: str
    # who is expected to use the port
    clients: str


class Topology(NamedTuple):
    """The components of a release by key, and the connections between the components."""

    components: Mapping[str, Component]
    connections: tuple[Connection, ...]
    open_ports: tuple[OpenPort, ...] = ()


def collect_drawn_keys(*topologies: Topology) -> set[str]:
    """Return the keys of the components in a diagram. A change shows those that either of its states would show."""
    return {key for topology in topologies for key, component in topology.components.items() if component.is_drawn}


def format_ports(ports: Iterable[Port]) -> list[str]:
    """Format each port number once, such as "443/TCP → 8443", "80/TCP → 8500 or 8501" or "8301/TCP+UDP"."""
    groups: dict[tuple[int | None, int | None], list[Port]] = {}
    for port in ports:
        # each node port that Kubernetes assigns has a number of its own
        groups.setdefault((port.number, None if port.number else port.target), []).append(port)
    texts = []
    for (number, _), group in groups.items():
        protocols = "+".join(dict.fromkeys(port.protocol for port in group))
        targets = " or ".join(dict.fromkeys(str(port.target or number) for port in group))
        has_target = any(port.target for port in group)
        texts.append(f"{number or 'auto'}/{protocols}" + (f" → {targets}" if has_target else ""))
    return texts


def build_port(number: object, protocol: str, target: object) -> Port:
    """Return the port that a source dials, with the container port behind it if that has another number."""
    return Port(parse_port(number), protocol, None if target == number else parse_port(target))
