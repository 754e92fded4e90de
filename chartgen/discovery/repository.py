"""Read-only access to a repository's files. Paths outside the repository are never read."""

import copy
import os
import re
from collections.abc import Iterable, Mapping
from functools import cached_property
from pathlib import Path

from chartgen.discovery.walk import find_git_root, walk_files
from chartgen.findings import Rejected
from chartgen.values import files


class Repository:
    """The git repository that contains `directory`, or only that directory if it is not in a git repository.

    File names are normalized paths with forward slashes, relative to the current directory unless `directory` is
    absolute. `buffers` maps paths to an editor's unsaved text, which takes precedence over the files on disk.
    """

    def __init__(self, directory: str | Path = ".", buffers: Mapping[str, str] | None = None) -> None:
        self._directory = Path(directory)
        self._real_root = find_git_root(self._directory) or self._directory.resolve()
        self.root = self.normalize(self._find_root())
        self._buffers = {self.normalize(path): _normalize_text(text) for path, text in (buffers or {}).items()}
        self._texts: dict[str, str | None] = {**self._buffers}
        self._listed: set[str] = set()

    def overlay(self, buffers: Mapping[str, str]) -> "Repository":
        """Return a copy with more unsaved buffers, reusing the cached file list and file contents."""
        added = {self.normalize(path): _normalize_text(text) for path, text in buffers.items()}
        overlaid = self.limit_to({*self.files, *filter(self.contains, added)})
        overlaid._buffers = {**self._buffers, **added}
        overlaid._texts = {**self._texts, **added}
        return overlaid

    def limit_to(self, names: Iterable[str]) -> "Repository":
        """Return a copy whose `files` contains only `names`. Unlisted files can still be read."""
        limited = copy.copy(self)
        limited.files = tuple(sorted(names))
        return limited

    def _find_root(self) -> Path:
        """Return the repository root, without resolving symlinks in the given directory if possible."""
        start = Path(os.path.normpath(self._directory.absolute()))
        return next((path for path in (start, *start.parents) if path.resolve() == self._real_root), self._real_root)

    def normalize(self, path: str | Path) -> str:
        """Convert a path to the normalized file name that findings show."""
        name = os.path.normpath(Path.cwd() / path) if self._directory.is_absolute() else os.path.relpath(path or ".")
        return name.replace(os.sep, "/")

    @cached_property
    def files(self) -> tuple[str, ...]:
        """The sorted names of all files, excluding git-ignored files, chart templates and compiled charts."""
        self._listed = {path.as_posix() for path in walk_files(Path(self.root), skip_unreadable=True)}
        if self.root.startswith(".."):
            self._listed = set(map(self.normalize, self._listed))
        return tuple(sorted({*self._listed, *filter(self.contains, self._buffers)}))

    def find_files(self, suffixes: str | tuple[str, ...], *substrings: str) -> list[str]:
        """Return the files that have one of the suffixes and contain any of the substrings, if substrings are given."""
        names = [name for name in self.files if name.endswith(suffixes)]
        if not substrings:
            return names
        return [name for name in names if (text := self.read_text(name)) and any(part in text for part in substrings)]

    def find_glob_matches(self, pattern: str) -> list[str]:
        """Return the files whose normalized names match a glob."""
        return [*filter(compile_glob(pattern).fullmatch, self.files)]

    def resolve(self, directory: str, path: str) -> str | None:
        """Join `path` to `directory` and normalize the result. Return None for a URL or a path outside the repository.

        The file or directory need not exist.
        """
        if "://" in path or "\0" in path:
            return None
        name = self.normalize(Path(directory, path))
        return name if self.contains(name) else None

    def contains(self, name: str) -> bool:
        """Return whether a path is inside the repository after following symlinks."""
        return "\0" not in name and Path(os.path.realpath(name)).is_relative_to(self._real_root)

    def is_file(self, name: str) -> bool:
        """Return whether a file exists in the repository, even if git ignores it."""
        # the walk follows no symlinks to directories, so a listed file needs no resolving
        if name in self._buffers or (name in self._listed and not Path(name).is_symlink()):
            return True
        return self.contains(name) and os.access(name, os.F_OK) and Path(name).is_file()

    def is_directory(self, name: str) -> bool:
        """Return whether a directory exists in the repository."""
        return self.contains(name) and os.access(name, os.F_OK) and Path(name).is_dir()

    def list_directory(self, name: str) -> list[str]:
        """Return the files directly in a directory, sorted, including those that git ignores."""
        if not self.is_directory(name) or not os.access(name, os.R_OK):
            return []
        on_disk = (self.normalize(path) for path in Path(name).iterdir())
        unsaved = (buffer for buffer in self._buffers if Path(buffer).parent == Path(name))
        return sorted(filter(self.is_file, {*on_disk, *unsaved}))

    def read_text(self, name: str) -> str | None:
        """Return a file's text with LF line endings and no byte order mark.

        Return None if the file is missing, outside the repository, unreadable, too large or not text.
        """
        if name not in self._texts:
            self._texts[name] = _read_text(name) if self.is_file(name) else None
        return self._texts[name]


def get_directory(name: str) -> str:
    """Return the name of the directory that contains a file."""
    return Path(name).parent.as_posix()


def compile_glob(pattern: str) -> re.Pattern[str]:
    """Convert a glob to a regular expression. `**` matches across directories; `*` and `?` do not."""
    wildcards = {"**/": "(?:.*/)?", "**": ".*", "*": "[^/]*", "?": "[^/]"}
    return re.compile("".join(wildcards.get(part) or re.escape(part) for part in re.split(r"(\*\*/?|[*?])", pattern)))


def _read_text(name: str) -> str | None:
    try:
        # not through `files.read_input`, which treats a file named `-` as standard input
        path = Path(name)
        if path.stat().st_size > files.MAX_BYTES:
            return None
        return _normalize_text(files.decode_text(path.read_bytes(), name))
    except (OSError, Rejected):
        return None


def _normalize_text(text: str) -> str:
    return text.removeprefix("\ufeff").replace("\r\n", "\n")
