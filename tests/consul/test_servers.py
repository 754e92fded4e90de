"""Releases with running servers: `helm test`, data across upgrades and reinstalls, and uninstalling."""

import base64
import json
import urllib.request
from pathlib import Path
from typing import Any

import pytest

import chartgen
from tests.cluster.api import MERGE
from tests.cluster.helm import HelmFailed
from tests.support.consul_cluster import Cluster
from tests.support.waiting import wait_for

NAMESPACE = "consul"
SERVERS = f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets/consul-server"
INTENTIONS = f"/apis/consul.hashicorp.com/v1alpha1/namespaces/{NAMESPACE}/serviceintentions"
WEBHOOKS = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"


def test_data_survives_upgrades_and_reinstallation(cluster: Cluster, tmp_path: Path) -> None:
    three, five = (build_archive(tmp_path, f"{count}.tgz", {"server": {"replicas": count}}) for count in (3, 5))
    api, helm = cluster.api, cluster.helm
    helm.install("consul", three, NAMESPACE)
    helm.test("consul", NAMESPACE)
    request(cluster, "kv/colour", b"green")

    helm.upgrade("consul", five, NAMESPACE)
    helm.test("consul", NAMESPACE)
    assert len(request(cluster, "status/peers")) == 5
    assert read_test_key(cluster) == b"green"

    assert api.request(SERVERS, "PATCH", {"spec": {"replicas": 0}}, MERGE).fine
    wait_for(lambda: not list_server_pods(cluster))
    with pytest.raises(HelmFailed, match="consul-test-servers"):
        helm.test("consul", NAMESPACE)

    make_intention(cluster)
    helm.uninstall("consul", NAMESPACE)
    assert not api.get(INTENTIONS)
    helm.install("consul", five, NAMESPACE)
    helm.test("consul", NAMESPACE)
    assert read_test_key(cluster) == b"green"

    [saved] = api.listed(f"/api/v1/namespaces/{NAMESPACE}/configmaps?labelSelector=component%3Dsaved-resources")
    intention = json.loads(saved["data"]["resources.json"])
    assert intention["spec"] == INTENTION["spec"]
    assert "finalizers" not in intention["metadata"]
    helm.uninstall("consul", NAMESPACE)


def test_servers_run_with_tls_and_acls(cluster: Cluster, tmp_path: Path) -> None:
    values = {
        "server": {"replicas": 3},
        "global": {"tls": {"enabled": True}, "acls": {"manageSystemACLs": True}},
    }
    cluster.helm.install("consul", build_archive(tmp_path, "secure.tgz", values), "secure")
    cluster.helm.test("consul", "secure")
    outside = {
        "global": {"enabled": False, "name": "client", "tls": {"enabled": True, "caCert": {"secretName": "consul-ca-cert"}}},
        "connectInject": {"enabled": False},
        "externalServers": {"enabled": True, "hosts": ["consul-server.secure.svc"], "tlsServerName": "server.dc1.consul"},
    }  # fmt: skip
    cluster.helm.install("client", build_archive(tmp_path, "outside.tgz", outside), "secure")
    cluster.helm.test("client", "secure")
    cluster.helm.uninstall("consul", "secure")
    # the other test waits for the servers until it is stopped
    with pytest.raises(HelmFailed, match="client-test-servers"):
        cluster.helm.test("client", "secure", "--filter", "name=client-test-servers")
    cluster.helm.uninstall("client", "secure")


def build_archive(folder: Path, name: str, values: dict[str, Any]) -> Path:
    return chartgen.compile([{"global": {"name": "consul"}}, values]).write_archive(folder / name)


# ---------------------------------------------------------------- the servers


def list_server_pods(cluster: Cluster) -> list[dict[str, Any]]:
    return cluster.api.listed(f"/api/v1/namespaces/{NAMESPACE}/pods?labelSelector=component%3Dserver")


def request(cluster: Cluster, question: str, body: bytes | None = None) -> Any:
    """Send a request to the first server's HTTP API; write `body` if given."""
    address = list_server_pods(cluster)[0]["status"]["podIP"]
    request = urllib.request.Request(f"http://{address}:8500/v1/{question}", body, method="PUT" if body else "GET")
    with urllib.request.urlopen(request, timeout=10) as answer:
        return json.load(answer)


def read_test_key(cluster: Cluster) -> bytes:
    return base64.b64decode(request(cluster, "kv/colour")[0]["Value"])


# ---------------------------------------------------------------- custom resources

INTENTION = {
    "apiVersion": "consul.hashicorp.com/v1alpha1",
    "kind": "ServiceIntentions",
    "metadata": {"name": "web", "namespace": NAMESPACE, "finalizers": ["finalizers.consul.hashicorp.com"]},
    "spec": {"destination": {"name": "web"}, "sources": [{"name": "api", "action": "allow"}]},
}


def make_intention(cluster: Cluster) -> None:
    """Create an intention as the injector leaves it, bypassing the webhook because the injector does not run."""
    api = cluster.api
    webhooks = api.get(f"{WEBHOOKS}/consul-connect-injector")
    assert api.request(f"{WEBHOOKS}/consul-connect-injector", "DELETE").fine
    wait_for(lambda: api.request(INTENTIONS, "POST", INTENTION).fine)
    webhooks["metadata"] = {key: webhooks["metadata"][key] for key in ("name", "labels", "annotations")}
    assert api.request(WEBHOOKS, "POST", webhooks).fine
