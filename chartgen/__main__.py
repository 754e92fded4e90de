"""The entry point, which turns every error into an exit code and a message.

The exit code is 0 for success, 1 for findings, 2 for a usage error or a file that cannot be read or written, 3 for a
bug in chartgen, 130 after Ctrl-C and 143 after SIGTERM.
"""

import atexit
import contextlib
import errno
import gc
import io
import os
import shlex
import sys
from collections.abc import Sequence
from typing import Any, NoReturn

from chartgen.cli import signals
from chartgen.cli.exit_codes import BUG, INTERRUPTED, USAGE_ERROR
from chartgen.version import __version__


class _PipeSafeStream(io.TextIOWrapper):
    """Standard output or error that discards further output once its reader, such as `head`, closes the pipe."""

    def write(self, text: str) -> int:
        try:
            return super().write(text)
        except BrokenPipeError:
            _redirect_to_null(self)
            return len(text)

    def flush(self) -> None:
        try:
            super().flush()
        except BrokenPipeError:
            _redirect_to_null(self)


def main(arguments: Sequence[str] | None = None) -> NoReturn:
    """Run a command line and exit."""
    # a run is short and nearly all objects live until the end, so garbage collection would free little
    gc.set_threshold(200_000)
    _configure_streams()
    signals.install_signal_handlers()
    sys.exit(_run_command_line(sys.argv[1:] if arguments is None else list(arguments)))


def run_program() -> None:
    """Run `main` as the `chartgen` program, which owns its process and so need not free its objects at exit."""
    codes: list[int] = []
    # registered first, so that it runs after the exit handlers of all libraries
    atexit.register(_exit_without_freeing_objects, codes)
    try:
        main()
    except SystemExit as finished:
        if isinstance(finished.code, int):
            codes.append(finished.code)
        raise


def _exit_without_freeing_objects(codes: Sequence[int]) -> None:
    """End the process at once if `codes` has its exit code."""
    if codes:
        with contextlib.suppress(OSError):
            sys.stdout.flush()
            sys.stderr.flush()
        os._exit(codes[0])


def _configure_streams() -> None:
    """Make standard output UTF-8 in every locale, and make stdout and stderr tolerate a closed pipe."""
    for name in ("stdout", "stderr"):
        stream = getattr(sys, name)
        if stream is None:
            # the caller has closed it
            stream = open(os.devnull, "w", encoding="utf-8")  # noqa: SIM115 - open until the end
        options = {key: getattr(stream, key) for key in ("encoding", "errors", "line_buffering", "write_through")}
        setattr(sys, name, _PipeSafeStream(stream.detach(), **options))
    # file names may contain bytes that are not UTF-8
    sys.stdout.reconfigure(encoding="utf-8", errors="surrogateescape")  # type: ignore[union-attr]


def _run_command_line(arguments: Sequence[str]) -> int:
    """Run a command line, print any error, and return the exit code."""
    try:
        with signals.unwrap_interrupts():
            # imported here so that Ctrl-C during the import is handled
            from chartgen.cli import commands
            from chartgen.values.files import cache_pipes

            with cache_pipes():
                code = commands.run_command(arguments)
        sys.stdout.flush()
        return code
    except KeyboardInterrupt:
        _print_error("interrupted")
        return INTERRUPTED
    except OSError as error:
        _redirect_to_null(sys.stdout)
        prefix = f"{error.filename}: " if error.filename is not None else ""
        is_file = error.errno in (errno.EEXIST, errno.ENOTDIR)
        _print_error(f"error: {prefix}{'expected a directory, found a file' if is_file else error.strerror or error}")
        return USAGE_ERROR
    except MemoryError:
        _print_error("error: out of memory")
        return USAGE_ERROR
    except Exception as error:
        _report_bug(error, arguments)
        return BUG


def _report_bug(error: Exception, arguments: Sequence[str]) -> None:
    """Print an unexpected exception and ask for a bug report, with secrets redacted."""
    # not imported at the top, where Ctrl-C during the import would not be handled
    from chartgen.secrets.redact import redact_text

    command = shlex.join(["chartgen", *map(redact_text, arguments)])
    _print_error(f"error: this is a bug in chartgen {__version__}: {type(error).__name__}: {redact_text(str(error))}")
    _print_error(f"  please report the bug, with your values files and this command: {command}")
    if os.environ.get("CHARTGEN_TRACEBACK"):
        sys.excepthook(type(error), error, error.__traceback__)
    else:
        _print_error("  set CHARTGEN_TRACEBACK=1 to see the traceback")


def _print_error(text: str) -> None:
    try:
        print(text, file=sys.stderr)
    except OSError:
        _redirect_to_null(sys.stderr)


def _redirect_to_null(stream: Any) -> None:
    """Redirect an unwritable stream to the null device, so that Python's flush at exit does not fail again."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())


if __name__ == "__main__":
    run_program()
