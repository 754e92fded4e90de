"""Rules about values that have no effect."""

from collections.abc import Iterator

from chartgen import schema
from chartgen.findings import Path
from chartgen.findings.hints import choose, remove, set_to, turn_on
from chartgen.rules.helpers import Values, at, gateways
from chartgen.rules.rule import RuleFinding, needs, rule
from chartgen.schema.facts import Facts


def _filter_customized(values: Values, *paths: str) -> list[str]:
    """Return the paths whose value is neither empty nor the default."""
    return [path for path in paths if at(values, path) and at(values, path) != at(schema.defaults(), path)]


def _report_unused(enabled_path: str, paths: list[str], message: str, prerequisites: str = "") -> RuleFinding:
    """Report values that have no effect while `enabled_path` is false. Enabling it also requires `prerequisites`."""
    # remove the whole Secret reference, including its secretKey
    removal = remove(*dict.fromkeys(path.removesuffix(".secretName") for path in paths)).in_words("remove them")
    hint = (
        removal.but(f", or set {enabled_path}: true, which needs {prerequisites}")
        if prerequisites
        else set_to(enabled_path, True) | removal
    )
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
    """These settings belong to something that a switch elsewhere in the values turns on."""
    for path, enabled_path in _ENABLED_BY.items():
        if _filter_customized(values, path) and not at(values, enabled_path) and (facts.cni or "cni" not in path):
            message = f"{path} has no effect, as {enabled_path} is off"
            yield RuleFinding(message, (path, enabled_path), set_to(enabled_path, True) | remove(path))


@rule("warning")
def pod_security_context_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Despite its name, the setting is only for the job that saves the manifests of gateways."""
    path = "global.podSecurityContext.enabled"
    if at(values, path) and not values["global"]["generateManifests"]:
        message = "this security context is only for the job of global.generateManifests, which is off"
        hint = remove(path).in_words("remove it: pods.defaults.securityContext is for all pods")
        yield RuleFinding(message, (path, "global.generateManifests"), hint)


@rule("warning")
def vault_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Settings for Vault have no effect unless Vault is on."""
    vault = "global.secretsBackend.vault"
    customized = _filter_customized(values, *(path for path in schema.below(vault) if path != f"{vault}.enabled"))
    if customized and not facts.vault:
        yield _report_unused(
            f"{vault}.enabled", customized, "there are settings for Vault, but Vault is off", "a role for the servers"
        )


@rule("warning")
def external_hosts_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The addresses have no effect unless external servers are on."""
    if values["externalServers"]["hosts"] and not facts.external_servers:
        yield RuleFinding(
            "addresses of external servers are set, but external servers are off",
            ("externalServers.hosts", "externalServers.enabled"),
            # no automatic edit for the alternative, which removes servers that may be running
            remove("externalServers.hosts").but(
                ", or, to use these servers in place of the chart's own, set externalServers.enabled: true and server.enabled: false"
            ),
        )


@rule("warning")
def tls_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Certificates are set, but connections are not encrypted."""
    customized = _filter_customized(
        values, "global.tls.caCert.secretName", "global.tls.caKey.secretName", "server.serverCert.secretName",
        "global.tls.enableAutoEncrypt", "global.tls.serverAdditionalDNSSANs",
    )  # fmt: skip
    if customized and not facts.tls and not facts.vault:
        yield _report_unused("global.tls.enabled", customized, "there are settings for TLS, but TLS is off")


@rule("warning")
def acl_tokens_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Tokens are set, but everyone has access, because ACLs are off."""
    names = ("bootstrapToken", "replicationToken", "partitionToken")
    customized = _filter_customized(values, *(f"global.acls.{name}.secretName" for name in names))
    if customized and not facts.acls:
        yield _report_unused("global.acls.manageSystemACLs", customized, "ACL tokens are set, but ACLs are off")


@rule("warning")
def federation_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The settings have no effect unless federation is on."""
    customized = _filter_customized(values, "global.federation.primaryDatacenter", "global.federation.primaryGateways")
    if customized and not values["global"]["federation"]["enabled"]:
        message = "a primary datacenter is set, but federation is off"
        yield _report_unused("global.federation.enabled", customized, message, "TLS and a mesh gateway")


