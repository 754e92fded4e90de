"""The charts of `chartgen.yaml` that a command line chooses, with the options that it gives them."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

import click
from click.core import ParameterSource

from chartgen import project
from chartgen.cli import options as common
from chartgen.cli.chart_options import SINGLE_CHART, Choice, names_charts
from chartgen.cli.missing_values import warn_about_unused_values
from chartgen.cli.output import Output
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Rejected, Span, any_error
from chartgen.project import BuildFile
from chartgen.project.build import Build, Charts
from chartgen.project.entries import charts_in
from chartgen.project.targets import TargetFinder
from chartgen.project.trees import Disk, ValuesFiles
from chartgen.schema import releases, suggest
from chartgen.target import Candidate, Origin
from chartgen.values.inputs import Inputs, Read

if TYPE_CHECKING:
    from chartgen.project.revision import Revision

# options that replace the field of the same name in all charts
_REPLACED = (
    "version", "validate", "kube_version", "strict", "late", "sign_key", "mirror", "digests", "maintainers", "home",
    "sources", "icon", "registry", "folder",
)  # fmt: skip


def chosen(found: BuildFile, choice: Choice, output: Output) -> Charts:
    """The charts that a command line chooses, with its options in place of those in the file.

    Raises BadParameter for a chart or a revision that does not exist.
    """
    all_charts = list_charts(found)
    some = select_charts(all_charts, choice.charts)
    if choice.changed_since is not None:
        some = _select_changed(some, all_charts, choice.changed_since, output)
    if choice.shard is not None:
        part, parts = choice.shard
        # neighbours are similar and take similar time, so each part gets every N-th chart
        some = some._replace(builds=some.builds[part - 1 :: parts])
    return some._replace(builds=tuple(map(apply_flags, some.builds)))


def list_charts(build_file: BuildFile) -> Charts:
    """Return all charts of chartgen.yaml, with a warning if its entries define none."""
    charts = charts_in(build_file)
    if charts.builds or any_error(charts.findings) or not build_file.has_charts:
        return charts
    message, hint = f"{project.FILE} defines no charts: no file matches its patterns", "check the paths in `values`"
    empty = Finding("nothing-checked", message, "unwise", spans=(Span(project.FILE, 0, 0),), hint=hint)
    return charts._replace(findings=(*charts.findings, empty))


def apply_flags(build: Build) -> Build:
    """Return a chart with the options of the command line in place of its keys in chartgen.yaml."""
    context = click.get_current_context()
    replaced = {option: context.params[option] for option in _REPLACED if is_given(option)}
    if is_given("output_dir"):
        replaced["output"] = context.params["output_dir"]
    if is_given("consul"):
        replaced["consul"] = releases.current().name
    release, namespace = context.params.get("release"), context.params.get("namespace")
    flags = Candidate(Origin.FLAG, consul=replaced.get("consul"), release=release, namespace=namespace)
    patches = [file for file in context.params.get("patches", ()) if file not in build.patches]
    return build._replace(**replaced, patches=(*build.patches, *patches)).with_candidates(flags)


def is_given(option: str) -> bool:
    """Whether the command line contains an option."""
    return click.get_current_context().get_parameter_source(option) is ParameterSource.COMMANDLINE


def select_charts(all_charts: Charts, names: tuple[str, ...]) -> Charts:
    """Return the charts that match the globs of --chart. Raise BadParameter for a glob that matches none."""
    if not names:
        return all_charts
    for name in names:
        # a chart may be missing because its entry is wrong, which the findings say
        if not all_charts.named([name]) and not any_error(all_charts.findings):
            near = suggest.closest(name, sorted({build.name for build in all_charts.builds}))
            hint = f"; did you mean {near}?" if near else ""
            raise click.BadParameter(f"{project.FILE} has no chart {name}{hint}", param_hint="--chart")
    return all_charts._replace(builds=all_charts.named(names))


def open_revision(since: str) -> tuple["Revision", list[Finding]]:
    """Return the commit that --changed-since compares with, and a warning if it may not be the merge base.

    Raise BadParameter if there is no such revision.
    """
    # most commands do not need git
    from chartgen.project import git
    from chartgen.project.revision import Revision

    try:
        base = git.find_base(since)
        revision = Revision(base.commit)
    except git.GitError as error:
        raise click.BadParameter(str(error), param_hint="--changed-since") from None
    message = f"the clone has no merge base of {since} and HEAD; comparing with {since} itself"
    return revision, [Finding("no-merge-base", message)] if base.is_fallback else []


def _select_changed(some: Charts, all_charts: Charts, since: str, output: Output) -> Charts:
    from chartgen.project.changed import find_changes

    revision, warnings = open_revision(since)
    changes = find_changes(all_charts, revision)
    changed = {(pair.new.output, pair.new.name) for pair in changes.changed}
    builds = tuple(build for build in some.builds if (build.output, build.name) in changed)
    # not findings about the charts, so they do not count for --fail-on
    for warning in warnings:
        output.info(f"warning: {warning.message}; {warning.hint}")
    output.info(f"since {since}: {len(builds)} of {len(some.builds)} charts changed")
    if changes.removed:
        output.info(f"since {since}: removed from {project.FILE}: {', '.join(old.name for old in changes.removed)}")
    return some._replace(builds=builds)


def single(found: BuildFile, name: str, inputs: Inputs, adjustments: common.Adjustments, output: Output) -> Build:
    """The one chart that a command line names.

    Raises UsageError if it names values as well, or no chart or several, and Rejected if the file is wrong.
    """
    if adjustments != common.Adjustments():
        raise click.UsageError(f"--mirror, --digests and --patches of a chart in {project.FILE} belong into that file.")
    choice = Choice((name,))
    names_charts(found, inputs, choice)
    charts = chosen(found, choice, output)
    if not charts.builds:
        raise Rejected(charts.findings)
    if len(charts.builds) > 1:
        names = ", ".join(build.name for build in charts.builds)
        raise click.BadParameter(f"{name} matches several charts: {names}", param_hint="--chart")
    return TargetFinder().add_previous_version(charts.builds[0])


class OneChart(NamedTuple):
    """The values that a command line names with their adjustments, or the name of a chart of the build file."""

    inputs: Inputs
    adjustments: common.Adjustments
    chart_name: str | None

    def read(
        self, output: Output, *, expected: bool = False, ignore: Sequence[str] = (), **given: Any
    ) -> tuple[Read, Options]:
        """The values, and the options to compile them with.

        If a chart is `expected`, the options have the baseline beside the values, a finding says when there are no values, and
        a warning is printed if the current directory has some. `given` are fields of `Options` for values that are not of the build
        file. Raises as `single`, `Inputs.read` and `Adjustments.read` do.
        """
        found = common.read_build_file(ignore=ignore)
        if self.chart_name is None:
            if expected:
                warn_about_unused_values(self.inputs, output)
            with_baseline = self.inputs.files if expected else ()
            alterations = baseline_file.with_baseline(with_baseline, self.adjustments.read())
            read = self.inputs.read(expected=expected)
            options = Options(selection=found.selection, alterations=alterations, **given)
            return read, options.with_candidates(*TargetFinder(found).inspect_files(self.inputs.files))
        build = single(found, self.chart_name, self.inputs, self.adjustments, output)
        return build.read(ValuesFiles(Disk())), build.options(found.selection)


def one_chart_options(command: common.Command) -> common.Command:
    """Adds the options that name the values of one chart. The command gets them as `given`."""
    return common.with_options(
        common.grouped(given=OneChart)(command), common.values_options, SINGLE_CHART, common.adjust_options
    )
