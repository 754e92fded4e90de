"""Rules about settings that Kubernetes refuses or understands differently."""

import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any, TypeAlias

from chartgen import schema
from chartgen.findings import Hint, Path, dotted
from chartgen.findings.hints import choose, remove, set_to
from chartgen.kubernetes.formats import amount
from chartgen.kubernetes.parts import mapped
from chartgen.rules.rule import Harmful, RuleFinding, Unwise
from chartgen.rules.settings import Values, at, list_ingress_services, whole_number
from chartgen.schema import names
from chartgen.schema.facts import Facts
from chartgen.values import helm_scalar, tree

_MIB = 1024**2
# fields that only the `securityContext` of a container has
_CONTAINER_ONLY = ("allowPrivilegeEscalation", "capabilities", "privileged", "procMount", "readOnlyRootFilesystem")


def switches(v: Values, s: Facts) -> Mapping[Path, Callable[[], Any]]:
    """For sections and parts of them, functions that tell whether the chart uses them."""
    return {
        ("global", "acls"): lambda: s.acl_init, ("server",): lambda: s.server, ("client",): lambda: s.client,
        ("syncCatalog",): lambda: s.sync_catalog, ("connectInject",): lambda: s.connect_inject,
        ("webhookCertManager",): lambda: s.connect_inject, ("meshGateway",): lambda: s.mesh_gateway,
        ("ingressGateways",): lambda: s.ingress_gateways, ("terminatingGateways",): lambda: s.terminating_gateways,
        ("telemetryCollector",): lambda: s.telemetry_collector, ("dns",): lambda: s.dns or s.dns_proxy,
        ("server", "snapshotAgent"): lambda: v["server"]["snapshotAgent"]["enabled"],
        ("server", "exposeService"): lambda: s.expose_servers,
        ("server", "securityContext"): lambda: not s.openshift,
        ("server", "containerSecurityContext", "aclInit"): lambda: s.acl_init,
        ("server", "containerSecurityContext", "tlsInit"): lambda: s.tls_init,
        ("client", "securityContext"): lambda: not s.openshift,
        ("client", "containerSecurityContext"): lambda: not s.openshift,
        ("client", "containerSecurityContext", "aclInit"): lambda: s.acls,
        ("client", "containerSecurityContext", "tlsInit"): lambda: s.tls,
        ("connectInject", "cni"): lambda: s.cni, ("ui",): lambda: s.server and s.ui,
        ("ui", "service"): lambda: v["ui"]["service"]["enabled"],
        ("ui", "ingress"): lambda: v["ui"]["ingress"]["enabled"] and v["ui"]["service"]["enabled"],
    }  # fmt: skip


_Resources: TypeAlias = tuple[tuple[Path, Mapping[str, Any]], ...]


def _resources(v: Values, s: Facts) -> Iterator[tuple[Path, Mapping[str, Any]]]:
    on, known = switches(v, s), dict[Path, bool]()
    for path, resources in s.resources:
        above = path[:-1]
        if above not in known:
            known[above] = all(on[path[:size]]() for size in range(1, len(path)) if path[:size] in on)
        if known[above]:
            yield path, resources


def requests_above_limits(v: Values, s: Facts) -> Harmful:
    """Kubernetes refuses a container whose request exceeds its limit. A limit that is not set has a default."""
    for path, resources in _resources(v, s):
        requests, limits = resources.get("requests") or {}, resources.get("limits") or {}
        for name in requests if isinstance(limits, Mapping) and isinstance(requests, Mapping) else ():
            requested, limit = amount(requests[name]), amount(limits.get(name))
            if name == "memory" and limit and limit < _MIB:
                # its unit is missing
                continue
            if requested is not None and limit is not None and requested > limit:
                message = f"{dotted(path)} requests more {name} ({requests[name]}) than its limit ({limits[name]})"
                above, below = (*path, "requests", name), (*path, "limits", name)
                hint = (set_to(below, requests[name]) | set_to(below, None)).in_words(
                    f"raise limits.{name} too, or set it to null for no limit"
                )
                yield RuleFinding(message, (above, below), hint)


