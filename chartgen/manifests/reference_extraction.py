"""Extract the references that a Kubernetes object makes."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple, TypeAlias

from chartgen.kubernetes.pod_template import find_pod_template_path
from chartgen.render.document import Document
from chartgen.values import tree
from chartgen.values.placeholders import PLACEHOLDER, make_placeholder

# a ConfigMap with the cluster's CA, which Kubernetes creates in every namespace
CLUSTER_CA = "kube-root-ca.crt"
_POLICIES = {"podsecuritypolicies": "PodSecurityPolicy", "securitycontextconstraints": "SecurityContextConstraints"}
# references in `env` and `envFrom`
_REFERENCES = {
    "secretKeyRef": "Secret", "configMapKeyRef": "ConfigMap", "secretRef": "Secret", "configMapRef": "ConfigMap",
}  # fmt: skip
_RELEASE_NAMESPACE = make_placeholder(".Release.Namespace")
# $(NAME), which Kubernetes replaces; scripts contain $(command) in lower case. $$ escapes a dollar sign
_VARIABLE = r"\$\$|\$\(([A-Z_][A-Z0-9_]*)\)"


class ObjectReference(NamedTuple):
    """A reference by name to an object, a container port or an environment variable."""

    kind: str
    name: Any
    # false for a port or variable in the same pod
    is_object: bool = True


# an object, and the keys of its data that a pod selects
KeyReference: TypeAlias = tuple[ObjectReference, list[str]]


class PodSummary(NamedTuple):
    """The parts of a pod template that reference checks need."""

    # "" for the release namespace
    namespace: str
    labels: Mapping[str, Any]
    containers: Sequence[Mapping[str, Any]]
    # the names of the container ports
    ports: frozenset[str]
    references: Sequence[ObjectReference]
    # the environment variables that are used but not defined
    undefined_variables: Sequence[ObjectReference]


def find_object_references(document: Document) -> Iterator[ObjectReference]:
    """Yield an object's references to other objects, excluding the references in its pod template."""
    match document.kind:
        case "RoleBinding" | "ClusterRoleBinding":
            yield from _find_binding_references(document)
        case "Role" | "ClusterRole":
            yield from _find_role_references(document)
        case "Secret":
            annotations = document.data["metadata"].get("annotations") or {}
            if account := annotations.get("kubernetes.io/service-account.name"):
                yield ObjectReference("ServiceAccount", account)
        case "HorizontalPodAutoscaler":
            target = document.data["spec"]["scaleTargetRef"]
            yield ObjectReference(target["kind"], target["name"])


# cached, because the charts of a fleet share most objects
@lru_cache(2000)
def summarize_pod(document: Document) -> PodSummary | None:
    """Summarize the pod template of an object; return None if the object creates no pods."""
    # pre-rendered documents are CRDs, which create no pods and are slow to parse
    path = None if document.text else find_pod_template_path(document.data)
    if path is None:
        return None
    template = tree.get_value(document.data, path)
    spec = template["spec"]
    containers = [*(spec.get("initContainers") or ()), *(spec.get("containers") or ())]
    ports = [port.get("name") for container in containers for port in container.get("ports") or ()]
    return PodSummary(
        namespace=get_namespace(document),
        labels=template.get("metadata", {}).get("labels") or {},
        containers=containers,
        ports=frozenset(filter(None, ports)),
        references=[*_find_pod_references(spec, containers)],
        undefined_variables=[
            reference for container in containers for reference in _find_undefined_variables(container)
        ],
    )


def get_namespace(document: Document) -> str:
    """Return the namespace of an object, or "" for the release namespace."""
    name = str(document.head["metadata"].get("namespace") or "")
    return "" if name == _RELEASE_NAMESPACE else name


def mask_placeholders(text: str) -> str:
    """Format a string for messages by replacing each placeholder with `RELEASE`."""
    return PLACEHOLDER.sub("RELEASE", text)


def format_selector(selector: Mapping[str, Any]) -> str:
    """Format a selector for messages. Labels set at install time are omitted, unless no other label remains."""
    distinctive = {key: value for key, value in selector.items() if not PLACEHOLDER.fullmatch(str(value))}
    return ", ".join(f"{key}={value}" for key, value in (distinctive or selector).items())


def list_variable_references(text: Any) -> list[str]:
    """Return the names of the `$(NAME)` variables that Kubernetes expands in a string."""
    return [name for name in re.findall(_VARIABLE, text) if name] if isinstance(text, str) else []


