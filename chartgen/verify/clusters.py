"""Reports what only some clusters refuse: pods in a namespace with the Pod Security Standard `restricted`, and definitions of
the Gateway API on OpenShift."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from chartgen import values
from chartgen.findings import Finding
from chartgen.findings.hints import set_to
from chartgen.kubernetes.parts import items, part
from chartgen.kubernetes.pod_template import pod_spec
from chartgen.render import pods
from chartgen.render.document import Document
from chartgen.schema.kube_version import MAINTAINED
from chartgen.values import Merged, tree
from chartgen.verify import origin
from chartgen.verify.needs import readable

_RESTRICTED = (pods.KEY, pods.RESTRICTED)
_OPENSHIFT = ("global", "openshift", "enabled")
# OpenShift 4.19 is Kubernetes 1.32. Since then, it has its own definitions of the Gateway API
_OWN_GATEWAY_API = (1, 32)
# what to do about the pods of a workload
_HINTS = {
    "cni": "install the CNI plugin into a different namespace with connectInject.cni.namespace",
    "client": "turn client agents off; the mesh works without them",
}


def in_restricted_namespace(documents: Iterable[Document], merged: Merged) -> Iterator[Finding]:
    """A warning for each object whose pods break the standard, if `pods.restricted` is on."""
    if not tree.at(merged.user, _RESTRICTED):
        return
    for document in documents:
        if broken := [*violations(pod_spec(document.head))]:
            spans = values.value_spans_of(_RESTRICTED, merged.sources)
            if document.written:
                name, spans = readable(document.name), origin.spans_of_text(document, document.kind)
                hint = "set securityContext in this manifest; pods.restricted does not change extra manifests"
            else:
                name, workload = document.template.removesuffix(".yaml"), pods.workload(document)
                usual = f"set pods.{workload}.containerSecurityContext, or use a namespace without the standard"
                hint = _HINTS.get(workload, usual)
            message = f"the pods of the {document.kind} {name} break the standard: {'; '.join(broken)}"
            yield Finding("pod-not-restricted", message, path=_RESTRICTED, spans=spans, hint=hint)


def on_openshift(documents: Iterable[Document], merged: Merged, version: tuple[int, int] | None) -> Iterator[Finding]:
    """A warning if a chart for OpenShift contains definitions that OpenShift has itself."""
    if not tree.at(merged.effective, _OPENSHIFT) or (version or MAINTAINED) < _OWN_GATEWAY_API:
        return
    refused = [
        document
        for document in documents
        if document.kind == "CustomResourceDefinition" and document.name.endswith(".gateway.networking.k8s.io")
    ]
    if refused:
        definitions = f"the chart's {len(refused)} definitions of the Gateway API"
        message = f"OpenShift 4.19 and later refuse {definitions}, as they have their own"
        hint = set_to("global.openshift.isOcpGreaterthan4_18", True).but(", unless the cluster is older")
        spans = values.value_spans_of(_OPENSHIFT, merged.sources)
        yield Finding("definitions-of-openshift", message, path=_OPENSHIFT, spans=spans, hint=hint)


_VOLUMES = frozenset(
    ("configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "persistentVolumeClaim", "projected", "secret")
)
_CONTAINERS = ("initContainers", "containers", "ephemeralContainers")


def violations(spec: Mapping[str, Any]) -> Iterator[str]:
    """What the specification of a pod breaks of the standard, each in a few words."""
    if any(spec.get(name) for name in ("hostNetwork", "hostPID", "hostIPC")):
        yield "it uses the network or the processes of the node"
    if any(set(volume) - {"name"} - _VOLUMES for _, volume in items(spec, "volumes")):
        yield "it mounts folders of the node"
    pod = part(spec, "securityContext")
    for key in _CONTAINERS:
        for _, container in items(spec, key):
            for broken in _of_container(container, pod):
                yield f"the container {container.get('name')} {broken}"


def _of_container(container: Mapping[str, Any], pod: Mapping[str, Any]) -> Iterator[str]:
    own = part(container, "securityContext")
    both = {**pod, **own}
    capabilities = part(own, "capabilities")
    if any(port.get("hostPort") for _, port in items(container, "ports")):
        yield "has a port of the node"
    if own.get("privileged"):
        yield "is privileged"
    elif own.get("allowPrivilegeEscalation") is not False:
        yield "can get more privileges (allowPrivilegeEscalation)"
    if "ALL" not in (capabilities.get("drop") or ()) or set(capabilities.get("add") or ()) - {"NET_BIND_SERVICE"}:
        yield "keeps capabilities"
    if not both.get("runAsNonRoot") or both.get("runAsUser") == 0:
        yield "may run as root"
    if part(both, "seccompProfile").get("type") not in ("RuntimeDefault", "Localhost"):
        yield "has no seccomp profile"
