"""The `fix`, `migrate` and `tidy` commands, which rewrite values files."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TypeAlias

import click
import yaml

from chartgen.cli import edit_deployments, values_search
from chartgen.cli.check_discovered import DiscoveredFileChecker
from chartgen.cli.command import command
from chartgen.cli.deployment_search import DeploymentSearch, find_deployments
from chartgen.cli.edit_pins import PinnedFileChecker
from chartgen.cli.options import (
    CONSUL,
    SKIP_OTHERS,
    CommandFunction,
    add_options,
    output_options,
    read_build_file,
    split_at_commas,
)
from chartgen.cli.output import Output
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.discovery import classify, parent_values
from chartgen.discovery.snapshot import Snapshot
from chartgen.discovery.walk import is_project_directory
from chartgen.findings import Finding, Rejected, Span, flatten_findings, format_path, has_errors
from chartgen.findings.hints import format_file_command
from chartgen.project import BuildFile
from chartgen.rewrite import fix as fixes
from chartgen.rewrite import subchart
from chartgen.rewrite.context import EditContext, load_values_files
from chartgen.rewrite.deployment_fix import DeploymentEdits
from chartgen.rewrite.tidy import tidy_values_text
from chartgen.rewrite.upgrade_steps import NEEDS_NEWER_CHART
from chartgen.rewrite.yaml_edits import NotEditable
from chartgen.schema import chart_versions
from chartgen.values import merge_sources, source
from chartgen.values.files import get_display_name, is_pipe
from chartgen.values.inputs import LoadedValues
from chartgen.values.writing import write_file

# a file's new text, the fixed findings and the remaining findings
EditResult: TypeAlias = tuple[str, Sequence[Finding], Sequence[Finding]]
# takes a file's text and name
FileEditor: TypeAlias = Callable[[str, str], EditResult]
# takes a file's new text and name; returns findings that replace those of the editor's check, or None to keep them
FileRechecker: TypeAlias = Callable[[str, str], Sequence[Finding] | None]

# what `migrate` reports about the upgrade; these findings have no location
_UPGRADE_ADVICE = ("default-changed", "upgrade-step")

_FILES_ARGUMENT = click.argument("files", nargs=-1, metavar="[FILE]...", type=click.Path(exists=True, allow_dash=True))
_DIFF_OPTION = click.option(
    "--diff", "only_diff", is_flag=True,
    help="Print a diff instead of writing the file. Without FILE, search the current directory.",
)  # fmt: skip
_VALUES_OPTION = click.option(
    "-f", "--values", "others", multiple=True, metavar="FILE", type=click.Path(), callback=split_at_commas,
    help="Another values file of the same release. An obsolete value is removed only if no file enables its component.",
)  # fmt: skip
_UNSAFE_FIXES_OPTION = click.option(
    "--unsafe-fixes",
    is_flag=True,
    help="Also apply fixes that would harm a running release. Use this flag if the release is not installed yet.",
)


def _resolve_chart_version(_: click.Context, __: click.Parameter, text: str | None) -> str | None:
    """Return the official chart version that matches the --from argument. Raise BadParameter if none does."""
    if text is None:
        return None
    if version := chart_versions.find_recorded_version(text):
        return version
    versions = chart_versions.list_chart_versions()
    raise click.BadParameter(
        f"{text} is not a version of the official chart. Expected MAJOR.MINOR.PATCH between {versions[0]} and "
        f"{versions[-1]}, as in the CHART column of `helm list` (not the Consul version under APP VERSION)."
    )


_FROM_OPTION = click.option(
    "--from", "since", metavar="CHART_VERSION", callback=_resolve_chart_version,
    help="The deployed version of the official chart, as shown by `helm list`. "
    "By default, values are kept if the deployment's pinned chart version needs them or, without a pin, if any chart "
    "version does.",
)  # fmt: skip


def _add_edit_options(
    *options: Callable[[CommandFunction], CommandFunction],
) -> Callable[[CommandFunction], CommandFunction]:
    """Return a decorator that adds `options`, followed by the options that all editing commands share."""
    return lambda command: add_options(
        command, *options, _FROM_OPTION, _DIFF_OPTION, CONSUL, SKIP_OTHERS, _FILES_ARGUMENT, output_options(())
    )


@command()
@_add_edit_options(_VALUES_OPTION, _UNSAFE_FIXES_OPTION)
def fix(
    output: Output,
    files: Sequence[str],
    only_diff: bool,
    skip_others: bool,
    others: Sequence[str],
    since: str | None,
    unsafe_fixes: bool,
) -> int:
    """Fix mistakes that have exactly one solution.

    Examples are a misspelled key, a quoted number and a misplaced key. Comments and order are preserved, and the
    remaining findings are listed. For a directory, fix the Consul values files and deployments in it, such as
    Terraform's helm_release. For -, read standard input and write to standard output.

    Helm ignores a misspelled key, so correcting it changes a running release. A fix is skipped if that upgrade would
    be rejected, lose data, break the cluster or need an operator.

    \b
      chartgen fix --diff values.yaml
      chartgen fix values.yaml
      chartgen fix .
      chartgen fix --unsafe-fixes values.yaml
    """
    files = _require_files(files, others, only_diff=only_diff)
    search = _find_deployments_using_files(files)
    paths = _find_editable_files(
        files, search, output, skip_others=skip_others, only_diff=only_diff, edits_deployments=True
    )
    context = _create_context(paths, others, since, search, output)
    # -f and chartgen.yaml state how a values file is used, and take precedence over its deployments
    paths = [
        path
        for path in paths
        if others or context.is_in_build_file(path) or Path(path).resolve() not in search.own_files
    ]
    options, excluded = Options(chart_version=since), {Path(path).resolve() for path in paths}
    plans = edit_deployments.plan_fixes(search.snapshots, files, options, excluded=excluded, unsafe_fixes=unsafe_fixes)
    results = [_apply_deployment_edits(snapshot, edits, output, only_diff=only_diff) for snapshot, edits in plans]
    checker = PinnedFileChecker(search.snapshots, context, {*paths} - {*files})

    def edit(text: str, name: str) -> EditResult:
        version = None if since else checker.find_likely_version(text, name)
        fix_text = partial(fixes.fix_values_text, likely_version=version)
        new_text, fixed, remaining = _fix_in_context(fix_text, context, text, name, unsafe_fixes=unsafe_fixes)
        if not checker.is_undeclared(name) or not (version or has_errors(remaining)):
            return new_text, fixed, remaining
        findings = checker.check_undeclared_file(new_text, name, options)
        return new_text, fixed, [*findings, *(finding for finding in remaining if finding.code in fixes.EDIT_NOTES)]

    return _edit_files(
        paths, edit, output, only_diff=only_diff, alone=not others, earlier=results, explains_unfixed=True
    )


@command()
@_add_edit_options(_VALUES_OPTION, _UNSAFE_FIXES_OPTION)
def migrate(
    output: Output,
    files: Sequence[str],
    only_diff: bool,
    skip_others: bool,
    others: Sequence[str],
    since: str | None,
    unsafe_fixes: bool,
) -> int:
    """Convert values for an older chart to the current keys.

    With --from, convert the values that this chart version reads, and list the keys and defaults that each step of
    the upgrade path changes. The result may no longer work with that version. Without --from, make only changes that
    do not affect the chart version that the file's deployment pins, or else any chart version. For a deployment without
    a plain values file, only list the steps.

    Comments and order are preserved. For -, read standard input and write to standard output.

    \b
      chartgen migrate --from 0.49.8 --diff values.yaml
      chartgen migrate --from 0.49.8 values.yaml
      chartgen migrate --from 1.4.10 -f base.yaml production.yaml
    """
    files = _require_files(files, others, only_diff=only_diff)
    search = _find_deployments_using_files(files)
    paths = _find_editable_files(
        files, search, output, skip_others=skip_others, only_diff=only_diff and not search.deployments
    )
    context = _create_context(paths, others, since, search, output)
    edit_deployments.print_upgrade_steps(search.deployments, paths, since, output)
    pinned = {} if since else {path: version for path in paths if (version := context.find_chart_version(path))}
    for path, version in pinned.items():
        output.info(
            f"{path}: keeping the values that the deployment's pinned chart version ({version}) needs; "
            f"to convert the values when you upgrade, pass --from {version}"
        )
    if since is None and len(pinned) < len(paths):
        output.info("no chart version given (--from CHART_VERSION); keeping every value that some chart version needs")

    checker = PinnedFileChecker(search.snapshots, context, {*paths} - {*files})

    def edit(text: str, name: str) -> EditResult:
        migrate_text = partial(
            fixes.migrate_values_text,
            likely_version=None if since else checker.find_likely_version(text, name),
            convert=bool(since),
            deployments=context.list_deployments(name),
        )
        return _fix_in_context(migrate_text, context, text, name, unsafe_fixes=unsafe_fixes)

    # without --from, the values stay on their pinned chart version
    recheck = None if since or others else checker.check_against_pin
    return _edit_files(paths, edit, output, only_diff=only_diff, alone=not others, recheck=recheck)


@command()
@_add_edit_options(
    click.option(
        "-f", "--values", "below", multiple=True, metavar="FILE", type=click.Path(), callback=split_at_commas,
        help="A base file that FILE overrides. Values that repeat the base file are removed.",
    ),
    click.option("--sort", "ordered", is_flag=True, help="Also sort the sections in schema order."),
)  # fmt: skip
def tidy(
    output: Output,
    files: Sequence[str],
    only_diff: bool,
    skip_others: bool,
    ordered: bool,
    below: Sequence[str],
    since: str | None,
) -> int:
    """Remove values that repeat the default.

    A value is kept if another chart version has a different default; --from excludes older versions. Comments directly
    above or beside a removed value are removed too. For -, read standard input and write to standard output.

    \b
      chartgen tidy --diff values.yaml
      chartgen tidy --from 2.0.3 --sort values.yaml
      chartgen tidy -f base.yaml production.yaml
    """
    files = _require_files(files, below, only_diff=only_diff)
    sources = load_values_files(below)
    search = _find_deployments_using_files(files)
    paths = _find_editable_files(files, search, output, skip_others=skip_others, only_diff=only_diff)
    context = _create_context(paths, (), since, search, output)
    if not below and (undeclared := [path for path in paths if not context.has_known_layers(path)]):
        output.info(
            f"no chartgen.yaml or deployment lists {', '.join(map(get_display_name, undeclared))}; assuming that "
            "any base file is in the same repository or directory (otherwise, pass it with -f)"
        )

    def edit(text: str, name: str) -> EditResult:
        overrides = () if below else context.list_overrides(name)
        version = context.find_chart_version(name)
        with context.use_consul(text, name):
            return tidy_values_text(text, name, sources, ordered=ordered, set_elsewhere=overrides, since=version)

    return _edit_files(paths, edit, output, only_diff=only_diff, alone=not below)


def suggest_fix(findings: Sequence[Finding], snapshots: Sequence[Snapshot] = ()) -> str:
    """Return the `chartgen fix` command and the number of findings it would correct, or "" if there are none."""
    fixable = {
        (finding.spans[0].source, finding.code, finding.path)
        for finding in flatten_findings(findings)
        if finding.fix and finding.spans
    }
    paths = sorted(
        {file for file, _, _ in fixable if Path(file).is_file() and not classify.is_chart_defaults_file(Path(file))}
    )
    build_file, checker = _read_build_file_or_defaults(Output(quiet=True)), DiscoveredFileChecker(snapshots)
    context = EditContext(paths, (), build_file, find_script_version=checker.find_script_version)
    edit = partial(_fix_in_context, fixes.fix_values_text, context, unsafe_fixes=False)
    corrected = [finding.spans[0].source for finding in edit_deployments.list_fixable_findings(snapshots, paths)]
    for file in paths:
        if any(snapshot.list_deployments([file]) for snapshot in snapshots):
            continue
        with suppress(Rejected):
            _, fixed, _ = _edit_text(fixes.read_values_text(file), file, edit, lambda _: None, alone=True)
            corrected += [file for finding in fixed if (file, finding.code, finding.path) in fixable]
    command = format_file_command("fix", corrected)
    return f"To fix {len(corrected)} of them, run:\n  {command}" if corrected else ""


def _create_context(
    paths: Sequence[str], others: Sequence[str], since: str | None, search: DeploymentSearch, output: Output
) -> EditContext:
    build_file = _read_build_file_or_defaults(output)
    find_version = DiscoveredFileChecker(search.snapshots).find_script_version
    return EditContext(
        paths, others, build_file, since, search.deployments, search_repository=True, find_script_version=find_version
    )


def _read_build_file_or_defaults(output: Output) -> BuildFile:
    """Load chartgen.yaml, falling back to the defaults with a warning if it is invalid."""
    try:
        return read_build_file()
    except Rejected as rejected:
        output.info(f"warning: ignoring chartgen.yaml: {rejected.diagnostics[0].message}")
        return BuildFile()


def _fix_in_context(
    fix_text: Callable[..., EditResult], context: EditContext, text: str, file: str, *, unsafe_fixes: bool
) -> EditResult:
    """Fix or migrate a file's text, considering the values files merged with it and the releases that use it."""
    others, overrides = context.read_other_sources(file), context.list_overrides(file)
    releases = () if unsafe_fixes else context.list_releases(file)
    since = context.find_chart_version(file)
    with context.use_consul(text, file):
        return fix_text(text, file, others=others, since=since, set_elsewhere=overrides, releases=releases)


