"""Checks for what Consul's webhooks and servers reject within one resource, and for duplicates."""

from collections.abc import Callable, Hashable, Iterator, Mapping
from typing import NamedTuple

from chartgen.findings import Fix, KeyPath, format_path
from chartgen.mesh.check import Problem, check, is_consul_resource
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, MeshObject
from chartgen.mesh.resources import field_rules
from chartgen.mesh.resources.chains import CHAIN_KINDS, index_chains
from chartgen.mesh.resources.field_functions import get_partition
from chartgen.mesh.resources.validation import validate_resource
from chartgen.rules.image_versions import is_enterprise_image
from chartgen.values.tree import get_value

_NAME: KeyPath = ("metadata", "name")
_SINGLETON_KINDS = ("ProxyDefaults", "Mesh", "ExportedServices", "ControlPlaneRequestLimit", "RateLimit")
_UNIQUELY_NAMED_KINDS = (
    *CHAIN_KINDS,
    *("ServiceDefaults", "IngressGateway", "TerminatingGateway", "JWTProvider", "SamenessGroup"),
)


class RequiredFeature(NamedTuple):
    """A configuration of the Helm values that a field needs."""

    is_enabled: Callable[[MeshContext], bool]
    name: str
    hint: str


def _has_global_config_token(context: MeshContext) -> bool:
    if not (context.facts.partitions and context.facts.acls):
        return True
    token = context.values["connectInject"]["globalConfigACLToken"]
    return bool(token["secretName"] and token["secretKey"])


# the values of `needs` in field rules, except `enterprise`
FEATURES: Mapping[str, RequiredFeature] = {
    "namespaces": RequiredFeature(
        lambda context: context.facts.namespaces,
        "Consul namespaces, which the values do not enable",
        "remove the field; with Consul Enterprise, you can set global.enableConsulNamespaces instead",
    ),
    "partitions": RequiredFeature(
        lambda context: context.facts.partitions,
        "admin partitions, which the values do not enable",
        "remove the field; with Consul Enterprise, you can set global.adminPartitions.enabled instead",
    ),
    "default-partition": RequiredFeature(
        lambda context: get_partition(context) in ("", "default"),
        "the default admin partition",
        "remove the field, or apply the resource in the cluster of the default partition",
    ),
    "explicit-default-partition": RequiredFeature(
        # the webhook of older charts does not check the partition
        lambda context: context.is_chart_before("1.0.0") or get_partition(context) == "default",
        "admin partitions to be enabled, with the partition name default",
        "",
    ),
    "global-config-token": RequiredFeature(
        _has_global_config_token,
        "connectInject.globalConfigACLToken when ACLs and admin partitions are enabled",
        "set its secretName and secretKey in the Helm values",
    ),
}


@check("error", is_consul_resource)
def resource_rejected(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Consul's admission webhook will reject the resource, so applying it will fail."""
    name = field_rules.load_rule_file(resource.kind).get("name")
    if name and resource.name != name:
        hint = f"rename it; a cluster has only one {resource.kind}"
        yield Problem(
            f"the webhook will reject it: the name must be {name}",
            _NAME,
            hint,
            Fix("replace", _NAME, name),
            at_value=True,
        )
    for problem in field_rules.apply_rules(resource, context).problems["webhook"]:
        yield problem._replace(message=f"the webhook will reject it: {problem.message}")


@check("error", is_consul_resource)
def resource_not_synced(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Kubernetes will accept the resource, but Consul will reject it, so it will have no effect.

    A new resource stays at `Synced=False`. After a change, Consul keeps the previous configuration.
    """
    problems = field_rules.apply_rules(resource, context).problems
    rejected_paths = {problem.path for problem in problems["webhook"]}
    for problem in problems["consul"]:
        if problem.path not in rejected_paths:
            yield problem._replace(message=f"Consul will not sync it: {problem.message}")


@check("error", is_consul_resource)
def resource_feature_disabled(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """A field needs a feature that the values do not enable, so Consul's admission webhook will reject the resource."""
    for use in field_rules.apply_rules(resource, context).feature_uses:
        feature = FEATURES.get(use.feature)
        if feature is not None and resource.get(*use.path) != [] and not feature.is_enabled(context):
            message = f"the webhook will reject it: {_describe_field(use.path)} needs {feature.name}"
            yield Problem(message, use.path, use.hint or feature.hint)


@check("warning", is_consul_resource)
def resource_needs_enterprise(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """Only Consul Enterprise accepts this kind or field, and the server image is not named as an Enterprise image.

    With Community Edition servers, the resource will stay at `Synced=False`.
    """
    for use in field_rules.apply_rules(resource, context).feature_uses:
        if use.feature == "enterprise" and _has_community_servers(context):
            message = f"{_describe_field(use.path)} needs Consul Enterprise"
            yield Problem(message, use.path, "remove it, or set global.image to a Consul Enterprise image")


def _describe_field(path: KeyPath) -> str:
    return "this kind" if path == ("spec",) else format_path(path)


def _has_community_servers(context: MeshContext) -> bool:
    global_values = context.values["global"]
    if not context.facts.server or context.facts.namespaces or global_values["enterpriseLicense"]["secretName"]:
        return False
    return not is_enterprise_image(str(context.values["server"]["image"] or global_values["image"]))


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
        if first.document and resource.is_in_file(first.document.name):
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
