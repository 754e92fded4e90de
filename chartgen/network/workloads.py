"""Read a workload's labels, flags and listening ports. `schema/_network.yaml` says what each port is for."""

import re
from collections.abc import Iterable, Iterator, Mapping
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any, NamedTuple

from chartgen import bundle
from chartgen.impact.accessors import get_annotations, list_maps
from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items

# a flag in a list of arguments or in a shell script; its value may be quoted
_FLAG = re.compile(r"""(?<!\S)--?([a-z][\w-]*)=(?:'([^']*)'|"([^"]*)"|([^\n]*?)(?= +-| *\\?$))""", re.MULTILINE)


class Listener(NamedTuple):
    """A port on which a pod accepts connections. The fields from `purpose` on are described in `schema/_network.yaml`."""

    name: str
    # an integer, or a placeholder for an install-time value
    number: Any
    protocol: str
    host_port: int | None
    purpose: str
    encryption: str
    sources: str
    blocked: str
    clients: str
    on_demand: bool


class Workload:
    """A Deployment, StatefulSet, DaemonSet or Job."""

    def __init__(self, data: Mapping[str, Any], role: str = "") -> None:
        """Read a workload. `role` replaces the pods' `component` label, which may be unknown until install time."""
        self.kind, self.name = str(data.get("kind")), str(get_map(data, "metadata").get("name"))
        self.namespace = str(get_map(data, "metadata").get("namespace"))
        self.spec = get_map(data, "spec")
        template = get_map(self.spec, "template")
        self.pod = get_map(template, "spec")
        self.labels = get_map(get_map(template, "metadata"), "labels")
        self.annotations = get_annotations(template)
        # the demo Prometheus is also labeled `component: server`
        is_prometheus = self.labels.get("app") == "prometheus" and self.name == "prometheus-server"
        self.role = role or ("prometheus" if is_prometheus else str(self.labels.get("component")))

    @cached_property
    def description(self) -> Mapping[str, Any]:
        """The workload's entry in `schema/_network.yaml`; empty for other workloads, such as extra manifests."""
        return as_map(bundle.load_table("network")["workloads"].get(self.role))

    @cached_property
    def containers(self) -> list[Mapping[str, Any]]:
        """The containers, followed by the init containers."""
        return [*list_maps(self.pod, "containers"), *list_maps(self.pod, "initContainers")]

    @cached_property
    def script(self) -> str:
        """The commands and arguments of all containers, one per line."""
        return "\n".join(
            str(word)
            for container in self.containers
            for key in ("command", "args")
            for _, word in iter_list_items(container, key)
        )

    @cached_property
    def start_hooks(self) -> str:
        """The `postStart` commands of all containers, one word per line."""
        path = ("lifecycle", "postStart", "exec", "command")
        return "\n".join(str(word) for container in self.containers for _, word in iter_list_items(container, *path))

    @cached_property
    def environment(self) -> dict[str, str]:
        """The environment variables with literal values, from all containers."""
        variables = (variable for container in self.containers for variable in list_maps(container, "env"))
        return {str(variable.get("name")): str(variable["value"]) for variable in variables if variable.get("value")}

    @cached_property
    def flags(self) -> dict[str, list[str]]:
        """The values of each `-name=value` flag, by name."""
        flags: dict[str, list[str]] = {}
        for name, *spellings in _FLAG.findall(self.script):
            flags.setdefault(name, []).append("".join(spellings))
        return flags

    def get_flag(self, name: str) -> str:
        """Return the last value of a flag, or "" if the flag is not passed."""
        return self.flags.get(name, [""])[-1]

    @cached_property
    def listeners(self) -> list[Listener]:
        """The ports that Consul's programs listen on, in the order of `schema/_network.yaml`."""
        declared = [*self.iter_container_ports(self.description.get("container"))]
        listeners = []
        for pattern, row in self.description.get("ports", {}).items():
            ports = [port for port in declared if fnmatchcase(str(port.get("name")), pattern)]
            if not ports and "number" in row:
                ports = [{"name": pattern, "containerPort": row["number"]}]
            listeners += [_build_listener(port, row) for port in ports]
        return listeners

    @cached_property
    def other_listeners(self) -> list[Listener]:
        """The remaining container ports, such as health probes and the ports of extra containers."""
        known = {(listener.number, listener.protocol) for listener in self.listeners}
        rows, default = self.description.get("other_ports", {}), {"purpose": "Container port", "encryption": "unknown"}
        listeners = [
            _build_listener(port, rows.get(port.get("name") or str(port.get("containerPort")), default))
            for port in self.iter_container_ports()
        ]
        declared = {(listener.number, listener.protocol) for listener in listeners}
        listeners += dict.fromkeys(probe for probe in self._iter_probes() if (probe.number, "TCP") not in declared)
        return [listener for listener in listeners if (listener.number, listener.protocol) not in known]

    def _iter_probes(self) -> Iterator[Listener]:
        """Yield the ports that probes specify by number. A container need not declare them."""
        for container in self.containers:
            for kind in ("startupProbe", "livenessProbe", "readinessProbe"):
                for handler, default in (("httpGet", "none"), ("grpc", "none"), ("tcpSocket", "unknown")):
                    probe = get_map(get_map(container, kind), handler)
                    if isinstance(probe.get("port"), int) and not probe.get("host"):
                        encryption = "TLS" if probe.get("scheme") == "HTTPS" else default
                        row = {"purpose": "Health probes", "encryption": encryption, "clients": "The kubelet"}
                        yield _build_listener({"name": "probe", "containerPort": probe["port"]}, row)

    def iter_container_ports(self, container_name: str | None = None) -> Iterator[Mapping[str, Any]]:
        """Yield the ports that one container declares, or that all containers declare."""
        for container in self.containers:
            if container_name in (None, container.get("name")):
                yield from list_maps(container, "ports")

    def select_listeners(self, pattern: str) -> list[Listener]:
        """Return the listeners whose names match a glob."""
        return [listener for listener in self.listeners if fnmatchcase(listener.name, pattern)]

    def find_listener(self, port: object, protocol: str = "TCP") -> Listener | None:
        """Return the listener with this name or number, or None if nothing listens there."""
        for listener in (*self.listeners, *self.other_listeners):
            if str(port) in (listener.name, str(listener.number)) and listener.protocol == protocol:
                return listener
        return None

    def has_labels(self, selector: Mapping[str, Any]) -> bool:
        """Return whether a selector's labels match the workload's pods. An empty selector matches nothing."""
        return bool(selector) and all(self.labels.get(key) == value for key, value in selector.items())


def _build_listener(port: Mapping[str, Any], row: Mapping[str, Any]) -> Listener:
    return Listener(
        name=str(port.get("name")),
        number=port.get("containerPort"),
        protocol=str(port.get("protocol") or "TCP"),
        host_port=port.get("hostPort"),
        purpose=row["purpose"],
        encryption=row["encryption"],
        sources=row.get("from", "any"),
        blocked=row.get("blocked", ""),
        clients=row.get("clients", ""),
        on_demand=row.get("on_demand", False),
    )


def group_open_ports(role: str, objects: Iterable[Mapping[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Return the NetworkPolicy ports of a component's workloads, by who may connect. TCP ports come first."""
    listeners = [listener for data in objects for listener in Workload(data, role).listeners]
    groups: dict[str, list[dict[str, Any]]] = {listener.sources: [] for listener in listeners}
    ports = dict.fromkeys((listener.sources, listener.number, listener.protocol) for listener in listeners)
    for sources, number, protocol in sorted(ports, key=lambda port: port[2]):
        groups[sources].append({"port": number, "protocol": protocol})
    return groups
