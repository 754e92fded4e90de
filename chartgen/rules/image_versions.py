"""Interpret the version in an image tag: its known vulnerabilities, and which image to use instead."""

import math
import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any, TypeAlias

from chartgen import bundle, schema
from chartgen.kubernetes import image_name
from chartgen.rules.helpers import get_value
from chartgen.schema import consul_versions

# a (major, minor) version and a (major, minor, patch) version
MinorVersion: TypeAlias = tuple[int, int]
PatchVersion: TypeAlias = tuple[int, int, float]
UNKNOWN_VERSION: MinorVersion = (0, 0)
# the values that specify an image; component values come after the global ones that they override
IMAGE_KEYS = (
    "global.image",
    "global.imageK8S",
    "global.imageConsulDataplane",
    "server.image",
    "client.image",
    "syncCatalog.image",
    "connectInject.image",
    "connectInject.imageConsul",
    "telemetryCollector.image",
)
# a HashiCorp tag; the group captures the variant suffix after the version and any prerelease label
_VARIANT = re.compile(r"v?\d+\.\d+(?:\.\d+)?(?:-(?:alpha|beta|rc)\d*)?((?:[-.+_](?:ent|fips\d*|ubi\d*))*)")


def find_image_kind_name(image: str) -> str | None:
    """Return an image's key in `schema/_versions.yaml`, or None if it is not a Consul image."""
    name = image_name.get_short_name(image)
    return next((key for key, kind in bundle.load_table("versions")["images"].items() if name in kind["names"]), None)


def find_image_kind(image: str) -> Mapping[str, Any] | None:
    """Return an image's entry in `schema/_versions.yaml`, or None if it is not a Consul image."""
    kind: Mapping[str, Any] | None = bundle.load_table("versions")["images"].get(find_image_kind_name(image))
    return kind


def parse_minor_version(version: str) -> tuple[int, int]:
    """Parse the (major, minor) version of a tag; return (0, 0) if there is none."""
    match = re.match(r"v?(\d+)\.(\d+)(?:\.\d+)?(?:[-_+.].*)?$", version)
    return (int(match[1]), int(match[2])) if match else (0, 0)


@cache
def parse_version(version: str) -> tuple[int, int, float]:
    """Parse a (major, minor, patch) version. A missing patch number is infinity, so `2.0` means the latest 2.0.x."""
    patch = re.match(r"v?\d+\.\d+\.(\d+)", version)
    return *parse_minor_version(version), int(patch[1]) if patch else math.inf


def format_minor_version(version: MinorVersion) -> str:
    """Format a (major, minor) version, such as `2.0`."""
    return f"{version[0]}.{version[1]}"


def is_release_tag(tag: str) -> bool:
    """Return whether a tag is an official release tag, rather than a prerelease or a custom build."""
    return _VARIANT.fullmatch(tag) is not None and not re.search("alpha|beta|rc", tag)


def infer_consul_version(image: str) -> MinorVersion:
    """Return the Consul version that an image belongs to, or `UNKNOWN_VERSION`.

    Before 2.0, the control plane and the dataplane had version numbers of their own.
    """
    kind, version = find_image_kind_name(image), parse_minor_version(image_name.get_tag(image))
    if kind is None or version == UNKNOWN_VERSION:
        return UNKNOWN_VERSION
    if kind == "consul" or version >= (2, 0):
        return version
    table = bundle.load_table("versions")["consul_of_control_plane"]
    return (
        parse_minor_version(table.get(format_minor_version(version), ""))
        if version >= (1, 0)
        else parse_minor_version(table["0"])
    )


def select_threshold_version(first_versions: Sequence[str], version: PatchVersion) -> PatchVersion:
    """Return the entry of `first_versions` with the same minor version as `version`, or else the last entry."""
    numbers = [parse_version(first) for first in first_versions]
    return next((first for first in numbers if first[:2] == version[:2]), numbers[-1])


def is_enterprise_image(image: str) -> bool:
    """Return whether an image's name or tag identifies it as Consul Enterprise."""
    return (
        "ent" in re.split(r"[-+.]", image_name.get_tag(image))
        or image_name.get_short_name(image) == "consul-enterprise"
    )


@cache
def find_vulnerabilities(image: str) -> Mapping[str, Mapping[str, Any]]:
    """Return the known vulnerabilities of an image by CVE ID, most severe first."""
    kind, version = find_image_kind(image), parse_version(image_name.get_tag(image))
    if kind is None or version[:2] == (0, 0):
        return {}
    vulnerabilities = {
        cve: vulnerability
        for cve, vulnerability in bundle.load_table("vulnerabilities").items()
        if bundle.load_table("versions")["images"][vulnerability["image"]] is kind
        and parse_version(vulnerability["from"])
        <= version
        < _find_fixed_version(vulnerability["fixed"], version, is_enterprise_image(image))
    }
    return dict(sorted(vulnerabilities.items(), key=lambda row: -row[1].get("cvss", 0)))


