"""Serve a language client over standard input and output."""

import asyncio
import contextlib
import gc
import logging
import os
import sys
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, TypeVar

from lsprotocol import types as lsp
from pygls import uris
from pygls.capabilities import get_capability
from pygls.exceptions import JsonRpcInvalidParams
from pygls.lsp.server import LanguageServer

from chartgen.discovery import declarations
from chartgen.lsp import actions, annotations, completion, diagnostics, hover, navigation, outline
from chartgen.lsp.analysis import DocumentAnalysis, analyze_document
from chartgen.lsp.configuration import ClientSettings, find_project_context, parse_client_settings
from chartgen.lsp.deployments import DeploymentIndex
from chartgen.lsp.manifests import ManifestChecker
from chartgen.lsp.text import DocumentText
from chartgen.schema import consul_versions
from chartgen.version import __version__

T = TypeVar("T")
log = logging.getLogger(__name__)
# idle time before a document is checked; including the check, findings usually appear within 0.2 seconds
_DEBOUNCE_SECONDS = 0.1


class ValuesLanguageServer(LanguageServer):
    """A language server that keeps the latest analysis of each open document, and timers for pending checks."""

    def __init__(self) -> None:
        super().__init__("chartgen", __version__, text_document_sync_kind=lsp.TextDocumentSyncKind.Full)
        self.documents: dict[str, DocumentAnalysis | None] = {}
        self.settings = ClientSettings()
        self.deployments = DeploymentIndex()
        self.manifests = ManifestChecker()
        self._pending_checks: dict[str, asyncio.TimerHandle] = {}

    def list_roots(self) -> list[Path]:
        """Return the workspace directories, deepest first, or else the current directory."""
        root_uris = [*self.workspace.folders] or ([self.workspace.root_uri] if self.workspace.root_uri else [])
        paths = [Path(path) for uri in root_uris if (path := uris.to_fs_path(uri))]
        return sorted(paths, key=lambda root: -len(root.parts)) or [Path.cwd()]

    def get_analysis(self, uri: str) -> DocumentAnalysis | None:
        """Return a document's up-to-date analysis, or None if it is not open or its first analysis failed."""
        if uri in self._pending_checks:
            self.check_document(uri)
        return self.documents.get(uri)

    def schedule_check(self, uri: str) -> None:
        """Schedule a debounced check of a document."""
        self._cancel_pending_check(uri)
        loop = asyncio.get_running_loop()
        self._pending_checks[uri] = loop.call_later(_DEBOUNCE_SECONDS, self.check_document, uri)

    def _cancel_pending_check(self, uri: str) -> None:
        if timer := self._pending_checks.pop(uri, None):
            timer.cancel()

    def check_document(self, uri: str) -> None:
        """Check a document and publish its diagnostics. If the check crashes, publish that instead."""
        self._cancel_pending_check(uri)
        if uri not in self.documents:
            return
        document = self.workspace.get_text_document(uri)
        try:
            self.documents[uri] = analysis = self.analyze_text(uri, document.source)
            with consul_versions.use_consul_version(analysis.consul):
                published = diagnostics.list_diagnostics(analysis)
        except Exception as error:
            # keep serving: the next change may resolve the error
            log.exception("failed to check %s", uri)
            published = [diagnostics.describe_crash(error)]
        self.text_document_publish_diagnostics(lsp.PublishDiagnosticsParams(uri, published, document.version))

    def analyze_text(self, uri: str, source: str) -> DocumentAnalysis:
        """Analyze `source` as the text of the document at `uri`."""
        file, roots = Path(uris.to_fs_path(uri) or "untitled.yaml"), self.list_roots()
        text = DocumentText(source, self.workspace.position_codec, uri)
        open_texts = {Path(document.path): document.source for document in self.workspace.text_documents.values()}
        deployments = (
            self.deployments.find_deployments(file, roots, {**open_texts, file: source}) if file.is_absolute() else None
        )
        context = find_project_context(file, roots)
        analysis = analyze_document(text, context, self.settings, self.documents.get(uri), deployments)
        if not declarations.has_object_keys(source):
            return analysis
        snapshot = self.deployments.load_repository(file, roots) if file.is_absolute() else None
        findings = self.manifests.check(file, {**open_texts, file: source}, snapshot, context, self.settings)
        return replace(analysis, manifest_findings=findings)

    def refresh_files(self, changed_uris: Iterable[str]) -> None:
        """Check all open documents again after files have changed on disk."""
        self.deployments.refresh_snapshots([Path(path) for uri in changed_uris if (path := uris.to_fs_path(uri))])
        self.manifests = ManifestChecker()
        self.schedule_all_checks()

    async def request_settings(self) -> None:
        """Fetch the client's settings, if supported, and recheck all open documents if the settings changed."""
        if not get_capability(self.client_capabilities, "workspace.configuration"):
            return
        item = lsp.ConfigurationItem(section="chartgen")
        response = await self.workspace_configuration_async(lsp.ConfigurationParams([item]))
        if (
            response
            and isinstance(response[0], dict)
            and (settings := parse_client_settings(response[0])) != self.settings
        ):
            self.settings = settings
            self.schedule_all_checks()

    def schedule_all_checks(self) -> None:
        """Schedule a check of all open documents after a file or setting has changed."""
        for uri in self.documents:
            self.schedule_check(uri)


