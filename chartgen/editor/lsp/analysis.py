"""Finds out what a client shows about one document."""

import os.path
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path as File
from typing import Any

from chartgen import project, schema
from chartgen.compiler import pipeline
from chartgen.compiler.checks import Checked
from chartgen.compiler.options import Options
from chartgen.editor.explain.setting import Setting, setting_at
from chartgen.editor.lsp import build_file, reading
from chartgen.editor.lsp.reading import Reading
from chartgen.editor.lsp.text import Text
from chartgen.findings import Finding, Path, Rejected
from chartgen.kubernetes.parts import mapped
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.project.entries import charts_in
from chartgen.project.targets import TargetFinder
from chartgen.project.trees import Disk
from chartgen.schema import owner, releases
from chartgen.schema.owner import Owner
from chartgen.target import Candidate
from chartgen.values import files, source
from chartgen.values.inputs import Read, read_each
from chartgen.values.source import Source


@dataclass(frozen=True, slots=True)
class ClientSettings:
    """The settings of a client.

    `files` is `auto` (only values of this chart) or `all`. `base` are files below every other one, relative to the folder of the
    build file.
    """

    files: str = "auto"
    strict: bool = True
    consul: str | None = None
    kube_version: str | None = None
    base: tuple[str, ...] = ()


def client_settings(sent: Any) -> ClientSettings:
    """The settings that a client sends. A setting of a wrong type has its default."""
    given = mapped(mapped(sent).get("chartgen", sent))
    base, release, version = given.get("base"), given.get("consul"), given.get("kubeVersion")
    return ClientSettings(
        files="all" if given.get("files") == "all" else "auto",
        strict=given.get("strict") is not False,
        consul=release if release in releases.all_releases() else None,
        kube_version=version if isinstance(version, str) and version else None,
        base=tuple(layer for layer in base if isinstance(layer, str)) if isinstance(base, list) else (),
    )


@dataclass(frozen=True, slots=True)
class Place:
    """The build file that applies to a file: its folder, its settings, and the charts that have the file as a layer.

    `name` is the path of the file from the folder.
    """

    folder: File
    build_file: BuildFile
    name: str
    builds: tuple[Build, ...] = ()


def place(file: File, roots: Sequence[File]) -> Place:
    """The build file that applies to a file: the nearest one above it, or else an empty one in the root of the workspace.

    An invalid build file counts as an empty one. Its own findings appear when it is open.
    """
    if file.name == project.FILE:
        return Place(file.parent, BuildFile(), file.name)
    root = next((root for root in roots if file.is_relative_to(root)), file.parent)
    above = [folder for folder in file.parents if folder.is_relative_to(root)]
    folder = next((folder for folder in above if (folder / project.FILE).is_file()), root)
    name = file.relative_to(folder).as_posix()
    try:
        found = project.of(files.read(str(folder / project.FILE)))
        builds = charts_in(found, Disk(str(folder))).builds
    except Rejected:
        return Place(folder, BuildFile(), name)
    return Place(folder, found, name, tuple(build for build in builds if name in build.files))


@dataclass(frozen=True, slots=True)
class Layers:
    """The layers below and above a document, and the findings about layers that cannot be read."""

    below: tuple[Source, ...] = ()
    above: tuple[Source, ...] = ()
    findings: tuple[Finding, ...] = ()


def layers(where: Place, settings: ClientSettings) -> Layers:
    """The layers around a file: those in the client's settings, or else those of the build file.

    A file of one chart has all layers of that chart. A file of several charts has those that are below it in all of them.
    """
    if settings.base:
        is_base = where.folder / where.name in [where.folder / name for name in settings.base]
        return _read(where, () if is_base else settings.base)
    if not where.builds:
        return Layers()
    orders = [build.files[: build.files.index(where.name)] for build in where.builds]
    below = [name for name in orders[0] if all(name in order for order in orders)]
    if len(where.builds) > 1:
        return _read(where, below)
    (build,) = where.builds
    return _read(where, below, build.files[len(below) + 1 :], build.sets)


