"""Reads the files, pipes and standard input that a command line names, and decodes their text."""

import codecs
import os
import re
import shlex
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from chartgen.findings import Span
from chartgen.values.findings import reject

MAX_BYTES = 10_000_000
_STDIN = ("-", "/dev/stdin", "/dev/fd/0", "/proc/self/fd/0")
# the first bytes of files that are not text, what the file is, and the hint
_BINARY = (
    (b"\x1f\x8b", "a compressed archive", "name the values file in it"),
    (b"PK\x03\x04", "a ZIP archive or a spreadsheet", "name a text file"),
    (b"\0GITCRYPT\0", "encrypted with git-crypt", "decrypt it first: git-crypt unlock"),
)
# the content of the pipes that were read, as a pipe is empty when it is read again; None outside `pipes_read_once`
_pipes: dict[str, bytes] | None = None


@contextmanager
def pipes_read_once() -> Iterator[None]:
    """Inside the block, `read` returns the same content when a pipe is read a second time."""
    global _pipes
    before, _pipes = _pipes, {} if _pipes is None else _pipes
    try:
        yield
    finally:
        _pipes = before


def read(path: str) -> bytes:
    """The content of a file, or of standard input for `-`. Raises Rejected if it cannot be read or is too large."""
    name = display_name(path)
    try:
        data = _content(path)
    except FileNotFoundError:
        reject("file-not-found", f"there is no file {path}", name, hint=_why_missing(path))
    except IsADirectoryError:
        reject("is-a-directory", f"{name} is a directory", name)
    except OSError as error:
        reject("unreadable-file", f"{name} cannot be read: {error.strerror}", name)
    except ValueError:
        reject("file-not-found", "a file cannot have this name", name, found=ascii(path))
    check_size(data, name)
    return data


def check_size(data: bytes, name: str) -> None:
    """Raises Rejected for more than MAX_BYTES."""
    if len(data) > MAX_BYTES:
        reject("file-too-large", f"{name} is too large", name, expected=f"at most {MAX_BYTES / 1e6:.0f} MB")


def encoding_of(data: bytes) -> str:
    """The encoding of a text file: UTF-16 if it begins with that byte order mark, as PowerShell writes files, else UTF-8."""
    return "utf-16" if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8"


def decoded(data: bytes, name: str) -> str:
    """The text of a file. A byte order mark of UTF-8 stays in it. Raises Rejected for what is not text."""
    check_size(data, name)
    for start, kind, hint in _BINARY:
        if data.startswith(start):
            reject("not-utf-8", f"{name} is {kind}, not text", name, hint=hint)
    encoding = encoding_of(data)
    try:
        text = data.decode(encoding)
        # UTF-16 without a byte order mark decodes as UTF-8 with zeros in it
        wrong = data.find(b"\0") if encoding == "utf-8" else -1
        if wrong < 0:
            return text
    except UnicodeDecodeError as error:
        wrong = error.start
    spans = (Span(name, data.count(b"\n", 0, wrong) + 1, wrong - data.rfind(b"\n", 0, wrong)),)
    found, hint = f"the byte 0x{data[wrong]:02x}", "save the file as UTF-8"
    return reject("not-utf-8", f"{name} is not UTF-8", name, spans=spans, found=found, hint=hint)


def is_pipe(path: str) -> bool:
    """Whether a path is standard input or a pipe."""
    return path in _STDIN or Path(path).is_fifo()


def is_empty_pipe(path: str) -> bool:
    """Return whether a path is a pipe without content, which usually means that the command before it failed."""
    return is_pipe(path) and not read(path).strip()


def display_name(path: str) -> str:
    """The name of a file in findings."""
    return "<stdin>" if path == "-" else path


def portable_names(paths: Iterable[str]) -> tuple[str, ...]:
    """The names of files as charts store them, the same on each machine: a relative path, or only the name of a file elsewhere.

    Pipes have no name.
    """
    names = []
    for path in paths:
        if path and not is_pipe(path):
            name = Path(os.path.normpath(path))
            names.append(name.name if name.is_absolute() or ".." in name.parts else name.as_posix())
    return tuple(names)


def _content(path: str) -> bytes:
    if not path:
        # Path("") would be the current folder
        raise FileNotFoundError
    is_stdin = path in _STDIN
    if _pipes is None or (not is_stdin and Path(path).is_file()):
        return _first_bytes(path)
    pipe = "-" if is_stdin else str(Path(path).resolve())
    if pipe not in _pipes:
        _pipes[pipe] = _first_bytes(path)
    return _pipes[pipe]


def _first_bytes(path: str) -> bytes:
    """The content of a file, cut one byte after the limit so that `read` notices a file that is too large."""
    if path in _STDIN:
        # sys.stdin is None if the shell closed it
        return sys.stdin.buffer.read(MAX_BYTES + 1) if sys.stdin is not None else b""
    with Path(path).open("rb") as file:
        return file.read(MAX_BYTES + 1)


def _why_missing(path: str) -> str:
    if re.match(r"[a-z][a-z0-9+.-]*://", path):
        return f"values are read from files: download it first, for example with `curl -fsSLO {shlex.quote(path)}`"
    if any(char in path for char in "*?[{"):
        return "the shell did not expand the pattern: no file matches it, or it is in quotes"
    if path != path.strip():
        return "its name begins or ends with a space"
    folder = Path(path).parent
    if os.access(folder, os.R_OK) and folder.is_dir():
        # importing it takes 9 ms
        from difflib import get_close_matches

        if near := get_close_matches(Path(path).name, [each.name for each in folder.iterdir()], n=1):
            return f"did you mean {folder / near[0]}?"
    return "paths are relative to the current folder" if not path.startswith("/") else ""


@contextmanager
def naming(path: str | os.PathLike[str]) -> Iterator[None]:
    """Adds the name of a file or folder to an OSError without one, such as "No space left on device"."""
    try:
        yield
    except OSError as error:
        if error.filename is None:
            error.filename = str(path)
        raise
