"""Complete advice with details from the compared states: the new values, and the command that prints a runbook."""

import json
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from chartgen import schema
from chartgen.diff.consul_change import ConsulChange
from chartgen.diff.state import ReleaseState
from chartgen.findings import format_path
from chartgen.impact.consequences import HARMFUL_CONSEQUENCES, sort_by_severity
from chartgen.impact.steps import Advice, Step, ValueEdit
from chartgen.schema import consul_versions
from chartgen.target.helm_get import format_helm_get
from chartgen.values import tree

_RUNNING_VALUES = "running-values.yaml"
_BASELINE_REMINDER = (
    "If the release was adopted, first copy its *.adopted.yaml file to running-values.adopted.yaml, or every workload "
    "will restart"
)
# the build flags that a runbook accepts
_BUILD_FLAGS = ("--late", "--mirror", "--digests", "--patches")
_ENABLED_BY_RUNBOOK = ("global.tls.enabled", "global.acls.manageSystemACLs")


def complete_advice(
    advice: Sequence[Advice], old: ReleaseState, new: ReleaseState, consul_change: ConsulChange | None
) -> tuple[Advice, ...]:
    """Return the advice, most severe first, with concrete values and runbook commands in its steps."""
    completed: list[Advice] = []
    for item in sort_by_severity(advice):
        # A runbook upgrades from the values that it is given, so it would undo an earlier procedure.
        earlier = next((other.about for other in completed if _is_separate_upgrade_required(other)), "")
        steps = [_complete_step(step, old, new, earlier) for step in item.steps]
        if consul_change is not None and any(step.edits for step in steps):
            steps.insert(0, _create_version_reminder(consul_change.old))
        completed.append(replace(item, steps=tuple(steps)))
    return tuple(completed)


def _create_version_reminder(version: str) -> Step:
    """Create a step that tells the user to stay on the running Consul version during a procedure."""
    is_supported = consul_versions.find_minor_version(version) is not None
    chart = f"charts built with --consul {version}" if is_supported else "the installed version of the official chart"
    return Step(
        f"Stay on Consul {version} during these steps: use {chart}, with the current images. "
        "Change the Consul version in a separate upgrade."
    )


def _is_separate_upgrade_required(advice: Advice) -> bool:
    """Return whether the advice is about a harmful change, or has steps that edit values or use a runbook."""
    return advice.consequence in HARMFUL_CONSEQUENCES or any(step.edits or step.runbook for step in advice.steps)


def _complete_step(step: Step, old: ReleaseState, new: ReleaseState, earlier: str) -> Step:
    """Fill in a step's values and runbook command. `earlier` is the subject of a change that must come first."""
    resolved = {edit.key: edit for original in step.edits for edit in _expand_copy_edit(original, old, new)}
    if not step.runbook:
        return replace(step, edits=tuple(resolved.values()))
    if earlier:
        text = f"Complete the change above ({earlier}), then run `diff` again to get the {step.runbook} runbook."
        return Step(text, runbook=step.runbook)
    edits = [edit for edit in resolved.values() if edit.action == "set" and edit.key not in _ENABLED_BY_RUNBOOK]
    return _add_runbook_command(step, edits, old, new)


def _expand_copy_edit(edit: ValueEdit, old: ReleaseState, new: ReleaseState) -> Iterator[ValueEdit]:
    """Expand a `copy` edit into `set` and `remove` edits if the new values are known; yield other edits as is.

    Within a section, only booleans and Secret references matter for a step; the last upgrade applies the rest. Options
    in extraConfig are never expanded, because they may be secret.
    """
    if edit.action != "copy" or new.values is None or ".extraConfig." in edit.key:
        yield edit
        return
    path = tuple(edit.key.split("."))
    value = tree.get_value(new.values, path)
    if not isinstance(value, dict):
        yield ValueEdit("remove" if value is None else "set", edit.key, value)
        return
    running: Any = tree.get_value(schema.load_defaults() if old.values is None else old.values, path) or {}
    changed = tree.collect_leaves(tree.diff_from_defaults(value, running), path)
    if old.values is None:
        # without the old values, those that return to their defaults cannot be listed
        yield edit
    for key, item in changed.items():
        if isinstance(item, bool) or key[-1] in ("secretName", "secretKey"):
            yield ValueEdit("remove" if item is None else "set", format_path(key), item)


def _add_runbook_command(step: Step, edits: Sequence[ValueEdit], old: ReleaseState, new: ReleaseState) -> Step:
    """Return the step with a `chartgen runbook` command that passes the running values and `edits`."""
    release, namespace = old.target.printed_release, old.target.printed_namespace
    commands, text, options = [], step.text, old.input_options
    if options is None:
        get_values = format_helm_get("values", shlex.quote(release), shlex.quote(namespace), "--all", "--output yaml")
        commands.append(f"{get_values} > {_RUNNING_VALUES}")
        options = ("-f", _RUNNING_VALUES)
        text = f"{text.removesuffix(':')}. {_BASELINE_REMINDER}:"
    build_options = _list_build_options(old, new)
    if old.flags is None:
        reminder = "Check that this command has the running chart's --late, --mirror, --digests and --patches flags:"
        text = f"{text.removesuffix(':')}. {reminder}"
    elif missing := [flag for flag in _BUILD_FLAGS if flag in old.flag_arguments and flag not in build_options]:
        text = f"{text.removesuffix(':')}. Add the running chart's {' and '.join(missing)} to this command:"
    flags = [word for edit in edits for word in ("--set-json", f"{edit.key}={json.dumps(edit.value)}")]
    # the runbook itself reports what is unknown
    location = ["--consul", old.target.consul] if old.target.is_known("consul") else []
    location += ["--release", release] if old.target.is_known("release") else []
    location += ["--namespace", namespace] if old.target.is_known("namespace") else []
    commands.append(shlex.join(["chartgen", "runbook", step.runbook, *options, *build_options, *flags, *location]))
    return Step(text, tuple(commands), runbook=step.runbook)


def _list_build_options(old: ReleaseState, new: ReleaseState) -> tuple[str, ...]:
    """Return the known --late, --mirror, --digests and --patches options of the running chart."""
    if old.flags is None:
        # manifests do not record how they were built
        return new.build_options
    if old.build_options:
        return old.build_options
    # a chart records only the digests of the files that it was built with
    pairs = (
        (flag, argument) for flag in ("--late", "--mirror") for argument in old.flag_arguments.get(flag, "").split()
    )
    return tuple(word for pair in pairs for word in pair)