def _read(where: Place, below: Sequence[str], above: Sequence[str] = (), sets: Sequence[Source] = ()) -> Layers:
    def read(name: str) -> Source:
        file = os.path.normpath(where.folder / name)
        return source.read_text(files.read(file), file if File(name).is_absolute() else name)

    lower, upper = (read_each(partial(read, name) for name in names) for names in (below, above))
    return Layers(lower.sources, (*upper.sources, *sets), (*lower.findings, *upper.findings))


def _options(where: Place, settings: ClientSettings) -> Options:
    """The client's options, or else those of the charts that the file belongs to."""
    lenient = bool(where.builds) and not any(build.strict for build in where.builds)
    return Options(
        strict=settings.strict and not lenient,
        consul=settings.consul,
        candidates=_inspect_target(where),
        kube_version=settings.kube_version or _only([build.kube_version for build in where.builds]),
        selection=where.build_file.selection,
    )


def _inspect_target(where: Place) -> tuple[Candidate, ...]:
    """Return what the build file and the built charts know about a document's target."""
    finder = TargetFinder(where.build_file, str(where.folder))
    return tuple(finder.inspect_files([str(where.folder / where.name)]))


def _only(of_charts: Sequence[str | None]) -> str | None:
    """What all charts have, or None if they differ."""
    return of_charts[0] if len(set(of_charts)) == 1 else None


@dataclass(frozen=True, slots=True)
class Analysis:
    """The values of a document and the findings about them; `checked` is None if no value could be read.

    `values` has the values of the last readable state where the text cannot be read now. `consul` is the release of Consul that
    they are for. `is_ours` is false for a file that has nothing to do with this chart.
    """

    where: Place
    text: Text
    reading: Reading
    checked: Checked | None
    findings: tuple[Finding, ...]
    layers: Layers = Layers()
    is_ours: bool = True
    values: Source | None = None
    consul: str | None = None

    def setting(self, path: Path) -> Setting | None:
        """The setting at a path, or the whole document for an empty path; None if there is none."""
        if self.where.name == project.FILE:
            return build_file.at(path)
        return setting_at(path) if path else Setting("", (), schema.document(), None)

    @property
    def source(self) -> Source | None:
        """The document's own values."""
        return self.reading.source


def analyse(text: Text, where: Place, settings: ClientSettings, before: Analysis | None = None) -> Analysis:
    """Reads and checks a text. `before` is the last analysis of the document."""
    read = reading.read(text.text, where.name)
    if where.name == project.FILE:
        found = build_file.findings(text.text, where.name, where.folder)
        return Analysis(where, text, read, None, found)
    if not _is_ours(read, text, where, settings, before):
        return Analysis(where, text, read, None, (), is_ours=False)
    around, options = layers(where, settings), _options(where, settings)
    own, restored = reading.restored(read, before.values if before is not None else None)
    given = _given(around, own, read, restored)
    checked = pipeline.check(given, options)
    found = tuple(_shown(checked, restored))
    return Analysis(
        where, text, read, checked, found, around, values=own, consul=options.resolve_target(given.sources).consul
    )


def _shown(checked: Checked, restored: Collection[Path]) -> Iterator[Finding]:
    """The findings, except those about restored values: nobody sees these. Nor does a note say that rules wait for them."""
    is_explained = any(not reading.is_below(path, restored) for path in checked.waited_for)
    for finding in checked.findings:
        if not reading.is_below(finding.path, restored) and (finding.code != "rules-wait" or is_explained):
            yield finding


def _given(around: Layers, own: Source | None, read: Reading, restored: Collection[Path]) -> Read:
    """The values of all layers."""
    sources = (*around.below, *([own] if own is not None else []), *around.above)
    unread = None
    if read.unread is not None and not around.findings:
        unread = frozenset(path for path in read.unread if not reading.is_below(path, restored))
    return Read(sources, (*around.findings, *read.findings), unread)


def _is_ours(read: Reading, text: Text, where: Place, settings: ClientSettings, before: Analysis | None) -> bool:
    """Whether a file has values of this chart. It stays one while it cannot be read."""
    if settings.files == "all":
        return True
    data = read.source.data if read.source is not None else owner.outline(text.text)
    if before is not None and (not data or read.source is None):
        # nothing is written yet, or something is half written
        return before.is_ours
    found = owner.of_file(where.folder / where.name, data, text=text.text, listed=bool(where.builds))
    return found == Owner("ours")
