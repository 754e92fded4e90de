"""Decide which arguments of `check` are manifests, and find the manifests in the directories that it searches."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from chartgen.discovery import declarations
from chartgen.discovery.compiled_charts import is_compiled_chart
from chartgen.discovery.repository import Repository
from chartgen.findings import Rejected
from chartgen.values import files


class DiscoveredManifests(NamedTuple):
    """The files in which a search may find manifests. At least one of them uses the mesh."""

    repository: Repository
    names: Sequence[str]


def select_manifest_files(texts: Mapping[str, str]) -> list[str]:
    """Return the files that hold Kubernetes objects, unless all of them belong to Consul itself or to its deployment.

    Such files, as the output of `helm get manifest`, were more likely passed in place of values.
    """
    candidates = [path for path, text in texts.items() if declarations.can_hold_objects(text)]
    if not candidates:
        return []
    # imported lazily: a values file needs none of the mesh package
    from chartgen.mesh.loader import is_application_file
    from chartgen.mesh.reader import has_objects

    selected = {path: None for path in candidates if has_objects(texts[path])}
    if not any(is_application_file(texts[path]) for path in selected):
        return []
    return [path for path in texts if path in selected or Path(path).name in declarations.KUSTOMIZATION_NAMES]


def select_manifest_directories(
    directories: Iterable[str], deployment_files: Collection[Path], *, has_other_inputs: bool
) -> list[str]:
    """Return the directories that count as manifests if they turn out to hold no values.

    The current directory and the root of a repository are always searched instead. A directory that is the only input
    must mention the mesh, so that a wrong path does not pass.
    """
    is_relevant = declarations.can_hold_objects if has_other_inputs else _is_mesh_manifest
    return [
        directory
        for directory in directories
        if not _is_search_root(Path(directory).resolve(), deployment_files) and _has_file(directory, is_relevant)
    ]


def _is_search_root(directory: Path, deployment_files: Collection[Path]) -> bool:
    return (
        Path.cwd().is_relative_to(directory)
        or (directory / ".git").exists()
        or is_compiled_chart(directory)
        or any(file.is_relative_to(directory) for file in deployment_files)
    )


def _has_file(directory: str, is_relevant: Callable[[str], bool]) -> bool:
    """Return whether a directory has a relevant file, or a kustomization, whose resources may be elsewhere."""
    return any(
        file.name in declarations.KUSTOMIZATION_NAMES or is_relevant(_read_text(str(file)))
        for file in Path(directory).rglob("*")
        if declarations.is_manifest_file_name(file.name) and file.is_file()
    )


def discover_manifests(repositories: Iterable[Repository], paths: Sequence[str]) -> list[DiscoveredManifests]:
    """Return the possible manifests at or under `paths`, for each repository in which one of them uses the mesh."""
    discovered = []
    for repository in repositories:
        prefixes = tuple(f"{repository.normalize(path)}/".removeprefix("./") for path in paths)
        names = [
            name
            for name in repository.files
            if declarations.is_manifest_file_name(name.rpartition("/")[2])
            and any(f"{name}/".startswith(prefix) and not name.startswith(f"{prefix}../") for prefix in prefixes)
        ]
        if any(_is_mesh_manifest(repository.read_text(name) or "") for name in names):
            discovered.append(DiscoveredManifests(repository, names))
    return discovered


def _is_mesh_manifest(text: str) -> bool:
    return declarations.has_mesh_marker(text) and declarations.has_object_keys(text)


def _read_text(path: str) -> str:
    """Return a file's text, or "" if it is unreadable. The error is reported later."""
    try:
        content = files.read_input(path)
    except Rejected:
        return ""
    return content.decode(files.detect_encoding(content), errors="replace")
