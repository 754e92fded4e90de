"""Analyze one document for the language server."""

import os.path
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import Any

from chartgen import project, schema
from chartgen.compiler import pipeline
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.discovery import classify, declarations
from chartgen.discovery.classify import FileClassification
from chartgen.explain.lookup import KeySchema, find_key_by_path
from chartgen.findings import Finding, KeyPath, Rejected
from chartgen.kubernetes.accessors import as_map
from chartgen.lsp import build_file, tolerant_reader
from chartgen.lsp.deployments import DocumentDeployments
from chartgen.lsp.text import DocumentText
from chartgen.lsp.tolerant_reader import PartialParse
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles
from chartgen.project.targets import TargetFinder
from chartgen.rewrite.safety import ReleaseContext
from chartgen.schema import consul_versions
from chartgen.target import TargetCandidate
from chartgen.values import files, source
from chartgen.values.inputs import LoadedValues, load_sources
from chartgen.values.source import Source


@dataclass(frozen=True, slots=True)
class ClientSettings:
    """The settings that the editor sends to the language server."""

    # which files to check: `auto` (only Consul values files) or `all`
    files: str = "auto"
    strict: bool = True
    consul: str | None = None
    kube_version: str | None = None
    # values files to merge below every other file, relative to the build file's directory
    base: tuple[str, ...] = ()


def parse_client_settings(payload: Any) -> ClientSettings:
    """Parse the settings that a client sends, using the default for any invalid setting."""
    settings = as_map(as_map(payload).get("chartgen", payload))
    base, consul, kube_version = settings.get("base"), settings.get("consul"), settings.get("kubeVersion")
    return ClientSettings(
        files="all" if settings.get("files") == "all" else "auto",
        strict=settings.get("strict") is not False,
        consul=consul if consul in consul_versions.load_supported_versions() else None,
        kube_version=kube_version if isinstance(kube_version, str) and kube_version else None,
        base=tuple(layer for layer in base if isinstance(layer, str)) if isinstance(base, list) else (),
    )


@dataclass(frozen=True, slots=True)
class ProjectContext:
    """The chartgen project that a file belongs to."""

    # the directory of the nearest build file, or else the workspace root
    directory: Path
    build_file: BuildFile
    # the file's path relative to `directory`
    name: str
    # the charts that use the file as a values file
    builds: tuple[Build, ...] = ()


def find_project_context(file: Path, roots: Sequence[Path]) -> ProjectContext:
    """Return a file's project context, based on the nearest build file or else the workspace root.

    An invalid build file is treated as empty. Its own findings appear when it is open.
    """
    if file.name == project.FILE:
        return ProjectContext(file.parent, BuildFile(), file.name)
    root = next((root for root in roots if file.is_relative_to(root)), file.parent)
    ancestors = [directory for directory in file.parents if directory.is_relative_to(root)]
    directory = next((directory for directory in ancestors if (directory / project.FILE).is_file()), root)
    name = file.relative_to(directory).as_posix()
    try:
        parsed = project.parse_build_file(files.read_input(str(directory / project.FILE)))
        builds = expand_charts(parsed, DiskFiles(str(directory))).builds
    except Rejected:
        return ProjectContext(directory, BuildFile(), name)
    return ProjectContext(directory, parsed, name, tuple(build for build in builds if name in build.files))


@dataclass(frozen=True, slots=True)
class SurroundingLayers:
    """The other values sources that are merged with a document."""

    # sources that the document overrides
    below: tuple[Source, ...] = ()
    # sources that override the document
    above: tuple[Source, ...] = ()
    # errors from reading the sources
    findings: tuple[Finding, ...] = ()


def load_layers(context: ProjectContext, settings: ClientSettings) -> SurroundingLayers:
    """Load the values that are merged below and above a file, from the client's settings or the build file.

    A file used by one chart gets all of that chart's layers. A file used by several charts gets the lower layers that
    they all share.
    """
    if settings.base:
        is_base = context.directory / context.name in [context.directory / name for name in settings.base]
        return _read_surrounding_layers(context, () if is_base else settings.base)
    if not context.builds:
        return SurroundingLayers()
    prefixes = [build.files[: build.files.index(context.name)] for build in context.builds]
    below = [name for name in prefixes[0] if all(name in prefix for prefix in prefixes)]
    if len(context.builds) > 1:
        return _read_surrounding_layers(context, below)
    (build,) = context.builds
    return _read_surrounding_layers(context, below, build.files[len(below) + 1 :], build.inline_values)


