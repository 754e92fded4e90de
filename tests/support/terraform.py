"""Helpers for tests of the Terraform reader, and for running the real OpenTofu."""

import os
import shutil
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from chartgen import values
from chartgen.discovery.deployment import Deployment
from chartgen.discovery.repository import Repository
from chartgen.discovery.terraform import read_deployments
from chartgen.findings import format_path
from tests.support.repository import write_files

HELM_PROVIDER = (
    'terraform {\n required_providers {\n  helm = { source = "registry.terraform.io/hashicorp/helm" }\n }\n}\n'
)


def make_release(body: str, name: str = "consul") -> str:
    """Return a `helm_release` of HashiCorp's chart, whose body starts on line 2."""
    chart = 'repository = "https://helm.releases.hashicorp.com"\nchart = "consul"'
    return f'resource "helm_release" "{name}" {{\n{body}\n{chart}\n}}\n'


def read_deployment(files: Mapping[str, str]) -> Deployment:
    """Write files to the current directory and return their only deployment."""
    write_files(files)
    (deployment,) = read_deployments(Repository()).deployments
    return deployment


def merge_values(deployment: Deployment) -> dict[str, Any]:
    return values.merge_sources([layer.source for layer in deployment.layers])


def list_unknown_paths(deployment: Deployment) -> list[str]:
    return sorted(format_path(unknown.path) or "*" for layer in deployment.layers for unknown in layer.unknown)


def run_tofu(*arguments: str, kubeconfig: str = "") -> str:
    """Run OpenTofu in the current directory and return its output. Skip the test if it is not installed.

    Providers come only from the directory `plugins` beside its `bin`, where conda-forge installs them.
    """
    program = shutil.which("tofu")
    if program is None:
        pytest.skip("tofu is not on PATH")
    plugins, settings = Path(program).parent.parent / "plugins", Path("test.tofurc").absolute()
    if arguments[0] == "init" and not any(plugins.glob("*/hashicorp/helm/3.*")):
        pytest.skip("terraform-provider-helm 3 is not installed beside tofu")
    settings.write_text(f'provider_installation {{\n filesystem_mirror {{ path = "{plugins}" }}\n}}\n')
    environment = {
        **{name: value for name, value in os.environ.items() if not name.startswith(("TF_", "KUBE", "HELM_"))},
        "TF_CLI_CONFIG_FILE": str(settings),
        "TF_CLI_ARGS": "-no-color",
        "HOME": str(Path.cwd()),
        **({"KUBE_CONFIG_PATH": kubeconfig} if kubeconfig else {}),
    }
    result = subprocess.run([program, *arguments], env=environment, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout
