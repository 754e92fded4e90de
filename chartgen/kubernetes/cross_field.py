"""The API server's cross-field validation. Each function validates one Kubernetes type."""

import base64
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Literal, NamedTuple

from chartgen.findings import Path
from chartgen.kubernetes.accessors import items, mapped, part
from chartgen.kubernetes.formats import amount, unknown

Node = Mapping[str, Any]
# the size limit of ConfigMaps and Secrets, in bytes
MAX_DATA = 1024 * 1024
_RESOURCES = ("cpu", "memory", "ephemeral-storage")
_EXTERNAL_TYPES = ("NodePort", "LoadBalancer")
_CONTAINERS = ("containers", "initContainers")


class ObjectFinding(NamedTuple):
    """A validation error in an object: its path, the problem, and what is expected there.

    With a code other than `refused-by-kubernetes`, the API server silently drops the field. `compares` is true if the
    error involves several fields, so another value may be the wrong one. `is_malformed` is true if a field has the
    wrong type or a required field is missing, so other checks cannot read the object.
    """

    path: Path
    message: str
    expected: str = ""
    code: Literal["refused-by-kubernetes", "dropped-by-kubernetes", "no-such-field"] = "refused-by-kubernetes"
    compares: bool = False
    is_malformed: bool = False


def _list_set_fields(node: Node, names: Collection[str]) -> list[str]:
    """Return the fields among `names` that are set."""
    return [name for name in names if node.get(name) is not None]


# ---------------------------------------------------------------- workloads


def _check_workload(spec: Node, *policies: str) -> Iterator[ObjectFinding]:
    """Validate a workload's volume mounts, selector and restart policy, which must be one of `policies`."""
    template = part(spec, "template")
    claims = {part(claim, "metadata").get("name") for _, claim in items(spec, "volumeClaimTemplates")}
    volumes = claims | {mapped(volume).get("name") for _, volume in items(template, "spec", "volumes")}
    for group in _CONTAINERS:
        for path, container in items(template, "spec", group):
            for mount_path, mount in items(container, "volumeMounts"):
                name = mapped(mount).get("name")
                if name not in volumes and not unknown(name):
                    name_path = ("template", *path, *mount_path, "name")
                    yield ObjectFinding(name_path, f"the pod has no volume {name}", "the name of a volume")
    labels = part(part(template, "metadata"), "labels")
    for key, value in part(part(spec, "selector"), "matchLabels").items():
        if labels.get(key) != value:
            message = f"the selector has the label {key}, and the pods have a different value"
            yield ObjectFinding(("template", "metadata", "labels", key), message, "the same value as in the selector")
    policy = part(template, "spec").get("restartPolicy") or "Always"
    if policy not in policies:
        path = ("template", "spec", "restartPolicy")
        yield ObjectFinding(path, f"restartPolicy is {policy}", " or ".join(policies))


def long_running(spec: Node) -> Iterator[ObjectFinding]:
    """Validate the spec of a workload whose pods always restart."""
    return _check_workload(spec, "Always")


def job(spec: Node) -> Iterator[ObjectFinding]:
    """Validate a JobSpec."""
    return _check_workload(spec, "Never", "OnFailure")


def update(strategy: Node) -> Iterator[ObjectFinding]:
    """Validate the update strategy of a Deployment or DaemonSet."""
    rolling, kind = part(strategy, "rollingUpdate"), strategy.get("type")
    if kind == "Recreate" and rolling:
        expected = "type: RollingUpdate, or rollingUpdate: null"
        yield ObjectFinding(("rollingUpdate",), "the strategy Recreate has no rollingUpdate", expected)
    if rolling.get("maxUnavailable") in (0, "0%") and rolling.get("maxSurge") in (0, "0%", None):
        message = "an update can neither stop a pod nor start an additional one"
        expected = "1 or more for maxSurge or maxUnavailable"
        yield ObjectFinding(("rollingUpdate", "maxUnavailable"), message, expected)


