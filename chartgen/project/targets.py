"""Infer the target of values files from `chartgen.yaml` and previously built charts."""

import os.path
from collections.abc import Iterable, Sequence
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from chartgen.chart import metadata
from chartgen.findings import Rejected
from chartgen.project import BuildFile
from chartgen.target import TargetCandidate, TargetOrigin, intersect_candidates
from chartgen.values.files import make_portable_names

if TYPE_CHECKING:
    from chartgen.chart.index import Entry, Index
    from chartgen.project.build import Build


class TargetFinder:
    """Finds the Consul version and Helm release of values files in chartgen.yaml and in previously built charts."""

    def __init__(self, build_file: BuildFile | None = None, root: str = ".") -> None:
        self._build_file, self._root = build_file or BuildFile(), root
        self._defaults = self._build_file.source.data.get("defaults") or {}
        self._indexes: dict[str, Index] = {}

    def add_previous_version(self, build: "Build", pulled: Sequence["Entry"] = ()) -> "Build":
        """Return `build` with its previous chart version, from disk or from `pulled`, added as a target candidate."""
        return build.with_previous_version(self._read_index(build.output), pulled)

    def inspect_files(self, *file_lists: Sequence[str]) -> list[TargetCandidate]:
        """Return the target candidates for values files. Each argument lists the files of one release state."""
        charts_first = sorted(file_lists, key=lambda files: not self.find_builds(files))
        return [*map(self.inspect_build_file, charts_first), *map(self._inspect_previous_version, file_lists)]

    def inspect_build_file(self, files: Sequence[str]) -> TargetCandidate:
        """Return the target that `chartgen.yaml` specifies for the last of `files`.

        This is the common target of the charts that use the file, or the target in `defaults` if no chart uses it.
        """
        if builds := self.find_builds(files):
            return intersect_candidates([build.configured_target for build in builds])
        consul, release, namespace = (self._get_default(key) for key in ("consul", "release", "namespace"))
        return TargetCandidate(TargetOrigin.BUILD_FILE, consul=consul, release=release, namespace=namespace)

    def _inspect_previous_version(self, files: Sequence[str]) -> TargetCandidate:
        """Return the target fields shared by the previous versions of all charts that use `files`."""
        if builds := self.find_builds(files):
            builds = [*map(self.add_previous_version, builds)]
            return intersect_candidates([candidate for build in builds for candidate in build.candidates])
        previous = self.find_charts_built_from(files)
        return intersect_candidates(
            [metadata.inspect_chart(entry, TargetOrigin.PREVIOUS_VERSION) for _, entry in previous]
        )

    def find_previous_version(self, build: "Build") -> "Entry | None":
        """Return the index entry of a chart's previous version in its output directory."""
        return self._read_index(build.output).find_previous_entry(build.name, build.version)

    def find_charts_built_from(self, files: Sequence[str]) -> Iterable[tuple[str, "Entry"]]:
        """Yield (output directory, index entry) for each chart whose newest version was built from these files."""
        output, names = self._get_default("output") or "charts", make_portable_names(files)
        # without an index, the directory may hold any number of other people's charts
        is_indexed = os.path.isfile(os.path.join(self._root, output, "index.yaml"))
        for entries in self._read_index(output).entries.values() if names and is_indexed else ():
            if entries and metadata.parse_values_files(entries[0].get("annotations") or {}) == names:
                yield output, entries[0]

    def _get_default(self, key: str) -> str | None:
        """Return a value from `defaults`, or None if it is unset or contains path variables."""
        value: str | None = self._defaults.get(key)
        if value is None:
            return None
        # imported lazily, like the modules below: a check without chartgen.yaml needs none of them
        from chartgen.project import patterns

        return None if patterns.list_variables(value) else value

    def find_builds(self, files: Sequence[str]) -> Sequence["Build"]:
        """Return the charts of `chartgen.yaml` that use the last of `files`."""
        if not self._build_file.has_charts or not any(files[-1:]):
            return ()
        from chartgen.project.file_source import normalize_path

        return self._builds_by_file.get(normalize_path(os.path.relpath(files[-1], self._root)), ())

    @cached_property
    def _builds_by_file(self) -> dict[str, list["Build"]]:
        from chartgen.project.entries import expand_charts
        from chartgen.project.file_source import DiskFiles

        builds: dict[str, list[Build]] = {}
        for build in expand_charts(self._build_file, DiskFiles(self._root)).builds:
            for file in build.files:
                builds.setdefault(file, []).append(build)
        return builds

    def _read_index(self, output: str) -> "Index":
        """Return an output directory's index, or an empty index if it is unreadable. `build` reports that error."""
        # a check of values that belong to no chart does not need these
        from chartgen.chart.index import Index
        from chartgen.chart.published import read_published_charts

        if output not in self._indexes:
            try:
                self._indexes[output] = read_published_charts(Path(self._root, output))
            except (Rejected, OSError):
                self._indexes[output] = Index()
        return self._indexes[output]
