"""Collect the components and connections of a topology while the objects are read."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from chartgen.impact.servers import AgentGroup, iter_config_files, read_agent_group
from chartgen.kubernetes.accessors import get_map
from chartgen.network.addresses import Address, parse_port
from chartgen.network.encryption import AgentEncryption
from chartgen.network.model import EXTERNAL_SERVERS, KUBERNETES_API, SERVERS, Component, Connection, Location, Port
from chartgen.network.workloads import Listener, Workload

WORKLOAD_KINDS = ("DaemonSet", "Deployment", "StatefulSet")
# the port of the Service `kubernetes`, through which pods call the API server
API_PORT = Port(443)
# the auto-join providers whose APIs are known to use HTTPS on its standard port
_PUBLIC_CLOUDS = ("aws", "azure", "digitalocean", "gce", "linode")


class TopologyBuilder:
    """The objects of a release, and the components and connections found in them so far."""

    def __init__(self, objects: Sequence[Mapping[str, Any]]) -> None:
        self._objects_by_kind: dict[Any, list[Mapping[str, Any]]] = defaultdict(list)
        for data in objects:
            self._objects_by_kind[data.get("kind")].append(data)
        self.services = {str(get_map(data, "metadata").get("name")): data for data in self.select_objects("Service")}
        self.components: dict[str, Component] = {}
        self.jobs = [Workload(data) for data in self.select_objects("Job")]
        # the long-running workloads, and the configuration of the Consul agents among them, by component key
        self.workloads: dict[str, Workload] = {}
        self.agents: dict[str, AgentGroup] = {}
        self.config_files: dict[str, list[Mapping[str, Any]]] = {}
        self._keys_by_label: dict[tuple[str, str], list[str]] = defaultdict(list)
        for data in (data for data in objects if data.get("kind") in WORKLOAD_KINDS):
            workload = Workload(data)
            key = _get_component_key(workload)
            if not workload.description or key in self.workloads:
                # an extra manifest is not one of Consul's components, even if it has the same `component` label
                key = f"{workload.kind}/{workload.name}"
                workload = Workload(data, role=key)
            self.workloads[key] = workload
            for label, value in workload.labels.items():
                self._keys_by_label[label, str(value)].append(key)
            if key in (SERVERS, "client"):
                self.agents[key] = read_agent_group(key, data, objects)
                self.config_files[key] = [options for _, options in iter_config_files(workload.pod, objects)]
        self.encryption = AgentEncryption(self.agents, self.workloads)
        # the ports and purposes of each connection, by the connection without them and by whether it is gossip
        self._uses: dict[tuple[Connection, bool], dict[tuple[Port | None, str], None]] = {}

    def select_objects(self, kind: str) -> Sequence[Mapping[str, Any]]:
        """Return the objects of a kind."""
        return self._objects_by_kind[kind]

    def select_workloads(self, selector: Mapping[str, Any]) -> dict[str, Workload]:
        """Return the workloads whose pods have the selector's labels, by component key."""
        # only the workloads with the rarest label are compared, because each gateway has a Service
        keys = min((self._keys_by_label[label, str(value)] for label, value in selector.items()), key=len, default=[])
        return {key: self.workloads[key] for key in keys if self.workloads[key].has_labels(selector)}

    @property
    def has_proxy_metrics(self) -> bool:
        """Whether the injector configures proxies to serve metrics."""
        injector = self.workloads.get("connect-injector")
        return injector is not None and injector.get_flag("default-enable-metrics") == "true"

    @property
    def has_wan_federation(self) -> bool:
        """Whether the servers reach other datacenters through the mesh gateway."""
        configuration = self.agents[SERVERS].configuration if SERVERS in self.agents else {}
        return bool(get_map(configuration, "connect").get("enable_mesh_gateway_wan_federation"))

    @property
    def has_peering(self) -> bool:
        """Whether the release's own servers can peer with other clusters."""
        injector = self.workloads.get("connect-injector")
        return SERVERS in self.workloads and injector is not None and injector.get_flag("enable-peering") == "true"

    def list_open_listeners(self, key: str) -> list[Listener]:
        """Return all listeners of a workload, except a metrics port that is closed because metrics are disabled."""
        workload = self.workloads[key]
        ports = {str(port.get("containerPort")) for port in workload.iter_container_ports()}
        if self.has_proxy_metrics:
            ports.add(str(workload.annotations.get("prometheus.io/port")))
        listeners = (*workload.listeners, *workload.other_listeners)
        if self.has_proxy_metrics and "consul.hashicorp.com/connect-service-port" in workload.annotations:
            # the injector configures this pod's proxy like a sidecar, which serves metrics on the default port
            number = parse_port(self.workloads["connect-injector"].get_flag("default-prometheus-scrape-port"))
            return [listener._replace(number=number) if listener.on_demand else listener for listener in listeners]
        return [listener for listener in listeners if not listener.on_demand or str(listener.number) in ports]

    def add_component(self, key: str, title: str, location: Location = "cluster", **details: str) -> str:
        """Add a component that the chart does not create, unless it exists. Return its key."""
        self.components.setdefault(key, Component(key, key, title, location))
        self.add_details(key, **details)
        return key

    def add_table_component(self, key: str, title: str) -> str:
        """Add a component that the diagram omits, unless it exists. Return its key."""
        self.components.setdefault(key, Component(key, key, title, is_drawn=False))
        return key

    def add_details(self, key: str, **details: str) -> None:
        """Add the non-empty details to a component."""
        component = self.components[key]
        added = {subject: text for subject, text in details.items() if text}
        self.components[key] = component._replace(details={**component.details, **added})

    def add_component_at(self, key: str, title: str, address: Address, *, use: str = "") -> str:
        """Add the component at an address, or add the address to the component's details. Return its key.

        Addresses on different sides of the cluster boundary get different components. `use` labels the host of a
        component that has different addresses for different purposes.
        """
        location: Location = "cluster" if address.is_in_cluster else "outside"
        role = key
        if key in self.components and self.components[key].location != location:
            key = f"{key}/{location}"
        self.components.setdefault(key, Component(key, role, title, location))
        text = f"{use}: {address.host}" if use else address.host
        self.add_details(key, **{f"host {text}": text})
        return key

    def find_service(self, address: Address) -> Mapping[str, Any] | None:
        """Return the release's Service that a host name refers to, directly or through one of its pods."""
        for service in filter(None, map(self.services.get, address.host.split(".")[:2])):
            name, namespace = (re.escape(str(get_map(service, "metadata").get(key))) for key in ("name", "namespace"))
            if re.fullmatch(rf"({name}-[0-9]+\.)?{name}(\.{namespace}(\.svc(\..*)?)?)?", address.host):
                return service
        return None

    def is_server_address(self, address: Address) -> bool:
        """Return whether a host name refers to the release's own servers."""
        servers = self.workloads.get(SERVERS)
        if servers is None:
            return False
        host = address.host.replace("${CONSUL_FULLNAME}-server", servers.name)
        service = self.find_service(Address(host.replace("${NAMESPACE}", servers.namespace)))
        return service is not None and servers.has_labels(get_map(get_map(service, "spec"), "selector"))

    def resolve_servers(self, address: Address) -> str:
        """Return the key of the Consul servers at an address, adding them if they are not the release's servers."""
        if self.is_server_address(address):
            return SERVERS
        title = "Servers of another release" if address.is_in_cluster else "External servers"
        return self.add_component_at(EXTERNAL_SERVERS, title, address)

    def connect_to_address(
        self,
        source: str,
        target: str,
        address: Address,
        purpose: str,
        *,
        encryption: str = "",
        protocols: Sequence[str] = ("TCP",),
        is_common: bool = False,
    ) -> None:
        """Add a connection to an address, with its port if that is known. The URL scheme is the default encryption."""
        ports = [Port(address.port, protocol) for protocol in protocols if address.port]
        encryption = encryption or address.encryption
        self.connect(source, target, ports, encryption, purpose, is_common=is_common, address=address)

    def connect(
        self,
        source: str,
        target: str,
        ports: Iterable[Port],
        encryption: str,
        purpose: str,
        *,
        via: str = "",
        is_common: bool = False,
        address: Address | None = None,
    ) -> None:
        """Add a connection, or extend the connection that has the same ends, host and encryption."""
        host = address._replace(port=None, scheme="") if address and target not in self.workloads else None
        # gossip stays separate, because it is not protected by TLS even if both are disabled
        key = Connection(source, target, (), encryption, via, is_common, host), "gossip" in purpose
        uses: list[tuple[Port | None, str]] = [(port, purpose) for port in ports]
        self._uses.setdefault(key, {}).update(dict.fromkeys(uses or [(None, purpose)]))

    def connect_to_discovery(self, source: str, address: Address) -> None:
        """Add the connection to the API that finds the hosts of a cloud auto-join address, if it is one."""
        purpose = "Cloud auto-join"
        if address.provider and address.is_in_cluster:
            self.add_component(KUBERNETES_API, "Kubernetes API server")
            self.connect(source, KUBERNETES_API, [API_PORT], "TLS", purpose)
        elif address.provider:
            target = self.add_component("discovery", "Auto-join API", "outside")
            self.add_details(target, **{f"provider {address.provider}": address.provider})
            ports, encryption = ([Port(443)], "TLS") if address.provider in _PUBLIC_CLOUDS else ([], "unknown")
            self.connect(source, target, ports, encryption, purpose, is_common=True)

    def connect_to_listeners(
        self, source: str, target: str, pattern: str, purpose: str = "", *, encryption: str = ""
    ) -> None:
        """Add a connection to the ports of a workload whose names match a glob.

        `purpose` and `encryption` replace those of the listeners, as for traffic that a gateway passes through.
        """
        for listener in self.workloads[target].select_listeners(pattern):
            port = Port(parse_port(listener.number), listener.protocol)
            protection = encryption or self.get_encryption(target, listener, source)
            self.connect(source, target, [port], protection, purpose or listener.purpose)

    def get_encryption(self, key: str, listener: Listener, source: str = "") -> str:
        """Return how the traffic to a workload's listener is encrypted. The default source is outside the release."""
        if listener.encryption == "rpc":
            return self.encryption.classify_rpc(source, key)
        if listener.encryption == "gossip":
            return self.encryption.classify_gossip(source, key)
        if listener.encryption != "agent":
            return listener.encryption
        # extraConfig can make it the plaintext gRPC port; the flags of client agents override that
        is_plaintext = (
            key == SERVERS and get_map(self.agents[key].configuration, "ports").get("grpc") == listener.number
        )
        return "TLS" if self.workloads[key].select_listeners("https") and not is_plaintext else "none"

    def list_connections(self) -> list[Connection]:
        """Return the connections found so far, grouped by source."""
        order = {key: index for index, key in enumerate(self.components)}
        connections = [connection._replace(uses=tuple(uses)) for (connection, _), uses in self._uses.items()]
        return sorted(connections, key=lambda connection: order[connection.source])


def _get_component_key(workload: Workload) -> str:
    """Return a workload's role, followed by its name if a release can have several workloads with that role."""
    is_named = workload.role in ("ingress-gateway", "terminating-gateway")
    return f"{workload.role}/{get_gateway_name(workload)}" if is_named else workload.role


def get_gateway_name(workload: Workload) -> str:
    """Return the name of a gateway in Consul."""
    return str(workload.annotations.get("consul.hashicorp.com/gateway-consul-service-name") or workload.name)
