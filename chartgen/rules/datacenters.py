"""Rules about federation, peering, admin partitions and namespaces."""

import re
from collections.abc import Iterator

from chartgen.findings.hints import choose, remove, run, set_to
from chartgen.rules.helpers import Values, at, loads_files, names_option
from chartgen.rules.rule import RuleFinding, needed_by_tls, needs, rule, turned_on
from chartgen.schema.facts import Facts
from chartgen.values import tree

RESERVED = ("system", "universal", "operator", "root")
_DEFAULT_PARTITION = remove("global.adminPartitions.name").but(": servers are in the default partition")


@rule("invalid")
def peering_without_injector(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector runs the controllers for peering."""
    if values["global"]["peering"]["enabled"] and not values["connectInject"]["enabled"]:
        message = "peering is on, but the injector that runs its controllers is off"
        yield needs("global.peering.enabled", "connectInject.enabled", message)


@rule("invalid")
def peering_without_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The servers of peered clusters communicate over gRPC with TLS."""
    if values["global"]["peering"]["enabled"] and not facts.tls:
        message = "peering is on, but TLS is off"
        yield needs("global.peering.enabled", "global.tls.enabled", message, *needed_by_tls(values, facts))


@rule("invalid")
def peering_without_mesh_gateway(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Traffic between peers goes through mesh gateways."""
    if values["global"]["peering"]["enabled"] and not facts.mesh_gateway:
        message = "peering is on, but there is no mesh gateway"
        yield needs(
            "global.peering.enabled", "meshGateway.enabled", message, *turned_on(values, "connectInject.enabled")
        )


@rule("invalid")
def federation_secret_without_federation(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The secret tells other datacenters how to join a federation, and this datacenter is in none."""
    federation = values["global"]["federation"]
    if federation["createFederationSecret"] and not federation["enabled"]:
        message = "a federation secret is to be created, but federation is off"
        prerequisites = turned_on(values, "global.tls.enabled", "meshGateway.enabled", "connectInject.enabled")
        prerequisites += [] if facts.tls else needed_by_tls(values, facts)
        yield needs("global.federation.createFederationSecret", "global.federation.enabled", message, *prerequisites)


@rule("invalid")
def federation_secret_without_replication_token(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Secondary datacenters find the replication token in the federation secret."""
    is_created = values["global"]["federation"]["createFederationSecret"]
    if is_created and facts.acls and not values["global"]["acls"]["createReplicationToken"]:
        message = "ACLs are on, but the federation secret would contain no replication token"
        yield needs("global.federation.createFederationSecret", "global.acls.createReplicationToken", message)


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
    """Mesh gateways route traffic between datacenters by the names in TLS connections."""
    if facts.server and values["global"]["federation"]["enabled"] and not facts.tls:
        message = "federation is on, but TLS is off"
        yield needs("global.federation.enabled", "global.tls.enabled", message, *needed_by_tls(values, facts))


@rule("invalid")
def federation_without_mesh_gateway(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Federated datacenters reach each other through mesh gateways."""
    if facts.server and values["global"]["federation"]["enabled"] and not facts.mesh_gateway:
        message = "federation is on, but there is no mesh gateway"
        yield needs(
            "global.federation.enabled", "meshGateway.enabled", message, *turned_on(values, "connectInject.enabled")
        )


@rule("broken")
def secondary_without_replication_token(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A secondary datacenter with ACLs needs a token to replicate policies from the primary.

    If the token is in a configuration file or in server.extraConfig, this is only a warning: the ACL job does not
    have it then.
    """
    # external servers are configured outside this release
    if (
        facts.federation_secondary
        and facts.acls
        and facts.server
        and not values["global"]["acls"]["replicationToken"]["secretName"]
    ):
        has_token = names_option(values, "server", "replication") or loads_files(values, "server")
        yield RuleFinding(
            "this secondary datacenter has ACLs on, but no token to replicate them",
            ("global.federation.primaryDatacenter", "global.acls.replicationToken.secretName"),
            choose("global.acls.replicationToken.secretName", "consul-federation").but(
                " to the federation secret of the primary"
            )
            & set_to("global.acls.replicationToken.secretKey", "replicationToken"),
            doubtful=has_token or bool(values["global"]["acls"]["bootstrapToken"]["secretName"]),
        )


@rule("broken")
def secondary_without_auth_method_host(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The primary's servers check each login from this datacenter at this cluster's API server, so they need its address."""
    if (
        facts.federation_secondary
        and facts.acls
        and facts.server
        and not values["global"]["federation"]["k8sAuthMethodHost"]
    ):
        yield RuleFinding(
            "the components of this secondary datacenter cannot log in: the primary does not know this cluster's API server",
            ("global.federation.primaryDatacenter", "global.federation.k8sAuthMethodHost"),
            choose("global.federation.k8sAuthMethodHost", "https://dc2.kubernetes.example.com:6443").but(
                " to the address of this cluster's API server, as the primary's servers reach it"
            ),
        )


@rule("warning")
def auth_method_host_inside_cluster(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Servers outside this cluster cannot resolve the names of its Services, so they cannot check logins there."""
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
            and re.search(r"//[\w.-]+\.svc(?:[.:/]|$)", str(at(values, path)))
        ):
            message = f"{path} is a name inside this cluster, and the servers that check logins there are outside"
            hint = choose(path, "https://kubernetes.example.com:6443").but(
                " to the address that `kubectl config view --minify` prints, if the servers can reach it"
            )
            yield RuleFinding(message, (path,), hint)


# a loopback or unspecified address, optionally with a port or as a URL
_LOCAL_ADDRESS = r"(\w+://)?(localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[?::1?\]?)(:\d+)?(/.*)?"


@rule("warning")
def local_address_for_others(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """In a pod, `localhost` and 127.0.0.1 are the pod itself, and on another machine they are that machine.

    A container that you add to the servers can answer them there.
    """
    global_values, is_server_alone = values["global"], facts.server and not values["server"]["extraContainers"]
    datadog = global_values["metrics"]["datadog"]["dogstatsd"]
    for path, is_read, readers in (
        ("externalServers.hosts", facts.external_servers, "Consul's components"),
        ("externalServers.k8sAuthMethodHost", facts.external_servers and facts.acls, "the servers"),
        ("client.join", facts.client and not values["client"]["hostNetwork"], "the client agents"),
        (
            "global.federation.k8sAuthMethodHost",
            facts.federation_secondary and facts.acls,
            "the servers of the primary",
        ),
        ("global.federation.primaryGateways", facts.federation_secondary and facts.server, "the servers"),
        ("meshGateway.wanAddress.static", facts.mesh_gateway, "other datacenters"),
        ("global.secretsBackend.vault.connectCA.address", facts.vault and is_server_alone, "the servers"),
        (
            "global.metrics.datadog.dogstatsd.dogstatsdAddr",
            is_server_alone and datadog["enabled"] and datadog["socketTransportType"] == "UDP",
            "the servers",
        ),
        ("ui.metrics.baseURL", is_server_alone and facts.ui and facts.ui_metrics, "the servers"),
    ):
        # the value is an address or a list of addresses
        for address_path, address in tree.walk(at(values, path) if is_read else None, tuple(path.split("."))):
            if isinstance(address, str) and re.fullmatch(_LOCAL_ADDRESS, address.strip()):
                hint = f"write the address at which {readers} can reach it"
                yield RuleFinding(f"at {address}, {readers} find only themselves", (address_path,), hint)


@rule("broken")
def secondary_without_primary_gateways(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A secondary datacenter reaches the primary through the primary's mesh gateways.

    Their addresses can also come from the federation secret, loaded with server.extraVolumes, or from
    `primary_gateways` in server.extraConfig.
    """
    if facts.federation_secondary and facts.server and not values["global"]["federation"]["primaryGateways"]:
        has_address = names_option(values, "server", "primary_gateways", "retry_join_wan")
        if not has_address and not loads_files(values, "server"):
            yield RuleFinding(
                "this secondary datacenter has no address of the primary",
                ("global.federation.primaryDatacenter", "global.federation.primaryGateways"),
                choose("global.federation.primaryGateways", ["192.0.2.10:443"]).but(
                    " to the addresses of the primary's mesh gateways, or load the federation secret through "
                    "server.extraVolumes"
                ),
            )


@rule("invalid")
def partitions_without_namespaces(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Each partition contains namespaces, and workloads register in both."""
    has_mesh_workloads = (
        facts.connect_inject
        or facts.mesh_gateway
        or facts.ingress_gateways
        or facts.terminating_gateways
        or facts.telemetry_collector
    )
    if has_mesh_workloads and facts.partitions and not facts.namespaces:
        message = "admin partitions are on, but Consul namespaces are off"
        yield needs("global.adminPartitions.enabled", "global.enableConsulNamespaces", message)


@rule("invalid")
def named_partition_in_server_cluster(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Servers are always in the default partition, so client agents in the same release are too."""
    if facts.client and facts.partitions and facts.server and values["global"]["adminPartitions"]["name"] != "default":
        message = "client agents cannot be in a different partition than the servers of the same release"
        yield RuleFinding(message, ("global.adminPartitions.name", "server.enabled"), _DEFAULT_PARTITION)


@rule("broken")
def named_partition_beside_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The job that creates a partition only runs if the servers are outside the cluster.

    If you create the partition by hand first, the mesh can use it. So this is only a warning, except for names that
    Consul reserves.
    """
    name = values["global"]["adminPartitions"]["name"]
    if facts.partitions and facts.server and not facts.client and name != "default":
        yield RuleFinding(
            "no job creates this partition in a cluster with servers",
            ("global.adminPartitions.name", "server.enabled"),
            _DEFAULT_PARTITION
            if name in RESERVED
            else _DEFAULT_PARTITION | run(f"consul partition create -name {name}", "create it by hand: "),
            doubtful=name not in RESERVED,
        )


@rule("invalid")
def reserved_partition_name(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul reserves a few names."""
    name = values["global"]["adminPartitions"]["name"]
    if facts.non_default_partition and name in RESERVED:
        hint = choose("global.adminPartitions.name", "team-a").but(" to a different name")
        yield RuleFinding(f"Consul reserves the partition name {name}", ("global.adminPartitions.name",), hint)


@rule("invalid")
def named_partition_without_external_servers(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A cluster with a partition of its own needs the address of the servers."""
    if facts.non_default_partition and not facts.external_servers:
        message = "this cluster is a partition without servers, and no external servers are set"
        hint = set_to("externalServers.enabled", True) & choose("externalServers.hosts", ["consul.example.com"])
        yield RuleFinding(message, ("global.adminPartitions.name", "externalServers.enabled"), hint)


@rule("invalid")
def vault_partition_without_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The job that creates the partition reads its token from Vault and needs a role for that."""
    role = "global.secretsBackend.vault.adminPartitionsRole"
    if facts.non_default_partition and facts.vault and facts.acls and not at(values, role):
        message = "secrets are in Vault, but the job that creates the partition has no role to log in"
        yield RuleFinding(message, ("global.secretsBackend.vault.enabled", role), choose(role, "consul-partitions"))


def _check_reserved_namespace(values: Values, component: str) -> Iterator[RuleFinding]:
    path = f"{component}.consulNamespaces.consulDestinationNamespace"
    if (name := at(values, path)) in RESERVED:
        hint = choose(path, "mesh").but(" to a different namespace")
        yield RuleFinding(f"Consul reserves the namespace name {name}", (path,), hint)


@rule("invalid")
def reserved_injection_namespace(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul reserves a few names."""
    if facts.connect_inject:
        yield from _check_reserved_namespace(values, "connectInject")


@rule("invalid")
def reserved_sync_namespace(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul reserves a few names."""
    if facts.sync_catalog:
        yield from _check_reserved_namespace(values, "syncCatalog")
