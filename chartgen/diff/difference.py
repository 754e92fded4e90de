"""The differences between two states of a Helm release and their impact, with a summary and a JSON form.

`text` formats them for a terminal, and `comment` for pull requests.
"""

import difflib
import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from itertools import chain
from typing import Any

from chartgen.diff.state import Flag
from chartgen.findings import dotted
from chartgen.impact.consequences import Consequence, gravest, worst_first
from chartgen.impact.effects import HARMFUL, Bump, Impact
from chartgen.impact.object_diff import Cause, FieldChange
from chartgen.impact.steps import Advice, Step
from chartgen.render.yaml_writer import block_yaml
from chartgen.target.text import describe_placeholders
from chartgen.transforms.images import shortened

WORDS: Mapping[Consequence, str] = {
    "refused": "rejected",
    "loses-data": "loses data",
    "restarts": "restarts pods",
    "reloads": "no restart",
    "nothing": "no effect",
}
# the same labels, phrased to follow "the upgrade"
_UPGRADE: Mapping[Consequence, str] = {
    "refused": "will be rejected",
    "loses-data": "loses data",
    "restarts": "restarts pods",
    "reloads": "restarts no pods",
    "nothing": "does not affect running pods",
}
_CONTEXT_LINES = 2
_MAX_LINES = 60


@dataclass(frozen=True, slots=True)
class Difference:
    """The result of a comparison.

    It holds the names of both states, the impact on Kubernetes, the advice for Consul, the required chart version bump,
    and the build flags that differ.
    """

    old: str
    new: str
    impacts: tuple[Impact, ...]
    advice: tuple[Advice, ...]
    bump: Bump | None
    flags: tuple[Flag, ...] = ()

    @property
    def consequence(self) -> Consequence:
        return gravest((*self.advice, *self.impacts))

    @property
    def harm(self) -> str:
        """The first reason why the upgrade is harmful; "" if it is not."""
        consul_reasons = (advice.reason for advice in self.advice if advice.consequence in HARMFUL)
        object_reasons = (
            f"{impact.change.title}: {impact.effects[0].reason}"
            for impact in self.impacts
            if impact.consequence in HARMFUL
        )
        return next(chain(consul_reasons, object_reasons), "")

    @property
    def stops(self) -> tuple[str, ...]:
        """The Consul versions to upgrade to, in order; empty if one upgrade is enough."""
        return tuple(step.consul for advice in self.advice for step in advice.steps if step.consul)

    @property
    def is_simple(self) -> bool:
        """Whether `helm upgrade` is all that an upgrade needs."""
        return not self.advice and self.bump != "major"

    def shown(self, *, spelling: bool) -> tuple[Impact, ...]:
        """Return the impacts to display. Harmless formatting-only changes are included only with `spelling`."""
        return tuple(
            impact
            for impact in self.impacts
            if spelling or impact.change.weight == "meaning" or impact.consequence not in ("reloads", "nothing")
        )


def summary(difference: Difference, *, spelling: bool = False) -> list[str]:
    """Summarize the result in a few lines."""
    shown = difference.shown(spelling=spelling)
    has_result = shown or difference.advice
    lines = [_format_result(difference, shown) if has_result else "No differences that affect the cluster."]
    if hidden := len(difference.impacts) - len(shown):
        verb, pronoun = ("differs", "it") if hidden == 1 else ("differ", "them")
        lines.append(f"{counted(hidden)} {verb} only in formatting; use --spelling to show {pronoun}.")
    if difference.flags:
        lines.append(f"Built with different flags: {', '.join(map(_format_flag, difference.flags))}.")
    if explanation := _explain_placeholders(difference):
        lines.append(explanation)
    return lines


def _explain_placeholders(difference: Difference) -> str:
    target = difference.impacts[0].change.placeholders.target if difference.impacts else None
    steps = (step for advice in difference.advice for step in advice.steps)
    effects = (effect for impact in difference.impacts for effect in impact.effects)
    commands = [*(step.commands for step in steps), *(effect.commands for effect in effects)]
    return describe_placeholders(target, " ".join(chain(*commands))) if target is not None else ""


def group_version_steps(advice: Sequence[Advice]) -> Iterator[tuple[str, list[Step]]]:
    """Yield a title and the steps for each phase of the change to each Consul version."""
    for version in dict.fromkeys(item.release for item in advice if item.release):
        rows = [item for item in advice if item.release == version]
        phases = {
            "before the upgrade to": [step for row in rows for step in row.before],
            "after the upgrade to": [step for row in rows for step in row.after],
            "before a rollback from": [step for row in rows for step in row.rollback],
        }
        yield from ((f"{phase} Consul {version}", steps) for phase, steps in phases.items() if steps)


