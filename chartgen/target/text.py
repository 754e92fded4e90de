"""Describe which target a command used, and why."""

from collections.abc import Iterable
from typing import Any

from chartgen.schema import consul_versions
from chartgen.target import Target, TargetField, TargetOrigin

_NAMED_PARTS: tuple[TargetField, ...] = ("consul", "release", "namespace")
_NOUNS = {"consul": "Consul", "release": "release", "namespace": "namespace"}
_REASONS = {
    TargetOrigin.CHART_VERSION: "from the pinned chart version",
    TargetOrigin.BUILD_FILE: "from chartgen.yaml",
    TargetOrigin.DEPLOYMENT: "from the deployment",
    TargetOrigin.PINNED_IMAGES: "from pinned images",
    TargetOrigin.MANIFESTS: "from the manifests",
    TargetOrigin.CHART: "from the chart",
    TargetOrigin.BASELINE: "from the baseline",
    TargetOrigin.PREVIOUS_VERSION: "from the previous version",
    TargetOrigin.DEFAULT: "default",
}


def describe_target(target: Target, parts: Iterable[TargetField] = _NAMED_PARTS, *, with_locations: bool = True) -> str:
    """Describe the target fields not set by flags, such as `release mesh, namespace eu (from the manifests)`."""
    by_reason: dict[str, list[str]] = {}
    for part in parts:
        if (origin := target.get_origin(part)) is not TargetOrigin.FLAG:
            location = target.sources[part].location if with_locations else ""
            reason = f"{_REASONS[origin]}: {location}" if location else _REASONS[origin]
            by_reason.setdefault(reason, []).append(f"{_NOUNS[part]} {getattr(target, part)}")
    return "; ".join(f"{', '.join(names)} ({reason})" for reason, names in by_reason.items())


def describe_newer_consul(target: Target) -> str:
    """Return a note on upgrading to a newer Consul version, or "" if none exists or the user chose the version."""
    newer = [
        name
        for name in consul_versions.load_supported_versions()
        if consul_versions.parse_version_number(name) > consul_versions.parse_version_number(target.consul)
    ]
    if not newer or target.is_specified("consul"):
        return ""
    action = f"pass --consul {newer[0]}"
    if target.get_origin("consul") is TargetOrigin.PINNED_IMAGES:
        action = f"pin the images of Consul {newer[0]}, or remove the pins and {action}"
    through = f" (upgrade through {' and '.join(newer[:-1])})" if newer[:-1] else ""
    return f"Consul {newer[-1]} is available{through}; to upgrade, {action}"


def describe_placeholders(target: Target, text: str) -> str:
    """Return a sentence explaining the RELEASE and NAMESPACE placeholders in `text`, or "" if it has none."""
    unknown = [
        (placeholder, noun, flag)
        for placeholder, noun, flag in (("RELEASE", "name", "--release"), ("NAMESPACE", "namespace", "--namespace"))
        if placeholder in (target.printed_release, target.printed_namespace) and placeholder in text
    ]
    if not unknown:
        return ""
    placeholders, nouns, flags = (" and ".join(words) for words in zip(*unknown, strict=True))
    return f"Replace {placeholders} with your Helm release's {nouns}, or pass {flags} to chartgen."


def serialize_target(target: Target) -> dict[str, Any]:
    """Return the target for JSON output. Install-time values are omitted, as they may be secret."""
    named: dict[str, Any] = {
        part: {"value": getattr(target, part), "origin": target.get_origin(part).value} for part in _NAMED_PARTS
    }
    return {**named, "installValuesKnown": target.install_values is not None}
