"""Large repositories for the benchmark: one with a deployment of Consul, and one with many mesh applications."""

from pathlib import Path

from tests.support.paths import ROOT

_MANIFEST = (
    "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  template:\n    spec:\n"
    "      containers:\n        - name: app\n          image: example.com/{name}:1.0\n"
)
_VALUES = "replicaCount: 2\nimage:\n  repository: example.com/{name}\n  tag: '1.0'\nservice:\n  port: 80\n"
# the files of one application
_FILES = {
    "deployment.yaml": _MANIFEST,
    "worker.yaml": _MANIFEST,
    "kustomization.yaml": "resources: [deployment.yaml, worker.yaml]\n",
    "values.yaml": _VALUES,
    "main.tf": 'resource "aws_s3_bucket" "{name}" {{\n  bucket = "{name}"\n}}\n',
    "variables.tf": 'variable "region" {{}}\n',
    "package.json": '{{"name": "{name}"}}\n',
    "README.md": "# {name}\n",
    "main.py": "print('{name}')\n",
    "Dockerfile": "FROM scratch\n",
}
_RELEASE = """resource "helm_release" "consul" {
  name       = "consul"
  repository = "https://helm.releases.hashicorp.com"
  chart      = "consul"
  values     = [file("values.yaml")]
}
"""


def write_large_repository(root: Path, file_count: int) -> None:
    """Write about `file_count` files: manifests, other charts' values, Terraform and source code."""
    (root / ".gitignore").write_text("*.log\n*.tfstate\nbuild/\n", encoding="utf-8")
    for number in range(file_count // len(_FILES)):
        directory = root / f"team-{number % 20}" / f"app-{number}"
        directory.mkdir(parents=True)
        for name, text in _FILES.items():
            (directory / name).write_text(text.format(name=directory.name), encoding="utf-8")
    (root / "consul").mkdir()
    (root / "consul/main.tf").write_text(_RELEASE, encoding="utf-8")
    (root / "consul/values.yaml").write_text("global:\n  datacenter: dc1\n", encoding="utf-8")
    write_mesh_manifests(root / "mesh", file_count // 100)


def write_mesh_manifests(root: Path, object_count: int) -> None:
    """Write about `object_count` valid objects, as renamed copies of the example application."""
    texts = {file.name: file.read_text(encoding="utf-8") for file in (ROOT / "examples/workloads").glob("*.yaml")}
    for number in range(-(-object_count // sum(text.count("\nkind: ") for text in texts.values()))):
        directory = root / f"app-{number}"
        directory.mkdir(parents=True)
        for name, text in texts.items():
            (directory / name).write_text(text.replace("redis", f"redis{number}"), encoding="utf-8")
