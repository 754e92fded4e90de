"""Writes the differences between two states of a release as a comment in Markdown for pull requests."""

import re
from collections.abc import Iterable, Iterator, Sequence
from html import escape

from chartgen.changes.consequences import worst_first
from chartgen.changes.effects import Impact
from chartgen.changes.steps import Step
from chartgen.diff.difference import WORDS, Difference, causes_text, counted, lines_between, summary
from chartgen.findings import Finding
from chartgen.values.user_text import block, code, plain, visible

# a comment on GitHub has at most 65,536 characters; this leaves room for a few lines around the text
MAX_COMMENT = 64_000
_MAX_PROBLEMS, _MAX_SENTENCE_LENGTH = 20, 1_500
_CODE_SPAN = re.compile(r"`([^`]+)`")
# findings that limit what a comparison is worth
_CAVEATS = ("no-merge-base", "no-release", "nothing-checked", "old-values-wrong")


def markdown(difference: Difference, *, spelling: bool = False, findings: Sequence[Finding] = ()) -> str:
    """The differences for a pull request: a table of objects, and the details of each one to unfold.

    If it is too long for a comment on GitHub, details are left out, and a line says so.
    """
    result, *more = summary(difference, spelling=spelling)
    title = f"### {_escape(difference.old)} → {_escape(difference.new)}"
    head = [title, "", *list_problems(findings), f"**{result}**", *map(format_sentence, more), ""]
    for advice in worst_first(difference.advice):
        words = advice.words or WORDS[advice.consequence]
        head += [f"**Consul, {format_sentence(advice.about)}: {words}.** {format_sentence(advice.reason)}", ""]
        head += [line for number, step in enumerate(advice.steps, 1) for line in _format_step(number, step)]
        head += ["", f"<sub>{advice.source}</sub>", ""]
    impacts = worst_first(difference.shown(spelling=spelling))
    details = [_folded(impact, spelling) for impact in impacts if impact.change.what == "changed"]
    room = MAX_COMMENT - len("\n".join(head))
    left_out = []
    if impacts:
        table = [_row(impact) for impact in impacts]
        rows = _fitting(table, room)
        if len(rows) < len(table):
            left_out.append(counted(len(table) - len(rows)))
        room -= len("\n".join(rows))
        head += ["| | object | what happens | from |", "|---|---|---|---|", *rows, ""]
    fitting = _fitting(details, room)
    if len(fitting) < len(details):
        left_out.append(f"the details of {counted(len(details) - len(fitting))}")
    if left_out:
        fitting.append(
            f"This is too long for a comment on GitHub. Left out: {', '.join(left_out)}. Run `chartgen diff` in a terminal to "
            "see everything."
        )
    return "\n".join([*head, *fitting]).rstrip("\n") + "\n"


def format_failure(findings: Sequence[Finding]) -> str:
    """Format the comment for a comparison that could not be made."""
    return "\n".join(["### The effect of this change is unknown", "", *list_problems(findings)])


def list_problems(findings: Sequence[Finding]) -> list[str]:
    """Return the lines of a list of errors and caveats, followed by an empty line; no lines if there are none."""
    problems = [finding for finding in findings if finding.severity == "error" or finding.code in _CAVEATS]
    lines = []
    for finding in problems[:_MAX_PROBLEMS]:
        # the location of a flag is the flag with its value, which may be secret
        location = "".join(f"{code(str(span))}: " for span in finding.spans[:1] if not span.source.startswith("--"))
        sentence = finding.message + (f"; {finding.hint}" if finding.hint else "")
        lines.append(f"- **{finding.severity}**: {location}{format_sentence(sentence)}")
    if len(problems) > _MAX_PROBLEMS:
        lines.append(f"- and {len(problems) - _MAX_PROBLEMS} more")
    return [*lines, ""] if lines else []


def format_sentence(text: str) -> str:
    """Escape a sentence that may quote users' values. Its `code spans` stay; other markup and mentions have no effect."""
    pieces = _CODE_SPAN.split(truncate(text, _MAX_SENTENCE_LENGTH).replace("\n", " "))
    # a code span that touches the previous one would merge with it, and expose its content
    return "".join(code(piece) if number % 2 else _escape(piece) or " " for number, piece in enumerate(pieces)).strip()


def format_cell(text: str) -> str:
    """Escape a sentence for a table cell, where even code must not contain a bare `|`."""
    return re.sub(r"(?<!\\)\|", r"\\|", format_sentence(text))


def truncate(text: str, length: int) -> str:
    """Cut a text to at most this many characters."""
    return text if len(text) <= length else f"{text[: length - 1]}…"


def _escape(text: str) -> str:
    escaped = plain(text.replace("\\", "\\\\").replace("&", "&amp;"))
    # a zero-width space keeps GitHub and GitLab from notifying a user
    return re.sub(r"(?<![A-Za-z0-9])@(?=\w)", "@&#8203;", escaped)


def _format_step(number: int, step: Step) -> Iterator[str]:
    """Yield a step as a list item, with its commands in a code block and its edits in a nested list."""
    yield f"{number}. {format_sentence(step.text)}"
    details = [
        *(block(step.commands, "sh") if step.commands else ()),
        *(f"- {format_sentence(str(edit))}" for edit in step.edits),
    ]
    yield from (" " * len(f"{number}. ") + line for line in details)


def _row(impact: Impact) -> str:
    change = impact.change
    of_fields = dict.fromkeys(cause for field in change.fields if field.meaning for cause in field.causes)
    causes = _escape(causes_text(change.causes or of_fields))
    reason = format_cell(impact.effects[0].reason)
    what = f"**{WORDS[impact.consequence]}**" + (f": {reason}" if reason else "")
    return f"| {change.what} | {_escape(change.title)} | {what} | {causes} |"


def _fitting(texts: Iterable[str], room: int) -> list[str]:
    """The texts that fit into so many characters."""
    fitting = []
    for text in texts:
        if len(text) < room:
            fitting.append(text)
            room -= len(text) + 1
    return fitting


def _folded(impact: Impact, spelling: bool) -> str:
    change = impact.change
    title = f"<details><summary>{escape(visible(change.title))}: {WORDS[impact.consequence]}</summary>"
    ways: list[str] = []
    for effect in impact.effects:
        if effect.way:
            ways.append(f"{format_sentence(effect.reason)}. Workaround: {format_sentence(effect.way)}.\n")
            ways += [*block(effect.commands, "sh"), ""] if effect.commands else []
    body: list[str] = []
    for each in change.fields:
        if spelling or each.meaning:
            cause = causes_text(each.causes)
            body.append(f"@@ {each.place}{f'  # {cause}' if cause else ''} @@")
            body += lines_between(each.old, each.new)
    lines = block(body or ["only the formatting differs"], "diff")
    return "\n".join([title, "", *ways, *lines, "", "</details>", ""])
