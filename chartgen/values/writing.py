"""Write files atomically where possible, so that a full disk does not leave a file half written."""

import errno
import os
import stat
from contextlib import suppress
from io import FileIO
from pathlib import Path

from chartgen.values.files import add_filename_to_errors

# The directory is read-only, the file belongs to another user, or the file is a bind mount.
_CANNOT_RENAME = (errno.EACCES, errno.EPERM, errno.EROFS, errno.EBUSY)


def write_file(path: str | os.PathLike[str], content: bytes) -> None:
    """Create or replace a file, keeping its owner, its mode and any links to it. Raise OSError with the file's name."""
    with add_filename_to_errors(path):
        if is_stream(path):
            with Path(path).open("wb") as stream:
                stream.write(content)
            return
        target = Path(os.path.realpath(path))
        status = target.stat() if target.exists() else None
        if status is not None and (status.st_nlink > 1 or not os.access(target, os.W_OK)):
            # a rename would detach the hard links, or bypass the file's permissions
            _overwrite_in_place(Path(path), content)
            return
        try:
            _replace_by_rename(target, content, status)
        except OSError as error:
            if status is None or error.errno not in _CANNOT_RENAME:
                raise OSError(error.errno, error.strerror, os.fspath(path)) from None
            _overwrite_in_place(Path(path), content)


def is_stream(path: str | os.PathLike[str]) -> bool:
    """Return whether a path is a pipe, a device or an open descriptor such as /dev/stdout."""
    if Path(path).absolute().as_posix().startswith(("/dev/std", "/dev/fd/", "/proc/")):
        return True
    return Path(path).exists() and not Path(path).is_file()


def _replace_by_rename(target: Path, content: bytes, status: os.stat_result | None) -> None:
    """Replace `target` atomically through a temporary file, keeping the owner and mode in `status`."""
    temporary = target.with_name(f".chartgen-{os.urandom(8).hex()}.tmp")
    try:
        with temporary.open("xb") as file:
            if status is not None:
                temporary.chmod(stat.S_IMODE(status.st_mode))
                if (status.st_uid, status.st_gid) != (temporary.stat().st_uid, temporary.stat().st_gid):
                    os.chown(temporary, status.st_uid, status.st_gid)
            file.write(content)
        temporary.replace(target)
    finally:
        with suppress(OSError):
            temporary.unlink()


def _overwrite_in_place(path: Path, content: bytes) -> None:
    """Overwrite a file, and restore its previous content if that fails."""
    with FileIO(path, "r+") as file:
        previous = file.readall()
        try:
            _replace_content(file, content)
        except BaseException:
            _replace_content(file, previous)
            raise


def _replace_content(file: FileIO, content: bytes) -> None:
    """Replace the whole content of an open file, retrying after partial writes."""
    file.seek(0)
    while content:
        # a nearly full disk writes only a part
        content = content[file.write(content) :]
    file.truncate()
