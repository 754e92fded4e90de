"""Read the files of an existing chart from a directory or an archive."""

import tarfile
import zlib
from pathlib import Path

from chartgen.values.files import read_input
from chartgen.values.findings import reject

# larger than any real chart; keeps a decompression bomb from exhausting memory
_MAX_BYTES = 200_000_000


def read_chart_files(path: Path) -> dict[str, bytes]:
    """Return the content of each file, by its path in the chart. Raise `Rejected` if `path` is not a chart."""
    if not path.exists():
        # raises Rejected with a hint
        read_input(str(path))
    contents: dict[str, bytes] = {}
    if not path.is_dir():
        contents = _read_archive(path)
    elif (path / "Chart.yaml").is_file():
        # check first, because a directory without a chart may be as large as a home directory
        contents = read_directory_files(path)
    if "Chart.yaml" not in contents:
        hint = "a chart must contain Chart.yaml; for a directory of charts, specify one of the charts"
        reject("no-chart", f"{path} is not a chart", str(path), hint=hint)
    return contents


def read_directory_files(path: Path) -> dict[str, bytes]:
    """Return the content of each file under a directory, by relative path; empty if the directory does not exist."""
    return {file.relative_to(path).as_posix(): file.read_bytes() for file in sorted(path.rglob("*")) if file.is_file()}


def _read_archive(path: Path) -> dict[str, bytes]:
    """Return the content of each file in a chart archive. Raise `Rejected` if it is corrupt or too large."""
    contents: dict[str, bytes] = {}
    remaining = _MAX_BYTES
    try:
        with tarfile.open(path, "r:gz") as archive:
            for member in archive:
                remaining -= member.size
                if remaining < 0:
                    reject("no-chart", f"{path} is too large to be a chart when unpacked", str(path))
                file = archive.extractfile(member) if member.isfile() else None
                if file is not None:
                    # the top-level directory of an archive is the chart itself
                    contents[member.name.removeprefix("./").partition("/")[2]] = file.read()
            _require_complete_archive(archive)
    except (tarfile.TarError, EOFError, OSError, zlib.error) as error:
        reject("no-chart", f"{path} is not a valid chart archive: {error}", str(path))
    return contents


def _require_complete_archive(archive: tarfile.TarFile) -> None:
    """Raise ReadError if an archive is truncated, which tarfile misses when the last member is complete."""
    if archive.fileobj is None or archive.fileobj.tell() == archive.offset:
        raise tarfile.ReadError("unexpected end of data")
    # read the padding, so that gzip verifies its checksum
    archive.fileobj.read(tarfile.RECORDSIZE)
