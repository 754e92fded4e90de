"""Convert the differences between two states of a Helm release to JSON data."""

from collections.abc import Iterable
from dataclasses import asdict
from typing import Any

from chartgen.diff.difference import UpgradeDiff
from chartgen.findings import format_path
from chartgen.impact.consequences import sort_by_severity
from chartgen.impact.effects import Impact
from chartgen.impact.object_diff import Cause, FieldChange
from chartgen.impact.steps import Advice


def serialize_diff(difference: UpgradeDiff) -> dict[str, Any]:
    """Serialize the differences (schema/answers/diff.schema.json), including formatting-only ones."""
    return {
        "old": difference.old,
        "new": difference.new,
        "consequence": difference.consequence,
        "bump": difference.bump,
        **({"needsOperator": difference.operator_reason} if difference.operator_reason else {}),
        "changes": [_serialize_impact(impact) for impact in difference.impacts],
        "consul": [_serialize_advice(advice) for advice in sort_by_severity(difference.advice)],
        "flags": [{"flag": flag.name, "old": flag.old, "new": flag.new} for flag in difference.flags],
    }


def _serialize_advice(advice: Advice) -> dict[str, Any]:
    """Convert advice to an item of `consul` in the JSON output."""
    return {
        **{key: getattr(advice, key) for key in ("consequence", "about", "reason")},
        "steps": [str(step) for step in advice.steps],
        "actions": [
            {key: value for key, value in asdict(step).items() if key != "is_in_preflight"} for step in advice.steps
        ],
        "source": advice.source,
    }


def _serialize_impact(impact: Impact) -> dict[str, Any]:
    """Convert a changed object, with its effects and fields, to an item of `changes` in the JSON output."""
    change = impact.change
    return {
        **{key: getattr(change, key) for key in ("what", "kind", "namespace", "name", "weight")},
        "consequence": impact.consequence,
        "effects": [
            {
                "consequence": effect.consequence,
                "path": FieldChange(effect.path, None, None).display_path,
                "reason": effect.reason,
                "way": effect.workaround_with_commands,
                "source": effect.source,
            }
            for effect in impact.effects
        ],
        "causes": _serialize_causes(change.causes),
        "fields": [
            {
                "path": field.display_path,
                "old": field.old,
                "new": field.new,
                "weight": field.weight,
                "causes": _serialize_causes(field.causes),
            }
            for field in change.fields
        ],
    }


def _serialize_causes(causes: Iterable[Cause]) -> list[dict[str, str]]:
    return [{"path": format_path(cause.path), "setBy": cause.set_by} for cause in causes]