def _find_fixed_version(
    fixed: Iterable[str], version: tuple[int, int, float], enterprise: bool
) -> tuple[int, int, float]:
    """Return the fixed release with the same minor version as `version`, or else the last fixed release."""
    return select_threshold_version(
        [release for release in fixed if enterprise or not release.endswith("-ent")], version
    )


def get_default_image(kind: Mapping[str, Any]) -> str:
    """Return the chart's default image for an entry of `schema/_versions.yaml`."""
    return str(get_value(schema.load_defaults(), kind["key"]))


def find_newest_patch(image: str) -> str:
    """Return the official image for the latest known patch release with the minor version and edition of `image`."""
    kind, tag = find_image_kind_name(image), image_name.get_tag(image)
    kind_entry, release = (
        bundle.load_table("versions")["images"][kind],
        format_minor_version(infer_consul_version(image)),
    )
    known = [
        fix
        for vulnerability in bundle.load_table("vulnerabilities").values()
        if vulnerability["image"] == kind
        for fix in vulnerability["fixed"]
    ]
    known = [fix for fix in known if is_enterprise_image(image) or not fix.endswith("-ent")]
    if release in consul_versions.load_supported_versions():
        with consul_versions.use_consul_version(release):
            known.append(image_name.get_tag(get_default_image(kind_entry)))
    newest = max(
        (tag, *(version for version in known if parse_minor_version(version) == parse_minor_version(tag))),
        key=parse_version,
    )
    name = "consul-enterprise" if is_enterprise_image(image) else kind_entry["names"][0]
    return f"hashicorp/{name}:{re.split('[-+_]', newest.removeprefix('v'))[0]}"


def find_enterprise_fix(image: str, cves: Iterable[str]) -> str:
    """Return the Enterprise patch version that fixes all `cves` in a Community Edition image, or ""."""
    if find_image_kind_name(image) != "consul" or is_enterprise_image(image):
        return ""
    patch = find_newest_patch(f"hashicorp/consul-enterprise:{image_name.get_tag(image)}")
    return "" if find_vulnerabilities(patch).keys() & set(cves) else image_name.get_tag(patch)


def recommend_image(image: str, release: str) -> str:
    """Return the recommended replacement for a Consul image in a chart for the Consul version `release`."""
    kind = find_image_kind(image)
    assert kind is not None
    with consul_versions.use_consul_version(release):
        version = image_name.get_tag(get_default_image(kind))
    if is_enterprise_image(image):
        version = image_name.get_tag(find_newest_patch(f"hashicorp/consul-enterprise:{version}"))
    return replace_image_version(image, version)


def replace_image_version(image: str, version: str) -> str:
    """Return `image` with its version replaced, keeping a suffix such as `-ent` and following any repository rename.

    If no such image is known to exist, as with the tags of other publishers, describe the version in words.
    """
    kind = find_image_kind(image)
    assert kind is not None
    tag = image_name.get_tag(image)
    variant = _VARIANT.fullmatch(version if tag in ("", "latest") else tag)
    if variant is None:
        return f"an image with {kind['what']} {version}"
    name = _resolve_repository(image.partition("@")[0].removesuffix(f":{tag}"))
    # on Docker Hub, consul-enterprise has only `-ent` tags, and consul has none
    if name.endswith("hashicorp/consul") and "ent" in variant[1]:
        name += "-enterprise"
    enterprise = "-ent" if name.endswith("hashicorp/consul-enterprise") and "ent" not in variant[1] else ""
    return f"{name}:{version}{enterprise}{variant[1]}"


def update_repository_name(image: str) -> str:
    """Return `image` with its repository's current name, keeping the tag and digest."""
    repository = image.partition("@")[0].removesuffix(f":{image_name.get_tag(image)}")
    return _resolve_repository(repository) + image.removeprefix(repository)


def _resolve_repository(name: str) -> str:
    """Return the repository in which new versions of an image are published. `consul` and `consul-k8s` have moved."""
    if re.fullmatch(r"((index\.)?docker\.io/)?(library/)?consul", name):
        return "hashicorp/consul"
    if re.fullmatch(r"((index\.)?docker\.io/)?(library/)?consul-k8s", name):
        return "hashicorp/consul-k8s-control-plane"
    return re.sub(r"(?<=/)consul-k8s$", "consul-k8s-control-plane", name)
