"""Rules about the injector, gateways, catalog sync, the UI and telemetry."""

from collections.abc import Iterator
from itertools import count
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import Hint, Path
from chartgen.findings.hints import choose, remove, set_to, together, turn_on
from chartgen.rules.rule import Harmful, Refused, RuleFinding, Unwise, needs
from chartgen.rules.settings import Values, at, gateways, list_ingress_services, off, whole_number
from chartgen.schema import releases
from chartgen.schema.facts import Facts


def cni_without_injector(v: Values, s: Facts) -> Refused:
    """The CNI plug-in acts on pods that the injector has marked."""
    if s.cni and not v["connectInject"]["enabled"]:
        message = "the CNI plug-in is on, but the injector is off"
        yield needs("connectInject.cni.enabled", "connectInject.enabled", message)


def cni_on_some_nodes(v: Values, s: Facts) -> Unwise:
    """The CNI plug-in redirects the traffic of pods in the mesh, so it has to run on each node that they may run on."""
    pods = v.get("pods") or {}
    selector = (pods.get("defaults") or {}).get("nodeSelector")
    if s.cni and selector and "nodeSelector" not in (pods.get("cni") or {}):
        message = "the node selector for all pods also applies to the CNI plug-in, which then runs on these nodes only"
        hint = set_to("pods.cni.nodeSelector", None)
        yield RuleFinding(message, ("pods.defaults.nodeSelector", "connectInject.cni.enabled"), hint)


def _without_injector(v: Values, key: str, what: str) -> Iterator[RuleFinding]:
    if not v["connectInject"]["enabled"]:
        message = f"{what} on, but the injector that registers them in Consul is off"
        yield needs(f"{key}.enabled", "connectInject.enabled", message)


def mesh_gateway_without_injector(v: Values, s: Facts) -> Refused:
    """The injector's controllers register gateways in Consul."""
    if s.mesh_gateway:
        yield from _without_injector(v, "meshGateway", "mesh gateways are")


def ingress_gateway_without_injector(v: Values, s: Facts) -> Refused:
    """The injector's controllers register gateways in Consul."""
    if s.ingress_gateways:
        yield from _without_injector(v, "ingressGateways", "ingress gateways are")


def terminating_gateway_without_injector(v: Values, s: Facts) -> Refused:
    """The injector's controllers register gateways in Consul."""
    if s.terminating_gateways:
        yield from _without_injector(v, "terminatingGateways", "terminating gateways are")


def telemetry_collector_without_injector(v: Values, s: Facts) -> Refused:
    """The injector's controllers register the collector in Consul."""
    if s.telemetry_collector:
        yield from _without_injector(v, "telemetryCollector", "the pods of the telemetry collector are")


def gateways_with_dash_injector(v: Values, s: Facts) -> Harmful:
    """The injector's "-" means the value of global.enabled, which is off, while gateways that need the injector are
    on.

    With external servers this is only a warning, because the injector of another release in the cluster may
    register them.
    """
    on = [section for section in ("meshGateway", "ingressGateways", "terminatingGateways") if s.on(section)]
    if on and v["connectInject"]["enabled"] == "-" and not v["global"]["enabled"]:
        yield RuleFinding(
            'gateways are on, but the injector is off: its "-" means the value of global.enabled',
            (f"{on[0]}.enabled", "connectInject.enabled", "global.enabled"),
            set_to("connectInject.enabled", True),
            doubtful=s.external_servers,
        )


def component_with_dash_injector(v: Values, s: Facts) -> Unwise:
    """The CNI plugin and the telemetry collector need the injector. Its "-" means the value of global.enabled, which is
    false."""
    for path in ("connectInject.cni.enabled", "telemetryCollector.enabled"):
        if at(v, path) and v["connectInject"]["enabled"] == "-" and not s.connect_inject:
            message = f'{path} needs the injector, which is disabled: its "-" means the value of global.enabled'
            yield RuleFinding(
                message, (path, "connectInject.enabled"), set_to(path, False).but(", or enable the injector")
            )


