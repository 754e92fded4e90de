"""Read the Kubernetes objects of certain kinds from a repository's manifests."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from chartgen.discovery.declarations import YAML_SUFFIXES
from chartgen.discovery.documents import AssembledDocument, find_document_ranges
from chartgen.discovery.gitops.template_functions import UNKNOWN
from chartgen.discovery.gitops.templates import expand_template
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.segments import TextFile
from chartgen.discovery.yaml_nodes import YamlCursor
from chartgen.findings import Finding, Span

_TEMPLATE_SYNTAX = r"\{\{|\{%|[$%]\{|<%"


@dataclass(frozen=True)
class KubernetesObject:
    """A Kubernetes object after kustomize's patches, name prefixes, name suffixes and namespaces are applied."""

    node: YamlCursor
    kind: str
    name: str | None
    namespace: str | None
    # the name in the manifest, by which patches and other objects refer to it
    original_name: str | None

    @classmethod
    def from_node(cls, node: YamlCursor) -> "KubernetesObject":
        name = node.get("metadata", "name").text
        return cls(node, node.get("kind").text or "", name, node.get("metadata", "namespace").text, name)

    @property
    def span(self) -> Span:
        """The location of the object's `kind` key in its original manifest, never in a patch."""
        return self.node.document.get_span(("kind",))

    def has_name(self, name: str | None) -> bool:
        return name is not None and name in (self.name, self.original_name)


class ManifestReader:
    """A reader for objects of the kinds in `groups`, which maps each kind to a substring of its `apiVersion`."""

    def __init__(self, repository: Repository, groups: Mapping[str, str]) -> None:
        self.repository, self.groups = repository, groups
        # syntax errors in documents that probably deploy Consul
        self.findings: list[Finding] = []
        self._kind_pattern = re.compile(rf"""(?m)^ ?kind: *["']?(?:{"|".join(groups)})\b""")
        self._objects: dict[str, list[KubernetesObject]] = {}

    def find_manifests(self) -> list[str]:
        """Return the YAML files that contain one of the kinds in `groups`."""
        return [name for name in self.repository.find_files(YAML_SUFFIXES, *self.groups) if self._has_kind(name)]

    def find_chart_templates(self) -> list[str]:
        """Return the templates of local charts that mention Consul and one of the kinds in `groups`."""
        directories = (f"{get_directory(name)}/templates" for name in self.repository.find_files("Chart.yaml"))
        names = (name for directory in directories for name in self.repository.list_directory(directory))
        return [name for name in names if "consul" in (self.repository.read_text(name) or "") and self._has_kind(name)]

    def read_objects(self, name: str) -> list[KubernetesObject]:
        if name not in self._objects:
            objects = map(KubernetesObject.from_node, self._parse_documents(name)) if self._has_kind(name) else ()
            self._objects[name] = [item for item in objects if self._is_supported_kind(item)]
        return self._objects[name]

    def _has_kind(self, name: str) -> bool:
        return self._kind_pattern.search(self.repository.read_text(name) or "") is not None

    def _is_supported_kind(self, item: KubernetesObject) -> bool:
        return item.kind in self.groups and self.groups[item.kind] in (item.node.get("apiVersion").text or "")

    def _parse_documents(self, name: str) -> Iterator[YamlCursor]:
        """Yield a file's documents of the kinds in `groups`, recording syntax errors in Consul releases."""
        file = TextFile(name, self.repository.read_text(name) or "")
        is_chart_template = self.repository.is_file(f"{get_directory(get_directory(name))}/Chart.yaml") and (
            get_directory(name).endswith("templates")
        )
        for start, end in find_document_ranges(file.text):
            text = file.text[start:end]
            if not self._kind_pattern.search(text):
                continue
            segments = file.make_segments(start, end)
            document = AssembledDocument(name, segments)
            if is_chart_template or (not document.is_valid and "{{" in text):
                document = AssembledDocument(name, expand_template(segments, UNKNOWN))
            if (
                not document.is_valid
                and re.search(r"chart: *\S*consul", text)
                and not re.search(_TEMPLATE_SYNTAX, text)
            ):
                self.findings += document.findings
            yield YamlCursor(document)
