"""The SHA256SUMS file of a chart, which records what chartgen wrote.

The checksums distinguish a chart that was edited after the build from a chart built by another chartgen version.
"""

import hashlib
from collections.abc import Mapping

FILE = "SHA256SUMS"


def hash_content(content: bytes) -> str:
    """Return the SHA-256 of a file's content, in hex."""
    return hashlib.sha256(content).hexdigest()


def format_checksums(files: Mapping[str, str]) -> str:
    """Format the checksums of a chart's files as `sha256sum` does."""
    return "".join(f"{hash_content(text.encode())}  {name}\n" for name, text in sorted(files.items()))


def parse_checksums(files: Mapping[str, bytes]) -> dict[str, str] | None:
    """Return the recorded checksum of each file, or None if the chart predates chartgen 0.3.0."""
    if FILE not in files:
        return None
    rows = (line.partition("  ") for line in files[FILE].decode(errors="replace").splitlines())
    return {name: checksum for checksum, _, name in rows if name} | {FILE: hash_content(files[FILE])}
