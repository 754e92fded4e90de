"""Helpers for tests of the readers of GitOps tools. They write to the current directory."""

import textwrap
from collections.abc import Mapping
from typing import Any

from chartgen import values
from chartgen.discovery.deployment import Deployment, Discovery
from chartgen.discovery.readers import discover_deployments
from chartgen.discovery.repository import Repository
from chartgen.findings import KeyPath
from tests.support.repository import write_files

HASHICORP = "https://helm.releases.hashicorp.com"
VENDORED_CHART = "{apiVersion: v2, name: consul, version: 1.6.3, sources: [https://github.com/hashicorp/consul-k8s]}"


def discover(files: Mapping[str, str]) -> Discovery:
    """Write the files without their indentation, and run all readers."""
    write_files({name: textwrap.dedent(text).lstrip("\n") for name, text in files.items()})
    return discover_deployments(Repository())


def discover_one(files: Mapping[str, str]) -> Deployment:
    (deployment,) = discover(files).deployments
    return deployment


def merge_values(deployment: Deployment) -> Any:
    return values.merge_sources([layer.source for layer in deployment.layers])


def list_unknown(deployment: Deployment) -> set[KeyPath]:
    return {unknown.path for layer in deployment.layers for unknown in layer.unknown}


def locate_value(deployment: Deployment, *path: str) -> tuple[str, int]:
    """Return the file and line of the effective value at a path."""
    spans = [layer.source.value_spans[path] for layer in deployment.layers if path in layer.source.value_spans]
    return spans[-1].source, spans[-1].line
