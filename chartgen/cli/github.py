"""GitHub workflow support: fetches a pull request's base, and writes the job summary and a comment (using `gh`)."""

import hashlib
import json
import os
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from chartgen.project import git
from chartgen.values.user_text import replace_nonprintable

_MARKER = "<!-- chartgen diff -->\n"


class GitHubApiError(Exception):
    """Raised when a request to GitHub fails."""


def fetch_base_commit(base: str, head: str) -> str:
    """Fetch the commit that a pull request is compared with, and return its ID for `--changed-since`."""
    parents = git.list_parent_commits("HEAD")
    # GitHub checks out a merge into the base branch, which may be ahead of the event's base commit
    if len(parents) == 2 and git.resolve_commit("HEAD") != head:
        git.fetch_commit(parents[0])
        return parents[0]
    git.fetch_merge_base(base)
    return base


def can_have_write_access(head_repository: str) -> bool:
    """Return whether the workflow's token can have write access, which forks and Dependabot never get."""
    is_fork = head_repository not in ("", os.environ.get("GITHUB_REPOSITORY"))
    return not is_fork and os.environ.get("GITHUB_ACTOR") != "dependabot[bot]"


def print_annotation(level: str, message: str) -> None:
    """Print a workflow command that shows `message` as an annotation on the workflow run."""
    print(f"::{level} title=chartgen::{replace_nonprintable(' '.join(message.split())).replace('%', '%25')}")


def append_to_job_summary(text: str) -> None:
    """Add Markdown to the job summary."""
    if path := os.environ.get("GITHUB_STEP_SUMMARY"):
        with Path(path).open("a", encoding="utf-8") as summary:
            summary.write(text)


def publish_comment(number: str, text: str, key: Sequence[str]) -> None:
    """Post a pull request comment, or update the earlier one with the same `key`. Raise GitHubApiError on failure."""
    # short enough to reveal nothing about a secret among the arguments
    digest = hashlib.sha256(json.dumps(key).encode()).hexdigest()[:6]
    marker = f"{_MARKER}<!-- {digest} -->\n"
    issues = f"repos/{os.environ.get('GITHUB_REPOSITORY', '{owner}/{repo}')}/issues"
    response = _call_github_api("--paginate", f"{issues}/{number}/comments", "--jq", ".[] | {id, body, user} | @json")
    comments = [json.loads(line) for line in response.split("\n") if line]
    existing = next(
        (comment for comment in comments if comment["body"].startswith(marker) and _is_own_comment(comment)), None
    )
    method, path = (
        ("PATCH", f"{issues}/comments/{existing['id']}") if existing else ("POST", f"{issues}/{number}/comments")
    )
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as body:
        body.write(marker + text)
        body.flush()
        _call_github_api("--silent", "--method", method, path, "--field", f"body=@{body.name}")


def _is_own_comment(comment: dict[str, Any]) -> bool:
    """Return whether a comment was written with the current token.

    A job or app token has no user, so any bot's comment counts.
    """
    with suppress(GitHubApiError):
        return bool(comment["user"]["login"] == _call_github_api("user", "--jq", ".login").strip())
    return bool(comment["user"]["type"] == "Bot")


def _call_github_api(*arguments: str) -> str:
    """Run `gh api` and return its output. Raise GitHubApiError if the request fails or `gh` is not installed."""
    try:
        result = subprocess.run(["gh", "api", *arguments], capture_output=True, encoding="utf-8", check=False)
    except FileNotFoundError:
        raise GitHubApiError("The GitHub CLI (gh) is not installed.") from None
    if result.returncode:
        hint = " The token needs the `pull-requests: write` permission." if "HTTP 403" in result.stderr else ""
        raise GitHubApiError(f"{result.stderr.strip()}{hint}")
    return result.stdout
