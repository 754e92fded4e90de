"""Facts derived from the values for rules and templates, such as which components are enabled."""

import re
from collections.abc import Callable, Iterable, Mapping
from functools import reduce
from operator import getitem
from typing import Any, TypeAlias, TypeVar, cast

from chartgen.findings import KeyPath
from chartgen.schema import consul_versions
from chartgen.values import helm_scalar
from chartgen.values.access_tracking import Section, fact

T = TypeVar("T")


def resolve_enabled(value: Any, parent: Any) -> bool:
    """Resolve a boolean value: `"-"` inherits from `parent`; any other value has Go template truthiness."""
    return bool(parent) if value == "-" else bool(value)


def _make_truthy_fact(*paths: str) -> bool:
    """Create a fact that is true if all values at the dotted paths are true or non-empty."""
    return cast(bool, fact(lambda facts: all(_get_value(facts, path) for path in paths)))


def _make_enabled_fact(path: str, parent_path: str) -> bool:
    """Create a fact for the boolean at a dotted path, where `"-"` inherits the value at `parent_path`."""
    return cast(bool, fact(lambda facts: resolve_enabled(_get_value(facts, path), _get_value(facts, parent_path))))


def _make_secret_fact(path: str) -> bool:
    """Create a fact that is true if the section at a path specifies both a Secret (or Vault path) and a key."""
    return _make_truthy_fact(f"{path}.secretName", f"{path}.secretKey")


def _get_value(facts: "Facts", path: str) -> Any:
    return reduce(getitem, path.split("."), facts.values)


# the name suffix of Gateway API CRDs
_GATEWAY_API_SUFFIX = ".gateway.networking.k8s.io"


