"""The test control plane stays on loopback."""

from tests.cluster.infrastructure import wait_until
from tests.support.cluster import Cluster
from tests.support.preflight import make_pod_webhook
from tests.support.preflight_objects import make_pod


def test_webhook_call_ends_at_the_closed_proxy(cluster: Cluster) -> None:
    api = cluster.api
    # nothing listens at this address either
    client, labels = {"url": "https://0.0.0.0:1"}, {"app": "probe"}
    webhook = make_pod_webhook(clientConfig=client, objectSelector={"matchLabels": labels})
    pod = {**make_pod("node-0"), "metadata": {"name": "probe", "labels": labels}}
    api.apply(webhook)
    try:
        wait_until(
            lambda: "proxyconnect" in str(api.request("/api/v1/namespaces/default/pods?dryRun=All", "POST", pod).data)
        )
    finally:
        api.request(api.paths(webhook, "")[1], "DELETE")
