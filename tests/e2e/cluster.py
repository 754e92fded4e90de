"""Access to the disposable cluster that the end-to-end tests run against."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

CONTEXT_VARIABLE = "CHARTGEN_E2E_CONTEXT"
KEEP_VARIABLE = "CHARTGEN_E2E_KEEP"
WORKLOAD_NAMESPACE = "chartgen-e2e"
# the Helm releases that the tests install, by namespace
_RELEASES = {"mesh": "main", "consul": "consul"}
_NAMESPACES = (WORKLOAD_NAMESPACE, *_RELEASES)
_CRD_GROUPS = ("consul.hashicorp.com", "gateway.networking.k8s.io")
# these would override the kubeconfig in Helm
_HELM_OVERRIDES = ("HELM_KUBE", "HELM_NAMESPACE")


class ClusterError(Exception):
    """A command failed, or the cluster is not safe to test in."""


class DisposableCluster:
    """A kubeconfig context, copied to a private kubeconfig so that no command can reach another cluster."""

    def __init__(self, context: str, directory: Path) -> None:
        if not context:
            raise ClusterError("no context given; the current context is never used")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(_HELM_OVERRIDES)}
        config = self.run("kubectl", "config", "view", "--minify", "--flatten", f"--context={context}")
        kubeconfig = directory / "kubeconfig"
        kubeconfig.touch(mode=0o600)
        kubeconfig.write_text(config)
        self.environment["KUBECONFIG"] = str(kubeconfig)
        self.run("kubectl", "config", "set-context", "--current", f"--namespace={WORKLOAD_NAMESPACE}")

    def run(self, *command: str) -> str:
        """Return a command's output. Raise `ClusterError` if it fails."""
        process = subprocess.run(command, env=self.environment, text=True, capture_output=True, check=False)
        if process.returncode:
            raise ClusterError(f"{' '.join(command)}: {process.stderr.strip()}")
        return process.stdout

    @contextmanager
    def reserve(self) -> Iterator[None]:
        """Create the workload namespace, and afterward delete what the tests installed.

        Raise `ClusterError` if the cluster already has anything that the cleanup would delete.
        """
        if existing := self.list_namespaces_and_crds():
            raise ClusterError(f"the cluster is in use: it has {', '.join(existing[:3])}; create a new cluster")
        self.run("kubectl", "create", "namespace", WORKLOAD_NAMESPACE)
        try:
            yield
        finally:
            if not os.environ.get(KEEP_VARIABLE):
                self._clean_up()

    def list_namespaces_and_crds(self) -> list[str]:
        """Return the existing namespaces and CRDs that the tests create."""
        namespaces = self.run("kubectl", "get", "namespaces", *_NAMESPACES, "--ignore-not-found", "--output=name")
        crds = self.run("kubectl", "get", "crds", "--output=name")
        return [*namespaces.split(), *(name for name in crds.split() if name.endswith(_CRD_GROUPS))]

    def _clean_up(self) -> None:
        # uninstall first, because the chart's hook removes the finalizers that would block the namespaces
        for namespace, release in _RELEASES.items():
            self.run("helm", "uninstall", release, f"--namespace={namespace}", "--ignore-not-found", "--wait")
        if remaining := self.list_namespaces_and_crds():
            self.run("kubectl", "delete", *remaining, "--ignore-not-found", "--timeout=5m")