def update_of_daemons(strategy: Node) -> Iterator[ObjectFinding]:
    """Validate a DaemonSetUpdateStrategy."""
    yield from update(strategy)
    rolling = part(strategy, "rollingUpdate")
    if rolling.get("maxSurge") not in (0, "0%", None) and rolling.get("maxUnavailable", 1) not in (0, "0%"):
        message = "a DaemonSet can have either additional or stopped pods during an update"
        expected = "maxUnavailable: 0 as well, or no maxSurge"
        yield ObjectFinding(("rollingUpdate", "maxSurge"), message, expected)


def budget(spec: Node) -> Iterator[ObjectFinding]:
    """Validate a PodDisruptionBudgetSpec."""
    if len(_list_set_fields(spec, ("minAvailable", "maxUnavailable"))) == 2:
        message = "minAvailable and maxUnavailable exclude each other"
        yield ObjectFinding(("maxUnavailable",), message, "one of the two")


def autoscaler(spec: Node) -> Iterator[ObjectFinding]:
    """Validate a HorizontalPodAutoscalerSpec."""
    minimum, maximum = spec.get("minReplicas", 1), spec.get("maxReplicas")
    if isinstance(minimum, int) and isinstance(maximum, int) and minimum > maximum:
        yield ObjectFinding(
            ("maxReplicas",), f"the maximum of {maximum} pods is below the minimum", f"{minimum} or more"
        )


# ---------------------------------------------------------------- pods


def pod(spec: Node) -> Iterator[ObjectFinding]:
    """Validate the container names and host ports of a PodSpec."""
    names: set[Any] = set()
    used_ports: set[tuple[Any, ...]] = set()
    for group in _CONTAINERS:
        for path, container in items(spec, group):
            name = mapped(container).get("name")
            if name in names:
                yield ObjectFinding((*path, "name"), f"two containers have the name {name}", "a different name")
            names.add(name)
            for port_path, port in items(container, "ports"):
                host_port, host_port_path = mapped(port).get("hostPort"), (*path, *port_path, "hostPort")
                if not host_port:
                    continue
                if spec.get("hostNetwork") and host_port != port.get("containerPort"):
                    message = "with hostNetwork, hostPort has to equal containerPort"
                    yield ObjectFinding(host_port_path, message, str(port.get("containerPort")))
                key = (port.get("protocol") or "TCP", port.get("hostIP") or "", host_port)
                if key in used_ports:
                    yield ObjectFinding(
                        host_port_path, f"two containers use port {host_port} of the node", "a different port"
                    )
                used_ports.add(key)


def volume(node: Node) -> Iterator[ObjectFinding]:
    """Validate a Volume. A volume without a type is an emptyDir."""
    kinds = _list_set_fields(node, [key for key in node if key != "name"])
    if len(kinds) > 1:
        message = f"a volume has only one type, and this one has {' and '.join(kinds)}"
        yield ObjectFinding((kinds[-1],), message, "one of configMap, secret, emptyDir, …")


def container(node: Node) -> Iterator[ObjectFinding]:
    """Validate the liveness and startup probes of a Container."""
    for kind in ("livenessProbe", "startupProbe"):
        if part(node, kind).get("successThreshold") not in (None, 0, 1):
            yield ObjectFinding((kind, "successThreshold"), f"the successThreshold of a {kind} has to be 1", "1")


def action(node: Node) -> Iterator[ObjectFinding]:
    """Validate that a probe or lifecycle hook has exactly one handler."""
    handlers = _list_set_fields(node, ("exec", "httpGet", "tcpSocket", "grpc", "sleep"))
    if not handlers:
        yield ObjectFinding((), "there is no action", "one of exec, httpGet, tcpSocket, grpc")
    for name in handlers[1:]:
        yield ObjectFinding((name,), f"{handlers[0]} and {name} exclude each other", "one action")


def variable(node: Node) -> Iterator[ObjectFinding]:
    """Validate an EnvVar."""
    if node.get("value") and part(node, "valueFrom"):
        yield ObjectFinding(("valueFrom",), "value and valueFrom exclude each other", "one of the two")


def variable_source(node: Node) -> Iterator[ObjectFinding]:
    """Validate an EnvVarSource or EnvFromSource."""
    sources = _list_set_fields(node, [key for key in node if key != "prefix"])
    if len(sources) != 1:
        yield ObjectFinding((), f"there are {len(sources)} sources", "exactly one source")


