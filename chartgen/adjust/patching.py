"""Applies patches to the objects of a chart, in the order of their files.

The objects in the files are added to the chart first. A patch that matches no object, or changes nothing, is an error.
"""

import hashlib
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from chartgen.adjust.json_patch import operated
from chartgen.adjust.merge import GONE, Origins, PatchFails, merged
from chartgen.adjust.patches import Patch, Patches
from chartgen.findings import Finding, Path, Rejected
from chartgen.kubernetes import merge_keys
from chartgen.kubernetes.pod_template import template_path
from chartgen.render.document import Document, Mark, without_nulls
from chartgen.schema import suggest
from chartgen.values import tree
from chartgen.values.placeholders import (
    FULL_NAME,
    OPEN,
    PLACEHOLDER,
    expressions,
    go_text,
    placeholder,
    replaced,
    with_names,
)

# the start of all names, unless values give a different one
_USUAL_NAME = re.compile(rf"{placeholder('.Release.Name')}-consul(?![a-z0-9])")
_IDENTITY: tuple[Path, ...] = (("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace"))


class Gone(NamedTuple):
    """An object that a patch deleted, its index among all objects, and the patch."""

    place: int
    document: Document
    mark: Mark


class Patched(NamedTuple):
    """The patched objects, the deleted ones, and the errors in the patches."""

    documents: tuple[Document, ...]
    gone: tuple[Gone, ...]
    findings: tuple[Finding, ...]


def applied(documents: Sequence[Document], files: Sequence[Patches], names: Mapping[str, str] = {}) -> Patched:
    """Adds the objects of all files, then applies all patches, one after the other.

    `names` has the values of Helm expressions that the chart's own objects have as text.
    """
    added = (replace(each, head=_named(each.head, names)) for file in files for each in file.objects)
    documents = (*documents, *added)
    # by number, without the deleted ones
    current = dict(enumerate(documents))
    # the marks of each patched object
    marks: dict[int, dict[Path, Mark]] = {}
    gone: list[Gone] = []
    findings: list[Finding] = []
    for patch in (patch for file in files for patch in file.patches):
        body = _named(patch.body, names)
        try:
            places = _matching(patch, current)
        except Rejected as rejected:
            findings += rejected.diagnostics
            continue
        unchanged = 0
        for place in places:
            document = current[place]
            origins: Origins = []
            try:
                data = _patched(patch, body, document, origins)
            except Rejected as rejected:
                findings += rejected.diagnostics
                continue
            if data is GONE:
                gone.append(Gone(place, current.pop(place), _mark(patch, (), ())))
            elif changed := _changed(document.data, data, origins):
                marked = marks.setdefault(place, {mark.path: mark for mark in document.marks})
                for path, part in changed.items():
                    # the newest mark is the last
                    marked.pop(path, None)
                    marked[path] = _mark(patch, path, part)
                current[place] = replace(document, head=data, text="")
            else:
                unchanged += 1
        if unchanged == len(places):
            message = "this patch changes nothing: the object already has these values"
            findings.append(Finding("patch-changes-nothing", message, spans=(patch.span(),)))
    for place in marks.keys() & current.keys():
        current[place] = replace(current[place], marks=tuple(marks[place].values()))
    return Patched(_with_new_checksums(current.values(), documents), tuple(sorted(gone)), tuple(findings))


def _mark(patch: Patch, path: Path, part: Path) -> Mark:
    """The mark of a field that a part of the patch changed."""
    span = patch.span(part)
    return Mark(path, f"{span.source}:{span.line}", span)


def _named(node: Any, names: Mapping[str, str]) -> Any:
    """Data of a user, with Helm expressions such as `{{ .Release.Name }}` written as in the chart's objects."""
    if isinstance(node, str):
        if "{{" not in node:
            return node
        text = replaced(with_names(node), lambda each: names.get(each.text, placeholder(each.text)))
        return text if names else _USUAL_NAME.sub(placeholder(FULL_NAME), text)
    if isinstance(node, dict):
        return {_named(key, names): _named(item, names) for key, item in node.items()}
    return [_named(item, names) for item in node] if isinstance(node, list) else node


def _patched(patch: Patch, body: Any, document: Document, origins: Origins) -> Any:
    """The data of an object with a patch applied; GONE if the patch deletes it. Raises Rejected."""
    name = _readable(document)
    try:
        if patch.is_json:
            after = operated(document.data, body, name, origins)
        else:
            has_merge_keys = merge_keys.is_built_in(str(document.head.get("apiVersion")))
            after = merged(document.data, body, document.kind, origins, lists=has_merge_keys)
    except PatchFails as failed:
        message = failed.what if patch.is_json else f"{name}: {failed.what}"
        spans = (patch.span(failed.path),)
        fails = Finding("patch-fails", message, spans=spans, found=failed.found, expected=failed.expected)
        raise Rejected([fails]) from None
    if after is GONE:
        return GONE
    if isinstance(after, dict) and any(value is None for _, value in tree.walk(body)):
        after = without_nulls(after)
    if not isinstance(after, dict) or any(tree.at(after, path) != tree.at(document.data, path) for path in _IDENTITY):
        message = f"a patch cannot change the kind or name of {name}"
        expected = "the same apiVersion, kind, name and namespace"
        raise Rejected([Finding("patch-renames", message, spans=(patch.span(),), expected=expected)])
    return after


