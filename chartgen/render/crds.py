"""Read the pregenerated CRDs.

`templates/crds/<kind>.yaml` is written by hand in the notation of `docs/contributing/crds.md`. `make generate` expands
it to `templates/crds/_expanded/<Consul version>/<output file>`, with an index for each Consul version. An unchanged CRD
is stored only in the directory of the first version that has it.

Most CRDs have the chart's labels (`app`, `chart`, `heritage`, `release`, `component: crd`) and their own
`CrdFile.labels`, which together replace `@LABELS@` in the text. Some CRDs of the group gateway.networking.k8s.io have
only their own labels, which are already in the text: HTTPRoute and ReferenceGrant for Consul 2.0, and all five since
2.1. `global.extraLabels` does not apply to CRDs.
"""

import json
from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple

from chartgen.render import scalar
from chartgen.render.document import Document
from chartgen.schema import bundled_paths

SOURCE_DIRECTORY = bundled_paths.TEMPLATES / "crds"
EXPANDED_DIRECTORY = SOURCE_DIRECTORY / "_expanded"
LABELS_LINE = "  labels: @LABELS@"


class CrdFile(NamedTuple):
    """A pregenerated CRD."""

    # the file name in the chart's `templates/`
    file: str
    name: str
    kind: str
    # the name of a condition in `templates/crds/component.yaml`
    when: str
    # the YAML text, which may have `@LABELS@` in place of the labels
    text: str
    # the labels to add to the chart's standard labels
    labels: Mapping[str, str]


@cache
def load_crds(consul_version: str) -> tuple[CrdFile, ...]:
    """Return all CRDs of a Consul version. They are read once per process, without parsing any YAML."""
    index = json.loads((EXPANDED_DIRECTORY / consul_version / "index.json").read_text("utf-8"))
    return tuple(
        CrdFile(text=EXPANDED_DIRECTORY.joinpath(entry.pop("folder"), entry["file"]).read_text("utf-8"), **entry)
        for entry in index
    )


def build_crd_document(crd: CrdFile, labels: Mapping[str, Any]) -> Document:
    """Return a CRD as a document, with the chart's `labels`."""
    head = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": crd.name},
    }
    text = crd.text.replace("@LABELS@", scalar.format_inline_json({**labels, **crd.labels}))
    return Document(head, crd.file, text=text)
