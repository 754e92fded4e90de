"""The differences between two states of a Helm release and their impact, with the text that reports share.

The reports are `text` (terminals), `comment` (pull requests), `html_report` and `json_report`.
"""

import difflib
import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain
from typing import Any

from chartgen.diff.state import FlagChange
from chartgen.findings import format_path
from chartgen.impact.consequences import HARMFUL_CONSEQUENCES, Consequence, find_worst_consequence, sort_by_severity
from chartgen.impact.effects import Impact
from chartgen.impact.object_diff import Cause
from chartgen.impact.steps import Advice, Step
from chartgen.impact.version_bump import Bump
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.target.text import describe_placeholders
from chartgen.transforms.images import abbreviate_digest

CONSEQUENCE_LABELS: Mapping[Consequence, str] = {
    "refused": "rejected",
    "loses-data": "loses data",
    "restarts": "restarts pods",
    "reloads": "no restart",
    "nothing": "no effect",
}
NEEDS_OPERATOR = "needs an operator"
# the same labels, phrased to follow "the upgrade"
_UPGRADE_PHRASES: Mapping[Consequence, str] = {
    "refused": "will be rejected",
    "loses-data": "loses data",
    "restarts": "restarts pods",
    "reloads": "restarts no pods",
    "nothing": "restarts no pods",
}
_CONTEXT_LINES = 2
_MAX_LINES = 60


@dataclass(frozen=True, slots=True)
class UpgradeDiff:
    """The differences between two states of a Helm release, and the impact of upgrading."""

    # the name of the old state
    old: str
    # the name of the new state
    new: str
    # the changed objects, with their effects in Kubernetes
    impacts: tuple[Impact, ...]
    # the effects on Consul, with the steps for a safe upgrade
    advice: tuple[Advice, ...]
    # the required chart version bump, or None if the chart needs no new version
    bump: Bump | None
    # the build flags that differ
    flags: tuple[FlagChange, ...] = ()

    @property
    def consequence(self) -> Consequence:
        return find_worst_consequence((*self.advice, *self.impacts))

    @property
    def harm_reason(self) -> str:
        """The first reason why the upgrade is harmful; "" if it is not."""
        consul_reasons = (advice.reason for advice in self.advice if advice.consequence in HARMFUL_CONSEQUENCES)
        object_reasons = (
            f"{impact.change.title}: {impact.effects[0].reason}"
            for impact in self.impacts
            if impact.consequence in HARMFUL_CONSEQUENCES
        )
        return next(chain(consul_reasons, object_reasons), "")

    @property
    def operator_reason(self) -> str:
        """The main reason why the upgrade must not run unattended, with its first step; "" if there is none."""
        if self.harm_reason:
            return self.harm_reason
        advice = [item for item in sort_by_severity(self.advice) if item.consequence != "nothing"]
        # a risk in the upgrade matters more than a risk in its rollback
        if main := min(advice, key=lambda item: item.is_rollback_only, default=None):
            return main.summary
        reasons = (
            f"{impact.change.title}: {effect.reason}"
            for impact in self.impacts
            for effect in impact.effects
            if effect.needs_operator
        )
        return next(reasons, "")

    @property
    def upgrade_path(self) -> tuple[str, ...]:
        """The Consul versions to upgrade to, in order; empty if one upgrade is enough."""
        return tuple(step.consul for advice in self.advice for step in advice.steps if step.consul)

    @property
    def is_routine_upgrade(self) -> bool:
        """Whether the upgrade has no advice and needs no major version bump."""
        return not self.advice and self.bump != "major"

    def select_visible_impacts(self, *, spelling: bool) -> tuple[Impact, ...]:
        """Return the impacts to display. Harmless formatting-only changes are included only with `spelling`."""
        return tuple(
            impact
            for impact in self.impacts
            if spelling or impact.change.weight == "meaning" or impact.consequence not in ("reloads", "nothing")
        )


def summarize_diff(difference: UpgradeDiff, *, spelling: bool = False, has_diff_options: bool = True) -> list[str]:
    """Return the summary lines of a diff: the overall result, followed by any notes.

    `has_diff_options` is false for other commands than `diff`, whose options the notes then do not mention.
    """
    shown = difference.select_visible_impacts(spelling=spelling)
    has_result = shown or difference.advice
    lines = [_format_headline(difference, shown) if has_result else "No differences that affect the cluster."]
    if hidden := len(difference.impacts) - len(shown):
        verb, pronoun = ("differs", "it") if hidden == 1 else ("differ", "them")
        option = f"; use --spelling to show {pronoun}" if has_diff_options else ""
        lines.append(f"{format_object_count(hidden)} {verb} only in formatting{option}.")
    if difference.flags:
        lines.append(f"Built with different flags: {', '.join(map(_format_flag_change, difference.flags))}.")
    if explanation := _explain_placeholders(difference):
        lines.append(explanation)
    return lines