server = ValuesLanguageServer()


def wrap_document_handler(handler: Callable[[DocumentAnalysis, Any], T]) -> Callable[[Any], Awaitable[T | None]]:
    """Wrap a handler so that it receives the document's analysis and runs with its Consul version active."""

    async def handle_request(params: Any) -> T | None:
        analysis = server.get_analysis(params.text_document.uri)
        if analysis is None:
            return None
        with consul_versions.use_consul_version(analysis.consul):
            return handler(analysis, params)

    return handle_request


@server.feature(lsp.INITIALIZE)
def initialize(params: lsp.InitializeParams) -> None:
    server.settings = parse_client_settings(params.initialization_options)


@server.feature(lsp.INITIALIZED)
async def initialized(_: lsp.InitializedParams) -> None:
    if get_capability(server.client_capabilities, "workspace.did_change_watched_files.dynamic_registration"):
        suffixes = (".yaml", ".yml", *declarations.TERRAFORM_SUFFIXES, *declarations.TEMPLATE_SUFFIXES)
        patterns = [lsp.FileSystemWatcher(f"**/*{suffix}") for suffix in suffixes]
        options = lsp.DidChangeWatchedFilesRegistrationOptions(patterns)
        registration = lsp.Registration("chartgen", lsp.WORKSPACE_DID_CHANGE_WATCHED_FILES, options)
        server.client_register_capability(lsp.RegistrationParams([registration]))
    await server.request_settings()


@server.feature(lsp.TEXT_DOCUMENT_DID_OPEN)
def did_open(params: lsp.DidOpenTextDocumentParams) -> None:
    server.documents[params.text_document.uri] = None
    server.check_document(params.text_document.uri)


@server.feature(lsp.TEXT_DOCUMENT_DID_CHANGE)
def did_change(params: lsp.DidChangeTextDocumentParams) -> None:
    if params.text_document.uri in server.documents:
        server.schedule_check(params.text_document.uri)


@server.feature(lsp.TEXT_DOCUMENT_DID_CLOSE)
def did_close(params: lsp.DidCloseTextDocumentParams) -> None:
    server.documents.pop(params.text_document.uri, None)
    server.text_document_publish_diagnostics(lsp.PublishDiagnosticsParams(params.text_document.uri, []))


@server.feature(lsp.WORKSPACE_DID_CHANGE_CONFIGURATION)
async def did_change_configuration(params: lsp.DidChangeConfigurationParams) -> None:
    if isinstance(params.settings, dict) and params.settings:
        server.settings = parse_client_settings(params.settings)
    else:
        await server.request_settings()
    server.schedule_all_checks()


@server.feature(lsp.WORKSPACE_DID_CHANGE_WATCHED_FILES)
def did_change_watched_files(params: lsp.DidChangeWatchedFilesParams) -> None:
    server.refresh_files(change.uri for change in params.changes)


@server.feature(lsp.TEXT_DOCUMENT_DID_SAVE)
def did_save(params: lsp.DidSaveTextDocumentParams) -> None:
    # for clients that do not watch files
    server.refresh_files([params.text_document.uri])


@server.feature(lsp.TEXT_DOCUMENT_HOVER)
@wrap_document_handler
def text_document_hover(analysis: DocumentAnalysis, params: lsp.HoverParams) -> lsp.Hover | None:
    line, column = analysis.text.to_line_and_column(analysis.text.to_offset(params.position))
    result = hover.describe_key_at(analysis, line, column)
    if result is None:
        return annotations.describe_annotation_at(analysis.text, analysis.text.to_offset(params.position))
    markdown, span = result
    return lsp.Hover(lsp.MarkupContent(lsp.MarkupKind.Markdown, markdown), analysis.text.convert_span(span))


