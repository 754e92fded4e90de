"""Kubernetes auto-join strings: parsing, and the RBAC permissions that the chart grants for them."""

from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen.kubernetes import auto_join
from tests.support import engine

IN_CONSUL = 'provider=k8s namespace=consul label_selector="app=consul,component=server"'


def make_client_values(join: list[str], **more: Any) -> dict[str, Any]:
    return {
        "global": {"enabled": False},
        "connectInject": {"enabled": False},
        "client": {"enabled": True, "join": join, **more},
    }


def list_permissions(
    chart: chartgen.Chart, release: str = "agents", namespace: str = "apps"
) -> dict[str, tuple[str, str, str]]:
    """Return the pod-listing Role and the service account's name and namespace, by namespace."""
    objects = [data for _, data in chart.objects(release, namespace)]
    listing = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["list"]}]
    roles = {
        (data["metadata"]["namespace"], data["metadata"]["name"])
        for data in objects
        if data["kind"] == "Role" and data.get("rules") == listing
    }
    found = {}
    for data in objects:
        place = data["metadata"].get("namespace"), data.get("roleRef", {}).get("name")
        if data["kind"] == "RoleBinding" and place in roles:
            [subject] = data["subjects"]
            found[place[0]] = place[1], subject["name"], subject["namespace"]
    assert len(found) == len(roles)
    return found


@pytest.mark.parametrize(
    ("text", "entries"),
    [
        (IN_CONSUL, {"provider": "k8s", "namespace": "consul", "label_selector": "app=consul,component=server"}),
        ('  "namespace" = "a"   provider=k8s ', {"namespace": "a", "provider": "k8s"}),
        (r'provider=k8s label_selector="a in (\"b\", c)"', {"provider": "k8s", "label_selector": 'a in ("b", c)'}),
        ('provider="k8s"namespace=a', {"provider": "k8s", "namespace": "a"}),
        ("consul.example.com:8301", {}),
        ('{{ GetInterfaceIP "eth0" }}', {}),
    ],
)
def test_auto_join_string_is_parsed(text: str, entries: dict[str, str]) -> None:
    assert auto_join.parse_auto_join(text) == entries


@pytest.mark.parametrize(
    ("text", "rest"),
    [
        ("provider=k8s label_selector=app=consul", "label_selector=app=consul"),
        ("provider=k8s label_selector=a in (b, c)", "in (b, c)"),
        ('provider=k8s namespace="consul', 'namespace="consul'),
        ("provider=", "provider="),
    ],
)
def test_malformed_string_is_rejected(text: str, rest: str) -> None:
    with pytest.raises(auto_join.AutoJoinSyntaxError) as found:
        auto_join.parse_auto_join(text)
    assert str(found.value) == rest


def test_repeated_key_is_named() -> None:
    with pytest.raises(auto_join.DuplicateAutoJoinKeyError, match=r"^namespace$"):
        auto_join.parse_auto_join("provider=k8s namespace=a namespace=b")


def test_permissions_are_granted_where_agents_list_pods() -> None:
    join = [
        IN_CONSUL,
        'namespace="other" provider="k8s" host_network=true',
        f"{IN_CONSUL} field_selector=status.phase=Running",  # which the agent cannot read
        "provider=k8s namespace=Consul_EU",  # cannot exist
        "provider=k8s namespace=elsewhere kubeconfig=/consul/userconfig/cluster/config",
        "provider=aws tag_key=consul tag_value=server",
        "10.0.0.10",
    ]
    chart = chartgen.compile(make_client_values(join, extraConfig={"retry_join": ["provider=k8s"]}))
    own = ("agents-consul-client-auto-join-apps", "agents-consul-client", "apps")
    assert list_permissions(chart) == {"consul": own, "other": own, "default": own}
    assert list_permissions(chartgen.compile(make_client_values(join[3:]))) == {}


def test_permissions_default_to_the_release_namespace() -> None:
    """The namespace is known only at install time. Servers may also search for those of another release."""
    text = '{"retry_join": ["provider=k8s namespace={{ .Release.Namespace }}"]}'
    chart = chartgen.compile({"server": {"extraConfig": text}})
    own = "consul-consul-server"
    assert list_permissions(chart, "consul", "blue") == {"blue": (f"{own}-auto-join-blue", own, "blue")}


def test_install_time_strings_keep_their_permissions() -> None:
    chart = chartgen.compile(make_client_values([IN_CONSUL]), late=["client.join", "client.extraConfig"])
    assert [*list_permissions(chart)] == ["consul"]


@pytest.mark.slow
@pytest.mark.parametrize("late", [[], ["server.ports.serflan.port"]])
def test_servers_advertise_a_custom_gossip_port(tmp_path: Path, late: list[str]) -> None:
    """Agents that discover the server pods need to know the port."""

    def port(values: dict[str, Any]) -> Any:
        folder = chartgen.compile(values, late=late).write(tmp_path / "chart")
        [servers] = [data for data in engine.render_objects(folder) if data["kind"] == "StatefulSet"]
        return servers["spec"]["template"]["metadata"]["annotations"].get("consul.hashicorp.com/auto-join-port")

    moved = {"ports": {"serflan": {"port": 9301}}}
    assert port({}) is None
    assert port({"server": moved}) == "9301"
    # a WAN join would go to this port too
    assert port({"server": {**moved, "extraConfig": {"retry_join_wan": [IN_CONSUL]}}}) is None
    assert port({"server": {**moved, "extraConfig": {"retry_join_wan": ["consul-server.dc2.svc"]}}}) == "9301"
    assert port({"server": {**moved, "annotations": {"consul.hashicorp.com/auto-join-port": "31301"}}}) == "31301"
