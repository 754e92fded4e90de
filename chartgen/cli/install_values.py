"""Passes a Helm release's install-time values to `diff`, or warns that they are unknown."""

import functools
from typing import Any

import click

from chartgen.cli.command import typed
from chartgen.cli.options import Command
from chartgen.diff import charts
from chartgen.diff.state import State
from chartgen.findings import Finding
from chartgen.publishing.next_step import format_install_values_flag
from chartgen.target import Candidate
from chartgen.values import layer, source


def install_values_option(command: Command) -> Command:
    """Add --install-values, and pass its values to the command in `target_flags`."""

    @functools.wraps(command)
    def with_install_values(install_values: str | None, target_flags: Candidate, **params: Any) -> int:
        if install_values is not None:
            if params["new"] is None:
                raise click.UsageError("--install-values needs OLD and NEW.")
            target_flags = target_flags._replace(install_values=layer([source.read_file(install_values)]))
        return command(target_flags=target_flags, **params)

    return click.option(
        "--install-values",
        metavar="FILE",
        type=click.Path(),
        help="The output of `helm get values`. A chart with install-time values is compared with those that the release has.",
    )(with_install_values)


def check_install_values(old: State, new: State) -> list[Finding]:
    """Warn if running manifests are compared with the defaults of install-time values."""
    keys = new.arguments.get("--late", "").split()
    # `chart.tgz,values.yaml` has the values already
    has_own_values = new.kind == "chart" and not charts.is_named(new.name)
    if (
        has_own_values
        or not keys
        or old.kind != "manifests"
        or not old.objects
        or new.target.install_values is not None
    ):
        return []
    message = (
        f"the release's install-time values were not compared: {', '.join(keys)}. "
        "If the release overrides one, this comparison wrongly shows it returning to the chart's default"
    )
    hint = f"pass the release's values: {typed()} {format_install_values_flag(new.target)}"
    return [Finding("install-values-not-compared", message, hint=hint)]
