"""Compile the charts of `chartgen.yaml` into states that `diff` compares, each for its own target."""

from contextlib import suppress

from chartgen import diff
from chartgen.chart import index, metadata
from chartgen.chart.index import Index
from chartgen.compiler.selection import Selection
from chartgen.diff.state import ReleaseState
from chartgen.findings import Rejected
from chartgen.project.build import Build
from chartgen.project.file_source import FileSource, ValuesFiles, normalize_path
from chartgen.project.targets import TargetFinder
from chartgen.target import Target, TargetCandidate, TargetOrigin
from chartgen.values import source


def compile_release_state(
    build: Build, files: ValuesFiles, selection: Selection, *, name: str = "", target: Target | None = None
) -> ReleaseState:
    """Compile a build into a release state for `target`, which defaults to the build's target.

    Raise `Rejected` on errors.
    """
    values, options = build.load_values(files), build.make_options(selection)
    return diff.compile_values_state(
        name or build.name, values, options, target or options.resolve_target(values.sources)
    )


class RevisionTargets:
    """Determines the Consul version and Helm release of a chart in the working tree and at a git revision."""

    def __init__(self, revision: FileSource) -> None:
        self._revision, self._finder = revision, TargetFinder()
        self._indexes: dict[str, Index] = {}

    def prepare_new_build(self, new: Build, old: Build | None) -> Build:
        """Return the working tree's build with its target candidates added."""
        return self._finder.add_previous_version(new if old is None else _inherit_helm_release(new, old))

    def prepare_old_build(self, old: Build, new: Build) -> Build:
        """Return the revision's build with its target candidates added.

        --consul does not override the Consul version that the revision specifies. Charts committed at the revision take
        precedence over those on disk, which may already include the change.
        """
        flags = [
            candidate._replace(consul=old.consul)
            for candidate in new.candidates
            if candidate.origin is TargetOrigin.FLAG
        ]
        old = _inherit_helm_release(old, new).with_target_candidates(*flags, *self._inspect_committed_chart(old))
        return self._finder.add_previous_version(old.with_previous_version(self._read_index(old.output)))

    def _inspect_committed_chart(self, build: Build) -> list[TargetCandidate]:
        """Return the target recorded in the revision's NAME/Chart.yaml, or an empty list if there is no such file."""
        with suppress(Rejected):
            if self._revision.has(path := normalize_path(f"{build.output}/{build.name}/Chart.yaml")):
                chart_yaml = source.read_text(self._revision.read(path), path).data
                return [metadata.inspect_chart(chart_yaml, TargetOrigin.PREVIOUS_VERSION)]
        return []

    def _read_index(self, output: str) -> Index:
        """Return an output directory's index at the revision, or an empty index if it is missing or invalid."""
        if output not in self._indexes:
            self._indexes[output] = Index()
            with suppress(Rejected):
                if self._revision.has(path := normalize_path(f"{output}/{index.FILE}")):
                    self._indexes[output] = index.parse_index(self._revision.read(path), path)
        return self._indexes[output]


def _inherit_helm_release(build: Build, other: Build) -> Build:
    """Return `build` with a missing release name or namespace taken from `other`.

    Adding or removing these keys in `chartgen.yaml` does not move the Helm release.
    """
    return build._replace(release=build.release or other.release, namespace=build.namespace or other.namespace)
