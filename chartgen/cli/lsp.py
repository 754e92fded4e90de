"""The `lsp` command."""

import click

from chartgen import optional_deps
from chartgen.cli.command import command


@command()
@click.option(
    "--stdio",
    is_flag=True,
    hidden=True,
    help="Use standard input and output (the default). Many editors pass this flag.",
)
def lsp(stdio: bool) -> int:
    """Run the language server, which checks values as you type.

    Editors start this command and talk to it over standard input and output.

    \b
      chartgen lsp
    """
    try:
        from chartgen.lsp import server
    except ModuleNotFoundError as error:
        if error.name not in ("pygls", "lsprotocol"):
            raise
        raise click.UsageError(
            f"The language server requires the lsp extra; {optional_deps.suggest_installing_extra('lsp')}"
        ) from None
    return server.run_server()
