"""HelmReleases are read as Flux applies them."""

import pytest

from tests.support.gitops import (
    HASHICORP,
    VENDORED_CHART,
    discover,
    discover_one,
    list_unknown,
    locate_value,
    merge_values,
)

pytestmark = pytest.mark.usefixtures("empty_directory")

SOURCE = f"""
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {{name: upstream, namespace: flux-system}}
spec: {{url: "{HASHICORP}"}}
"""
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: mesh}
spec:
  chart:
    spec: {chart: consul, version: 1.10, sourceRef: {kind: HelmRepository, name: upstream, namespace: flux-system}}
"""
BASE = {
    "source.yaml": SOURCE,
    "base/release.yaml": RELEASE + "  values:\n    server: {replicas: 1, storage: 1Gi}\n",
    "base/kustomization.yaml": "resources: [release.yaml]",
}
FLUX_KUSTOMIZATION = """\
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps}
spec:
  path: ./base
"""


def test_release_name_starts_with_the_target_namespace() -> None:
    deployment = discover_one({"source.yaml": SOURCE, "release.yaml": RELEASE + "  targetNamespace: infra"})
    assert (deployment.release, deployment.namespace, deployment.chart_version) == ("infra-mesh", "infra", "1.10")


def test_other_publishers_chart_is_not_a_deployment() -> None:
    found = discover(
        {
            "source.yaml": SOURCE.replace(HASHICORP, "https://charts.bitnami.com/bitnami"),
            "release.yaml": RELEASE + "  valuesFrom: [{kind: ConfigMap, name: settings}]",
            "kustomization.yaml": "resources: [release.yaml]\n"
            "configMapGenerator: [{name: settings, files: [values.yaml]}]",
            "values.yaml": "replicaCount: 1",
        }
    )
    assert (found.deployments, found.foreign_files) == ((), {"values.yaml"})


def test_chart_ref_supplies_the_version() -> None:
    text = """
        apiVersion: source.toolkit.fluxcd.io/v1
        kind: OCIRepository
        metadata: {name: chart}
        spec: {url: "oci://mirror.example.com/hashicorp/consul", ref: {tag: 1.6.3}}
        ---
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {name: mesh}
        spec: {chartRef: {kind: OCIRepository, name: chart}}
    """
    assert discover_one({"release.yaml": text}).chart_version == "1.6.3"


def test_values_from_merge_in_order_below_inline_values() -> None:
    references = """\
  valuesFrom:
    - {kind: ConfigMap, name: settings}
    - {kind: Secret, name: facts, valuesKey: count, targetPath: server.replicas}
    - {kind: Secret, name: absent, targetPath: global.datacenter}
  values: {server: {storage: 2Gi}}
"""
    objects = """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: settings}
        data:
          values.yaml: |
            server: {replicas: 1, storage: 1Gi}
            ui: {enabled: true}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: facts}
        data: {count: NQ==}
    """
    deployment = discover_one({"source.yaml": SOURCE, "release.yaml": RELEASE + references, "objects.yaml": objects})
    assert merge_values(deployment) == {"server": {"replicas": 5, "storage": "2Gi"}, "ui": {"enabled": True}}
    assert list_unknown(deployment) == {("global", "datacenter")}
    assert locate_value(deployment, "ui", "enabled") == ("objects.yaml", 7)


def test_encrypted_secret_is_unknown() -> None:
    secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {values.yaml: 'ENC[x]'}\nsops: {mac: x}"
    release = RELEASE + "  valuesFrom: [{kind: Secret, name: s}]"
    deployment = discover_one({"source.yaml": SOURCE, "release.yaml": release, "secret.yaml": secret})
    assert (merge_values(deployment), list_unknown(deployment)) == ({}, {()})


def test_each_overlay_is_a_deployment_and_the_base_is_not() -> None:
    overlays = {
        "eu/kustomization.yaml": "namespace: eu\nresources: [../base]\npatches: [{path: patch.yaml}]",
        "eu/patch.yaml": RELEASE + "  values:\n    server: {replicas: 5, storage: null}\n",
        "us/kustomization.yaml": "namespace: us\nresources: [../base]",
    }
    eu, us = discover(BASE | overlays).deployments
    assert (eu.namespace, merge_values(eu)) == ("eu", {"server": {"replicas": 5}})
    assert (us.namespace, merge_values(us)) == ("us", {"server": {"replicas": 1, "storage": "1Gi"}})
    assert locate_value(eu, "server", "replicas") == ("eu/patch.yaml", 8)


def test_flux_kustomization_patches_the_release() -> None:
    patch = """\
  targetNamespace: infra
  patches:
    - target: {kind: HelmRelease, name: "me.*"}
      patch: |
        - {op: replace, path: /spec/chart/spec/version, value: 1.6.3}
        - {op: remove, path: /spec/values/server/storage}
"""
    deployment = discover_one(BASE | {"clusters/apps.yaml": FLUX_KUSTOMIZATION + patch})
    assert (deployment.namespace, deployment.chart_version) == ("infra", "1.6.3")
    assert merge_values(deployment) == {"server": {"replicas": 1}}


@pytest.mark.parametrize(
    ("post_build", "text", "expected"),
    [
        ('{substitute: {N1: "3"}}', '"${N1}"', 3),
        ('{substitute: {N1: "3"}}', "x${N1}", "x3"),
        ('{substitute: {N1: "3"}}', "$${N1}", "${N1}"),
        ('{substitute: {N1: "3"}}', "${OTHER:=5}", 5),
        ('{substitute: {N1: "3"}}', "${OTHER}", None),
        ("{substituteFrom: [{kind: Secret, name: absent}]}", "${OTHER:=5}", None),
        ("null", "${N1}", None),
    ],
)
def test_variables_are_substituted_or_unknown(post_build: str, text: str, expected: object) -> None:
    files = {
        "base/release.yaml": f"{RELEASE}  values:\n    key: {text}\n",
        "clusters/apps.yaml": f"{FLUX_KUSTOMIZATION}  postBuild: {post_build}",
    }
    deployment = discover_one(BASE | files)
    assert merge_values(deployment).get("key") == expected
    assert list_unknown(deployment) == ({("key",)} if expected is None else set())


def test_variable_from_a_generated_config_map_is_located_in_its_file() -> None:
    files = {
        "base/release.yaml": RELEASE + "  values:\n    key: ${COUNT:=1}\n",
        "clusters/apps.yaml": FLUX_KUSTOMIZATION + "  postBuild: {substituteFrom: [{kind: ConfigMap, name: facts}]}",
        "clusters/kustomization.yaml": "resources: [apps.yaml]\nconfigMapGenerator: [{name: facts, envs: [facts.env]}]",
        "clusters/facts.env": "SITE=eu\nCOUNT=5\n",
    }
    deployment = discover_one(BASE | files)
    assert (merge_values(deployment), locate_value(deployment, "key")) == ({"key": 5}, ("clusters/facts.env", 2))


def test_kustomizations_that_include_each_other_are_read_once() -> None:
    files = {"base/kustomization.yaml": "resources: [release.yaml, .]", "kustomization.yaml": "resources: [base]"}
    assert discover_one(BASE | files).release == "mesh"


def test_invalid_release_is_reported() -> None:
    (finding,) = discover({"release.yaml": RELEASE + "  values: [\n"}).findings
    assert finding.spans[0].source == "release.yaml"


def format_git_release(values_files: str, url: str = "https://example.com/infra") -> str:
    return f"""
        apiVersion: source.toolkit.fluxcd.io/v1
        kind: GitRepository
        metadata: {{name: git}}
        spec: {{url: "{url}"}}
        ---
        apiVersion: helm.toolkit.fluxcd.io/v2
        kind: HelmRelease
        metadata: {{name: mesh}}
        spec:
          chart:
            spec:
              chart: ./charts/consul
              sourceRef: {{kind: GitRepository, name: git}}
              valuesFiles: [{values_files}]
    """


@pytest.mark.parametrize(
    ("values_files", "expected"),
    [("", {"a": 1}), ("prod.yaml", {"b": 2}), ("./charts/consul/values.yaml, prod.yaml", {"a": 1, "b": 2})],
)
def test_values_files_replace_the_values_of_the_chart(values_files: str, expected: dict[str, int]) -> None:
    files = {"charts/consul/Chart.yaml": VENDORED_CHART, "charts/consul/values.yaml": "a: 1", "prod.yaml": "b: 2"}
    assert merge_values(discover_one(files | {"release.yaml": format_git_release(values_files)})) == expected


def test_defaults_of_a_remote_chart_are_not_an_unknown_source() -> None:
    release = format_git_release("charts/consul/values.yaml", "https://github.com/hashicorp/consul-k8s")
    assert list_unknown(discover_one({"release.yaml": release})) == set()


@pytest.mark.parametrize(
    ("path", "source", "other_source", "expected"),
    [
        ("path: ./", "ops", "ops", {"key": 3}),
        ("prune: true", "ops", "ops", {"key": 3}),
        ("path: .", "flux-system", "ops", {"key": 3}),
        ("path: ./", "podinfo", "flux-system", {}),
    ],
)
def test_variables_apply_to_the_root_unless_it_is_another_repositorys(
    path: str, source: str, other_source: str, expected: object
) -> None:
    root = FLUX_KUSTOMIZATION.replace("path: ./base", path)
    files = {
        "source.yaml": SOURCE,
        "release.yaml": RELEASE + "  values:\n    key: ${COUNT}\n",
        "root.yaml": f"{root}  sourceRef: {{name: {source}}}\n  postBuild: {{substitute: {{COUNT: '3'}}}}",
        "other.yaml": f"{FLUX_KUSTOMIZATION}  sourceRef: {{name: {other_source}}}",
    }
    assert merge_values(discover_one(files)) == expected
