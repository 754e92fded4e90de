"""Find the connections that carry metrics."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress

from chartgen.impact.accessors import list_maps
from chartgen.kubernetes.accessors import get_map
from chartgen.network.addresses import Address, parse_address, parse_port
from chartgen.network.builder import TopologyBuilder
from chartgen.network.model import MESH, SERVERS, Port
from chartgen.network.workloads import Workload
from chartgen.values import tree

_PROMETHEUS, _DATADOG, _COLLECTOR = "prometheus", "datadog", "consul-telemetry-collector"
_DEFAULT_METRICS_PORT = 20200


def connect_monitoring(builder: TopologyBuilder) -> None:
    """Add the scrapes of Prometheus and Datadog, and the metrics that the servers and the collector send or query."""
    injector = builder.workloads.get("connect-injector")
    for key, workload in builder.workloads.items():
        # a gateway opens its metrics port only if the injector configures its proxy to do so
        if workload.description and workload.role.endswith("-gateway") and not builder.has_proxy_metrics:
            continue
        for port in _iter_scraped_ports(builder, workload):
            if (listener := workload.find_listener(port)) is not None:
                _connect_prometheus(builder, key, listener.number, builder.get_encryption(key, listener))
    if injector is not None and builder.has_proxy_metrics:
        _connect_prometheus(builder, MESH, injector.get_flag("default-prometheus-scrape-port"), "none")
    for key in builder.agents:
        _connect_agent_metrics(builder, key)
    if _COLLECTOR in builder.workloads:
        _connect_exporters(builder, builder.workloads[_COLLECTOR])
    if _PROMETHEUS in builder.workloads:
        builder.add_details(_PROMETHEUS, targets="scrapes all annotated pods and Services")
    if number := _find_api_gateway_metrics_port(builder):
        # API gateways have metrics by default, which alone is no reason to draw Prometheus
        builder.add_table_component(_PROMETHEUS, "Prometheus")
        purpose = "Metrics, if you create a Gateway and Prometheus scrapes annotated pods"
        builder.connect(_PROMETHEUS, "api-gateway", [Port(number)], "none", purpose, is_common=True)


def _find_api_gateway_metrics_port(builder: TopologyBuilder) -> int | None:
    """Return the port at which API gateways serve metrics, or None. The GatewayClassConfig overrides the injector."""
    if "api-gateway" not in builder.components:
        return None
    injector = builder.workloads["connect-injector"]
    job = next(job for job in builder.jobs if job.get_flag("service-type"))
    if (job.get_flag("enable-metrics") or injector.get_flag("enable-gateway-metrics")) != "true":
        return None
    number = parse_port(job.get_flag("metrics-port") or injector.get_flag("default-prometheus-scrape-port"))
    # the controller ignores a privileged port
    return number if number and number >= 1024 else _DEFAULT_METRICS_PORT


def _iter_scraped_ports(builder: TopologyBuilder, workload: Workload) -> Iterator[object]:
    """Yield the name or number of each port that a pod annotation or a PodMonitor tells Prometheus to scrape."""
    if workload.annotations.get("prometheus.io/scrape") == "true":
        yield workload.annotations.get("prometheus.io/port")
    for monitor in builder.select_objects("PodMonitor"):
        spec = get_map(monitor, "spec")
        if workload.has_labels(get_map(get_map(spec, "selector"), "matchLabels")):
            yield from (endpoint.get("port") for endpoint in list_maps(spec, "podMetricsEndpoints"))


def _connect_prometheus(builder: TopologyBuilder, key: str, port: object, encryption: str) -> None:
    builder.add_component(_PROMETHEUS, "Prometheus")
    builder.connect(_PROMETHEUS, key, [Port(parse_port(port))], encryption, "Metrics", is_common=True)


def _connect_agent_metrics(builder: TopologyBuilder, key: str) -> None:
    """Add an agent's StatsD sinks, its Datadog checks, and the metrics provider that its UI queries."""
    configuration, workload = builder.agents[key].configuration, builder.workloads[key]
    for option in ("dogstatsd_addr", "statsd_address", "statsite_address"):
        text = str(get_map(configuration, "telemetry").get(option) or "")
        if text and not text.startswith("unix:") and not (address := parse_address(text)).is_loopback:
            if option == "dogstatsd_addr" and address.is_in_cluster and address.host.startswith(_DATADOG):
                target = builder.add_component(_DATADOG, "Datadog Agent", "node", host=address.host)
            else:
                target = builder.add_component_at("statsd", "StatsD server", address)
            protocol = "TCP" if option == "statsite_address" else "UDP"
            builder.connect_to_address(key, target, address, "Metrics", encryption="none", protocols=[protocol])
    for option in ("circonus_api_url", "circonus_submission_url"):
        if text := str(get_map(configuration, "telemetry").get(option) or ""):
            address = parse_address(text)
            target = builder.add_component_at("circonus", "Circonus", address)
            builder.connect_to_address(key, target, address, "Metrics")
    if any(name.startswith("ad.datadoghq.com/") and name.endswith(".checks") for name in workload.annotations):
        builder.add_component(_DATADOG, "Datadog Agent", "node")
        builder.connect_to_listeners(
            _DATADOG, key, "https" if workload.select_listeners("https") else "http", "Metrics"
        )
    url = tree.get_value(configuration, ("ui_config", "metrics_proxy", "base_url"))
    if url and key == SERVERS:
        _connect_metrics_provider(builder, parse_address(str(url)))


def _connect_metrics_provider(builder: TopologyBuilder, address: Address) -> None:
    """Connect the servers to the metrics provider of the UI, which may be the release's own Prometheus."""
    service = builder.find_service(address)
    is_prometheus = service is not None if _PROMETHEUS in builder.workloads else address.is_in_cluster
    if is_prometheus and address.host.startswith(_PROMETHEUS):
        target = builder.add_component(_PROMETHEUS, "Prometheus", host=address.host)
    else:
        target = builder.add_component_at("ui-metrics", "Metrics provider", address)
    targets = {port.get("port"): parse_port(port.get("targetPort")) for port in list_maps(service, "spec", "ports")}
    ports = [Port(address.port, target=targets.get(address.port))] if address.port else []
    builder.connect(SERVERS, target, ports, address.encryption, "Metrics for the UI", address=address)


def _connect_exporters(builder: TopologyBuilder, collector: Workload) -> None:
    """Connect the telemetry collector to the Datadog Agent on its node and to its custom exporter."""
    settings = "\n".join((collector.script, collector.start_hooks, *collector.environment.values()))
    # the start hook always has the Agent's address, but uses it only if HOST_IP is set
    has_host_ip = any(
        variable.get("name") == "HOST_IP"
        for container in collector.containers
        if container.get("name") == _COLLECTOR
        for variable in list_maps(container, "env")
    )
    for number in re.findall(r"http://\$\(?HOST_IP\)?:([0-9]+)", settings) if has_host_ip else ():
        builder.connect(
            _COLLECTOR, builder.add_component(_DATADOG, "Datadog Agent", "node"), [Port(int(number))], "none", "OTLP"
        )
    for config_map in builder.select_objects("ConfigMap"):
        if get_map(config_map, "metadata").get("name") != collector.name:
            continue
        with suppress(ValueError):
            for path, url in tree.walk_tree(json.loads(str(get_map(config_map, "data").get("config.json")))):
                if path and path[-1] in ("endpoint", "http_collector_endpoint") and isinstance(url, str):
                    address = parse_address(url)
                    target = builder.add_component_at("exporter", "Metrics backend", address)
                    builder.connect_to_address(_COLLECTOR, target, address, "OTLP")
