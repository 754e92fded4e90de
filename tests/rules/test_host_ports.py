"""`gossip-host-ports-clash` names the host ports that the rendered servers and client agents share."""

import re
from typing import Any

import pytest

import chartgen
from chartgen.network.workloads import Workload


def list_host_ports(objects: list[Any], kind: str) -> set[int]:
    [workload] = [Workload(data) for data in objects if data["kind"] == kind]
    field = "containerPort" if workload.pod.get("hostNetwork") else "hostPort"
    return {port[field] for port in workload.iter_container_ports() if port.get(field)}


@pytest.mark.parametrize(
    "values",
    [
        {},
        {"global": {"tls": {"enabled": True, "httpsOnly": False}}},
        {"connectInject": {"enabled": False}},
        {"client": {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}},
        {"client": {"exposeGossipPorts": True}, "server": {"ports": {"serflan": {"port": 9301}}}},
    ],
)
def test_message_names_the_rendered_ports(values: Any) -> None:
    base = {"server": {"exposeGossipAndRPCPorts": True}, "client": {"enabled": True, "nodeSelector": {"a": "b"}}}
    chart = chartgen.compile([base, values], strict=False)
    objects = [data for _, data in chart.objects("mesh", "consul")]
    [message] = [each.message for each in chart.diagnostics if each.code == "gossip-host-ports-clash"]
    shared = list_host_ports(objects, "StatefulSet") & list_host_ports(objects, "DaemonSet")
    assert [*map(int, re.findall("[0-9]+", message))] == sorted(shared)