def mesh_gateway_renamed_with_acls(v: Values, s: Facts) -> Refused:
    """The ACL job creates a token only for the default service name."""
    path, name = "meshGateway.consulServiceName", v["meshGateway"]["consulServiceName"]
    if s.mesh_gateway and s.acls and name not in ("", "mesh-gateway", None):
        message = "with ACLs on, the mesh gateway's service needs its default name"
        hint = (set_to(path, "mesh-gateway") | remove(path)).in_words("set it to mesh-gateway, or remove it")
        yield RuleFinding(message, (path, "global.acls.manageSystemACLs"), hint)


def mesh_service_name_empty(v: Values, s: Facts) -> Harmful:
    """A gateway cannot register in Consul without a name."""
    if s.mesh_gateway and not v["meshGateway"]["consulServiceName"]:
        hint = remove("meshGateway.consulServiceName").in_words("remove it: the default is mesh-gateway")
        yield RuleFinding("the mesh gateway's service has no name", ("meshGateway.consulServiceName",), hint)


def mesh_wan_static_without_address(v: Values, s: Facts) -> Refused:
    """The source Static needs an address."""
    wan = v["meshGateway"]["wanAddress"]
    is_read = s.mesh_gateway or v["connectInject"]["enabled"]
    if is_read and wan["source"] == "Static" and wan["static"] == "":
        message = "the mesh gateway is to advertise a static address, but none is set"
        hint = choose("meshGateway.wanAddress.static", "203.0.113.10")
        yield RuleFinding(message, ("meshGateway.wanAddress.source", "meshGateway.wanAddress.static"), hint)


def mesh_wan_unknown_source(v: Values, s: Facts) -> Harmful:
    """There are four sources for a gateway's address."""
    source = v["meshGateway"]["wanAddress"]["source"]
    if s.mesh_gateway and source not in ("NodeIP", "NodeName", "Static", "Service"):
        message = f"{source} is not a source for the gateway's address"
        yield RuleFinding(message, ("meshGateway.wanAddress.source",), expected="NodeIP, NodeName, Static or Service")


def mesh_wan_service_nodeport_unset(v: Values, s: Facts) -> Refused:
    """The gateway advertises this port, so it has to be fixed. Kubernetes would choose a random one."""
    gateway = v["meshGateway"]
    by_service = s.mesh_gateway and gateway["wanAddress"]["source"] == "Service"
    if by_service and gateway["service"]["type"] == "NodePort" and not gateway["service"]["nodePort"]:
        port = "meshGateway.service.nodePort"
        message = "the mesh gateway is to advertise a node port, but none is set"
        yield RuleFinding(message, ("meshGateway.service.type", port), choose(port, 30443))


def removed_mesh_global_mode(v: Values, s: Facts) -> Refused:
    """A ProxyDefaults resource now sets how services use mesh gateways."""
    if s.mesh_gateway and v["meshGateway"].get("globalMode"):
        yield RuleFinding("meshGateway.globalMode was removed", ("meshGateway.globalMode",))


def _names(v: Values, key: str) -> Iterator[RuleFinding]:
    seen: dict[Any, Path] = {}
    for path, gateway in gateways(v, key):
        name = gateway.get("name")
        hint = choose((*path, "name"), f"gateway-{path[-1]}").in_words("give each gateway a different name")
        if not name:
            yield RuleFinding("the gateway has no name", (path,), hint)
        elif name in seen:
            yield RuleFinding(f"two gateways have the name {name}", ((*path, "name"), (*seen[name], "name")), hint)
        seen.setdefault(name, path)


def ingress_names(v: Values, s: Facts) -> Refused:
    """An ingress gateway's objects and its service in Consul get its name."""
    if s.ingress_gateways:
        yield from _names(v, "ingressGateways")


def terminating_names(v: Values, s: Facts) -> Refused:
    """A terminating gateway's objects and its service in Consul get its name."""
    if s.terminating_gateways:
        yield from _names(v, "terminatingGateways")


def terminating_name_taken_by_ingress(v: Values, s: Facts) -> Refused:
    """Gateways of both kinds would create objects with the same names, and one would overwrite the other."""
    taken = {gateway.get("name"): path for path, gateway in gateways(v, "ingressGateways")}
    for path, gateway in gateways(v, "terminatingGateways") if s.terminating_gateways else ():
        name, place = gateway.get("name"), (*path, "name")
        if name and name in taken:
            hint = choose(place, f"{name}-out").in_words("rename one of them")
            yield RuleFinding(f"an ingress gateway has the name {name} too", (place, (*taken[name], "name")), hint)


