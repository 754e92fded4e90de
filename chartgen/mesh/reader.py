"""Read the objects in the text of a manifest file."""

import re
from collections.abc import Iterator
from itertools import pairwise
from typing import Any, NamedTuple

from chartgen.findings import Finding, KeyPath, Rejected
from chartgen.mesh.documents import Document
from chartgen.mesh.objects import MeshObject

_DOCUMENT_START = re.compile(r"^---(?=\s|$)", re.MULTILINE)


class ManifestFile(NamedTuple):
    """The content of a manifest file."""

    name: str
    objects: tuple[MeshObject, ...]
    # the errors of the documents that could not be parsed
    findings: tuple[Finding, ...] = ()


def read_manifests(name: str, text: str) -> ManifestFile:
    """Parse each document on its own, so that an invalid document does not hide the others."""
    objects: list[MeshObject] = []
    findings: list[Finding] = []
    for document in _split_documents(name, text):
        try:
            objects += _iter_objects(document.parse().data, document, ())
        except Rejected as rejected:
            findings += rejected.diagnostics
    return ManifestFile(name, tuple(objects), tuple(findings))


def _split_documents(name: str, text: str) -> Iterator[Document]:
    starts = (match.start() for match in _DOCUMENT_START.finditer(text))
    line_offset = 0
    for start, end in pairwise(dict.fromkeys((0, *starts, len(text)))):
        yield Document(name, text[start:end], line_offset)
        line_offset += text.count("\n", start, end)


def _iter_objects(data: Any, document: Document, root: KeyPath) -> Iterator[MeshObject]:
    """Yield an object, or the items of a List object."""
    if not isinstance(data, dict) or not isinstance(data.get("kind"), str):
        return
    if data["kind"].endswith("List") and isinstance(data.get("items"), list):
        for index, item in enumerate(data["items"]):
            yield from _iter_objects(item, document, (*root, "items", index))
    else:
        yield MeshObject(data, document, root)
