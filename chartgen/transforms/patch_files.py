"""Read patch files: strategic merge patches, JSON patches (RFC 6902), and extra manifests to add to the chart."""

import hashlib
import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from chartgen import values
from chartgen.findings import Finding, KeyPath, Rejected, Span
from chartgen.kubernetes import fields
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.formats import has_placeholder
from chartgen.render.document import ChangedField, Document, drop_nulls
from chartgen.schema import suggest
from chartgen.secrets.findings import redact_findings
from chartgen.transforms.json_patch import get_pointer_keys
from chartgen.values import files, source, tree
from chartgen.values.source import Source

_PATCHES, _OBJECTS = "patches", "objects"
_KEYS = ("kind", "name", "namespace", "merge", "json")
_PATCH_EXAMPLE = "such as {kind: StatefulSet, name: server, merge: {spec: …}}"
_OBJECT_EXAMPLE = "such as {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {…}}"
# the file in the chart's `templates/` that contains the objects
OBJECTS_FILE = "objects.yaml"
# metadata that only the API server sets, and that it rejects in a new object
_SERVER_SET_FIELDS = ("resourceVersion", "uid")


class Patch(NamedTuple):
    """A strategic merge patch or JSON patch for the objects that match a kind and a name."""

    kind: str
    # may contain `*`
    name: str
    # None matches any namespace
    namespace: str | None
    # a partial object to merge or, if `is_json` is true, a list of JSON patch operations
    body: Any
    is_json: bool
    # the location of the patch in `source`
    path: KeyPath
    source: Source

    def locate(self, path: KeyPath = ()) -> Span:
        """Return the location of a path in the body, or of its nearest ancestor with a known location."""
        full_path = (*self.path, "json" if self.is_json else "merge", *path)
        spans = self.source.spans
        return next(spans[ancestor] for ancestor in tree.iter_ancestors(full_path) if ancestor in spans)


class PatchFile(NamedTuple):
    """A parsed `--patches` file."""

    patches: tuple[Patch, ...]
    # the content of the file
    text: str
    # the digest of `text`
    sha256: str
    # the extra manifests that the file adds to the chart
    objects: tuple[Document, ...] = ()
    source: Source = Source("", {})


def read_patch_file(path: str) -> PatchFile:
    """Read a file with a `patches` list, an `objects` list, or both. Raise `Rejected` with all of its errors."""
    data = files.read_input(path)
    return parse_patch_file(source.read_text(data, path), files.decode_text(data, path).removeprefix("\ufeff"))


def parse_patch_file(parsed: Source, text: str) -> PatchFile:
    """Validate a parsed patch file and return its patches and objects. Raise `Rejected` with all errors in it."""
    if "kind" in parsed.data:
        message = "expected a patch file, but found a Kubernetes object"
        expected = f"the object as an item of the {_OBJECTS} list"
        raise Rejected(redact_findings([create_input_error(parsed, ("kind",), message, expected=expected)], [text]))
    errors = [
        create_input_error(parsed, (key,), f"unknown section {key}", expected=f"{_PATCHES} or {_OBJECTS}")
        for key in parsed.data
        if key not in (_PATCHES, _OBJECTS)
    ]
    if _PATCHES in parsed.data or _OBJECTS not in parsed.data:
        errors += _validate_section(parsed, _PATCHES, _PATCH_EXAMPLE, _validate_patch)
    if _OBJECTS in parsed.data:
        errors += _validate_section(parsed, _OBJECTS, _OBJECT_EXAMPLE, _validate_object)
    if errors:
        raise Rejected(redact_findings(errors, [text], [parsed.data]))
    patches = tuple(_create_patch(parsed, (_PATCHES, index)) for index in range(len(parsed.data.get(_PATCHES, ()))))
    objects = tuple(
        _create_extra_manifest(parsed, (_OBJECTS, index)) for index in range(len(parsed.data.get(_OBJECTS, ())))
    )
    return PatchFile(patches, text, hashlib.sha256(text.encode()).hexdigest(), objects, parsed)


