"""Helmfile releases are read in each environment, and what needs helmfile itself is unknown."""

import pytest

from tests.support.gitops import (
    discover,
    discover_one,
    list_unknown,
    locate_value,
    merge_values,
)

pytestmark = pytest.mark.usefixtures("empty_directory")

RELEASE = "releases:\n  - name: mesh\n    chart: hashicorp/consul\n"


def test_environments_come_from_a_base_and_locate_their_values() -> None:
    files = {
        "helmfile.yaml": "bases: [environments.yaml]\n---\n" + RELEASE + "    values: [values.yaml.gotmpl]",
        "environments.yaml": "environments:\n  test: {values: [{count: 1}]}\n  live: {values: [live.yaml]}",
        "live.yaml": "# production\ncount: 5",
        "values.yaml.gotmpl": "server:\n  replicas: {{ .Values.count }}",
    }
    test, live = discover(files).deployments
    assert [merge_values(item)["server"]["replicas"] for item in (test, live)] == [1, 5]
    assert locate_value(live, "server", "replicas") == ("live.yaml", 2)


def test_environments_that_change_nothing_give_one_deployment() -> None:
    assert discover_one({"helmfile.d/10-mesh.yaml": "environments: {a: {}, b: {}}\n---\n" + RELEASE}).release == "mesh"


def test_nested_helmfile_is_read_only_with_its_parents_values() -> None:
    files = {
        "helmfile.yaml": "helmfiles: [{path: 'parts/*.yaml', values: [{version: 1.6.3}]}]",
        "parts/mesh.yaml": RELEASE + "    version: {{ .Values.version }}",
    }
    assert discover_one(files).chart_version == "1.6.3"


@pytest.mark.parametrize("field", ["installed: false", "condition: mesh.enabled"])
def test_release_that_is_not_installed_is_skipped(field: str) -> None:
    assert not discover({"helmfile.yaml": f"values: [{{mesh: {{enabled: false}}}}]\n{RELEASE}    {field}"}).deployments


def test_release_template_is_merged_through_an_anchor() -> None:
    text = """
        templates:
          common: &common
            chart: hashicorp/{{`{{ .Release.Name }}`}}
            values:
              - config/{{`{{ .Release.Name }}`}}.yaml
              - b: 2
        releases:
          - name: consul
            <<: *common
    """
    deployment = discover_one({"helmfile.yaml": text, "config/consul.yaml": "a: 1"})
    assert merge_values(deployment) == {"a": 1, "b": 2}


def test_repository_alias_identifies_the_publisher() -> None:
    repositories = "repositories: [{name: hashicorp, url: 'https://charts.bitnami.com/bitnami'}]\n"
    found = discover({"helmfile.yaml": repositories + RELEASE + "    values: [a.yaml]", "a.yaml": "a: 1"})
    assert (found.deployments, found.foreign_files) == ((), {"a.yaml"})


@pytest.mark.parametrize(
    ("template", "known", "unknown"),
    [
        ('a: {{ requiredEnv "A" | quote }}\nb: 1', {"b": 1}, {("a",)}),
        ('a: {{ env "A" | default 3 }}', {"a": 3}, set()),
        ("a: ref+vault://secret/a#/b", {}, {("a",)}),
        ('a:\n  b: 1\n  {{- exec "x" (list) | nindent 2 }}\nc: 2', {"a": {"b": 1}, "c": 2}, {("a",)}),
        ('a:\n  b: 1\n{{- if env "A" }}\n  c: 1\n{{- end }}\nd: 2', {"a": {"b": 1}, "d": 2}, {("a",)}),
        ('{{ $x := 1 }}{{ if env "A" }}{{ $x = 2 }}{{ end }}a: {{ $x }}', {}, {("a",)}),
        ("a: {{ ) }}\nb: 1", {"b": 1}, {("a",)}),
    ],
)
def test_what_cannot_be_evaluated_is_unknown(template: str, known: object, unknown: object) -> None:
    deployment = discover_one({"helmfile.yaml": RELEASE + "    values: [a.yaml.gotmpl]", "a.yaml.gotmpl": template})
    assert (merge_values(deployment), list_unknown(deployment)) == (known, unknown)
    assert not deployment.layers[0].findings


@pytest.mark.parametrize(
    "fields",
    [
        "    secrets: [secrets.yaml]",
        '    values: {{ readFile "list.json" }}',
        "    values: ['{{ requiredEnv \"SITE\" }}.yaml']",
        '    values:\n      - a: 1\n{{- if env "MORE" }}\n      - more.yaml\n{{- end }}',
    ],
)
def test_source_that_cannot_be_read_may_set_any_key(fields: str) -> None:
    assert () in list_unknown(discover_one({"helmfile.yaml": RELEASE + fields}))


def test_release_under_an_unknown_condition_is_checked() -> None:
    assert discover_one({"helmfile.yaml": '{{ if env "MESH" }}\n' + RELEASE + "{{ end }}"}).release == "mesh"


@pytest.mark.parametrize("action", ["  {{- .Values.ui | toYaml | nindent 2 }}", "{{ indent 2 (toYaml .Values.ui) }}"])
def test_output_of_to_yaml_is_located_in_the_environment_file(action: str) -> None:
    files = {
        "helmfile.yaml": "environments: {default: {values: [env.yaml]}}\n---\n"
        "releases: [{name: mesh, chart: hashicorp/consul, values: [values.yaml.gotmpl]}]",
        "env.yaml": "ui:\n  service:\n    type: NodePort\n  hosts: [a, {1: 1}]\n  enabled: true\n",
        "values.yaml.gotmpl": f"ui:\n{action}\n",
    }
    deployment = discover_one(files)
    assert merge_values(deployment) == {
        "ui": {"service": {"type": "NodePort"}, "hosts": ["a", {"1": 1}], "enabled": True}
    }
    assert locate_value(deployment, "ui", "service", "type") == ("env.yaml", 3)
    assert locate_value(deployment, "ui", "enabled") == ("env.yaml", 5)
