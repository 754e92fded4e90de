"""Parsing of image references."""

import pytest

from chartgen.kubernetes import image_name


@pytest.mark.parametrize(
    ("image", "registry", "repository", "tag"),
    [
        ("busybox", "docker.io", "library/busybox", ""),
        ("hashicorp/consul:2.0.3", "docker.io", "hashicorp/consul", "2.0.3"),
        ("index.docker.io/hashicorp/consul:2.0.3", "docker.io", "hashicorp/consul", "2.0.3"),
        ("localhost/consul:1", "localhost", "consul", "1"),
        ("registry:5000/a/b__c.d:v1", "registry:5000", "a/b__c.d", "v1"),
        ("quay.io/prometheus/prometheus:v2.24.0", "quay.io", "prometheus/prometheus", "v2.24.0"),
        ("[2001:db8::1]:5000/a:1", "[2001:db8::1]:5000", "a", "1"),
    ],
)
def test_reference_is_split_into_parts(image: str, registry: str, repository: str, tag: str) -> None:
    parts = image_name.parse_image_reference(image)
    assert parts is not None
    assert (*parts.qualified_name, parts.tag) == (registry, repository, tag)
    assert str(parts) == image


@pytest.mark.parametrize("text", ["", "Consul", "a b", "consul:", "a//b", "consul:2@sha256:ab", "-a", "a" * 2000])
def test_invalid_reference_is_rejected(text: str) -> None:
    assert image_name.parse_image_reference(text) is None


@pytest.mark.parametrize(
    ("tag", "floating"),
    [("", True), ("latest", True), ("2", True), ("v2", True), ("2-alpine", True), ("stable-slim", True), ("edge", True),
     ("3.9", False), ("2.0.3", False), ("2024-11-05", False), ("1.36.1-musl", False), ("a1b2c3d", False)],
)  # fmt: skip
def test_floating_tags_are_recognized(tag: str, floating: bool) -> None:
    parts = image_name.parse_image_reference(f"example/a:{tag}".removesuffix(":"))
    assert parts is not None and parts.is_floating is floating
