"""Validate a chart's rendered objects: their references to each other, and whether Kubernetes accepts them."""

from collections.abc import Mapping

from chartgen.findings import Finding, Span
from chartgen.render import Rendered
from chartgen.values import Merged
from chartgen.verify import admission, clusters, images, network, references, refused


def check(
    rendered: Rendered,
    merged: Merged,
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
    if refused.has_malformed_object(rendered.documents, version):
        # the other checks rely on the types of fields
        return refused.check(rendered.documents, merged, version)
    broken = refused.broken(rendered.documents, version)
    readable = [document for document in rendered.documents if document not in broken]
    findings = references.check(rendered.documents, merged, rendered.secrets, broken, removed)
    findings += network.check(readable)
    findings += refused.check(rendered.documents, merged, version)
    findings += images.check(readable, merged)
    findings += clusters.in_restricted_namespace(readable, merged)
    findings += clusters.on_openshift(rendered.documents, merged, version)
    if schemas:
        findings += admission.check(rendered.documents, version, merged)
    return findings
