"""Apply patches to the objects of a chart, in file order.

Extra manifests in the files are added to the chart first. A patch that matches no object, or changes nothing, is an
error.
"""

import hashlib
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import Any, NamedTuple

from chartgen.findings import Finding, KeyPath, Rejected
from chartgen.kubernetes import merge_keys
from chartgen.kubernetes.formats import has_placeholder
from chartgen.kubernetes.pod_template import find_pod_template_path
from chartgen.render.document import ChangedField, Document, drop_nulls
from chartgen.schema import suggest
from chartgen.transforms.json_patch import apply_json_patch
from chartgen.transforms.patch_files import Patch, PatchFile
from chartgen.transforms.strategic_merge import DELETED, PatchError, PatchOrigins, apply_merge_patch
from chartgen.values import tree
from chartgen.values.placeholders import (
    FULL_NAME,
    PLACEHOLDER,
    PLACEHOLDER_START,
    convert_to_go_expression,
    decode_placeholders,
    make_placeholder,
    replace_name_actions,
    replace_placeholders,
)

# the prefix of all object names, unless values override it
_DEFAULT_PREFIX = re.compile(rf"{make_placeholder('.Release.Name')}-consul(?![a-z0-9])")
_IDENTITY: tuple[KeyPath, ...] = (("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace"))


class RemovedObject(NamedTuple):
    """An object that a patch deleted."""

    # the object's index among all objects before patching
    position: int
    document: Document
    # the location of the patch
    mark: ChangedField


class PatchResult(NamedTuple):
    """The objects after patching, the objects that patches deleted, and the errors in the patches."""

    documents: tuple[Document, ...]
    removed: tuple[RemovedObject, ...]
    findings: tuple[Finding, ...]


def apply_patches(
    documents: Sequence[Document], files: Sequence[PatchFile], names: Mapping[str, str] = {}
) -> PatchResult:
    """Add the extra manifests of all files, then apply all patches in order.

    `names` maps Helm expressions to the literal names used in the chart's objects.
    """
    added = (
        replace(document, head=_convert_helm_expressions(document.head, names))
        for file in files
        for document in file.objects
    )
    documents = (*documents, *added)
    # by index, without the deleted objects
    current = dict(enumerate(documents))
    # the marks of each patched object
    marks: dict[int, dict[KeyPath, ChangedField]] = {}
    removed: list[RemovedObject] = []
    findings: list[Finding] = []
    for patch in (patch for file in files for patch in file.patches):
        body = _convert_helm_expressions(patch.body, names)
        try:
            indexes = _find_patch_targets(patch, current)
        except Rejected as rejected:
            findings += rejected.diagnostics
            continue
        unchanged = 0
        for index in indexes:
            document = current[index]
            origins: PatchOrigins = []
            try:
                data = _apply_patch(patch, body, document, origins)
            except Rejected as rejected:
                findings += rejected.diagnostics
                continue
            if data is DELETED:
                removed.append(RemovedObject(index, current.pop(index), _create_changed_field(patch, (), ())))
            elif changed := _map_changed_fields(document.data, data, origins):
                marked = marks.setdefault(index, {mark.path: mark for mark in document.changed_fields})
                for path, patch_path in changed.items():
                    # the newest mark is the last
                    marked.pop(path, None)
                    marked[path] = _create_changed_field(patch, path, patch_path)
                current[index] = replace(document, head=data, text="")
            else:
                unchanged += 1
        if unchanged == len(indexes):
            message = "patch has no effect: the object already has these values"
            findings.append(Finding("patch-changes-nothing", message, spans=(patch.locate(),)))
    for index in marks.keys() & current.keys():
        current[index] = replace(current[index], changed_fields=tuple(marks[index].values()))
    return PatchResult(_update_checksums(current.values(), documents), tuple(sorted(removed)), tuple(findings))


def _create_changed_field(patch: Patch, path: KeyPath, patch_path: KeyPath) -> ChangedField:
    """Return a `ChangedField` for `path`, attributed to the line of `patch_path` in the patch file."""
    span = patch.locate(patch_path)
    return ChangedField(path, f"{span.source}:{span.line}", span)


