"""Read Flux's HelmRelease objects, of every API version."""

import hashlib
import re
from collections.abc import Iterator
from pathlib import PurePosixPath

from chartgen.discovery.deployment import Deployment, Discovery, Layer
from chartgen.discovery.gitops.flux_objects import FluxBuild, FluxObjects, get_generator_file
from chartgen.discovery.gitops.kubernetes_objects import KubernetesObject
from chartgen.discovery.gitops.releases import (
    Chart,
    GitOpsRelease,
    collect_deployments,
    find_path_from_root,
    format_deployment_name,
    identify_git_chart,
    identify_versioned_chart,
)
from chartgen.discovery.layers import build_unknown_layer, parse_assignment_layer, parse_text_layer, read_file_layer
from chartgen.discovery.repository import Repository
from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor, build_node_layers, get_first_nonempty_node

_MAX_RELEASE_NAME_LENGTH = 53


def read_deployments(repository: Repository) -> Discovery:
    """Return the Consul deployments that HelmReleases declare, one for each distinct overlay."""
    objects = FluxObjects(repository)
    releases = [
        _HelmReleaseReader(objects, build, item).read_release()
        for build in objects.builds
        for item in build.objects
        if item.kind == "HelmRelease"
    ]
    return collect_deployments(repository, releases, objects.manifests.findings)


