"""The `runbook` command."""

import re

import click

from chartgen import runbooks
from chartgen.cli.build_file import ChartInput, chart_input_options, resolve_single_chart
from chartgen.cli.command import command
from chartgen.cli.missing_values import warn_about_unused_values
from chartgen.cli.options import LATE, TransformFlags, output_options, read_build_file, target_options
from chartgen.cli.output import Output, format_table
from chartgen.compiler import pipeline
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.explain.layout import format_markdown
from chartgen.findings import Rejected, format_path, has_errors
from chartgen.project.build import Build
from chartgen.project.previous_chart import find_previous_charts
from chartgen.project.targets import TargetFinder
from chartgen.render import scalar
from chartgen.schema import suggest
from chartgen.target import Target, TargetCandidate
from chartgen.values import tree
from chartgen.values.files import is_pipe

_MAX_WIDTH = 120


@command()
@chart_input_options
@LATE
@target_options
@output_options(("text", "markdown"), to_file=True)
@click.argument(
    "task", metavar="[TASK]", default="",
    shell_complete=lambda _, __, typed: [name for name in runbooks.list_runbook_names() if name.startswith(typed)],
)  # fmt: skip
def runbook(
    chart_input: ChartInput, output: Output, target_flags: TargetCandidate, late: tuple[str, ...], task: str
) -> int:
    """Print the steps for a maintenance task on a running release.

    The commands are filled in for your values. Each step explains how to verify it, what can go wrong and how to roll
    back. Without TASK, list the runbooks and why some do not apply.

    \b
      chartgen runbook -f values.yaml
      chartgen runbook resize-storage -f values.yaml --release mesh --namespace mesh
      chartgen runbook uninstall -f values.yaml --format markdown --output-file steps.md
      chartgen runbook replace-server --chart consul-production
    """
    names = runbooks.list_runbook_names()
    if task and task not in names:
        suggestion = suggest.find_closest_name(task, names)
        hint = f"did you mean {suggestion}?" if suggestion else f"choose from {', '.join(names)}"
        raise click.BadParameter(f"unknown runbook {task}; {hint}", param_hint="TASK")
    if task and chart_input.chart_name is None:
        warn_about_unused_values(chart_input.inputs, output)
    loaded, options = chart_input.read(output)
    build_file = read_build_file()
    build = None
    if chart_input.chart_name is not None:
        build = resolve_single_chart(
            build_file, chart_input.chart_name, chart_input.inputs, chart_input.adjustments, output
        )
    previous = find_previous_charts(TargetFinder(build_file), build, chart_input.inputs.files)
    options = options._replace(late=(*options.late, *late))
    if build is None and len(previous) == 1:
        options = previous[0].inherit_flags(options)
    baseline = baseline_file.add_stored_baseline(chart_input.inputs.files, options.transforms)
    target = options._replace(transforms=baseline).with_target_candidates(target_flags).resolve_target(loaded.sources)
    checked = pipeline.run_pipeline(loaded, options)
    if has_errors(checked.findings):
        # the release runs with these values already, so they are checked as with --lenient
        errors, options = checked.findings, options._replace(strict=False)
        checked = pipeline.run_pipeline(loaded, options)
        if has_errors(checked.findings) or any(finding.about == "other file" for finding in errors):
            raise Rejected(errors)
        output.warn(checked.findings)
    arguments = _list_build_arguments(chart_input, build, options, target)
    # values on the command line are deliberate, such as those that `diff` passes
    overrides = loaded.sources[len(chart_input.inputs.files) :] if build is None else ()
    with target.use_consul():
        differences = [
            chart.describe_difference(checked, options._replace(transforms=baseline), overrides) for chart in previous
        ]
    rebuild = runbooks.RebuildPlan(
        arguments, options.late, differences[0] if differences and all(differences) else "", bool(previous)
    )
    if not task:
        rows = []
        for name in names:
            guide = runbooks.render_runbook(name, checked, target, rebuild)
            reasons = f" (does not apply: {'; '.join(guide.blockers)})" if guide.blockers else ""
            rows.append((name, guide.title + reasons))
        output.write(format_table(("runbook", "task"), rows) + "\n")
        return 0
    guide = runbooks.render_runbook(task, checked, target, rebuild)
    if guide.blockers:
        reasons = "; ".join(guide.blockers)
        raise click.BadParameter(f"{task} does not apply: {reasons}", param_hint="TASK")
    if output.format == "markdown":
        output.write(guide.text)
    else:
        output.write(format_markdown(guide.text, min(output.get_width(), _MAX_WIDTH), output.is_color_enabled()))
    return 0


def _list_build_arguments(chart_input: ChartInput, build: Build | None, options: Options, target: Target) -> list[str]:
    """Return the `chartgen build` arguments that reproduce the chart, such as `-f values.yaml --set a=5`."""
    files, adjustments, baseline = chart_input.inputs.files, chart_input.adjustments, None
    flags: list[tuple[str, str]] = [*chart_input.inputs.flags]
    if build is not None:
        files, adjustments = build.files, TransformFlags(build.mirror, build.digests, build.patches)
        # a build finds the baseline next to its values
        baseline = build.baseline if build.baseline != baseline_file.get_baseline_path(files) else None
        flags = [
            ("set-json", f"{format_path(path)}={scalar.format_inline_json(tree.get_value(source.data, path))}")
            for source in build.inline_values
            for path in tree.collect_leaves(source.data)
        ]
    images = options.transforms.images if options.transforms is not None else None
    pairs = [
        *(("-f", _replace_pipe_with_placeholder(file)) for file in files),
        *((f"--{kind}", _replace_pipe_in_assignment(text) if kind == "set-file" else text) for kind, text in flags),
        ("--mirror", images.mirror if images is not None else None),
        ("--digests", adjustments.digests and _replace_pipe_with_placeholder(adjustments.digests)),
        *(("--patches", _replace_pipe_with_placeholder(file)) for file in adjustments.patches),
        ("--baseline", baseline),
        ("--kube-version", options.kube_version),
        *(("--late", key) for key in sorted(set(options.late))),
    ]
    words = [word for option, text in pairs if text for word in (option, text)]
    # the steps build into an empty directory, where no previous version supplies the Consul version
    consul = target.consul if target.is_known("consul") else runbooks.CONSUL_PLACEHOLDER
    return [*words, *(() if options.strict else ("--lenient",)), "--consul", consul]


def _replace_pipe_with_placeholder(path: str) -> str:
    """Return a placeholder if `path` is a pipe, which cannot be read twice, and otherwise `path`."""
    return runbooks.PIPE_PLACEHOLDER if is_pipe(path) else path


def _replace_pipe_in_assignment(assignment: str) -> str:
    return re.sub(r"(?<==)[^,=]+", lambda path: _replace_pipe_with_placeholder(path[0]), assignment)
