"""Rules about values that have no effect."""

from collections.abc import Iterator

from chartgen import schema
from chartgen.findings import KeyPath
from chartgen.findings.caveats import warn_of_disruption
from chartgen.findings.hints import enable, remove, set_to, set_to_user_choice
from chartgen.rules.helpers import Values, get_value, iter_gateways
from chartgen.rules.rule import RuleFinding, report_missing_dependency, rule
from chartgen.schema.facts import Facts


def _list_customized_paths(values: Values, *paths: str) -> list[str]:
    """Return the paths whose value is neither empty nor the default."""
    return [
        path
        for path in paths
        if get_value(values, path) and get_value(values, path) != get_value(schema.load_defaults(), path)
    ]


def _report_unused_values(enabled_path: str, paths: list[str], message: str, prerequisites: str = "") -> RuleFinding:
    """Report values that have no effect while `enabled_path` is false. Enabling it also requires `prerequisites`."""
    # remove the whole Secret reference, including its secretKey
    removal = remove(*dict.fromkeys(path.removesuffix(".secretName") for path in paths)).with_text(
        "remove these values"
    )
    hint = set_to(enabled_path, True) | removal
    if prerequisites:
        hint = removal.with_suffix(f", or set {enabled_path}: true, which requires {prerequisites}")
        hint = warn_of_disruption(hint, enabled_path)
    return RuleFinding(message, (*paths, enabled_path), hint)


# values that depend on a boolean other than the `enabled` key of their section
_ENABLED_BY = {
    "connectInject.cni.tokenExpiration": "connectInject.cni.autorotateToken",
    "global.metrics.agentMetricsRetentionTime": "global.metrics.enableAgentMetrics",
    "global.metrics.prefixFilter.allowList": "global.metrics.enableAgentMetrics",
    "global.metrics.prefixFilter.blockList": "global.metrics.enableAgentMetrics",
}


