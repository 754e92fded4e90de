"""The part of `diff` that chooses and loads the users' manifests."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.state import ReleaseState
from chartgen.project import BuildFile
from chartgen.project.build import Build

if TYPE_CHECKING:
    from chartgen.mesh.loader import ManifestSet


class ManifestAdvisor:
    """Adds advice about the manifests of --manifests, or else about those that chartgen.yaml lists."""

    def __init__(self, build_file: BuildFile, paths: Sequence[str]) -> None:
        self._build_file, self._paths = build_file, tuple(paths)
        # the last set that was loaded, because consecutive charts often share their manifests
        self._loaded: dict[tuple[str, ...], ManifestSet] = {}

    def add_advice(
        self, difference: UpgradeDiff, old: ReleaseState, new: ReleaseState, builds: Sequence[Build]
    ) -> UpgradeDiff:
        """Return the diff with the objects that will break. `builds` are the charts that use the new values.

        Raise `Rejected` if the manifests cannot be checked.
        """
        listed = (*self._build_file.manifests, *(path for build in builds for path in build.manifests))
        paths = self._paths or (listed if new.values is not None else ())
        if not paths:
            return difference
        # imported lazily: most comparisons have no manifests
        from chartgen.diff.mesh_workloads import add_manifest_advice
        from chartgen.mesh.files import load_paths

        if paths not in self._loaded:
            self._loaded = {paths: load_paths(paths)}
        return add_manifest_advice(difference, old, new, self._loaded[paths], self._build_file.selection)