def gateway_name_collides_with_component(v: Values, s: Facts) -> Harmful:
    """The gateway's objects would have the names of the component's objects and replace them."""
    for key in ("ingressGateways", "terminatingGateways"):
        for path, gateway in gateways(v, key) if s.on(key) else ():
            name, place = gateway.get("name"), (*path, "name")
            if name in bundle.table("object_names"):
                hint = choose(place, f"{name}-gateway").in_words("choose a different name")
                yield RuleFinding(f"{name} is the name of a component", (place,), hint)


# examples of numbers
_FREE = {"port": 8444, "nodePort": 30444}


def _numbered(ports: list[dict[str, Any] | None], position: int, key: str) -> list[dict[str, Any] | None]:
    """The ports of a gateway with an example of a number for one of them."""
    return [*ports[:position], {**(ports[position] or {}), key: _FREE[key]}, *ports[position + 1 :]]


def ingress_ports(v: Values, s: Facts) -> Refused:
    """A gateway advertises its first port, which needs a number."""
    for service in list_ingress_services(v) if s.ingress_gateways else ():
        number, ports = "nodePort" if service.type == "NodePort" else "port", service.ports
        own = (*service.gateway, "service", "ports")
        if not ports:
            hint = choose(own, [{"port": _FREE["port"], number: _FREE[number]}]).but(" to at least one port")
            yield RuleFinding(
                f"the ingress gateway {service.name} has no ports", (service.ports_path, service.gateway), hint
            )
        elif not (ports[0] or {}).get(number):
            hint = choose(own, _numbered(ports, 0, number)).but(
                f" to a list whose first entry has a {number}, which the gateway advertises"
            )
            message = f"the first port of the ingress gateway {service.name} has no {number}"
            yield RuleFinding(message, ((*service.ports_path, 0), service.gateway), hint)


def ingress_later_port_unset(v: Values, s: Facts) -> Harmful:
    """Kubernetes refuses a Service with a port that has no number."""
    for service in list_ingress_services(v) if s.ingress_gateways else ():
        for position, port in enumerate(service.ports):
            if position and not (port or {}).get("port"):
                hint = choose(service.ports_path, _numbered(service.ports, position, "port")).in_words("set port")
                message = f"a port of the ingress gateway {service.name} has no number"
                yield RuleFinding(message, ((*service.ports_path, position),), hint)


def collector_without_image(v: Values, s: Facts) -> Refused:
    """The telemetry collector has no default image."""
    if s.telemetry_collector and not v["telemetryCollector"]["image"]:
        hint = choose("telemetryCollector.image", schema.defaults()["telemetryCollector"]["image"])
        yield RuleFinding("the telemetry collector has no image", ("telemetryCollector.image",), hint, "an image")


def hide_hostname_without_agent_metrics(v: Values, s: Facts) -> Refused:
    """The option applies to the agents' own metrics, which are off."""
    metrics = v["global"]["metrics"]
    is_hidden = s.server and metrics["enabled"] and metrics["disableAgentHostName"]
    if is_hidden and not metrics["enableAgentMetrics"]:
        message = "disableAgentHostName is on, but the agent metrics that it applies to are off"
        yield needs("global.metrics.disableAgentHostName", "global.metrics.enableAgentMetrics", message)


def hide_hostname_without_metrics(v: Values, s: Facts) -> Refused:
    """Without global.metrics.enabled, the settings below it have no effect."""
    metrics = v["global"]["metrics"]
    is_hidden = s.server and not metrics["enabled"] and metrics["disableAgentHostName"]
    if is_hidden and metrics["enableAgentMetrics"]:
        message = "agent metrics are on, but metrics as a whole are off"
        yield needs("global.metrics.enableAgentMetrics", "global.metrics.enabled", message)


def _agent_metrics_on(v: Values) -> Hint:
    """Turns on what the agents' metrics need."""
    return turn_on(*off(v, "global.metrics.enabled", "global.metrics.enableAgentMetrics"))


