"""Load manifest files as groups of objects, following kustomizations and skipping templates and patches."""

import posixpath
import re
from collections.abc import Callable, Iterable, Sequence
from pathlib import PurePosixPath
from typing import NamedTuple

from chartgen.discovery import declarations
from chartgen.findings import Rejected
from chartgen.mesh.grouping import group_files
from chartgen.mesh.kustomize import KustomizeBuilder
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.reader import ManifestFile, has_objects, iter_valid_objects, read_manifests

# the objects that affect the mesh without having one of Consul's annotations or API groups
_SUPPORTING_OBJECT = re.compile(
    r"""kind"?: *["']?(?:Service|ServiceAccount|Namespace)\b|gatewayClassName"?: *["']?consul"""
)
# a release of the Consul chart, or the files that deploy it, have these kinds without the chart's labels
_DEPLOYMENT_SUPPORT_KINDS = (
    "ConfigMap",
    "Secret",
    "CustomResourceDefinition",
    "HelmRepository",
    "OCIRepository",
    "GitRepository",
)
# how many directories above a file are searched for a kustomization that uses the file as a patch
_MAX_PATCH_DEPTH = 2

# returns a file's text, or None if there is no such file; raises `Rejected` if the file is unreadable
TextReader = Callable[[str], str | None]
# `read_manifests`, or a version of it with a cache
Parser = Callable[[str, str], ManifestFile]


class ManifestSet(NamedTuple):
    """The manifests of one run."""

    # each group is applied to one cluster, but different groups may not be
    groups: Sequence[Sequence[MeshObject]] = ()
    files: Sequence[ManifestFile] = ()


def load_manifests(
    names: Iterable[str], read_text: TextReader, *, only_mesh: bool = False, parse: Parser = read_manifests
) -> ManifestSet:
    """Load files, given as normalized paths. Each kustomization that no other one includes becomes a group.

    With `only_mesh`, skip the files and kustomizations that do not mention Consul and cannot affect those that do.
    """
    return _Loader(read_text, parse, only_mesh).load([*dict.fromkeys(names)])


class _Loader:
    """Loads manifest files and kustomizations, reading each file once."""

    def __init__(self, read_text: TextReader, parse: Parser, only_mesh: bool) -> None:
        self._read, self._parse, self._only_mesh = read_text, parse, only_mesh
        self._texts: dict[str, str | None] = {}
        self._files: dict[str, ManifestFile] = {}
        self._builder = KustomizeBuilder(self._read_text, self._load_file)

    def load(self, names: Sequence[str]) -> ManifestSet:
        kustomization_files = {name for name in names if posixpath.basename(name) in declarations.KUSTOMIZATION_NAMES}
        directories = sorted(posixpath.dirname(name) or "." for name in kustomization_files)
        inputs = {directory: self._builder.collect_inputs(directory) for directory in directories}
        # kustomizations that include each other are all built
        included = {
            name
            for directory, directory_inputs in inputs.items()
            for name in directory_inputs
            if directory not in inputs.get(name, ())
        }
        groups = [
            self._builder.build(directory)
            for directory, directory_inputs in inputs.items()
            if directory not in included and (not self._only_mesh or any(map(self._has_mesh_marker, directory_inputs)))
        ]
        loose_files = [
            self._load_file(name)
            for name in names
            if name not in included
            and name not in kustomization_files
            and self._is_needed(name)
            and not self._is_patch_file(name)
        ]
        groups += group_files(
            [file._replace(objects=tuple(filter(_is_complete_object, file.objects))) for file in loose_files]
        )
        groups = [[object_ for object_ in group if not is_part_of_consul(object_)] for group in groups]
        return ManifestSet([*filter(None, groups)], [*self._files.values()])

    def _read_text(self, name: str) -> str | None:
        if name not in self._texts:
            try:
                self._texts[name] = self._read(name)
            except Rejected as rejected:
                self._texts[name], self._files[name] = None, ManifestFile(name, findings=rejected.diagnostics)
        return self._texts[name]

    def _load_file(self, name: str) -> ManifestFile:
        text = self._read_text(name)
        if name not in self._files and text is not None and has_objects(text):
            self._files[name] = self._parse(name, text)
        return self._files.get(name) or ManifestFile(name)

    def _has_mesh_marker(self, name: str) -> bool:
        return declarations.has_mesh_marker(self._read_text(name) or "")

    def _is_needed(self, name: str) -> bool:
        return (
            not self._only_mesh
            or self._has_mesh_marker(name)
            or bool(_SUPPORTING_OBJECT.search(self._read_text(name) or ""))
        )

    def _is_patch_file(self, name: str) -> bool:
        """Return whether a nearby kustomization uses a file as a patch, even if it is not among the loaded files."""
        directories = PurePosixPath(name).parents[:_MAX_PATCH_DEPTH]
        kustomizations = (self._builder.find_kustomization(str(directory)) for directory in directories)
        return any(name in kustomization.list_patch_files() for kustomization in kustomizations if kustomization)


def _is_complete_object(object_: MeshObject) -> bool:
    """Return False for a patch: a workload that has neither a selector nor an image, or a `$patch` directive."""
    if object_.pod_path is None or object_.get("spec", "selector"):
        return "$patch" not in object_.data
    containers = object_.iter_items(*object_.pod_path, "spec", "containers")
    return any(object_.get(*path, "image") for path, _ in containers)


def is_application_file(text: str) -> bool:
    """Return whether manifests are an application's, rather than Consul's own or only what deploys a chart."""
    has_valid_objects = False
    for object_ in iter_valid_objects(text):
        if not (object_.is_installer or object_.kind in _DEPLOYMENT_SUPPORT_KINDS or is_part_of_consul(object_)):
            return True
        has_valid_objects = True
    # a template or a file with syntax errors
    return not has_valid_objects and declarations.has_mesh_marker(text)


def is_part_of_consul(object_: MeshObject) -> bool:
    """Return whether the Consul chart or Consul's gateway controller created an object."""
    labels = object_.get_map("metadata", "labels")
    # a subchart has its alias in place of `consul`
    is_aliased = str(labels.get("chart")).endswith("-helm") and labels.keys() >= {"component", "heritage"}
    return is_aliased or labels.get("chart") == "consul-helm" or "gateway.consul.hashicorp.com/managed" in labels
