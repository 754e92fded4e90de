"""Distinguish deployment tool files and manifests from values files, without parsing the files or importing a reader."""

import re

YAML_SUFFIXES = (".yaml", ".yml")
TERRAFORM_SUFFIXES = (".tf", ".tofu", ".tfvars", ".tf.json", ".tfvars.json")
TEMPLATE_SUFFIXES = (".gotmpl", ".tftpl", ".tmpl", ".tpl")
KUSTOMIZATION_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
# the top-level keys of Kubernetes objects, Chart.yaml, requirements.yaml, helmfiles and kustomizations
_DECLARING_KEY = rb"""(?m)^["']?(?:apiVersion|dependencies|releases|helmCharts|helmChartInflationGenerator)["']?:"""


def can_declare_deployment(name: str, content: bytes) -> bool:
    """Return whether a file's suffix or top-level keys mark it as a deployment tool's file instead of a values file."""
    return name.endswith((*TERRAFORM_SUFFIXES, *TEMPLATE_SUFFIXES)) or re.search(_DECLARING_KEY, content) is not None


def is_terraform_plan(content: bytes) -> bool:
    """Return whether a file is the output of `terraform show -json`."""
    # PowerShell redirects output as UTF-16
    start = content[:400].replace(b"\0", b"")
    return b'"format_version"' in start and b'"terraform_version"' in start


def is_manifest_file_name(name: str) -> bool:
    """Return whether a file with this base name may hold manifests. A baseline file holds those of Consul itself."""
    return name in KUSTOMIZATION_NAMES or (
        name.endswith((*YAML_SUFFIXES, ".json")) and not name.endswith(".adopted.yaml")
    )


def can_hold_objects(text: str) -> bool:
    """Return whether a text may contain Kubernetes objects. Only parsing can confirm it."""
    return "apiVersion" in text and "kind" in text


def has_object_keys(text: str) -> bool:
    """Return whether a YAML or JSON text, valid or not, has the top-level keys of a Kubernetes object."""
    start = '"' if text.lstrip("\ufeff \n").startswith("{") else "(?m)^\ufeff?"
    return all(re.search(rf'{start}{key}"?:', text) for key in ("apiVersion", "kind"))


def has_mesh_marker(text: str) -> bool:
    """Return whether a text mentions one of Consul's annotations or resources, even with a misspelled domain."""
    return "consul.hashi" in text or "/connect-inject" in text or "/connect-service" in text
