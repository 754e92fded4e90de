"""Applications and ApplicationSets are read as Argo CD renders them."""

import pytest

from tests.support.gitops import (
    HASHICORP,
    VENDORED_CHART,
    discover,
    discover_one,
    list_unknown,
    merge_values,
)

pytestmark = pytest.mark.usefixtures("empty_directory")

APPLICATION = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: mesh}
spec:
  destination: {namespace: infra}
"""
SOURCE = f"""\
  source:
    repoURL: {HASHICORP}
    chart: consul
    targetRevision: 1.6.3
    helm:
"""
APPLICATION_SET = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: all}
spec:
  goTemplate: IS_GO
  generators: [GENERATOR]
  template:
    metadata: {name: "NAME"}
    spec:
      source:
        repoURL: https://helm.releases.hashicorp.com
        chart: consul
        helm:
          values: |
            server:
              replicas: COUNT
"""


def test_values_object_hides_values_and_parameters_win() -> None:
    helm = """\
      values: "ui: {enabled: true}"
      valuesObject: {server: {replicas: 1}}
      parameters:
        - {name: server.replicas, value: "3"}
        - {name: a, value: "7", forceString: true}
        - {name: b, value: "x,y"}
        - {name: c, value: "{x,y}"}
        - {name: d, value: $ARGOCD_APP_NAME}
"""
    deployment = discover_one({"app.yaml": APPLICATION + SOURCE + helm})
    assert (deployment.release, deployment.namespace, deployment.chart_version) == ("mesh", "infra", "1.6.3")
    assert merge_values(deployment) == {"server": {"replicas": 3}, "a": "7", "b": "x,y", "c": ["x", "y"]}
    assert list_unknown(deployment) == {("d",)}


def test_files_of_other_repositories_are_unknown_and_other_charts_files_are_foreign() -> None:
    sources = f"""\
  sources:
    - {{repoURL: "{HASHICORP}", chart: consul, helm: {{valueFiles: [$v/env/*.yaml, $v/elsewhere.yaml]}}}}
    - {{repoURL: "{HASHICORP}", chart: vault, helm: {{valueFiles: [$v/vault.yaml]}}}}
    - {{repoURL: "https://git.example.com/ops", ref: v}}
"""
    found = discover({"app.yaml": APPLICATION + sources, "env/a.yaml": "a: 1", "vault.yaml": "server: {}"})
    (deployment,) = found.deployments
    assert (merge_values(deployment), list_unknown(deployment)) == ({"a": 1}, {()})
    assert found.foreign_files == {"vault.yaml"}


def test_vendored_chart_is_reported_only_through_its_application() -> None:
    files = {
        "app.yaml": APPLICATION + "  source: {path: vendor/consul, helm: {valueFiles: [live.yaml]}}",
        "vendor/consul/Chart.yaml": VENDORED_CHART,
        "vendor/consul/values.yaml": "server: {replicas: 5}",
        "vendor/consul/live.yaml": "server: {storage: 1Gi}",
    }
    deployment = discover_one(files)
    assert (deployment.tool, merge_values(deployment)) == ("argocd", {"server": {"replicas": 5, "storage": "1Gi"}})


def test_application_in_an_app_of_apps_has_unknown_values() -> None:
    template = (
        "{{- if .Values.on }}\n" + APPLICATION + SOURCE + "      valuesObject: {a: 1, b: {{ .Values.b }} }\n{{- end }}"
    )
    deployment = discover_one({"apps/Chart.yaml": "apiVersion: v2\nname: apps", "apps/templates/mesh.yaml": template})
    assert (merge_values(deployment), list_unknown(deployment)) == ({"a": 1}, {("b",)})


