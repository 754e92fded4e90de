"""Helpers that report formats share: sorting findings, one-line summaries and file locations."""

import posixpath
from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path

from chartgen.findings import Finding, Span, format_path

_MAX_PARTS = 12
_MAX_CHARTS = 6


def sort_by_location(findings: Sequence[Finding]) -> list[Finding]:
    """Sort findings by file and line. Findings without a location come first, and notes last."""

    def sort_key(finding: Finding) -> tuple[bool, str, int, int, str]:
        span = finding.spans[0] if finding.spans else Span("", 0, 0)
        return finding.severity == "note", span.source, span.line, span.column, finding.code

    return sorted(findings, key=sort_key)


def format_one_line(finding: Finding) -> str:
    """Format a finding as one line, without its location."""
    details = [*list_finding_details(finding), *list_part_hints(finding), *list_affected_charts(finding)]
    return finding.message + "".join(f"; {label}: {detail}" for label, detail in details)


def list_finding_details(finding: Finding) -> list[tuple[str, str]]:
    """Return (label, text) pairs for the finding's non-empty `found`, `expected` and `hint`."""
    details = (("found", finding.found), ("expected", finding.expected), ("hint", finding.hint))
    return [(label, detail) for label, detail in details if detail]


def list_part_hints(finding: Finding) -> list[tuple[str, str]]:
    """Return a (location, hint) pair for each sub-finding in `finding.parts`.

    Sub-findings that are always warnings are omitted, and at most `_MAX_PARTS` are listed.
    """
    serious_parts = [part for part in finding.parts if part.weight != "unwise"]
    rows = [
        (format_path(part.path) + (f" (line {part.spans[0].line})" if part.spans else ""), part.hint)
        for part in serious_parts[:_MAX_PARTS]
    ]
    omitted = len(serious_parts) - _MAX_PARTS
    return [*rows, (f"{omitted} more", "see --format json")] if omitted > 0 else rows


def list_affected_charts(finding: Finding) -> list[tuple[str, str]]:
    """Return a (label, names) pair for the affected charts, or an empty list if the finding lists none."""
    names = finding.charts
    if len(names) < 2:
        return [("chart", name) for name in names]
    listing = ", ".join(names[:_MAX_CHARTS]) + (", …" if len(names) > _MAX_CHARTS else "")
    return [("affects", f"{len(names)} charts: {listing}")]


def is_file_span(span: Span) -> bool:
    """Return whether a span is in a file rather than a flag, standard input or a Python mapping."""
    return not span.source.startswith(("--", "<"))


def attach_fallback_locations(findings: Iterable[Finding], files: Sequence[str]) -> list[Finding]:
    """Attach a fallback file location to each finding, because some report formats require one.

    A finding about `--set`, for example, is shown at the first line of the first file. A note without a file is shown
    at the first error of its chart.
    """
    all_findings, located = [*findings], list[Finding]()
    first_line = next((Span(file, 1, 1) for file in files if file != "-"), None)
    errors = [finding for finding in all_findings if finding.severity == "error"]
    for finding in all_findings:
        candidates = errors if finding.severity == "note" else ()
        causes = (error for error in candidates if not finding.charts or finding.charts[0] in error.charts)
        spans = (span for related in (finding, *causes) for span in related.spans if is_file_span(span))
        located.append(replace(finding, shown_at=next(spans, first_line)))
    return located


def get_report_location(finding: Finding) -> Span:
    """Return the location at which reports show a finding. Without any file, use the placeholder name `values`."""
    return next(filter(is_file_span, finding.spans), None) or finding.shown_at or Span("values", 1, 1)


def format_one_line_with_source(finding: Finding) -> str:
    """Format a finding as one line, appending its source if that is a flag or another non-file input."""
    text = format_one_line(finding)
    if not finding.spans or is_file_span(finding.spans[0]):
        return text
    return f"{text}; in: {finding.spans[0].source}"


def make_relative_path(source: str) -> str:
    """Return a path with forward slashes, relative to the current directory if it is inside it."""
    path = Path(source)
    if path.is_absolute() and path.is_relative_to(Path.cwd()):
        path = path.relative_to(Path.cwd())
    return path.as_posix()


def relocate_finding(finding: Finding, directory: Path) -> Finding:
    """Prefix the file paths in a finding with `directory`."""
    if directory == Path():
        return finding
    spans = [
        span._replace(source=posixpath.normpath((directory / span.source).as_posix())) if is_file_span(span) else span
        for span in finding.spans or (get_report_location(finding),)
    ]
    return replace(
        finding, spans=tuple(spans), parts=tuple(relocate_finding(part, directory) for part in finding.parts)
    )
