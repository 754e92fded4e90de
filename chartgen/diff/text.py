"""Format the differences between two states of a Helm release for a terminal.

The output has a short summary, the steps before and after the upgrade, and a line for each object. Changed fields are
shown with `details`, or for the selected objects.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from typing import Any

from chartgen.diff.difference import (
    CONSEQUENCE_LABELS,
    UpgradeDiff,
    diff_lines,
    format_causes,
    group_version_steps,
    summarize_diff,
)
from chartgen.impact.consequences import HARMFUL_CONSEQUENCES, Effect, sort_by_severity
from chartgen.impact.effects import Impact
from chartgen.impact.object_diff import Cause, Change, FieldChange
from chartgen.impact.steps import Advice, Step
from chartgen.report.terminal import Paint, make_painter
from chartgen.values.user_text import replace_nonprintable

# ANSI codes
_COLORS = {"refused": "31;1", "loses-data": "31;1", "restarts": "33;1", "reloads": "36", "nothing": "2"}
_SIGNS = {"added": "+", "removed": "-", "changed": "~"}
_SIGN_COLORS = {"added": "32", "removed": "31", "changed": "33"}
_SIGNIFICANCE_NOTES = {"spelling": " (formatting only)", "stored": " (identical on the API server)", "meaning": ""}
_MAX_INLINE = 60
_MAX_TITLE = 72
# the maximum number of harmful changes, effects that need an operator, and workloads in the summary
_MAX_HARMS, _MAX_WARNINGS, _MAX_WORKLOADS = 2, 3, 3


def format_diff(
    difference: UpgradeDiff,
    *,
    details: bool = False,
    objects: Collection[str] = (),
    spelling: bool = False,
    use_color: bool = False,
    width: int = 120,
    has_diff_options: bool = True,
) -> str:
    """Format the differences for a terminal, most severe first.

    `details` adds the changed fields and the documentation sources. `objects` are names such as `Service/consul-ui`, or
    globs, of objects whose fields are always shown.
    """
    paint = make_painter(use_color)
    result, *notes = summarize_diff(difference, spelling=spelling, has_diff_options=has_diff_options)
    impacts = sort_by_severity(difference.select_visible_impacts(spelling=spelling))
    brief: list[Impact] = []
    detailed: list[Impact] = []
    for impact in impacts:
        (detailed if details or _is_object_selected(impact.change, objects) else brief).append(impact)
    if any(impact.change.what == "changed" for impact in brief):
        alternative = ", or --object NAME to show the fields of one object" if has_diff_options else ""
        notes.insert(0, f"Use -v to show the changed fields{alternative}.")
    blocks = [
        [paint(result, "1"), *_format_highlights(impacts, paint)],
        *(
            [*_format_advice(advice, paint, details)]
            for advice in sort_by_severity(difference.advice)
            if details or not advice.consul_version
        ),
        *([] if details else _format_version_steps(difference.advice, paint)),
        [*_format_object_rows(brief, paint)],
        *([*_format_object_details(impact, spelling, paint, width, has_diff_options)] for impact in detailed),
        notes,
    ]
    return "\n\n".join("\n".join(lines) for lines in blocks if lines) + "\n"


def _is_object_selected(change: Change, names: Collection[str]) -> bool:
    """Return whether one of the names or globs matches the changed object, with or without its kind."""
    object_names = (change.title.lower(), change.name.lower())
    return any(fnmatchcase(candidate, name.lower()) for name in names for candidate in object_names)


def _format_highlights(impacts: Sequence[Impact], paint: Paint) -> Iterator[str]:
    """Yield the harmful changes with their workarounds, the effects that need an operator, and the pod restarts."""
    harmful = [impact for impact in impacts if impact.consequence in HARMFUL_CONSEQUENCES]
    for impact in harmful[:_MAX_HARMS]:
        yield f"  {paint('!', _COLORS[impact.consequence])} {impact.change.title}: {impact.effects[0].reason}"
        yield from _format_workaround(impact.effects[0], "    ", paint)
    if len(harmful) > _MAX_HARMS:
        count = len(harmful) - _MAX_HARMS
        yield f"  {paint('!', '31;1')} {count} more, marked below; use -v to show the workaround for each object"
    # the sentence about a restart includes these effects
    warnings = [
        f"{impact.change.title}: {effect.reason}"
        for impact in impacts
        for effect in impact.effects
        if effect.needs_operator and impact.consequence in ("reloads", "nothing")
    ]
    if len(warnings) > _MAX_WARNINGS:
        warnings[_MAX_WARNINGS:] = [f"{len(warnings) - _MAX_WARNINGS} more; use -v to show all warnings"]
    yield from (f"  {paint('!', _COLORS['restarts'])} {warning}" for warning in warnings)
    # the servers come first
    restarted = sorted(
        (impact for impact in impacts if impact.consequence == "restarts"),
        key=lambda impact: impact.change.kind != "StatefulSet",
    )
    for impact in restarted[:_MAX_WORKLOADS]:
        yield f"  {paint('→', _COLORS['restarts'])} {impact.change.title}: {impact.sentence}"
    if others := ", ".join(impact.change.title for impact in restarted[_MAX_WORKLOADS:]):
        yield f"  {paint('→', _COLORS['restarts'])} pods will also restart in {others}"


def _format_advice(advice: Advice, paint: Paint, details: bool) -> Iterator[str]:
    """Yield the subject, reason and numbered steps of advice. `details` adds the documentation source."""
    label = paint(advice.label or CONSEQUENCE_LABELS[advice.consequence], _COLORS[advice.consequence])
    yield f"{paint(advice.about, '1')}: {label}"
    yield f"  {replace_nonprintable(advice.reason)}"
    for number, step in enumerate(advice.steps, 1):
        yield from _format_step(step, "    ", f"{number}.", paint)
    if details:
        yield paint(f"  ({advice.source})", "2")


def _format_version_steps(advice: Sequence[Advice], paint: Paint) -> Iterator[list[str]]:
    """Yield a titled block of steps for each phase of a Consul version change, such as "before the upgrade"."""
    for title, steps in group_version_steps(advice):
        yield [paint(title, "1"), *(line for step in steps for line in _format_step(step, "  ", "-", paint))]


def _format_step(step: Step, indent: str, marker: str, paint: Paint) -> Iterator[str]:
    """Yield a step's text, then each command and each edit on its own line."""
    yield f"{indent}{paint(marker, '36')} {replace_nonprintable(step.text)}"
    inner = " " * (len(indent) + len(marker) + 3)
    yield from (f"{inner}{replace_nonprintable(command)}" for command in step.commands)
    yield from (f"{inner}- {replace_nonprintable(str(edit))}" for edit in step.edits)


