"""Rules about the servers and the client agents."""

import json
import re
from ipaddress import ip_address

from chartgen import schema
from chartgen.findings import Hint
from chartgen.findings.hints import Edit, choose, remove, set_to, together
from chartgen.rules.rule import Harmful, Refused, RuleFinding, Unwise, half_given, needs
from chartgen.rules.settings import Values, at, loads_files, names_option, whole_number
from chartgen.schema.facts import Facts

_ADDRESSES = choose("externalServers.hosts", ["consul.example.com"])
_OWN_CA = choose("global.tls.caCert.secretName", "consul-ca")
_SERVER_NAME = "externalServers.tlsServerName"
_AUTOLOAD = "global.enterpriseLicense.enableLicenseAutoload"
_NO_ADDRESS = RuleFinding(
    "external servers are on, but no address is set",
    ("externalServers.enabled", "externalServers.hosts"),
    _ADDRESSES.but(" to their addresses"),
)


def both_own_and_external_servers(v: Values, s: Facts) -> Refused:
    """All components use the same servers: either those of the release or external ones."""
    if s.server and s.external_servers:
        own, external = "server.enabled", "externalServers.enabled"
        message = "the release has servers of its own and external servers"
        yield RuleFinding(message, (own, external), set_to(own, False) | set_to(external, False))


def bootstrap_expect_below_replicas(v: Values, s: Facts) -> Refused:
    """Servers that elect a leader before all have joined can form two clusters."""
    expect, replicas = v["server"]["bootstrapExpect"], v["server"]["replicas"]
    if s.server and expect and whole_number(expect) < whole_number(replicas):
        message = f"{expect} servers would elect a leader without waiting for all {replicas}"
        hint = remove("server.bootstrapExpect").but(": the default is server.replicas")
        yield RuleFinding(message, ("server.bootstrapExpect", "server.replicas"), hint)


def bootstrap_expect_above_replicas(v: Values, s: Facts) -> Harmful:
    """The servers wait for more members than there are, and never elect a leader.

    If other servers join from outside this release, list them in `retry_join` of server.extraConfig.
    """
    expect, replicas = v["server"]["bootstrapExpect"], v["server"]["replicas"]
    above = expect and whole_number(expect) > whole_number(replicas) > 0
    if s.server and above and not names_option(v, "server", "retry_join"):
        yield RuleFinding(
            f"the servers wait for {expect} members, but there are only {replicas}",
            ("server.bootstrapExpect", "server.replicas"),
            # older charts had three servers by default, and they may be running
            set_to("server.replicas", whole_number(expect)).but(
                f", or remove server.bootstrapExpect if you want only {replicas}; if servers join from outside this "
                "release, list them in retry_join of server.extraConfig"
            ),
            doubtful=loads_files(v, "server"),
        )


def server_replicas_none(v: Values, s: Facts) -> Harmful:
    """Without servers, all other components fail.

    If you have stopped the cluster on purpose, keep server.bootstrapExpect at the usual number: then this is only a
    warning.
    """
    stopped = whole_number(v["server"]["bootstrapExpect"])
    if s.server and whole_number(v["server"]["replicas"]) < 1:
        path = "server.replicas"
        hint = choose(path, 3).but(" to 1, 3 or 5")
        if stopped > 0:
            hint = set_to(path, stopped).but(" to start them again")
        yield RuleFinding("servers are on, but there are 0 of them", (path,), hint, doubtful=stopped > 0)


def server_replicas_even(v: Values, s: Facts) -> Unwise:
    """An even number of servers tolerates no more failures than one server less."""
    replicas = whole_number(v["server"]["replicas"])
    if s.server and replicas > 0 and replicas % 2 == 0:
        counts = ["server.replicas", *(["server.bootstrapExpect"] if v["server"]["bootstrapExpect"] else [])]
        ways = [tuple(Edit(tuple(path.split(".")), count) for path in counts) for count in (replicas - 1, replicas + 1)]
        also = ", in server.bootstrapExpect too" if len(counts) > 1 else ""
        hint = Hint(f"use {replicas - 1} or {replicas + 1} servers{also}", ways)
        yield RuleFinding(f"{replicas} servers tolerate as many failures as {replicas - 1}", ("server.replicas",), hint)


