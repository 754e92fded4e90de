"""Reads files of patches: strategic merges and JSON patches (RFC 6902), and objects that are added to the chart."""

import hashlib
import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from chartgen import values
from chartgen.adjust.json_patch import pointers
from chartgen.findings import Finding, Path, Rejected, Span
from chartgen.kubernetes import fields
from chartgen.kubernetes.formats import unknown
from chartgen.kubernetes.parts import part
from chartgen.render.document import Document, Mark, without_nulls
from chartgen.schema import suggest
from chartgen.secrets.findings import redact_findings
from chartgen.values import files, source, tree
from chartgen.values.source import Source

_PATCHES, _OBJECTS = "patches", "objects"
_KEYS = ("kind", "name", "namespace", "merge", "json")
_EXAMPLE = "such as {kind: StatefulSet, name: server, merge: {spec: …}}"
_OBJECT = "such as {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {…}}"
# the file in the chart's `templates/` that contains the objects
OBJECTS_FILE = "objects.yaml"
# what only an API server writes, and refuses in a new object
_BY_SERVER = ("resourceVersion", "uid")


class Patch(NamedTuple):
    """A patch for the objects with a kind and a name, which may contain `*`.

    `body` is the part of an object to merge in, or a list of JSON patch operations. `path` is the patch's place in the source.
    """

    kind: str
    name: str
    namespace: str | None
    body: Any
    is_json: bool
    path: Path
    source: Source

    def span(self, path: Path = ()) -> Span:
        """The place of a part of the body, or of the nearest part above it with a known place."""
        whole = (*self.path, "json" if self.is_json else "merge", *path)
        spans = self.source.spans
        return next(spans[each] for each in tree.upwards(whole) if each in spans)


class Patches(NamedTuple):
    """The patches in a file, its text, and the objects that it adds to the chart."""

    patches: tuple[Patch, ...]
    text: str
    sha256: str
    objects: tuple[Document, ...] = ()
    source: Source = Source("", {})


def read(path: str) -> Patches:
    """The patches and objects in a file, in lists with the keys `patches` and `objects`. Raises Rejected with all errors in it."""
    data = files.read(path)
    return of(source.read_text(data, path), files.decoded(data, path).removeprefix("\ufeff"))


def of(read: Source, text: str) -> Patches:
    """The patches and objects in a source. Raises Rejected as `read` does."""
    if "kind" in read.data:
        message = "this is an object, not a file of patches"
        expected = f"the object as an entry of the list {_OBJECTS}"
        raise Rejected(redact_findings([error_at(read, ("kind",), message, expected=expected)], [text]))
    wrong = [
        error_at(read, (key,), f"there is no section {key}", expected=f"{_PATCHES} or {_OBJECTS}")
        for key in read.data
        if key not in (_PATCHES, _OBJECTS)
    ]
    if _PATCHES in read.data or _OBJECTS not in read.data:
        wrong += _listed_errors(read, _PATCHES, _EXAMPLE, _bad)
    if _OBJECTS in read.data:
        wrong += _listed_errors(read, _OBJECTS, _OBJECT, _bad_object)
    if wrong:
        raise Rejected(redact_findings(wrong, [text], [read.data]))
    patches = tuple(_patch(read, (_PATCHES, number)) for number in range(len(read.data.get(_PATCHES, ()))))
    objects = tuple(_object(read, (_OBJECTS, number)) for number in range(len(read.data.get(_OBJECTS, ()))))
    return Patches(patches, text, hashlib.sha256(text.encode()).hexdigest(), objects, read)


def _patch(read: Source, path: Path) -> Patch:
    entry = tree.at(read.data, path)
    is_json = "json" in entry
    body = entry["json" if is_json else "merge"]
    return Patch(entry["kind"], entry["name"], entry.get("namespace"), body, is_json, path, read)


def _listed_errors(
    read: Source, key: str, example: str, check: Callable[[Source, Path, Any], Iterable[Finding]]
) -> Iterator[Finding]:
    """The errors in a list of the file, and in each of its entries."""
    listed = read.data.get(key)
    if not isinstance(listed, list) or not listed:
        yield error_at(read, (key,), f"{key} must be a list of {key}", expected=example)
        return
    for number, entry in enumerate(listed):
        yield from check(read, (key, number), entry)


def _bad_object(read: Source, path: Path, entry: Any) -> Iterator[Finding]:
    for place, message, expected in _object_errors(entry):
        yield error_at(read, (*path, *place), message, "bad-object", expected=expected)


def error_at(read: Source, path: Path, message: str, code: str = "bad-patch", **details: Any) -> Finding:
    """An error in a file for `chartgen build`: at the value if it says what was `found`, else at its key."""
    spans = values.value_spans_of(path, (read,)) if "found" in details else values.spans_of(path, (read,))
    return Finding(code, message, path=path, spans=spans or (Span(read.name, 0, 0),), **details)


