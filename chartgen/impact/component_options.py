"""Read the options that Consul's components start with, as flat maps such as `{"ports.serf_lan": 8301}`.

An agent's options come from its configuration files and its command line. An option that is read from a Secret or from
Vault holds the reference, so that a change of the source is visible.
"""

import json
import re
import shlex
from collections.abc import Iterator, Mapping
from typing import Any

from chartgen import bundle
from chartgen.impact.accessors import list_maps
from chartgen.impact.normalize import normalize_object
from chartgen.impact.servers import Objects, find_consul_container, find_vault_secret, find_workload, iter_config_files
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.pod_template import get_pod_spec

FlatOptions = dict[str, Any]
_Option = tuple[str, Any]

_AGENTS = {"server": "StatefulSet", "client": "DaemonSet"}
# the kind, the `component` label and the subcommand of each control plane component
_CONTROL_PLANE = {
    "injector": ("Deployment", "connect-injector", "inject-connect"),
    "acl-init": ("Job", "server-acl-init", "server-acl-init"),
    "catalog-sync": ("Deployment", "sync-catalog", "sync-catalog"),
}
_VAULT_FILES = (
    "bootstrap-token-config.hcl",
    "gossip.txt",
    "replication-token-config.hcl",
    "serverca.crt",
    "servercert.crt",
)
_HCL_TOKEN = re.compile(r'(?P<block>\w+)\s*=?\s*\{|(?P<key>\w+)\s*=\s*(?P<value>"[^"]*"|\[.*?\]|[^\s,}]+)|\}')
_VARIABLE = re.compile(r"\$\{(\w+)\}")


def read_component_options(objects: Objects) -> dict[str, FlatOptions]:
    """Return the options of each Consul component in the objects, keyed by role, such as "server"."""
    components = {}
    for role, kind in _AGENTS.items():
        if (workload := find_workload(objects, kind, role)) is not None:
            components[role] = _merge_agent_options(_iter_agent_options(normalize_object(workload), objects))
    for role, (kind, component, subcommand) in _CONTROL_PLANE.items():
        if (workload := find_workload(objects, kind, component)) is not None:
            components[role] = _read_control_plane_options(normalize_object(workload), subcommand)
    return components


def _merge_agent_options(options: Iterator[_Option]) -> FlatOptions:
    """Merge options over the defaults as Consul does: lists are concatenated, else the last nonempty value wins."""
    table = bundle.load_table("component_options")
    merged: FlatOptions = dict(table["defaults"])
    for key, value in options:
        name = table["aliases"].get(key, key)
        if isinstance(value, list) and isinstance(merged.get(name), list):
            merged[name] = [*merged[name], *value]
        elif value not in (None, "", []):
            merged[name] = value
    return merged


def _iter_agent_options(workload: Mapping[str, Any], objects: Objects) -> Iterator[_Option]:
    """Yield an agent's options from its configuration files, flags, Vault secrets and certificate volumes."""
    pod = get_pod_spec(workload)
    container = find_consul_container(pod)
    for _, configuration in iter_config_files(pod, objects):
        yield from _flatten_options(configuration)
    environment = _read_container_environment(container)
    for flag, argument in _parse_program_flags(container, "consul agent"):
        for name, value in _parse_hcl(argument) if flag == "hcl" else [(flag.replace("-", "_"), argument)]:
            if name == "retry_join":
                yield name, [value]
            elif name in ("config_dir", "config_file"):
                # the chart's own files are read above
                yield "loaded_volumes", [value] if "/userconfig/" in value else []
            elif isinstance(value, str):
                yield name, _VARIABLE.sub(lambda match: environment.get(match[1], match[0]), value)
            else:
                yield name, value
    yield from ((f"vault.{file}", find_vault_secret(workload, file)) for file in _VAULT_FILES)
    for volume in list_maps(pod, "volumes"):
        if volume.get("name") in ("consul-ca-cert", "consul-server-cert"):
            yield f"volumes.{volume['name']}", get_map(volume, "secret").get("secretName")
    yield "host_network", pod.get("hostNetwork")


def _read_control_plane_options(workload: Mapping[str, Any], subcommand: str) -> FlatOptions:
    """Return a control plane component's environment variables, flags and CA source as one flat map."""
    container: Mapping[str, Any] = next(iter(list_maps(get_pod_spec(workload), "containers")), {})
    options: FlatOptions = {**_read_container_environment(container)}
    for flag, argument in sorted(_parse_program_flags(container, subcommand)):
        options.setdefault(f"-{flag}", []).append(argument)
    options["vault.serverca.crt"] = find_vault_secret(workload, "serverca.crt") or None
    for volume in list_maps(get_pod_spec(workload), "volumes"):
        if volume.get("name") == "consul-ca-cert":
            options["volumes.consul-ca-cert"] = get_map(volume, "secret").get("secretName")
    return options


def _read_container_environment(container: Mapping[str, Any]) -> dict[str, str]:
    """Map each environment variable of a container to its value, or to its `valueFrom` as JSON."""
    return {
        str(variable.get("name")): str(variable.get("value") or json.dumps(variable.get("valueFrom"), sort_keys=True))
        for variable in list_maps(container, "env")
    }


def _parse_program_flags(container: Mapping[str, Any], program: str) -> list[tuple[str, str]]:
    """Return the name and argument of each flag that follows `program` in a container's script."""
    command = container.get("command")
    script = " ".join(map(str, command)) if isinstance(command, list) else ""
    arguments = script.replace("\\\n", " ").partition(f"{program} ")[2]
    try:
        words = shlex.split(arguments)
    except ValueError:
        return [("command-line", arguments)]
    flags = (word.lstrip("-").partition("=") for word in words if word.startswith("-"))
    return [(name, argument if equals else "true") for name, equals, argument in flags]


def _parse_hcl(text: str) -> Iterator[_Option]:
    """Yield the options in the argument of `-hcl`, such as `ports { grpc = -1, grpc_tls = 8502 }`."""
    blocks: list[str] = []
    for token in _HCL_TOKEN.finditer(text):
        if token["block"]:
            blocks.append(token["block"])
        elif token["key"]:
            try:
                value = json.loads(token["value"])
            except ValueError:
                value = token["value"]
            yield ".".join((*blocks, token["key"])), value
        else:
            del blocks[-1:]


def _flatten_options(node: Any, path: tuple[str, ...] = ()) -> Iterator[_Option]:
    """Yield the dotted key and value of each option in a nested agent configuration."""
    # Consul reads a list with one map as a block
    if isinstance(node, list) and len(node) == 1 and isinstance(node[0], Mapping):
        node = node[0]
    if isinstance(node, Mapping):
        for key, item in node.items():
            yield from _flatten_options(item, (*path, str(key)))
    else:
        yield ".".join(path), node
