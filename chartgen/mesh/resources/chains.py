"""Consul's discovery chains: the services that routes, splits, redirects and failovers lead to, and their protocols.

Each link is examined once, instead of each chain, so that time grows linearly.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Literal, NamedTuple

from chartgen.findings import KeyPath
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject
from chartgen.mesh.placeholders import has_placeholder
from chartgen.mesh.resources.validation import validate_resource

CHAIN_KINDS = ("ServiceRouter", "ServiceSplitter", "ServiceResolver")
PROTOCOLS = ("tcp", "http", "http2", "grpc")


class Service(NamedTuple):
    """A Consul service in the local partition."""

    name: str
    # the Consul namespace; "" if all resources share one, and None if it is chosen when the manifest is applied
    namespace: str | None = ""


class Link(NamedTuple):
    """A place where a resource sends its service's traffic."""

    type: Literal["route", "split", "redirect", "failover"]
    path: KeyPath
    # the fields at `path`, such as `serviceSubset` and `datacenter`
    fields: Mapping[str, Any]
    # None if the target is in a peer, a sameness group or another partition, or is unknown
    target: Service | None

    @property
    def subset(self) -> str:
        return str(self.fields.get("serviceSubset", ""))


class Protocol(NamedTuple):
    """A service's protocol, and where it comes from."""

    name: str
    service: Service
    # the ServiceDefaults or ProxyDefaults that decides, with the key to show; empty if there is neither
    origin: tuple[tuple[MeshObject, KeyPath], ...]
    # whether the service has a ServiceDefaults; otherwise one that was not read may change the protocol
    is_declared: bool

    @property
    def is_explicit(self) -> bool:
        """Whether a resource sets the protocol, instead of leaving it at the default."""
        return any(resource.get(*path) for resource, path in self.origin)


def index_chains(context: MeshContext) -> "Chains":
    """Return the chains of a run."""
    return context.memoize(Chains)


