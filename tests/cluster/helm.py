"""Run the Helm CLI against a test control plane."""

import json
import os
import subprocess
from functools import cached_property
from pathlib import Path
from typing import Any

from tests.cluster import programs

# the timeout for Helm's --wait
PATIENCE = "240s"


class HelmFailed(Exception):
    """A Helm command failed. The message is Helm's."""


class Helm:
    """One Helm version, bound to one control plane, with its state in `folder`."""

    def __init__(self, version: str, kubeconfig: Path, folder: Path) -> None:
        self.version = version
        homes = {f"HELM_{name}_HOME": str(folder / name.lower()) for name in ("CACHE", "CONFIG", "DATA")}
        self.environment = {**homes, "KUBECONFIG": str(kubeconfig)}

    @cached_property
    def program(self) -> Path:
        return programs.ensure_program(programs.helm(self.version), "helm")

    def run(self, *command: str) -> str:
        """Return Helm's output. Raise an exception with its standard error on failure."""
        done = subprocess.run(
            [str(self.program), *command],
            env={**os.environ, **self.environment},
            text=True,
            capture_output=True,
            check=False,
        )
        if done.returncode:
            raise HelmFailed(f"helm {' '.join(command)}: {done.stderr[-4000:]}")
        return done.stdout

    def install(self, release: str, chart: Path, namespace: str, *options: str, wait: bool = True) -> None:
        self.run(
            "install", release, str(chart), *_namespace_flags(namespace), "--create-namespace", *_WAIT * wait, *options
        )

    def upgrade(self, release: str, chart: Path, namespace: str, *options: str, wait: bool = True) -> None:
        self.run("upgrade", release, str(chart), *_namespace_flags(namespace), *_WAIT * wait, *options)

    def rollback(self, release: str, revision: int, namespace: str) -> None:
        self.run("rollback", release, str(revision), *_namespace_flags(namespace), *_WAIT)

    def test(self, release: str, namespace: str, *options: str) -> None:
        self.run("test", release, *_namespace_flags(namespace), "--timeout", PATIENCE, *options)

    def uninstall(self, release: str, namespace: str) -> None:
        self.run("uninstall", release, *_namespace_flags(namespace), *_WAIT)

    def status(self, release: str, namespace: str) -> dict[str, Any]:
        """Return the release status as JSON data."""
        told: dict[str, Any] = json.loads(self.run("status", release, *_namespace_flags(namespace), "-o", "json"))
        return told


_WAIT = ("--wait", "--timeout", PATIENCE)


def _namespace_flags(namespace: str) -> tuple[str, str]:
    return "--namespace", namespace
