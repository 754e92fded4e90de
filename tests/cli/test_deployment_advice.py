"""The commands that users of a deployment are told to run, and the deployment files that a command must not misread."""

import json
import re
import shlex

import pytest

from tests.support.commands import read_tree, run_chartgen
from tests.support.deployments import (
    format_application,
    format_flux_release,
    format_helm_release,
    format_helmfile,
    write_repository,
)

DEPLOYMENT_FILES = {
    "release.yaml": format_flux_release("values: {global: {tls: {enabled: true}}}"),
    "application.yaml": format_application("releaseName: consul"),
    "config.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: consul}\ndata: {values.yaml: 'ui: {}'}\n",
    "helmfile.yaml": format_helmfile(""),
    "main.tf": format_helm_release(""),
}
APPLICATION_SET = """\
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: consul}
spec:
  generators: [{list: {elements: [{stage: dev}, {stage: prod}]}}]
  template:
    metadata: {name: 'consul-{{stage}}'}
    spec:
      destination: {namespace: mesh}
      source: {repoURL: 'https://helm.releases.hashicorp.com', chart: consul, targetRevision: 2.0.3}
"""


def check_repository(root, files):
    write_repository(root, files)
    return json.loads(run_chartgen("check", ".", "--format", "json", cwd=root).stdout)["diagnostics"]


def select(findings, code):
    return [finding for finding in findings if finding["code"] == code]


@pytest.mark.parametrize("name", DEPLOYMENT_FILES)
def test_diff_rejects_a_deployment_file_and_suggests_rendering_the_chart(tmp_path, name):
    write_repository(tmp_path, {name: DEPLOYMENT_FILES[name]})
    result = run_chartgen("diff", name, name, cwd=tmp_path)
    assert (result.returncode, result.stdout) == (1, "")
    assert "chartgen diff <(helm template " in result.stderr


@pytest.mark.parametrize("arguments", [["page", "--from"], ["build", "--baseline"]])
def test_helm_release_is_not_taken_for_the_running_manifests(tmp_path, arguments):
    write_repository(tmp_path, {**DEPLOYMENT_FILES, "values.yaml": "server: {replicas: 3}\n"})
    result = run_chartgen(*arguments, "release.yaml", "-f", "values.yaml", cwd=tmp_path)
    assert result.returncode == 1
    assert "helm get manifest" in result.stderr


def test_rendered_chart_may_contain_an_application(tmp_path):
    service = "apiVersion: v1\nkind: Service\nmetadata: {name: consul-ui, labels: {chart: consul-helm}}\n"
    write_repository(tmp_path, {"all.yaml": f"{service}---\n{DEPLOYMENT_FILES['application.yaml']}"})
    assert run_chartgen("diff", "all.yaml", "all.yaml", cwd=tmp_path).returncode == 0


def test_hint_of_an_outdated_chart_lists_the_steps_for_embedded_values(tmp_path):
    files = {"main.tf": format_helm_release('values = ["controller: {enabled: true}"]', version="0.49.8")}
    (outdated,) = select(check_repository(tmp_path, files), "chart-outdated")
    before = read_tree(tmp_path)
    result = run_chartgen(*shlex.split(re.findall("`chartgen (.*?)`", outdated["hint"])[-1]), cwd=tmp_path)
    assert result.returncode == 0
    assert "controller will no longer be read" in result.stderr
    assert read_tree(tmp_path) == before


def test_equal_pins_are_reported_once(tmp_path):
    files = {f"{name}.tf": format_helm_release("", version="1.4.1", label=name) for name in ("east", "west")}
    (outdated,) = select(check_repository(tmp_path, files), "chart-outdated")
    assert [span["source"] for span in outdated["spans"]] == [*files]


def test_image_hints_do_not_assume_that_chartgen_builds_the_chart(tmp_path):
    values = "global:\n  image: hashicorp/consul:1.19.1\nconnectInject:\n  enabled: true\n"
    files = {"helmfile.yaml": format_helmfile("values: [used.yaml]"), "used.yaml": values, "unused.yaml": values}
    findings = check_repository(tmp_path, files)
    unused, used = sorted(select(findings, "images-of-other-releases"), key=lambda found: found["spans"][0]["source"])
    assert "--chart-version CHART_VERSION unused.yaml" in unused["hint"]
    assert used["hint"].startswith("pin chart 1.5.")
    assert not any("--consul" in finding["hint"] for finding in findings)


