"""Validate a chart's rendered objects: their references to each other, and whether Kubernetes accepts them."""

from collections.abc import Mapping

from chartgen.findings import Finding, Span
from chartgen.manifests import api_validation, images, network_policies, openshift, pod_security, references
from chartgen.render import RenderResult
from chartgen.values import MergedValues


def check_rendered_objects(
    rendered: RenderResult,
    merged: MergedValues,
    version: tuple[int, int] | None,
    removed: Mapping[str, Span] = {},
    *,
    schemas: bool = False,
) -> list[Finding]:
    """Run all checks on the rendered objects of a chart.

    `merged` holds the user's values, with embedded YAML strings parsed. `removed` maps the name of each object that a
    patch removed to the location of that patch. With `schemas`, also validate against the strict schemas of the
    Kubernetes `version` (default: the newest).
    """
    from_templates = (document for document in rendered.documents if not document.field_spans)
    if api_validation.has_malformed_object(from_templates, version):
        # the other checks rely on the types of fields
        return api_validation.check_api_constraints(rendered.documents, merged, version)
    broken = api_validation.find_invalid_extra_manifests(rendered.documents, version)
    readable = [document for document in rendered.documents if document not in broken]
    findings = references.check_object_references(rendered.documents, merged, rendered.secrets, broken, removed)
    findings += network_policies.check_network_policies(readable)
    findings += api_validation.check_api_constraints(rendered.documents, merged, version)
    findings += images.check_image_compatibility(readable, merged)
    findings += pod_security.check_pod_security(readable, merged)
    findings += openshift.check_openshift_crds(rendered.documents, merged, version)
    if schemas:
        # imported lazily: few runs ask for the strict schemas
        from chartgen.manifests import strict_schemas

        findings += strict_schemas.check_strict_schemas(rendered.documents, version, merged)
    return findings
