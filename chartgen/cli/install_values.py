"""Pass a Helm release's install-time values to `diff`, or report that they are unknown."""

import functools
import os
from collections.abc import Mapping
from typing import Any

import click

from chartgen.cli.command import format_command_line
from chartgen.cli.options import CommandFunction
from chartgen.diff import charts
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, Rejected
from chartgen.publishing.next_step import format_install_values_flag
from chartgen.target import TargetCandidate
from chartgen.values import files, merge_sources, source

_WITHOUT_VALUES = f"if the release has no values, add `--install-values {os.devnull}`"


def install_values_option(command: CommandFunction) -> CommandFunction:
    """Add --install-values, and pass its values to the command in `target_flags`."""

    @functools.wraps(command)
    def with_install_values(install_values: str | None, target_flags: TargetCandidate, **params: Any) -> int:
        if install_values is not None:
            if params["new"] is None:
                raise click.UsageError("--install-values requires OLD and NEW.")
            values = _read_install_values(install_values, is_gate=params["fail_on"] != "never")
            target_flags = target_flags._replace(install_values=values)
        return command(target_flags=target_flags, **params)

    return click.option(
        "--install-values",
        metavar="FILE",
        type=click.Path(),
        help="The release's install-time values, as printed by `helm get values`.",
    )(with_install_values)


def _read_install_values(path: str, *, is_gate: bool) -> Mapping[str, Any]:
    """Read the --install-values file. If `is_gate` (--fail-on is set), raise `Rejected` for an empty pipe."""
    with files.cache_pipes():
        # `helm get values` prints `null` for a release without values, and nothing if it fails
        if is_gate and files.is_pipe(path) and path != os.devnull and not files.read_input(path).strip():
            hint = f"check the command that feeds the pipe; {_WITHOUT_VALUES}"
            raise Rejected([Finding("cannot-compare", "cannot compare: --install-values is empty", hint=hint)])
        return merge_sources([source.read_file(path)])


def require_install_values(old: ReleaseState, new: ReleaseState) -> None:
    """Raise `Rejected` if the running release may have install-time values and none were passed."""
    if keys := _list_unknown_install_keys(old, new):
        message = f"cannot compare: the release's install-time values are unknown ({', '.join(keys)})"
        raise Rejected([Finding("cannot-compare", message, hint=_format_install_values_hint(new))])


def check_install_values(old: ReleaseState, new: ReleaseState) -> list[Finding]:
    """Return a warning if the comparison used the defaults because the release's install-time values are unknown."""
    keys = _list_unknown_install_keys(old, new)
    if not keys:
        return []
    message = (
        f"the release's install-time values were not compared: {', '.join(keys)}. "
        "If the release overrides these values, the changes and steps shown for them do not apply"
    )
    return [Finding("install-values-not-compared", message, hint=_format_install_values_hint(new))]


def _list_unknown_install_keys(old: ReleaseState, new: ReleaseState) -> list[str]:
    """Return the install-time keys whose values in the running release are unknown."""
    # `chart.tgz,values.yaml` has the values already
    has_own_values = new.kind == "chart" and not charts.is_chart_path(new.name)
    if has_own_values or old.kind != "manifests" or not old.objects or new.target.install_values is not None:
        return []
    return new.flag_arguments.get("--late", "").split()


def _format_install_values_hint(new: ReleaseState) -> str:
    return f"{_WITHOUT_VALUES}; otherwise pass its values: {format_command_line()} {format_install_values_flag(new.target)}"
