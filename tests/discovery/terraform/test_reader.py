"""Releases are found through modules, variables and blocks."""

import pytest

from chartgen.discovery.repository import Repository
from chartgen.discovery.terraform import read_deployments
from tests.support.repository import write_files
from tests.support.terraform import list_unknown_paths, make_release, merge_values, read_deployment

NAMED_RELEASE = make_release("name = var.name") + 'variable "name" { default = "default" }\n'


def list_releases(files: dict[str, str]) -> list[tuple[str, str | None]]:
    write_files(files)
    return [(deployment.name, deployment.release) for deployment in read_deployments(Repository()).deployments]


@pytest.mark.parametrize(
    ("files", "release"),
    [
        ({"production.tfvars": 'name = "a"'}, "default"),
        ({"terraform.tfvars": 'name = "a"'}, "a"),
        ({"terraform.tfvars": 'name = "a"', "terraform.tfvars.json": '{"name": "b"}'}, "b"),
        ({"terraform.tfvars": 'name = "a"', "b.auto.tfvars": 'name = "b"', "c.auto.tfvars": 'name = "c"'}, "c"),
        ({"terraform.tfvars": "name = = 1"}, None),
        ({"a_override.tf": 'variable "name" { default = "a" }'}, "a"),
        ({"main.tofu": make_release('name = "a"')}, "a"),
    ],
)
def test_root_variable_follows_terraforms_precedence(files: dict[str, str], release: str | None) -> None:
    assert read_deployment({"main.tf": NAMED_RELEASE, **files}).release == release


def test_each_module_instance_is_a_deployment() -> None:
    files = {
        "modules/consul/main.tf": NAMED_RELEASE,
        "modules/consul/terraform.tfvars": 'name = "ignored"',
        "a/main.tf": 'module "m" {\nsource = "../modules/consul"\nfor_each = toset(["x", "y"])\nname = each.key\n}',
        "b/main.tf": 'module "m" { source = "../modules/consul" }\nmodule "off" {\nsource = "../a"\ncount = 0\n}',
        "c/main.tf": 'module "outer" { source = "../a" }',
        "c/.terraform/modules/copy/main.tf": NAMED_RELEASE,
    }
    assert list_releases(files) == [
        ("module.m.helm_release.consul", "default"),
        ('module.outer.module.m["x"].helm_release.consul', "x"),
        ('module.outer.module.m["y"].helm_release.consul', "y"),
    ]


def test_module_whose_call_is_commented_out_is_a_root_module() -> None:
    files = {"consul/main.tf": NAMED_RELEASE, "main.tf": '# module "m" { source = "./consul" }'}
    assert list_releases(files) == [("helm_release.consul", "default")]


def test_circular_module_calls_end() -> None:
    files = {
        "main.tf": 'module "a" { source = "./a" }',
        "a/main.tf": NAMED_RELEASE + 'module "b" { source = "../b" }',
        "b/main.tf": 'module "a" { source = "../a" }',
    }
    assert list_releases(files) == [("module.a.helm_release.consul", "default")]


@pytest.mark.parametrize(
    ("count", "releases"), [("0", []), ("2", ["c0", "c1"]), ("var.unknown", [None]), ("1000000", [None])]
)
def test_count_gives_the_instances(count: str, releases: list[str | None]) -> None:
    files = {"main.tf": make_release(f'count = {count}\nname = "c${{count.index}}"')}
    assert [release for _, release in list_releases(files)] == releases


