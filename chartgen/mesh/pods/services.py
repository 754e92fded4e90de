"""Find the Services through which a pod is registered in Consul."""

from typing import NamedTuple

from chartgen.findings import KeyPath
from chartgen.kubernetes.accessors import as_map
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods import strconv
from chartgen.mesh.pods.pod import Pod, read_scalar
from chartgen.schema.annotations import PREFIX

IGNORE_LABEL = f"{PREFIX}service-ignore"
# the names of ports that the sidecar may declare
SIDECAR_PORT_NAMES = ("prometheus", "proxy-health-0")


class ServicePort(NamedTuple):
    """A port of a Service."""

    path: KeyPath
    # the `targetPort`, or else the `port`
    target: str
    protocol: str
    # the pod's port; None if `target` is a name that the pod lacks
    number: int | None


def list_service_ports(service: MeshObject, pod: Pod) -> list[ServicePort]:
    """Return a Service's ports, resolved for a pod."""
    init_ports = [port for path, _ in pod.iter_containers("initContainers") for port in pod.list_container_ports(path)]
    numbers = {(port.name, port.protocol): port.number for port in (*init_ports, *pod.ports)}
    ports = []
    for path, item in service.iter_items("spec", "ports"):
        port = as_map(item)
        target = read_scalar(port.get("targetPort") or port.get("port"), path) or ""
        protocol = str(port.get("protocol") or "TCP")
        ports.append(
            ServicePort(path, target, protocol, strconv.parse_decimal(target) or numbers.get((target, protocol)))
        )
    return ports


def list_selecting_services(pod: Pod) -> list[MeshObject]:
    """Return the Services whose selector matches a pod, one per name."""
    return pod.context.memoize(_find_selecting_services, pod)


def _find_selecting_services(pod: Pod, context: MeshContext) -> list[MeshObject]:
    return list({service.name: service for service in context.objects.list_selecting_services(pod.workload)}.values())


def list_registering_services(pod: Pod) -> list[MeshObject]:
    """Return the Services through which a pod is registered."""
    chosen = pod.get_annotation("kubernetes-service")
    selecting = list_selecting_services(pod)
    return [
        service
        for service in selecting
        if chosen in (None, service.name) and not find_registration_obstacle(service, pod)
    ]


def list_consul_names(pod: Pod) -> list[str]:
    """Return the names of a pod's services in Consul, as far as they are known."""
    names = [name.strip() for name in pod.service_names if name.strip()]
    return names or [service.name for service in list_registering_services(pod)]


class Obstacle(NamedTuple):
    """The reason why a Service does not register a pod."""

    # continues a sentence about the Service
    reason: str
    # the key in the Service
    path: KeyPath
    hint: str


def find_registration_obstacle(service: MeshObject, pod: Pod) -> Obstacle | None:
    """Return why a Service does not register a pod, or None if it does. `kubernetes-service` is not considered."""
    if service.name not in (selecting.name for selecting in list_selecting_services(pod)):
        return Obstacle("does not select the pod", ("spec", "selector"), "make its selector match the pod's labels")
    label_path = ("metadata", "labels", IGNORE_LABEL)
    if strconv.parse_bool(read_scalar(service.get(*label_path), label_path) or ""):
        return Obstacle("has the label service-ignore", label_path, "remove the label, or add another Service")
    if service.get("spec", "type") == "ExternalName":
        return Obstacle("has the type ExternalName", ("spec", "type"), "use a Service of the type ClusterIP")
    ports = list_service_ports(service, pod)
    if ports and all(port.number is None and port.target not in SIDECAR_PORT_NAMES for port in ports):
        hint = "set targetPort to the name or number of a container port"
        return Obstacle(
            f'targets the port "{ports[0].target}", which the pod lacks', (*ports[0].path, "targetPort"), hint
        )
    return None
