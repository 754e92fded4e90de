"""Checks for pods with several services, or with several ports for one service."""

from collections import Counter
from collections.abc import Iterator

from chartgen.findings import KeyPath
from chartgen.mesh.check import Problem, check, is_workload
from chartgen.mesh.pods import services
from chartgen.mesh.pods.injection import for_injected_pods
from chartgen.mesh.pods.pod import Pod
from chartgen.rules.images import is_enterprise_server
from chartgen.schema.annotations import OUTCOMES, PREFIX
from chartgen.schema.consul_versions import is_consul_at_least

_PORTS = "connect-service-port"
_CHOOSE_PORT = f"set the annotation {PREFIX}{_PORTS} to one port"


@check("error", is_workload)
@for_injected_pods
def multi_service_feature(pod: Pod) -> Iterator[Problem]:
    """The injector rejects a pod with several services if transparent proxy, metrics or metrics merging is enabled."""
    features = (
        ("transparent proxy", "transparent-proxy", lambda: pod.uses_transparent_proxy),
        ("metrics", "enable-metrics", lambda: pod.exposes_metrics),
        ("metrics merging", "enable-metrics-merging", lambda: pod.requests_merging),
    )
    for feature, name, is_enabled in features if pod.has_several_services else ():
        if pod.context.read_if_known(is_enabled):
            problem = Problem(
                f"the pod will be rejected, because a pod with several services cannot use {feature}",
                pod.get_annotation_path("connect-service"),
                f'set the annotation {PREFIX}{name}: "false"',
            )
            yield pod.allow_for_namespace_labels(problem, name) if name == "transparent-proxy" else problem


@check("warning", is_workload)
@for_injected_pods
def multi_service_ports(pod: Pod) -> Iterator[Problem]:
    """A pod with several services needs one entry in `connect-service-port` for each, in the same order. Otherwise a
    service gets no traffic, or another service's traffic.
    """
    if not pod.has_several_services:
        return
    names, path = services.list_consul_names(pod), _find_ports_path(pod)
    hint = f"list the ports of {', '.join(names)} in this order in {PREFIX}{_PORTS}"
    if len(pod.service_ports) < len(names):
        yield Problem(f"the pod has {len(names)} services, but not a port for each", path, hint, at_value=True)
        return
    targets = {
        service.name: {port.number for port in services.list_service_ports(service, pod)}
        for service in services.list_registering_services(pod)
    }
    for name, entry in zip(names, pod.service_ports, strict=False):
        number = pod.resolve_port(entry)
        owner = next((other for other in names if number in targets.get(other, ())), None)
        if number and owner and targets.get(name) and number not in targets[name]:
            message = f"the service {name} will get port {number}, which Service/{owner} targets"
            yield Problem(message, path, hint, at_value=True)


@check("error", is_workload)
@for_injected_pods
def multiport_disabled(pod: Pod) -> Iterator[Problem]:
    """Consul 2.1 rejects a pod with several ports for one service, unless
    `connectInject.multiportServiceRegistration.enabled` is set. Without `connect-service-port`, all ports of the first
    container count. Consul 1.21 cannot register a list of ports without `connect-service`.
    """
    if pod.has_several_services or len(pod.service_ports) < 2:
        return
    path = _find_ports_path(pod)
    if not is_consul_at_least("2.0") and not pod.service_names:
        yield Problem(f"{OUTCOMES['stuck']}, because Consul 1.21 supports one port per service", path, _CHOOSE_PORT)
    elif _is_multiport_rejected(pod):
        named_ports = [entry for entry in pod.service_ports if not entry.isdecimal()]
        yield Problem(
            f"the pod will be rejected, because its service has several ports: {', '.join(pod.service_ports)}",
            path,
            f"{_CHOOSE_PORT}, or set connectInject.multiportServiceRegistration.enabled: true (Consul Enterprise)",
            # Consul's documentation mentions only named ports
            is_uncertain=pod.get_annotation(_PORTS) is None and len(named_ports) < 2,
        )


def _is_multiport_rejected(pod: Pod) -> bool:
    values = pod.context.values["connectInject"]
    return is_consul_at_least("2.1") and not values["multiportServiceRegistration"]["enabled"]


@check("warning", is_workload)
@for_injected_pods
def multiport_ignored(pod: Pod) -> Iterator[Problem]:
    """Only Consul Enterprise 2.0 and later register several ports for one service. Otherwise only the default port
    gets traffic, which must be one of the listed ports.
    """
    if pod.has_several_services:
        return
    chosen = (pod.get_annotation("connect-service-default-port") or "").strip()
    if (
        chosen
        and pod.service_ports
        and is_consul_at_least("2.0")
        and pod.resolve_port(chosen) != pod.default_service_port
    ):
        message = f'the default port "{chosen}" will be ignored, because it is not a port of the service'
        path = pod.get_annotation_path("connect-service-default-port")
        yield Problem(message, path, f"use one of {', '.join(pod.service_ports)}", at_value=True)
    if pod.get_annotation(_PORTS) is None or len(pod.service_ports) < 2 or _is_multiport_rejected(pod):
        return
    if is_consul_at_least("2.0"):
        is_ignored = pod.context.facts.server and is_enterprise_server(pod.context.values) is False
    else:
        is_ignored = bool(pod.service_names)
    if is_ignored and pod.default_service_port:
        message = (
            f"only port {pod.default_service_port} will be registered; several ports require Consul Enterprise 2.0"
        )
        hint = f"{_CHOOSE_PORT}, or name one service per port in {PREFIX}connect-service"
        yield Problem(message, _find_ports_path(pod), hint, at_value=True)


@check("error", is_workload)
@for_injected_pods
def multiport_mixed_protocols(pod: Pod) -> Iterator[Problem]:
    """Since Consul 2.0, a pod with several ports hangs in its init container if its Service mixes TCP and UDP ports."""
    if pod.has_several_services or len(pod.service_ports) == 1 or not is_consul_at_least("2.0"):
        return
    for service in services.list_registering_services(pod):
        protocols = Counter(port.protocol for port in services.list_service_ports(service, pod) if port.number)
        if len(protocols) > 1:
            yield Problem(
                f"{OUTCOMES['stuck']}, because {service} mixes {' and '.join(sorted(protocols))} ports",
                _find_ports_path(pod),
                _CHOOSE_PORT,
                related=((service, ("spec", "ports")),),
                # the injector compares as many of the Service's ports as the pod lists, in no particular order
                is_uncertain=0 < len(pod.service_ports) <= max(protocols.values()),
            )


def _find_ports_path(pod: Pod) -> KeyPath:
    """Return the path of the annotation or list that sets the service's ports."""
    is_annotated = pod.get_annotation(_PORTS) is not None
    return pod.get_annotation_path(_PORTS) if is_annotated else (*pod.spec_path, "containers", 0, "ports")
