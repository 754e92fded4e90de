"""Migrating from the official chart for Consul 1.21, then upgrading through each Consul version."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from chartgen.schema import consul_versions
from tests.cluster.inventory import list_objects, wipe
from tests.cluster.programs import WHOLE
from tests.support.cluster import Cluster
from tests.support.official_release import SECURE_VALUES, prepare_release
from tests.support.release_state import WORKLOADS
from tools.official.charts import NAMESPACE, RELEASE

CASES = {"default": {}, **({"secure": {**SECURE_VALUES, "client": {"enabled": True}}} if WHOLE else {})}


class Workspace:
    """A directory from which a user upgrades a release."""

    def __init__(self, directory: Path, cluster: Cluster) -> None:
        self.directory, self.cluster = directory, cluster

    def chartgen(self, *arguments: str) -> str:
        command = [sys.executable, "-m", "chartgen", *arguments]
        process = subprocess.run(command, cwd=self.directory, text=True, capture_output=True, check=False)
        assert process.returncode == 0, process.stdout + process.stderr
        return process.stdout

    def save_running(self) -> None:
        """Run `helm get manifest > running.yaml`."""
        text = self.cluster.helm.run("get", "manifest", RELEASE, "--namespace", NAMESPACE)
        (self.directory / "running.yaml").write_text(text)

    def predict_restarts(self, state: str, *options: str) -> set[str]:
        """Return the workloads that `diff` predicts will restart in an upgrade to `state`."""
        where = ("--release", RELEASE, "--namespace", NAMESPACE)
        report = json.loads(self.chartgen("diff", "running.yaml", state, *where, *options, "--format", "json"))
        return {
            f"{change['kind']}/{change['name']}"
            for change in report["difference"]["changes"]
            if change["kind"] in WORKLOADS and "restarts" in {effect["consequence"] for effect in change["effects"]}
        }

    def upgrade(self, version: str) -> set[str]:
        """Upgrade to a chart version, and return the workloads whose pod template changed."""
        before = self._read_pod_templates()
        chart = self.directory / "charts" / f"consul-{version}.tgz"
        self.cluster.helm.upgrade(RELEASE, chart, NAMESPACE, "--reset-values")
        after = self._read_pod_templates()
        return {name for name in before.keys() & after.keys() if before[name] != after[name]}

    def _read_pod_templates(self) -> dict[str, Any]:
        templates = {}
        for kind in WORKLOADS:
            path = f"/apis/apps/v1/namespaces/{NAMESPACE}/{kind.lower()}s"
            for workload in self.cluster.api.get(path)["items"]:
                templates[f"{kind}/{workload['metadata']['name']}"] = workload["spec"]["template"]
        return templates


@pytest.mark.parametrize("case", CASES)
def test_predicted_restarts_hold_from_1_21_to_the_newest_version(cluster: Cluster, case: str, tmp_path: Path) -> None:
    official = prepare_release("1.21", CASES[case])
    (tmp_path / "values.yaml").write_text(yaml.safe_dump(official.pinned_values))
    before = list_objects(cluster.api, NAMESPACE)
    workspace = Workspace(tmp_path, cluster)
    try:
        official.install(cluster.helm, tmp_path)
        workspace.save_running()
        adopt = ("--baseline", "running.yaml", "--release", RELEASE, "--namespace", NAMESPACE)
        workspace.chartgen("build", "-f", "values.yaml", "--consul", "1.21", *adopt, "--version", "1.0.0")
        assert workspace.predict_restarts("charts/consul-1.0.0.tgz") == workspace.upgrade("1.0.0") == set()
        (tmp_path / "values.yaml").write_text(yaml.safe_dump(official.values))
        for number, name in enumerate([*consul_versions.load_supported_versions()][1:], 2):
            workspace.save_running()
            predicted = workspace.predict_restarts("values.yaml", "--consul", name)
            workspace.chartgen("build", "-f", "values.yaml", "--consul", name, "--version", f"{number}.0.0")
            assert workspace.upgrade(f"{number}.0.0") == predicted != set()
    finally:
        wipe(cluster.api, NAMESPACE, before)
