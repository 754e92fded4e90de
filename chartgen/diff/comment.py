"""Format the differences between two states of a Helm release as a Markdown comment for pull requests."""

import re
from collections.abc import Iterable, Iterator, Sequence
from html import escape

from chartgen.diff.difference import (
    CONSEQUENCE_LABELS,
    UpgradeDiff,
    diff_lines,
    format_causes,
    format_object_count,
    summarize_diff,
)
from chartgen.findings import Finding, truncate_text
from chartgen.impact.consequences import sort_by_severity
from chartgen.impact.effects import Impact
from chartgen.impact.steps import Step
from chartgen.secrets.conceal import has_unpublishable_value, redact_free_form_line
from chartgen.values.user_text import escape_markdown, format_code_block, format_code_span, replace_nonprintable

# a GitHub comment has at most 65,536 characters; this leaves room for a few lines around the text
MAX_COMMENT_LENGTH = 64_000
_MAX_PROBLEMS, _MAX_SENTENCE_LENGTH = 20, 1_500
# the characters for the steps of one piece of advice
_MAX_STEPS_LENGTH = 16_000
_FULL_OUTPUT_HINT = "Run `chartgen diff` in a terminal for the full output."
_CODE_SPAN = re.compile(r"`([^`]+)`")
# findings that make a comparison less reliable
_CAVEAT_CODES = ("no-merge-base", "no-release", "nothing-checked", "old-values-wrong")


def format_diff_comment(difference: UpgradeDiff, *, spelling: bool = False, findings: Sequence[Finding] = ()) -> str:
    """Format the differences as a table of objects, with collapsible details for each changed object.

    Rows and details that exceed GitHub's comment size limit are omitted, with a notice.
    """
    result, *notes = summarize_diff(difference, spelling=spelling)
    title = f"### {_escape_comment_text(difference.old)} → {_escape_comment_text(difference.new)}"
    head = [title, "", *format_problem_lines(findings), f"**{result}**", *map(escape_markdown_sentence, notes), ""]
    for advice in sort_by_severity(difference.advice):
        label = advice.label or CONSEQUENCE_LABELS[advice.consequence]
        head += [
            f"**Consul, {escape_markdown_sentence(advice.about)}: {label}.** {escape_markdown_sentence(advice.reason)}",
            "",
        ]
        head += _format_steps(advice.steps)
        head += ["", f"<sub>{advice.source}</sub>", ""]
    impacts = sort_by_severity(difference.select_visible_impacts(spelling=spelling))
    details = [_format_impact_details(impact, spelling) for impact in impacts if impact.change.what == "changed"]
    remaining = MAX_COMMENT_LENGTH - len("\n".join(head))
    omitted = []
    if impacts:
        table = [_format_impact_row(impact) for impact in impacts]
        rows = _select_fitting_blocks(table, remaining)
        if len(rows) < len(table):
            omitted.append(format_object_count(len(table) - len(rows)))
        remaining -= len("\n".join(rows))
        head += ["| | object | impact | cause |", "|---|---|---|---|", *rows, ""]
    fitting = _select_fitting_blocks(details, remaining)
    if len(fitting) < len(details):
        omitted.append(f"the details of {format_object_count(len(details) - len(fitting))}")
    if omitted:
        fitting.append(f"Omitted to fit GitHub's comment size limit: {', '.join(omitted)}. {_FULL_OUTPUT_HINT}")
    return "\n".join([*head, *fitting]).rstrip("\n") + "\n"


def format_failure_comment(findings: Sequence[Finding]) -> str:
    """Format a pull request comment for a failed comparison."""
    return "\n".join(["### The impact of this change is unknown", "", *format_problem_lines(findings)])


def format_problem_lines(findings: Sequence[Finding]) -> list[str]:
    """Format the errors, and the findings that make a comparison less reliable, as the lines of a Markdown list."""
    problems = [finding for finding in findings if finding.severity == "error" or finding.code in _CAVEAT_CODES]
    lines = []
    for finding in problems[:_MAX_PROBLEMS]:
        # the location of a flag is the flag with its value, which may be secret
        location = "".join(
            f"{format_code_span(str(span))}: " for span in finding.spans[:1] if not span.source.startswith("--")
        )
        sentence = finding.message + (f"; {finding.hint}" if finding.hint else "")
        lines.append(f"- **{finding.severity}**: {location}{escape_markdown_sentence(sentence)}")
    if len(problems) > _MAX_PROBLEMS:
        lines.append(f"- and {len(problems) - _MAX_PROBLEMS} more")
    return [*lines, ""] if lines else []


