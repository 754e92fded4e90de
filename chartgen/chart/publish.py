"""Writes a chart into a folder of charts: its folder, its archive and its entry in index.yaml appear together."""

import errno
import os
import shutil
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from chartgen.chart import atomic, existing, index, ownership
from chartgen.chart.archive import tgz
from chartgen.chart.fields import Content, Folder, Published
from chartgen.chart.released import released
from chartgen.findings import Rejected
from chartgen.values import files as user_files
from chartgen.values.findings import reject
from chartgen.values.writing import write_file

# in the folder of a staged chart
_ARCHIVE, _FOLDER = "chart.tgz", "chart"


class Staged(NamedTuple):
    """A chart that is ready to be renamed into its place: its index entry, where its archive and folder are, and where the folder
    goes. `inputs` are the files that the build read."""

    entry: index.Entry
    staging: Path
    folder: Folder = "version"
    inputs: tuple[str, ...] = ()


def write_folder(files: Mapping[str, str], directory: str | os.PathLike[str], inputs: Sequence[str] = ()) -> Path:
    """Write a chart directory, replacing an unedited compiled chart, and return it.

    Raise FileExistsError if anything else is there, or if the directory contains one of the `inputs`.
    """
    target = Path(directory)
    atomic.make_folder(target.parent)
    with atomic.locked(target.parent), atomic.staging_in(target.parent) as staging:
        staging.mkdir(mode=0o700)
        atomic.write_files(files, staging / _FOLDER)
        ownership.check_directory(target, inputs)
        with atomic.signals_blocked(), atomic.replaced(target, staging / _FOLDER, staging / "old"):
            pass
    return target


def write_archive(name: str, files: Mapping[str, str], path: str | os.PathLike[str]) -> Path:
    """Writes the archive of the chart `name` to `path`, and returns the path."""
    target = Path(path)
    atomic.make_folder(target.parent)
    write_file(target, tgz(name, files))
    return target


def publish(chart: Content, directory: str | os.PathLike[str], *, folder: Folder = "version") -> Published:
    """Writes a chart into a folder of charts: its archive, its index entry, and its folder at the place that `folder` names.

    Raises Rejected if this version is released with different content, and FileExistsError if something else than a chart is
    in its place.
    """
    root = Path(directory)
    atomic.make_folder(root)
    with user_files.naming(root), atomic.locked(root), atomic.staging_in(root) as staging:
        before = released(root)
        staged = stage(chart, before.entry(chart.name, chart.version), staging, root, folder=folder)
        if isinstance(staged, Published):
            return staged
        (result,) = _place([staged], root, before)
    if isinstance(result, Exception):
        raise result
    return result


def stage(
    chart: Content, entry: index.Entry | None, staging: Path, root: Path, *, folder: Folder = "version"
) -> Staged | Published:
    """Writes a chart below the folder `staging`, from where `place` renames it into the folder `root`.

    `entry` is the index entry of this version, if it is released. Returns Published if the chart is there completely. Raises
    Rejected if it is released with different content.
    """
    if entry is not None:
        _check_same(entry, chart.digest, root)
        if _is_complete(chart, root, folder=folder):
            return Published(*places(entry, root, folder), chart.digest, written=False)
    atomic.make_folder(root)
    with user_files.naming(root):
        staging.mkdir(mode=0o700, exist_ok=True)
        own = Path(tempfile.mkdtemp(dir=staging))
        (own / _ARCHIVE).write_bytes(chart.archive)
        if folder not in ("none", False):
            atomic.write_files(chart.files, own / _FOLDER)
    entry = entry or index.entry(chart.metadata, chart.digest, f"{chart.name}-{chart.version}.tgz")
    return Staged(entry, own, folder, chart.inputs)


def stage_copy(entry: index.Entry, root: Path, staging: Path) -> Staged:
    """Copies a chart of another folder of charts to `staging`, for `place`. Its folder is optional."""
    own = Path(tempfile.mkdtemp(dir=staging))
    _, archive = places(entry, root)
    shutil.copyfile(archive, own / _ARCHIVE)
    # a chart at NAME is the last build, and other versions have no folder
    place: Folder = "name" if (root / entry["name"] / "Chart.yaml").is_file() else "version"
    folder, _ = places(entry, root, place)
    if folder.is_dir() and (place == "version" or existing.files(folder) == existing.files(archive)):
        shutil.copytree(folder, own / _FOLDER)
    return Staged(entry, own, place)


