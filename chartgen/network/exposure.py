"""Find how traffic enters the cluster: through load balancers, node ports, Ingresses and host ports."""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.impact.accessors import get_component, list_maps
from chartgen.kubernetes.accessors import get_map
from chartgen.network.addresses import parse_address, parse_port
from chartgen.network.builder import TopologyBuilder
from chartgen.network.ingress_ports import IngressPort, has_tls_annotation, list_ingress_ports
from chartgen.network.model import GATEWAY_PEERING, REMOTE, SERVERS, Component, Port, build_port
from chartgen.network.workloads import Listener

# the Services that are components of their own, by `component` label
_SERVICE_TITLES = {"ui": "UI Service", "dns": "DNS Service"}
# the key and title of the external client, by the role of the exposed component
_CALLERS = {
    "ingress-gateway": ("callers", "External clients"),
    "ui": ("browsers", "UI users"),
    "dns": ("resolvers", "DNS clients"),
    "dns-proxy": ("resolvers", "DNS clients"),
    SERVERS: ("agents", "External agents and proxies"),
    "client": ("nodes", "Node network"),
}
# the ways into the cluster that lead to a pod's own node
NODE_ROUTES = ("host port", "host network")
# the way to a port that the mesh gateway announces, but that the chart does not open
WAN_ADDRESS = "WAN address"
INGRESS = "Ingress"


def connect_entry_points(builder: TopologyBuilder) -> None:
    """Add the UI and DNS Services, and a connection for each port that is reachable from outside the cluster."""
    for service in builder.services.values():
        _connect_service(builder, service)
    for ingress in builder.select_objects("Ingress"):
        _connect_ingress(builder, ingress)
    for key, workload in builder.workloads.items():
        via = "host network" if workload.pod.get("hostNetwork") else "host port"
        for listener in builder.list_open_listeners(key):
            number = listener.number if via == "host network" else listener.host_port
            if number:
                _connect_entry(builder, key, key, listener, number, via)
    if REMOTE in builder.components:
        _connect_wan_address(builder)


def _connect_entry(
    builder: TopologyBuilder, target: str, key: str, listener: Listener, number: object, via: str
) -> None:
    """Add the connection from outside to the port `number` of `target`, which forwards to a listener of `key`."""
    if listener.encryption == "gossip":
        caller = builder.add_component(*_CALLERS[SERVERS], "outside")
    elif via == "host network" and listener.sources == "pods":
        # a metrics port is not meant for the component's usual callers
        caller = builder.add_component(*_CALLERS["client"], "outside")
    else:
        caller = _add_caller(builder, target)
    port, encryption = build_port(number, listener.protocol, listener.number), builder.get_encryption(key, listener)
    if caller == REMOTE and listener.name == "gateway":
        _connect_gateway_entry(builder, listener, port, via)
    elif listener.sources == "members" and via not in NODE_ROUTES:
        # after joining, agents dial the address that each server advertises
        use = "only to join, unless" if listener.encryption == "gossip" else "only if"
        purpose = f"{listener.purpose} ({use} the servers advertise this address)"
        builder.connect(caller, target, [port], encryption, purpose, via=via)
    else:
        builder.connect(caller, target, [port], encryption, listener.purpose, via=via)
    # every member of a gossip pool also opens connections to every other member
    if listener.name.startswith("serflan"):
        has_one_pool = any(
            connection[:2] == ("client", SERVERS) and connection.is_gossip for connection in builder.list_connections()
        )
        for member in builder.agents if has_one_pool else [key]:
            builder.connect(member, caller, [], builder.encryption.classify_gossip(member, caller), listener.purpose)
    elif listener.name.startswith("serfwan"):
        builder.connect(key, caller, [], builder.encryption.classify_gossip(key, caller), listener.purpose)
    elif listener.name == "server":
        builder.connect(key, caller, [], builder.encryption.classify_rpc(key, caller), "RPC, if other servers join")


