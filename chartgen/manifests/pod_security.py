"""Evaluate the Pod Security Standards, and report pods that violate `restricted`."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Literal, TypeAlias

from chartgen import values
from chartgen.findings import Finding
from chartgen.kubernetes.accessors import get_map, iter_list_items
from chartgen.kubernetes.pod_template import get_pod_spec
from chartgen.manifests import origin
from chartgen.manifests.reference_extraction import mask_placeholders
from chartgen.render import pods
from chartgen.render.document import Document
from chartgen.values import MergedValues, tree

PodSecurityLevel: TypeAlias = Literal["restricted", "baseline", "privileged"]
# from the strictest to the most permissive
LEVELS: tuple[PodSecurityLevel, ...] = ("restricted", "baseline", "privileged")

_BASELINE_CAPABILITIES = frozenset((
    "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP",
    "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
))  # fmt: skip
_BASELINE_SYSCTLS = frozenset((
    "kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range", "net.ipv4.ip_local_reserved_ports",
    "net.ipv4.ip_unprivileged_port_start", "net.ipv4.ping_group_range", "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_keepalive_intvl", "net.ipv4.tcp_keepalive_probes", "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_rmem", "net.ipv4.tcp_syncookies", "net.ipv4.tcp_wmem",
))  # fmt: skip
_BASELINE_SELINUX_TYPES = ("", "container_t", "container_init_t", "container_kvm_t", "container_engine_t")
_RESTRICTED = (pods.KEY, pods.RESTRICTED)
_ALLOWED_VOLUME_TYPES = frozenset((
    "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image", "persistentVolumeClaim", "projected", "secret",
))  # fmt: skip
_CONTAINERS = ("initContainers", "containers", "ephemeralContainers")
# hints for workloads that a security context cannot make compliant
_HINTS = {
    "cni": "install the CNI plugin in a different namespace with connectInject.cni.namespace",
    "client": "disable client agents; the mesh works without them",
}


def check_pod_security(documents: Iterable[Document], merged: MergedValues) -> Iterator[Finding]:
    """Warn about each object whose pods violate the `restricted` standard, if `pods.restricted` is enabled."""
    if not tree.get_value(merged.user, _RESTRICTED):
        return
    for document in documents:
        spec = get_pod_spec(document.head)
        violations = [*find_pod_security_violations(spec)]
        # `restricted` includes `baseline`
        if problems := violations or [*find_baseline_violations(spec)]:
            spans = values.find_value_spans(_RESTRICTED, merged.sources)
            if document.field_spans:
                name, spans = mask_placeholders(document.name), origin.locate_string(document, document.kind)
                hint = "set securityContext in this manifest; pods.restricted does not change extra manifests"
            else:
                name, workload = document.template.removesuffix(".yaml"), pods.get_workload_name(document)
                action = f"set pods.{workload}.containerSecurityContext" if violations else "remove the option"
                hint = _HINTS.get(workload, f"{action}, or use a less restricted namespace")
            message = f"{document.kind} {name} violates the restricted Pod Security Standard: {'; '.join(problems)}"
            yield Finding("pod-not-restricted", message, path=_RESTRICTED, spans=spans, hint=hint)


def find_pod_security_level(spec: Mapping[str, Any]) -> PodSecurityLevel:
    """Return the strictest Pod Security level that admits a PodSpec."""
    if any(find_baseline_violations(spec)):
        return "privileged"
    return "baseline" if any(find_pod_security_violations(spec)) else "restricted"


def find_baseline_violations(spec: Mapping[str, Any]) -> Iterator[str]:
    """Describe each way in which a PodSpec violates the `baseline` Pod Security Standard."""
    if any(spec.get(name) for name in ("hostNetwork", "hostPID", "hostIPC")):
        yield "the pod uses hostNetwork, hostPID or hostIPC"
    if any("hostPath" in volume for _, volume in iter_list_items(spec, "volumes")):
        yield "the pod uses a hostPath volume"
    yield from (f"the pod {problem}" for problem in _find_unsafe_options(get_map(spec, "securityContext")))
    for key in _CONTAINERS:
        for _, container in iter_list_items(spec, key):
            if any(port.get("hostPort") for _, port in iter_list_items(container, "ports")):
                yield f"container {container.get('name')} uses a host port"
            for problem in _find_unsafe_options(get_map(container, "securityContext")):
                yield f"container {container.get('name')} {problem}"


def _find_unsafe_options(context: Mapping[str, Any]) -> Iterator[str]:
    """Yield a phrase for each option in a pod's or container's security context that `baseline` forbids."""
    if context.get("privileged") or get_map(context, "windowsOptions").get("hostProcess"):
        yield "is privileged"
    if added := set(get_map(context, "capabilities").get("add") or ()) - _BASELINE_CAPABILITIES:
        yield f"adds the capabilities {', '.join(sorted(added))}"
    for profile in ("seccompProfile", "appArmorProfile"):
        if get_map(context, profile).get("type") == "Unconfined":
            yield f"has an unconfined {profile}"
    selinux = get_map(context, "seLinuxOptions")
    if selinux.get("user") or selinux.get("role") or selinux.get("type", "") not in _BASELINE_SELINUX_TYPES:
        yield "sets forbidden SELinux options"
    if context.get("procMount") == "Unmasked":
        yield "unmasks /proc"
    if any(sysctl.get("name") not in _BASELINE_SYSCTLS for _, sysctl in iter_list_items(context, "sysctls")):
        yield "sets an unsafe sysctl"


def find_pod_security_violations(spec: Mapping[str, Any]) -> Iterator[str]:
    """Describe each way in which a PodSpec violates `restricted`, except for some rules that `baseline` has too."""
    if any(spec.get(name) for name in ("hostNetwork", "hostPID", "hostIPC")):
        yield "the pod uses hostNetwork, hostPID or hostIPC"
    if any(set(volume) - {"name"} - _ALLOWED_VOLUME_TYPES for _, volume in iter_list_items(spec, "volumes")):
        yield "the pod uses a forbidden volume type, such as hostPath"
    pod_context = get_map(spec, "securityContext")
    for key in _CONTAINERS:
        for _, container in iter_list_items(spec, key):
            for problem in _find_container_violations(container, pod_context):
                yield f"container {container.get('name')} {problem}"


def _find_container_violations(container: Mapping[str, Any], pod_context: Mapping[str, Any]) -> Iterator[str]:
    """Yield a phrase, such as "uses a host port", for each violation of the `restricted` standard."""
    context = get_map(container, "securityContext")
    effective_context = {**pod_context, **context}
    capabilities = get_map(context, "capabilities")
    if any(port.get("hostPort") for _, port in iter_list_items(container, "ports")):
        yield "uses a host port"
    if context.get("privileged"):
        yield "is privileged"
    elif context.get("allowPrivilegeEscalation") is not False:
        yield "allows privilege escalation"
    if "ALL" not in (capabilities.get("drop") or ()) or set(capabilities.get("add") or ()) - {"NET_BIND_SERVICE"}:
        yield "does not drop all capabilities"
    if not effective_context.get("runAsNonRoot") or effective_context.get("runAsUser") == 0:
        yield "may run as root"
    if get_map(effective_context, "seccompProfile").get("type") not in ("RuntimeDefault", "Localhost"):
        yield "has no seccomp profile"
