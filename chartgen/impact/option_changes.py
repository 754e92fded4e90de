"""Advice for changed options of Consul's components, from the rules in `schema/_component_options.yaml`.

A changed agent option is safe only if a rule says so. Any other change needs an operator.
"""

from collections.abc import Collection, Iterator, Mapping
from fnmatch import fnmatchcase
from typing import Any

from chartgen import bundle
from chartgen.impact.advice_table import create_advice
from chartgen.impact.component_options import FlatOptions, read_component_options
from chartgen.impact.servers import Objects, Servers
from chartgen.impact.steps import Advice

_GOSSIP_PORT = "ports.serf_lan"
_CLOSED_PORT = -1
_Components = Mapping[str, FlatOptions]


def check_option_changes(
    old: Objects, new: Objects, running: Servers | None, reported: Collection[str]
) -> Iterator[Advice]:
    """Report added servers, removed client agents, and changed options of Consul's components.

    `reported` holds the subjects of earlier advice. An option is skipped if that advice already covers it.
    """
    before, after = read_component_options(old), read_component_options(new)
    if "client" in before and "client" not in after:
        yield create_advice("clients-removed")
    if "server" in after and "server" not in before and before:
        yield create_advice("servers-added")
        return
    if running is not None and "server" in after:
        yield from _check_mesh_disabled(before, after, running)
        yield from _check_gossip_port(before["server"], after["server"], running)
    rules = {key: _find_option_rule(*key) for key in _iter_changed_options(before, after)}
    subjects = set(reported)
    for name in dict.fromkeys(rule["advice"] for rule in _list_option_rules() if "advice" in rule):
        options = [
            (role, option)
            for (role, option), rule in rules.items()
            if rule.get("advice") == name
            and subjects.isdisjoint(_list_covering_subjects(rule, before[role].get(option), after[role].get(option)))
        ]
        if options:
            only_opens = name == "ports" and all(before[role].get(option) == _CLOSED_PORT for role, option in options)
            names = ", ".join(map(" ".join, options))
            advice = create_advice("ports-opened" if only_opens else name, running, options=names)
            subjects.add(advice.about)
            yield advice


def _list_covering_subjects(rule: Mapping[str, Any], old: Any, new: Any) -> list[str]:
    """Return the subjects of the advice that explains why an option changes from `old` to `new`."""
    return [*rule.get("covered_by", ()), *(rule.get("enabled_by", ()) if old is None or new is None else ())]


def _iter_changed_options(before: _Components, after: _Components) -> Iterator[tuple[str, str]]:
    """Yield the role and name of each option that changes in a component present before and after the upgrade."""
    for role in (role for role in before if role in after):
        for option in sorted(before[role].keys() | after[role].keys()):
            if option == "retry_join":
                old, new = _collect_join_addresses(role, before), _collect_join_addresses(role, after)
                # one address is enough to find the cluster
                is_changed = bool(old) and old.isdisjoint(new)
            else:
                is_changed = before[role].get(option) != after[role].get(option)
            if is_changed:
                yield role, option


def _collect_join_addresses(role: str, components: _Components) -> set[str]:
    """Return the `retry_join` addresses of a role, with the servers' gossip port stripped."""
    port = components.get("server", {}).get(_GOSSIP_PORT)
    return {address.removesuffix(f":{port}") for address in _get_retry_join(components[role])}


def _get_retry_join(options: FlatOptions) -> list[str]:
    addresses = options.get("retry_join", [])
    return [*map(str, addresses if isinstance(addresses, list) else [addresses])]


def _list_option_rules() -> list[Mapping[str, Any]]:
    return list(bundle.load_table("component_options")["rules"])


def _find_option_rule(role: str, option: str) -> Mapping[str, Any]:
    """Return the first rule that matches an option, or an empty rule."""
    for rule in _list_option_rules():
        if role in rule["components"] and any(fnmatchcase(option, pattern) for pattern in rule["options"]):
            return rule
    return {}


def _check_mesh_disabled(before: _Components, after: _Components, running: Servers) -> Iterator[Advice]:
    """Report an upgrade that disables `connect.enabled` on the servers."""
    if before["server"]["connect.enabled"] and not after["server"]["connect.enabled"]:
        yield create_advice("mesh-disabled" if "injector" in after else "mesh-disabled-without-injector", running)


def _check_gossip_port(old: FlatOptions, new: FlatOptions, running: Servers) -> Iterator[Advice]:
    """Report a changed gossip port on the servers, and whether restarted servers can rejoin the cluster."""
    old_port, new_port = old[_GOSSIP_PORT], new[_GOSSIP_PORT]
    if old_port == new_port:
        return
    can_rejoin = running.replicas <= 1 or any(address.endswith(f":{old_port}") for address in _get_retry_join(new))
    yield create_advice("gossip-port" if can_rejoin else "gossip-port-unreachable", running, old=old_port, new=new_port)
