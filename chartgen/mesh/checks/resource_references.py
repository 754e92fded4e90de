"""Checks for resources that depend on a gateway or on another resource."""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.findings import KeyPath, format_path
from chartgen.findings.words import join_words
from chartgen.mesh.check import Problem, check, match_kinds
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject
from chartgen.mesh.resources.chains import index_chains
from chartgen.mesh.resources.field_rules import list_matches
from chartgen.mesh.resources.validation import validate_resource
from chartgen.schema import consul_versions
from chartgen.values.tree import get_value

_NAME: KeyPath = ("metadata", "name")
_GATEWAY_SECTIONS = {"IngressGateway": "ingressGateways", "TerminatingGateway": "terminatingGateways"}


def _list_fields(pattern: str, resource: MeshObject, context: MeshContext) -> list[tuple[KeyPath, Any]]:
    return list_matches(pattern, validate_resource(resource, context).spec, ("spec",))


def _get_gateway_name(gateway: MeshObject, context: MeshContext) -> str:
    """Return the name of the gateway that a resource configures."""
    return str(get_value(validate_resource(gateway, context).spec, ("deployment", "gatewayName")) or gateway.name)


def _index_deployed_gateways(section: str, context: MeshContext) -> Mapping[str, Any]:
    """Return the entries of a section's `gateways` by name, or nothing if the section is disabled."""
    gateways = context.values[section]["gateways"] if context.values[section]["enabled"] else ()
    return {gateway.get("name"): gateway for gateway in gateways or ()}


@check("error", match_kinds("TerminatingGateway"))
def terminating_gateways_disabled(_: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Since Consul 2.0, a TerminatingGateway is synced only if `terminatingGateways.enabled` is true.

    Otherwise Kubernetes accepts the resource, but it never gets a status.
    """
    if consul_versions.is_consul_at_least("2.0") and not context.facts.terminating_gateways:
        message = "it will never be synced, because the values do not enable terminating gateways"
        yield Problem(message, ("kind",), "set terminatingGateways.enabled to true in the Helm values", at_value=True)


@check("warning", match_kinds(*_GATEWAY_SECTIONS))
def gateway_not_deployed(gateway: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The values deploy no gateway with this name, so the resource has no effect unless one is deployed elsewhere."""
    section, name = _GATEWAY_SECTIONS[gateway.kind], _get_gateway_name(gateway, context)
    deployed = context.memoize(_index_deployed_gateways, section)
    if name in deployed or gateway.get("spec", "deployment", "enabledDeployment"):
        return
    if deployed:
        hint = f"rename the resource to {join_words(deployed, 'or')}, or add the name to {section}.gateways"
        yield Problem(f"the values deploy no gateway named {name}", _NAME, hint, at_value=True)
    # otherwise terminating-gateways-disabled reports it
    elif gateway.kind == "IngressGateway" or not consul_versions.is_consul_at_least("2.0"):
        hint = f"set {section}.enabled to true, and list {name} in {section}.gateways"
        yield Problem(f"the values deploy no gateway named {name}", _NAME, hint, at_value=True)


@check("warning", match_kinds("IngressGateway"))
def listener_port_not_exposed(gateway: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The ingress gateway's Service does not have this port, so clients cannot reach the listener through it."""
    if (entry := context.memoize(_index_deployed_gateways, "ingressGateways").get(gateway.name)) is None:
        return
    default_ports = context.values["ingressGateways"]["defaults"]["service"]["ports"]
    ports = [port.get("port") for port in (entry.get("service") or {}).get("ports") or default_ports or ()]
    for path, port in _list_fields("listeners[].port", gateway, context):
        if port not in ports:
            hint = "add it to the gateway's service.ports in the Helm values"
            expected = join_words(ports, "or") if ports else ""
            yield Problem(f"the gateway's Service has no port {port}", path, hint, expected=expected, at_value=True)


@check("error", match_kinds("TerminatingGateway"))
def gateway_name_conflict(gateway: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """An ingress gateway and a terminating gateway have the same name, so Consul will reject one of them."""
    chains, name = index_chains(context), _get_gateway_name(gateway, context)
    for other in context.objects.list_named("IngressGateway", name, CONSUL_GROUP)[:1]:
        if chains.get_service(other).namespace == chains.get_service(gateway).namespace:
            message = f"an IngressGateway is also named {name}"
            yield Problem(message, _NAME, "rename one of the gateways", related=((other, _NAME),))


@check("warning", match_kinds("ServiceDefaults", "ProxyDefaults", "Mesh"))
def mesh_gateway_not_deployed(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The resource sends traffic through a local mesh gateway, but the values deploy none."""
    patterns = ("meshGateway.mode", "upstreamConfig.defaults|overrides[].meshGateway.mode")
    for pattern in (*patterns, "peering.peerThroughMeshGateways"):
        for path, value in _list_fields(pattern, resource, context):
            if value in ("local", True) and not context.facts.mesh_gateway:
                message = (
                    f"{format_path(path)} needs a mesh gateway for traffic to other datacenters, partitions or peers,"
                    " but the values deploy none"
                )
                yield Problem(message, path, "set meshGateway.enabled to true, unless another release deploys one")


@check("error", match_kinds("ServiceIntentions"))
def jwt_provider_missing(intentions: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The intentions name a JWTProvider that does not exist, so Consul will reject them."""
    for pattern in ("jwt.providers[].name", "sources[].permissions[].jwt.providers[].name"):
        for path, name in _list_fields(pattern, intentions, context):
            if name and not context.objects.find("JWTProvider", name, None, CONSUL_GROUP):
                hint = "add it, unless it exists elsewhere"
                yield Problem(f"no JWTProvider is named {name}", path, hint, at_value=True, is_from_absence=True)


@check("warning", match_kinds("ServiceDefaults", "ProxyDefaults"))
def permissive_mtls_not_allowed(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul rejects a change to `mutualTLSMode: permissive` unless the Mesh resource allows it.

    A service that is already permissive stays so.
    """
    if resource.get("spec", "mutualTLSMode") != "permissive":
        return
    path = ("spec", "allowEnablingPermissiveMutualTLS")
    meshes = context.objects.list_kind("Mesh", CONSUL_GROUP)
    if not any(mesh.get(*path) for mesh in meshes):
        message = "Consul will reject a change to permissive mode, because no Mesh resource allows it"
        hint = "set spec.allowEnablingPermissiveMutualTLS to true in the Mesh resource"
        yield Problem(message, ("spec", "mutualTLSMode"), hint, related=tuple((mesh, path) for mesh in meshes[:1]))


@check("warning", match_kinds("SamenessGroup"))
def sameness_groups_overlap(group: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """A partition or peer can be a member of only one sameness group, so Consul may reject one of the groups."""
    for path, name in _list_fields("members[].partition|peer", group, context):
        other, other_path = context.memoize(_index_group_members)[path[-1], name]
        if name and other.name != group.name:
            message = f"the {path[-1]} {name} is also a member of {other.name}"
            yield Problem(message, path, "remove it from one of the groups", related=((other, other_path),))


def _index_group_members(context: MeshContext) -> Mapping[tuple[str | int, str], tuple[MeshObject, KeyPath]]:
    """Return the first mention of each member, by its type and name."""
    return {
        (path[-1], name): (group, path)
        for group in reversed(context.objects.list_kind("SamenessGroup", CONSUL_GROUP))
        for path, name in _list_fields("members[].partition|peer", group, context)
    }
