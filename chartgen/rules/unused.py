"""Rules about settings that have no effect."""

from chartgen import schema
from chartgen.findings import Path
from chartgen.findings.hints import choose, remove, set_to, turn_on
from chartgen.rules.rule import RuleFinding, Unwise, needs
from chartgen.rules.settings import Values, at, gateways
from chartgen.schema.facts import Facts


def _set(v: Values, *paths: str) -> list[str]:
    """The paths with a value that is neither empty nor the default."""
    return [path for path in paths if at(v, path) and at(v, path) != at(schema.defaults(), path)]


def _without(switch: str, given: list[str], message: str, needed: str = "") -> RuleFinding:
    """Settings without the switch that they depend on. `needed` is what else has to be set before that can be on."""
    # the key of a Secret counts with the reference to it
    unused = remove(*dict.fromkeys(path.removesuffix(".secretName") for path in given)).in_words("remove them")
    hint = unused.but(f", or set {switch}: true, which needs {needed}") if needed else set_to(switch, True) | unused
    return RuleFinding(message, (*given, switch), hint)


# settings that only count with a switch that is not the `enabled` of their section
_SWITCHES = {
    "connectInject.cni.tokenExpiration": "connectInject.cni.autorotateToken",
    "global.metrics.agentMetricsRetentionTime": "global.metrics.enableAgentMetrics",
    "global.metrics.prefixFilter.allowList": "global.metrics.enableAgentMetrics",
    "global.metrics.prefixFilter.blockList": "global.metrics.enableAgentMetrics",
}


def settings_of_another_switch(v: Values, s: Facts) -> Unwise:
    """These settings belong to something that a switch elsewhere in the values turns on."""
    for path, switch in _SWITCHES.items():
        if _set(v, path) and not at(v, switch) and (s.cni or "cni" not in path):
            message = f"{path} has no effect, as {switch} is off"
            yield RuleFinding(message, (path, switch), set_to(switch, True) | remove(path))


def pod_security_context_unused(v: Values, s: Facts) -> Unwise:
    """Despite its name, the setting is only for the job that saves the manifests of gateways."""
    path = "global.podSecurityContext.enabled"
    if at(v, path) and not v["global"]["generateManifests"]:
        message = "this security context is only for the job of global.generateManifests, which is off"
        hint = remove(path).in_words("remove it: pods.defaults.securityContext is for all pods")
        yield RuleFinding(message, (path, "global.generateManifests"), hint)


def vault_settings_unused(v: Values, s: Facts) -> Unwise:
    """Settings for Vault have no effect unless Vault is on."""
    vault = "global.secretsBackend.vault"
    given = _set(v, *(path for path in schema.below(vault) if path != f"{vault}.enabled"))
    if given and not s.vault:
        yield _without(
            f"{vault}.enabled", given, "there are settings for Vault, but Vault is off", "a role for the servers"
        )


def external_hosts_unused(v: Values, s: Facts) -> Unwise:
    """The addresses have no effect unless external servers are on."""
    if v["externalServers"]["hosts"] and not s.external_servers:
        yield RuleFinding(
            "addresses of external servers are set, but external servers are off",
            ("externalServers.hosts", "externalServers.enabled"),
            # the other way removes servers that may already run
            remove("externalServers.hosts").but(
                ", or, to use these servers in place of the chart's own, set externalServers.enabled: true and server.enabled: false"
            ),
        )


def tls_settings_unused(v: Values, s: Facts) -> Unwise:
    """Certificates are set, but connections are not encrypted."""
    given = _set(
        v, "global.tls.caCert.secretName", "global.tls.caKey.secretName", "server.serverCert.secretName",
        "global.tls.enableAutoEncrypt", "global.tls.serverAdditionalDNSSANs",
    )  # fmt: skip
    if given and not s.tls and not s.vault:
        yield _without("global.tls.enabled", given, "there are settings for TLS, but TLS is off")