def no_servers_anywhere(v: Values, s: Facts) -> Harmful:
    """The components wait forever if there are no servers in the release and no external ones.

    The injector, catalog sync and gateways do not use the servers that client agents join. For servers of another
    release in the cluster, set their Service in externalServers.hosts.
    """
    gateways = ("meshGateway", "ingressGateways", "terminatingGateways")
    waiting = [*filter(s.on, ("connectInject", "syncCatalog", *gateways, "telemetryCollector"))]
    # there is a separate rule for the cluster of a partition
    if waiting and not s.server and not s.external_servers and not s.partition_cluster:
        message = f"{waiting[0]} is on, but there are no servers for it"
        yield RuleFinding(
            f"{message}: it does not use those that client agents join" if s.client else message,
            ("server.enabled", "externalServers.enabled", *(f"{section}.enabled" for section in waiting)),
            (set_to("externalServers.enabled", True) & _ADDRESSES)
            | set_to("server.enabled", True)
            | together(*(set_to(f"{section}.enabled", False) for section in waiting)),
        )


def server_cert_without_ca(v: Values, s: Facts) -> Refused:
    """With a server certificate of your own, no job creates a CA, and clients cannot verify the certificate."""
    # there is a separate rule for Vault
    has_certificate = s.server and v["server"]["serverCert"]["secretName"] and not (s.vault and s.tls)
    if has_certificate and not v["global"]["tls"]["caCert"]["secretName"]:
        message = "there is a server certificate, but not the CA that signed it"
        hint = _OWN_CA.but(" (and secretKey) to the CA's Secret")
        yield RuleFinding(message, ("server.serverCert.secretName", "global.tls.caCert.secretName"), hint)


def request_limit_unknown_mode(v: Values, s: Facts) -> Refused:
    """The agent does not start with an unknown mode."""
    mode = v["server"]["limits"]["requestLimits"]["mode"]
    if s.server and mode not in ("disabled", "permissive", "enforce"):
        message = f"{json.dumps(mode)} is not a mode of request limits"
        yield RuleFinding(message, ("server.limits.requestLimits.mode",), expected="disabled, permissive or enforce")


def audit_log_without_acls(v: Values, s: Facts) -> Refused:
    """Each audit entry contains the token that was used. Without ACLs there are no tokens."""
    if s.server and v["server"]["auditLogs"]["enabled"] and not s.acls:
        message = "audit logs are on, but ACLs are off"
        yield needs("server.auditLogs.enabled", "global.acls.manageSystemACLs", message)


def snapshot_config_half_given(v: Values, s: Facts) -> Refused:
    """A reference to a Secret needs the name of the Secret and the key in it."""
    if s.server and v["server"]["snapshotAgent"]["enabled"]:
        yield from half_given(v, "server.snapshotAgent.configSecret", "the snapshot agent's configuration")


def license_secret_half_given(v: Values, s: Facts) -> Refused:
    """A reference to a Secret needs the name of the Secret and the key in it."""
    if s.server or s.client:
        yield from half_given(v, "global.enterpriseLicense", "the licence")


def license_not_autoloaded(v: Values, s: Facts) -> Unwise:
    """Since version 1.10, Consul only reads its licence when it starts.

    The job that applies the licence later is for older versions.
    """
    if s.server and s.license_given and not s.vault and not s.license_loaded:
        message = "the servers do not read the licence, and the job that applies it only works before Consul 1.10"
        hint = remove(_AUTOLOAD).but(", unless global.image is older than 1.10")
        yield RuleFinding(message, (_AUTOLOAD, "global.image"), hint)


def license_job_under_vault(v: Values, s: Facts) -> Harmful:
    """With Vault, the job that applies the licence reads a file that does not exist in its pod."""
    if s.server and s.vault and s.license_given and not s.license_loaded:
        message = "the job that applies the licence cannot read it from Vault, and fails after 20 minutes"
        hint = remove(_AUTOLOAD).but(": the servers read the licence from Vault themselves")
        yield RuleFinding(message, (_AUTOLOAD, "global.secretsBackend.vault.enabled"), hint)


