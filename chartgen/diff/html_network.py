"""Prepare the parts of the HTML report that describe the network: connections, open ports and exposure changes."""

from collections.abc import Iterator

from chartgen.network.model import Connection, OpenPort, Port, Topology, format_ports

_OUTSIDE_THE_CHART = "set outside the chart"


def group_connection_rows(new: Topology, old: Topology | None) -> dict[bool, list[tuple[str, tuple[str, ...]]]]:
    """Return the status and cells of each connection, by whether it crosses the cluster boundary."""
    groups: dict[bool, list[tuple[str, tuple[str, ...]]]] = {True: [], False: []}
    for status, topology, connection in _compare_connections(new, old or new):
        source, target = topology.components[connection.source], topology.components[connection.target]
        cells = (
            source.full_title,
            target.full_title + (f" (via {connection.via})" if connection.via else ""),
            ", ".join(format_ports(connection.ports)) or _OUTSIDE_THE_CHART,
            _format_encryption(connection.encryption),
            connection.purpose,
        )
        groups["outside" in (source.location, target.location)].append((status, cells))
    return groups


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
    for topology, other, template in (
        (new, old, "{} will be reachable from outside the cluster on {}."),
        (old, new, "{} will no longer be reachable on {}. Clients that use this address will lose their connections."),
    ):
        unchanged = _group_exposed_ports(other)
        for (key, via), ports in _group_exposed_ports(topology).items():
            kept = {_identify_exposed_port(port) for port in unchanged.get((key, via), ())}
            if changed := [port for port in ports if _identify_exposed_port(port) not in kept]:
                address = f"{via} {', '.join(format_ports(changed))}"
                yield "Exposure: " + template.format(topology.components[key].full_title, address)


def _group_exposed_ports(topology: Topology) -> dict[tuple[str, str], list[Port]]:
    """Return the ports that are reachable from outside the cluster, by component and by how they are exposed."""
    groups: dict[tuple[str, str], list[Port]] = {}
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