def _add_caller(builder: TopologyBuilder, key: str) -> str:
    """Add the component that connects to an exposed component from outside, and return its key."""
    if key == "mesh-gateway" and REMOTE in builder.components:
        return REMOTE
    caller, title = _CALLERS.get(builder.components[key].role, (f"callers/{key}", "External network"))
    return builder.add_component(caller, title, "outside")


def get_service_key(service: Mapping[str, Any]) -> str:
    """Return the key of a Service that is a component of its own, or ""."""
    label = str(get_component(service))
    return label if label in _SERVICE_TITLES else ""


def _iter_endpoints(
    builder: TopologyBuilder, service: Mapping[str, Any]
) -> Iterator[tuple[Mapping[str, Any], str, Listener]]:
    """Yield each port of a Service with each component and listener that the port forwards to."""
    spec = get_map(service, "spec")
    for key, workload in builder.select_workloads(get_map(spec, "selector")).items():
        for port in list_maps(spec, "ports"):
            listener = workload.find_listener(port.get("targetPort") or port.get("port"), port.get("protocol") or "TCP")
            if listener is not None:
                yield port, key, listener


def _connect_service(builder: TopologyBuilder, service: Mapping[str, Any]) -> None:
    """Add the connections into a Service from outside, and from the UI and DNS Services to their pods."""
    spec, service_key = get_map(service, "spec"), get_service_key(service)
    service_type = str(spec.get("type") or "ClusterIP")
    endpoints = [*_iter_endpoints(builder, service)]
    numbers = ", ".join(dict.fromkeys(str(port.get("port")) for port in list_maps(spec, "ports")))
    if service_key:
        builder.components[service_key] = Component(
            service_key, service_key, _SERVICE_TITLES[service_key], is_installed=True
        )
        builder.add_details(
            service_key, service=f"{service_type} · port {numbers}", endpoints="" if endpoints else "selects no pods"
        )
    for port, key, listener in endpoints:
        entries = [*_iter_service_entries(spec, port)]
        if service_key:
            ports = [Port(parse_port(listener.number), listener.protocol)]
            builder.connect(service_key, key, ports, builder.get_encryption(key, listener), listener.purpose)
        elif builder.components[key].role in ("ingress-gateway", "dns-proxy") and not entries:
            builder.add_details(key, service=f"{service_type} · port {numbers}")
        for via, number in entries:
            may_add_tls = via == "LoadBalancer" and has_tls_annotation(service)
            is_unknown = may_add_tls and listener.encryption == "none" and listener.protocol == "TCP"
            entry = listener._replace(encryption="unknown") if is_unknown else listener
            _connect_entry(builder, service_key or key, key, entry, number, via)


def _iter_service_entries(spec: Mapping[str, Any], port: Mapping[str, Any]) -> Iterator[tuple[str, object]]:
    """Yield each way in which a Service's port is reachable from outside, with the port number to dial."""
    is_balanced = spec.get("type") == "LoadBalancer"
    if is_balanced:
        yield "LoadBalancer", port.get("port")
    if spec.get("type") == "NodePort" or (is_balanced and port.get("nodePort")):
        yield "NodePort", port.get("nodePort")
    if spec.get("externalIPs"):
        yield "external IP", port.get("port")


def _connect_ingress(builder: TopologyBuilder, ingress: Mapping[str, Any]) -> None:
    """Add the connections through an Ingress."""
    spec = get_map(ingress, "spec")
    default_rule = {"http": {"paths": [{"backend": spec.get("defaultBackend")}]}}
    for rule in (*list_maps(spec, "rules"), default_rule):
        host = rule.get("host")
        for path in list_maps(rule, "http", "paths"):
            backend = get_map(get_map(path, "backend"), "service")
            service, wanted = builder.services.get(str(backend.get("name")), {}), get_map(backend, "port")
            for port, key, listener in _iter_endpoints(builder, service):
                if (wanted.get("number") or wanted.get("name")) not in (port.get("port"), port.get("name")):
                    continue
                target = get_service_key(service) or key
                for entry in list_ingress_ports(ingress, host):
                    _connect_ingress_port(builder, target, listener, entry, str(host or ""))
                _connect_ingress_backend(builder, target, key, listener, port.get("port"))


