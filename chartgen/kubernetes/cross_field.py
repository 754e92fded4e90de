"""The API server's cross-field validation. Each function validates one Kubernetes type."""

import base64
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Literal, NamedTuple

from chartgen.findings import KeyPath
from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items
from chartgen.kubernetes.formats import has_placeholder, parse_quantity

Node = Mapping[str, Any]
# the size limit of ConfigMaps and Secrets, in bytes
MAX_DATA_BYTES = 1024 * 1024
_RESOURCES = ("cpu", "memory", "ephemeral-storage")
_EXTERNAL_TYPES = ("NodePort", "LoadBalancer")
_CONTAINERS = ("containers", "initContainers")


class ObjectFinding(NamedTuple):
    """A validation error in a Kubernetes object."""

    # the path of the field in the object
    path: KeyPath
    message: str
    expected: str = ""
    # with any code but `refused-by-kubernetes`, the API server drops the field
    code: Literal["refused-by-kubernetes", "dropped-by-kubernetes", "no-such-field"] = "refused-by-kubernetes"
    # whether the error involves several fields, so that the mistake may be in another field
    is_cross_field: bool = False
    # whether a field has the wrong type or a required field is missing, so that other checks cannot read the object
    is_malformed: bool = False


def _list_set_fields(node: Node, names: Collection[str]) -> list[str]:
    """Return the fields among `names` that are set."""
    return [name for name in names if node.get(name) is not None]


def _get_name(node: Any) -> str:
    """Return the `name` of a map as a string, even if the map or its name is malformed."""
    return str(as_map(node).get("name"))


# ---------------------------------------------------------------- workloads


def _check_workload(spec: Node, *policies: str) -> Iterator[ObjectFinding]:
    """Validate a workload's volume mounts, selector and restart policy. `policies` lists the allowed policies."""
    template = get_map(spec, "template")
    claims = {_get_name(get_map(claim, "metadata")) for _, claim in iter_list_items(spec, "volumeClaimTemplates")}
    volumes = claims | {_get_name(volume) for _, volume in iter_list_items(template, "spec", "volumes")}
    for group in _CONTAINERS:
        for path, container in iter_list_items(template, "spec", group):
            for mount_path, mount in iter_list_items(container, "volumeMounts"):
                name = _get_name(mount)
                if name not in volumes and not has_placeholder(name):
                    name_path = ("template", *path, *mount_path, "name")
                    yield ObjectFinding(name_path, f"volume {name} is not defined in the pod", "the name of a volume")
    labels = get_map(get_map(template, "metadata"), "labels")
    for key, value in get_map(get_map(spec, "selector"), "matchLabels").items():
        if labels.get(key) != value:
            message = f"the pod template's label {key} does not match the selector"
            yield ObjectFinding(("template", "metadata", "labels", key), message, "the same value as in the selector")
    policy = get_map(template, "spec").get("restartPolicy") or "Always"
    if policy not in policies:
        path = ("template", "spec", "restartPolicy")
        yield ObjectFinding(path, f"unsupported restartPolicy {policy}", " or ".join(policies))


def check_long_running_workload(spec: Node) -> Iterator[ObjectFinding]:
    """Validate the spec of a workload whose pods always restart."""
    return _check_workload(spec, "Always")


def check_job(spec: Node) -> Iterator[ObjectFinding]:
    """Validate the volume mounts, selector and restart policy of a JobSpec."""
    return _check_workload(spec, "Never", "OnFailure")


def _check_rolling_update(strategy: Node, default_surge: int | str) -> Iterator[ObjectFinding]:
    """Report a rolling update that can neither add nor remove a pod."""
    rolling = get_map(strategy, "rollingUpdate")
    surge = default_surge if rolling.get("maxSurge") is None else rolling["maxSurge"]
    if rolling.get("maxUnavailable") in (0, "0%") and surge in (0, "0%"):
        message = "maxSurge and maxUnavailable cannot both be 0"
        expected = "1 or more for maxSurge or maxUnavailable"
        yield ObjectFinding(("rollingUpdate", "maxUnavailable"), message, expected)


def check_deployment_strategy(strategy: Node) -> Iterator[ObjectFinding]:
    """Validate a Deployment's update strategy."""
    if strategy.get("type") == "Recreate" and get_map(strategy, "rollingUpdate"):
        expected = "type: RollingUpdate, or rollingUpdate: null"
        yield ObjectFinding(("rollingUpdate",), "rollingUpdate is not allowed with the Recreate strategy", expected)
    yield from _check_rolling_update(strategy, default_surge="25%")


