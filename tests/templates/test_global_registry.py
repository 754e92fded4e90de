"""`global.globalRegistry` configures the servers and mounts the token."""

import json

import chartgen

CLUSTER_ID = "3f2b8c1e-5d4a-4b6f-9c7e-1a2b3c4d5e6f"
REGISTRY = {
    "address": "https://hub.example.com",
    "clusterId": CLUSTER_ID,
    "tokenSecretName": "hub",
    "tokenSecretKey": "key",
}


def test_servers_read_the_token_from_the_mounted_secret() -> None:
    chart = chartgen.compile({"global": {"name": "consul", "globalRegistry": {"enabled": True, **REGISTRY}}})
    objects = {(data["kind"], data["metadata"]["name"]): data for _, data in chart.objects()}
    config = json.loads(objects["ConfigMap", "consul-server-config"]["data"]["global-registry-config.json"])
    pod = objects["StatefulSet", "consul-server"]["spec"]["template"]["spec"]
    [volume] = [volume for volume in pod["volumes"] if volume.get("secret", {}).get("secretName") == "hub"]
    [mount] = [mount for mount in pod["containers"][0]["volumeMounts"] if mount["name"] == volume["name"]]

    assert volume["secret"]["items"] == [{"key": "key", "path": "key"}]
    assert config["global_registry"] == {
        "enabled": True,
        "address": "https://hub.example.com",
        "cluster_id": CLUSTER_ID,
        "token_file": f"{mount['mountPath']}/key",
    }


def test_disabled_registry_changes_no_object() -> None:
    disabled = chartgen.compile({"global": {"globalRegistry": {"enabled": False, **REGISTRY}}})
    assert disabled.manifests() == chartgen.compile({}).manifests()
