"""Read and write the index.yaml of an output directory, in the format of `helm repo index`.

Source: "The Chart Repository Guide" in Helm's documentation. Helm writes the current time into an index. chartgen
writes a timestamp only if SOURCE_DATE_EPOCH is set, so that the same charts produce the same index.
"""

import os
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple, TypeAlias

from semver import Version

from chartgen.chart.change_list import redact_index_entry
from chartgen.findings import Finding, Rejected, Span
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.values import source
from chartgen.values.findings import reject

FILE = "index.yaml"
EPOCH_VARIABLE = "SOURCE_DATE_EPOCH"
# about 100,000 charts: an index may be much larger than a values file
_MAX_NODES = 5_000_000
Entry: TypeAlias = Mapping[str, Any]


class Index(NamedTuple):
    """A chart repository index: the entries of each chart by name, newest version first."""

    entries: Mapping[str, tuple[Entry, ...]] = {}
    # the file's other top-level keys
    other: Mapping[str, Any] = {}

    def find_entry(self, name: str, version: str) -> Entry | None:
        """Return the entry of a chart version, if there is one."""
        return next((entry for entry in self.entries.get(name, ()) if entry["version"] == version), None)

    def find_previous_entry(self, name: str, version: str) -> Entry | None:
        """Return the newest entry whose version is at most `version`, or None. `auto` sets no upper limit."""
        limit = try_parse_version(version)
        versions = ((try_parse_version(entry["version"]), entry) for entry in self.entries.get(name, ()))
        return next(
            (
                entry
                for parsed_version, entry in versions
                if parsed_version is not None and (limit is None or parsed_version <= limit)
            ),
            None,
        )

    def with_entries(self, entries: Iterable[Entry]) -> "Index":
        """Return a copy with `entries` added. An entry replaces an existing entry with the same name and version."""
        versions: dict[str, dict[str, Entry]] = {}
        for entry in entries:
            name = entry["name"]
            if name not in versions:
                versions[name] = {old["version"]: old for old in self.entries.get(name, ())}
            versions[name][entry["version"]] = entry
        changed = {name: _sort_newest_first(by_version.values()) for name, by_version in versions.items()}
        return self._replace(entries={**self.entries, **changed})

    def format_yaml(self) -> str:
        """Format the index as YAML with sorted keys."""
        entries = {name: [_sort_keys(entry) for entry in self.entries[name]] for name in sorted(self.entries)}
        data = {**self.other, "apiVersion": "v1", "entries": entries}
        if (timestamp := format_source_date()) is not None:
            data["generated"] = timestamp
        return format_block_yaml(_sort_keys(data))


def read_index(directory: Path) -> Index:
    """Read a directory's index, or return an empty index if it has none. Raise `Rejected` if the file is invalid."""
    path = directory / FILE
    if not path.exists():
        return Index()
    return parse_index(path.read_bytes(), path)


def parse_index(content: bytes, path: str | Path) -> Index:
    """Parse the content of the index file at `path`. Raise `Rejected` if it is not a valid index."""
    try:
        text = content.decode("utf-8")
    except UnicodeDecodeError:
        raise _make_index_error(path, "the file", "UTF-8") from None
    try:
        data = source.read_text(text, str(path), max_nodes=_MAX_NODES).data
    except Rejected as rejected:
        raise Rejected(
            [*rejected.diagnostics, *_make_index_error(path, "the file", "a map with entries").diagnostics]
        ) from None
    charts = data.pop("entries", None) or {}
    if not isinstance(charts, dict):
        raise _make_index_error(path, "entries", "a map of charts")
    for name, entries in charts.items():
        if not isinstance(entries, list) or not all(map(is_index_entry, entries)):
            raise _make_index_error(path, f"entries.{name}", "a list of charts, each with name, version and digest")
    return Index({name: _sort_newest_first(map(redact_index_entry, entries)) for name, entries in charts.items()}, data)


def make_index_entry(metadata: Mapping[str, Any], digest: str, url: str) -> Entry:
    """Build a chart's index entry: the data of its Chart.yaml, with the SHA-256 and URL of its archive."""
    timestamp = format_source_date()
    created = {} if timestamp is None else {"created": timestamp}
    return {**redact_index_entry(metadata), **created, "digest": digest, "urls": [url]}


def parse_version(version: str) -> Version:
    """Parse a semantic version with an optional `v` prefix. Raise ValueError if it is invalid."""
    return Version.parse(version.removeprefix("v"))


def try_parse_version(text: str) -> Version | None:
    """Parse a semantic version with an optional `v` prefix; return None if it is invalid."""
    return parse_version(text) if Version.is_valid(text.removeprefix("v")) else None


def format_source_date() -> str | None:
    """Return SOURCE_DATE_EPOCH as an RFC 3339 timestamp, if it is set. Raise `Rejected` if it is invalid."""
    seconds = read_source_date_epoch()
    if seconds is None:
        return None
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def read_source_date_epoch() -> int | None:
    """Return SOURCE_DATE_EPOCH as seconds since 1970, if it is set. Raise `Rejected` if it is invalid."""
    seconds = os.environ.get(EPOCH_VARIABLE)
    if not seconds:
        return None
    try:
        datetime.fromtimestamp(int(seconds), UTC)
    except (ValueError, OverflowError, OSError):
        expected = "seconds since 1970, such as 1767225600"
        reject(
            "bad-epoch",
            f"{EPOCH_VARIABLE} is not a valid Unix timestamp",
            EPOCH_VARIABLE,
            found=seconds,
            expected=expected,
        )
    return int(seconds)


def is_safe_file_name(text: str) -> bool:
    """Return whether a chart name or version is a plain file name that cannot escape the output directory."""
    return text not in ("", ".", "..") and not any(character in text for character in "/\\:\0")


def is_index_entry(entry: Any) -> bool:
    """Return whether `entry` is a valid index entry: a map whose `name` and `version` are strings."""
    return isinstance(entry, dict) and all(isinstance(entry.get(key), str) for key in ("name", "version"))


def _sort_newest_first(entries: Iterable[Entry]) -> tuple[Entry, ...]:
    """Sort entries by version, newest first. As in Helm, entries without a semantic version come last."""

    def sort_key(entry: Entry) -> tuple[bool, Any, str]:
        version = try_parse_version(entry["version"])
        return version is not None, version or 0, entry["version"]

    return tuple(sorted(entries, key=sort_key, reverse=True))


def _sort_keys(data: Mapping[str, Any]) -> dict[str, Any]:
    return {key: _sort_keys(value) if isinstance(value, Mapping) else value for key, value in sorted(data.items())}


def _make_index_error(path: str | Path, location: str, expected: str) -> Rejected:
    finding = Finding(
        "bad-index",
        f"{path} is not a valid chart repository index: {location} is malformed",
        spans=(Span(str(path), 0, 0),),
        expected=expected,
        hint="regenerate the index from the archives with `helm repo index DIRECTORY`",
    )
    return Rejected([finding])
