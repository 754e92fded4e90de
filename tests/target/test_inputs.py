"""What values and manifests reveal about their target."""

from typing import Any

import pytest

import chartgen
from chartgen.target.inputs import inspect_manifests, inspect_values

CONTROL_PLANE = "hashicorp/consul-k8s-control-plane"


@pytest.mark.parametrize(
    ("values", "consul"),
    [
        ({"global": {"image": "hashicorp/consul:1.21.5", "imageK8S": f"{CONTROL_PLANE}:1.8.16"}}, "1.21"),
        ({"global": {"image": "mirror.example.com:5000/consul-enterprise:2.0.3-ent-ubi"}}, "2.0"),
        ({"global": {"imageK8S": f"{CONTROL_PLANE}-fips:1.8.11"}}, "1.21"),
        ({"global": {"image": "hashicorp/consul:1.21.5"}, "server": {"image": "hashicorp/consul:2.0.4"}}, "2.0"),
        ({"global": {"image": "hashicorp/consul:1.21.5", "imageK8S": f"{CONTROL_PLANE}:2.0.3"}}, None),
        ({"global": {"image": "hashicorp/consul:1.22.0"}}, None),
        ({"global": {"image": "hashicorp/consul:latest"}}, None),
        ({"global": {"image": "example.com/custom:2.0.1"}}, None),
        ({"global": {"imageConsulDataplane": "hashicorp/consul-dataplane:1.8.16"}}, None),
        ({"global": {"image": 5}, "server": "wrong"}, None),
    ],
)
def test_pinned_images_select_the_consul_version(values: dict[str, Any], consul: str | None) -> None:
    assert inspect_values(values).consul == consul


def test_compile_follows_pinned_images_unless_the_version_is_specified() -> None:
    values = {"global": {"image": "hashicorp/consul:2.0.4"}}
    assert chartgen.compile(values).files == chartgen.compile(values, consul="2.0").files
    assert chartgen.compile(values, consul="2.1").consul == "2.1"


def test_manifests_reveal_release_namespace_and_consul_version() -> None:
    objects = [data for _, data in chartgen.compile({}, consul="1.21").objects("mesh", "eu")]
    candidate = inspect_manifests(objects)
    assert (candidate.release, candidate.namespace, candidate.consul) == ("mesh", "eu", "1.21")


def test_pinned_images_do_not_select_a_version_that_rejects_the_values() -> None:
    values = {"global": {"image": "hashicorp/consul:2.0.4"}, "ai": {}}
    assert inspect_values(values).consul is None
