"""The `preflight` command."""

from collections.abc import Sequence
from functools import partial

import click

from chartgen.cli import options as common
from chartgen.cli import preflight_report
from chartgen.cli.build_file import ChartInput, is_on_command_line, resolve_charts
from chartgen.cli.chart_options import ChartSelection, chart_options, is_project_run
from chartgen.cli.charts import escalate_empty_chart_list, show_progress
from chartgen.cli.command import command
from chartgen.cli.exit_codes import get_exit_code
from chartgen.cli.output import Output
from chartgen.preflight import fleet
from chartgen.preflight.candidate import Candidate, load_built_chart
from chartgen.preflight.cluster.kubectl import Kubectl
from chartgen.preflight.next_commands import BuildCommand, list_next_commands
from chartgen.preflight.run import run_preflight
from chartgen.project import FILE, BuildFile
from chartgen.project.fleet import merge_findings
from chartgen.project.targets import TargetFinder
from chartgen.report.finding import attach_fallback_locations
from chartgen.report.formats import FORMATS
from chartgen.secrets.redact import redact_text
from chartgen.target import TargetCandidate
from chartgen.values.inputs import ValuesArguments

# the options that only apply to values, because a built chart has recorded them
_BUILD_OPTIONS = ("consul", "late", "kube_version", "strict", "mirror", "digests", "patches")


@command()
@common.values_options
@common.transform_options
@click.option(
    "--context", metavar="NAME", help="The kubeconfig context.  [default: from chartgen.yaml, or the current context]"
)
@click.option("--kubeconfig", metavar="FILE", type=click.Path(), help="The kubeconfig file.  [default: as for kubectl]")
@click.option(
    "--timeout", type=click.FloatRange(0, 86400, min_open=True), default=30, show_default=True, metavar="SECONDS",
    help="The time limit for each call to kubectl.",
)  # fmt: skip
@common.target_options
@chart_options
@common.compile_options
@common.IGNORE
@common.FAIL_ON
@common.output_options(FORMATS, to_file=True, findings=True)
@common.bundle_options(kubectl=Kubectl)
@click.argument("chart", required=False, type=click.Path())
def preflight(
    inputs: ValuesArguments,
    adjustments: common.TransformFlags,
    kubectl: Kubectl,
    target_flags: TargetCandidate,
    choice: ChartSelection,
    compiling: common.CompileFlags,
    ignore: Sequence[str],
    fail_on: str | None,
    output: Output,
    chart: str | None,
) -> int:
    """Check whether values or a chart will install on a cluster.

    Reads the cluster with kubectl, and changes nothing. If the Helm release exists, also previews the upgrade. Ends
    with the Helm command to run, or with the reason not to run it. The release and its namespace default to `consul`.

    CHART is a compiled chart's directory or archive; -f and --set then pass its install-time values. Without CHART or
    values, checks the charts in chartgen.yaml in parallel, each on the cluster that its `context` names.

    \b
      chartgen preflight -f values.yaml --namespace consul
      chartgen preflight charts/consul-0.1.0.tgz --namespace consul
      chartgen preflight --chart consul-production --format json
    """
    build_file = common.read_build_file(ignore=ignore)
    fail_level = fail_on or build_file.fail_on
    if is_project_run(build_file, inputs, choice, has_paths=chart is not None):
        adjustments.load()
        return _check_fleet(build_file, choice, kubectl, _list_build_flags(compiling, adjustments), output, fail_level)
    values_flags = _list_values_flags(inputs)
    if chart is None:
        loaded, options = ChartInput(inputs, adjustments, None).read(
            output, require_values=True, ignore=ignore, **compiling._asdict()
        )
        candidate = Candidate(loaded, options._replace(values_files=inputs.files), follows_release=True)
        source: BuildCommand | Sequence[str] = BuildCommand((*values_flags, *_list_build_flags(compiling, adjustments)))
    else:
        candidate, source = _load_chart(chart, inputs, build_file), values_flags
    candidate = candidate._replace(options=candidate.options.with_target_candidates(target_flags))
    if kubectl.context is None and chart is None:
        kubectl = kubectl._replace(context=_find_configured_context(build_file, inputs))
    result = run_preflight(candidate, kubectl, partial(preflight_report.print_connection, output))
    result = result._replace(findings=tuple(attach_fallback_locations(result.findings, inputs.files)))
    exit_code = get_exit_code(result.findings, fail_level)
    commands = () if exit_code else list_next_commands(result, kubectl, source)
    preflight_report.print_result(result, commands, output)
    return exit_code


def _load_chart(path: str, inputs: ValuesArguments, build_file: BuildFile) -> Candidate:
    """Load a built chart. Raise UsageError if the arguments are meant for values."""
    if path.endswith((".yaml", ".yml", ".json")):
        raise click.UsageError(f"{path} is not a chart. Pass values files with -f.")
    if given := next(filter(is_on_command_line, _BUILD_OPTIONS), None):
        flag = "--strict/--lenient" if given == "strict" else f"--{given.replace('_', '-')}"
        raise click.UsageError(f"{flag} cannot be used with CHART, which was already built.")
    return load_built_chart(path, inputs.load_inputs(), build_file.selection)


def _find_configured_context(build_file: BuildFile, inputs: ValuesArguments) -> str | None:
    """Return the context of the charts in chartgen.yaml that use the values. Raise UsageError if they disagree."""
    contexts = {build.context for build in TargetFinder(build_file).find_builds(inputs.files)}
    if len(contexts) > 1:
        raise click.UsageError(f"In {FILE}, {inputs.files[-1]} is used on several clusters. Pass --context or --chart.")
    return next(iter(contexts), None)


def _list_values_flags(inputs: ValuesArguments) -> tuple[str, ...]:
    """Return the -f and --set flags, which Helm and `build` both accept, with secrets redacted."""
    pairs = (*(("-f", file) for file in inputs.files), *((f"--{kind}", text) for kind, text in inputs.flags))
    return tuple(redact_text(word) for pair in pairs for word in pair)


def _list_build_flags(compiling: common.CompileFlags, adjustments: common.TransformFlags) -> tuple[str, ...]:
    """Return the flags with which `build` compiles the same chart."""
    version = ("--kube-version", compiling.kube_version) if compiling.kube_version else ()
    return (*adjustments.list_flags(compiling.late), *version, *(() if compiling.strict else ("--lenient",)))


def _check_fleet(
    build_file: BuildFile,
    choice: ChartSelection,
    kubectl: Kubectl,
    build_flags: tuple[str, ...],
    output: Output,
    fail_on: str,
) -> int:
    """Check the selected charts of chartgen.yaml, print the results, and return the exit code."""
    charts = resolve_charts(build_file, choice, output)
    results = []
    with show_progress(len(charts.builds), "checking clusters", output) as advance:
        for result in fleet.check_clusters(charts, kubectl, build_flags):
            results.append(result if not get_exit_code(result.findings, fail_on) else result._replace(commands=()))
            advance()
    findings = attach_fallback_locations((*escalate_empty_chart_list(charts), *merge_findings(results)), [FILE])
    preflight_report.print_fleet_results(results, findings, output, fail_on)
    return get_exit_code(findings, fail_on)
