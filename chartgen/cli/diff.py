"""The `diff` command."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Any

import click

from chartgen import diff as comparison
from chartgen.cli import diff_changed_charts, diff_changed_file
from chartgen.cli import options as common
from chartgen.cli.build_file import resolve_single_chart
from chartgen.cli.chart_options import COMPARED_CHARTS_OPTION
from chartgen.cli.command import command, format_command_line
from chartgen.cli.diff_manifests import ManifestAdvisor
from chartgen.cli.exit_codes import FINDINGS, SUCCESS
from chartgen.cli.install_values import check_install_values, install_values_option, require_install_values
from chartgen.cli.output import Output
from chartgen.cli.target import print_commands
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.diff import charts, comment, gate, upgrade
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.json_report import serialize_diff
from chartgen.diff.state import ReleaseState
from chartgen.diff.text import format_diff
from chartgen.findings import Finding, Rejected
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.states import compile_release_state
from chartgen.project.targets import TargetFinder
from chartgen.publishing import registry
from chartgen.publishing.next_step import Action, NextStep
from chartgen.schema import consul_versions
from chartgen.target import Target, TargetCandidate, resolve_target
from chartgen.target.text import describe_target, serialize_target
from chartgen.values.files import cache_pipes, is_pipe
from chartgen.values.inputs import ValuesArguments


@command()
@common.values_options
@COMPARED_CHARTS_OPTION
@click.option(
    "--changed-since", metavar="REV",
    help="Compare FILE, or all charts in chartgen.yaml, with the merge base of HEAD and this git revision.",
)  # fmt: skip
@common.transform_options
@common.compile_options
@common.target_options
@common.IGNORE
@click.option(
    "--object", "objects", multiple=True, metavar="NAME",
    help="Show the changed fields of this object, such as Service/consul-ui. Accepts globs; can be repeated.",
)  # fmt: skip
@click.option(
    "--manifests", multiple=True, metavar="PATH", type=click.Path(),
    help="List the workloads and Consul resources in this file or directory that the upgrade will break. Can be "
    "repeated.  [default: from chartgen.yaml]",
)  # fmt: skip
@click.option("--spelling", is_flag=True, help="Include formatting-only differences.")
@click.option(
    "--fail-on", type=click.Choice(gate.LEVELS), default="never", show_default=True,
    help="Exit with 1 if the upgrade has at least this impact, or if the comparison is incomplete. "
    "`any` fails on any difference.",
)  # fmt: skip
@common.output_options(("text", "json", "markdown"), to_file=True)
@install_values_option
@click.argument("old", metavar="[OLD", required=False)
@click.argument("new", metavar="NEW]", required=False)
def diff(
    inputs: ValuesArguments,
    adjustments: common.TransformFlags,
    output: Output,
    compiling: common.CompileFlags,
    target_flags: TargetCandidate,
    ignore: Sequence[str],
    objects: Sequence[str],
    manifests: Sequence[str],
    spelling: bool,
    fail_on: str,
    chart_names: Sequence[str],
    changed_since: str | None,
    old: str | None,
    new: str | None,
) -> int:
    """Compare two states of a Helm release and preview the upgrade.

    OLD and NEW can each be values (comma-separated files and KEY=VALUE pairs; pairs win), a chart (a directory or
    archive, optionally followed by a comma and values), or manifests (a file, or - for the output of `helm get
    manifest`). On both sides, -f files are merged below the values and --set flags above them. With --chart, the latest
    version of a chart in chartgen.yaml is compared with a fresh build.

    \b
      chartgen diff old.yaml new.yaml
      chartgen diff values.yaml values.yaml,server.replicas=5
      chartgen diff -f base.yaml staging.yaml production.yaml
      chartgen diff charts/consul-1.3.0.tgz values.yaml --fail-on refused
      chartgen diff consul-2.1.1.tgz,values.yaml values.yaml
      helm get manifest consul -n consul | chartgen diff - values.yaml
      chartgen diff old.yaml new.yaml --manifests apps/
      chartgen diff main.yaml values.yaml --format markdown --output-file comment.md
      chartgen diff --chart consul-production
      chartgen diff --changed-since origin/main
      chartgen diff --changed-since origin/main -f base.yaml production.yaml

    After a failed upgrade, pass the deployed revision to `helm get` with --revision.
    """
    with _write_comment_on_rejection(output):
        build_file = common.read_build_file(ignore=ignore)
        if changed_since is not None and old is None:
            if inputs != ValuesArguments():
                raise click.UsageError(
                    "With --changed-since, -f and --set require a FILE; they do not apply to charts in chartgen.yaml."
                )
            format_details = partial(_format_chart_details, output, objects, spelling=spelling)
            return diff_changed_charts.compare_changed_charts(
                build_file,
                chart_names,
                changed_since,
                fail_on,
                format_details,
                output,
                ManifestAdvisor(build_file, manifests),
            )
        if chart_names:
            if old is not None:
                raise click.UsageError("Specify either --chart or OLD and NEW, not both.")
            if len(chart_names) > 2:
                raise click.UsageError("--chart can be specified at most twice.")
            builds = [resolve_single_chart(build_file, name, inputs, adjustments, output) for name in chart_names]
            old_state, new_state = _load_chart_states(builds, build_file.selection)
            gaps: list[Finding] = []
        else:
            old, new = _resolve_state_arguments(old, new, inputs, has_revision=changed_since is not None)
            builds = [*TargetFinder(build_file).find_builds(comparison.list_state_paths(new))]
            if any(map(comparison.has_assignment_before_file, (old, new))):
                output.info("warning: KEY=VALUE overrides every file, including later ones; put it after the files")
            options = Options(**compiling._asdict(), selection=build_file.selection, transforms=adjustments.load())
            options = options.with_target_candidates(
                target_flags, *_iter_target_candidates(old, new, inputs, build_file)
            )
            if changed_since is not None:
                old_state, new_state, gaps = diff_changed_file.read_states_since_revision(
                    new, changed_since, inputs, adjustments, options
                )
            else:
                old_state, new_state, gaps = _read_states(old, new, inputs, options)
                build_options = adjustments.list_flags(options.late)
                old_state, new_state = (
                    replace(state, build_options=build_options) if state.kind == "values" else state
                    for state in (old_state, new_state)
                )
        if fail_on != "never":
            require_install_values(old_state, new_state)
        target = new_state.target
        result = upgrade.assess_upgrade(comparison.compare_states(old_state, new_state, target), old_state, new_state)
        result = ManifestAdvisor(build_file, manifests).add_advice(
            result, old_state, new_state, builds[-1:] if chart_names else builds
        )
    # without --fail-on, the comparison is shown with a note
    gaps = gaps if fail_on != "never" else []
    _print_difference(result, old_state, new_state, gaps, output, objects, spelling=spelling)
    if gaps:
        return FINDINGS
    if output.format == "text" and (stops := result.upgrade_path):
        _print_first_upgrade_command(stops, new_state, output)
    elif (
        output.format == "text"
        and old_state.kind == "manifests"
        and new_state.kind == "chart"
        and new_state.flags is not None
    ):
        _print_helm_command(result, old_state, new_state, target, output)
    return (
        FINDINGS
        if gate.is_fail_level_reached(fail_on, result.consequence, is_changed=gate.has_stored_changes(result))
        else SUCCESS
    )


@contextmanager
def _write_comment_on_rejection(output: Output) -> Iterator[None]:
    """With --format markdown, write the findings of `Rejected` as the pull request comment, and re-raise."""
    try:
        yield
    except Rejected as rejected:
        if output.format == "markdown":
            output.write(comment.format_failure_comment(rejected.diagnostics))
        raise


def _resolve_state_arguments(
    old: str | None, new: str | None, inputs: ValuesArguments, *, has_revision: bool
) -> tuple[str, str]:
    """Return the OLD and NEW arguments, or FILE twice with --changed-since. Raise UsageError if they are invalid."""
    if has_revision and old is not None:
        if (
            new is not None
            or comparison.has_only_assignments(old)
            or any(map(is_pipe, comparison.list_state_paths(old)))
        ):
            raise click.UsageError("--changed-since takes one FILE in the repository, or none for all charts.")
        return old, old
    if old is None or new is None:
        raise click.UsageError("Specify two states (OLD NEW), or --chart NAME.")
    return old, new


def _read_states(
    old: str, new: str, inputs: ValuesArguments, options: Options
) -> tuple[ReleaseState, ReleaseState, list[Finding]]:
    """Return the old state, the new state, and findings that explain why the comparison is incomplete."""
    with cache_pipes():
        old_state, new_state = comparison.load_states(old, new, inputs, options, resolve_target(options.candidates))
        gaps = [
            *gate.check_state_comparable(old_state, comparison.list_state_paths(old)),
            *gate.check_state_comparable(new_state, comparison.list_state_paths(new)),
        ]
    return old_state, new_state, gaps


def _iter_target_candidates(
    old: str, new: str, inputs: ValuesArguments, build_file: BuildFile
) -> Iterator[TargetCandidate]:
    """Yield the target candidates from both states and from chartgen.yaml."""
    yield from (*comparison.find_state_targets(old), *comparison.find_state_targets(new))
    finder = TargetFinder(build_file)
    yield from finder.inspect_files(*([*inputs.files, *comparison.list_state_paths(state)] for state in (new, old)))


def _load_chart_states(builds: Sequence[Build], selection: Selection) -> tuple[ReleaseState, ReleaseState]:
    """Return the old and new state for --chart.

    Two charts are both built afresh. A single chart is compared with its newest published version.
    """
    files = ValuesFiles(DiskFiles())
    new = compile_release_state(builds[-1], files, selection)
    if len(builds) == 2:
        # the same Helm release for both, so that only the charts differ
        return compile_release_state(builds[0], files, selection, target=new.target), new
    archive = registry.find_built_archive(builds[0].output, builds[0].name, builds[0].version)
    return charts.load_chart_state(archive, new.target, with_causes=True), new


def _print_first_upgrade_command(stops: Sequence[str], new: ReleaseState, output: Output) -> None:
    """Print the `diff` command for the first Consul version on an upgrade path, if chartgen can build it."""
    name = ".".join(stops[0].split(".")[:2])
    if new.kind == "values" and name in consul_versions.load_supported_versions():
        consul_version = new.target.consul
        command = format_command_line(
            extra_arguments=("--consul", name),
            replacements=dict.fromkeys(("--consul", consul_version, f"--consul={consul_version}")),
        )
        output.write(f"\n  {command}   # step 1 of {len(stops)}: {', then '.join(stops)}\n")


def _print_helm_command(
    result: UpgradeDiff, running: ReleaseState, chart: ReleaseState, target: Target, output: Output
) -> None:
    """Print the Helm command that installs or upgrades to a chart, unless it is harmful or the state has values."""
    # a state such as `chart.tgz,values.yaml` is not a valid Helm argument
    if (running.objects and result.harm_reason) or not charts.is_chart_path(chart.name):
        return
    action: Action = "upgrade" if running.objects else "install"
    step = NextStep(action, target, has_install_values="--late" in chart.flag_arguments)
    note = "" if result.is_routine_upgrade or not running.objects else "   # complete the pre-upgrade steps first"
    print_commands([step.format_helm_command(chart.name) + note], target, output)


def _print_difference(
    result: UpgradeDiff,
    old_state: ReleaseState,
    new_state: ReleaseState,
    gaps: Sequence[Finding],
    output: Output,
    objects: Sequence[str],
    *,
    spelling: bool,
) -> None:
    """Print the upgrade diff and the findings of both states in the selected output format."""
    findings = tuple(
        dict.fromkeys((*gaps, *old_state.findings, *new_state.findings, *check_install_values(old_state, new_state)))
    )
    if output.format == "json":
        output.write_json(findings, difference=serialize_diff(result), target=serialize_target(new_state.target))
        return
    output.warn(findings)
    if description := describe_target(new_state.target):
        output.info(f"target: {description}")
    if output.format == "markdown":
        output.write(comment.format_diff_comment(result, spelling=spelling, findings=findings))
    else:
        output.write(_format_text_diff(output, objects, result, spelling=spelling))


def _format_text_diff(output: Output, objects: Sequence[str], result: UpgradeDiff, *, spelling: bool) -> str:
    use_color, width = output.is_color_enabled(), output.get_width()
    return format_diff(
        result, details=output.verbose, objects=objects, spelling=spelling, use_color=use_color, width=width
    )


def _format_chart_details(output: Output, objects: Sequence[str], result: UpgradeDiff, *, spelling: bool) -> Any:
    """Format one chart's diff for a multi-chart report.

    In text format, return None unless --verbose, --object or --spelling asks for details.
    """
    if output.format == "json":
        return serialize_diff(result)
    if output.format == "markdown":
        return comment.format_diff_comment(result, spelling=spelling)
    return (
        _format_text_diff(output, objects, result, spelling=spelling) if output.verbose or objects or spelling else None
    )
