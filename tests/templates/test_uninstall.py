"""The permissions of the uninstall Job. tests/cluster/test_uninstall.py runs its script."""

from typing import Any

import pytest

import chartgen


def render_objects(values: dict[str, Any], consul: str = "2.1") -> dict[tuple[str, str], dict[str, Any]]:
    chart = chartgen.compile([{"global": {"name": "consul"}}, values], consul=consul)
    return {(data["kind"], data["metadata"]["name"]): data for _, data in chart.objects()}


@pytest.mark.parametrize(
    ("values", "consul"),
    [
        ({}, "1.21"),
        ({}, "2.0"),
        ({}, "2.1"),
        ({"global": {"installK8sNetworkingCRDs": False}}, "2.1"),
        ({"global": {"crds": {"existing": "gateways.gateway.networking.k8s.io"}}}, "2.1"),
        ({"global": {"peering": {"enabled": True}, "tls": {"enabled": True}}, "meshGateway": {"enabled": True}}, "2.1"),
    ],
)
def test_job_is_limited_to_the_crds_of_the_chart(values: dict[str, Any], consul: str) -> None:
    objects = render_objects(values, consul)
    crds = sorted(name for kind, name in objects if kind == "CustomResourceDefinition")
    definitions, *resources, webhooks = objects["ClusterRole", "consul-uninstall"]["rules"]
    [container] = objects["Job", "consul-uninstall"]["spec"]["template"]["spec"]["containers"]

    assert {"name": "CRDS", "value": " ".join(crds)} in container["env"]
    assert (definitions["resourceNames"], definitions["verbs"]) == (crds, ["get"])
    allowed = [f"{plural}.{group}" for rule in resources for group in rule["apiGroups"] for plural in rule["resources"]]
    assert sorted(allowed) == crds
    assert webhooks["resourceNames"] == ["consul-connect-injector"]


def test_namespaced_permissions_are_limited_to_named_objects() -> None:
    rules = render_objects({})["Role", "consul-uninstall"]["rules"]
    unnamed = [(rule["resources"], rule["verbs"]) for rule in rules if "resourceNames" not in rule]
    assert unnamed == [(["configmaps"], ["create"])]
