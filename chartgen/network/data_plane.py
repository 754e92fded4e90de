"""Find the connections between mesh workloads, gateways and other datacenters."""

from chartgen import bundle
from chartgen.network.addresses import parse_address
from chartgen.network.agents import list_option_strings
from chartgen.network.builder import TopologyBuilder
from chartgen.network.control_plane import connect_to_configured_servers
from chartgen.network.model import GATEWAY_PEERING, MESH, REMOTE, SERVERS, Port
from chartgen.network.workloads import Workload

_TRAFFIC = "Service traffic"


def connect_proxies(builder: TopologyBuilder) -> None:
    """Add the pods that the injector creates or changes, and the traffic between all proxies."""
    injector = builder.workloads.get("connect-injector")
    if injector is not None:
        _add_injected_pods(builder, injector)
    for key, workload in builder.workloads.items():
        if workload.role == "terminating-gateway":
            builder.connect(
                key, builder.add_component("services", "External services", "outside"), [], "unknown", _TRAFFIC
            )
        if key == "mesh-gateway":
            _connect_mesh_gateway(builder, injector)
        if injector is None:
            continue
        if workload.role in ("ingress-gateway", "mesh-gateway"):
            _connect_to_sidecars(builder, key)
        if workload.role == "mesh-gateway":
            purpose = f"{_TRAFFIC}, in mesh gateway mode local; in other modes, proxies dial the other side directly"
            builder.connect_to_listeners(MESH, key, "gateway", purpose)
        if workload.role == "terminating-gateway":
            builder.connect_to_listeners(MESH, key, "gateway")
        if workload.role == "consul-telemetry-collector" and injector.get_flag("enable-telemetry-collector") == "true":
            builder.connect_to_listeners(MESH, key, "proxy")


def _connect_to_sidecars(builder: TopologyBuilder, key: str) -> None:
    builder.connect(key, MESH, [Port(bundle.load_table("network")["sidecar_port"])], "mTLS", _TRAFFIC)


def _add_injected_pods(builder: TopologyBuilder, injector: Workload) -> None:
    """Add the mesh workloads and API gateways. The injector passes its own server address on to both."""
    selection = "by default" if injector.get_flag("default-inject") == "true" else "by annotation"
    builder.add_component(
        MESH, "Mesh workloads", pods="your pods, each with an Envoy sidecar", injection=f"injected {selection}"
    )
    connect_to_configured_servers(builder, MESH, injector)
    _connect_to_sidecars(builder, MESH)
    for job in builder.jobs:
        if service_type := job.get_flag("service-type"):
            key = builder.add_component("api-gateway", "API gateways", pods="only if you create a Gateway resource")
            connect_to_configured_servers(builder, key, injector)
            _connect_to_sidecars(builder, key)
            if service_type in ("LoadBalancer", "NodePort"):
                callers = builder.add_component("callers", "External clients", "outside")
                builder.connect(
                    callers, key, [], "unknown", "Listeners, only if you create a Gateway", via=service_type
                )


def _connect_mesh_gateway(builder: TopologyBuilder, injector: Workload | None) -> None:
    """Connect the mesh gateway to federated datacenters, peers and partitions, as far as they are enabled."""
    configuration = builder.agents[SERVERS].configuration if SERVERS in builder.agents else {}
    flags = injector.flags if injector is not None else {}
    is_federated = builder.has_wan_federation
    kinds = {
        "federated datacenters": is_federated or bool(configuration.get("retry_join_wan")),
        "cluster peers": flags.get("enable-peering") == ["true"],
        "other partitions": flags.get("enable-partitions") == ["true"],
    }
    if not any(kinds.values()):
        return
    builder.add_component(
        REMOTE, ", ".join(kind for kind, is_enabled in kinds.items() if is_enabled).capitalize(), "outside"
    )
    primary = configuration.get("primary_datacenter")
    if primary and primary != configuration.get("datacenter"):
        builder.add_details(REMOTE, primary=f"primary: {primary}")
    # the gateway dials what each datacenter announces; `primary_gateways` is only for the servers
    builder.connect("mesh-gateway", REMOTE, [], "mTLS", _TRAFFIC)
    if is_federated:
        builder.connect("mesh-gateway", REMOTE, [], "mTLS", "WAN federation")
        builder.connect_to_listeners(SERVERS, "mesh-gateway", "gateway", "WAN federation")
        # federation through gateways uses mTLS regardless of the `verify_*` options
        builder.connect_to_listeners("mesh-gateway", SERVERS, "server", "WAN federation", encryption="mTLS")
        _connect_primary_gateways(builder)
    if builder.has_peering:
        _connect_peering(builder)


def _connect_primary_gateways(builder: TopologyBuilder) -> None:
    """Connect a secondary's servers to the primary's gateways, which they dial until their own gateway is registered."""
    purpose = "First contact with the primary"
    addresses = [*map(parse_address, list_option_strings(builder, SERVERS, "primary_gateways"))]
    for address in addresses:
        target = builder.add_component_at(REMOTE, "Gateways of the primary", address)
        builder.connect_to_discovery(SERVERS, address)
        builder.connect_to_address(SERVERS, target, address, purpose, encryption="mTLS")
    if not addresses and "primary" in builder.components[REMOTE].details:
        builder.connect(SERVERS, REMOTE, [], "mTLS", purpose)


def _connect_peering(builder: TopologyBuilder) -> None:
    """Add both paths between the servers of peered clusters. The user's Mesh resource selects one of them."""
    direct = "Peering (default path)"
    builder.connect(SERVERS, REMOTE, [], "TLS", direct)
    builder.connect_to_listeners(REMOTE, SERVERS, "grpc", direct)
    # the gateways pass the stream through, and the dialing server presents no certificate
    builder.connect_to_listeners(SERVERS, "mesh-gateway", "gateway", GATEWAY_PEERING, encryption="TLS")
    builder.connect("mesh-gateway", REMOTE, [], "TLS", GATEWAY_PEERING)
    builder.connect_to_listeners("mesh-gateway", SERVERS, "grpc", GATEWAY_PEERING)
