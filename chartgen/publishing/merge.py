"""Merges folders of charts, such as those that parallel CI jobs built, into one with one index."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from chartgen.chart import atomic, index, publish
from chartgen.chart.index import Entry
from chartgen.chart.released import released
from chartgen.findings import Finding, Rejected, Span
from chartgen.values.findings import reject


@dataclass(frozen=True, slots=True)
class Merged:
    """The index of a folder after a merge, and the entries that the merge added."""

    index: index.Index
    added: tuple[Entry, ...]


def merge(folders: Sequence[str], into: str) -> Merged:
    """Copies the charts of some folders into another one. Charts that are the same are copied once.

    Raises Rejected with everything that is wrong before it writes anything: a folder without an index, an archive that is
    missing or does not match its index, a version that has different content in two folders.
    """
    root = Path(into)
    findings: list[Finding] = []
    # the first folder that has a version, and its entry there
    charts = {
        (entry["name"], entry["version"]): (root, entry)
        for entries in released(root).entries.values()
        for entry in entries
    }
    for folder in map(Path, folders):
        if folder.resolve() == root.resolve():
            continue
        try:
            entries = _entries(folder)
        except Rejected as rejected:
            findings += rejected.diagnostics
            continue
        for entry in entries:
            first_folder, first = charts.setdefault((entry["name"], entry["version"]), (folder, entry))
            if first is entry:
                findings += _archive_findings(entry, folder)
            elif first.get("digest") != entry.get("digest"):
                findings.append(_different(entry, folder, first, first_folder))
    if findings:
        raise Rejected(findings)
    added = [(folder, entry) for folder, entry in charts.values() if folder is not root]
    if added:
        _copy(added, root)
    return Merged(index.read(root), tuple(entry for _, entry in added))


def _copy(charts: Sequence[tuple[Path, Entry]], root: Path) -> None:
    atomic.make_folder(root)
    with atomic.staging_in(root) as staging:
        staging.mkdir(mode=0o700)
        staged = [publish.stage_copy(entry, folder, staging) for folder, entry in charts]
        for result in publish.place(staged, root):
            if isinstance(result, Exception):
                raise result


def _entries(folder: Path) -> list[Entry]:
    """The entries of a folder's index. Raises Rejected if there is none, or if it cannot be read."""
    if not (folder / index.FILE).is_file():
        reject(
            "bad-index",
            f"there is no {index.FILE} in {folder}",
            str(folder),
            hint="name folders into which `chartgen build` wrote charts",
        )
    return [entry for entries in index.read(folder).entries.values() for entry in entries]


def _archive_findings(entry: Entry, folder: Path) -> Iterator[Finding]:
    """What is wrong with the archive of an entry."""
    name, version = entry["name"], entry["version"]
    if Path(name).name != name or Path(version).name != version:
        yield Finding(
            "bad-index",
            f"{folder / index.FILE} has an entry whose name or version is a path",
            spans=(Span(str(folder / index.FILE), 0, 0),),
            found=f"{name} {version}",
        )
        return
    _, archive = publish.places(entry, folder)
    if not archive.is_file():
        yield Finding(
            "archive-missing",
            f"{folder / index.FILE} lists {name} {version}, but its archive is missing",
            spans=(Span(str(archive), 0, 0),),
        )
        return
    digest = hashlib.sha256(archive.read_bytes()).hexdigest()
    if entry.get("digest") != digest:
        yield Finding(
            "archive-differs",
            f"the archive of {name} {version} does not match {folder / index.FILE}",
            spans=(Span(str(archive), 0, 0),),
            found=f"sha256 {digest}",
            expected=f"sha256 {entry.get('digest')}",
        )


def _different(entry: Entry, folder: Path, first: Entry, first_folder: Path) -> Finding:
    return Finding(
        "version-published",
        f"{entry['name']} {entry['version']} has different content in two folders",
        spans=(Span(str(folder / index.FILE), 0, 0), Span(str(first_folder / index.FILE), 0, 0)),
        found=f"sha256 {entry.get('digest')}",
        expected=f"sha256 {first.get('digest')}",
        hint="build each chart in one job only: give all jobs the same commit and each its own --shard",
    )