def acl_tokens_unused(v: Values, s: Facts) -> Unwise:
    """Tokens are set, but everyone has access, because ACLs are off."""
    names = ("bootstrapToken", "replicationToken", "partitionToken")
    given = _set(v, *(f"global.acls.{name}.secretName" for name in names))
    if given and not s.acls:
        yield _without("global.acls.manageSystemACLs", given, "ACL tokens are set, but ACLs are off")


def federation_settings_unused(v: Values, s: Facts) -> Unwise:
    """The settings have no effect unless federation is on."""
    given = _set(v, "global.federation.primaryDatacenter", "global.federation.primaryGateways")
    if given and not v["global"]["federation"]["enabled"]:
        message = "a primary datacenter is set, but federation is off"
        yield _without("global.federation.enabled", given, message, "TLS and a mesh gateway")


def namespace_settings_unused(v: Values, s: Facts) -> Unwise:
    """Without Consul namespaces, all services register in the default one."""
    given: list[str | Path] = []
    for section in filter(s.on, ("connectInject", "syncCatalog")):
        names = ("consulDestinationNamespace", "mirroringK8SPrefix")
        given += _set(v, *(f"{section}.consulNamespaces.{name}" for name in names))
    for section in filter(s.on, ("ingressGateways", "terminatingGateways")):
        given += _set(v, f"{section}.defaults.consulNamespace")
        own = ((path, gateway.get("consulNamespace")) for path, gateway in gateways(v, section))
        given += [(*path, "consulNamespace") for path, name in own if name and name != "default"]
    if given and not s.namespaces:
        switch = "global.enableConsulNamespaces"
        hint = set_to(switch, True).but(" (Consul Enterprise)") | remove(*given).in_words("remove it")
        yield RuleFinding("a Consul namespace is set, but namespaces are off", (*given, switch), hint)


def partition_name_unused(v: Values, s: Facts) -> Unwise:
    """Without admin partitions, the cluster is in the default one."""
    given = _set(v, "global.adminPartitions.name")
    if given and not s.partitions:
        switch = "global.adminPartitions.enabled"
        on = turn_on(switch, "global.enableConsulNamespaces").but(" (Consul Enterprise)")
        hint = on | remove(*given).in_words("remove the name")
        yield RuleFinding("an admin partition is set, but admin partitions are off", (*given, switch), hint)


def destination_namespace_unused(v: Values, s: Facts) -> Unwise:
    """While namespaces are mirrored, each service is in the Consul namespace of its Kubernetes namespace."""
    for section in filter(s.on, ("connectInject", "syncCatalog")):
        path, mirrored = (f"{section}.consulNamespaces.{key}" for key in ("consulDestinationNamespace", "mirroringK8S"))
        if _set(v, path) and s.namespaces and at(v, mirrored):
            hint = set_to(mirrored, False).but(" before the first installation") | remove(path)
            yield RuleFinding(f"{path} has no effect, as namespaces are mirrored", (path, mirrored), hint)


def no_namespace_allowed(v: Values, s: Facts) -> Unwise:
    """An empty list allows no namespace, and `*` stands for all."""
    for section in filter(s.on, ("connectInject", "syncCatalog")):
        path = f"{section}.k8sAllowNamespaces"
        if not at(v, path):
            what = "no pod gets a sidecar" if section == "connectInject" else "no Service is copied to Consul"
            yield RuleFinding(f"{what}, as no namespace is allowed", (path,), set_to(path, ["*"]))


def sync_in_no_direction(v: Values, s: Facts) -> Unwise:
    """Catalog sync runs, but has nothing to do."""
    sync = v["syncCatalog"]
    if s.sync_catalog and not sync["toConsul"] and not sync["toK8S"]:
        one, other, switch = "syncCatalog.toConsul", "syncCatalog.toK8S", "syncCatalog.enabled"
        hint = (set_to(one, True) | set_to(other, True)).in_words("set one of the two to true") | set_to(switch, False)
        yield RuleFinding("catalog sync is on, but both of its directions are off", (one, other, switch), hint)


