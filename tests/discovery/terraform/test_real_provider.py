"""The merged values equal those that OpenTofu and the Helm provider pass to a chart."""

import json

import pytest

from chartgen.discovery.repository import Repository
from chartgen.discovery.terraform import read_plan
from tests.support.commands import run_chartgen
from tests.support.terraform import HELM_PROVIDER, merge_values, read_deployment, run_tofu

pytestmark = pytest.mark.slow

ARGUMENTS = r"""
  name  = "mesh"
  chart = "${path.root}/chart"
  values = concat([
    file("base.yaml"),
    "",
    templatefile("${path.module}/values.tftpl", { zones = var.zones, settings = var.settings }),
    yamlencode({ encoded = { text = "1", number = 1, lines = "a\nb\n", flag = "yes", size = var.settings.size } }),
    <<-YAML
      order: {values: heredoc, set: heredoc, list: heredoc}
      hosts:
        - name: ${var.settings.name}
    YAML
  ], [for zone in var.zones : jsonencode({ (zone) = true })])
  set_list = [
    { name = "order.list", value = ["set_list"] },
    { name = "items", value = ["1", "true", "a,b", "007"] },
  ]
  set = concat([
    { name = "order.set", value = "set" },
    { name = "order.list", value = "set" },
    { name = "labels.example\\.com/team", value = "a\\,b" },
    { name = "hosts[0].port", value = 8500 },
    { name = "typed.string", value = "true", type = "string" },
    { name = "literal.key", value = "[1, a]", type = "literal" },
    { name = "east", value = "{a: 1}", type = "literal" },
    { name = "two", value = "1,three=3" },
  ], [for key, value in { int = "3", float = 1.5, bool = true, list = "{a,2}", empty = "" } : {
    name = "typed.${key}", value = value
  }])
"""
FILES = {
    "main.tf": HELM_PROVIDER
    + """
variable "zones" { default = ["default"] }
module "consul" {
  source   = "./consul"
  zones    = var.zones
  settings = { name = 12 }
}
output "manifest" { value = module.consul.manifest }
""",
    "terraform.tfvars": 'zones = ["east", "west"]\n',
    "consul/main.tf": HELM_PROVIDER
    + f"""
variable "zones" {{ type = list(string) }}
variable "settings" {{ type = object({{ name = string, size = optional(number, 3) }}) }}
resource "helm_release" "consul" {{{ARGUMENTS}}}
data "helm_template" "consul" {{{ARGUMENTS}}}
output "manifest" {{ value = data.helm_template.consul.manifest }}
""",
    "consul/values.tftpl": """
zones:
%{ for index, zone in zones ~}
  - ${zone}-${index}
%{ endfor ~}
%{ if settings.size > 1 }
settings:
  ${indent(2, yamlencode(settings))}
%{ else }
settings: null
%{ endif }
""",
    "base.yaml": "order: {base: file, values: file}\nflag: yes\n",
    "chart/Chart.yaml": "apiVersion: v2\nname: consul\nversion: 1.9.5\nhome: https://www.consul.io\n",
    "chart/templates/values.yaml": "values: {{ toJson .Values }}\n",
}


def test_configuration_and_plan_give_the_providers_values() -> None:
    deployment = read_deployment(FILES)
    run_tofu("init")
    run_tofu("plan", "-out=tfplan")
    plan = run_tofu("show", "-json", "tfplan")
    manifest = json.loads(plan)["planned_values"]["outputs"]["manifest"]["value"]
    expected = json.loads(manifest.partition("\nvalues: ")[2])
    (planned,) = read_plan(Repository(), "plan.json", plan).deployments
    assert merge_values(deployment) == expected
    assert merge_values(planned) == expected
    assert (planned.name, planned.release) == (deployment.name, deployment.release)
    report = json.loads(run_chartgen("check", "-", "--format", "json", stdin=plan).stdout)
    assert [entry["release"] for entry in report["deployments"]] == ["mesh"]
