"""Derive the topology of a release from its Kubernetes objects."""

from collections.abc import Mapping, Sequence
from typing import Any

from chartgen.kubernetes import image_name
from chartgen.kubernetes.accessors import get_map
from chartgen.network import agents, control_plane, data_plane, exposure, monitoring
from chartgen.network.builder import WORKLOAD_KINDS, TopologyBuilder, get_gateway_name
from chartgen.network.model import SERVERS, Component, Topology
from chartgen.network.workloads import Workload, list_maps

# the kinds of objects that a topology is derived from
KINDS = (*WORKLOAD_KINDS, "ConfigMap", "HorizontalPodAutoscaler", "Ingress", "Job", "PodMonitor", "Service")


def derive_topology(objects: Sequence[Mapping[str, Any]]) -> Topology:
    """Derive the components and connections of a release from its objects."""
    builder = TopologyBuilder(objects)
    for key in sorted(builder.workloads, key=lambda key: key != SERVERS):
        _add_workload(builder, key, builder.workloads[key])
    control_plane.connect_to_servers(builder)
    agents.connect_agents(builder)
    data_plane.connect_proxies(builder)
    exposure.connect_entry_points(builder)
    control_plane.connect_to_kubernetes(builder)
    control_plane.connect_to_vault(builder)
    monitoring.connect_monitoring(builder)
    return builder.build()


def _add_workload(builder: TopologyBuilder, key: str, workload: Workload) -> None:
    """Add the component for a Deployment, StatefulSet or DaemonSet."""
    # other workloads, such as extra manifests, have their kind and name as the key
    is_known = key.partition("/")[0] == workload.role
    builder.components[key] = Component(
        key=key,
        role=workload.role if is_known else key,
        title=workload.description["title"] if is_known else workload.kind,
        location="node" if workload.kind == "DaemonSet" else "cluster",
        is_installed=True,
        name="" if key == workload.role else get_gateway_name(workload),
    )
    builder.describe(key, size=_describe_size(builder, workload, "server" if key == SERVERS else "pod"))
    if key == SERVERS:
        builder.describe(key, **_describe_servers(builder, workload))


def _describe_size(builder: TopologyBuilder, workload: Workload, noun: str) -> str:
    """Describe how many pods a workload runs, such as "3 servers", "2–5 pods" or "one per node"."""
    if workload.kind == "DaemonSet":
        return "one per node"
    for autoscaler in builder.select_objects("HorizontalPodAutoscaler"):
        spec = get_map(autoscaler, "spec")
        if get_map(spec, "scaleTargetRef").get("name") == workload.name:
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
    gossip = {"gossip key": "on", "none": "off", "unknown": "unknown"}[builder.get_gossip_encryption(SERVERS)]
    return {
        "version": f"Consul {image.tag}" if image is not None and image.tag else "",
        "datacenter": f"datacenter {configuration['datacenter']}" if configuration.get("datacenter") else "",
        "storage": f"{storage} each" if storage else "",
        "tls": f"TLS {'on' if builder.get_rpc_encryption(SERVERS) == 'TLS' else 'off'}",
        "acls": f"ACLs {'on' if get_map(configuration, 'acl').get('enabled') else 'off'}",
        "gossip": f"gossip key {gossip}",
    }
