"""A user's working directory and Helm configuration, for tests with a registry."""

import os
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

from tests.cluster import programs
from tests.registry.server import Registry
from tests.support.json_output import parse_json_output

VALUES = "server:\n  replicas: 3\n"
HELMS = tuple(programs.HELM.values())[: programs.USED]


class Workstation:
    """A directory with charts, and a separate home for Helm's and Docker's files."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        folder.mkdir()
        homes = {f"HELM_{name}_HOME": str(folder / "helm" / name.lower()) for name in ("CACHE", "CONFIG", "DATA")}
        kept = {name: text for name, text in os.environ.items() if not name.startswith(("HELM_", "SSL_"))}
        self.env = {**kept, **homes, "DOCKER_CONFIG": str(folder / "docker"), "HOME": str(folder)}
        self.helm_logins = folder / "helm" / "config" / "registry" / "config.json"
        self.docker_logins = folder / "docker" / "config.json"

    def chartgen(self, *arguments: str, stdin: str = "", **variables: str) -> subprocess.CompletedProcess[str]:
        return self._run([sys.executable, "-m", "chartgen", *arguments], stdin, variables)

    def helm(self, version: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        program = programs.ensure_program(programs.helm(version), "helm")
        return self._run([str(program), *arguments], "", {})

    def build(self, version: str = "0.1.0", values: str = VALUES, options: tuple[str, ...] = ()) -> Path:
        """Build the values and return the archive."""
        done = self.chartgen("build", "-f", "-", "--version", version, "-q", *options, stdin=values)
        assert done.returncode == 0, done.stderr
        return self.folder / "charts" / f"consul-{version}.tgz"

    def push(self, archive: Path, registry: Registry, *options: str, **variables: str) -> dict[str, Any]:
        """Push and return the JSON output. `exit` is the expected exit code."""
        plain = () if registry.certificate else ("--plain-http",)
        command = ("push", str(archive), f"oci://{registry.host}/charts", *plain, *options, "--format", "json")
        done = self.chartgen(*command, **variables)
        assert done.stderr == ""
        return {**parse_json_output("push", done.stdout), "exit": done.returncode}

    def codes(self, archive: Path, registry: Registry, *options: str, **variables: str) -> list[str]:
        """Return the finding codes of a failed push."""
        told = self.push(archive, registry, *options, **variables)
        assert "pushed" not in told and told["exit"] in (1, 2)
        return [finding["code"] for finding in told["diagnostics"]]

    def pulled(self, registry: Registry, version: str = "0.1.0", helm: str = HELMS[0]) -> bytes:
        """Pull the archive with Helm."""
        where = self.folder / "pulled"
        shutil.rmtree(where, ignore_errors=True)
        where.mkdir()
        done = self.helm(
            helm, "pull", f"oci://{registry.host}/charts/consul", "--version", version, "--plain-http",
            "-d", str(where),
        )  # fmt: skip
        assert done.returncode == 0, done.stderr
        (file,) = where.glob("*.tgz")
        return file.read_bytes()

    def _run(self, command: list[str], stdin: str, variables: dict[str, str]) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            command, cwd=self.folder, input=stdin, text=True, capture_output=True, check=False,
            env={**self.env, **variables}, timeout=300,
        )  # fmt: skip
