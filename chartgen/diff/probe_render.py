"""Render trial charts, so that two renders that differ in one value show what that value changes.

`Document.reads` would be faster, but it shows neither which field a value changes nor what enabling a feature would
add.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen import render, schema
from chartgen.chart import install_time
from chartgen.findings import Rejected
from chartgen.impact.object_diff import Identity, identity
from chartgen.kubernetes import kube_version
from chartgen.render.document import Answer, Document, resolved
from chartgen.schema import names
from chartgen.schema.facts import Facts
from chartgen.target import Target
from chartgen.values.access_tracking import SetAside


class Trial(NamedTuple):
    """The documents rendered from a set of values, by object identity, and the resolver for their placeholders."""

    documents: Mapping[Identity, Document]
    answer: Answer

    def different(self, other: "Trial") -> dict[Identity, list[Document]]:
        """Map each differing object to its documents: this trial's and the other's, or one if only one trial has it."""
        keys = self.documents.keys() | other.documents.keys()
        documents_by_key = {
            key: [trial.documents[key] for trial in (self, other) if key in trial.documents] for key in keys
        }
        return {key: pair for key, pair in documents_by_key.items() if len(pair) == 1 or pair[0].data != pair[1].data}


def rendered(effective: Mapping[str, Any], target: Target, version: str | None = None, only: str = "") -> Trial | None:
    """Render the effective values, optionally `only` some files. Return None if rendering rejects the values."""
    view = schema.view(schema.complete(effective))
    try:
        documents = render.render(view, Facts(view), only, kube_version.parsed(version)).documents
    except (Rejected, SetAside):
        return None
    answer = install_time.at_install(
        effective, target.release, target.namespace, upgrade=True, chart=names.CHART, version="0.1.0"
    )
    return Trial({installed(document, answer): document for document in documents}, answer)


def installed(document: Document, answer: Answer) -> Identity:
    """Return the identity that a document's object has in the Helm release."""
    group, kind, namespace, name = identity(document.head)
    return group, kind, resolved(namespace, answer), resolved(name, answer)