def host_metrics_without_agent_metrics(v: Values, s: Facts) -> Unwise:
    """Host metrics are part of the agents' metrics, which are off. So the setting has no effect."""
    if s.server and v["global"]["metrics"]["enableHostMetrics"] and not s.agent_metrics:
        message = "host metrics are on, but the agent metrics that contain them are off"
        hint = _agent_metrics_on(v) | remove("global.metrics.enableHostMetrics")
        yield RuleFinding(message, ("global.metrics.enableHostMetrics", "global.metrics.enableAgentMetrics"), hint)


def datadog_without_agent_metrics(v: Values, s: Facts) -> Refused:
    """Datadog collects the metrics of the agents."""
    metrics = v["global"]["metrics"]
    if s.server and metrics["datadog"]["enabled"] and not s.agent_metrics:
        missing = "enableAgentMetrics" if metrics["enabled"] else "enabled"
        message = "Datadog is on, but the agents' metrics are off"
        hint = _agent_metrics_on(v) | set_to("global.metrics.datadog.enabled", False)
        yield RuleFinding(message, ("global.metrics.datadog.enabled", f"global.metrics.{missing}"), hint)


def datadog_two_collection_methods(v: Values, s: Facts) -> Refused:
    """Each metric would be counted twice."""
    datadog = v["global"]["metrics"]["datadog"]
    if s.server and datadog["dogstatsd"]["enabled"] and datadog["openMetricsPrometheus"]["enabled"]:
        one, other = (f"global.metrics.datadog.{method}.enabled" for method in ("dogstatsd", "openMetricsPrometheus"))
        hint = (set_to(one, False) | set_to(other, False)).in_words("turn one of the two off")
        yield RuleFinding("Datadog would get each metric twice", (one, other), hint)


def datadog_otlp_without_collector(v: Values, s: Facts) -> Refused:
    """The telemetry collector sends metrics over OTLP."""
    if s.server and v["global"]["metrics"]["datadog"]["otlp"]["enabled"] and not s.telemetry_collector:
        message = "OTLP is on, but the telemetry collector that uses it is off"
        yield needs("global.metrics.datadog.otlp.enabled", "telemetryCollector.enabled", message)


def datadog_otlp_unknown_protocol(v: Values, s: Facts) -> Refused:
    """The collector supports http and grpc."""
    protocol = v["global"]["metrics"]["datadog"]["otlp"]["protocol"]
    if s.server and str(protocol).lower() not in ("http", "grpc"):
        message = f"{protocol} is not a protocol of OTLP"
        yield RuleFinding(message, ("global.metrics.datadog.otlp.protocol",), expected="http or grpc")


def datadog_image_without_tag(v: Values, s: Facts) -> Refused:
    """Datadog shows the image's tag as the version."""
    if s.server and v["global"]["metrics"]["datadog"]["enabled"] and ":" not in str(v["global"]["image"]):
        message = "the image has no tag, which Datadog shows as the version"
        hint = choose("global.image", f"{v['global']['image']}:{releases.current().version}").in_words(
            "add a tag to global.image"
        )
        yield RuleFinding(message, ("global.image", "global.metrics.datadog.enabled"), hint)


def injector_replicas_none(v: Values, s: Facts) -> Harmful:
    """Without an injector, Kubernetes refuses new pods that need a sidecar, and the injector's disruption budget is
    negative.

    Without that budget this is only a warning, for an injector that is stopped on purpose.
    """
    path, inject = "connectInject.replicas", v["connectInject"]
    if s.connect_inject and inject["replicas"] is not None and whole_number(inject["replicas"]) < 1:
        hint = choose(path, 1).but(" to 1 or more") | set_to("connectInject.enabled", False)
        is_stopped = not inject["disruptionBudget"]["enabled"]
        yield RuleFinding("the injector is on, but has no replicas", (path,), hint, doubtful=is_stopped)


def injector_budget_blocks(v: Values, s: Facts) -> Unwise:
    """With two replicas, the disruption budget does not let any pod stop, so nodes cannot be drained."""
    inject = v["connectInject"]
    budget = inject["disruptionBudget"]
    replicas = whole_number(inject["replicas"])
    fixed = budget["maxUnavailable"] is not None or budget["minAvailable"] is not None
    if s.connect_inject and budget["enabled"] and not fixed and replicas == 2:
        message = "with 2 replicas, the injector's disruption budget does not let any pod stop"
        hint = set_to("connectInject.replicas", 3) | set_to("connectInject.disruptionBudget.maxUnavailable", 1)
        yield RuleFinding(message, ("connectInject.replicas", "connectInject.disruptionBudget.maxUnavailable"), hint)


