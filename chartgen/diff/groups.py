"""Group the charts that a branch changes. Charts with the same change share a table row, most severe first."""

import json
import re
import shlex
from collections.abc import Iterator, Sequence
from typing import Any, Literal, NamedTuple

from chartgen.diff import comment, gate
from chartgen.diff.difference import CONSEQUENCE_LABELS, NEEDS_OPERATOR, UpgradeDiff
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, KeyPath, format_path, has_errors, truncate_text
from chartgen.impact.consequences import CONSEQUENCES, Consequence
from chartgen.secrets.conceal import redact_for_publishing
from chartgen.secrets.redact import redact_change
from chartgen.values import tree
from chartgen.values.user_text import escape_markdown, format_code_block, format_code_cell, format_code_span

ChartStatus = Literal["changed", "new", "removed", "wrong", "unknown"]
_OUTCOMES = {
    "new": "new chart",
    "removed": "removed from chartgen.yaml; uninstalling it loses data",
    "wrong": "has errors",
    "unknown": "cannot be compared",
}
# the maximum number of charts and of values listed in a row
_MAX_NAMES, _MAX_VALUES = 3, 3
_MAX_VALUE_LENGTH = 160


class ChartChange(NamedTuple):
    """A change to one chart in chartgen.yaml."""

    name: str
    what: ChartStatus
    consequence: Consequence = "nothing"
    # false if the API server will store identical objects
    is_changed: bool = True
    # the consequence of the upgrade, with the reason if the upgrade is harmful or needs an operator
    verdict: str = ""
    # the required version bump, or "unchanged"
    version: str = ""
    # the values that differ, such as `server.replicas: 3 → 5`
    changed_values: tuple[str, ...] = ()
    # the chart's diff in the requested output format
    details: Any = None
    # the name of a removed chart that had the same values files, or ""
    old_name: str = ""

    @property
    def outcome(self) -> str:
        """What happens to a Helm release of the chart, in a few words."""
        if self.old_name:
            return f"renamed from {self.old_name}; as an upgrade, {self.verdict}"
        return self.verdict or _OUTCOMES[self.what]


def summarize_chart_change(name: str, difference: UpgradeDiff, changed_values: tuple[str, ...]) -> ChartChange:
    """Summarize a chart's diff for the table of changed charts."""
    verdict, version = _format_verdict(difference), difference.bump or "unchanged"
    is_changed = gate.has_stored_changes(difference)
    return ChartChange(name, "changed", difference.consequence, is_changed, verdict, version, changed_values)


def _format_verdict(difference: UpgradeDiff) -> str:
    """Format the consequence of an upgrade, with the reason if the upgrade is harmful or needs an operator."""
    worst = difference.consequence
    label = CONSEQUENCE_LABELS[worst]
    if harm := difference.harm_reason:
        labels = (advice.label for advice in difference.advice if (advice.consequence, advice.reason) == (worst, harm))
        return f"{next(labels, '') or label}: {harm}"
    return f"{label}; {NEEDS_OPERATOR}: {reason}" if (reason := difference.operator_reason) else label


def abbreviate_revision(since: str) -> str:
    """Shorten the argument of --changed-since for display: drop `..HEAD` and abbreviate a commit hash."""
    name = since.removesuffix("..HEAD").rstrip(".")
    return name[:12] if re.fullmatch("[0-9a-f]{40,}", name) else name


def list_changed_values(new: ReleaseState, old: ReleaseState) -> tuple[str, ...]:
    """Format each value that differs, such as `server.replicas: 3 → 5`, with secrets redacted."""
    before, after = old.values or {}, new.values or {}

    def format_change(path: KeyPath, value: Any) -> str:
        sides = redact_change(tree.get_value(before, path), value, path)
        return " → ".join(json.dumps(redact_for_publishing(side, path), ensure_ascii=False) for side in sides)

    return tuple(
        f"{format_path(path)}: {format_change(path, value)}"
        for path, value in tree.collect_leaves(tree.diff_from_defaults(after, before)).items()
        if path
    )


