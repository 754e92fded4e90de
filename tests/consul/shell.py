"""A shell in which tests follow runbooks literally."""

import os
import re
import subprocess
import sys
from collections.abc import Callable, Mapping
from pathlib import Path

from tests.cluster import programs
from tests.support.consul_cluster import Cluster
from tests.support.paths import ROOT

PLACE = "--release main --namespace mesh"
# independent of the functions and variables that a runbook defines
SERVER = "kubectl exec main-consul-server-0 --namespace mesh --container consul --"
TOKEN = "$(kubectl get secret main-consul-bootstrap-acl-token --namespace mesh --ignore-not-found \
  --output jsonpath='{.data.token}' | base64 --decode)"
KV = f'{SERVER} env CONSUL_HTTP_TOKEN="{TOKEN}" consul kv'


class Shell:
    """A shell in a directory with values.yaml. Variables and functions persist between steps."""

    def __init__(self, folder: Path, commands: Mapping[str, str], environment: Mapping[str, str]) -> None:
        """`commands` maps command names to scripts. `environment` is the shell's whole environment."""
        bin_directory = folder / "bin"
        bin_directory.mkdir()
        chartgen = f'PYTHONPATH={ROOT} exec {sys.executable} -m chartgen "$@"'
        for name, script in {**commands, "chartgen": chartgen}.items():
            (bin_directory / name).write_text(f"#!/bin/sh\n{script}\n")
            (bin_directory / name).chmod(0o755)
        self._bash = subprocess.Popen(
            ["bash"],
            cwd=folder,
            env=environment,
            text=True,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
        )
        self.run(f"PATH={bin_directory}:$PATH")
        self.run("set -e")

    def run(self, commands: str) -> str:
        """Return the output of the commands, asserting that each succeeds."""
        assert self._bash.stdin and self._bash.stdout
        self._bash.stdin.write(f"{{\n{commands}\n}} < /dev/null\necho; echo DONE\n")
        self._bash.stdin.flush()
        lines = []
        for line in self._bash.stdout:
            if line == "DONE\n":
                return "".join(lines)
            lines.append(line)
        raise AssertionError(f"{commands}\n{''.join(lines)}")

    def follow(self, name: str, after: Callable[[str], None] = lambda step: None) -> list[str]:
        """Run a runbook, writing data before and reading it afterward. Return the output of each step."""
        # servers reject writes until they have elected a new leader
        self.run(f"for attempt in {{1..60}}; do {KV} put colour {name} && break; sleep 1; done")
        printed = self.steps(name, after)
        assert self.run(f"{KV} get colour").strip() == name
        return printed

    def steps(self, name: str, after: Callable[[str], None] = lambda step: None) -> list[str]:
        """Run each step's commands, then call `after` with its text."""
        # a runbook requires the newest chart version to have the values that earlier runbooks changed
        self.run("chartgen build --quiet -f values.yaml")
        text = self.run(f"chartgen runbook {name} -f values.yaml {PLACE} --format markdown")
        steps = re.split(r"^## \d+\. ", text, flags=re.M)[1:]
        printed = []
        for step in steps:
            commands = "\n".join(re.findall(r"^```sh\n(.*?)^```", step, re.M | re.S))
            # a step may only say something
            # `set -e` ignores a failure inside an && list
            printed.append(self.run(f"{commands}\ntest $? = 0" if commands else ":"))
            print(f"{name}: {step.splitlines()[0]}\n{printed[-1]}", flush=True)
            after(step)
        return printed

    def close(self) -> None:
        self._bash.communicate()


def open_shell(folder: Path, cluster: Cluster) -> Shell:
    """Open a shell for the test cluster, in which `kubectl exec` reaches the simulated kubelet."""
    kubectl = programs.ensure_program(programs.kubectl(), "kubectl")
    own = f"PYTHONPATH={ROOT} exec {sys.executable} -m tests.consul.kubectl"
    commands = {
        "helm": f'exec {cluster.helm.program} "$@"',
        "kubectl": f'[ "$1" = exec ] || exec {kubectl} "$@"\n{own} "$@"',
    }
    return Shell(folder, commands, {**os.environ, **cluster.helm.environment})
