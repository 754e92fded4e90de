"""What the API server wants of several fields together. Each function checks a map of one type."""

import base64
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Literal, NamedTuple

from chartgen.findings import Path
from chartgen.kubernetes.formats import amount, unknown
from chartgen.kubernetes.parts import items, mapped, part

Node = Mapping[str, Any]
# the limit for ConfigMaps and Secrets
MAX_DATA = 1024 * 1024
_RESOURCES = ("cpu", "memory", "ephemeral-storage")
_EXTERNAL_TYPES = ("NodePort", "LoadBalancer")
_CONTAINERS = ("containers", "initContainers")


class ObjectFinding(NamedTuple):
    """Something in an object that Kubernetes refuses: the path, what is wrong, and what is expected there.

    The API server silently removes a field with one of the other codes. `compares` is true if it is about several
    settings, so that another value could be the wrong one. `is_malformed` is true if a field has the wrong type or a required
    field is missing, so that other checks cannot read the object.
    """

    path: Path
    message: str
    expected: str = ""
    code: Literal["refused-by-kubernetes", "dropped-by-kubernetes", "no-such-field"] = "refused-by-kubernetes"
    compares: bool = False
    is_malformed: bool = False


def _given(node: Node, names: Collection[str]) -> list[str]:
    """Those of the fields that have a value."""
    return [name for name in names if node.get(name) is not None]


# ---------------------------------------------------------------- workloads


def _workload(spec: Node, *policies: str) -> Iterator[ObjectFinding]:
    """The specification of a Deployment, StatefulSet, DaemonSet or Job, with what its pods need of it."""
    template = part(spec, "template")
    claims = {part(claim, "metadata").get("name") for _, claim in items(spec, "volumeClaimTemplates")}
    volumes = claims | {mapped(volume).get("name") for _, volume in items(template, "spec", "volumes")}
    for group in _CONTAINERS:
        for path, container in items(template, "spec", group):
            for place, mount in items(container, "volumeMounts"):
                name = mapped(mount).get("name")
                if name not in volumes and not unknown(name):
                    here = ("template", *path, *place, "name")
                    yield ObjectFinding(here, f"the pod has no volume {name}", "the name of a volume")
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
    """A workload whose pods always start again."""
    return _workload(spec, "Always")


def job(spec: Node) -> Iterator[ObjectFinding]:
    """A workload that ends."""
    return _workload(spec, "Never", "OnFailure")


def update(strategy: Node) -> Iterator[ObjectFinding]:
    """How the pods of a Deployment or DaemonSet are replaced."""
    rolling, kind = part(strategy, "rollingUpdate"), strategy.get("type")
    if kind == "Recreate" and rolling:
        expected = "type: RollingUpdate, or rollingUpdate: null"
        yield ObjectFinding(("rollingUpdate",), "the strategy Recreate has no rollingUpdate", expected)
    if rolling.get("maxUnavailable") in (0, "0%") and rolling.get("maxSurge") in (0, "0%", None):
        message = "an update can neither stop a pod nor start an additional one"
        expected = "1 or more for maxSurge or maxUnavailable"
        yield ObjectFinding(("rollingUpdate", "maxUnavailable"), message, expected)


def update_of_daemons(strategy: Node) -> Iterator[ObjectFinding]:
    """How the pods of a DaemonSet are replaced."""
    yield from update(strategy)
    rolling = part(strategy, "rollingUpdate")
    if rolling.get("maxSurge") not in (0, "0%", None) and rolling.get("maxUnavailable", 1) not in (0, "0%"):
        message = "a DaemonSet can have either additional or stopped pods during an update"
        expected = "maxUnavailable: 0 as well, or no maxSurge"
        yield ObjectFinding(("rollingUpdate", "maxSurge"), message, expected)


def budget(spec: Node) -> Iterator[ObjectFinding]:
    """A PodDisruptionBudget."""
    if len(_given(spec, ("minAvailable", "maxUnavailable"))) == 2:
        message = "minAvailable and maxUnavailable exclude each other"
        yield ObjectFinding(("maxUnavailable",), message, "one of the two")


