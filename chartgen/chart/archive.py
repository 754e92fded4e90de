"""Build reproducible chart archives: the same input produces the same bytes on any machine."""

import tarfile
from collections.abc import Mapping

import deflate

_COMPRESSION_LEVEL = 4


def pack_chart(name: str, files: Mapping[str, str]) -> bytes:
    """Pack the files of the chart `name` into the .tgz that Helm installs."""
    parts = []
    for path, text in files.items():
        content = text.encode()
        parts += [_format_header(f"{name}/{path}", len(content)), content, bytes(-len(content) % tarfile.BLOCKSIZE)]
    # an archive ends with two empty blocks, and is padded to whole records
    parts.append(bytes(2 * tarfile.BLOCKSIZE))
    parts.append(bytes(-sum(map(len, parts)) % tarfile.RECORDSIZE))
    return compress_gzip(b"".join(parts))


def _format_header(path: str, size: int) -> bytes:
    """Return the ustar header of a file."""
    member = tarfile.TarInfo(path)
    member.size = size
    return member.tobuf(tarfile.USTAR_FORMAT)


def compress_gzip(data: bytes) -> bytes:
    """Compress `data` with gzip, omitting the file name, timestamp and operating system.

    The output of Python's zlib depends on the machine; that of libdeflate, bundled in the `deflate` wheel, does not.
    """
    return bytes(deflate.gzip_compress(data, _COMPRESSION_LEVEL))