def test_fix_removes_a_key_that_the_pinned_chart_no_longer_reads(tmp_path):
    helmfile = format_helmfile("values: [values.yaml]", version="1.1.2")
    values = "ui:\n  enabled: true\n"
    write_repository(tmp_path, {"helmfile.yaml": helmfile, "values.yaml": f"{values}controller:\n  enabled: true\n"})
    assert run_chartgen("fix", ".", cwd=tmp_path).returncode == 0
    assert (tmp_path / "values.yaml").read_text() == values


def test_computed_template_is_checked_in_the_file_that_it_comes_from(tmp_path):
    template = 'data "template_file" "values" {\n  template = yamlencode(yamldecode(file("consul.yaml")))\n'
    release = format_helm_release("values = [data.template_file.values.rendered]")
    files = {
        "main.tf": f'{template}  vars = {{ region = "eu" }}\n}}\n{release}',
        "consul.yaml": "# the mesh\nglobal:\n  datacenter: ${region}\nsever:\n  replicas: 3\n",
    }
    (error,) = (finding for finding in check_repository(tmp_path, files) if finding["severity"] == "error")
    assert (error["spans"][0]["source"], error["spans"][0]["line"]) == ("consul.yaml", 4)
    assert error["hint"].startswith("did you mean server?")


def test_file_that_cannot_be_followed_is_reported_as_skipped(tmp_path):
    release = format_helm_release('values = [replace(file("a.yaml"), var.later, "3")]')
    files = {"main.tf": f'variable "later" {{}}\n{release}', "a.yaml": "server: {replicas: 3}\n"}
    (skipped,) = select(check_repository(tmp_path, files), "file-skipped")
    assert skipped["message"].startswith("a.yaml was not checked")


def test_key_that_a_vendored_chart_reads_is_accepted(tmp_path):
    files = {
        "main.tf": 'resource "helm_release" "consul" {\n  name = "consul"\n  chart = "./consul"\n'
        '  values = ["server: {exposeWANPorts: true, exposeNothing: true}"]\n}\n',
        "consul/Chart.yaml": "name: consul\nversion: 1.4.1\nsources: [https://github.com/hashicorp/consul-k8s]\n",
        "consul/templates/server.yaml": "{{ if .Values.server.exposeWANPorts }}{{ end }}\n",
    }
    (unknown,) = select(check_repository(tmp_path, files), "unknown-key")
    assert unknown["message"] == "unknown key server.exposeNothing"


def test_application_without_a_path_installs_the_root_of_the_git_repository(tmp_path):
    application = (
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: consul}\nspec:\n"
        "  source: {repoURL: 'https://github.com/hashicorp/consul-helm', targetRevision: v0.29.0}\n"
    )
    write_repository(tmp_path, {"consul.yaml": application})
    assert "Application/consul (chart 0.29.0" in run_chartgen("check", ".", cwd=tmp_path).stderr


def test_init_warns_of_a_declaration_that_other_deployments_share(tmp_path):
    write_repository(tmp_path, {"set.yaml": APPLICATION_SET})
    steps = run_chartgen("init", "--from", ".", "--deployment", "consul-prod", cwd=tmp_path).stdout
    assert "argocd app manifests consul-prod >" in steps
    assert re.search(r"also declares .*\n.*Application/consul-dev", steps)


def test_init_succeeds_after_the_upgrade_that_its_error_describes(tmp_path):
    write_repository(tmp_path, {"main.tf": format_helm_release("", version="1.2.0")})
    error = run_chartgen("init", "--from", ".", cwd=tmp_path).stderr
    last = re.search(r"version at main.tf:6 to .*then (\S+)\. At each step", error)[1]
    write_repository(tmp_path, {"main.tf": format_helm_release("", version=last)})
    assert "for Consul 1.21" in run_chartgen("init", "--from", ".", cwd=tmp_path).stdout


def test_init_accepts_the_chart_column_of_helm_list(tmp_path):
    write_repository(tmp_path, {"main.tf": format_helm_release("", version="2.x")})
    result = run_chartgen("init", "--from", ".", "--chart-version", "consul-2.0.3", cwd=tmp_path)
    assert "for Consul 2.0" in result.stdout