def autoscaler(spec: Node) -> Iterator[ObjectFinding]:
    """A HorizontalPodAutoscaler."""
    least, most = spec.get("minReplicas", 1), spec.get("maxReplicas")
    if isinstance(least, int) and isinstance(most, int) and least > most:
        yield ObjectFinding(("maxReplicas",), f"the maximum of {most} pods is below the minimum", f"{least} or more")


# ---------------------------------------------------------------- pods


def pod(spec: Node) -> Iterator[ObjectFinding]:
    """The names of containers, and the ports of the node that they use."""
    names: set[Any] = set()
    taken: set[tuple[Any, ...]] = set()
    for group in _CONTAINERS:
        for path, container in items(spec, group):
            name = mapped(container).get("name")
            if name in names:
                yield ObjectFinding((*path, "name"), f"two containers have the name {name}", "a different name")
            names.add(name)
            for place, port in items(container, "ports"):
                number, here = mapped(port).get("hostPort"), (*path, *place, "hostPort")
                if not number:
                    continue
                if spec.get("hostNetwork") and number != port.get("containerPort"):
                    message = "with hostNetwork, hostPort has to equal containerPort"
                    yield ObjectFinding(here, message, str(port.get("containerPort")))
                key = (port.get("protocol") or "TCP", port.get("hostIP") or "", number)
                if key in taken:
                    yield ObjectFinding(here, f"two containers use port {number} of the node", "a different port")
                taken.add(key)


def volume(node: Node) -> Iterator[ObjectFinding]:
    """A volume of a pod. One without a type is an emptyDir."""
    kinds = _given(node, [key for key in node if key != "name"])
    if len(kinds) > 1:
        message = f"a volume has only one type, and this one has {' and '.join(kinds)}"
        yield ObjectFinding((kinds[-1],), message, "one of configMap, secret, emptyDir, …")


def container(node: Node) -> Iterator[ObjectFinding]:
    """The probes of a container that decide whether it starts again."""
    for kind in ("livenessProbe", "startupProbe"):
        if part(node, kind).get("successThreshold") not in (None, 0, 1):
            yield ObjectFinding((kind, "successThreshold"), f"the successThreshold of a {kind} has to be 1", "1")


def action(node: Node) -> Iterator[ObjectFinding]:
    """A probe or lifecycle hook."""
    given = _given(node, ("exec", "httpGet", "tcpSocket", "grpc", "sleep"))
    if not given:
        yield ObjectFinding((), "there is no action", "one of exec, httpGet, tcpSocket, grpc")
    for name in given[1:]:
        yield ObjectFinding((name,), f"{given[0]} and {name} exclude each other", "one action")


def variable(node: Node) -> Iterator[ObjectFinding]:
    """An environment variable."""
    if node.get("value") and part(node, "valueFrom"):
        yield ObjectFinding(("valueFrom",), "value and valueFrom exclude each other", "one of the two")


def variable_source(node: Node) -> Iterator[ObjectFinding]:
    """The source of one or all variables."""
    given = _given(node, [key for key in node if key != "prefix"])
    if len(given) != 1:
        yield ObjectFinding((), f"there are {len(given)} sources", "exactly one source")


def resources(node: Node) -> Iterator[ObjectFinding]:
    """The amounts that a container or volume requests, and their limits."""
    limits, requests = part(node, "limits"), part(node, "requests")
    for kind, amounts in (("limits", limits), ("requests", requests)):
        for name, quantity in amounts.items():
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
    """The size of a volume."""
    yield from resources(node)
    if amount(part(node, "requests").get("storage")) == 0:
        yield ObjectFinding(("requests", "storage"), "the volume has no size", "an amount such as 10Gi")


