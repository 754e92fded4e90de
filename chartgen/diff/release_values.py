"""Advice for a Helm release whose values the new chart rejects.

`helm upgrade` reuses the release's values unless it is given new values.
"""

import json
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from chartgen.diff import charts
from chartgen.diff.state import ReleaseState
from chartgen.findings import format_path
from chartgen.impact.advice_table import create_advice
from chartgen.impact.steps import Advice
from chartgen.secrets.redact import redact_data
from chartgen.values import tree


def advise_on_rejected_values(new: ReleaseState, *, is_harmful: bool) -> Advice:
    """Return advice on upgrading without the rejected values. With `is_harmful`, omit the upgrade command."""
    keys = ", ".join(map(format_path, new.rejected_keys))
    if is_harmful or not charts.is_chart_path(new.name):
        return create_advice("rejected-values", keys=keys)
    target = new.target
    kept = {
        key: tree.get_value(target.install_values, key.split("."))
        for key in new.install_keys
        if tree.has_path(target.install_values, key.split("."))
    }
    upgrade = f"helm upgrade {target.printed_release} {shlex.quote(new.name)} --namespace {target.printed_namespace}"
    if _has_secrets(kept):
        command = f"{upgrade} --reset-values --values FILE"
        return create_advice("rejected-values-with-secrets", keys=keys, kept=", ".join(kept), command=command)
    flags = (f"--set-json {shlex.quote(f'{key}={json.dumps(value)}')}" for key, value in kept.items())
    return create_advice(
        "rejected-values-with-command", keys=keys, command=" ".join((upgrade, "--reset-values", *flags))
    )


def advise_on_removed_install_keys(keys: Sequence[str], new: ReleaseState) -> tuple[Advice, ...]:
    """Return advice on keys that are no longer install-time values, unless the release's values are known."""
    if not keys or new.target.install_values:
        return ()
    return (create_advice("install-values-removed", keys=", ".join(keys)),)


def _has_secrets(values: Mapping[str, Any]) -> bool:
    return any(redact_data(value, tuple(key.split("."))) != value for key, value in values.items())
