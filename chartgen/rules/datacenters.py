"""Rules about federation, peering, admin partitions and namespaces."""

import re
from collections.abc import Iterator

from chartgen.findings.hints import remove, set_to, set_to_user_choice, suggest_command
from chartgen.rules.helpers import Values, get_value, has_agent_option, has_external_config
from chartgen.rules.rule import (
    RuleFinding,
    report_missing_dependency,
    rule,
    suggest_enabling,
    suggest_tls_prerequisites,
)
from chartgen.schema.facts import Facts
from chartgen.values import tree

_RESERVED_NAMES = ("system", "universal", "operator", "root")
_DEFAULT_PARTITION_HINT = remove("global.adminPartitions.name").with_suffix(
    "; servers always run in the default partition"
)


@rule("invalid")
def peering_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Cluster peering requires the injector, which runs the peering controllers."""
    if values["global"]["peering"]["enabled"] and not values["connectInject"]["enabled"]:
        message = "peering requires the injector, which is disabled"
        yield report_missing_dependency("global.peering.enabled", "connectInject.enabled", message)


@rule("invalid")
def peering_without_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Cluster peering requires TLS, because peered servers communicate over gRPC with TLS."""
    if values["global"]["peering"]["enabled"] and not facts.tls:
        message = "peering requires TLS, which is disabled"
        yield report_missing_dependency(
            "global.peering.enabled", "global.tls.enabled", message, *suggest_tls_prerequisites(values, facts)
        )


