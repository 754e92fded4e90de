"""The command `diff`."""

from collections.abc import Iterator, Sequence

import click

from chartgen import diff as comparison
from chartgen.cli import branch
from chartgen.cli import options as common
from chartgen.cli.build_file import single
from chartgen.cli.chart_options import COMPARED_CHARTS, Choice
from chartgen.cli.command import command, typed
from chartgen.cli.exit_codes import FINDINGS, FINE
from chartgen.cli.missing_values import values_here
from chartgen.cli.output import Output
from chartgen.cli.target import print_next_step
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.diff import charts, comment, difference, upgrade
from chartgen.diff.difference import Difference
from chartgen.diff.state import State
from chartgen.diff.text import text
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.project.states import compile_state
from chartgen.project.targets import TargetFinder
from chartgen.project.trees import Disk, ValuesFiles
from chartgen.publishing import registry
from chartgen.publishing.next_step import Action, NextStep
from chartgen.schema import releases
from chartgen.target import Candidate, Target, resolve_target
from chartgen.target.text import describe_target, serialize_target
from chartgen.values.inputs import Inputs

# from the worst consequence of an upgrade to none
_FAIL_ON = ("refused", "loses-data", "restarts", "any", "never")


@command()
@common.values_options
@COMPARED_CHARTS
@click.option(
    "--changed-since", metavar="REV",
    help="Compare all charts of chartgen.yaml that have changed since this git revision.",
)  # fmt: skip
@common.adjust_options
@common.compile_options
@common.target_options
@common.IGNORE
@click.option(
    "--object", "objects", multiple=True, metavar="NAME",
    help="Show the fields that differ in this object, such as Service/consul-ui; a glob; repeat it for more.",
)  # fmt: skip
@click.option("--spelling", is_flag=True, help="Include differences in formatting, which change nothing.")
@click.option(
    "--fail-on", type=click.Choice(_FAIL_ON), default="never", show_default=True,
    help="Exit with 1 if an upgrade has this consequence or a worse one; `any` is any difference.",
)  # fmt: skip
@common.output_options(("text", "json", "markdown"), to_file=True)
@click.argument("old", metavar="[OLD", required=False)
@click.argument("new", metavar="NEW]", required=False)
def diff(
    inputs: Inputs,
    adjustments: common.Adjustments,
    output: Output,
    compiling: common.Compiling,
    target_flags: Candidate,
    ignore: Sequence[str],
    objects: Sequence[str],
    spelling: bool,
    fail_on: str,
    chart_names: Sequence[str],
    changed_since: str | None,
    old: str | None,
    new: str | None,
) -> int:
    """Compare two states of a release, and say what an upgrade does.

    OLD and NEW are each one of these: values, which are compiled (files and KEY=VALUE, separated by commas; the last wins); a
    chart (its folder or archive, and after a comma perhaps values for it); or manifests (a file, or - for the output of `helm get
    manifest`). The files of -f are merged below the values of both, and the --set flags over them. With --chart, the newest
    version of a chart of chartgen.yaml is compared with what a build makes now.

    \b
      chartgen diff old.yaml new.yaml
      chartgen diff values.yaml values.yaml,server.replicas=5
      chartgen diff -f base.yaml staging.yaml production.yaml
      chartgen diff charts/consul-1.3.0.tgz values.yaml --fail-on refused
      chartgen diff consul-2.1.1.tgz,values.yaml values.yaml
      helm get manifest consul -n consul | chartgen diff - values.yaml
      chartgen diff main.yaml values.yaml --format markdown --output-file comment.md
      chartgen diff --chart consul-production
      chartgen diff --changed-since origin/main
    """
    build_file = common.read_build_file(ignore=ignore)
    if changed_since is not None:
        if old is not None or inputs != Inputs():
            raise click.UsageError("--changed-since compares the charts of chartgen.yaml: leave out files and values.")
        charts_of_file = branch.compared(build_file, Choice(tuple(chart_names)), changed_since, output)
        branch.write(charts_of_file, changed_since, output)
        return FINDINGS if any(_fails(each.difference, fail_on) for each in charts_of_file if each.difference) else FINE
    if chart_names:
        if old is not None:
            raise click.UsageError("Name either charts of chartgen.yaml with --chart, or OLD and NEW.")
        if len(chart_names) > 2:
            raise click.UsageError("--chart can be given once or twice.")
        builds = [single(build_file, name, inputs, adjustments, output) for name in chart_names]
        first, second = _charts(builds, build_file.selection)
    elif old is None or new is None:
        raise click.UsageError("Name two states: `chartgen diff OLD NEW`, or `chartgen diff --chart NAME`")
    else:
        _stop_if_forgotten(old, new, inputs)
        options = Options(**compiling._asdict(), selection=build_file.selection, alterations=adjustments.read())
        options = options.with_candidates(target_flags, *_inspect_states(old, new, inputs, build_file))
        first, second = comparison.read(old, new, inputs, options, resolve_target(options.candidates))
    target = second.target
    found = upgrade.decided(comparison.compared(first, second, target), first, second)
    _print(found, first, second, output, objects, spelling=spelling)
    if output.format == "text" and (stops := found.stops):
        _print_first_stop(stops, second, output)
    elif output.format == "text" and first.kind == "manifests" and second.kind == "chart" and second.flags is not None:
        _print_next(found, first, second, target, output)
    return FINDINGS if _fails(found, fail_on) else FINE