class Chains:
    """The resources that configure services, by service."""

    def __init__(self, context: MeshContext) -> None:
        self._context = context
        # None if the values are unknown
        self.is_mirrored = context.read_if_known(lambda: context.mirrors_namespaces)
        self._resources: dict[tuple[str, Service], list[MeshObject]] = defaultdict(list)
        for kind in (*CHAIN_KINDS, "ServiceDefaults"):
            for resource in context.objects.list_kind(kind, CONSUL_GROUP):
                self._resources[kind, self.get_service(resource)].append(resource)
        self._links: dict[MeshObject, list[Link]] = {}
        self._chain_protocols: dict[Service, Protocol | None] = {}

    def _get_namespace(self, resource: MeshObject) -> str | None:
        """Return the Consul namespace of a resource. With unknown values, assume that namespaces are mirrored."""
        if self.is_mirrored is False:
            return ""
        return resource.namespace and f"{self._read_namespace_value('mirroringK8SPrefix') or ''}{resource.namespace}"

    def _read_namespace_value(self, key: str) -> Any:
        return self._context.read_if_known(lambda: self._context.values["connectInject"]["consulNamespaces"][key])

    def get_service(self, resource: MeshObject) -> Service:
        """Return the service that a resource is named after."""
        return Service(resource.name, self._get_namespace(resource))

    def resolve_service(self, resource: MeshObject, name: str, fields: Mapping[str, Any]) -> Service | None:
        """Return the local service that a resource refers to, or None if it is elsewhere or unknown."""
        namespace = fields.get("namespace")
        if any(fields.get(key) for key in ("peer", "samenessGroup", "partition")):
            return None
        if not name or "*" in name or has_placeholder(name) or has_placeholder(namespace):
            return None
        if self.is_mirrored is False and namespace:
            return Service(name) if namespace == self._read_namespace_value("consulDestinationNamespace") else None
        return Service(name, namespace or self._get_namespace(resource))

    def list_resources(self, kind: str, service: Service) -> Sequence[MeshObject]:
        """Return the resources of one kind that configure a service, or else those that may, given their namespace."""
        if resources := self._resources.get((kind, service)):
            return resources
        if service.namespace is None:
            return self._context.objects.list_named(kind, service.name, CONSUL_GROUP)
        return self._resources.get((kind, Service(service.name, None)), ())

    def find_resource(self, kind: str, service: Service) -> MeshObject | None:
        """Return a service's resource of one kind, if exactly one is known to configure the service."""
        resources = self._resources.get((kind, service), ())
        return resources[0] if len(resources) == 1 else None

    def get_spec(self, resource: MeshObject) -> Mapping[str, Any]:
        """Return the fields of a resource's `spec` that have the right type."""
        return validate_resource(resource, self._context).spec

    def is_reliable(self, resource: MeshObject, path: KeyPath = ("spec",)) -> bool:
        """Return whether everything at a path is known and passes the schema."""
        return path not in validate_resource(resource, self._context).unreliable_paths

    def list_links(self, resource: MeshObject | None) -> Sequence[Link]:
        """Return the links of a router, splitter or resolver, except those that the schema rejects."""
        if resource is None:
            return ()
        if resource not in self._links:
            self._links[resource] = [
                Link(
                    type_, path, fields, self.resolve_service(resource, fields.get("service") or resource.name, fields)
                )
                for type_, path, fields in _iter_link_fields(self.get_spec(resource))
                if self.is_reliable(resource, path)
            ]
        return self._links[resource]

    def find_redirect(self, service: Service) -> Link | None:
        """Return the redirect that sends a service's traffic to a different service."""
        links = self.list_links(self.find_resource("ServiceResolver", service))
        return links[0] if links and links[0].type == "redirect" and links[0].target != service else None

    def find_protocol(self, service: Service) -> Protocol | None:
        """Return the protocol that a service's ServiceDefaults, or else the ProxyDefaults, sets; None if unknown."""
        service_defaults = self.list_resources("ServiceDefaults", service)
        is_declared = bool(service_defaults)
        if is_declared and self.find_resource("ServiceDefaults", service) is None:
            return None
        resources = service_defaults or self._context.objects.list_kind("ProxyDefaults", CONSUL_GROUP)
        if not resources:
            return Protocol("tcp", service, (), is_declared)
        key_path: KeyPath = ("spec", "protocol") if is_declared else ("spec", "config", "protocol")
        value = resources[0].get(*key_path)
        name = str(value or "tcp").lower()
        if len(resources) > 1 or name not in PROTOCOLS or not (value or self.is_reliable(resources[0])):
            return None
        return Protocol(name, service, ((resources[0], key_path),), is_declared)

    def find_target_protocol(self, link: Link, source: Service) -> Protocol | None:
        """Return the protocol that Consul sees at the end of a link. Routes and splits continue into splitters."""
        if link.target is None:
            return None
        return (
            self.find_split_protocol(link.target) if enters_splitter(link, source) else self.find_protocol(link.target)
        )

    def find_chain_protocol(self, service: Service) -> Protocol | None:
        """Return the protocol of a service's whole chain, which intentions and gateways must match."""
        has_router = self.list_resources("ServiceRouter", service)
        return self.find_protocol(service) if has_router else self.find_split_protocol(service)

    def find_split_protocol(self, service: Service) -> Protocol | None:
        """Return the protocol of a service's first split, or its own protocol if it has no splitter."""
        visited: list[Service] = []
        while service not in self._chain_protocols:
            # stays None in a loop
            self._chain_protocols[service] = None
            visited.append(service)
            if not self.list_resources("ServiceSplitter", service):
                self._chain_protocols[service] = self.find_protocol(service)
            elif (links := self.list_links(self.find_resource("ServiceSplitter", service))) and links[0].target:
                if enters_splitter(links[0], service):
                    service = links[0].target
                else:
                    self._chain_protocols[service] = self.find_protocol(links[0].target)
        self._chain_protocols.update(dict.fromkeys(visited, self._chain_protocols[service]))
        return self._chain_protocols[service]


def enters_splitter(link: Link, source: Service) -> bool:
    """Return whether a link continues with its target's splitter, if there is one, instead of its resolver."""
    return not link.subset and (link.type == "route" or (link.type == "split" and link.target != source))


def _iter_link_fields(spec: Mapping[str, Any]) -> Iterator[tuple[Any, KeyPath, Mapping[str, Any]]]:
    for index, route in enumerate(spec.get("routes", ())):
        yield "route", ("spec", "routes", index, "destination"), route.get("destination", {})
    for index, split in enumerate(spec.get("splits", ())):
        yield "split", ("spec", "splits", index), split
    if "redirect" in spec:
        yield "redirect", ("spec", "redirect"), spec["redirect"]
    for subset, failover in spec.get("failover", {}).items():
        for index, target in enumerate(failover.get("targets", ())):
            yield "failover", ("spec", "failover", subset, "targets", index), target
        if not failover.get("targets"):
            yield "failover", ("spec", "failover", subset), failover
