"""Check that the fixed node ports and cluster IPs of Services are available."""

import ipaddress
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Any

from chartgen.findings import Finding, KeyPath
from chartgen.findings.hints import set_to
from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.kubernetes.formats import check_ip_address
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation, Location

# the API does not reveal whether a cluster uses another range
_DEFAULT_NODE_PORTS = range(30000, 32768)


def _list_fixed_node_ports(installation: Installation) -> list[tuple[KubernetesObject, KeyPath, int]]:
    services = installation.list_objects("Service")
    return [(service, path, port) for service in services for path, port in _iter_node_ports(service)]


def _iter_node_ports(service: KubernetesObject) -> Iterator[tuple[KeyPath, int]]:
    for path, port in iter_list_items(service, "spec", "ports"):
        if port.get("nodePort"):
            yield (*path, "nodePort"), port["nodePort"]
    if port := get_map(service, "spec").get("healthCheckNodePort"):
        yield ("spec", "healthCheckNodePort"), port


def _list_fixed_cluster_ips(installation: Installation) -> list[tuple[KubernetesObject, str]]:
    services = installation.list_objects("Service")
    addresses = ((service, get_map(service, "spec").get("clusterIP")) for service in services)
    return [(service, address) for service, address in addresses if address and not check_ip_address(address)]


@check("Node ports are free", applies=_list_fixed_node_ports)
def check_node_ports(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report node ports that another Service holds, or that are outside the cluster's likely range."""
    fixed = _list_fixed_node_ports(installation)
    holders = {port: service for service in cluster.list_objects("Service") for _, port in _iter_node_ports(service)}
    taken = holders.keys() | {port for _, _, port in fixed}
    free = (port for port in _DEFAULT_NODE_PORTS if port not in taken)
    known_ports = (_DEFAULT_NODE_PORTS[0], _DEFAULT_NODE_PORTS[-1], *holders)
    for service, path, port in fixed:
        subject = f"node port {port} of Service {service['metadata']['name']}"
        if port in holders:
            yield from _report_conflict(installation, service, path, subject, holders[port], free)
        elif not min(known_ports) <= port <= max(known_ports):
            location = installation.locate_field(service, path)
            message = f"{subject} is outside 30000-32767; it will be rejected unless the cluster uses another range"
            yield location.report(
                "service-address-unavailable", message, is_certain=False, hint=_suggest_free_address(location, free)
            )


@check("Cluster IPs are free", applies=_list_fixed_cluster_ips, reads=lambda _: [Query("ServiceCIDR")])
def check_cluster_ips(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report cluster IPs that another Service holds, or that are outside the Service CIDRs."""
    holders = {
        address: service
        for service in cluster.list_objects("Service")
        for address in get_map(service, "spec").get("clusterIPs") or [get_map(service, "spec").get("clusterIP")]
    }
    # Kubernetes publishes its ranges since 1.33
    ranges = cluster.list_objects("ServiceCIDR") if cluster.can_read(Query("ServiceCIDR")) else ()
    networks = [ipaddress.ip_network(cidr) for data in ranges for _, cidr in iter_list_items(data, "spec", "cidrs")]
    # Kubernetes assigns the low addresses of a range last
    free = (str(host) for network in networks for host in islice(network.hosts(), 1, None) if str(host) not in holders)
    path = ("spec", "clusterIP")
    for service, text in _list_fixed_cluster_ips(installation):
        subject, address = f"cluster IP {text} of Service {service['metadata']['name']}", ipaddress.ip_address(text)
        if str(address) in holders:
            yield from _report_conflict(installation, service, path, subject, holders[str(address)], free)
        elif not cluster.list_objects("ServiceCIDR"):
            continue
        elif not any(address in network for network in networks):
            location = installation.locate_field(service, path)
            message = f"{subject} is outside the cluster's Service range ({', '.join(map(str, networks))})"
            yield location.report("service-address-unavailable", message, hint=_suggest_free_address(location, free))


def _report_conflict(
    installation: Installation,
    service: KubernetesObject,
    path: KeyPath,
    subject: str,
    holder: KubernetesObject,
    free: Iterable[Any],
) -> Iterator[Finding]:
    """Report that `holder` has the port or address, unless it is the same Service."""
    query = installation.make_query(holder)
    if query == installation.make_query(service):
        return
    location = installation.locate_field(service, path)
    # the upgrade may release the address in time
    is_updated = query in map(installation.make_query, installation.list_objects("Service"))
    message = f"{subject} is already used by Service {query.namespace}/{query.name}"
    yield location.report(
        "service-address-unavailable", message, is_certain=not is_updated, hint=_suggest_free_address(location, free)
    )


def _suggest_free_address(location: Location, free: Iterable[Any]) -> str:
    """Suggest the next free port or address."""
    value = next(iter(free), None)
    if value is None:
        return "choose a free one, or omit it so that Kubernetes assigns one"
    return (
        set_to(location.path, value).with_suffix(", which is free") if location.path else f"use {value}, which is free"
    )
