"""Compute the objects that kustomize builds: resources, components, generators, names, namespaces and patches."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import takewhile
from pathlib import PurePosixPath

from chartgen.discovery.declarations import KUSTOMIZATION_NAMES, YAML_SUFFIXES
from chartgen.discovery.documents import parse_documents
from chartgen.discovery.gitops.kubernetes_objects import KubernetesObject, ManifestReader
from chartgen.discovery.gitops.patches import apply_json_patch, merge_nodes, set_field
from chartgen.discovery.label_selectors import matches_selector_string
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.segments import Segment, TextFile
from chartgen.discovery.yaml_nodes import YamlCursor, get_first_nonempty_node, read_node, read_segments

_GENERATORS = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}

Objects = list[KubernetesObject]


def find_kustomizations(repository: Repository) -> list[str]:
    """Return the kustomization files of a repository."""
    names = repository.find_files(KUSTOMIZATION_NAMES)
    return [name for name in names if PurePosixPath(name).name in KUSTOMIZATION_NAMES]


class OverlayBuilder:
    """Emulates `kustomize build` for the object kinds that the `manifests` reader accepts."""

    def __init__(self, manifests: ManifestReader) -> None:
        self._manifests, self._repository = manifests, manifests.repository
        self._manifest_files = manifests.find_manifests()
        names = find_kustomizations(self._repository) if self._manifest_files else []
        nodes = {get_directory(name): read_node(self._repository, name) for name in names}
        # Flux's Kustomization objects are often in files of the same name
        self._kustomizations = {directory: node for directory, node in nodes.items() if not node.get("spec").is_set}
        self._built: dict[str, Objects] = {}
        # the files and directories that are part of another build
        self._included: set[str] = set()

    def build_root_overlays(self) -> list[Objects]:
        """Return the objects of each kustomization and manifest that no other build includes."""
        builds = {directory: self._build_kustomization(directory) for directory in self._kustomizations}
        for name in (*self._manifest_files, *self._manifests.find_chart_templates()):
            builds[name] = self._manifests.read_objects(name)
        return [objects for name, objects in builds.items() if objects and name not in self._included]

    def build_flux_path(self, directory: str, spec: YamlCursor) -> Objects:
        """Return the objects that a Flux Kustomization with this `spec` applies from a directory.

        If the directory has no kustomization.yaml, all manifests below the directory are included.
        """
        objects = [item for name in self._list_resources(directory) for item in self._include_resource(name)]
        objects = self._apply_patches(self._add_components(objects, spec, directory), spec, directory)
        return [_set_name_and_namespace(item, spec, spec.get("targetNamespace")) for item in objects]

    def _list_resources(self, directory: str) -> Iterable[str]:
        """Return the manifests and kustomizations that Flux applies for a directory."""
        if directory in self._kustomizations:
            return [directory]
        prefix = "" if directory == "." else f"{directory}/"
        resources = {}
        for name in self._repository.files:
            if name.startswith(prefix) and name.endswith(YAML_SUFFIXES):
                parents = map(str, reversed(PurePosixPath(name).parents))
                nested = (parent for parent in parents if parent.startswith(prefix) and parent in self._kustomizations)
                resources[next(nested, name)] = True
        return resources

    def _include_resource(self, name: str) -> Objects:
        self._included.add(name)
        return self._build_kustomization(name) if name in self._kustomizations else self._manifests.read_objects(name)

    def _build_kustomization(self, directory: str) -> Objects:
        if directory not in self._built:
            # a kustomization that includes itself gets nothing from the cycle
            self._built[directory] = []
            self._built[directory] = self._apply_kustomization(directory, [])
        return self._built[directory]

    def _apply_kustomization(self, directory: str, objects: Objects, parents: tuple[str, ...] = ()) -> Objects:
        """Return `objects` and a kustomization's own resources, with its generators, components and patches applied."""
        node = self._kustomizations[directory]
        resources = self._resolve_paths(directory, [*node.get("bases").items, *node.get("resources").items])
        # kustomize rejects an object that is included twice
        included = {id(item): item for name in resources for item in self._include_resource(name)}
        objects = [*objects, *included.values()]
        for field, kind in _GENERATORS.items():
            for generator in node.get(field).items if kind in self._manifests.groups else ():
                objects = self._run_generator(objects, kind, generator, directory)
        objects = self._apply_patches(self._add_components(objects, node, directory, parents), node, directory)
        return [
            _set_name_and_namespace(_mark_replaced_fields_unknown(item, node), node, node.get("namespace"))
            for item in objects
        ]

    def _add_components(
        self, objects: Objects, node: YamlCursor, directory: str, parents: tuple[str, ...] = ()
    ) -> Objects:
        for name in self._resolve_paths(directory, node.get("components").items):
            if name in self._kustomizations and name not in parents:
                self._included.add(name)
                objects = self._apply_kustomization(name, objects, (*parents, name))
        return objects

    def _resolve_paths(self, directory: str, paths: Iterable[YamlCursor]) -> list[str]:
        return [name for path in paths if path.text and (name := self._repository.resolve(directory, path.text))]

    def _run_generator(self, objects: Objects, kind: str, generator: YamlCursor, directory: str) -> Objects:
        """Return `objects` with a generated ConfigMap or Secret added, merged or replaced, according to `behavior`."""
        name, data = generator.get("name").text, dict(self._read_generator_data(generator, directory))
        existing = next((item for item in objects if item.kind == kind and item.has_name(name)), None)
        if existing and generator.get("behavior").text == "merge":
            data = {**existing.node.get("data").entries, **existing.node.get("stringData").entries, **data}
        node = generator.with_children({"stringData": generator.with_children(data)})
        if existing and generator.get("behavior").text in ("merge", "replace"):
            return [replace(item, node=node) if item is existing else item for item in objects]
        return [*objects, KubernetesObject(node, kind, name, generator.get("namespace").text, name)]

    def _read_generator_data(self, generator: YamlCursor, directory: str) -> Iterator[tuple[str, YamlCursor]]:
        """Yield (key, node) for each literal, env file entry and file of a ConfigMap or Secret generator."""
        for literal in generator.get("literals").items:
            key, _, text = (literal.text or "").partition("=")
            yield (
                key,
                literal.with_scalar([Segment(re.sub(r"""(?s)^(["'])(.*)\1$""", r"\2", text), literal.value_span)]),
            )
        for env_file in self._resolve_paths(directory, [generator.get("env"), *generator.get("envs").items]):
            file_text = TextFile(env_file, self._repository.read_text(env_file) or "")
            for match in re.finditer(r"(?m)^([\w.-]+)=(.*)", file_text.text):
                yield match[1], generator.with_scalar([Segment(match[2], file_text.make_span(*match.span(2)))])
        for file in generator.get("files").items:
            key, _, path = (file.text or "").rpartition("=")
            name = self._repository.resolve(directory, path)
            if name and self._repository.is_file(name):
                # the text is read only if a release uses it
                reference = file.with_scalar([Segment(name, file.value_span)])
                yield key or PurePosixPath(path).name, file.with_children({"file": reference})

    def _apply_patches(self, objects: Objects, node: YamlCursor, directory: str) -> Objects:
        fields = ("patchesStrategicMerge", "patches", "patchesJson6902")
        for entry in (entry for field in fields for entry in node.get(field).items):
            for patch in self._read_patches(entry, directory, is_needed=bool(objects)):
                patched = (_apply_patch(item, patch, entry.get("target")) for item in objects)
                objects = [item for item in patched if item]
        return objects

    def _read_patches(self, entry: YamlCursor, directory: str, *, is_needed: bool) -> list[YamlCursor]:
        """Parse an inline patch or a patch file, and record the file as included."""
        content = get_first_nonempty_node(entry.get("patch"), entry.get("path"), entry)
        if not isinstance(content.value, str):
            # Flux's deprecated fields hold patches as data
            return [content]
        name, segments = content.document.name, content.segments
        if "\n" not in content.value and not entry.get("patch").is_set:
            name = self._repository.resolve(directory, content.value) or ""
            self._included.add(name)
            segments = read_segments(self._repository, name)
        return [YamlCursor(document) for document in parse_documents(name, segments)] if is_needed else []


