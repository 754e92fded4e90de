"""The `check` command."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import click

from chartgen.cli import options as common
from chartgen.cli.chart_options import ChartSelection, chart_options, is_project_run
from chartgen.cli.command import command
from chartgen.cli.exit_codes import get_exit_code
from chartgen.cli.output import Output
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.discovery import parent_values
from chartgen.findings import Finding, Span, flatten_findings
from chartgen.project.targets import TargetFinder
from chartgen.report import text
from chartgen.report.finding import attach_fallback_locations
from chartgen.report.formats import FORMATS
from chartgen.values.files import cache_pipes, get_display_name, is_empty_pipe
from chartgen.values.inputs import ValuesArguments


@command()
@common.values_options
@chart_options
@common.compile_options
@common.SELECT
@common.IGNORE
@common.FAIL_ON
@common.SKIP_OTHERS
@click.option("--exit-zero", is_flag=True, help="Same as --fail-on never.")
@common.output_options(FORMATS, to_file=True, findings=True)
@click.argument("paths", nargs=-1, metavar="[FILE]...", type=click.Path())
def check(
    inputs: ValuesArguments,
    choice: ChartSelection,
    output: Output,
    compiling: common.CompileFlags,
    select: Sequence[str],
    ignore: Sequence[str],
    fail_on: str | None,
    exit_zero: bool,
    skip_others: bool,
    paths: Sequence[str],
) -> int:
    """Validate values: keys, types and conflicts.

    Each FILE is checked separately, merged over any -f files. Given a directory, checks the charts in each
    chartgen.yaml and every other Consul values file that git does not ignore. Exits with 1 if there are errors, and
    with 2 if there is nothing to check.

    Without values, checks the charts in chartgen.yaml, or only those selected with --chart. A finding in a file that
    several charts share is reported once.

    \b
      chartgen check values.yaml
      chartgen check .
      chartgen check -f base.yaml staging.yaml production.yaml
      chartgen check --ignore server-replicas-even --fail-on warning values.yaml
      chartgen check --format sarif --fail-on never --output-file chartgen.sarif values.yaml
      chartgen check --chart consul-production
      chartgen check --changed-since origin/main
    """
    with _write_report_on_failure(output):
        build_file = common.read_build_file(select, ignore)
        fail_level = "never" if exit_zero else fail_on or build_file.fail_on
        if is_project_run(build_file, inputs, choice, has_paths=bool(paths)):
            # imported lazily: only chartgen.yaml needs the multi-chart code
            from chartgen.cli import charts

            return charts.check_and_report(build_file, choice, output, fail_level)
        if not paths and inputs == ValuesArguments():
            raise click.UsageError(
                "Specify a values file, a directory, or - for standard input; or list charts in chartgen.yaml."
            )
        files, findings = paths, list[Finding]()
        if skip_others or any(path and Path(path).is_dir() for path in paths):
            # imported lazily: only a search has to recognize other charts and files that git ignores
            from chartgen.cli import check_directories

            read_build_file = partial(common.read_build_file, select, ignore)
            files, findings = check_directories.check_discovered_projects(
                paths, inputs, read_build_file, output, skip_others=skip_others
            )
        options = Options(**compiling._asdict(), selection=build_file.selection)
        finder = TargetFinder(build_file)
        for group in [inputs._replace(files=(*inputs.files, file)) for file in files] if paths else [inputs]:
            findings += _check_inputs(group, options.with_candidates(*finder.inspect_files(group.files)), output)
    output.write_findings(findings)
    if output.format == "text" and (files or findings or not skip_others):
        _print_conclusion(findings, output)
    return get_exit_code(findings, fail_level)


@contextmanager
def _write_report_on_failure(output: Output) -> Iterator[None]:
    """Write the requested report even if the check cannot run, so that CI never finds a missing or outdated one."""
    try:
        yield
    except (click.UsageError, OSError) as error:
        if output.file is not None or output.format != "text":
            output.write_findings([Finding("nothing-checked", str(error))])
        raise


def _check_inputs(inputs: ValuesArguments, options: Options, output: Output) -> list[Finding]:
    """Check values that are merged together."""
    with cache_pipes():
        loaded = inputs.read()
        is_empty = not inputs.flags and not loaded.findings and all(map(is_empty_pipe, inputs.files))
    if is_empty:
        name, hint = (
            get_display_name(inputs.files[0]),
            "check the command that feeds the pipe; to use the defaults, pass `{}`",
        )
        return [Finding("nothing-checked", f"{name} is empty", spans=(Span(name, 0, 0),), hint=hint)]
    findings = [
        finding
        for part in parent_values.split_by_subchart(loaded)
        for finding in pipeline.check(part, options).findings
    ]
    names = [*inputs.files, *(f"--{kind} {value}" for kind, value in inputs.flags)]
    output.detail(f"checked {', '.join(names)}: {text.format_counts(findings) or 'no findings'}")
    return attach_fallback_locations(findings, inputs.files)


def _print_conclusion(findings: Sequence[Finding], output: Output) -> None:
    if not findings:
        output.info("the values are valid")
    elif any(finding.fix for finding in flatten_findings(findings)):
        # imported lazily: only fixable findings need the YAML editor
        from chartgen.cli import edit

        if suggestion := edit.suggest_fix(findings):
            output.info(suggestion)
