"""Read the objects in the text of a manifest file."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import pairwise
from typing import Any, NamedTuple

from chartgen.discovery import declarations
from chartgen.findings import Finding, KeyPath, Rejected, Span
from chartgen.mesh.documents import Document
from chartgen.mesh.objects import MeshObject
from chartgen.values.yaml_text import FORBIDDEN_CHARACTER

_DOCUMENT_START = re.compile(r"^---(?=\s|$)", re.MULTILINE)
# kubectl also reads JSON objects that follow each other, as jq prints them
_JSON_DOCUMENT_START = re.compile(r"(?<=\}\n)\{")
# Vault's annotations hold Go templates too, so braces alone make a template only of a file that is not valid YAML
_HELM_EXPRESSION = re.compile(r"""\{\{[^{}\n]*(?:\.(?:Values|Release|Chart)\b|\b(?:include|template) ")""")
_TEMPLATE_SYNTAX = re.compile(r"\{\{|\{%|[$%]\{|<%")
# `${NAME}` or `%{name}`, but not the directives of a Terraform template
_VARIABLE = re.compile(r"\$\{[^{}\n]*\}|%\{(?!else|end)\w+\}")
# a variable at the start of a line may expand to any number of keys
_LEADING_VARIABLE = re.compile(r"^[ \t]*[$%]\{", re.MULTILINE)


class ManifestFile(NamedTuple):
    """The content of a manifest file."""

    name: str
    objects: tuple[MeshObject, ...] = ()
    # the errors of the documents that could not be parsed
    findings: tuple[Finding, ...] = ()
    # the valid documents, including those without an object
    documents: tuple[Document, ...] = ()
    # whether the file must be rendered first, as by Helm; it then has no objects
    is_template: bool = False


def read_manifests(name: str, text: str) -> ManifestFile:
    """Parse each document on its own, so that an invalid document does not hide the others."""
    if _HELM_EXPRESSION.search(text):
        return ManifestFile(name, is_template=True)
    objects: list[MeshObject] = []
    findings: list[Finding] = []
    documents: list[Document] = []
    for document in split_documents(name, text):
        try:
            objects += _iter_objects(document.parse().data, document, ())
            documents.append(document)
        except Rejected as rejected:
            errors = _find_certain_errors(document, rejected.diagnostics)
            if not errors:
                return ManifestFile(name, is_template=True)
            findings += errors
    return ManifestFile(name, tuple(objects), tuple(findings), tuple(documents))


def _find_certain_errors(document: Document, errors: Sequence[Finding]) -> Sequence[Finding]:
    """Return the syntax errors of an invalid document, or none if rendering it as a template may resolve them."""
    if not _TEMPLATE_SYNTAX.search(document.text):
        return errors
    text = _VARIABLE.sub("x", document.text)
    if _TEMPLATE_SYNTAX.search(text) or _LEADING_VARIABLE.search(document.text):
        return ()
    if re.search(FORBIDDEN_CHARACTER, text):
        return errors
    try:
        replace(document, text=text).parse()
    except Rejected as rejected:
        is_doubtful = any(_is_near_variable(document, span) for error in rejected.diagnostics for span in error.spans)
        return () if is_doubtful else rejected.diagnostics
    return ()


def _is_near_variable(document: Document, span: Span) -> bool:
    """Return whether a location's line or the line before it has a variable, not counting blank lines and comments."""
    lines = document.text.split("\n")[: span.line - document.line_offset]
    content = [line for line in lines if line.strip() and not line.lstrip().startswith("#")]
    return any(map(_VARIABLE.search, content[-2:]))


def has_objects(text: str) -> bool:
    """Return whether a text holds Kubernetes objects, even if it is a template or has syntax errors."""
    if not declarations.can_hold_objects(text):
        return False
    is_json = text.lstrip("\ufeff \r\n").startswith(('{"', "{\n", "{\r", "{ "))
    # JSON values may have the keys of an object at any depth
    return (not is_json and declarations.has_object_keys(text)) or any(iter_valid_objects(text))


def iter_valid_objects(text: str) -> Iterator[MeshObject]:
    """Yield the objects of the documents that can be parsed, parsing only as many documents as needed."""
    for document in split_documents("", text):
        with suppress(Rejected):
            yield from _iter_objects(document.parse().data, document, ())


def split_documents(name: str, text: str) -> Iterator[Document]:
    """Yield each document of a text, with LF line endings."""
    text = text.removeprefix("\ufeff").replace("\r\n", "\n")
    separator = _JSON_DOCUMENT_START if text.startswith("{") and "\n---" not in text else _DOCUMENT_START
    starts = (match.start() for match in separator.finditer(text))
    line_offset = 0
    for start, end in pairwise(dict.fromkeys((0, *starts, len(text)))):
        yield Document(name, text[start:end], line_offset)
        line_offset += text.count("\n", start, end)


def _iter_objects(data: Any, document: Document, root: KeyPath) -> Iterator[MeshObject]:
    """Yield an object, or the items of a List object."""
    if not isinstance(data, dict) or not isinstance(data.get("kind"), str) or "apiVersion" not in data:
        return
    if data["kind"].endswith("List") and isinstance(data.get("items"), list):
        for index, item in enumerate(data["items"]):
            yield from _iter_objects(item, document, (*root, "items", index))
    else:
        yield MeshObject(data, document, root)
