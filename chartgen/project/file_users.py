"""Find the charts that use a values file, whichever directory the command runs in."""

import os.path
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from chartgen.findings import Rejected
from chartgen.project import FILE, load_build_file
from chartgen.project.build import Build
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles


class FileUser(NamedTuple):
    """A chart that uses a values file."""

    # the directory of the chart's `chartgen.yaml`
    root: str
    build: Build
    # the real paths of the chart's values files, in merge order
    layers: tuple[str, ...]


class FileUserFinder:
    """Searches each `chartgen.yaml` in or above a file's directory or the current directory, within the repository."""

    def __init__(self) -> None:
        self._charts: dict[Path, list[FileUser]] = {}

    def find_users(self, file: str) -> list[FileUser]:
        """Return the charts that have `file` as a layer. Invalid build files are skipped."""
        real_path = os.path.realpath(file)
        roots = dict.fromkeys(root for start in (Path(file).parent, Path()) for root in _iter_directories_upward(start))
        for root in roots.keys() - self._charts.keys():
            self._charts[root] = _load_charts(root)
        return [chart for root in roots for chart in self._charts[root] if real_path in chart.layers]


def _iter_directories_upward(start: Path) -> Iterator[Path]:
    """Yield a directory and its ancestors, up to the root of its git repository."""
    for directory in (start.resolve(), *start.resolve().parents):
        yield directory
        if os.path.exists(directory / ".git"):
            return


def _load_charts(root: Path) -> list[FileUser]:
    if not os.path.isfile(root / FILE):
        return []
    try:
        builds = expand_charts(load_build_file(str(root / FILE)), DiskFiles(str(root))).builds
    except Rejected:
        return []
    return [
        FileUser(str(root), build, tuple(os.path.realpath(root / file) for file in build.files)) for build in builds
    ]