def resources(node: Node) -> Iterator[ObjectFinding]:
    """Validate the resource requests and limits of a container or volume."""
    limits, requests = part(node, "limits"), part(node, "requests")
    for kind, quantities in (("limits", limits), ("requests", requests)):
        for name, quantity in quantities.items():
            size = amount(quantity)
            if quantity is not None and not unknown(quantity) and (size is None or size < 0):
                yield ObjectFinding(
                    (kind, name), f"{quantity} is not a valid amount", "an amount such as 500m or 256Mi"
                )
    for name, quantity in requests.items():
        requested, limit = amount(quantity), amount(limits.get(name))
        is_device = "/" in str(name) and "kubernetes.io/" not in str(name)
        if is_device and quantity is not None and limits.get(name) is None:
            message = f"{name} needs a limit that equals the request"
            yield ObjectFinding(("requests", name), message, f"limits.{name} as well")
        elif requested is not None and limit is not None and requested > limit:
            message = f"the request for {name} ({quantity}) exceeds its limit"
            yield ObjectFinding(("requests", name), message, f"at most {limits[name]}")


def size(node: Node) -> Iterator[ObjectFinding]:
    """Validate the resources of a PVC, whose storage request must not be zero."""
    yield from resources(node)
    if amount(part(node, "requests").get("storage")) == 0:
        yield ObjectFinding(("requests", "storage"), "the volume has no size", "an amount such as 10Gi")


def container_resources(node: Node) -> Iterator[ObjectFinding]:
    """Validate the resource quantities, names and claims of a container."""
    yield from resources(node)
    if node.get("claims"):
        yield ObjectFinding(("claims",), "the pod has no resource claims", "no claims")
    for kind in ("limits", "requests"):
        for name in part(node, kind):
            if not unknown(name) and "/" not in str(name) and name not in _RESOURCES and "hugepages-" not in str(name):
                expected = f"one of {', '.join(_RESOURCES)}, or example.com/device"
                yield ObjectFinding((kind, name), f"containers have no resource {name}", expected)


def security(node: Node) -> Iterator[ObjectFinding]:
    """Validate the SecurityContext of a container."""
    if node.get("allowPrivilegeEscalation") is False and node.get("privileged") is True:
        message = "a privileged container can always escalate privileges"
        yield ObjectFinding(("privileged",), message, "privileged: false, or allowPrivilegeEscalation: true")


def profile(node: Node) -> Iterator[ObjectFinding]:
    """Validate a SeccompProfile or AppArmorProfile."""
    kind, name = node.get("type"), node.get("localhostProfile")
    if kind == "Localhost" and not name:
        yield ObjectFinding(("localhostProfile",), "the type Localhost needs the name of a profile", "localhostProfile")
    elif kind != "Localhost" and name is not None:
        yield ObjectFinding(("localhostProfile",), f"the type {kind} has no localhostProfile", "type: Localhost")


# ---------------------------------------------------------------- scheduling


def toleration(node: Node) -> Iterator[ObjectFinding]:
    """Validate a Toleration."""
    operator = node.get("operator")
    if not node.get("key") and operator != "Exists" and not unknown(operator):
        message = "a toleration without a key cannot compare values"
        yield ObjectFinding(("operator",), message, "operator: Exists, or a key")
    effect = node.get("effect")
    if node.get("tolerationSeconds") is not None and effect != "NoExecute" and not unknown(effect):
        message = "tolerationSeconds only works with the effect NoExecute"
        yield ObjectFinding(("tolerationSeconds",), message, "effect: NoExecute")
    if operator == "Exists" and node.get("value"):
        yield ObjectFinding(("value",), "the operator Exists takes no value", "operator: Equal, or no value")


def requirement(node: Node) -> Iterator[ObjectFinding]:
    """Validate a selector requirement."""
    operator, values = node.get("operator"), node.get("values")
    if operator in ("In", "NotIn") and not values:
        yield ObjectFinding(("values",), f"the operator {operator} needs values", "at least one value")
    if operator in ("Exists", "DoesNotExist") and values:
        yield ObjectFinding(("values",), f"the operator {operator} takes no values", "no values")


