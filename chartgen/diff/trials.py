"""Renders the chart of given values, so that two charts which differ in one value show what this value changes.

`Document.reads` would be quicker, but does not know which field a value changes, nor what a switch would add.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen import render, schema
from chartgen.changes.changes import Identity, identity
from chartgen.chart import install_time
from chartgen.findings import Rejected
from chartgen.render.document import Answer, Document, resolved
from chartgen.schema import kube_version, names
from chartgen.schema.facts import Facts
from chartgen.target import Target


class Trial(NamedTuple):
    """The documents that some values produce, by the objects in the release, and the values of the placeholders in them."""

    documents: Mapping[Identity, Document]
    answer: Answer

    def different(self, other: "Trial") -> dict[Identity, list[Document]]:
        """The documents of each object that differs: the one here and the other, or a single one if only one chart has it."""
        keys = self.documents.keys() | other.documents.keys()
        found = {key: [each.documents[key] for each in (self, other) if key in each.documents] for key in keys}
        return {key: both for key, both in found.items() if len(both) == 1 or both[0].data != both[1].data}


def rendered(effective: Mapping[str, Any], target: Target, version: str | None = None, only: str = "") -> Trial | None:
    """What some values produce, or `only` some files of it; None if a value does not fit the others."""
    view = schema.view(schema.complete(effective))
    try:
        documents = render.render(view, Facts(view), only, kube_version.parsed(version)).documents
    except Rejected:
        return None
    answer = install_time.at_install(
        effective, target.release, target.namespace, upgrade=True, chart=names.CHART, version="0.1.0"
    )
    return Trial({installed(document, answer): document for document in documents}, answer)


def installed(document: Document, answer: Answer) -> Identity:
    """The identity of an object in the release."""
    group, kind, namespace, name = identity(document.head)
    return group, kind, resolved(namespace, answer), resolved(name, answer)