def _with_unit(memory: Any) -> str:
    """The amount of memory that was most likely meant by one that is far too small for a container."""
    number = float(re.findall(r"[0-9.]+", str(memory))[0])
    # gibibytes, mebibytes or kibibytes
    return f"{round(number * 1024 if number < 32 else number if number < 32 * 1024 else number / 1024)}Mi"


def memory_without_unit(v: Values, s: Facts) -> Harmful:
    """A number without a unit is in bytes, and `m` means thousandths. No container starts with so little memory."""
    for path, resources in _resources(v, s):
        for kind in ("requests", "limits"):
            memory = mapped(resources.get(kind)).get("memory")
            size = amount(memory)
            if size is not None and 0 < size < _MIB:
                message = f"{dotted((*path, kind, 'memory'))} is less than 1 MiB"
                hint = choose((*path, kind, "memory"), _with_unit(memory)).in_words(f"write {_with_unit(memory)}")
                yield RuleFinding(message, ((*path, kind, "memory"),), hint)


def server_storage_unset(v: Values, s: Facts) -> Harmful:
    """Each server needs a volume with a size, otherwise Kubernetes refuses the servers."""
    if s.server and not amount(v["server"]["storage"] or 0):
        yield RuleFinding(
            "the servers' volumes have no size", ("server.storage",), set_to("server.storage", "10Gi").but(" or more")
        )


def container_security_in_pod(v: Values, s: Facts) -> Harmful:
    """The jobs for ACLs and TLS use these settings for their pod too, and a pod does not have all of the fields."""
    for name, on in (("aclInit", s.acl_init), ("tlsInit", s.tls_init)):
        given = v["server"]["containerSecurityContext"][name]
        for field in _CONTAINER_ONLY if on and isinstance(given, Mapping) else ():
            if given.get(field) is not None:
                path = ("server", "containerSecurityContext", name, field)
                yield RuleFinding(
                    f"{field} only exists for containers, and the chart sets it for the job's pod too, which Kubernetes refuses",
                    (path,),
                    remove(path).in_words("remove it: the job's container does not need it"),
                )


def server_storage_too_small(v: Values, s: Facts) -> Unwise:
    """Consul's log alone has files of 64 MiB. A number without a unit is in bytes."""
    size = amount(v["server"]["storage"])
    if s.server and size and size < 64 * _MIB:
        hint = set_to("server.storage", "10Gi").in_words("use 10Gi or more")
        yield RuleFinding(f"{v['server']['storage']} is too small for a server's volume", ("server.storage",), hint)


# the usual range
_NODE_PORTS = range(30000, 32768)
NodePort: TypeAlias = tuple[Path, Any, str]


def _node_ports(v: Values, s: Facts) -> Iterator[NodePort]:
    """(path, number, type of the Service) of each node port in components that are on."""
    found: list[str] = []
    if s.expose_servers:
        found += [f"server.exposeService.nodePort.{name}" for name in v["server"]["exposeService"]["nodePort"]]
    if s.ui and v["ui"]["service"]["enabled"]:
        found += [f"ui.service.nodePort.{name}" for name, on in (("http", s.plain_http), ("https", s.tls)) if on]
    if s.mesh_gateway:
        found.append("meshGateway.service.nodePort")
    for path in found:
        if number := at(v, path):
            kind = at(v, f"{path.partition('.nodePort')[0]}.type")
            yield tuple(path.split(".")), number, kind or "ClusterIP"
    if s.ingress_gateways:
        for service in list_ingress_services(v):
            for position, port in enumerate(service.ports):
                if isinstance(port, Mapping) and port.get("nodePort"):
                    yield (*service.ports_path, position, "nodePort"), port["nodePort"], service.type


def node_port_repeated(v: Values, s: Facts) -> Harmful:
    """Two ports of Services cannot have the same node port."""
    taken: dict[Any, Path] = {}
    given = [*_node_ports(v, s)]
    for path, number, kind in given:
        if kind != "ClusterIP" and number in taken:
            free = next(port for port in _NODE_PORTS if port not in [other for _, other, _ in given])
            hint = choose(path, free).in_words("choose a different number")
            if path == taken[number]:
                hint = Hint("several gateways inherit it: give each gateway its own service.ports")
            yield RuleFinding(f"node port {number} is used twice", (path, taken[number]), hint)
        if kind != "ClusterIP":
            taken.setdefault(number, path)