def check_daemon_set_strategy(strategy: Node) -> Iterator[ObjectFinding]:
    """Validate a DaemonSet's update strategy, in which only one of `maxSurge` and `maxUnavailable` may be nonzero."""
    yield from _check_rolling_update(strategy, default_surge=0)
    rolling = get_map(strategy, "rollingUpdate")
    if rolling.get("maxSurge") not in (0, "0%", None) and rolling.get("maxUnavailable", 1) not in (0, "0%"):
        message = "a DaemonSet cannot have both a nonzero maxSurge and a nonzero maxUnavailable"
        expected = "maxUnavailable: 0, or no maxSurge"
        yield ObjectFinding(("rollingUpdate", "maxSurge"), message, expected)


def check_disruption_budget(spec: Node) -> Iterator[ObjectFinding]:
    """Report a PodDisruptionBudget that sets both `minAvailable` and `maxUnavailable`."""
    if len(_list_set_fields(spec, ("minAvailable", "maxUnavailable"))) == 2:
        message = "minAvailable and maxUnavailable are mutually exclusive"
        yield ObjectFinding(("maxUnavailable",), message, "only one of the two fields")


def check_autoscaler(spec: Node) -> Iterator[ObjectFinding]:
    """Report a HorizontalPodAutoscaler whose `minReplicas` exceeds `maxReplicas`."""
    minimum, maximum = spec.get("minReplicas", 1), spec.get("maxReplicas")
    if isinstance(minimum, int) and isinstance(maximum, int) and minimum > maximum:
        yield ObjectFinding(("maxReplicas",), f"maxReplicas ({maximum}) is less than minReplicas", f"{minimum} or more")


# ---------------------------------------------------------------- pods


def check_pod(spec: Node) -> Iterator[ObjectFinding]:
    """Validate the container names, resource claims and host ports of a PodSpec."""
    containers, init_containers = ([*iter_list_items(spec, group)] for group in _CONTAINERS)
    claims = {_get_name(claim) for _, claim in iter_list_items(spec, "resourceClaims")}
    names: set[str] = set()
    for path, container in (*containers, *init_containers):
        if (name := _get_name(container)) in names:
            yield ObjectFinding((*path, "name"), f"duplicate container name {name}", "a different name")
        names.add(name)
        for _, claim in iter_list_items(container, "resources", "claims"):
            if _get_name(claim) not in claims:
                message = f"the pod has no resource claim {_get_name(claim)}"
                yield ObjectFinding((*path, "resources", "claims"), message, "only claims in the pod's resourceClaims")
    # init containers run one at a time
    for concurrent in (containers, *([entry] for entry in init_containers)):
        yield from _check_host_ports(concurrent, uses_host_network=bool(spec.get("hostNetwork")))


def _check_host_ports(containers: list[tuple[KeyPath, Any]], *, uses_host_network: bool) -> Iterator[ObjectFinding]:
    """Validate the host ports of containers that run at the same time."""
    used_ports: set[str] = set()
    for path, container in containers:
        for port_path, port in iter_list_items(container, "ports"):
            host_port, host_port_path = as_map(port).get("hostPort"), (*path, *port_path, "hostPort")
            if not host_port:
                continue
            if uses_host_network and host_port != port.get("containerPort"):
                message = "with hostNetwork, hostPort must equal containerPort"
                yield ObjectFinding(host_port_path, message, str(port.get("containerPort")))
            key = f"{port.get('protocol') or 'TCP'}/{port.get('hostIP') or ''}/{host_port}"
            if key in used_ports:
                yield ObjectFinding(host_port_path, f"host port {host_port} is used twice", "a different port")
            used_ports.add(key)


def check_volume(node: Node) -> Iterator[ObjectFinding]:
    """Report a Volume with more than one type, such as both `secret` and `configMap`."""
    kinds = _list_set_fields(node, [key for key in node if key != "name"])
    if len(kinds) > 1:
        message = f"a volume must have a single type, but has {' and '.join(kinds)}"
        yield ObjectFinding((kinds[-1],), message, "one of configMap, secret, emptyDir, …")


def check_container(node: Node) -> Iterator[ObjectFinding]:
    """Validate the liveness and startup probes of a Container."""
    for kind in ("livenessProbe", "startupProbe"):
        if get_map(node, kind).get("successThreshold") not in (None, 0, 1):
            yield ObjectFinding((kind, "successThreshold"), f"successThreshold must be 1 for a {kind}", "1")


def check_handler(node: Node) -> Iterator[ObjectFinding]:
    """Validate that a probe or lifecycle hook has exactly one handler."""
    handlers = _list_set_fields(node, ("exec", "httpGet", "tcpSocket", "grpc", "sleep"))
    if not handlers:
        yield ObjectFinding((), "the probe or hook has no handler", "one of exec, httpGet, tcpSocket, grpc")
    for name in handlers[1:]:
        yield ObjectFinding((name,), f"{handlers[0]} and {name} are mutually exclusive", "exactly one handler")


