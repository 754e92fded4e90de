"""The command `lsp`."""

import click

from chartgen import optional_deps
from chartgen.cli.command import command


@command()
@click.option("--stdio", is_flag=True, hidden=True, help="The default. Many editors add this option.")
def lsp(stdio: bool) -> int:
    """Check values in editors, while they are typed.

    Editors start this command. It speaks the Language Server Protocol on standard input and output.

    \b
      chartgen lsp
    """
    try:
        from chartgen.lsp import server
    except ModuleNotFoundError as error:
        if error.name not in ("pygls", "lsprotocol"):
            raise
        raise click.UsageError(f"The language server needs the extra lsp; {optional_deps.install('lsp')}") from None
    return server.run()