def node_port_out_of_range(v: Values, s: Facts) -> Unwise:
    """Node ports are between 30000 and 32767, unless the API server has a different range."""
    for path, number in {path: number for path, number, _ in _node_ports(v, s)}.items():
        if isinstance(number, int) and number not in _NODE_PORTS:
            # gateways advertise theirs
            is_needed = path[0] in ("meshGateway", "ingressGateways")
            hint = choose(path, _NODE_PORTS[number % len(_NODE_PORTS)]).in_words("use 30000 to 32767")
            if not is_needed:
                hint |= set_to(path, None).in_words("null to let Kubernetes choose")
            yield RuleFinding(f"node port {number} is outside the usual range", (path,), hint)


def node_port_of_cluster_ip(v: Values, s: Facts) -> Unwise:
    """Only Services of type NodePort and LoadBalancer have node ports. The chart ignores them for other types."""
    node_ports = [*_node_ports(v, s)]
    # gateways of several types can inherit the same port
    used = {path for path, _, kind in node_ports if kind != "ClusterIP"}
    for path, number in {path: number for path, number, _ in node_ports}.items():
        # the chart does not ignore that of the mesh gateway, and Kubernetes refuses it
        if path not in used and path[0] != "meshGateway":
            section = path[: path.index("service") + 1] if "service" in path else path[:2]
            # an ingress gateway of type NodePort advertises the node port of its first port
            first = tree.at(v, (*path[:-2], 0)) if path[0] == "ingressGateways" else {"port": 443, "nodePort": number}
            is_enough = first.get("port") and first.get("nodePort")
            kind_at = (*section, "type")
            hint = set_to(kind_at, "NodePort") if is_enough else remove(path).in_words("remove it")
            message = f"node port {number} is set, but the Service has the type ClusterIP"
            yield RuleFinding(message, (path, kind_at), hint)


# labels in the chart's selectors
_OWN_LABELS = ("app", "component", "release", "chart")


def label_of_the_chart(v: Values, s: Facts) -> Harmful:
    """Services and controllers find their pods by these labels. With a different value they find none."""
    for section in (section for section, default in schema.defaults().items() if "extraLabels" in default):
        labels = v[section]["extraLabels"] if section == "global" or s.on(section) else None
        for key in _OWN_LABELS:
            if isinstance(labels, Mapping) and key in labels:
                path, other = (section, "extraLabels", key), f"example.com/{key}"
                message = f"the chart's selectors use the label {key}"
                hint = (remove(path) & set_to((section, "extraLabels", other), labels[key])).in_words(
                    f"choose a different name, such as {other}"
                )
                yield RuleFinding(message, (path,), hint)


def server_budget_below_quorum(v: Values, s: Facts) -> Unwise:
    """Consul needs a majority of the servers for every write."""
    budget, replicas = v["server"]["disruptionBudget"], whole_number(v["server"]["replicas"])
    down = whole_number(budget["maxUnavailable"])
    if s.server and budget["enabled"] and replicas > 1 and down > (replicas - 1) // 2:
        path, most = "server.disruptionBudget.maxUnavailable", (replicas - 1) // 2
        message = f"{down} of {replicas} servers may stop at the same time, and the others are not a majority"
        hint = (remove(path) | set_to(path, most)).in_words(f"remove it, or set it to {most}")
        yield RuleFinding(message, (path, "server.replicas"), hint)


def injector_budget_given_twice(v: Values, s: Facts) -> Unwise:
    """A disruption budget has either the number of pods that stay or the number that may stop."""
    budget = v["connectInject"]["disruptionBudget"]
    if s.connect_inject and budget["enabled"] and budget["minAvailable"] and budget["maxUnavailable"]:
        one, other = "connectInject.disruptionBudget.maxUnavailable", "connectInject.disruptionBudget.minAvailable"
        yield RuleFinding(
            "the injector's disruption budget has both minAvailable and maxUnavailable, and only minAvailable is used",
            (one, other),
            (remove(one) | remove(other)).in_words("keep one of the two"),
        )


