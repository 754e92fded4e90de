"""The merged values are the ones that the real helmfile and kustomize compute."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

from chartgen.values import tree
from tests.support.gitops import HASHICORP, VENDORED_CHART, discover, discover_one, list_unknown, merge_values

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("empty_directory")]

# passes for the official chart, and prints its values
PROBE = {
    "charts/consul/Chart.yaml": VENDORED_CHART,
    "charts/consul/values.yaml": "{}",
    "charts/consul/templates/p.yaml": "apiVersion: v1\nkind: Probe\nmetadata: {name: p}\nspec: {{ toJson .Values }}",
}
HELMFILE = """
    bases: [environments.yaml]
    ---
    templates:
      common:
        values: ["{{`{{ .Release.Name }}`}}.yaml"]
    releases:
      - name: mesh
        namespace: infra
        chart: ./charts/consul
        inherit: [{template: common}]
        values:
          - values.yaml.gotmpl
          - inline: {{ .Values.count }}
        {{- if eq .Environment.Name "live" }}
          - order: {b: live}
        {{- end }}
        set:
          - {name: typed, value: "3"}
          - {name: braces, value: "{a,b}"}
          - {name: items, values: [a, 1]}
          - {name: order.c, value: set}
        setString:
          - {name: text, value: "3"}
"""
VALUES_TEMPLATE = """
    release: {{ .Release.Name }}.{{ .Release.Namespace }}
    fallback: {{ .Values | get "absent.key" "none" | quote }}
    order: {a: template, b: template}
    zones:
    {{- range $index, $zone := .Values.zones }}
      {{ $zone }}: {{ $index }}
    {{- end }}
    copy:
      {{- toYaml .Values.zones | nindent 2 }}
"""


def run_tool(*command: str) -> list[dict[str, object]]:
    """Return the objects that a program prints. Skip the test if it is not installed."""
    for program in (command[0], "helm"):
        if shutil.which(program) is None:
            pytest.skip(f"{program} is not on PATH")
    environment = os.environ | {
        "HELMFILE_UPGRADE_NOTICE_DISABLED": "1",
        "HELMFILE_CACHE_HOME": str(Path(".cache").resolve()),
    }
    result = subprocess.run(command, capture_output=True, text=True, env=environment, timeout=120)
    assert result.returncode == 0, result.stderr
    return [item for item in yaml.safe_load_all(result.stdout) if item]


@pytest.mark.parametrize("environment", ["test", "live"])
def test_helmfile_computes_the_same_values(environment: str) -> None:
    files = {
        "helmfile.yaml.gotmpl": HELMFILE,
        "environments.yaml": "environments: {test: {values: [all.yaml]}, live: {values: [all.yaml, {count: 5}]}}",
        "all.yaml": "{count: 1, zones: [east, west]}",
        "mesh.yaml": "order: {a: file, b: file, c: file, d: file}",
        "values.yaml.gotmpl": VALUES_TEMPLATE,
    }
    (deployment,) = (item for item in discover(PROBE | files).deployments if item.name.endswith(environment))
    (probe,) = run_tool("helmfile", "--environment", environment, "template", "--skip-deps")
    assert (merge_values(deployment), list_unknown(deployment)) == (probe["spec"], set())


@pytest.mark.parametrize("strategy", ["override", "merge", "replace"])
def test_kustomize_computes_the_same_chart_values(strategy: str) -> None:
    kustomization = f"""
        helmCharts:
          - name: consul
            valuesMerge: {strategy}
            valuesFile: main.yaml
            valuesInline: {{order: {{b: inline, c: inline}}, items: [inline]}}
            additionalValuesFiles: [extra.yaml]
    """
    files = {"main.yaml": "{order: {a: main, b: main}, items: [main]}", "extra.yaml": "order: {c: extra}"}
    deployment = discover_one(PROBE | files | {"kustomization.yaml": kustomization})
    (probe,) = run_tool("kustomize", "build", "--enable-helm")
    assert merge_values(deployment) == probe["spec"]


def test_kustomize_patches_a_helm_release_in_the_same_way() -> None:
    header = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: mesh, labels: {tier: core}}\n"
    chart = f"chart: {{spec: {{chart: consul, sourceRef: {{kind: HelmRepository, name: '{HASHICORP}'}}}}}}"
    overlay = """
        namespace: infra
        namePrefix: eu-
        resources: [../base]
        components: [../component]
        patches:
          - path: patch.yaml
          - target: {labelSelector: "tier in (core, edge)"}
            patch: |
              - {op: add, path: /spec/values/items/-, value: 3}
              - {op: add, path: /spec/values/map/a~1b, value: 4}
          - target: {labelSelector: tier!=core}
            patch: '[{"op": "remove", "path": "/spec/values"}]'
    """
    files = {
        "base/kustomization.yaml": "resources: [release.yaml]",
        "base/release.yaml": f"{header}spec:\n  {chart}\n  values: {{map: {{a: 1, b: 1, c: 1}}, items: [1]}}",
        "component/kustomization.yaml": "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n"
        "patches: [{path: p.yaml}]",
        "component/p.yaml": header + "spec: {values: {map: {a: 0, d: 0}}}",
        "eu/kustomization.yaml": overlay,
        "eu/patch.yaml": header + "spec:\n  values:\n    items: [2]\n    map:\n      a: 2\n      b: null",
    }
    deployment = discover_one(files)
    (release,) = run_tool("kustomize", "build", "eu")
    assert merge_values(deployment) == tree.get_value(release, ("spec", "values"))
    assert release["metadata"] == {
        "name": deployment.release,
        "namespace": deployment.namespace,
        "labels": {"tier": "core"},
    }
