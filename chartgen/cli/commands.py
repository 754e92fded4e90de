"""The commands of `chartgen`. A command's module is imported only when that command runs."""

import io
import os
from collections.abc import Sequence
from importlib import import_module
from typing import Any, NamedTuple

import click

from chartgen import bundle
from chartgen.cli.exit_codes import USAGE_ERROR
from chartgen.secrets.redact import redact_quoted_arguments
from chartgen.version import __version__


class LazyCommand(NamedTuple):
    """A command whose module is imported on first use."""

    # `module:function`, relative to `chartgen.cli`
    location: str
    # the command's line in `chartgen --help`
    summary: str


# the commands by task, in the order of `chartgen --help`
_SECTIONS = {
    "Write values": {
        "init": LazyCommand("init:init", "Create a values file"),
        "check": LazyCommand("check:check", "Validate values and mesh manifests"),
        "fix": LazyCommand("edit:fix", "Fix mistakes in values files"),
        "tidy": LazyCommand("edit:tidy", "Remove values that match the defaults"),
        "migrate": LazyCommand("edit:migrate", "Update values written for an older chart version"),
    },
    "Inspect values and charts": {
        "explain": LazyCommand("explain:explain", "Explain a value, an object or a finding"),
        "values": LazyCommand("values:values", "Print the effective values"),
        "render": LazyCommand("render:render", "Print plain manifests"),
        "images": LazyCommand("images:images", "List container images"),
        "page": LazyCommand("page:page", "Generate an HTML report"),
        "rules": LazyCommand("explain:rules", "List the finding codes"),
    },
    "Build and publish charts": {
        "build": LazyCommand("build:build", "Compile values into a chart"),
        "verify": LazyCommand("publish:verify", "Verify a chart by rebuilding it"),
        "push": LazyCommand("publish:push", "Push charts to an OCI registry"),
        "index": LazyCommand("publish:index", "Merge chart repository indexes"),
    },
    "Upgrade and operate": {
        "preflight": LazyCommand("preflight:preflight", "Check a cluster before an install or upgrade"),
        "diff": LazyCommand("diff:diff", "Preview the impact of an upgrade"),
        "runbook": LazyCommand("runbook:runbook", "Print the steps of an operational procedure"),
    },
    "Integrate with editors, shells and CI": {
        "lsp": LazyCommand("lsp:lsp", "Run the language server"),
        "schema": LazyCommand("init:print_schema", "Print a JSON Schema"),
        "completion": LazyCommand("shells:completion", "Print a shell completion script"),
        "ci": LazyCommand("ci:ci", "Run a step of the GitHub action or GitLab job"),
    },
    "Get help": {
        "help": LazyCommand("help:print_help", "Show help for a command"),
        "version": LazyCommand("help:print_version", "Show the chartgen version and supported Consul versions"),
    },
}
COMMANDS = {name: command for section in _SECTIONS.values() for name, command in section.items()}


class LazyGroup(click.Group):
    """A command group that imports each command on first use."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        # click reads only the names
        self.commands = dict.fromkeys(COMMANDS, click.Command(None))

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in COMMANDS:
            return None
        module, _, function = COMMANDS[cmd_name].location.partition(":")
        command: click.Command = getattr(import_module(f"chartgen.cli.{module}"), function)
        return command

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        width = max(map(len, COMMANDS))
        for title, section in _SECTIONS.items():
            with formatter.section(title):
                formatter.write_dl([(name.ljust(width), command.summary) for name, command in section.items()])

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        if (
            args[0] not in COMMANDS
            and not ctx.resilient_parsing
            and (advice := _suggest_equivalent("commands", args[0]))
        ):
            raise click.UsageError(f"No such command {args[0]!r}. {advice}.", ctx)
        return super().resolve_command(ctx, args)


@click.group(cls=LazyGroup, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100})
@click.version_option(__version__, "-V", "--version", prog_name="chartgen", message="%(prog)s %(version)s")
def cli() -> None:
    """Compile Consul Helm values into validated, immutable, reproducible charts.

    \b
      chartgen init values.yaml          Create a values file
      chartgen check values.yaml         Validate it
      chartgen explain server.replicas   Look up a value
      chartgen build -f values.yaml      Build the chart
      chartgen preflight -f values.yaml  Check the cluster
      helm install consul charts/consul-0.1.0.tgz
    """


def run_command(arguments: Sequence[str]) -> int:
    """Run a command line and return its exit code. Usage errors are printed; other exceptions propagate."""
    if "_CHARTGEN_COMPLETE" in os.environ:
        from chartgen.cli import shells

        shells.register_completion_classes()
    try:
        return int(cli.main(args=list(arguments), prog_name="chartgen", standalone_mode=False, obj=list(arguments)))
    except click.exceptions.Abort:
        raise KeyboardInterrupt from None
    except click.ClickException as error:
        if isinstance(error, click.NoSuchOption) and (advice := _suggest_equivalent("options", error.option_name)):
            # in place of click's "Did you mean …?"
            error = click.UsageError(f"No such option {error.option_name!r}. {advice}.", error.ctx)
        message = io.StringIO()
        error.show(message)
        click.echo(redact_quoted_arguments(message.getvalue(), arguments), err=True, nl=False)
        return USAGE_ERROR


def _suggest_equivalent(kind: str, word: str) -> str:
    """Return a hint that names chartgen's equivalent of another tool's command or option, or "" if there is none."""
    return str(bundle.load_table("words")[kind].get(word, ""))
