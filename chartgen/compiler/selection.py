"""Select the findings to report, based on the command line, the build file and comments in the values."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from itertools import chain
from typing import NamedTuple

from chartgen.findings import Finding, limit_findings
from chartgen.findings.kinds import KINDS
from chartgen.values import comments, tree
from chartgen.values.comments import IgnoreComment
from chartgen.values.source import Source


class Selection(NamedTuple):
    """The finding codes to report, as patterns such as `extra-config-*`."""

    # report only these codes; empty means all codes
    select: tuple[str, ...] = ()
    # the codes to ignore in all files
    ignore: tuple[str, ...] = ()
    # pairs of a file path pattern and the codes to ignore in matching files
    files: tuple[tuple[str, tuple[str, ...]], ...] = ()


@dataclass(eq=False, slots=True)
class Selector:
    """A filter for findings that applies a selection and the `# chartgen: ignore` comments in the sources."""

    selection: Selection
    sources: Sequence[Source]
    ignores: Sequence[IgnoreComment] = ()
    invalid_comments: Sequence[Finding] = ()
    # (comment index, code) for each code that suppressed a finding
    used: set[tuple[int, str]] = field(default_factory=set)
    # the codes of all findings, including suppressed ones
    seen: set[str] = field(default_factory=set)

    def record_and_select(self, finding: Finding) -> bool:
        """Return whether to report a finding, and record its code and the ignore comments that match it.

        Errors that prevent a build are always reported.
        """
        self.seen.add(finding.code)
        if finding.weight == "refused":
            return True
        by_comment = [
            (index, code)
            for index in self._find_ignore_comments(finding)
            for code in self.ignores[index].codes
            if fnmatchcase(finding.code, code)
        ]
        self.used.update(by_comment)
        if by_comment or _matches_code_pattern(finding.code, self.selection.ignore):
            return False
        # notes explain the other findings, so they are always selected
        selected = not self.selection.select or finding.weight == "note"
        if not selected and not _matches_code_pattern(finding.code, self.selection.select):
            return False
        if not finding.spans:
            return True
        file = finding.spans[0].source
        return not any(
            _matches_code_pattern(finding.code, codes) and fnmatchcase(file, pattern)
            for pattern, codes in self.selection.files
        )

    def _find_ignore_comments(self, finding: Finding) -> list[int]:
        """Return the indexes of the comments that apply to a finding's line, a parent key's line or its whole file."""
        if not self.ignores:
            return []
        files = {span.source for span in finding.spans}
        lines = {(span.source, span.line) for span in finding.spans} | {(name, 0) for name in files}
        lines |= {
            (source.name, span.line)
            for source in self.sources
            if source.name in files
            for path in tree.iter_ancestors(finding.path)
            if (span := source.spans.get(path)) is not None
        }
        return [index for index, ignore in enumerate(self.ignores) if (ignore.span.source, ignore.line) in lines]

    def check_ignore_comments(self, *, has_chart: bool) -> Iterator[Finding]:
        """Yield warnings about invalid and unused ignore comments.

        No comment is reported as unused if rules were skipped, because it may be meant for a skipped rule. The same
        holds for comments about objects unless all objects were validated (`has_chart`), and for comments about a
        cluster, because the same values may be installed on several clusters.
        """
        unused = self._report_unused_comments(has_chart) if "rules-wait" not in self.seen else ()
        yield from limit_findings(chain(self.invalid_comments, unused))

    def _report_unused_comments(self, has_chart: bool) -> Iterator[Finding]:
        """Yield a warning for each code in an ignore comment that suppressed no finding."""
        for index, ignore in enumerate(self.ignores):
            for code in ignore.codes:
                about = KINDS[code].about if code in KINDS else None
                if (index, code) in self.used or about == "cluster" or (about == "object" and not has_chart):
                    continue
                is_seen_elsewhere = any(fnmatchcase(seen_code, code) for seen_code in self.seen)
                yield Finding(
                    "ignore-unused",
                    f"unused ignore comment: {code} is not reported here",
                    spans=(ignore.span,),
                    hint="a comment applies to its own line or the next; errors that prevent a build cannot be ignored"
                    if is_seen_elsewhere
                    else "remove the code from the comment; `chartgen rules` lists all codes",
                )


def create_selector(selection: Selection, sources: Sequence[Source]) -> Selector:
    """Create the selector for findings in these sources by parsing their ignore comments."""
    parsed = [comments.parse_ignore_comments(source) for source in sources]
    # several sources can be embedded in one file
    all_ignores = [*dict.fromkeys(ignore for ignores, _ in parsed for ignore in ignores)]
    return Selector(selection, sources, all_ignores, [warning for _, invalid in parsed for warning in invalid])


def _matches_code_pattern(code: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(code, pattern) for pattern in patterns)
