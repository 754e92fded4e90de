"""Advice for changes that are not known to be safe and that no specific check covers."""

import json
import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from chartgen.impact.accessors import get_component, list_maps
from chartgen.impact.advice_table import create_advice
from chartgen.impact.normalize import normalize_object
from chartgen.impact.object_diff import Change
from chartgen.impact.safe_changes import list_unverified_changes
from chartgen.impact.servers import find_consul_container, find_workload
from chartgen.impact.steps import Advice
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.kubernetes.pod_template import get_pod_spec

# the `about` of the advice for unverified changes
SUBJECT = "other changes"
_MAX_LISTED_CHANGES = 6
_CRD = "CustomResourceDefinition"
# a server's data, and the configuration that says where it is
_CONSUL_DIRS = ("/consul/data", "/consul/config")
# words in a container's command, hooks or environment that can move or delete the data
_DATA_WORD = re.compile(r"""/consul/data[^\s"'\\]*|-data-dir[= ]?[^\s\\]*|-dev\b|data_dir|CONSUL_DATA_DIR""")


def advise_on_storage_and_load_balancers(changes: Sequence[Change]) -> Iterator[Advice]:
    """Report changes to the servers' storage and identity, and load balancers that are deleted."""
    for change in changes:
        if change.what == "changed" and find_workload([as_map(change.old)], "StatefulSet", "server"):
            old, new = (_collect_storage_fields(normalize_object(as_map(data))) for data in (change.old, change.new))
            if parts := [f"{change.title} {name}" for name in old | new if old.get(name) != new.get(name)]:
                yield create_advice("unverified-storage", parts=_join_truncated(parts))
    released = [change.title for change in changes if _is_load_balancer(change.old) > _is_load_balancer(change.new)]
    if released:
        yield create_advice("load-balancer-deleted", parts=_join_truncated(released))


def advise_on_unverified_changes(changes: Sequence[Change]) -> Iterator[Advice]:
    """Report the objects and fields that are not known to be safe to change."""
    # the list is truncated, and a removed Service matters most
    ordered = sorted(changes, key=lambda change: (change.what, change.kind) != ("removed", "Service"))
    listed = [(change, parts) for change in ordered if (parts := list_unverified_changes(change))]
    # a new Consul version changes hundreds of fields in the schemas of CRDs
    crds = {change.title for change, _ in listed if (change.what, change.kind) == ("changed", _CRD)}
    counted = dict.fromkeys(crds if len(crds) > 1 else (), f"{len(crds)} CRDs (changed)")
    if parts := [*dict.fromkeys(counted.get(change.title, part) for change, parts in listed for part in parts)]:
        has_dns_change = any(map(_loses_dns_address, changes))
        yield create_advice("unverified-with-dns" if has_dns_change else "unverified", parts=_join_truncated(parts))


def _loses_dns_address(change: Change) -> bool:
    """Return whether a change deletes a Service that the cluster's DNS may forward to."""
    return change.what == "removed" and change.kind == "Service" and get_component(change.old) in ("dns", "dns-proxy")


def _join_truncated(parts: Sequence[str]) -> str:
    more = f" and {len(parts) - _MAX_LISTED_CHANGES} more" if len(parts) > _MAX_LISTED_CHANGES else ""
    return ", ".join(parts[:_MAX_LISTED_CHANGES]) + more


def _is_load_balancer(data: Mapping[str, Any] | None) -> bool:
    return as_map(data).get("kind") == "Service" and get_map(data, "spec").get("type") == "LoadBalancer"


def _collect_storage_fields(statefulset: Mapping[str, Any]) -> dict[str, Any]:
    """Return the StatefulSet fields that determine which data a server starts with, keyed by their display names.

    PVC templates are omitted, because they are immutable.
    """
    spec, pod = get_map(statefulset, "spec"), get_pod_spec(statefulset)
    claims = {get_map(claim, "metadata").get("name") for claim in list_maps(spec, "volumeClaimTemplates")}
    volumes = {volume.get("name"): volume for volume in list_maps(pod, "volumes")}
    agent = find_consul_container(pod)
    fields: dict[str, Any] = {"spec.ordinals": get_map(spec, "ordinals").get("start") or 0}
    for container in (*list_maps(pod, "initContainers"), *list_maps(pod, "containers")):
        prefix = f"containers[{container.get('name')}]"
        behavior = [container.get(key) for key in ("command", "args", "env", "lifecycle")]
        for mount in list_maps(container, "volumeMounts"):
            name, directory = mount.get("name"), str(mount.get("mountPath"))
            if container is agent and (name in claims or _is_mount_over_consul_files(directory)):
                fields[f"{prefix}.volumeMounts[{directory}]"] = (mount, volumes.get(name))
            elif name in claims and not mount.get("readOnly"):
                fields[prefix] = (mount, behavior)
        if container is agent:
            # older charts pass the default directory as a flag
            words = set(_DATA_WORD.findall(json.dumps(behavior, default=str))) - {f"-data-dir={_CONSUL_DIRS[0]}"}
            fields[f"{prefix} (data directory)"] = words
    return fields


def _is_mount_over_consul_files(mount_path: str) -> bool:
    """Return whether a mount path is, contains or is inside Consul's data or configuration directory."""
    path = posixpath.normpath(mount_path).rstrip("/") + "/"
    return any(path.startswith(f"{directory}/") or f"{directory}/".startswith(path) for directory in _CONSUL_DIRS)
