"""Compares the objects that an official chart and chartgen make of the same values."""

import json
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, partial
from multiprocessing import get_context
from typing import Any, NamedTuple

from chartgen.changes.changes import Change, changes
from chartgen.diff.difference import lines_between
from chartgen.kubernetes import manifests
from chartgen.schema import releases
from tools.official.trials import DEFAULTS, Trial, compiled

RELEASE, NAMESPACE = "consul", "consul"
DEFINITION = "CustomResourceDefinition"
THERE = "there"
# what docs/deviations.md lists: fields, and whole objects
_ON_PURPOSE = re.compile(
    r"\.ports\[https?\]\.hostPort|^spec\.hostPorts|auto-join-port|-global-image-pull-policy"
    r"|^metadata\.labels\.(chart|helm\.sh/chart)$|annotations\.\S*checksum"
    # the words of a definition
    r"|x-kubernetes-validations\[\d+\]\.message$"
)
_OWN_OBJECTS = re.compile(r"-(uninstall|uninstall-disabled|test-servers|server-acl-init-removal)$")


class Difference(NamedTuple):
    """A difference with the same values: an object, or a field of it, with its text in both charts ("" if it is not there)."""

    object: str
    template: str
    field: str
    official: str
    here: str


class Result(NamedTuple):
    """What one trial showed. `refused` is who refuses the values: "official", "here", "both" or ""."""

    trial: str
    size: int
    refused: str = ""
    differences: tuple[Difference, ...] = ()


class Official:
    """An official chart on disk, rendered by Helm's engine."""

    def __init__(self, path: str) -> None:
        from helm_python.chart import Chart

        self.chart = Chart.load(path)
        self.about: Mapping[str, Any] = self.chart.metadata
        self.values: Mapping[str, Any] = self.chart.values

    @property
    def images(self) -> dict[str, Any]:
        """The images in its defaults."""
        given = self.values.get("global") or {}
        return {key: given[key] for key in ("image", "imageK8S", "imageConsulDataplane") if key in given}

    def objects(self, values: Mapping[str, Any]) -> list[tuple[str, Mapping[str, Any]]] | None:
        """(template, object) of each object; None if the chart refuses the values."""
        import helm_python
        from helm_python import _native

        options = {"name": RELEASE, "namespace": NAMESPACE, "is_upgrade": False, "is_install": True}
        try:
            out = _native.call_string("helm_render", self.chart._raw(), json.dumps(values), json.dumps(options))
        except helm_python.HelmError:
            return None
        files = {path.partition("/")[2]: text for path, text in json.loads(out).items()}
        return [
            (file, data)
            for file, text in sorted(files.items())
            if not file.endswith("NOTES.txt") and "/_" not in file
            for data in _read(file, text)
        ]


@cache
def _read(file: str, text: str) -> list[Mapping[str, Any]]:
    """Most files are the same for most values."""
    return manifests.objects(file, text)


# of this process, as a chart of Helm's engine cannot be passed on
_charts: dict[str, Official] = {}


def results(path: str, release: str, tried: Sequence[Trial]) -> list[Result]:
    """What each trial of a chart shows, in their order."""
    found = []
    # a copy of this process would wait for ever for threads of Helm's engine, which it does not have
    with get_context("spawn").Pool() as pool:
        for result in pool.imap(partial(_compared, path, release), tried, chunksize=8):
            found.append(result)
            if len(found) % 50 == 0 or len(found) == len(tried):
                print(f"{path}: {len(found)} of {len(tried)} sets of values", file=sys.stderr)
    return found


def _compared(path: str, release: str, trial: Trial) -> Result:
    if path not in _charts:
        _charts[path] = Official(path)
    with releases.use(release):
        return compared(_charts[path], trial, release)


def compared(official: Official, trial: Trial, release: str) -> Result:
    """Renders both charts for a trial."""
    values, chart = compiled(trial, official.images, release)
    theirs = official.objects(values)
    size = len(json.dumps(values))
    if theirs is None or chart is None:
        refused = "both" if theirs is None and chart is None else "official" if theirs is None else "here"
        return Result(trial.name, size, refused)
    ours = [*chart.objects(RELEASE, NAMESPACE)]
    templates = {_title(data): template for template, data in (*theirs, *ours)}
    only_heads = trial.name != DEFAULTS
    found = changes(
        (_head(data) if only_heads else data for _, data in theirs),
        (_head(data) if only_heads else data for _, data in ours),
        NAMESPACE,
    )
    differences = [each for change in found for each in _differences(change, templates)]
    return Result(trial.name, size, differences=tuple(differences))


def _title(data: Mapping[str, Any]) -> str:
    return f"{data.get('kind')}/{(data.get('metadata') or {}).get('name')}"


def _head(data: Mapping[str, Any]) -> Mapping[str, Any]:
    """The object; without its content if it is a definition, as values only decide whether it is there."""
    return {key: item for key, item in data.items() if key != "spec"} if data.get("kind") == DEFINITION else data


def _differences(change: Change, templates: Mapping[str, str]) -> Iterator[Difference]:
    template = templates.get(change.title, "")
    if change.what != "changed":
        if not _OWN_OBJECTS.search(change.name):
            sides = (THERE, "") if change.what == "removed" else ("", THERE)
            yield Difference(change.title, template, "", *sides)
        return
    for field in change.fields:
        if field.meaning and not _ON_PURPOSE.search(field.place):
            official, here = _apart(field.old, field.new)
            if official or here:
                yield Difference(change.title, template, field.place, official, here)


def _apart(official: Any, here: Any) -> tuple[str, str]:
    """What is different between two values: of long ones, only the lines that the other one does not have."""
    if isinstance(official, str | list) and isinstance(here, str | list):
        lines = lines_between(official, here)
        found = ("; ".join(line[1:].strip() for line in lines if line.startswith(sign)) for sign in "-+")
        return next(found), next(found)
    return _text(official), _text(here)


def _text(value: Any) -> str:
    return "" if value is None else json.dumps(value, ensure_ascii=False, default=str)
