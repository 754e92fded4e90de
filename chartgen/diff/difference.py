"""The differences between two states of a release, what an upgrade does, and both as data.

`text` writes them for a terminal, `comment` for pull requests.
"""

import difflib
import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from itertools import chain
from typing import Any

from chartgen.adjust.images import shortened
from chartgen.changes.changes import Cause, FieldChange
from chartgen.changes.consequences import Consequence, gravest, worst_first
from chartgen.changes.effects import HARMFUL, Bump, Impact
from chartgen.changes.steps import Advice, Step
from chartgen.diff.state import Flag
from chartgen.findings import dotted
from chartgen.render.yaml_writer import block_yaml
from chartgen.target.text import describe_placeholders

WORDS: Mapping[Consequence, str] = {
    "refused": "refused",
    "loses-data": "loses data",
    "restarts": "restarts pods",
    "reloads": "no restart",
    "nothing": "nothing happens",
}
# the same, after "the upgrade"
_UPGRADE: Mapping[Consequence, str] = {
    "refused": "is refused",
    "loses-data": "loses data",
    "restarts": "restarts pods",
    "reloads": "restarts no pods",
    "nothing": "does not affect running pods",
}
_CONTEXT_LINES = 2
_MAX_LINES = 60


@dataclass(frozen=True, slots=True)
class Difference:
    """The result of a comparison: the names of both states, the changes with their effects on Kubernetes and on Consul, the part
    of the chart's version that must increase, and the flags that differ."""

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
        """What is harmful about an upgrade, with its reason; "" if nothing is."""
        of_consul = (each.reason for each in self.advice if each.consequence in HARMFUL)
        of_objects = (
            f"{each.change.title}: {each.effects[0].reason}" for each in self.impacts if each.consequence in HARMFUL
        )
        return next(chain(of_consul, of_objects), "")

    @property
    def stops(self) -> tuple[str, ...]:
        """The releases of Consul to upgrade to one by one; none if one upgrade is enough."""
        return tuple(step.consul for advice in self.advice for step in advice.steps if step.consul)

    @property
    def is_simple(self) -> bool:
        """Whether `helm upgrade` is all that an upgrade needs."""
        return not self.advice and self.bump != "major"

    def shown(self, *, spelling: bool) -> tuple[Impact, ...]:
        """The changes to show: all of them, or without `spelling` those that do more than change the formatting."""
        return tuple(
            impact
            for impact in self.impacts
            if spelling or impact.change.weight == "meaning" or impact.consequence not in ("reloads", "nothing")
        )


def summary(difference: Difference, *, spelling: bool = False) -> list[str]:
    """The result in a few lines."""
    shown = difference.shown(spelling=spelling)
    has_result = shown or difference.advice
    lines = [_result(difference, shown) if has_result else "No differences that affect the cluster."]
    if hidden := len(difference.impacts) - len(shown):
        verb, them = ("differs", "it") if hidden == 1 else ("differ", "them")
        lines.append(f"{counted(hidden)} {verb} only in formatting; --spelling shows {them}.")
    if difference.flags:
        lines.append(f"Built with different flags: {', '.join(map(_flag, difference.flags))}.")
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
    return "1 object" if count == 1 else f"{count} objects"


def _result(difference: Difference, shown: Sequence[Impact]) -> str:
    """Such as "2 objects changed, 1 added. The upgrade restarts pods. The chart needs a new minor version."."""
    counts = Counter(impact.change.what for impact in shown)
    parts = [f"{counts[what]} {what}" for what in ("changed", "added", "removed") if counts[what]]
    if parts:
        number, what = parts[0].split()
        parts[0] = f"{counted(int(number))} {what}"
    worst = difference.consequence
    of_consul = [each.words or _UPGRADE[worst] for each in difference.advice if each.consequence == worst]
    of_kubernetes = [_UPGRADE[worst] for impact in difference.impacts if impact.consequence == worst]
    *others, last = dict.fromkeys((*of_consul, *of_kubernetes))
    sentences = [", ".join(parts), f"The upgrade {', '.join(others)}{' and ' if others else ''}{last}"]
    if difference.bump:
        sentences.append(f"The chart needs a new {difference.bump} version")
    return " ".join(f"{sentence}." for sentence in sentences if sentence)


def _flag(flag: Flag) -> str:
    if not flag.old and not flag.new:
        return f"{flag.name} {'no → yes' if flag.old is None else 'yes → no'}"
    old, new = (" ".join(map(shortened, value.split())) if value is not None else "none" for value in flag[1:])
    return f"{flag.name} {old} → {new}"


def _lines(value: Any) -> list[str]:
    """A value as lines that can be compared. JSON in a text is indented, and a list has a line for each item."""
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
    """The lines that differ, with a few lines of context."""
    found = difflib.unified_diff(_lines(old), _lines(new), lineterm="", n=_CONTEXT_LINES)
    # the first three lines are headings
    lines = ["⋯" if line.startswith("@@") else line for line in [*found][3:]]
    if len(lines) > _MAX_LINES:
        return [*lines[:_MAX_LINES], f"⋯ {len(lines) - _MAX_LINES} more lines"]
    return lines or ["(only line ends and spaces differ)"]


def causes_text(causes: Iterable[Cause]) -> str:
    # patches and flags have no path
    named = (f"{dotted(cause.path)} ({cause.set_by})" if cause.path else cause.set_by for cause in causes)
    return ", ".join(named)


def data(difference: Difference) -> dict[str, Any]:
    """The differences as data (schema/answers/diff.schema.json), including those that are only formatting."""
    return {
        "old": difference.old,
        "new": difference.new,
        "consequence": difference.consequence,
        "bump": difference.bump,
        "changes": [_change(impact) for impact in difference.impacts],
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


def _change(impact: Impact) -> dict[str, Any]:
    change = impact.change
    return {
        **{key: getattr(change, key) for key in ("what", "kind", "namespace", "name", "weight")},
        "consequence": impact.consequence,
        "effects": [
            {
                "consequence": each.consequence,
                "path": FieldChange(each.path, None, None).place,
                "reason": each.reason,
                "way": each.workaround,
                "source": each.source,
            }
            for each in impact.effects
        ],
        "causes": _cause_data(change.causes),
        "fields": [
            {
                "path": each.place,
                "old": each.old,
                "new": each.new,
                "weight": each.weight,
                "causes": _cause_data(each.causes),
            }
            for each in change.fields
        ],
    }


def _cause_data(causes: Iterable[Cause]) -> list[dict[str, str]]:
    return [{"path": dotted(cause.path), "setBy": cause.set_by} for cause in causes]