class _HelmReleaseReader:
    """A reader for one Flux HelmRelease, with the patches and variables of the Kustomization that applies it."""

    def __init__(self, objects: FluxObjects, build: FluxBuild, item: KubernetesObject) -> None:
        self._objects, self._build, self._item, self._repository = objects, build, item, objects.repository
        self._variables = objects.read_variables(build)
        self._spec = self._variables.substitute_node(item.node.get("spec"))
        self._namespace = self._substitute_variables(item.namespace)
        self._chart_spec, self._source = self._find_chart()

    def read_release(self) -> GitOpsRelease:
        target = self._spec.get("targetNamespace")
        deployment = Deployment(
            "flux",
            format_deployment_name("HelmRelease", self._item.name),
            self._item.span,
            release=self._compute_release_name(),
            namespace=target.text if target.value or target.unknown else self._namespace,
            files=frozenset(node.document.name for node in self._spec.walk()),
        )
        sources = [(self._find_object(reference), reference) for reference in self._spec.get("valuesFrom").items]
        files = [get_generator_file(source, _get_values_key(reference)) for source, reference in sources if source]
        chart_files = [*map(self._find_chart_file, self._list_chart_files())]
        return GitOpsRelease(
            deployment, self._identify_chart(), self._read_layers, [*files, *chart_files], bool(chart_files)
        )

    def _substitute_variables(self, text: str | None) -> str | None:
        node = self._item.node
        return text and self._variables.substitute_node(node.with_scalar([Segment(text, node.span)])).text

    def _find_object(self, reference: YamlCursor, namespace: str | None = None) -> KubernetesObject | None:
        return self._objects.find_object(reference, namespace or self._item.namespace, self._build)

    def _compute_release_name(self) -> str | None:
        """Return the Helm release name that Flux will use, or None if it is unknown."""
        explicit, target = self._spec.get("releaseName"), self._spec.get("targetNamespace")
        name = self._substitute_variables(self._item.name)
        if explicit.value or explicit.unknown:
            return explicit.text
        if name is None or target.unknown:
            return None
        prefixes = [target.text]
        if "toolkit" not in (self._item.node.get("apiVersion").text or ""):
            # Flux 1 also put the object's own namespace first
            prefixes.insert(0, self._namespace or "default")
        name = "-".join(filter(None, [*prefixes, name]))
        if len(name) <= _MAX_RELEASE_NAME_LENGTH:
            return name
        return f"{name[:40]}-{hashlib.sha256(name.encode()).hexdigest()[:12]}"

    def _find_chart(self) -> tuple[YamlCursor, KubernetesObject | None]:
        """Return the HelmChart spec (inline or from `chartRef`) and the chart's source object, if it is found."""
        spec, namespace = self._spec.get("chart", "spec"), None
        if referenced := self._find_object(self._spec.get("chartRef")):
            if referenced.kind != "HelmChart":
                return spec, referenced
            spec, namespace = self._variables.substitute_node(referenced.node.get("spec")), referenced.namespace
        return spec, self._find_object(spec.get("sourceRef"), namespace)

    def _identify_chart(self) -> Chart:
        """Identify the chart from its OCI, Git or Helm repository source."""
        chart, reference = self._chart_spec.get("chart"), self._chart_spec.get("sourceRef")
        source = self._variables.substitute_node(self._source.node.get("spec")) if self._source else reference
        url, revision = (
            source.get("url").text,
            get_first_nonempty_node(source.get("ref", "semver"), source.get("ref", "tag")),
        )
        if self._source and self._source.kind == "OCIRepository":
            return identify_versioned_chart(url, None, revision)
        if reference.get("kind").text in ("GitRepository", "Bucket"):
            return identify_git_chart(self._repository, url, chart, revision)
        if chart.is_set:
            # without the source, its name is the best hint at the publisher
            return identify_versioned_chart(
                chart.text, url or reference.get("name").text, self._chart_spec.get("version")
            )
        return self._identify_flux_1_chart(self._spec.get("chart"))

    def _identify_flux_1_chart(self, chart: YamlCursor) -> Chart:
        if chart.get("git").is_set:
            return identify_git_chart(self._repository, chart.get("git").text, chart.get("path"), chart.get("ref"))
        return identify_versioned_chart(chart.get("name").text, chart.get("repository").text, chart.get("version"))

    def _list_chart_files(self) -> list[YamlCursor]:
        files = (self._chart_spec.get("valuesFile"), *self._chart_spec.get("valuesFiles").items)
        return [file for file in files if file.is_set]

    def _find_chart_file(self, file: YamlCursor) -> str | None:
        """Return the repository file for a `valuesFiles` entry, or None if it is missing or in a packaged chart."""
        is_packaged = self._chart_spec.get("sourceRef", "kind").text == "HelmRepository"
        return (
            find_path_from_root(self._repository, file.text, file.document.name)
            if file.text and not is_packaged
            else None
        )

    def _read_layers(self) -> Iterator[Layer]:
        """Yield the layers from the chart's values files, `valuesFrom` and `values`, in that order."""
        # where a packaged chart and a chart in a Git repository have their defaults
        defaults = (
            PurePosixPath("values.yaml"),
            PurePosixPath(self._chart_spec.get("chart").text or "", "values.yaml"),
        )
        for file in self._list_chart_files():
            if (name := self._find_chart_file(file)) or PurePosixPath(file.text or "") not in defaults:
                yield read_file_layer(self._repository, name, file.value_span)
        for reference in self._spec.get("valuesFrom").items:
            yield self._read_values_reference(reference)
        yield from build_node_layers(self._spec.get("values"))

    def _read_values_reference(self, reference: YamlCursor) -> Layer:
        """Return the layer for one `valuesFrom` entry, which refers to a ConfigMap or Secret."""
        source, key, target = self._find_object(reference), _get_values_key(reference), reference.get("targetPath")
        segments = self._objects.read_data_entry(source, key) if source else None
        if source is None or segments is None:
            label = f"{reference.get('kind').text or 'the source'} {reference.get('name').text or 'of the values'}"
            segments = [Segment(None, reference.span, f"{label} cannot be read from the repository")]
        segments = self._variables.substitute_text(segments)
        if target.is_set:
            return _build_target_layer(reference, segments)
        name = get_generator_file(source, key) if source else None
        text = self._repository.read_text(name) if name else None
        if text is not None and ("${" not in text or re.search(r"(?m)^sops:", text)):
            return read_file_layer(self._repository, name, reference.span)
        if len(segments) == 1 and segments[0].text is None:
            return build_unknown_layer(segments[0].span, segments[0].reason)
        return parse_text_layer(name or (source.node if source else reference).document.name, segments)


def _get_values_key(reference: YamlCursor) -> str:
    return reference.get("valuesKey").text or "values.yaml"


def _build_target_layer(reference: YamlCursor, segments: list[Segment]) -> Layer:
    """Return the layer for a `valuesFrom` entry that has a `targetPath`. A quoted value is assigned as a string."""
    key, value = reference.get("targetPath").segment, reference.with_scalar(segments).segment
    is_sensitive = reference.get("kind").text == "Secret"
    if reference.get("literal").value is True:
        return parse_assignment_layer(key, value, "set-literal", is_sensitive=is_sensitive)
    if quoted := re.fullmatch(r"""(?s)(["'])(.*)\1""", value.text or ""):
        return parse_assignment_layer(key, value._replace(text=quoted[2]), "set-string", is_sensitive=is_sensitive)
    return parse_assignment_layer(key, value, is_sensitive=is_sensitive)
