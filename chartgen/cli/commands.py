"""The commands of `chartgen`. A command's module is imported only when that command runs."""

import io
import os
from collections.abc import Sequence
from importlib import import_module
from typing import Any

import click

from chartgen import bundle
from chartgen.cli.exit_codes import UNUSABLE
from chartgen.secrets.redact import redact_words
from chartgen.version import __version__

# `module:function` for each command, relative to `chartgen.cli`
COMMANDS = {
    "build": "build:build",
    "check": "check:check",
    "ci": "ci:ci",
    "completion": "shells:completion",
    "diff": "diff:diff",
    "explain": "explain:explain",
    "fix": "edit:fix",
    "help": "help:print_help",
    "images": "images:images",
    "index": "publish:index",
    "init": "init:init",
    "lsp": "lsp:lsp",
    "migrate": "edit:migrate",
    "page": "page:page",
    "push": "publish:push",
    "render": "render:render",
    "rules": "explain:rules",
    "runbook": "runbook:runbook",
    "schema": "init:print_schema",
    "tidy": "edit:tidy",
    "values": "values:values",
    "verify": "publish:verify",
    "version": "help:print_version",
}


class LazyGroup(click.Group):
    """A command group that imports each command on first use."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        # click reads only the names
        self.commands = dict.fromkeys(COMMANDS, click.Command(None))

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in COMMANDS:
            return None
        module, _, function = COMMANDS[cmd_name].partition(":")
        command: click.Command = getattr(import_module(f"chartgen.cli.{module}"), function)
        return command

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
    """Compiles Consul Helm values into charts: validated, frozen, reproducible.

    \b
      chartgen init values.yaml          a values file to start from
      chartgen check values.yaml         is it right?
      chartgen explain server.replicas   what is this setting?
      chartgen build -f values.yaml      make the chart
      helm install consul charts/consul-0.1.0.tgz
    """


def run(arguments: Sequence[str]) -> int:
    """Run a command line and return its exit code. Usage errors are printed; other exceptions propagate."""
    if "_CHARTGEN_COMPLETE" in os.environ:
        from chartgen.cli import shells

        shells.register()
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
        click.echo(redact_words(message.getvalue(), arguments), err=True, nl=False)
        return UNUSABLE


def _suggest_equivalent(kind: str, word: str) -> str:
    """Return advice on what to use instead of another tool's command or option, or "" if there is none."""
    return str(bundle.table("words")[kind].get(word, ""))