def _read_surrounding_layers(
    context: ProjectContext, below: Sequence[str], above: Sequence[str] = (), sets: Sequence[Source] = ()
) -> SurroundingLayers:
    """Read the values files below and above a document, and append the inline values `sets`."""

    def read_layer(name: str) -> Source:
        file = os.path.normpath(context.directory / name)
        return source.read_text(files.read_input(file), file if Path(name).is_absolute() else name)

    lower, upper = (load_sources(partial(read_layer, name) for name in names) for names in (below, above))
    return SurroundingLayers(lower.sources, (*upper.sources, *sets), (*lower.findings, *upper.findings))


def _build_options(context: ProjectContext, settings: ClientSettings) -> Options:
    """Build compiler options from the client's settings, falling back to the charts that use the file."""
    lenient = bool(context.builds) and not any(build.strict for build in context.builds)
    return Options(
        strict=settings.strict and not lenient,
        consul=settings.consul,
        candidates=_find_target_candidates(context),
        kube_version=settings.kube_version or _find_common_value([build.kube_version for build in context.builds]),
        selection=context.build_file.selection,
    )


def _find_target_candidates(context: ProjectContext) -> tuple[TargetCandidate, ...]:
    """Return the candidate Consul versions and other build targets from the build file and previously built charts."""
    finder = TargetFinder(context.build_file, str(context.directory))
    return tuple(finder.inspect_files([str(context.directory / context.name)]))


def _find_common_value(chart_values: Sequence[str | None]) -> str | None:
    """Return the value that all charts share, or None if they differ."""
    return chart_values[0] if len(set(chart_values)) == 1 else None


@dataclass(frozen=True, slots=True)
class DocumentAnalysis:
    """The result of parsing and checking an open document."""

    project: ProjectContext
    text: DocumentText
    parsed: PartialParse
    # None if the document was not checked as a values file
    checked: CheckResult | None
    findings: tuple[Finding, ...]
    layers: SurroundingLayers = SurroundingLayers()
    # whether the document is a Consul values file or chartgen.yaml
    is_consul_values: bool = True
    # the document's values, with the last readable value for each line that cannot be parsed
    values: Source | None = None
    # the target Consul version
    consul: str | None = None
    # used to decide whether a fix is safe for a running release
    release: ReleaseContext | None = None
    # set if the findings come from deployments; replaces `release`, together with `options`
    deployments: DocumentDeployments | None = None
    options: Options = field(default_factory=Options)
    # the findings about the workloads and Consul resources in the document
    manifest_findings: tuple[Finding, ...] = ()

    def find_key(self, path: KeyPath) -> KeySchema | None:
        """Return the schema of the key at a path (the whole document for an empty path), or None."""
        if self.project.name == project.FILE:
            return build_file.find_build_file_key(path)
        return find_key_by_path(path) if path else KeySchema("", (), schema.load_full_schema(), None)

    @property
    def source(self) -> Source | None:
        """The values parsed from the current text, without other layers or restored values."""
        return self.parsed.source


def analyze_document(
    text: DocumentText,
    context: ProjectContext,
    settings: ClientSettings,
    before: DocumentAnalysis | None = None,
    deployments: DocumentDeployments | None = None,
) -> DocumentAnalysis:
    """Parse and check a document. `before` is the document's previous analysis.

    If the client's `base` setting or chartgen.yaml applies to a values file, deployments that read the file are
    ignored.
    """
    is_configured = bool(context.builds or (settings.base and deployments and deployments.split_layers()))
    if deployments is not None and deployments.deployments and not is_configured:
        return _analyze_deployments(text, context, settings, before, deployments)
    is_foreign = deployments is not None and deployments.is_foreign and not context.builds and settings.files != "all"
    if is_foreign or context.name.endswith((*declarations.TERRAFORM_SUFFIXES, *declarations.TEMPLATE_SUFFIXES)):
        return DocumentAnalysis(context, text, PartialParse(None, text.text), None, (), is_consul_values=False)
    parsed = tolerant_reader.parse_tolerantly(text.text, context.name)
    if context.name == project.FILE:
        findings = build_file.check_build_file(text.text, context.name, context.directory)
        return DocumentAnalysis(context, text, parsed, None, findings)
    if not _is_consul_values(parsed, text, context, settings, before):
        return DocumentAnalysis(context, text, parsed, None, (), is_consul_values=False)
    return _analyze_values(
        text, parsed, context, load_layers(context, settings), _build_options(context, settings), before
    )


