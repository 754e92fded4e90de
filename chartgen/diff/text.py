"""Writes the differences between two states of a release for a terminal.

First comes the answer in a few lines, then what to do before and after the upgrade, then a line for each object. The fields that
differ come with `details`, or for the objects that are named.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from typing import Any

from chartgen.changes.changes import Cause, Change, FieldChange
from chartgen.changes.consequences import Effect, worst_first
from chartgen.changes.effects import HARMFUL, Impact
from chartgen.changes.steps import Advice, Step
from chartgen.diff.difference import WORDS, Difference, causes_text, group_version_steps, lines_between, summary
from chartgen.report.terminal import Paint, painter
from chartgen.values.user_text import visible

# ANSI codes
_COLOURS = {"refused": "31;1", "loses-data": "31;1", "restarts": "33;1", "reloads": "36", "nothing": "2"}
_SIGNS = {"added": "+", "removed": "-", "changed": "~"}
_SIGN_COLOURS = {"added": "32", "removed": "31", "changed": "33"}
_SAME = {"spelling": " (different formatting)", "stored": " (the same to the API server)", "meaning": ""}
_MAX_INLINE = 60
_MAX_TITLE = 72
# how many harmful changes, effects that need an operator, and workloads the answer names
_MAX_HARMS, _MAX_WARNINGS, _MAX_WORKLOADS = 2, 3, 3


def text(
    difference: Difference,
    *,
    details: bool = False,
    objects: Collection[str] = (),
    spelling: bool = False,
    colour: bool = False,
    width: int = 120,
) -> str:
    """The differences for a terminal, the worst ones first.

    `details` adds the fields that differ and the sources. `objects` are names such as `Service/consul-ui`, or globs, of objects
    whose fields are shown in any case.
    """
    paint = painter(colour)
    result, *notes = summary(difference, spelling=spelling)
    impacts = worst_first(difference.shown(spelling=spelling))
    full = [impact for impact in impacts if details or _is_named(impact.change, objects)]
    short = [impact for impact in impacts if impact not in full]
    if any(impact.change.what == "changed" for impact in short):
        notes.insert(0, "-v shows the fields that differ, and --object NAME those of one object.")
    blocks = [
        [paint(result, "1"), *_answer(impacts, paint)],
        *(
            [*_advice_lines(each, paint, details)]
            for each in worst_first(difference.advice)
            if details or not each.release
        ),
        *([] if details else _format_version_steps(difference.advice, paint)),
        [*_rows(short, paint)],
        *([*_object_lines(impact, spelling, paint, width)] for impact in full),
        notes,
    ]
    return "\n\n".join("\n".join(lines) for lines in blocks if lines) + "\n"


def _is_named(change: Change, names: Collection[str]) -> bool:
    """Whether a change is of an object with one of these names, with or without its kind."""
    of_object = (change.title.lower(), change.name.lower())
    return any(fnmatchcase(each, name.lower()) for name in names for each in of_object)


def _answer(impacts: Sequence[Impact], paint: Paint) -> Iterator[str]:
    """What is refused or lost, with its workaround, what needs an operator, and the pods that restart."""
    harmful = [impact for impact in impacts if impact.consequence in HARMFUL]
    for impact in harmful[:_MAX_HARMS]:
        yield f"  {paint('!', _COLOURS[impact.consequence])} {impact.change.title}: {impact.effects[0].reason}"
        yield from _format_workaround(impact.effects[0], "    ", paint)
    if len(harmful) > _MAX_HARMS:
        yield f"  {paint('!', '31;1')} {len(harmful) - _MAX_HARMS} more, marked below"
    # the sentence about a restart includes these effects
    warnings = [
        f"{impact.change.title}: {effect.reason}"
        for impact in impacts
        for effect in impact.effects
        if effect.needs_operator and impact.consequence in ("reloads", "nothing")
    ]
    if len(warnings) > _MAX_WARNINGS:
        warnings[_MAX_WARNINGS:] = [f"{len(warnings) - _MAX_WARNINGS} more; -v shows them"]
    yield from (f"  {paint('!', _COLOURS['restarts'])} {warning}" for warning in warnings)
    # the servers come first
    restarted = sorted(
        (impact for impact in impacts if impact.consequence == "restarts"),
        key=lambda impact: impact.change.kind != "StatefulSet",
    )
    for impact in restarted[:_MAX_WORKLOADS]:
        yield f"  {paint('→', _COLOURS['restarts'])} {impact.change.title}: {impact.sentence}"
    if others := ", ".join(impact.change.title for impact in restarted[_MAX_WORKLOADS:]):
        yield f"  {paint('→', _COLOURS['restarts'])} also the pods of {others}"


def _advice_lines(advice: Advice, paint: Paint, details: bool) -> Iterator[str]:
    yield f"{paint(advice.about, '1')}: {paint(advice.words or WORDS[advice.consequence], _COLOURS[advice.consequence])}"
    yield f"  {visible(advice.reason)}"
    for number, step in enumerate(advice.steps, 1):
        yield from _format_step(step, "    ", f"{number}.", paint)
    if details:
        yield paint(f"  ({advice.source})", "2")


def _format_version_steps(advice: Sequence[Advice], paint: Paint) -> Iterator[list[str]]:
    for title, steps in group_version_steps(advice):
        yield [paint(title, "1"), *(line for step in steps for line in _format_step(step, "  ", "-", paint))]


def _format_step(step: Step, indent: str, marker: str, paint: Paint) -> Iterator[str]:
    """Yield a step's text, then each command and each edit on its own line."""
    yield f"{indent}{paint(marker, '36')} {visible(step.text)}"
    inner = " " * (len(indent) + len(marker) + 3)
    yield from (f"{inner}{visible(command)}" for command in step.commands)
    yield from (f"{inner}- {visible(str(edit))}" for edit in step.edits)


