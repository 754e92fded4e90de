"""Check pods against the Pod Security level that their namespaces enforce."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.findings import Finding
from chartgen.findings.hints import Hint, set_to, suggest_command
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.kube_version import parse_kube_version
from chartgen.kubernetes.selectors import is_selected_by
from chartgen.manifests import pod_security
from chartgen.mesh.pods.injection import find_excluding_list
from chartgen.mesh.pods.strconv import parse_bool
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import KubernetesObject, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.preflight.pods import rollouts
from chartgen.preflight.pods.rollouts import Rollout

_ENFORCE = "pod-security.kubernetes.io/enforce"
_INJECT = "consul.hashicorp.com/connect-inject"
_TRANSPARENT_PROXY = "consul.hashicorp.com/transparent-proxy"
# older versions of the `restricted` standard have fewer rules
_COMPLETE_SINCE = (1, 23)
# the values that give a workload access to its node
_HOST_ACCESS_KEYS = {
    "client": ("client.enabled",),
    "cni": ("connectInject.cni.namespace", "connectInject.cni.enabled"),
    "server": ("server.exposeGossipAndRPCPorts", "global.metrics.datadog.enabled"),
    "meshGateway": ("meshGateway.hostNetwork", "meshGateway.hostPort"),
}


@check("Pod Security admits the pods")
def check_pod_security(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report the workloads whose pods violate the enforced level of their namespace."""
    by_namespace = defaultdict(list)
    for rollout in rollouts.plan_rollouts(installation, cluster):
        if rollout.workload.pods != 0:
            by_namespace[rollout.workload.namespace].append(rollout)
    for namespace, members in by_namespace.items():
        labels = _get_namespace_labels(cluster.get_object("Namespace", namespace))
        level = labels.get(_ENFORCE, "privileged")
        needed = max((rollout.workload.pod_security for rollout in members), key=pod_security.LEVELS.index)
        for rollout in members:
            if violations := _list_violations(rollout.spec, level):
                message = (
                    f"namespace {namespace} enforces the {level} Pod Security level and will reject the pods of "
                    f"{rollout}: {'; '.join(violations)}"
                )
                keys = _HOST_ACCESS_KEYS.get(rollout.key) if rollout.workload.pod_security == "privileged" else None
                contexts = (("containers", 0, "securityContext"), ("securityContext",))
                location = installation.locate_value(*keys) if keys else rollout.locate(installation, *contexts)
                hint = _suggest_level(cluster, namespace, needed, "install in another namespace, or allow the pods: ")
                is_certain = rollout.creates_pods and _is_violation_certain(rollout, labels, cluster)
                yield location.report("pod-security-rejects-pods", message, is_certain=is_certain, hint=hint)


@check("Pod Security admits the pod of `helm test`", applies=lambda installation: installation.test_pods)
def check_test_pods(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Warn about test pods that violate the enforced level. They do not affect the installation."""
    for pod in installation.test_pods:
        namespace = installation.get_namespace(pod)
        level = _get_namespace_labels(cluster.get_object("Namespace", namespace)).get(_ENFORCE, "privileged")
        if violations := _list_violations(pod["spec"], level):
            message = (
                f"`helm test` will fail, because namespace {namespace} enforces the {level} Pod Security level and "
                f"will reject Pod {pod['metadata']['name']}: {'; '.join(violations)}"
            )
            hint = set_to("tests.enabled", False).with_suffix(", or add a security context to the pod with --patches")
            yield installation.locate_value("tests.enabled").report("pod-security-rejects-test", message, hint=hint)


def _list_violations(spec: Mapping[str, Any], level: str) -> list[str]:
    baseline = [*pod_security.find_baseline_violations(spec)] if level != "privileged" else []
    return baseline or ([*pod_security.find_pod_security_violations(spec)] if level == "restricted" else [])


def _is_violation_certain(rollout: Rollout, labels: Mapping[str, str], cluster: Snapshot) -> bool:
    """Return whether no older standard, and no security context that OpenShift adds, can admit the pods."""
    pinned = labels.get(f"{_ENFORCE}-version")
    version = parse_kube_version(None if pinned == "latest" else pinned) or _COMPLETE_SINCE
    is_exact = version >= _COMPLETE_SINCE and not cluster.has_api_group("route.openshift.io")
    return is_exact or rollout.workload.pod_security == "privileged"


def _has_privileged_init_containers(installation: Installation) -> bool:
    """Return whether the injector can add an init container that redirects traffic as root."""
    return installation.has_injector and not installation.get_value("connectInject.cni.enabled")


@check("Pod Security admits injected pods", applies=_has_privileged_init_containers)
def check_mesh_namespaces(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report namespaces that will reject the init container of transparent proxy."""
    settings = installation.get_value("connectInject")
    restricted = {
        name: labels
        for name, labels in (
            (data["metadata"]["name"], _get_namespace_labels(data)) for data in cluster.list_objects("Namespace")
        )
        if labels.get(_ENFORCE, "privileged") != "privileged" and _is_in_mesh(installation, name, labels)
    }
    pods = defaultdict(list)
    for pod in filter(rollouts.is_active, cluster.list_objects("Pod") if restricted else ()):
        pods[pod["metadata"]["namespace"]].append(pod)
    for name, labels in restricted.items():
        is_redirected = _parse_flag(labels.get(_TRANSPARENT_PROXY), settings["transparentProxy"]["defaultEnabled"])
        affected = [
            pod["metadata"]["name"]
            for pod in pods[name]
            if _parse_flag(get_map(pod["metadata"], "annotations").get(_INJECT), settings["default"])
            and _parse_flag(get_map(pod["metadata"], "annotations").get(_TRANSPARENT_PROXY), is_redirected)
        ]
        if affected or (settings["default"] and is_redirected and name != installation.namespace):
            example = f", such as the replacement of {affected[0]}" if affected else ""
            message = (
                f"namespace {name} enforces the {labels[_ENFORCE]} Pod Security level and will reject injected pods"
                f"{example}: without the CNI plugin, their init container needs NET_ADMIN"
            )
            location = installation.locate_value("connectInject.default", "connectInject.transparentProxy")
            hint = _suggest_level(
                cluster, name, "privileged", "set connectInject.cni.enabled: true, or allow the pods: "
            )
            yield location.report("pod-security-rejects-mesh", message, is_certain=bool(affected), hint=hint)


def _is_in_mesh(installation: Installation, name: str, labels: Mapping[str, str]) -> bool:
    """Return whether the injector handles the pods of a namespace."""
    if name in ("kube-system", "kube-public") or find_excluding_list(installation.get_value("connectInject"), name):
        return False
    return any(
        is_selected_by({"kubernetes.io/metadata.name": name, **labels}, webhook.get("namespaceSelector") or {})
        for configuration in installation.list_objects("MutatingWebhookConfiguration")
        for webhook in configuration.get("webhooks") or ()
        if any("pods" in rule.get("resources", ()) for rule in webhook.get("rules") or ())
    )


def _parse_flag(text: str | None, default: Any) -> bool:
    """Parse the value of a boolean annotation or label as Go does."""
    return bool(default) if text is None else bool(parse_bool(text))


def _get_namespace_labels(namespace: KubernetesObject | None) -> Mapping[str, str]:
    return get_map(get_map(namespace, "metadata"), "labels")


def _suggest_level(cluster: Snapshot, namespace: str, level: str, prefix: str) -> Hint:
    return suggest_command(f"{cluster.kubectl} label namespace {namespace} {_ENFORCE}={level} --overwrite", prefix)
