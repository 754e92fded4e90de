"""Compute the objects that `kustomize build` produces, keeping the locations of their keys."""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from chartgen.discovery.declarations import KUSTOMIZATION_NAMES
from chartgen.discovery.label_selectors import matches_selector_string
from chartgen.findings import KeyPath, Rejected, Span
from chartgen.kubernetes import merge_keys
from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items
from chartgen.mesh.documents import Document
from chartgen.mesh.objects import MeshObject, PatchEntry
from chartgen.mesh.reader import ManifestFile, read_manifests
from chartgen.transforms import json_patch, strategic_merge
from chartgen.values import tree

_PATCH_FIELDS = ("patchesStrategicMerge", "patches", "patchesJson6902")
# these fields can change any object in ways that are not emulated
_UNSUPPORTED_FIELDS = ("replacements", "transformers", "vars")
_CLUSTER_KINDS = ("Namespace", "CustomResourceDefinition")


class Kustomization:
    """A kustomization file. Its paths are relative to the current directory."""

    def __init__(self, document: Document) -> None:
        """Raise `Rejected` if the document is not valid YAML."""
        self.document, self.directory = document, posixpath.dirname(document.name) or "."
        self.data = as_map(document.parse().data)

    def list_items(self, *fields: str) -> list[Any]:
        return [item for field in fields for _, item in iter_list_items(self.data, field)]

    def resolve(self, path: str) -> str:
        return posixpath.normpath(posixpath.join(self.directory, path))

    def list_paths(self, *fields: str) -> list[str]:
        """Return the files and directories in these lists, whose items are paths or have the key `path`."""
        paths = (item.get("path") if isinstance(item, dict) else item for item in self.list_items(*fields))
        return [self.resolve(path) for path in paths if isinstance(path, str) and "\n" not in path]

    def list_inputs(self) -> list[str]:
        """Return the resources, components and patch files."""
        return self.list_paths("bases", "resources", "components", *_PATCH_FIELDS)

    def list_patch_files(self) -> list[str]:
        return self.list_paths(*_PATCH_FIELDS)