def escape_markdown_sentence(text: str) -> str:
    """Escape a sentence for Markdown. Code spans are kept; other markup and @mentions are disabled."""
    pieces = _CODE_SPAN.split(truncate_text(text, _MAX_SENTENCE_LENGTH).replace("\n", " "))
    # a code span that touches the previous one would merge with it, and expose its content
    return "".join(
        format_code_span(piece) if index % 2 else _escape_comment_text(piece) or " "
        for index, piece in enumerate(pieces)
    ).strip()


def escape_table_cell(text: str) -> str:
    """Escape a sentence for a table cell, where even code must not contain a bare `|`."""
    return re.sub(r"(?<!\\)\|", r"\\|", escape_markdown_sentence(text))


def _escape_comment_text(text: str) -> str:
    """Escape Markdown, HTML entities and @mentions in a string."""
    escaped = escape_markdown(text.replace("\\", "\\\\").replace("&", "&amp;"))
    # a zero-width space keeps GitHub and GitLab from notifying a user
    return re.sub(r"(?<![A-Za-z0-9])@(?=\w)", "@&#8203;", escaped)


def _format_steps(steps: Sequence[Step]) -> Iterator[str]:
    """Yield the lines of a numbered list of steps. Advice about manifests can have more steps than fit."""
    length = 0
    for number, step in enumerate(steps, 1):
        lines = [*_format_step(number, step)]
        length += len("\n".join(lines))
        if length > _MAX_STEPS_LENGTH:
            yield f"{number}. The remaining steps ({len(steps) - number + 1}) are omitted. {_FULL_OUTPUT_HINT}"
            return
        yield from lines


def _format_step(number: int, step: Step) -> Iterator[str]:
    """Yield a step as a list item, with its commands in a code block and its edits in a nested list."""
    yield f"{number}. {escape_markdown_sentence(step.text)}"
    details = [
        *(format_code_block(step.commands, "sh") if step.commands else ()),
        *(f"- {escape_markdown_sentence(str(edit))}" for edit in step.edits),
    ]
    yield from (" " * len(f"{number}. ") + line for line in details)


def _format_impact_row(impact: Impact) -> str:
    """Format a changed object as a Markdown table row with its impact and causes."""
    change = impact.change
    field_causes = dict.fromkeys(cause for field in change.fields if field.changes_behavior for cause in field.causes)
    causes = _escape_comment_text(format_causes(change.causes or field_causes))
    first, *others = impact.effects
    reason = escape_table_cell("; ".join([first.reason, *(other.reason for other in others if other.needs_operator)]))
    outcome = f"**{CONSEQUENCE_LABELS[impact.consequence]}**" + (f": {reason}" if reason else "")
    return f"| {change.what} | {_escape_comment_text(change.title)} | {outcome} | {causes} |"


def _select_fitting_blocks(blocks: Iterable[str], remaining: int) -> list[str]:
    """Return as many blocks as fit in `remaining` characters, skipping any block that is too long."""
    fitting = []
    for text in blocks:
        if len(text) < remaining:
            fitting.append(text)
            remaining -= len(text) + 1
    return fitting


def _format_impact_details(impact: Impact, spelling: bool) -> str:
    """Format an object's workarounds and field diffs as a collapsible `<details>` block."""
    change = impact.change
    label = CONSEQUENCE_LABELS[impact.consequence]
    title = f"<details><summary>{escape(replace_nonprintable(change.title))}: {label}</summary>"
    workarounds: list[str] = []
    for effect in impact.effects:
        if effect.workaround:
            workarounds.append(
                f"{escape_markdown_sentence(effect.reason)}. Workaround: {escape_markdown_sentence(effect.workaround)}.\n"
            )
            workarounds += [*format_code_block(effect.commands, "sh"), ""] if effect.commands else []
    body: list[str] = []
    for field in change.fields:
        if spelling or field.changes_behavior:
            cause = format_causes(field.causes)
            body.append(f"@@ {field.display_path}{f'  # {cause}' if cause else ''} @@")
            is_hidden = has_unpublishable_value([field.old, field.new], field.path)
            body += [
                redact_free_form_line(line, field.path) if is_hidden else line
                for line in diff_lines(field.old, field.new)
            ]
    lines = format_code_block(body or ["only the formatting differs"], "diff")
    return "\n".join([title, "", *workarounds, *lines, "", "</details>", ""])