def _connect_ingress_port(
    builder: TopologyBuilder, target: str, listener: Listener, entry: IngressPort, host: str
) -> None:
    """Add the connection from outside to a port of the Ingress controller, which forwards to `target`."""
    caller = _add_caller(builder, target)
    builder.add_details(caller, **{f"host {host}": host}, ingress="Ingress port assumed" if entry.is_assumed else "")
    port = build_port(entry.number, "TCP", None if entry.is_redirect else listener.number)
    condition = ", if it uses the standard port" if entry.is_assumed else ""
    purpose = "Redirect to HTTPS" if entry.is_redirect else f"{listener.purpose}, as far as the Ingress controller"
    builder.connect(caller, target, [port], "TLS" if entry.has_tls else "none", purpose + condition, via=INGRESS)


def _connect_ingress_backend(
    builder: TopologyBuilder, target: str, key: str, listener: Listener, number: object
) -> None:
    """Connect the Ingress controller to the Service port `number` of `target`, which forwards to a listener of `key`."""
    controller = builder.add_table_component("ingress-controller", "Ingress controller")
    encryption = builder.get_encryption(key, listener)
    condition = ", if the controller is set to use HTTPS for this backend" if encryption == "TLS" else ""
    purpose = f"{listener.purpose}{condition}; many controllers dial the pods directly"
    builder.connect(controller, target, [build_port(number, "TCP", listener.number)], encryption, purpose)


def _read_wan_address(builder: TopologyBuilder) -> tuple[str, str, str]:
    """Return the source, static host and port of the address that the mesh gateway announces."""
    annotations = builder.workloads["mesh-gateway"].annotations
    source, static, number = (
        str(annotations.get(f"consul.hashicorp.com/gateway-wan-{name}") or "")
        for name in ("address-source", "address-static", "port")
    )
    return source, static, number


def _is_announced(builder: TopologyBuilder, port: Port, via: str) -> bool:
    """Return whether an entry point of the mesh gateway can be the address that it announces."""
    source, _, number = _read_wan_address(builder)
    node_routes = (*NODE_ROUTES, "NodePort")
    routes = {"Service": ("LoadBalancer", "NodePort"), "NodeIP": node_routes, "NodeName": node_routes}
    return port.number == parse_port(number) and (source not in routes or via in routes[source])


def _connect_gateway_entry(builder: TopologyBuilder, listener: Listener, port: Port, via: str) -> None:
    """Add each kind of traffic that other clusters send to an entry point of the mesh gateway."""
    if via != WAN_ADDRESS and not _is_announced(builder, port, via):
        purpose = "Only traffic that you route here, because the gateway announces another address"
        builder.connect(REMOTE, "mesh-gateway", [port], listener.encryption, purpose, via=via)
        return
    uses = [(listener.purpose, listener.encryption)]
    if builder.has_wan_federation:
        uses.append(("WAN federation", "mTLS"))
    if builder.has_peering:
        uses.append((GATEWAY_PEERING, "TLS"))
    for purpose, encryption in uses:
        builder.connect(REMOTE, "mesh-gateway", [port], encryption, purpose, via=via)


def _connect_wan_address(builder: TopologyBuilder) -> None:
    """Add the address that the mesh gateway announces to other datacenters, unless it is already an entry point."""
    source, static, number = _read_wan_address(builder)
    if source != "Service":
        host = parse_address(static).host if source == "Static" else source
        builder.add_details("mesh-gateway", wan=f"announces {host}:{number}")
    entries = [connection for connection in builder.list_connections() if connection[:2] == (REMOTE, "mesh-gateway")]
    if not any(_is_announced(builder, port, connection.via) for connection in entries for port in connection.ports):
        for listener in builder.workloads["mesh-gateway"].select_listeners("gateway"):
            port = build_port(parse_port(number), "TCP", listener.number)
            _connect_gateway_entry(builder, listener, port, WAN_ADDRESS)