def _require_files(files: Sequence[str], others: Sequence[str], *, only_diff: bool) -> Sequence[str]:
    """Return the paths to edit, or raise UsageError. Only a preview defaults to the current directory."""
    if "-" in files and len(files) > 1:
        raise click.UsageError("- (standard input) cannot be combined with other files.")
    if not files and (others or not only_diff):
        raise click.UsageError("Specify the values file to edit, a directory, or - for standard input.")
    return files or (".",)


def _find_deployments_using_files(files: Sequence[str]) -> DeploymentSearch:
    paths = [Path(file) for file in files if file != "-" and not is_pipe(file)]
    return find_deployments([str(path) for path in paths if path.is_dir() or is_project_directory(path.parent)])


def _find_editable_files(
    files: Sequence[str],
    search: DeploymentSearch,
    output: Output,
    *,
    skip_others: bool,
    only_diff: bool,
    edits_deployments: bool = False,
) -> Sequence[str]:
    """Return the plain values files to edit, expanding each directory into its values files."""
    # the deployments' declarations and templates are edited separately, so they are not reported as skipped
    separate = [file for file in files if edits_deployments and Path(file).resolve() in search.own_files]
    others = [
        file for file in files if file not in separate or not edit_deployments.explain_why_not_values_file(file, search)
    ]
    candidates = values_search.find_values_files(
        others, output, for_writing=True, skip_others=skip_others, known=search.classifications
    )
    paths = []
    for path in candidates.files:
        if not (reason := edit_deployments.explain_why_not_values_file(path, search)):
            paths.append(path)
        elif not edits_deployments or Path(path).resolve() not in search.own_files:
            output.info(f"skipped {path}: {reason}")
    # the exit code of --diff is a gate, except in a hook, which also gets the files of other charts
    if not (paths or (edits_deployments and search.deployments)) and only_diff and not skip_others:
        message = f"no Consul values files found in {', '.join(files)}"
        raise Rejected([Finding("nothing-checked", message, hint="pass the values file explicitly")])
    return paths


