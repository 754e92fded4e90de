"""Facts that follow from the values, such as which components are on. Rules and templates read them."""

import re
from collections.abc import Callable, Iterable, Mapping
from functools import reduce
from operator import getitem
from typing import Any, TypeAlias, TypeVar, cast

from chartgen.findings import Path
from chartgen.schema import releases
from chartgen.values import helm_scalar
from chartgen.values.reads import Section, fact

T = TypeVar("T")


def switched_on(value: Any, parent: Any) -> bool:
    """The state of a switch. `"-"` means the value of `parent`; other values count as in Go templates."""
    return bool(parent) if value == "-" else bool(value)


def _is_set(*paths: str) -> bool:
    """A fact: whether the values at these paths are on, or are not empty."""
    return cast(bool, fact(lambda settings: all(_at(settings, path) for path in paths)))


def _is_on(switch: str, parent: str) -> bool:
    """A fact: the state of the switch at a path. `"-"` means the value at the path `parent`."""
    return cast(bool, fact(lambda settings: switched_on(_at(settings, switch), _at(settings, parent))))


def _is_secret(path: str) -> bool:
    """A fact: whether the section at a path names a Secret, or path in Vault, and the key in it."""
    return _is_set(f"{path}.secretName", f"{path}.secretKey")


def _at(settings: "Facts", path: str) -> Any:
    return reduce(getitem, path.split("."), settings.values)


# the end of the names of its definitions
_GATEWAY_API = ".gateway.networking.k8s.io"


