"""Checks for what Consul rejects in the routes, splits, redirects and failovers between services."""

from collections.abc import Iterator, Mapping
from typing import TypeAlias

from chartgen.findings import KeyPath, format_path
from chartgen.mesh.check import Problem, check, match_kinds
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject
from chartgen.mesh.resources.chains import (
    CHAIN_KINDS,
    PROTOCOLS,
    Chains,
    Link,
    Protocol,
    Service,
    enters_splitter,
    index_chains,
)
from chartgen.schema.suggest import find_closest_name

Related: TypeAlias = tuple[tuple[MeshObject, KeyPath], ...]
_TARGET_KINDS: tuple[str, ...] = ("ServiceSplitter", "ServiceResolver")


def _describe_protocol(protocol: Protocol) -> str:
    """Describe a service's protocol, and its origin unless a ServiceDefaults sets it."""
    text = f"{protocol.service.name} has the protocol {protocol.name}"
    if protocol.is_declared:
        return text if protocol.is_explicit else f"{text} because its ServiceDefaults omits protocol"
    return f"{text} from ProxyDefaults" if protocol.is_explicit else f"{text} by default"


def _suggest_protocol(protocol: Protocol, wanted: str) -> str:
    name = protocol.service.name
    if not protocol.is_declared:
        return f"add a ServiceDefaults named {name} with protocol: {wanted}, unless one exists elsewhere"
    hint = f"set protocol: {wanted} in the ServiceDefaults {name}"
    return hint if protocol.is_explicit else f"{hint}; it does not inherit the protocol of ProxyDefaults"