def expose_serf_port_moved(v: Values, s: Facts) -> Harmful:
    """The Service that exposes the servers always uses the standard gossip port.

    Only client agents use gossip. If there are only sidecars, gateways and the injector, this is a warning.
    """
    if s.expose_servers and whole_number(v["server"]["ports"]["serflan"]["port"]) != 8301:
        yield RuleFinding(
            "the Service that exposes the servers uses gossip port 8301, but the servers have a different one",
            ("server.ports.serflan.port", "server.exposeService.enabled"),
            remove("server.ports.serflan.port") | set_to("server.exposeService.enabled", False),
            doubtful=s.partitions and not s.client,
        )


def external_servers_without_hosts(v: Values, s: Facts) -> Refused:
    """The components need the address of the external servers."""
    if not s.external_servers or v["externalServers"]["hosts"]:
        return
    tls, is_needed = v["global"]["tls"], s.connect_inject or s.client or s.partition_cluster
    if is_needed or (v["tests"]["enabled"] and s.tls and tls["enableAutoEncrypt"]):
        yield _NO_ADDRESS


def external_hosts_empty_elsewhere(v: Values, s: Facts) -> Harmful:
    """The ACL job, catalog sync and the DNS proxy need the address of the external servers."""
    without_hosts = s.external_servers and not v["externalServers"]["hosts"]
    if without_hosts and not s.connect_inject and not s.client and (s.acls or s.sync_catalog or s.dns_proxy):
        yield _NO_ADDRESS


def external_https_port_without_tls(v: Values, s: Facts) -> Unwise:
    """Without TLS, the components speak plain HTTP to this port. On servers, 8501 is for HTTPS."""
    if s.external_servers and not s.tls and v["externalServers"]["httpsPort"] == 8501:
        message = "TLS is off, but port 8501 of servers is for HTTPS"
        hint = set_to("externalServers.httpsPort", 8500).but(", or turn global.tls.enabled on if the servers have TLS")
        yield RuleFinding(message, ("externalServers.httpsPort", "global.tls.enabled", "externalServers.enabled"), hint)


def external_servers_tls_without_ca(v: Values, s: Facts) -> Harmful:
    """No job creates a CA for external servers, so pods would wait for a Secret that does not exist."""
    if s.external_servers and s.ca_mounted and not v["global"]["tls"]["caCert"]["secretName"]:
        yield RuleFinding(
            "the external servers use TLS, but the CA of their certificates is not set",
            ("externalServers.enabled", "global.tls.caCert.secretName", "externalServers.useSystemRoots"),
            _OWN_CA | set_to("externalServers.useSystemRoots", True).but(" for a public CA"),
        )


def external_hosts_only_first(v: Values, s: Facts) -> Unwise:
    """As in the official chart, components only get the first entry of externalServers.hosts. New pods cannot start while
    that server is down."""
    hosts = v["externalServers"]["hosts"] if s.external_servers else None
    if hosts and len(hosts) > 1:
        hint = choose("externalServers.hosts", ["consul.example.com"]).but(" to one DNS name for all servers")
        if all(map(_is_ip_address, hosts)):
            also = " together with externalServers.tlsServerName" if s.tls and not at(v, _SERVER_NAME) else ""
            hint = hint.but(f', or to ["exec=echo {" ".join(hosts)}"]{also}')
        message = f"only the first of the {len(hosts)} entries of externalServers.hosts is used"
        yield RuleFinding(message, (("externalServers", "hosts", 1),), hint)


def external_tls_without_server_name(v: Values, s: Facts) -> Harmful:
    """Components verify the servers' certificate against externalServers.tlsServerName, or else against the host. An `exec=`
    command is no host name, so every TLS handshake fails.

    With an IP address this is only a warning: it works if the certificate lists that address.
    """
    host = str(s.outside_host or "") if s.tls and not at(v, _SERVER_NAME) else ""
    is_command = host.startswith("exec=")
    if is_command or _is_ip_address(host):
        problem = "will fail: an exec= command provides no server name"
        problem = problem if is_command else f"only work if the certificate lists {host}"
        yield RuleFinding(
            f"TLS connections to the external servers {problem}",
            (("externalServers", "hosts", 0), _SERVER_NAME),
            set_to(_SERVER_NAME, f"server.{v['global']['datacenter']}.{v['global']['domain']}"),
            doubtful=not is_command,
        )


