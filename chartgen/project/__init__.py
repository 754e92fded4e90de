"""Read the build file, `chartgen.yaml`, which lists a directory's charts and selects the findings to report.

`reader` validates the file against its schema, `entries` expands it into charts, and `patterns` matches values files.
"""

import os.path
from typing import NamedTuple

from chartgen.compiler.selection import Selection
from chartgen.values import files
from chartgen.values.source import Source

FILE = "chartgen.yaml"
FAIL_ON = ("error", "warning", "never")


class BuildFile(NamedTuple):
    """The settings in `chartgen.yaml`, or the defaults if there is no such file."""

    # which findings to report
    selection: Selection = Selection()
    fail_on: str = "error"
    # the parsed file
    source: Source = Source(FILE, {})

    @property
    def has_charts(self) -> bool:
        """Whether the file lists any charts."""
        return bool(self.source.data.get("charts"))

    @property
    def manifests(self) -> tuple[str, ...]:
        """The paths of the manifests that belong to all charts."""
        return tuple(self.source.data.get("manifests") or ())


def has_build_file() -> bool:
    """Return whether the current directory has a build file."""
    return os.path.exists(FILE)


def load_build_file(path: str = FILE) -> BuildFile:
    """Read and validate a build file. Raise `Rejected` with all of its errors."""
    return parse_build_file(files.read_input(path), path)


def parse_build_file(content: bytes, name: str = FILE) -> BuildFile:
    """Parse and validate the content of the build file `name`. Raise `Rejected` with all of its errors."""
    # imported lazily: many runs have no build file
    from chartgen.project import reader

    source = reader.parse_build_file_source(content, name)
    section = source.data.get("findings") or {}
    select, ignore = (tuple(section.get(key) or ()) for key in ("select", "ignore"))
    files = tuple((pattern, tuple(codes)) for pattern, codes in (section.get("files") or {}).items())
    return BuildFile(Selection(select, ignore, files), section.get("failOn") or "error", source)
