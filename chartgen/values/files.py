"""Read and decode the files, pipes and standard input given on the command line."""

import codecs
import io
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
# (magic bytes, description, hint)
_BINARY_FORMATS = (
    (b"\x1f\x8b", "a compressed archive", "extract the values file and pass that instead"),
    (b"PK\x03\x04", "a ZIP archive or a spreadsheet", "pass a YAML file"),
    (b"\0GITCRYPT\0", "encrypted with git-crypt", "decrypt it first with `git-crypt unlock`"),
)
# cached pipe contents, because a pipe can be read only once; None outside `cache_pipes`
_pipes: dict[str, bytes] | None = None


@contextmanager
def cache_pipes() -> Iterator[None]:
    """Cache pipe contents within the block, so that `read_input` can read the same pipe again."""
    global _pipes
    previous, _pipes = _pipes, {} if _pipes is None else _pipes
    try:
        yield
    finally:
        _pipes = previous


def read_input(path: str) -> bytes:
    """Read a file, or standard input for `-`. Raise `Rejected` if it is unreadable or too large."""
    name = get_display_name(path)
    try:
        data = _read_file_or_pipe(path)
    except FileNotFoundError:
        reject("file-not-found", f"file not found: {path}", name, hint=_suggest_missing_file_fix(path))
    except IsADirectoryError:
        reject("is-a-directory", f"{name} is a directory", name)
    except OSError as error:
        reject("unreadable-file", f"cannot read {name}: {error.strerror}", name)
    except ValueError:
        reject("file-not-found", "invalid file name", name, found=ascii(path))
    reject_if_too_large(data, name)
    return data


def reject_if_too_large(data: bytes, name: str) -> None:
    """Raise `Rejected` if the data exceeds `MAX_BYTES`."""
    if len(data) > MAX_BYTES:
        reject("file-too-large", f"{name} is too large", name, expected=f"at most {MAX_BYTES / 1e6:.0f} MB")


def detect_encoding(data: bytes) -> str:
    """Return "utf-16" if the data starts with a UTF-16 byte order mark, as PowerShell writes, else "utf-8"."""
    return "utf-16" if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8"


def decode_text(data: bytes, name: str) -> str:
    """Decode a file's content, keeping a UTF-8 byte order mark. Raise `Rejected` if it is not text or too large."""
    reject_if_too_large(data, name)
    for magic, description, hint in _BINARY_FORMATS:
        if data.startswith(magic):
            reject("not-utf-8", f"{name} is {description}, not a text file", name, hint=hint)
    encoding = detect_encoding(data)
    try:
        text = data.decode(encoding)
        # UTF-16 without a byte order mark decodes as UTF-8 with zeros in it
        bad_offset = data.find(b"\0") if encoding == "utf-8" else -1
        if bad_offset < 0:
            return text
    except UnicodeDecodeError as error:
        bad_offset = error.start
    spans = (Span(name, data.count(b"\n", 0, bad_offset) + 1, bad_offset - data.rfind(b"\n", 0, bad_offset)),)
    found, hint = f"the byte 0x{data[bad_offset]:02x}", "save the file as UTF-8"
    return reject("not-utf-8", f"{name} is not valid UTF-8", name, spans=spans, found=found, hint=hint)


def is_pipe(path: str) -> bool:
    """Return whether a path is standard input or a pipe."""
    return path in _STDIN or Path(path).is_fifo()


def is_empty_pipe(path: str) -> bool:
    """Return whether a path is an empty pipe, which usually means that the upstream command failed."""
    return is_pipe(path) and not read_input(path).strip()


def get_display_name(path: str) -> str:
    """Return the file name to show in findings."""
    return "<stdin>" if path == "-" else path


def make_portable_names(paths: Iterable[str]) -> tuple[str, ...]:
    """Return machine-independent file names to store in a chart.

    Paths that are absolute or outside the current directory are reduced to their base names. Pipes are omitted.
    """
    names = []
    for path in paths:
        if path and not is_pipe(path):
            name = Path(os.path.normpath(path))
            names.append(name.name if name.is_absolute() or ".." in name.parts else name.as_posix())
    return tuple(names)


def _read_file_or_pipe(path: str) -> bytes:
    """Read a file or pipe, reusing the cached content of a pipe that was already read."""
    if not path:
        # Path("") would be the current directory
        raise FileNotFoundError
    is_stdin = path in _STDIN
    if _pipes is None or (not is_stdin and Path(path).is_file()):
        return _read_up_to_limit(path)
    pipe = "-" if is_stdin else str(Path(path).resolve())
    if pipe not in _pipes:
        _pipes[pipe] = _read_up_to_limit(path)
    return _pipes[pipe]


def _read_up_to_limit(path: str) -> bytes:
    """Read up to one byte more than `MAX_BYTES`, so that `read_input` can detect an oversized file."""
    if path in _STDIN:
        # sys.stdin is None if the shell closed it
        return sys.stdin.buffer.read(MAX_BYTES + 1) if sys.stdin is not None else b""
    with Path(path).open("rb") as file:
        # asking for the limit at once would allocate that much for each small file of a search
        start = file.read(io.DEFAULT_BUFFER_SIZE)
        return start + file.read(MAX_BYTES + 1 - len(start)) if len(start) == io.DEFAULT_BUFFER_SIZE else start


def _suggest_missing_file_fix(path: str) -> str:
    """Return a hint that names the likely reason why `path` does not exist, such as a typo or a URL."""
    if re.match(r"[a-z][a-z0-9+.-]*://", path):
        return f"URLs are not supported; download the file first with `curl -fsSLO {shlex.quote(path)}`"
    if any(char in path for char in "*?[{"):
        return "the shell did not expand the pattern: it is quoted or matches no file"
    if path != path.strip():
        return "the path starts or ends with a space"
    directory = Path(path).parent
    if os.access(directory, os.R_OK) and directory.is_dir():
        # imported lazily: it takes 9 ms
        from difflib import get_close_matches

        if matches := get_close_matches(Path(path).name, [entry.name for entry in directory.iterdir()], n=1):
            return f"did you mean {directory / matches[0]}?"
    return "paths are relative to the current directory" if not path.startswith("/") else ""


@contextmanager
def add_filename_to_errors(path: str | os.PathLike[str]) -> Iterator[None]:
    """Add `path` to any OSError that has no file name, such as "No space left on device"."""
    try:
        yield
    except OSError as error:
        if error.filename is None:
            error.filename = str(path)
        raise
