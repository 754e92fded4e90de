"""Checks for what the API server rejects in custom resources."""

from collections.abc import Iterator

from chartgen.findings import Fix, format_path
from chartgen.findings.words import join_words
from chartgen.kubernetes import fields, formats
from chartgen.mesh.check import Problem, check, is_consul_resource
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import CONSUL_GROUP, GATEWAY_GROUP, MeshObject
from chartgen.mesh.resources import definitions
from chartgen.mesh.resources.validation import find_definition, get_api_version, validate_resource
from chartgen.mesh.resources.wording import describe_invalid_value
from chartgen.schema import consul_versions
from chartgen.schema.suggest import find_closest_name

# the value that enables each condition in `templates/crds/component.yaml` for Consul's API group
_ENABLING_VALUES = {"peering": "global.peering.enabled", "consul-api": "global.crds.consulapi.enabled"}


def _can_have_chart_crd(resource: MeshObject) -> bool:
    return resource.group in (CONSUL_GROUP, GATEWAY_GROUP)


def _allow_for_newer_crd(problem: Problem, resource: MeshObject) -> Problem:
    """Make a problem with a Gateway API object uncertain, because other controllers install newer versions of its CRD."""
    return problem._replace(is_uncertain=True) if resource.group == GATEWAY_GROUP else problem


@check("error", _can_have_chart_crd)
def resource_kind_unknown(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The chart has no CRD for this kind and API version, so the API server will reject the resource."""
    if definition := find_definition(resource, context):
        if get_api_version(resource) not in definition.schemas:
            served = [f"{resource.group}/{version}" for version in definition.schemas]
            message = f"the CRD does not serve the API version {get_api_version(resource)}"
            fix = Fix("replace", ("apiVersion",), served[0]) if len(served) == 1 else None
            problem = Problem(message, ("apiVersion",), f"use {join_words(served, 'or')}", fix, at_value=True)
            yield _allow_for_newer_crd(problem, resource)
    elif resource.group == CONSUL_GROUP:
        message = f"Consul {consul_versions.get_current_version().name} has no kind {resource.kind}"
        kinds = [kind for group, kind in definitions.index_definitions() if group == CONSUL_GROUP]
        if first_version := _find_first_version(resource.kind):
            yield Problem(message, ("kind",), f"this kind needs Consul {first_version}", at_value=True)
        elif closest := find_closest_name(resource.kind.replace("-", ""), kinds):
            fix = Fix("replace", ("kind",), closest)
            yield Problem(message, ("kind",), f"did you mean {closest}?", fix, at_value=True)
        else:
            yield Problem(message, ("kind",), "check the kind and the API group", at_value=True)


def _find_first_version(kind: str) -> str:
    """Return the oldest supported Consul version that has a kind, or ""."""
    for version in consul_versions.load_supported_versions():
        with consul_versions.use_consul_version(version):
            if (CONSUL_GROUP, kind) in definitions.index_definitions():
                return version
    return ""


@check("error", is_consul_resource)
def resource_crd_disabled(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The values do not install the CRD of this kind, so the API server will reject the resource."""
    definition = find_definition(resource, context)
    if definition is not None and not definitions.is_enabled(definition, context):
        key = _ENABLING_VALUES.get(definition.crd.when)
        if key is None or not context.values["connectInject"]["enabled"]:
            key = "connectInject.enabled"
        elif definition.crd.when == "consul-api" and context.facts.openshift:
            key = "global.openshift.crds.consulapi.enabled"
        message = f"the values do not install the CRD {definition.crd.name}"
        yield Problem(message, ("kind",), f"set {key} to true in the Helm values", at_value=True)


@check("error", _can_have_chart_crd)
def resource_field_unknown(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """The CRD has no such field. kubectl will reject the resource; other clients apply it without the field."""
    for problem in validate_resource(resource, context).unknown_fields:
        yield _allow_for_newer_crd(problem, resource)


@check("error", _can_have_chart_crd)
def resource_field_invalid(resource: MeshObject, context: MeshContext) -> Iterator[Problem]:
    """A field is missing, has the wrong type or violates the CRD's schema, so the API server will reject the resource."""
    yield from validate_resource(resource, context).invalid_fields
    if find_definition(resource, context) is not None:
        yield from _check_metadata(resource)


def _check_metadata(resource: MeshObject) -> Iterator[Problem]:
    path = ("metadata", "name")
    name = resource.get(*path)
    if not resource.name:
        yield Problem("metadata.name is required", path, "add name")
    elif isinstance(name, str) and (expected := formats.dns_subdomain(name)):
        yield describe_invalid_value(path, name, expected)
    if resource.name:
        for finding in fields.validate_object(resource.data):
            message = f"{format_path(finding.path)}: {finding.message}"
            yield Problem(message, finding.path, "correct the field", expected=finding.expected)