def _apply_deployment_edits(
    snapshot: Snapshot, edits: DeploymentEdits, output: Output, *, only_diff: bool
) -> DeploymentEdits:
    """Write the edits of a repository's deployments, and print the changes and the remaining findings."""
    edit_deployments.write_edits(snapshot, edits, output, only_diff=only_diff)
    for finding in edits.fixed:
        output.info(
            f"{finding.spans[0].source}: {'would fix' if only_diff else 'fixed'}: {_describe_applied_fix(finding)}"
        )
    output.warn(edits.remaining)
    for line in edit_deployments.describe_manual_fixes(edits):
        output.info(line)
    return edits


def _edit_files(
    paths: Sequence[str],
    edit: FileEditor,
    output: Output,
    *,
    only_diff: bool,
    alone: bool,
    earlier: Sequence[DeploymentEdits] = (),
    recheck: FileRechecker | None = None,
    explains_unfixed: bool = False,
) -> int:
    """Edit files, print the changes and the remaining findings, and return the exit code.

    `earlier` holds the deployment edits that were already made. They count toward the totals and the exit code.
    `explains_unfixed` adds why suggested keys were not applied.
    """
    unreadable: list[Finding] = []
    all_fixed = [finding for edits in earlier for finding in edits.fixed]
    all_remaining = [
        finding for edits in earlier for finding in edits.remaining if finding.code not in fixes.EDIT_NOTES
    ]
    for file in paths:
        try:
            fixed, remaining = _edit_file(file, edit, output, only_diff=only_diff, alone=alone, recheck=recheck)
        except Rejected as rejected:
            unreadable += rejected.diagnostics
            continue
        prefix = f"{file}: " if len(paths) > 1 else ""
        for finding in fixed:
            output.info(f"{prefix}{'would fix' if only_diff else 'fixed'}: {_describe_applied_fix(finding)}")
        output.warn([finding for finding in remaining if not _is_pinned_chart_error(finding)])
        all_fixed += fixed
        all_remaining += [finding for finding in remaining if finding.code not in (*fixes.EDIT_NOTES, "upgrade-step")]
    if explains_unfixed and (keys := _list_suggested_keys(all_remaining)):
        output.info(
            f"not fixed: {', '.join(keys)}. The suggested key is a guess, or the value may not be valid there; "
            "check the suggestion and edit the file by hand"
        )
    if earlier or len(paths) > len(unreadable):
        output.info(
            f"{len(all_fixed)} fixable, {len(all_remaining)} remaining; no files were changed"
            if only_diff
            else f"{len(all_fixed)} fixed, {len(all_remaining)} remaining"
        )
    # last, so that it is not lost among the notes
    output.warn([*dict.fromkeys(filter(_is_pinned_chart_error, all_remaining))])
    if unreadable:
        raise Rejected(unreadable)
    return int(has_errors(all_remaining) or (only_diff and bool(all_fixed)))


