"""Reads two states of a release and compares them. A state is values, a chart, or manifests."""

import os
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import Any

from chartgen.changes.changes import Change, changes, identity
from chartgen.changes.effects import is_hook
from chartgen.compiler import pipeline
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.diff import causes, charts
from chartgen.diff.state import Flag, State
from chartgen.findings import Finding, Rejected
from chartgen.kubernetes import manifests
from chartgen.secrets.redact import redact_text
from chartgen.target import Candidate, Target, resolve_target
from chartgen.target.inputs import inspect_manifests
from chartgen.target.placeholders import Placeholders
from chartgen.values import files
from chartgen.values.findings import reject
from chartgen.values.inputs import Inputs, Read

_ASSIGNMENT = re.compile(r"[^=/\\]+=")


def read(old: str, new: str, common: Inputs, options: Options, target: Target) -> tuple[State, State]:
    """The two states that a command line names.

    A state is a comma-separated list of values files and assignments such as `server.replicas=5`. Later ones override
    earlier ones. The list may begin with a chart (a folder or archive). `-` is standard input. `common` are the files and
    flags for both states.

    Mistakes in the old values are one note, as the new ones may correct them. Raises Rejected with all other errors, and if the old
    file has no values.
    """
    if old == new == "-":
        reject("stdin-twice", "standard input can be read only once", "<stdin>")
    found: list[State] = []
    wrong: list[Finding] = []
    for text, used in ((old, options._replace(strict=False)), (new, options)):
        try:
            if not found and text == "-" and not files.read(text).strip():
                # `helm get manifest` prints nothing if there is no such release
                none = "standard input is empty, as if no release runs: everything is new"
                found.append(State(text, "manifests", (), findings=(Finding("no-release", none, "note"),)))
                continue
            found.append(single(text, common, used, target, with_causes=True))
        except Rejected as rejected:
            wrong += [finding for finding in rejected.diagnostics if finding not in wrong]
    if wrong:
        raise Rejected(wrong)
    first, second = found
    return summarize_mistakes(first, is_strict=options.strict), second


def summarize_mistakes(old: State, *, is_strict: bool) -> State:
    """Return the old state as if it were compiled in the same mode as the new one, with one note in place of its findings."""
    if not is_strict or old.kind != "values":
        return old
    mistakes = [finding for finding in old.findings if finding.weight == "harmful"]
    if none := [finding._replace(lenient=False) for finding in mistakes if finding.about == "other file"]:
        raise Rejected(none)
    count = "1 mistake" if len(mistakes) == 1 else f"{len(mistakes)} mistakes"
    note = Finding("old-values-wrong", f"{old.name} has {count}; it is compared as the official chart reads it")
    flags = tuple(flag for flag in old.flags or () if flag != "--lenient")
    return replace(old, flags=flags, findings=(note,) if mistakes else ())


def of_values(name: str, given: Read, options: Options, target: Target) -> State:
    """The state that some values produce. Raises Rejected with the errors in them."""
    given = given._replace(sources=(*given.sources, *charts.select_install_values(target, options.late)))
    checked = pipeline.check(given, options)
    if checked.chart is None:
        raise Rejected(checked.findings)
    chart = checked.chart
    objects = list(chart.objects(target.release, target.namespace, upgrade=True))
    renamed_images = chart.done.renamed if chart.done is not None else {}
    with chart.target.use_consul():
        rejected_keys = charts.check_release_values(target, chart.values, options.late, renamed_images)
    return State(
        name,
        "values",
        tuple(data for _, data in objects),
        chart.values,
        given.sources,
        tuple(template for template, _ in objects),
        chart.diagnostics,
        flags=chart.flags,
        renamed=checked.merged.sources[len(given.sources) :],
        marks=causes.marks(chart, target),
        target=target.with_consul_of(chart.target),
        rejected_keys=rejected_keys,
    )


def compared(old: State, new: State, target: Target) -> tuple[Change, ...]:
    """The differences between two states. Each field has the values that cause the difference, if they are known."""
    with new.target.use_consul():
        return causes.with_causes(compared_objects(old, new, target), old, new, target)


def compared_objects(old: State, new: State, target: Target) -> tuple[Change, ...]:
    """The differences between the objects of two states, without their causes."""
    first, second = _comparable(old, new, target), _comparable(new, old, target)
    placeholders = Placeholders(target, old.values or new.values or {})
    differences = changes(first, second, target.namespace, others=new.objects)
    return tuple(replace(change, placeholders=placeholders) for change in differences)