def ui_ingress_with_moved_port(v: Values, s: Facts) -> Harmful:
    """The Ingress always uses ports 80 and 443 of the UI's Service."""
    port, used = v["ui"]["service"]["port"], (("http", 80, s.plain_http), ("https", 443, s.tls))
    moved = next((name for name, usual, on in used if on and whole_number(port[name]) != usual), "")
    if s.ui and v["ui"]["ingress"]["enabled"] and v["ui"]["service"]["enabled"] and moved:
        message = "the UI's Ingress uses port 80 or 443 of the Service, which has a different port"
        yield RuleFinding(message, (f"ui.service.port.{moved}", "ui.ingress.enabled"), remove("ui.service.port"))


def ui_ingress_without_hosts(v: Values, s: Facts) -> Harmful:
    """An Ingress without hosts has no rules, and Kubernetes refuses it."""
    ui = v["ui"]
    has_ingress = s.server and s.ui and ui["service"]["enabled"] and ui["ingress"]["enabled"]
    if has_ingress and not ui["ingress"]["hosts"]:
        yield RuleFinding(
            "the UI's Ingress has no hosts, and Kubernetes refuses it",
            ("ui.ingress.enabled", "ui.ingress.hosts"),
            choose("ui.ingress.hosts", [{"host": "consul.example.com"}]).in_words("list the hosts in ui.ingress.hosts"),
        )


def injection_without_client_grpc(v: Values, s: Facts) -> Unwise:
    """Sidecars communicate with client agents over gRPC."""
    if s.connect_inject and s.client and not v["client"]["grpc"]:
        message = "injection is on, but the client agents' gRPC port is off"
        yield RuleFinding(message, ("connectInject.enabled", "client.grpc"), set_to("client.grpc", True))


def mesh_gateway_address_of_node_unreachable(v: Values, s: Facts) -> Harmful:
    """The gateway advertises the address of its node, but no port of the node leads to the gateway."""
    gateway = v["meshGateway"]
    wan, service = gateway["wanAddress"], gateway["service"]
    opened = gateway["hostNetwork"] or gateway["hostPort"] or service["type"] in ("NodePort", "LoadBalancer")
    if s.mesh_gateway and wan["source"] in ("NodeIP", "NodeName") and not opened:
        yield RuleFinding(
            "the mesh gateway advertises its node's address, but no port of the node leads to it",
            ("meshGateway.wanAddress.source", "meshGateway.hostPort", "meshGateway.service.type"),
            set_to("meshGateway.hostPort", wan["port"]).but(", the port that the gateway advertises"),
        )


def mesh_gateway_advertises_closed_port(v: Values, s: Facts) -> Unwise:
    """With the source NodeIP or NodeName, other clusters dial the node at `wanAddress.port`, which is 443 by default.

    This is only a warning, because NAT or a load balancer on the nodes can forward that port.
    """
    gateway = v["meshGateway"]
    wan, service = gateway["wanAddress"], gateway["service"]
    if not s.mesh_gateway or wan["source"] not in ("NodeIP", "NodeName"):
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


def mesh_gateway_inside_only(v: Values, s: Facts) -> Unwise:
    """Other datacenters and peers cannot reach an address that only exists in this cluster."""
    gateway, world = v["meshGateway"], v["global"]
    outside = world["federation"]["enabled"] or world["peering"]["enabled"]
    by_service = s.mesh_gateway and outside and gateway["wanAddress"]["source"] == "Service"
    if by_service and gateway["service"]["type"] in ("ClusterIP", "", None):
        kind, source = "meshGateway.service.type", "meshGateway.wanAddress.source"
        message = "other clusters need the mesh gateway, but its Service only has an address in this cluster"
        hint = set_to(kind, "LoadBalancer").but(f", or choose a different {source}")
        yield RuleFinding(message, (kind, source), hint)


