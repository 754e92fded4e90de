"""The command `check`."""

from collections.abc import Sequence
from itertools import chain
from pathlib import Path

import click

from chartgen.cli import options as common
from chartgen.cli.chart_options import Choice, chart_options, names_charts
from chartgen.cli.command import command
from chartgen.cli.exit_codes import FINE, exit_code
from chartgen.cli.output import Output
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Finding, single
from chartgen.findings.hints import on_files
from chartgen.report import text
from chartgen.report.finding import with_lines
from chartgen.report.formats import FORMATS
from chartgen.schema import parent_values
from chartgen.values.inputs import Inputs


@command()
@common.values_options
@chart_options
@common.compile_options
@common.SELECT
@common.IGNORE
@common.FAIL_ON
@common.SKIP_OTHERS
@click.option("--exit-zero", is_flag=True, help="The same as --fail-on never.")
@common.output_options(FORMATS, to_file=True, findings=True)
@click.argument("paths", nargs=-1, metavar="[FILE]...", type=click.Path())
def check(
    inputs: Inputs,
    choice: Choice,
    output: Output,
    compiling: common.Compiling,
    select: Sequence[str],
    ignore: Sequence[str],
    fail_on: str | None,
    exit_zero: bool,
    skip_others: bool,
    paths: Sequence[str],
) -> int:
    """Validate values: names, types, contradictions.

    Each FILE is checked on its own. The files of -f are merged, and each FILE is merged over them. In a folder, it checks each
    file that contains values of Consul's chart, except those that git ignores. Exits with 1 if there are errors.

    Without values, it checks the charts that chartgen.yaml lists, or those of --chart. A finding about a file that several
    charts share is reported once.

    \b
      chartgen check values.yaml
      chartgen check .
      chartgen check -f base.yaml staging.yaml production.yaml
      chartgen check --ignore server-replicas-even --fail-on warning values.yaml
      chartgen check --format sarif --fail-on never --output-file chartgen.sarif values.yaml
      chartgen check --chart consul-production
      chartgen check --changed-since origin/main
    """
    build_file = common.read_build_file(select, ignore)
    failing = "never" if exit_zero else fail_on or build_file.fail_on
    if names_charts(build_file, inputs, choice, files=bool(paths)):
        # only a build file needs what compiles many charts
        from chartgen.cli import charts

        return charts.check(build_file, choice, output, failing)
    if not paths and inputs == Inputs():
        raise click.UsageError(
            "Name a file of values, a folder, or - for standard input; or list charts in chartgen.yaml."
        )
    groups = [inputs]
    if paths:
        files = _files(paths, output, skip_others=skip_others)
        groups = [inputs._replace(files=(*inputs.files, path)) for path in files]
    if not groups:
        return FINE
    options = Options(**compiling._asdict(), selection=build_file.selection)
    findings: list[Finding] = []
    for group in groups:
        separated = parent_values.separated(group.read())
        found = [finding for each in separated for finding in pipeline.check(each, options).findings]
        names = [*group.files, *(f"--{kind} {value}" for kind, value in group.flags)]
        output.detail(f"checked {', '.join(names)}: {text.count(found) or 'no findings'}")
        findings += with_lines(found, group.files)
    output.report(findings)
    if output.format == "text":
        places = [[span.source for span in finding.spans] for finding in single(findings) if finding.fix is not None]
        in_files = [files for files in places if not any(file.startswith("--") for file in files)]
        if not findings:
            output.info("the values are valid")
        elif in_files:
            output.info(f"{on_files('fix', [*chain(*in_files)])} corrects {len(in_files)} of them")
    return exit_code(findings, failing)


def _files(paths: Sequence[str], output: Output, *, skip_others: bool) -> Sequence[str]:
    """The paths, with the values files of a folder in its place. Raises UsageError if there are none."""
    if not skip_others and not any(path and Path(path).is_dir() for path in paths):
        return paths
    # only a search through folders has to recognize charts and files that git ignores
    from chartgen.cli import folders

    found = folders.values_files(paths, output, skip_others=skip_others)
    if not found.files and not found.left_out:
        raise click.UsageError(f"No file in {', '.join(paths)} contains values of Consul's chart.")
    return found.files
