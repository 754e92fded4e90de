"""The HelmChart objects of k3s."""

import pytest

from tests.support.gitops import (
    HASHICORP,
    discover_one,
    merge_values,
)

pytestmark = pytest.mark.usefixtures("empty_directory")


def test_config_overrides_the_chart_and_set_overrides_both() -> None:
    text = f"""
        apiVersion: helm.cattle.io/v1
        kind: HelmChart
        metadata: {{name: mesh, namespace: kube-system}}
        spec:
          repo: {HASHICORP}
          chart: consul
          targetNamespace: infra
          valuesContent: "{{a: 1, b: 1, c: 1}}"
          set: {{c: "3", d: "true"}}
        ---
        apiVersion: helm.cattle.io/v1
        kind: HelmChartConfig
        metadata: {{name: mesh, namespace: kube-system}}
        spec:
          valuesContent: "{{b: 2, c: 2}}"
    """
    deployment = discover_one({"mesh.yaml": text})
    assert (deployment.release, deployment.namespace) == ("mesh", "infra")
    assert merge_values(deployment) == {"a": 1, "b": 2, "c": "3", "d": True}
