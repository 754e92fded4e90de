"""Query git for the history of the current directory: commits, merge bases and renames."""

import os
import subprocess
from typing import NamedTuple


class GitError(Exception):
    """Raised when a git command fails or git is not installed."""


class ComparisonBase(NamedTuple):
    """The commit that `--changed-since` compares with."""

    commit: str
    # whether the revision itself is used because its merge base with HEAD was not found
    is_fallback: bool = False


def run_git(*arguments: str) -> bytes:
    """Run git and return its output. Raise GitError if it fails."""
    try:
        result = subprocess.run(["git", *arguments], capture_output=True, check=False)
    except FileNotFoundError:
        raise GitError("git is not installed") from None
    if result.returncode:
        raise GitError(result.stderr.decode(errors="replace").strip().removeprefix("fatal: "))
    return result.stdout


def read_git_line(*arguments: str) -> str:
    """Run a git command that prints one line, and return that line."""
    return os.fsdecode(run_git(*arguments)).rstrip("\n")


def read_git_fields(*arguments: str) -> list[str]:
    """Run a git command and split its output at NUL characters. `arguments` must include `-z`."""
    return [field for field in os.fsdecode(run_git(*arguments)).split("\0") if field]


def try_run_git(*arguments: str) -> bool:
    """Run a git command and return whether it exits with 0."""
    try:
        run_git(*arguments)
    except GitError:
        return False
    return True


def resolve_commit(revision: str) -> str:
    """Return the ID of a commit. Raise GitError if the clone does not have it."""
    # outside a repository, git's own message is the better one
    run_git("rev-parse", "--git-dir")
    try:
        return read_git_line("rev-parse", "--verify", "--end-of-options", f"{revision}^{{commit}}")
    except GitError:
        raise GitError(f"git revision {revision} not found; in a shallow clone, fetch it first") from None


def list_parent_commits(commit: str) -> list[str]:
    """Return the parents of a commit, including those that a shallow clone hides."""
    header = read_git_line("cat-file", "commit", commit).partition("\n\n")[0]
    return [line.removeprefix("parent ") for line in header.splitlines() if line.startswith("parent ")]


def find_merge_base(commit: str) -> str | None:
    """Return the merge base of `commit` and HEAD, or None if the clone's history does not contain it."""
    try:
        return commit if commit in list_parent_commits("HEAD") else read_git_line("merge-base", commit, "HEAD")
    except GitError:
        return None


def resolve_comparison_base(revision: str) -> ComparisonBase:
    """Return the merge base of a revision and HEAD, or the revision itself if the clone has no merge base.

    As in `git diff`, `REV...` also means the merge base, and `REV..` means the revision itself.
    """
    name, dots, end = revision.rpartition("..")
    if not dots or end not in ("", "HEAD"):
        name = revision
    elif name.endswith("."):
        name = name.removesuffix(".")
    else:
        return ComparisonBase(resolve_commit(name))
    commit = resolve_commit(name)
    merge_base = find_merge_base(commit)
    return ComparisonBase(merge_base or commit, is_fallback=merge_base is None)


def find_old_path(commit: str, path: str) -> str | None:
    """Return the path of a renamed file at `commit`, or None if git detects no rename.

    Both paths are relative to the root of the repository.
    """
    renames = ("-z", "--name-status", "--find-renames", "--diff-filter=R", "--no-relative")
    # a rename and a rewrite in separate commits look like a new file when only the ends are compared
    history = read_git_fields(
        "log", "--format=", "--follow", *renames, f"{commit}..HEAD", "--", f":(top,literal){path}"
    )
    if history:
        return history[-2]
    fields = read_git_fields("diff", *renames, commit, "--")
    return dict(zip(fields[2::3], fields[1::3], strict=True)).get(path)


def fetch_commit(commit: str) -> None:
    """Fetch a commit from origin unless the clone has it."""
    if not try_run_git("cat-file", "-e", f"{commit}^{{commit}}"):
        _fetch_from_origin(commit)


def fetch_branch(branch: str) -> str:
    """Fetch a branch from origin, and return the ID of its newest commit."""
    _fetch_from_origin(f"refs/heads/{branch}")
    return resolve_commit("FETCH_HEAD")


def fetch_merge_base(commit: str) -> None:
    """Fetch a commit, and deepen a shallow clone until it contains the merge base with HEAD."""
    fetch_commit(commit)
    for depth in ("--deepen=100", "--unshallow"):
        if _is_shallow_clone() and find_merge_base(commit) is None:
            _fetch_from_origin(commit, resolve_commit("HEAD"), depth=depth)


def _fetch_from_origin(*revisions: str, depth: str = "--depth=1") -> None:
    """Fetch revisions from origin. `depth` applies only to a shallow clone."""
    # a depth would make a full clone shallow
    limit = [depth] if _is_shallow_clone() else []
    run_git(
        "fetch", "--quiet", "--no-tags", "--no-recurse-submodules", *limit, "--end-of-options", "origin", *revisions
    )


def _is_shallow_clone() -> bool:
    return read_git_line("rev-parse", "--is-shallow-repository") == "true"
