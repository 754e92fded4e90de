"""What a chart runs and what it requires, for a Helm release and namespace named `consul`."""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from chartgen.chart.requirements import Requirements, derive_requirements
from chartgen.diagram import mermaid
from chartgen.network import topology
from chartgen.render.document import Document, ExpressionEvaluator, resolve_placeholders
from chartgen.schema.names import CHART_NAME


class Overview(NamedTuple):
    """The parts of a chart's README.md that are derived from its objects."""

    # in Mermaid syntax
    diagram: str
    requirements: Requirements


def derive_overview(
    documents: Iterable[Document], values: Mapping[str, Any], evaluate: ExpressionEvaluator
) -> Overview:
    """Derive the overview, with the defaults of install-time values. Raise `Rejected` if `evaluate` does."""
    objects = [resolve_placeholders(_select_fields(document), evaluate) for document in documents]
    diagram = mermaid.render_mermaid(
        topology.derive_topology([data for data in objects if data["kind"] in topology.KINDS])
    )
    return Overview(diagram, derive_requirements(objects, values, CHART_NAME, CHART_NAME))


def _select_fields(document: Document) -> Mapping[str, Any]:
    """Return the fields of an object that the overview reads. Most objects matter only by name."""
    head = document.head
    if document.kind in topology.KINDS or "spec" in head:
        return head
    metadata = {"name": document.name, "namespace": head["metadata"].get("namespace")}
    return {key: head.get(key) for key in ("apiVersion", "kind", "imagePullSecrets")} | {"metadata": metadata}