def _find_undefined_variables(container: Mapping[str, Any]) -> Iterator[ObjectReference]:
    """Yield the variables that a container uses without defining them first."""
    if container.get("envFrom"):
        return
    defined: set[Any] = set()
    for variable in container.get("env") or ():
        for name in list_variable_references(variable.get("value")):
            if name not in defined:
                yield ObjectReference(f"variable for {variable['name']}", name, is_object=False)
        defined.add(variable.get("name"))
    for text in (*(container.get("command") or ()), *(container.get("args") or ())):
        for name in list_variable_references(text):
            if name not in defined:
                yield ObjectReference("variable", name, is_object=False)


def _find_binding_references(document: Document) -> Iterator[ObjectReference]:
    """Yield the role and ServiceAccounts that a binding requires from the release."""
    role = document.data["roleRef"]
    # the names of built-in roles start with `system:`
    if not role["name"].startswith("system:"):
        yield ObjectReference(role["kind"], role["name"])
    for subject in document.data.get("subjects") or ():
        # service accounts in other namespaces do not belong to the release
        is_in_release_namespace = not subject.get("namespace") or PLACEHOLDER.fullmatch(subject["namespace"])
        if subject["kind"] == "ServiceAccount" and is_in_release_namespace:
            yield ObjectReference("ServiceAccount", subject["name"])


def _find_role_references(document: Document) -> Iterator[ObjectReference]:
    """Yield the PodSecurityPolicies and SecurityContextConstraints that a role names."""
    for rule in document.data.get("rules") or ():
        for resource in rule.get("resources") or ():
            kind = _POLICIES.get(resource)
            for name in rule.get("resourceNames") or () if kind else ():
                yield ObjectReference(str(kind), name)


def _find_pod_references(spec: Mapping[str, Any], containers: Sequence[Mapping[str, Any]]) -> Iterator[ObjectReference]:
    """Yield the ServiceAccount, Secrets, ConfigMaps and PVCs that a PodSpec requires, and its undefined probe ports."""
    if account := spec.get("serviceAccountName"):
        yield ObjectReference("ServiceAccount", account)
    yield from (reference for reference, _ in find_key_references(spec))
    for container in containers:
        port_names = {port.get("name") for port in container.get("ports") or ()}
        for port in _iter_probe_ports(container):
            if port not in port_names:
                yield ObjectReference("container port", port, is_object=False)


def find_key_references(spec: Mapping[str, Any]) -> Iterator[KeyReference]:
    """Yield each Secret, ConfigMap and PVC that a pod requires to start, with the keys that it selects."""
    yield from _find_volume_references(spec.get("volumes") or ())
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        yield from _find_environment_references(container)


def _find_volume_references(volumes: Iterable[Mapping[str, Any]]) -> Iterator[KeyReference]:
    """Yield the objects that volumes require for the pod to start."""
    for volume in volumes:
        projected = volume.get("projected") or {}
        for source in (volume, *(projected.get("sources") or ())):
            config, secret = source.get("configMap"), source.get("secret")
            claim = source.get("persistentVolumeClaim")
            if config and not config.get("optional"):
                yield ObjectReference("ConfigMap", config.get("name")), _list_item_keys(config)
            if secret and not secret.get("optional"):
                yield ObjectReference("Secret", secret.get("secretName") or secret.get("name")), _list_item_keys(secret)
            if claim:
                yield ObjectReference("PersistentVolumeClaim", claim.get("claimName")), []


def _list_item_keys(source: Mapping[str, Any]) -> list[str]:
    return [str(item.get("key")) for item in source.get("items") or ()]


def _find_environment_references(container: Mapping[str, Any]) -> Iterator[KeyReference]:
    """Yield the Secrets and ConfigMaps that a container's `env` and `envFrom` require."""
    variables = [variable.get("valueFrom") or {} for variable in container.get("env") or ()]
    for source in (*variables, *(container.get("envFrom") or ())):
        for field, kind in _REFERENCES.items():
            if field in source and not source[field].get("optional"):
                key = source[field].get("key")
                yield ObjectReference(kind, source[field].get("name")), [str(key)] if key else []


def _iter_probe_ports(container: Mapping[str, Any]) -> Iterator[str]:
    """Yield the named ports that a container's probes use."""
    for probe in ("startupProbe", "livenessProbe", "readinessProbe"):
        for handler in ("httpGet", "tcpSocket", "grpc"):
            port = ((container.get(probe) or {}).get(handler) or {}).get("port")
            if isinstance(port, str):
                yield port
