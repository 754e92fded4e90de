"""Read the configuration of a Consul cluster from the objects of its servers, clients and injector."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.impact.accessors import get_component, list_maps
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.kubernetes.pod_template import get_pod_spec
from chartgen.schema import consul_versions
from chartgen.target.inputs import parse_consul_version
from chartgen.target.placeholders import Placeholders
from chartgen.values import merging, tree

Objects = Sequence[Mapping[str, Any]]
# a flag on the command line of the injector
_FLAG = re.compile(r"-([a-z0-9-]+)=([^\s\\]*)")
# an option on the command line of a client agent, with its enclosing blocks: `tls { verify_outgoing = true }`
_HCL = re.compile(r"""-hcl='((?:\w+ \{ )*\w+) = (true|false|"[^"'\\]*")[ }]*'""")
# a flag that loads configuration from one of the user's `extraVolumes`
_LOADED_VOLUME = re.compile(r"-config-(?:dir|file)=(\S*/userconfig/\S+)")
# the key that a Vault agent template reads from a secret
_VAULT_KEY = re.compile(r'\.Data\.data(?:\.| ")([\w.-]*\w)')
# the injector flags that determine the Consul namespace or partition of services
NAMESPACE_FLAGS = (
    "consul-destination-namespace", "enable-k8s-namespace-mirroring", "k8s-namespace-mirroring-prefix",
    "enable-namespaces", "partition",
)  # fmt: skip


class AgentGroup(NamedTuple):
    """The configuration shared by all servers or by all client agents."""

    # "server" or "client"
    role: str
    # the merged configuration files and `-hcl` options
    configuration: Mapping[str, Any]
    # only the options from `<role>.extraConfig`
    extra_config: Mapping[str, Any]
    # the gossip key or a reference to the key; "" if there is no key
    gossip_key: str
    # the paths in `extraVolumes` that the agents load more configuration from, whose content is unknown
    loaded_volumes: frozenset[str] = frozenset()

    @property
    def rpc_tls(self) -> Mapping[str, Any]:
        """The TLS options for RPC between agents. Before Consul 1.12, they were outside `tls`."""
        tls = get_map(self.configuration, "tls")
        older = self.configuration.get("verify_incoming_rpc")
        incoming = {} if older is None else {"verify_incoming": older}
        return {**self.configuration, **get_map(tls, "defaults"), **incoming, **get_map(tls, "internal_rpc")}


class Servers(NamedTuple):
    """The Consul servers of a Helm release."""

    # the name of the StatefulSet
    name: str
    namespace: str
    replicas: int
    image: str
    # the volume or Vault secret with the CA certificate, as a comparable string; "" if there is none
    ca_source: str
    # the requested size of each PVC
    storage: str
    storage_class: str
    # the name of the servers' PVCs without the ordinal
    pvc_prefix: str
    # the server configuration, followed by the client configuration if there are client agents
    agents: tuple[AgentGroup, ...]
    # the features that determine which steps and runbooks apply, such as "acls"
    features: frozenset[str]
    placeholders: Placeholders = Placeholders()

    @property
    def configuration(self) -> Mapping[str, Any]:
        return self.agents[0].configuration

    @property
    def is_single_agent_cluster(self) -> bool:
        """Whether a single server is the whole cluster, so that old and new agents never run side by side."""
        return self.replicas <= 1 and self.features.isdisjoint({"clients", "federation"})


def read_servers(objects: Objects) -> Servers | None:
    """Return the Consul servers among the objects, or None if there are none."""
    workloads = {
        "server": find_workload(objects, "StatefulSet", "server"),
        "client": find_workload(objects, "DaemonSet", "client"),
    }
    data = workloads["server"]
    if data is None:
        return None
    spec, pod = get_map(data, "spec"), get_pod_spec(data)
    pvc_template: Mapping[str, Any] = next(iter(list_maps(spec, "volumeClaimTemplates")), {})
    name = str(get_map(data, "metadata").get("name"))
    volumes = [volume for volume in list_maps(pod, "volumes") if volume.get("name") == "consul-ca-cert"]
    ca_source = (volumes[0].get("secret") or volumes[0].get("emptyDir")) if volumes else ""
    ca_source = ca_source or find_vault_secret(data, "serverca.crt")
    replicas = spec.get("replicas")
    agents = tuple(
        read_agent_group(role, workload, objects) for role, workload in workloads.items() if workload is not None
    )
    return Servers(
        name=name,
        namespace=str(get_map(data, "metadata").get("namespace") or ""),
        replicas=replicas if isinstance(replicas, int) else 1,
        image=str(find_consul_container(pod).get("image", "")),
        ca_source=json.dumps(ca_source, sort_keys=True) if ca_source else "",
        storage=str(tree.get_value(pvc_template, ("spec", "resources", "requests", "storage")) or ""),
        storage_class=str(get_map(pvc_template, "spec").get("storageClassName") or ""),
        pvc_prefix=f"{get_map(pvc_template, 'metadata').get('name')}-{name}",
        agents=agents,
        features=_detect_features(data, agents, objects),
    )


