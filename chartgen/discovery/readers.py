"""The registry of readers: one for each tool that deploys Helm charts."""

from collections.abc import Iterator
from dataclasses import replace
from importlib import import_module
from typing import NamedTuple

from chartgen.discovery.declarations import TERRAFORM_SUFFIXES, YAML_SUFFIXES
from chartgen.discovery.deployment import Deployment, Discovery, Layer
from chartgen.discovery.repository import Repository, get_directory


class Reader(NamedTuple):
    """A lazily imported module that finds one deployment tool's releases."""

    # a module of this package that defines `read_deployments(repository) -> Discovery`
    module: str
    # the module is imported only if the repository has a file with one of these suffixes
    suffixes: tuple[str, ...]
    # if not empty, that file must also contain one of these strings
    markers: tuple[str, ...] = ()


READERS: tuple[Reader, ...] = (
    Reader("terraform", (".tf", ".tofu"), ("helm_release",)),
    Reader("gitops.flux", YAML_SUFFIXES, ("HelmRelease",)),
    # an app of apps has its Applications in a chart's templates, which the repository does not list
    Reader("gitops.argocd", YAML_SUFFIXES, ("argoproj.io/", "apiVersion: v2")),
    Reader("gitops.helmfile", (*YAML_SUFFIXES, ".gotmpl"), ("releases:", "helmfiles:")),
    Reader("gitops.kustomize", (*YAML_SUFFIXES, "Kustomization"), ("helmChart", "HelmChartInflationGenerator")),
    Reader("gitops.k3s", YAML_SUFFIXES, ("helm.cattle.io/",)),
    Reader("umbrella", ("Chart.yaml",)),
)


def discover_deployments(repository: Repository) -> Discovery:
    """Return the Consul deployments that any supported tool declares in a repository, sorted by location."""
    results = list(_run_readers(repository))
    deployments = [
        _attach_files_and_source_lines(repository, deployment)
        for result in results
        for deployment in result.deployments
    ]
    deployments = [
        deployment for deployment in deployments if not _is_installed_by_other_deployment(deployment, deployments)
    ]
    own_files = {name for deployment in deployments for name in deployment.files}
    foreign_files = frozenset(name for result in results for name in result.foreign_files)
    values_files = {
        layer.source.name
        for deployment in deployments
        for layer in deployment.layers
        if layer.source.name != deployment.span.source and not layer.source.name.endswith(TERRAFORM_SUFFIXES)
    }
    return Discovery(
        tuple(sorted(deployments, key=lambda deployment: deployment.span[:2])),
        foreign_files - own_files,
        tuple(finding for result in results for finding in result.findings),
        foreign_files & values_files,
    )


def _run_readers(repository: Repository) -> Iterator[Discovery]:
    for reader in READERS:
        if repository.find_files(reader.suffixes, *reader.markers):
            yield import_module(f"chartgen.discovery.{reader.module}").read_deployments(repository)


def _is_installed_by_other_deployment(deployment: Deployment, deployments: list[Deployment]) -> bool:
    """Return whether a deployment is an umbrella or vendored chart that another deployment already installs.

    An umbrella chart's environment remains a deployment if no other deployment reads its values file.
    """
    if deployment.tool not in ("umbrella", "vendored"):
        return False
    chart_files = {deployment.span.source, f"{get_directory(deployment.span.source)}/Chart.yaml"}
    installed_files = {
        name
        for other in deployments
        if other.span.source != deployment.span.source and not other.files.isdisjoint(chart_files)
        for name in other.files
    }
    values_files = {layer.source.name for layer in deployment.layers if layer.source.data}
    return bool(installed_files) and (deployment.tool == "vendored" or values_files <= installed_files)


def _attach_files_and_source_lines(repository: Repository, deployment: Deployment) -> Deployment:
    """Return a deployment with all its files listed, and with source lines attached to its embedded layers.

    Ignore comments are read from these lines.
    """

    def attach_to_layer(layer: Layer) -> Layer:
        text = repository.read_text(layer.source.name) if layer.source.is_embedded else None
        return layer if text is None else layer._replace(source=layer.source._replace(lines=text.split("\n")))

    files = {*deployment.files, deployment.span.source, *(layer.source.name for layer in deployment.layers)}
    if deployment.chart_version_span:
        files.add(deployment.chart_version_span.source)
    return replace(deployment, layers=tuple(map(attach_to_layer, deployment.layers)), files=frozenset(files))
