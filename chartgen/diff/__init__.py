"""Load and compare two states of a Helm release. A state comes from values, a chart, or manifests."""

import os
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import Any

from chartgen.compiler import pipeline
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.diff import causes, charts
from chartgen.diff.state import FlagChange, ReleaseState
from chartgen.discovery import declarations, installers
from chartgen.findings import Finding, Rejected
from chartgen.impact.accessors import is_hook
from chartgen.impact.object_diff import Change, diff_objects, get_identity
from chartgen.kubernetes import manifest_reader
from chartgen.secrets.redact import redact_text
from chartgen.target import Target, TargetCandidate, resolve_target
from chartgen.target.inputs import inspect_manifests
from chartgen.target.placeholders import Placeholders
from chartgen.values import files
from chartgen.values.findings import reject
from chartgen.values.inputs import LoadedValues, ValuesArguments

_ASSIGNMENT = re.compile(r"[^=/\\]+=")


def load_states(
    old: str, new: str, common: ValuesArguments, options: Options, target: Target
) -> tuple[ReleaseState, ReleaseState]:
    """Load the two states specified on the command line.

    A state is a comma-separated list of values files and assignments such as `server.replicas=5`. Later files
    override earlier ones, and assignments override all files. The list may begin with a chart (a directory or archive).
    `-` is standard input. `common` holds the files and flags for both states.

    Errors in the old values are summarized in one finding, because the new values may correct them. Raise `Rejected`
    with all other errors, or if the old file is not a values file.
    """
    if old == new == "-":
        reject("stdin-twice", "standard input can be read only once", "<stdin>")
    states: list[ReleaseState] = []
    errors: list[Finding] = []
    for text, state_options in ((old, options._replace(strict=False)), (new, options)):
        try:
            if not states and text == "-" and not files.read_input(text).strip():
                # `helm get manifest` prints nothing if there is no such release
                message = "standard input is empty; assuming that the release is not installed, so every object is new"
                states.append(ReleaseState(text, "manifests", (), findings=(Finding("no-release", message, "note"),)))
                continue
            states.append(load_state(text, common, state_options, target, with_causes=True))
        except Rejected as rejected:
            errors += [finding for finding in rejected.diagnostics if finding not in errors]
    if errors:
        raise Rejected(errors)
    old_state, new_state = states
    return summarize_old_errors(old_state, is_strict=options.strict), new_state


def summarize_old_errors(old: ReleaseState, *, is_strict: bool) -> ReleaseState:
    """Replace the findings of the old values with one summary of their errors.

    The old values are always compiled leniently. The state is returned unchanged unless it comes from values and
    `is_strict` is true. Raise `Rejected` if a file is not a values file.
    """
    if not is_strict or old.kind != "values":
        return old
    errors = [finding for finding in old.findings if finding.weight == "harmful"]
    if file_errors := [replace(finding, lenient=False) for finding in errors if finding.about == "other file"]:
        raise Rejected(file_errors)
    count = "1 error" if len(errors) == 1 else f"{len(errors)} errors"
    note = Finding("old-values-wrong", f"{old.name} has {count}; comparing it as the official chart would read it")
    flags = tuple(flag for flag in old.flags or () if flag != "--lenient")
    return replace(old, flags=flags, findings=(note,) if errors else ())


def compile_values_state(name: str, loaded: LoadedValues, options: Options, target: Target) -> ReleaseState:
    """Compile loaded values into a state. Raise `Rejected` on errors."""
    loaded = loaded._replace(sources=(*loaded.sources, *charts.select_install_values(target, options.late)))
    result = pipeline.run_pipeline(loaded, options)
    if result.chart is None:
        raise Rejected(result.findings)
    chart = result.chart
    objects = tuple(data for _, data in chart.objects(target.release, target.namespace, upgrade=True))
    renamed_images = chart.done.renamed if chart.done is not None else {}
    with chart.target.use_consul():
        rejected_keys = charts.find_rejected_release_keys(target, chart.values, options.late, renamed_images)
    return ReleaseState(
        name,
        "values",
        objects,
        chart.values,
        loaded.sources,
        chart.diagnostics,
        flags=chart.flags,
        image_flag_sources=result.merged.sources[len(loaded.sources) :],
        marks=causes.collect_changed_fields(chart, target),
        target=target.with_consul_of(chart.target),
        rejected_keys=rejected_keys,
    )


def compare_states(old: ReleaseState, new: ReleaseState, target: Target) -> tuple[Change, ...]:
    """Compare two states, and attach the known causes to each changed field."""
    with new.target.use_consul():
        return causes.attribute_changes(compare_objects(old, new, target), old, new, target)


def compare_objects(old: ReleaseState, new: ReleaseState, target: Target) -> tuple[Change, ...]:
    """Return the changed objects between two states, without the causes of the changes."""
    old_objects, new_objects = (
        _select_comparable_objects(old, new, target),
        _select_comparable_objects(new, old, target),
    )
    placeholders = Placeholders(target, old.values or new.values or {})
    differences = diff_objects(old_objects, new_objects, target.namespace, others=new.objects)
    return tuple(replace(change, placeholders=placeholders) for change in differences)