def _explain_placeholders(difference: UpgradeDiff) -> str:
    """Return a note about the release name and namespace placeholders in the suggested commands, or ""."""
    target = difference.impacts[0].change.placeholders.target if difference.impacts else None
    steps = (step for advice in difference.advice for step in advice.steps)
    effects = (effect for impact in difference.impacts for effect in impact.effects)
    commands = [*(step.commands for step in steps), *(effect.commands for effect in effects)]
    return describe_placeholders(target, " ".join(chain(*commands))) if target is not None else ""


def group_version_steps(advice: Sequence[Advice]) -> Iterator[tuple[str, list[Step]]]:
    """Yield a title and the steps for each phase of a Consul version change.

    The phases are before the upgrade, after the upgrade, and before a rollback. Phases without steps are skipped.
    """
    for version in dict.fromkeys(item.consul_version for item in advice if item.consul_version):
        rows = [item for item in advice if item.consul_version == version]
        phases = {
            "before the upgrade to": [step for row in rows for step in row.before],
            "after the upgrade to": [step for row in rows for step in row.after],
            "before a rollback from": [step for row in rows for step in row.rollback],
        }
        yield from ((f"{phase} Consul {version}", steps) for phase, steps in phases.items() if steps)


def format_object_count(count: int) -> str:
    """Format a number of objects, such as "2 objects"."""
    return "1 object" if count == 1 else f"{count} objects"


def _format_headline(difference: UpgradeDiff, shown: Sequence[Impact]) -> str:
    """Format the number of changed objects, the consequence and the version bump, one sentence each."""
    counts = Counter(impact.change.what for impact in shown)
    parts = [f"{counts[what]} {what}" for what in ("changed", "added", "removed") if counts[what]]
    if parts:
        count, action = parts[0].split()
        parts[0] = f"{format_object_count(int(count))} {action}"
    worst = difference.consequence
    consul_labels = [
        advice.label or _UPGRADE_PHRASES[worst] for advice in difference.advice if advice.consequence == worst
    ]
    kubernetes_labels = [_UPGRADE_PHRASES[worst] for impact in difference.impacts if impact.consequence == worst]
    # a harmful consequence or the label of advice already says that the upgrade cannot run unattended
    is_stated = difference.harm_reason or any(item.label for item in difference.advice if item.consequence == worst)
    operator_labels = [NEEDS_OPERATOR] if difference.operator_reason and not is_stated else []
    *others, last = dict.fromkeys((*operator_labels, *consul_labels, *kubernetes_labels))
    sentences = [", ".join(parts), f"The upgrade {', '.join(others)}{' and ' if others else ''}{last}"]
    if difference.bump:
        sentences.append(f"The chart needs a new {difference.bump} version")
    return " ".join(f"{sentence}." for sentence in sentences if sentence)


def _format_flag_change(flag: FlagChange) -> str:
    """Format a changed build flag, such as `--lenient no → yes`."""
    if not flag.old and not flag.new:
        return f"{flag.name} {'no → yes' if flag.old is None else 'yes → no'}"
    old, new = (" ".join(map(abbreviate_digest, value.split())) if value is not None else "none" for value in flag[1:])
    return f"{flag.name} {old} → {new}"


def _split_value_into_lines(value: Any) -> list[str]:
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
    return format_block_yaml(value).rstrip("\n").split("\n")


def diff_lines(old: Any, new: Any) -> list[str]:
    """Return a unified diff of two values as lines, truncated to `_MAX_LINES`."""
    diff = difflib.unified_diff(
        _split_value_into_lines(old), _split_value_into_lines(new), lineterm="", n=_CONTEXT_LINES
    )
    # the first three lines are headings
    lines = ["⋯" if line.startswith("@@") else line for line in [*diff][3:]]
    if len(lines) > _MAX_LINES:
        return [*lines[:_MAX_LINES], f"⋯ {len(lines) - _MAX_LINES} more lines"]
    return lines or ["(only whitespace differs)"]


def format_causes(causes: Iterable[Cause]) -> str:
    """Format causes as a comma-separated list."""
    # patches and flags have no path
    labels = (f"{format_path(cause.path)} ({cause.set_by})" if cause.path else cause.set_by for cause in causes)
    return ", ".join(labels)
