"""Finds the charts of `chartgen.yaml` that have changed since a git revision."""

import posixpath
from collections.abc import Iterable, Sequence
from functools import cache
from typing import NamedTuple

from chartgen import project
from chartgen.findings import Finding, Rejected
from chartgen.project.build import FILE_FIELDS, KEYS, Build, Charts
from chartgen.project.entries import charts_in
from chartgen.project.revision import Revision
from chartgen.project.trees import Disk, Tree, ValuesFiles, normal
from chartgen.values import comments, layer
from chartgen.values.source import Source
from chartgen.values.tree import same


class ChangedChart(NamedTuple):
    """A chart, and what it was at the revision: None if it is new, and a chart with another name if it was renamed."""

    new: Build
    old: Build | None


class Changes(NamedTuple):
    """The changed and the removed charts. `old_errors` say why the charts at the revision are not all known."""

    changed: Sequence[ChangedChart]
    removed: Sequence[Build]
    old_errors: Sequence[Finding]


def find_changes(now: Charts, revision: Revision) -> Changes:
    """Compare the inputs of all charts with those at a revision. If `chartgen.yaml` has moved, point `revision` at its old directory.

    The inputs are the merged values, the chart's keys in `chartgen.yaml` and the selection of findings. A value that only moved
    to a different file is no change, and neither is a comment that ignores no finding.
    """
    directory = revision.directory
    before = _read_old_charts(revision)
    has_moved = revision.directory != directory
    all_differ = has_moved or (now.selection, now.fail_on) != (before.selection, before.fail_on)
    pairs, removed = _pair_by_name(now.builds, before.builds)
    files, old_files = ValuesFiles(Disk()), ValuesFiles(revision)
    changed = [pair for pair in pairs if all_differ or not _is_same(pair.new, files, pair.old, old_files)]
    if removed and not has_moved:
        changed = _pair_renamed(changed, removed, revision)
    return Changes(changed, removed, [finding for finding in before.findings if finding.severity == "error"])


def _read_old_charts(revision: Revision) -> Charts:
    path = revision.find_old_path(project.FILE)
    # git sees no rename if the file was also rewritten, or has not been added yet
    paths = [path] if path is not None else revision.list_deleted(project.FILE)
    if not paths:
        return Charts()
    if len(paths) > 1:
        message = f"{project.FILE} may have been any of {', '.join(paths)}"
        return Charts(findings=(Finding("cannot-compare", message),))
    try:
        build_file = project.of(revision.read(paths[0]))
    except Rejected as rejected:
        return Charts(findings=tuple(rejected.diagnostics))
    revision.directory = normal(posixpath.join(revision.directory, posixpath.dirname(paths[0])))
    return charts_in(build_file, revision)


def _pair_by_name(builds: Sequence[Build], old_builds: Sequence[Build]) -> tuple[list[ChangedChart], list[Build]]:
    """Pair each chart with the old one of its name, preferably in the same output directory. Also return the unpaired old ones."""
    places = {_place(build) for build in builds}
    old_by_place = {_place(old): old for old in old_builds}
    unpaired = [old for place, old in old_by_place.items() if place not in places]
    pairs = []
    for build in builds:
        old = old_by_place.get(_place(build))
        if old is None and (namesakes := [other for other in unpaired if other.name == build.name]):
            old = next((other for other in namesakes if other.files == build.files), namesakes[0])
            unpaired.remove(old)
        pairs.append(ChangedChart(build, old))
    return pairs, unpaired


def _pair_renamed(pairs: Sequence[ChangedChart], removed: Sequence[Build], revision: Revision) -> list[ChangedChart]:
    """Pair each new chart with a removed one that had the same values files, following the renames of these."""
    find_old_path = cache(revision.find_old_path)
    by_files: dict[tuple[str | None, ...], Build] = {old.files: old for old in removed}
    return [ChangedChart(new, old or by_files.get(tuple(map(find_old_path, new.files)))) for new, old in pairs]


def _place(build: Build) -> tuple[str, str]:
    return normal(build.output), build.name


def _is_same(build: Build, files: ValuesFiles, old: Build | None, old_files: ValuesFiles) -> bool:
    """Whether a build has the same inputs as an old one. With errors, it counts as changed."""
    if old is None or build.findings or old.findings:
        return False
    if any(getattr(build, field) != getattr(old, field) for field in KEYS.values()):
        return False
    if not all(_same_files(getattr(build, field), files.tree, old_files.tree) for field in FILE_FIELDS):
        return False
    if build.files == old.files and _same_files(build.files, files.tree, old_files.tree):
        return same([each.data for each in build.sets], [each.data for each in old.sets])
    read, old_read = build.read(files), old.read(old_files)
    if read.findings or old_read.findings:
        return False
    same_ignores = _ignored(read.sources) == _ignored(old_read.sources)
    return same_ignores and same(layer(read.sources), layer(old_read.sources))


def _ignored(sources: Iterable[Source]) -> list[tuple[tuple[str, ...], str]]:
    """The codes in `ignore` comments, each with the text of its line; "" if the comment is for the whole file."""
    return sorted(
        (ignore.codes, each.lines[ignore.line - 1].strip() if ignore.line else "")
        for each in sources
        for ignore in comments.ignores(each)[0]
    )


def _same_files(files: str | Iterable[str] | None, new: Tree, old: Tree) -> bool:
    """Whether one or several files have the same content in both trees."""
    paths = [files] if isinstance(files, str) else files or ()
    return all(new.has(path) and old.has(path) and new.read(path) == old.read(path) for path in paths)