def _is_ip_address(host: object) -> bool:
    try:
        ip_address(str(host).strip("[]"))
    except ValueError:
        return False
    return True


def outside_agents_without_ca(v: Values, s: Facts) -> Harmful:
    """An agent does not use the system's CA certificates.

    It needs a file with the CA of the servers, also to request a certificate.
    """
    agents = s.client and s.tls and not s.vault and v["global"]["tls"]["enableAutoEncrypt"]
    # there is a separate rule for external servers without a CA
    known = s.server or (s.external_servers and not s.system_roots)
    if agents and not known and not v["global"]["tls"]["caCert"]["secretName"]:
        yield RuleFinding(
            "client agents need the CA of the servers, but no Secret with it is set",
            ("client.enabled", "global.tls.enableAutoEncrypt", "global.tls.caCert.secretName"),
            _OWN_CA,
        )


def outside_agents_without_ca_key(v: Values, s: Facts) -> Harmful:
    """Each agent signs its own certificate with the CA's key.

    If the servers are external, or have a certificate of yours, no job creates this key.
    """
    signing = s.client and s.tls and not s.vault and not v["global"]["tls"]["enableAutoEncrypt"]
    if signing and not s.tls_init and not s.own_ca:
        tls = v["global"]["tls"]
        ca = [] if tls["caCert"]["secretName"] else [_OWN_CA]
        key = [] if tls["caKey"]["secretName"] else [choose("global.tls.caKey.secretName", "consul-ca-key")]
        yield RuleFinding(
            "client agents sign their own certificates, but the Secrets with the CA's certificate and key are not both set",
            (
                "client.enabled",
                "global.tls.enableAutoEncrypt",
                "global.tls.caCert.secretName",
                "global.tls.caKey.secretName",
            ),
            together(*ca, *key)
            | together(*ca, set_to("global.tls.enableAutoEncrypt", True)).but(" to get certificates from the servers"),
        )


def skip_watch_without_external_servers(v: Values, s: Facts) -> Refused:
    """This setting is for external servers behind a load balancer. Addresses of servers in the cluster change."""
    path = "externalServers.skipServerWatch"
    if s.connect_inject and at(v, path) and not s.external_servers:
        message = "skipServerWatch is on, but the servers are in the cluster"
        yield RuleFinding(message, (path, "externalServers.enabled"), remove(path))


def unknown_image_pull_policy(v: Values, s: Facts) -> Refused:
    """Kubernetes has three pull policies. If the setting is empty, Kubernetes chooses one."""
    policy, world = v["global"]["imagePullPolicy"], v["global"]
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
        any(map(s.on, workloads))
        or v["tests"]["enabled"]
        or v["connectInject"]["enabled"]
        or v["syncCatalog"]["cleanupNodeOnRemoval"]
        or world["gossipEncryption"]["autoGenerate"]
        or (
            v["server"]["updatePartition"] == 0
            and (world["federation"]["createFederationSecret"] or (s.external_servers and s.acls))
        )
        or (world["adminPartitions"]["enabled"] and world["adminPartitions"]["name"] != "default")
    )
    if has_pods:
        message = f"{json.dumps(policy)} is not an image pull policy"
        yield RuleFinding(message, ("global.imagePullPolicy",), expected="IfNotPresent, Always, Never, or empty")


def enabled_given_as_text(v: Values, s: Facts) -> Harmful:
    """Text that is not empty counts as true, so "false" in quotes turns a component on."""
    for path in (*schema.referring("switch"), "global.enabled"):
        value = at(v, path)
        if isinstance(value, str) and value not in ("-", ""):
            ways = set_to(path, value == "true").ways if value in ("true", "false") else ()
            hint = Hint("write true to keep it enabled, or false without quotes to disable it", ways)
            yield RuleFinding(f"{path} is text, and all text counts as true", (path,), hint, "true or false")


def client_join_unused(v: Values, s: Facts) -> Unwise:
    """Only client agents use `client.join`."""
    if v["client"]["join"] and not s.client:
        hint = set_to("client.enabled", True) | remove("client.join")
        yield RuleFinding("client.join is set, but client agents are off", ("client.join", "client.enabled"), hint)


