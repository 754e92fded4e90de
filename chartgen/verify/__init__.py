"""Checks the rendered objects of a chart: their references to each other, and what Kubernetes refuses."""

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
    """Everything that is wrong with the objects of a chart.

    `merged` has the user's values, where text with YAML is replaced by its content. `removed` has the places of the patches that
    removed objects, by the objects' names. With `schemas`, this includes what the strict schemas of that version of Kubernetes
    refuse (without a version: the newest).
    """
    if refused.has_malformed_object(rendered.documents, version):
        # the other checks rely on the types of fields
        return refused.check(rendered.documents, merged, version)
    broken = refused.broken(rendered.documents, version)
    readable = [document for document in rendered.documents if document not in broken]
    found = references.check(rendered.documents, merged, rendered.secrets, broken, removed)
    found += network.check(readable)
    found += refused.check(rendered.documents, merged, version)
    found += images.check(readable, merged)
    found += clusters.in_restricted_namespace(readable, merged)
    found += clusters.on_openshift(rendered.documents, merged, version)
    if schemas:
        found += admission.check(rendered.documents, version, merged)
    return found
