"""Data types for the charts that a build file lists."""

import os
import re
from collections.abc import Callable, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import lru_cache, partial
from typing import TYPE_CHECKING, NamedTuple, TypeVar

from chartgen.chart import metadata
from chartgen.chart.models import Folder
from chartgen.compiler import baseline
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.findings import Finding, Rejected, Span
from chartgen.project.file_source import ValuesFiles
from chartgen.project.patterns import VariableBindings
from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.transforms import Transforms
from chartgen.values.inputs import LoadedValues, load_sources
from chartgen.values.source import Source

if TYPE_CHECKING:
    from chartgen.chart.index import Entry, Index

T = TypeVar("T")


class Build(NamedTuple):
    """A chart to build, with its values files and its settings from `chartgen.yaml`."""

    name: str
    files: tuple[str, ...] = ()
    # the values under `set`, which override the files
    inline_values: tuple[Source, ...] = ()
    # the values of the path variables, such as {cluster}
    variables: VariableBindings = ()
    # the location of the chart's name in `chartgen.yaml`
    span: Span | None = None
    # the errors in the chart's entry
    findings: tuple[Finding, ...] = ()
    # what flags and the previous chart version specify about the target
    candidates: tuple[TargetCandidate, ...] = ()
    consul: str | None = None
    release: str | None = None
    namespace: str | None = None
    # the kubeconfig context of the cluster
    context: str | None = None
    kube_version: str | None = None
    strict: bool = True
    validate: bool = False
    late: tuple[str, ...] = ()
    version: str = "auto"
    output: str = "charts"
    folder: Folder = "version"
    registry: str | None = None
    mirror: str | None = None
    digests: str | None = None
    patches: tuple[str, ...] = ()
    manifests: tuple[str, ...] = ()
    sign_key: Mapping[str, str] | None = None
    baseline: str | None = None
    maintainers: tuple[Mapping[str, str], ...] = ()
    home: str | None = None
    sources: tuple[str, ...] = ()
    icon: str | None = None

    @property
    def configured_target(self) -> TargetCandidate:
        """The target that `chartgen.yaml` specifies for the chart."""
        return TargetCandidate(
            TargetOrigin.BUILD_FILE, consul=self.consul, release=self.release, namespace=self.namespace
        )

    def with_target_candidates(self, *candidates: TargetCandidate) -> "Build":
        """Return a copy with `candidates` added to the target candidates."""
        return self._replace(candidates=(*self.candidates, *candidates))

    def with_previous_version(self, index: "Index", pulled: Sequence["Entry"] = ()) -> "Build":
        """Return a copy with the previous chart version, from `index` or `pulled`, added as a target candidate."""
        previous = index.with_entries(pulled).find_previous_entry(self.name, self.version)
        if previous is None:
            return self
        return self.with_target_candidates(metadata.inspect_chart(previous, TargetOrigin.PREVIOUS_VERSION))

    def make_options(self, selection: Selection) -> Options:
        """Return the compiler options. Raise `Rejected` on an invalid mirror, patch, digests file or baseline."""
        return Options(
            strict=self.strict, kube_version=self.kube_version, validate=self.validate, name=self.name,
            late=self.late, selection=selection, transforms=self._load_transforms(),
            sign_key=(self.sign_key["fingerprint"], self.sign_key["url"]) if self.sign_key else None,
            values_files=self.files, candidates=(*self.candidates, self.configured_target),
            about={"maintainers": self.maintainers, "home": self.home, "sources": self.sources, "icon": self.icon},
        )  # fmt: skip

    def _load_transforms(self) -> Transforms | None:
        """Load the chart's mirror, digests, patches and baseline, or return None if it has none of them."""
        if not (self.mirror or self.digests or self.patches or self.baseline):
            return None
        # imported lazily: most charts have no transforms
        from chartgen.transforms import images, patch_files

        try:
            registry = images.validate_mirror(self.mirror) if self.mirror else ""
        except ValueError as error:
            spans = (self.span,) if self.span is not None else ()
            finding = Finding("bad-format", str(error), path=("mirror",), spans=spans, found=str(self.mirror))
            raise Rejected([finding]) from None
        digests = _read_with_cache(images.read_digests, self.digests) if self.digests else None
        image_rewrite = images.ImageRewrite(registry, digests) if registry or digests is not None else None
        loaded_baseline = _read_with_cache(baseline.read_baseline, self.baseline) if self.baseline else None
        return Transforms(
            image_rewrite,
            tuple(_read_with_cache(patch_files.read_patch_file, path) for path in self.patches),
            loaded_baseline,
        )

    def load_values(self, values_files: ValuesFiles) -> LoadedValues:
        """Load the chart's values; return the sources, along with the entry's findings and any read errors."""
        loaded = load_sources(partial(values_files.load, path) for path in self.files)
        return LoadedValues((*loaded.sources, *self.inline_values), (*self.findings, *loaded.findings))


def _read_with_cache(read: Callable[[str], T], path: str) -> T:
    """Return `read(path)`, cached until the file changes, because many charts share the same files."""
    try:
        stat = os.stat(path)
    except OSError:
        return read(path)
    result: T = _read_file_version(read, path, os.path.abspath(path), stat.st_mtime_ns, stat.st_size)
    return result


@lru_cache(maxsize=64)
def _read_file_version(read: Callable[[str], T], path: str, *_: object) -> T:
    return read(path)


# Maps each key of `charts` and `defaults` to its Build field, such as kubeVersion to kube_version.
FIELDS_BY_KEY: Mapping[str, str] = {
    re.sub("_(.)", lambda letter: letter[1].upper(), field): field
    for field in Build._fields[Build._fields.index("consul") :]
}
# the fields that hold file paths
FILE_FIELDS = ("digests", "patches", "baseline")


class ProjectCharts(NamedTuple):
    """All charts of a build file, in file order, and the findings about the file as a whole."""

    builds: tuple[Build, ...] = ()
    findings: tuple[Finding, ...] = ()
    selection: Selection = Selection()
    fail_on: str = "error"

    def select_builds_by_name(self, globs: Sequence[str]) -> tuple[Build, ...]:
        """Return the builds whose names match any of the globs."""
        return tuple(build for build in self.builds if any(fnmatchcase(build.name, glob) for glob in globs))