def _create_patch(parsed: Source, path: KeyPath) -> Patch:
    entry = tree.get_value(parsed.data, path)
    is_json = "json" in entry
    body = entry["json" if is_json else "merge"]
    return Patch(entry["kind"], entry["name"], entry.get("namespace"), body, is_json, path, parsed)


def _validate_section(
    parsed: Source, key: str, example: str, check: Callable[[Source, KeyPath, Any], Iterable[Finding]]
) -> Iterator[Finding]:
    """Report a section that is not a nonempty list, or else the findings of `check` for each entry."""
    entries = parsed.data.get(key)
    if not isinstance(entries, list) or not entries:
        yield create_input_error(parsed, (key,), f"{key} must be a nonempty list", expected=example)
        return
    for index, entry in enumerate(entries):
        yield from check(parsed, (key, index), entry)


def _validate_object(parsed: Source, path: KeyPath, entry: Any) -> Iterator[Finding]:
    for field_path, message, expected in _iter_object_errors(entry):
        yield create_input_error(parsed, (*path, *field_path), message, "bad-object", expected=expected)


def create_input_error(parsed: Source, path: KeyPath, message: str, code: str = "bad-patch", **details: Any) -> Finding:
    """Create an error finding in a patch or digests file.

    The finding points to the value if `found` is passed, and otherwise to the key.
    """
    spans = values.find_value_spans(path, (parsed,)) if "found" in details else values.find_key_spans(path, (parsed,))
    return Finding(code, message, path=path, spans=spans or (Span(parsed.name, 0, 0),), **details)


def _validate_patch(parsed: Source, path: KeyPath, entry: Any) -> Iterator[Finding]:
    """Report a patch's unknown keys, missing target, and malformed `merge` or `json` body."""
    if not isinstance(entry, dict):
        yield create_input_error(parsed, path, "a patch must be a map", expected=_PATCH_EXAMPLE)
        return
    for key in entry:
        if key not in _KEYS:
            yield create_input_error(parsed, (*path, key), f"unknown patch key {key}", expected=", ".join(_KEYS))
    for key in ("kind", "name"):
        if not isinstance(entry.get(key), str) or not entry[key]:
            yield create_input_error(
                parsed, (*path, key), f"patch must specify the {key} of its target", expected=_PATCH_EXAMPLE
            )
    if not isinstance(entry.get("namespace", ""), str):
        yield create_input_error(
            parsed, (*path, "namespace"), "namespace must be a string", found=str(entry["namespace"])
        )
    if ("merge" in entry) == ("json" in entry):
        yield create_input_error(
            parsed, path, "patch must have exactly one of `merge` and `json`", expected=_PATCH_EXAMPLE
        )
    elif "merge" in entry:
        if not isinstance(entry["merge"], dict) or not entry["merge"]:
            yield create_input_error(
                parsed, (*path, "merge"), "`merge` must be a partial object", expected="a nonempty map"
            )
    elif not isinstance(entry["json"], list) or not entry["json"]:
        example = "such as [{op: add, path: /spec/x, value: 1}]"
        yield create_input_error(parsed, (*path, "json"), "`json` must be a list of operations", expected=example)
    else:
        yield from _validate_operations(parsed, (*path, "json"), entry["json"])


