"""Find the connections that the configuration of servers and client agents specifies."""

import re

from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.auto_join import list_strings
from chartgen.network.addresses import Address, parse_address, parse_port
from chartgen.network.builder import TopologyBuilder
from chartgen.network.model import SERVERS


def connect_agents(builder: TopologyBuilder) -> None:
    """Add the gossip, RPC and DNS connections of the servers and client agents."""
    _connect_lan_pool(builder)
    for key, agent in builder.agents.items():
        if builder.workloads[key].spec.get("replicas") != 1:
            builder.connect_to_listeners(key, key, "server", "Raft and RPC")
            builder.connect_to_listeners(key, key, "serf*")
        for text in _list_join_addresses(builder, key, "-wan"):
            address = _parse_join_address(builder, key, text, "serfwan-tcp")
            builder.connect_to_discovery(key, address)
            target = builder.add_component_at("wan-servers", "Servers of other datacenters", address)
            _connect_foreign_servers(builder, key, target, address, "WAN gossip")
        for text in _list_addresses(builder, key, "recursors", "recursor"):
            address = parse_address(text, 53)
            target = builder.add_component_at("recursors", "Upstream DNS", address)
            builder.connect_to_address(
                key, target, address, "DNS recursion", encryption="none", protocols=("TCP", "UDP"), is_common=True
            )
        if url := get_map(agent.configuration, "global_registry").get("address"):
            address = parse_address(str(url))
            target = builder.add_component_at("global-registry", "Global registry", address)
            builder.connect_to_address(key, target, address, "Global registry")
        if any(container.get("name") == "consul-snapshot-agent" for container in builder.workloads[key].containers):
            target = builder.add_component("snapshots", "Snapshot storage", "outside", when="unless it is a volume")
            builder.connect(key, target, [], "unknown", "Snapshots, if the agent's configuration names remote storage")


def _parse_join_address(builder: TopologyBuilder, key: str, text: str, listener_name: str) -> Address:
    """Parse a join address. If it has no port, an agent dials the number of its own gossip port."""
    listener = builder.workloads[key].find_listener(listener_name)
    address = parse_address(text, parse_port(listener.number) if listener else None)
    # an annotation on each discovered pod can set the port
    return address._replace(port=None) if address.provider == "k8s" else address


def _connect_lan_pool(builder: TopologyBuilder) -> None:
    """Connect the agents to the servers in their LAN gossip pool, which includes those that other members join."""
    foreign_joins: list[tuple[str, str, Address]] = []
    # the agents that are in one pool with the release's servers
    members = {SERVERS} & builder.agents.keys()
    for key in builder.agents:
        for text in _list_join_addresses(builder, key, ""):
            address = _parse_join_address(builder, key, text, "serflan-tcp")
            builder.connect_to_discovery(key, address)
            target = SERVERS if _discovers_own_servers(builder, address, text) else builder.resolve_servers(address)
            if target != SERVERS:
                foreign_joins.append((key, target, address))
            elif _connect_own_servers(builder, key, address):
                members.add(key)
    for joining_key, target, address in foreign_joins:
        for key in sorted(members) if joining_key in members else [joining_key]:
            _connect_foreign_servers(builder, key, target, address, "LAN gossip")
            if key == SERVERS:
                # the servers of one datacenter also join each other's WAN pool
                purpose = "WAN gossip, at the port that the servers announce (8302 by default)"
                builder.connect(key, target, [], builder.encryption.classify_gossip(key, target), purpose)
                builder.connect_to_listeners(target, key, "serfwan-*")


def _connect_own_servers(builder: TopologyBuilder, key: str, address: Address) -> bool:
    """Connect an agent to the release's servers at a join address. Return whether the join succeeds."""
    if address.port and builder.workloads[SERVERS].find_listener(address.port, "UDP") is None:
        target = builder.add_component_at("closed-join", "Closed join port", address._replace(is_in_cluster=True))
        purpose = "Join attempts, which fail because the servers use another port"
        encryption = builder.encryption.classify_gossip(key, target)
        builder.connect_to_address(key, target, address, purpose, encryption=encryption)
        return False
    if key != SERVERS:
        builder.connect_to_listeners(key, SERVERS, "server")
        builder.connect_to_listeners(key, SERVERS, "serflan-*")
        builder.connect_to_listeners(SERVERS, key, "serflan-*")
    return True


def _discovers_own_servers(builder: TopologyBuilder, address: Address, text: str) -> bool:
    """Return whether a Kubernetes auto-join string selects the release's servers by namespace and labels."""
    servers = builder.workloads.get(SERVERS)
    if servers is None or not (address.provider and address.is_in_cluster):
        return False
    arguments = dict(re.findall(r'(\w+)=("[^"]*"|\S+)', text.replace('\\"', '"')))
    namespace, selector = arguments.get("namespace", "default"), arguments.get("label_selector", "")
    terms = (re.fullmatch(r"\s*([\w./-]+)\s*==?\s*([\w.-]*)\s*", term) for term in selector.strip('"').split(","))
    return namespace.strip('"') in (servers.namespace, "${NAMESPACE}") and all(
        servers.labels.get(term[1]) == term[2] for term in terms if term
    )


def _list_join_addresses(builder: TopologyBuilder, key: str, suffix: str) -> list[str]:
    """Return the addresses that an agent joins. `suffix` is "-wan" for the WAN pool, and "" for the LAN pool."""
    return [
        text
        for option, flag in (("retry_join", "retry-join"), ("start_join", "join"))
        for text in _list_addresses(builder, key, option + suffix.replace("-", "_"), flag + suffix)
    ]


def _list_addresses(builder: TopologyBuilder, key: str, option: str, flag: str) -> list[str]:
    """Return the addresses in an agent's configuration option and in the equivalent flag."""
    return [*list_option_strings(builder, key, option), *builder.workloads[key].flags.get(flag, ())]


def list_option_strings(builder: TopologyBuilder, key: str, option: str) -> list[str]:
    """Return the strings of a list option. An agent concatenates the lists in all of its configuration files."""
    return [text for options in builder.config_files.get(key, ()) for text in list_strings(options.get(option))]


def _connect_foreign_servers(builder: TopologyBuilder, key: str, target: str, address: Address, pool: str) -> None:
    """Connect an agent to servers outside the release. Gossip flows both ways, and so does RPC between servers."""
    # the servers announce their RPC port through gossip, so the objects do not contain it
    purpose = "RPC, at the port that the servers announce (8300 by default)"
    builder.connect(key, target, [], builder.encryption.classify_rpc(key, target), purpose)
    encryption = builder.encryption.classify_gossip(key, target)
    builder.connect_to_address(key, target, address, pool, encryption=encryption, protocols=("TCP", "UDP"))
    builder.connect_to_listeners(target, key, "serfwan-*" if pool == "WAN gossip" else "serflan-*")
    builder.connect_to_listeners(target, key, "server")