def group_charts(charts: Sequence[ChartChange]) -> list[list[ChartChange]]:
    """Group the charts that change in the same way, most severe first."""
    groups: dict[Any, list[ChartChange]] = {}
    for chart in charts:
        groups.setdefault((chart.what, chart.outcome, chart.version, chart.changed_values), []).append(chart)
    return sorted(groups.values(), key=lambda group: (_get_severity_rank(group[0]), -len(group)))


def _get_severity_rank(chart: ChartChange) -> int:
    """Return a sort key that puts charts with errors first, then incomparable charts, then the rest by consequence."""
    return {"wrong": -2, "unknown": -1}.get(chart.what, CONSEQUENCES.index(chart.consequence))


def iter_table_rows(charts: Sequence[ChartChange]) -> Iterator[tuple[str, str, str, str]]:
    """Yield the chart names, outcome, changed values and version bump of each group."""
    for group in group_charts(charts):
        names = ", ".join(chart.name for chart in group[:_MAX_NAMES])
        more = f" and {len(group) - _MAX_NAMES} more" if len(group) > _MAX_NAMES else ""
        first = group[0]
        others = len(first.changed_values) - _MAX_VALUES
        listed = ", ".join(truncate_text(value, _MAX_VALUE_LENGTH) for value in first.changed_values[:_MAX_VALUES])
        yield names + more, first.outcome, listed + (f" and {others} more" if others > 0 else ""), first.version


def format_groups_comment(charts: Sequence[ChartChange], findings: Sequence[Finding], since: str) -> str:
    """Format the table of changed charts as a pull request comment.

    The details of one chart per group follow the table, up to the comment size limit.
    """
    if not charts and has_errors(findings):
        return comment.format_failure_comment(findings)
    problems = "".join(f"{line}\n" for line in comment.format_problem_lines(findings))
    if not charts:
        revision = format_code_span(abbreviate_revision(since))
        return f"### No chart changes\n\n{problems}No chart has changed since {revision}.\n"
    count = "1 chart changed" if len(charts) == 1 else f"{len(charts)} charts changed"
    text = f"### {count}\n\n{problems}| charts | impact | changed values | version bump |\n|---|---|---|---|\n"
    command = f"chartgen diff --changed-since {shlex.quote(since)}"
    table = [*iter_table_rows(charts)]
    for index, (names, outcome, cause, version) in enumerate(table):
        cells = (
            escape_markdown(names),
            f"**{comment.escape_table_cell(outcome)}**",
            format_code_cell(cause) if cause else "",
            version,
        )
        row = f"| {' | '.join(cells)} |\n"
        if len(text) + len(row) > comment.MAX_COMMENT_LENGTH:
            return text + _format_command_note(
                f"{len(table) - index} more rows were omitted. To see all rows, run:", command
            )
        text += row
    for first, *_ in group_charts(charts):
        if first.details is not None:
            details = f"\n<details><summary>{escape_markdown(first.name)}</summary>\n\n{first.details}\n</details>\n"
            if len(text) + len(details) > comment.MAX_COMMENT_LENGTH:
                return text + _format_command_note("For the details, run:", f"{command} --chart {first.name} -v")
            text += details
    return text


def _format_command_note(note: str, command: str) -> str:
    return "\n".join(["", note, "", *format_code_block([command], "sh"), ""])


def serialize_charts(charts: Sequence[ChartChange]) -> list[dict[str, Any]]:
    """Serialize the chart changes for JSON output."""
    return [
        {
            "name": chart.name,
            "what": chart.what,
            "settings": [*chart.changed_values],
            **({"difference": chart.details} if chart.details is not None else {}),
            **({"renamedFrom": chart.old_name} if chart.old_name else {}),
        }
        for chart in charts
    ]
