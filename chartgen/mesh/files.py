"""List and read manifest files on disk."""

import glob
import os.path
from collections.abc import Iterator, Sequence
from pathlib import Path

from chartgen.discovery.declarations import is_manifest_file_name
from chartgen.discovery.walk import walk_files
from chartgen.findings import Finding, Hint, Span
from chartgen.findings.hints import suggest_command
from chartgen.mesh.loader import ManifestSet, load_manifests
from chartgen.mesh.reader import ManifestFile
from chartgen.values import files
from chartgen.values.findings import reject


def load_paths(paths: Sequence[str]) -> ManifestSet:
    """Load files, directories and globs, or standard input for `-`. A path without manifest files is an error."""
    names_by_path = {path: list_manifest_files(path) for path in paths}
    pipes = {normalize_name(path): path for path in paths if files.is_pipe(path)}

    def read_text(name: str) -> str | None:
        if name not in pipes and not Path(name).is_file():
            return None
        text = files.decode_text(files.read_input(pipes.get(name, name)), name)
        if name in pipes and not text.strip():
            reject("nothing-checked", f"{name} is empty", name, hint="check the command that feeds the pipe")
        return text

    manifests = load_manifests((name for names in names_by_path.values() for name in names), read_text)
    missing = (_report_missing_path(path) for path, names in names_by_path.items() if not names)
    manifests = manifests._replace(files=(*manifests.files, *missing))
    if manifests.groups or any(file.findings for file in manifests.files):
        return manifests
    return manifests._replace(files=(*manifests.files, _report_no_objects(paths, manifests)))


def list_manifest_files(path: str) -> list[str]:
    """Return the normalized names of the files that a path or glob may hold manifests in."""
    if files.is_pipe(path):
        return [normalize_name(path)]
    # unlike Path.glob, this accepts an absolute pattern
    matches = [path] if Path(path).exists() else sorted(glob.glob(path, recursive=True))  # noqa: PTH207
    return [normalize_name(str(file)) for match in matches for file in _iter_files(Path(match))]


def normalize_name(path: str) -> str:
    """Return the name of a file in findings."""
    return os.path.normpath(files.get_display_name(path)).replace(os.sep, "/")


def _iter_files(path: Path) -> Iterator[Path]:
    if not path.is_dir():
        yield path
        return
    # git may ignore the whole directory, as it does rendered output
    paths = [*walk_files(path)] or _list_all_files(path)
    # the walk omits the templates of charts, which must be reported as skipped
    paths += [
        file for chart in paths if chart.name == "Chart.yaml" for file in _list_all_files(chart.parent / "templates")
    ]
    yield from (file for file in paths if is_manifest_file_name(file.name))


def _list_all_files(directory: Path) -> list[Path]:
    return sorted(filter(Path.is_file, directory.rglob("*")))


def _report_missing_path(path: str) -> ManifestFile:
    hint = "specify a manifest file, or a directory that contains YAML or JSON files"
    error = Finding("file-not-found", f"no manifests found at {path}", spans=(Span(path, 0, 0),), hint=hint)
    return ManifestFile(path, findings=(error,))


def _report_no_objects(paths: Sequence[str], manifests: ManifestSet) -> ManifestFile:
    names = ", ".join(map(files.get_display_name, paths))
    if any(file.is_template for file in manifests.files):
        message = f"the manifests in {names} are unrendered templates"
        hint = suggest_command("helm template CHART | chartgen check -f values.yaml -", "render them first: ")
    else:
        message = f"no complete Kubernetes objects found in {names}"
        hint = Hint("for a kustomize patch, pass the directory of its kustomization")
    return ManifestFile(names, findings=(Finding("nothing-checked", message, hint=hint),))
