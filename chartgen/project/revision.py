"""Reads a build file and its files from a git revision, and finds the charts that have changed since then."""

import posixpath
import subprocess
from collections.abc import Iterable
from typing import NamedTuple

from chartgen import project
from chartgen.findings import Rejected
from chartgen.project import patterns
from chartgen.project.build import FILE_FIELDS, KEYS, Build, Charts
from chartgen.project.entries import charts_in
from chartgen.project.trees import Disk, Tree, ValuesFiles, normal
from chartgen.values import comments, layer
from chartgen.values.findings import reject
from chartgen.values.source import Source
from chartgen.values.tree import same

# git's file mode for symbolic links
_LINK = "120000"
_LONGEST_CHAIN_OF_LINKS = 20


class NoRevision(Exception):
    """The revision does not exist, or git is not installed. The message says which."""


class Revision:
    """The files of a commit, relative to the current folder. Raises NoRevision if there is no such commit."""

    def __init__(self, name: str) -> None:
        folder = _git("rev-parse", "--show-prefix").decode().rstrip("\n")
        try:
            commit = _git("rev-parse", "--verify", "--end-of-options", f"{name}^{{commit}}").decode().strip()
        except NoRevision:
            raise NoRevision(f"git has no revision {name} here; a clone may be too shallow for it") from None
        # the mode and the hash of each file; a row is `100644 blob 8baef1b4…<tab>values.yaml`
        self._files: dict[str, tuple[str, str]] = {}
        rows = _git("ls-tree", "-r", "-z", "--full-tree", commit).decode(errors="surrogateescape").split("\0")
        for row in filter(None, rows):
            about, _, path = row.partition("\t")
            mode, kind, blob = about.split(" ")
            if kind == "blob":
                self._files[posixpath.relpath(path, folder or ".")] = mode, blob

    def matching(self, pattern: str) -> Iterable[str]:
        wanted = normal(pattern)
        return sorted(path for path in self._files if patterns.matches(wanted, path) and self.has(path))

    def has(self, path: str) -> bool:
        return self._blob(path) is not None

    def read(self, path: str) -> bytes:
        blob = self._blob(path)
        if blob is None:
            reject("file-not-found", f"there was no file {path} in this revision", path)
        return _git("cat-file", "blob", blob)

    def _blob(self, path: str) -> str | None:
        """The hash of a file's content in git, or None if there is no such file. Links are followed."""
        path = normal(path)
        for _ in range(_LONGEST_CHAIN_OF_LINKS):
            mode, blob = self._files.get(path, ("", None))
            if mode != _LINK or blob is None:
                return blob
            target = _git("cat-file", "blob", blob).decode(errors="surrogateescape")
            path = normal(posixpath.join(posixpath.dirname(path), target))
        return None


def _git(*arguments: str) -> bytes:
    try:
        done = subprocess.run(["git", *arguments], capture_output=True, check=False)
    except FileNotFoundError:
        raise NoRevision("git is not installed") from None
    if done.returncode:
        raise NoRevision(done.stderr.decode(errors="replace").strip().removeprefix("fatal: "))
    return done.stdout


class Changed(NamedTuple):
    """The builds that have changed, and those that no longer exist. `before` has the old build of each changed one; None if it is new."""

    builds: tuple[Build, ...]
    gone: tuple[Build, ...]
    before: tuple[Build | None, ...] = ()


def changed(now: Charts, revision: Tree) -> Changed:
    """The charts that are new or have different inputs than at a revision.

    The inputs are the merged values, the chart's settings in `chartgen.yaml` and the selection of findings. A value that only moved
    to a different file is no change, and neither is a comment that ignores no finding.
    """
    try:
        old = project.of(revision.read(project.FILE)) if revision.has(project.FILE) else project.BuildFile()
    except Rejected:
        return Changed(now.builds, (), (None,) * len(now.builds))
    before = charts_in(old, revision)
    old_builds = {_place(build): build for build in before.builds}
    places = {_place(build) for build in now.builds}
    gone = tuple(build for place, build in old_builds.items() if place not in places)
    all_differ = (now.selection, now.fail_on) != (before.selection, before.fail_on)
    files, old_files = ValuesFiles(Disk()), ValuesFiles(revision)
    pairs = [
        (build, old)
        for build, old in ((build, old_builds.get(_place(build))) for build in now.builds)
        if all_differ or not _is_same(build, files, old, old_files)
    ]
    return Changed(tuple(build for build, _ in pairs), gone, tuple(old for _, old in pairs))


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
