"""Publish a chart to an output directory: its directory, archive and index.yaml entry appear together."""

import errno
import os
import shutil
import tempfile
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from chartgen.chart import atomic, index, ownership, reader
from chartgen.chart.archive import pack_chart
from chartgen.chart.models import ChartContent, Folder, Published
from chartgen.chart.published import read_published_charts
from chartgen.findings import Rejected
from chartgen.values.files import add_filename_to_errors
from chartgen.values.findings import reject
from chartgen.values.writing import write_file

# file names in a chart's staging directory
_ARCHIVE, _DIRECTORY = "chart.tgz", "chart"


class StagedChart(NamedTuple):
    """A chart that is ready to be moved into the output directory."""

    entry: index.Entry
    # the directory that holds the archive and the chart directory
    staging: Path
    # the layout of the output directory, as for --folder
    folder: Folder = "version"
    # the paths of the files that the build read, which must not be overwritten
    inputs: tuple[str, ...] = ()


def write_directory(files: Mapping[str, str], directory: str | os.PathLike[str], inputs: Sequence[str] = ()) -> Path:
    """Write a chart directory and return its path.

    An unedited compiled chart at that path is replaced. Raise FileExistsError if anything else is there, or if the
    directory contains one of the `inputs`.
    """
    target = Path(directory)
    atomic.make_directory(target.parent)
    with atomic.lock_directory(target.parent), atomic.use_staging_directory(target.parent) as staging:
        staging.mkdir(mode=0o700)
        atomic.write_files(files, staging / _DIRECTORY)
        ownership.require_replaceable_directory(target, inputs)
        with atomic.block_signals(), atomic.replace_with_rollback(target, staging / _DIRECTORY, staging / "old"):
            pass
    return target


def write_archive(name: str, files: Mapping[str, str], path: str | os.PathLike[str]) -> Path:
    """Write the archive of the chart `name` to `path`, and return the path."""
    target = Path(path)
    atomic.make_directory(target.parent)
    write_file(target, pack_chart(name, files))
    return target


def publish_content(chart: ChartContent, directory: str | os.PathLike[str], *, folder: Folder = "version") -> Published:
    """Write a chart's archive, index entry and chart directory to an output directory.

    `folder` selects the location of the chart directory, or omits it. Raise `Rejected` if this version is already
    published with different content, and FileExistsError if something other than a compiled chart is in the way.
    """
    root = Path(directory)
    atomic.make_directory(root)
    with (
        add_filename_to_errors(root),
        atomic.lock_directory(root),
        atomic.use_staging_directory(root) as staging,
    ):
        old_index = read_published_charts(root)
        staged = stage_chart(chart, old_index.find_entry(chart.name, chart.version), staging, root, folder=folder)
        if isinstance(staged, Published):
            return staged
        (result,) = _move_charts([staged], root, old_index)
    if isinstance(result, Exception):
        raise result
    return result


def stage_chart(
    chart: ChartContent, entry: index.Entry | None, staging: Path, root: Path, *, folder: Folder = "version"
) -> StagedChart | Published:
    """Write a chart to a staging directory, ready for `move_staged_charts`.

    `entry` is the index entry of this version if it is already published. Return `Published` if the chart is already
    complete in `root`. Raise `Rejected` if it is published with different content.
    """
    if entry is not None:
        _require_same_digest(entry, chart.digest, root)
        if _is_chart_written(chart, root, folder=folder):
            return Published(*get_chart_paths(entry, root, folder), chart.digest, written=False)
    atomic.make_directory(root)
    with add_filename_to_errors(root):
        staging.mkdir(mode=0o700, exist_ok=True)
        chart_staging = Path(tempfile.mkdtemp(dir=staging))
        (chart_staging / _ARCHIVE).write_bytes(chart.archive)
        if folder not in ("none", False):
            atomic.write_files(chart.files, chart_staging / _DIRECTORY)
    entry = entry or index.make_index_entry(chart.metadata, chart.digest, f"{chart.name}-{chart.version}.tgz")
    return StagedChart(entry, chart_staging, folder, chart.inputs)


def stage_chart_copy(entry: index.Entry, root: Path, staging: Path) -> StagedChart:
    """Copy a chart's archive, and its chart directory if it has one, from `root` to `staging`."""
    chart_staging = Path(tempfile.mkdtemp(dir=staging))
    _, archive = get_chart_paths(entry, root)
    shutil.copyfile(archive, chart_staging / _ARCHIVE)
    # a chart at NAME is the latest build; other versions have no directory
    layout: Folder = "name" if (root / entry["name"] / "Chart.yaml").is_file() else "version"
    folder, _ = get_chart_paths(entry, root, layout)
    if folder.is_dir() and (layout == "version" or reader.read_chart_files(folder) == reader.read_chart_files(archive)):
        shutil.copytree(folder, chart_staging / _DIRECTORY)
    return StagedChart(entry, chart_staging, layout)


def move_staged_charts(
    charts: Sequence[StagedChart], directory: str | os.PathLike[str]
) -> list[Published | OSError | Rejected]:
    """Move staged charts into an output directory, and add them to its index.

    Return each chart's outcome: `Published`, `Rejected` if the version was published with different content in the
    meantime, or OSError if it cannot be written. If the index cannot be written, roll back all charts and raise.
    """
    root = Path(directory)
    with add_filename_to_errors(root), atomic.lock_directory(root):
        return _move_charts(charts, root, read_published_charts(root))


