"""The implementation of `diff --changed-since REV FILE`, which reads FILE from a revision and the working tree."""

import os
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from pathlib import Path

from chartgen import diff
from chartgen.cli.build_file import open_revision
from chartgen.cli.options import TransformFlags, read_build_file
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.diff import gate, groups
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, Rejected
from chartgen.project import FILE
from chartgen.project.entries import expand_charts
from chartgen.project.file_users import FileUserFinder
from chartgen.project.revision import Revision
from chartgen.target import resolve_target
from chartgen.values import files, source
from chartgen.values.inputs import ValuesArguments


def read_states_since_revision(
    state: str, since: str, inputs: ValuesArguments, adjustments: TransformFlags, options: Options
) -> tuple[ReleaseState, ReleaseState, list[Finding]]:
    """Return the state at revision `since` and in the working tree, and findings on what cannot be compared.

    For the old state, every file on the command line is read from the revision, following renames. Raise `Rejected` on
    errors.
    """
    revision, warnings = open_revision(since)
    target, label = resolve_target(options.candidates), groups.abbreviate_revision(since)
    new = diff.load_state(state, inputs, options, target, with_causes=True)
    gaps = [*gate.check_state_comparable(new, diff.list_state_paths(state))]

    state, inputs, adjustments = _make_paths_relative(state, inputs, adjustments)
    state_files = diff.list_state_paths(state)
    old_paths = _find_old_paths(revision, _iter_input_paths(state_files, inputs, adjustments))
    if all(old_paths.get(path, "") is None for path in state_files):
        hint = "pass the old and the new state as two arguments"
        raise Rejected([Finding("cannot-compare", f"cannot compare: git does not track {new.name}", hint=hint)])
    is_new = not any(path in old_paths for path in state_files)
    adjustments = adjustments._replace(
        digests=adjustments.digests if adjustments.digests in old_paths else None,
        patches=tuple(path for path in adjustments.patches if path in old_paths),
    )
    placeholders = [path for path in (*inputs.files, *state_files) if path not in old_paths and not files.is_pipe(path)]
    try:
        with revision.check_out(old_paths, empty=placeholders):
            lenient = options._replace(strict=False, transforms=adjustments.load())
            old = diff.load_state(state, inputs, lenient, target, with_causes=True)
            old = replace(
                old, name=_format_old_state_name(new.name, state_files, old_paths, has_base=bool(inputs.files))
            )
            # the files in the working tree hold the new values
            old = replace(diff.summarize_old_errors(old, is_strict=options.strict), input_options=None)
            gaps += gate.check_state_comparable(old, state_files)
    except Rejected as rejected:
        raise Rejected(
            [gate.convert_old_revision_error(error, label) for error in gate.select_errors(rejected.diagnostics)]
        ) from None
    if is_new:
        hint = "if the file was renamed, commit the rename separately; for a first installation, omit --fail-on"
        gaps.append(Finding("cannot-compare", f"cannot compare: {new.name} did not exist at {label}", hint=hint))
        warnings.append(Finding("no-release", f"comparing with {old.name}", hint=""))
    message = ""
    if uncovered := _find_other_changed_input(revision, [*_iter_input_paths(state_files, inputs, adjustments)]):
        message = f"{uncovered} has changed since {label}, and comparing one file does not cover that change"
    elif any(_has_file_changed(revision, path) for path in (*inputs.files, *state_files)):
        message = _describe_omitted_layer(state_files, inputs)
    if message:
        hint = f"omit the FILE argument to compare the charts in {FILE}"
        gaps.append(Finding("cannot-compare", f"cannot compare: {message}", hint=hint))
        warnings.append(Finding("cannot-compare", message, "unwise", hint=hint))
    return replace(old, findings=(*warnings, *old.findings)), new, gaps


def _find_other_changed_input(revision: Revision, compared: list[str]) -> str:
    """Return the path of a changed file that affects the charts of the `compared` files, or "" if there is none.

    The candidates are chartgen.yaml and the charts' other values files, patches, digests and baselines.
    """
    if _has_build_file_changed(revision):
        return FILE
    paths = set(map(os.path.normpath, compared))
    for build in expand_charts(read_build_file()).builds:
        if paths.isdisjoint(map(os.path.normpath, build.files)):
            continue
        for path in filter(None, (*build.files, *build.patches, build.digests, build.baseline)):
            if os.path.normpath(path) not in paths and _has_file_changed(revision, path):
                return path
    return ""


