"""List the files of a directory as git sees them."""

import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from pathspec import GitIgnoreSpec

from chartgen.discovery.compiled_charts import is_compiled_chart

_SKIPPED_DIRECTORIES = frozenset(
    (".git", ".hg", ".svn", ".terraform", ".terragrunt-cache", ".venv", "node_modules", "__pycache__")
)


class _IgnoreFile(NamedTuple):
    """A parsed .gitignore, and the path from its directory to the directory being listed."""

    patterns: GitIgnoreSpec
    prefix: str


def find_git_root(directory: Path) -> Path | None:
    """Return the root of the git repository that contains a directory."""
    start = directory.resolve()
    return next((ancestor for ancestor in (start, *start.parents) if (ancestor / ".git").exists()), None)


def is_project_directory(directory: Path) -> bool:
    """Return whether a directory is safe to search: neither it nor its git repository contains the home directory."""
    return not Path.home().is_relative_to(find_git_root(directory) or directory.resolve())


def walk_files(directory: Path, *, skip_unreadable: bool = False) -> Iterator[Path]:
    """Yield the files under a directory, sorted by name, without following symlinks to directories.

    Skip files that git ignores, the templates and CRDs of charts, and charts that chartgen compiled.
    """
    start = directory.resolve()
    root = find_git_root(start) or start
    ignore_files = [
        ignore_file
        for parent in reversed(start.parents)
        if parent.is_relative_to(root)
        for ignore_file in _read_gitignore(parent, f"{start.relative_to(parent).as_posix()}/")
    ]
    return _walk_directory(directory, ignore_files, skip_unreadable)


def _walk_directory(directory: Path, ignore_files: Sequence[_IgnoreFile], skip_unreadable: bool) -> Iterator[Path]:
    """Yield the files under a directory recursively, applying each .gitignore on the way."""
    if skip_unreadable and not os.access(directory, os.R_OK | os.X_OK):
        return
    with os.scandir(directory) as scan:
        entries = {entry.name: entry for entry in scan}
    if ".gitignore" in entries:
        ignore_files = [*ignore_files, *_read_gitignore(directory, "")]
    chart_directories = ("templates", "crds") if "Chart.yaml" in entries else ()
    for name, entry in sorted(entries.items()):
        if name in _SKIPPED_DIRECTORIES or name in chart_directories:
            continue
        path = directory / name
        if not entry.is_dir(follow_symlinks=False):
            if (path if entry.is_symlink() else entry).is_file() and not _is_ignored(name, ignore_files):
                yield path
        elif not _is_ignored(f"{name}/", ignore_files) and not (os.access(path, os.X_OK) and is_compiled_chart(path)):
            nested = [_IgnoreFile(patterns, f"{prefix}{name}/") for patterns, prefix in ignore_files]
            yield from _walk_directory(path, nested, skip_unreadable)


def _read_gitignore(directory: Path, prefix: str) -> list[_IgnoreFile]:
    """Return a list with the directory's parsed .gitignore, or an empty list if it has no readable one."""
    file = directory / ".gitignore"
    if not file.is_file() or not os.access(file, os.R_OK):
        return []
    lines = file.read_text(encoding="utf-8", errors="replace").splitlines()
    return [_IgnoreFile(GitIgnoreSpec.from_lines(filter(_is_valid_pattern, lines)), prefix)]


def _is_valid_pattern(line: str) -> bool:
    """Return whether pathspec accepts a line. git treats an invalid pattern, such as `build\\`, as matching nothing."""
    try:
        GitIgnoreSpec.from_lines([line])
    except (ValueError, re.error):
        return False
    return True


def _is_ignored(name: str, ignore_files: Sequence[_IgnoreFile]) -> bool:
    # the nearest .gitignore wins
    for patterns, prefix in reversed(ignore_files):
        if (is_match := patterns.check_file(prefix + name).include) is not None:
            return is_match
    return False
