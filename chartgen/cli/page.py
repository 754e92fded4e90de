"""The `page` command."""

from collections.abc import Sequence

import click

from chartgen import diff
from chartgen.cli.build_file import ChartInput, chart_input_options
from chartgen.cli.command import command
from chartgen.cli.options import IGNORE, CompileFlags, compile_options, output_options, target_options
from chartgen.cli.output import Output
from chartgen.diagram import svg
from chartgen.diff import html_report, upgrade
from chartgen.target import TargetCandidate


@command()
@chart_input_options
@compile_options
@target_options
@IGNORE
@click.option(
    "--from", "old", metavar="OLD",
    help="Show the upgrade from this state: values, a chart or manifests, as in `chartgen diff`.",
)  # fmt: skip
@output_options(("html", "svg"), to_file=True)
def page(
    chart_input: ChartInput,
    output: Output,
    compiling: CompileFlags,
    target_flags: TargetCandidate,
    ignore: Sequence[str],
    old: str | None,
) -> int:
    """Write an HTML report of what the values install.

    The report has a verdict, the steps to take, a diagram, the chart's requirements, the connections with their ports,
    and the non-default values. With --from, it describes the upgrade. It is a single file that works offline.
    `--format svg` writes only the diagram.

    \b
      chartgen page -f values.yaml --output-file consul.html
      chartgen page -f values.yaml --from old.yaml --output-file change.html
      chartgen page -f values.yaml --format svg --output-file consul.svg
    """
    loaded, options = chart_input.read(output, require_values=True, ignore=ignore, **compiling._asdict())
    options = options.with_target_candidates(target_flags, *(diff.find_state_targets(old) if old is not None else ()))
    target = options.resolve_target(loaded.sources)
    name = chart_input.chart_name or ", ".join(chart_input.inputs.files) or options.name
    new = diff.compile_values_state(name, loaded, options, target)
    old_state = (
        None if old is None else diff.load_state(old, chart_input.inputs._replace(files=(), flags=()), options, target)
    )
    difference = (
        None
        if old_state is None
        else upgrade.assess_upgrade(diff.compare_states(old_state, new, target), old_state, new)
    )
    if output.format == "svg":
        output.write(svg.render_svg(*html_report.derive_topologies(new, difference, old_state), name))
        return 0
    with target.use_consul():
        output.write(html_report.render_html_report(new, difference, old_state))
    return 0
