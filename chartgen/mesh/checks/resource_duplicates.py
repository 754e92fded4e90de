"""Checks for resources that configure the same thing."""

from collections.abc import Hashable, Iterator, Mapping
from typing import NamedTuple

from chartgen.findings import KeyPath
from chartgen.mesh.check import Problem, check, is_consul_resource
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject
from chartgen.mesh.resources.chains import CHAIN_KINDS, index_chains
from chartgen.mesh.resources.validation import validate_resource
from chartgen.values.tree import get_value

_NAME: KeyPath = ("metadata", "name")
_SINGLETON_KINDS = ("ProxyDefaults", "Mesh", "ExportedServices", "ControlPlaneRequestLimit", "RateLimit")
_UNIQUELY_NAMED_KINDS = (
    *CHAIN_KINDS,
    *("ServiceDefaults", "IngressGateway", "TerminatingGateway", "JWTProvider", "SamenessGroup"),
)


class _UniqueKey(NamedTuple):
    """A name, destination or target that must be unique among the resources of a kind."""

    identity: Hashable
    path: KeyPath
    # completes "another KIND …"
    conflict: str
    hint: str


@check("error", is_consul_resource)
def resource_duplicate(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Two resources configure the same thing, so Consul's admission webhook will reject whichever is applied second.

    Names are unique across Kubernetes namespaces unless Consul namespaces mirror them.
    """
    if (key := _find_unique_key(resource, context)) is None:
        return
    first = context.memoize(_index_unique_keys, resource.kind)[key.identity]
    # with the same name and namespace, the later manifest updates the earlier one
    if (first.name, first.namespace) == (resource.name, resource.namespace):
        return
    message, related = f"another {resource.kind} {key.conflict}", ((first, key.path),)
    if first.name == resource.name and None in (first.namespace, resource.namespace):
        # one file is unlikely to define the same object twice
        if first.document and resource.is_in_files({first.document.name}):
            message += ", unless both are applied to the same namespace"
            yield Problem(message, key.path, key.hint, related=related, is_uncertain=True)
    else:
        # without values, only the Kubernetes namespace tells whether mirroring could separate the two
        may_be_mirrored = index_chains(context).is_mirrored is None and first.namespace != resource.namespace
        is_uncertain = may_be_mirrored and resource.kind in (*_UNIQUELY_NAMED_KINDS, "ServiceIntentions")
        yield Problem(message, key.path, key.hint, related=related, is_uncertain=is_uncertain)


def _index_unique_keys(kind: str, context: MeshContext) -> Mapping[Hashable, MeshObject]:
    """Return the first resource of a kind that has each unique key, preferring resources with a namespace."""
    resources = sorted(context.objects.list_kind(kind, CONSUL_GROUP), key=lambda resource: resource.namespace is None)
    return {key.identity: resource for resource in reversed(resources) if (key := _find_unique_key(resource, context))}


def _find_unique_key(resource: MeshObject, context: MeshContext) -> _UniqueKey | None:
    chains, spec = index_chains(context), validate_resource(resource, context).spec
    if resource.kind in _SINGLETON_KINDS:
        return _UniqueKey((), _NAME, "exists, and a cluster can have only one", "merge them into one resource")
    if resource.kind in _UNIQUELY_NAMED_KINDS and not chains.is_mirrored:
        return _UniqueKey(resource.name, _NAME, "has this name in a different namespace", "merge them, or rename one")
    if resource.kind == "ServiceIntentions" and (name := get_value(spec, ("destination", "name"))):
        namespace = spec["destination"].get("namespace")
        if chains.is_mirrored is False:
            namespace = None
        elif chains.is_mirrored:
            namespace = namespace or chains.get_service(resource).namespace
        hint = "list all sources of a destination in one resource"
        return _UniqueKey((name, namespace), ("spec", "destination", "name"), f"has the destination {name}", hint)
    if resource.kind in ("PeeringAcceptor", "PeeringDialer") and (name := get_value(spec, ("peer", "secret", "name"))):
        path = ("spec", "peer", "secret", "name")
        return _UniqueKey((name, resource.namespace), path, f"uses the Secret {name}", "use one Secret for each peer")
    if resource.kind in ("GatewayPolicy", "CustomGatewayPolicy") and (target := spec.get("targetRef")):
        identity = (resource.namespace, *sorted(target.items()))
        return _UniqueKey(identity, ("spec", "targetRef"), "has the same target", "merge them into one resource")
    return None
