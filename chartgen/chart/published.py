"""Determine which charts in an output directory are published, and therefore immutable."""

import hashlib
from collections.abc import Iterable, Iterator
from pathlib import Path

from chartgen.chart import index, reader
from chartgen.chart.archive import pack_chart
from chartgen.discovery.compiled_charts import is_compiled_by_chartgen
from chartgen.findings import Rejected
from chartgen.values import source


def read_published_charts(root: Path) -> index.Index:
    """Return the index of the charts that are published in an output directory.

    A directory without an index may come from another tool. In that case, every archive and every chart directory that
    chartgen wrote counts as published. The same applies if the index is empty, as a full disk can leave it.
    """
    path = root / index.FILE
    if path.exists() and path.stat().st_size:
        return read_branch_index(root)
    # skip hidden directories, where chartgen stages new charts
    directories = (*root.glob("[!.]*/"), *root.glob("[!.]*/[!.]*/"))
    entries = [*_iter_chart_entries(directories), *_iter_chart_entries(sorted(root.glob("*.tgz")))]
    # the last entry of a version wins: prefer an archive with the usual name to a directory or a renamed archive
    entries.sort(key=lambda entry: entry["urls"] == [f"{entry['name']}-{entry['version']}.tgz"])
    return index.Index().with_entries(entries)


def read_branch_index(root: Path) -> index.Index:
    """Return the index of an output directory, omitting versions that were built on other git branches.

    A repository may commit only the directory NAME of each chart, and ignore the archives and the index. The index then
    still lists charts from previously checked-out branches, and NAME holds the newest version of this branch.
    """
    stored_index = index.read_index(root)
    committed = {
        name: chart
        for name in stored_index.entries
        if (chart := _find_committed_entry(root, name, stored_index)) is not None
    }
    if not committed or index.FILE not in _find_git_ignored(root, [index.FILE]):
        return stored_index
    ignored = _find_git_ignored(root, [f"{name}/Chart.yaml" for name in committed])
    entries = dict(stored_index.entries)
    for name, chart in committed.items():
        if f"{name}/Chart.yaml" not in ignored:
            newest = index.parse_version(chart["version"])
            versions = ((entry, index.try_parse_version(entry["version"])) for entry in entries[name])
            older = [entry for entry, version in versions if version is not None and version < newest]
            entries[name] = (chart, *older)
    return stored_index._replace(entries=entries)


def _find_committed_entry(root: Path, name: str, stored_index: index.Index) -> index.Entry | None:
    """Return the index entry for the chart at `root/name`.

    Return None if there is no valid chart there, or if it is already the newest version in the index.
    """
    directory = root / name
    if not (directory / "Chart.yaml").is_file():
        return None
    metadata = source.read_file(str(directory / "Chart.yaml")).data
    matches = [entry for entry in stored_index.entries[name] if metadata.items() <= entry.items()]
    is_valid = index.is_index_entry(metadata) and index.try_parse_version(metadata["version"]) is not None
    if not is_valid or matches[:1] == [*stored_index.entries[name][:1]]:
        return None
    return matches[0] if matches else next(_iter_chart_entries([directory]), None)


def _find_git_ignored(root: Path, names: Iterable[str]) -> set[str]:
    """Return the `names` that git ignores. The result is empty outside a repository or without git."""
    # imported lazily: few output directories have committed charts
    import subprocess

    try:
        process = subprocess.run(
            ["git", "check-ignore", "--", *names], cwd=root, capture_output=True, text=True, check=False
        )
    except OSError:
        return set()
    return {*process.stdout.splitlines()}


def _iter_chart_entries(charts: Iterable[Path]) -> Iterator[index.Entry]:
    """Yield an index entry for each chart archive and each compiled chart directory in `charts`."""
    for path in charts:
        try:
            files = reader.read_chart_files(path)
            metadata = source.read_text(files["Chart.yaml"], str(path)).data
        except Rejected:
            continue
        if not index.is_index_entry(metadata):
            continue
        name, version = metadata["name"], metadata["version"]
        if path.is_file():
            yield index.make_index_entry(metadata, compute_chart_digest(name, path), path.name)
        elif (path.name == name or path.parts[-2:] == (name, version)) and is_compiled_by_chartgen(
            files["Chart.yaml"].decode(errors="replace")
        ):
            yield index.make_index_entry(metadata, compute_chart_digest(name, path), f"{name}-{version}.tgz")


def compute_chart_digest(name: str, path: Path) -> str:
    """Return the SHA-256 of a chart's archive. A chart directory is packed first."""
    if path.is_file():
        return hashlib.sha256(path.read_bytes()).hexdigest()
    contents = {file: data.decode(errors="replace") for file, data in sorted(reader.read_chart_files(path).items())}
    return hashlib.sha256(pack_chart(name, contents)).hexdigest()
