"""Rules about values that Kubernetes rejects or interprets differently than intended."""

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import Any, TypeAlias

import yaml12

from chartgen import schema
from chartgen.findings import Hint, KeyPath, format_path
from chartgen.findings.hints import remove, set_to, set_to_user_choice
from chartgen.kubernetes.accessors import as_map
from chartgen.kubernetes.formats import parse_quantity
from chartgen.rules.helpers import Values, get_value, iter_ingress_services, to_int
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema import consul_versions, names
from chartgen.schema.facts import Facts
from chartgen.values import helm_scalar, tree

_MIB = 1024**2
# fields that only the `securityContext` of a container has
_CONTAINER_ONLY_FIELDS = (
    "allowPrivilegeEscalation",
    "capabilities",
    "privileged",
    "procMount",
    "readOnlyRootFilesystem",
)


def _build_usage_predicates(values: Values, facts: Facts) -> Mapping[KeyPath, Callable[[], Any]]:
    """Map sections of the values to predicates that return whether the chart uses them."""
    return {
        ("global", "acls"): lambda: facts.acl_init,
        ("server",): lambda: facts.server,
        ("client",): lambda: facts.client,
        ("syncCatalog",): lambda: facts.sync_catalog,
        ("connectInject",): lambda: facts.connect_inject,
        ("webhookCertManager",): lambda: facts.connect_inject,
        ("meshGateway",): lambda: facts.mesh_gateway,
        ("ingressGateways",): lambda: facts.ingress_gateways,
        ("terminatingGateways",): lambda: facts.terminating_gateways,
        ("telemetryCollector",): lambda: facts.telemetry_collector,
        ("dns",): lambda: facts.dns or facts.dns_proxy,
        ("server", "snapshotAgent"): lambda: values["server"]["snapshotAgent"]["enabled"],
        ("server", "exposeService"): lambda: facts.expose_servers,
        ("server", "securityContext"): lambda: not facts.openshift,
        ("server", "containerSecurityContext", "aclInit"): lambda: facts.acl_init,
        ("server", "containerSecurityContext", "tlsInit"): lambda: facts.tls_init,
        ("client", "securityContext"): lambda: not facts.openshift,
        ("client", "containerSecurityContext"): lambda: not facts.openshift,
        ("client", "containerSecurityContext", "aclInit"): lambda: facts.acls,
        ("client", "containerSecurityContext", "tlsInit"): lambda: facts.tls,
        ("connectInject", "cni"): lambda: facts.cni,
        ("ui",): lambda: facts.server and facts.ui,
        ("ui", "service"): lambda: values["ui"]["service"]["enabled"],
        ("ui", "ingress"): lambda: values["ui"]["ingress"]["enabled"] and values["ui"]["service"]["enabled"],
    }  # fmt: skip


def _iter_used_resources(values: Values, facts: Facts) -> Iterator[tuple[KeyPath, Mapping[str, Any]]]:
    """Yield (path, map) for each `resources` map of an enabled component."""
    predicates, is_used = _build_usage_predicates(values, facts), dict[KeyPath, bool]()
    for path, resources in facts.resources:
        parent = path[:-1]
        if parent not in is_used:
            is_used[parent] = all(
                predicates[path[:size]]() for size in range(1, len(path)) if path[:size] in predicates
            )
        if is_used[parent]:
            yield path, resources