@check("error", match_kinds("ServiceRouter", "ServiceSplitter", "ServiceIntentions"))
def protocol_not_http(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Routers, splitters and intentions with permissions need a service with the protocol http, http2 or grpc.

    A service's protocol comes from its ServiceDefaults, or if it has none, from ProxyDefaults. The default is tcp.
    Consul will reject the resource, which stays at `Synced=False`.
    """
    chains = index_chains(context)
    spec = chains.get_spec(resource)
    path: KeyPath = ("metadata", "name")
    if resource.kind == "ServiceIntentions":
        sources = enumerate(spec.get("sources", ()))
        index = next((index for index, source in sources if source.get("permissions")), None)
        destination = spec.get("destination", {})
        service = chains.resolve_service(resource, destination.get("name", ""), destination)
        if index is None or service is None:
            return
        protocol, subject = chains.find_chain_protocol(service), "permissions need"
        path = ("spec", "sources", index, "permissions")
    elif resource.kind == "ServiceRouter":
        protocol, subject = chains.find_protocol(chains.get_service(resource)), "routing needs"
    else:
        protocol, subject = chains.find_split_protocol(chains.get_service(resource)), "splitting needs"
    if protocol is not None and protocol.name == "tcp":
        yield Problem(
            f"{subject} http, http2 or grpc, but {_describe_protocol(protocol)}",
            path,
            _suggest_protocol(protocol, "http"),
            related=protocol.origin,
            is_from_absence=not protocol.is_declared,
        )


@check("error", match_kinds(*CHAIN_KINDS))
def protocol_mismatch(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """A route, split, redirect or failover leads to a service with a different protocol.

    Consul will reject the resource or a ServiceDefaults, whichever is applied last.
    """
    chains = index_chains(context)
    service = chains.get_service(resource)
    is_splitter = resource.kind == "ServiceSplitter"
    own = chains.find_split_protocol(service) if is_splitter else chains.find_protocol(service)
    # protocol-not-http reports routers and splitters of tcp services
    if own is None or (own.name == "tcp" and resource.kind != "ServiceResolver"):
        return
    targets = [(link, chains.find_target_protocol(link, service)) for link in chains.list_links(resource)]
    if resource.kind == "ServiceRouter":
        # requests that match no route go to the service's splitter
        targets.append((Link("route", ("metadata", "name"), {}, service), chains.find_split_protocol(service)))
    reported = set()
    for link, other in targets:
        if other is None or other.name == own.name or other.service in reported:
            continue
        reported.add(other.service)
        # routing to a tcp service fails whatever the resource's own protocol is
        is_certain = other.is_declared and (
            own.is_declared or (other.name == "tcp" and link.type in ("route", "split"))
        )
        incorrect, correct = (own, other) if own.name == "tcp" else (other, own)
        yield Problem(
            f"{_describe_protocol(own)}, but the {link.type} target {_describe_protocol(other)}",
            link.path,
            _suggest_protocol(incorrect, correct.name),
            related=(*own.origin, *other.origin),
            is_from_absence=not is_certain,
            is_uncertain=not _is_always_compiled(link, resource, chains),
        )


def _is_always_compiled(link: Link, resource: MeshObject, chains: Chains) -> bool:
    """Return whether Consul follows a link in any case. It follows a subset's failover only if the subset is used."""
    if link.type != "failover":
        return True
    spec = chains.get_spec(resource)
    default_subset = spec.get("defaultSubset")
    return bool(link.path[2] == (default_subset if default_subset in spec["failover"] else "*"))


@check("error", match_kinds("IngressGateway"))
def listener_protocol_mismatch(gateway: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """An ingress gateway's listener must have the protocol of its services, or Consul will reject the gateway."""
    chains = index_chains(context)
    for listener_index, listener in enumerate(chains.get_spec(gateway).get("listeners", ())):
        wanted = listener.get("protocol")
        for index, entry in enumerate(listener.get("services", ())):
            service = chains.resolve_service(gateway, entry.get("name", ""), entry)
            protocol = chains.find_chain_protocol(service) if service else None
            if protocol is not None and wanted in PROTOCOLS and protocol.name != wanted:
                yield Problem(
                    f"the listener has the protocol {wanted}, but {_describe_protocol(protocol)}",
                    ("spec", "listeners", listener_index, "services", index, "name"),
                    f"change the listener's protocol, or {_suggest_protocol(protocol, wanted)}",
                    related=protocol.origin,
                    is_from_absence=not protocol.is_declared,
                    # Consul accepts a tcp listener that is applied before the ServiceDefaults
                    is_uncertain=wanted == "tcp",
                )


@check("error", match_kinds(*CHAIN_KINDS))
def subset_undefined(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The target's ServiceResolver does not define this subset, so Consul will reject the resource."""
    chains = index_chains(context)
    for link in chains.list_links(resource):
        # a redirect to another service discards the subset
        if not link.subset or link.target is None or chains.find_redirect(link.target):
            continue
        name, path = link.target.name, (*link.path, "serviceSubset")
        resolver = chains.find_resource("ServiceResolver", link.target)
        if not chains.list_resources("ServiceResolver", link.target):
            hint = f"add a ServiceResolver named {name} with this subset, unless one exists elsewhere"
            message = f"no ServiceResolver defines the subset {link.subset} of {name}"
            yield Problem(message, path, hint, at_value=True, is_from_absence=True)
        elif resolver is not None and chains.is_reliable(resolver):
            subsets = chains.get_spec(resolver).get("subsets", {})
            if link.subset not in subsets:
                closest = find_closest_name(link.subset, list(subsets)) if len(link.subset) > 2 else ""
                yield Problem(
                    f"the ServiceResolver {name} has no subset {link.subset}",
                    path,
                    f"did you mean {closest}?" if closest else "add it to the resolver's spec.subsets",
                    at_value=True,
                    related=((resolver, ("spec", "subsets")),),
                    is_uncertain=resolver is not resource and not _is_always_compiled(link, resource, chains),
                )


@check("error", match_kinds("ServiceSplitter", "ServiceResolver"))
def routing_loop(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Redirects or splits lead back to the service where they started, so Consul will reject one of the resources."""
    for link, other in context.memoize(_find_loops, resource.kind).get(resource, ()):
        message = f"the {link.type} to {other.name} leads back to {resource.name}"
        yield Problem(message, link.path, f"remove one {link.type} of the loop", related=((other, ("spec",)),))


def _find_loops(kind: str, context: MeshContext) -> Mapping[MeshObject, list[tuple[Link, MeshObject]]]:
    """Return the links that close a loop, each with the resource that it leads to, by the resource that has them."""
    chains = index_chains(context)

    def iter_successors(resource: MeshObject) -> Iterator[tuple[Link, MeshObject]]:
        service = chains.get_service(resource)
        for link in chains.list_links(resource):
            is_followed = link.target != service if link.type == "redirect" else enters_splitter(link, service)
            if is_followed and link.target and (successor := chains.find_resource(kind, link.target)):
                yield link, successor

    loops: dict[MeshObject, list[tuple[Link, MeshObject]]] = {}
    finished: set[MeshObject] = set()
    for start in context.objects.list_kind(kind, CONSUL_GROUP):
        # a depth-first search without recursion; the keys are the current path
        stack = {} if start in finished else {start: iter_successors(start)}
        while stack:
            resource = next(reversed(stack))
            if (step := next(stack[resource], None)) is None:
                finished.add(stack.popitem()[0])
            elif step[1] in stack:
                loops.setdefault(resource, []).append(step)
            elif step[1] not in finished:
                stack[step[1]] = iter_successors(step[1])
    return loops


@check("error", match_kinds("ServiceResolver"))
def external_service_resolver(resolver: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """A service with `externalSNI` cannot have subsets, failover or a redirect to itself in another datacenter.

    Consul will reject the resolver or the ServiceDefaults, whichever is applied last.
    """
    chains = index_chains(context)
    service = chains.get_service(resolver)
    defaults = chains.find_resource("ServiceDefaults", service)
    if defaults is None or not chains.get_spec(defaults).get("externalSNI") or chains.find_redirect(service):
        return
    for key in ("redirect", "subsets", "failover"):
        if chains.get_spec(resolver).get(key) and chains.is_reliable(resolver, ("spec", key)):
            message = f"spec.{key} must not be set for a service with externalSNI"
            hint = f"remove {key}, or externalSNI in the ServiceDefaults"
            yield Problem(message, ("spec", key), hint, related=((defaults, ("spec", "externalSNI")),))


@check("error", match_kinds(*CHAIN_KINDS))
def exported_service_rerouted(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul does not let the traffic of a service that is exported to a peer leave its datacenter or partition.

    An exported tcp service also cannot gain targets: Consul rejects a redirect or failover that is applied after the
    export.
    """
    chains = index_chains(context)
    service = chains.get_service(resource)
    if not (export := context.memoize(_index_exported_services).get((resource.kind, service))):
        return
    for link in chains.list_links(resource):
        datacenter_key = {"redirect": "datacenter", "failover": "datacenters"}.get(link.type, "")
        if link.fields.get(datacenter_key):
            message = f"{format_path(link.path)} sends the traffic of an exported service to another datacenter"
            yield Problem(message, link.path, f"remove the {link.type}, or the export to the peer", related=export)
        elif link.type != "failover" and link.fields.get("partition"):
            if link.fields["partition"] != context.values["global"]["adminPartitions"]["name"]:
                message = f"{format_path(link.path)} sends the traffic of an exported service to another partition"
                yield Problem(message, link.path, f"remove the {link.type}, or the export to the peer", related=export)
        elif resource.kind == "ServiceResolver" and link.target not in (None, service):
            protocol = chains.find_protocol(service)
            if protocol is not None and protocol.name == "tcp":
                message = f"Consul will reject this {link.type} of a tcp service if the service is exported first"
                hint = "apply the ServiceResolver before the ExportedServices"
                yield Problem(message, link.path, hint, related=export, is_uncertain=True)


def _index_exported_services(context: MeshContext) -> Mapping[tuple[str, Service], Related]:
    """Return the export to a peer whose chain includes each kind and service."""
    chains = index_chains(context)
    exported: dict[Service, Related] = {}
    wildcards: dict[str | None, Related] = {}
    for resource in context.objects.list_kind("ExportedServices", CONSUL_GROUP):
        for index, entry in enumerate(chains.get_spec(resource).get("services", ())):
            if any(consumer.get("peer") for consumer in entry.get("consumers", ())):
                export = ((resource, ("spec", "services", index)),)
                # unlike other kinds, an export without a namespace means the namespace `default`
                namespace = "" if chains.is_mirrored is False else entry.get("namespace") or "default"
                if entry.get("name") == "*":
                    wildcards[namespace] = export
                else:
                    exported[Service(entry.get("name", ""), namespace)] = export
    for kind in CHAIN_KINDS if wildcards else ():
        for service in map(chains.get_service, context.objects.list_kind(kind, CONSUL_GROUP)):
            if wildcard := wildcards.get(service.namespace) or wildcards.get("*"):
                exported.setdefault(service, wildcard)
    # a chain has only the router of its first service
    pending: list[tuple[Service, tuple[str, ...]]] = [(service, CHAIN_KINDS) for service in exported]
    reached = {(kind, service): export for service, export in exported.items() for kind in CHAIN_KINDS}
    while pending:
        service, kinds = pending.pop()
        for link in (link for kind in kinds for link in chains.list_links(chains.find_resource(kind, service))):
            if link.target is not None and (_TARGET_KINDS[0], link.target) not in reached:
                reached.update({(kind, link.target): reached[kinds[0], service] for kind in _TARGET_KINDS})
                pending.append((link.target, _TARGET_KINDS))
    return reached
