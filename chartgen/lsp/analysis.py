"""Analyze one document for the language server."""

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
from chartgen.discovery import classify
from chartgen.discovery.classify import Owner
from chartgen.explain.lookup import Setting, setting_at
from chartgen.findings import Finding, Path, Rejected
from chartgen.kubernetes.accessors import mapped
from chartgen.lsp import build_file, tolerant_reader
from chartgen.lsp.text import Text
from chartgen.lsp.tolerant_reader import Reading
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.project.entries import charts_in
from chartgen.project.file_source import Disk
from chartgen.project.targets import TargetFinder
from chartgen.rewrite.safety import ReleaseContext
from chartgen.schema import consul_versions
from chartgen.target import Candidate
from chartgen.values import files, source
from chartgen.values.inputs import Read, read_each
from chartgen.values.source import Source


@dataclass(frozen=True, slots=True)
class ClientSettings:
    """A client's settings.

    `files` is `auto` (only this chart's values files) or `all`. `base` lists files that are layered below every other
    file, relative to the build file's directory.
    """

    files: str = "auto"
    strict: bool = True
    consul: str | None = None
    kube_version: str | None = None
    base: tuple[str, ...] = ()


def client_settings(payload: Any) -> ClientSettings:
    """Parse the settings that a client sends, using the default for any invalid setting."""
    settings = mapped(mapped(payload).get("chartgen", payload))
    base, consul, kube_version = settings.get("base"), settings.get("consul"), settings.get("kubeVersion")
    return ClientSettings(
        files="all" if settings.get("files") == "all" else "auto",
        strict=settings.get("strict") is not False,
        consul=consul if consul in consul_versions.all_releases() else None,
        kube_version=kube_version if isinstance(kube_version, str) and kube_version else None,
        base=tuple(layer for layer in base if isinstance(layer, str)) if isinstance(base, list) else (),
    )


@dataclass(frozen=True, slots=True)
class Place:
    """A file's project context: the build file, its directory, and the charts that use the file as a layer.

    `name` is the file's path relative to that directory.
    """

    folder: File
    build_file: BuildFile
    name: str
    builds: tuple[Build, ...] = ()


def place(file: File, roots: Sequence[File]) -> Place:
    """Locate the nearest build file above a file, falling back to an empty one at the workspace root.

    An invalid build file is treated as empty. Its own findings appear when it is open.
    """
    if file.name == project.FILE:
        return Place(file.parent, BuildFile(), file.name)
    root = next((root for root in roots if file.is_relative_to(root)), file.parent)
    ancestors = [directory for directory in file.parents if directory.is_relative_to(root)]
    directory = next((directory for directory in ancestors if (directory / project.FILE).is_file()), root)
    name = file.relative_to(directory).as_posix()
    try:
        parsed = project.of(files.read(str(directory / project.FILE)))
        builds = charts_in(parsed, Disk(str(directory))).builds
    except Rejected:
        return Place(directory, BuildFile(), name)
    return Place(directory, parsed, name, tuple(build for build in builds if name in build.files))


@dataclass(frozen=True, slots=True)
class Layers:
    """The layers below and above a document, and the findings about layers that cannot be read."""

    below: tuple[Source, ...] = ()
    above: tuple[Source, ...] = ()
    findings: tuple[Finding, ...] = ()


def layers(context: Place, settings: ClientSettings) -> Layers:
    """Load the layers around a file from the client's settings, or else from the build file.

    A file used by one chart gets all of that chart's layers. A file used by several charts gets the lower layers that
    they all share.
    """
    if settings.base:
        is_base = context.folder / context.name in [context.folder / name for name in settings.base]
        return _read(context, () if is_base else settings.base)
    if not context.builds:
        return Layers()
    prefixes = [build.files[: build.files.index(context.name)] for build in context.builds]
    below = [name for name in prefixes[0] if all(name in prefix for prefix in prefixes)]
    if len(context.builds) > 1:
        return _read(context, below)
    (build,) = context.builds
    return _read(context, below, build.files[len(below) + 1 :], build.sets)


def _read(context: Place, below: Sequence[str], above: Sequence[str] = (), sets: Sequence[Source] = ()) -> Layers:
    def read(name: str) -> Source:
        file = os.path.normpath(context.folder / name)
        return source.read_text(files.read(file), file if File(name).is_absolute() else name)

    lower, upper = (read_each(partial(read, name) for name in names) for names in (below, above))
    return Layers(lower.sources, (*upper.sources, *sets), (*lower.findings, *upper.findings))