def _stop_if_forgotten(old: str, new: str, inputs: Inputs) -> None:
    """Raises UsageError if a state names no file of values, and the current folder has some."""
    alone = [state for state in (old, new) if comparison.names_no_file(state)]
    files = values_here() if alone and not inputs.files else []
    if files:
        command = typed(changed={state: f"{files[0]},{state}" for state in alone})
        raise click.UsageError(
            f"{alone[0]} names no file, but there is {files[0]}. Name the file before it:\n\n  {command}"
        )


def _inspect_states(old: str, new: str, inputs: Inputs, build_file: BuildFile) -> Iterator[Candidate]:
    """Yield what both states know about the target: the old one is what runs, the new one is what gets built."""
    yield from (*comparison.inspect(old), *comparison.inspect(new))
    finder = TargetFinder(build_file)
    yield from finder.inspect_files(*([*inputs.files, *comparison.list_files(state)] for state in (new, old)))


def _charts(builds: Sequence[Build], selection: Selection) -> tuple[State, State]:
    """Two charts as a build makes them now; or of one chart, its newest version and what a build makes now."""
    files = ValuesFiles(Disk())
    new = compile_state(builds[-1], files, selection)
    if len(builds) == 2:
        # the same Helm release for both, so that only the charts differ
        return compile_state(builds[0], files, selection, target=new.target), new
    built = registry.built(builds[0].output, builds[0].name, builds[0].version)
    return charts.state(built, new.target, with_causes=True), new


def _print_first_stop(stops: Sequence[str], new: State, output: Output) -> None:
    """Prints the command for the first of several steps to a newer release of Consul."""
    name = ".".join(stops[0].split(".")[:2])
    if new.kind == "values" and name in releases.all_releases():
        given = new.target.consul
        command = typed(more=("--consul", name), changed=dict.fromkeys(("--consul", given, f"--consul={given}")))
        output.write(f"\n  {command}   # the first of {len(stops)} steps: {', then '.join(stops)}\n")


def _print_next(found: Difference, running: State, chart: State, target: Target, output: Output) -> None:
    """Prints the command that installs a chart or upgrades to it, unless the upgrade does harm."""
    if running.objects and found.harm:
        return
    action: Action = "upgrade" if running.objects else "install"
    step = NextStep(action, target, has_install_values="--late" in chart.arguments)
    note = "" if found.is_simple or not running.objects else "after the steps that come before the upgrade"
    print_next_step(step, chart.name, output, note)


def _print(
    found: Difference, first: State, second: State, output: Output, objects: Sequence[str], *, spelling: bool
) -> None:
    findings = tuple(dict.fromkeys((*first.findings, *second.findings)))
    if output.format == "json":
        output.data(findings, difference=difference.data(found), target=serialize_target(second.target))
        return
    output.warn(findings)
    if used := describe_target(second.target):
        output.info(f"target: {used}")
    if output.format == "markdown":
        output.write(comment.markdown(found, spelling=spelling))
    else:
        colour, width = output.wants_colour(), output.columns()
        details = output.verbose
        output.write(text(found, details=details, objects=objects, spelling=spelling, colour=colour, width=width))


def _fails(found: Difference, fail_on: str) -> bool:
    if fail_on == "any":
        return any(impact.change.weight != "stored" for impact in found.impacts)
    return fail_on != "never" and found.consequence in _FAIL_ON[: _FAIL_ON.index(fail_on) + 1]