def _format_workaround(effect: Effect, indent: str, paint: Paint) -> Iterator[str]:
    """Yield the lines of an effect's workaround and its commands, if the effect has a workaround."""
    if effect.workaround:
        yield f"{indent}{paint('workaround:', '36')} {effect.workaround}{':' if effect.commands else ''}"
        yield from (f"{indent}  {replace_nonprintable(command)}" for command in effect.commands)


def _format_object_rows(impacts: Sequence[Impact], paint: Paint) -> Iterator[str]:
    """Yield one aligned line for each changed object, with its consequence and causes."""
    titles = [f"{_SIGNS[impact.change.what]} {impact.change.title}" for impact in impacts]
    width = min(max(map(len, titles), default=0), _MAX_TITLE)
    label_width = max(map(len, CONSEQUENCE_LABELS.values()))
    for impact, title in zip(impacts, titles, strict=True):
        change = impact.change
        fields = [field for field in change.fields if field.changes_behavior]
        label = paint(f"{CONSEQUENCE_LABELS[impact.consequence]:<{label_width}}", _COLORS[impact.consequence])
        inline_field = ""
        if len(fields) == 1 and _can_show_inline(fields[0]) and len(fields[0].display_path) < _MAX_INLINE:
            inline_field = f"  {_format_inline_field(fields[0], paint)}"
        causes = change.causes or dict.fromkeys(cause for field in fields for cause in field.causes)
        padded_title = paint(f"{title:<{width}}", _SIGN_COLORS[change.what])
        yield f"{padded_title}  {label}{inline_field}{_format_causes_comment(causes, paint)}".rstrip()


def _format_causes_comment(causes: Iterable[Cause], paint: Paint) -> str:
    """Format the causes of a difference as an end-of-line comment."""
    text = format_causes(causes)
    return paint(f"  # {text}", "2") if text else ""


def _format_object_details(
    impact: Impact, spelling: bool, paint: Paint, width: int, has_diff_options: bool
) -> Iterator[str]:
    """Yield the detailed view of a changed object: its effects, workarounds and changed fields."""
    change = impact.change
    title = paint(f"{_SIGNS[change.what]} {change.title}", _SIGN_COLORS[change.what] + ";1")
    namespace = f" in {change.namespace}" if change.namespace else ""
    label = paint(CONSEQUENCE_LABELS[impact.consequence], _COLORS[impact.consequence])
    yield f"{title}{namespace}: {label}{_format_causes_comment(change.causes, paint)}"
    for effect in impact.effects:
        if effect.reason:
            mark = "!" if effect.consequence in HARMFUL_CONSEQUENCES else "→"
            yield f"    {paint(mark, _COLORS[effect.consequence])} {effect.reason}"
            yield from _format_workaround(effect, "      ", paint)
    shown = [changed for changed in change.fields if spelling or changed.changes_behavior]
    if change.what == "changed" and not shown:
        fields = [str(changed.path[-1]) for changed in change.fields if changed.weight == "spelling"]
        is_checksum = all("checksum" in field for field in fields)
        subject = "the configuration checksum" if is_checksum else "the formatting"
        yield f"    only {subject} differs" + "; use --spelling to show the difference" * has_diff_options
    for changed in shown:
        suffix = _SIGNIFICANCE_NOTES[changed.weight] + _format_causes_comment(changed.causes, paint)
        if _can_show_inline(changed):
            yield f"    {_format_inline_field(changed, paint)}{suffix}"
            continue
        yield f"    {changed.display_path}:{suffix}"
        for line in map(replace_nonprintable, diff_lines(changed.old, changed.new)):
            shown_line = line if len(line) <= width - 6 else line[: width - 7] + "…"
            yield "      " + paint(shown_line, {"+": "32", "-": "31"}.get(line[:1], "2"))


def _format_inline_field(field: FieldChange, paint: Paint) -> str:
    """Format a field with short values, such as `spec.replicas: 3 → 5`."""
    old, new = (
        paint("none", "2") if value is None else paint(replace_nonprintable(_format_inline_value(value)), color)
        for value, color in ((field.old, "31"), (field.new, "32"))
    )
    return f"{field.display_path}: {old} → {new}"


def _can_show_inline(field: FieldChange) -> bool:
    """Return whether a field's old and new values are both short, single-line, and scalar or empty."""
    if any(isinstance(value, str) and "\n" in value for value in (field.old, field.new)):
        return False
    strings = [_format_inline_value(value) for value in (field.old, field.new)]
    return all(len(text) <= _MAX_INLINE and (text[:1] not in ("{", "[") or len(text) < 3) for text in strings)


def _format_inline_value(value: Any) -> str:
    return value if isinstance(value, str) and value.isprintable() and value else json.dumps(value, ensure_ascii=False)