class KustomizeBuilder:
    """Builds kustomizations. Remote resources and generators are omitted."""

    def __init__(self, read_text: Callable[[str], str | None], load_file: Callable[[str], ManifestFile]) -> None:
        self._read_text, self._load_file = read_text, load_file
        self._kustomizations: dict[str, Kustomization | None] = {}
        self._built: dict[str, list[MeshObject]] = {}

    def find_kustomization(self, directory: str) -> Kustomization | None:
        """Return the kustomization in a directory, or None if it has no valid one."""
        if directory not in self._kustomizations:
            self._kustomizations[directory] = next(self._iter_kustomizations(directory), None)
        return self._kustomizations[directory]

    def _iter_kustomizations(self, directory: str) -> Iterator[Kustomization]:
        for name in (posixpath.normpath(posixpath.join(directory, name)) for name in KUSTOMIZATION_NAMES):
            try:
                kustomization = Kustomization(Document(name, text)) if (text := self._read_text(name)) else None
            except Rejected:
                continue
            # Flux's Kustomization objects are often in files of the same name
            if kustomization is not None and "spec" not in kustomization.data:
                yield kustomization

    def collect_inputs(self, directory: str) -> set[str]:
        """Return the files and directories that a kustomization includes, directly or not."""
        inputs: set[str] = set()
        pending = [directory]
        while pending:
            if kustomization := self.find_kustomization(pending.pop()):
                added = {kustomization.document.name, *kustomization.list_inputs()} - inputs
                inputs |= added
                pending += (name for name in added if not name.endswith((".yaml", ".yml", ".json")))
        return inputs

    def build(self, name: str) -> list[MeshObject]:
        """Return the objects of a kustomization's directory or of a manifest file."""
        if name not in self._built:
            # a kustomization that includes itself gets nothing from the cycle
            self._built[name] = []
            kustomization = self.find_kustomization(name)
            self._built[name] = self._apply(kustomization, []) if kustomization else [*self._load_file(name).objects]
        return self._built[name]

    def _apply(
        self, kustomization: Kustomization, objects: list[MeshObject], parents: tuple[str, ...] = ()
    ) -> list[MeshObject]:
        """Return `objects` and the kustomization's resources, with its components, patches and metadata applied."""
        names = kustomization.list_paths("bases", "resources")
        resources = (object_ for name in names for object_ in self.build(name))
        objects = [*_mark_duplicates(dict.fromkeys((*objects, *resources)), {*names})]
        for name in kustomization.list_paths("components"):
            if name not in parents and (component := self.find_kustomization(name)):
                objects = self._apply(component, objects, (*parents, name))
        for field in _PATCH_FIELDS:
            for index, entry in enumerate(kustomization.list_items(field)):
                location = kustomization.document.locate((field, index))
                objects = self._apply_patch_entry(entry, location, kustomization, objects)
        accounts = {object_.name for object_ in objects if object_.kind == "ServiceAccount"}
        return [_set_metadata(object_, kustomization, accounts) for object_ in objects]

    def _apply_patch_entry(
        self, entry: Any, location: Span, kustomization: Kustomization, objects: list[MeshObject]
    ) -> list[MeshObject]:
        fields = entry if isinstance(entry, dict) else {"patch" if "\n" in str(entry) else "path": entry}
        target = get_map(fields, "target")
        if "patch" in fields:
            patches = read_manifests(kustomization.document.name, str(fields["patch"]))
        else:
            name = kustomization.resolve(str(fields.get("path")))
            patches = read_manifests(name, self._read_text(name) or "")
        if not patches.documents or patches.findings:
            return [_mark_incomplete(object_) if _is_target(object_, target) else object_ for object_ in objects]
        for document in patches.documents:
            patch = document.parse().data
            # the lines of an inline patch are not those of its file
            origin = None if "patch" in fields else document
            patched = (
                _apply_patch(object_, patch, origin, location)
                if _is_target(object_, target or _get_implied_target(patch))
                else object_
                for object_ in objects
            )
            objects = [object_ for object_ in patched if object_ is not None] if patch else objects
        return objects


def _mark_duplicates(objects: Iterable[MeshObject], listed_files: set[str]) -> Iterator[MeshObject]:
    """Yield the objects, marking those that the listed files repeat.

    Objects of nested kustomizations are not compared, because those may rename them in ways that are not emulated.
    """
    first_objects: dict[tuple[str, ...], MeshObject] = {}
    for object_ in objects:
        first = object_
        if object_.document and object_.document.name in listed_files and object_.written is None:
            identity = (str(object_.get("apiVersion")), object_.kind, object_.namespace or "default", object_.name)
            first = first_objects.setdefault(identity, object_) if object_.get("metadata", "name") else object_
        if first is object_:
            yield object_
        else:
            duplicate = object_.derive(object_.data)
            duplicate.duplicate_of = first
            yield duplicate


def _get_implied_target(patch: Any) -> Mapping[str, Any]:
    """Return the target that a strategic merge patch names."""
    metadata = get_map(patch, "metadata")
    names = {"kind": as_map(patch).get("kind"), "name": metadata.get("name")}
    return {"namespace": metadata.get("namespace")} | {key: re.escape(str(name)) for key, name in names.items()}


def _is_target(object_: MeshObject, target: Mapping[str, Any]) -> bool:
    """Return whether an object matches the target of a patch."""
    written = object_.written or object_
    candidates: Mapping[str, Iterable[str]] = {
        "group": (object_.group,),
        "kind": (object_.kind,),
        "name": (object_.name, written.name),
        "namespace": (object_.namespace or "default", written.namespace or "default"),
    }
    try:
        is_named = all(
            any(re.fullmatch(str(target[key]), text) for text in texts)
            for key, texts in candidates.items()
            if target.get(key)
        )
    except re.error:
        return False
    return is_named and all(
        matches_selector_string(str(target.get(selector) or ""), object_.get_map("metadata", field).get)
        for selector, field in (("labelSelector", "labels"), ("annotationSelector", "annotations"))
    )