def _convert_helm_expressions(node: Any, names: Mapping[str, str]) -> Any:
    """Replace Helm expressions such as `{{ .Release.Name }}` in user data with placeholders or literal names."""
    if isinstance(node, str):
        if "{{" not in node:
            return node
        text = replace_placeholders(
            replace_name_actions(node), lambda expression: names.get(expression.text, make_placeholder(expression.text))
        )
        return text if names else _DEFAULT_PREFIX.sub(make_placeholder(FULL_NAME), text)
    if isinstance(node, dict):
        return {
            _convert_helm_expressions(key, names): _convert_helm_expressions(item, names) for key, item in node.items()
        }
    return [_convert_helm_expressions(item, names) for item in node] if isinstance(node, list) else node


def _apply_patch(patch: Patch, body: Any, document: Document, origins: PatchOrigins) -> Any:
    """Return an object's patched data, or `DELETED` if the patch deletes the object. Raise `Rejected` on errors."""
    name = _format_title(document)
    try:
        if patch.is_json:
            patched = apply_json_patch(document.data, body, name, origins)
        else:
            has_merge_keys = merge_keys.is_built_in_api_version(str(document.head.get("apiVersion")))
            patched = apply_merge_patch(document.data, body, document.kind, origins, lists=has_merge_keys)
    except PatchError as error:
        message = error.message if patch.is_json else f"{name}: {error.message}"
        spans = (patch.locate(error.path),)
        finding = Finding("patch-fails", message, spans=spans, found=error.found, expected=error.expected)
        raise Rejected([finding]) from None
    if patched is DELETED:
        return DELETED
    if isinstance(patched, dict) and any(value is None for _, value in tree.walk_tree(body)):
        patched = drop_nulls(patched)
    if not isinstance(patched, dict) or any(
        tree.get_value(patched, path) != tree.get_value(document.data, path) for path in _IDENTITY
    ):
        message = f"a patch cannot change the apiVersion, kind, name or namespace of {name}"
        expected = "the same apiVersion, kind, name and namespace"
        raise Rejected([Finding("patch-renames", message, spans=(patch.locate(),), expected=expected)])
    return patched


def _map_changed_fields(old: Any, new: Any, origins: PatchOrigins) -> dict[KeyPath, KeyPath]:
    """Map the path of each changed field to the path in the patch that changed it."""
    return {
        path: (*patch_path, *path[len(start) :])
        for start, patch_path in origins
        # the contents of a newly added node are attributed to that node
        if not start or tree.get_value(old, start[:-1]) is not None
        for path in _iter_differing_paths(tree.get_value(old, start), tree.get_value(new, start), start)
    }


def _iter_differing_paths(old: Any, new: Any, path: KeyPath) -> Iterator[KeyPath]:
    """Yield the deepest paths at which two values differ."""
    if old is new:
        return
    if isinstance(old, dict) and isinstance(new, dict):
        for key in {**new, **old}:
            yield from _iter_differing_paths(old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) <= len(new):
        for index, item in enumerate(new):
            yield from _iter_differing_paths(tree.get_value(old, (index,)), item, (*path, index))
    elif not tree.is_identical(old, new):
        yield path


# ---------------------------------------------------------------- targets


def _collect_name_aliases(name: str) -> set[str]:
    """Return the names by which a patch can refer to an object, such as `consul-server` and `server`."""
    if PLACEHOLDER_START not in name:
        return {name, name.removeprefix("consul-")}
    bare = PLACEHOLDER.sub("", name).strip("-")
    return {
        PLACEHOLDER.sub("RELEASE-consul", name),
        PLACEHOLDER.sub("consul", name),
        PLACEHOLDER.sub("RELEASE", name),
        bare,
    }


def _format_title(document: Document) -> str:
    return f"{document.kind}/{PLACEHOLDER.sub('RELEASE-consul', document.name)}"