@pytest.mark.parametrize(
    ("reference", "block"),
    [
        ("kubernetes_namespace.n.id", 'resource "kubernetes_namespace" "n" {\nmetadata { name = "mesh" }\n}'),
        (
            "kubernetes_namespace_v1.n[0].metadata.0.name",
            'resource "kubernetes_namespace_v1" "n" {\ncount = 1\nmetadata { name = "mesh" }\n}',
        ),
        ("helm_release.other.namespace", 'resource "helm_release" "other" { namespace = "mesh" }'),
        ("local_file.f.content", 'resource "local_file" "f" { content = "mesh" }'),
        ("data.local_file.f.content", 'data "local_file" "f" { filename = "name.txt" }'),
        ("data.template_file.t.rendered", 'data "template_file" "t" {\ntemplate = file("t")\nvars = { a = "me" }\n}'),
        ("module.names.namespace", 'module "names" { source = "./names" }'),
    ],
)
def test_configured_attribute_of_another_block_is_known(reference: str, block: str) -> None:
    files = {"name.txt": "mesh", "t": "${a}sh", "names/main.tf": 'output "namespace" { value = "mesh" }'}
    assert read_deployment({**files, "main.tf": make_release(f"namespace = {reference}") + block}).namespace == "mesh"


def test_relative_path_starts_at_the_root_module() -> None:
    release = make_release('values = [file("a.yaml"), file("${path.module}/a.yaml"), file("b.yaml")]')
    files = {"main.tf": 'module "m" { source = "./m" }', "m/main.tf": release, "a.yaml": "root: 1", "m/a.yaml": "m: 1"}
    deployment = read_deployment({**files, "m/b.yaml": "b: 1"})
    assert (merge_values(deployment), list_unknown_paths(deployment)) == ({"root": 1, "m": 1}, ["*"])
    assert [(finding.code, finding.severity) for finding in deployment.findings] == [("file-not-found", "warning")]
    assert deployment.files == set(files)


def test_files_of_other_charts_are_foreign() -> None:
    other = 'resource "helm_release" "b" {\nchart = "bitnami/consul"\nvalues = [base64decode(local.b)]\n}\n'
    main = make_release('values = [file("a.yaml")]') + other + 'locals { b = file("b.yaml") }'
    write_files({"main.tf": main, "a.yaml": "", "b.yaml": ""})
    discovery = read_deployments(Repository())
    assert (len(discovery.deployments), discovery.foreign_files) == (1, {"b.yaml"})


def test_vendored_chart_states_the_version() -> None:
    chart = "name: consul\nversion: 1.2.3\nhome: https://www.consul.io\n"
    main = 'resource "helm_release" "a" {\nrepository = "./charts"\nchart = "consul"\nversion = "9.9.9"\n}'
    assert read_deployment({"main.tf": main, "charts/consul/Chart.yaml": chart}).chart_version == "1.2.3"


def test_invalid_file_is_reported_and_the_others_are_read() -> None:
    write_files({"main.tf": NAMED_RELEASE, "broken.tf": 'locals {\n  password = "hunter2" ]\n}\n'})
    deployments, _, (finding,), _ = read_deployments(Repository())
    assert (len(deployments), finding.severity, finding.spans[0].source) == (1, "warning", "broken.tf")
    assert "hunter2" not in repr(finding)


def test_disabled_release_is_reported_as_skipped() -> None:
    write_files({"main.tf": make_release("count = var.on ? 1 : 0") + 'variable "on" { default = false }'})
    deployments, _, (finding,), _ = read_deployments(Repository())
    assert (deployments, finding.code, finding.severity) == ((), "file-skipped", "note")


def test_file_that_fileexists_guards_may_be_missing() -> None:
    deployment = read_deployment({"main.tf": make_release('values = [fileexists("a") ? file("a") : ""]')})
    assert (deployment.findings, list_unknown_paths(deployment)) == ((), ["*"])


def test_compiled_archive_is_not_the_official_chart() -> None:
    body = 'chart = "./charts/consul-0.1.0.tgz"\nvalues = ["connectInject: {replicas: 2}"]'
    files = {"main.tf": f'resource "helm_release" "consul" {{\n{body}\n}}'}
    assert list_releases(files) == [("helm_release.consul", None)]
    assert list_releases({"charts/consul/Chart.yaml": "annotations: {chartgen/name: consul}"}) == []