@rule("broken")
def requests_above_limits(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A resource request must not exceed its limit. If you omit the limit, the chart's default limit applies."""
    for path, resources in _iter_used_resources(values, facts):
        requests, limits = resources.get("requests") or {}, resources.get("limits") or {}
        for name in requests if isinstance(limits, Mapping) and isinstance(requests, Mapping) else ():
            requested, limit = parse_quantity(requests[name]), parse_quantity(limits.get(name))
            if name == "memory" and limit and limit < _MIB:
                # memory-without-unit reports this
                continue
            if requested is not None and limit is not None and requested > limit:
                message = f"{format_path(path)} requests more {name} ({requests[name]}) than its limit ({limits[name]})"
                request_path, limit_path = (*path, "requests", name), (*path, "limits", name)
                hint = (set_to(limit_path, requests[name]) | set_to(limit_path, None)).with_text(
                    f"raise limits.{name} too, or set it to null for no limit"
                )
                yield RuleFinding(message, (request_path, limit_path), hint)


def _guess_memory_quantity(memory: Any) -> str:
    """Return the quantity most likely meant by a memory value that is far too small for a container."""
    number = float(re.findall(r"[0-9.]+", str(memory))[0])
    # gibibytes, mebibytes or kibibytes
    return f"{round(number * 1024 if number < 32 else number if number < 32 * 1024 else number / 1024)}Mi"


@rule("broken")
def memory_without_unit(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A memory request or limit must be at least 1 MiB. A quantity without a unit is in bytes; `m` means millibytes."""
    for path, resources in _iter_used_resources(values, facts):
        for kind in ("requests", "limits"):
            memory = as_map(resources.get(kind)).get("memory")
            size = parse_quantity(memory)
            if size is not None and 0 < size < _MIB:
                message = f"{format_path((*path, kind, 'memory'))} is less than 1 MiB"
                hint = set_to_user_choice((*path, kind, "memory"), _guess_memory_quantity(memory)).with_text(
                    f"use {_guess_memory_quantity(memory)}"
                )
                yield RuleFinding(message, ((*path, kind, "memory"),), hint)


@rule("broken")
def server_storage_unset(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The servers' PVCs need a storage size, or Kubernetes rejects them."""
    if facts.server and not parse_quantity(values["server"]["storage"] or 0):
        yield RuleFinding(
            "server.storage is unset or zero",
            ("server.storage",),
            set_to("server.storage", "10Gi").with_suffix(" or more"),
        )


@rule("broken")
def container_security_in_pod(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The security contexts of the ACL and TLS jobs must not have container-only fields.

    The chart also sets these security contexts on the jobs' pods, where such fields are invalid.
    """
    for name, is_enabled in (("aclInit", facts.acl_init), ("tlsInit", facts.tls_init)):
        context = values["server"]["containerSecurityContext"][name]
        for field in _CONTAINER_ONLY_FIELDS if is_enabled and isinstance(context, Mapping) else ():
            if context.get(field) is not None:
                path = ("server", "containerSecurityContext", name, field)
                yield RuleFinding(
                    f"{field} is only valid for containers, but the chart also sets it on the job's pod, which "
                    "Kubernetes will reject",
                    (path,),
                    remove(path).with_text("remove it; the job's container does not need it"),
                )


@rule("warning")
def server_storage_too_small(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A server volume must hold at least one Raft log segment (64 MiB).

    A quantity without a unit is in bytes, so `10` is not `10Gi`.
    """
    size = parse_quantity(values["server"]["storage"])
    if facts.server and size and size < 64 * _MIB:
        hint = set_to("server.storage", "10Gi").with_text("use 10Gi or more")
        yield RuleFinding(f"{values['server']['storage']} is too small for a server volume", ("server.storage",), hint)


# the API server's default range
_NODE_PORTS = range(30000, 32768)
NodePort: TypeAlias = tuple[KeyPath, Any, str]


def _iter_node_ports(values: Values, facts: Facts) -> Iterator[NodePort]:
    """Yield (path, port, Service type) for each node port of the enabled components."""
    paths: list[str] = []
    if facts.expose_servers:
        paths += [f"server.exposeService.nodePort.{name}" for name in values["server"]["exposeService"]["nodePort"]]
    if facts.ui and values["ui"]["service"]["enabled"]:
        paths += [
            f"ui.service.nodePort.{name}"
            for name, is_enabled in (("http", facts.plain_http), ("https", facts.tls))
            if is_enabled
        ]
    if facts.mesh_gateway:
        paths.append("meshGateway.service.nodePort")
    for path in paths:
        if number := get_value(values, path):
            service_type = get_value(values, f"{path.partition('.nodePort')[0]}.type")
            yield tuple(path.split(".")), number, service_type or "ClusterIP"
    if facts.ingress_gateways:
        for service in iter_ingress_services(values):
            for position, port in enumerate(service.ports):
                if isinstance(port, Mapping) and port.get("nodePort"):
                    yield (*service.ports_path, position, "nodePort"), port["nodePort"], service.type


@rule("broken")
def node_port_repeated(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A node port can be used by only one Service port."""
    taken: dict[Any, KeyPath] = {}
    node_ports = [*_iter_node_ports(values, facts)]
    for path, number, service_type in node_ports:
        if service_type != "ClusterIP" and number in taken:
            free_port = next(port for port in _NODE_PORTS if port not in [other for _, other, _ in node_ports])
            hint = set_to_user_choice(path, free_port).with_text("choose a different port")
            if path == taken[number]:
                hint = Hint("several gateways inherit this port; give each gateway its own service.ports")
            yield RuleFinding(f"node port {number} is used twice", (path, taken[number]), hint)
        if service_type != "ClusterIP":
            taken.setdefault(number, path)


@rule("warning")
def node_port_out_of_range(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Node ports must be between 30000 and 32767, unless the API server is configured with a different range."""
    for path, number in {path: number for path, number, _ in _iter_node_ports(values, facts)}.items():
        if isinstance(number, int) and number not in _NODE_PORTS:
            # gateways advertise their node port, so it must be fixed
            is_needed = path[0] in ("meshGateway", "ingressGateways")
            hint = set_to_user_choice(path, _NODE_PORTS[number % len(_NODE_PORTS)]).with_text(
                "use a port from 30000 to 32767"
            )
            if not is_needed:
                hint |= set_to(path, None).with_text("null to let Kubernetes choose")
            yield RuleFinding(f"node port {number} is outside the default range", (path,), hint)


@rule("warning")
def node_port_of_cluster_ip(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Only NodePort and LoadBalancer Services have node ports. The chart ignores them for other Service types."""
    node_ports = [*_iter_node_ports(values, facts)]
    # gateways of several types can inherit the same port
    used = {path for path, _, service_type in node_ports if service_type != "ClusterIP"}
    for path, number in {path: number for path, number, _ in node_ports}.items():
        # the chart does not ignore the mesh gateway's node port, so Kubernetes rejects it
        if path not in used and path[0] != "meshGateway":
            section = path[: path.index("service") + 1] if "service" in path else path[:2]
            # an ingress gateway of type NodePort advertises the node port of its first port
            first_port = (
                tree.get_value(values, (*path[:-2], 0))
                if path[0] == "ingressGateways"
                else {"port": 443, "nodePort": number}
            )
            is_complete = first_port.get("port") and first_port.get("nodePort")
            type_path = (*section, "type")
            hint = set_to(type_path, "NodePort") if is_complete else remove(path).with_text("remove it")
            message = f"node port {number} has no effect on a ClusterIP Service"
            yield RuleFinding(message, (path, type_path), hint)


# labels in the chart's selectors
_SELECTOR_LABELS = ("app", "component", "release", "chart")


@rule("broken")
def label_of_the_chart(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`extraLabels` must not set `app`, `component`, `release` or `chart`, which the chart's selectors rely on."""
    for section in (section for section, default in schema.load_defaults().items() if "extraLabels" in default):
        labels = values[section]["extraLabels"] if section == "global" or facts.is_enabled(section) else None
        for key in _SELECTOR_LABELS:
            if isinstance(labels, Mapping) and key in labels:
                path, prefixed_key = (section, "extraLabels", key), f"example.com/{key}"
                message = f"the label {key} is reserved for the chart's selectors"
                hint = (remove(path) & set_to((section, "extraLabels", prefixed_key), labels[key])).with_text(
                    f"choose a different name, such as {prefixed_key}"
                )
                yield RuleFinding(message, (path,), hint)


@rule("warning")
def server_budget_below_quorum(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The PodDisruptionBudget must keep a quorum of servers running, because Consul needs it for every write."""
    budget, replicas = values["server"]["disruptionBudget"], to_int(values["server"]["replicas"])
    max_unavailable = to_int(budget["maxUnavailable"])
    if facts.server and budget["enabled"] and replicas > 1 and max_unavailable > (replicas - 1) // 2:
        path, tolerated = "server.disruptionBudget.maxUnavailable", (replicas - 1) // 2
        message = (
            f"the disruption budget allows {max_unavailable} of {replicas} servers to be unavailable, which "
            "would lose quorum"
        )
        hint = (remove(path) | set_to(path, tolerated)).with_text(f"remove it, or set it to {tolerated}")
        yield RuleFinding(message, (path, "server.replicas"), hint)


@rule("warning")
def injector_budget_given_twice(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A PodDisruptionBudget takes either `minAvailable` or `maxUnavailable`, not both."""
    budget = values["connectInject"]["disruptionBudget"]
    if facts.connect_inject and budget["enabled"] and budget["minAvailable"] and budget["maxUnavailable"]:
        max_path, min_path = (
            "connectInject.disruptionBudget.maxUnavailable",
            "connectInject.disruptionBudget.minAvailable",
        )
        yield RuleFinding(
            "the injector's disruption budget sets both minAvailable and maxUnavailable; only minAvailable is used",
            (max_path, min_path),
            (remove(max_path) | remove(min_path)).with_text("remove one of them"),
        )


@rule("warning")
def host_network_without_cluster_dns(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Pods with `hostNetwork` need `dnsPolicy: ClusterFirstWithHostNet` to resolve the server Service."""
    for section, is_enabled in (("client", facts.client), ("meshGateway", facts.mesh_gateway)):
        component = values[section]
        # agents with addresses in client.join do not need the servers' Service
        needs_service = facts.server and not (section == "client" and component["join"])
        if (
            is_enabled
            and needs_service
            and component["hostNetwork"]
            and component["dnsPolicy"] != "ClusterFirstWithHostNet"
        ):
            yield RuleFinding(
                f"{section} pods use the host network, so they cannot resolve the server Service",
                (f"{section}.hostNetwork", f"{section}.dnsPolicy"),
                set_to(f"{section}.dnsPolicy", "ClusterFirstWithHostNet"),
            )


def _read_node_selector(values: Values, component: str) -> dict[str, str]:
    """Return the node labels that the pods of servers or client agents are known to require."""
    overrides = as_map(as_map(values.get("pods")).get(component))
    selector = overrides.get("nodeSelector", values[component]["nodeSelector"])
    if isinstance(selector, str) and "{{" not in selector:
        with suppress(ValueError):
            selector = yaml12.parse_yaml(selector)
    return {
        label: value
        for label, value in as_map(selector).items()
        if isinstance(value, str) and re.fullmatch(r"[\w.-]*", value)
    }


def _list_shared_host_ports(values: Values, facts: Facts) -> list[int]:
    """Return the host ports of exposed servers that client agents also use."""
    client = values["client"]
    client_ports = {8500: facts.plain_http, 8501: facts.tls, 8502: True, 8600: client["hostNetwork"]}
    client_ports[8301] = client["exposeGossipPorts"] or client["hostNetwork"]
    server_ports = {8502, to_int(values["server"]["ports"]["serflan"]["port"])}
    if (facts.connect_inject or facts.sync_catalog) and consul_versions.is_consul_at_least("2.0"):
        server_ports.add(facts.api_port)
    return sorted(port for port in server_ports if client_ports.get(port))


@rule("broken")
def gossip_host_ports_clash(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A server and a client agent cannot run on the same node if they use the same host port.

    Client agents always use host port 8502 and the ports of their HTTP API. The rule does not apply if the node
    selectors require different values of the same label. If node selectors, affinity or taints may keep the pods apart
    in another way, this is only a warning.
    """
    client, server = values["client"], values["server"]
    if facts.server and facts.client and server["exposeGossipAndRPCPorts"]:
        client_labels, server_labels = _read_node_selector(values, "client"), _read_node_selector(values, "server")
        if any(server_labels.get(label, value) != value for label, value in client_labels.items()):
            return
        *others, last = map(str, _list_shared_host_ports(values, facts))
        ports = f"ports {', '.join(others)} and {last}" if others else f"port {last}"
        yield RuleFinding(
            f"servers and client agents both use host {ports}",
            ("server.exposeGossipAndRPCPorts", "client.enabled"),
            (set_to("client.enabled", False) | set_to("server.exposeGossipAndRPCPorts", False)).with_suffix(
                "; or make sure that no node matches both client.nodeSelector and server.nodeSelector"
                if client["nodeSelector"] and server["nodeSelector"]
                else "; or keep them on different nodes with client.nodeSelector and server.nodeSelector"
            ),
            is_uncertain=any(
                (client["nodeSelector"], client["affinity"], server["nodeSelector"], server["tolerations"])
            ),
        )


@rule("warning")
def exposed_servers_on_one_node(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Exposed servers all use the same host ports, so each needs its own node even without anti-affinity."""
    server = values["server"]
    exposed = facts.server and server["exposeGossipAndRPCPorts"]
    if exposed and not server["affinity"] and to_int(server["replicas"]) > 1:
        yield RuleFinding(
            f"{server['replicas']} exposed servers need {server['replicas']} nodes, because they all use the "
            "same host ports",
            ("server.exposeGossipAndRPCPorts", "server.affinity", "server.replicas"),
            set_to("server.exposeGossipAndRPCPorts", False).with_suffix(
                " if there are fewer nodes; otherwise remove server.affinity, whose default keeps the servers apart"
            ),
        )


@rule("warning")
def pod_security_policies_gone(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`global.enablePodSecurityPolicies` requires Kubernetes 1.24 or earlier; 1.25 removed PodSecurityPolicy."""
    if facts.pod_security_policies:
        message = "PodSecurityPolicy was removed in Kubernetes 1.25"
        hint = remove("global.enablePodSecurityPolicies").with_text(
            "remove it, and use Pod Security Admission: label the namespace with pod-security.kubernetes.io/enforce"
        )
        yield RuleFinding(message, ("global.enablePodSecurityPolicies",), hint)


# the chart's name without quotes, as in the servers' default affinity
_UNQUOTED_CHART_NAME = r':[ \t]+\{\{-?\s*(?:template|include)\s+"consul\.name"'


@rule("broken")
def name_read_as_number(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`nameOverride` must parse as a YAML string, because the default `server.affinity` contains it without quotes.

    If YAML parses the name as a number, a boolean or null, Kubernetes rejects the server StatefulSet.
    """
    name = values.get("nameOverride")
    if not facts.server or not isinstance(name, str) or not name:
        return
    affinity = facts.raw_values["server"]["affinity"]
    is_string = isinstance(helm_scalar.parse_plain_scalar(names.truncate_name(name)), str)
    if not is_string and isinstance(affinity, str) and re.search(_UNQUOTED_CHART_NAME, affinity):
        message = f"server.affinity contains nameOverride without quotes, and YAML does not parse {name} as a string"
        hint = set_to_user_choice("nameOverride", f"consul-{name}").with_text(
            f"choose a different name, such as consul-{name}"
        )
        yield RuleFinding(
            message, ("nameOverride", "server.affinity"), hint, expected="a name that YAML parses as a string"
        )


@rule("broken")
def mesh_gateway_port_unset(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The mesh gateway needs a container port, and Kubernetes rejects a port without a number."""
    if facts.mesh_gateway and values["meshGateway"].get("containerPort") is None:
        hint = remove("meshGateway.containerPort").with_suffix(" to use the default, 8443")
        yield RuleFinding("the mesh gateway has no container port", ("meshGateway.containerPort",), hint)
