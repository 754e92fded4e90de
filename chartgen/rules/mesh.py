"""Rules about the injector, gateways, catalog sync, the UI and telemetry."""

from collections.abc import Iterator
from itertools import count
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import Hint, Path
from chartgen.findings.hints import choose, remove, set_to, together, turn_on
from chartgen.rules.helpers import Values, at, gateways, list_ingress_services, off, whole_number
from chartgen.rules.rule import RuleFinding, needs, rule
from chartgen.schema import consul_versions
from chartgen.schema.facts import Facts


@rule("invalid")
def cni_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CNI plug-in acts on pods that the injector has marked."""
    if facts.cni and not values["connectInject"]["enabled"]:
        message = "the CNI plug-in is on, but the injector is off"
        yield needs("connectInject.cni.enabled", "connectInject.enabled", message)


@rule("warning")
def cni_on_some_nodes(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CNI plug-in redirects the traffic of pods in the mesh, so it has to run on each node that they may run on."""
    pods = values.get("pods") or {}
    selector = (pods.get("defaults") or {}).get("nodeSelector")
    if facts.cni and selector and "nodeSelector" not in (pods.get("cni") or {}):
        message = "the node selector for all pods also applies to the CNI plug-in, which then runs on these nodes only"
        hint = set_to("pods.cni.nodeSelector", None)
        yield RuleFinding(message, ("pods.defaults.nodeSelector", "connectInject.cni.enabled"), hint)


def _check_injector_enabled(values: Values, key: str, subject: str) -> Iterator[RuleFinding]:
    if not values["connectInject"]["enabled"]:
        message = f"{subject} on, but the injector that registers them in Consul is off"
        yield needs(f"{key}.enabled", "connectInject.enabled", message)


@rule("invalid")
def mesh_gateway_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector's controllers register gateways in Consul."""
    if facts.mesh_gateway:
        yield from _check_injector_enabled(values, "meshGateway", "mesh gateways are")


@rule("invalid")
def ingress_gateway_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector's controllers register gateways in Consul."""
    if facts.ingress_gateways:
        yield from _check_injector_enabled(values, "ingressGateways", "ingress gateways are")


@rule("invalid")
def terminating_gateway_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector's controllers register gateways in Consul."""
    if facts.terminating_gateways:
        yield from _check_injector_enabled(values, "terminatingGateways", "terminating gateways are")


@rule("invalid")
def telemetry_collector_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector's controllers register the collector in Consul."""
    if facts.telemetry_collector:
        yield from _check_injector_enabled(values, "telemetryCollector", "the pods of the telemetry collector are")


@rule("broken")
def gateways_with_dash_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector's "-" means the value of global.enabled, which is off, while gateways that need the injector are
    on.

    With external servers this is only a warning, because the injector of another release in the cluster may
    register them.
    """
    enabled_gateways = [
        section for section in ("meshGateway", "ingressGateways", "terminatingGateways") if facts.on(section)
    ]
    if enabled_gateways and values["connectInject"]["enabled"] == "-" and not values["global"]["enabled"]:
        yield RuleFinding(
            'gateways are on, but the injector is off: its "-" means the value of global.enabled',
            (f"{enabled_gateways[0]}.enabled", "connectInject.enabled", "global.enabled"),
            set_to("connectInject.enabled", True),
            doubtful=facts.external_servers,
        )


@rule("warning")
def component_with_dash_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CNI plugin and the telemetry collector need the injector. Its "-" means the value of global.enabled, which is
    false."""
    for path in ("connectInject.cni.enabled", "telemetryCollector.enabled"):
        if at(values, path) and values["connectInject"]["enabled"] == "-" and not facts.connect_inject:
            message = f'{path} needs the injector, which is disabled: its "-" means the value of global.enabled'
            yield RuleFinding(
                message, (path, "connectInject.enabled"), set_to(path, False).but(", or enable the injector")
            )


