"""Infer target candidates from values and manifests."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from chartgen import bundle, schema
from chartgen.kubernetes import image_name
from chartgen.kubernetes.accessors import get_map
from chartgen.schema import consul_versions
from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.values import tree

_RELEASE_LABELS = ("release", "app.kubernetes.io/instance")
_MINOR_VERSION = re.compile(r"v?(\d+)\.(\d+)(?:$|[-_+.])")
# up to 1.9, control plane 1.N belongs to Consul 1.(N+13); from 2.0 on, both have the same number
_LAST_OFFSET_MINOR, _CONTROL_PLANE_OFFSET = 9, 13


def inspect_values(values: Mapping[str, Any]) -> TargetCandidate:
    """Return a target candidate with the Consul version of the pinned server and control plane images.

    The candidate has no version if the images disagree, their version is unsupported, or the values need a newer
    version. Client and dataplane images are ignored, because they lag behind during an upgrade.
    """
    server = tree.get_value(values, ("server", "image")) or tree.get_value(values, ("global", "image"))
    pinned = [image for image in (server, tree.get_value(values, ("global", "imageK8S"))) if isinstance(image, str)]
    versions = {version: image for image in reversed(pinned) if (version := parse_consul_version(image))}
    if len(versions) != 1:
        return TargetCandidate(TargetOrigin.PINNED_IMAGES)
    ((version, image),) = versions.items()
    is_usable = version in consul_versions.load_supported_versions() and not _has_newer_keys(values, version)
    return TargetCandidate(TargetOrigin.PINNED_IMAGES, image, consul=version if is_usable else None)


def _has_newer_keys(values: Mapping[str, Any], version: str) -> bool:
    """Return whether the values have a key that was added after the given Consul version."""
    if version == consul_versions.get_newest_version().name:
        return False
    with consul_versions.use_consul_version(consul_versions.get_newest_version().name):
        newest = schema.index_defaults()
    with consul_versions.use_consul_version(version):
        return any(tree.has_path(values, key_path) for key_path in newest.keys() - schema.index_defaults().keys())


def inspect_manifests(objects: Sequence[Mapping[str, Any]]) -> TargetCandidate:
    """Return a target candidate with the objects' Consul version and most common release name and namespace."""
    # the control plane is released with the chart, while servers are often pinned
    version = find_control_plane_version(objects) or find_consul_version(objects)
    return TargetCandidate(
        TargetOrigin.MANIFESTS,
        consul=consul_versions.find_minor_version(version) if version else None,
        release=_find_most_common(_get_release_label(data) for data in objects),
        namespace=_find_most_common(get_map(data, "metadata").get("namespace") for data in objects),
    )


def find_consul_version(objects: Iterable[Mapping[str, Any]]) -> str | None:
    """Return the newest Consul version among the objects' images, supported or not, or None if there is none."""
    # imported lazily: a check of values has no objects to inspect
    from chartgen.kubernetes import images

    versions = (parse_consul_version(use.image) for data in objects for use in images.find_images(data))
    return max(filter(None, versions), key=consul_versions.parse_version_number, default=None)


def find_control_plane_version(objects: Iterable[Mapping[str, Any]]) -> str | None:
    """Return the Consul version of the newest control plane image in the objects, or None if there is none."""
    from chartgen.kubernetes import images

    control_plane = bundle.load_table("versions")["images"]["control_plane"]["names"]
    used = {use.image for data in objects for use in images.find_images(data)}
    versions = (parse_consul_version(image) for image in used if image_name.get_short_name(image) in control_plane)
    return max(filter(None, versions), key=consul_versions.parse_version_number, default=None)


def parse_consul_version(image: str) -> str | None:
    """Return the Consul version, such as `1.21`, of a Consul or control plane image; None for other images."""
    kinds = bundle.load_table("versions")["images"]
    name, match = (
        image_name.get_short_name(image).removesuffix("-fips"),
        _MINOR_VERSION.match(image_name.get_tag(image)),
    )
    if match is None:
        return None
    major, minor = int(match[1]), int(match[2])
    if name in kinds["consul"]["names"]:
        return f"{major}.{minor}"
    if name not in kinds["control_plane"]["names"]:
        return None
    if major == 1 and minor <= _LAST_OFFSET_MINOR:
        return f"1.{minor + _CONTROL_PLANE_OFFSET}"
    return f"{major}.{minor}" if major > 1 else None


def _get_release_label(data: Mapping[str, Any]) -> Any:
    labels = get_map(get_map(data, "metadata"), "labels")
    return next((labels[key] for key in _RELEASE_LABELS if labels.get(key)), None)


def _find_most_common(names: Iterable[Any]) -> str | None:
    counts = Counter(name for name in names if isinstance(name, str) and name)
    return counts.most_common(1)[0][0] if counts else None