def _format_workaround(effect: Effect, indent: str, paint: Paint) -> Iterator[str]:
    if effect.way:
        yield f"{indent}{paint('workaround:', '36')} {effect.way}{':' if effect.commands else ''}"
        yield from (f"{indent}  {visible(command)}" for command in effect.commands)


def _rows(impacts: Sequence[Impact], paint: Paint) -> Iterator[str]:
    titles = [f"{_SIGNS[impact.change.what]} {impact.change.title}" for impact in impacts]
    width = min(max(map(len, titles), default=0), _MAX_TITLE)
    for impact, title in zip(impacts, titles, strict=True):
        change = impact.change
        fields = [each for each in change.fields if each.meaning]
        words = paint(f"{WORDS[impact.consequence]:<{len(WORDS['nothing'])}}", _COLOURS[impact.consequence])
        only = ""
        if len(fields) == 1 and _is_short(fields[0]) and len(fields[0].place) < _MAX_INLINE:
            only = f"  {_field(fields[0], paint)}"
        causes = change.causes or dict.fromkeys(cause for each in fields for cause in each.causes)
        yield f"{paint(f'{title:<{width}}', _SIGN_COLOURS[change.what])}  {words}{only}{_comment(causes, paint)}".rstrip()


def _comment(causes: Iterable[Cause], paint: Paint) -> str:
    """The causes of a difference at the end of its line."""
    text = causes_text(causes)
    return paint(f"  # {text}", "2") if text else ""


def _object_lines(impact: Impact, spelling: bool, paint: Paint, width: int) -> Iterator[str]:
    change = impact.change
    title = paint(f"{_SIGNS[change.what]} {change.title}", _SIGN_COLOURS[change.what] + ";1")
    namespace = f" in {change.namespace}" if change.namespace else ""
    words = paint(WORDS[impact.consequence], _COLOURS[impact.consequence])
    yield f"{title}{namespace}: {words}{_comment(change.causes, paint)}"
    for effect in impact.effects:
        if effect.reason:
            mark = "!" if effect.consequence in HARMFUL else "→"
            yield f"    {paint(mark, _COLOURS[effect.consequence])} {effect.reason}"
            yield from _format_workaround(effect, "      ", paint)
    shown = [each for each in change.fields if spelling or each.meaning]
    if change.what == "changed" and not shown:
        fields = [str(each.path[-1]) for each in change.fields if each.weight == "spelling"]
        is_checksum = all("checksum" in field for field in fields)
        what = "the checksum of its configuration" if is_checksum else "the formatting"
        yield f"    only {what} differs; --spelling shows it"
    for each in shown:
        after = _SAME[each.weight] + _comment(each.causes, paint)
        if _is_short(each):
            yield f"    {_field(each, paint)}{after}"
            continue
        yield f"    {each.place}:{after}"
        for line in map(visible, lines_between(each.old, each.new)):
            shown_line = line if len(line) <= width - 6 else line[: width - 7] + "…"
            yield "      " + paint(shown_line, {"+": "32", "-": "31"}.get(line[:1], "2"))


def _field(each: FieldChange, paint: Paint) -> str:
    """A field with a short value, such as `spec.replicas: 3 → 5`."""
    old, new = (
        paint("none", "2") if value is None else paint(visible(_one_line(value)), colour)
        for value, colour in ((each.old, "31"), (each.new, "32"))
    )
    return f"{each.place}: {old} → {new}"


def _is_short(each: FieldChange) -> bool:
    """Whether both values fit into one line: texts, numbers, and empty maps and lists."""
    if any(isinstance(value, str) and "\n" in value for value in (each.old, each.new)):
        return False
    texts = [_one_line(value) for value in (each.old, each.new)]
    return all(len(text) <= _MAX_INLINE and (text[:1] not in ("{", "[") or len(text) < 3) for text in texts)


def _one_line(value: Any) -> str:
    return value if isinstance(value, str) and value.isprintable() and value else json.dumps(value, ensure_ascii=False)