def _detect_features(statefulset: Mapping[str, Any], agents: Sequence[AgentGroup], objects: Objects) -> frozenset[str]:
    """Return the features of an installation that affect upgrade steps, such as "acls", "mesh" and "vault"."""
    pod, configuration = get_pod_spec(statefulset), agents[0].configuration
    annotations = as_map(tree.get_value(statefulset, ("spec", "template", "metadata", "annotations")))
    secrets = {
        str(volume.get("name")): get_map(volume, "secret").get("secretName") for volume in list_maps(pod, "volumes")
    }
    version = parse_consul_version(str(find_consul_container(pod).get("image", "")))
    features = {
        "acls": get_map(configuration, "acl").get("enabled"),
        "clients": len(agents) > 1,
        "federation": get_map(configuration, "connect").get("enable_mesh_gateway_wan_federation"),
        "inline-gossip-key": configuration.get("encrypt"),
        "mesh": find_workload(objects, "Deployment", "connect-injector"),
        # chartgen builds no charts for it
        "other-version": version and consul_versions.find_minor_version(version) is None,
        "own-server-certificate": secrets.get("consul-server-cert")
        not in (None, f"{get_map(statefulset, 'metadata').get('name')}-cert"),
        "vault": "vault.hashicorp.com/agent-inject" in annotations,
    }
    return frozenset(name for name, is_present in features.items() if is_present)


def read_injector_namespace_flags(objects: Objects) -> dict[str, str] | None:
    """Return the injector's namespace and partition flags, or None if there is no injector."""
    data = find_workload(objects, "Deployment", "connect-injector")
    if data is None:
        return None
    containers = list_maps(get_pod_spec(data), "containers")
    text = json.dumps([[container.get("command"), container.get("args")] for container in containers])
    flags = dict(_FLAG.findall(text.replace("\\n", "\n")))
    return {name: flags[name].strip('",') for name in NAMESPACE_FLAGS if name in flags}


def find_workload(objects: Objects, kind: str, component: str) -> Mapping[str, Any] | None:
    """Return the first object with this kind and `component` label, or None."""
    for data in objects:
        if data.get("kind") == kind and get_component(data) == component:
            return data
    return None


def find_consul_container(pod: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the first container with "consul" in its name, or an empty map."""
    return next((container for container in list_maps(pod, "containers") if "consul" in str(container.get("name"))), {})


def read_agent_group(role: str, workload: Mapping[str, Any], objects: Objects) -> AgentGroup:
    """Read the configuration of a workload's agents: files in ConfigMaps, overridden by command-line options."""
    pod = get_pod_spec(workload)
    agent = find_consul_container(pod)
    configuration: dict[str, Any] = {}
    extra_config: Mapping[str, Any] = {}
    for file, options in iter_config_files(pod, objects):
        configuration = merging.apply_defaults(options, configuration)
        if file == "extra-from-values.json":
            extra_config = options
    command = " ".join(map(str, agent.get("command") or ()))
    for key, value in _HCL.findall(command):
        configuration = tree.replace_value(
            configuration, tuple(key.split(" { ")), value.strip('"') if value[0] == '"' else value == "true"
        )
    variable = next((entry for entry in list_maps(agent, "env") if entry.get("name") == "GOSSIP_KEY"), None)
    key = configuration.get("encrypt") or (json.dumps(variable, sort_keys=True) if variable else "")
    gossip_key = str(key or find_vault_secret(workload, "gossip.txt"))
    return AgentGroup(role, configuration, extra_config, gossip_key, frozenset(_LOADED_VOLUME.findall(command)))


def iter_config_files(pod: Mapping[str, Any], objects: Objects) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield the name and parsed content of each file in a pod's ConfigMaps, in Consul's load order.

    A file that is not a JSON object yields an empty map. The snapshot agent's ConfigMap is skipped.
    """
    config_maps = [data for data in objects if data.get("kind") == "ConfigMap"]
    files_by_config_map = {str(get_map(data, "metadata").get("name")): get_map(data, "data") for data in config_maps}
    names = [
        str(get_map(volume, "configMap").get("name")) for volume in list_maps(pod, "volumes") if "configMap" in volume
    ]
    # Consul reads the users' extra configuration last; the snapshot agent is a separate program
    for name in sorted(names, key=lambda name: "extra" in name):
        if not name.endswith("-snapshot-agent-config"):
            files = files_by_config_map.get(name, {})
            yield from ((file, _parse_json_object(files[file])) for file in sorted(files))


def find_vault_secret(workload: Mapping[str, Any], file: str) -> str:
    """Return the path and key of the Vault secret injected into a workload's pods as `file`, or ""."""
    annotations = as_map(tree.get_value(workload, ("spec", "template", "metadata", "annotations")))
    path, template = (
        str(annotations.get(f"vault.hashicorp.com/agent-inject-{kind}-{file}", "")) for kind in ("secret", "template")
    )
    return " ".join((path, *_VAULT_KEY.findall(template)[:1])).strip()


def _parse_json_object(text: Any) -> Mapping[str, Any]:
    try:
        return as_map(json.loads(text)) if isinstance(text, str) else {}
    except ValueError:
        return {}