@server.feature(lsp.TEXT_DOCUMENT_COMPLETION, lsp.CompletionOptions(trigger_characters=[":", " ", "-"]))
@wrap_document_handler
def text_document_completion(analysis: DocumentAnalysis, params: lsp.CompletionParams) -> lsp.CompletionList:
    items: list[lsp.CompletionItem] = []
    # complete only in this chart's values files and in empty documents
    if analysis.is_consul_values or (analysis.source is not None and not analysis.source.data):
        capability = "text_document.completion.completion_item.snippet_support"
        snippet = bool(get_capability(server.client_capabilities, capability))
        items = completion.list_completions(analysis, analysis.text.to_offset(params.position), snippet=snippet)
    items = items or annotations.list_annotation_completions(analysis.text, analysis.text.to_offset(params.position))
    return lsp.CompletionList(is_incomplete=False, items=items)


@server.feature(
    lsp.TEXT_DOCUMENT_CODE_ACTION,
    lsp.CodeActionOptions(code_action_kinds=[lsp.CodeActionKind.QuickFix, actions.FIX_ALL]),
)
@wrap_document_handler
def code_action(analysis: DocumentAnalysis, params: lsp.CodeActionParams) -> list[lsp.CodeAction]:
    uri = params.text_document.uri
    only = [str(getattr(kind, "value", kind)) for kind in params.context.only or ()]
    analyze = partial(server.analyze_text, uri)
    found = actions.list_manifest_actions(analysis, params.range, only, analyze)
    if analysis.is_consul_values or analysis.deployments is not None:
        found += actions.list_code_actions(analysis, params.range, only, analyze)
    return found


@server.feature(lsp.TEXT_DOCUMENT_DEFINITION)
@wrap_document_handler
def text_document_definition(analysis: DocumentAnalysis, params: lsp.DefinitionParams) -> list[lsp.Location]:
    return navigation.find_definition(analysis, analysis.text.to_offset(params.position))


@server.feature(lsp.TEXT_DOCUMENT_REFERENCES)
@wrap_document_handler
def text_document_references(analysis: DocumentAnalysis, params: lsp.ReferenceParams) -> list[lsp.Location]:
    offset = analysis.text.to_offset(params.position)
    return navigation.find_references(analysis, offset, include_declaration=params.context.include_declaration)


@server.feature(lsp.TEXT_DOCUMENT_PREPARE_RENAME)
@wrap_document_handler
def prepare_rename(analysis: DocumentAnalysis, params: lsp.PrepareRenameParams) -> lsp.PrepareRenamePlaceholder | None:
    result = navigation.prepare_anchor_rename(analysis, analysis.text.to_offset(params.position))
    return lsp.PrepareRenamePlaceholder(*result) if result is not None else None


@server.feature(lsp.TEXT_DOCUMENT_RENAME, lsp.RenameOptions(prepare_provider=True))
@wrap_document_handler
def text_document_rename(analysis: DocumentAnalysis, params: lsp.RenameParams) -> lsp.WorkspaceEdit | None:
    result = navigation.rename_anchor(analysis, analysis.text.to_offset(params.position), params.new_name)
    if isinstance(result, str):
        raise JsonRpcInvalidParams(result)
    return result


@server.feature(lsp.TEXT_DOCUMENT_DOCUMENT_SYMBOL)
@wrap_document_handler
def document_symbol(analysis: DocumentAnalysis, _: lsp.DocumentSymbolParams) -> list[lsp.DocumentSymbol]:
    return outline.list_symbols(analysis) if analysis.is_consul_values else []


@server.feature(lsp.TEXT_DOCUMENT_FOLDING_RANGE)
@wrap_document_handler
def folding_range(analysis: DocumentAnalysis, _: lsp.FoldingRangeParams) -> list[lsp.FoldingRange]:
    return [*outline.iter_folding_ranges(outline.list_symbols(analysis))] if analysis.is_consul_values else []


def run_server() -> int:
    """Serve the client until it exits, then return 0."""
    logging.basicConfig(level=logging.WARNING, format="%(name)s: %(message)s")
    # Commands collect garbage rarely, which would pause a server for half a second each time. Collect often instead,
    # and exclude the objects that are already loaded.
    gc.freeze()
    gc.set_threshold(10_000)
    # the server closes its streams; other output must not be interleaved with its messages
    with (
        os.fdopen(os.dup(sys.stdin.fileno()), "rb") as input_stream,
        os.fdopen(os.dup(sys.stdout.fileno()), "wb") as output_stream,
        contextlib.redirect_stdout(sys.stderr),
    ):
        server.start_io(input_stream, output_stream)
    return 0
