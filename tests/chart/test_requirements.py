"""A chart's requirements, derived from its objects."""

import pytest

import chartgen
from chartgen.chart.requirements import HostPort
from tests.support.compiled import get_chart
from tests.support.paths import ROOT


def derive(values, **target):
    return chartgen.compile(values).requirements(**target)


def derive_example(name):
    return get_chart(ROOT / "examples" / f"{name}.yaml").requirements()


def summarize_prerequisites(requirements):
    return {
        secret.name: (secret.owner, [key.name for key in secret.keys]) for secret in requirements.prerequisite_secrets
    }


@pytest.mark.parametrize(
    ("server", "nodes"),
    [
        ({"replicas": 3}, 3),
        ({"replicas": 3, "affinity": None}, 1),
        ({"replicas": 3, "affinity": None, "exposeGossipAndRPCPorts": True}, 3),
    ],
)
def test_anti_affinity_and_host_ports_need_one_node_per_pod(server, nodes):
    assert derive({"server": server}).nodes == nodes


def test_volumes_name_the_pvcs_of_the_release():
    values = {"server": {"replicas": 3, "storageClass": "fast", "storage": "5Gi"}}
    (volume,) = derive(values, release="mesh", namespace="infra").volumes
    assert (volume.storage_class, volume.size) == ("fast", "5Gi")
    assert volume.claims == tuple(f"data-infra-mesh-consul-server-{number}" for number in range(3))


def test_generated_secrets_are_not_prerequisites():
    requirements = derive_example("secure")
    assert summarize_prerequisites(requirements) == {"consul-license": ("user", ["key"])}
    generated = {secret.name for secret in requirements.secrets if secret.owner == "job"}
    assert {"consul-ca-cert", "consul-gossip-encryption-key", "consul-bootstrap-acl-token"} <= generated


def test_secret_named_like_a_generated_secret_is_a_prerequisite():
    token = {"secretName": "consul-bootstrap-acl-token", "secretKey": "token"}
    requirements = derive({"global": {"name": "consul", "acls": {"manageSystemACLs": True, "bootstrapToken": token}}})
    assert summarize_prerequisites(requirements) == {"consul-bootstrap-acl-token": ("user", ["token"])}
    assert requirements.prerequisite_secrets[0].path == ("global", "acls", "bootstrapToken", "secretName")


def test_federation_secret_comes_from_the_primary():
    keys = ["caCert", "caKey", "gossipEncryptionKey", "replicationToken", "serverConfigJSON"]
    assert summarize_prerequisites(derive_example("federation-secondary")) == {"consul-federation": ("primary", keys)}


def test_keys_of_secrets_that_are_mounted_whole():
    tls = {"enabled": True, "caCert": {"secretName": "ca"}}
    values = {"global": {"tls": tls}, "server": {"serverCert": {"secretName": "cert"}}}
    assert summarize_prerequisites(derive(values)) == {
        "ca": ("user", ["tls.crt"]),
        "cert": ("user", ["tls.crt", "tls.key"]),
    }


def test_vault_paths_are_not_secrets():
    assert all("/" not in secret.name for secret in derive_example("vault").secrets)


def test_client_agents_need_host_ports_and_a_privileged_namespace():
    assert derive({}).pod_security == {"consul": "restricted"}
    requirements = derive({"client": {"enabled": True}})
    (client,) = (workload for workload in requirements.workloads if workload.kind == "DaemonSet")
    assert client.host_ports == (HostPort(8500, "TCP"), HostPort(8502, "TCP"))
    assert requirements.pod_security == {"consul": "privileged"}


def test_requests_are_summed_over_long_running_pods():
    server = {"replicas": 3, "resources": {"requests": {"cpu": "1", "memory": "1Gi"}, "limits": None}}
    assert derive({"server": server, "connectInject": {"enabled": False}}).requests == (3, 3 * 2**30)
