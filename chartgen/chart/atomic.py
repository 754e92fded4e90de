"""Writes files and folders so that each appears whole or not at all.

New content is written to a hidden staging folder on the same disk, and then renamed.
"""

import errno
import os
import shutil
import signal
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

if sys.platform != "win32":
    import fcntl

_STAGING = ".chartgen-"
# killed processes leave staging folders behind; after an hour nobody uses them
_STALE = 3600


def make_folder(path: Path) -> None:
    """Creates a folder and its parents, if they do not exist."""
    try:
        path.mkdir(parents=True, exist_ok=True)
    except FileExistsError:
        if not path.is_symlink() or path.exists():
            raise
        why = f"is a link to {path.readlink()}, which does not exist"
        raise FileNotFoundError(errno.ENOENT, why, str(path)) from None


def write_files(files: Mapping[str, str], folder: Path) -> None:
    """Writes texts to a new folder, by their paths in it."""
    for parent in {name.rpartition("/")[0] for name in files}:
        (folder / parent).mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        # a chart has more than a hundred files, and a Path takes a third of the time of writing one
        with open(f"{folder}/{name}", "wb") as file:  # noqa: PTH123
            file.write(text.encode())


@contextmanager
def staging_in(parent: Path) -> Iterator[Path]:
    """The path of a hidden folder in `parent`, for the caller to create. It is deleted at the end."""
    with signals_blocked():
        _delete_stale(parent)
    staging = parent / f"{_STAGING}{os.urandom(8).hex()}"
    try:
        yield staging
    finally:
        with signals_blocked():
            shutil.rmtree(staging, ignore_errors=True)


def _delete_stale(parent: Path) -> None:
    with suppress(OSError):
        for folder in parent.glob(_STAGING + "[0-9a-f]" * 16):
            if time.time() - folder.stat().st_mtime > _STALE:
                shutil.rmtree(folder, ignore_errors=True)


@contextmanager
def replaced(target: Path, new: Path, old: Path) -> Iterator[None]:
    """Renames `new` to `target`. If the block fails, `target` is again what it was.

    What was at `target` is at `old` in the meantime.
    """
    if target.is_dir():
        # a folder cannot replace another folder at once
        target.rename(old)
    elif target.exists():
        shutil.copy2(target, old)
    try:
        new.replace(target)
        yield
    except BaseException:
        if not new.exists():
            target.rename(new)
        if old.exists() and not target.exists():
            old.rename(target)
        raise


@contextmanager
def locked(folder: Path) -> Iterator[None]:
    """Waits until no other process has locked the folder, and locks it for the block.

    The lock is on the folder itself, so that no file is left in it. Windows and some file systems cannot do that and get a
    lock file.
    """
    if sys.platform != "win32":
        handle = os.open(folder, os.O_RDONLY)
        try:
            try:
                fcntl.flock(handle, fcntl.LOCK_EX)
            except OSError as error:
                if error.errno not in (errno.EBADF, errno.ENOLCK, errno.ENOTSUP, errno.ENOSYS):
                    raise
            else:
                yield
                return
        finally:
            os.close(handle)
    # it imports asyncio, which takes longer than writing a chart
    import filelock

    with filelock.FileLock(folder / ".chartgen.lock"):
        yield


@contextmanager
def signals_blocked() -> Iterator[None]:
    """Delays Ctrl+C and termination until the block has ended, where the system can do so."""
    if not hasattr(signal, "pthread_sigmask"):
        yield
        return
    before = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)