@rule("warning")
def settings_of_another_switch(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CNI token expiration requires `autorotateToken`, and agent metrics options require `enableAgentMetrics`."""
    for path, enabled_path in _ENABLED_BY.items():
        if (
            _list_customized_paths(values, path)
            and not get_value(values, enabled_path)
            and (facts.cni or "cni" not in path)
        ):
            message = f"{path} has no effect because {enabled_path} is false"
            yield RuleFinding(message, (path, enabled_path), set_to(enabled_path, True) | remove(path))


@rule("warning")
def pod_security_context_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Despite its name, `global.podSecurityContext` applies only to the job that saves gateway manifests."""
    path = "global.podSecurityContext.enabled"
    if get_value(values, path) and not values["global"]["generateManifests"]:
        message = "global.podSecurityContext applies only to the global.generateManifests job, which is disabled"
        hint = remove(path).with_text("remove it; use pods.defaults.securityContext to configure all pods")
        yield RuleFinding(message, (path, "global.generateManifests"), hint)


@rule("warning")
def vault_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Vault values have no effect unless Vault is enabled."""
    vault = "global.secretsBackend.vault"
    customized = _list_customized_paths(
        values, *(path for path in schema.list_section_paths(vault) if path != f"{vault}.enabled")
    )
    if customized and not facts.vault:
        yield _report_unused_values(
            f"{vault}.enabled", customized, "Vault is configured but disabled", "a Vault role for the servers"
        )


@rule("warning")
def external_hosts_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`externalServers.hosts` has no effect unless external servers are enabled."""
    if values["externalServers"]["hosts"] and not facts.external_servers:
        # no automatic edit for the alternative, which removes servers that may be running
        hint = remove("externalServers.hosts").with_suffix(
            ", or set externalServers.enabled: true and server.enabled: false to use these servers instead"
        )
        yield RuleFinding(
            "externalServers.hosts is set, but external servers are disabled",
            ("externalServers.hosts", "externalServers.enabled"),
            warn_of_disruption(hint, "server.enabled"),
        )


@rule("warning")
def tls_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """TLS values have no effect unless TLS is enabled, so connections stay unencrypted."""
    customized = _list_customized_paths(
        values, "global.tls.caCert.secretName", "global.tls.caKey.secretName", "server.serverCert.secretName",
        "global.tls.enableAutoEncrypt", "global.tls.serverAdditionalDNSSANs",
    )  # fmt: skip
    if customized and not facts.tls and not facts.vault:
        yield _report_unused_values("global.tls.enabled", customized, "TLS is configured but disabled")


@rule("warning")
def acl_tokens_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """ACL tokens have no effect unless ACLs are enabled, so access stays unrestricted."""
    names = ("bootstrapToken", "replicationToken", "partitionToken")
    customized = _list_customized_paths(values, *(f"global.acls.{name}.secretName" for name in names))
    if customized and not facts.acls:
        yield _report_unused_values(
            "global.acls.manageSystemACLs", customized, "ACL tokens are set, but ACLs are disabled"
        )


@rule("warning")
def federation_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The primary datacenter and its gateways are ignored unless federation is enabled."""
    customized = _list_customized_paths(
        values, "global.federation.primaryDatacenter", "global.federation.primaryGateways"
    )
    if customized and not values["global"]["federation"]["enabled"]:
        message = "a primary datacenter is set, but federation is disabled"
        yield _report_unused_values("global.federation.enabled", customized, message, "TLS and a mesh gateway")


@rule("warning")
def namespace_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A Consul namespace has no effect unless `global.enableConsulNamespaces` is true."""
    customized: list[str | KeyPath] = []
    for section in filter(facts.is_enabled, ("connectInject", "syncCatalog")):
        names = ("consulDestinationNamespace", "mirroringK8SPrefix")
        customized += _list_customized_paths(values, *(f"{section}.consulNamespaces.{name}" for name in names))
    for section in filter(facts.is_enabled, ("ingressGateways", "terminatingGateways")):
        customized += _list_customized_paths(values, f"{section}.defaults.consulNamespace")
        gateway_namespaces = (
            (path, gateway.get("consulNamespace")) for path, gateway in iter_gateways(values, section)
        )
        customized += [(*path, "consulNamespace") for path, name in gateway_namespaces if name and name != "default"]
    if customized and not facts.namespaces:
        enabled_path = "global.enableConsulNamespaces"
        hint = set_to(enabled_path, True).with_suffix(" (Consul Enterprise)") | remove(*customized).with_text(
            "remove it"
        )
        yield RuleFinding(
            "a Consul namespace is set, but Consul namespaces are disabled", (*customized, enabled_path), hint
        )


@rule("warning")
def partition_name_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`global.adminPartitions.name` has no effect unless admin partitions are enabled."""
    customized = _list_customized_paths(values, "global.adminPartitions.name")
    if customized and not facts.partitions:
        enabled_path = "global.adminPartitions.enabled"
        enable_hint = enable(enabled_path, "global.enableConsulNamespaces").with_suffix(" (Consul Enterprise)")
        hint = enable_hint | remove(*customized).with_text("remove the name")
        yield RuleFinding(
            "an admin partition is set, but admin partitions are disabled", (*customized, enabled_path), hint
        )


@rule("warning")
def destination_namespace_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`consulDestinationNamespace` has no effect with mirroring, which uses the name of the Kubernetes namespace."""
    for section in filter(facts.is_enabled, ("connectInject", "syncCatalog")):
        path, mirrored = (f"{section}.consulNamespaces.{key}" for key in ("consulDestinationNamespace", "mirroringK8S"))
        if _list_customized_paths(values, path) and facts.namespaces and get_value(values, mirrored):
            hint = set_to(mirrored, False) | remove(path)
            yield RuleFinding(f"{path} has no effect because namespace mirroring is enabled", (path, mirrored), hint)


@rule("warning")
def no_namespace_allowed(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`k8sAllowNamespaces` should not be empty, because an empty list allows no namespaces. Use `*` to allow all."""
    for section in filter(facts.is_enabled, ("connectInject", "syncCatalog")):
        path = f"{section}.k8sAllowNamespaces"
        if not get_value(values, path):
            consequence = (
                "no pods will be injected" if section == "connectInject" else "no Services will be synced to Consul"
            )
            yield RuleFinding(f"{consequence}, because {path} is empty", (path,), set_to(path, ["*"]))


@rule("warning")
def sync_in_no_direction(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Catalog sync needs `toConsul` or `toK8S` enabled, or it syncs nothing."""
    sync = values["syncCatalog"]
    if facts.sync_catalog and not sync["toConsul"] and not sync["toK8S"]:
        to_consul, to_k8s, enabled_path = "syncCatalog.toConsul", "syncCatalog.toK8S", "syncCatalog.enabled"
        hint = (set_to(to_consul, True) | set_to(to_k8s, True)).with_text("enable one of them") | set_to(
            enabled_path, False
        )
        yield RuleFinding(
            "catalog sync is enabled, but toConsul and toK8S are both false", (to_consul, to_k8s, enabled_path), hint
        )


@rule("warning")
def namespace_allowed_and_denied(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`k8sDenyNamespaces` should not contain `*` or an allowed namespace, because the deny list takes precedence."""
    for section in filter(facts.is_enabled, ("connectInject", "syncCatalog")):
        allowed = {name for name in values[section]["k8sAllowNamespaces"] or [] if isinstance(name, str)}
        for index, name in enumerate(values[section]["k8sDenyNamespaces"] or []):
            if name == "*" or (isinstance(name, str) and name in allowed):
                subject = "all namespaces are" if name == "*" else f"the namespace {name} is both allowed and"
                path = (section, "k8sDenyNamespaces", index)
                hint = remove(path).with_text(f"remove it from {section}.k8sDenyNamespaces")
                yield RuleFinding(f"{subject} denied", (path, f"{section}.k8sAllowNamespaces"), hint)


@rule("warning")
def request_limits_without_rates(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Request limits have no effect while both rates are at their default of -1 (unlimited)."""
    limits = values["server"]["limits"]["requestLimits"]
    is_enabled = facts.server and limits["mode"] in ("permissive", "enforce")
    if is_enabled and limits["readRate"] == limits["writeRate"] == -1:
        mode, read, write = (f"server.limits.requestLimits.{key}" for key in ("mode", "readRate", "writeRate"))
        hint = (set_to_user_choice(read, 500) & set_to_user_choice(write, 100)).with_text("set readRate and writeRate")
        yield RuleFinding("request limits are enabled, but no rate is set", (mode, read), hint)


@rule("warning")
def request_rates_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The servers ignore the read and write rates while the request limit mode is `disabled`."""
    section = "server.limits.requestLimits"
    customized = _list_customized_paths(values, f"{section}.readRate", f"{section}.writeRate")
    if facts.server and customized and get_value(values, f"{section}.mode") == "disabled":
        advice = f"set {section}.mode to permissive, which only logs violations, and later to enforce"
        hint = set_to_user_choice(f"{section}.mode", "permissive").with_text(advice) | remove(*customized)
        yield RuleFinding(
            "a request rate is set, but request limits are disabled", (*customized, f"{section}.mode"), hint
        )


@rule("warning")
def update_partition_holds_all(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`updatePartition` must be less than `replicas` for any server to be updated.

    Servers with an ordinal below `updatePartition` are not updated.
    """
    partition, replicas = values["server"]["updatePartition"], values["server"]["replicas"]
    if (
        facts.server
        and isinstance(partition, int)
        and isinstance(replicas, int)
        and replicas > 0
        and partition >= replicas
    ):
        message = "no server will be updated, because updatePartition is not less than replicas"
        hint = set_to_user_choice("server.updatePartition", replicas - 1).with_text(
            "lower server.updatePartition step by step to 0"
        )
        yield RuleFinding(message, ("server.updatePartition", "server.replicas"), hint)


@rule("warning")
def dns_redirection_without_dns(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Sidecars can redirect DNS queries only if the Consul DNS Service is enabled."""
    if facts.connect_inject and values["dns"]["enableRedirection"] is True and not facts.dns:
        message = "DNS redirection requires the Consul DNS Service, which is disabled"
        yield report_missing_dependency("dns.enableRedirection", "dns.enabled", message)


@rule("warning")
def dns_service_without_pods(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Consul DNS Service needs servers or client agents in this release, or the DNS proxy and external servers."""
    explicit_path = next(
        (path for path in ("dns.clusterIP", "dns.enabled") if get_value(values, path) not in (None, False, "-")), ""
    )
    has_external_servers = get_value(values, "externalServers.enabled")
    add_servers = enable("externalServers.enabled") & set_to_user_choice(
        "externalServers.hosts", ["consul.example.com"]
    )
    if facts.dns_proxy and not (facts.server or has_external_servers):
        message = "the DNS proxy will have no servers to forward queries to: this release has no servers of its own"
        yield RuleFinding(message, ("dns.proxy.enabled",), add_servers)
    elif explicit_path and facts.dns and not (facts.dns_proxy or facts.server or facts.client):
        message = "the Consul DNS Service will have no endpoints: this release has neither servers nor client agents"
        proxy = enable("dns.proxy.enabled")
        hint = proxy if has_external_servers else proxy & add_servers
        yield RuleFinding(message, (explicit_path,), hint.with_suffix(" to forward queries to the external servers"))


@rule("warning")
def dns_token_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With managed ACLs, the DNS proxy logs in to get its own token and ignores `dns.proxy.aclToken`."""
    path = "dns.proxy.aclToken"
    if facts.dns_proxy and facts.acls and get_value(values, f"{path}.secretName"):
        message = "dns.proxy.aclToken has no effect: with managed ACLs, the DNS proxy logs in to get a token"
        yield RuleFinding(message, (f"{path}.secretName", "global.acls.manageSystemACLs"), remove(path))


@rule("warning")
def gateway_accounts_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """ServiceAccount annotations for API gateways have no effect: the injector creates the ServiceAccounts."""
    path = "connectInject.apiGateway.serviceAccount.annotations"
    if facts.connect_inject and get_value(values, path):
        message = "ServiceAccount annotations for API gateways have no effect"
        yield RuleFinding(
            message, (path,), remove(path).with_suffix(", and annotate the Gateway's ServiceAccount directly")
        )


@rule("warning")
def wan_address_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`wanAddress.static` requires the source `Static`, and `wanAddress.port` is ignored with the source `Service`."""
    source, section = values["meshGateway"]["wanAddress"]["source"], "meshGateway.wanAddress"
    if facts.mesh_gateway and source != "Static" and get_value(values, f"{section}.static"):
        message = f"the static WAN address has no effect because the source is {source}"
        hint = set_to(f"{section}.source", "Static") | remove(f"{section}.static")
        yield RuleFinding(message, (f"{section}.static", f"{section}.source"), hint)
    if facts.mesh_gateway and source == "Service" and _list_customized_paths(values, f"{section}.port"):
        yield RuleFinding(
            "the WAN port has no effect: the mesh gateway advertises its Service port",
            (f"{section}.port", f"{section}.source"),
            remove(f"{section}.port").with_suffix(
                f", and set meshGateway.service.port: {get_value(values, f'{section}.port')} if you want that port"
            ),
        )


@rule("warning")
def stagger_without_time(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The startup stagger of client agents requires `maxSeconds` to be greater than its default, 0."""
    path = "client.aclInit.startupStagger"
    if (
        facts.client
        and facts.acls
        and get_value(values, f"{path}.enabled")
        and not get_value(values, f"{path}.maxSeconds")
    ):
        message = "the startup stagger has no effect because maxSeconds is 0"
        hint = set_to_user_choice(f"{path}.maxSeconds", 30) | set_to(f"{path}.enabled", False)
        yield RuleFinding(message, (f"{path}.enabled", f"{path}.maxSeconds"), hint)


@rule("warning")
def telemetry_without_collector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`global.metrics.enableTelemetryCollector` requires the telemetry collector to be enabled."""
    if (
        facts.connect_inject
        and values["global"]["metrics"]["enableTelemetryCollector"]
        and not facts.telemetry_collector
    ):
        message = "sidecars will send metrics to the telemetry collector, which is disabled"
        yield report_missing_dependency(
            "global.metrics.enableTelemetryCollector", "telemetryCollector.enabled", message
        )


@rule("warning")
def ui_ingress_without_service(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The UI Ingress routes to the UI Service, so the chart omits it if that Service is disabled."""
    if (
        facts.server
        and facts.ui
        and values["ui"]["ingress"]["enabled"] is True
        and not values["ui"]["service"]["enabled"]
    ):
        message = "the UI Ingress requires the UI Service, which is disabled"
        yield report_missing_dependency("ui.ingress.enabled", "ui.service.enabled", message)


@rule("warning")
def parts_of_servers_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The UI Ingress, `exposeService`, snapshot agent, audit logs and global registry need servers in this release."""
    for section in (
        "ui.ingress",
        "server.exposeService",
        "server.snapshotAgent",
        "server.auditLogs",
        "global.globalRegistry",
    ):
        path = f"{section}.enabled"
        if not facts.server and get_value(values, path) is True:
            message = f"{path} has no effect because this release has no servers"
            yield RuleFinding(message, (path, "server.enabled"), set_to(path, False))


@rule("warning")
def additional_names_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Additional SANs apply only to the generated server certificate, not to a custom certificate."""
    customized = _list_customized_paths(
        values, "global.tls.serverAdditionalDNSSANs", "global.tls.serverAdditionalIPSANs"
    )
    certificate_path = "server.serverCert.secretName"
    if facts.server and facts.tls and not facts.vault and get_value(values, certificate_path) and customized:
        hint = remove(*customized).with_text("remove the SANs and add them to your own certificate")
        yield RuleFinding(
            "additional SANs have no effect on a custom server certificate", (*customized, certificate_path), hint
        )


@rule("warning")
def prometheus_without_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The bundled Prometheus scrapes only Consul, so it collects nothing while metrics are disabled."""
    if values["prometheus"]["enabled"] and not values["global"]["metrics"]["enabled"]:
        yield report_missing_dependency(
            "prometheus.enabled", "global.metrics.enabled", "Prometheus is enabled, but metrics are disabled"
        )
