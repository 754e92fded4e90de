"""Collect Flux's objects as its Kustomizations apply them, and resolve the references between them."""

import base64
from collections.abc import Iterator
from typing import NamedTuple

from chartgen.discovery.gitops.kubernetes_objects import KubernetesObject, ManifestReader
from chartgen.discovery.gitops.overlays import Objects, OverlayBuilder
from chartgen.discovery.gitops.releases import find_path_from_root
from chartgen.discovery.gitops.substitution import Variables
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor, get_first_nonempty_node, read_segments

_GROUPS = {
    "HelmRelease": "flux",
    "Kustomization": "kustomize.toolkit.fluxcd.io",
    **dict.fromkeys(("HelmRepository", "GitRepository", "OCIRepository", "HelmChart"), "source.toolkit.fluxcd.io"),
    **dict.fromkeys(("ConfigMap", "Secret"), "v1"),
}


class FluxBuild(NamedTuple):
    """A group of Kubernetes objects that Flux applies together."""

    objects: Objects
    # the Flux Kustomization that applies the objects, if it is in the repository
    kustomization: KubernetesObject | None = None


class FluxObjects:
    """A repository's Flux objects, grouped by the Kustomization that applies them."""

    def __init__(self, repository: Repository) -> None:
        self.repository, self.manifests = repository, ManifestReader(repository, _GROUPS)
        builder = OverlayBuilder(self.manifests)
        self.builds: list[FluxBuild] = []
        roots = [item for objects in builder.build_root_overlays() for item in objects]
        kustomizations = [item for item in roots if item.kind == "Kustomization"]
        sources = {item.node.get("spec", "sourceRef", "name").text for item in kustomizations}
        for item in kustomizations:
            spec = item.node.get("spec")
            if directory := _find_applied_directory(repository, spec, is_only_source=len(sources) == 1):
                self.builds.append(FluxBuild(builder.build_flux_path(directory, spec), item))
        self.builds += map(FluxBuild, builder.build_root_overlays())
        self._by_name: dict[tuple[str | None, str | None], list[tuple[FluxBuild, KubernetesObject]]] = {}
        for build in self.builds:
            for item in build.objects:
                for name in filter(None, {item.name, item.original_name}):
                    self._by_name.setdefault((item.kind, name), []).append((build, item))

    def find_object(self, reference: YamlCursor, namespace: str | None, build: FluxBuild) -> KubernetesObject | None:
        """Return the object that a reference names, or None if the object is missing or ambiguous.

        Search `build` first, then the builds of the same cluster, and then the whole repository.
        """
        candidates = self._by_name.get((reference.get("kind").text, reference.get("name").text), [])
        namespace = reference.get("namespace").text or namespace
        for named in (
            [item for other, item in candidates if other is build],
            [item for other, item in candidates if _is_same_cluster(other, build)],
            [item for _, item in candidates],
        ):
            exact = [item for item in named if item.namespace == namespace]
            if matches := exact or [item for item in named if None in (item.namespace, namespace)]:
                return matches[0] if all(_is_equivalent_object(item, matches[0]) for item in matches) else None
        return None

    def read_variables(self, build: FluxBuild) -> Variables:
        """Return the `postBuild` variables of a build."""
        if build.kustomization is None:
            return Variables()
        post_build = build.kustomization.node.get("spec", "postBuild")
        variables = Variables({}, is_complete=post_build.is_set)
        for reference in post_build.get("substituteFrom").items:
            source = self.find_object(reference, build.kustomization.namespace, build)
            values = dict(self._read_variable_source(source)) if source else {}
            is_readable = source is not None and not source.node.get("sops").is_set
            variables = Variables({**variables.values, **values}, variables.is_complete and is_readable)
        # the Kustomization's own variables come from its parent
        inline = Variables().substitute_node(post_build.get("substitute")).entries
        return variables._replace(values={**variables.values, **{key: node.segment for key, node in inline.items()}})

    def _read_variable_source(self, source: KubernetesObject) -> Iterator[tuple[str, Segment]]:
        """Yield (name, value) for each ConfigMap or Secret entry. Secret and multiline values are unknown."""
        for key in (*source.node.get("data").entries, *source.node.get("stringData").entries):
            segments = Variables().substitute_text(self.read_data_entry(source, key) or [])
            # a Secret's text must not reach the report
            is_known = len(segments) == 1 and source.kind == "ConfigMap"
            yield (
                key,
                segments[0]
                if is_known
                else Segment(None, source.node.span, f"the value is in {source.kind} {source.name}"),
            )

    def read_data_entry(self, source: KubernetesObject, key: str) -> list[Segment] | None:
        """Return the text of a ConfigMap or Secret entry, or None if it is missing, encrypted or cannot be decoded."""
        if name := get_generator_file(source, key):
            return read_segments(self.repository, name)
        plain, entry = source.node.get("stringData", key), source.node.get("data", key)
        if source.node.get("sops").is_set or not get_first_nonempty_node(plain, entry).is_set:
            return None
        if plain.is_set or source.kind == "ConfigMap":
            return get_first_nonempty_node(plain, entry).segments
        try:
            text = base64.b64decode("".join((entry.text or "").split()), validate=True).decode()
        except ValueError:
            return None
        return [Segment(text, entry.span._replace(text=""))]


def _find_applied_directory(repository: Repository, spec: YamlCursor, *, is_only_source: bool) -> str | None:
    """Return the directory that a Flux Kustomization applies, or None if it is not known to be in this repository."""
    path = spec.get("path")
    if path.text and path.text.strip("./"):
        return find_path_from_root(repository, path.text, spec.document.name)
    # every repository has a root, so it takes more evidence; `flux bootstrap` names its own source flux-system
    is_own_source = is_only_source or spec.get("sourceRef", "name").text == "flux-system"
    if path.unknown or not is_own_source or not spec.get("postBuild").is_set:
        return None
    return repository.resolve(repository.root, ".")


def get_generator_file(source: KubernetesObject, key: str) -> str | None:
    """Return the file from which kustomize generates a ConfigMap or Secret entry, or None if there is none."""
    return source.node.get("stringData", key, "file").text


def _is_same_cluster(left: FluxBuild, right: FluxBuild) -> bool:
    """Return whether the Kustomizations of two builds are declared in the same directory."""
    if left.kustomization is None or right.kustomization is None:
        return False
    return get_directory(left.kustomization.span.source) == get_directory(right.kustomization.span.source)


def _is_equivalent_object(left: KubernetesObject, right: KubernetesObject) -> bool:
    if left.kind == "HelmRepository":
        return left.node.get("spec", "url").text == right.node.get("spec", "url").text
    return left.node == right.node
