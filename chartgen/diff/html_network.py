"""Prepare the parts of the HTML report that describe the network: connections, open ports and exposure changes."""

from collections.abc import Iterator
from typing import TypeAlias

from chartgen.network.builder import API_PORT
from chartgen.network.exposure import NODE_ROUTES, WAN_ADDRESS
from chartgen.network.model import KUBERNETES_API, SERVERS, Connection, OpenPort, Port, Topology, format_ports

_OUTSIDE_THE_CHART = "set outside the chart"
_AGENTS = {SERVERS, "client"}
_ExposedPorts: TypeAlias = dict[tuple[str, str], list[Port]]


def group_connection_rows(new: Topology, old: Topology | None) -> dict[bool, list[tuple[str, tuple[str, ...]]]]:
    """Return the status and cells of each connection, by whether it crosses the cluster boundary."""
    groups: dict[bool, list[tuple[str, tuple[str, ...]]]] = {True: [], False: []}
    for status, topology, connection in _compare_connections(new, old or new):
        source, target = topology.components[connection.source], topology.components[connection.target]
        cells = (
            source.full_title,
            target.full_title + _describe_route(topology, connection),
            _describe_ports(connection),
            _format_encryption(connection.encryption),
            connection.purpose + ("" if source.is_drawn and target.is_drawn else " (not in the diagram)"),
        )
        # the cluster's own API server can be dialed at a public address
        is_public = connection.target == KUBERNETES_API and connection.address and not connection.address.is_in_cluster
        groups[bool(is_public) or "outside" in (source.location, target.location)].append((status, cells))
    return groups


def _describe_ports(connection: Connection) -> str:
    """Return the ports of a connection, with a note if the objects do not show the port behind them."""
    text, address = ", ".join(format_ports(connection.ports)), connection.address
    is_api_service = address is None or address.host.split(".")[:2] in (["kubernetes"], ["kubernetes", "default"])
    if connection.target == KUBERNETES_API and is_api_service and connection.ports == (API_PORT,):
        return f"{text} → the endpoint's port (often 6443)"
    return text or _OUTSIDE_THE_CHART


def _describe_route(topology: Topology, connection: Connection) -> str:
    """Return the suffix of a target's title: the host that is dialed, or the way into the cluster."""
    if address := connection.address:
        namespace = address.possible_namespace
        return f" at {address.host}" + (f" (inside the cluster if `{namespace}` is a namespace)" if namespace else "")
    if connection.via == WAN_ADDRESS:
        return f" (via {WAN_ADDRESS}, which you must route to the gateway)"
    if connection.via:
        return f" (via {connection.via})"
    source, target = topology.components[connection.source], topology.components[connection.target]
    is_incoming = source.location == "outside" and target.is_installed
    if not is_incoming and not {source.key, target.key} <= _AGENTS:
        return ""
    # agents and peers dial the address that an agent advertises, which is never that of a Service
    exposed = _group_exposed_ports(topology)
    for way in NODE_ROUTES:
        if set(connection.ports) <= set(exposed.get((target.key, way), ())):
            return f" (via {way})"
    return " (via pod addresses, which must be routable)" if is_incoming else ""


def list_open_port_rows(topology: Topology) -> list[tuple[str, ...]]:
    """Return the component, ports, encryption, purpose and clients of the ports that no connection uses."""
    groups: dict[OpenPort, list[Port]] = {}
    for entry in topology.open_ports:
        groups.setdefault(entry._replace(port=Port(None)), []).append(entry.port)
    return [
        (
            topology.components[entry.component].full_title
            + (f" (Service `{entry.service}`)" if entry.service else ""),
            ", ".join(format_ports(ports)),
            _format_encryption(entry.encryption),
            entry.purpose,
            entry.clients,
        )
        for entry, ports in groups.items()
    ]


def describe_exposure_changes(new: Topology, old: Topology | None) -> Iterator[str]:
    """Yield a sentence for each group of ports that an upgrade opens or closes to traffic from outside the cluster."""
    if old is None:
        return
    before, after = _group_exposed_ports(old), _group_exposed_ports(new)
    for (key, via), ports in after.items():
        if opened := [port for port in ports if not _is_exposed(before, key, via, port)]:
            title, numbers = new.components[key].full_title, ", ".join(format_ports(opened))
            if via == WAN_ADDRESS:
                yield f"Exposure: {title} will announce {numbers} as its WAN port. Make sure that this port reaches it."
            else:
                note = _describe_plaintext(new, key, via, opened)
                yield f"Exposure: {title} will be reachable from outside the cluster on {via} {numbers}.{note}"
    for (key, via), ports in before.items():
        closed = [port for port in ports if not _is_exposed(after, key, via, port)]
        if via == "NodePort":
            closed = [port for port in closed if not _keeps_node_port(after, key, port)]
        if closed and via != WAN_ADDRESS:
            yield (
                f"Exposure: {old.components[key].full_title} will no longer be reachable on {via} "
                f"{', '.join(format_ports(closed))}. Clients that use this address will lose their connections."
            )


def _describe_plaintext(topology: Topology, key: str, via: str, ports: list[Port]) -> str:
    """Return a sentence that names the unencrypted ports among a component's exposed ports, or ""."""
    plaintext = {
        port
        for connection in topology.connections
        if (connection.target, connection.via, connection.encryption) == (key, via, "none")
        for port in connection.ports
    }
    texts = format_ports(port for port in ports if port in plaintext)
    return f" Traffic to {', '.join(texts)} is not encrypted." if texts else ""


def _is_exposed(exposed: _ExposedPorts, key: str, via: str, port: Port) -> bool:
    """Return whether a component is reachable at the address that `via` and `port` describe."""
    ways = NODE_ROUTES if via in NODE_ROUTES else (via,)
    known = {_identify_exposed_port(other) for way in ways for other in exposed.get((key, way), ())}
    return _identify_exposed_port(port) in known


def _keeps_node_port(exposed: _ExposedPorts, key: str, port: Port) -> bool:
    """Return whether a node port stays open because its Service becomes a LoadBalancer that specifies no other one."""
    balanced, specified = (
        {(other.target or other.number, other.protocol) for other in exposed.get((key, via), ())}
        for via in ("LoadBalancer", "NodePort")
    )
    return (port.target or port.number, port.protocol) in balanced - specified


def _group_exposed_ports(topology: Topology) -> _ExposedPorts:
    """Return the ports that are reachable from outside the cluster, by component and by how they are exposed."""
    groups: _ExposedPorts = {}
    for connection in topology.connections:
        if connection.via and connection.ports:
            groups.setdefault((connection.target, connection.via), []).extend(connection.ports)
    return groups


def _identify_exposed_port(port: Port) -> Port:
    """Return a port as outside clients see it. Only the container port identifies an unassigned node port."""
    return port._replace(target=None) if port.number else port


def _compare_connections(new: Topology, old: Topology) -> Iterator[tuple[str, Topology, Connection]]:
    """Split the connections into unchanged, added and removed ports. Yield each part with its status and topology."""
    for topology, other, status in ((new, old, "added"), (old, new, "removed")):
        shared = {(known._replace(uses=()), port) for known in other.connections for port, _ in known.uses}
        for connection in topology.connections:
            route = connection._replace(uses=())
            kept = tuple(use for use in connection.uses if (route, use[0]) in shared)
            if kept and status == "added":
                yield "", topology, connection._replace(uses=kept)
            if changed := tuple(use for use in connection.uses if use not in kept):
                yield status, topology, connection._replace(uses=changed)


def _format_encryption(encryption: str) -> str:
    return _OUTSIDE_THE_CHART if encryption == "unknown" else encryption