@rule("warning")
def namespace_settings_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without Consul namespaces, all services register in the default one."""
    customized: list[str | Path] = []
    for section in filter(facts.on, ("connectInject", "syncCatalog")):
        names = ("consulDestinationNamespace", "mirroringK8SPrefix")
        customized += _filter_customized(values, *(f"{section}.consulNamespaces.{name}" for name in names))
    for section in filter(facts.on, ("ingressGateways", "terminatingGateways")):
        customized += _filter_customized(values, f"{section}.defaults.consulNamespace")
        gateway_namespaces = ((path, gateway.get("consulNamespace")) for path, gateway in gateways(values, section))
        customized += [(*path, "consulNamespace") for path, name in gateway_namespaces if name and name != "default"]
    if customized and not facts.namespaces:
        enabled_path = "global.enableConsulNamespaces"
        hint = set_to(enabled_path, True).but(" (Consul Enterprise)") | remove(*customized).in_words("remove it")
        yield RuleFinding("a Consul namespace is set, but namespaces are off", (*customized, enabled_path), hint)


@rule("warning")
def partition_name_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without admin partitions, the cluster is in the default one."""
    customized = _filter_customized(values, "global.adminPartitions.name")
    if customized and not facts.partitions:
        enabled_path = "global.adminPartitions.enabled"
        enable_hint = turn_on(enabled_path, "global.enableConsulNamespaces").but(" (Consul Enterprise)")
        hint = enable_hint | remove(*customized).in_words("remove the name")
        yield RuleFinding("an admin partition is set, but admin partitions are off", (*customized, enabled_path), hint)


@rule("warning")
def destination_namespace_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """While namespaces are mirrored, each service is in the Consul namespace of its Kubernetes namespace."""
    for section in filter(facts.on, ("connectInject", "syncCatalog")):
        path, mirrored = (f"{section}.consulNamespaces.{key}" for key in ("consulDestinationNamespace", "mirroringK8S"))
        if _filter_customized(values, path) and facts.namespaces and at(values, mirrored):
            hint = set_to(mirrored, False).but(" before the first installation") | remove(path)
            yield RuleFinding(f"{path} has no effect, as namespaces are mirrored", (path, mirrored), hint)