class Facts:
    """The enabled components, and other derived facts that several rules or templates need.

    Each fact is computed on first access, from effective values in which every key exists.
    """

    def __init__(self, values: Section, written: Section | None = None) -> None:
        self.values = values
        # rules see YAML strings parsed in `values`; `written` keeps the strings as the user wrote them
        self.raw_values = values if written is None else written
        # each fact's result and the paths that it read, keyed by the function that computes it
        self._facts: dict[Callable[[Facts], Any], tuple[Any, frozenset[KeyPath]]] = {}

    def memoize(self, function: Callable[["Facts"], T]) -> T:
        """Return the cached result of `function`, and add the paths that it read to the caller's reads."""
        if function not in self._facts:
            self._facts[function] = self.values.reads.track_reads(lambda: function(self))
        value: T
        value, read_paths = self._facts[function]
        self.values.reads.paths |= read_paths
        return value

    def is_enabled(self, section: str) -> bool:
        """Return whether a section's component is enabled. A section without an `enabled` key counts as enabled."""
        name = re.sub("[A-Z]", lambda capital: "_" + capital[0].lower(), section)
        has_fact = isinstance(vars(Facts).get(name), fact)
        return bool(getattr(self, name) if has_fact else self.values[section].get("enabled", True))

    server = _make_enabled_fact("server.enabled", "global.enabled")
    client = _make_enabled_fact("client.enabled", "global.enabled")
    connect_inject = _make_enabled_fact("connectInject.enabled", "global.enabled")
    sync_catalog = _make_enabled_fact("syncCatalog.enabled", "global.enabled")
    ui = _make_enabled_fact("ui.enabled", "global.enabled")
    ui_metrics = _make_enabled_fact("ui.metrics.enabled", "global.metrics.enabled")
    dns = _make_enabled_fact("dns.enabled", "connectInject.transparentProxy.defaultEnabled")
    dns_redirection = _make_enabled_fact("dns.enableRedirection", "connectInject.transparentProxy.defaultEnabled")
    dns_proxy = _make_enabled_fact("dns.proxy.enabled", "global.enabled")
    mesh_gateway = _make_truthy_fact("meshGateway.enabled")
    ingress_gateways = _make_truthy_fact("ingressGateways.enabled")
    terminating_gateways = _make_truthy_fact("terminatingGateways.enabled")
    telemetry_collector = _make_truthy_fact("telemetryCollector.enabled")
    external_servers = _make_truthy_fact("externalServers.enabled")
    cni = _make_truthy_fact("connectInject.cni.enabled")
    tls = _make_truthy_fact("global.tls.enabled")
    acls = _make_truthy_fact("global.acls.manageSystemACLs")
    vault = _make_truthy_fact("global.secretsBackend.vault.enabled")
    namespaces = _make_truthy_fact("global.enableConsulNamespaces")
    partitions = _make_truthy_fact("global.adminPartitions.enabled")
    openshift = _make_truthy_fact("global.openshift.enabled")
    pod_security_policies = _make_truthy_fact("global.enablePodSecurityPolicies")

    @fact
    def dual_stack(self) -> Any:
        """Whether pods also listen on IPv6, which requires Consul 2.0. May be an install-time value."""
        return consul_versions.is_consul_at_least("2.0") and self.values["global"]["dualStack"]["enabled"]

    @fact
    def expose_servers(self) -> bool:
        """Whether the chart creates the Service that exposes the servers outside the cluster."""
        exposed = self.values["server"]["exposeService"]["enabled"]
        return self.server and resolve_enabled(exposed, self.values["global"]["adminPartitions"]["enabled"])

    @fact
    def acl_init(self) -> bool:
        """Whether the ACL Job runs: the chart manages ACLs, for its own servers or for external servers."""
        return self.acls and (self.server or self.external_servers)

    @fact
    def tls_init(self) -> bool:
        """Whether a Job creates the server certificates, because neither Vault nor the user provides them."""
        needs_certificates = self.server and self.tls and not self.vault
        return needs_certificates and not self.values["server"]["serverCert"]["secretName"]

    # the user provides the CA certificate and key with which the Jobs sign certificates
    has_custom_ca = _make_truthy_fact("global.tls.caCert.secretName", "global.tls.caKey.secretName")
    # the certificates of external servers are from a public CA
    system_roots = _make_truthy_fact("externalServers.enabled", "externalServers.useSystemRoots")

    @fact
    def ca_mounted(self) -> bool:
        """Whether pods mount the CA from a Secret, rather than using Vault or the system roots."""
        return self.tls and not self.vault and not self.system_roots

    @fact
    def ca_path(self) -> str:
        """The path of the server CA certificate in pods, either written by Vault Agent or mounted."""
        return "/vault/secrets/serverca.crt" if self.vault else "/consul/tls/ca/tls.crt"

    @fact
    def ca_file(self) -> str | None:
        """The CA file in pods, or None without TLS or with a public CA."""
        return self.ca_path if self.tls and not self.system_roots else None

    @fact
    def plain_http(self) -> bool:
        """Whether agents accept HTTP without TLS."""
        return not (self.tls and self.values["global"]["tls"]["httpsOnly"])

    @fact
    def external_server_host(self) -> str | None:
        """The first external server host, or None if external servers are disabled."""
        hosts = self.values["externalServers"]["hosts"] if self.external_servers else None
        return (hosts or [""])[0] if self.external_servers else None

    @fact
    def grpc_port(self) -> Any:
        """The gRPC port of the release's own or external servers."""
        return self.values["externalServers"]["grpcPort"] if self.external_servers else 8502

    @fact
    def api_port(self) -> Any:
        """The port of the servers' HTTP API, or of the HTTPS API if TLS is enabled."""
        if self.external_servers:
            return self.values["externalServers"]["httpsPort"]
        return 8501 if self.tls else 8500

    has_bootstrap_token = _make_secret_fact("global.acls.bootstrapToken")
    has_replication_token = _make_secret_fact("global.acls.replicationToken")
    has_snapshot_config = _make_secret_fact("server.snapshotAgent.configSecret")
    # the CA of Vault itself is in a Secret
    has_vault_ca = _make_secret_fact("global.secretsBackend.vault.ca")
    has_gossip_key = _make_secret_fact("global.gossipEncryption")

    @fact
    def gossip_encrypted(self) -> bool:
        """Whether a gossip key is generated or supplied."""
        return bool(self.values["global"]["gossipEncryption"]["autoGenerate"]) or self.has_gossip_key

    has_license = _make_secret_fact("global.enterpriseLicense")

    # servers load the license at startup; otherwise a Job applies it
    license_autoload = _make_truthy_fact(
        "global.enterpriseLicense.secretName",
        "global.enterpriseLicense.secretKey",
        "global.enterpriseLicense.enableLicenseAutoload",
    )

    @fact
    def agent_license_autoload(self) -> bool:
        """Whether client and snapshot agents also load the license. With ACLs, they get it from the servers."""
        return self.license_autoload and not self.acls

    agent_metrics = _make_truthy_fact("global.metrics.enabled", "global.metrics.enableAgentMetrics")
    gateway_metrics = _make_truthy_fact("global.metrics.enabled", "global.metrics.enableGatewayMetrics")

    @fact
    def gateway_pod_monitors(self) -> bool:
        """Whether gateways get PodMonitors. Their proxies expose metrics only if the injector enables them."""
        metrics = self.values["global"]["metrics"]
        by_default = resolve_enabled(self.values["connectInject"]["metrics"]["defaultEnabled"], metrics["enabled"])
        return bool(metrics["podMonitors"]["enabled"] and self.gateway_metrics and by_default)

    @fact
    def non_default_partition(self) -> bool:
        """Whether the cluster is a non-default admin partition that runs no servers."""
        is_non_default = self.partitions and self.values["global"]["adminPartitions"]["name"] != "default"
        return is_non_default and not self.server

    @fact
    def primary_datacenter(self) -> str | None:
        """The primary datacenter, or None if it is not set or federation is disabled."""
        federation = self.values["global"]["federation"]
        return (federation["primaryDatacenter"] or None) if federation["enabled"] else None

    @fact
    def auth_method(self) -> str:
        """The name suffix of the auth method with which components log in to this datacenter."""
        return "k8s-component-auth-method"

    @fact
    def global_auth_method(self) -> str:
        """The name suffix of the auth method for components that write data for all datacenters.

        These components log in to the primary datacenter, which has one auth method per datacenter.
        """
        if not self.primary_datacenter:
            return self.auth_method
        return f"{self.auth_method}-{helm_scalar.format_go_value(self.values['global']['datacenter'])}"

    @fact
    def login_datacenter(self) -> Any:
        """The datacenter that holds `global_auth_method`: the primary if there is one, otherwise this datacenter."""
        return self.primary_datacenter or self.values["global"]["datacenter"]

    vault_webhook_certs = _make_truthy_fact(
        "global.secretsBackend.vault.enabled",
        "global.secretsBackend.vault.connectInjectRole",
        "global.secretsBackend.vault.connectInject.tlsCert.secretName",
        "global.secretsBackend.vault.connectInject.caCert.secretName",
    )

    @fact
    def federation_secondary(self) -> bool:
        """Whether federation is enabled and the primary is another datacenter."""
        return self.primary_datacenter is not None and self.primary_datacenter != self.values["global"]["datacenter"]

    @fact
    def gateway_api_managed(self) -> bool:
        """Whether the chart manages the CRDs for gateways and routes."""
        gateway = self.values["connectInject"]["apiGateway"]
        return bool(gateway["manageExternalCRDs"] or gateway["manageNonStandardCRDs"])

    @fact
    def existing_crds(self) -> frozenset[str]:
        """The Gateway API CRDs that are already in the cluster and managed outside the chart."""
        names = str(self.values["global"]["crds"]["existing"] or "").split()
        return frozenset(name.rpartition("/")[2] for name in names if name.endswith(_GATEWAY_API_SUFFIX))

    @fact
    def has_tcp_route_crd(self) -> bool:
        """Whether the chart installs the TCPRoute CRD or `global.crds.existing` lists it."""
        installed = self.gateway_api_managed and self.values["global"]["installK8sNetworkingCRDs"]
        return bool(installed) or f"tcproutes{_GATEWAY_API_SUFFIX}" in self.existing_crds

    @fact
    def watches_tcp_routes(self) -> bool:
        """Whether the injector watches TCPRoute. It exits if the cluster lacks that CRD."""
        global_values = self.values["global"]
        is_newer_openshift = self.openshift and global_values["openshift"]["isOcpGreaterthan4_18"]
        requested = (global_values["openshift"] if self.openshift else global_values)["crds"][
            "enableTcpRoute"
        ] and not is_newer_openshift
        return bool(requested) and (self.has_tcp_route_crd or not self.existing_crds)

    @fact
    def _gateway_api_on_openshift(self) -> bool:
        """Whether Consul's own Gateway API group is enabled for OpenShift.

        OpenShift 4.19 and later ship the Gateway API without TCPRoute, which Consul's own group provides.
        """
        openshift = self.values["global"]["openshift"]
        is_newer_openshift = openshift["upgradeTo419From418"] or openshift["isOcpGreaterthan4_18"]
        requested = openshift["crds"]["consulapi"]["enabled"] or (
            is_newer_openshift and openshift["crds"]["enableTcpRoute"]
        )
        return bool(self.openshift and requested)

    @fact
    def consul_gateway_api(self) -> bool:
        """Whether the controllers and GatewayClass for Consul's own Gateway API group are enabled."""
        return bool(self.values["global"]["crds"]["consulapi"]["enabled"]) or self._gateway_api_on_openshift

    @fact
    def installs_consul_gateway_crds(self) -> bool:
        """Whether the chart installs the CRDs of Consul's own Gateway API group.

        On OpenShift, only the OpenShift values decide this, as in the official chart. The controllers can therefore run
        without their CRDs, which a rule reports.
        """
        requested = self._gateway_api_on_openshift if self.openshift else self.consul_gateway_api
        return self.gateway_api_managed and requested

    @fact
    def multiport_configured(self) -> bool:
        """Whether multiport registration or a conversion strategy is configured."""
        multiport = self.values["connectInject"]["multiportServiceRegistration"]
        return bool(multiport["enabled"]) or multiport["conversionStrategy"] not in (None, "NONE")

    @fact
    def resources(self) -> "_ResourceEntries":
        """The path and content of every `resources` map in the values, including those of gateways."""
        return _collect_resources(self.values, ())


_ResourceEntries: TypeAlias = tuple[tuple[KeyPath, Mapping[str, Any]], ...]
# besides sections, only these values are or contain `resources`
_RESOURCE_KEYS = frozenset(("extraContainers", "gateways", "initContainer", "pods", "resources"))


def _collect_resources(node: Any, path: KeyPath) -> _ResourceEntries:
    """Return (path, map) for each `resources` map nested in `node`."""
    resources: list[tuple[KeyPath, Mapping[str, Any]]] = []
    entries: Iterable[tuple[Any, Any]]
    if isinstance(node, Section):
        entries = node.select_items(_RESOURCE_KEYS)
    else:
        entries = node.items() if isinstance(node, dict) else enumerate(node)
    for key, item in entries:
        item_path = (*path, key)
        if key in ("resources", "initContainerResources") and isinstance(item, (Section, dict)):
            resources.append((item_path, item))
        elif isinstance(item, (Section, dict, list)):
            resources += _collect_resources(item, item_path)
    return tuple(resources)