def _build_options(context: Place, settings: ClientSettings) -> Options:
    """Build compiler options from the client's settings, falling back to the charts that use the file."""
    lenient = bool(context.builds) and not any(build.strict for build in context.builds)
    return Options(
        strict=settings.strict and not lenient,
        consul=settings.consul,
        candidates=_inspect_target(context),
        kube_version=settings.kube_version or _find_common_value([build.kube_version for build in context.builds]),
        selection=context.build_file.selection,
    )


def _inspect_target(context: Place) -> tuple[Candidate, ...]:
    """Return what the build file and the built charts know about a document's target."""
    finder = TargetFinder(context.build_file, str(context.folder))
    return tuple(finder.inspect_files([str(context.folder / context.name)]))


def _find_common_value(chart_values: Sequence[str | None]) -> str | None:
    """Return the value that all charts share, or None if they differ."""
    return chart_values[0] if len(set(chart_values)) == 1 else None


@dataclass(frozen=True, slots=True)
class Analysis:
    """A document's values and findings.

    `checked` is None if the document was not checked as a values file. `values` falls back to the last readable state
    where the text is currently unreadable. `consul` is the targeted Consul version. `is_ours` is false for a file that
    is unrelated to this chart. `release` is what a fix is assessed against.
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
    release: ReleaseContext | None = None

    def setting(self, path: Path) -> Setting | None:
        """Return the schema of the key at a path (the whole document for an empty path), or None."""
        if self.where.name == project.FILE:
            return build_file.at(path)
        return setting_at(path) if path else Setting("", (), schema.document(), None)

    @property
    def source(self) -> Source | None:
        """The document's own values."""
        return self.reading.source


def analyse(text: Text, context: Place, settings: ClientSettings, before: Analysis | None = None) -> Analysis:
    """Parse and check a text. `before` is the document's previous analysis."""
    parsed = tolerant_reader.read(text.text, context.name)
    if context.name == project.FILE:
        findings = build_file.findings(text.text, context.name, context.folder)
        return Analysis(context, text, parsed, None, findings)
    if not _is_consul_values(parsed, text, context, settings, before):
        return Analysis(context, text, parsed, None, (), is_ours=False)
    other_layers, options = layers(context, settings), _build_options(context, settings)
    document_values, restored = tolerant_reader.restored(parsed, before.values if before is not None else None)
    loaded = _combine_layers(other_layers, document_values, parsed, restored)
    checked = pipeline.check(loaded, options)
    findings = tuple(_filter_visible_findings(checked, restored))
    return Analysis(
        context,
        text,
        parsed,
        checked,
        findings,
        other_layers,
        values=document_values,
        consul=options.resolve_target(loaded.sources).consul,
        release=ReleaseContext(other_layers.below, other_layers.above, options=options),
    )


def _filter_visible_findings(checked: Checked, restored: Collection[Path]) -> Iterator[Finding]:
    """Yield the findings, except those about restored (invisible) values or about rules skipped only for them."""
    is_explained = any(not tolerant_reader.is_below(path, restored) for path in checked.waited_for)
    for finding in checked.findings:
        if not tolerant_reader.is_below(finding.path, restored) and (finding.code != "rules-wait" or is_explained):
            yield finding


def _combine_layers(
    other_layers: Layers, document_values: Source | None, parsed: Reading, restored: Collection[Path]
) -> Read:
    """Combine the document's values with those of the other layers."""
    sources = (*other_layers.below, *([document_values] if document_values is not None else []), *other_layers.above)
    unread = None
    if parsed.unread is not None and not other_layers.findings:
        unread = frozenset(path for path in parsed.unread if not tolerant_reader.is_below(path, restored))
    return Read(sources, (*other_layers.findings, *parsed.findings), unread)


def _is_consul_values(
    parsed: Reading, text: Text, context: Place, settings: ClientSettings, previous: Analysis | None
) -> bool:
    """Return whether a file holds this chart's values, keeping the previous result while it is unreadable."""
    if settings.files == "all":
        return True
    data = parsed.source.data if parsed.source is not None else classify.outline(text.text)
    if previous is not None and (not data or parsed.source is None):
        # the file is empty or partly typed
        return previous.is_ours
    file_owner = classify.of_file(context.folder / context.name, data, text=text.text, listed=bool(context.builds))
    return file_owner == Owner("ours")
