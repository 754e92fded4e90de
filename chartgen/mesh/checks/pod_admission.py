"""Checks for pods that the injector skips or rejects."""

import re
from collections.abc import Iterator

from chartgen.findings import KeyPath
from chartgen.kubernetes import formats
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.mesh.annotation_values import parse_json_items
from chartgen.mesh.check import Problem, check, is_workload
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.pods import strconv
from chartgen.mesh.pods.injection import find_exclusion, for_injected_pods, is_injection_requested
from chartgen.mesh.pods.pod import DATA_VOLUME, INIT_CONTAINER, SIDECAR, SIDECAR_USER, Pod, get_pod
from chartgen.schema.annotations import OUTCOMES, PREFIX

_REJECTED = OUTCOMES["rejected"]
_ENFORCE_LABEL = ("metadata", "labels", "pod-security.kubernetes.io/enforce")
# the volume that the injector adds if ProxyDefaults writes access logs to a file
_ACCESS_LOG_VOLUME = "envoy-access-logs"


@check("error", is_workload)
def injection_skipped(workload: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The pod asks for a sidecar, but its namespace, its `app` label, a leftover status annotation or the values
    exclude it. It starts outside the mesh, without any message.
    """
    pod = get_pod(workload, context)
    containers = (*pod.iter_containers(), *pod.iter_containers("initContainers"))
    has_sidecar = any(str(container.get("name")).startswith(SIDECAR) for _, container in containers)
    # a pod from a cluster has already been injected
    if has_sidecar and pod.get_annotation("connect-inject-status"):
        return
    text = pod.get_annotation("connect-inject")
    exclusion = find_exclusion(pod) if is_injection_requested(pod) else None
    # with injection by default, only the pod's own metadata can exclude it by accident
    if exclusion and (text or exclusion.path[-1] in ("app", f"{PREFIX}connect-inject-status")):
        message = f"the pod will not get a sidecar, because {exclusion.message}"
        yield exclusion._replace(message=message, is_uncertain=exclusion.is_uncertain or not text)


@check("error", is_workload)
@for_injected_pods
def pod_dns_config(pod: Pod) -> Iterator[Problem]:
    """The injector rejects a pod with its own `dnsConfig` if DNS redirection is enabled, which is the default."""
    if isinstance(pod.spec.get("dnsConfig"), dict) and pod.redirects_dns:
        problem = Problem(
            f"{_REJECTED}, because it has a dnsConfig and Consul redirects its DNS queries",
            (*pod.spec_path, "dnsConfig"),
            f'remove dnsConfig, or add the annotation {PREFIX}consul-dns: "false"',
        )
        yield pod.allow_for_namespace_labels(problem, "transparent-proxy", "consul-dns")


@check("error", is_workload)
@for_injected_pods
def pod_sidecar_user(pod: Pod) -> Iterator[Problem]:
    """The injector rejects a pod or container that runs as user 5995, which is reserved for the sidecar."""
    for path, owner in ((pod.spec_path, pod.spec), *pod.iter_containers()):
        if get_map(owner, "securityContext").get("runAsUser") != SIDECAR_USER or pod.context.facts.openshift:
            continue
        if owner.get("image") != pod.context.values["global"]["imageConsulDataplane"]:
            message = f"{_REJECTED}, because user {SIDECAR_USER} is reserved for the sidecar"
            yield Problem(message, (*path, "securityContext", "runAsUser"), "run as another user", at_value=True)


@check("error", is_workload)
@for_injected_pods
def pod_name_conflict(pod: Pod) -> Iterator[Problem]:
    """A container or volume that the injector adds has an invalid name, or a name that the pod already uses."""
    suffixes = [f"-{name}" if name else "" for name in pod.service_names] if pod.has_several_services else [""]
    added = {prefix + suffix for prefix in (SIDECAR, INIT_CONTAINER) for suffix in suffixes}
    for path, container in (*pod.iter_containers(), *pod.iter_containers("initContainers")):
        if (name := str(container.get("name"))) in added:
            message = f"{_REJECTED}, because the injector also adds a container named {name}"
            yield Problem(message, (*path, "name"), "rename the container", at_value=True)
    volumes = {DATA_VOLUME}
    for path, name in _iter_volume_names(pod):
        if name in volumes:
            message = f"{_REJECTED}, because it will have two volumes named {name} after injection"
            yield Problem(message, path, "rename the volume", at_value=True)
        volumes.add(name)
    path = pod.get_annotation_path("connect-service")
    for suffix in suffixes:
        if formats.dns_label(INIT_CONTAINER + suffix):
            limit = formats.MAX_LABEL_LENGTH - len(INIT_CONTAINER) - 1
            message = f'{_REJECTED}, because the service name "{suffix[1:]}" makes an invalid container name'
            hint = f"use at most {limit} lowercase letters, digits and hyphens for each name, and no spaces"
            yield Problem(message, path, hint, at_value=True)
    if len(set(suffixes)) < len(suffixes):
        yield Problem(f"{_REJECTED}, because it lists a service twice", path, "list each name once", at_value=True)


def _iter_volume_names(pod: Pod) -> Iterator[tuple[KeyPath, str]]:
    """Yield the path and name of each volume in the pod's spec and in its annotation."""
    for path, volume in pod.workload.iter_items(*pod.spec_path, "volumes"):
        yield (*path, "name"), str(as_map(volume).get("name"))
    for volume in parse_json_items(pod.get_annotation("consul-sidecar-user-volume") or "") or ():
        yield pod.get_annotation_path("consul-sidecar-user-volume"), str(volume.get("name"))


@check("error", is_workload)
@for_injected_pods
def sidecar_volume_missing(pod: Pod) -> Iterator[Problem]:
    """Kubernetes rejects a pod whose sidecar mounts a volume that the pod does not have."""
    if not (mounts := parse_json_items(pod.get_annotation("consul-sidecar-user-volume-mount") or "")):
        return
    claims = [as_map(claim) for _, claim in pod.workload.iter_items("spec", "volumeClaimTemplates")]
    volumes = {DATA_VOLUME, _ACCESS_LOG_VOLUME, *(name for _, name in _iter_volume_names(pod))}
    volumes.update(str(get_map(claim, "metadata").get("name")) for claim in claims)
    for mount in mounts:
        if isinstance(name := mount.get("name"), str) and name not in volumes:
            message = f"{_REJECTED}, because the sidecar mounts the unknown volume {name}"
            hint = f"add the volume to the pod, or to {PREFIX}consul-sidecar-user-volume"
            # Vault Agent's injector adds volumes of its own
            is_uncertain = name.startswith("vault-")
            path = pod.get_annotation_path("consul-sidecar-user-volume-mount")
            yield Problem(message, path, hint, at_value=True, is_uncertain=is_uncertain)


@check("error", is_workload)
@for_injected_pods
def sidecar_request_exceeds_limit(pod: Pod) -> Iterator[Problem]:
    """Kubernetes rejects a pod whose sidecar requests more than its limit, after annotations override the values."""
    for resource in ("cpu", "memory"):
        names = [f"sidecar-proxy-{resource}-{bound}" for bound in ("request", "limit")]
        if not (annotated := [name for name in names if pod.get_annotation(name) is not None]):
            continue
        (request, request_source), (limit, limit_source) = (
            _read_quantity(pod, resource, bound) for bound in ("request", "limit")
        )
        requested, allowed = strconv.parse_quantity(request), strconv.parse_quantity(limit)
        if requested is not None and allowed is not None and requested > allowed >= 0:
            message = f"{_REJECTED}, because the sidecar's {resource} request {request} exceeds its limit {limit}"
            hint = f"lower {request_source}, or raise {limit_source}"
            yield Problem(message, pod.get_annotation_path(annotated[0]), hint, at_value=True)


def _read_quantity(pod: Pod, resource: str, bound: str) -> tuple[str, str]:
    """Return the sidecar's request or limit ("" if it has none), and the annotation or value that sets it."""
    name = f"sidecar-proxy-{resource}-{bound}"
    if (text := pod.get_annotation(name)) is not None:
        return text, name
    resources = pod.context.values["connectInject"]["sidecarProxy"]["resources"] or {}
    quantity = (resources.get(f"{bound}s") or {}).get(resource)
    return str(quantity or ""), f"connectInject.sidecarProxy.resources.{bound}s.{resource}"


@check("error", is_workload)
@for_injected_pods
def sidecar_metrics_tls_incomplete(pod: Pod) -> Iterator[Problem]:
    """To serve merged metrics over TLS, the sidecar needs a CA, a certificate and a key. Otherwise the injector
    rejects the pod.
    """
    groups = (("prometheus-ca-file", "prometheus-ca-path"), ("prometheus-cert-file",), ("prometheus-key-file",))
    present = [name for group in groups for name in group if pod.get_annotation(name)]
    missing = [PREFIX + group[0] for group in groups if not set(group) & set(present)]
    if present and missing and pod.merges_metrics:
        message = f"{_REJECTED}, because its TLS annotations for metrics are incomplete"
        yield Problem(message, pod.get_annotation_path(present[0]), f"also set {' and '.join(missing)}")


@check("error", is_workload)
@for_injected_pods
def pod_security_level(pod: Pod) -> Iterator[Problem]:
    """Without the CNI plugin, transparent proxy needs an init container with NET_ADMIN, which the Pod Security levels
    `baseline` and `restricted` forbid.
    """
    namespace = pod.namespace_object
    level = namespace.get(*_ENFORCE_LABEL) if namespace else None
    if namespace and level in ("baseline", "restricted") and pod.uses_transparent_proxy and not pod.context.facts.cni:
        yield Problem(
            f"{_REJECTED}, because transparent proxy needs NET_ADMIN and {namespace} enforces the level {level}",
            pod.get_annotation_path("transparent-proxy"),
            f'set connectInject.cni.enabled: true in the values, or annotate the pod with {PREFIX}transparent-proxy: "false"',
            related=((namespace, _ENFORCE_LABEL),),
        )


@check("error", is_workload)
@for_injected_pods
def pod_openshift_id_range(pod: Pod) -> Iterator[Problem]:
    """On OpenShift, the injector takes two user and group IDs from the namespace's ranges, and rejects the pod if it
    cannot.
    """
    if (namespace := pod.namespace_object) is None:
        return
    owners = (pod.spec, *(container for _, container in pod.iter_containers()))
    users = (get_map(owner, "securityContext").get("runAsUser") for owner in owners)
    used = {user for user in users if isinstance(user, int)}
    for name in ("uid-range", "supplemental-groups"):
        path = ("metadata", "annotations", f"openshift.io/sa.scc.{name}")
        text = str(namespace.get(*path) or "")
        # OpenShift adds the annotations when it creates the namespace
        is_required = name == "uid-range" and pod.context.objects.is_complete
        if (text or is_required) and _count_free_ids(text, used) < 2 and pod.context.facts.openshift:
            message = f"{_REJECTED}, because {path[-1]} of {namespace} does not leave two IDs for Consul's containers"
            hint = "set the annotation to a range such as 1000700000/10000"
            yield Problem(message, ("metadata", "namespace"), hint, related=((namespace, path),))


def _count_free_ids(ranges: str, used: set[int]) -> int:
    """Return the number of unused IDs in ranges such as `1000/100`, or 0 if a range is malformed."""
    count = 0
    for text in ranges.split(","):
        if not (match := re.fullmatch("([0-9]{1,18})[/-]([0-9]{1,18})", text)):
            return 0
        start, length = int(match[1]), int(match[2])
        count += length - sum(start <= user < start + length for user in used)
    return count
