"""Find the connections that the configuration of servers and client agents specifies."""

from collections.abc import Mapping
from typing import Any

from chartgen import bundle
from chartgen.kubernetes.accessors import get_map
from chartgen.network.addresses import Address, parse_address
from chartgen.network.builder import TopologyBuilder, list_known_ports
from chartgen.network.model import SERVERS, Port


def connect_agents(builder: TopologyBuilder) -> None:
    """Add the gossip, RPC and DNS connections of the servers and client agents."""
    defaults = bundle.load_table("network")["default_ports"]
    for key, agent in builder.agents.items():
        if builder.workloads[key].spec.get("replicas") != 1:
            builder.connect_to_listeners(key, key, "server", "Raft and RPC")
            builder.connect_to_listeners(key, key, "serf*")
        for text in _list_join_addresses(builder, key, ""):
            address = parse_address(text, defaults["lan_gossip"])
            builder.connect_to_discovery(key, address)
            target = builder.resolve_servers(address)
            if target != SERVERS:
                _connect_foreign_servers(builder, key, target, address, "LAN gossip")
            elif key != SERVERS:
                builder.connect_to_listeners(key, SERVERS, "server")
                builder.connect_to_listeners(key, SERVERS, "serflan-*")
                builder.connect_to_listeners(SERVERS, key, "serflan-*")
        for text in _list_join_addresses(builder, key, "-wan"):
            address = parse_address(text, defaults["wan_gossip"])
            builder.connect_to_discovery(key, address)
            target = builder.add_component_at("wan-servers", "Servers of other datacenters", address)
            _connect_foreign_servers(builder, key, target, address, "WAN gossip")
        for text in _list_addresses(builder, key, "recursors", "recursor"):
            address = parse_address(text, 53)
            target = builder.add_component_at("recursors", "Upstream DNS", address)
            ports = list_known_ports(address, "TCP", "UDP")
            builder.connect(key, target, ports, "none", "DNS recursion", is_common=True)
        if url := get_map(agent.configuration, "global_registry").get("address"):
            address = parse_address(str(url))
            target = builder.add_component_at("global-registry", "Global registry", address)
            builder.connect(key, target, list_known_ports(address), address.encryption, "Global registry")
        if any(container.get("name") == "consul-snapshot-agent" for container in builder.workloads[key].containers):
            target = builder.add_component("snapshots", "Snapshot storage", "outside", when="unless it is a volume")
            builder.connect(key, target, [], "unknown", "Snapshots, if the agent's configuration names remote storage")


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
    return [text for options in builder.config_files.get(key, ()) for text in list_strings(options, option)]


def list_strings(configuration: Mapping[str, Any], option: str) -> list[str]:
    """Return the strings of an agent option, which may be one string or a list."""
    value = configuration.get(option)
    return [item for item in (value if isinstance(value, list) else [value]) if isinstance(item, str)]


def _connect_foreign_servers(builder: TopologyBuilder, key: str, target: str, address: Address, pool: str) -> None:
    """Connect an agent to servers outside the release. Gossip flows both ways, and so does RPC between servers."""
    rpc_port = Port(bundle.load_table("network")["default_ports"]["rpc"])
    builder.connect(key, target, [rpc_port], builder.get_tls_encryption(key), "RPC")
    builder.connect(key, target, list_known_ports(address, "TCP", "UDP"), builder.get_gossip_encryption(key), pool)
    builder.connect_to_listeners(target, key, "serfwan-*" if pool == "WAN gossip" else "serflan-*")
    builder.connect_to_listeners(target, key, "server")
