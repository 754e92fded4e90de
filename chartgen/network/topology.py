"""Derive the topology of a release from its Kubernetes objects."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from chartgen.impact.accessors import index_autoscalers, list_maps
from chartgen.kubernetes import image_name
from chartgen.kubernetes.accessors import get_map
from chartgen.network import agents, control_plane, data_plane, exposure, monitoring, open_ports
from chartgen.network.builder import WORKLOAD_KINDS, TopologyBuilder, get_gateway_name
from chartgen.network.model import SERVERS, Component, Topology
from chartgen.network.workloads import Workload

# the kinds of objects that a topology is derived from
KINDS = (*WORKLOAD_KINDS, "ConfigMap", "HorizontalPodAutoscaler", "Ingress", "Job", "PodMonitor", "Service")


def derive_topology(objects: Sequence[Mapping[str, Any]], restarted: Collection[tuple[str, str]] = ()) -> Topology:
    """Derive the components and connections of a release from its objects.

    `restarted` has the kind and name of each workload whose pods an upgrade restarts.
    """
    builder = TopologyBuilder(objects)
    autoscalers = index_autoscalers(objects)
    for key in sorted(builder.workloads, key=lambda key: key != SERVERS):
        workload = builder.workloads[key]
        _add_workload(builder, key, workload, will_restart=(workload.kind, workload.name) in restarted)
        autoscaler = autoscalers.get(f"{workload.kind}/{workload.name}")
        builder.add_details(key, size=_describe_size(workload, autoscaler, "server" if key == SERVERS else "pod"))
    if SERVERS in builder.workloads:
        builder.add_details(SERVERS, **_describe_servers(builder, builder.workloads[SERVERS]))
    for key in builder.agents:
        address = "advertises the node IP" if _advertises_node(builder.workloads[key]) else ""
        builder.add_details(key, **builder.encryption.describe_exceptions(key), address=address)
    control_plane.connect_to_servers(builder)
    agents.connect_agents(builder)
    data_plane.connect_proxies(builder)
    exposure.connect_entry_points(builder)
    control_plane.connect_to_kubernetes(builder)
    control_plane.connect_to_vault(builder)
    monitoring.connect_monitoring(builder)
    return Topology(builder.components, tuple(builder.list_connections()), open_ports.list_open_ports(builder))


def _add_workload(builder: TopologyBuilder, key: str, workload: Workload, *, will_restart: bool) -> None:
    """Add the component for a Deployment, StatefulSet or DaemonSet."""
    builder.components[key] = Component(
        key=key,
        role=workload.role,
        title=workload.description.get("title", workload.kind),
        location="node" if workload.kind == "DaemonSet" else "cluster",
        is_installed=True,
        name="" if workload.description and key == workload.role else get_gateway_name(workload),
        will_restart=will_restart,
    )


def _advertises_node(agent: Workload) -> bool:
    """Return whether an agent tells others to reach it at the address of its node."""
    return any(
        get_map(get_map(variable, "valueFrom"), "fieldRef").get("fieldPath") == "status.hostIP"
        for container in agent.containers
        for variable in list_maps(container, "env")
        if variable.get("name") == "ADVERTISE_IP"
    )


def _describe_size(workload: Workload, autoscaler: Mapping[str, Any] | None, noun: str) -> str:
    """Describe how many pods a workload runs, such as "3 servers", "2–5 pods" or "one per node"."""
    if workload.kind == "DaemonSet":
        return "one per node"
    if autoscaler is not None:
        spec = get_map(autoscaler, "spec")
        return f"{spec.get('minReplicas') or 1}–{spec.get('maxReplicas')} {noun}s"
    replicas = 1 if workload.spec.get("replicas") is None else workload.spec["replicas"]
    return f"{replicas} {noun}{'s' * (replicas != 1)}"


def _describe_servers(builder: TopologyBuilder, servers: Workload) -> dict[str, str]:
    """Describe the servers' version, storage and security features."""
    configuration = builder.agents[SERVERS].configuration
    images = [container.get("image") for container in servers.containers if container.get("name") == "consul"]
    image = image_name.parse_image_reference(str(images[0])) if images else None
    claims = list_maps(servers.spec, "volumeClaimTemplates")
    storage = get_map(get_map(get_map(claims[0], "spec"), "resources"), "requests").get("storage") if claims else None
    return {
        "version": f"Consul {image.tag}" if image is not None and image.tag else "",
        "datacenter": f"datacenter {configuration['datacenter']}" if configuration.get("datacenter") else "",
        "storage": f"{storage} each" if storage else "",
        "tls": f"TLS {'on' if servers.select_listeners('https') else 'off'}",
        "acls": f"ACLs {'on' if get_map(configuration, 'acl').get('enabled') else 'off'}",
        "gossip": f"gossip key {builder.encryption.describe_gossip_key(SERVERS)}",
    }
