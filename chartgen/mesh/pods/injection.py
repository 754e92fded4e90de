"""Decide whether the injector adds a sidecar to a pod."""

from collections.abc import Callable, Iterator, Mapping
from functools import wraps
from typing import Any

from chartgen.findings import Fix, Rejected
from chartgen.kubernetes.accessors import as_map
from chartgen.kubernetes.selectors import list_unmatched_keys
from chartgen.mesh.check import CheckFunction, Problem
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.placeholders import has_placeholder
from chartgen.mesh.pods import strconv
from chartgen.mesh.pods.pod import Pod, get_pod
from chartgen.schema import names
from chartgen.values.access_tracking import InvalidValueError
from chartgen.values.source import read_text

_NAME_LABEL = "kubernetes.io/metadata.name"
_SYSTEM_NAMESPACES = ("kube-system", "kube-public")


def for_injected_pods(function: Callable[[Pod], Iterator[Problem]]) -> CheckFunction:
    """Turn a function of a pod into a check of the workloads whose pods get a sidecar."""

    @wraps(function)
    def check_workload(workload: MeshObject, context: MeshContext) -> Iterator[Problem]:
        pod = get_pod(workload, context)
        return function(pod) if is_injected(pod) else iter(())

    return check_workload


def is_injected(pod: Pod) -> bool:
    """Return whether a pod gets a sidecar. Unknown values are assumed not to exclude a pod that asks for one."""
    return pod.context.memoize(_decide_injection, pod)


def _decide_injection(pod: Pod, _: MeshContext) -> bool:
    return is_injection_requested(pod) and not is_excluded(pod)


def is_injection_requested(pod: Pod) -> bool:
    """Return whether the `connect-inject` annotation, or else `connectInject.default`, asks for a sidecar."""
    text = pod.get_annotation("connect-inject")
    return bool(pod.context.values["connectInject"]["default"] if text is None else strconv.parse_bool(text))


def is_excluded(pod: Pod) -> bool:
    """Return whether the injector is known to skip a pod, whatever its `connect-inject` annotation says."""
    exclusion = pod.context.read_if_known(lambda: find_exclusion(pod))
    # a label that is missing from a Namespace may be set elsewhere
    return exclusion is not None and not exclusion.is_uncertain


def find_exclusion(pod: Pod) -> Problem | None:
    """Return the first reason for which the injector skips a pod, or None."""
    context, namespace = pod.context, pod.workload.namespace
    if pod.get_annotation("connect-inject-status"):
        path = pod.get_annotation_path("connect-inject-status")
        hint = "remove the annotation, which the injector adds itself"
        return Problem("connect-inject-status marks it as already injected", path, hint, Fix("remove", path))
    if namespace in _SYSTEM_NAMESPACES:
        hint = "move the workload to another namespace"
        return Problem(f"the injector always skips the namespace {namespace}", ("metadata", "namespace"), hint)
    if not context.facts.connect_inject:
        hint = "set connectInject.enabled: true in the values"
        return Problem("the values disable the injector", pod.get_annotation_path("connect-inject"), hint)
    app = names.get_app_label(context.values) or names.CHART_NAME
    if pod.workload.get_pod_map("metadata", "labels").get("app") == app:
        message = f"the injector treats pods with the label app: {app} as part of Consul"
        return Problem(message, (*pod.path, "metadata", "labels", "app"), "give the label another value")
    return _find_namespace_exclusion(pod, namespace) if namespace and not has_placeholder(namespace) else None


def _find_namespace_exclusion(pod: Pod, namespace: str) -> Problem | None:
    path, move = ("metadata", "namespace"), "or move the workload to another namespace"
    if key := find_excluding_list(pod.context.values["connectInject"], namespace):
        return Problem(f"connectInject.{key} excludes the namespace {namespace}", path, f"change that value, {move}")
    labels = pod.namespace_object.get_map("metadata", "labels") if pod.namespace_object else {}
    keys = list_unmatched_keys({**labels, _NAME_LABEL: namespace}, pod.context.memoize(read_namespace_selector))
    # of a Namespace that was not read, only the name is known
    keys = [key for key in keys if key == _NAME_LABEL or pod.namespace_object]
    if not keys:
        return None
    return Problem(
        f"connectInject.namespaceSelector excludes the namespace {namespace} by its label {keys[0]}",
        path,
        f"change the selector or the namespace's labels, {move}",
        related=((pod.namespace_object, ("metadata", "labels")),) if pod.namespace_object else (),
        is_uncertain=not pod.context.objects.is_complete and not any(key in (*labels, _NAME_LABEL) for key in keys),
    )


def find_excluding_list(section: Mapping[str, Any], namespace: str) -> str:
    """Return the key of the allow or deny list in a section of the values that excludes a namespace, or ""."""
    if namespace in (section["k8sDenyNamespaces"] or ()):
        return "k8sDenyNamespaces"
    return "" if any(name in ("*", namespace) for name in section["k8sAllowNamespaces"] or ()) else "k8sAllowNamespaces"


def read_namespace_selector(context: MeshContext) -> Mapping[str, Any]:
    """Return `connectInject.namespaceSelector` as a map. A selector with a Helm template is unknown."""
    path, selector = ("connectInject", "namespaceSelector"), context.values["connectInject"]["namespaceSelector"]
    if "{{" in str(selector):
        raise InvalidValueError(path)
    try:
        return as_map(read_text(selector, "namespaceSelector").data if isinstance(selector, str) else selector)
    except Rejected:
        raise InvalidValueError(path) from None
