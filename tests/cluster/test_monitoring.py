"""The Prometheus Operator's CRD accepts the chart's PodMonitors."""

import pytest

import chartgen
from tests.support.paths import ROOT

METRICS = {"enabled": True, "enableAgentMetrics": True, "podMonitors": {"enabled": True, "interval": "1m30s"}}
CA = {"secretName": "consul-ca"}
SETS = {
    "plain": {"global": {"metrics": METRICS}, "client": {"enabled": True}, "syncCatalog": {"enabled": True}},
    "certificates from the servers": {
        "global": {"metrics": METRICS, "tls": {"enabled": True, "enableAutoEncrypt": True}},
        "client": {"enabled": True},
    },
    "vault": [
        ROOT / "examples" / "vault.yaml",
        {"global": {"metrics": {**METRICS, "podMonitors": {"enabled": True, "caSecret": CA}}}},
    ],
}


@pytest.mark.parametrize("name", SETS)
def test_crd_accepts_each_pod_monitor(cluster, name):
    objects = [data for _, data in chartgen.compile(SETS[name]).objects("consul", "default")]
    assert "server" in {data["metadata"]["labels"]["component"] for data in objects if data["kind"] == "PodMonitor"}
    monitored = [data for data in objects if data["kind"] in ("PodMonitor", "Deployment", "StatefulSet", "DaemonSet")]
    assert list(map(str, cluster.asker.refusals(monitored, "default"))) == []