def _analyze_deployments(
    text: DocumentText,
    context: ProjectContext,
    settings: ClientSettings,
    before: DocumentAnalysis | None,
    deployments: DocumentDeployments,
) -> DocumentAnalysis:
    """Analyze a document that deployments read. Only a plain values file also gets hovers and completion."""
    options = _build_options(context, settings)
    analysis = DocumentAnalysis(context, text, PartialParse(None, text.text), None, (), is_consul_values=False)
    if (layers := deployments.split_layers()) is not None:
        parsed = tolerant_reader.parse_tolerantly(text.text, context.name)
        pinned = options._replace(chart_version=deployments.deployments[0].chart_version)
        analysis = _analyze_values(text, parsed, context, SurroundingLayers(*layers), pinned, before)
        if parsed.source is None or parsed.text != text.text:
            # the deployments cannot read a partly typed file, and other findings may depend on their unknown values
            findings = (finding for finding in analysis.findings if finding.about in ("key", "text", "whole text"))
            return replace(analysis, findings=tuple(replace(finding, fix=None, parts=()) for finding in findings))
    return replace(
        analysis,
        findings=tuple(deployments.iter_findings(options, context.name)),
        deployments=deployments,
        options=options,
    )


def _analyze_values(
    text: DocumentText,
    parsed: PartialParse,
    context: ProjectContext,
    other_layers: SurroundingLayers,
    options: Options,
    before: DocumentAnalysis | None,
) -> DocumentAnalysis:
    """Check a values file with its other layers, using earlier values for any unreadable lines."""
    document_values, restored = tolerant_reader.restore_unreadable_values(
        parsed, before.values if before is not None else None
    )
    loaded = _combine_layers(other_layers, document_values, parsed, restored)
    checked = pipeline.run_pipeline(loaded, options)
    findings = tuple(_filter_visible_findings(checked, restored))
    return DocumentAnalysis(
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


def _filter_visible_findings(checked: CheckResult, restored: Collection[KeyPath]) -> Iterator[Finding]:
    """Yield the findings, except any that are caused only by values restored from an earlier parse."""
    is_explained = any(not tolerant_reader.is_at_or_below(path, restored) for path in checked.blocking_paths)
    for finding in checked.findings:
        if not tolerant_reader.is_at_or_below(finding.path, restored) and (
            finding.code != "rules-wait" or is_explained
        ):
            yield finding


def _combine_layers(
    other_layers: SurroundingLayers, document_values: Source | None, parsed: PartialParse, restored: Collection[KeyPath]
) -> LoadedValues:
    """Combine the document's values with those of the other layers."""
    sources = (*other_layers.below, *([document_values] if document_values is not None else []), *other_layers.above)
    unread = None
    if parsed.unreadable_paths is not None and not other_layers.findings:
        unread = frozenset(
            path for path in parsed.unreadable_paths if not tolerant_reader.is_at_or_below(path, restored)
        )
    return LoadedValues(sources, (*other_layers.findings, *parsed.findings), unread)


def _is_consul_values(
    parsed: PartialParse,
    text: DocumentText,
    context: ProjectContext,
    settings: ClientSettings,
    previous: DocumentAnalysis | None,
) -> bool:
    """Return whether a document is a Consul values file. An empty or unreadable document keeps its last result."""
    if settings.files == "all":
        return True
    data = parsed.source.data if parsed.source is not None else classify.recover_key_outline(text.text)
    if previous is not None and (not data or parsed.source is None):
        # the file is empty or partly typed
        return previous.is_consul_values
    file_owner = classify.classify_file(
        context.directory / context.name, data, text=text.text, listed=bool(context.builds)
    )
    return file_owner == FileClassification("ours")
