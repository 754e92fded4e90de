"""Read the files of a git commit as a checkout would have them, following symbolic links and submodules."""

import os
import posixpath
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import chdir, contextmanager
from functools import lru_cache
from itertools import filterfalse, takewhile
from pathlib import Path
from typing import NamedTuple

from chartgen.project import git, patterns
from chartgen.project.file_source import normalize_path
from chartgen.values import files
from chartgen.values.findings import reject

# git's file modes
_FILE, _LINK, _SUBMODULE = "100644", "120000", "160000"
_MAX_LINKS = 20


class _TreeEntry(NamedTuple):
    """A file or symlink in a commit or in one of its submodules."""

    # git's file mode
    mode: str
    # empty if the content was not fetched
    object_id: str
    repository: str


class Revision:
    """The files of a commit. Paths are relative to `directory`, which is initially the current directory.

    The constructor raises `GitError` if there is no such commit.
    """

    def __init__(self, name: str) -> None:
        self.commit = git.resolve_commit(name)
        self._root = git.read_git_line("rev-parse", "--show-toplevel")
        # relative to the root of the repository, as are the keys of both maps below
        self.directory = normalize_path(git.read_git_line("rev-parse", "--show-prefix"))
        self._entries: dict[str, _TreeEntry] = {}
        self._children: dict[str, set[str]] = {}
        self._add_commit(self.commit, ".")

    def find_matches(self, pattern: str) -> Iterable[str]:
        """Return the sorted paths of the commit's files that match a glob."""
        normalized = normalize_path(pattern)
        *directories, _ = normalized.split("/")
        start = [*takewhile(lambda name: not patterns.is_glob(name), directories)]
        depth = None if "**" in normalized else len(directories) - len(start)
        return sorted(
            path for path in self._walk_files("/".join(start), depth) if patterns.is_pattern_match(normalized, path)
        )

    def has(self, path: str) -> bool:
        return self._resolve_symlinks(path) in self._entries

    def read(self, path: str) -> bytes:
        """Return the content of a file in the commit. Raise `Rejected` if it is missing or was not fetched."""
        entry = self._entries.get(self._resolve_symlinks(path))
        if entry is None:
            reject("file-not-found", f"{path} does not exist in this revision", path)
        if not entry.object_id:
            reject("unreadable-file", f"{path} is in a submodule whose commit at this revision was not fetched", path)
        return _read_blob(entry)

    def find_old_path(self, path: str) -> str | None:
        """Return the path of a working tree file or directory in this commit, or None if it did not exist yet."""
        if self.has(path) or self._resolve_symlinks(path) in self._children:
            return path
        in_repository = self._to_repository_path(path)
        old = None if in_repository.startswith("../") else git.find_old_path(self.commit, in_repository)
        return posixpath.relpath(old, self.directory) if old is not None and old in self._entries else None

    def list_deleted_files(self, name: str) -> list[str]:
        """Return the paths of the files called `name` that were deleted since this commit."""
        paths = (path for path in self._entries if posixpath.basename(path) == name)
        deleted = (path for path in paths if not os.path.lexists(os.path.join(self._root, path)))
        return [posixpath.relpath(path, self.directory) for path in deleted]

    def is_unversioned(self, path: str) -> bool:
        """Return whether a working tree file is ignored by git or is outside the repository."""
        is_outside = not Path(path).resolve().is_relative_to(Path(self._root).resolve())
        return is_outside or git.try_run_git("check-ignore", "--quiet", "--", path)

    @contextmanager
    def check_out(self, old_paths: Mapping[str, str | None], empty: Sequence[str] = ()) -> Iterator[None]:
        """Run the block in a temporary directory with files from this commit.

        `old_paths` maps each path to create to its path in the commit, or to None to copy it from the working tree. The
        paths in `empty` become empty values files. Raise `Rejected` if a file cannot be read.
        """
        with tempfile.TemporaryDirectory() as temporary:
            # nested so that no path with `..` leaves the temporary one
            depth = max((normalize_path(path).split("/").count("..") for path in (*old_paths, *empty)), default=0)
            directory = Path(temporary, *["_"] * depth)
            directory.mkdir(parents=True, exist_ok=True)
            for path, old_path in old_paths.items():
                if not os.path.isabs(path):
                    self._export_path(path, old_path, directory)
            for path in filterfalse(os.path.isabs, empty):
                _create_file(directory / path, b"{}")
            with chdir(directory):
                yield

    def _export_path(self, path: str, old_path: str | None, destination: Path) -> None:
        """Copy the commit's file or directory `old_path` to `destination / path`; None copies the working tree file."""
        if old_path is None:
            _create_file(destination / path, files.read_input(path))
        elif self._resolve_symlinks(old_path) not in self._children:
            _create_file(destination / path, self.read(old_path))
        else:
            for file in self._walk_files(normalize_path(old_path), None):
                _create_file(destination / path / posixpath.relpath(file, old_path), self.read(file))

    def _add_commit(self, commit: str, prefix: str) -> None:
        """Index the files of a commit under `prefix`, which is "." or the path of a submodule."""
        repository = os.path.join(self._root, prefix)
        for row in git.read_git_fields("-C", repository, "ls-tree", "-r", "-z", "--full-tree", commit):
            # `100644 blob 8baef1b4…<tab>values.yaml`
            header, _, name = row.partition("\t")
            mode, _, object_id = header.split(" ")
            if ".." in name.split("/"):
                # git stores such a name, but never checks it out
                continue
            path = normalize_path(posixpath.join(prefix, name))
            if mode == _SUBMODULE:
                self._add_submodule(object_id, path)
            else:
                self._add_entry(path, _TreeEntry(mode, object_id, repository))

    def _add_submodule(self, commit: str, path: str) -> None:
        """Index the files of a submodule at `commit`, unless the submodule is not initialized."""
        repository = os.path.join(self._root, path)
        if not os.path.exists(os.path.join(repository, ".git")):
            return
        if git.try_run_git("-C", repository, "cat-file", "-e", commit):
            self._add_commit(commit, path)
            return
        # assume today's files, so that an optional layer is reported as unreadable instead of being omitted
        for name in git.read_git_fields("-C", repository, "ls-files", "-z"):
            self._add_entry(f"{path}/{name}", _TreeEntry(_FILE, "", repository))

    def _add_entry(self, path: str, entry: _TreeEntry) -> None:
        """Index a file, and record it and its directories as children of their parents."""
        self._entries[path] = entry
        while path != ".":
            parent, name = posixpath.split(path)
            path = parent or "."
            self._children.setdefault(path, set()).add(name)

    def _to_repository_path(self, path: str) -> str:
        """Make a path relative to the root of the repository."""
        if os.path.isabs(path):
            return normalize_path(os.path.relpath(path, self._root))
        return normalize_path(posixpath.join(self.directory, normalize_path(path)))

    def _resolve_symlinks(self, path: str) -> str:
        """Return a path relative to the repository root with all links followed, or "" if the links form a cycle."""
        resolved, remaining, links = ".", self._to_repository_path(path).split("/"), 0
        while remaining:
            candidate = normalize_path(posixpath.join(resolved, remaining.pop(0)))
            entry = self._entries.get(candidate)
            if entry is None or entry.mode != _LINK:
                resolved = candidate
                continue
            links += 1
            target = os.fsdecode(_read_blob(entry))
            if links > _MAX_LINKS:
                return ""
            if os.path.isabs(target):
                resolved, target = ".", self._to_repository_path(target)
            remaining = [*target.split("/"), *remaining]
        return resolved

    def _walk_files(self, directory: str, depth: int | None, parents: tuple[str, ...] = ()) -> Iterator[str]:
        """Yield the files under a directory, descending at most `depth` levels."""
        resolved = self._resolve_symlinks(directory)
        if resolved in parents:
            return
        for name in self._children.get(resolved, ()):
            path = posixpath.join(directory, name)
            if self.has(path):
                yield path
            elif depth != 0:
                yield from self._walk_files(path, depth and depth - 1, (*parents, resolved))


def _create_file(path: Path, content: bytes) -> None:
    path = Path(os.path.normpath(path))
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)


@lru_cache(maxsize=64)
def _read_blob(entry: _TreeEntry) -> bytes:
    return git.run_git("-C", entry.repository, "cat-file", "blob", entry.object_id)
