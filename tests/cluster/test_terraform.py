"""The configuration in the Terraform guide, applied with OpenTofu and the real Helm provider."""

import json
import re
from pathlib import Path

import pytest

from tests.cluster.inventory import list_objects, wipe
from tests.support.cluster import Cluster
from tests.support.commands import run_chartgen
from tests.support.paths import ROOT
from tests.support.repository import write_files
from tests.support.terraform import HELM_PROVIDER, run_tofu

NAMESPACE = "consul"
SERVERS = f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/consul-server"
VALUES = "global: {name: consul}\nserver: {replicas: 1}\n"


def build_chart(*arguments: str) -> None:
    result = run_chartgen("build", "-f", "values.yaml", "--late", "global.datacenter", *arguments)
    assert result.returncode == 0, result.stderr


def test_guide_installs_upgrades_and_destroys(
    cluster: Cluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    guide = (ROOT / "docs/guides/terraform.md").read_text(encoding="utf-8")
    (configuration,) = re.findall(r"```hcl\n(.*?)```", guide, re.DOTALL)
    write_files(
        {"main.tf": HELM_PROVIDER + configuration, "terraform.tfvars": 'datacenter = "east"\n', "values.yaml": VALUES}
    )
    api, kubeconfig = cluster.api, cluster.helm.environment["KUBECONFIG"]
    run_tofu("init")
    build_chart()
    before = list_objects(api, NAMESPACE)
    try:
        run_tofu("apply", "-auto-approve", kubeconfig=kubeconfig)
        settings = api.get(f"/api/v1/namespaces/{NAMESPACE}/configmaps/consul-server-config")["data"]["server.json"]
        assert json.loads(settings)["datacenter"] == "east"
        # exits with 2 if anything would change
        run_tofu("plan", "-detailed-exitcode", kubeconfig=kubeconfig)

        build_chart("--set", "server.priorityClassName=system-cluster-critical", "--version", "1.0.0")
        run_tofu("apply", "-auto-approve", "-var", "chart_version=1.0.0", kubeconfig=kubeconfig)
        assert api.get(SERVERS)["spec"]["template"]["spec"]["priorityClassName"] == "system-cluster-critical"

        run_tofu("destroy", "-auto-approve", "-var", "chart_version=1.0.0", kubeconfig=kubeconfig)
        assert not api.get(SERVERS)
    finally:
        wipe(api, NAMESPACE, before)