def place(charts: Sequence[Staged], directory: str | os.PathLike[str]) -> list[Published | OSError | Rejected]:
    """Renames staged charts into a folder of charts, and adds them to its index.

    Returns for each chart what became of it: Rejected if the version was released with different content in the meantime,
    OSError if it cannot be written. If the index cannot be written, no chart changes, and the error is raised.
    """
    root = Path(directory)
    with user_files.naming(root), atomic.locked(root):
        return _place(charts, root, released(root))


def _place(charts: Sequence[Staged], root: Path, before: index.Index) -> list[Published | OSError | Rejected]:
    with atomic.signals_blocked(), ExitStack() as changes:
        results = [_placed(chart, root, before, changes) for chart in charts]
        entries = [
            before.entry(chart.entry["name"], chart.entry["version"]) or chart.entry
            for chart, result in zip(charts, results, strict=True)
            if isinstance(result, Published)
        ]
        if entries:
            write_file(root / index.FILE, before.with_entries(entries).text().encode())
    return results


def _placed(chart: Staged, root: Path, before: index.Index, changes: ExitStack) -> Published | OSError | Rejected:
    """Renames a chart into its place. `changes` takes it back if a later step fails."""
    digest = str(chart.entry["digest"])
    folder, archive = places(chart.entry, root, chart.folder)
    try:
        if (entry := before.entry(chart.entry["name"], chart.entry["version"])) is not None:
            _check_same(entry, digest, root)
        if archive.is_dir():
            raise FileExistsError(errno.EISDIR, "is a folder, where the archive has to go", str(archive))
        if entry is None:
            ownership.check_archive(archive)
        with ExitStack() as own:
            if (chart.staging / _FOLDER).exists():
                _check_place(folder, root, chart.inputs)
                folder.parent.mkdir(parents=True, exist_ok=True)
                own.enter_context(atomic.replaced(folder, chart.staging / _FOLDER, chart.staging / "old"))
            own.enter_context(atomic.replaced(archive, chart.staging / _ARCHIVE, chart.staging / "old.tgz"))
            changes.push(own.pop_all())
    except (OSError, Rejected) as error:
        return error
    return Published(folder, archive, digest, written=True)


def places(entry: index.Entry, root: Path, folder: Folder = "version") -> tuple[Path, Path]:
    """Where the folder and the archive of a chart are. A chart without a folder of its own is in `root`."""
    name, version = entry["name"], entry["version"]
    for part in (name, version):
        if not index.is_file_name(part):
            reject("bad-chart-name", f"{part!r} cannot be used in a file name", str(root / index.FILE))
    archive = root / f"{name}-{version}.tgz"
    if folder in ("none", False):
        return root, archive
    return root / name if folder == "name" else root / name / version, archive


def _check_same(entry: index.Entry, digest: str, root: Path) -> None:
    """Raises Rejected if a version is released with different content."""
    if entry.get("digest") == digest:
        return
    reject(
        "version-published",
        f"{entry['name']} {entry['version']} is released with different content",
        str(root / index.FILE),
        found=f"sha256 {digest}",
        expected=f"sha256 {entry.get('digest')}",
        hint="build without --version, which takes the next version, or choose a version that is not released",
    )


def _is_complete(chart: Content, root: Path, *, folder: Folder) -> bool:
    """Whether the index, the archive and the folder of a chart are there, with its content."""
    unpacked, archive = places(chart.metadata, root, folder)
    return (
        (root / index.FILE).exists()
        and archive.is_file()
        and archive.read_bytes() == chart.archive
        and (
            folder in ("none", False)
            or existing.in_folder(unpacked) == {name: text.encode() for name, text in chart.files.items()}
        )
    )


def _check_place(folder: Path, root: Path, inputs: Sequence[str]) -> None:
    """Raise FileExistsError if writing the chart directory `folder` would destroy or alter anything but a compiled chart."""
    if folder.parent != root:
        if (folder.parent / "Chart.yaml").is_file():
            ownership.check_directory(folder.parent)
            why = "is a chart from a build with --folder name: add this option again, or delete the folder (its archive stays)"
            raise FileExistsError(errno.ENOTEMPTY, why, str(folder.parent))
        ownership.check_directory(folder, inputs, [root / f"{folder.parent.name}-{folder.name}.tgz"])
        return
    versions = [*folder.iterdir()] if folder.is_dir() and not folder.is_symlink() else []
    archives = [root / f"{folder.name}-{version.name}.tgz" for version in versions]
    if versions and all(archive.is_file() for archive in archives):
        # the switch to --folder name removes the directories of earlier versions; their archives stay
        for version, archive in zip(versions, archives, strict=True):
            ownership.check_directory(version, inputs, [archive])
    else:
        ownership.check_directory(folder, inputs, root.glob(f"{folder.name}-*.tgz"))
