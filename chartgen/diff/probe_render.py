"""Render trial charts, so that two renders that differ in one value show what that value changes.

`Document.reads` would be faster, but it shows neither which field a value changes nor what enabling a feature would
add.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen import render, schema
from chartgen.chart import install_time
from chartgen.findings import Rejected
from chartgen.impact.object_diff import ObjectIdentity, get_identity
from chartgen.kubernetes import kube_version
from chartgen.render.document import Document, ExpressionEvaluator, resolve_placeholders
from chartgen.schema import names
from chartgen.schema.facts import Facts
from chartgen.target import Target
from chartgen.values.access_tracking import InvalidValueError


class TrialRender(NamedTuple):
    """The documents of a trial render, by object identity, and the evaluator for their placeholders."""

    documents: Mapping[ObjectIdentity, Document]
    evaluate: ExpressionEvaluator

    def find_changed_documents(self, other: "TrialRender") -> dict[ObjectIdentity, list[Document]]:
        """Map each object that differs between two renders to its documents: two if it is in both renders, else one."""
        keys = self.documents.keys() | other.documents.keys()
        documents_by_key = {
            key: [trial.documents[key] for trial in (self, other) if key in trial.documents] for key in keys
        }
        return {key: pair for key, pair in documents_by_key.items() if len(pair) == 1 or pair[0].data != pair[1].data}


def render_trial(
    effective: Mapping[str, Any], target: Target, version: str | None = None, only: str = ""
) -> TrialRender | None:
    """Render the effective values, or return None if rendering fails.

    `version` is the Kubernetes version. `only` limits rendering to files whose names contain that string.
    """
    view = schema.create_values_view(schema.fill_removed_defaults(effective))
    try:
        documents = render.render_components(
            view, Facts(view), only, kube_version.parse_kube_version(version)
        ).documents
    except (Rejected, InvalidValueError):
        return None
    answer = install_time.make_install_evaluator(
        effective, target.release, target.namespace, upgrade=True, chart=names.CHART_NAME, version="0.1.0"
    )
    return TrialRender({resolve_identity(document, answer): document for document in documents}, answer)


def resolve_identity(document: Document, answer: ExpressionEvaluator) -> ObjectIdentity:
    """Return a document's object identity, with the placeholders in its name and namespace resolved."""
    group, kind, namespace, name = get_identity(document.head)
    return group, kind, resolve_placeholders(namespace, answer), resolve_placeholders(name, answer)