def check_env_var(node: Node) -> Iterator[ObjectFinding]:
    """Report an EnvVar that sets both `value` and `valueFrom`."""
    if node.get("value") and get_map(node, "valueFrom"):
        yield ObjectFinding(("valueFrom",), "value and valueFrom are mutually exclusive", "only one of the two")


def check_env_source(node: Node) -> Iterator[ObjectFinding]:
    """Validate that an EnvVarSource or EnvFromSource has exactly one source."""
    sources = _list_set_fields(node, [key for key in node if key != "prefix"])
    if len(sources) != 1:
        yield ObjectFinding((), f"the env entry has {len(sources)} sources", "exactly one source")


def check_resources(node: Node) -> Iterator[ObjectFinding]:
    """Validate the resource requests and limits of a container or volume."""
    limits, requests = get_map(node, "limits"), get_map(node, "requests")
    for kind, quantities in (("limits", limits), ("requests", requests)):
        for name, quantity in quantities.items():
            size = parse_quantity(quantity)
            if quantity is not None and not has_placeholder(quantity) and (size is None or size < 0):
                yield ObjectFinding(
                    (kind, name), f"{quantity} is not a valid quantity", "a quantity such as 500m or 256Mi"
                )
    for name, quantity in requests.items():
        requested, limit = parse_quantity(quantity), parse_quantity(limits.get(name))
        is_device = "/" in str(name) and "kubernetes.io/" not in str(name)
        if is_device and quantity is not None and limits.get(name) is None:
            message = f"{name} requires a limit equal to its request"
            yield ObjectFinding(("requests", name), message, f"limits.{name} as well")
        elif requested is not None and limit is not None and requested > limit:
            message = f"the request for {name} ({quantity}) exceeds its limit"
            yield ObjectFinding(("requests", name), message, f"at most {limits[name]}")


def check_pvc_resources(node: Node) -> Iterator[ObjectFinding]:
    """Validate the resources of a PVC, whose storage request must not be zero."""
    yield from check_resources(node)
    if parse_quantity(get_map(node, "requests").get("storage")) == 0:
        yield ObjectFinding(
            ("requests", "storage"), "the storage request must be greater than zero", "a quantity such as 10Gi"
        )


def check_container_resources(node: Node) -> Iterator[ObjectFinding]:
    """Validate the resource quantities and names of a container."""
    yield from check_resources(node)
    for kind in ("limits", "requests"):
        for name in get_map(node, kind):
            if (
                not has_placeholder(name)
                and "/" not in str(name)
                and name not in _RESOURCES
                and "hugepages-" not in str(name)
            ):
                expected = f"one of {', '.join(_RESOURCES)}, or example.com/device"
                yield ObjectFinding((kind, name), f"unknown container resource {name}", expected)


def check_security_context(node: Node) -> Iterator[ObjectFinding]:
    """Report a privileged container that sets `allowPrivilegeEscalation: false`."""
    if node.get("allowPrivilegeEscalation") is False and node.get("privileged") is True:
        message = "a privileged container cannot disable privilege escalation"
        yield ObjectFinding(("privileged",), message, "privileged: false, or allowPrivilegeEscalation: true")


def check_security_profile(node: Node) -> Iterator[ObjectFinding]:
    """Validate that a seccomp or AppArmor profile sets `localhostProfile` if and only if its type is Localhost."""
    kind, name = node.get("type"), node.get("localhostProfile")
    if kind == "Localhost" and not name:
        yield ObjectFinding(("localhostProfile",), "type Localhost requires a profile name", "localhostProfile")
    elif kind != "Localhost" and name is not None:
        yield ObjectFinding(
            ("localhostProfile",), f"localhostProfile is not allowed with type {kind}", "type: Localhost"
        )


# ---------------------------------------------------------------- scheduling


def check_toleration(node: Node) -> Iterator[ObjectFinding]:
    """Validate that a Toleration's key, operator, value, effect and `tolerationSeconds` are consistent."""
    operator = node.get("operator")
    if not node.get("key") and operator != "Exists" and not has_placeholder(operator):
        message = "a toleration without a key must use the Exists operator"
        yield ObjectFinding(("operator",), message, "operator: Exists, or a key")
    effect = node.get("effect")
    if node.get("tolerationSeconds") is not None and effect != "NoExecute" and not has_placeholder(effect):
        message = "tolerationSeconds requires the NoExecute effect"
        yield ObjectFinding(("tolerationSeconds",), message, "effect: NoExecute")
    if operator == "Exists" and node.get("value"):
        yield ObjectFinding(("value",), "the Exists operator takes no value", "operator: Equal, or no value")


