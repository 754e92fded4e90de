"""Describe, for the verdict of the HTML report, how an upgrade changes what is reachable from outside the cluster."""

from collections.abc import Collection, Iterator, Mapping
from typing import TypeAlias

from chartgen.network.exposure import INGRESS, NODE_ROUTES, WAN_ADDRESS
from chartgen.network.model import OPTIONAL, Port, Topology, format_ports

_ExposedPorts: TypeAlias = dict[tuple[str, str], list[Port]]
# what the verdict says about an exposed port, by its encryption
_WEAKNESSES = {"none": "is not encrypted", OPTIONAL: "is also accepted without encryption"}


def describe_exposure_changes(new: Topology, old: Topology | None) -> Iterator[str]:
    """Yield a sentence for each group of ports that an upgrade opens, closes or stops encrypting for outside traffic."""
    if old is not None:
        yield from _describe_opened_ports(new, old)
        yield from _describe_other_entries(new, old, "may connect")
        yield from _describe_closed_ports(new, old)
        yield from _describe_other_entries(old, new, "will no longer connect")


def _describe_opened_ports(new: Topology, old: Topology) -> Iterator[str]:
    """Yield a sentence for the exposed ports that are new, and one for those that stay open with weaker encryption."""
    before = group_exposed_ports(old)
    for (key, via), ports in group_exposed_ports(new).items():
        title, weaknesses = new.components[key].full_title, _index_weaknesses(new, key, via)
        opened = [port for port in ports if not _is_exposed(before, key, via, port)]
        numbers = ", ".join(format_ports(opened))
        if opened and via == WAN_ADDRESS:
            yield f"Exposure: {title} will announce {numbers} as its WAN port. Make sure that this port reaches it."
        elif opened:
            note = _describe_weaknesses(opened, weaknesses)
            caveat = " The Ingress controller may use other ports, or add TLS." if via == INGRESS else ""
            yield f"Exposure: {title} will be reachable from outside the cluster on {via} {numbers}.{note}{caveat}"
        known = {
            _identify_exposed_port(port): text
            for way in (NODE_ROUTES if via in NODE_ROUTES else (via,))
            for port, text in _index_weaknesses(old, key, way).items()
        }
        weakened = [
            port
            for port, text in weaknesses.items()
            if port not in opened and known.get(_identify_exposed_port(port)) not in (text, _WEAKNESSES["none"])
        ]
        if weakened:
            yield f"Exposure: {title} will have weaker encryption on {via}.{_describe_weaknesses(weakened, weaknesses)}"


def _describe_closed_ports(new: Topology, old: Topology) -> Iterator[str]:
    before, after = group_exposed_ports(old), group_exposed_ports(new)
    for (key, via), ports in before.items():
        closed = [port for port in ports if not _is_exposed(after, key, via, port)]
        if via == "NodePort":
            closed = [port for port in closed if not _keeps_node_port(after, key, port)]
        if closed and via != WAN_ADDRESS:
            yield (
                f"Exposure: {old.components[key].full_title} will no longer be reachable on {via} "
                f"{', '.join(format_ports(closed))}. Clients that use this address will lose their connections."
            )


def _index_weaknesses(topology: Topology, key: str, via: str) -> dict[Port, str]:
    """Return the phrase from `_WEAKNESSES` for each exposed port of a component that accepts plaintext."""
    return {
        port: _WEAKNESSES[connection.encryption]
        for connection in topology.connections
        if (connection.target, connection.via) == (key, via) and connection.encryption in _WEAKNESSES
        for port in connection.ports
    }


def _describe_weaknesses(ports: Collection[Port], weaknesses: Mapping[Port, str]) -> str:
    """Return sentences that name the ports that accept plaintext, or ""."""
    groups = {text: [port for port in ports if weaknesses.get(port) == text] for text in _WEAKNESSES.values()}
    return "".join(f" Traffic to {', '.join(format_ports(group))} {text}." for text, group in groups.items() if group)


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


def group_exposed_ports(topology: Topology) -> _ExposedPorts:
    """Return the ports that are reachable from outside the cluster, by component and by how they are exposed."""
    groups: _ExposedPorts = {}
    for connection in topology.connections:
        if connection.via and connection.ports:
            groups.setdefault((connection.target, connection.via), []).extend(connection.ports)
    return groups


def _identify_exposed_port(port: Port) -> Port:
    """Return a port as outside clients see it. Only the container port identifies an unassigned node port."""
    return port._replace(target=None) if port.number else port


def find_node_route(exposed: _ExposedPorts, key: str, ports: Collection[Port | None]) -> str:
    """Return the way in which all of these ports of a component are open on its node, or ""."""
    return next((way for way in NODE_ROUTES if set(ports) <= set(exposed.get((key, way), ()))), "")


def _describe_other_entries(topology: Topology, other: Topology, verb: str) -> Iterator[str]:
    """Yield a sentence for the connections from outside that only `topology` has, and that use no exposed port."""
    known = _group_other_entries(other)
    for (source, key, via), ports in _group_other_entries(topology).items():
        if changed := [port for port in ports if port not in known.get((source, key, via), ())]:
            caller, target = topology.components[source], topology.components[key]
            numbers = ", ".join(format_ports(filter(None, changed))) or "ports set outside the chart"
            route = f" via {via}" if via else " at pod addresses" if target.is_installed else ""
            yield f"Exposure: {caller.full_title} {verb} to {target.full_title}{route} on {numbers}."


def _group_other_entries(topology: Topology) -> dict[tuple[str, str, str], list[Port | None]]:
    """Return the ports dialed from outside that `group_exposed_ports` lacks, by source, target and way in."""
    exposed = group_exposed_ports(topology)
    groups: dict[tuple[str, str, str], list[Port | None]] = {}
    for flow in (flow for connection in topology.connections for flow in connection.flows):
        source, target = topology.components[flow.source], topology.components[flow.target]
        is_exposed = flow.port if flow.via else find_node_route(exposed, flow.target, [flow.port])
        if source.location == "outside" and target.location != "outside" and not is_exposed:
            groups.setdefault((flow.source, flow.target, flow.via), []).append(flow.port)
    return groups