def client_agents_without_servers(v: Values, s: Facts) -> Harmful:
    """Client agents need servers to join: those of the release, external ones, or the addresses in client.join.

    `retry_join` in client.extraConfig works too. If client.extraVolumes loads a configuration file, which may
    contain it, this is only a warning.
    """
    own = s.server or s.external_servers or v["client"]["join"]
    if s.client and not own and not names_option(v, "client", "retry_join"):
        message = "client agents are on, but there are no servers that they can join"
        hint = choose("client.join", ["consul.example.com"]).but(
            " to addresses of servers, such as cloud auto-join (provider=...)"
        )
        yield RuleFinding(message, ("client.enabled", "client.join"), hint, doubtful=loads_files(v, "client"))


def agents_without_login(v: Values, s: Facts) -> Harmful:
    """With ACLs, client agents log in to the servers before they join them, and do not use `client.join` for that.

    If the servers are those of another release with the same `global.name` in the same namespace, their Service has the name
    that agents look for. So this is only a warning if there is a name.
    """
    if s.client and s.acls and not s.server and not s.external_servers:
        yield RuleFinding(
            "with ACLs on, the client agents wait for a Service of servers, and this release has none",
            ("client.enabled", "global.acls.manageSystemACLs", "externalServers.enabled"),
            (
                set_to("externalServers.enabled", True)
                & choose("externalServers.hosts", ["consul-server.consul.svc"])
                & choose("global.acls.bootstrapToken.secretName", "consul-bootstrap-acl-token")
                & choose("global.acls.bootstrapToken.secretKey", "token")
            ).in_words(
                "set externalServers.enabled: true, externalServers.hosts to the address of the servers, and "
                "global.acls.bootstrapToken to a Secret with their bootstrap token"
            ),
            doubtful=bool(v["global"]["name"] or v.get("fullnameOverride")),
        )


def agents_with_own_gossip_key(v: Values, s: Facts) -> Unwise:
    """All members of a cluster need the same key. The job generates one for this release, and its servers are elsewhere."""
    path = "global.gossipEncryption.autoGenerate"
    # there is a separate rule for Vault
    if s.client and not s.server and not s.vault and at(v, path):
        message = "the client agents would get a gossip key of their own, which the servers do not have"
        hint = (
            remove(path)
            & choose("global.gossipEncryption.secretName", "consul-gossip-encryption-key")
            & choose("global.gossipEncryption.secretKey", "key")
        ).in_words(
            "copy the Secret with the servers' key into the namespace of the agents, and name it in "
            "global.gossipEncryption.secretName and secretKey instead"
        )
        yield RuleFinding(message, (path, "client.enabled"), hint)


def stagger_of_start_reversed(v: Values, s: Facts) -> Harmful:
    """Client agents wait for a time between the minimum and the maximum before they start."""
    stagger = v["client"]["aclInit"]["startupStagger"]
    is_on = s.client and stagger["enabled"]
    if is_on and whole_number(stagger["minSeconds"]) > whole_number(stagger["maxSeconds"]):
        yield RuleFinding(
            f"client agents wait at least {stagger['minSeconds']} seconds and at most {stagger['maxSeconds']}",
            ("client.aclInit.startupStagger.minSeconds", "client.aclInit.startupStagger.maxSeconds"),
            choose("client.aclInit.startupStagger.maxSeconds", stagger["minSeconds"]).but(
                f" to at least {stagger['minSeconds']}"
            ),
        )


def external_host_with_port(v: Values, s: Facts) -> Harmful:
    """Sidecars, gateways and controllers resolve each entry as a host name.

    There are separate settings for the ports.
    """
    if not s.external_servers or s.client:
        return
    for position, host in enumerate(v["externalServers"]["hosts"] or []):
        # one colon: an IPv6 address has more
        if isinstance(host, str) and re.fullmatch(r"[^=\s:{]+:[0-9]+", host):
            place = ("externalServers", "hosts", position)
            hint = set_to(place, host.partition(":")[0]).but("; ports are in externalServers.httpsPort and grpcPort")
            yield RuleFinding(f"{host} contains a port", (place,), hint)
