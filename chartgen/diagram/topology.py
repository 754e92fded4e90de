"""Derive the components of an installation, and their connections, from its Kubernetes objects.

`schema/_diagram.yaml` defines the boxes, their positions and the possible connections.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from chartgen import bundle
from chartgen.impact.normalize import list_child_maps
from chartgen.impact.servers import read_servers
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.pod_template import get_pod_spec

Objects = Sequence[Mapping[str, Any]]
_WORKLOADS = ("DaemonSet", "Deployment", "StatefulSet")
# the kinds of objects that the diagram is derived from
KINDS = (*_WORKLOADS, "ConfigMap", "PodMonitor", "Service")
# the `component` label of each box whose key differs from it
_COMPONENTS = {"dns": "dns-proxy", "telemetry-collector": "consul-telemetry-collector"}
# the port at which sidecars accept connections
_PROXY_PORT = ("proxy", 20000)
# the server ports that client agents connect to
_AGENT_PORTS = (("server", 8300), ("serflan-tcp", 8301))


class Box(NamedTuple):
    """A component of an installation, inside or outside the cluster."""

    # the key in `schema/_diagram.yaml`
    key: str
    # short descriptive lines, such as "3 pods"
    details: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        """The display name."""
        return str(bundle.load_table("diagram")["boxes"][self.key]["title"])


class Connection(NamedTuple):
    """A connection between two boxes, with its ports and whether it uses TLS."""

    start: str
    end: str
    ports: tuple[int, ...]
    encrypted: bool


class Topology(NamedTuple):
    """The components of an installation and the connections between the components."""

    # the components, by `Box.key`
    boxes: Mapping[str, Box]
    connections: tuple[Connection, ...]


def derive_topology(objects: Objects) -> Topology:
    """Derive the boxes and connections from Kubernetes objects."""
    boxes, ports = {}, {}
    for key in bundle.load_table("diagram")["boxes"]:
        box_workloads = find_box_workloads(objects, key)
        if key == "server":
            details = _describe_servers(box_workloads, objects)
        elif not box_workloads and key in _DESCRIBERS:
            details = _DESCRIBERS[key](objects)
        else:
            details = (_describe_pod_count(box_workloads),) if box_workloads else None
        if details is not None:
            boxes[key], ports[key] = Box(key, details), [*_iter_container_ports(box_workloads)]
    env = _find_server_connection_env(objects)
    if "server" in boxes and not ports["server"]:
        # external servers: the ports are in the components' environment; client agents use fixed ports
        api = "https" if env.get("CONSUL_USE_TLS") == "true" else "http"
        env_ports = ((api, env.get("CONSUL_HTTP_PORT")), ("grpc", env.get("CONSUL_GRPC_PORT")))
        ports["server"] = [(name, int(port)) for name, port in env_ports if port is not None and port.isdecimal()]
        ports["server"] += _AGENT_PORTS if "client" in boxes else ()
    if "mesh" in boxes:
        ports["mesh"] = [_PROXY_PORT]
    return Topology(boxes, tuple(_iter_connections(ports)))


def find_box_workloads(objects: Objects, key: str) -> list[Mapping[str, Any]]:
    """Return the workloads whose `component` label matches the diagram box `key`."""
    return [
        manifest
        for manifest in objects
        if manifest["kind"] in _WORKLOADS and get_component_label(manifest) == _COMPONENTS.get(key, key)
    ]


def get_component_label(data: Mapping[str, Any]) -> str:
    """Return the `component` label of a workload's pods."""
    return str(get_map(get_map(get_map(get_map(data, "spec"), "template"), "metadata"), "labels").get("component"))


# ---------------------------------------------------------------- details


def _describe_pod_count(box_workloads: Objects) -> str:
    """Describe how many pods the workloads run, such as "3 pods", "one per node" or "autoscaled"."""
    if any(workload["kind"] == "DaemonSet" for workload in box_workloads):
        return "one per node"
    replicas = [get_map(workload, "spec").get("replicas") for workload in box_workloads]
    fixed_replicas = [number for number in replicas if isinstance(number, int)]
    prefix = f"{len(box_workloads)} gateways, " if len(box_workloads) > 1 else ""
    pods = sum(fixed_replicas)
    return f"{prefix}{pods} pod{'s' * (pods != 1)}" if len(fixed_replicas) == len(replicas) else f"{prefix}autoscaled"


def _describe_servers(server_workloads: Objects, objects: Objects) -> tuple[str, ...] | None:
    """Return the details of the server box, or None if the installation uses no servers.

    The details are the servers' size or external address, and their security features, as far as these are known.
    """
    running, env = read_servers(objects), _find_server_connection_env(objects)
    if running is not None and server_workloads:
        pvc_templates = list_child_maps(get_map(server_workloads[0], "spec"), "volumeClaimTemplates")
        storage = (
            get_map(get_map(get_map(pvc_templates[0], "spec"), "resources"), "requests").get("storage")
            if pvc_templates
            else None
        )
        size = _describe_pod_count(server_workloads) + (f", {storage} each" if storage else "")
        has_acls = bool(get_map(running.configuration, "acl").get("enabled"))
        has_tls, has_gossip_key = (
            "https" in dict(_iter_container_ports(server_workloads)),
            bool(running.agents[0].gossip_key),
        )
    elif "CONSUL_ADDRESSES" in env:
        size = f"external: {env['CONSUL_ADDRESSES']}"
        has_acls, has_gossip_key = "CONSUL_LOGIN_AUTH_METHOD" in env, False
        has_tls = env.get("CONSUL_USE_TLS") == "true"
    else:
        return ("external",) if find_box_workloads(objects, "client") else None
    features = (("TLS", has_tls), ("ACLs", has_acls), ("gossip key", has_gossip_key))
    return size, ", ".join(name for name, is_enabled in features if is_enabled) or "no TLS, no ACLs"


