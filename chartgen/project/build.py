"""A chart to build, and all charts of a build file."""

import os
import re
from collections.abc import Callable, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import lru_cache, partial
from typing import TYPE_CHECKING, NamedTuple, TypeVar

from chartgen.adjust import Alterations, images, patches
from chartgen.chart import metadata
from chartgen.chart.fields import Folder
from chartgen.compiler import baseline
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.findings import Finding, Rejected, Span
from chartgen.project.patterns import Variables
from chartgen.project.trees import ValuesFiles
from chartgen.target import Candidate, Origin
from chartgen.values.inputs import Read, read_each
from chartgen.values.source import Source

if TYPE_CHECKING:
    from chartgen.chart.index import Entry, Index

T = TypeVar("T")


class Build(NamedTuple):
    """A chart to build, with its files of values and its settings in `chartgen.yaml`.

    `sets` has the values of `set`, which win over those of the files. `variables` are those of the paths. `span` is the chart's place
    in `chartgen.yaml`, and `findings` are the errors there. `candidates` are what flags and the previous version know about the
    target.
    """

    name: str
    files: tuple[str, ...] = ()
    sets: tuple[Source, ...] = ()
    variables: Variables = ()
    span: Span | None = None
    findings: tuple[Finding, ...] = ()
    candidates: tuple[Candidate, ...] = ()
    consul: str | None = None
    release: str | None = None
    namespace: str | None = None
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
    sign_key: Mapping[str, str] | None = None
    baseline: str | None = None
    maintainers: tuple[Mapping[str, str], ...] = ()
    home: str | None = None
    sources: tuple[str, ...] = ()
    icon: str | None = None

    @property
    def configured_target(self) -> Candidate:
        """What `chartgen.yaml` says about the chart's target."""
        return Candidate(Origin.BUILD_FILE, consul=self.consul, release=self.release, namespace=self.namespace)

    def with_candidates(self, *candidates: Candidate) -> "Build":
        """Return the build with more candidates for its target."""
        return self._replace(candidates=(*self.candidates, *candidates))

    def with_previous_version(self, index: "Index", pulled: Sequence["Entry"] = ()) -> "Build":
        """Return the build with what the previous version of its chart knows, in the output directory or a registry."""
        previous = index.with_entries(pulled).find_previous(self.name, self.version)
        if previous is None:
            return self
        return self.with_candidates(metadata.inspect_chart(previous, Origin.PREVIOUS_VERSION))

    def options(self, selection: Selection) -> Options:
        """The options for the compiler. Raises Rejected if a file with patches, digests or a baseline is invalid."""
        return Options(
            strict=self.strict, kube_version=self.kube_version, validate=self.validate, name=self.name,
            late=self.late, selection=selection, alterations=self._alterations(),
            sign_key=(self.sign_key["fingerprint"], self.sign_key["url"]) if self.sign_key else None,
            values_files=self.files, candidates=(*self.candidates, self.configured_target),
            about={"maintainers": self.maintainers, "home": self.home, "sources": self.sources, "icon": self.icon},
        )  # fmt: skip

    def _alterations(self) -> Alterations | None:
        if not (self.mirror or self.digests or self.patches or self.baseline):
            return None
        try:
            registry = images.mirror(self.mirror) if self.mirror else ""
        except ValueError as error:
            spans = (self.span,) if self.span is not None else ()
            wrong = Finding("bad-format", str(error), path=("mirror",), spans=spans, found=str(self.mirror))
            raise Rejected([wrong]) from None
        digests = _cached(images.read_digests, self.digests) if self.digests else None
        renaming = images.Renaming(registry, digests) if registry or digests is not None else None
        kept = _cached(baseline.read, self.baseline) if self.baseline else None
        return Alterations(renaming, tuple(_cached(patches.read, path) for path in self.patches), kept)

    def read(self, values_files: ValuesFiles) -> Read:
        """The chart's values, with the errors about files that cannot be read."""
        read = read_each(partial(values_files.source, path) for path in self.files)
        return Read((*read.sources, *self.sets), (*self.findings, *read.findings))


def _cached(read: Callable[[str], T], path: str) -> T:
    """The result of `read(path)`. Many charts use the same files, so a file is read again only if it has changed."""
    try:
        state = os.stat(path)
    except OSError:
        return read(path)
    result: T = _read(read, path, os.path.abspath(path), state.st_mtime_ns, state.st_size)
    return result


@lru_cache(maxsize=64)
def _read(read: Callable[[str], T], path: str, *_: object) -> T:
    return read(path)


# The fields of a Build by their keys in `charts` and `defaults`: kubeVersion is kube_version.
KEYS: Mapping[str, str] = {
    re.sub("_(.)", lambda letter: letter[1].upper(), field): field
    for field in Build._fields[Build._fields.index("consul") :]
}
# those whose values are paths of files
FILE_FIELDS = ("digests", "patches", "baseline")


class Charts(NamedTuple):
    """All charts of a build file, in the order of the file. `findings` are those that do not belong to one chart."""

    builds: tuple[Build, ...] = ()
    findings: tuple[Finding, ...] = ()
    selection: Selection = Selection()
    fail_on: str = "error"

    def named(self, globs: Sequence[str]) -> tuple[Build, ...]:
        """The builds whose names match one of these globs."""
        return tuple(build for build in self.builds if any(fnmatchcase(build.name, glob) for glob in globs))
