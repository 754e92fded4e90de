"""The `help` and `version` commands."""

from collections.abc import Sequence

import click

from chartgen import bundle, schema
from chartgen.cli.command import command
from chartgen.cli.output import Output
from chartgen.schema import consul_versions
from chartgen.version import __version__


def _complete_command(ctx: click.Context, _: click.Parameter, incomplete: str) -> list[str]:
    """Complete the name of a command or subcommand for `chartgen help`."""
    command: click.Command | None = ctx.find_root().command
    for name in ctx.params.get("command") or ():
        command = command.get_command(ctx, name) if isinstance(command, click.Group) else None
    names = command.list_commands(ctx) if isinstance(command, click.Group) else []
    return [name for name in names if name.startswith(incomplete)]


@command("help")
@click.argument("command", nargs=-1, metavar="[COMMAND]...", shell_complete=_complete_command)
@click.pass_context
def print_help(ctx: click.Context, command: Sequence[str]) -> int:
    """Show help for a command.

    \b
      chartgen help build
      chartgen help index merge
    """
    context = ctx.find_root()
    for name in command:
        group = context.command
        if not isinstance(group, click.Group):
            path = context.command_path.partition(" ")[2]
            raise click.UsageError(f"{path} has no subcommands.")
        # raises UsageError with a suggestion for an unknown name
        _, subcommand, _ = group.resolve_command(context, [name])
        assert subcommand is not None
        context = click.Context(subcommand, info_name=name, parent=context)
    Output().write(context.get_help() + "\n")
    return 0


@command("version")
def print_version() -> int:
    """Show the chartgen version and supported Consul versions.

    \b
      chartgen version
    """
    images = schema.load_defaults()["global"]
    consul, control_plane = (str(images[key]).rpartition(":")[2] for key in ("image", "imageK8S"))
    Output().write(f"chartgen {__version__}\nConsul {consul}, control plane {control_plane}\n\n")
    for consul_version in reversed(consul_versions.load_supported_versions().values()):
        oldest, newest = consul_version.kubernetes
        Output().write(
            f"--consul {consul_version.name}  images {consul_version.version}, Kubernetes {oldest} to {newest}"
            + (" (default)\n" if consul_version == consul_versions.get_newest_version() else "\n")
        )
    end_of_life = " and ".join(bundle.load_table("versions")["end_of_life"])
    Output().write(f"\nConsul {end_of_life} have reached end of life and no longer receive security fixes.\n")
    return 0