def _find_server_connection_env(objects: Objects) -> dict[str, str]:
    """Return the environment of the first container that sets CONSUL_ADDRESSES, or an empty dictionary."""
    for manifest in objects:
        if manifest["kind"] in _WORKLOADS:
            for container in list_child_maps(get_pod_spec(manifest), "containers"):
                env = {
                    str(variable.get("name")): str(variable.get("value"))
                    for variable in list_child_maps(container, "env")
                }
                if "CONSUL_ADDRESSES" in env:
                    return env
    return {}


def _describe_mesh(objects: Objects) -> tuple[str, ...] | None:
    """Return how sidecars are injected (by default or by annotation), or None if there is no injector."""
    injectors = find_box_workloads(objects, "connect-injector")
    if not injectors:
        return None
    return ("injected by default" if "-default-inject=true" in str(injectors) else "injected by annotation",)


def _make_service_describer(suffix: str) -> Callable[[Objects], tuple[str, ...] | None]:
    """Return a function that describes the type of the Service whose name ends with `suffix`."""

    def describe_service(objects: Objects) -> tuple[str, ...] | None:
        for manifest in objects:
            if manifest["kind"] == "Service" and str(manifest["metadata"]["name"]).endswith(suffix):
                return (f"{get_map(manifest, 'spec').get('type') or 'ClusterIP'} Service",)
        return None

    return describe_service


def _describe_monitoring(objects: Objects) -> tuple[str, ...] | None:
    """Return the name of the monitoring system that collects metrics, or None if there is none."""
    if any(manifest["kind"] == "PodMonitor" for manifest in objects):
        return ("Prometheus Operator",)
    annotations = "".join(map(str, find_box_workloads(objects, "server")))
    monitors = {"prometheus.io/scrape": "Prometheus", "ad.datadoghq.com": "Datadog"}
    return next(((name,) for annotation, name in monitors.items() if annotation in annotations), None)


def _describe_datacenters(objects: Objects) -> tuple[str, ...] | None:
    """Return whether other datacenters are federated or peered, or None if there is no mesh gateway."""
    if not find_box_workloads(objects, "mesh-gateway"):
        return None
    running = read_servers(objects)
    connect = get_map(running.configuration, "connect") if running is not None else {}
    return ("federated",) if connect.get("enable_mesh_gateway_wan_federation") else ("peers",)


def _make_presence_describer(key: str) -> Callable[[Objects], tuple[str, ...] | None]:
    """Return a describer for a box that has no details and is shown only if the component `key` has workloads."""
    return lambda objects: () if find_box_workloads(objects, key) else None


# for boxes that need no workload of their own: a function that returns the details, or None if the box is absent
_DESCRIBERS: Mapping[str, Callable[[Objects], tuple[str, ...] | None]] = {
    "datacenters": _describe_datacenters,
    "callers": _make_presence_describer("ingress-gateway"),
    "outside": _make_presence_describer("terminating-gateway"),
    "mesh": _describe_mesh,
    "monitoring": _describe_monitoring,
    "dns": _make_service_describer("-dns"),
    "ui": _make_service_describer("-ui"),
}


# ---------------------------------------------------------------- lines


def _iter_container_ports(box_workloads: Objects) -> Iterator[tuple[str, int]]:
    """Yield the name and number of each container port of the workloads."""
    for workload in box_workloads:
        for container in list_child_maps(get_pod_spec(workload), "containers"):
            for port in list_child_maps(container, "ports"):
                # user-supplied containers may have a value of any type here
                if isinstance(number := port.get("containerPort"), int):
                    yield str(port.get("name")), number


def _iter_connections(ports: Mapping[str, Sequence[tuple[str, int]]]) -> Iterator[Connection]:
    """Yield the connections between the boxes in `ports`, which maps each box to its named ports."""
    has_tls = any("https" in dict(ports.get(key, ())) for key in ("server", "client"))
    for row in bundle.load_table("diagram")["lines"]:
        start, end = row["from"], row["to"]
        if start in ports and end in ports:
            numbers = [number for patterns in row["ports"] for number in _match_ports(ports[end], patterns)]
            if row["ports"] and not numbers:
                # for example, the DNS port of external servers, which nothing in the release queries
                continue
            # traffic between proxies is always encrypted; encryption of external traffic and DNS is up to the user
            encrypted = has_tls if end == "server" else start != "callers" and end != "outside"
            yield Connection(start, end, tuple(dict.fromkeys(numbers)), encrypted and start != "dns")


def _match_ports(ports: Sequence[tuple[str, int]], patterns: str) -> list[int]:
    """Return the numbers of the ports whose names match a glob.

    `patterns` holds globs separated by `|`. The first glob with a match is used.
    """
    for pattern in patterns.split("|"):
        if numbers := [number for name, number in ports if fnmatchcase(name, pattern)]:
            return numbers
    return []
