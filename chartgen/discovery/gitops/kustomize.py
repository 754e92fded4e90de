"""Read kustomize's `helmCharts` entries and the deprecated Helm chart inflation generators."""

from collections.abc import Iterable, Iterator, Mapping
from pathlib import PurePosixPath

from chartgen.discovery.deployment import Deployment, Discovery, Layer
from chartgen.discovery.gitops.kubernetes_objects import ManifestReader
from chartgen.discovery.gitops.overlays import find_kustomizations
from chartgen.discovery.gitops.releases import (
    Chart,
    GitOpsRelease,
    collect_deployments,
    format_deployment_name,
    identify_versioned_chart,
)
from chartgen.discovery.layers import build_unknown_layer, read_file_layer
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.yaml_nodes import YamlCursor, build_node_layers, get_first_nonempty_node, read_node
from chartgen.findings import Finding

_DEPRECATED_FIELDS = {
    "name": "chartName",
    "version": "chartVersion",
    "repo": "chartRepoUrl",
    "namespace": "releaseNamespace",
    "valuesFile": "values",
    "valuesInline": "valuesLocal",
}


def read_deployments(repository: Repository) -> Discovery:
    """Return the Consul deployments that `helmCharts` entries and Helm chart generators declare."""
    kustomizations = {get_directory(name): name for name in find_kustomizations(repository)}
    overlays = _index_overlays(repository, kustomizations.values())
    releases: list[GitOpsRelease] = []
    findings: list[Finding] = []
    for name in kustomizations.values():
        if "helmChart" in (text := repository.read_text(name) or ""):
            node = read_node(repository, name)
            entries = (*node.get("helmCharts").items, *node.get("helmChartInflationGenerator").items)
            for namespace in _find_namespaces(node, overlays):
                releases += (_read_release(repository, entry, node, namespace) for entry in entries)
            if not node.document.is_valid and "consul" in text and "{{" not in text:
                findings += node.document.findings
    generators = ManifestReader(repository, {"HelmChartInflationGenerator": "builtin"})
    for name in generators.find_manifests():
        parents = (kustomizations.get(str(parent)) for parent in PurePosixPath(name).parents)
        node = read_node(repository, next(filter(None, parents), name))
        for namespace in _find_namespaces(node, overlays):
            releases += (
                _read_release(repository, item.node, node, namespace) for item in generators.read_objects(name)
            )
    return collect_deployments(repository, releases, [*findings, *generators.findings])


def _index_overlays(repository: Repository, names: Iterable[str]) -> dict[str | None, list[YamlCursor]]:
    """Map each directory to the kustomizations that include it as a resource."""
    overlays: dict[str | None, list[YamlCursor]] = {}
    for name in names:
        node = read_node(repository, name)
        for path in (*node.get("bases").items, *node.get("resources").items):
            overlays.setdefault(repository.resolve(get_directory(name), path.text or ""), []).append(node)
    return overlays


def _find_namespaces(kustomization: YamlCursor, overlays: Mapping[str | None, list[YamlCursor]]) -> list[str | None]:
    """Return a kustomization's namespace or, without one, each namespace that it inherits from an overlay."""
    namespaces: dict[str | None, None] = {}
    pending, seen = [kustomization], {kustomization.document.name}
    for node in pending:
        parents = overlays.get(get_directory(node.document.name), [])
        if node.get("namespace").value or not parents:
            namespaces[node.get("namespace").text] = None
        else:
            pending += [parent for parent in parents if parent.document.name not in seen]
            seen.update(parent.document.name for parent in parents)
    return [*namespaces] or [None]


def _get_field(entry: YamlCursor, name: str) -> YamlCursor:
    """Return a field of a `helmCharts` entry, falling back to the field's deprecated name."""
    return get_first_nonempty_node(entry.get(name), entry.get(_DEPRECATED_FIELDS[name]))


def _read_release(
    repository: Repository, entry: YamlCursor, kustomization: YamlCursor, default_namespace: str | None
) -> GitOpsRelease:
    """Return the release for one `helmCharts` entry or generator."""
    directory = get_directory(kustomization.document.name)
    release = entry.get("releaseName").text or (None if entry.get("nameTemplate").is_set else "release-name")
    namespace = _get_field(entry, "namespace").text or default_namespace
    name = format_deployment_name("helmCharts", _get_field(entry, "name").text)
    files = (_get_field(entry, "valuesFile"), *entry.get("additionalValuesFiles").items)
    return GitOpsRelease(
        Deployment("kustomize", name, entry.span, release=release, namespace=namespace),
        _identify_chart(repository, entry, kustomization),
        lambda: _read_layers(repository, entry, directory),
        [repository.resolve(directory, file.text) for file in files if file.text],
    )


def _identify_chart(repository: Repository, entry: YamlCursor, kustomization: YamlCursor) -> Chart:
    """Return the directory of the chart's local copy in `chartHome`, or else the remote chart's identity."""
    name, url, version = (_get_field(entry, field) for field in ("name", "repo", "version"))
    home = (
        get_first_nonempty_node(entry.get("chartHome"), kustomization.get("helmGlobals", "chartHome")).text or "charts"
    )
    if url.text and version.text:
        home += f"/{name.text}-{version.text}"
    directory = repository.resolve(get_directory(kustomization.document.name), f"{home}/{name.text}")
    if directory and repository.is_file(f"{directory}/Chart.yaml"):
        return directory
    return identify_versioned_chart(name.text, url.text, version)


def _read_layers(repository: Repository, entry: YamlCursor, directory: str) -> Iterator[Layer]:
    """Yield the layers from `valuesFile`, `valuesInline` and `additionalValuesFiles`, honoring `valuesMerge`."""

    def read_file(path: YamlCursor) -> Layer:
        return read_file_layer(repository, repository.resolve(directory, path.text or ""), path.value_span)

    path, inline = _get_field(entry, "valuesFile"), _get_field(entry, "valuesInline")
    strategy = entry.get("valuesMerge").text
    layers = [read_file(path)] if path.text and not (strategy == "replace" and inline.value) else []
    yield from [*build_node_layers(inline), *layers] if strategy == "merge" else [*layers, *build_node_layers(inline)]
    yield from map(read_file, entry.get("additionalValuesFiles").items)
    if any((argument.text or "").startswith(("--set", "--values", "-f")) for argument in entry.get("extraArgs").items):
        yield build_unknown_layer(entry.get("extraArgs").span, "extraArgs passes values to Helm")