@rule("warning")
def no_namespace_allowed(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An empty list allows no namespace, and `*` stands for all."""
    for section in filter(facts.on, ("connectInject", "syncCatalog")):
        path = f"{section}.k8sAllowNamespaces"
        if not at(values, path):
            consequence = "no pod gets a sidecar" if section == "connectInject" else "no Service is copied to Consul"
            yield RuleFinding(f"{consequence}, as no namespace is allowed", (path,), set_to(path, ["*"]))


@rule("warning")
def sync_in_no_direction(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Catalog sync runs, but has nothing to do."""
    sync = values["syncCatalog"]
    if facts.sync_catalog and not sync["toConsul"] and not sync["toK8S"]:
        to_consul, to_k8s, enabled_path = "syncCatalog.toConsul", "syncCatalog.toK8S", "syncCatalog.enabled"
        hint = (set_to(to_consul, True) | set_to(to_k8s, True)).in_words("set one of the two to true") | set_to(
            enabled_path, False
        )
        yield RuleFinding(
            "catalog sync is on, but both of its directions are off", (to_consul, to_k8s, enabled_path), hint
        )


@rule("warning")
def namespace_allowed_and_denied(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A denied namespace is always ignored, even if it is also allowed."""
    for section in filter(facts.on, ("connectInject", "syncCatalog")):
        allowed = {name for name in values[section]["k8sAllowNamespaces"] or [] if isinstance(name, str)}
        for index, name in enumerate(values[section]["k8sDenyNamespaces"] or []):
            if name == "*" or (isinstance(name, str) and name in allowed):
                subject = "all namespaces are" if name == "*" else f"the namespace {name} is both allowed and"
                path = (section, "k8sDenyNamespaces", index)
                hint = remove(path).in_words(f"remove it from {section}.k8sDenyNamespaces")
                yield RuleFinding(f"{subject} denied", (path, f"{section}.k8sAllowNamespaces"), hint)


@rule("warning")
def request_limits_without_rates(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A rate of -1 means no limit."""
    limits = values["server"]["limits"]["requestLimits"]
    is_enabled = facts.server and limits["mode"] in ("permissive", "enforce")
    if is_enabled and limits["readRate"] == limits["writeRate"] == -1:
        mode, read, write = (f"server.limits.requestLimits.{key}" for key in ("mode", "readRate", "writeRate"))
        hint = (choose(read, 500) & choose(write, 100)).in_words("set readRate and writeRate")
        yield RuleFinding("request limits are on, but no rate is set", (mode, read), hint)


@rule("warning")
def request_rates_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The servers only count requests if a mode is set."""
    section = "server.limits.requestLimits"
    customized = _filter_customized(values, f"{section}.readRate", f"{section}.writeRate")
    if facts.server and customized and at(values, f"{section}.mode") == "disabled":
        advice = f"set {section}.mode: permissive, which only logs, and later enforce"
        hint = choose(f"{section}.mode", "permissive").in_words(advice) | remove(*customized)
        yield RuleFinding(
            "a rate of requests is set, but request limits are off", (*customized, f"{section}.mode"), hint
        )


@rule("warning")
def update_partition_holds_all(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Servers with a number below updatePartition keep their old version. Here that is all of them."""
    partition, replicas = values["server"]["updatePartition"], values["server"]["replicas"]
    if (
        facts.server
        and isinstance(partition, int)
        and isinstance(replicas, int)
        and replicas > 0
        and partition >= replicas
    ):
        message = "updatePartition prevents the update of all servers"
        hint = choose("server.updatePartition", replicas - 1).in_words("lower server.updatePartition step by step to 0")
        yield RuleFinding(message, ("server.updatePartition", "server.replicas"), hint)


@rule("warning")
def dns_redirection_without_dns(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Sidecars can only redirect DNS requests if Consul's DNS Service is on."""
    if facts.connect_inject and values["dns"]["enableRedirection"] is True and not facts.dns:
        message = "DNS redirection is on, but Consul's DNS Service is off"
        yield needs("dns.enableRedirection", "dns.enabled", message)


@rule("warning")
def dns_service_without_pods(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Servers and client agents answer at Consul's DNS Service. With neither of them, requests get no answer."""
    explicit_path = next(
        (path for path in ("dns.clusterIP", "dns.enabled") if at(values, path) not in (None, False, "-")), ""
    )
    if explicit_path and facts.dns and not (facts.dns_proxy or facts.server or facts.client):
        message = "nothing answers at Consul's DNS Service: this release has neither servers nor client agents"
        hint = set_to("dns.proxy.enabled", True).but(", which asks the servers elsewhere")
        yield RuleFinding(message, (explicit_path,), hint)


@rule("warning")
def dns_token_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With managed ACLs, the DNS proxy logs in, and gets a token of its own."""
    path = "dns.proxy.aclToken"
    if facts.dns_proxy and facts.acls and at(values, f"{path}.secretName"):
        message = "the DNS proxy does not use this token, as it gets one of its own with managed ACLs"
        yield RuleFinding(message, (f"{path}.secretName", "global.acls.manageSystemACLs"), remove(path))


@rule("warning")
def gateway_accounts_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector creates the ServiceAccount of each API gateway, without annotations from the values."""
    path = "connectInject.apiGateway.serviceAccount.annotations"
    if facts.connect_inject and at(values, path):
        message = "annotations for the accounts of API gateways have no effect"
        yield RuleFinding(message, (path,), remove(path).but(", and annotate the ServiceAccount of the Gateway"))


@rule("warning")
def wan_address_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The source decides which settings the address comes from."""
    source, section = values["meshGateway"]["wanAddress"]["source"], "meshGateway.wanAddress"
    if facts.mesh_gateway and source != "Static" and at(values, f"{section}.static"):
        message = f"the mesh gateways advertise no static address, as the source is {source}"
        hint = set_to(f"{section}.source", "Static") | remove(f"{section}.static")
        yield RuleFinding(message, (f"{section}.static", f"{section}.source"), hint)
    if facts.mesh_gateway and source == "Service" and _filter_customized(values, f"{section}.port"):
        yield RuleFinding(
            "the mesh gateways advertise the port of their Service, not this one",
            (f"{section}.port", f"{section}.source"),
            remove(f"{section}.port").but(
                f", and set meshGateway.service.port: {at(values, f'{section}.port')} if you want that port"
            ),
        )


@rule("warning")
def stagger_without_time(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Client agents wait for a random time up to the maximum, which is 0 by default."""
    path = "client.aclInit.startupStagger"
    if facts.client and facts.acls and at(values, f"{path}.enabled") and not at(values, f"{path}.maxSeconds"):
        message = "client agents do not wait before they start, as the longest time is 0"
        hint = choose(f"{path}.maxSeconds", 30) | set_to(f"{path}.enabled", False)
        yield RuleFinding(message, (f"{path}.enabled", f"{path}.maxSeconds"), hint)


@rule("warning")
def telemetry_without_collector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Sidecars and gateways send their metrics to a Service that only exists with the telemetry collector."""
    if (
        facts.connect_inject
        and values["global"]["metrics"]["enableTelemetryCollector"]
        and not facts.telemetry_collector
    ):
        message = "sidecars send their metrics to the telemetry collector, which is off"
        yield needs("global.metrics.enableTelemetryCollector", "telemetryCollector.enabled", message)


@rule("warning")
def ui_ingress_without_service(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An Ingress leads to a Service. Without the UI's Service, the chart has no Ingress either."""
    if (
        facts.server
        and facts.ui
        and values["ui"]["ingress"]["enabled"] is True
        and not values["ui"]["service"]["enabled"]
    ):
        message = "the UI's Ingress is on, but the Service that it needs is off"
        yield needs("ui.ingress.enabled", "ui.service.enabled", message)


@rule("warning")
def parts_of_servers_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The chart only makes these for servers of its own."""
    for part in (
        "ui.ingress",
        "server.exposeService",
        "server.snapshotAgent",
        "server.auditLogs",
        "global.globalRegistry",
    ):
        path = f"{part}.enabled"
        if not facts.server and at(values, path) is True:
            message = f"{path} has no effect, as this release has no servers"
            yield RuleFinding(message, (path, "server.enabled"), set_to(path, False))


@rule("warning")
def additional_names_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The names are for the certificate that the chart's job generates. A certificate of yours has its own."""
    customized = _filter_customized(values, "global.tls.serverAdditionalDNSSANs", "global.tls.serverAdditionalIPSANs")
    certificate_path = "server.serverCert.secretName"
    if facts.server and facts.tls and not facts.vault and at(values, certificate_path) and customized:
        hint = remove(*customized).in_words("remove them, and have them in your own certificate")
        yield RuleFinding(
            "names for the servers' certificate are set, but no job generates it", (*customized, certificate_path), hint
        )


@rule("warning")
def prometheus_without_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The bundled Prometheus only collects the metrics of Consul, which are off."""
    if values["prometheus"]["enabled"] and not values["global"]["metrics"]["enabled"]:
        yield needs("prometheus.enabled", "global.metrics.enabled", "Prometheus is on, but metrics are off")