def _list_suggested_keys(findings: Sequence[Finding]) -> list[str]:
    """Return the unknown keys that have a suggestion but no automatic fix."""
    keys = (format_path(finding.path) for finding in flatten_findings(findings) if finding.meant and not finding.fix)
    return [*dict.fromkeys(keys)]


def _is_pinned_chart_error(finding: Finding) -> bool:
    return finding.code == NEEDS_NEWER_CHART and finding.severity == "error"


def _describe_applied_fix(finding: Finding) -> str:
    """Describe the edit that resolved a finding, or return the finding's message if it has no fix."""
    if finding.fix is None:
        return finding.message
    description = fixes.describe_fix(finding.fix, is_done=True)
    # the reason for a rename or a new value is obvious, but not the reason for a removal or conversion
    return description if finding.fix.action in ("rename", "replace") else f"{description} ({finding.message})"


def _edit_file(
    file: str, edit: FileEditor, output: Output, *, only_diff: bool, alone: bool, recheck: FileRechecker | None
) -> tuple[Sequence[Finding], Sequence[Finding]]:
    """Edit a file and print the diff, or the new text for standard input. Return the fixed and remaining findings.

    With `only_diff`, only print the diff. A chart's own values.yaml is skipped.
    """
    is_stdin = file == "-"
    before = fixes.read_values_text(file)
    if not is_stdin and classify.is_chart_defaults_file(Path(file)):
        output.info(
            f"skipped {file}: it holds the defaults of the chart in its directory. Put your values in a separate file."
        )
        return (), ()
    after, fixed, remaining = _edit_text(before, file, edit, output.info, alone=alone)
    if recheck and not is_stdin and (findings := recheck(after, file)) is not None:
        notes = [finding for finding in remaining if finding.code in (*fixes.EDIT_NOTES, *_UPGRADE_ADVICE)]
        # the upgrade steps take the place of the finding that suggests `migrate`
        remaining = [*(finding for finding in findings if finding.code != "chart-outdated"), *notes]
    if is_stdin and not only_diff:
        output.write(after)
    else:
        output.write(fixes.format_unified_diff(before, after, file))
        if after != before and not only_diff:
            write_file(file, after.encode())
    return fixed, remaining


