"""Decide which manifests the values that a search found can apply to.

Nothing states that, so the directories decide. The scope of a values file is the smallest directory that contains both
the file and a mesh workload. A self-contained example thus keeps its values to itself, while values without a workload
nearby apply to the whole repository.
"""

from collections.abc import Iterable, Sequence
from os.path import abspath
from pathlib import Path

from chartgen.mesh.loader import ManifestSet
from chartgen.schema.annotations import PREFIX


def list_files_out_of_scope(manifests: ManifestSet, values_files: Iterable[str]) -> set[str]:
    """Return the manifest files that are outside the scope of every values file."""
    workload_files = {
        object_.document.name
        for group in manifests.groups
        for object_ in group
        if object_.document and f"{PREFIX}connect-inject" in object_.get_pod_map("metadata", "annotations")
    }
    with_workloads = {directory for name in workload_files for directory in _list_directories(name)}
    scopes = {
        next((directory for directory in _list_directories(name) if directory in with_workloads), None)
        for name in values_files
    }
    if not scopes or None in scopes:
        return set()
    return {file.name for file in manifests.files if scopes.isdisjoint(_list_directories(file.name))}


def _list_directories(name: str) -> Sequence[Path]:
    """Return the directories that contain a file, nearest first."""
    # unlike Path.resolve, this does not read the disk
    return Path(abspath(name)).parents  # noqa: PTH100
