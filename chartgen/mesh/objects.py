"""The Kubernetes objects of one run, with indexes that keep lookups independent of their number."""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.discovery.installers import INSTALLER_KINDS
from chartgen.findings import KeyPath, Span
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.mesh.documents import Document
from chartgen.values import tree

CONSUL_GROUP = "consul.hashicorp.com"
GATEWAY_GROUP = "gateway.networking.k8s.io"
# the path of the pod template, by API group and kind
_POD_TEMPLATES: Mapping[tuple[str, str], KeyPath] = {
    ("", "Pod"): (),
    ("", "ReplicationController"): ("spec", "template"),
    ("apps", "DaemonSet"): ("spec", "template"),
    ("apps", "Deployment"): ("spec", "template"),
    ("apps", "ReplicaSet"): ("spec", "template"),
    ("apps", "StatefulSet"): ("spec", "template"),
    ("apps.openshift.io", "DeploymentConfig"): ("spec", "template"),
    ("argoproj.io", "Rollout"): ("spec", "template"),
    ("batch", "CronJob"): ("spec", "jobTemplate", "spec", "template"),
    ("batch", "Job"): ("spec", "template"),
}


class PatchEntry(NamedTuple):
    """A patch in a kustomization, with an object's data before and after it."""

    location: Span
    before: Mapping[str, Any]
    after: Mapping[str, Any]


class MeshObject:
    """A Kubernetes object from a manifest or a cluster. Its data is not validated: any field may have any type."""

    __slots__ = (
        "data",
        "document",
        "duplicate_of",
        "group",
        "is_incomplete",
        "kind",
        "name",
        "namespace",
        "patch_entries",
        "patches",
        "pod_path",
        "root",
        "written",
    )

    def __init__(self, data: Mapping[str, Any], document: Document | None = None, root: KeyPath = ()) -> None:
        metadata = get_map(data, "metadata")
        self.data = data
        # None for a live object
        self.document = document
        # the path of the object in its document, such as `items[3]` in a List
        self.root = root
        # the API group; "" for the core group
        self.group = str(data.get("apiVersion", "")).rpartition("/")[0]
        self.kind = str(data.get("kind", ""))
        self.name = str(metadata.get("name") or metadata.get("generateName") or "")
        # None if the manifest omits the namespace, which is then chosen when it is applied
        self.namespace = str(metadata["namespace"]) if metadata.get("namespace") else None
        # the path of the pod template, which has `metadata` and `spec`: () for a Pod, None unless this is a workload
        self.pod_path = _POD_TEMPLATES.get((self.group, self.kind))
        # the object as its manifest has it, if kustomize changes it
        self.written: MeshObject | None = None
        # the strategic merge patches that were applied, in order
        self.patches: tuple[Document, ...] = ()
        # all patches that were applied, including inline and JSON patches, in order
        self.patch_entries: tuple[PatchEntry, ...] = ()
        # whether kustomize changes the object in further, unknown ways
        self.is_incomplete = False
        # an earlier object with the same identity in the files that one kustomization lists
        self.duplicate_of: MeshObject | None = None

    def derive(
        self, data: Mapping[str, Any], patch: Document | None = None, *, is_incomplete: bool = False
    ) -> "MeshObject":
        """Return the object as kustomize changes it."""
        derived = MeshObject(data, self.document, self.root)
        derived.written, derived.is_incomplete = self.written or self, self.is_incomplete or is_incomplete
        derived.patches = (*self.patches, patch) if patch else self.patches
        derived.patch_entries, derived.duplicate_of = self.patch_entries, self.duplicate_of
        return derived

    @property
    def is_installer(self) -> bool:
        """Whether the object tells a deployment tool what to install, as a HelmRelease does."""
        return self.kind in INSTALLER_KINDS

    def __str__(self) -> str:
        return f"{self.kind}/{self.name}"

    def get(self, *path: str | int) -> Any:
        """Return the value at a path, or None."""
        return tree.get_value(self.data, path)

    def get_map(self, *path: str | int) -> Mapping[str, Any]:
        """Return the map at a path, or an empty map."""
        return as_map(self.get(*path))

    def iter_items(self, *path: str | int) -> Iterator[tuple[KeyPath, Any]]:
        """Yield (path, item) for each item of the list at a path; yield nothing if there is no list."""
        items = self.get(*path)
        for index, item in enumerate(items if isinstance(items, list) else ()):
            yield (*path, index), item

    def get_pod_map(self, *path: str) -> Mapping[str, Any]:
        """Return the map at a path of the pod template, such as `metadata`, `labels`, or an empty map."""
        return {} if self.pod_path is None else self.get_map(*self.pod_path, *path)

    def is_in_files(self, names: Container[str]) -> bool:
        """Return whether one of these files defines or patches the object."""
        is_patched = any(entry.location.source in names for entry in self.patch_entries)
        return is_patched or any(document and document.name in names for document in (self.document, *self.patches))

    def is_as_written(self, path: KeyPath) -> bool:
        """Return whether kustomize leaves the value at a path as the object's manifest has it."""
        return self.written is None or bool(self.written.get(*path) == self.get(*path))

    def locate(self, path: KeyPath, *, at_value: bool = False) -> Span:
        """Return the location of the key or value at a path. The location of a live object is its name."""
        if self.document is None:
            return Span(f"{self.namespace}/{self}" if self.namespace else str(self), 0, 0)
        for patch in reversed(self.patches):
            if path in patch.parse().spans and tree.get_value(patch.parse().data, path) == self.get(*path):
                return patch.locate(path, at_value=at_value)
        value = self.get(*path)
        entry: PatchEntry
        for entry in () if isinstance(value, dict | list) else reversed(self.patch_entries):
            if tree.get_value(entry.before, path) != tree.get_value(entry.after, path) == value:
                return entry.location
        return self.document.locate((*self.root, *path), at_value=at_value)


