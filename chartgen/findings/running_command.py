"""The current command, for hints that repeat it with other input. The Python API and editors have none."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from chartgen.findings.hints import Hint, suggest_command

_command: ContextVar[str] = ContextVar("command", default="build")
# the arguments for reading standard input, for commands where they are not `-f -`
_STDIN_ARGUMENTS = {"fix": "-", "migrate": "-", "tidy": "-", "explain": "KEY -f -", "runbook": "NAME -f -"}


@contextmanager
def use_command(command: str) -> Iterator[None]:
    """Set the current command for the duration of the block."""
    token = _command.set(command)
    try:
        yield
    finally:
        _command.reset(token)


def get_command_name() -> str:
    """Return the name of the current command, or `build` if there is none."""
    return _command.get()


def suggest_pipe(producer: str, file: str = "the file", prefix: str = "") -> Hint:
    """Return a hint to rerun the current command on the output of `producer`, as in `yq … | chartgen build -f -`.

    `file` describes the file that the output replaces. The hint starts with `prefix`.
    """
    if get_command_name() == "diff":
        # diff takes two states, and the file may be either one
        return Hint(f"{prefix}instead of {file}, pass `<({producer})`")
    return suggest_command(
        f"{producer} | chartgen {get_command_name()} {_STDIN_ARGUMENTS.get(get_command_name(), '-f -')}", prefix
    )
