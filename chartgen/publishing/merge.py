"""Merge chart directories, such as the outputs of parallel CI jobs, into one directory with one index."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from chartgen.chart import atomic, index, publish
from chartgen.chart.index import Entry
from chartgen.chart.published import read_published_charts
from chartgen.findings import Finding, Rejected, Span
from chartgen.values.findings import reject


@dataclass(frozen=True, slots=True)
class IndexMergeResult:
    """The index of a directory after a merge, and the entries that the merge added."""

    index: index.Index
    added: tuple[Entry, ...]


def merge_directories(directories: Sequence[str], into: str) -> IndexMergeResult:
    """Copy the charts of several directories into the directory `into`. Identical charts are copied once.

    Before writing anything, raise `Rejected` with all errors: a directory without an index, an archive that is missing
    or does not match its index, or a chart version whose content differs between two directories.
    """
    root = Path(into)
    findings: list[Finding] = []
    # for each chart version, the first directory that has it and its index entry there
    charts = {
        (entry["name"], entry["version"]): (root, entry)
        for entries in read_published_charts(root).entries.values()
        for entry in entries
    }
    for directory in map(Path, directories):
        if directory.resolve() == root.resolve():
            continue
        try:
            entries = _read_index_entries(directory)
        except Rejected as rejected:
            findings += rejected.diagnostics
            continue
        for entry in entries:
            first_directory, first = charts.setdefault((entry["name"], entry["version"]), (directory, entry))
            if first is entry:
                findings += _check_archive(entry, directory)
            elif first.get("digest") != entry.get("digest"):
                findings.append(_report_conflict(entry, directory, first, first_directory))
    if findings:
        raise Rejected(findings)
    added = [(directory, entry) for directory, entry in charts.values() if directory is not root]
    if added:
        _copy_charts(added, root)
    return IndexMergeResult(index.read_index(root), tuple(entry for _, entry in added))


def _copy_charts(charts: Sequence[tuple[Path, Entry]], root: Path) -> None:
    """Copy charts, each given as a source directory and an index entry, into the output directory `root`."""
    atomic.make_directory(root)
    with atomic.use_staging_directory(root) as staging:
        staging.mkdir(mode=0o700)
        staged = [publish.stage_chart_copy(entry, directory, staging) for directory, entry in charts]
        for result in publish.move_staged_charts(staged, root):
            if isinstance(result, Exception):
                raise result


def _read_index_entries(directory: Path) -> list[Entry]:
    """Return the entries of a directory's index. Raise `Rejected` if the index is missing or unreadable."""
    if not (directory / index.FILE).is_file():
        reject(
            "bad-index",
            f"{directory} has no {index.FILE}",
            str(directory),
            hint="pass output directories of `chartgen build`",
        )
    return [entry for entries in index.read_index(directory).entries.values() for entry in entries]


def _check_archive(entry: Entry, directory: Path) -> Iterator[Finding]:
    """Report an index entry with an unsafe name, or whose archive is missing or has a different digest."""
    name, version = entry["name"], entry["version"]
    if Path(name).name != name or Path(version).name != version:
        yield Finding(
            "bad-index",
            f"{directory / index.FILE} has an entry whose name or version is a path",
            spans=(Span(str(directory / index.FILE), 0, 0),),
            found=f"{name} {version}",
        )
        return
    _, archive = publish.get_chart_paths(entry, directory)
    if not archive.is_file():
        yield Finding(
            "archive-missing",
            f"{directory / index.FILE} lists {name} {version}, but its archive is missing",
            spans=(Span(str(archive), 0, 0),),
        )
        return
    digest = hashlib.sha256(archive.read_bytes()).hexdigest()
    if entry.get("digest") != digest:
        yield Finding(
            "archive-differs",
            f"the archive of {name} {version} does not match {directory / index.FILE}",
            spans=(Span(str(archive), 0, 0),),
            found=f"sha256 {digest}",
            expected=f"sha256 {entry.get('digest')}",
        )


def _report_conflict(entry: Entry, directory: Path, first: Entry, first_directory: Path) -> Finding:
    return Finding(
        "version-published",
        f"{entry['name']} {entry['version']} has different content in two directories",
        spans=(Span(str(directory / index.FILE), 0, 0), Span(str(first_directory / index.FILE), 0, 0)),
        found=f"sha256 {entry.get('digest')}",
        expected=f"sha256 {first.get('digest')}",
        hint="build each chart in only one job: run all jobs on the same commit, each with its own --shard",
    )
