"""A Click command class with grouped help, and helpers that inspect the current command line."""

import os
import re
import shlex
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

import click

from chartgen.findings import running_command
from chartgen.secrets.redact import redact_text

# the parameter names in each help group; ungrouped options are listed first
OPTION_GROUPS = {
    "Values": ("files", "set", "set_string", "set_json", "set_file", "set_literal", "late", "consul"),
    "Post-render transforms": ("mirror", "digests", "patches"),
    "Chart": (
        "output_dir", "folder", "name", "version", "bump", "registry", "plain_http", "sign_key", "maintainers", "home",
        "sources", "icon",
    ),
    "Cluster": ("context", "kubeconfig", "timeout"),
    "Running release": ("baseline", "release", "namespace"),
    "Charts in chartgen.yaml": ("charts", "chart_name", "chart_names", "changed_since", "shard", "scheduler"),
    "Checks": ("manifests", "kube_version", "strict", "validate", "select", "ignore", "fail_on", "exit_zero", "check"),
    "Output": ("format", "file", "quiet", "verbose", "color", "help"),
}  # fmt: skip
# a command with at most this many parameters lists its options without groups
_MAX_UNGROUPED_OPTIONS = 8


class GroupedHelpCommand(click.Command):
    """A command that groups the options in its help, and records its name for use in hints."""

    def invoke(self, ctx: click.Context) -> Any:
        with running_command.use_command(self.name or ""):
            return super().invoke(ctx)

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        takes_files = any(parameter.name == "files" for parameter in self.params)
        # Click would reject extra arguments without a hint
        ctx.allow_extra_args = takes_files
        extra = super().parse_args(ctx, args)
        if extra and takes_files and not ctx.resilient_parsing:
            ctx.fail(f"Unexpected argument {extra[0]!r}. Pass values files with -f.")
        return extra

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        groups: dict[str, list[tuple[str, str]]] = {name: [] for name in ("Options", *OPTION_GROUPS)}
        group_by_parameter = {parameter: name for name, parameters in OPTION_GROUPS.items() for parameter in parameters}
        parameters = self.get_params(ctx)
        for parameter in parameters:
            # positional arguments are covered by the usage line and the description
            if isinstance(parameter, click.Option) and (record := parameter.get_help_record(ctx)):
                group = (
                    group_by_parameter.get(parameter.name or "", "Options")
                    if len(parameters) > _MAX_UNGROUPED_OPTIONS
                    else "Options"
                )
                groups[group].append(record)
        for name, records in groups.items():
            if records:
                with formatter.section(name):
                    formatter.write_dl(records)


command = partial(click.command, cls=GroupedHelpCommand)


def format_command_line(*, extra_arguments: Sequence[str] = (), replacements: Mapping[str, str | None] = {}) -> str:
    """Return the current command line, with secrets redacted, for the user to run again.

    `extra_arguments` is inserted after the command name. `replacements` maps arguments to their replacements, or to
    None to omit them.
    """
    context = click.get_current_context()
    name, *arguments = context.obj or [context.info_name]
    replaced = (replacements.get(argument, argument) for argument in arguments)
    return shlex.join(
        ["chartgen", name, *extra_arguments, *(redact_text(argument) for argument in replaced if argument is not None)]
    )


def reject_input_as_output(output_file: str | None) -> None:
    """Raise BadParameter if --output-file would overwrite one of the command's input files."""
    if output_file is None or not os.path.isfile(output_file):
        return
    for parameter, value in click.get_current_context().params.items():
        arguments = value if isinstance(value, tuple) else (value,)
        # files come alone, in comma-separated lists, and as KEY=FILE
        names = [
            name
            for argument in arguments
            if isinstance(argument, str)
            for name in (argument, *re.split("[,=]", argument))
        ]
        if parameter not in OPTION_GROUPS["Output"] and any(
            os.path.isfile(name) and os.path.samefile(name, output_file) for name in names
        ):
            message = f"{output_file} is also an input and would be overwritten. Choose another output file."
            raise click.BadParameter(message, param_hint="--output-file")