def namespace_allowed_and_denied(v: Values, s: Facts) -> Unwise:
    """A denied namespace is always ignored, even if it is also allowed."""
    for section in filter(s.on, ("connectInject", "syncCatalog")):
        allowed = {name for name in v[section]["k8sAllowNamespaces"] or [] if isinstance(name, str)}
        for place, name in enumerate(v[section]["k8sDenyNamespaces"] or []):
            if name == "*" or (isinstance(name, str) and name in allowed):
                what = "all namespaces are" if name == "*" else f"the namespace {name} is both allowed and"
                path = (section, "k8sDenyNamespaces", place)
                hint = remove(path).in_words(f"remove it from {section}.k8sDenyNamespaces")
                yield RuleFinding(f"{what} denied", (path, f"{section}.k8sAllowNamespaces"), hint)


def request_limits_without_rates(v: Values, s: Facts) -> Unwise:
    """A rate of -1 means no limit."""
    limits = v["server"]["limits"]["requestLimits"]
    is_on = s.server and limits["mode"] in ("permissive", "enforce")
    if is_on and limits["readRate"] == limits["writeRate"] == -1:
        mode, read, write = (f"server.limits.requestLimits.{key}" for key in ("mode", "readRate", "writeRate"))
        hint = (choose(read, 500) & choose(write, 100)).in_words("set readRate and writeRate")
        yield RuleFinding("request limits are on, but no rate is set", (mode, read), hint)


def request_rates_unused(v: Values, s: Facts) -> Unwise:
    """The servers only count requests if a mode is set."""
    section = "server.limits.requestLimits"
    given = _set(v, f"{section}.readRate", f"{section}.writeRate")
    if s.server and given and at(v, f"{section}.mode") == "disabled":
        first = f"set {section}.mode: permissive, which only logs, and later enforce"
        hint = choose(f"{section}.mode", "permissive").in_words(first) | remove(*given)
        yield RuleFinding("a rate of requests is set, but request limits are off", (*given, f"{section}.mode"), hint)


def update_partition_holds_all(v: Values, s: Facts) -> Unwise:
    """Servers with a number below updatePartition keep their old version. Here that is all of them."""
    held, replicas = v["server"]["updatePartition"], v["server"]["replicas"]
    if s.server and isinstance(held, int) and isinstance(replicas, int) and replicas > 0 and held >= replicas:
        message = "updatePartition prevents the update of all servers"
        hint = choose("server.updatePartition", replicas - 1).in_words("lower server.updatePartition step by step to 0")
        yield RuleFinding(message, ("server.updatePartition", "server.replicas"), hint)


def dns_redirection_without_dns(v: Values, s: Facts) -> Unwise:
    """Sidecars can only redirect DNS requests if Consul's DNS Service is on."""
    if s.connect_inject and v["dns"]["enableRedirection"] is True and not s.dns:
        message = "DNS redirection is on, but Consul's DNS Service is off"
        yield needs("dns.enableRedirection", "dns.enabled", message)


def dns_service_without_pods(v: Values, s: Facts) -> Unwise:
    """Servers and client agents answer at Consul's DNS Service. With neither of them, requests get no answer."""
    asked = next((path for path in ("dns.clusterIP", "dns.enabled") if at(v, path) not in (None, False, "-")), "")
    if asked and s.dns and not (s.dns_proxy or s.server or s.client):
        message = "nothing answers at Consul's DNS Service: this release has neither servers nor client agents"
        hint = set_to("dns.proxy.enabled", True).but(", which asks the servers elsewhere")
        yield RuleFinding(message, (asked,), hint)


def dns_token_unused(v: Values, s: Facts) -> Unwise:
    """With managed ACLs, the DNS proxy logs in, and gets a token of its own."""
    path = "dns.proxy.aclToken"
    if s.dns_proxy and s.acls and at(v, f"{path}.secretName"):
        message = "the DNS proxy does not use this token, as it gets one of its own with managed ACLs"
        yield RuleFinding(message, (f"{path}.secretName", "global.acls.manageSystemACLs"), remove(path))


