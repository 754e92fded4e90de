"""The `completion` command and the shell completion classes. The scripts are in `completion/`."""

import os
import sys
from pathlib import Path

import click
from click.shell_completion import (
    CompletionItem,
    FishComplete,
    ShellComplete,
    ZshComplete,
    add_completion_class,
    split_arg_string,
)

from chartgen.cli.command import command

_SCRIPTS = Path(__file__).parent / "completion"


def _read_script(shell: ShellComplete) -> str:
    """Return chartgen's completion script for a shell, which replaces Click's script."""
    return (_SCRIPTS / f"chartgen.{shell.name}").read_text(encoding="utf-8")


class _BashCompletion(ShellComplete):
    """Bash completion, based on the command line that the script passes in COMP_LINE."""

    name = "bash"
    source = _read_script

    def get_completion_args(self) -> tuple[list[str], str]:
        line = os.environ.get("COMP_LINE", "")
        words = split_arg_string(line)
        return (words[1:-1], words[-1]) if words and not line[-1:].isspace() else (words[1:], "")

    def format_completion(self, item: CompletionItem) -> str:
        return f"{item.type},{item.value}"


class _ZshCompletion(ZshComplete):
    source = _read_script


class _FishCompletion(FishComplete):
    source = _read_script


class _PowerShellCompletion(ShellComplete):
    """PowerShell completion, based on its argument completer for native commands."""

    name = "powershell"
    source = _read_script

    def get_completion_args(self) -> tuple[list[str], str]:
        words = os.environ.get("COMP_WORDS", "").split("\n")
        incomplete = os.environ.get("COMP_INCOMPLETE", "")
        # the last word is the one that is being typed, unless that is still empty
        return words[1:-1] if incomplete and words[-1:] == [incomplete] else words[1:], incomplete

    def format_completion(self, item: CompletionItem) -> str:
        # PowerShell rejects an empty description
        return f"{item.type}\t{item.value}\t{item.help or item.value}"


SHELLS = {"bash": _BashCompletion, "zsh": _ZshCompletion, "fish": _FishCompletion, "powershell": _PowerShellCompletion}


def register_completion_classes() -> None:
    """Register the completion classes with Click."""
    for shell in SHELLS.values():
        add_completion_class(shell)


@command()
@click.argument("shell", type=click.Choice(tuple(SHELLS)))
@click.pass_context
def completion(ctx: click.Context, shell: str) -> int:
    """Print a shell completion script.

    Completes commands, options, option choices, and keys after --set and explain.

    \b
      chartgen completion bash >> ~/.bashrc
      chartgen completion zsh >> ~/.zshrc
      mkdir -p ~/.config/fish/completions && chartgen completion fish > ~/.config/fish/completions/chartgen.fish
      chartgen completion powershell >> $PROFILE
    """
    script = SHELLS[shell](ctx.find_root().command, {}, "chartgen", "_CHARTGEN_COMPLETE")
    sys.stdout.write(script.source())
    return 0
