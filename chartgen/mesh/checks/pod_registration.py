"""Checks for pods that are not registered in Consul, so that they hang in their init container."""

import re
from collections.abc import Iterator

from chartgen.kubernetes.accessors import get_map
from chartgen.mesh.annotation_keys import KeyUse, list_key_uses
from chartgen.mesh.check import Problem, check, is_any_object, is_workload
from chartgen.mesh.context import MeshContext
from chartgen.mesh.features import is_feature_enabled
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.placeholders import has_placeholder
from chartgen.mesh.pods import services
from chartgen.mesh.pods.injection import for_injected_pods
from chartgen.mesh.pods.pod import PROBES, Pod, read_scalar
from chartgen.schema.annotations import OUTCOMES, PREFIX

_STUCK = OUTCOMES["stuck"]
_META_PREFIX = f"{PREFIX}service-meta-"
# the metadata that the injector adds to each service
_ADDED_META = ("pod-name", "pod-uid", "k8s-namespace", "k8s-service-name", "managed-by", "synthetic-node")
_MAX_META_ENTRIES, _MAX_META_BYTES = 64, 512
# older charts register a pod from its init container, without a Service
_FIRST_CHART_WITH_ENDPOINTS_CONTROLLER = "0.32.0"


@check("error", is_workload)
@for_injected_pods
def pod_service_missing(pod: Pod) -> Iterator[Problem]:
    """Every mesh pod needs a Service that selects it, even a client or a Job, and one for each name if it has several
    services. Otherwise it hangs in its init container.
    """
    if pod.context.is_chart_before(_FIRST_CHART_WITH_ENDPOINTS_CONTROLLER):
        return
    chosen, chosen_path = pod.get_annotation("kubernetes-service"), pod.get_annotation_path("kubernetes-service")
    if pod.has_several_services and chosen is not None:
        message = f"{_STUCK}, because kubernetes-service limits it to one of its services"
        yield Problem(message, chosen_path, "remove the annotation")
    elif pod.has_several_services:
        for name in filter(None, map(str.strip, pod.service_names)):
            yield from _check_named_service(pod, name, "connect-service")
    elif chosen is not None:
        yield from _check_named_service(pod, chosen, "kubernetes-service")
    elif not services.list_registering_services(pod):
        yield _report_unselected_pod(pod)


def _check_named_service(pod: Pod, name: str, annotation: str) -> Iterator[Problem]:
    path = pod.get_annotation_path(annotation)
    if (service := pod.find_local_object("Service", name)) is None:
        message = f'no Service named "{name}" was found; without it, {_STUCK}'
        hint = f"add a Service with this name that selects the pod, or correct {annotation}"
        yield Problem(message, path, hint, at_value=True, is_from_absence=True)
    elif obstacle := services.find_registration_obstacle(service, pod):
        message = f"{_STUCK}, because {service} {obstacle.reason}"
        # kustomize can add the labels and the selector
        is_uncertain = not service.get("spec", "selector") or not pod.workload.get_pod_map("metadata", "labels")
        related = ((service, obstacle.path),)
        yield Problem(message, path, obstacle.hint, at_value=True, related=related, is_uncertain=is_uncertain)


def _report_unselected_pod(pod: Pod) -> Problem:
    """Report a pod without a Service, and explain what is wrong with the Service that was probably meant for it."""
    path = (*pod.path, "metadata", "labels")
    service = next(iter(services.list_selecting_services(pod)), pod.find_local_object("Service", pod.workload.name))
    if service and (obstacle := services.find_registration_obstacle(service, pod)):
        message = f"{service} {obstacle.reason}; without another Service, {_STUCK}"
        return Problem(message, path, obstacle.hint, related=((service, obstacle.path),), is_from_absence=True)
    message = f"no Service in its namespace was found that selects the pod; without one, {_STUCK}"
    hint = "add a Service that selects the pod; for a pod without ports, use clusterIP: None"
    return Problem(message, path, hint, is_from_absence=True)


