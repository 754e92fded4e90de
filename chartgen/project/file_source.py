"""Access to the files that a build file refers to, on disk or in a git revision."""

import glob
import os.path
from collections.abc import Iterable
from functools import cache
from typing import Protocol

from chartgen.findings import Rejected, read_cached
from chartgen.values import files, source
from chartgen.values.source import Source


class FileSource(Protocol):
    """Files on disk or in a revision. Paths are relative to the build file's directory and use forward slashes."""

    def find_matches(self, pattern: str) -> Iterable[str]:
        """Return the sorted paths of the files that match a glob."""

    def has(self, path: str) -> bool:
        """Return whether a file exists."""

    def read(self, path: str) -> bytes:
        """Return the content of a file. Raise `Rejected` if it cannot be read."""


class DiskFiles:
    """The files on disk. Paths are relative to `directory`."""

    def __init__(self, directory: str = "") -> None:
        self.directory = directory

    def find_matches(self, pattern: str) -> Iterable[str]:
        names = glob.glob(pattern, root_dir=self.directory or None, recursive=True)
        return sorted(name.replace(os.sep, "/") for name in names if self.has(name))

    def has(self, path: str) -> bool:
        return os.path.isfile(os.path.join(self.directory, path))

    def read(self, path: str) -> bytes:
        return files.read_input(os.path.join(self.directory, path))


class CachedFileSource:
    """A `FileSource` that caches globs and existence checks, because many charts share the same paths."""

    def __init__(self, tree: FileSource) -> None:
        self.find_matches, self.has, self.read = cache(tree.find_matches), cache(tree.has), tree.read


class ValuesFiles:
    """A loader for the values files in a `FileSource` that reads each file only once."""

    def __init__(self, tree: FileSource) -> None:
        self.tree = tree
        self._sources: dict[str, Source | Rejected] = {}

    def load(self, path: str) -> Source:
        """Load a values file. Raise `Rejected` if it cannot be read or parsed."""
        return read_cached(self._sources, path, lambda: source.read_text(self.tree.read(path), path))


def normalize_path(path: str) -> str:
    """Normalize a path and convert its separators to forward slashes."""
    return os.path.normpath(path).replace(os.sep, "/")
