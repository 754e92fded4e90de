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


@pytest.mark.parametrize(("own", "expected"), [("", ["eu", "us"]), ("namespace: infra", ["infra"])])
def test_chart_without_a_namespace_inherits_those_of_its_overlays(own: str, expected: list[str]) -> None:
    files = {
        "base/kustomization.yaml": f"helmCharts: [{{name: consul, repo: '{HASHICORP}'}}]\n{own}",
        "shared/kustomization.yaml": "resources: [../base, .]",
        "eu/kustomization.yaml": "namespace: eu\nresources: [../shared]",
        "us/kustomization.yaml": "namespace: us\nbases: [../base/]",
    }
    assert sorted(deployment.namespace for deployment in discover(files).deployments) == expected
