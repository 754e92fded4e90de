"""Snapshots of a repository's deployments, which can be recomputed with unsaved or proposed edits."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from chartgen.discovery.deployment import Deployment, Discovery
from chartgen.discovery.readers import discover_deployments
from chartgen.discovery.repository import Repository


class Snapshot(NamedTuple):
    """A repository and the deployments in it."""

    repository: Repository
    discovery: Discovery

    def list_deployments(self, names: Collection[str]) -> list[Deployment]:
        """Return the deployments that are read from any of these files."""
        return [deployment for deployment in self.discovery.deployments if not deployment.files.isdisjoint(names)]

    def overlay(self, texts: Mapping[str, str]) -> "Snapshot":
        """Return a new snapshot in which `texts` replaces the contents of the named files. Nothing is written to disk."""
        return take_snapshot(self.repository.overlay(texts))

    def narrow(self, names: Collection[str]) -> "Snapshot":
        """Return a snapshot limited to the directories of these files' deployments, so that `overlay` is fast.

        Return this snapshot if the deployments depend on files in other directories.
        """
        deployments = self.list_deployments(names)
        needed = {*names, *(name for deployment in deployments for name in deployment.files)}
        prefixes = {name.rpartition("/")[0] for name in needed}
        files = [name for name in self.repository.files if name.rpartition("/")[0] in prefixes]
        if len(files) == len(self.repository.files):
            return self
        narrowed = take_snapshot(self.repository.limit_to(files))
        return narrowed if narrowed.list_deployments(names) == deployments else self


def take_snapshot(repository: Repository) -> Snapshot:
    """Find the deployments of a repository."""
    return Snapshot(repository, discover_deployments(repository))