class Facts:
    """The components that are on, and other facts that several rules or templates need.

    Each fact is computed when it is first read, from effective values in which every setting exists.
    """

    def __init__(self, values: Section, written: Section | None = None) -> None:
        self.values = values
        # rules get YAML strings in `values` as data; these are the same values with the strings as the user wrote them
        self.written = values if written is None else written
        # by the function that computes it: the value of a fact, and the paths of the values from which it was computed
        self._facts: dict[Callable[[Facts], Any], tuple[Any, frozenset[Path]]] = {}

    def once(self, function: Callable[["Facts"], T]) -> T:
        """The result of a function, which is called once. Each caller counts as reading the values that the function read."""
        if function not in self._facts:
            self._facts[function] = self.values.reads.of(lambda: function(self))
        value: T
        value, read = self._facts[function]
        self.values.reads.paths |= read
        return value

    def on(self, section: str) -> bool:
        """True if the component of this section is on, or has no switch."""
        name = re.sub("[A-Z]", lambda capital: "_" + capital[0].lower(), section)
        has_fact = isinstance(vars(Facts).get(name), fact)
        return bool(getattr(self, name) if has_fact else self.values[section].get("enabled", True))

    server = _is_on("server.enabled", "global.enabled")
    client = _is_on("client.enabled", "global.enabled")
    connect_inject = _is_on("connectInject.enabled", "global.enabled")
    sync_catalog = _is_on("syncCatalog.enabled", "global.enabled")
    ui = _is_on("ui.enabled", "global.enabled")
    ui_metrics = _is_on("ui.metrics.enabled", "global.metrics.enabled")
    dns = _is_on("dns.enabled", "connectInject.transparentProxy.defaultEnabled")
    dns_redirection = _is_on("dns.enableRedirection", "connectInject.transparentProxy.defaultEnabled")
    dns_proxy = _is_on("dns.proxy.enabled", "global.enabled")
    mesh_gateway = _is_set("meshGateway.enabled")
    ingress_gateways = _is_set("ingressGateways.enabled")
    terminating_gateways = _is_set("terminatingGateways.enabled")
    telemetry_collector = _is_set("telemetryCollector.enabled")
    external_servers = _is_set("externalServers.enabled")
    cni = _is_set("connectInject.cni.enabled")
    tls = _is_set("global.tls.enabled")
    acls = _is_set("global.acls.manageSystemACLs")
    vault = _is_set("global.secretsBackend.vault.enabled")
    namespaces = _is_set("global.enableConsulNamespaces")
    partitions = _is_set("global.adminPartitions.enabled")
    openshift = _is_set("global.openshift.enabled")
    pod_security_policies = _is_set("global.enablePodSecurityPolicies")

    @fact
    def dual_stack(self) -> Any:
        """Pods also listen on IPv6 addresses, which releases before 2.0 cannot. It can be an install-time value."""
        return releases.at_least("2.0") and self.values["global"]["dualStack"]["enabled"]

    @fact
    def expose_servers(self) -> bool:
        exposed = self.values["server"]["exposeService"]["enabled"]
        return self.server and switched_on(exposed, self.values["global"]["adminPartitions"]["enabled"])

    @fact
    def acl_init(self) -> bool:
        """The ACL job runs if the release has the servers, or manages the ACLs of external ones."""
        return self.acls and (self.server or self.external_servers)

    @fact
    def tls_init(self) -> bool:
        """A job of the release creates certificates, unless they come from Vault or the user."""
        own = self.server and self.tls and not self.vault
        return own and not self.values["server"]["serverCert"]["secretName"]

    # the user has set a CA certificate and its key, with which the jobs sign certificates
    own_ca = _is_set("global.tls.caCert.secretName", "global.tls.caKey.secretName")
    # the certificates of external servers are from a public CA
    system_roots = _is_set("externalServers.enabled", "externalServers.useSystemRoots")

    @fact
    def ca_mounted(self) -> bool:
        """Pods get the CA from a Secret, not from Vault or the system."""
        return self.tls and not self.vault and not self.system_roots

    @fact
    def ca_path(self) -> str:
        """The path of the servers' CA in pods: written by Vault's agent, or mounted."""
        return "/vault/secrets/serverca.crt" if self.vault else "/consul/tls/ca/tls.crt"

    @fact
    def ca_file(self) -> str | None:
        """The file with the CA in pods; None without TLS, or with a public CA."""
        return self.ca_path if self.tls and not self.system_roots else None

    @fact
    def plain_http(self) -> bool:
        """Agents accept HTTP without TLS."""
        return not (self.tls and self.values["global"]["tls"]["httpsOnly"])

    @fact
    def outside_host(self) -> str | None:
        """The address of external servers; None if the release has the servers."""
        hosts = self.values["externalServers"]["hosts"] if self.external_servers else None
        return (hosts or [""])[0] if self.external_servers else None

    @fact
    def grpc_port(self) -> Any:
        return self.values["externalServers"]["grpcPort"] if self.external_servers else 8502

    @fact
    def api_port(self) -> Any:
        """The port of the servers' HTTP API, or of HTTPS if TLS is on."""
        if self.external_servers:
            return self.values["externalServers"]["httpsPort"]
        return 8501 if self.tls else 8500

    bootstrap_token_given = _is_secret("global.acls.bootstrapToken")
    replication_token_given = _is_secret("global.acls.replicationToken")
    snapshot_config_given = _is_secret("server.snapshotAgent.configSecret")
    # the CA of Vault itself is in a Secret
    vault_ca_given = _is_secret("global.secretsBackend.vault.ca")
    gossip_key_given = _is_secret("global.gossipEncryption")

    @fact
    def gossip_encrypted(self) -> bool:
        return bool(self.values["global"]["gossipEncryption"]["autoGenerate"]) or self.gossip_key_given

    license_given = _is_secret("global.enterpriseLicense")

    # servers read the licence when they start; otherwise a job applies it
    license_loaded = _is_set(
        "global.enterpriseLicense.secretName",
        "global.enterpriseLicense.secretKey",
        "global.enterpriseLicense.enableLicenseAutoload",
    )

    @fact
    def license_beside_servers(self) -> bool:
        """Client agents and the snapshot agent read the licence too. With ACLs on, they get it from the servers."""
        return self.license_loaded and not self.acls

    agent_metrics = _is_set("global.metrics.enabled", "global.metrics.enableAgentMetrics")
    gateway_metrics = _is_set("global.metrics.enabled", "global.metrics.enableGatewayMetrics")

    @fact
    def monitored_gateways(self) -> bool:
        """Gateways have PodMonitors. Their proxies have metrics only if the injector turns metrics on by default."""
        metrics = self.values["global"]["metrics"]
        by_default = switched_on(self.values["connectInject"]["metrics"]["defaultEnabled"], metrics["enabled"])
        return bool(metrics["podMonitors"]["enabled"] and self.gateway_metrics and by_default)

    @fact
    def partition_cluster(self) -> bool:
        """The cluster is a partition of its own, and its servers are external."""
        named = self.partitions and self.values["global"]["adminPartitions"]["name"] != "default"
        return named and not self.server

    @fact
    def primary(self) -> str | None:
        """The primary datacenter of the federation; None without federation, or if it is not set."""
        federation = self.values["global"]["federation"]
        return (federation["primaryDatacenter"] or None) if federation["enabled"] else None

    @fact
    def auth_method(self) -> str:
        """The end of the name of the auth method with which components log in to this datacenter."""
        return "k8s-component-auth-method"

    @fact
    def global_auth_method(self) -> str:
        """The same for components that write data for all datacenters: they log in to the primary, which has a
        method for each datacenter.
        """
        if not self.primary:
            return self.auth_method
        return f"{self.auth_method}-{helm_scalar.go_text(self.values['global']['datacenter'])}"

    @fact
    def login_datacenter(self) -> Any:
        """The datacenter of `global_auth_method`."""
        return self.primary or self.values["global"]["datacenter"]

    vault_webhook_certs = _is_set(
        "global.secretsBackend.vault.enabled",
        "global.secretsBackend.vault.connectInjectRole",
        "global.secretsBackend.vault.connectInject.tlsCert.secretName",
        "global.secretsBackend.vault.connectInject.caCert.secretName",
    )

    @fact
    def federation_secondary(self) -> bool:
        return self.primary is not None and self.primary != self.values["global"]["datacenter"]

    @fact
    def gateway_api_managed(self) -> bool:
        """The chart installs custom resources for gateways and routes."""
        gateway = self.values["connectInject"]["apiGateway"]
        return bool(gateway["manageExternalCRDs"] or gateway["manageNonStandardCRDs"])

    @fact
    def existing_definitions(self) -> frozenset[str]:
        """The definitions of the Gateway API that the cluster has from somebody else."""
        names = str(self.values["global"]["crds"]["existing"] or "").split()
        return frozenset(name.rpartition("/")[2] for name in names if name.endswith(_GATEWAY_API))

    @fact
    def tcp_route_there(self) -> bool:
        """The cluster has TCPRoute, or gets it from the chart. Without a list of its definitions, only the chart counts."""
        installed = self.gateway_api_managed and self.values["global"]["installK8sNetworkingCRDs"]
        return bool(installed) or f"tcproutes{_GATEWAY_API}" in self.existing_definitions

    @fact
    def watches_tcp_routes(self) -> bool:
        """The injector watches TCPRoute. It stops if the cluster does not have that kind."""
        world = self.values["global"]
        newer = self.openshift and world["openshift"]["isOcpGreaterthan4_18"]
        requested = (world["openshift"] if self.openshift else world)["crds"]["enableTcpRoute"] and not newer
        return bool(requested) and (self.tcp_route_there or not self.existing_definitions)

    @fact
    def _gateway_api_on_openshift(self) -> bool:
        """Consul's own API group is on for OpenShift.

        OpenShift 4.19 and later have the Gateway API, but without TCPRoute. Consul's own group has it.
        """
        openshift = self.values["global"]["openshift"]
        newer = openshift["upgradeTo419From418"] or openshift["isOcpGreaterthan4_18"]
        requested = openshift["crds"]["consulapi"]["enabled"] or (newer and openshift["crds"]["enableTcpRoute"])
        return bool(self.openshift and requested)

    @fact
    def consul_gateway_api(self) -> bool:
        """The Gateway API in Consul's own API group is on: its controllers and its gateway class."""
        return bool(self.values["global"]["crds"]["consulapi"]["enabled"]) or self._gateway_api_on_openshift

    @fact
    def consul_gateway_definitions(self) -> bool:
        """The chart installs the custom resources of that group.

        On OpenShift, only OpenShift's own settings decide about that, as in the official chart. So the controllers
        may run without them, which a rule reports.
        """
        requested = self._gateway_api_on_openshift if self.openshift else self.consul_gateway_api
        return self.gateway_api_managed and requested

    @fact
    def several_ports(self) -> bool:
        """The values decide what becomes of services with several ports."""
        multiport = self.values["connectInject"]["multiportServiceRegistration"]
        return bool(multiport["enabled"]) or multiport["conversionStrategy"] not in (None, "NONE")

    @fact
    def resources(self) -> "_Resources":
        """Each `resources` in the values that is a map, with its path, also in gateways."""
        return _resources(self.values, ())


_Resources: TypeAlias = tuple[tuple[Path, Mapping[str, Any]], ...]
# besides sections, only these values are or contain `resources`
_WITH_RESOURCES = frozenset(("extraContainers", "gateways", "initContainer", "pods", "resources"))


def _resources(node: Any, path: Path) -> _Resources:
    found: list[tuple[Path, Mapping[str, Any]]] = []
    keys: Iterable[tuple[Any, Any]]
    if isinstance(node, Section):
        keys = node.only(_WITH_RESOURCES)
    else:
        keys = node.items() if isinstance(node, dict) else enumerate(node)
    for key, item in keys:
        here = (*path, key)
        if key == "resources" and isinstance(item, (Section, dict)):
            found.append((here, item))
        elif isinstance(item, (Section, dict, list)):
            found += _resources(item, here)
    return tuple(found)