def _apply_patch(item: KubernetesObject, patch: YamlCursor, target: YamlCursor) -> KubernetesObject | None:
    """Return the object after a patch, or None if the patch deletes it."""
    if not (_is_patch_target(item, target) if target.is_set else _is_named_in_patch(item, patch)):
        return item
    if patch.get("$patch").text == "delete":
        return None
    if not isinstance(patch.value, list):
        # a merge patch only identifies the object with its name
        return replace(item, node=merge_nodes(item.node, patch)) if patch.entries else item
    node = apply_json_patch(item.node, patch)
    before, after = KubernetesObject.from_node(item.node), KubernetesObject.from_node(node)
    name = item.name if after.name == before.name else after.name
    namespace = item.namespace if after.namespace == before.namespace else after.namespace
    return replace(item, node=node, name=name, namespace=namespace)


def _is_named_in_patch(item: KubernetesObject, patch: YamlCursor) -> bool:
    """Return whether a patch's own kind, name and namespace identify an object."""
    named = KubernetesObject.from_node(patch)
    namespaces = (None, item.namespace, item.node.get("metadata", "namespace").text)
    return item.kind == named.kind and item.has_name(named.name) and named.namespace in namespaces


def _is_patch_target(item: KubernetesObject, target: YamlCursor) -> bool:
    """Return whether an object matches the kind, name, namespace and selectors of `target`."""
    metadata = item.node.get("metadata")
    candidates: dict[str, list[str | None]] = {
        "kind": [item.kind],
        "name": [item.name, item.original_name],
        "namespace": [item.namespace, metadata.get("namespace").text],
    }
    return (
        all(_has_regex_match(target.get(field).text, texts) for field, texts in candidates.items())
        and _is_selected_by_labels(target.get("labelSelector").text, metadata.get("labels"))
        and _is_selected_by_labels(target.get("annotationSelector").text, metadata.get("annotations"))
    )


