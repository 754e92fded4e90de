"""Find the connections from workloads and Jobs to the Consul servers, the Kubernetes API and Vault."""

from collections.abc import Iterator

from chartgen.impact.accessors import list_maps
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.auto_join import list_strings
from chartgen.network.addresses import parse_address, parse_port
from chartgen.network.builder import API_PORT, TopologyBuilder
from chartgen.network.model import EXTERNAL_SERVERS, KUBERNETES_API, REMOTE, SERVERS, Component, Port
from chartgen.network.workloads import Workload

_JOBS = "jobs"


def connect_to_servers(builder: TopologyBuilder) -> None:
    """Add the connections of all workloads and Jobs to the servers' APIs."""
    if builder.jobs:
        builder.components[_JOBS] = Component(
            _JOBS, _JOBS, "Jobs", details={"when": "setup and cleanup"}, is_installed=True
        )
    for key, workload in _list_pods(builder):
        connect_to_configured_servers(builder, key, workload)


def _list_pods(builder: TopologyBuilder) -> list[tuple[str, Workload]]:
    """Return each workload and Job with the key of its component."""
    return [*builder.workloads.items(), *((_JOBS, job) for job in builder.jobs)]


def connect_to_configured_servers(builder: TopologyBuilder, key: str, workload: Workload) -> None:
    """Connect a component to the servers that a workload's environment and flags specify."""
    environment = workload.environment
    skips_watch = environment.get("CONSUL_SKIP_SERVER_WATCH") == "true" or workload.get_flag("server-watch-disabled")

    def connect(host: str, port: object, purpose: str, *, has_tls: bool) -> None:
        address = parse_address(host)._replace(port=parse_port(port))
        target = builder.resolve_servers(address)
        if purpose == "gRPC" and target != SERVERS and not skips_watch:
            purpose = "gRPC (may also dial the addresses that the servers advertise)"
        builder.connect_to_discovery(key, address)
        builder.connect_to_address(key, target, address, purpose, encryption="TLS" if has_tls else "none")

    if host := environment.get("CONSUL_ADDRESSES"):
        has_tls = environment.get("CONSUL_USE_TLS") == "true"
        connect(host, environment.get("CONSUL_HTTP_PORT"), "HTTP API", has_tls=has_tls)
        connect(host, environment.get("CONSUL_GRPC_PORT"), "gRPC", has_tls=has_tls)
    if host := workload.get_flag("addresses"):
        connect(host, workload.get_flag("grpc-port"), "gRPC", has_tls="-tls-disabled" not in workload.script)
    if host := workload.get_flag("server-addr"):
        connect(host, workload.get_flag("server-port"), "HTTP API", has_tls=True)
    if url := environment.get("CONSUL_HTTP_ADDR"):
        address = parse_address(url)
        if "HOST_IP" in address.host and "client" in builder.workloads:
            builder.connect_to_address(key, "client", address, "HTTP API")
        elif not address.is_loopback:
            connect(address.host, address.port, "HTTP API", has_tls=address.scheme == "https")


def connect_to_kubernetes(builder: TopologyBuilder) -> None:
    """Add the calls to the Kubernetes API, and the API server's calls to the injector."""
    for key, workload in _list_pods(builder):
        purpose = "Manages Secrets and resources" if key == _JOBS else workload.description.get("uses_api")
        if purpose:
            builder.add_component(KUBERNETES_API, "Kubernetes API server")
            builder.connect(key, KUBERNETES_API, [API_PORT], "TLS", purpose, is_common=key == "prometheus")
    _connect_auth_methods(builder)
    if "connect-injector" in builder.workloads:
        _connect_webhooks(builder, builder.workloads["connect-injector"])


def _connect_auth_methods(builder: TopologyBuilder) -> None:
    """Connect the servers that verify ACL logins to the API server, at the address that the auth methods have."""
    url = next(filter(None, (job.get_flag("auth-method-host") for job in builder.jobs)), "")
    address = parse_address(url or "kubernetes.default.svc", API_PORT.number)
    has_acls = SERVERS in builder.agents and get_map(builder.agents[SERVERS].configuration, "acl").get("enabled")
    callers = [SERVERS] if has_acls else []
    foreign = REMOTE if SERVERS in builder.agents else EXTERNAL_SERVERS
    if url and foreign in builder.components:
        callers.append(foreign)
    has_setup_job = any("server-acl-init" in job.script for job in builder.jobs)
    purpose = "Verifies ACL logins" + ("" if has_setup_job else ", if a Kubernetes auth method exists")
    for caller in callers:
        builder.add_component(
            KUBERNETES_API, "Kubernetes API server", address=f"for ACL logins: {address.host}" if url else ""
        )
        builder.connect_to_address(caller, KUBERNETES_API, address, purpose, encryption="TLS")


def _connect_webhooks(builder: TopologyBuilder, injector: Workload) -> None:
    """Connect the API server to the injector's webhook port, through the injector's Service."""
    for service in builder.select_objects("Service"):
        spec = get_map(service, "spec")
        for port in list_maps(spec, "ports") if injector.has_labels(get_map(spec, "selector")) else ():
            listener = injector.find_listener(port.get("targetPort") or port.get("port"))
            if listener is not None and listener.name == "webhook-server":
                ports = [Port(parse_port(port.get("port")), target=parse_port(listener.number))]
                builder.connect(KUBERNETES_API, "connect-injector", ports, listener.encryption, listener.purpose)


def connect_to_vault(builder: TopologyBuilder) -> None:
    """Add the connections of Vault Agent sidecars, and of servers that use Vault as the mesh CA."""
    for url in _iter_ca_addresses(builder):
        address = parse_address(url)
        vault = builder.add_component_at("vault", "Vault", address, use="mesh CA")
        builder.connect_to_address(SERVERS, vault, address, "Mesh CA")
    for key, workload in _list_pods(builder):
        if workload.annotations.get("vault.hashicorp.com/agent-inject") != "true":
            continue
        if url := str(workload.annotations.get("vault.hashicorp.com/service") or ""):
            address = parse_address(url)
            vault = builder.add_component_at("vault", "Vault", address, use="secrets")
            builder.connect_to_address(key, vault, address, "Secrets", is_common=True)
        else:
            vault = builder.add_component(
                "vault", "Vault", "outside", agent="secrets: address set by the Vault Agent injector"
            )
            purpose = "Secrets, from the address that the Vault Agent injector sets, which may be inside or outside the cluster"
            builder.connect(key, vault, [], "unknown", purpose, is_common=True)
        builder.add_component(KUBERNETES_API, "Kubernetes API server")
        purpose = "Verifies Vault logins, if Vault uses the Kubernetes auth method"
        builder.connect(vault, KUBERNETES_API, [], "TLS", purpose, is_common=True)


def _iter_ca_addresses(builder: TopologyBuilder) -> Iterator[str]:
    """Yield the address of the mesh CA in each of the servers' configuration files."""
    for options in builder.config_files.get(SERVERS, ()):
        # Consul accepts a block as a map, or as a list of maps
        for connect in (get_map(options, "connect"), *list_maps(options, "connect")):
            for config in (get_map(connect, "ca_config"), *list_maps(connect, "ca_config")):
                yield from list_strings(config.get("address"))