def gateway_accounts_unused(v: Values, s: Facts) -> Unwise:
    """The injector creates the ServiceAccount of each API gateway, without annotations from the values."""
    path = "connectInject.apiGateway.serviceAccount.annotations"
    if s.connect_inject and at(v, path):
        message = "annotations for the accounts of API gateways have no effect"
        yield RuleFinding(message, (path,), remove(path).but(", and annotate the ServiceAccount of the Gateway"))


def wan_address_unused(v: Values, s: Facts) -> Unwise:
    """The source decides which settings the address comes from."""
    source, section = v["meshGateway"]["wanAddress"]["source"], "meshGateway.wanAddress"
    if s.mesh_gateway and source != "Static" and at(v, f"{section}.static"):
        message = f"the mesh gateways advertise no static address, as the source is {source}"
        hint = set_to(f"{section}.source", "Static") | remove(f"{section}.static")
        yield RuleFinding(message, (f"{section}.static", f"{section}.source"), hint)
    if s.mesh_gateway and source == "Service" and _set(v, f"{section}.port"):
        yield RuleFinding(
            "the mesh gateways advertise the port of their Service, not this one",
            (f"{section}.port", f"{section}.source"),
            remove(f"{section}.port").but(
                f", and set meshGateway.service.port: {at(v, f'{section}.port')} if you want that port"
            ),
        )


def stagger_without_time(v: Values, s: Facts) -> Unwise:
    """Client agents wait for a random time up to the maximum, which is 0 by default."""
    path = "client.aclInit.startupStagger"
    if s.client and s.acls and at(v, f"{path}.enabled") and not at(v, f"{path}.maxSeconds"):
        message = "client agents do not wait before they start, as the longest time is 0"
        hint = choose(f"{path}.maxSeconds", 30) | set_to(f"{path}.enabled", False)
        yield RuleFinding(message, (f"{path}.enabled", f"{path}.maxSeconds"), hint)


def telemetry_without_collector(v: Values, s: Facts) -> Unwise:
    """Sidecars and gateways send their metrics to a Service that only exists with the telemetry collector."""
    if s.connect_inject and v["global"]["metrics"]["enableTelemetryCollector"] and not s.telemetry_collector:
        message = "sidecars send their metrics to the telemetry collector, which is off"
        yield needs("global.metrics.enableTelemetryCollector", "telemetryCollector.enabled", message)


def ui_ingress_without_service(v: Values, s: Facts) -> Unwise:
    """An Ingress leads to a Service. Without the UI's Service, the chart has no Ingress either."""
    if s.server and s.ui and v["ui"]["ingress"]["enabled"] is True and not v["ui"]["service"]["enabled"]:
        message = "the UI's Ingress is on, but the Service that it needs is off"
        yield needs("ui.ingress.enabled", "ui.service.enabled", message)


def parts_of_servers_unused(v: Values, s: Facts) -> Unwise:
    """The chart only makes these for servers of its own."""
    for part in (
        "ui.ingress",
        "server.exposeService",
        "server.snapshotAgent",
        "server.auditLogs",
        "global.globalRegistry",
    ):
        path = f"{part}.enabled"
        if not s.server and at(v, path) is True:
            message = f"{path} has no effect, as this release has no servers"
            yield RuleFinding(message, (path, "server.enabled"), set_to(path, False))


def additional_names_unused(v: Values, s: Facts) -> Unwise:
    """The names are for the certificate that the chart's job generates. A certificate of yours has its own."""
    given = _set(v, "global.tls.serverAdditionalDNSSANs", "global.tls.serverAdditionalIPSANs")
    own = "server.serverCert.secretName"
    if s.server and s.tls and not s.vault and at(v, own) and given:
        hint = remove(*given).in_words("remove them, and have them in your own certificate")
        yield RuleFinding("names for the servers' certificate are set, but no job generates it", (*given, own), hint)


def prometheus_without_metrics(v: Values, s: Facts) -> Unwise:
    """The bundled Prometheus only collects the metrics of Consul, which are off."""
    if v["prometheus"]["enabled"] and not v["global"]["metrics"]["enabled"]:
        yield needs("prometheus.enabled", "global.metrics.enabled", "Prometheus is on, but metrics are off")
