"""Runs chartgen command lines in the test process."""

import contextlib
import io
from pathlib import Path
from typing import NamedTuple
from unittest import mock

from chartgen import __main__ as program


class Result(NamedTuple):
    exit_code: int
    stdout: str
    stderr: str


def run_chartgen(directory: Path, *arguments: str) -> Result:
    """Run a command line in a directory, with the error handling of the real program."""
    stdout, stderr = io.StringIO(), io.StringIO()
    with (
        contextlib.chdir(directory),
        contextlib.redirect_stdout(stdout),
        contextlib.redirect_stderr(stderr),
        # after an OSError, the program points its standard output at /dev/null
        mock.patch.object(program, "_discard"),
    ):
        exit_code = program._run(arguments)
    return Result(exit_code, stdout.getvalue(), stderr.getvalue())


def read_tree(directory: Path) -> dict[str, bytes]:
    """Return the content of every file below a directory."""
    files = sorted(path for path in directory.rglob("*") if path.is_file())
    return {path.relative_to(directory).as_posix(): path.read_bytes() for path in files}
