"""Decide how gossip and RPC are encrypted. An agent can have a key or a certificate, and still use plaintext."""

from collections.abc import Mapping
from dataclasses import replace

from chartgen.impact.migrations import EncryptionMode, read_gossip_encryption, read_tls_encryption
from chartgen.impact.servers import AgentGroup
from chartgen.kubernetes.accessors import get_map
from chartgen.network.model import OPTIONAL, SERVERS
from chartgen.network.workloads import Workload


class AgentEncryption:
    """The encryption of the release's servers and client agents. Any other key stands for an outside agent."""

    def __init__(self, agents: Mapping[str, AgentGroup], workloads: Mapping[str, Workload]) -> None:
        self._agents = agents
        self._gossip = {key: read_gossip_encryption(agent, agent) for key, agent in agents.items()}
        self._rpc = {key: _read_rpc_mode(agent, workloads[key]) for key, agent in agents.items()}

    def classify_gossip(self, source: str, target: str) -> str:
        """Return the encryption of gossip. The target replies, so plaintext from either end counts."""
        ends = [key for key in (source, target) if key in self._agents]
        plaintext = [key for key in ends if not self._gossip[key].encrypts]
        if plaintext or not ends:
            return "unknown" if all(self._is_unknown(key, self._gossip[key]) for key in plaintext) else "none"
        return "gossip key" if source in ends or self._gossip[target].rejects_plain else OPTIONAL

    def classify_rpc(self, source: str, target: str) -> str:
        """Return the encryption of RPC. The source chooses it, unless the target rejects plaintext."""
        sender, receiver = self._rpc.get(source), self._rpc.get(target)
        if sender is not None and not sender.encrypts:
            return "unknown" if self._is_unknown(source, sender) else "none"
        if receiver is not None and receiver.rejects_plain:
            return "mTLS"
        if sender is not None:
            return "TLS"
        if receiver is None or self._is_unknown(target, receiver):
            return "unknown"
        return OPTIONAL if receiver.decrypts else "none"

    def describe_gossip_key(self, key: str) -> str:
        """Return whether an agent has a gossip key: "on", "off" or "unknown"."""
        mode = self._gossip[key]
        return "on" if mode.decrypts else "unknown" if self._is_unknown(key, mode) else "off"

    def describe_exceptions(self, key: str) -> dict[str, str]:
        """Return a phrase, by subject, for each way in which an agent may use plaintext despite its key or CA."""
        gossip, rpc = self._gossip[key], self._rpc[key]
        has_volumes = self._agents[key].loaded_volumes and (gossip.decrypts or rpc.decrypts)
        return {
            "plaintext gossip": _describe_plaintext(gossip, "gossip", is_listening=True),
            "plaintext RPC": _describe_plaintext(rpc, "RPC", is_listening=key == SERVERS),
            "volumes": "extraVolumes may change encryption" if has_volumes else "",
        }

    def _is_unknown(self, key: str, mode: EncryptionMode) -> bool:
        """Return whether a key or CA that the objects lack may be in a volume that the agent loads."""
        return bool(self._agents[key].loaded_volumes) and not mode.decrypts


def _read_rpc_mode(agent: AgentGroup, workload: Workload) -> EncryptionMode:
    """Return an agent's TLS mode. A client agent with auto-encrypt always dials with TLS."""
    mode = read_tls_encryption(agent, agent)
    has_flag = "auto_encrypt = {tls = true}" in workload.flags.get("hcl", ())
    has_auto_encrypt = has_flag or get_map(agent.configuration, "auto_encrypt").get("tls")
    return replace(mode, encrypts=True) if has_auto_encrypt else mode


def _describe_plaintext(mode: EncryptionMode, traffic: str, *, is_listening: bool) -> str:
    if mode.decrypts and not mode.encrypts:
        return f"sends plaintext {traffic}"
    return f"accepts plaintext {traffic}" if mode.decrypts and is_listening and not mode.rejects_plain else ""