def _bad(read: Source, path: Path, entry: Any) -> Iterator[Finding]:
    """The errors in the format of a patch."""
    if not isinstance(entry, dict):
        yield error_at(read, path, "a patch must be a map", expected=_EXAMPLE)
        return
    for key in entry:
        if key not in _KEYS:
            yield error_at(read, (*path, key), f"a patch cannot have the key {key}", expected=", ".join(_KEYS))
    for key in ("kind", "name"):
        if not isinstance(entry.get(key), str) or not entry[key]:
            yield error_at(read, (*path, key), f"a patch needs the {key} of its object", expected=_EXAMPLE)
    if not isinstance(entry.get("namespace", ""), str):
        yield error_at(read, (*path, "namespace"), "a namespace must be text", found=str(entry["namespace"]))
    if ("merge" in entry) == ("json" in entry):
        yield error_at(read, path, "a patch needs either merge or json", expected=_EXAMPLE)
    elif "merge" in entry:
        if not isinstance(entry["merge"], dict) or not entry["merge"]:
            yield error_at(read, (*path, "merge"), "merge must be a part of an object", expected="a map with keys")
    elif not isinstance(entry["json"], list) or not entry["json"]:
        yield error_at(
            read, (*path, "json"), "json must be a list of operations", expected="such as [{op: add, path: /spec/x, value: 1}]"
        )  # fmt: skip
    else:
        yield from _bad_operations(read, (*path, "json"), entry["json"])


def _bad_operations(read: Source, path: Path, operations: list[Any]) -> Iterator[Finding]:
    import jsonpatch
    import jsonpointer

    for number, operation in enumerate(operations):
        try:
            if not isinstance(operation, dict):
                raise jsonpatch.InvalidJsonPatch("an operation must be a map")
            jsonpatch.JsonPatch([operation])
            for key in pointers(operation):
                if not isinstance(operation.get(key), str):
                    raise jsonpatch.InvalidJsonPatch(f"it needs a text `{key}`")
                jsonpointer.JsonPointer(operation[key])
        except (jsonpatch.JsonPatchException, jsonpointer.JsonPointerException) as error:
            yield error_at(
                read, (*path, number), f"this is not a valid JSON patch operation: {error}",
                expected="op (add, remove, replace, move, copy or test), path, and value or from",
            )  # fmt: skip


# ---------------------------------------------------------------- objects


def _object_errors(entry: Any) -> Iterator[tuple[Path, str, str]]:
    """What an entry lacks to be an object: the path, the message, and what is expected there."""
    if not isinstance(entry, dict):
        yield (), "an object must be a map", _OBJECT
        return
    for key in ("apiVersion", "kind"):
        if not isinstance(entry.get(key), str) or not entry[key]:
            yield (key,), f"an object needs its {key}", _OBJECT
    if str(entry.get("kind")).endswith("List") and "items" in entry:
        yield ("kind",), "this is a list of objects", f"each of its items as an entry of {_OBJECTS}"
        return
    yield from _unknown_kind(str(entry.get("apiVersion")), str(entry.get("kind")))
    metadata = part(entry, "metadata")
    if not isinstance(metadata.get("name"), str) or not metadata["name"]:
        is_other_type = metadata.get("name") not in (None, "")
        yield ("metadata", "name"), "an object needs a name", "text, in quotes" if is_other_type else _OBJECT
    if not isinstance(metadata.get("namespace", ""), (str, type(None))):
        yield ("metadata", "namespace"), "a namespace must be text", "text, in quotes"
    for key in ("labels", "annotations"):
        if not isinstance(metadata.get(key), (dict, type(None))):
            yield ("metadata", key), f"{key} must be a map", "a map of text"
    for key in _BY_SERVER:
        if key in metadata:
            expected = "the object without what a cluster added to it"
            yield ("metadata", key), f"a new object cannot have a {key}", expected


def _unknown_kind(api_version: str, kind: str) -> Iterator[tuple[Path, str, str]]:
    """A kind that Kubernetes does not have in this version of one of its own groups."""
    known = fields.kinds()
    if kind in known.get(api_version, ()) or unknown(api_version) or unknown(kind):
        return
    versions = [version for version, kinds in known.items() if kind in kinds]
    elsewhere = " or ".join(versions)
    if api_version in known:
        # letters of other scripts can look like those of a kind
        near = suggest.closest(unicodedata.normalize("NFKC", kind), known[api_version])
        expected = f"apiVersion: {elsewhere}" if elsewhere else near or ", ".join(known[api_version])
        yield ("kind",), f"{api_version} has no kind {kind}", expected
    # the groups of custom resources have a dot in their names
    elif elsewhere and (re.fullmatch(r"([^./]+/)?v\d+", api_version) or suggest.closest(api_version, versions)):
        yield ("apiVersion",), f"Kubernetes has no {api_version}", elsewhere


def _object(read: Source, path: Path) -> Document:
    """The object at a path of a file."""
    data = read.data[path[0]][path[1]]
    spans = {place[len(path) :]: span for place, span in read.spans.items() if place[: len(path)] == path}
    mark = Mark((), f"{spans[()].source}:{spans[()].line}", spans[()])
    return Document(without_nulls(data), OBJECTS_FILE, marks=(mark,), written=spans)
