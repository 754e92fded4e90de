"""Rules about the servers and the client agents."""

import json
import re
from collections.abc import Iterator
from ipaddress import ip_address

from chartgen import schema
from chartgen.findings import Hint
from chartgen.findings.hints import Edit, combine_hints, remove, set_to, set_to_user_choice
from chartgen.rules.helpers import Values, get_value, has_agent_option, has_external_config, to_int
from chartgen.rules.rule import RuleFinding, check_secret_reference, report_missing_dependency, rule
from chartgen.schema.facts import Facts

_HOSTS_HINT = set_to_user_choice("externalServers.hosts", ["consul.example.com"])
_CA_HINT = set_to_user_choice("global.tls.caCert.secretName", "consul-ca")
_TLS_SERVER_NAME_KEY = "externalServers.tlsServerName"
_LICENSE_AUTOLOAD_KEY = "global.enterpriseLicense.enableLicenseAutoload"
_NO_HOSTS_FINDING = RuleFinding(
    "external servers are enabled, but externalServers.hosts is empty",
    ("externalServers.enabled", "externalServers.hosts"),
    _HOSTS_HINT.with_suffix(" to the server addresses"),
)


@rule("invalid")
def both_own_and_external_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A Helm release either runs its own servers or uses external servers, not both."""
    if facts.server and facts.external_servers:
        server_path, external_path = "server.enabled", "externalServers.enabled"
        message = "servers and external servers cannot both be enabled"
        yield RuleFinding(
            message, (server_path, external_path), set_to(server_path, False) | set_to(external_path, False)
        )


@rule("invalid")
def bootstrap_expect_below_replicas(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`bootstrapExpect` must not be less than `replicas`, or the servers can form separate clusters (split brain)."""
    expect, replicas = values["server"]["bootstrapExpect"], values["server"]["replicas"]
    if facts.server and expect and to_int(expect) < to_int(replicas):
        message = f"{expect} servers will elect a leader without waiting for all {replicas}"
        hint = remove("server.bootstrapExpect").with_suffix("; it defaults to server.replicas")
        yield RuleFinding(message, ("server.bootstrapExpect", "server.replicas"), hint)


