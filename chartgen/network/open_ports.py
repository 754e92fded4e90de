"""Find the container ports and Service ports that no connection uses, so that every open port is reported."""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.impact.accessors import list_maps
from chartgen.kubernetes.accessors import get_map
from chartgen.network.addresses import parse_port
from chartgen.network.builder import TopologyBuilder
from chartgen.network.exposure import get_service_key
from chartgen.network.model import OpenPort, Port, build_port
from chartgen.network.workloads import Listener


def list_open_ports(builder: TopologyBuilder) -> tuple[OpenPort, ...]:
    """Return the ports at which no connection ends. Call it after all connections are added."""
    dialed = {(connection.target, port) for connection in builder.list_connections() for port in connection.ports}
    service_ports = [
        entry
        for service in builder.select_objects("Service")
        for entry in _iter_service_ports(builder, service)
        if (entry.component, entry.port) not in dialed
    ]
    listed = dialed | {(entry.component, entry.port) for entry in service_ports}
    reached = {(key, Port(port.target or port.number, port.protocol)) for key, port in listed}
    container_ports = [
        entry for entry in _iter_container_ports(builder) if (entry.component, entry.port) not in reached
    ]
    return (*service_ports, *container_ports)


def _describe_listener(builder: TopologyBuilder, key: str, listener: Listener) -> OpenPort:
    port, encryption = Port(parse_port(listener.number), listener.protocol), builder.get_encryption(key, listener)
    return OpenPort(key, "", port, encryption, listener.purpose, listener.clients or "Pods that you point at it")


def _iter_container_ports(builder: TopologyBuilder) -> Iterator[OpenPort]:
    """Yield each port that a workload listens on."""
    for key in builder.workloads:
        yield from (_describe_listener(builder, key, listener) for listener in builder.list_open_listeners(key))


def _iter_service_ports(builder: TopologyBuilder, service: Mapping[str, Any]) -> Iterator[OpenPort]:
    """Yield each port of a Service, with the container port behind it."""
    name, service_key = str(get_map(service, "metadata").get("name")), get_service_key(service)
    workloads = builder.select_workloads(get_map(get_map(service, "spec"), "selector"))
    for service_port in list_maps(service, "spec", "ports"):
        number, protocol = service_port.get("port"), service_port.get("protocol") or "TCP"
        target = service_port.get("targetPort") or number
        listeners = {key: found for key, pods in workloads.items() if (found := pods.find_listener(target, protocol))}
        for key, listener in listeners.items():
            port = build_port(number, protocol, listener.number)
            yield _describe_listener(builder, key, listener)._replace(
                component=service_key or key, service=name, port=port
            )
        if not listeners and (owner := service_key or next(iter(workloads), "")):
            port = build_port(number, protocol, target)
            yield OpenPort(owner, name, port, "none", "Unused", "None: no pod listens on the target port")
