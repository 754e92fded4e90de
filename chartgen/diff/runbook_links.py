"""Complete advice with details from the compared states: the new values, and the command that prints a runbook."""

import json
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from chartgen import schema
from chartgen.diff.state import State
from chartgen.findings import dotted
from chartgen.impact.consequences import worst_first
from chartgen.impact.effects import HARMFUL
from chartgen.impact.steps import Advice, Step, ValueEdit
from chartgen.values import tree

_RUNNING_VALUES = "running-values.yaml"
# a runbook enables these itself
_SWITCHES = ("global.tls.enabled", "global.acls.manageSystemACLs")


def complete_advice(advice: Sequence[Advice], old: State, new: State) -> tuple[Advice, ...]:
    """Return the advice, most severe first, with concrete values and runbook commands in its steps."""
    completed: list[Advice] = []
    for item in worst_first(advice):
        # A runbook upgrades from the values that it is given, so it would undo an earlier procedure.
        earlier = next((other.about for other in completed if _has_own_upgrades(other)), "")
        steps = (_complete_step(step, old, new, earlier) for step in item.steps)
        completed.append(replace(item, steps=tuple(steps)))
    return tuple(completed)


def _has_own_upgrades(advice: Advice) -> bool:
    return advice.consequence in HARMFUL or any(step.edits or step.runbook for step in advice.steps)


def _complete_step(step: Step, old: State, new: State, earlier: str) -> Step:
    resolved = {edit.key: edit for original in step.edits for edit in _resolve_copy(original, old, new)}
    if not step.runbook:
        return replace(step, edits=tuple(resolved.values()))
    if earlier:
        text = f"Finish the change above ({earlier}), then run `diff` again to get the {step.runbook} runbook."
        return Step(text, runbook=step.runbook)
    edits = [edit for edit in resolved.values() if edit.action == "set" and edit.key not in _SWITCHES]
    return _link_runbook(step, edits, old)


def _resolve_copy(edit: ValueEdit, old: State, new: State) -> Iterator[ValueEdit]:
    """Expand an edit that copies from the new values into concrete edits, if those values are known.

    Within a section, only booleans and Secret references matter for a step; the last upgrade applies the rest. Options
    in extraConfig are never expanded, because they may be secret.
    """
    if edit.action != "copy" or new.values is None or ".extraConfig." in edit.key:
        yield edit
        return
    path = tuple(edit.key.split("."))
    value = tree.at(new.values, path)
    if not isinstance(value, dict):
        yield ValueEdit("remove" if value is None else "set", edit.key, value)
        return
    running: Any = tree.at(schema.defaults() if old.values is None else old.values, path) or {}
    changed = tree.leaves(tree.different(value, running), path)
    if old.values is None:
        # without the old values, those that return to their defaults cannot be listed
        yield edit
    for key, item in changed.items():
        if isinstance(item, bool) or key[-1] in ("secretName", "secretKey"):
            yield ValueEdit("remove" if item is None else "set", dotted(key), item)


def _link_runbook(step: Step, edits: Sequence[ValueEdit], old: State) -> Step:
    release, namespace = old.target.printed_release, old.target.printed_namespace
    commands, text, options = [], step.text, old.input_options
    if options is None:
        get_values = ["helm", "get", "values", release, "--namespace", namespace, "--all", "--output", "yaml"]
        commands.append(f"{shlex.join(get_values)} > {_RUNNING_VALUES}")
        options = ("-f", _RUNNING_VALUES)
    if old.flags is None or old.arguments.keys() - {"--consul", "--lenient"}:
        reminder = "If the running chart was built with options such as --patches or --late, add them to this command:"
        text = f"{text.removesuffix(':')}. {reminder}"
    flags = [word for edit in edits for word in ("--set-json", f"{edit.key}={json.dumps(edit.value)}")]
    # the runbook itself reports what is unknown
    location = ["--consul", old.target.consul] if old.target.is_known("consul") else []
    location += ["--release", release] if old.target.is_known("release") else []
    location += ["--namespace", namespace] if old.target.is_known("namespace") else []
    commands.append(shlex.join(["chartgen", "runbook", step.runbook, *options, *flags, *location]))
    return Step(text, tuple(commands), runbook=step.runbook)