def _edit_text(text: str, file: str, edit: FileEditor, inform: Callable[[str], object], *, alone: bool) -> EditResult:
    """Return the edited text, the fixed findings and the remaining findings.

    `alone` means that no other values files were passed on the command line.
    """
    name = get_display_name(file)
    loaded = source.read_text(text, name)
    if subchart_keys := parent_values.find_subchart_keys([loaded]):
        if alone and not parent_values.has_consul_globals(loaded.data):
            return _edit_subcharts(text, name, subchart_keys, edit, inform)
        reason = "the parent chart's `global` values also apply" if alone else "-f only supports top-level values"
        for key in subchart_keys:
            inform(f"{name}: skipped the values under {key}: {reason}")
        # the values stay as they are, but the advice for the upgrade still applies
        merged = (merge_sources(chart.sources) for chart in parent_values.split_by_subchart(LoadedValues((loaded,))))
        findings = (finding for user in merged for finding in edit(yaml.safe_dump(user), name)[2])
        advice = [finding for finding in findings if finding.code in _UPGRADE_ADVICE]
        return text, (), [*_check_subcharts(text, name), *advice]
    after, applied, remaining = edit(text, name)
    if (
        after != text
        and file != "-"
        and (ownership := classify.classify_file(Path(file), loaded.data)).verdict in ("other", "none")
    ):
        inform(f"skipped {file}: {ownership.reason}")
        return text, (), fixes.check_values_text(text, name)
    return after, applied, remaining