def _validate_operations(parsed: Source, path: KeyPath, operations: list[Any]) -> Iterator[Finding]:
    """Report JSON patch operations that are malformed or have an invalid JSON pointer."""
    import jsonpatch
    import jsonpointer

    for index, operation in enumerate(operations):
        try:
            if not isinstance(operation, dict):
                raise jsonpatch.InvalidJsonPatch("an operation must be a map")
            jsonpatch.JsonPatch([operation])
            for key in get_pointer_keys(operation):
                if not isinstance(operation.get(key), str):
                    raise jsonpatch.InvalidJsonPatch(f"`{key}` must be a string")
                jsonpointer.JsonPointer(operation[key])
            if operation["op"] in ("add", "replace", "test") and "value" not in operation:
                raise jsonpatch.InvalidJsonPatch(f"{operation['op']} requires `value`")
        except (jsonpatch.JsonPatchException, jsonpointer.JsonPointerException) as error:
            yield create_input_error(
                parsed,
                (*path, index),
                f"invalid JSON patch operation: {error}",
                expected="op (add, remove, replace, move, copy or test), path, and value or from",
            )


# ---------------------------------------------------------------- objects


def _iter_object_errors(entry: Any) -> Iterator[tuple[KeyPath, str, str]]:
    """Yield the path, message and expected value for each reason why an entry is not a valid object."""
    if not isinstance(entry, dict):
        yield (), "an object must be a map", _OBJECT_EXAMPLE
        return
    for key in ("apiVersion", "kind"):
        if not isinstance(entry.get(key), str) or not entry[key]:
            yield (key,), f"object is missing {key}", _OBJECT_EXAMPLE
    if str(entry.get("kind")).endswith("List") and "items" in entry:
        yield ("kind",), "List objects are not supported", f"each item listed separately under {_OBJECTS}"
        return
    yield from _iter_kind_errors(str(entry.get("apiVersion")), str(entry.get("kind")))
    metadata = get_map(entry, "metadata")
    if not isinstance(metadata.get("name"), str) or not metadata["name"]:
        is_other_type = metadata.get("name") not in (None, "")
        yield (
            ("metadata", "name"),
            "metadata.name must be a nonempty string",
            "a quoted string" if is_other_type else _OBJECT_EXAMPLE,
        )
    if not isinstance(metadata.get("namespace", ""), (str, type(None))):
        yield ("metadata", "namespace"), "namespace must be a string", "a quoted string"
    for key in ("labels", "annotations"):
        if not isinstance(metadata.get(key), (dict, type(None))):
            yield ("metadata", key), f"{key} must be a map", "a map of strings"
    for key in _SERVER_SET_FIELDS:
        if key in metadata:
            expected = "the object without the fields that the API server sets"
            yield ("metadata", key), f"metadata.{key} must not be set on a new object", expected


def _iter_kind_errors(api_version: str, kind: str) -> Iterator[tuple[KeyPath, str, str]]:
    """Yield an error for an unknown kind in a built-in API version, or a built-in kind with a wrong API version."""
    known = fields.index_built_in_kinds()
    if kind in known.get(api_version, ()) or has_placeholder(api_version) or has_placeholder(kind):
        return
    versions = [version for version, kinds in known.items() if kind in kinds]
    elsewhere = " or ".join(versions)
    if api_version in known:
        # normalize Unicode lookalikes of ASCII letters
        closest = suggest.find_closest_name(unicodedata.normalize("NFKC", kind), known[api_version])
        expected = f"apiVersion: {elsewhere}" if elsewhere else closest or ", ".join(known[api_version])
        yield ("kind",), f"{api_version} has no kind {kind}", expected
    # the groups of custom resources have a dot in their names
    elif elsewhere and (
        re.fullmatch(r"([^./]+/)?v\d+", api_version) or suggest.find_closest_name(api_version, versions)
    ):
        yield ("apiVersion",), f"unknown apiVersion {api_version}", elsewhere


def _create_extra_manifest(parsed: Source, path: KeyPath) -> Document:
    """Create the document for the extra manifest at a path in a patch file."""
    data = parsed.data[path[0]][path[1]]
    spans = {key_path[len(path) :]: span for key_path, span in parsed.spans.items() if key_path[: len(path)] == path}
    mark = ChangedField((), f"{spans[()].source}:{spans[()].line}", spans[()])
    return Document(drop_nulls(data), OBJECTS_FILE, changed_fields=(mark,), field_spans=spans)
