"""Run chartgen command lines."""

import contextlib
import io
import os
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple
from unittest import mock

from chartgen import __main__ as program

# the developer's terminal settings, which would change the output
_TERMINAL_VARIABLES = ("COLUMNS", "FORCE_COLOR", "NO_COLOR")


class Result(NamedTuple):
    returncode: int
    stdout: str
    stderr: str


def run_chartgen(*arguments: str, stdin: str | bytes = "", cwd: Path | None = None) -> Result:
    """Run a command line in this process, with the error handling of the real program."""
    stdout, stderr = _text_stream(), _text_stream()
    with (
        contextlib.chdir(cwd or "."),
        contextlib.redirect_stdout(stdout),
        contextlib.redirect_stderr(stderr),
        mock.patch("sys.stdin", _text_stream(_encode(stdin))),
        mock.patch.dict(os.environ, _environment(), clear=True),
        # after an OSError, the program points its standard output at /dev/null
        mock.patch.object(program, "_redirect_to_null"),
    ):
        returncode = program._run_command_line([os.fspath(argument) for argument in arguments])
    return Result(returncode, _read_stream(stdout), _read_stream(stderr))


def run_process(*arguments: str, stdin: str | bytes = "", cwd: Path | None = None) -> Result:
    """Run a command line in a new process. This is much slower than `run_chartgen`."""
    command = [sys.executable, "-m", "chartgen", *arguments]
    process = subprocess.run(
        command, input=_encode(stdin), capture_output=True, cwd=cwd, env=_environment(), timeout=120
    )
    return Result(process.returncode, process.stdout.decode(), process.stderr.decode())


def read_tree(directory: Path) -> dict[str, bytes]:
    """Return the content of every file below a directory."""
    files = sorted(path for path in directory.rglob("*") if path.is_file())
    return {path.relative_to(directory).as_posix(): path.read_bytes() for path in files}


def _environment() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if name not in _TERMINAL_VARIABLES}


def _encode(text: str | bytes) -> bytes:
    return text.encode() if isinstance(text, str) else text


def _text_stream(content: bytes = b"") -> io.TextIOWrapper:
    return io.TextIOWrapper(io.BytesIO(content), encoding="utf-8", errors="surrogateescape", write_through=True)


def _read_stream(stream: io.TextIOWrapper) -> str:
    stream.seek(0)
    return stream.buffer.read().decode(errors="surrogateescape")
