"""Advice for a change of the servers' Consul version or edition."""

import re
from collections.abc import Iterator
from dataclasses import replace

from chartgen import bundle
from chartgen.impact.advice_table import create_advice
from chartgen.impact.servers import Servers
from chartgen.impact.steps import Advice, Step
from chartgen.kubernetes import image_name
from chartgen.rules.image_versions import is_enterprise_image
from chartgen.schema import consul_versions

Version = tuple[int, ...]
_VERSION = re.compile(r"v?(\d+)\.(\d+)(?:\.(\d+))?")
# in order: 2.0 came after 1.22
_MINOR_VERSIONS = (*((1, minor) for minor in range(23)), *((2, minor) for minor in range(20)))
# No upgrade skips 2.0. Enterprise reaches it from 1.21.7 or later. The community edition could also pass through
# 1.22, but that takes as many upgrades, and chartgen builds charts for 1.21.
_REQUIRED_STOPS = ((1, 21), (2, 0))
_FIRST_WITH_IBM_LICENSE = (1, 21, 7)
# from these LTS versions, Enterprise can advance by three versions instead of two
_LTS_VERSIONS = ((1, 15), (1, 18))


def check_version_change(old: Servers, new: Servers) -> Iterator[Advice]:
    """Report a downgrade, a switch to the community edition, a skipped version, or a required license change."""
    first, last = _parse_image_version(old.image), _parse_image_version(new.image)
    enterprise = is_enterprise_image(new.image)
    if is_enterprise_image(old.image) and not enterprise and image_name.get_short_name(new.image) == "consul":
        yield create_advice("community-edition", old)
    if not first or not last:
        return
    if last < first:
        yield create_advice(
            _classify_downgrade(first, last), old, old=_format_minor_version(first), new=_format_minor_version(last)
        )
    elif first[:2] in _MINOR_VERSIONS and last[:2] in _MINOR_VERSIONS:
        stops = plan_upgrade_path(first, last, enterprise=enterprise)
        if len(stops) > 1:
            variables = {
                "old": _format_minor_version(first),
                "new": _format_minor_version(last),
                "stops": " and ".join(stops[:-1]),
            }
            yield replace(
                create_advice("skipped-versions", old, **variables), steps=tuple(map(_create_upgrade_step, stops))
            )
        if enterprise and first[0] < 2 <= last[0]:
            yield create_advice("license", old)


def _classify_downgrade(first: Version, last: Version) -> str:
    """Return "patch-downgrade", "rollback" for a documented rollback path, or "downgrade"."""
    if first[:2] == last[:2]:
        return "patch-downgrade"
    documented = bundle.load_table("upgrades").get(_format_minor_version(first), {}).get("rolls_back_to")
    return "rollback" if documented == _format_minor_version(last) else "downgrade"


def plan_upgrade_path(first: Version, last: Version, *, enterprise: bool) -> list[str]:
    """Return the Consul versions on the upgrade path, in order, ending with the target version."""
    position, end = _MINOR_VERSIONS.index(first[:2]), _MINOR_VERSIONS.index(last[:2])
    needs_license = enterprise and last[0] >= 2
    required = [_MINOR_VERSIONS.index(stop) for stop in _REQUIRED_STOPS] if last[0] >= 2 else []
    stops = [first[:2]] if needs_license and (1, 21) <= first < _FIRST_WITH_IBM_LICENSE else []
    while position < end:
        reach = 3 if enterprise and _MINOR_VERSIONS[position] in _LTS_VERSIONS else 2
        position = min(position + reach, end, *(stop for stop in required if stop > position))
        stops.append(_MINOR_VERSIONS[position])
    return ["1.21.7" if needs_license and stop == (1, 21) else _format_minor_version(stop) for stop in stops]


def _create_upgrade_step(stop: str) -> Step:
    """Create the step that upgrades to one Consul version on the upgrade path, naming the chart to use."""
    later = " or a later patch" if stop.count(".") == 2 else ""
    if version := consul_versions.find_minor_version(stop):
        chart = f"a chart built with --consul {version}"
    else:
        chart = "the official chart for that version"
    return Step(f"Upgrade to Consul {stop}{later}, using {chart}.", consul=stop)


def _parse_image_version(image: str) -> Version:
    """Return the major, minor and patch numbers in an image's tag, or () if the tag is not a version."""
    match = _VERSION.match(image_name.get_tag(image))
    if match is None:
        return ()
    # a tag without a patch number stands for the newest patch
    return int(match[1]), int(match[2]), int(match[3] or 999)


def _format_minor_version(version: Version) -> str:
    return f"{version[0]}.{version[1]}"
