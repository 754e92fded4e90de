"""What a Kubernetes object refers to."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.kubernetes.pod_template import template_path
from chartgen.render.document import Document
from chartgen.values import tree
from chartgen.values.placeholders import PLACEHOLDER, placeholder

_POLICIES = {"podsecuritypolicies": "PodSecurityPolicy", "securitycontextconstraints": "SecurityContextConstraints"}
# references in `env` and `envFrom`
_REFERENCES = {
    "secretKeyRef": "Secret", "configMapKeyRef": "ConfigMap", "secretRef": "Secret", "configMapRef": "ConfigMap",
}  # fmt: skip
_OF_RELEASE = placeholder(".Release.Namespace")
# $(NAME), which Kubernetes replaces; scripts contain $(command) in lower case. $$ escapes a dollar sign
_VARIABLE = r"\$\$|\$\(([A-Z_][A-Z0-9_]*)\)"


class Need(NamedTuple):
    """Something that an object refers to: another object, or with `is_object` false something in its own pods."""

    kind: str
    name: Any
    is_object: bool = True


class Pod(NamedTuple):
    """The pods of an object: their labels, the names of their ports, what they refer to, and the variables that they use but do not
    define."""

    namespace: str
    labels: Mapping[str, Any]
    containers: Sequence[Mapping[str, Any]]
    ports: frozenset[str]
    needs: Sequence[Need]
    undefined: Sequence[Need]


def of_object(document: Document) -> Iterator[Need]:
    """What an object refers to, except for its pods."""
    match document.kind:
        case "RoleBinding" | "ClusterRoleBinding":
            yield from _binding(document)
        case "Role" | "ClusterRole":
            yield from _role(document)
        case "Secret":
            annotations = document.data["metadata"].get("annotations") or {}
            if account := annotations.get("kubernetes.io/service-account.name"):
                yield Need("ServiceAccount", account)
        case "HorizontalPodAutoscaler":
            target = document.data["spec"]["scaleTargetRef"]
            yield Need(target["kind"], target["name"])


def pod(document: Document) -> Pod | None:
    """The pods that an object creates; None for other objects."""
    # documents with a ready text are definitions of custom resources, which create none; it takes long to parse them
    place = None if document.text else template_path(document.data)
    if place is None:
        return None
    template = tree.at(document.data, place)
    spec = template["spec"]
    containers = [*(spec.get("initContainers") or ()), *(spec.get("containers") or ())]
    ports = [port.get("name") for container in containers for port in container.get("ports") or ()]
    return Pod(
        namespace=namespace(document),
        labels=template.get("metadata", {}).get("labels") or {},
        containers=containers,
        ports=frozenset(filter(None, ports)),
        needs=[*_of_pod(spec, containers)],
        undefined=[need for container in containers for need in _undefined_variables(container)],
    )


def namespace(document: Document) -> str:
    """The namespace of an object; "" if it is that of the release."""
    given = str(document.head["metadata"].get("namespace") or "")
    return "" if given == _OF_RELEASE else given


def readable(text: str) -> str:
    """The text for people, who call each placeholder the release."""
    return PLACEHOLDER.sub("RELEASE", text)


def readable_labels(selector: Mapping[str, Any]) -> str:
    """The labels of a selector for people, without those that all pods of the release have."""
    own = {key: value for key, value in selector.items() if not PLACEHOLDER.fullmatch(str(value))}
    return ", ".join(f"{key}={value}" for key, value in (own or selector).items())


def variables(text: Any) -> list[str]:
    """The variables that Kubernetes replaces in a text."""
    return [name for name in re.findall(_VARIABLE, text) if name] if isinstance(text, str) else []


def _undefined_variables(container: Mapping[str, Any]) -> Iterator[Need]:
    """Variables that the container uses, but does not define before."""
    if container.get("envFrom"):
        return
    names: set[Any] = set()
    for variable in container.get("env") or ():
        for name in variables(variable.get("value")):
            if name not in names:
                yield Need(f"variable for {variable['name']}", name, is_object=False)
        names.add(variable.get("name"))
    for text in (*(container.get("command") or ()), *(container.get("args") or ())):
        for name in variables(text):
            if name not in names:
                yield Need("variable", name, is_object=False)


def _binding(document: Document) -> Iterator[Need]:
    role = document.data["roleRef"]
    # roles of Kubernetes itself start with system:
    if not role["name"].startswith("system:"):
        yield Need(role["kind"], role["name"])
    for subject in document.data.get("subjects") or ():
        # accounts in other namespaces do not belong to the release
        here = not subject.get("namespace") or PLACEHOLDER.fullmatch(subject["namespace"])
        if subject["kind"] == "ServiceAccount" and here:
            yield Need("ServiceAccount", subject["name"])


def _role(document: Document) -> Iterator[Need]:
    for rule in document.data.get("rules") or ():
        for resource in rule.get("resources") or ():
            kind = _POLICIES.get(resource)
            for name in rule.get("resourceNames") or () if kind else ():
                yield Need(str(kind), name)


def _of_pod(spec: Mapping[str, Any], containers: Sequence[Mapping[str, Any]]) -> Iterator[Need]:
    if account := spec.get("serviceAccountName"):
        yield Need("ServiceAccount", account)
    yield from _objects_of(spec.get("volumes") or ())
    for container in containers:
        yield from _from_environment(container)
        own = {port.get("name") for port in container.get("ports") or ()}
        for port in _probe_ports(container):
            if port not in own:
                yield Need("port of its container", port, is_object=False)


def _objects_of(volumes: Iterable[Mapping[str, Any]]) -> Iterator[Need]:
    """The objects in volumes without which the pod cannot start."""
    for volume in volumes:
        projected = volume.get("projected") or {}
        for source in (volume, *(projected.get("sources") or ())):
            config, secret = source.get("configMap"), source.get("secret")
            claim = source.get("persistentVolumeClaim")
            if config and not config.get("optional"):
                yield Need("ConfigMap", config.get("name"))
            if secret and not secret.get("optional"):
                yield Need("Secret", secret.get("secretName") or secret.get("name"))
            if claim:
                yield Need("PersistentVolumeClaim", claim.get("claimName"))


def _from_environment(container: Mapping[str, Any]) -> Iterator[Need]:
    variables = [variable.get("valueFrom") or {} for variable in container.get("env") or ()]
    for source in (*variables, *(container.get("envFrom") or ())):
        for key, kind in _REFERENCES.items():
            if key in source and not source[key].get("optional"):
                yield Need(kind, source[key].get("name"))


def _probe_ports(container: Mapping[str, Any]) -> Iterator[str]:
    """The names of ports that a container's probes use."""
    for probe in ("startupProbe", "livenessProbe", "readinessProbe"):
        for way in ("httpGet", "tcpSocket", "grpc"):
            port = ((container.get(probe) or {}).get(way) or {}).get("port")
            if isinstance(port, str):
                yield port
