"""Helpers for tests that run commands in a git repository in the current directory."""

import subprocess
from collections.abc import Mapping
from pathlib import Path

FLEET = {
    "chartgen.yaml": 'charts:\n  - name: consul-{cluster}\n    values: [base.yaml, "clusters/{cluster}.yaml"]\n',
    "base.yaml": "server: {replicas: 3}\n",
    "clusters/a.yaml": "server: {storage: 50Gi}\n",
    "clusters/b.yaml": "server: {storage: 60Gi}\n",
}
_GIT_CONFIG = (
    "user.name=tests",
    "user.email=tests@example.com",
    "commit.gpgsign=false",
    "init.defaultBranch=main",
    "protocol.file.allow=always",
)


def write_files(files: Mapping[str, str]) -> None:
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def git(*arguments: str) -> str:
    config = [word for entry in _GIT_CONFIG for word in ("-c", entry)]
    return subprocess.run(["git", *config, *arguments], check=True, capture_output=True, text=True).stdout.strip()


def commit(files: Mapping[str, str] | None = None) -> str:
    """Write the files and commit everything, creating the repository if necessary. Return the commit's ID."""
    write_files(files or {})
    git("init", "--quiet")
    git("add", "--all")
    git("commit", "--quiet", "--allow-empty", "--message", "change")
    return git("rev-parse", "HEAD")
