"""Analyze one document for the language server."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field, replace

from chartgen import project, schema
from chartgen.compiler import pipeline
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.discovery import classify, declarations
from chartgen.discovery.classify import FileClassification
from chartgen.explain.lookup import KeySchema, find_key_by_path
from chartgen.findings import Finding, KeyPath
from chartgen.lsp import build_file, tolerant_reader
from chartgen.lsp.configuration import ClientSettings, ProjectContext, SurroundingLayers, build_options, load_layers
from chartgen.lsp.deployments import DocumentDeployments
from chartgen.lsp.text import DocumentText
from chartgen.lsp.tolerant_reader import PartialParse
from chartgen.rewrite.safety import ReleaseContext
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source


@dataclass(frozen=True, slots=True)
class DocumentAnalysis:
    """The result of parsing and checking an open document."""

    project: ProjectContext
    text: DocumentText
    parsed: PartialParse
    # None if the document was not checked as a values file
    checked: CheckResult | None
    findings: tuple[Finding, ...]
    layers: SurroundingLayers = field(default_factory=SurroundingLayers)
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
    # the upgrade risk and rollback risk of each fixed text so far; clients ask for code actions on every cursor move
    edit_risks: dict[str, tuple[str, str]] = field(default_factory=dict)

    def find_key(self, path: KeyPath) -> KeySchema | None:
        """Return the schema of the key at a path (the whole document for an empty path), or None."""
        if self.project.name == project.FILE:
            return build_file.find_build_file_key(path)
        return find_key_by_path(path) if path else KeySchema("", (), schema.load_full_schema(), None)

    @property
    def source(self) -> Source | None:
        """The values parsed from the current text, without other layers or restored values."""
        return self.parsed.source


# analyzes another text of the same document
Analyzer = Callable[[str], DocumentAnalysis]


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
        text, parsed, context, load_layers(context, settings), build_options(context, settings), before
    )


def _analyze_deployments(
    text: DocumentText,
    context: ProjectContext,
    settings: ClientSettings,
    before: DocumentAnalysis | None,
    deployments: DocumentDeployments,
) -> DocumentAnalysis:
    """Analyze a document that deployments read. Only a plain values file also gets hovers and completion."""
    options = build_options(context, settings)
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
