"""Reads `chartgen.yaml`, which lists the charts of a folder and the findings that count.

`reader` compares the file with its schema, `entries` makes the list of charts, `patterns` finds the files of values.
"""

import os.path
from typing import NamedTuple

from chartgen.compiler.selection import Selection
from chartgen.project import reader
from chartgen.values import files
from chartgen.values.source import Source

FILE = "chartgen.yaml"
FAIL_ON = ("error", "warning", "never")


class BuildFile(NamedTuple):
    """The settings in `chartgen.yaml`, or the defaults if there is none. `source` has the data of the file."""

    selection: Selection = Selection()
    fail_on: str = "error"
    source: Source = Source(FILE, {})

    @property
    def has_charts(self) -> bool:
        """True if the file lists charts."""
        return bool(self.source.data.get("charts"))


def there() -> bool:
    """True if the current folder has the file."""
    return os.path.exists(FILE)


def read(path: str = FILE) -> BuildFile:
    """Reads the file. Raises Rejected with everything that is wrong in it."""
    return of(files.read(path), path)


def of(text: bytes, name: str = FILE) -> BuildFile:
    """The build file with the text of a file called `name`. Raises Rejected as `read` does."""
    source = reader.read(text, name)
    section = source.data.get("findings") or {}
    select, ignore = (tuple(section.get(key) or ()) for key in ("select", "ignore"))
    files = tuple((pattern, tuple(codes)) for pattern, codes in (section.get("files") or {}).items())
    return BuildFile(Selection(select, ignore, files), section.get("failOn") or "error", source)
