"""A chart's requirements, derived from its objects."""

import pytest

import chartgen
from chartgen.chart.requirements import HostPort
from chartgen.chart.requirements.text import summarize_requirements
from chartgen.rewrite import starter
from chartgen.values import source
from tests.support.commands import run_chartgen
from tests.support.compiled import get_chart
from tests.support.patches import compile_with_patches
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


def test_build_prints_the_main_requirements_above_the_install_command(tmp_path):
    result = run_chartgen("build", "-f", str(ROOT / "examples/secure.yaml"), cwd=tmp_path)
    assert "\nneeds 3 nodes, a default StorageClass and the Secret consul-license with key `key`\n\n  " in result.stdout


def test_chart_without_notable_requirements_has_no_summary():
    assert summarize_requirements(derive_example("external-servers")._replace(secrets=())) == ""


def test_init_states_the_requirements_of_its_file():
    values = source.read_text(starter.VALUES.starter, "values.yaml").data
    assert starter.STARTER_REQUIREMENTS.startswith(summarize_requirements(derive(values)) + ";")
    values["server"]["replicas"] = 1
    assert derive(values).nodes == 1


@pytest.mark.parametrize(
    ("example", "command"),
    [
        ("secure", "kubectl create secret generic consul-license --namespace consul --from-file=key=consul.hclic\n"),
        ("external-servers", "consul-bootstrap --namespace consul --from-file=token=bootstrap.token\n"),
        ("federation-secondary", "kubectl get secret consul-federation --namespace consul --context PRIMARY_CONTEXT"),
        ("pods", "kubectl create configmap company-ca --namespace consul --from-file=FILE\n"),
    ],
)
def test_readme_has_the_commands_that_create_the_secrets(example, command):
    assert command in get_chart(ROOT / "examples" / f"{example}.yaml").files["README.md"]


def test_readme_admits_that_requirements_are_unknown():
    chart = chartgen.compile({"server": {"annotations": "key: '{{ .Capabilities.KubeVersion.Major }}'"}})
    assert "The requirements are unknown" in chart.files["README.md"]


def test_notes_name_what_an_uninstall_leaves_behind():
    notes = get_chart(ROOT / "examples/secure.yaml").files["templates/NOTES.txt"].partition("leaves these objects")[2]
    for leftover in (
        "PersistentVolumeClaim data-",
        "Secret consul-bootstrap-acl-token",
        "ServiceAccount consul-tls-init",
    ):
        assert leftover in notes
    # a pre-delete hook removes the certificates
    assert "consul-ca-cert" not in notes


def test_notes_warn_if_an_uninstall_deletes_the_data():
    chart = chartgen.compile({"server": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}})
    assert "`helm uninstall` deletes the servers' data" in chart.files["templates/NOTES.txt"]
    assert "PersistentVolumeClaim data-" not in chart.files["templates/NOTES.txt"]


@pytest.mark.parametrize("kind", ["Pod", "HorizontalPodAutoscaler", "Rollout"])
def test_custom_resources_are_not_workloads(kind):
    fields = "spec: {template: {spec: {containers: [1], volumes: 3}}}"
    chart = compile_with_patches(
        f"objects: [{{apiVersion: example.com/v1, kind: {kind}, metadata: {{name: a}}, {fields}}}]"
    )
    assert [each.name for each in chart.overview.requirements.workloads] == [
        each.name for each in chartgen.compile({}).overview.requirements.workloads
    ]


TOKEN = {"secretName": "token", "secretKey": "token"}
PARTITIONS = {
    "global": {
        "image": "hashicorp/consul-enterprise:2.0.3-ent",
        "enableConsulNamespaces": True,
        "adminPartitions": {"enabled": True},
    }
}
VAULT = ROOT / "examples" / "vault.yaml"
SECONDARY = ROOT / "examples" / "federation-secondary.yaml"
OPERATOR = "connect-inject-operator-read"


@pytest.mark.parametrize(
    ("layers", "acls", "expected"),
    [
        ([], {"createReplicationToken": True}, {"bootstrap", "acl-replication", OPERATOR}),
        ([], {"createReplicationToken": True, "replicationToken": TOKEN}, {"bootstrap", OPERATOR}),
        ([VAULT], {"createReplicationToken": True, "replicationToken": TOKEN}, {OPERATOR}),
        ([VAULT, PARTITIONS], {}, {"partitions", OPERATOR}),
        ([VAULT, PARTITIONS], {"partitionToken": TOKEN}, {OPERATOR}),
        # the Job is given the partition token only if it is in Vault
        ([PARTITIONS], {"partitionToken": TOKEN}, {"bootstrap", "partitions", OPERATOR}),
        ([PARTITIONS], {"replicationToken": TOKEN}, set()),
        ([SECONDARY], {}, set()),
    ],
)
def test_acl_job_creates_secrets_only_for_the_tokens_that_it_generates(layers, acls, expected):
    chart = chartgen.compile(
        [*layers, {"global": {"name": "c", "acls": {"manageSystemACLs": True, **acls}}}], strict=False
    )
    created = {secret.name for secret in chart.requirements().secrets if secret.owner == "job"}
    assert {name for name in created if name.endswith("-acl-token")} == {f"c-{name}-acl-token" for name in expected}


@pytest.mark.parametrize(("config", "can_be_new"), [("{}", True), ('{"retry_join_wan": ["10.0.0.1"]}', False)])
def test_gossip_key_is_not_generated_for_servers_that_join_others(config: str, can_be_new: bool) -> None:
    gossip = {"gossipEncryption": {"secretName": "gossip", "secretKey": "key"}}
    chart = chartgen.compile({"global": gossip, "server": {"extraConfig": config}})
    (secret,) = chart.requirements().prerequisite_secrets
    assert secret.can_be_new == can_be_new