def host_network_without_cluster_dns(v: Values, s: Facts) -> Unwise:
    """A pod in its node's network uses the node's DNS, which does not know the cluster's Services."""
    for section, on in (("client", s.client), ("meshGateway", s.mesh_gateway)):
        values = v[section]
        # agents with addresses in client.join do not need the servers' Service
        needs = s.server and not (section == "client" and values["join"])
        if on and needs and values["hostNetwork"] and values["dnsPolicy"] != "ClusterFirstWithHostNet":
            yield RuleFinding(
                f"the pods of {section} use the nodes' network, and cannot resolve the name of the servers' Service",
                (f"{section}.hostNetwork", f"{section}.dnsPolicy"),
                set_to(f"{section}.dnsPolicy", "ClusterFirstWithHostNet"),
            )


def gossip_host_ports_clash(v: Values, s: Facts) -> Harmful:
    """Two pods cannot use the same port of a node, so a server and a client agent could not run there together.

    Client agents always use port 8502 of their node. If node selectors, affinity or taints keep the pods apart, this is only a
    warning.
    """
    client, server = v["client"], v["server"]
    if s.server and s.client and server["exposeGossipAndRPCPorts"]:
        both = client["exposeGossipPorts"] and whole_number(server["ports"]["serflan"]["port"]) == 8301
        yield RuleFinding(
            f"servers and client agents both use port 8502{' and port 8301' if both else ''} of their node",
            ("server.exposeGossipAndRPCPorts", "client.enabled"),
            (set_to("client.enabled", False) | set_to("server.exposeGossipAndRPCPorts", False)).but(
                "; or keep them on different nodes with client.nodeSelector and server.nodeSelector"
            ),
            doubtful=any((client["nodeSelector"], client["affinity"], server["nodeSelector"], server["tolerations"])),
        )


def exposed_servers_on_one_node(v: Values, s: Facts) -> Unwise:
    """Exposed servers all open the same ports of their node, so no two of them fit on one node. No affinity changes that."""
    server = v["server"]
    exposed = s.server and server["exposeGossipAndRPCPorts"]
    if exposed and not server["affinity"] and whole_number(server["replicas"]) > 1:
        yield RuleFinding(
            f"{server['replicas']} exposed servers need {server['replicas']} nodes, as all open the same ports of their node",
            ("server.exposeGossipAndRPCPorts", "server.affinity", "server.replicas"),
            set_to("server.exposeGossipAndRPCPorts", False).but(
                " if there are fewer nodes; otherwise remove server.affinity, whose default keeps the servers apart"
            ),
        )


def pod_security_policies_gone(v: Values, s: Facts) -> Unwise:
    """Kubernetes 1.25 and later do not have PodSecurityPolicy and refuse these objects."""
    if s.pod_security_policies:
        message = "pod security policies only exist up to Kubernetes 1.24"
        hint = remove("global.enablePodSecurityPolicies").in_words(
            "remove it, and use Pod Security Admission: label the namespace with pod-security.kubernetes.io/enforce"
        )
        yield RuleFinding(message, ("global.enablePodSecurityPolicies",), hint)


# the chart's name without quotes, as in the servers' default affinity
_BARE_NAME = r':[ \t]+\{\{-?\s*(?:template|include)\s+"consul\.name"'


def name_read_as_number(v: Values, s: Facts) -> Harmful:
    """The servers' default affinity selects pods by the chart's name, without quotes around it.

    If YAML reads the name as a number, a boolean or null, Kubernetes refuses the servers.
    """
    name = v.get("nameOverride")
    if not s.server or not isinstance(name, str) or not name:
        return
    affinity = s.written["server"]["affinity"]
    is_text = isinstance(helm_scalar.plain(names.short(name)), str)
    if not is_text and isinstance(affinity, str) and re.search(_BARE_NAME, affinity):
        message = f"server.affinity contains nameOverride without quotes, and YAML does not read {name} as text"
        hint = choose("nameOverride", f"consul-{name}").in_words(f"choose a different name, such as consul-{name}")
        yield RuleFinding(message, ("nameOverride", "server.affinity"), hint, expected="a name that YAML reads as text")


def mesh_gateway_port_unset(v: Values, s: Facts) -> Harmful:
    """A gateway listens on a port of its pod, and Kubernetes refuses a port without a number."""
    if s.mesh_gateway and v["meshGateway"].get("containerPort") is None:
        hint = remove("meshGateway.containerPort").but(": the default is 8443")
        yield RuleFinding("the mesh gateways have no port", ("meshGateway.containerPort",), hint)