def spread(node: Node) -> Iterator[ObjectFinding]:
    """Validate a TopologySpreadConstraint."""
    when_unsatisfiable = node.get("whenUnsatisfiable")
    if node.get("minDomains") is not None and when_unsatisfiable != "DoNotSchedule" and not unknown(when_unsatisfiable):
        message = "minDomains only works with whenUnsatisfiable: DoNotSchedule"
        yield ObjectFinding(("minDomains",), message, "no minDomains")


# ---------------------------------------------------------------- network


def service(spec: Node) -> Iterator[ObjectFinding]:
    """Validate the fields of a ServiceSpec that depend on its type."""
    kind, policy, ports = spec.get("type") or "ClusterIP", spec.get("externalTrafficPolicy"), spec.get("ports") or []
    if unknown(kind):
        return
    if policy and kind not in _EXTERNAL_TYPES and not spec.get("externalIPs"):
        message = f"a Service of type {kind} gets no external traffic"
        yield ObjectFinding(("externalTrafficPolicy",), message, "type NodePort or LoadBalancer")
    for name in ("loadBalancerSourceRanges", "allocateLoadBalancerNodePorts", "loadBalancerClass"):
        if spec.get(name) not in (None, [], "") and kind != "LoadBalancer":
            yield ObjectFinding((name,), f"a Service of type {kind} has no load balancer", "type LoadBalancer")
    if kind == "ExternalName":
        if not spec.get("externalName"):
            message = "a Service of type ExternalName needs externalName"
            yield ObjectFinding(("type",), message, "externalName as well")
        return
    if kind in _EXTERNAL_TYPES and spec.get("clusterIP") == "None":
        message = f"a Service of type {kind} needs an address"
        yield ObjectFinding(("clusterIP",), message, "an IP address, or nothing")
    if not ports and spec.get("clusterIP") != "None":
        yield ObjectFinding(("ports",), "the Service has no ports", "at least one port")
    for path, port in items(spec, "ports"):
        if not mapped(port).get("name") and len(ports) > 1:
            message = "a Service with several ports needs a name for each"
            yield ObjectFinding((*path, "name"), message, "a name")
        if mapped(port).get("nodePort") and kind == "ClusterIP":
            message = "a Service of type ClusterIP has no node ports"
            yield ObjectFinding((*path, "nodePort"), message, "type NodePort or LoadBalancer")


def ingress(spec: Node) -> Iterator[ObjectFinding]:
    """Validate an IngressSpec."""
    if not spec.get("rules") and not spec.get("defaultBackend"):
        message = "the Ingress has neither rules nor a default backend"
        yield ObjectFinding(("rules",), message, "at least one host")


# ---------------------------------------------------------------- others


def rule(node: Node) -> Iterator[ObjectFinding]:
    """Validate a PolicyRule of a Role or ClusterRole."""
    for name in ("apiGroups", "resources"):
        if not node.get("nonResourceURLs") and not node.get(name):
            yield ObjectFinding((name,), f"the rule has no {name}", "at least one")


def content(data: Node) -> Iterator[ObjectFinding]:
    """Validate the encoding and total size of the data in a ConfigMap or Secret."""
    entries = {
        (group, key): text
        for group in ("data", "binaryData", "stringData")
        for key, text in part(data, group).items()
        if isinstance(text, str)
    }
    for path, text in entries.items():
        is_encoded = path[0] == "binaryData" or (path[0] == "data" and data.get("kind") == "Secret")
        if is_encoded and not unknown(text) and not _is_base64(text):
            message = f"the content of {path[1]} is not base64"
            yield ObjectFinding(path, message, "base64; stringData contains plain text")
    size = sum(len(text.encode(errors="replace")) for text in entries.values())
    if size > MAX_DATA:
        largest = max(entries, key=lambda path: len(entries[path]))
        yield ObjectFinding(largest, f"the object has {size} bytes", f"at most {MAX_DATA} bytes in total")


def _is_base64(text: str) -> bool:
    try:
        return base64.b64decode("".join(text.splitlines()), validate=True) is not None
    except ValueError:
        return False
