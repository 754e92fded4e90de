"""The options that select charts from `chartgen.yaml`. `build_file` applies the selection."""

import re
from typing import NamedTuple

import click

from chartgen import project
from chartgen.cli.options import Command, grouped, with_options
from chartgen.project import BuildFile
from chartgen.values.inputs import Inputs


class Choice(NamedTuple):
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
        raise click.BadParameter(f"{value} is not a part of a whole; expected such as 2/4, the second of four")
    return int(match[1]), int(match[2])


def _complete_chart(_: click.Context, __: click.Parameter, incomplete: str) -> list[str]:
    # imported lazily: only shell completion needs it
    from chartgen.cli import complete

    return complete.charts(incomplete)


def chart_options(command: Command) -> Command:
    """Add the options that select charts. The command receives them as `choice`."""
    return with_options(
        grouped(choice=Choice)(command),
        click.option(
            "--chart", "charts", multiple=True, metavar="NAME",
            help="Only this chart of chartgen.yaml; a glob such as 'consul-eu-*'; repeat it for more.",
            shell_complete=_complete_chart,
        ),
        click.option(
            "--changed-since", metavar="REV",
            help="Only charts of chartgen.yaml that have changed since this git revision.",
        ),
        click.option(
            "--shard", callback=_parse_shard, metavar="I/N",
            help="Only the I-th of N parts of the charts, such as 2/4, for workers that share them.",
        ),
    )  # fmt: skip


# selects one chart instead of values
SINGLE_CHART = click.option(
    "--chart", "chart_name", metavar="NAME", help="The values and options of this chart of chartgen.yaml.",
    shell_complete=_complete_chart,
)  # fmt: skip
COMPARED_CHARTS = click.option(
    "--chart", "chart_names", multiple=True, metavar="NAME", shell_complete=_complete_chart,
    help="A chart of chartgen.yaml: compares its newest version in the output folder with what a build makes now. Given twice, "
    "compares two charts.",
)  # fmt: skip


def names_charts(found: BuildFile, inputs: Inputs, choice: Choice, *, files: bool = False) -> bool:
    """Return whether the command applies to charts of chartgen.yaml rather than to values (`inputs` or other `files`).

    Raise UsageError if charts are selected together with values, or although chartgen.yaml lists none.
    """
    has_values = files or inputs != Inputs()
    if choice != Choice():
        if has_values:
            raise click.UsageError(f"Charts of {project.FILE} have their own values: name either files or charts.")
        if not found.has_charts:
            reason = "lists no charts" if project.there() else "is not in this folder"
            raise click.UsageError(
                f"--chart, --changed-since and --shard choose charts of {project.FILE}, which {reason}."
            )
    return found.has_charts and not has_values
