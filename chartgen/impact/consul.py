"""Find changes that Kubernetes accepts but that break a Consul cluster or need an operator.

The messages are in `schema/_consul_changes.yaml`.
"""

import posixpath
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace

from chartgen import bundle
from chartgen.impact.advice_table import create_advice
from chartgen.impact.migrations import check_acl_change, check_gossip_change, check_tls_change
from chartgen.impact.object_diff import Change, get_identity
from chartgen.impact.option_changes import check_option_changes
from chartgen.impact.servers import NAMESPACE_FLAGS, Objects, Servers, read_injector_namespace_flags, read_servers
from chartgen.impact.steps import Advice
from chartgen.impact.upgrade_path import check_version_change
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.formats import parse_quantity

# with fewer servers, none can be replaced without losing quorum
_MIN_FAULT_TOLERANT_SERVERS = 3


def advise_on_consul_changes(changes: Sequence[Change]) -> tuple[Advice, ...]:
    """Return advice on how the changes affect Consul, unsorted."""
    if all(change.weight == "stored" for change in changes):
        return ()
    old, new = _collect_old_and_new_objects(changes)
    running = read_servers(old)
    if running is not None:
        namespace = running.namespace or next((change.namespace for change in changes if change.namespace), "NAMESPACE")
        running = running._replace(namespace=namespace, placeholders=changes[0].placeholders)
    new_servers = read_servers(new)
    all_advice = [
        *(_check_server_changes(running, new_servers) if running is not None else ()),
        *_check_mesh_namespaces(read_injector_namespace_flags(old), read_injector_namespace_flags(new)),
    ]
    # servers that are removed or renamed take their options with them
    if running is None or (new_servers is not None and new_servers.name == running.name):
        all_advice += check_option_changes(old, new, running, {item.about for item in all_advice})
    return (*all_advice, *(_check_migration_jobs(new) if old else ()))


def _collect_old_and_new_objects(changes: Sequence[Change]) -> tuple[Objects, Objects]:
    """Return all old and all new objects. Unchanged objects are in both lists."""
    new = list(changes[0].new_objects)
    old_by_identity = {get_identity(change.new): change.old for change in changes if change.new is not None}
    old = [old_by_identity.get(get_identity(data), data) for data in new]
    removed = [change.old for change in changes if change.what == "removed"]
    return [data for data in (*old, *removed) if data is not None], new


def _check_server_changes(old: Servers, new: Servers | None) -> Iterator[Advice]:
    """Report removed or renamed servers, or else run every check on the old and new server configuration."""
    if new is None:
        description = "the server" if old.replicas == 1 else f"all {old.replicas} servers"
        yield create_advice("servers-removed", old, servers=description)
    elif old.name != new.name:
        yield create_advice("servers-renamed", old, old=old.name, new=new.name)
    else:
        for check in _SERVER_CHECKS:
            yield from check(old, new)


