"""Prepare the parts of the HTML report that describe the network: its connections and open ports."""

from collections.abc import Iterator

from chartgen.diff.html_exposure import find_node_route, group_exposed_ports
from chartgen.network.builder import API_PORT
from chartgen.network.exposure import WAN_ADDRESS
from chartgen.network.model import (
    KUBERNETES_API,
    OPTIONAL,
    SERVERS,
    Connection,
    OpenPort,
    Port,
    Topology,
    collect_drawn_keys,
    format_ports,
)

_OUTSIDE_THE_CHART = "set outside the chart"
_AGENTS = {SERVERS, "client"}
_ENCRYPTION_TEXTS = {"unknown": _OUTSIDE_THE_CHART, OPTIONAL: "up to the sender; plaintext is accepted"}


def group_connection_rows(new: Topology, old: Topology | None) -> dict[bool, list[tuple[str, tuple[str, ...]]]]:
    """Return the status and cells of each connection, by whether it crosses the cluster boundary."""
    groups: dict[bool, list[tuple[str, tuple[str, ...]]]] = {True: [], False: []}
    drawn = collect_drawn_keys(new, old or new)
    for status, topology, connection in compare_connections(new, old or new):
        source, target = topology.components[connection.source], topology.components[connection.target]
        cells = (
            source.full_title,
            target.full_title + _describe_route(topology, connection),
            _describe_ports(connection),
            _format_encryption(connection.encryption),
            connection.purpose + ("" if drawn.issuperset(connection[:2]) else " (not in the diagram)"),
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
        return _describe_watched_route(topology, connection) if target.key == SERVERS else ""
    # agents and peers dial the address that an agent advertises, which is never that of a Service
    if way := find_node_route(group_exposed_ports(topology), target.key, connection.ports):
        return f" (via {way})"
    return " (via pod addresses, which must be routable)" if is_incoming else ""


def _describe_watched_route(topology: Topology, connection: Connection) -> str:
    """Return a note if the source learns the servers' node addresses, as every client of their gRPC port does."""
    host_ports = group_exposed_ports(topology).get((SERVERS, "host port"), ())
    numbers = ", ".join(str(port.number) for port in connection.ports if port in host_ports)
    if not numbers or not any(
        other[:2] == connection[:2] and "gRPC" in other.purpose for other in topology.connections
    ):
        return ""
    return f" (may dial {numbers} via host port, at the node IP that a server advertises)"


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


def compare_connections(new: Topology, old: Topology) -> Iterator[tuple[str, Topology, Connection]]:
    """Split the connections into unchanged, added and removed ports. Yield each part with its status and topology."""
    for topology, other, status in ((new, old, "added"), (old, new, "removed")):
        shared = {flow for known in other.connections for flow in known.flows}
        for connection in topology.connections:
            kept = tuple(use for use, flow in zip(connection.uses, connection.flows, strict=True) if flow in shared)
            if kept and status == "added":
                yield "", topology, connection._replace(uses=kept)
            if changed := tuple(use for use in connection.uses if use not in kept):
                yield status, topology, connection._replace(uses=changed)


def _format_encryption(encryption: str) -> str:
    return _ENCRYPTION_TEXTS.get(encryption, encryption)
