"""The index.yaml of a folder of charts, in the format of `helm repo index`.

Source: "The Chart Repository Guide" in Helm's documentation. Helm writes the current time into an index. chartgen writes a time
only if SOURCE_DATE_EPOCH is set, so that the same charts make the same index.
"""

import os
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple, TypeAlias

from semver import Version

from chartgen.chart.change_list import redact_entry
from chartgen.findings import Finding, Rejected, Span
from chartgen.render.yaml_writer import block_yaml
from chartgen.values import source
from chartgen.values.findings import reject

FILE = "index.yaml"
EPOCH = "SOURCE_DATE_EPOCH"
# about 100,000 charts: an index may be much larger than a file of values
_MAX_NODES = 5_000_000
Entry: TypeAlias = Mapping[str, Any]


class Index(NamedTuple):
    """The charts of a folder: the entries of each chart by its name, the newest version first."""

    entries: Mapping[str, tuple[Entry, ...]] = {}
    # further keys of the file
    other: Mapping[str, Any] = {}

    def entry(self, name: str, version: str) -> Entry | None:
        """The entry of a version, if there is one."""
        return next((entry for entry in self.entries.get(name, ()) if entry["version"] == version), None)

    def find_previous(self, name: str, version: str) -> Entry | None:
        """Return the chart that a build of `version` follows: the newest one up to that version, or the newest for `auto`."""
        limit = parsed_if_any(version)
        versions = ((parsed_if_any(entry["version"]), entry) for entry in self.entries.get(name, ()))
        return next((entry for own, entry in versions if own is not None and (limit is None or own <= limit)), None)

    def with_entries(self, entries: Iterable[Entry]) -> "Index":
        """The index with more entries. They replace entries of the same chart and version."""
        versions: dict[str, dict[str, Entry]] = {}
        for entry in entries:
            name = entry["name"]
            if name not in versions:
                versions[name] = {old["version"]: old for old in self.entries.get(name, ())}
            versions[name][entry["version"]] = entry
        changed = {name: _newest_first(each.values()) for name, each in versions.items()}
        return self._replace(entries={**self.entries, **changed})

    def text(self) -> str:
        """The text of the file, with sorted keys."""
        entries = {name: [_sorted(entry) for entry in self.entries[name]] for name in sorted(self.entries)}
        whole = {**self.other, "apiVersion": "v1", "entries": entries}
        if (made := made_at()) is not None:
            whole["generated"] = made
        return block_yaml(_sorted(whole))


def read(directory: Path) -> Index:
    """The index of a folder, or an empty one if there is none. Raises Rejected if the file is no index."""
    path = directory / FILE
    if not path.exists():
        return Index()
    return parse(path.read_bytes(), path)


def parse(content: bytes, path: str | Path) -> Index:
    """Parse the index file at `path`. Raise `Rejected` if it is no index."""
    try:
        text = content.decode("utf-8")
    except UnicodeDecodeError:
        raise _unreadable(path, "the text", "UTF-8") from None
    try:
        data = source.read_text(text, str(path), max_nodes=_MAX_NODES).data
    except Rejected as rejected:
        raise Rejected(
            [*rejected.diagnostics, *_unreadable(path, "the text", "a map with entries").diagnostics]
        ) from None
    charts = data.pop("entries", None) or {}
    if not isinstance(charts, dict):
        raise _unreadable(path, "entries", "a map of charts")
    for name, entries in charts.items():
        if not isinstance(entries, list) or not all(map(is_entry, entries)):
            raise _unreadable(path, f"entries.{name}", "a list of charts, each with name, version and digest")
    return Index({name: _newest_first(map(redact_entry, entries)) for name, entries in charts.items()}, data)


def entry(metadata: Mapping[str, Any], digest: str, url: str) -> Entry:
    """The entry of a chart: the data of its Chart.yaml, with the SHA-256 and the address of its archive."""
    made = made_at()
    created = {} if made is None else {"created": made}
    return {**redact_entry(metadata), **created, "digest": digest, "urls": [url]}


def parsed(version: str) -> Version:
    """A semantic version, with or without a `v` before it. Raises ValueError for anything else."""
    return Version.parse(version.removeprefix("v"))


def parsed_if_any(text: str) -> Version | None:
    """The same; None for anything else."""
    return parsed(text) if Version.is_valid(text.removeprefix("v")) else None


def made_at() -> str | None:
    """The time in SOURCE_DATE_EPOCH, if it is set. Raises Rejected if it is not a time."""
    seconds = epoch()
    if seconds is None:
        return None
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def epoch() -> int | None:
    """The seconds since 1970 in SOURCE_DATE_EPOCH, if it is set. Raises Rejected if it is not a time."""
    given = os.environ.get(EPOCH)
    if not given:
        return None
    try:
        datetime.fromtimestamp(int(given), UTC)
    except (ValueError, OverflowError, OSError):
        expected = "seconds since 1970, such as 1767225600"
        reject("bad-epoch", f"{EPOCH} is not a time", EPOCH, found=given, expected=expected)
    return int(given)


def is_file_name(text: str) -> bool:
    """Return whether a chart name or version stays inside the output directory when it is used as a file name."""
    return text not in ("", ".", "..") and not any(character in text for character in "/\\:\0")


def is_entry(entry: Any) -> bool:
    """Whether this is an index entry or the data of a Chart.yaml: both have a name and a version."""
    return isinstance(entry, dict) and all(isinstance(entry.get(key), str) for key in ("name", "version"))


def _newest_first(entries: Iterable[Entry]) -> tuple[Entry, ...]:
    """The entries in Helm's order. Those without a semantic version come last."""

    def order(entry: Entry) -> tuple[bool, Any, str]:
        version = parsed_if_any(entry["version"])
        return version is not None, version or 0, entry["version"]

    return tuple(sorted(entries, key=order, reverse=True))


def _sorted(data: Mapping[str, Any]) -> dict[str, Any]:
    return {key: _sorted(value) if isinstance(value, Mapping) else value for key, value in sorted(data.items())}


def _unreadable(path: str | Path, place: str, expected: str) -> Rejected:
    found = Finding(
        "bad-index",
        f"{path} is not an index of charts: {place} has the wrong form",
        spans=(Span(str(path), 0, 0),),
        expected=expected,
        hint="`helm repo index FOLDER` makes a new index from the archives in a folder",
    )
    return Rejected([found])
