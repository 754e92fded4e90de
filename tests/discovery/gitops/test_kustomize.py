"""The charts that kustomize inflates, in the current and the deprecated forms."""

import pytest

from tests.support.gitops import (
    HASHICORP,
    discover,
    discover_one,
    merge_values,
)

pytestmark = pytest.mark.usefixtures("empty_directory")

LEGACY = f"chartName: consul, chartRepoUrl: '{HASHICORP}', chartVersion: v0.47.1, values: a.yaml"


@pytest.mark.parametrize(
    "files",
    [
        {"kustomization.yaml": f"namespace: infra\nhelmChartInflationGenerator: [{{{LEGACY}}}]"},
        {
            "kustomization.yaml": "namespace: infra\ngenerators: [charts/mesh.yaml]",
            "charts/mesh.yaml": "apiVersion: builtin\nkind: HelmChartInflationGenerator\n" + LEGACY.replace(", ", "\n"),
        },
    ],
)
def test_deprecated_generator_is_read(files: dict[str, str]) -> None:
    deployment = discover_one(files | {"a.yaml": "a: 1"})
    assert (deployment.release, deployment.namespace, deployment.chart_version) == ("release-name", "infra", "0.47.1")
    assert merge_values(deployment) == {"a": 1}


def test_other_charts_values_are_foreign() -> None:
    found = discover({"kustomization.yaml": f"helmCharts: [{{name: vault, repo: '{HASHICORP}', valuesFile: a.yaml}}]"})
    assert (found.deployments, found.foreign_files) == ((), {"a.yaml"})