def _edit_subcharts(
    text: str, name: str, keys: Sequence[str], edit: FileEditor, inform: Callable[[str], object]
) -> EditResult:
    """Edit the subchart values under `keys` in a parent chart's values file."""
    fixed: list[Finding] = []
    notes: list[Finding] = []

    def edit_subchart(subchart_text: str) -> tuple[str, Sequence[Finding]]:
        new_text, applied, remaining = edit(subchart_text, name)
        # their lines are those of the extracted text
        whole_file = (Span(name, 0, 0),)
        notes.extend(replace(finding, spans=whole_file) for finding in remaining if finding.code in fixes.EDIT_NOTES)
        notes.extend(finding for finding in remaining if finding.code in (NEEDS_NEWER_CHART, *_UPGRADE_ADVICE))
        return new_text, applied

    for key in keys:
        try:
            text, applied = subchart.edit_subchart_values(text, key, edit_subchart)
            fixed += applied
        except NotEditable:
            inform(f"{name}: skipped the values under {key}: their YAML cannot be edited safely")
    return text, fixed, [*_check_subcharts(text, name), *notes]


def _check_subcharts(text: str, name: str) -> list[Finding]:
    """Return the findings for each Consul subchart's values in a parent chart's values file."""
    subcharts = parent_values.split_by_subchart(LoadedValues((source.read_text(text, name),)))
    return [finding for values in subcharts for finding in pipeline.run_pipeline(values, Options()).findings]
