"""Choose the chart version bump that the changes of an upgrade require."""

from collections import Counter
from collections.abc import Sequence
from typing import Literal

from chartgen.impact import unverified
from chartgen.impact.consequences import CONSEQUENCES, HARMFUL_CONSEQUENCES
from chartgen.impact.effects import advise_on_upgrade, predict_impacts
from chartgen.impact.object_diff import Change

Bump = Literal["major", "minor", "patch"]


def choose_bump(changes: Sequence[Change]) -> Bump | None:
    """Return the chart version bump that the changes require.

    - major: the upgrade is rejected or harmful, needs an operator, or is not known to be safe
    - minor: harmless objects are added, or hooks are removed
    - patch: the API server stores something different
    - None: the API server stores the same
    """
    if _explain_major_bump(changes):
        return "major"
    if any(change.what != "changed" for change in changes):
        return "minor"
    return "patch" if any(change.weight != "stored" for change in changes) else None


def raise_bump_for_install_keys(bump: Bump | None, added: Sequence[str], removed: Sequence[str]) -> Bump | None:
    """Raise a version bump to major if install-time keys were removed, or to minor if some were added."""
    if removed or bump == "major":
        return "major"
    return "minor" if added else bump


def explain_bump(changes: Sequence[Change]) -> str:
    """Return a short reason for a major or minor version bump, or "" for any other result of `choose_bump`."""
    counts = Counter(change.what for change in changes)
    objects = " and ".join(f"{what} ({counts[what]})" for what in ("added", "removed") if counts[what])
    return _explain_major_bump(changes) or (objects and f"objects {objects}")


def _explain_major_bump(changes: Sequence[Change]) -> str:
    """Return the most severe reason why the changes need a major version bump, or "" if they do not."""
    reasons = [
        (effect.consequence, f"{impact.change.title}: {effect.reason}")
        for impact in predict_impacts(changes)
        for effect in impact.effects
        if effect.consequence in HARMFUL_CONSEQUENCES or effect.needs_operator
    ]
    advice = [item for item in advise_on_upgrade(changes) if item.consequence != "nothing"]
    reasons += [
        (item.consequence, f"{item.about}: {item.label or item.reason}")
        for item in advice
        if item.about != unverified.SUBJECT
    ]
    # a specific reason explains more than a list of unverified fields
    by_severity = (text for severity in CONSEQUENCES for consequence, text in reasons if consequence == severity)
    return next(by_severity, next((item.reason for item in advice if item.about == unverified.SUBJECT), ""))