def diff_build_flags(old: ReleaseState, new: ReleaseState) -> tuple[FlagChange, ...]:
    """Return the `chartgen build` flags that differ, or an empty tuple unless chartgen built both states."""
    if old.flags is None or new.flags is None:
        return ()
    old_arguments, new_arguments = old.flag_arguments, new.flag_arguments
    return tuple(
        FlagChange(name, old_arguments.get(name), new_arguments.get(name))
        for name in dict.fromkeys((*old_arguments, *new_arguments))
        if old_arguments.get(name) != new_arguments.get(name)
    )


def _select_comparable_objects(state: ReleaseState, other: ReleaseState, target: Target) -> list[Mapping[str, Any]]:
    """Return the objects of `state` to compare with `other`.

    `helm get manifest` omits hooks, so a hook is skipped if `other` consists of manifests and lacks that hook.
    """
    if other.kind != "manifests":
        return [*state.objects]
    others = {get_identity(data, target.namespace) for data in other.objects}
    return [data for data in state.objects if not is_hook(data) or get_identity(data, target.namespace) in others]


def _split_state_argument(text: str) -> list[str]:
    """Split a state argument into files and assignments. File names and assigned values may contain commas."""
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


def has_assignment_before_file(text: str) -> bool:
    """Return whether a state argument lists a file after an assignment, which still overrides that file."""
    is_assignment = [*map(_is_assignment, _split_state_argument(text))]
    return is_assignment != sorted(is_assignment)


def has_only_assignments(text: str) -> bool:
    """Return whether a state argument consists only of assignments."""
    return all(map(_is_assignment, _split_state_argument(text)))


def _is_assignment(text: str) -> bool:
    """Return whether a string has the form `key=value` and is not the name of an existing file."""
    return _ASSIGNMENT.match(text) is not None and not os.path.exists(text)


def list_state_paths(text: str) -> list[str]:
    """Return the chart and file paths in a state argument, without its assignments."""
    return [part for part in _split_state_argument(text) if not _is_assignment(part)]


def find_state_targets(text: str) -> list[TargetCandidate]:
    """Return the release name, namespace and Consul version found in a state's chart, manifests or baseline.

    An unreadable state has no candidates; `load_states` reports the error.
    """
    paths = list_state_paths(text)
    with suppress(Rejected):
        if paths and charts.is_chart_path(paths[0]):
            return [charts.inspect_chart_path(paths[0])]
        if len(paths) == 1 and (
            objects := _parse_manifests(files.get_display_name(paths[0]), files.read_input(paths[0]))
        ):
            return [inspect_manifests(objects)]
        transforms = baseline_file.add_stored_baseline(paths, None)
        if transforms is not None and transforms.baseline is not None:
            return [transforms.baseline.helm_release]
    return []


# both states are inspected before either is read
@lru_cache(maxsize=2)
def _parse_manifests(name: str, data: bytes) -> tuple[Mapping[str, Any], ...]:
    """Parse manifests, dropping the fields that the cluster sets. Return () for any other kind of file."""
    return tuple(map(manifest_reader.strip_cluster_fields, manifest_reader.parse_if_manifests(name, data)))


def load_state(
    text: str, common: ValuesArguments, options: Options, target: Target, *, with_causes: bool = False
) -> ReleaseState:
    """Load one state specified on the command line. Raise `Rejected` on errors."""
    parts, name = _split_state_argument(text), redact_text(text)
    paths = list_state_paths(text)
    flags = tuple(("set", part) for part in parts if _is_assignment(part))
    inputs = ValuesArguments((*common.files, *paths), (*common.flags, *flags))  # type: ignore[arg-type]
    if terraform_files := [path for path in inputs.files if path.endswith(declarations.TERRAFORM_SUFFIXES)]:
        raise Rejected([installers.report_deployment_file(path, "Terraform") for path in terraform_files])
    first_path = paths[0] if paths else ""
    if charts.is_chart_path(first_path):
        state_inputs = inputs._replace(files=tuple(paths[1:]), flags=inputs.flags[len(common.flags) :])
        all_inputs = inputs._replace(files=(*common.files, *paths[1:]))
        return replace(
            charts.load_chart_state(first_path, target, state_inputs, all_inputs, with_causes=with_causes), name=name
        )
    if len(paths) == 1 and (
        objects := _parse_manifests(files.get_display_name(first_path), files.read_input(first_path))
    ):
        if flags:
            message = f"cannot compare: {name} sets values, but manifests are already rendered"
            hint = "remove the assignments, or pass the values file or the chart instead of the manifests"
            raise Rejected([Finding("cannot-compare", message, hint=hint)])
        running = resolve_target([inspect_manifests(objects)])
        return ReleaseState(name, "manifests", objects, target=target.with_consul_of(running))
    transforms = baseline_file.add_stored_baseline(inputs.files, options.transforms)
    state = compile_values_state(name, inputs.load_inputs(), options._replace(transforms=transforms), target)
    if all(map(os.path.isfile, inputs.files)):
        pairs = (*(("-f", file) for file in inputs.files), *((f"--{kind}", text) for kind, text in inputs.flags))
        state = replace(state, input_options=tuple(redact_text(word) for pair in pairs for word in pair))
    if inputs.files:
        return state
    hint = f"put the values file first: values.yaml,{name}"
    only_defaults = Finding(
        "no-values", f"no values file loaded with {name}; using the defaults for all other values", hint=hint
    )
    return replace(state, findings=(*state.findings, only_defaults))