def container_resources(node: Node) -> Iterator[ObjectFinding]:
    """The amounts of a container, and their names."""
    yield from resources(node)
    if node.get("claims"):
        yield ObjectFinding(("claims",), "the pod has no resource claims", "no claims")
    for kind in ("limits", "requests"):
        for name in part(node, kind):
            if not unknown(name) and "/" not in str(name) and name not in _RESOURCES and "hugepages-" not in str(name):
                expected = f"one of {', '.join(_RESOURCES)}, or example.com/device"
                yield ObjectFinding((kind, name), f"containers have no resource {name}", expected)


def security(node: Node) -> Iterator[ObjectFinding]:
    """The privileges of a container."""
    if node.get("allowPrivilegeEscalation") is False and node.get("privileged") is True:
        message = "a privileged container can always escalate privileges"
        yield ObjectFinding(("privileged",), message, "privileged: false, or allowPrivilegeEscalation: true")


def profile(node: Node) -> Iterator[ObjectFinding]:
    """A profile for seccomp or AppArmor."""
    kind, name = node.get("type"), node.get("localhostProfile")
    if kind == "Localhost" and not name:
        yield ObjectFinding(("localhostProfile",), "the type Localhost needs the name of a profile", "localhostProfile")
    elif kind != "Localhost" and name is not None:
        yield ObjectFinding(("localhostProfile",), f"the type {kind} has no localhostProfile", "type: Localhost")


# ---------------------------------------------------------------- scheduling


def toleration(node: Node) -> Iterator[ObjectFinding]:
    """A toleration."""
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
    """A condition for labels."""
    operator, values = node.get("operator"), node.get("values")
    if operator in ("In", "NotIn") and not values:
        yield ObjectFinding(("values",), f"the operator {operator} needs values", "at least one value")
    if operator in ("Exists", "DoesNotExist") and values:
        yield ObjectFinding(("values",), f"the operator {operator} takes no values", "no values")


def spread(node: Node) -> Iterator[ObjectFinding]:
    """A constraint for the spread of pods."""
    otherwise = node.get("whenUnsatisfiable")
    if node.get("minDomains") is not None and otherwise != "DoNotSchedule" and not unknown(otherwise):
        message = "minDomains only works with whenUnsatisfiable: DoNotSchedule"
        yield ObjectFinding(("minDomains",), message, "no minDomains")


# ---------------------------------------------------------------- network


def service(spec: Node) -> Iterator[ObjectFinding]:
    """The fields that only some types of Services have."""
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
    """An Ingress."""
    if not spec.get("rules") and not spec.get("defaultBackend"):
        message = "the Ingress has neither rules nor a default backend"
        yield ObjectFinding(("rules",), message, "at least one host")


# ---------------------------------------------------------------- others


def rule(node: Node) -> Iterator[ObjectFinding]:
    """A rule of a role."""
    for name in ("apiGroups", "resources"):
        if not node.get("nonResourceURLs") and not node.get(name):
            yield ObjectFinding((name,), f"the rule has no {name}", "at least one")


def content(data: Node) -> Iterator[ObjectFinding]:
    """The content of a ConfigMap or Secret."""
    texts = {
        (group, key): text
        for group in ("data", "binaryData", "stringData")
        for key, text in part(data, group).items()
        if isinstance(text, str)
    }
    for path, text in texts.items():
        is_encoded = path[0] == "binaryData" or (path[0] == "data" and data.get("kind") == "Secret")
        if is_encoded and not unknown(text) and not _is_base64(text):
            message = f"the content of {path[1]} is not base64"
            yield ObjectFinding(path, message, "base64; stringData contains plain text")
    size = sum(len(text.encode(errors="replace")) for text in texts.values())
    if size > MAX_DATA:
        largest = max(texts, key=lambda path: len(texts[path]))
        yield ObjectFinding(largest, f"the object has {size} bytes", f"at most {MAX_DATA} bytes in total")


def _is_base64(text: str) -> bool:
    try:
        return base64.b64decode("".join(text.splitlines()), validate=True) is not None
    except ValueError:
        return False
