"""Write files and directories atomically.

New content is written to a hidden staging directory on the same file system, and then renamed.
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

_STAGING_PREFIX = ".chartgen-"
# killed processes leave staging directories behind; after an hour, they are assumed to be unused
_STALE_SECONDS = 3600


def make_directory(path: Path) -> None:
    """Create a directory and its parents if they do not exist."""
    try:
        path.mkdir(parents=True, exist_ok=True)
    except FileExistsError:
        if not path.is_symlink() or path.exists():
            raise
        problem = f"is a symlink to {path.readlink()}, which does not exist"
        raise FileNotFoundError(errno.ENOENT, problem, str(path)) from None


def write_files(files: Mapping[str, str], directory: Path) -> None:
    """Write files into a new directory. `files` maps each relative path to its content."""
    for parent in {name.rpartition("/")[0] for name in files}:
        (directory / parent).mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        # a chart has over a hundred files, and creating a Path takes a third as long as writing a file
        with open(f"{directory}/{name}", "wb") as file:  # noqa: PTH123
            file.write(text.encode())


@contextmanager
def use_staging_directory(parent: Path) -> Iterator[Path]:
    """Yield an unused hidden path in `parent`, and delete the directory at that path on exit."""
    with block_signals():
        _delete_stale_staging_directories(parent)
    staging = parent / f"{_STAGING_PREFIX}{os.urandom(8).hex()}"
    try:
        yield staging
    finally:
        with block_signals():
            shutil.rmtree(staging, ignore_errors=True)


def _delete_stale_staging_directories(parent: Path) -> None:
    """Delete the staging directories in `parent` that were last modified more than an hour ago."""
    with suppress(OSError):
        for directory in parent.glob(_STAGING_PREFIX + "[0-9a-f]" * 16):
            if time.time() - directory.stat().st_mtime > _STALE_SECONDS:
                shutil.rmtree(directory, ignore_errors=True)


@contextmanager
def replace_with_rollback(target: Path, new: Path, old: Path) -> Iterator[None]:
    """Rename `new` to `target`, and roll back if the block raises.

    The previous content of `target` is kept at `old`.
    """
    if target.is_dir():
        # a directory cannot replace another directory atomically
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
def lock_directory(directory: Path) -> Iterator[None]:
    """Hold an exclusive lock on a directory for the block, waiting for other processes to release it.

    The lock is on the directory itself, so that no file is left behind. Windows and some file systems do not support
    that and get a lock file.
    """
    if sys.platform != "win32":
        handle = os.open(directory, os.O_RDONLY)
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
    # imported lazily: it imports asyncio, which takes longer than writing a chart
    import filelock

    with filelock.FileLock(directory / ".chartgen.lock"):
        yield


@contextmanager
def block_signals() -> Iterator[None]:
    """Defer SIGINT and SIGTERM until the block ends, on platforms that support it."""
    if not hasattr(signal, "pthread_sigmask"):
        yield
        return
    old_mask = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, old_mask)