@rule("invalid")
def mesh_gateway_renamed_with_acls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The ACL job creates a token only for the default service name."""
    path, name = "meshGateway.consulServiceName", values["meshGateway"]["consulServiceName"]
    if facts.mesh_gateway and facts.acls and name not in ("", "mesh-gateway", None):
        message = "with ACLs on, the mesh gateway's service needs its default name"
        hint = (set_to(path, "mesh-gateway") | remove(path)).in_words("set it to mesh-gateway, or remove it")
        yield RuleFinding(message, (path, "global.acls.manageSystemACLs"), hint)


@rule("broken")
def mesh_service_name_empty(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A gateway cannot register in Consul without a name."""
    if facts.mesh_gateway and not values["meshGateway"]["consulServiceName"]:
        hint = remove("meshGateway.consulServiceName").in_words("remove it: the default is mesh-gateway")
        yield RuleFinding("the mesh gateway's service has no name", ("meshGateway.consulServiceName",), hint)


@rule("invalid")
def mesh_wan_static_without_address(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The source Static needs an address."""
    wan = values["meshGateway"]["wanAddress"]
    is_read = facts.mesh_gateway or values["connectInject"]["enabled"]
    if is_read and wan["source"] == "Static" and wan["static"] == "":
        message = "the mesh gateway is to advertise a static address, but none is set"
        hint = choose("meshGateway.wanAddress.static", "203.0.113.10")
        yield RuleFinding(message, ("meshGateway.wanAddress.source", "meshGateway.wanAddress.static"), hint)


@rule("broken")
def mesh_wan_unknown_source(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """There are four sources for a gateway's address."""
    source = values["meshGateway"]["wanAddress"]["source"]
    if facts.mesh_gateway and source not in ("NodeIP", "NodeName", "Static", "Service"):
        message = f"{source} is not a source for the gateway's address"
        yield RuleFinding(message, ("meshGateway.wanAddress.source",), expected="NodeIP, NodeName, Static or Service")


@rule("invalid")
def mesh_wan_service_nodeport_unset(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The gateway advertises this port, so it has to be fixed. Kubernetes would choose a random one."""
    gateway = values["meshGateway"]
    by_service = facts.mesh_gateway and gateway["wanAddress"]["source"] == "Service"
    if by_service and gateway["service"]["type"] == "NodePort" and not gateway["service"]["nodePort"]:
        port = "meshGateway.service.nodePort"
        message = "the mesh gateway is to advertise a node port, but none is set"
        yield RuleFinding(message, ("meshGateway.service.type", port), choose(port, 30443))


@rule("invalid")
def removed_mesh_global_mode(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A ProxyDefaults resource now sets how services use mesh gateways."""
    if facts.mesh_gateway and values["meshGateway"].get("globalMode"):
        yield RuleFinding("meshGateway.globalMode was removed", ("meshGateway.globalMode",))


def _check_gateway_names(values: Values, key: str) -> Iterator[RuleFinding]:
    seen: dict[Any, Path] = {}
    for path, gateway in gateways(values, key):
        name = gateway.get("name")
        hint = choose((*path, "name"), f"gateway-{path[-1]}").in_words("give each gateway a different name")
        if not name:
            yield RuleFinding("the gateway has no name", (path,), hint)
        elif name in seen:
            yield RuleFinding(f"two gateways have the name {name}", ((*path, "name"), (*seen[name], "name")), hint)
        seen.setdefault(name, path)


@rule("invalid")
def ingress_names(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An ingress gateway's objects and its service in Consul get its name."""
    if facts.ingress_gateways:
        yield from _check_gateway_names(values, "ingressGateways")


@rule("invalid")
def terminating_names(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A terminating gateway's objects and its service in Consul get its name."""
    if facts.terminating_gateways:
        yield from _check_gateway_names(values, "terminatingGateways")


@rule("invalid")
def terminating_name_taken_by_ingress(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Gateways of both kinds would create objects with the same names, and one would overwrite the other."""
    ingress_paths = {gateway.get("name"): path for path, gateway in gateways(values, "ingressGateways")}
    for path, gateway in gateways(values, "terminatingGateways") if facts.terminating_gateways else ():
        name, name_path = gateway.get("name"), (*path, "name")
        if name and name in ingress_paths:
            hint = choose(name_path, f"{name}-out").in_words("rename one of them")
            yield RuleFinding(
                f"an ingress gateway has the name {name} too", (name_path, (*ingress_paths[name], "name")), hint
            )


@rule("broken")
def gateway_name_collides_with_component(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The gateway's objects would have the names of the component's objects and replace them."""
    for key in ("ingressGateways", "terminatingGateways"):
        for path, gateway in gateways(values, key) if facts.on(key) else ():
            name, name_path = gateway.get("name"), (*path, "name")
            if name in bundle.table("object_names"):
                hint = choose(name_path, f"{name}-gateway").in_words("choose a different name")
                yield RuleFinding(f"{name} is the name of a component", (name_path,), hint)


# example port numbers for hints
_EXAMPLE_PORTS = {"port": 8444, "nodePort": 30444}


def _fill_example_port(ports: list[dict[str, Any] | None], position: int, key: str) -> list[dict[str, Any] | None]:
    """Return a copy of a gateway's ports with an example number for `key` in the entry at `position`."""
    return [*ports[:position], {**(ports[position] or {}), key: _EXAMPLE_PORTS[key]}, *ports[position + 1 :]]


@rule("invalid")
def ingress_ports(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A gateway advertises its first port, which needs a number."""
    for service in list_ingress_services(values) if facts.ingress_gateways else ():
        port_key, ports = "nodePort" if service.type == "NodePort" else "port", service.ports
        ports_path = (*service.gateway, "service", "ports")
        if not ports:
            hint = choose(ports_path, [{"port": _EXAMPLE_PORTS["port"], port_key: _EXAMPLE_PORTS[port_key]}]).but(
                " to at least one port"
            )
            yield RuleFinding(
                f"the ingress gateway {service.name} has no ports", (service.ports_path, service.gateway), hint
            )
        elif not (ports[0] or {}).get(port_key):
            hint = choose(ports_path, _fill_example_port(ports, 0, port_key)).but(
                f" to a list whose first entry has a {port_key}, which the gateway advertises"
            )
            message = f"the first port of the ingress gateway {service.name} has no {port_key}"
            yield RuleFinding(message, ((*service.ports_path, 0), service.gateway), hint)


@rule("broken")
def ingress_later_port_unset(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Kubernetes refuses a Service with a port that has no number."""
    for service in list_ingress_services(values) if facts.ingress_gateways else ():
        for position, port in enumerate(service.ports):
            if position and not (port or {}).get("port"):
                hint = choose(service.ports_path, _fill_example_port(service.ports, position, "port")).in_words(
                    "set port"
                )
                message = f"a port of the ingress gateway {service.name} has no number"
                yield RuleFinding(message, ((*service.ports_path, position),), hint)


@rule("invalid")
def collector_without_image(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The telemetry collector has no default image."""
    if facts.telemetry_collector and not values["telemetryCollector"]["image"]:
        hint = choose("telemetryCollector.image", schema.defaults()["telemetryCollector"]["image"])
        yield RuleFinding("the telemetry collector has no image", ("telemetryCollector.image",), hint, "an image")


@rule("invalid")
def hide_hostname_without_agent_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The option applies to the agents' own metrics, which are off."""
    metrics = values["global"]["metrics"]
    is_hidden = facts.server and metrics["enabled"] and metrics["disableAgentHostName"]
    if is_hidden and not metrics["enableAgentMetrics"]:
        message = "disableAgentHostName is on, but the agent metrics that it applies to are off"
        yield needs("global.metrics.disableAgentHostName", "global.metrics.enableAgentMetrics", message)


@rule("invalid")
def hide_hostname_without_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without global.metrics.enabled, the settings below it have no effect."""
    metrics = values["global"]["metrics"]
    is_hidden = facts.server and not metrics["enabled"] and metrics["disableAgentHostName"]
    if is_hidden and metrics["enableAgentMetrics"]:
        message = "agent metrics are on, but metrics as a whole are off"
        yield needs("global.metrics.enableAgentMetrics", "global.metrics.enabled", message)


def _suggest_agent_metrics(values: Values) -> Hint:
    """Return a hint to enable the values that agent metrics require."""
    return turn_on(*off(values, "global.metrics.enabled", "global.metrics.enableAgentMetrics"))


@rule("warning")
def host_metrics_without_agent_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Host metrics are part of the agents' metrics, which are off. So the setting has no effect."""
    if facts.server and values["global"]["metrics"]["enableHostMetrics"] and not facts.agent_metrics:
        message = "host metrics are on, but the agent metrics that contain them are off"
        hint = _suggest_agent_metrics(values) | remove("global.metrics.enableHostMetrics")
        yield RuleFinding(message, ("global.metrics.enableHostMetrics", "global.metrics.enableAgentMetrics"), hint)


@rule("invalid")
def datadog_without_agent_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Datadog collects the metrics of the agents."""
    metrics = values["global"]["metrics"]
    if facts.server and metrics["datadog"]["enabled"] and not facts.agent_metrics:
        missing = "enableAgentMetrics" if metrics["enabled"] else "enabled"
        message = "Datadog is on, but the agents' metrics are off"
        hint = _suggest_agent_metrics(values) | set_to("global.metrics.datadog.enabled", False)
        yield RuleFinding(message, ("global.metrics.datadog.enabled", f"global.metrics.{missing}"), hint)


@rule("invalid")
def datadog_two_collection_methods(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Each metric would be counted twice."""
    datadog = values["global"]["metrics"]["datadog"]
    if facts.server and datadog["dogstatsd"]["enabled"] and datadog["openMetricsPrometheus"]["enabled"]:
        dogstatsd_path, openmetrics_path = (
            f"global.metrics.datadog.{method}.enabled" for method in ("dogstatsd", "openMetricsPrometheus")
        )
        hint = (set_to(dogstatsd_path, False) | set_to(openmetrics_path, False)).in_words("turn one of the two off")
        yield RuleFinding("Datadog would get each metric twice", (dogstatsd_path, openmetrics_path), hint)


@rule("invalid")
def datadog_otlp_without_collector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The telemetry collector sends metrics over OTLP."""
    if facts.server and values["global"]["metrics"]["datadog"]["otlp"]["enabled"] and not facts.telemetry_collector:
        message = "OTLP is on, but the telemetry collector that uses it is off"
        yield needs("global.metrics.datadog.otlp.enabled", "telemetryCollector.enabled", message)


@rule("invalid")
def datadog_otlp_unknown_protocol(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The collector supports http and grpc."""
    protocol = values["global"]["metrics"]["datadog"]["otlp"]["protocol"]
    if facts.server and str(protocol).lower() not in ("http", "grpc"):
        message = f"{protocol} is not a protocol of OTLP"
        yield RuleFinding(message, ("global.metrics.datadog.otlp.protocol",), expected="http or grpc")


@rule("invalid")
def datadog_image_without_tag(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Datadog shows the image's tag as the version."""
    if facts.server and values["global"]["metrics"]["datadog"]["enabled"] and ":" not in str(values["global"]["image"]):
        message = "the image has no tag, which Datadog shows as the version"
        hint = choose("global.image", f"{values['global']['image']}:{consul_versions.current().version}").in_words(
            "add a tag to global.image"
        )
        yield RuleFinding(message, ("global.image", "global.metrics.datadog.enabled"), hint)


@rule("broken")
def injector_replicas_none(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without an injector, Kubernetes refuses new pods that need a sidecar, and the injector's disruption budget is
    negative.

    Without that budget this is only a warning, for an injector that is stopped on purpose.
    """
    path, inject = "connectInject.replicas", values["connectInject"]
    if facts.connect_inject and inject["replicas"] is not None and whole_number(inject["replicas"]) < 1:
        hint = choose(path, 1).but(" to 1 or more") | set_to("connectInject.enabled", False)
        is_stopped = not inject["disruptionBudget"]["enabled"]
        yield RuleFinding("the injector is on, but has no replicas", (path,), hint, doubtful=is_stopped)


@rule("warning")
def injector_budget_blocks(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With two replicas, the disruption budget does not let any pod stop, so nodes cannot be drained."""
    inject = values["connectInject"]
    budget = inject["disruptionBudget"]
    replicas = whole_number(inject["replicas"])
    is_explicit = budget["maxUnavailable"] is not None or budget["minAvailable"] is not None
    if facts.connect_inject and budget["enabled"] and not is_explicit and replicas == 2:
        message = "with 2 replicas, the injector's disruption budget does not let any pod stop"
        hint = set_to("connectInject.replicas", 3) | set_to("connectInject.disruptionBudget.maxUnavailable", 1)
        yield RuleFinding(message, ("connectInject.replicas", "connectInject.disruptionBudget.maxUnavailable"), hint)


@rule("broken")
def ui_ingress_with_moved_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Ingress always uses ports 80 and 443 of the UI's Service."""
    port, schemes = values["ui"]["service"]["port"], (("http", 80, facts.plain_http), ("https", 443, facts.tls))
    moved = next(
        (name for name, default_port, is_enabled in schemes if is_enabled and whole_number(port[name]) != default_port),
        "",
    )
    if facts.ui and values["ui"]["ingress"]["enabled"] and values["ui"]["service"]["enabled"] and moved:
        message = "the UI's Ingress uses port 80 or 443 of the Service, which has a different port"
        yield RuleFinding(message, (f"ui.service.port.{moved}", "ui.ingress.enabled"), remove("ui.service.port"))


@rule("broken")
def ui_ingress_without_hosts(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An Ingress without hosts has no rules, and Kubernetes refuses it."""
    ui = values["ui"]
    has_ingress = facts.server and facts.ui and ui["service"]["enabled"] and ui["ingress"]["enabled"]
    if has_ingress and not ui["ingress"]["hosts"]:
        yield RuleFinding(
            "the UI's Ingress has no hosts, and Kubernetes refuses it",
            ("ui.ingress.enabled", "ui.ingress.hosts"),
            choose("ui.ingress.hosts", [{"host": "consul.example.com"}]).in_words("list the hosts in ui.ingress.hosts"),
        )


@rule("warning")
def injection_without_client_grpc(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Sidecars communicate with client agents over gRPC."""
    if facts.connect_inject and facts.client and not values["client"]["grpc"]:
        message = "injection is on, but the client agents' gRPC port is off"
        yield RuleFinding(message, ("connectInject.enabled", "client.grpc"), set_to("client.grpc", True))


@rule("broken")
def mesh_gateway_address_of_node_unreachable(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The gateway advertises the address of its node, but no port of the node leads to the gateway."""
    gateway = values["meshGateway"]
    wan, service = gateway["wanAddress"], gateway["service"]
    is_reachable = gateway["hostNetwork"] or gateway["hostPort"] or service["type"] in ("NodePort", "LoadBalancer")
    if facts.mesh_gateway and wan["source"] in ("NodeIP", "NodeName") and not is_reachable:
        yield RuleFinding(
            "the mesh gateway advertises its node's address, but no port of the node leads to it",
            ("meshGateway.wanAddress.source", "meshGateway.hostPort", "meshGateway.service.type"),
            set_to("meshGateway.hostPort", wan["port"]).but(", the port that the gateway advertises"),
        )


@rule("warning")
def mesh_gateway_advertises_closed_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With the source NodeIP or NodeName, other clusters dial the node at `wanAddress.port`, which is 443 by default.

    This is only a warning, because NAT or a load balancer on the nodes can forward that port.
    """
    gateway = values["meshGateway"]
    wan, service = gateway["wanAddress"], gateway["service"]
    if not facts.mesh_gateway or wan["source"] not in ("NodeIP", "NodeName"):
        return
    has_node_port = service["type"] in ("NodePort", "LoadBalancer")
    ports = (
        gateway["hostNetwork"] and gateway["containerPort"],
        gateway["hostPort"],
        has_node_port and service["nodePort"],
    )
    open_ports, advertised = [whole_number(port) for port in ports if port], whole_number(wan["port"])
    # mesh-gateway-address-of-node-unreachable reports a node without any open port
    if advertised in open_ports or not (open_ports or has_node_port):
        return
    path, node_port = "meshGateway.wanAddress.port", "meshGateway.service.nodePort"
    if open_ports:
        actual, hint = f"port {open_ports[0]}", set_to(path, open_ports[0])
    else:
        actual = "a random node port"
        hint = (choose(node_port, 30443) & choose(path, 30443)).but(" to the same port, such as 30443")
    message = f"the mesh gateway advertises port {advertised} of its node, but is reachable there on {actual}"
    yield RuleFinding(message, (path, "meshGateway.wanAddress.source"), hint)


@rule("warning")
def mesh_gateway_inside_only(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Other datacenters and peers cannot reach an address that only exists in this cluster."""
    gateway, global_values = values["meshGateway"], values["global"]
    has_remote_clusters = global_values["federation"]["enabled"] or global_values["peering"]["enabled"]
    by_service = facts.mesh_gateway and has_remote_clusters and gateway["wanAddress"]["source"] == "Service"
    if by_service and gateway["service"]["type"] in ("ClusterIP", "", None):
        type_path, source_path = "meshGateway.service.type", "meshGateway.wanAddress.source"
        message = "other clusters need the mesh gateway, but its Service only has an address in this cluster"
        hint = set_to(type_path, "LoadBalancer").but(f", or choose a different {source_path}")
        yield RuleFinding(message, (type_path, source_path), hint)


@rule("warning")
def api_gateway_instances_out_of_order(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The number of pods starts at the default and stays between the minimum and the maximum."""
    path = "connectInject.apiGateway.managedGatewayClass.deployment"
    keys = [f"{path}.{key}" for key in ("minInstances", "defaultInstances", "maxInstances")]
    counts = [at(values, key) for key in keys]
    minimum, default, maximum = numbers = [*map(whole_number, counts)]
    if facts.connect_inject and None not in counts and not minimum <= default <= maximum:
        message = f"an API gateway starts with {default} pods, but may have {minimum} to {maximum}"
        hint = together(*map(set_to, keys, sorted(numbers))).in_words(
            "use minInstances <= defaultInstances <= maxInstances"
        )
        yield RuleFinding(message, (keys[1], keys[0], keys[2]), hint)


_CNI_ON_OPENSHIFT = (
    turn_on("connectInject.cni.enabled", "connectInject.cni.multus")
    & set_to("connectInject.cni.cniBinDir", "/var/lib/cni/bin")
    & set_to("connectInject.cni.cniNetDir", "/etc/kubernetes/cni/net.d")
).in_words(
    "set connectInject.cni.enabled: true, with multus: true, cniBinDir: /var/lib/cni/bin and cniNetDir: /etc/kubernetes/cni/net.d"
)


@rule("warning")
def redirection_on_openshift_without_cni(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """On OpenShift, pods cannot have the privileged init container that redirects their traffic."""
    proxy_path = "connectInject.transparentProxy.defaultEnabled"
    if facts.connect_inject and facts.openshift and not facts.cni and at(values, proxy_path):
        message = "on OpenShift, transparent proxy needs the CNI plug-in, which is off"
        paths = ("global.openshift.enabled", "connectInject.cni.enabled", proxy_path)
        yield RuleFinding(message, paths, _CNI_ON_OPENSHIFT)


@rule("broken")
def consul_gateway_api_without_definitions(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector starts controllers for the Gateway API in Consul's own API group, and stops if the cluster does
    not have its custom resources.

    Only this chart installs them. On OpenShift, the settings in global.openshift decide about that, but global.crds
    starts the controllers too.
    """
    if not facts.connect_inject or not facts.consul_gateway_api or facts.installs_consul_gateway_crds:
        return
    if facts.gateway_api_managed:
        yield RuleFinding(
            "the Gateway API in Consul's own group is on, but on OpenShift this setting does not install its custom resources",
            ("global.crds.consulapi.enabled", "global.openshift.crds.consulapi.enabled"),
            set_to("global.openshift.crds.consulapi.enabled", True).but(" instead"),
        )
    else:
        yield RuleFinding(
            "the Gateway API in Consul's own group is on, but the chart does not install its custom resources",
            ("global.crds.consulapi.enabled", "connectInject.apiGateway.manageExternalCRDs"),
            set_to("connectInject.apiGateway.manageNonStandardCRDs", True),
        )


@rule("warning")
def tcp_route_without_definition(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector watches TCPRoute resources, and stops if the cluster does not have that kind.

    Most installations of the Gateway API do not include it: before release 1.6 it is only in the experimental
    channel.
    """
    enable_path = f"{'global.openshift' if facts.openshift else 'global'}.crds.enableTcpRoute"
    if not facts.connect_inject or not facts.watches_tcp_routes or facts.has_tcp_route_crd:
        return
    cause = (
        "global.installK8sNetworkingCRDs"
        if facts.gateway_api_managed
        else "connectInject.apiGateway.manageExternalCRDs"
    )
    message = "the injector watches TCPRoute, but the chart does not install this custom resource"
    hint = set_to(enable_path, False).but(", or name the definitions of the cluster in global.crds.existing")
    yield RuleFinding(message, (cause, enable_path), hint)


# Ports that sidecars use regardless of the values, from the source of the injector and consul-dataplane. Every sidecar
# uses the first two; the others depend on transparent proxy, probes and pod annotations.
_ALWAYS_USED_PORTS = (20000, 19000)
_SIDECAR_PORTS = {
    20000: "for requests from the mesh",
    19000: "for Envoy's administration",
    15001: "for requests to the mesh",
    21000: "for the check of the proxy's health",
    20300: "for liveness probes",
    20400: "for readiness probes",
    20500: "for startup probes",
}


@rule("broken")
def sidecar_listeners_on_one_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A sidecar cannot use a port twice: consul-dataplane stops, or Envoy refuses its configuration."""
    inject = values["connectInject"]
    metrics, lifecycle = inject["metrics"], inject["sidecarProxy"]["lifecycle"]
    has_metrics = (
        values["global"]["metrics"]["enabled"] if metrics["defaultEnabled"] == "-" else metrics["defaultEnabled"]
    )
    listeners = {
        "connectInject.metrics.defaultPrometheusScrapePort": has_metrics,
        "connectInject.metrics.defaultMergedMetricsPort": has_metrics and metrics["defaultEnableMerging"],
        "connectInject.sidecarProxy.lifecycle.defaultGracefulPort": lifecycle["defaultEnabled"],
    }
    used = [whole_number(at(values, path)) for path in listeners]
    taken: dict[int, str] = {}
    for path, is_enabled in listeners.items():
        port = whole_number(at(values, path))
        if not facts.connect_inject or not is_enabled or not port:
            continue
        free_port = next(number for number in count(port + 1) if number not in _SIDECAR_PORTS and number not in used)
        if port in _SIDECAR_PORTS:
            hint = choose(path, free_port).in_words("choose a free port")
            message = f"sidecars already use port {port} {_SIDECAR_PORTS[port]}"
            yield RuleFinding(message, (path,), hint, doubtful=port not in _ALWAYS_USED_PORTS)
        elif port in taken:
            hint = choose(path, free_port).in_words("choose two different ports")
            yield RuleFinding(f"sidecars would use port {port} twice", (path, taken[port]), hint)
        taken.setdefault(port, path)