def _check_datacenter(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a changed datacenter name or primary datacenter."""
    old_datacenter, new_datacenter = (side.configuration.get("datacenter") for side in (old, new))
    if old_datacenter and new_datacenter and old_datacenter != new_datacenter:
        yield create_advice("datacenter", old, old=old_datacenter, new=new_datacenter)
    # without this option, a datacenter is its own primary
    old_primary, new_primary = (side.configuration.get("primary_datacenter") or new_datacenter for side in (old, new))
    if old_datacenter == new_datacenter and old_primary != new_primary:
        yield create_advice("primary-datacenter", old, old=old_primary, new=new_primary)


def _check_data_directory(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a change of the servers' `data_dir`."""
    old_dir, new_dir = (side.configuration.get("data_dir") for side in (old, new))
    if old_dir and new_dir and posixpath.normpath(str(old_dir)) != posixpath.normpath(str(new_dir)):
        yield create_advice("data-directory", old, old=old_dir, new=new_dir)


def _check_domain(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a changed Consul domain, with different advice if the agents verify the servers' hostnames."""
    old_domain, new_domain = (side.configuration.get("domain") for side in (old, new))
    if not old_domain or not new_domain or old_domain == new_domain:
        return
    if old.agents[0].rpc_tls.get("verify_server_hostname") and not old.is_single_agent_cluster:
        yield create_advice("domain-with-tls", old, old=old_domain, new=new_domain)
        return
    domain = create_advice("domain", old, old=old_domain, new=new_domain)
    # the first step adds the new domain as an alternative
    yield replace(domain, steps=domain.steps[1:]) if old.configuration.get("alt_domain") == new_domain else domain


def _check_server_scaling(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report how a changed number of servers affects quorum, during the upgrade or its rollback."""
    counts = {"old": old.replicas, "new": new.replicas}
    if new.replicas < min(old.replicas, 2):
        yield create_advice("last-server" if new.replicas else "servers-stopped", old, **counts)
    elif new.replicas < old.replicas:
        quorum = _compute_quorum(old.replicas)
        remaining = range(old.replicas - 1, new.replicas - 1, -1)
        removals = [create_advice("remove-one-server", old, old=count + 1, new=count) for count in remaining]
        name = "no-quorum" if new.replicas < quorum else "fewer-servers"
        steps = tuple(step for removal in removals for step in removal.steps)
        yield removals[0] if len(removals) == 1 else replace(create_advice(name, quorum=quorum, **counts), steps=steps)
    elif 0 < old.replicas < _compute_quorum(new.replicas):
        yield create_advice("more-servers", old, quorum=_compute_quorum(new.replicas), **counts)
    elif 0 < old.replicas < new.replicas:
        yield create_advice("more-servers-within-quorum", old, **counts)


def _compute_quorum(replicas: int) -> int:
    return replicas // 2 + 1


def _check_bootstrap_expect(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a changed `bootstrap_expect` that exceeds the replica count or is set independently of that count."""
    old_expect, new_expect = (side.configuration.get("bootstrap_expect") for side in (old, new))
    if old_expect != new_expect and old_expect is not None and new_expect is not None:
        if isinstance(new_expect, int) and new_expect > new.replicas:
            yield create_advice("bootstrap-expect-too-high", expected=new_expect, replicas=new.replicas)
        elif (old_expect, new_expect) != (old.replicas, new.replicas):
            yield create_advice("bootstrap-expect")


def _check_server_storage(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a changed PVC size or storage class for the servers, with the steps to resize or replace the volumes."""
    old_size, new_size = parse_quantity(old.storage) or 0, parse_quantity(new.storage) or 0
    if old.storage_class != new.storage_class:
        problem = "the storage class of a PVC is immutable"
    elif 0 < new_size < old_size:
        problem = f"a PVC cannot shrink from {old.storage} to {new.storage}"
    else:
        if 0 < old_size < new_size:
            yield create_advice("storage-grows", old, old=old.storage, new=new.storage)
        return
    if old.replicas >= _MIN_FAULT_TOLERANT_SERVERS:
        yield create_advice("replace-volumes", old, problem=problem, last=old.replicas - 1)
    elif new.replicas >= _MIN_FAULT_TOLERANT_SERVERS:
        yield create_advice("replace-volumes-after-scaling", old, problem=problem, new=new.replicas)
    else:
        yield create_advice("replace-volumes-of-few-servers", old, problem=problem)


def _check_mesh_namespaces(old: Mapping[str, str] | None, new: Mapping[str, str] | None) -> Iterator[Advice]:
    """Report changed injector flags that move services to another Consul namespace or partition."""
    if old is None or new is None or old == new:
        return
    flags = ", ".join(
        f"{name}: {old.get(name, 'none')} → {new.get(name, 'none')}"
        for name in NAMESPACE_FLAGS
        if old.get(name) != new.get(name)
    )
    yield create_advice("mesh-namespaces", flags=flags)


def _check_migration_jobs(new: Objects) -> Iterator[Advice]:
    """Report the hook Jobs that rewrite users' objects. These Jobs run in every upgrade, even if unchanged."""
    jobs = [str(get_map(data, "metadata").get("name")) for data in new if data.get("kind") == "Job"]
    for suffix in bundle.load_table("consul_changes")["migration_jobs"]:
        yield from (create_advice(suffix, job=job) for job in jobs if job.endswith(f"-{suffix}"))


# Equally severe advice keeps this order. TLS precedes ACLs because it protects their tokens.
_SERVER_CHECKS: Sequence[Callable[[Servers, Servers], Iterator[Advice]]] = (
    check_version_change,
    _check_datacenter,
    _check_data_directory,
    _check_server_storage,
    _check_server_scaling,
    _check_bootstrap_expect,
    _check_domain,
    check_gossip_change,
    check_tls_change,
    check_acl_change,
)
