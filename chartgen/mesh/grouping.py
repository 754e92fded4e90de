"""Split manifest files into groups that can be applied to the same cluster.

Files that define the same object are alternatives, such as the manifests of two clusters or two steps of a tutorial.
Their directories are separated until no group defines an object twice.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from chartgen.mesh.objects import CONSUL_GROUP, MeshObject
from chartgen.mesh.reader import ManifestFile

_Identity = tuple[str, str, str | None, str]


def group_files(files: Sequence[ManifestFile], depth: int = 0) -> Iterator[list[MeshObject]]:
    """Yield the objects of each group. The paths of all `files` begin with the same `depth` directories."""
    if not _find_repeated_objects(files):
        yield [object_ for file in files for object_ in file.objects]
        return
    by_directory: dict[str | None, list[ManifestFile]] = defaultdict(list)
    for file in files:
        directories = file.name.split("/")[depth:-1]
        by_directory[directories[0] if directories else None].append(file)
    own_files = by_directory.pop(None, [])
    repeated = _find_repeated_objects(own_files)
    yield [object_ for file in own_files if repeated.isdisjoint(_identify_objects(file)) for object_ in file.objects]
    yield from ([*file.objects] for file in own_files if not repeated.isdisjoint(_identify_objects(file)))
    for nested_files in by_directory.values():
        yield from group_files(nested_files, depth + 1)


def _find_repeated_objects(files: Sequence[ManifestFile]) -> set[_Identity]:
    counts = Counter(identity for file in files for identity in _identify_objects(file))
    return {identity for identity, count in counts.items() if count > 1}


def _identify_objects(file: ManifestFile) -> set[_Identity]:
    """Identify a file's workloads, Services and Consul resources. Others, such as Namespaces, are often repeated."""
    return {
        (object_.group, object_.kind, object_.namespace, object_.name)
        for object_ in file.objects
        if object_.pod_path is not None or object_.kind == "Service" or object_.group == CONSUL_GROUP
    }
