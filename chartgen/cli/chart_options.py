"""The options that select charts from `chartgen.yaml`. `build_file` applies the selection."""

import re
from typing import NamedTuple

import click

from chartgen import project
from chartgen.cli.options import CommandFunction, add_options, bundle_options
from chartgen.project import BuildFile
from chartgen.values.inputs import ValuesArguments


class ChartSelection(NamedTuple):
    """A selection of charts from chartgen.yaml. The default selects all charts."""

    charts: tuple[str, ...] = ()
    changed_since: str | None = None
    shard: tuple[int, int] | None = None


def _parse_shard(_: click.Context, __: click.Parameter, value: str | None) -> tuple[int, int] | None:
    """Parse a --shard argument: `2/4`, the second of four shards, becomes (2, 4)."""
    if value is None:
        return None
    match = re.fullmatch(r"([0-9]{1,6})/([0-9]{1,6})", value)
    if match is None or not 1 <= int(match[1]) <= int(match[2]):
        raise click.BadParameter(
            f"{value} is not a valid shard; expected I/N, such as 2/4 for the second of four shards"
        )
    return int(match[1]), int(match[2])


def _complete_chart(_: click.Context, __: click.Parameter, incomplete: str) -> list[str]:
    # imported lazily: only shell completion needs it
    from chartgen.cli import complete

    return complete.complete_chart_names(incomplete)


def chart_options(command: CommandFunction) -> CommandFunction:
    """Add the options that select charts. The command receives them as `choice`."""
    return add_options(
        bundle_options(choice=ChartSelection)(command),
        click.option(
            "--chart", "charts", multiple=True, metavar="NAME",
            help="Select charts from chartgen.yaml by name or glob, such as 'consul-eu-*'. Can be repeated.",
            shell_complete=_complete_chart,
        ),
        click.option(
            "--changed-since", metavar="REV",
            help="Select only the charts in chartgen.yaml that changed since this git revision.",
        ),
        click.option(
            "--shard", callback=_parse_shard, metavar="I/N",
            help="Select shard I of N, such as 2/4, to split the charts across parallel jobs.",
        ),
    )  # fmt: skip


# selects one chart instead of values
SINGLE_CHART_OPTION = click.option(
    "--chart", "chart_name", metavar="NAME", help="Use the values and options of this chart in chartgen.yaml.",
    shell_complete=_complete_chart,
)  # fmt: skip
COMPARED_CHARTS_OPTION = click.option(
    "--chart", "chart_names", multiple=True, metavar="NAME", shell_complete=_complete_chart,
    help="Compare the latest published version of this chart in chartgen.yaml with a fresh build. Pass it twice to "
    "compare two charts.",
)  # fmt: skip


def is_project_run(
    build_file: BuildFile, inputs: ValuesArguments, choice: ChartSelection, *, has_paths: bool = False
) -> bool:
    """Return whether the command runs on the charts of chartgen.yaml instead of command-line values.

    `has_paths` means that values were passed as positional arguments. Raise UsageError if charts are selected together
    with values, or if they are selected but chartgen.yaml lists none.
    """
    has_values = has_paths or inputs != ValuesArguments()
    if choice != ChartSelection():
        if has_values:
            raise click.UsageError(
                f"Cannot combine values with charts from {project.FILE}. Pass either values or a chart selection."
            )
        if not build_file.has_charts:
            reason = "lists no charts" if project.has_build_file() else "is not in the current directory"
            raise click.UsageError(
                f"--chart, --changed-since and --shard select charts from {project.FILE}, which {reason}."
            )
    return build_file.has_charts and not has_values