@check("error", is_workload)
@for_injected_pods
def pod_service_ambiguous(pod: Pod) -> Iterator[Problem]:
    """A pod that several Services select is registered once for each, and then hangs in its init container."""
    selecting = (
        []
        if pod.service_names or pod.context.is_chart_before(_FIRST_CHART_WITH_ENDPOINTS_CONTROLLER)
        else services.list_registering_services(pod)
    )
    if len(selecting) > 1:
        yield Problem(
            f"{_STUCK}, because several Services select it: {', '.join(service.name for service in selecting)}",
            (*pod.path, "metadata", "labels"),
            f'label all Services but one with {services.IGNORE_LABEL}: "true", or name one in the annotation '
            f"{PREFIX}kubernetes-service",
            related=tuple((service, ("spec", "selector")) for service in selecting),
        )


@check("error", is_workload)
@for_injected_pods
def pod_port_name_unknown(pod: Pod) -> Iterator[Problem]:
    """With transparent proxy, the injector resolves the named ports of HTTP probes and of the Service. If the pod
    lacks such a port, it hangs in its init container.
    """
    hint = "use the name or number of a container port"
    for container_path, container in pod.iter_containers():
        for probe in PROBES:
            path = (*container_path, probe, "httpGet", "port")
            name = read_scalar(get_map(container.get(probe), "httpGet").get("port"), path)
            if name and pod.resolve_port(name) is None and pod.overwrites_probes:
                message = f'{_STUCK}, because its {probe} uses the unknown port "{name}"'
                yield pod.allow_for_namespace_labels(Problem(message, path, hint, at_value=True), "transparent-proxy")
    for service in services.list_registering_services(pod):
        # the injector reads the ports of a Service with a cluster IP until it finds the service's port
        for port in services.list_service_ports(service, pod) if service.get("spec", "clusterIP") != "None" else ():
            number = port.number or pod.resolve_port(port.target)
            if number is None and port.target not in services.SIDECAR_PORT_NAMES and pod.uses_transparent_proxy:
                message = f'{_STUCK}, because {service} targets the unknown port "{port.target}"'
                related = ((service, (*port.path, "targetPort")),)
                problem = Problem(message, (*pod.spec_path, "containers"), hint, related=related)
                yield pod.allow_for_namespace_labels(problem, "transparent-proxy")
            if pod.default_service_port in (None, number, service.get(*port.path, "port")):
                break


@check("error", is_any_object)
def service_meta_invalid(object_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul does not register a service whose metadata exceeds its limits, and a pod cannot find its registration if
    the metadata overwrites `pod-name` or `k8s-namespace`.
    """
    uses = [use for use in list_key_uses(object_, context) if use.entry and use.key.startswith(_META_PREFIX)]
    feature = uses[0].entry.needs if uses and uses[0].entry else None
    if feature is None or not is_feature_enabled(feature, object_, context):
        return
    outcome = _STUCK if object_.pod_path is not None else "the Service will not be synced"
    for use in uses:
        if not has_placeholder(use.key) and (problem := _check_meta_entry(use, object_)):
            yield problem._replace(message=f"{outcome}, because {problem.message}")
    names = {use.key.removeprefix(_META_PREFIX) for use in uses}.union(_ADDED_META if uses[0].kind == "Pod" else ())
    if len(names) > _MAX_META_ENTRIES:
        message = f"{outcome}, because it will have {len(names)} metadata entries, including those that Consul adds"
        yield Problem(message, uses[-1].path, f"remove at least {len(names) - _MAX_META_ENTRIES} of them")


def _check_meta_entry(use: KeyUse, object_: MeshObject) -> Problem | None:
    """Return the problem with one `service-meta-` annotation, with a message that states only the cause."""
    name, text, rename = use.key.removeprefix(_META_PREFIX), str(use.value), "choose another name"
    if not re.fullmatch("[-_A-Za-z0-9]+", name):
        return Problem(f"the metadata name {name} is invalid", use.path, 'use only letters, digits, "-" and "_"')
    if name.startswith("consul-"):
        return Problem("metadata names that start with consul- are reserved", use.path, rename)
    if len(text.encode(errors="replace")) > _MAX_META_BYTES:
        return Problem(f"the metadata {name} is too long", use.path, f"shorten it to {_MAX_META_BYTES} bytes")
    if use.kind != "Pod" or has_placeholder(text):
        return None
    own_values = {
        "pod-name": ("$POD_NAME", object_.name if object_.kind == "Pod" else None),
        "k8s-namespace": (object_.namespace,),
    }
    if name in own_values and text not in own_values[name]:
        message = f"it overwrites the metadata {name}, by which it finds its registration"
        return Problem(message, use.path, rename, is_uncertain=name == "k8s-namespace" and not object_.namespace)
    return None
