"""Check users' manifests, and prepare their findings for a report: selected, without duplicates, and redacted."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence, Set
from dataclasses import replace
from typing import NamedTuple

from chartgen.compiler.selection import Selection, Selector
from chartgen.findings import Finding, limit_findings
from chartgen.mesh.context import Installation
from chartgen.mesh.documents import Document
from chartgen.mesh.loader import ManifestSet
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.reader import ManifestFile
from chartgen.mesh.runner import ObjectFinding, check_groups
from chartgen.secrets.findings import redact_findings
from chartgen.values import comments, tree
from chartgen.values.source import Source


class Pairing(NamedTuple):
    """An installation, and the manifests that are checked against it."""

    installation: Installation
    # the names of the manifest files; None for all
    files: Set[str] | None = None


class ManifestReport(NamedTuple):
    """The findings about a set of manifests."""

    findings: Sequence[Finding]
    # the codes of the checks that were skipped because they need unknown values
    skipped: frozenset[str]


def check_manifest_set(manifests: ManifestSet, pairings: Iterable[Pairing], selection: Selection) -> ManifestReport:
    """Check manifests against each installation, and report syntax errors and unused ignore comments as well."""
    results = [check_groups(manifests.groups, installation, files) for installation, files in pairings]
    skipped = frozenset(code for result in results for code in result.skipped)
    selector = ManifestSelector(manifests.files, selection)
    findings = selector.select(entry for result in results for entry in result.findings)
    findings += (error for file in manifests.files for error in file.findings)
    if not skipped:
        findings += selector.check_ignore_comments()
    errors_first = sorted(findings, key=lambda finding: finding.severity != "error")
    return ManifestReport(limit_findings(errors_first), skipped)


def downgrade_to_warning(finding: Finding) -> Finding:
    return replace(finding, weight="unwise") if finding.severity == "error" else finding


class ManifestSelector:
    """A filter for findings that applies a selection and the ignore comments in manifest files."""

    def __init__(self, files: Iterable[ManifestFile], selection: Selection) -> None:
        self._default = Selector(selection, ())
        self._by_file = {
            file.name: _create_file_selector(file, selection)
            for file in files
            if any(comments.MARKER in document.text for document in file.documents)
        }
        # the comments in a deployment tool's file may be about values
        self._mixed_files = {file.name for file in files if any(object_.is_installer for object_ in file.objects)}

    def select(self, entries: Iterable[ObjectFinding]) -> list[Finding]:
        """Return the findings that are not ignored, with secrets redacted. Of equal findings, keep the most severe."""
        distinct: dict[object, ObjectFinding] = {}
        for entry in entries:
            finding = entry.finding
            key = (finding.code, finding.spans[0], finding.message.removeprefix(str(entry.object)))
            if key not in distinct or (finding.severity == "error" and distinct[key].finding.severity != "error"):
                distinct[key] = entry
        by_object: dict[MeshObject, list[Finding]] = defaultdict(list)
        for entry in filter(self._is_selected, distinct.values()):
            by_object[entry.object].append(entry.finding)
        return [
            finding
            for object_, findings in by_object.items()
            for finding in redact_findings(findings, data=[object_.data])
        ]

    def _is_selected(self, entry: ObjectFinding) -> bool:
        object_, finding = entry.object, entry.finding
        selector = self._by_file.get(finding.spans[0].source)
        if selector is None:
            return self._default.record_and_select(finding)
        # a comment on a parent key applies as well
        parents = {path: object_.locate(path[len(object_.root) :]) for path in tree.iter_ancestors(finding.path)}
        own_parents = {path: span for path, span in parents.items() if span.source == finding.spans[0].source}
        selector.sources = [Source(finding.spans[0].source, None, own_parents)]
        return selector.record_and_select(finding)

    def check_ignore_comments(self) -> Iterator[Finding]:
        """Yield warnings about invalid and unused ignore comments. Call `select` first."""
        for name, selector in self._by_file.items():
            if name not in self._mixed_files:
                yield from filter(self._default.record_and_select, selector.check_ignore_comments(has_chart=True))


def _create_file_selector(file: ManifestFile, selection: Selection) -> Selector:
    parsed = [_parse_comments(document) for document in file.documents if comments.MARKER in document.text]
    ignores = [ignore for of_document, _ in parsed for ignore in of_document]
    return Selector(selection, (), ignores, [warning for _, invalid in parsed for warning in invalid])


def _parse_comments(document: Document) -> tuple[list[comments.IgnoreComment], list[Finding]]:
    """Return a document's ignore comments and the warnings about malformed ones, with the lines of its file."""
    ignores, invalid = comments.parse_ignore_comments(Source(document.name, None, lines=document.text.split("\n")))
    shifted = [
        ignore._replace(line=ignore.line and ignore.line + document.line_offset, span=document.shift_span(ignore.span))
        for ignore in ignores
    ]
    return shifted, [*map(document.shift_finding, invalid)]
