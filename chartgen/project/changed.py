"""Find the charts of `chartgen.yaml` that have changed since a git revision."""

import posixpath
from collections.abc import Iterable, Sequence
from functools import cache
from typing import NamedTuple

from chartgen import project
from chartgen.findings import Finding, Rejected
from chartgen.project.build import FIELDS_BY_KEY, FILE_FIELDS, Build, ProjectCharts
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles, FileSource, ValuesFiles, normalize_path
from chartgen.project.revision import Revision
from chartgen.values import comments, merge_sources
from chartgen.values.source import Source
from chartgen.values.tree import is_identical


class ChangedChart(NamedTuple):
    """A chart's build in the working tree and at a git revision. The names differ if the chart was renamed."""

    # the build in the working tree
    new: Build
    # the build at the revision; None if the chart was added
    old: Build | None


class ProjectChanges(NamedTuple):
    """The changes to the charts of chartgen.yaml since a git revision."""

    # the charts that were added, renamed or modified
    changed: Sequence[ChangedChart]
    removed: Sequence[Build]
    # the errors in the revision's chartgen.yaml
    old_errors: Sequence[Finding]


def find_changed_charts(charts: ProjectCharts, revision: Revision) -> ProjectChanges:
    """Return the charts whose inputs have changed since a git revision, and the removed charts.

    The inputs are the merged values, the chart's keys in `chartgen.yaml` and the selection of findings. Moving a value
    to another file is not a change, and neither is editing a comment that ignores no finding. If `chartgen.yaml` has
    moved, `revision` is pointed at its old directory.
    """
    directory = revision.directory
    old_charts = _read_old_charts(revision)
    has_moved = revision.directory != directory
    all_differ = has_moved or (charts.selection, charts.fail_on) != (old_charts.selection, old_charts.fail_on)
    pairs, removed = _pair_charts_by_name(charts.builds, old_charts.builds)
    files, old_files = ValuesFiles(DiskFiles()), ValuesFiles(revision)
    changed = [pair for pair in pairs if all_differ or not _has_same_inputs(pair.new, files, pair.old, old_files)]
    if removed and not has_moved:
        changed = _pair_renamed_charts(changed, removed, revision)
    return ProjectChanges(changed, removed, [finding for finding in old_charts.findings if finding.severity == "error"])


def _read_old_charts(revision: Revision) -> ProjectCharts:
    """Return the charts of the revision's chartgen.yaml. If that file has moved, update `revision.directory`."""
    path = revision.find_old_path(project.FILE)
    # git sees no rename if the file was also rewritten, or has not been added yet
    paths = [path] if path is not None else revision.list_deleted_files(project.FILE)
    if not paths:
        return ProjectCharts()
    if len(paths) > 1:
        message = f"cannot tell which deleted file was moved to {project.FILE}: {', '.join(paths)}"
        return ProjectCharts(findings=(Finding("cannot-compare", message),))
    try:
        build_file = project.parse_build_file(revision.read(paths[0]))
    except Rejected as rejected:
        return ProjectCharts(findings=tuple(rejected.diagnostics))
    revision.directory = normalize_path(posixpath.join(revision.directory, posixpath.dirname(paths[0])))
    return expand_charts(build_file, revision)


def _pair_charts_by_name(
    builds: Sequence[Build], old_builds: Sequence[Build]
) -> tuple[list[ChangedChart], list[Build]]:
    """Pair each chart with the old chart of the same name, preferably in the same output directory.

    Return the pairs and the old charts that remain unpaired.
    """
    keys = {_get_chart_key(build) for build in builds}
    old_by_key = {_get_chart_key(old): old for old in old_builds}
    unpaired = [old for key, old in old_by_key.items() if key not in keys]
    pairs = []
    for build in builds:
        old = old_by_key.get(_get_chart_key(build))
        if old is None and (same_name := [other for other in unpaired if other.name == build.name]):
            old = next((other for other in same_name if other.files == build.files), same_name[0])
            unpaired.remove(old)
        pairs.append(ChangedChart(build, old))
    return pairs, unpaired


def _pair_renamed_charts(
    pairs: Sequence[ChangedChart], removed: Sequence[Build], revision: Revision
) -> list[ChangedChart]:
    """Pair each new chart with a removed chart that had the same values files, following file renames."""
    find_old_path = cache(revision.find_old_path)
    by_files: dict[tuple[str | None, ...], Build] = {old.files: old for old in removed}
    return [ChangedChart(new, old or by_files.get(tuple(map(find_old_path, new.files)))) for new, old in pairs]


def _get_chart_key(build: Build) -> tuple[str, str]:
    return normalize_path(build.output), build.name


def _has_same_inputs(build: Build, files: ValuesFiles, old: Build | None, old_files: ValuesFiles) -> bool:
    """Return whether a build has the same inputs as an old build. A build with errors counts as changed."""
    if old is None or build.findings or old.findings:
        return False
    if any(getattr(build, field) != getattr(old, field) for field in FIELDS_BY_KEY.values()):
        return False
    if not all(_has_same_content(getattr(build, field), files.tree, old_files.tree) for field in FILE_FIELDS):
        return False
    if build.files == old.files and _has_same_content(build.files, files.tree, old_files.tree):
        return is_identical(
            [source.data for source in build.inline_values], [source.data for source in old.inline_values]
        )
    loaded, old_loaded = build.load_values(files), old.load_values(old_files)
    if loaded.findings or old_loaded.findings:
        return False
    same_ignores = _list_ignore_comments(loaded.sources) == _list_ignore_comments(old_loaded.sources)
    return same_ignores and is_identical(merge_sources(loaded.sources), merge_sources(old_loaded.sources))


def _list_ignore_comments(sources: Iterable[Source]) -> list[tuple[tuple[str, ...], str]]:
    """Return the codes of each `ignore` comment with the text of its line, or with "" for a file-wide comment."""
    return sorted(
        (ignore.codes, source.lines[ignore.line - 1].strip() if ignore.line else "")
        for source in sources
        for ignore in comments.parse_ignore_comments(source)[0]
    )


def _has_same_content(files: str | Iterable[str] | None, new: FileSource, old: FileSource) -> bool:
    """Return whether each of `files` exists and has the same content in `new` and `old`."""
    paths = [files] if isinstance(files, str) else files or ()
    return all(new.has(path) and old.has(path) and new.read(path) == old.read(path) for path in paths)
