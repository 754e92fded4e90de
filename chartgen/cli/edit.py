"""The `fix`, `migrate` and `tidy` commands, which rewrite values files."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path

import click

from chartgen.cli import edit_deployments, values_search
from chartgen.cli.check_discovered import DiscoveredFileChecker
from chartgen.cli.command import command
from chartgen.cli.deployment_search import DeploymentSearch, find_deployments
from chartgen.cli.edit_files import EditResult, apply_deployment_edits, edit_files, edit_text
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
from chartgen.compiler.options import Options
from chartgen.discovery import classify
from chartgen.discovery.snapshot import Snapshot
from chartgen.discovery.walk import is_project_directory
from chartgen.findings import Finding, Rejected, flatten_findings, has_errors
from chartgen.findings.hints import format_file_command
from chartgen.project import BuildFile
from chartgen.rewrite import fix as fixes
from chartgen.rewrite.context import EditContext, load_values_files
from chartgen.rewrite.migrate import migrate_values_text
from chartgen.rewrite.tidy import tidy_values_text
from chartgen.schema import chart_versions
from chartgen.values.files import get_display_name, is_pipe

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
    results = [apply_deployment_edits(snapshot, edits, output, only_diff=only_diff) for snapshot, edits in plans]
    checker = PinnedFileChecker(search.snapshots, context, {*paths} - {*files})

    def edit(text: str, name: str) -> EditResult:
        version = None if since else checker.find_likely_version(text, name)
        fix_text = partial(fixes.fix_values_text, likely_version=version)
        new_text, fixed, remaining = _fix_in_context(fix_text, context, text, name, unsafe_fixes=unsafe_fixes)
        if not checker.is_undeclared(name) or not (version or has_errors(remaining)):
            return new_text, fixed, remaining
        findings = checker.check_undeclared_file(new_text, name, options)
        return new_text, fixed, [*findings, *(finding for finding in remaining if finding.code in fixes.EDIT_NOTES)]

    return edit_files(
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
            migrate_values_text,
            likely_version=None if since else checker.find_likely_version(text, name),
            convert=bool(since),
            deployments=context.list_deployments(name),
        )
        return _fix_in_context(migrate_text, context, text, name, unsafe_fixes=unsafe_fixes)

    # without --from, the values stay on their pinned chart version
    recheck = None if since or others else checker.check_against_pin
    return edit_files(paths, edit, output, only_diff=only_diff, alone=not others, recheck=recheck)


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

    return edit_files(paths, edit, output, only_diff=only_diff, alone=not below)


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
            _, fixed, _ = edit_text(fixes.read_values_text(file), file, edit, lambda _: None, alone=True)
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
