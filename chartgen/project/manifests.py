"""The manifests that `chartgen.yaml` lists, and the installations that they are checked against."""

from collections.abc import Sequence

from chartgen.compiler.installations import load_installation
from chartgen.compiler.options import Options
from chartgen.mesh.context import Installation
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.targets import TargetFinder


def group_by_manifests(build_file: BuildFile, builds: Sequence[Build]) -> dict[tuple[str, ...], list[Build]]:
    """Return each distinct list of manifest paths with the charts that have it. Without charts, the list is empty."""
    groups: dict[tuple[str, ...], list[Build]] = {} if build_file.has_charts else {build_file.manifests: []}
    for build in builds:
        groups.setdefault((*build_file.manifests, *build.manifests), []).append(build)
    return {paths: of_paths for paths, of_paths in groups.items() if paths}


def load_installations(build_file: BuildFile, builds: Sequence[Build]) -> list[Installation]:
    """Return the installation of each chart; without charts, one installation whose values are unknown."""
    finder, files = TargetFinder(build_file), ValuesFiles(DiskFiles())
    installations = []
    for build in map(finder.add_previous_version, builds):
        options = Options(late=build.late, candidates=(*build.candidates, build.configured_target))
        installations.append(load_installation(build.load_values(files), options))
    return installations or [Installation(target=Options(candidates=(*finder.inspect_files(()),)).resolve_target(()))]
