"""What several report formats share: the order of findings, a finding as one sentence, its line in a file."""

from collections.abc import Iterable, Sequence
from pathlib import Path

from chartgen.findings import Finding, Span, dotted

_MAX_PARTS = 12
_MAX_CHARTS = 6


def by_place(findings: Sequence[Finding]) -> list[Finding]:
    """The findings sorted by file and line. Findings without a place come first, notes last."""

    def place(finding: Finding) -> tuple[bool, str, int, int, str]:
        span = finding.spans[0] if finding.spans else Span("", 0, 0)
        return finding.severity == "note", span.source, span.line, span.column, finding.code

    return sorted(findings, key=place)


def sentence(finding: Finding) -> str:
    """A finding without its place, in one line of text."""
    details = [*labelled_details(finding), *parts(finding), *charts(finding)]
    return finding.message + "".join(f"; {label}: {detail}" for label, detail in details)


def labelled_details(finding: Finding) -> list[tuple[str, str]]:
    """(label, text) of what was found, what was expected and the hint, as far as the finding has them."""
    details = (("found", finding.found), ("expected", finding.expected), ("hint", finding.hint))
    return [(label, detail) for label, detail in details if detail]


def parts(finding: Finding) -> list[tuple[str, str]]:
    """(path and line, hint) of the first parts of a finding. Parts that can simply be removed are left out."""
    needing_work = [part for part in finding.parts if part.weight != "unwise"]
    rows = [
        (dotted(part.path) + (f" (line {part.spans[0].line})" if part.spans else ""), part.hint)
        for part in needing_work[:_MAX_PARTS]
    ]
    more = len(needing_work) - _MAX_PARTS
    return [*rows, (f"{more} more", "the JSON report has them")] if more > 0 else rows


def charts(finding: Finding) -> list[tuple[str, str]]:
    """(label, names) of the charts that a finding affects, if several charts are checked."""
    names = finding.charts
    if len(names) < 2:
        return [("chart", name) for name in names]
    shown = ", ".join(names[:_MAX_CHARTS]) + (", …" if len(names) > _MAX_CHARTS else "")
    return [("affects", f"{len(names)} charts: {shown}")]


def is_file(span: Span) -> bool:
    """Whether a place is in a file, and not in a flag, standard input or a Python mapping."""
    return not span.source.startswith(("--", "<"))


class _Shown(Finding):
    """A finding with the line of a file at which reports show it."""

    shown_at: Span | None = None


def with_lines(findings: Iterable[Finding], files: Sequence[str]) -> list[Finding]:
    """Gives each finding that is in no file a line in one, because some report formats need it.

    A finding about `--set`, for example, is shown at the first line of the first file. A note is shown at the first error of its
    chart.
    """
    all_findings, shown = [*findings], list[Finding]()
    first_line = next((Span(file, 1, 1) for file in files if file != "-"), None)
    errors = [finding for finding in all_findings if finding.severity == "error"]
    for finding in all_findings:
        noted = errors if finding.severity == "note" else ()
        causes = (error for error in noted if not finding.charts or finding.charts[0] in error.charts)
        spans = (span for each in (finding, *causes) for span in each.spans if is_file(span))
        one = _Shown(*finding)
        one.shown_at = next(spans, first_line)
        shown.append(one)
    return shown


def line(finding: Finding) -> Span:
    """The line at which a report shows a finding. If there is no file at all, the report names a file `values`."""
    shown_at = finding.shown_at if isinstance(finding, _Shown) else None
    return next(filter(is_file, finding.spans), None) or shown_at or Span("values", 1, 1)


def sentence_with_flag(finding: Finding) -> str:
    """The sentence of a finding with the flag that it is about, for reports in which only a file can be the place."""
    text = sentence(finding)
    if not finding.spans or is_file(finding.spans[0]):
        return text
    return f"{text}; in: {finding.spans[0].source}"


def relative(source: str) -> str:
    """The path of a file with forward slashes, relative to the current folder if it is below it."""
    path = Path(source)
    if path.is_absolute() and path.is_relative_to(Path.cwd()):
        path = path.relative_to(Path.cwd())
    return path.as_posix()
