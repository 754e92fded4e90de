"""Group the charts that a branch changes. Charts with the same change share a table row, most severe first."""

import json
import re
import shlex
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any, Literal, NamedTuple

from chartgen.diff import comment, gate
from chartgen.diff.difference import WORDS, Difference
from chartgen.diff.state import State
from chartgen.findings import Finding, any_error, dotted
from chartgen.impact.consequences import CONSEQUENCES, Consequence
from chartgen.secrets.redact import redact_change
from chartgen.values import tree
from chartgen.values.user_text import block, code, code_in_cell, plain

What = Literal["changed", "new", "removed", "wrong", "unknown"]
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
    """The change to one chart of chartgen.yaml.

    `settings` are the values that differ, such as `server.replicas: 3 → 5`. `details` is the difference in the output
    format. `old_name` is set if the chart replaces a removed one with the same values files.
    """

    name: str
    what: What
    consequence: Consequence = "nothing"
    is_changed: bool = True
    verdict: str = ""
    version: str = ""
    settings: tuple[str, ...] = ()
    details: Any = None
    old_name: str = ""

    @property
    def outcome(self) -> str:
        """What happens to a Helm release of the chart, in a few words."""
        if self.old_name:
            return f"renamed from {self.old_name}; as an upgrade, {self.verdict}"
        return self.verdict or _OUTCOMES[self.what]


def summarize(name: str, difference: Difference, changed_values: tuple[str, ...]) -> ChartChange:
    """Reduce the difference of a chart to what its row needs."""
    label, harm = WORDS[difference.consequence], difference.harm
    verdict, version = f"{label}: {harm}" if harm else label, difference.bump or "unchanged"
    is_changed = gate.has_changes(difference)
    return ChartChange(name, "changed", difference.consequence, is_changed, verdict, version, changed_values)


def abbreviate(since: str) -> str:
    """Return the argument of --changed-since as a short name for the old state."""
    name = since.removesuffix("..HEAD").rstrip(".")
    return name[:12] if re.fullmatch("[0-9a-f]{40,}", name) else name


def settings(new: State, old: State) -> tuple[str, ...]:
    """Format each value that differs, such as `server.replicas: 3 → 5`, with secrets redacted."""
    before, after = old.values or {}, new.values or {}
    to_json = partial(json.dumps, ensure_ascii=False)
    return tuple(
        f"{dotted(path)}: {' → '.join(map(to_json, redact_change(tree.at(before, path), value, path)))}"
        for path, value in tree.leaves(tree.different(after, before)).items()
        if path
    )


def grouped(charts: Sequence[ChartChange]) -> list[list[ChartChange]]:
    """Group the charts that change in the same way, most severe first."""
    groups: dict[Any, list[ChartChange]] = {}
    for chart in charts:
        groups.setdefault((chart.what, chart.outcome, chart.version, chart.settings), []).append(chart)
    return sorted(groups.values(), key=lambda group: (_rank(group[0]), -len(group)))


def _rank(chart: ChartChange) -> int:
    return {"wrong": -2, "unknown": -1}.get(chart.what, CONSEQUENCES.index(chart.consequence))


def rows(charts: Sequence[ChartChange]) -> Iterator[tuple[str, str, str, str]]:
    """Yield the chart names, outcome, changed values and version bump of each group."""
    for group in grouped(charts):
        names = ", ".join(chart.name for chart in group[:_MAX_NAMES])
        more = f" and {len(group) - _MAX_NAMES} more" if len(group) > _MAX_NAMES else ""
        first = group[0]
        others = len(first.settings) - _MAX_VALUES
        listed = ", ".join(comment.truncate(value, _MAX_VALUE_LENGTH) for value in first.settings[:_MAX_VALUES])
        yield names + more, first.outcome, listed + (f" and {others} more" if others > 0 else ""), first.version


def markdown(charts: Sequence[ChartChange], findings: Sequence[Finding], since: str) -> str:
    """Format the table as a pull request comment, with the details of one chart per group as far as they fit."""
    if not charts and any_error(findings):
        return comment.format_failure(findings)
    problems = "".join(f"{line}\n" for line in comment.list_problems(findings))
    if not charts:
        return f"### No chart changes\n\n{problems}No chart has changed since {code(abbreviate(since))}.\n"
    count = "1 chart changed" if len(charts) == 1 else f"{len(charts)} charts changed"
    text = f"### {count}\n\n{problems}| charts | impact | changed values | version bump |\n|---|---|---|---|\n"
    command = f"chartgen diff --changed-since {shlex.quote(since)}"
    table = [*rows(charts)]
    for index, (names, outcome, cause, version) in enumerate(table):
        cells = (plain(names), f"**{comment.format_cell(outcome)}**", code_in_cell(cause) if cause else "", version)
        row = f"| {' | '.join(cells)} |\n"
        if len(text) + len(row) > comment.MAX_COMMENT:
            return text + _format_command_note(
                f"{len(table) - index} more rows were omitted. To see all rows, run:", command
            )
        text += row
    for first, *_ in grouped(charts):
        if first.details is not None:
            details = f"\n<details><summary>{plain(first.name)}</summary>\n\n{first.details}\n</details>\n"
            if len(text) + len(details) > comment.MAX_COMMENT:
                return text + _format_command_note("For the details, run:", f"{command} --chart {first.name} -v")
            text += details
    return text


def _format_command_note(note: str, command: str) -> str:
    return "\n".join(["", note, "", *block([command], "sh"), ""])


def data(charts: Sequence[ChartChange]) -> list[dict[str, Any]]:
    """Serialize the chart changes for JSON output."""
    return [
        {
            "name": chart.name,
            "what": chart.what,
            "settings": [*chart.settings],
            **({"difference": chart.details} if chart.details is not None else {}),
            **({"renamedFrom": chart.old_name} if chart.old_name else {}),
        }
        for chart in charts
    ]
