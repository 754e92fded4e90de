"""The field rules that relate several fields in ways that the notation cannot express. Rules name them in `check`."""

import math
import re
import struct
from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.findings import Fix, KeyPath, format_path
from chartgen.mesh.check import Problem
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.resources.formats import parse_duration
from chartgen.mesh.resources.validation import find_duplicates
from chartgen.mesh.resources.wording import describe_invalid_choice, format_value
from chartgen.values.tree import get_value

_SUBSET_NAME = re.compile(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")


class Field(NamedTuple):
    """A field that a rule applies to. Everything in its value has the type that the schema requires."""

    path: KeyPath
    value: Any
    resource: MeshObject
    context: MeshContext


def get_partition(context: MeshContext) -> str:
    """Return the name of the admin partition, or "" if partitions are disabled."""
    return str(context.values["global"]["adminPartitions"]["name"]) if context.facts.partitions else ""


def _read_partition_if_known(field: Field) -> str | None:
    return field.context.read_if_known(lambda: get_partition(field.context))


def _round_to_float32(number: float) -> float:
    return float(struct.unpack("f", struct.pack("f", number))[0])


def _check_split_weights(splits: Field) -> Iterator[Problem]:
    weights = [split.get("weight", 0) for split in splits.value]
    total = 0.0
    for weight in weights:
        total = _round_to_float32(total + _round_to_float32(weight))
    if not weights or total == 100:
        return
    if round(sum(weights), 6) == 100:
        message = f"the weights of spec.splits add up to {total:.6f} in 32-bit floating point, instead of 100"
        yield Problem(message, splits.path, "use integers or multiples of 0.25, which add up exactly")
    else:
        message = f"the weights of spec.splits add up to {sum(weights):g} instead of 100"
        yield Problem(message, splits.path, "each weight is a percentage; make them add up to 100")


def _check_split_rounding(splits: Field) -> Iterator[Problem]:
    weights = (_round_to_float32(split.get("weight", 0)) for split in splits.value)
    hundredths = sum(math.floor(_round_to_float32(weight * 100) + 0.5) for weight in weights)
    if splits.value and hundredths != 100 * 100:
        message = f"the weights of spec.splits add up to {hundredths / 100:g} after each is rounded to two decimals"
        yield Problem(message, splits.path, "use weights with at most two decimals that add up to 100")


def _check_split_destinations(splits: Field) -> Iterator[Problem]:
    destinations = {
        (*splits.path, index): (
            split.get("service") or splits.resource.name,
            *(split.get(key) or None for key in ("serviceSubset", "namespace", "partition")),
        )
        for index, split in enumerate(splits.value)
        # Consul treats splits that modify headers as different
        if "requestHeaders" not in split and "responseHeaders" not in split
    }
    return find_duplicates(destinations, ["destination"])


def _check_subset_names(subsets: Field) -> Iterator[Problem]:
    for name in subsets.value:
        if not _SUBSET_NAME.fullmatch(name):
            hint = "use at most 63 lowercase letters, digits and hyphens, with a letter or digit at both ends"
            yield Problem(f"the subset name {format_value(name)} is invalid", (*subsets.path, name), hint)


def _check_own_subsets(spec: Field) -> Iterator[Problem]:
    """Check the subsets that `defaultSubset` and the keys of `failover` name."""
    subsets = spec.value.get("subsets", {})
    references = {(*spec.path, "failover", key): key for key in spec.value.get("failover", {}) if key != "*"}
    if default := spec.value.get("defaultSubset"):
        references[*spec.path, "defaultSubset"] = default
    for path, name in references.items():
        if name not in subsets:
            hint = "define it in spec.subsets" + (', or use "*" for all subsets' if "failover" in path[:2] else "")
            yield Problem(f"{format_path(path)} names the undefined subset {format_value(name)}", path, hint)


def _check_redirect_partition(redirect: Field) -> Iterator[Problem]:
    is_default = _read_partition_if_known(redirect) == "default"
    if is_default and redirect.value.get("datacenter") and redirect.value.get("partition") != "default":
        message = "spec.redirect.partition must be default when datacenter is set and admin partitions are enabled"
        yield Problem(message, (*redirect.path, "partition"), "set service, and partition: default")


def _check_session_cookie(cookie: Field) -> Iterator[Problem]:
    if cookie.value.get("session") and (parse_duration(cookie.value.get("ttl", "")) or 0) > 0:
        message = f"{format_path(cookie.path)} sets session and ttl, which exclude each other"
        yield Problem(message, (*cookie.path, "ttl"), "keep only one of them")


def _check_back_off_order(back_off: Field) -> Iterator[Problem]:
    base, maximum = (parse_duration(back_off.value.get(key, "")) for key in ("baseInterval", "maxInterval"))
    if base and maximum and maximum < base:
        path = (*back_off.path, "maxInterval")
        yield Problem(f"{format_path(path)} is less than baseInterval", path, "raise it, or lower baseInterval")


def _check_tls_version_order(tls: Field) -> Iterator[Problem]:
    minimum, maximum = tls.value.get("tlsMinVersion", ""), tls.value.get("tlsMaxVersion", "")
    if minimum.startswith("TLSv1_") and maximum.startswith("TLSv1_") and maximum < minimum:
        path = (*tls.path, "tlsMaxVersion")
        yield Problem(f"{format_path(path)} is less than tlsMinVersion", path, "raise it, or lower tlsMinVersion")


def _check_wildcard_permissions(spec: Field) -> Iterator[Problem]:
    for index, source in enumerate(spec.value.get("sources", ())):
        if source.get("permissions") and get_value(spec.value, ("destination", "name")) == "*":
            path = (*spec.path, "sources", index, "permissions")
            message = f"{format_path(path)} must not be set when the destination is *"
            yield Problem(message, path, "use action instead, or write one ServiceIntentions for each destination")


def _check_listener_hosts(listener: Field) -> Iterator[Problem]:
    return find_duplicates(
        {
            (*listener.path, "services", service_index, "hosts", index): host
            for service_index, service in enumerate(listener.value.get("services", ()))
            for index, host in enumerate(service.get("hosts", ()))
        }
    )


def _check_sds_clusters(spec: Field) -> Iterator[Problem]:
    """Check that each listener or service with an SDS certificate has or inherits an SDS cluster."""
    cluster, certificate = ("tls", "sds", "clusterName"), ("tls", "sds", "certResource")
    for index, listener in enumerate(spec.value.get("listeners", ())):
        if get_value(spec.value, cluster) or get_value(listener, cluster):
            continue
        path = (*spec.path, "listeners", index)
        services = (((*path, "services", at), service) for at, service in enumerate(listener.get("services", ())))
        for owner_path, owner in ((path, listener), *services):
            if get_value(owner, certificate) and not get_value(owner, cluster):
                message = f"{format_path((*owner_path, *cluster))} is required when certResource is set"
                yield Problem(message, (*owner_path, *cluster), "add clusterName here or in spec.tls.sds")


def _check_partition_name(spec: Field) -> Iterator[Problem]:
    partition = _read_partition_if_known(spec)
    if partition is not None and spec.resource.name != (name := partition or "default"):
        path = ("metadata", "name")
        hint = "name it after the admin partition, or default without partitions"
        yield describe_invalid_choice(path, spec.resource.name, [name])._replace(
            hint=hint, fix=Fix("replace", path, name)
        )


def _check_default_namespace(spec: Field) -> Iterator[Problem]:
    if spec.resource.namespace not in (None, "default"):
        problem = describe_invalid_choice(("metadata", "namespace"), spec.resource.namespace, ["default"])
        yield problem._replace(hint="move the resource to the namespace default")


def _check_local_member(spec: Field) -> Iterator[Problem]:
    partition, members = _read_partition_if_known(spec), spec.value.get("members", ())
    if partition is None or not members or spec.value.get("includeLocal"):
        return
    if all(member.get("partition", "") != partition for member in members):
        message = f"spec.members lacks the local partition {partition or 'default'}"
        yield Problem(message, (*spec.path, "members"), "set includeLocal: true")


FUNCTIONS: Mapping[str, Callable[[Field], Iterator[Problem]]] = {
    "back-off-order": _check_back_off_order,
    "default-namespace": _check_default_namespace,
    "listener-hosts": _check_listener_hosts,
    "local-member": _check_local_member,
    "own-subsets": _check_own_subsets,
    "partition-name": _check_partition_name,
    "redirect-partition": _check_redirect_partition,
    "sds-clusters": _check_sds_clusters,
    "session-cookie": _check_session_cookie,
    "split-destinations": _check_split_destinations,
    "split-rounding": _check_split_rounding,
    "split-weights": _check_split_weights,
    "subset-names": _check_subset_names,
    "tls-version-order": _check_tls_version_order,
    "wildcard-permissions": _check_wildcard_permissions,
}