def _move_charts(
    charts: Sequence[StagedChart], root: Path, old_index: index.Index
) -> list[Published | OSError | Rejected]:
    """Move staged charts into `root` and update index.yaml. The caller must hold the directory lock."""
    with atomic.block_signals(), ExitStack() as rollback:
        results = [_move_chart(chart, root, old_index, rollback) for chart in charts]
        entries = [
            old_index.find_entry(chart.entry["name"], chart.entry["version"]) or chart.entry
            for chart, result in zip(charts, results, strict=True)
            if isinstance(result, Published)
        ]
        if entries:
            write_file(root / index.FILE, old_index.with_entries(entries).format_yaml().encode())
    return results


def _move_chart(
    chart: StagedChart, root: Path, old_index: index.Index, rollback: ExitStack
) -> Published | OSError | Rejected:
    """Move one chart into the output directory; return it or the error. Register the undo steps on `rollback`."""
    digest = str(chart.entry["digest"])
    folder, archive = get_chart_paths(chart.entry, root, chart.folder)
    try:
        if (entry := old_index.find_entry(chart.entry["name"], chart.entry["version"])) is not None:
            _require_same_digest(entry, digest, root)
        if archive.is_dir():
            raise FileExistsError(errno.EISDIR, "is a directory, so the archive cannot be written there", str(archive))
        if entry is None:
            ownership.require_replaceable_archive(archive)
        with ExitStack() as chart_rollback:
            if (chart.staging / _DIRECTORY).exists():
                _require_replaceable_destination(folder, root, chart.inputs)
                folder.parent.mkdir(parents=True, exist_ok=True)
                chart_rollback.enter_context(
                    atomic.replace_with_rollback(folder, chart.staging / _DIRECTORY, chart.staging / "old")
                )
            chart_rollback.enter_context(
                atomic.replace_with_rollback(archive, chart.staging / _ARCHIVE, chart.staging / "old.tgz")
            )
            rollback.push(chart_rollback.pop_all())
    except (OSError, Rejected) as error:
        return error
    return Published(folder, archive, digest, written=True)


def get_chart_paths(entry: index.Entry, root: Path, folder: Folder = "version") -> tuple[Path, Path]:
    """Return the paths of a chart's directory and archive. If `folder` is "none", the directory is `root`."""
    name, version = entry["name"], entry["version"]
    for part in (name, version):
        if not index.is_safe_file_name(part):
            reject(
                "bad-chart-name",
                f"chart name or version {part!r} cannot be used in a file name",
                str(root / index.FILE),
            )
    archive = root / f"{name}-{version}.tgz"
    if folder in ("none", False):
        return root, archive
    return root / name if folder == "name" else root / name / version, archive


def _require_same_digest(entry: index.Entry, digest: str, root: Path) -> None:
    """Raise `Rejected` unless the published version's index entry has the digest `digest`."""
    if entry.get("digest") == digest:
        return
    reject(
        "version-published",
        f"{entry['name']} {entry['version']} is already published with different content",
        str(root / index.FILE),
        found=f"sha256 {digest}",
        expected=f"sha256 {entry.get('digest')}",
        hint="omit --version to use the next version, or choose an unpublished version",
    )


def _is_chart_written(chart: ChartContent, root: Path, *, folder: Folder) -> bool:
    """Return whether the index exists, and the chart's archive and directory have the expected content."""
    unpacked, archive = get_chart_paths(chart.metadata, root, folder)
    return (
        (root / index.FILE).exists()
        and archive.is_file()
        and archive.read_bytes() == chart.archive
        and (
            folder in ("none", False)
            or reader.read_directory_files(unpacked) == {name: text.encode() for name, text in chart.files.items()}
        )
    )


def _require_replaceable_destination(directory: Path, root: Path, inputs: Sequence[str]) -> None:
    """Raise FileExistsError if writing `directory` would destroy or alter anything but a compiled chart."""
    if directory.parent != root:
        if (directory.parent / "Chart.yaml").is_file():
            ownership.require_replaceable_directory(directory.parent)
            problem = (
                "is a chart that was built with --folder name. Pass --folder name again, or delete the directory; "
                "the chart's archive will remain"
            )
            raise FileExistsError(errno.ENOTEMPTY, problem, str(directory.parent))
        ownership.require_replaceable_directory(
            directory, inputs, [root / f"{directory.parent.name}-{directory.name}.tgz"]
        )
        return
    versions = [*directory.iterdir()] if directory.is_dir() and not directory.is_symlink() else []
    archives = [root / f"{directory.name}-{version.name}.tgz" for version in versions]
    if versions and all(archive.is_file() for archive in archives):
        # the switch to --folder name removes the directories of earlier versions; their archives stay
        for version, archive in zip(versions, archives, strict=True):
            ownership.require_replaceable_directory(version, inputs, [archive])
    else:
        ownership.require_replaceable_directory(directory, inputs, root.glob(f"{directory.name}-*.tgz"))
