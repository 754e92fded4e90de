"""Rules about the injector, gateways, catalog sync, the UI and telemetry."""

from collections.abc import Iterator
from itertools import count
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import KeyPath
from chartgen.findings.hints import combine_hints, enable, remove, set_to, set_to_user_choice
from chartgen.rules.helpers import Values, get_value, iter_gateways, iter_ingress_services, to_int
from chartgen.rules.rule import RuleFinding, report_missing_dependency, rule, suggest_agent_metrics
from chartgen.schema import consul_versions
from chartgen.schema.facts import Facts


@rule("invalid")
def cni_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CNI plugin requires the injector, because it acts only on injected pods."""
    if facts.cni and not values["connectInject"]["enabled"]:
        message = "the CNI plugin requires the injector, which is disabled"
        yield report_missing_dependency("connectInject.cni.enabled", "connectInject.enabled", message)


@rule("warning")
def cni_on_some_nodes(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CNI plugin redirects the traffic of injected pods, so it must run on every node that can host them."""
    pods = values.get("pods") or {}
    selector = (pods.get("defaults") or {}).get("nodeSelector")
    if facts.cni and selector and "nodeSelector" not in (pods.get("cni") or {}):
        message = "pods.defaults.nodeSelector also applies to the CNI plugin, so it will run only on the selected nodes"
        hint = set_to("pods.cni.nodeSelector", None)
        yield RuleFinding(message, ("pods.defaults.nodeSelector", "connectInject.cni.enabled"), hint)


def _check_injector_enabled(values: Values, key: str, subject: str) -> Iterator[RuleFinding]:
    """Report that the component at `key` requires the injector, if the injector is disabled."""
    if not values["connectInject"]["enabled"]:
        message = f"{subject} the injector, which is disabled"
        yield report_missing_dependency(f"{key}.enabled", "connectInject.enabled", message)


@rule("invalid")
def mesh_gateway_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Mesh gateways require the injector, which registers them in Consul."""
    if facts.mesh_gateway:
        yield from _check_injector_enabled(values, "meshGateway", "mesh gateways require")


@rule("invalid")
def ingress_gateway_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Ingress gateways require the injector, which registers them in Consul."""
    if facts.ingress_gateways:
        yield from _check_injector_enabled(values, "ingressGateways", "ingress gateways require")


@rule("invalid")
def terminating_gateway_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Terminating gateways require the injector, which registers them in Consul."""
    if facts.terminating_gateways:
        yield from _check_injector_enabled(values, "terminatingGateways", "terminating gateways require")


@rule("invalid")
def telemetry_collector_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The telemetry collector requires the injector, which registers it in Consul."""
    if facts.telemetry_collector:
        yield from _check_injector_enabled(values, "telemetryCollector", "the telemetry collector requires")


@rule("broken")
def gateways_with_dash_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Gateways require the injector, but `connectInject.enabled: "-"` inherits `global.enabled`, which is false.

    With external servers this is only a warning, because the injector of another Helm release in the cluster may
    register the gateways.
    """
    enabled_gateways = [
        section for section in ("meshGateway", "ingressGateways", "terminatingGateways") if facts.is_enabled(section)
    ]
    if enabled_gateways and values["connectInject"]["enabled"] == "-" and not values["global"]["enabled"]:
        yield RuleFinding(
            "gateways require the injector, which is disabled: "
            'connectInject.enabled is "-" and global.enabled is false',
            (f"{enabled_gateways[0]}.enabled", "connectInject.enabled", "global.enabled"),
            set_to("connectInject.enabled", True),
            is_uncertain=facts.external_servers,
        )


@rule("warning")
def component_with_dash_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CNI plugin and the telemetry collector require the injector.

    With `connectInject.enabled: "-"`, the injector is disabled if `global.enabled` is false.
    """
    for path in ("connectInject.cni.enabled", "telemetryCollector.enabled"):
        if get_value(values, path) and values["connectInject"]["enabled"] == "-" and not facts.connect_inject:
            message = (
                f"{path} requires the injector, which is disabled: "
                'connectInject.enabled is "-" and global.enabled is false'
            )
            yield RuleFinding(
                message, (path, "connectInject.enabled"), set_to(path, False).with_suffix(", or enable the injector")
            )