def _find_patch_targets(patch: Patch, documents: Mapping[int, Document]) -> list[int]:
    """Return the indexes of the objects that a patch applies to.

    Raise `Rejected` if no object matches, or if a name without `*` is ambiguous.
    """
    of_kind = {index: document for index, document in documents.items() if document.kind == patch.kind}
    matches = {
        index: document
        for index, document in of_kind.items()
        if any(fnmatchcase(name, patch.name) for name in _collect_name_aliases(document.name))
        and patch.namespace in (None, _get_namespace(document))
    }
    if not matches:
        kinds = sorted({document.kind for document in documents.values()})
        names = sorted({_format_title(document).partition("/")[2] for document in of_kind.values()})
        closest = (
            suggest.find_closest_name(patch.name, names) if names else suggest.find_closest_name(patch.kind, kinds)
        )
        listed = f"objects of this kind: {', '.join(names)}" if names else f"kinds in the chart: {', '.join(kinds)}"
        message = f"patch matches no object: these values render no {patch.kind} named {patch.name}"
        hint = f"did you mean {closest}?" if closest else listed
        raise _create_target_error(patch, "name" if names else "kind", message, f"{patch.kind}/{patch.name}", hint)
    if len(matches) == 1 or "*" in patch.name:
        return [*matches]
    exact = [index for index, document in matches.items() if document.name == patch.name]
    if len(exact) == 1:
        return exact
    candidates = ", ".join(
        f"{_format_title(document)} in {PLACEHOLDER.sub('the release namespace', _get_namespace(document))}"
        for index, document in matches.items()
        if index in exact or not exact
    )
    message = f"ambiguous patch: several objects are named {patch.name}"
    raise _create_target_error(
        patch, "name", message, candidates, "specify the namespace, or use * to patch every match"
    )


def _get_namespace(document: Document) -> str:
    return str(document.head["metadata"].get("namespace") or "")


def _create_target_error(patch: Patch, key: str, message: str, found: str, hint: str) -> Rejected:
    """Create the error for a patch without a unique target, located at the patch's `key`."""
    spans = (patch.source.spans.get((*patch.path, key), patch.locate()),)
    return Rejected([Finding("patch-without-object", message, spans=spans, found=found, hint=hint)])


# ---------------------------------------------------------------- checksums


def _update_checksums(documents: Iterable[Document], before: Iterable[Document]) -> tuple[Document, ...]:
    """Update the checksum annotations of pods that mount a patched ConfigMap or Secret, to restart the pods.

    `before` holds the unpatched documents.
    """
    unpatched = set(before)
    patched = [
        (document.name, _compute_digest(json.dumps(document.data, sort_keys=True)))
        for document in documents
        if document not in unpatched and document.kind in ("ConfigMap", "Secret")
    ]
    return tuple(_update_pod_checksums(document, patched) if patched else document for document in documents)


def _compute_digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()


def _update_pod_checksums(document: Document, patched: Sequence[tuple[str, str]]) -> Document:
    """Mix the digests of the patched ConfigMaps and Secrets that a pod uses into the pod's checksum annotations."""
    template = find_pod_template_path(document.head)
    if template is None:
        return document
    text = json.dumps(tree.get_value(document.head, (*template, "spec")))
    mounted = "".join(digest for name, digest in patched if json.dumps(name) in text)
    annotations_path = (*template, "metadata", "annotations")
    annotations = tree.get_value(document.head, annotations_path)
    # a patch may have given the annotations a wrong type, which the manifest checks report
    if not mounted or not annotations or not (isinstance(annotations, dict) or has_placeholder(annotations)):
        return document
    salted = _salt_checksums(annotations, mounted)
    return (
        document
        if salted == annotations
        else replace(document, head=tree.replace_value(document.head, annotations_path, salted))
    )


def _salt_checksums(annotations: Any, salt: str) -> Any:
    """Mix a salt into each checksum annotation, deferring to Helm if the annotations have install-time values."""
    if isinstance(annotations, str):
        as_map = f"({convert_to_go_expression(annotations)} | fromYaml)"
        return make_placeholder(f'include "consul.saltChecksums" (list {as_map} "{salt}")', plain=True, yields="line")
    return {key: _salt_checksum(value, salt) if "checksum" in key else value for key, value in annotations.items()}


def _salt_checksum(checksum: Any, salt: str) -> str:
    """Return the SHA-256 digest of a checksum and a salt, as a Helm expression if the checksum is install-time."""
    # only the checksum of a ConfigMap with install-time values ends like this
    if any(expression.text.endswith("| sha256sum") for expression in decode_placeholders(str(checksum))):
        return make_placeholder(f'print {convert_to_go_expression(checksum)} "{salt}" | sha256sum')
    return _compute_digest(f"{checksum}{salt}")
