"""Image versions and their known vulnerabilities."""

import json
import re
from typing import Any

import pytest

import chartgen
from chartgen import bundle, schema
from chartgen.findings import format_path
from chartgen.rules import image_versions
from chartgen.schema import consul_versions
from chartgen.values import tree

FACTS = json.loads(bundle.read_bundled_file("schema/versions.json"))
HOLES = json.loads(bundle.read_bundled_file("schema/vulnerabilities.json"))
OWN = {
    format_path(path): default
    for path, default in schema.index_defaults().items()
    if isinstance(default, str) and re.fullmatch(r"[\w./-]+:\d+(\.\d+)+", default)
}


def test_chart_has_images() -> None:
    assert {"global.image", "global.imageK8S", "global.imageConsulDataplane"} <= OWN.keys()


@pytest.mark.parametrize("kind", FACTS["images"])
def test_default_images_are_compatible(kind: str) -> None:
    known = FACTS["images"][kind]
    tags = [
        tag
        for name, _, tag in (image.rpartition("/")[2].partition(":") for image in OWN.values())
        if name in known["names"]
    ]
    assert tags
    assert {tag.rpartition(".")[0] for tag in tags} == {consul_versions.get_newest_version().name}


def test_every_fact_has_its_source() -> None:
    assert all(one["source"] for one in (*FACTS["images"].values(), *bundle.load_table("image_features").values()))
    assert all(hole["source"] and hole["image"] in FACTS["images"] for hole in HOLES.values())


@pytest.mark.parametrize(("cve", "hole"), HOLES.items())
def test_every_vulnerability_has_fixed_versions(cve: str, hole: dict[str, Any]) -> None:
    """The last version fixes it for all editions, so it cannot be Enterprise-only."""
    numbers = [tuple(map(int, release.removesuffix("-ent").split("."))) for release in (hole["from"], *hole["fixed"])]
    assert numbers[1:] == sorted(numbers[1:]) and numbers[0] < numbers[-1]
    assert not hole["fixed"][-1].endswith("-ent")
    assert all(tree.has_path(schema.load_defaults(), setting.split(".")) for setting in hole.get("when", ()))


def test_default_images_have_no_known_vulnerabilities() -> None:
    assert {
        image: image_versions.find_vulnerabilities(image)
        for image in OWN.values()
        if image_versions.find_vulnerabilities(image)
    } == {}


@pytest.mark.parametrize(
    ("image", "cves"),
    [
        # fixed only in Enterprise
        ("hashicorp/consul:1.21.20", True),
        ("hashicorp/consul-enterprise:1.21.20-ent", False),
        ("registry.example.com:5000/consul:1.21.19-ent-ubi", True),
        ("consul-k8s-control-plane:1.8.17", True),
        ("consul-k8s-control-plane:1.8.18", False),
        ("consul-k8s-control-plane:1.9.11", True),
        ("consul-k8s-control-plane:0.41.0", False),
        ("hashicorp/consul:2.1.0", True),
        # the latest patch of its minor version
        ("hashicorp/consul:2.0", True),
        ("hashicorp/consul:2.1", False),
        ("hashicorp/consul:latest", False),
        (f"hashicorp/consul:2.0.3@sha256:{'0' * 64}", True),
        (f"hashicorp/consul@sha256:{'0' * 64}", False),
        ("example/program:2.0.3", False),
    ],
)
def test_known_vulnerabilities_are_found(image: str, cves: bool) -> None:
    assert bool(image_versions.find_vulnerabilities(image)) == cves


@pytest.mark.parametrize(
    ("image", "advised"),
    [
        ("hashicorp/consul:2.0.3", "hashicorp/consul:2.1.1"),
        ("registry.example.com:5000/a/b/consul:v1.22.1-ubi", "registry.example.com:5000/a/b/consul:2.1.1-ubi"),
        ("hashicorp/consul-enterprise:1.21.4-ent", "hashicorp/consul-enterprise:2.1.1-ent"),
        ("hashicorp/consul-enterprise:1.21.4", "hashicorp/consul-enterprise:2.1.1-ent"),
        ("hashicorp/consul:1.14.0-beta1-ent", "hashicorp/consul-enterprise:2.1.1-ent"),
        ("registry.example.com/consul:1.21.4-ent-fips1402-ubi", "registry.example.com/consul:2.1.1-ent-fips1402-ubi"),
        (f"registry.example.com/consul:2.0.3@sha256:{'0' * 64}", "registry.example.com/consul:2.1.1"),
        ("hashicorp/consul-dataplane:1.9.0-rc1", "hashicorp/consul-dataplane:2.1.0"),
        # names without newer images
        ("consul:1.9.4", "hashicorp/consul:2.1.1"),
        ("docker.io/library/consul:1.9.4", "hashicorp/consul:2.1.1"),
        ("example.com/hashicorp/consul-k8s:0.26.0", "example.com/hashicorp/consul-k8s-control-plane:2.1.1"),
        ("consul-k8s:0.25.0", "hashicorp/consul-k8s-control-plane:2.1.1"),
        ("hashicorp/consul-k8s", "hashicorp/consul-k8s-control-plane:2.1.1"),
        # third-party images have their own version numbers
        ("bitnami/consul:1.20.1-debian-12-r0", "an image with Consul 2.1.1"),
        ("registry.example.com/consul:stable", "an image with Consul 2.1.1"),
    ],
)
def test_recommended_image_is_correct(image: str, advised: str) -> None:
    assert image_versions.recommend_image(image, "2.1") == advised
    assert not image_versions.find_vulnerabilities(advised)


@pytest.mark.parametrize("release", consul_versions.load_supported_versions())
def test_vulnerability_is_only_a_warning(release: str) -> None:
    """Each image has one finding. For 2.0, one of them reports the end of life."""
    values = {"global": {"acls": {"manageSystemACLs": True}, "tls": {"enabled": True}}}
    found = [one for one in chartgen.compile(values, consul=release).diagnostics if one.code == "known-hole"]
    assert [one.severity for one in found] == ["warning"] * {"1.21": 2, "2.0": 3}.get(release, 0)
    assert [one.message.count("end of life") for one in found if "end of life" in one.message] == [1] * (
        release == "2.0"
    )
    step = {"1.21": "--consul 2.0"}.get(release, "--consul 2.1")
    assert all(step in one.hint and "--ignore known-hole" in one.hint for one in found)