@rule("invalid")
def mesh_gateway_renamed_with_acls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With ACLs, the mesh gateway's service name must be `mesh-gateway`, the only name that gets a token."""
    path, name = "meshGateway.consulServiceName", values["meshGateway"]["consulServiceName"]
    if facts.mesh_gateway and facts.acls and name not in ("", "mesh-gateway", None):
        message = "with ACLs enabled, the mesh gateway must use its default service name"
        hint = (set_to(path, "mesh-gateway") | remove(path)).with_text("set it to mesh-gateway, or remove it")
        yield RuleFinding(message, (path, "global.acls.manageSystemACLs"), hint)


@rule("broken")
def mesh_service_name_empty(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The mesh gateway needs a service name to register in Consul."""
    if facts.mesh_gateway and not values["meshGateway"]["consulServiceName"]:
        hint = remove("meshGateway.consulServiceName").with_text("remove it to use the default, mesh-gateway")
        yield RuleFinding("the mesh gateway's service name is empty", ("meshGateway.consulServiceName",), hint)


@rule("invalid")
def mesh_wan_static_without_address(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The WAN address source `Static` requires an address in `meshGateway.wanAddress.static`."""
    wan = values["meshGateway"]["wanAddress"]
    is_used = facts.mesh_gateway or values["connectInject"]["enabled"]
    if is_used and wan["source"] == "Static" and wan["static"] == "":
        message = "the mesh gateway's WAN address source is Static, but no address is set"
        hint = set_to_user_choice("meshGateway.wanAddress.static", "203.0.113.10")
        yield RuleFinding(message, ("meshGateway.wanAddress.source", "meshGateway.wanAddress.static"), hint)


@rule("broken")
def mesh_wan_unknown_source(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The WAN address source must be `NodeIP`, `NodeName`, `Static` or `Service`."""
    source = values["meshGateway"]["wanAddress"]["source"]
    if facts.mesh_gateway and source not in ("NodeIP", "NodeName", "Static", "Service"):
        message = f"unknown WAN address source {source}"
        yield RuleFinding(message, ("meshGateway.wanAddress.source",), expected="NodeIP, NodeName, Static or Service")


@rule("invalid")
def mesh_wan_service_nodeport_unset(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The mesh gateway advertises its node port, so the port must be fixed instead of assigned by Kubernetes."""
    gateway = values["meshGateway"]
    advertises_service = facts.mesh_gateway and gateway["wanAddress"]["source"] == "Service"
    if advertises_service and gateway["service"]["type"] == "NodePort" and not gateway["service"]["nodePort"]:
        port = "meshGateway.service.nodePort"
        message = "the mesh gateway advertises its node port, but no node port is set"
        yield RuleFinding(message, ("meshGateway.service.type", port), set_to_user_choice(port, 30443))


@rule("invalid")
def removed_mesh_global_mode(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`meshGateway.globalMode` was removed. Set the mesh gateway mode in a ProxyDefaults resource instead."""
    if facts.mesh_gateway and values["meshGateway"].get("globalMode"):
        yield RuleFinding("meshGateway.globalMode was removed", ("meshGateway.globalMode",))


def _check_gateway_names(values: Values, key: str) -> Iterator[RuleFinding]:
    """Report missing and duplicate gateway names in the section `key`."""
    seen: dict[Any, KeyPath] = {}
    for path, gateway in iter_gateways(values, key):
        name = gateway.get("name")
        hint = set_to_user_choice((*path, "name"), f"gateway-{path[-1]}").with_text(
            "give each gateway a different name"
        )
        if not name:
            yield RuleFinding("the gateway has no name", (path,), hint)
        elif name in seen:
            yield RuleFinding(f"duplicate gateway name {name}", ((*path, "name"), (*seen[name], "name")), hint)
        seen.setdefault(name, path)


@rule("invalid")
def ingress_names(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Each ingress gateway needs a unique name, which is used for its objects and its Consul service."""
    if facts.ingress_gateways:
        yield from _check_gateway_names(values, "ingressGateways")


@rule("invalid")
def terminating_names(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Each terminating gateway needs a unique name, which is used for its objects and its Consul service."""
    if facts.terminating_gateways:
        yield from _check_gateway_names(values, "terminatingGateways")


@rule("invalid")
def terminating_name_taken_by_ingress(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Ingress and terminating gateways must have different names, or they overwrite each other's objects."""
    ingress_paths = {gateway.get("name"): path for path, gateway in iter_gateways(values, "ingressGateways")}
    for path, gateway in iter_gateways(values, "terminatingGateways") if facts.terminating_gateways else ():
        name, name_path = gateway.get("name"), (*path, "name")
        if name and name in ingress_paths:
            hint = set_to_user_choice(name_path, f"{name}-out").with_text("rename one of the two gateways")
            yield RuleFinding(
                f"the name {name} is already used by an ingress gateway",
                (name_path, (*ingress_paths[name], "name")),
                hint,
            )


@rule("broken")
def gateway_name_collides_with_component(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A gateway must not be named after a chart component, or it overwrites that component's objects."""
    for key in ("ingressGateways", "terminatingGateways"):
        for path, gateway in iter_gateways(values, key) if facts.is_enabled(key) else ():
            name, name_path = gateway.get("name"), (*path, "name")
            if name in bundle.load_table("object_names"):
                hint = set_to_user_choice(name_path, f"{name}-gateway").with_text("choose a different name")
                yield RuleFinding(f"the name {name} is reserved for a chart component", (name_path,), hint)


# example port numbers for hints
_EXAMPLE_PORTS = {"port": 8444, "nodePort": 30444}


def _fill_example_port(ports: list[dict[str, Any] | None], position: int, key: str) -> list[dict[str, Any] | None]:
    """Return a copy of a gateway's ports with an example number for `key` in the entry at `position`."""
    return [*ports[:position], {**(ports[position] or {}), key: _EXAMPLE_PORTS[key]}, *ports[position + 1 :]]


@rule("invalid")
def ingress_ports(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An ingress gateway needs at least one port. The first needs a `port`, or a `nodePort` for a NodePort Service."""
    for service in iter_ingress_services(values) if facts.ingress_gateways else ():
        port_key, ports = "nodePort" if service.type == "NodePort" else "port", service.ports
        ports_path = (*service.gateway, "service", "ports")
        if not ports:
            hint = set_to_user_choice(
                ports_path, [{"port": _EXAMPLE_PORTS["port"], port_key: _EXAMPLE_PORTS[port_key]}]
            ).with_suffix(" to at least one port")
            yield RuleFinding(
                f"ingress gateway {service.name} has no ports", (service.ports_path, service.gateway), hint
            )
        elif not (ports[0] or {}).get(port_key):
            hint = set_to_user_choice(ports_path, _fill_example_port(ports, 0, port_key)).with_suffix(
                f" to a list whose first entry has a {port_key}, which the gateway advertises"
            )
            message = f"the first port of ingress gateway {service.name} has no {port_key}"
            yield RuleFinding(message, ((*service.ports_path, 0), service.gateway), hint)


@rule("broken")
def ingress_later_port_unset(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Every port of an ingress gateway needs a port number, or Kubernetes rejects the Service."""
    for service in iter_ingress_services(values) if facts.ingress_gateways else ():
        for position, port in enumerate(service.ports):
            if position and not (port or {}).get("port"):
                hint = set_to_user_choice(
                    service.ports_path, _fill_example_port(service.ports, position, "port")
                ).with_text("add a port key to this entry")
                message = f"a port of ingress gateway {service.name} has no port number"
                yield RuleFinding(message, ((*service.ports_path, position),), hint)


@rule("invalid")
def collector_without_image(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The telemetry collector requires an image, and does not fall back to a global one."""
    if facts.telemetry_collector and not values["telemetryCollector"]["image"]:
        hint = set_to_user_choice("telemetryCollector.image", schema.load_defaults()["telemetryCollector"]["image"])
        yield RuleFinding("the telemetry collector has no image", ("telemetryCollector.image",), hint, "an image")


@rule("invalid")
def hide_hostname_without_agent_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`disableAgentHostName` applies only to agent metrics, so it requires `enableAgentMetrics`."""
    metrics = values["global"]["metrics"]
    hides_hostname = facts.server and metrics["enabled"] and metrics["disableAgentHostName"]
    if hides_hostname and not metrics["enableAgentMetrics"]:
        message = "disableAgentHostName requires agent metrics, which are disabled"
        yield report_missing_dependency(
            "global.metrics.disableAgentHostName", "global.metrics.enableAgentMetrics", message
        )


@rule("invalid")
def hide_hostname_without_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Agent metrics and their options have no effect unless `global.metrics.enabled` is true."""
    metrics = values["global"]["metrics"]
    hides_hostname = facts.server and not metrics["enabled"] and metrics["disableAgentHostName"]
    if hides_hostname and metrics["enableAgentMetrics"]:
        message = "agent metrics are enabled, but global.metrics.enabled is false"
        yield report_missing_dependency("global.metrics.enableAgentMetrics", "global.metrics.enabled", message)


@rule("warning")
def host_metrics_without_agent_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Host metrics are part of the agent metrics, so they are not reported while agent metrics are disabled."""
    if facts.server and values["global"]["metrics"]["enableHostMetrics"] and not facts.agent_metrics:
        message = "host metrics require agent metrics, which are disabled"
        hint = suggest_agent_metrics(values) | remove("global.metrics.enableHostMetrics")
        yield RuleFinding(message, ("global.metrics.enableHostMetrics", "global.metrics.enableAgentMetrics"), hint)


@rule("invalid")
def datadog_without_agent_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Datadog integration collects agent metrics, so they must be enabled."""
    metrics = values["global"]["metrics"]
    if facts.server and metrics["datadog"]["enabled"] and not facts.agent_metrics:
        missing = "enableAgentMetrics" if metrics["enabled"] else "enabled"
        message = "the Datadog integration requires agent metrics, which are disabled"
        hint = suggest_agent_metrics(values) | set_to("global.metrics.datadog.enabled", False)
        yield RuleFinding(message, ("global.metrics.datadog.enabled", f"global.metrics.{missing}"), hint)


@rule("invalid")
def datadog_two_collection_methods(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Only one of DogStatsD and OpenMetrics may be enabled, or Datadog counts each metric twice."""
    datadog = values["global"]["metrics"]["datadog"]
    if facts.server and datadog["dogstatsd"]["enabled"] and datadog["openMetricsPrometheus"]["enabled"]:
        dogstatsd_path, openmetrics_path = (
            f"global.metrics.datadog.{method}.enabled" for method in ("dogstatsd", "openMetricsPrometheus")
        )
        hint = (set_to(dogstatsd_path, False) | set_to(openmetrics_path, False)).with_text("disable one of the two")
        yield RuleFinding(
            "DogStatsD and OpenMetrics are both enabled, so Datadog will receive each metric twice",
            (dogstatsd_path, openmetrics_path),
            hint,
        )


@rule("invalid")
def datadog_otlp_without_collector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """OTLP requires the telemetry collector, which sends the metrics to Datadog."""
    if facts.server and values["global"]["metrics"]["datadog"]["otlp"]["enabled"] and not facts.telemetry_collector:
        message = "OTLP requires the telemetry collector, which is disabled"
        yield report_missing_dependency("global.metrics.datadog.otlp.enabled", "telemetryCollector.enabled", message)


@rule("invalid")
def datadog_otlp_unknown_protocol(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The OTLP protocol must be `http` or `grpc`."""
    protocol = values["global"]["metrics"]["datadog"]["otlp"]["protocol"]
    if facts.server and str(protocol).lower() not in ("http", "grpc"):
        message = f"unknown OTLP protocol {protocol}"
        yield RuleFinding(message, ("global.metrics.datadog.otlp.protocol",), expected="http or grpc")


@rule("invalid")
def datadog_image_without_tag(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Datadog integration requires a tag on `global.image`, which it reports as the service version."""
    if facts.server and values["global"]["metrics"]["datadog"]["enabled"] and ":" not in str(values["global"]["image"]):
        message = "global.image has no tag, which Datadog needs as the service version"
        hint = set_to_user_choice(
            "global.image", f"{values['global']['image']}:{consul_versions.get_current_version().version}"
        ).with_text("add a tag to global.image")
        yield RuleFinding(message, ("global.image", "global.metrics.datadog.enabled"), hint)


@rule("broken")
def injector_replicas_none(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector needs at least one replica, or Kubernetes rejects new mesh pods and the disruption budget.

    If the disruption budget is disabled, this is only a warning, because the injector may be scaled down on purpose.
    """
    path, inject = "connectInject.replicas", values["connectInject"]
    if facts.connect_inject and inject["replicas"] is not None and to_int(inject["replicas"]) < 1:
        hint = set_to_user_choice(path, 1).with_suffix(" to 1 or more") | set_to("connectInject.enabled", False)
        is_stopped = not inject["disruptionBudget"]["enabled"]
        yield RuleFinding("the injector is enabled, but has no replicas", (path,), hint, is_uncertain=is_stopped)


@rule("warning")
def injector_budget_blocks(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector's PodDisruptionBudget must allow node drains. With two replicas, the default allows no evictions."""
    inject = values["connectInject"]
    budget = inject["disruptionBudget"]
    replicas = to_int(inject["replicas"])
    is_explicit = budget["maxUnavailable"] is not None or budget["minAvailable"] is not None
    if facts.connect_inject and budget["enabled"] and not is_explicit and replicas == 2:
        message = "with 2 replicas, the injector's disruption budget allows no evictions and will block node drains"
        hint = set_to("connectInject.replicas", 3) | set_to("connectInject.disruptionBudget.maxUnavailable", 1)
        yield RuleFinding(message, ("connectInject.replicas", "connectInject.disruptionBudget.maxUnavailable"), hint)


@rule("broken")
def ui_ingress_with_moved_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With the UI Ingress enabled, the UI Service must use ports 80 and 443, to which the Ingress always routes."""
    port, schemes = values["ui"]["service"]["port"], (("http", 80, facts.plain_http), ("https", 443, facts.tls))
    custom_scheme = next(
        (name for name, default_port, is_enabled in schemes if is_enabled and to_int(port[name]) != default_port),
        "",
    )
    if facts.ui and values["ui"]["ingress"]["enabled"] and values["ui"]["service"]["enabled"] and custom_scheme:
        message = "the UI Ingress routes to port 80 or 443, but the UI Service uses a different port"
        yield RuleFinding(
            message, (f"ui.service.port.{custom_scheme}", "ui.ingress.enabled"), remove("ui.service.port")
        )


@rule("broken")
def ui_ingress_without_hosts(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The UI Ingress needs at least one host. Without hosts it has no rules, and Kubernetes rejects it."""
    ui = values["ui"]
    has_ingress = facts.server and facts.ui and ui["service"]["enabled"] and ui["ingress"]["enabled"]
    if has_ingress and not ui["ingress"]["hosts"]:
        yield RuleFinding(
            "the UI Ingress has no hosts, so Kubernetes will reject it",
            ("ui.ingress.enabled", "ui.ingress.hosts"),
            set_to_user_choice("ui.ingress.hosts", [{"host": "consul.example.com"}]).with_text(
                "list the hosts in ui.ingress.hosts"
            ),
        )


@rule("warning")
def injection_without_client_grpc(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With the injector enabled, client agents should have `client.grpc` enabled, because sidecars use gRPC."""
    if facts.connect_inject and facts.client and not values["client"]["grpc"]:
        message = "the injector is enabled, but gRPC is disabled on the client agents"
        yield RuleFinding(message, ("connectInject.enabled", "client.grpc"), set_to("client.grpc", True))


@rule("broken")
def mesh_gateway_address_of_node_unreachable(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A mesh gateway that advertises its node's address needs a host port, a node port or the host network."""
    gateway = values["meshGateway"]
    wan, service = gateway["wanAddress"], gateway["service"]
    is_reachable = gateway["hostNetwork"] or gateway["hostPort"] or service["type"] in ("NodePort", "LoadBalancer")
    if facts.mesh_gateway and wan["source"] in ("NodeIP", "NodeName") and not is_reachable:
        yield RuleFinding(
            "the mesh gateway advertises its node's address, but is not exposed on any port of the node",
            ("meshGateway.wanAddress.source", "meshGateway.hostPort", "meshGateway.service.type"),
            set_to("meshGateway.hostPort", wan["port"]).with_suffix(", the port that the gateway advertises"),
        )


@rule("warning")
def mesh_gateway_advertises_closed_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With the source NodeIP or NodeName, `wanAddress.port` (default: 443) must be a port that the node exposes.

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
    open_ports, advertised = [to_int(port) for port in ports if port], to_int(wan["port"])
    # mesh-gateway-address-of-node-unreachable reports a node without any open port
    if advertised in open_ports or not (open_ports or has_node_port):
        return
    path, node_port = "meshGateway.wanAddress.port", "meshGateway.service.nodePort"
    if open_ports:
        actual, hint = f"port {open_ports[0]}", set_to(path, open_ports[0])
    else:
        actual = "a random node port"
        hint = (set_to_user_choice(node_port, 30443) & set_to_user_choice(path, 30443)).with_suffix(
            " to the same port, such as 30443"
        )
    message = f"the mesh gateway advertises port {advertised} on its node, but is exposed on {actual}"
    yield RuleFinding(message, (path, "meshGateway.wanAddress.source"), hint)


@rule("warning")
def mesh_gateway_inside_only(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With federation or peering, the mesh gateway must advertise an address that other clusters can reach."""
    gateway, global_values = values["meshGateway"], values["global"]
    has_remote_clusters = global_values["federation"]["enabled"] or global_values["peering"]["enabled"]
    advertises_service = facts.mesh_gateway and has_remote_clusters and gateway["wanAddress"]["source"] == "Service"
    if advertises_service and gateway["service"]["type"] in ("ClusterIP", "", None):
        type_path, source_path = "meshGateway.service.type", "meshGateway.wanAddress.source"
        message = "other clusters cannot reach the mesh gateway, because its Service is of type ClusterIP"
        hint = set_to(type_path, "LoadBalancer").with_suffix(f", or choose a different {source_path}")
        yield RuleFinding(message, (type_path, source_path), hint)


@rule("warning")
def api_gateway_instances_out_of_order(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An API gateway's `defaultInstances` must be between its `minInstances` and `maxInstances`."""
    path = "connectInject.apiGateway.managedGatewayClass.deployment"
    keys = [f"{path}.{key}" for key in ("minInstances", "defaultInstances", "maxInstances")]
    counts = [get_value(values, key) for key in keys]
    minimum, default, maximum = numbers = [*map(to_int, counts)]
    if facts.connect_inject and None not in counts and not minimum <= default <= maximum:
        message = f"defaultInstances ({default}) is not between minInstances ({minimum}) and maxInstances ({maximum})"
        hint = combine_hints(*map(set_to, keys, sorted(numbers))).with_text(
            "use minInstances <= defaultInstances <= maxInstances"
        )
        yield RuleFinding(message, (keys[1], keys[0], keys[2]), hint)


_OPENSHIFT_CNI_HINT = (
    enable("connectInject.cni.enabled", "connectInject.cni.multus")
    & set_to("connectInject.cni.cniBinDir", "/var/lib/cni/bin")
    & set_to("connectInject.cni.cniNetDir", "/etc/kubernetes/cni/net.d")
).with_text(
    "set connectInject.cni.enabled: true, with multus: true, cniBinDir: /var/lib/cni/bin and "
    "cniNetDir: /etc/kubernetes/cni/net.d"
)


@rule("warning")
def redirection_on_openshift_without_cni(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """On OpenShift, transparent proxy requires the CNI plugin.

    OpenShift forbids the privileged init container that otherwise redirects traffic.
    """
    proxy_path = "connectInject.transparentProxy.defaultEnabled"
    if facts.connect_inject and facts.openshift and not facts.cni and get_value(values, proxy_path):
        message = "on OpenShift, transparent proxy requires the CNI plugin, which is disabled"
        paths = ("global.openshift.enabled", "connectInject.cni.enabled", proxy_path)
        yield RuleFinding(message, paths, _OPENSHIFT_CNI_HINT)


@rule("broken")
def consul_gateway_api_without_definitions(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The controllers for Consul's own Gateway API group require its CRDs, or the injector exits.

    Only this chart installs these CRDs. On OpenShift, `global.openshift.crds` controls their installation, but
    `global.crds` also enables the controllers.
    """
    if not facts.connect_inject or not facts.consul_gateway_api or facts.installs_consul_gateway_crds:
        return
    if facts.gateway_api_managed:
        yield RuleFinding(
            "Consul's Gateway API group is enabled, but on OpenShift global.crds does not install its CRDs",
            ("global.crds.consulapi.enabled", "global.openshift.crds.consulapi.enabled"),
            set_to("global.openshift.crds.consulapi.enabled", True).with_suffix(" instead"),
        )
    else:
        yield RuleFinding(
            "Consul's Gateway API group is enabled, but the chart does not install its CRDs",
            ("global.crds.consulapi.enabled", "connectInject.apiGateway.manageExternalCRDs"),
            set_to("connectInject.apiGateway.manageNonStandardCRDs", True),
        )


@rule("warning")
def tcp_route_without_definition(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """If the injector watches TCPRoute resources, the TCPRoute CRD must be installed, or the injector exits.

    Most Gateway API installations lack this CRD: before version 1.6 it is only in the experimental channel.
    """
    enable_path = f"{'global.openshift' if facts.openshift else 'global'}.crds.enableTcpRoute"
    if not facts.connect_inject or not facts.watches_tcp_routes or facts.has_tcp_route_crd:
        return
    cause = (
        "global.installK8sNetworkingCRDs"
        if facts.gateway_api_managed
        else "connectInject.apiGateway.manageExternalCRDs"
    )
    message = "the injector watches TCPRoute resources, but the chart does not install the TCPRoute CRD"
    hint = set_to(enable_path, False).with_suffix(", or list the cluster's CRDs in global.crds.existing")
    yield RuleFinding(message, (cause, enable_path), hint)


# Ports that sidecars use regardless of the values, from the source of the injector and consul-dataplane. Every sidecar
# uses the first two; the others depend on transparent proxy, probes and pod annotations.
_ALWAYS_USED_PORTS = (20000, 19000)
_SIDECAR_PORTS = {
    20000: "for inbound mesh traffic",
    19000: "for the Envoy admin API",
    15001: "for outbound mesh traffic",
    21000: "for the proxy health check",
    20300: "for liveness probes",
    20400: "for readiness probes",
    20500: "for startup probes",
}


@rule("broken")
def sidecar_listeners_on_one_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Each sidecar listener needs its own port, or Consul Dataplane exits or Envoy rejects its configuration."""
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
    used = [to_int(get_value(values, path)) for path in listeners]
    taken: dict[int, str] = {}
    for path, is_enabled in listeners.items():
        port = to_int(get_value(values, path))
        if not facts.connect_inject or not is_enabled or not port:
            continue
        free_port = next(number for number in count(port + 1) if number not in _SIDECAR_PORTS and number not in used)
        if port in _SIDECAR_PORTS:
            hint = set_to_user_choice(path, free_port).with_text(f"choose a free port, such as {free_port}")
            message = f"sidecars already use port {port} {_SIDECAR_PORTS[port]}"
            yield RuleFinding(message, (path,), hint, is_uncertain=port not in _ALWAYS_USED_PORTS)
        elif port in taken:
            hint = set_to_user_choice(path, free_port).with_text("choose two different ports")
            yield RuleFinding(f"two sidecar listeners use port {port}", (path, taken[port]), hint)
        taken.setdefault(port, path)