class _NamespaceIndex:
    """Objects by namespace."""

    def __init__(self) -> None:
        self.by_namespace: dict[str | None, list[MeshObject]] = {}

    def add(self, object_: MeshObject) -> None:
        self.by_namespace.setdefault(object_.namespace, []).append(object_)

    def find(self, namespace: str | None) -> Sequence[MeshObject]:
        """Return the objects in a namespace, or else those that may be in it because one side names no namespace."""
        if namespace in self.by_namespace:
            return self.by_namespace[namespace]
        if namespace is None:
            return self.by_namespace.get("default") or next(iter(self.by_namespace.values()), [])
        return self.by_namespace.get(None, ())


class ObjectSet:
    """Objects that are applied to the same cluster."""

    def __init__(self, objects: Iterable[MeshObject], *, is_complete: bool = False) -> None:
        self._objects = list(objects)
        # whether a missing object certainly does not exist, as in a cluster; a repository is a partial view
        self.is_complete = is_complete
        self._by_kind: dict[tuple[str, str], list[MeshObject]] = defaultdict(list)
        self._by_name: dict[tuple[str, str, str], _NamespaceIndex] = defaultdict(_NamespaceIndex)
        # Services by the keys of their selector, then by its values
        self._by_selector: dict[tuple[str, ...], dict[tuple[str, ...], _NamespaceIndex]] = defaultdict(
            lambda: defaultdict(_NamespaceIndex)
        )
        for object_ in self._objects:
            self._by_kind[object_.group, object_.kind].append(object_)
            self._by_name[object_.group, object_.kind, object_.name].add(object_)
        for service in self.list_kind("Service"):
            if selector := service.get_map("spec", "selector"):
                keys = tuple(sorted(selector))
                self._by_selector[keys][tuple(str(selector[key]) for key in keys)].add(service)

    def __iter__(self) -> Iterator[MeshObject]:
        return iter(self._objects)

    def list_kind(self, kind: str, group: str = "") -> Sequence[MeshObject]:
        """Return the objects of a kind, in the order of the input."""
        return self._by_kind.get((group, kind), ())

    def list_named(self, kind: str, name: str, group: str = "") -> list[MeshObject]:
        """Return the objects of a kind that have this name, in all namespaces."""
        index = self._by_name.get((group, kind, name))
        return [object_ for objects in index.by_namespace.values() for object_ in objects] if index else []

    def find(self, kind: str, name: str, namespace: str | None, group: str = "") -> MeshObject | None:
        """Return the object with this name that is, or may be, in a namespace. For a Namespace, pass None."""
        index = self._by_name.get((group, kind, name))
        return next(iter(index.find(namespace)), None) if index else None

    def list_selecting_services(self, workload: MeshObject) -> list[MeshObject]:
        """Return the Services that select a workload's pods and are, or may be, in its namespace."""
        labels = workload.get_pod_map("metadata", "labels")
        services: list[MeshObject] = []
        for keys, by_values in self._by_selector.items():
            if all(key in labels for key in keys) and (index := by_values.get(tuple(str(labels[key]) for key in keys))):
                services += index.find(workload.namespace)
        return services