@rule("invalid")
def peering_without_mesh_gateway(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Cluster peering requires mesh gateways, which carry the traffic between peers."""
    if values["global"]["peering"]["enabled"] and not facts.mesh_gateway:
        message = "peering requires mesh gateways, which are disabled"
        yield report_missing_dependency(
            "global.peering.enabled", "meshGateway.enabled", message, *suggest_enabling(values, "connectInject.enabled")
        )


@rule("invalid")
def federation_secret_without_federation(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Other datacenters use the federation secret to join this one, which requires federation to be enabled."""
    federation = values["global"]["federation"]
    if federation["createFederationSecret"] and not federation["enabled"]:
        message = "createFederationSecret requires federation, which is disabled"
        prerequisites = suggest_enabling(values, "global.tls.enabled", "meshGateway.enabled", "connectInject.enabled")
        prerequisites += [] if facts.tls else suggest_tls_prerequisites(values, facts)
        yield report_missing_dependency(
            "global.federation.createFederationSecret", "global.federation.enabled", message, *prerequisites
        )


@rule("invalid")
def federation_secret_without_replication_token(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With ACLs enabled, the federation secret must include the replication token, which secondary datacenters need."""
    is_created = values["global"]["federation"]["createFederationSecret"]
    if is_created and facts.acls and not values["global"]["acls"]["createReplicationToken"]:
        message = "ACLs are enabled, but the federation secret will have no replication token"
        yield report_missing_dependency(
            "global.federation.createFederationSecret", "global.acls.createReplicationToken", message
        )


@rule("warning")
def federation_secret_with_vault_token(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Job that creates the federation secret cannot read the replication token from Vault.

    It waits for the Secret `<name>-acl-replication-acl-token`, which the ACL job creates only for a token that it
    generates itself. Unless you create that Secret, Helm times out. With Vault, secondary datacenters read the token
    and the CA from Vault, so they need no federation secret.
    """
    is_created = values["global"]["federation"]["createFederationSecret"]
    # without Vault, replication-token-made-and-given reports these values
    if (
        is_created
        and facts.vault
        and values["global"]["acls"]["createReplicationToken"]
        and facts.has_replication_token
    ):
        yield RuleFinding(
            "the federation secret's Job will wait forever, because it cannot read the replication token from Vault",
            ("global.federation.createFederationSecret", "global.acls.replicationToken.secretName"),
            set_to("global.federation.createFederationSecret", False).with_suffix(
                "; secondary datacenters can read the token from Vault"
            ),
        )


@rule("invalid")
def federation_with_partitions(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul does not support WAN federation together with admin partitions."""
    if (facts.server or facts.client) and values["global"]["federation"]["enabled"] and facts.partitions:
        federation_path, partitions_path = "global.federation.enabled", "global.adminPartitions.enabled"
        message = "federation and admin partitions cannot be combined"
        yield RuleFinding(
            message, (federation_path, partitions_path), set_to(federation_path, False) | set_to(partitions_path, False)
        )


@rule("invalid")
def federation_without_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Federation requires TLS, because mesh gateways route traffic between datacenters by SNI."""
    if facts.server and values["global"]["federation"]["enabled"] and not facts.tls:
        message = "federation requires TLS, which is disabled"
        yield report_missing_dependency(
            "global.federation.enabled", "global.tls.enabled", message, *suggest_tls_prerequisites(values, facts)
        )


@rule("invalid")
def federation_without_mesh_gateway(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Federation requires mesh gateways, which carry the traffic between datacenters."""
    if facts.server and values["global"]["federation"]["enabled"] and not facts.mesh_gateway:
        message = "federation requires mesh gateways, which are disabled"
        yield report_missing_dependency(
            "global.federation.enabled",
            "meshGateway.enabled",
            message,
            *suggest_enabling(values, "connectInject.enabled"),
        )


@rule("broken")
def secondary_without_replication_token(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A secondary datacenter with ACLs needs a token to replicate policies from the primary.

    If the token may come from a config file or `server.extraConfig`, this is only a warning: the servers have the
    token, but the ACL job does not.
    """
    # external servers are configured outside this release
    if (
        facts.federation_secondary
        and facts.acls
        and facts.server
        and not values["global"]["acls"]["replicationToken"]["secretName"]
    ):
        has_token = has_agent_option(values, "server", "replication") or has_external_config(values, "server")
        yield RuleFinding(
            "this secondary datacenter has ACLs enabled, but no replication token",
            ("global.federation.primaryDatacenter", "global.acls.replicationToken.secretName"),
            set_to_user_choice("global.acls.replicationToken.secretName", "consul-federation").with_suffix(
                " to the primary's federation secret"
            )
            & set_to("global.acls.replicationToken.secretKey", "replicationToken"),
            is_uncertain=has_token or bool(values["global"]["acls"]["bootstrapToken"]["secretName"]),
        )


@rule("broken")
def secondary_without_auth_method_host(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A secondary datacenter with ACLs must set `k8sAuthMethodHost`, the URL at which the primary verifies logins."""
    if (
        facts.federation_secondary
        and facts.acls
        and facts.server
        and not values["global"]["federation"]["k8sAuthMethodHost"]
    ):
        yield RuleFinding(
            "components in this secondary datacenter will not be able to log in: the primary does not have "
            "this cluster's API server URL",
            ("global.federation.primaryDatacenter", "global.federation.k8sAuthMethodHost"),
            set_to_user_choice(
                "global.federation.k8sAuthMethodHost", "https://dc2.kubernetes.example.com:6443"
            ).with_suffix(" to a URL at which the primary's servers can reach this cluster's API server"),
        )


@rule("warning")
def auth_method_host_inside_cluster(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`k8sAuthMethodHost` must not be a Service name, which servers outside this cluster cannot resolve."""
    # servers that are addressed by a Service name run in this cluster
    is_in_cluster = facts.external_servers and all(
        ".svc" in str(host) for host in values["externalServers"]["hosts"] or ()
    )
    for section, is_used in (
        ("externalServers", facts.external_servers),
        ("global.federation", facts.federation_secondary),
    ):
        path = f"{section}.k8sAuthMethodHost"
        if (
            is_used
            and facts.acls
            and not is_in_cluster
            and re.search(r"//[\w.-]+\.svc(?:[.:/]|$)", str(get_value(values, path)))
        ):
            message = f"{path} is a cluster-internal name, but the servers that verify logins run outside the cluster"
            hint = set_to_user_choice(path, "https://kubernetes.example.com:6443").with_suffix(
                " to the server URL from `kubectl config view --minify`, if the servers can reach it"
            )
            yield RuleFinding(message, (path,), hint)


# a loopback or unspecified address, optionally with a port or as a URL
_LOCAL_ADDRESS = r"(\w+://)?(localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[?::1?\]?)(:\d+)?(/.*)?"


@rule("warning")
def local_address_for_others(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The address of another host must not be a loopback address such as `localhost`, which refers to the caller.

    The servers' own addresses are exempt if `server.extraContainers` adds a sidecar, which can listen on loopback.
    """
    global_values, has_no_sidecars = values["global"], facts.server and not values["server"]["extraContainers"]
    datadog = global_values["metrics"]["datadog"]["dogstatsd"]
    for path, is_used, clients in (
        ("externalServers.hosts", facts.external_servers, "Consul components"),
        ("externalServers.k8sAuthMethodHost", facts.external_servers and facts.acls, "the servers"),
        ("client.join", facts.client and not values["client"]["hostNetwork"], "the client agents"),
        (
            "global.federation.k8sAuthMethodHost",
            facts.federation_secondary and facts.acls,
            "the primary's servers",
        ),
        ("global.federation.primaryGateways", facts.federation_secondary and facts.server, "the servers"),
        ("meshGateway.wanAddress.static", facts.mesh_gateway, "other datacenters"),
        ("global.secretsBackend.vault.connectCA.address", facts.vault and has_no_sidecars, "the servers"),
        (
            "global.metrics.datadog.dogstatsd.dogstatsdAddr",
            has_no_sidecars and datadog["enabled"] and datadog["socketTransportType"] == "UDP",
            "the servers",
        ),
        ("ui.metrics.baseURL", has_no_sidecars and facts.ui and facts.ui_metrics, "the servers"),
    ):
        # the value is an address or a list of addresses
        for address_path, address in tree.walk_tree(
            get_value(values, path) if is_used else None, tuple(path.split("."))
        ):
            if isinstance(address, str) and re.fullmatch(_LOCAL_ADDRESS, address.strip()):
                hint = f"use an address that {clients} can reach"
                yield RuleFinding(
                    f"{address} is a local address, so {clients} will connect to themselves", (address_path,), hint
                )


@rule("broken")
def secondary_without_primary_gateways(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A secondary datacenter needs the addresses of the primary's mesh gateways.

    The addresses can come from `global.federation.primaryGateways`, from the federation secret loaded with
    `server.extraVolumes`, or from `primary_gateways` in `server.extraConfig`.
    """
    if facts.federation_secondary and facts.server and not values["global"]["federation"]["primaryGateways"]:
        has_address = has_agent_option(values, "server", "primary_gateways", "retry_join_wan")
        if not has_address and not has_external_config(values, "server"):
            yield RuleFinding(
                "this secondary datacenter has no address for the primary datacenter",
                ("global.federation.primaryDatacenter", "global.federation.primaryGateways"),
                set_to_user_choice("global.federation.primaryGateways", ["192.0.2.10:443"]).with_suffix(
                    " to the addresses of the primary's mesh gateways, or load the federation secret through "
                    "server.extraVolumes"
                ),
            )


@rule("invalid")
def partitions_without_namespaces(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Admin partitions require Consul namespaces, because workloads register in a namespace within a partition."""
    has_mesh_workloads = (
        facts.connect_inject
        or facts.mesh_gateway
        or facts.ingress_gateways
        or facts.terminating_gateways
        or facts.telemetry_collector
    )
    if has_mesh_workloads and facts.partitions and not facts.namespaces:
        message = "admin partitions require Consul namespaces, which are disabled"
        yield report_missing_dependency("global.adminPartitions.enabled", "global.enableConsulNamespaces", message)


@rule("invalid")
def named_partition_in_server_cluster(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Client agents in the same release as the servers must be in the default partition, as the servers always are."""
    if facts.client and facts.partitions and facts.server and values["global"]["adminPartitions"]["name"] != "default":
        message = "client agents cannot be in a different partition than the servers of the same release"
        yield RuleFinding(message, ("global.adminPartitions.name", "server.enabled"), _DEFAULT_PARTITION_HINT)


@rule("broken")
def named_partition_beside_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A release with its own servers must use the default admin partition, because it does not create any other.

    The mesh can use a partition that you create manually first, so this is only a warning, except for reserved names.
    """
    name = values["global"]["adminPartitions"]["name"]
    if facts.partitions and facts.server and not facts.client and name != "default":
        yield RuleFinding(
            f"partition {name} will not be created because the release runs its own servers",
            ("global.adminPartitions.name", "server.enabled"),
            _DEFAULT_PARTITION_HINT
            if name in _RESERVED_NAMES
            else _DEFAULT_PARTITION_HINT
            | suggest_command(f"consul partition create -name {name}", "create it manually: "),
            is_uncertain=name not in _RESERVED_NAMES,
        )


@rule("invalid")
def reserved_partition_name(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An admin partition cannot use the reserved names `system`, `universal`, `operator` and `root`."""
    name = values["global"]["adminPartitions"]["name"]
    if facts.non_default_partition and name in _RESERVED_NAMES:
        hint = set_to_user_choice("global.adminPartitions.name", "team-a").with_suffix(" to a different name")
        yield RuleFinding(f"the partition name {name} is reserved by Consul", ("global.adminPartitions.name",), hint)


@rule("invalid")
def named_partition_without_external_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A cluster in a non-default admin partition runs no servers, so it must connect to external servers."""
    if facts.non_default_partition and not facts.external_servers:
        message = "a non-default admin partition requires external servers, which are disabled"
        hint = set_to("externalServers.enabled", True) & set_to_user_choice(
            "externalServers.hosts", ["consul.example.com"]
        )
        yield RuleFinding(message, ("global.adminPartitions.name", "externalServers.enabled"), hint)


@rule("invalid")
def vault_partition_without_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The job that creates the admin partition needs a Vault role to read its ACL token."""
    role = "global.secretsBackend.vault.adminPartitionsRole"
    if facts.non_default_partition and facts.vault and facts.acls and not get_value(values, role):
        message = "Vault is enabled, but the job that creates the partition has no Vault role"
        yield RuleFinding(
            message, ("global.secretsBackend.vault.enabled", role), set_to_user_choice(role, "consul-partitions")
        )


def _check_reserved_namespace(values: Values, component: str) -> Iterator[RuleFinding]:
    """Report a `consulDestinationNamespace` that Consul reserves."""
    path = f"{component}.consulNamespaces.consulDestinationNamespace"
    if (name := get_value(values, path)) in _RESERVED_NAMES:
        hint = set_to_user_choice(path, "mesh").with_suffix(" to a different namespace")
        yield RuleFinding(f"the namespace name {name} is reserved by Consul", (path,), hint)


@rule("invalid")
def reserved_injection_namespace(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Injected services cannot use the reserved Consul namespaces `system`, `universal`, `operator` and `root`."""
    if facts.connect_inject:
        yield from _check_reserved_namespace(values, "connectInject")


@rule("invalid")
def reserved_sync_namespace(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Synced services cannot use the reserved Consul namespaces `system`, `universal`, `operator` and `root`."""
    if facts.sync_catalog:
        yield from _check_reserved_namespace(values, "syncCatalog")