@rule("broken")
def bootstrap_expect_above_replicas(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`bootstrapExpect` must not exceed the number of servers, or they never elect a leader.

    If other servers join from outside this Helm release, list them under `retry_join` in `server.extraConfig`.
    """
    expect, replicas = values["server"]["bootstrapExpect"], values["server"]["replicas"]
    is_above = expect and to_int(expect) > to_int(replicas) > 0
    if facts.server and is_above and not has_agent_option(values, "server", "retry_join"):
        yield RuleFinding(
            f"the servers will never elect a leader: bootstrapExpect is {expect}, but replicas is {replicas}",
            ("server.bootstrapExpect", "server.replicas"),
            # older charts defaulted to three servers, which may still be running
            set_to("server.replicas", to_int(expect)).with_suffix(
                f", or remove server.bootstrapExpect if you want only {replicas}; if servers join from outside this "
                "release, list them under retry_join in server.extraConfig"
            ),
            is_uncertain=has_external_config(values, "server"),
        )


@rule("broken")
def server_replicas_none(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Enabled servers need at least one replica, or all other components fail.

    If you scaled the servers down on purpose, keep `server.bootstrapExpect` at the usual count to make this only a
    warning.
    """
    bootstrap_expect = to_int(values["server"]["bootstrapExpect"])
    if facts.server and to_int(values["server"]["replicas"]) < 1:
        path = "server.replicas"
        hint = set_to_user_choice(path, 3).with_suffix(" to 1, 3 or 5")
        if bootstrap_expect > 0:
            hint = set_to(path, bootstrap_expect).with_suffix(" to start the servers again")
        yield RuleFinding("servers are enabled, but have no replicas", (path,), hint, is_uncertain=bootstrap_expect > 0)


@rule("warning")
def mesh_disabled_on_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector requires `server.connect`, or the servers issue no certificates for sidecars and gateways."""
    is_disabled = not values["server"]["connect"] and not has_agent_option(values, "server", "connect")
    if facts.server and facts.connect_inject and is_disabled:
        yield report_missing_dependency(
            "connectInject.enabled",
            "server.connect",
            "the injector is enabled, but the servers disable the service mesh; sidecars and gateways will not start",
        )


@rule("warning")
def server_replicas_even(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The number of servers should be odd. An even number tolerates no more failures than one server fewer."""
    replicas = to_int(values["server"]["replicas"])
    if facts.server and replicas > 0 and replicas % 2 == 0:
        count_paths = ["server.replicas", *(["server.bootstrapExpect"] if values["server"]["bootstrapExpect"] else [])]
        alternatives = [
            tuple(Edit(tuple(path.split(".")), count) for path in count_paths) for count in (replicas - 1, replicas + 1)
        ]
        suffix = ", and update server.bootstrapExpect to match" if len(count_paths) > 1 else ""
        hint = Hint(f"use {replicas - 1} or {replicas + 1} servers{suffix}", alternatives)
        yield RuleFinding(
            f"{replicas} servers tolerate no more failures than {replicas - 1}", ("server.replicas",), hint
        )


@rule("broken")
def no_servers_anywhere(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector, catalog sync, gateways and telemetry collector need the release's own or external servers.

    The injector, catalog sync and gateways do not use the servers in `client.join`. To use the servers of another Helm
    release in the cluster, put their Service in `externalServers.hosts`.
    """
    gateways = ("meshGateway", "ingressGateways", "terminatingGateways")
    dependents = [*filter(facts.is_enabled, ("connectInject", "syncCatalog", *gateways, "telemetryCollector"))]
    # named-partition-without-external-servers covers partition clusters
    if dependents and not facts.server and not facts.external_servers and not facts.non_default_partition:
        message = f"{dependents[0]} is enabled, but has no servers to connect to"
        yield RuleFinding(
            f"{message}: it does not use the servers that client agents join" if facts.client else message,
            ("server.enabled", "externalServers.enabled", *(f"{section}.enabled" for section in dependents)),
            (set_to("externalServers.enabled", True) & _HOSTS_HINT)
            | set_to("server.enabled", True)
            | combine_hints(*(set_to(f"{section}.enabled", False) for section in dependents)),
        )


@rule("invalid")
def server_cert_without_ca(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With a custom server certificate, the chart generates no CA, so clients need the CA that signed it."""
    # vault-tls-without-ca-path covers Vault
    has_certificate = facts.server and values["server"]["serverCert"]["secretName"] and not (facts.vault and facts.tls)
    if has_certificate and not values["global"]["tls"]["caCert"]["secretName"]:
        message = "a server certificate is set without the CA that signed it"
        hint = _CA_HINT.with_suffix(" (and secretKey) to the CA's Secret")
        yield RuleFinding(message, ("server.serverCert.secretName", "global.tls.caCert.secretName"), hint)


@rule("invalid")
def request_limit_unknown_mode(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The agent will not start unless the request limit mode is `disabled`, `permissive` or `enforce`."""
    mode = values["server"]["limits"]["requestLimits"]["mode"]
    if facts.server and mode not in ("disabled", "permissive", "enforce"):
        message = f"unknown request limit mode {json.dumps(mode)}"
        yield RuleFinding(message, ("server.limits.requestLimits.mode",), expected="disabled, permissive or enforce")


@rule("invalid")
def audit_log_without_acls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Audit logging requires ACLs, because each entry records the token that made the request."""
    if facts.server and values["server"]["auditLogs"]["enabled"] and not facts.acls:
        message = "audit logs require ACLs, which are disabled"
        yield report_missing_dependency("server.auditLogs.enabled", "global.acls.manageSystemACLs", message)


@rule("invalid")
def snapshot_config_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Secret reference for the snapshot agent's configuration needs both `secretName` and `secretKey`."""
    if facts.server and values["server"]["snapshotAgent"]["enabled"]:
        yield from check_secret_reference(
            values, "server.snapshotAgent.configSecret", "the snapshot agent's configuration"
        )


@rule("invalid")
def license_secret_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Secret reference for the Enterprise license needs both `secretName` and `secretKey`."""
    if facts.server or facts.client:
        yield from check_secret_reference(values, "global.enterpriseLicense", "the license")


@rule("warning")
def license_not_autoloaded(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """License autoloading should be enabled, because Consul 1.10 and later read the license only at startup."""
    if facts.server and facts.has_license and not facts.vault and not facts.license_autoload:
        message = "license autoloading is disabled, and the job that applies the license only works before Consul 1.10"
        hint = remove(_LICENSE_AUTOLOAD_KEY).with_suffix(", unless global.image is older than 1.10")
        yield RuleFinding(message, (_LICENSE_AUTOLOAD_KEY, "global.image"), hint)


@rule("broken")
def license_job_under_vault(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, license autoloading must be enabled, because the license job cannot read the license from Vault."""
    if facts.server and facts.vault and facts.has_license and not facts.license_autoload:
        message = "the license job cannot read the license from Vault, and will fail after 20 minutes"
        hint = remove(_LICENSE_AUTOLOAD_KEY).with_suffix("; the servers read the license directly from Vault")
        yield RuleFinding(message, (_LICENSE_AUTOLOAD_KEY, "global.secretsBackend.vault.enabled"), hint)


@rule("broken")
def expose_serf_port_moved(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With `server.exposeService`, the servers must use gossip port 8301, to which that Service always routes.

    Only client agents use gossip, so this is only a warning for admin partitions without client agents.
    """
    if facts.expose_servers and to_int(values["server"]["ports"]["serflan"]["port"]) != 8301:
        yield RuleFinding(
            "the Service that exposes the servers uses gossip port 8301, but the servers use a different port",
            ("server.ports.serflan.port", "server.exposeService.enabled"),
            remove("server.ports.serflan.port") | set_to("server.exposeService.enabled", False),
            is_uncertain=facts.partitions and not facts.client,
        )


@rule("invalid")
def external_servers_without_hosts(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With external servers enabled, components need their addresses in `externalServers.hosts`."""
    if not facts.external_servers or values["externalServers"]["hosts"]:
        return
    tls, is_needed = values["global"]["tls"], facts.connect_inject or facts.client or facts.non_default_partition
    if is_needed or (values["tests"]["enabled"] and facts.tls and tls["enableAutoEncrypt"]):
        yield _NO_HOSTS_FINDING


@rule("broken")
def external_hosts_empty_elsewhere(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The ACL job, catalog sync and the DNS proxy need the address of the external servers."""
    without_hosts = facts.external_servers and not values["externalServers"]["hosts"]
    if (
        without_hosts
        and not facts.connect_inject
        and not facts.client
        and (facts.acls or facts.sync_catalog or facts.dns_proxy)
    ):
        yield _NO_HOSTS_FINDING


@rule("warning")
def external_https_port_without_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without TLS, `externalServers.httpsPort` must be the servers' HTTP port, not the HTTPS port 8501."""
    if facts.external_servers and not facts.tls and values["externalServers"]["httpsPort"] == 8501:
        message = "TLS is disabled, but 8501 is the servers' HTTPS port"
        hint = set_to("externalServers.httpsPort", 8500).with_suffix(
            ", or set global.tls.enabled: true if the servers use TLS"
        )
        yield RuleFinding(message, ("externalServers.httpsPort", "global.tls.enabled", "externalServers.enabled"), hint)


@rule("broken")
def external_servers_tls_without_ca(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """External servers with TLS require a CA Secret or `useSystemRoots`, because the chart generates no CA for them."""
    if facts.external_servers and facts.ca_mounted and not values["global"]["tls"]["caCert"]["secretName"]:
        yield RuleFinding(
            "the external servers use TLS, but their CA certificate is not set",
            ("externalServers.enabled", "global.tls.caCert.secretName", "externalServers.useSystemRoots"),
            _CA_HINT | set_to("externalServers.useSystemRoots", True).with_suffix(" for a public CA"),
        )


@rule("warning")
def external_hosts_only_first(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`externalServers.hosts` should have one entry that resolves to all servers.

    As in the official chart, components use only the first entry, so new pods cannot start while that host is down.
    """
    hosts = values["externalServers"]["hosts"] if facts.external_servers else None
    if hosts and len(hosts) > 1:
        hint = set_to_user_choice("externalServers.hosts", ["consul.example.com"]).with_suffix(
            " to one DNS name for all servers"
        )
        if all(map(_is_ip_address, hosts)):
            suffix = (
                " together with externalServers.tlsServerName"
                if facts.tls and not get_value(values, _TLS_SERVER_NAME_KEY)
                else ""
            )
            hint = hint.with_suffix(f', or to ["exec=echo {" ".join(hosts)}"]{suffix}')
        message = f"only the first of the {len(hosts)} entries of externalServers.hosts is used"
        yield RuleFinding(message, (("externalServers", "hosts", 1),), hint)


@rule("broken")
def external_tls_without_server_name(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With TLS, `externalServers.tlsServerName` is required if the host is an `exec=` command or an IP address.

    An `exec=` command is not a host name, so every TLS handshake fails. With an IP address this is only a warning: it
    works if the certificate lists that address.
    """
    host = str(facts.external_server_host or "") if facts.tls and not get_value(values, _TLS_SERVER_NAME_KEY) else ""
    is_command = host.startswith("exec=")
    if is_command or _is_ip_address(host):
        problem = "will fail: an exec= command provides no server name"
        problem = problem if is_command else f"will work only if the certificate lists {host}"
        yield RuleFinding(
            f"TLS connections to the external servers {problem}",
            (("externalServers", "hosts", 0), _TLS_SERVER_NAME_KEY),
            set_to(_TLS_SERVER_NAME_KEY, f"server.{values['global']['datacenter']}.{values['global']['domain']}"),
            is_uncertain=not is_command,
        )


def _is_ip_address(host: object) -> bool:
    try:
        ip_address(str(host).strip("[]"))
    except ValueError:
        return False
    return True


@rule("broken")
def outside_agents_without_ca(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Client agents need the servers' CA certificate, even with auto-encrypt. They do not use the system CA bundle."""
    uses_auto_encrypt = facts.client and facts.tls and not facts.vault and values["global"]["tls"]["enableAutoEncrypt"]
    # external-servers-tls-without-ca covers external servers without a CA
    is_covered = facts.server or (facts.external_servers and not facts.system_roots)
    if uses_auto_encrypt and not is_covered and not values["global"]["tls"]["caCert"]["secretName"]:
        yield RuleFinding(
            "client agents need the servers' CA certificate, but no CA Secret is set",
            ("client.enabled", "global.tls.enableAutoEncrypt", "global.tls.caCert.secretName"),
            _CA_HINT,
        )


@rule("broken")
def outside_agents_without_ca_key(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without auto-encrypt, client agents need the CA certificate and key to sign their own certificates.

    The chart does not generate this key if the servers are external or use a custom certificate.
    """
    is_signing = facts.client and facts.tls and not facts.vault and not values["global"]["tls"]["enableAutoEncrypt"]
    if is_signing and not facts.tls_init and not facts.has_custom_ca:
        tls = values["global"]["tls"]
        ca_hints = [] if tls["caCert"]["secretName"] else [_CA_HINT]
        key_hints = (
            [] if tls["caKey"]["secretName"] else [set_to_user_choice("global.tls.caKey.secretName", "consul-ca-key")]
        )
        yield RuleFinding(
            "client agents sign their own certificates, which requires both the CA certificate and the CA key",
            (
                "client.enabled",
                "global.tls.enableAutoEncrypt",
                "global.tls.caCert.secretName",
                "global.tls.caKey.secretName",
            ),
            combine_hints(*ca_hints, *key_hints)
            | combine_hints(*ca_hints, set_to("global.tls.enableAutoEncrypt", True)).with_suffix(
                " to get certificates from the servers"
            ),
        )


@rule("invalid")
def skip_watch_without_external_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`skipServerWatch` requires external servers. Components must watch in-cluster servers, whose addresses change."""
    path = "externalServers.skipServerWatch"
    if facts.connect_inject and get_value(values, path) and not facts.external_servers:
        message = "skipServerWatch requires external servers, which are disabled"
        yield RuleFinding(message, (path, "externalServers.enabled"), remove(path))


@rule("invalid")
def unknown_image_pull_policy(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The image pull policy must be `IfNotPresent`, `Always`, `Never`, or empty for the Kubernetes default."""
    policy, global_values = values["global"]["imagePullPolicy"], values["global"]
    if policy in ("", "IfNotPresent", "Always", "Never"):
        return
    workloads = (
        "server",
        "client",
        "syncCatalog",
        "meshGateway",
        "ingressGateways",
        "terminatingGateways",
        "telemetryCollector",
    )
    has_pods = (
        any(map(facts.is_enabled, workloads))
        or values["tests"]["enabled"]
        or values["connectInject"]["enabled"]
        or values["syncCatalog"]["cleanupNodeOnRemoval"]
        or global_values["gossipEncryption"]["autoGenerate"]
        or (
            values["server"]["updatePartition"] == 0
            and (global_values["federation"]["createFederationSecret"] or (facts.external_servers and facts.acls))
        )
        or (global_values["adminPartitions"]["enabled"] and global_values["adminPartitions"]["name"] != "default")
    )
    if has_pods:
        message = f"unknown image pull policy {json.dumps(policy)}"
        yield RuleFinding(message, ("global.imagePullPolicy",), expected="IfNotPresent, Always, Never, or empty")


@rule("broken")
def enabled_given_as_text(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An `enabled` key must be a boolean or `"-"`. Helm treats any other nonempty string, even `"false"`, as true."""
    for path in (*schema.list_paths_referencing("switch"), "global.enabled"):
        value = get_value(values, path)
        if isinstance(value, str) and value not in ("-", ""):
            alternatives = set_to(path, value == "true").alternatives if value in ("true", "false") else ()
            hint = Hint("use true to keep it enabled, or false without quotes to disable it", alternatives)
            yield RuleFinding(
                f"{path} is a string, and Helm treats any nonempty string as true", (path,), hint, "true or false"
            )


@rule("warning")
def client_join_unused(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`client.join` has no effect unless client agents are enabled."""
    if values["client"]["join"] and not facts.client:
        hint = set_to("client.enabled", True) | remove("client.join")
        yield RuleFinding("client.join is set, but client agents are disabled", ("client.join", "client.enabled"), hint)


@rule("broken")
def client_agents_without_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Client agents need servers to join: the release's own, external servers, or the addresses in `client.join`.

    `retry_join` in `client.extraConfig` also works. If `client.extraVolumes` loads a config file, which may set it,
    this is only a warning.
    """
    has_servers = facts.server or facts.external_servers or values["client"]["join"]
    if facts.client and not has_servers and not has_agent_option(values, "client", "retry_join"):
        message = "client agents are enabled, but have no servers to join"
        hint = set_to_user_choice("client.join", ["consul.example.com"]).with_suffix(
            " to server addresses or a cloud auto-join string (provider=...)"
        )
        yield RuleFinding(
            message, ("client.enabled", "client.join"), hint, is_uncertain=has_external_config(values, "client")
        )


@rule("broken")
def agents_without_login(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With ACLs, client agents need the release's own or external servers to log in; `client.join` is not enough.

    Without `externalServers`, they use the server Service, which another Helm release with the same `global.name` and
    namespace may provide. This is therefore only a warning if a name is set.
    """
    if facts.client and facts.acls and not facts.server and not facts.external_servers:
        yield RuleFinding(
            "with ACLs enabled, client agents will wait for a server Service that this release does not have",
            ("client.enabled", "global.acls.manageSystemACLs", "externalServers.enabled"),
            (
                set_to("externalServers.enabled", True)
                & set_to_user_choice("externalServers.hosts", ["consul-server.consul.svc"])
                & set_to_user_choice("global.acls.bootstrapToken.secretName", "consul-bootstrap-acl-token")
                & set_to_user_choice("global.acls.bootstrapToken.secretKey", "token")
            ).with_text(
                "set externalServers.enabled: true, externalServers.hosts to the address of the servers, and "
                "global.acls.bootstrapToken to a Secret with their bootstrap token"
            ),
            is_uncertain=bool(values["global"]["name"] or values.get("fullnameOverride")),
        )


@rule("warning")
def agents_with_own_gossip_key(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """All agents must share one gossip key. A key generated for this release will not match that of outside servers."""
    path = "global.gossipEncryption.autoGenerate"
    # gossip-generated-under-vault covers Vault
    if facts.client and not facts.server and not facts.vault and get_value(values, path):
        message = "the client agents will get a newly generated gossip key that the servers do not have"
        hint = (
            remove(path)
            & set_to_user_choice("global.gossipEncryption.secretName", "consul-gossip-encryption-key")
            & set_to_user_choice("global.gossipEncryption.secretKey", "key")
        ).with_text(
            "copy the servers' gossip key Secret into the agents' namespace, and reference it with "
            "global.gossipEncryption.secretName and secretKey instead"
        )
        yield RuleFinding(message, (path, "client.enabled"), hint)


@rule("broken")
def stagger_of_start_reversed(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """In `client.aclInit.startupStagger`, `minSeconds` must not exceed `maxSeconds`."""
    stagger = values["client"]["aclInit"]["startupStagger"]
    is_enabled = facts.client and stagger["enabled"]
    if is_enabled and to_int(stagger["minSeconds"]) > to_int(stagger["maxSeconds"]):
        yield RuleFinding(
            f"minSeconds ({stagger['minSeconds']}) exceeds maxSeconds ({stagger['maxSeconds']})",
            ("client.aclInit.startupStagger.minSeconds", "client.aclInit.startupStagger.maxSeconds"),
            set_to_user_choice("client.aclInit.startupStagger.maxSeconds", stagger["minSeconds"]).with_suffix(
                f" to at least {stagger['minSeconds']}"
            ),
        )


@rule("broken")
def external_host_with_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Entries in `externalServers.hosts` are resolved as host names, so they cannot include a port."""
    if not facts.external_servers or facts.client:
        return
    for position, host in enumerate(values["externalServers"]["hosts"] or []):
        # one colon: an IPv6 address has more
        if isinstance(host, str) and re.fullmatch(r"[^=\s:{]+:[0-9]+", host):
            path = ("externalServers", "hosts", position)
            hint = set_to(path, host.partition(":")[0]).with_suffix(
                "; set ports with externalServers.httpsPort and grpcPort"
            )
            yield RuleFinding(f"the host {host} must not include a port", (path,), hint)
