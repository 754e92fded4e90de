"""Read Argo CD's Application and ApplicationSet objects."""

import re
from collections.abc import Iterator

from chartgen.discovery.deployment import Deployment, Discovery, Layer
from chartgen.discovery.gitops.application_sets import expand_application_set
from chartgen.discovery.gitops.kubernetes_objects import KubernetesObject, ManifestReader
from chartgen.discovery.gitops.overlays import OverlayBuilder
from chartgen.discovery.gitops.releases import (
    Chart,
    GitOpsRelease,
    collect_deployments,
    find_path_from_root,
    format_deployment_name,
    identify_git_chart,
    identify_versioned_chart,
)
from chartgen.discovery.gitops.substitution import Variables
from chartgen.discovery.layers import build_unknown_layer, parse_assignment_layer, read_file_layer
from chartgen.discovery.repository import Repository
from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor, build_node_layers, get_first_nonempty_node
from chartgen.findings import Finding

# a path in another source of the Application, such as `$values/consul.yaml`, without variables
_VALUES_REFERENCE = re.compile(r"\$(?!ARGOCD_)[\w-]+/[^$]+")


def read_deployments(repository: Repository) -> Discovery:
    """Return the Consul deployments that Argo CD Applications and ApplicationSets declare."""
    manifests = ManifestReader(repository, dict.fromkeys(("Application", "ApplicationSet"), "argoproj.io"))
    objects = [item for build in OverlayBuilder(manifests).build_root_overlays() for item in build]
    releases = [release for item in objects for release in _read_releases(repository, item)]
    return collect_deployments(repository, releases, manifests.findings)


def _read_releases(repository: Repository, item: KubernetesObject) -> Iterator[GitOpsRelease]:
    """Yield a release for each chart source of an Application or ApplicationSet."""
    is_set = item.kind == "ApplicationSet"
    for node in expand_application_set(repository, item.node.get("spec")) if is_set else [item.node]:
        name = node.get("metadata", "name").text if is_set else item.name
        # scripts often run envsubst on an Application before they apply it
        spec = Variables().substitute_node(node.get("spec"))
        for source in spec.get("sources").items or [spec.get("source")]:
            if source.get("plugin").is_set or source.get("directory").is_set:
                continue
            release = source.get("helm", "releaseName")
            deployment = Deployment(
                "argocd",
                format_deployment_name("Application", name) if name else format_deployment_name(item.kind, item.name),
                item.span,
                release=release.text if release.value or release.unknown else name,
                namespace=get_first_nonempty_node(
                    source.get("helm", "namespace"), spec.get("destination", "namespace")
                ).text,
                files=frozenset(node.document.name for node in source.walk()),
            )
            yield _read_application_source(repository, source, deployment)


def _read_application_source(repository: Repository, source: YamlCursor, deployment: Deployment) -> GitOpsRelease:
    """Return the Helm release for one entry of an Application's `sources`."""
    helm, chart = source.get("helm"), _identify_chart(repository, source)
    files = [
        (name, path)
        for path in helm.get("valueFiles").items
        # a remote chart's own values.yaml holds its defaults
        if isinstance(chart, str) or path.text not in ("values.yaml", "./values.yaml")
        for name in _resolve_values_files(repository, path, chart)
    ]

    def read_layers() -> Iterator[Layer]:
        is_optional = helm.get("ignoreMissingValueFiles").value is True
        for name, path in files:
            if path.unknown:
                yield build_unknown_layer(path.value_span, path.unknown.reason)
            elif name is None and not is_optional and _VALUES_REFERENCE.fullmatch(path.text or ""):
                yield _report_missing_file(path)
            elif not (is_optional and name and not repository.is_file(name)):
                yield read_file_layer(repository, name, path.value_span)
        # Argo CD ignores `values` if there is a `valuesObject`
        yield from build_node_layers(get_first_nonempty_node(helm.get("valuesObject"), helm.get("values")))
        yield from _read_parameters(helm)

    return GitOpsRelease(deployment, chart, read_layers, [name for name, _ in files])


def _report_missing_file(path: YamlCursor) -> Layer:
    """Return the layer for a missing `$values/…` file. It is only a warning, because `$values` may be elsewhere."""
    hint = "correct the path; if the file is in another repository, check it there"
    warning = Finding(
        "file-not-found", f"values file not found: {path.text}", "unwise", spans=(path.value_span,), hint=hint
    )
    return build_unknown_layer(path.value_span, f"{path.text} is not in the repository", [warning])


def _identify_chart(repository: Repository, source: YamlCursor) -> Chart:
    url, revision = source.get("repoURL").text, source.get("targetRevision")
    if source.get("chart").is_set:
        return identify_versioned_chart(source.get("chart").text, url, revision)
    if url and url.startswith("oci://"):
        return identify_versioned_chart(url, None, revision)
    if source.get("ref").is_set and not source.get("path").is_set:
        # it only supplies values files
        return None
    return identify_git_chart(repository, url, source.get("path"), revision)


def _resolve_values_files(repository: Repository, path: YamlCursor, chart: Chart) -> list[str | None]:
    """Return the files that a `valueFiles` path or glob matches, or `[None]` if the entry cannot be resolved."""
    text = path.text or ""
    if not text or "://" in text or "$ARGOCD_" in text:
        return [None]
    is_glob = "*" in text or "?" in text
    if text.startswith("$") or (text.startswith("/") and isinstance(chart, str)):
        relative = text.partition("/")[2]
        name = (
            repository.resolve(repository.root, relative)
            if is_glob
            else find_path_from_root(repository, relative, path.document.name)
        )
    else:
        name = repository.resolve(chart, text) if isinstance(chart, str) else None
    if name and is_glob:
        return [*repository.find_glob_matches(name)] or [None]
    return [name]


def _read_parameters(helm: YamlCursor) -> Iterator[Layer]:
    """Yield a layer for each Helm parameter, in Helm's precedence order: `--set`, `--set-string`, `--set-file`."""
    parameters = {
        (parameter.get("forceString").value is True, parameter.get("name").text): parameter
        for parameter in helm.get("parameters").items
    }
    for (is_string, _), parameter in sorted(parameters.items(), key=lambda entry: entry[0][0]):
        key, value = parameter.get("name").segment, _escape_parameter_value(parameter.get("value").segment)
        yield parse_assignment_layer(key, value, "set-string" if is_string else "set")
    for parameter in helm.get("fileParameters").items:
        content = Segment(None, parameter.get("path").value_span, "the value is read from a file")
        yield parse_assignment_layer(parameter.get("name").segment, content)


def _escape_parameter_value(value: Segment) -> Segment:
    """Escape commas as Argo CD does. A value that uses a build environment variable becomes unknown."""
    if value.text is None or re.search(r"\$\{?(?:ARGOCD|KUBE)_", value.text):
        return Segment(None, value.span, value.reason or "the value uses an Argo CD build environment variable")
    is_list = value.text.startswith("{") and value.text.endswith("}")
    return value if is_list else value._replace(text=re.sub(r"(?<!\\),", r"\\,", value.text))
