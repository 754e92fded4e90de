"""Select charts from `chartgen.yaml` and apply command-line options to them."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

import click
from click.core import ParameterSource

from chartgen import project
from chartgen.cli import options as common
from chartgen.cli.chart_options import SINGLE_CHART_OPTION, ChartSelection, is_project_run
from chartgen.cli.missing_values import warn_about_unused_values
from chartgen.cli.output import Output
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Rejected, Span, has_errors
from chartgen.project import BuildFile
from chartgen.project.build import Build, ProjectCharts
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.targets import TargetFinder
from chartgen.schema import consul_versions, suggest
from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.values.inputs import LoadedValues, ValuesArguments

if TYPE_CHECKING:
    from chartgen.project.revision import Revision

# options that replace the field of the same name in all charts
_OVERRIDING_OPTIONS = (
    "version", "validate", "kube_version", "strict", "late", "sign_key", "mirror", "digests", "maintainers", "home",
    "sources", "icon", "registry", "folder",
)  # fmt: skip


def resolve_charts(build_file: BuildFile, choice: ChartSelection, output: Output) -> ProjectCharts:
    """Return the charts that the command line selects, with its options overriding those in chartgen.yaml.

    Raise BadParameter if a chart or revision does not exist.
    """
    all_charts = load_project_charts(build_file)
    selected = select_charts(all_charts, choice.charts)
    if choice.changed_since is not None:
        selected = _select_changed_charts(selected, all_charts, choice.changed_since, output)
    if choice.shard is not None:
        shard, shard_count = choice.shard
        # adjacent charts take similar time, so giving each shard every Nth chart balances the load
        selected = selected._replace(builds=selected.builds[shard - 1 :: shard_count])
    return selected._replace(builds=tuple(map(apply_command_line_options, selected.builds)))


def load_project_charts(build_file: BuildFile) -> ProjectCharts:
    """Return all charts of chartgen.yaml, with a warning if its patterns expand to no charts."""
    charts = expand_charts(build_file)
    if charts.builds or has_errors(charts.findings) or not build_file.has_charts:
        return charts
    message, hint = (
        f"{project.FILE} defines no charts because no file matches its patterns",
        "check the paths in `values`",
    )
    empty = Finding("nothing-checked", message, "unwise", spans=(Span(project.FILE, 0, 0),), hint=hint)
    return charts._replace(findings=(*charts.findings, empty))


def apply_command_line_options(build: Build) -> Build:
    """Return a build with its chartgen.yaml settings overridden by command-line options."""
    context = click.get_current_context()
    overrides = {option: context.params[option] for option in _OVERRIDING_OPTIONS if is_on_command_line(option)}
    if is_on_command_line("output_dir"):
        overrides["output"] = context.params["output_dir"]
    if is_on_command_line("consul"):
        overrides["consul"] = consul_versions.get_current_version().name
    release, namespace = context.params.get("release"), context.params.get("namespace")
    flags = TargetCandidate(TargetOrigin.FLAG, consul=overrides.get("consul"), release=release, namespace=namespace)
    patches = [file for file in context.params.get("patches", ()) if file not in build.patches]
    return build._replace(**overrides, patches=(*build.patches, *patches)).with_target_candidates(flags)


def is_on_command_line(option: str) -> bool:
    """Return whether an option was passed on the command line."""
    return click.get_current_context().get_parameter_source(option) is ParameterSource.COMMANDLINE


def select_charts(all_charts: ProjectCharts, names: tuple[str, ...]) -> ProjectCharts:
    """Return the charts that match the --chart globs, or all charts if there are no globs.

    Raise BadParameter for a glob that matches no chart, unless chartgen.yaml has errors that may explain why.
    """
    if not names:
        return all_charts
    for name in names:
        # a chart may be missing because its entry is invalid, which the findings report
        if not all_charts.select_builds_by_name([name]) and not has_errors(all_charts.findings):
            suggestion = suggest.find_closest_name(name, sorted({build.name for build in all_charts.builds}))
            hint = f"; did you mean {suggestion}?" if suggestion else ""
            raise click.BadParameter(f"{project.FILE} has no chart named {name}{hint}", param_hint="--chart")
    return all_charts._replace(builds=all_charts.select_builds_by_name(names))


def open_revision(since: str) -> tuple["Revision", list[Finding]]:
    """Return the revision for --changed-since, and a warning if its merge base with HEAD is unknown.

    Raise BadParameter if there is no such revision.
    """
    # most commands do not need git
    from chartgen.project import git
    from chartgen.project.revision import Revision

    try:
        base = git.resolve_comparison_base(since)
        revision = Revision(base.commit)
    except git.GitError as error:
        raise click.BadParameter(str(error), param_hint="--changed-since") from None
    message = f"cannot find the merge base of {since} and HEAD in this clone; comparing with {since} directly"
    return revision, [Finding("no-merge-base", message)] if base.is_fallback else []


def _select_changed_charts(
    selected: ProjectCharts, all_charts: ProjectCharts, since: str, output: Output
) -> ProjectCharts:
    """Return the selected charts that have changed since the git revision `since`, and print their number."""
    from chartgen.project.changed import find_changed_charts

    revision, warnings = open_revision(since)
    changes = find_changed_charts(all_charts, revision)
    changed = {(pair.new.output, pair.new.name) for pair in changes.changed}
    builds = tuple(build for build in selected.builds if (build.output, build.name) in changed)
    # not findings about the charts, so they do not count for --fail-on
    for warning in warnings:
        output.info(f"warning: {warning.message}; {warning.hint}")
    output.info(f"since {since}: {len(builds)} of {len(selected.builds)} charts changed")
    if changes.removed:
        output.info(f"since {since}: removed from {project.FILE}: {', '.join(old.name for old in changes.removed)}")
    return selected._replace(builds=builds)


def resolve_single_chart(
    build_file: BuildFile, name: str, inputs: ValuesArguments, adjustments: common.TransformFlags, output: Output
) -> Build:
    """Return the one chart of chartgen.yaml that matches `name`.

    Raise UsageError if values or transforms are also given, or unless exactly one chart matches. Raise `Rejected` if
    chartgen.yaml is invalid.
    """
    if adjustments != common.TransformFlags():
        raise click.UsageError(
            f"--mirror, --digests and --patches cannot be used with --chart; set these options in {project.FILE}."
        )
    choice = ChartSelection((name,))
    is_project_run(build_file, inputs, choice)
    charts = resolve_charts(build_file, choice, output)
    if not charts.builds:
        raise Rejected(charts.findings)
    if len(charts.builds) > 1:
        names = ", ".join(build.name for build in charts.builds)
        raise click.BadParameter(f"{name} matches multiple charts: {names}. Specify one chart.", param_hint="--chart")
    return TargetFinder().add_previous_version(charts.builds[0])


class ChartInput(NamedTuple):
    """The input for one chart: values and transforms from the command line, or a chart name from chartgen.yaml."""

    inputs: ValuesArguments
    adjustments: common.TransformFlags
    chart_name: str | None

    def read(
        self, output: Output, *, require_values: bool = False, ignore: Sequence[str] = (), **fields: Any
    ) -> tuple[LoadedValues, Options]:
        """Load the values, and return them with their compiler options.

        With `require_values`, also apply the stored baseline, report missing values, and warn about an unused values
        file in the current directory. `fields` are passed to `Options`, except for a chart of chartgen.yaml. Errors
        from `resolve_single_chart` and `TransformFlags.load` propagate.
        """
        build_file = common.read_build_file(ignore=ignore)
        if self.chart_name is None:
            if require_values:
                warn_about_unused_values(self.inputs, output)
            values_files = self.inputs.files if require_values else ()
            transforms = baseline_file.add_stored_baseline(values_files, self.adjustments.load())
            loaded = self.inputs.load_inputs(expected=require_values)
            options = Options(selection=build_file.selection, transforms=transforms, **fields)
            return loaded, options.with_target_candidates(*TargetFinder(build_file).inspect_files(self.inputs.files))
        build = resolve_single_chart(build_file, self.chart_name, self.inputs, self.adjustments, output)
        return build.load_values(ValuesFiles(DiskFiles())), build.make_options(build_file.selection)


def chart_input_options(command: common.CommandFunction) -> common.CommandFunction:
    """Add the options that specify one chart's values. The command receives them as `chart_input`."""
    return common.add_options(
        common.bundle_options(chart_input=ChartInput)(command),
        common.values_options,
        SINGLE_CHART_OPTION,
        common.transform_options,
    )
