"""Resolve the version or range of the official chart that a deployment pins."""

import re
from typing import Literal, NamedTuple

from chartgen.findings import KeyPath
from chartgen.schema import chart_versions, consul_versions, version_ranges
from chartgen.schema.consul_versions import parse_version_number
from chartgen.schema.pin_origin import PinOrigin

_EXACT_VERSION = re.compile(r"=?\s*v?([0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9})(-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?")

# exact, range: the pin selects a recorded version. unrecorded: only other patches of its minor version are recorded.
# newer: it is above all recorded versions. unknown: it matches no chart, or is not a version at all.
Resolution = Literal["exact", "range", "unrecorded", "newer", "unknown"]


class ChartPin(NamedTuple):
    """A pinned chart version or range, and the recorded chart versions that it resolves to."""

    # the pinned version or range
    text: str
    resolution: Resolution
    # the recorded chart version that supplies the defaults
    version: str
    # the chart versions that the pin may stand for; a key is valid if any of them reads it
    candidates: tuple[str, ...]
    origin: PinOrigin = PinOrigin()

    @property
    def name(self) -> str:
        """The version to show in messages."""
        return self.version if self.resolution == "range" else self.text

    @property
    def consul(self) -> str | None:
        """The supported Consul version that the chart's minor version belongs to, if any."""
        if self.resolution == "unknown":
            return None
        first_patch = next(
            v
            for v in chart_versions.list_chart_versions()
            if _parse_minor_version(v) == _parse_minor_version(self.version)
        )
        return consul_versions.find_minor_version(chart_versions.get_consul_version(first_patch))

    @property
    def nearest_supported(self) -> consul_versions.ConsulVersion:
        """The supported Consul version whose schema and rules are closest to the chart."""
        return next(
            supported
            for supported in consul_versions.load_supported_versions().values()
            if _parse_minor_version(supported.control_plane) >= _parse_minor_version(self.version)
        )

    @property
    def is_compiled(self) -> bool:
        """Whether chartgen supports the chart's minor version, so that the rules apply."""
        is_same_minor = _parse_minor_version(self.nearest_supported.control_plane) == _parse_minor_version(self.version)
        return is_same_minor and self.resolution not in ("newer", "unknown")

    def is_before(self, version: str) -> bool:
        """Return whether the chart is older than a version."""
        return parse_version_number(self.version) < parse_version_number(version)

    def reads(self, path: KeyPath) -> bool:
        """Return whether any of the `candidates` reads the key at `path`."""
        return any(chart_versions.reads_key(path, version) for version in self.candidates)


def resolve_pin(text: str) -> ChartPin:
    """Resolve an exact version or a range. As in Helm, a range selects the highest match, and "" matches all."""
    text, versions = text.strip() or "*", chart_versions.list_chart_versions()
    if exact := _EXACT_VERSION.fullmatch(text):
        return _resolve_exact_version(exact[1], exact[2] or "")
    if not version_ranges.is_version_range(text):
        return ChartPin(text, "unknown", versions[-1], versions)
    if matches := version_ranges.filter_versions(text, versions):
        return ChartPin(text, "range", matches[-1], (matches[-1],))
    lowest = re.search(r"[0-9]+(\.[0-9]+)*", text)
    if lowest and parse_version_number(lowest[0]) >= parse_version_number(versions[-1]):
        return ChartPin(text, "newer", versions[-1], versions[-1:])
    return ChartPin(text, "unknown", versions[-1], versions)


def _resolve_exact_version(release: str, prerelease: str) -> ChartPin:
    """Resolve an exact chart version, falling back to the nearest recorded version."""
    text, versions, number = release + prerelease, chart_versions.list_chart_versions(), parse_version_number(release)
    if text in versions:
        return ChartPin(text, "exact", text, (text,))
    if number > parse_version_number(versions[-1]):
        return ChartPin(text, "newer", versions[-1], versions[-1:])
    nearest = chart_versions.find_recorded_version(release)
    if nearest is None:
        return ChartPin(text, "unknown", versions[-1], versions)
    earlier = [version for version in versions if parse_version_number(version) < number]
    neighbors = versions[max(len(earlier) - 1, 0) : len(earlier) + 1]
    # a patch of an older minor version does not have the keys of the next minor version
    candidates = tuple(version for version in neighbors if _parse_minor_version(version) <= number[:2])
    return ChartPin(text, "unrecorded", nearest, candidates)


def _parse_minor_version(version: str) -> tuple[int, ...]:
    return parse_version_number(version)[:2]