def _apply_patch(object_: MeshObject, patch: Any, origin: Document | None, location: Span) -> MeshObject | None:
    """Return the object after a strategic merge patch or a JSON patch, or None if the patch deletes it."""
    try:
        if isinstance(patch, list) and all(map(_is_json_operation, patch)):
            data = json_patch.apply_json_patch(object_.data, patch, str(object_), [])
            return _record_patch(object_, data, None, location) if isinstance(data, dict) else _mark_incomplete(object_)
        if not isinstance(patch, dict):
            return _mark_incomplete(object_)
        # these fields only select the object
        for path in (("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace")):
            patch = tree.remove_value(patch, path)
        has_merge_keys = merge_keys.is_built_in_api_version(str(object_.get("apiVersion")))
        data = strategic_merge.apply_merge_patch(object_.data, patch, object_.kind, [], lists=has_merge_keys)
    except strategic_merge.PatchError:
        return _mark_incomplete(object_)
    return None if data is strategic_merge.DELETED else _record_patch(object_, data, origin, location)


def _record_patch(object_: MeshObject, data: Mapping[str, Any], origin: Document | None, location: Span) -> MeshObject:
    """Return the object with patched data, and with the patch's location for the findings about that data."""
    patched = object_.derive(data, origin)
    patched.patch_entries += (PatchEntry(location, object_.data, data),)
    return patched


def _is_json_operation(operation: Any) -> bool:
    return (
        isinstance(operation, dict)
        and "op" in operation
        and all(str(operation.get(key)).startswith("/") for key in json_patch.get_pointer_keys(operation))
    )


def _mark_incomplete(object_: MeshObject) -> MeshObject:
    return object_.derive(object_.data, is_incomplete=True)


def _set_metadata(object_: MeshObject, kustomization: Kustomization, accounts: set[str]) -> MeshObject:
    """Apply a kustomization's namespace, name prefix and suffix, labels and annotations to an object."""
    fields, data = kustomization.data, object_.data
    prefix, suffix = fields.get("namePrefix") or "", fields.get("nameSuffix") or ""
    if fields.get("namespace"):
        key = "name" if object_.kind == "Namespace" else "namespace"
        data = tree.replace_value(data, ("metadata", key), fields["namespace"])
    if (prefix or suffix) and object_.kind not in _CLUSTER_KINDS:
        data = tree.replace_value(data, ("metadata", "name"), f"{prefix}{object_.name}{suffix}")
        account = object_.get_pod_map("spec").get("serviceAccountName")
        if object_.pod_path is not None and str(account) in accounts:
            data = tree.replace_value(
                data, (*object_.pod_path, "spec", "serviceAccountName"), f"{prefix}{account}{suffix}"
            )
    for path, entries in _iter_common_entries(object_, kustomization):
        data = tree.replace_value(data, path, {**as_map(tree.get_value(data, path)), **entries}) if entries else data
    is_incomplete = any(map(fields.get, _UNSUPPORTED_FIELDS))
    return object_.derive(data, is_incomplete=is_incomplete) if is_incomplete or data is not object_.data else object_


def _iter_common_entries(
    object_: MeshObject, kustomization: Kustomization
) -> Iterator[tuple[KeyPath, Mapping[str, Any]]]:
    """Yield (path, entries) for the labels and annotations that a kustomization adds to an object.

    Common annotations are added only to pod templates, because their copies on other objects are no mistake.
    """
    common_labels = {"pairs": kustomization.data.get("commonLabels"), "includeSelectors": True}
    for labels in map(as_map, (common_labels, *kustomization.list_items("labels"))):
        pairs, has_selectors = get_map(labels, "pairs"), labels.get("includeSelectors")
        yield ("metadata", "labels"), pairs
        if object_.pod_path is not None and (has_selectors or labels.get("includeTemplates")):
            yield (*object_.pod_path, "metadata", "labels"), pairs
        if object_.kind == "Service" and has_selectors:
            yield ("spec", "selector"), pairs
    if object_.pod_path is not None:
        yield (*object_.pod_path, "metadata", "annotations"), get_map(kustomization.data, "commonAnnotations")
