"""What objects expose and dial, read without `chartgen.network` or `schema/_network.yaml`."""

import json
import re
from collections.abc import Iterator
from typing import Any

# from Consul's documentation of the `ports` option; -1 means closed
_AGENT_DEFAULTS = {
    "dns": 8600, "http": 8500, "https": -1, "grpc": -1, "grpc_tls": -1, "serf_lan": 8301, "serf_wan": 8302,
    "server": 8300,
}  # fmt: skip
# ProxyDefaultInboundPort in consul-k8s
SIDECAR_PORT = 20000
_LOCAL = re.compile(r"localhost|127\.0\.0\.1|\[::1?\]|0\.0\.0\.0")
_URL = re.compile(r"(https?)://(\[[:\w]+\]|[\w.$(){}-]+)(?::(\d+)|(?![\w.$(){}:-]))")
# agent options whose values are addresses, and their default ports
_ADDRESS_OPTIONS = {
    "retry_join": 8301, "retry_join_wan": 8302, "recursors": 53, "primary_gateways": None, "dogstatsd_addr": None,
    "base_url": None, "address": None,
}  # fmt: skip


class Pods:
    """The pods of one workload or Job."""

    def __init__(self, data: Any, objects: list[Any]) -> None:
        self.objects, self.kind, self.name = objects, data["kind"], data["metadata"]["name"]
        template = data["spec"]["template"]
        self.spec, self.labels = template["spec"], template["metadata"].get("labels") or {}
        self.annotations = template["metadata"].get("annotations") or {}
        self.containers = [*self.spec["containers"], *(self.spec.get("initContainers") or ())]
        self.ports = [port for container in self.containers for port in container.get("ports") or ()]
        self.script = "\n".join(
            str(word) for each in self.containers for word in (*(each.get("command") or ()), *(each.get("args") or ()))
        )

    @property
    def key(self) -> str:
        """The key under which the topology must list these pods."""
        component = str(self.labels.get("component"))
        if self.kind == "Job":
            return "jobs"
        if self.labels.get("app") == "prometheus":
            return "prometheus"
        if component in ("ingress-gateway", "terminating-gateway"):
            return f"{component}/{self.annotations['consul.hashicorp.com/gateway-consul-service-name']}"
        return component

    def list_config_files(self) -> list[Any]:
        """Return the JSON files of a Consul agent."""
        names = [volume["configMap"]["name"] for volume in self.spec.get("volumes") or () if "configMap" in volume]
        maps = [data for data in self.objects if data["kind"] == "ConfigMap" and data["metadata"]["name"] in names]
        texts = [text for data in maps for text in data["data"].values() if "snapshot" not in data["metadata"]["name"]]
        return [json.loads(text) for text in texts if text.strip()] if self.key in ("server", "client") else []

    def read_agent_ports(self) -> dict[str, int]:
        """Return the open ports of a Consul agent, by option name."""
        ports = dict(_AGENT_DEFAULTS)
        for config in self.list_config_files():
            ports |= config.get("ports", {})
        for block in re.findall(r"-hcl='ports \{(.*?)\}", self.script):
            ports |= {name: int(number) for name, number in re.findall(r"(\w+) = (-?\d+)", block)}
        closed = ("server", "serf_wan") if self.key == "client" else ()
        return {name: number for name, number in ports.items() if number > 0 and name not in closed}

    def list_open_ports(self) -> set[tuple[int, str]]:
        """Return the ports that the containers declare, that annotations announce, or that a sidecar opens."""
        ports = {(port["containerPort"], port.get("protocol") or "TCP") for port in self.ports}
        if self.key.partition("/")[0].endswith("-gateway") and "prometheus.io/port" in self.annotations:
            ports.add((int(self.annotations["prometheus.io/port"]), "TCP"))
        probes = [probe for each in self.containers for name, probe in each.items() if name.endswith("Probe")]
        numbers = [probe.get(handler, {}).get("port") for probe in probes for handler in ("httpGet", "tcpSocket")]
        ports |= {(number, "TCP") for number in numbers if isinstance(number, int)}
        if self.annotations.get("consul.hashicorp.com/connect-inject-status") == "injected":
            ports.add((SIDECAR_PORT, "TCP"))
        return ports

    def iter_service_ports(self) -> Iterator[tuple[Any, Any, int]]:
        """Yield each Service that selects the pods, with each of its ports and the container port behind it."""
        names = {port.get("name"): port["containerPort"] for port in self.ports}
        for service in (data for data in self.objects if data["kind"] == "Service"):
            if service["spec"]["selector"].items() <= self.labels.items():
                for port in service["spec"]["ports"]:
                    target = port.get("targetPort") or port["port"]
                    yield service, port, names.get(target, target)

    def iter_dialed_ports(self) -> Iterator[int]:
        """Yield the port of each address in the pods' environment, flags and agent configuration."""
        variables = [variable for container in self.containers for variable in container.get("env") or ()]
        for variable in variables:
            if re.fullmatch(r"CONSUL_\w+_PORT", variable["name"]):
                yield int(variable["value"])
            elif re.search("ADDR|ENDPOINT", variable["name"]):
                yield from _iter_url_ports(str(variable.get("value")))
        yield from map(int, re.findall(r"-(?:grpc|server)-port=(\d+)", self.script))
        for container in self.containers:
            if any(variable["name"] == "HOST_IP" for variable in container.get("env") or ()):
                yield from map(int, re.findall(r"http://\$HOST_IP:(\d+)", json.dumps(container)))
        for flag, default in (("retry-join", 8301), ("recursor", 53)):
            for address in re.findall(rf"-{flag}=(.*?) \\", self.script):
                yield from _iter_address_ports(address.strip("'\""), default)
        for config in self.list_config_files():
            yield from _iter_configured_ports(config)


def _iter_url_ports(text: str) -> Iterator[int]:
    for scheme, host, port in _URL.findall(text):
        if not _LOCAL.fullmatch(host):
            yield int(port or {"http": 80, "https": 443}[scheme])


def _iter_address_ports(address: str, default: int | None) -> Iterator[int]:
    if "://" in address:
        yield from _iter_url_ports(address)
    elif "provider=k8s" in address:
        # an annotation on the discovered pods can set the port
        return
    elif not _LOCAL.match(address) and (port := next(iter(re.findall(r":(\d+)$", address)), default)):
        yield int(port)


def _iter_configured_ports(node: Any) -> Iterator[int]:
    for key, value in node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ():
        if key in _ADDRESS_OPTIONS:
            for address in value if isinstance(value, list) else [value]:
                yield from _iter_address_ports(address, _ADDRESS_OPTIONS[str(key)])
        else:
            yield from _iter_configured_ports(value)


def list_pods(objects: list[Any]) -> list[Pods]:
    return [
        Pods(data, objects) for data in objects if data["kind"] in ("DaemonSet", "Deployment", "Job", "StatefulSet")
    ]
