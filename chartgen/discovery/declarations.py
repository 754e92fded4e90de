"""Distinguish deployment tool files from values files, without parsing the files or importing a reader."""

import re

TERRAFORM_SUFFIXES = (".tf", ".tofu", ".tfvars", ".tf.json", ".tfvars.json")
TEMPLATE_SUFFIXES = (".gotmpl", ".tftpl", ".tmpl", ".tpl")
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
