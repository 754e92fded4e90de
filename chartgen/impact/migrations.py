"""Advice for gossip encryption, TLS and ACLs, which a running cluster can only change one level at a time.

Level 0 is "disabled". The levels and the steps between them are in `schema/_consul_changes.yaml`.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import pairwise, product
from typing import Any

from chartgen import bundle
from chartgen.impact.advice_table import can_use_runbook, create_advice, create_steps
from chartgen.impact.servers import AgentGroup, Servers
from chartgen.impact.steps import Advice, Step, ValueEdit
from chartgen.kubernetes.accessors import get_map
from chartgen.values import tree


@dataclass(frozen=True, slots=True)
class EncryptionMode:
    """How an agent handles encrypted and unencrypted messages."""

    # whether the agent accepts encrypted messages
    decrypts: bool
    # whether the agent encrypts outgoing messages
    encrypts: bool
    # whether the agent rejects unencrypted messages
    rejects_plain: bool

    @property
    def level(self) -> int:
        return self.decrypts + self.encrypts + self.rejects_plain

    def can_read(self, sender: "EncryptionMode") -> bool:
        return self.decrypts if sender.encrypts else not self.rejects_plain


def check_gossip_change(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a change of the gossip encryption level or key."""
    before, after = old.agents[0], new.agents[0]
    is_key_hidden = not before.gossip_key and not after.gossip_key and before.loaded_volumes != after.loaded_volumes
    if is_key_hidden and not old.is_single_agent_cluster:
        yield _create_unknown_advice("gossip-encryption")
    else:
        yield from _check_encryption("gossip-encryption", old, new, read_gossip_encryption)
    old_key, new_key = (side.agents[0].gossip_key for side in (old, new))
    if old_key and new_key and old_key != new_key:
        yield create_advice("gossip-key", old)


def check_tls_change(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a change of the TLS level or of the CA."""
    yield from _check_encryption("tls", old, new, read_tls_encryption)
    if old.ca_source and new.ca_source and old.ca_source != new.ca_source:
        yield create_advice("certificate-authority", old)


def check_acl_change(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a change of the ACL level, and a default intention policy that changes to deny."""
    first, last = _read_acl_level(old), _read_acl_level(new)
    if first != last and (_may_load_acl_options(old) or _may_load_acl_options(new)):
        yield _create_unknown_advice("acls")
    elif first != last:
        yield _Migration("acls", old, new).create_migration_advice(first, last, is_safe=abs(first - last) == 1)
    # the step to level 2 has the same warning
    if "mesh" in old.features and _has_default_deny(new) and not _has_default_deny(old) and not first < last == 2:
        yield create_advice("intentions-deny", old)


def _may_load_acl_options(servers: Servers) -> bool:
    """Return whether a loaded volume may set an option that determines the ACL level."""
    acl = get_map(servers.configuration, "acl")
    return bool(servers.agents[0].loaded_volumes) and not {"enabled", "default_policy"} <= acl.keys()


def _create_unknown_advice(name: str) -> Advice:
    """Return advice for the migration `name` when its options may come from a loaded volume."""
    about = bundle.load_table("consul_changes")["migrations"][name]["about"]
    return replace(create_advice("options-in-volume", feature=about), about=about)


def read_gossip_encryption(agents: AgentGroup, _: AgentGroup) -> EncryptionMode:
    """Return the agents' gossip encryption mode, from their key and their `encrypt_verify_*` options."""
    has_key = bool(agents.gossip_key)
    encrypts, rejects_plain = (
        has_key and agents.configuration.get(f"encrypt_verify_{direction}") is not False
        for direction in ("outgoing", "incoming")
    )
    return EncryptionMode(has_key, encrypts, rejects_plain)


def read_tls_encryption(agents: AgentGroup, servers: AgentGroup) -> EncryptionMode:
    """Return the agents' TLS mode for RPC, from their CA and their `verify_*` options."""
    has_ca = bool(agents.rpc_tls.get("ca_file") or get_map(agents.configuration, "auto_encrypt"))
    # `verify_server_hostname` implies `verify_outgoing`
    encrypts = has_ca and bool(agents.rpc_tls.get("verify_outgoing") or agents.rpc_tls.get("verify_server_hostname"))
    # only servers accept RPC connections, so a client agent that uses TLS is as strict as they are
    is_strict = has_ca and bool(servers.rpc_tls.get("verify_incoming"))
    return EncryptionMode(has_ca, encrypts, is_strict and (encrypts or agents.role == "server"))


def _read_acl_level(servers: Servers) -> int:
    """Return 0 without ACLs, 1 if the default policy is `allow`, and 2 if it is `deny`."""
    acl = get_map(servers.configuration, "acl")
    if not acl.get("enabled"):
        return 0
    return 1 if acl.get("default_policy", "allow") == "allow" else 2


def _has_default_deny(servers: Servers) -> bool:
    """Return whether calls between services are denied unless an intention allows them."""
    policy = servers.configuration.get("default_intention_policy")
    return bool(policy == "deny") if policy else _read_acl_level(servers) == 2


def _check_encryption(
    name: str, old: Servers, new: Servers, read: Callable[[AgentGroup, AgentGroup], EncryptionMode]
) -> Iterator[Advice]:
    """Report a changed encryption level, or new server and client modes that are incompatible with each other.

    `name` is the migration in `schema/_consul_changes.yaml`, and `read` returns the mode of agents with given servers.
    """
    before, after = ([read(agents, side.agents[0]) for agents in side.agents] for side in (old, new))
    if {*before} == {*after}:
        return
    if any(
        agents.loaded_volumes and not read(agents, side.agents[0]).decrypts
        for side in (old, new)
        for agents in side.agents
    ):
        yield _create_unknown_advice(name)
        return
    migration = _Migration(name, old, new)
    if not new.is_single_agent_cluster and not _can_communicate(after, after):
        yield create_advice("agents-disagree", feature=migration.definition["about"])
        return
    first, last = max(product(before, after), key=lambda pair: abs(pair[0].level - pair[1].level))
    if first.level != last.level:
        yield migration.create_migration_advice(
            first.level, last.level, is_safe=old.is_single_agent_cluster or _can_communicate(before, after)
        )


def _can_communicate(group: list[EncryptionMode], other_group: list[EncryptionMode]) -> bool:
    """Return whether every agent in `group` can exchange messages with every agent in `other_group`."""
    return all(agent.can_read(peer) and peer.can_read(agent) for agent, peer in product(group, other_group))


class _Migration:
    """A planner for moving gossip encryption, TLS or ACLs from the running level to the requested level."""

    def __init__(self, name: str, old: Servers, new: Servers) -> None:
        self.definition: Mapping[str, Any] = bundle.load_table("consul_changes")["migrations"][name]
        self.old, self.new = old, new
        # the extraConfig of each kind of agent, as the steps so far leave it
        self.configs = {
            agents.role: agents.extra_config for agents in old.agents if agents.role in self.definition["agents"]
        }

    def create_migration_advice(self, first: int, last: int, *, is_safe: bool) -> Advice:
        """Return advice for moving between two levels: in one upgrade if `is_safe`, and otherwise in stages."""
        row, direction = self.definition, 1 if last > first else -1
        levels = range(first, last + direction, direction)
        if is_safe:
            transitions = self._list_transitions(first, last)
            reason = transitions[0]["effect"] if len(transitions) == 1 else row["single_server"]
            steps = self._create_upgrade_steps(first, last, is_last=True)
            label = transitions[-1].get("label", "needs an operator")
            return Advice("restarts", row["about"], reason, steps, row["source"], label)
        steps = self._create_runbook_steps(first, last) or tuple(
            step
            for start, end in pairwise(levels)
            for step in self._create_upgrade_steps(start, end, is_last=end == last)
        )
        reason = row["reason"]["up" if last > first else "down"]
        return Advice("loses-data", row["about"], reason, steps, row["source"], row["label"])

    def _list_transitions(self, start: int, end: int) -> list[Mapping[str, Any]]:
        """Return the one-level transitions that lead from level `start` to level `end`, in order."""
        return list(self.definition["up"][start:end] if start < end else reversed(self.definition["down"][end:start]))

    def _create_runbook_steps(self, first: int, last: int) -> tuple[Step, ...]:
        """Return a step that refers to a runbook, or an empty tuple if no runbook covers this migration."""
        runbook = self.definition.get("runbook")
        if runbook is None or (first, last) != (0, len(self.definition["up"])):
            return ()
        # a runbook neither removes nor adds options that users keep in extraConfig
        options = (*self.definition["enabling_options"], *self.definition["options"])
        configs = (agents.extra_config for agents in (*self.old.agents, *self.new.agents))
        if any(_get_option(config, option) is not None for config in configs for option in options):
            return ()
        if not can_use_runbook(runbook["runbook"], self.old.features | self.new.features):
            return ()
        return create_steps([{**runbook, "copy": self.definition["enabling_values"]}], self.old)

    def _create_upgrade_steps(self, start: int, end: int, *, is_last: bool) -> tuple[Step, ...]:
        """Return the steps for one upgrade: its preparation, the upgrade itself and its follow-up."""
        transitions = self._list_transitions(start, end)
        before, after = (
            create_steps([row for transition in transitions for row in transition.get(when, ())], self.old)
            for when in ("before", "after")
        )
        text = transitions[0]["text"] if len(transitions) == 1 else "Upgrade with these changes:"
        edits = (
            *(self._iter_enabling_edits() if 0 in (start, end) else ()),
            *self._iter_level_edits(end, is_last=is_last),
        )
        return (*before, Step(text, edits=edits), *after)

    def _iter_enabling_edits(self) -> Iterator[ValueEdit]:
        """Yield edits that copy the new values of the keys that enable or disable the feature."""
        yield from (ValueEdit("copy", key) for key in self.definition["enabling_values"])
        for (role, config), option in product(self.configs.items(), self.definition["enabling_options"]):
            if _get_option(config, option) != _get_option(self._get_new_config(role), option):
                yield ValueEdit("copy", f"{role}.extraConfig.{option}")

    def _iter_level_edits(self, level: int, *, is_last: bool) -> Iterator[ValueEdit]:
        """Yield the edits that configure a level. The edits for the last level use the new values."""
        intermediate = self.definition["intermediate"]
        if not is_last:
            yield from (ValueEdit("set", key, value) for key, value in intermediate[level - 1]["values"].items())
        else:
            yield from (ValueEdit("copy", key) for key in intermediate[0]["values"])
        for role, option in product(self.configs, self.definition["options"]):
            if is_last:
                value = _get_option(self._get_new_config(role), option)
            else:
                value = intermediate[level - 1]["options"].get(option)
            if value != _get_option(self.configs[role], option):
                self.configs[role] = tree.replace_value(self.configs[role], tuple(option.split(".")), value)
                yield ValueEdit("remove" if value is None else "set", f"{role}.extraConfig.{option}", value)

    def _get_new_config(self, role: str) -> Mapping[str, Any]:
        """Return the new extraConfig of a role, or the servers' extraConfig if the upgrade removes the role."""
        return next((agents for agents in self.new.agents if agents.role == role), self.new.agents[0]).extra_config


def _get_option(config: Mapping[str, Any], option: str) -> Any:
    return tree.get_value(config, option.split("."))