def check_selector_requirement(node: Node) -> Iterator[ObjectFinding]:
    """Validate that a selector requirement has `values` for In and NotIn, and none for Exists and DoesNotExist."""
    operator, values = node.get("operator"), node.get("values")
    if operator in ("In", "NotIn") and not values:
        yield ObjectFinding(("values",), f"the {operator} operator requires values", "at least one value")
    if operator in ("Exists", "DoesNotExist") and values:
        yield ObjectFinding(("values",), f"the {operator} operator takes no values", "no values")


def check_topology_spread(node: Node) -> Iterator[ObjectFinding]:
    """Report a TopologySpreadConstraint that sets `minDomains` without `whenUnsatisfiable: DoNotSchedule`."""
    when_unsatisfiable = node.get("whenUnsatisfiable")
    if (
        node.get("minDomains") is not None
        and when_unsatisfiable != "DoNotSchedule"
        and not has_placeholder(when_unsatisfiable)
    ):
        message = "minDomains requires whenUnsatisfiable: DoNotSchedule"
        yield ObjectFinding(("minDomains",), message, "no minDomains")


# ---------------------------------------------------------------- network


def check_service(spec: Node) -> Iterator[ObjectFinding]:
    """Validate a ServiceSpec's ports, and the fields that depend on the Service type."""
    kind, policy, ports = spec.get("type") or "ClusterIP", spec.get("externalTrafficPolicy"), spec.get("ports") or []
    if has_placeholder(kind):
        return
    if policy and kind not in _EXTERNAL_TYPES and not spec.get("externalIPs"):
        message = f"externalTrafficPolicy is not allowed with Service type {kind}"
        yield ObjectFinding(("externalTrafficPolicy",), message, "type NodePort or LoadBalancer")
    for name in ("loadBalancerSourceRanges", "allocateLoadBalancerNodePorts", "loadBalancerClass"):
        if spec.get(name) not in (None, [], "") and kind != "LoadBalancer":
            yield ObjectFinding((name,), f"{name} is not allowed with Service type {kind}", "type LoadBalancer")
    if kind == "ExternalName":
        if not spec.get("externalName"):
            message = "an ExternalName Service requires externalName"
            yield ObjectFinding(("type",), message, "externalName as well")
        return
    if kind in _EXTERNAL_TYPES and spec.get("clusterIP") == "None":
        message = f"a {kind} Service cannot be headless"
        yield ObjectFinding(("clusterIP",), message, "an IP address, or no clusterIP")
    if not ports and spec.get("clusterIP") != "None":
        yield ObjectFinding(("ports",), "the Service has no ports", "at least one port")
    for path, port in iter_list_items(spec, "ports"):
        if not as_map(port).get("name") and len(ports) > 1:
            message = "each port of a multiport Service requires a name"
            yield ObjectFinding((*path, "name"), message, "a name")
        if as_map(port).get("nodePort") and kind == "ClusterIP":
            message = "nodePort is not allowed for a ClusterIP Service"
            yield ObjectFinding((*path, "nodePort"), message, "type NodePort or LoadBalancer")


def check_ingress(spec: Node) -> Iterator[ObjectFinding]:
    """Report an Ingress that has neither rules nor a default backend."""
    if not spec.get("rules") and not spec.get("defaultBackend"):
        message = "the Ingress has neither rules nor a default backend"
        yield ObjectFinding(("rules",), message, "at least one host")


# ---------------------------------------------------------------- others


def check_policy_rule(node: Node) -> Iterator[ObjectFinding]:
    """Report an RBAC rule that lacks `apiGroups` or `resources`, unless the rule has `nonResourceURLs`."""
    for name in ("apiGroups", "resources"):
        if not node.get("nonResourceURLs") and not node.get(name):
            yield ObjectFinding((name,), f"the RBAC rule has no {name}", "at least one entry")


def check_config_data(data: Node) -> Iterator[ObjectFinding]:
    """Validate the encoding and total size of the data in a ConfigMap or Secret."""
    entries = {
        (group, key): text
        for group in ("data", "binaryData", "stringData")
        for key, text in get_map(data, group).items()
        if isinstance(text, str)
    }
    for path, text in entries.items():
        is_encoded = path[0] == "binaryData" or (path[0] == "data" and data.get("kind") == "Secret")
        if is_encoded and not has_placeholder(text) and not _is_base64(text):
            message = f"the value of {path[1]} is not valid base64"
            yield ObjectFinding(path, message, "base64, or plain text under stringData")
    size = sum(len(text.encode(errors="replace")) for text in entries.values())
    if size > MAX_DATA_BYTES:
        largest = max(entries, key=lambda path: len(entries[path]))
        yield ObjectFinding(
            largest, f"the data is too large ({size} bytes)", f"at most {MAX_DATA_BYTES} bytes in total"
        )


def _is_base64(text: str) -> bool:
    try:
        return base64.b64decode("".join(text.splitlines()), validate=True) is not None
    except ValueError:
        return False