def _has_regex_match(pattern: str | None, texts: Iterable[str | None]) -> bool:
    try:
        return not pattern or any(re.fullmatch(pattern, text or "") for text in texts)
    except re.error:
        return False


def _is_selected_by_labels(selector: str | None, labels: YamlCursor) -> bool:
    """Return whether labels or annotations satisfy a Kubernetes label selector."""
    return matches_selector_string(
        selector or "", lambda key: (labels.get(key).text or "") if labels.get(key).is_set else None
    )


def _mark_replaced_fields_unknown(item: KubernetesObject, kustomization: YamlCursor) -> KubernetesObject:
    """Return an object in which the fields that kustomize's `replacements` overwrite are marked as unknown."""
    targets = (target for entry in kustomization.get("replacements").items for target in entry.get("targets").items)
    for target in targets:
        for path in target.get("fieldPaths").items if _is_patch_target(item, target.get("select")) else ():
            keys = list(takewhile(lambda key: re.fullmatch(r"[\w-]+", key), (path.text or "").split(".")))
            unknown = path.with_scalar([Segment(None, path.value_span, "a kustomize replacement sets the value")])
            if keys:
                item = replace(item, node=set_field(item.node, keys, unknown, path.value_span))
    return item


def _set_name_and_namespace(item: KubernetesObject, node: YamlCursor, namespace: YamlCursor) -> KubernetesObject:
    name = item.name and f"{node.get('namePrefix').text or ''}{item.name}{node.get('nameSuffix').text or ''}"
    return replace(item, name=name, namespace=namespace.text or item.namespace)