def _changed(old: Any, new: Any, origins: Origins) -> dict[Path, Path]:
    """The fields that differ, each with the part of the patch that it comes from."""
    return {
        path: (*part, *path[len(start) :])
        for start, part in origins
        # what is in a new part belongs to it
        if not start or tree.at(old, start[:-1]) is not None
        for path in _different(tree.at(old, start), tree.at(new, start), start)
    }


def _different(old: Any, new: Any, path: Path) -> Iterator[Path]:
    """The deepest paths at which the data differ."""
    if old is new:
        return
    if isinstance(old, dict) and isinstance(new, dict):
        for key in {**new, **old}:
            yield from _different(old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) <= len(new):
        for number, item in enumerate(new):
            yield from _different(tree.at(old, (number,)), item, (*path, number))
    elif not tree.same(old, new):
        yield path


# ---------------------------------------------------------------- targets


def _possible_names(name: str) -> set[str]:
    """The names by which a patch can refer to an object: with the release called RELEASE or consul, or without the release."""
    if OPEN not in name:
        return {name, name.removeprefix("consul-")}
    bare = PLACEHOLDER.sub("", name).strip("-")
    return {
        PLACEHOLDER.sub("RELEASE-consul", name),
        PLACEHOLDER.sub("consul", name),
        PLACEHOLDER.sub("RELEASE", name),
        bare,
    }


def _readable(document: Document) -> str:
    return f"{document.kind}/{PLACEHOLDER.sub('RELEASE-consul', document.name)}"


def _matching(patch: Patch, documents: Mapping[int, Document]) -> list[int]:
    """The numbers of the objects that a patch applies to. Raises Rejected if there is no such object, or more than one."""
    of_kind = {number: each for number, each in documents.items() if each.kind == patch.kind}
    found = {
        number: each
        for number, each in of_kind.items()
        if any(fnmatchcase(name, patch.name) for name in _possible_names(each.name))
        and patch.namespace in (None, _namespace(each))
    }
    if not found:
        kinds = sorted({each.kind for each in documents.values()})
        names = sorted({_readable(each).partition("/")[2] for each in of_kind.values()})
        near = suggest.closest(patch.name, names) if names else suggest.closest(patch.kind, kinds)
        listed = f"objects of this kind: {', '.join(names)}" if names else f"kinds in the chart: {', '.join(kinds)}"
        message = f"with these values the chart has no {patch.kind} {patch.name}"
        hint = f"did you mean {near}?" if near else listed
        raise _rejected(patch, "name" if names else "kind", message, f"{patch.kind}/{patch.name}", hint)
    if len(found) == 1 or "*" in patch.name:
        return [*found]
    exact = [number for number, each in found.items() if each.name == patch.name]
    if len(exact) == 1:
        return exact
    places = ", ".join(
        f"{_readable(each)} in {PLACEHOLDER.sub('the release’s namespace', _namespace(each))}"
        for number, each in found.items()
        if number in exact or not exact
    )
    message = f"several objects have the name {patch.name}"
    raise _rejected(patch, "name", message, places, "add the namespace, or use * to patch all of them")


def _namespace(document: Document) -> str:
    return str(document.head["metadata"].get("namespace") or "")


def _rejected(patch: Patch, key: str, message: str, found: str, hint: str) -> Rejected:
    spans = (patch.source.spans.get((*patch.path, key), patch.span()),)
    return Rejected([Finding("patch-without-object", message, spans=spans, found=found, hint=hint)])


# ---------------------------------------------------------------- checksums


def _with_new_checksums(documents: Iterable[Document], before: Iterable[Document]) -> tuple[Document, ...]:
    """The documents with new checksums in the annotations of pods that mount a patched ConfigMap or Secret, so that the pods are
    replaced. `before` are the documents without patches."""
    unpatched = set(before)
    patched = {
        document.name: _digest(json.dumps(document.data, sort_keys=True))
        for document in documents
        if document not in unpatched and document.kind in ("ConfigMap", "Secret")
    }
    return tuple(_with_checksums(document, patched) if patched else document for document in documents)


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def _with_checksums(document: Document, patched: Mapping[str, str]) -> Document:
    template = template_path(document.head)
    if template is None:
        return document
    text = json.dumps(tree.at(document.head, (*template, "spec")))
    mounted = "".join(digest for name, digest in patched.items() if json.dumps(name) in text)
    place = (*template, "metadata", "annotations")
    annotations = tree.at(document.head, place)
    if not mounted or not annotations:
        return document
    salted = _salt_checksums(annotations, mounted)
    return document if salted == annotations else replace(document, head=tree.replaced(document.head, place, salted))


def _salt_checksums(annotations: Any, salt: str) -> Any:
    """Mix a salt into each checksum annotation. Helm does that wherever install-time values are involved."""
    if isinstance(annotations, str):
        as_map = f"({go_text(annotations)} | fromYaml)"
        return placeholder(f'include "consul.saltChecksums" (list {as_map} "{salt}")', plain=True, yields="line")
    return {key: _salt_checksum(value, salt) if "checksum" in key else value for key, value in annotations.items()}


def _salt_checksum(checksum: Any, salt: str) -> str:
    # only the checksum of a ConfigMap with install-time values ends like this
    if any(expression.text.endswith("| sha256sum") for expression in expressions(str(checksum))):
        return placeholder(f'print {go_text(checksum)} "{salt}" | sha256sum')
    return _digest(f"{checksum}{salt}")