def flags_apart(old: State, new: State) -> tuple[Flag, ...]:
    """The flags of `chartgen build` that differ between two states. Empty if chartgen did not make both."""
    if old.flags is None or new.flags is None:
        return ()
    first, second = old.arguments, new.arguments
    return tuple(
        Flag(name, first.get(name), second.get(name))
        for name in dict.fromkeys((*first, *second))
        if first.get(name) != second.get(name)
    )


def _comparable(state: State, other: State, target: Target) -> list[Mapping[str, Any]]:
    """The objects of a state. Hooks that are missing in manifests are left out, as `helm get manifest` does not print them."""
    if other.kind != "manifests":
        return [*state.objects]
    others = {identity(data, target.namespace) for data in other.objects}
    return [data for data in state.objects if not is_hook(data) or identity(data, target.namespace) in others]


def _parts(text: str) -> list[str]:
    """The files and assignments of a state. File names and assigned values may contain commas."""
    if os.path.exists(text):
        return [text]
    parts: list[str] = []
    for piece in text.split(","):
        # a piece that is neither a file nor an assignment belongs to the assigned value before it
        if parts and _is_assignment(parts[-1]) and not _is_assignment(piece) and not os.path.exists(piece):
            parts[-1] += f",{piece}"
        else:
            parts.append(piece)
    return parts


def names_no_file(text: str) -> bool:
    """Whether a state consists of assignments alone."""
    return all(map(_is_assignment, _parts(text)))


def _is_assignment(text: str) -> bool:
    return _ASSIGNMENT.match(text) is not None and not os.path.exists(text)


def list_files(text: str) -> list[str]:
    """Return the chart and the files that a state names."""
    return [part for part in _parts(text) if not _is_assignment(part)]


def inspect(text: str) -> list[Candidate]:
    """Return what a state's chart, manifests or stored baseline know about the target.

    A state that cannot be read knows nothing; `read` reports why.
    """
    named = list_files(text)
    with suppress(Rejected):
        if named and charts.is_named(named[0]):
            return [charts.inspect(named[0])]
        if len(named) == 1 and (objects := _parse_manifests(files.display_name(named[0]), files.read(named[0]))):
            return [inspect_manifests(objects)]
        alterations = baseline_file.with_baseline(named, None)
        if alterations is not None and alterations.baseline is not None:
            return [alterations.baseline.helm_release]
    return []


# both states are inspected before either is read
@lru_cache(maxsize=2)
def _parse_manifests(name: str, data: bytes) -> tuple[Mapping[str, Any], ...]:
    return tuple(map(manifests.without_additions, manifests.if_any(name, data)))


def single(text: str, common: Inputs, options: Options, target: Target, *, with_causes: bool = False) -> State:
    """One state that a command line names. Raises Rejected with the errors in it."""
    parts, name = _parts(text), redact_text(text)
    named = list_files(text)
    flags = tuple(("set", part) for part in parts if _is_assignment(part))
    inputs = Inputs((*common.files, *named), (*common.flags, *flags))  # type: ignore[arg-type]
    first = named[0] if named else ""
    if charts.is_named(first):
        own = inputs._replace(files=tuple(named[1:]), flags=inputs.flags[len(common.flags) :])
        every = inputs._replace(files=(*common.files, *named[1:]))
        return replace(charts.state(first, target, own, every, with_causes=with_causes), name=name)
    if len(named) == 1 and (objects := _parse_manifests(files.display_name(first), files.read(first))):
        running = resolve_target([inspect_manifests(objects)])
        return State(name, "manifests", objects, target=target.with_consul_of(running))
    alterations = baseline_file.with_baseline(inputs.files, options.alterations)
    state = of_values(name, inputs.read(), options._replace(alterations=alterations), target)
    if all(map(os.path.isfile, inputs.files)):
        pairs = (*(("-f", file) for file in inputs.files), *((f"--{kind}", text) for kind, text in inputs.flags))
        state = replace(state, input_options=tuple(redact_text(word) for pair in pairs for word in pair))
    if inputs.files:
        return state
    hint = f"name the file before it: values.yaml,{name}"
    only_defaults = Finding("no-values", f"{name} names no file: all other values are the defaults", hint=hint)
    return replace(state, findings=(*state.findings, only_defaults))
