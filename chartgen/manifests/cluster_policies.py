"""Report what only some clusters reject: `restricted` Pod Security violations, and Gateway API CRDs on OpenShift."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from chartgen import values
from chartgen.findings import Finding
from chartgen.findings.hints import set_to
from chartgen.kubernetes.accessors import items, part
from chartgen.kubernetes.kube_version import MAINTAINED
from chartgen.kubernetes.pod_template import pod_spec
from chartgen.manifests import origin
from chartgen.manifests.reference_extraction import readable
from chartgen.render import pods
from chartgen.render.document import Document
from chartgen.values import Merged, tree

_RESTRICTED = (pods.KEY, pods.RESTRICTED)
_OPENSHIFT = ("global", "openshift", "enabled")
# OpenShift 4.19 (Kubernetes 1.32) and later manage their own Gateway API CRDs
_OWN_GATEWAY_API = (1, 32)
# hints for workloads that a security context cannot make compliant
_HINTS = {
    "cni": "install the CNI plugin into a different namespace with connectInject.cni.namespace",
    "client": "turn client agents off; the mesh works without them",
}


def in_restricted_namespace(documents: Iterable[Document], merged: Merged) -> Iterator[Finding]:
    """Warn about each object whose pods violate the `restricted` standard, if `pods.restricted` is enabled."""
    if not tree.at(merged.user, _RESTRICTED):
        return
    for document in documents:
        if problems := [*violations(pod_spec(document.head))]:
            spans = values.value_spans_of(_RESTRICTED, merged.sources)
            if document.written:
                name, spans = readable(document.name), origin.spans_of_text(document, document.kind)
                hint = "set securityContext in this manifest; pods.restricted does not change extra manifests"
            else:
                name, workload = document.template.removesuffix(".yaml"), pods.workload(document)
                default_hint = f"set pods.{workload}.containerSecurityContext, or use a namespace without the standard"
                hint = _HINTS.get(workload, default_hint)
            message = f"the pods of the {document.kind} {name} break the standard: {'; '.join(problems)}"
            yield Finding("pod-not-restricted", message, path=_RESTRICTED, spans=spans, hint=hint)


def on_openshift(documents: Iterable[Document], merged: Merged, version: tuple[int, int] | None) -> Iterator[Finding]:
    """Warn if a chart for OpenShift contains the Gateway API CRDs, which OpenShift manages itself."""
    if not tree.at(merged.effective, _OPENSHIFT) or (version or MAINTAINED) < _OWN_GATEWAY_API:
        return
    crds = [
        document
        for document in documents
        if document.kind == "CustomResourceDefinition" and document.name.endswith(".gateway.networking.k8s.io")
    ]
    if crds:
        description = f"the chart's {len(crds)} definitions of the Gateway API"
        message = f"OpenShift 4.19 and later refuse {description}, as they have their own"
        hint = set_to("global.openshift.isOcpGreaterthan4_18", True).but(", unless the cluster is older")
        spans = values.value_spans_of(_OPENSHIFT, merged.sources)
        yield Finding("definitions-of-openshift", message, path=_OPENSHIFT, spans=spans, hint=hint)


_VOLUMES = frozenset(
    ("configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret")
)
_CONTAINERS = ("initContainers", "containers", "ephemeralContainers")


def violations(spec: Mapping[str, Any]) -> Iterator[str]:
    """Describe each way in which a PodSpec violates the `restricted` Pod Security Standard."""
    if any(spec.get(name) for name in ("hostNetwork", "hostPID", "hostIPC")):
        yield "it uses the network or the processes of the node"
    if any(set(volume) - {"name"} - _VOLUMES for _, volume in items(spec, "volumes")):
        yield "it mounts folders of the node"
    pod_context = part(spec, "securityContext")
    for key in _CONTAINERS:
        for _, container in items(spec, key):
            for problem in _find_container_violations(container, pod_context):
                yield f"the container {container.get('name')} {problem}"


def _find_container_violations(container: Mapping[str, Any], pod_context: Mapping[str, Any]) -> Iterator[str]:
    context = part(container, "securityContext")
    effective_context = {**pod_context, **context}
    capabilities = part(context, "capabilities")
    if any(port.get("hostPort") for _, port in items(container, "ports")):
        yield "has a port of the node"
    if context.get("privileged"):
        yield "is privileged"
    elif context.get("allowPrivilegeEscalation") is not False:
        yield "can get more privileges (allowPrivilegeEscalation)"
    if "ALL" not in (capabilities.get("drop") or ()) or set(capabilities.get("add") or ()) - {"NET_BIND_SERVICE"}:
        yield "keeps capabilities"
    if not effective_context.get("runAsNonRoot") or effective_context.get("runAsUser") == 0:
        yield "may run as root"
    if part(effective_context, "seccompProfile").get("type") not in ("RuntimeDefault", "Localhost"):
        yield "has no seccomp profile"