@pytest.mark.parametrize("is_go", [True, False])
@pytest.mark.parametrize(
    ("generator", "name", "expected"),
    [
        ("{list: {elements: [{id: a, count: 1}, {id: b, count: 3}]}}", "id", {"a": 1, "b": 3}),
        ("{git: {files: [{path: 'env/*/config.json'}]}}", "path.basename", {"eu": 5}),
        ("{git: {directories: [{path: 'env/*'}, {path: env/old, exclude: true}]}}", "path.basename", {"eu": None}),
        ("{clusters: {values: {count: 3}}}", "name", {None: None}),
        ("{matrix: {generators: [{clusters: {}}, {list: {elements: [{id: a, count: 1}]}}]}}", "id", {"a": 1}),
        (
            "{merge: {mergeKeys: [id], generators: [{list: {elements: [{id: a, count: 1}, {id: b, count: 1}]}},"
            " {list: {elements: [{id: b, count: 3}]}}]}}",
            "id",
            {"a": 1, "b": 3},
        ),
    ],
)
def test_application_set_is_expanded(is_go: bool, generator: str, name: str, expected: object) -> None:
    text, dot = APPLICATION_SET.replace("IS_GO", str(is_go)).replace("GENERATOR", generator), "." * is_go
    text = text.replace("NAME", f"{{{{{dot}{name}}}}}").replace("COUNT", f"{{{{ {dot}count }}}}")
    found = discover({"set.yaml": text, "env/eu/config.json": '{"count": 5}', "env/old/notes.txt": ""})
    assert {item.release: merge_values(item)["server"].get("replicas") for item in found.deployments} == expected


@pytest.mark.parametrize(
    ("generator", "selector", "releases"),
    [
        ("LIST", "matchLabels: {env: prod}", {"a"}),
        ("LIST", "matchLabels: {site.url: 'https://b'}", {"b"}),
        ("LIST", "matchExpressions: [{key: env, operator: NotIn, values: [prod]}]", {"b", "c"}),
        ("LIST", "matchExpressions: [{key: env, operator: Exists}, {key: id, operator: In, values: [b, c]}]", {"b"}),
        ("LIST", "matchExpressions: [{key: env, operator: DoesNotExist}]", {"c"}),
        ("matrix: {generators: [{clusters: {}}, {LIST}]}", "matchLabels: {env: prod, name: eu}", {"a", "c"}),
        ("matrix: {generators: [{clusters: {}}, {LIST, selector: {matchLabels: {env: dev}}}]}", "", {"b"}),
        ("git: {files: [{path: '*/config.json'}]}", "matchLabels: {path.basename: eu}", {"d"}),
    ],
)
def test_selector_drops_only_what_it_certainly_rejects(generator: str, selector: str, releases: set[str]) -> None:
    elements = "list: {elements: [{id: a, env: prod}, {id: b, env: dev, site: {url: 'https://b'}}, {id: c}]}"
    generator = f"{{{generator.replace('LIST', elements)}, selector: {{{selector}}}}}"
    text = APPLICATION_SET.replace("IS_GO", "true").replace("GENERATOR", generator).replace("NAME", "{{.id}}")
    found = discover({"set.yaml": text, "eu/config.json": '{"id": "d"}', "us/config.json": '{"id": "e"}'})
    assert {item.release for item in found.deployments} == releases


@pytest.mark.parametrize(
    ("helm", "codes"),
    [
        ("valueFiles: [$values/consul.yaml]", ["file-not-found"]),
        ("valueFiles: [$values/env/*.yaml]", ["file-not-found"]),
        ("valueFiles: [$values/consul.yaml], ignoreMissingValueFiles: true", []),
        ("valueFiles: [$values/$ARGOCD_APP_NAME.yaml]", []),
    ],
)
def test_missing_file_of_another_source_is_unknown_and_a_warning(helm: str, codes: list[str]) -> None:
    sources = f'  sources: [{{repoURL: "{HASHICORP}", chart: consul, helm: {{{helm}}}}}, {{ref: values}}]'
    deployment = discover_one({"app.yaml": APPLICATION + sources})
    findings = [finding for layer in deployment.layers for finding in layer.findings]
    assert [(finding.code, finding.severity) for finding in findings] == [(code, "warning") for code in codes]
    assert list_unknown(deployment) == {()}
