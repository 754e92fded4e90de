"""Checks for what Consul's webhooks and servers reject within one resource."""

from collections.abc import Callable, Iterator, Mapping
from typing import NamedTuple

from chartgen.findings import Fix, KeyPath, format_path
from chartgen.mesh.check import Problem, check, is_consul_resource
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.resources import field_rules
from chartgen.mesh.resources.field_functions import get_partition
from chartgen.rules.image_versions import is_enterprise_image

_NAME: KeyPath = ("metadata", "name")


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
