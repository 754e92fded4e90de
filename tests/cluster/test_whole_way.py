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
from tests.support.official_objects import OBSERVED_1_21, WORKLOADS, load_official_cases, write_static_chart

CASES = ("scenario/default", *(("scenario/secure-all-clients-sync",) if WHOLE else ()))
# the running images; chartgen's defaults are newer
IMAGES = {
    "image": "hashicorp/consul:1.21.5",
    "imageK8S": "hashicorp/consul-k8s-control-plane:1.8.16",
    "imageConsulDataplane": "hashicorp/consul-dataplane:1.8.16",
}

pytestmark = pytest.mark.skipif(not OBSERVED_1_21.is_dir(), reason="the observed objects are not beside the project")


class Workspace:
    """A directory from which a user upgrades a release."""

    def __init__(self, folder: Path, cluster: Cluster, release: str, namespace: str) -> None:
        self.folder, self.cluster, self.release, self.namespace = folder, cluster, release, namespace

    def chartgen(self, *arguments: str) -> str:
        command = [sys.executable, "-m", "chartgen", *arguments]
        done = subprocess.run(command, cwd=self.folder, text=True, capture_output=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def save_running(self) -> None:
        """Run `helm get manifest > running.yaml`."""
        text = self.cluster.helm.run("get", "manifest", self.release, "--namespace", self.namespace)
        (self.folder / "running.yaml").write_text(text)

    def foretold(self, state: str, *options: str) -> set[str]:
        """Return the workloads that `diff` predicts will restart in an upgrade to `state`."""
        where = ("--release", self.release, "--namespace", self.namespace)
        told = json.loads(self.chartgen("diff", "running.yaml", state, *where, *options, "--format", "json"))
        return {
            f"{change['kind']}/{change['name']}"
            for change in told["difference"]["changes"]
            if change["kind"] in WORKLOADS and "restarts" in {effect["consequence"] for effect in change["effects"]}
        }

    def upgraded(self, version: str) -> set[str]:
        """Upgrade to a chart version, and return the workloads whose pod template changed."""
        before = self._templates()
        chart = self.folder / "charts" / f"consul-{version}.tgz"
        self.cluster.helm.upgrade(self.release, chart, self.namespace, "--reset-values")
        after = self._templates()
        return {name for name in before.keys() & after.keys() if before[name] != after[name]}

    def _templates(self) -> dict[str, Any]:
        found = {}
        for kind in WORKLOADS:
            path = f"/apis/apps/v1/namespaces/{self.namespace}/{kind.lower()}s"
            for one in self.cluster.api.get(path)["items"]:
                found[f"{kind}/{one['metadata']['name']}"] = one["spec"]["template"]
        return found


@pytest.mark.parametrize("case", CASES)
def test_predicted_restarts_hold_from_1_21_to_the_newest_version(cluster: Cluster, case: str, tmp_path: Path) -> None:
    told, objects = load_official_cases([case], OBSERVED_1_21)[case]
    release, namespace = told["release"], told["namespace"]
    values = {**told["values"], "global": {**told["values"].get("global", {}), **IMAGES}}
    (tmp_path / "values.yaml").write_text(yaml.safe_dump(values))
    before = list_objects(cluster.api, namespace)
    desk = Workspace(tmp_path, cluster, release, namespace)
    try:
        cluster.helm.install(release, write_static_chart(objects, tmp_path / "official"), namespace, wait=False)
        desk.save_running()
        adopt = ("--baseline", "running.yaml", "--release", release, "--namespace", namespace)
        desk.chartgen("build", "-f", "values.yaml", "--consul", "1.21", *adopt, "--version", "1.0.0")
        assert desk.foretold("charts/consul-1.0.0.tgz") == desk.upgraded("1.0.0") == set()
        (tmp_path / "values.yaml").write_text(yaml.safe_dump(told["values"]))
        for number, name in enumerate([*consul_versions.load_supported_versions()][1:], 2):
            desk.save_running()
            foretold = desk.foretold("values.yaml", "--consul", name)
            desk.chartgen("build", "-f", "values.yaml", "--consul", name, "--version", f"{number}.0.0")
            assert desk.upgraded(f"{number}.0.0") == foretold != set()
    finally:
        wipe(cluster.api, namespace, before)