def api_gateway_instances_out_of_order(v: Values, s: Facts) -> Unwise:
    """The number of pods starts at the default and stays between the minimum and the maximum."""
    path = "connectInject.apiGateway.managedGatewayClass.deployment"
    keys = [f"{path}.{key}" for key in ("minInstances", "defaultInstances", "maxInstances")]
    given = [at(v, key) for key in keys]
    least, first, most = numbers = [*map(whole_number, given)]
    if s.connect_inject and None not in given and not least <= first <= most:
        message = f"an API gateway starts with {first} pods, but may have {least} to {most}"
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


def redirection_on_openshift_without_cni(v: Values, s: Facts) -> Unwise:
    """On OpenShift, pods cannot have the privileged init container that redirects their traffic."""
    redirected = "connectInject.transparentProxy.defaultEnabled"
    if s.connect_inject and s.openshift and not s.cni and at(v, redirected):
        message = "on OpenShift, transparent proxy needs the CNI plug-in, which is off"
        paths = ("global.openshift.enabled", "connectInject.cni.enabled", redirected)
        yield RuleFinding(message, paths, _CNI_ON_OPENSHIFT)


def consul_gateway_api_without_definitions(v: Values, s: Facts) -> Harmful:
    """The injector starts controllers for the Gateway API in Consul's own API group, and stops if the cluster does
    not have its custom resources.

    Only this chart installs them. On OpenShift, the settings in global.openshift decide about that, but global.crds
    starts the controllers too.
    """
    if not s.connect_inject or not s.consul_gateway_api or s.consul_gateway_definitions:
        return
    if s.gateway_api_managed:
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


def tcp_route_without_definition(v: Values, s: Facts) -> Unwise:
    """The injector watches TCPRoute resources, and stops if the cluster does not have that kind.

    Most installations of the Gateway API do not include it: before release 1.6 it is only in the experimental
    channel.
    """
    switch = f"{'global.openshift' if s.openshift else 'global'}.crds.enableTcpRoute"
    if not s.connect_inject or not s.watches_tcp_routes or s.tcp_route_there:
        return
    cause = (
        "global.installK8sNetworkingCRDs" if s.gateway_api_managed else "connectInject.apiGateway.manageExternalCRDs"
    )
    message = "the injector watches TCPRoute, but the chart does not install this custom resource"
    hint = set_to(switch, False).but(", or name the definitions of the cluster in global.crds.existing")
    yield RuleFinding(message, (cause, switch), hint)


# ports that sidecars use whatever the values are, from the code of the injector and of consul-dataplane. All
# sidecars use the first two; the others depend on transparent proxy, probes and annotations of the pod.
_ALWAYS = (20000, 19000)
_SIDECAR = {
    20000: "for requests from the mesh",
    19000: "for Envoy's administration",
    15001: "for requests to the mesh",
    21000: "for the check of the proxy's health",
    20300: "for liveness probes",
    20400: "for readiness probes",
    20500: "for startup probes",
}


def sidecar_listeners_on_one_port(v: Values, s: Facts) -> Harmful:
    """A sidecar cannot use a port twice: consul-dataplane stops, or Envoy refuses its configuration."""
    inject = v["connectInject"]
    metrics, lifecycle = inject["metrics"], inject["sidecarProxy"]["lifecycle"]
    measured = v["global"]["metrics"]["enabled"] if metrics["defaultEnabled"] == "-" else metrics["defaultEnabled"]
    listeners = {
        "connectInject.metrics.defaultPrometheusScrapePort": measured,
        "connectInject.metrics.defaultMergedMetricsPort": measured and metrics["defaultEnableMerging"],
        "connectInject.sidecarProxy.lifecycle.defaultGracefulPort": lifecycle["defaultEnabled"],
    }
    used = [whole_number(at(v, path)) for path in listeners]
    taken: dict[int, str] = {}
    for path, on in listeners.items():
        port = whole_number(at(v, path))
        if not s.connect_inject or not on or not port:
            continue
        free = next(number for number in count(port + 1) if number not in _SIDECAR and number not in used)
        if port in _SIDECAR:
            hint = choose(path, free).in_words("choose a free port")
            message = f"sidecars already use port {port} {_SIDECAR[port]}"
            yield RuleFinding(message, (path,), hint, doubtful=port not in _ALWAYS)
        elif port in taken:
            hint = choose(path, free).in_words("choose two different ports")
            yield RuleFinding(f"sidecars would use port {port} twice", (path, taken[port]), hint)
        taken.setdefault(port, path)