def counted(count: int) -> str:
    """Format a number of objects, such as "2 objects"."""
    return "1 object" if count == 1 else f"{count} objects"


def _format_result(difference: Difference, shown: Sequence[Impact]) -> str:
    """Format the number of changed objects, the consequence and the version bump, one sentence each."""
    counts = Counter(impact.change.what for impact in shown)
    parts = [f"{counts[what]} {what}" for what in ("changed", "added", "removed") if counts[what]]
    if parts:
        count, action = parts[0].split()
        parts[0] = f"{counted(int(count))} {action}"
    worst = difference.consequence
    consul_labels = [advice.words or _UPGRADE[worst] for advice in difference.advice if advice.consequence == worst]
    kubernetes_labels = [_UPGRADE[worst] for impact in difference.impacts if impact.consequence == worst]
    *others, last = dict.fromkeys((*consul_labels, *kubernetes_labels))
    sentences = [", ".join(parts), f"The upgrade {', '.join(others)}{' and ' if others else ''}{last}"]
    if difference.bump:
        sentences.append(f"The chart needs a new {difference.bump} version")
    return " ".join(f"{sentence}." for sentence in sentences if sentence)


def _format_flag(flag: Flag) -> str:
    if not flag.old and not flag.new:
        return f"{flag.name} {'no → yes' if flag.old is None else 'yes → no'}"
    old, new = (" ".join(map(shortened, value.split())) if value is not None else "none" for value in flag[1:])
    return f"{flag.name} {old} → {new}"


def _split_lines(value: Any) -> list[str]:
    """Split a value into lines for diffing. A JSON string is indented, and each list item starts a line."""
    if value is None:
        return []
    if isinstance(value, str):
        if value.lstrip()[:1] in ("{", "["):
            try:
                return json.dumps(json.loads(value), indent=2, sort_keys=True, ensure_ascii=False).split("\n")
            except ValueError:
                pass
        return value.rstrip("\n").split("\n")
    if isinstance(value, list) and all(isinstance(item, str) for item in value):
        return [line for item in value for line in item.rstrip("\n").split("\n")]
    return block_yaml(value).rstrip("\n").split("\n")


def lines_between(old: Any, new: Any) -> list[str]:
    """Return the lines of a unified diff, with a few lines of context and a limited length."""
    diff = difflib.unified_diff(_split_lines(old), _split_lines(new), lineterm="", n=_CONTEXT_LINES)
    # the first three lines are headings
    lines = ["⋯" if line.startswith("@@") else line for line in [*diff][3:]]
    if len(lines) > _MAX_LINES:
        return [*lines[:_MAX_LINES], f"⋯ {len(lines) - _MAX_LINES} more lines"]
    return lines or ["(only whitespace differs)"]


def causes_text(causes: Iterable[Cause]) -> str:
    """Format causes as a comma-separated list."""
    # patches and flags have no path
    labels = (f"{dotted(cause.path)} ({cause.set_by})" if cause.path else cause.set_by for cause in causes)
    return ", ".join(labels)


def data(difference: Difference) -> dict[str, Any]:
    """Serialize the differences (schema/answers/diff.schema.json), including formatting-only ones."""
    return {
        "old": difference.old,
        "new": difference.new,
        "consequence": difference.consequence,
        "bump": difference.bump,
        "changes": [_serialize_impact(impact) for impact in difference.impacts],
        "consul": [_serialize_advice(advice) for advice in worst_first(difference.advice)],
        "flags": [{"flag": flag.name, "old": flag.old, "new": flag.new} for flag in difference.flags],
    }


def _serialize_advice(advice: Advice) -> dict[str, Any]:
    return {
        **{key: getattr(advice, key) for key in ("consequence", "about", "reason")},
        "steps": [str(step) for step in advice.steps],
        "actions": [asdict(step) for step in advice.steps],
        "source": advice.source,
    }


def _serialize_impact(impact: Impact) -> dict[str, Any]:
    change = impact.change
    return {
        **{key: getattr(change, key) for key in ("what", "kind", "namespace", "name", "weight")},
        "consequence": impact.consequence,
        "effects": [
            {
                "consequence": effect.consequence,
                "path": FieldChange(effect.path, None, None).place,
                "reason": effect.reason,
                "way": effect.workaround_with_commands,
                "source": effect.source,
            }
            for effect in impact.effects
        ],
        "causes": _serialize_causes(change.causes),
        "fields": [
            {
                "path": field.place,
                "old": field.old,
                "new": field.new,
                "weight": field.weight,
                "causes": _serialize_causes(field.causes),
            }
            for field in change.fields
        ],
    }


def _serialize_causes(causes: Iterable[Cause]) -> list[dict[str, str]]:
    return [{"path": dotted(cause.path), "setBy": cause.set_by} for cause in causes]
