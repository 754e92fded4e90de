"""Only changes that are known to be safe are minor or patch versions, and pass `--fail-on restarts`."""

import json
from typing import Any

import pytest

import chartgen
from chartgen.impact.effects import advise_on_upgrade
from chartgen.impact.object_diff import Change, diff_objects
from chartgen.impact.version_bump import choose_bump
from chartgen.values import tree
from tests.support.comparison import predict_consequence

RUNNING = {
    "global": {"name": "consul", "tls": {"enabled": True}, "acls": {"manageSystemACLs": True}},
    "server": {"replicas": 3},
    "meshGateway": {"enabled": True},
    "ingressGateways": {"enabled": True, "gateways": [{"name": "edge", "service": {"type": "LoadBalancer"}}]},
    "terminatingGateways": {"enabled": True},
    "syncCatalog": {"enabled": True},
}
Objects = list[Any]


def render(values: dict[str, Any]) -> Objects:
    return [data for _, data in chartgen.compile(values).objects("consul", "consul", upgrade=True)]


@pytest.fixture(scope="module")
def running() -> Objects:
    return render(RUNNING)


def change_value(running: Objects, key: str, value: Any) -> tuple[Change, ...]:
    return diff_objects(running, render(tree.replace_value(RUNNING, tuple(key.split(".")), value)), "consul")


def change_servers(running: Objects, old: str, new: str) -> tuple[Change, ...]:
    """Replace text in the JSON form of the StatefulSet."""
    (servers,) = (data for data in running if data["kind"] == "StatefulSet")
    assert old in json.dumps(servers)
    return diff_objects(running, [*running, json.loads(json.dumps(servers).replace(old, new, 1))], "consul")


@pytest.mark.parametrize(
    ("key", "value", "bump"),
    [
        ("global.logLevel", "debug", "patch"),
        ("global.metrics.enabled", True, "patch"),
        ("global.extraLabels", {"team": "mesh"}, "patch"),
        ("server.resources", {"limits": {"cpu": "2"}}, "patch"),
        ("connectInject.replicas", 3, "patch"),
        ("terminatingGateways.gateways", [{"name": "terminating-gateway"}, {"name": "other"}], "minor"),
    ],
)
def test_everyday_change_needs_no_review(running: Objects, key: str, value: Any, bump: str) -> None:
    changes = change_value(running, key, value)
    assert (choose_bump(changes), advise_on_upgrade(changes)) == (bump, ())


@pytest.mark.parametrize(
    ("key", "value", "consequence", "part"),
    [
        ("global.networkPolicies.enabled", True, "restarts", "NetworkPolicy/consul-server (added)"),
        ("dns.enabled", False, "restarts", "Service/consul-dns (removed)"),
        ("meshGateway.replicas", 0, "restarts", "Deployment/consul-mesh-gateway spec.replicas"),
        ("syncCatalog.consulPrefix", "k8s-", "restarts", "flag -consul-service-prefix"),
        ("meshGateway.service.annotations", "example.com/scheme: internal", "restarts", "metadata.annotations"),
        ("server.service.annotations", "helm.sh/hook: pre-install", "restarts", "Service/consul-server metadata"),
        ("server.exposeService.enabled", True, "restarts", "Service/consul-expose-servers (added)"),
        ("server.extraConfig", '{"log_file": "/var/log/consul.log"}', "restarts", "log_file"),
        ("ingressGateways.gateways", [{"name": "other"}], "loses-data", "Service/consul-edge"),
    ],
)
def test_other_change_is_major_and_named(running: Objects, key: str, value: Any, consequence: str, part: str) -> None:
    changes = change_value(running, key, value)
    assert (choose_bump(changes), predict_consequence(changes)) == ("major", consequence)
    assert part in advise_on_upgrade(changes)[0].reason


@pytest.mark.parametrize(
    ("image", "bump"), [("consul:2.1.99", "patch"), ("consul-enterprise:2.1.99-ent", "major"), ("fork:2.1.99", "major")]
)
def test_only_patch_release_of_the_same_image_is_a_patch(running: Objects, image: str, bump: str) -> None:
    assert choose_bump(change_value(running, "global.image", f"hashicorp/{image}")) == bump


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ('"mountPath": "/consul/data"', '"mountPath": "/consul/data", "subPath": "consul"'),
        ('"mountPath": "/consul/data"', '"mountPath": "/data"'),
        ('"replicas": 3', '"replicas": 3, "ordinals": {"start": 3}'),
        ("consul agent ", "consul agent -data-dir=/tmp "),
    ],
)
def test_change_to_server_storage_may_lose_data(running: Objects, old: str, new: str) -> None:
    assert predict_consequence(change_servers(running, old, new)) == "loses-data"


@pytest.mark.parametrize("name", ["GOGC", "GOMAXPROCS", "GOMEMLIMIT"])
def test_go_runtime_variable_is_major(running: Objects, name: str) -> None:
    assert choose_bump(change_value(running, "server.extraEnvironmentVars", {name: "2Gi"})) == "major"