def _has_file_changed(revision: Revision, path: str) -> bool:
    """Return whether a file in the working tree is new or modified, unless git ignores it."""
    if not Path(path).is_file():
        return False
    old = revision.read(path) if revision.has(path) else None
    return old != Path(path).read_bytes() and (old is not None or not revision.is_unversioned(path))


def _describe_omitted_layer(state_files: list[str], inputs: ValuesArguments) -> str:
    """Describe values that a chart merges with the compared file but the command line omits, or return ""."""
    compared = set(map(os.path.realpath, (*inputs.files, *state_files)))
    for chart in FileUserFinder().find_users(state_files[-1]):
        omitted = [name for name, path in zip(chart.build.files, chart.layers, strict=True) if path not in compared]
        if omitted or chart.build.inline_values:
            layer = omitted[0] if omitted else f"`set` in {FILE}"
            return f"chart {chart.build.name} merges {state_files[-1]} with {layer}, which this comparison omits"
    return ""


def _has_build_file_changed(revision: Revision) -> bool:
    """Return whether `charts` or `defaults` in chartgen.yaml has changed since the revision."""
    if not revision.has(FILE) and revision.is_unversioned(FILE):
        return False
    old = source.read_text(revision.read(FILE), FILE).data if revision.has(FILE) else {}
    new = source.read_file(FILE).data if Path(FILE).is_file() else {}
    return any(old.get(key) != new.get(key) for key in ("charts", "defaults"))


def _iter_input_paths(state_files: list[str], inputs: ValuesArguments, adjustments: TransformFlags) -> Iterator[str]:
    """Yield every path that compiling a state reads."""
    yield from (*inputs.files, *state_files, *adjustments.patches)
    yield from filter(None, (adjustments.digests, baseline_file.get_baseline_path([*inputs.files, *state_files])))
    for kind, text in inputs.flags:
        if kind == "set-file":
            yield from (assignment.partition("=")[2] for assignment in text.split(","))


def _make_paths_relative(
    state: str, inputs: ValuesArguments, adjustments: TransformFlags
) -> tuple[str, ValuesArguments, TransformFlags]:
    """Make absolute paths relative, so that they resolve to the checked-out revision and not the working tree."""
    paths = _iter_input_paths(diff.list_state_paths(state), inputs, adjustments)
    absolute = [path for path in paths if Path(path).is_absolute() and not files.is_pipe(path)]

    def relativize_paths(text: str) -> str:
        for path in sorted(absolute, key=len, reverse=True):
            text = text.replace(path, os.path.relpath(path))
        return text

    flags = tuple((kind, relativize_paths(text) if kind == "set-file" else text) for kind, text in inputs.flags)
    digests, patches = (
        adjustments.digests and relativize_paths(adjustments.digests),
        tuple(map(relativize_paths, adjustments.patches)),
    )
    return (
        relativize_paths(state),
        ValuesArguments(tuple(map(relativize_paths, inputs.files)), flags),
        TransformFlags(adjustments.mirror, digests, patches),
    )


def _find_old_paths(revision: Revision, paths: Iterable[str]) -> dict[str, str | None]:
    """Map each path to its path at the revision, or to None if it is ignored by git or outside the repository.

    New files and pipes are omitted.
    """
    old_paths: dict[str, str | None] = {}
    for path in paths:
        if files.is_pipe(path):
            continue
        if (old_path := revision.find_old_path(path)) is not None:
            old_paths[path] = old_path
        elif Path(path).is_file() and revision.is_unversioned(path):
            old_paths[path] = None
    return old_paths


def _format_old_state_name(
    name: str, state_files: list[str], old_paths: Mapping[str, str | None], *, has_base: bool
) -> str:
    """Return the display name of the state at the revision, such as `values.yaml before`."""
    if not any(path in old_paths for path in state_files):
        return f"{'the other values' if has_base else 'the defaults'} ({name} is new)"
    for path in state_files:
        name = name.replace(path, old_paths.get(path) or path)
    return f"{name} before"
