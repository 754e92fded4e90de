"""Find and check the deployments that a document belongs to, without searching the repository on every change."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from chartgen.compiler.deployments import check_deployment, merge_findings
from chartgen.compiler.options import Options
from chartgen.discovery.declarations import can_declare_deployment
from chartgen.discovery.deployment import Deployment
from chartgen.discovery.repository import Repository
from chartgen.discovery.snapshot import Snapshot, take_snapshot
from chartgen.discovery.walk import find_git_root, is_project_directory
from chartgen.findings import Finding
from chartgen.rewrite.span_edits import is_whole_file
from chartgen.values.source import Source


class DocumentDeployments(NamedTuple):
    """An open document's view of the deployments in its repository."""

    # the document's file name in the repository
    name: str
    # includes the unsaved text of open documents
    snapshot: Snapshot
    # whether the document holds the values of another chart's release
    is_foreign: bool = False

    @property
    def deployments(self) -> list[Deployment]:
        """The deployments that are read from the document."""
        return self.snapshot.list_deployments([self.name])

    def split_layers(self) -> tuple[tuple[Source, ...], tuple[Source, ...]] | None:
        """Return the values sources with lower and higher precedence than the document.

        Use the first deployment that reads the document as a plain values file. Return None if there is none.
        """
        for deployment in self.deployments:
            # as maps, because an assignment fails if it conflicts with what the user is typing
            sources = tuple(layer.source._replace(edits=()) for layer in deployment.layers)
            for index, source in enumerate(sources):
                if source.name == self.name and is_whole_file(source) and deployment.tool != "umbrella":
                    return sources[:index], sources[index + 1 :]
        return None

    def iter_findings(self, options: Options, local_name: str) -> Iterator[Finding]:
        """Yield the deployments' findings, with the document's file name replaced by `local_name` in each span."""
        for finding in merge_findings([check_deployment(deployment, options) for deployment in self.deployments]):
            yield rename_file(finding, self.name, local_name)


def rename_file(finding: Finding, name: str, local_name: str) -> Finding:
    """Return a copy of a finding with a file's name replaced by `local_name` in every span."""
    spans = (span._replace(source=local_name) if span.source == name else span for span in finding.spans)
    parts = (rename_file(part, name, local_name) for part in finding.parts)
    return replace(finding, spans=tuple(spans), parts=tuple(parts))


class DeploymentIndex:
    """A cache of repository snapshots, by workspace directory and by document."""

    def __init__(self) -> None:
        self._repositories: dict[Path, Snapshot] = {}
        self._narrowed: dict[Path, Snapshot] = {}

    def find_deployments(
        self, file: Path, roots: Sequence[Path], texts: Mapping[Path, str]
    ) -> DocumentDeployments | None:
        """Return the deployments that read a file, or None if the file is unrelated to any Helm release.

        `texts` holds the unsaved text of the open documents.
        """
        if (on_disk := self.load_repository(file, roots)) is None:
            return None
        name = on_disk.repository.normalize(file)
        if not _is_deployment_file(on_disk, name, texts[file]):
            return DocumentDeployments(name, on_disk, True) if name in on_disk.discovery.foreign_files else None
        if file not in self._narrowed:
            self._narrowed[file] = on_disk.narrow([name])
        snapshot = self._narrowed[file]
        unsaved = {
            other: text
            for path, text in texts.items()
            if (other := snapshot.repository.normalize(path)) == name or other in snapshot.repository.files
            if text != snapshot.repository.read_text(other)
        }
        snapshot = snapshot.overlay(unsaved) if unsaved else snapshot
        # a narrowed snapshot does not have the releases of other charts
        discovery = snapshot.discovery._replace(shared_files=on_disk.discovery.shared_files)
        return DocumentDeployments(name, snapshot._replace(discovery=discovery), name in discovery.foreign_files)

    def refresh_snapshots(self, files: Sequence[Path]) -> None:
        """Update or invalidate the cached repository snapshots after files were changed, created or deleted."""
        for root, snapshot in [*self._repositories.items()]:
            current = Repository(root)
            texts = {name: current.read_text(name) for name in map(current.normalize, files) if current.contains(name)}
            changed = {name: text for name, text in texts.items() if text is not None}
            if len(changed) < len(texts) or not set(changed) <= set(snapshot.repository.files):
                # only a new search knows which new files git ignores
                del self._repositories[root]
            elif any(_is_deployment_file(snapshot, name, text) for name, text in changed.items()):
                self._repositories[root] = snapshot.overlay(changed)
            else:
                self._repositories[root] = snapshot._replace(repository=snapshot.repository.overlay(changed))
        self._narrowed.clear()

    def load_repository(self, file: Path, roots: Sequence[Path]) -> Snapshot | None:
        """Return the cached snapshot of the repository that contains a file, or None outside a project."""
        root = next((root for root in roots if file.is_relative_to(root)), None)
        git_root = find_git_root(file.parent)
        if git_root is not None and (root is None or git_root.is_relative_to(root.resolve())):
            root = next((parent for parent in file.parents if parent.resolve() == git_root), root)
        if root is None or not is_project_directory(root):
            return None
        if root not in self._repositories:
            self._repositories[root] = take_snapshot(Repository(root))
        return self._repositories[root]


def _is_deployment_file(snapshot: Snapshot, name: str, text: str) -> bool:
    """Return whether a file is part of a deployment, or may declare a new one."""
    return bool(snapshot.list_deployments([name])) or ("consul" in text and can_declare_deployment(name, text.encode()))
