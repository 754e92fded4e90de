"""Runs the commands of a page as a reader would: one after the other, in one folder."""

import os
import re
import shutil
import subprocess
import sys
import textwrap
from collections.abc import Mapping
from pathlib import Path

from tests.cluster import programs as built
from tests.support import fake_kubectl
from tests.support.paths import ROOT

# the folder in git, as it is on the main branch
COMMITTED = (
    "git init -q\ngit add .\ngit -c user.name=nobody -c user.email=nobody@example.com commit -qm first\n"
    "git update-ref refs/remotes/origin/main HEAD\n"
)


def blocks(page: str, heading: str = "", language: str = "sh") -> list[str]:
    """The blocks of a page in a language, or those between one of its headings and the next."""
    text = (ROOT / page).read_text(encoding="utf-8")
    if heading:
        found = re.search(rf"^(#+) {re.escape(heading)}\n(.*?)(?=^#{{1,3}} |\Z)", text, re.M | re.S)
        assert found, f"{page} has no heading {heading}"
        text = found[2]
    return [textwrap.dedent(block) for block in re.findall(rf"^ *```{language}\n(.*?)^ *```", text, re.M | re.S)]


class Reader:
    """Somebody who follows a page in a folder, with `chartgen` and other programs in PATH."""

    def __init__(self, folder: Path, programs: Mapping[str, Path] | None = None, **environment: str) -> None:
        self.folder = folder / "work"
        self.folder.mkdir()
        self._bin = folder / "bin"
        self._bin.mkdir()
        self.add_program("chartgen", f'exec "{sys.executable}" -m chartgen "$@"')
        for name, program in (programs or {}).items():
            (self._bin / name).symlink_to(program)
        path = f"{self._bin}:{os.environ['PATH']}"
        self._environment = {**os.environ, **environment, "PYTHONPATH": str(ROOT), "PATH": path}

    def add_program(self, name: str, script: str) -> None:
        (self._bin / name).write_text(f"#!/bin/sh\n{script}\n")
        (self._bin / name).chmod(0o755)

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(text, encoding="utf-8")

    def run(self, commands: str, *, leave_out: str = r"(?!)") -> str:
        """What the commands print; lines that match `leave_out` do not run. Raises AssertionError if one fails."""
        lines = [line for line in commands.splitlines() if not re.match(leave_out, line)]
        done = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", "\n".join(lines)],
            cwd=self.folder, env=self._environment, text=True, capture_output=True, check=False, stdin=subprocess.DEVNULL,
        )  # fmt: skip
        assert done.returncode == 0, f"{commands}\n{done.stdout}\n{done.stderr}"
        return done.stdout + done.stderr


def can_run(commands: str) -> bool:
    """Whether `jq` and `yq` are here, if the commands need them."""
    return all(shutil.which(name) for name in ("jq", "yq") if re.search(rf"\b{name} ", commands))


def without_cluster(folder: Path) -> Reader:
    """A reader with a home of their own and without a cluster: `helm` and `kubectl` work on a file (no_cluster.py).

    If the real programs are there, they check the flags.
    """
    home = folder / "home"
    home.mkdir()
    # an older one, which may be in the PATH, does not know all flags
    helm = built.helm(built.HELM["4"]).folder / "helm"
    reader = Reader(
        folder,
        HOME=str(home),
        NO_CLUSTER=str(folder / "cluster.json"),
        REAL_HELM=str(helm) if helm.exists() else "",
        REAL_KUBECTL=shutil.which("kubectl") or "",
        # PowerShell and a run-book set these
        PROFILE=str(home / "profile.ps1"),
        BACKUP="backup.snap",
    )
    stand_in = f'exec "{sys.executable}" -m tests.journeys.no_cluster'
    reader.add_program("helm", f'{stand_in} helm "$@"')
    # `chartgen preflight` asks for the context, and then passes it to every call
    for_preflight = f'exec "{sys.executable}" -S "{fake_kubectl.__file__}" "$NO_CLUSTER" "$@"'
    patterns = f'"config view --minify"*|*" --context {fake_kubectl.CONTEXT}"'
    reader.add_program("kubectl", f'case "$*" in {patterns}) {for_preflight};; esac\n{stand_in} kubectl "$@"')
    return reader
