"""The `check` command."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

import click

from chartgen.cli import check_paths
from chartgen.cli import options as common
from chartgen.cli.chart_options import ChartSelection, chart_options, is_project_run
from chartgen.cli.check_values import check_values_files
from chartgen.cli.command import command
from chartgen.cli.exit_codes import USAGE_ERROR, get_exit_code
from chartgen.cli.output import Output
from chartgen.compiler.options import Options
from chartgen.discovery.compiled_charts import is_chart_argument
from chartgen.findings import Finding, flatten_findings
from chartgen.project.targets import TargetFinder
from chartgen.report.formats import FORMATS
from chartgen.values.files import cache_pipes
from chartgen.values.inputs import ValuesArguments


def _validate_chart_version(_: click.Context, __: click.Parameter, text: str | None) -> str | None:
    """Return the --chart-version argument. Raise BadParameter unless it is a version or a range."""
    if text is None:
        return None
    # imported lazily: few checks have a chart version
    from chartgen.schema import version_ranges

    if not version_ranges.is_version_range(text):
        raise click.BadParameter(
            f"{text!r} is not a chart version; expected a version or range, such as 1.6.3 or 1.6.x"
        )
    return text


_CHART_VERSION = click.option(
    "--chart-version",
    metavar="VERSION",
    callback=_validate_chart_version,
    help="Check the values against this version of the official chart, such as 1.6.3, or a range, such as 1.6.x.",
)


@command()
@common.values_options
@chart_options
@common.compile_options
@_CHART_VERSION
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
    chart_version: str | None,
    select: Sequence[str],
    ignore: Sequence[str],
    fail_on: str | None,
    exit_zero: bool,
    skip_others: bool,
    paths: Sequence[str],
) -> int:
    """Validate values, and the manifests that use the mesh.

    Each FILE is checked separately, merged over any -f files. It is a values file, a file that deploys the chart
    (Terraform, Flux, Argo CD, helmfile or kustomize), or the output of `terraform show -json`. Given a directory,
    checks those deployments, the charts in each chartgen.yaml, and every other Consul values file that git does not
    ignore. Exits with 1 if there are errors, and with 2 if there is nothing to check.

    A file or directory with only Kubernetes objects is checked as manifests, against the other inputs' values or a
    compiled chart. Manifests that a search finds by itself get at most warnings and never fail the command.

    Without arguments, checks the charts and manifests in chartgen.yaml, or only those selected with --chart. A
    finding in a file that several charts share is reported once.

    \b
      chartgen check values.yaml
      chartgen check .
      chartgen check values.yaml apps/
      kustomize build apps | chartgen check -f values.yaml -
      chartgen check --chart-version 1.6.3 values.yaml
      terraform show -json plan.out | chartgen check -
      chartgen check -f base.yaml staging.yaml production.yaml
      chartgen check --ignore server-replicas-even --fail-on warning values.yaml
      chartgen check --format sarif --fail-on never --output-file chartgen.sarif values.yaml
      chartgen check --chart consul-production
      chartgen check --changed-since origin/main
    """
    with _write_report_on_failure(output):
        build_file = common.read_build_file(select, ignore)
        fail_level = "never" if exit_zero else fail_on or build_file.fail_on
        has_arguments = bool(paths) or inputs != ValuesArguments()
        if is_project_run(build_file, inputs, choice, has_paths=bool(paths)) or (
            build_file.manifests and not has_arguments
        ):
            if chart_version is not None:
                raise click.UsageError("--chart-version requires a values file; it does not apply to chartgen.yaml.")
            # imported lazily: only chartgen.yaml needs the multi-chart code
            from chartgen.cli import charts

            return charts.check_and_report_charts(build_file, choice, output, fail_level)
        if not has_arguments:
            raise click.UsageError(
                "Specify a values file, a directory, or - for standard input; or list charts in chartgen.yaml."
            )
        if paths and (charts_as_values := [*filter(is_chart_argument, inputs.files)]):
            paths = (*charts_as_values, *paths)
            inputs = inputs._replace(files=tuple(file for file in inputs.files if file not in charts_as_values))
        with cache_pipes():
            read_build_file = partial(common.read_build_file, select, ignore)
            subjects = check_paths.resolve_check_subjects(
                paths, inputs, read_build_file, output, skip_others=skip_others
            )
            options = Options(**compiling._asdict(), selection=build_file.selection, chart_version=chart_version)
            checked = [*check_values_files(subjects, paths, inputs, options, TargetFinder(build_file), output)]
            deployment_findings, entries, unknown_count = _check_deployments(subjects, inputs, options, output)
            manifests = None
            if subjects.has_manifests:
                # imported lazily: a plain values file has no manifests
                from chartgen.cli.check_manifests import check_subject_manifests

                manifests = check_subject_manifests(subjects, checked, inputs, options, build_file)
    findings = [*subjects.findings, *(finding for values in checked for finding in values.findings)]
    findings += (*deployment_findings, *(manifests.findings if manifests else ()))
    advisories = manifests.advisories if manifests else ()
    output.write_check_report((*findings, *advisories), entries, manifests.serialize() if manifests else None)
    if output.format == "text" and (subjects.files or entries or findings or manifests or not skip_others):
        if manifests:
            manifests.print_summary(output)
        has_values = bool(checked or entries or any(project.builds for project in subjects.projects))
        _print_check_summary(findings, subjects, unknown_count, output, has_values=has_values or not manifests)
    return USAGE_ERROR if subjects.is_empty else get_exit_code(findings, fail_level)


def _check_deployments(
    subjects: check_paths.CheckSubjects, inputs: ValuesArguments, options: Options, output: Output
) -> tuple[list[Finding], list[dict[str, Any]], str]:
    """Check the deployments; return their findings, JSON report entries and formatted count of unknown values."""
    if not subjects.deployments:
        return [], [], ""
    # imported lazily: a plain values file is no deployment
    from chartgen.cli import check_deployments

    return check_deployments.check_and_print_deployments(subjects.deployments, inputs, options, output)


@contextmanager
def _write_report_on_failure(output: Output) -> Iterator[None]:
    """Write the requested report after a usage or I/O error, so that CI never reads a missing or outdated one."""
    try:
        yield
    except (click.UsageError, OSError) as error:
        if output.file is not None or output.format != "text":
            output.write_check_report([Finding("nothing-checked", str(error))])
        raise


def _print_check_summary(
    findings: Sequence[Finding],
    subjects: check_paths.CheckSubjects,
    unknown_count: str,
    output: Output,
    *,
    has_values: bool,
) -> None:
    """Print how many values were skipped, and that the values are valid or, if possible, a `fix` command."""
    if unknown_count:
        suffix = "" if output.verbose else "; use -v to list them"
        output.info(f"skipped {unknown_count} that cannot be resolved from the repository{suffix}")
    if not findings:
        values = ["known values" if unknown_count else "values"] * has_values
        if valid := " and ".join(values + ["manifests"] * bool(subjects.manifests)):
            output.info(f"the {valid} are valid")
    elif any(finding.fix for finding in flatten_findings(findings)):
        # imported lazily: only fixable findings need the YAML editor
        from chartgen.cli import edit

        if suggestion := edit.suggest_fix(findings, subjects.snapshots):
            output.info(suggestion)
