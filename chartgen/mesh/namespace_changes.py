"""Warn about workloads without a namespace when an upgrade excludes more namespaces from injection."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any

from chartgen.kubernetes.accessors import get_map
from chartgen.mesh.check import Problem, is_workload
from chartgen.mesh.context import Installation, MeshContext
from chartgen.mesh.objects import MeshObject, ObjectSet
from chartgen.mesh.pods.injection import find_excluding_list, is_injected
from chartgen.mesh.pods.pod import get_pod
from chartgen.mesh.runner import ObjectFinding, make_finding


def iter_namespace_warnings(
    groups: Sequence[Sequence[MeshObject]], old: Installation, new: Installation
) -> Iterator[ObjectFinding]:
    """Yield a warning for each injected workload that loses its sidecar if it is applied to an excluded namespace."""
    if old.effective is None or new.effective is None:
        return
    key = _find_narrowed_key(get_map(old.effective, "connectInject"), get_map(new.effective, "connectInject"))
    if not key:
        return
    problem = Problem(
        f"the pod will not get a sidecar if the new connectInject.{key} excludes its namespace",
        ("metadata", "namespace"),
        "check the namespace that it is applied to, or set metadata.namespace",
    )
    for group in groups:
        for workload in _list_injected_workloads(group, old):
            if workload.namespace is None:
                yield ObjectFinding(workload, make_finding("injection-skipped", "unwise", workload, problem))


def _list_injected_workloads(objects: Sequence[MeshObject], installation: Installation) -> list[MeshObject]:
    with installation.target.use_consul():
        context = MeshContext(ObjectSet(objects), installation)
        pods = (get_pod(workload, context) for workload in filter(is_workload, objects))
        return [pod.workload for pod in pods if context.read_if_known(partial(is_injected, pod))]


def _find_narrowed_key(old: Mapping[str, Any], new: Mapping[str, Any]) -> str:
    """Return the key of `connectInject` that may exclude a namespace that the old values include, or ""."""
    # "*" stands for the namespaces that no list names
    for namespace in (*(old["k8sAllowNamespaces"] or ()), *(new["k8sDenyNamespaces"] or ())):
        if not find_excluding_list(old, namespace) and (key := find_excluding_list(new, namespace)):
            return key
    return (
        "namespaceSelector" if new["namespaceSelector"] and new["namespaceSelector"] != old["namespaceSelector"] else ""
    )
