"""Build reproducible chart archives: the same input produces the same bytes on any machine."""

import io
import tarfile
from collections.abc import Mapping

import deflate

_COMPRESSION_LEVEL = 4


def pack_chart(name: str, files: Mapping[str, str]) -> bytes:
    """Pack the files of the chart `name` into the .tgz that Helm installs."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        for path, text in files.items():
            content = text.encode()
            member = tarfile.TarInfo(f"{name}/{path}")
            member.size = len(content)
            tar.addfile(member, io.BytesIO(content))
    return compress_gzip(buffer.getvalue())


def compress_gzip(data: bytes) -> bytes:
    """Compress `data` with gzip, omitting the file name, timestamp and operating system.

    The output of Python's zlib depends on the machine; that of libdeflate, bundled in the `deflate` wheel, does not.
    """
    return bytes(deflate.gzip_compress(data, _COMPRESSION_LEVEL))
