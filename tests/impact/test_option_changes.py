"""A change that needs an operator or breaks a running cluster is reported, and is a major chart version."""

import json
from pathlib import Path
from typing import Any

import pytest

from tests.support.commands import run_chartgen

RUNNING = {
    "global": {"name": "consul", "tls": {"enabled": True}, "acls": {"manageSystemACLs": True}},
    "server": {"replicas": 3},
}
GOSSIP = "global.gossipEncryption.autoGenerate=true"
CLIENTS = "client.enabled=true"
EXTERNAL = "server.enabled=false,externalServers.enabled=true,externalServers.hosts[0]=a.example,insecure.yaml"
TOKEN = "global.acls.bootstrapToken.secretKey=token,global.acls.bootstrapToken.secretName"
VAULT = "insecure.yaml,vault.yaml"
VAULT_KEY = "global.gossipEncryption.secretKey=key,global.gossipEncryption.secretName"
VAULT_CA = "global.secretsBackend.vault.connectCA"
RETENTION = "server.persistentVolumeClaimRetentionPolicy"


def configure(**options: Any) -> dict[str, Any]:
    return {"server": {"extraConfig": json.dumps(options)}}


FILES = {
    "values.yaml": RUNNING,
    "insecure.yaml": {"global": {"tls": {"enabled": False}, "acls": {"manageSystemACLs": False}}},
    "vault.yaml": {"global": {"secretsBackend": {"vault": {"enabled": True, "consulServerRole": "server"}}}},
    "no-mesh.yaml": configure(connect=[{"enabled": False}]),
    "old-port.yaml": configure(retry_join=["consul-server.infra.svc:8301"]),
    "segment.yaml": configure(segment_limit=10),
    "read-replica.yaml": configure(read_replica=True),
    "mutual-tls.yaml": configure(tls={"https": {"verify_incoming": True}}),
    "tuning.yaml": configure(performance={"raft_multiplier": 1}, telemetry={"metrics_prefix": "mesh"}),
    "dns-port.yaml": configure(ports={"dns": -1}),
    "allow.yaml": configure(acl={"default_policy": "allow"}),
    "volume.yaml": {"server": {"extraVolumes": [{"type": "secret", "name": "more", "load": True}]}},
}


def compare(directory: Path, old: str, new: str, *flags: str) -> tuple[int, dict[str, Any]]:
    """Compare values.yaml with two sets of additions, failing on data loss."""
    for name, values in FILES.items():
        (directory / name).write_text(json.dumps(values))
    states = (f"values.yaml,{additions}".rstrip(",") for additions in (old, new))
    options = ("--namespace=infra", "--format=json", "--fail-on=loses-data", *flags)
    result = run_chartgen("diff", *states, *options, cwd=directory)
    answer = json.loads(result.stdout)
    assert "difference" in answer, answer["diagnostics"]
    return result.returncode, answer["difference"]


@pytest.mark.parametrize(
    ("old", "new", "subject"),
    [
        ("", "server.connect=false", "service mesh"),
        ("", "no-mesh.yaml", "service mesh"),
        ("", "server.ports.serflan.port=9301", "gossip port"),
        (CLIENTS, f"{CLIENTS},server.ports.serflan.port=9301", "gossip port"),
        ("", "read-replica.yaml", "server identity"),
        (EXTERNAL, f"{EXTERNAL},global.datacenter=dc2", "datacenter or partition"),
        (EXTERNAL, "insecure.yaml", "servers"),
        (VAULT, f"{VAULT},{VAULT_KEY}=gossip", "gossip encryption"),
        (f"{VAULT},{VAULT_KEY}=gossip", f"{VAULT},{VAULT_KEY}=other", "gossip key"),
    ],
)
def test_change_that_breaks_the_cluster_fails_the_gate(tmp_path: Path, old: str, new: str, subject: str) -> None:
    exit_code, difference = compare(tmp_path, old, new)
    assert (exit_code, difference["bump"]) == (1, "major")
    assert [advice["about"] for advice in difference["consul"]] == [subject]


@pytest.mark.parametrize(
    ("old", "new", "subject"),
    [
        ("", "old-port.yaml,server.ports.serflan.port=9301", "gossip port"),
        ("", f"{TOKEN}=mine", "ACL bootstrap token"),
        (f"{TOKEN}=mine", f"{TOKEN}=other", "ACL bootstrap token"),
        ("global.tls.httpsOnly=false", "", "agent ports"),
        ("", "server.exposeGossipAndRPCPorts=true", "agent addresses"),
        (CLIENTS, "", "client agents"),
        (CLIENTS, f"{CLIENTS},global.tls.enableAutoEncrypt=true", "auto-encrypt"),
        (CLIENTS, f"{CLIENTS},client.join[0]=other.example", "join addresses"),
        (EXTERNAL, f"{EXTERNAL},externalServers.grpcPort=9502", "connection to the servers"),
        ("", "connectInject.aclBindingRuleSelector=serviceaccount.name!=a", "ACL login"),
        ("", "connectInject.default=true", "mesh membership"),
        ("", "connectInject.k8sDenyNamespaces[0]=shop", "mesh membership"),
        (
            "dns.enabled=true",
            "dns.enabled=true,connectInject.transparentProxy.defaultEnabled=false",
            "transparent proxy",
        ),
        (
            VAULT,
            f"{VAULT},{VAULT_CA}.address=https://v,{VAULT_CA}.rootPKIPath=r,{VAULT_CA}.intermediatePKIPath=i",
            "mesh CA",
        ),
        (GOSSIP, f"volume.yaml,{GOSSIP}", "configuration in extraVolumes"),
        ("", "mutual-tls.yaml", "other agent options"),
        ("", "segment.yaml", "other agent options"),
    ],
)
def test_change_that_needs_an_operator_is_major(tmp_path: Path, old: str, new: str, subject: str) -> None:
    exit_code, difference = compare(tmp_path, old, new)
    assert (exit_code, difference["bump"]) == (0, "major")
    assert [advice["about"] for advice in difference["consul"]] == [subject]


@pytest.mark.parametrize(
    ("old", "new", "warning"),
    [
        ("", f"{RETENTION}.whenDeleted=Delete", "uninstalling the release"),
        ("", f"{RETENTION}.whenScaled=Delete", "scaling down"),
        ("server.exposeService.enabled=true", "", "lose their connections"),
        ("meshGateway.enabled=true", "meshGateway.enabled=true,meshGateway.service.port=8443", "old type or ports"),
    ],
)
def test_risky_object_change_is_major(tmp_path: Path, old: str, new: str, warning: str) -> None:
    _, difference = compare(tmp_path, old, new)
    assert difference["bump"] == "major"
    assert any(warning in effect["reason"] for change in difference["changes"] for effect in change["effects"])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (CLIENTS, f"{CLIENTS},tuning.yaml,global.logLevel=debug,global.recursors[0]=10.0.0.1,client.nodeMeta.a=b"),
        (
            CLIENTS,
            f"{CLIENTS},global.metrics.enabled=true,global.metrics.enableAgentMetrics=true,global.tls.verify=true",
        ),
        ("old-port.yaml", ""),
        (f"{RETENTION}.whenDeleted=Delete", ""),
    ],
)
def test_harmless_change_is_a_patch(tmp_path: Path, old: str, new: str) -> None:
    _, difference = compare(tmp_path, f"global.tls.httpsOnly=false,{old}", f"global.tls.httpsOnly=false,{new}")
    assert (difference["bump"], difference["consul"]) == ("patch", [])


@pytest.mark.parametrize("new", ["server.replicas=1", "global.datacenter=dc2"])
def test_second_installation_goes_to_another_kubernetes_cluster(tmp_path: Path, new: str) -> None:
    (advice,) = compare(tmp_path, "", new)[1]["consul"]
    assert "in another Kubernetes cluster" in " ".join(advice["steps"])


def test_renaming_servers_keeps_the_bootstrap_token_before_the_restore(tmp_path: Path) -> None:
    advice = compare(tmp_path, "", "global.name=mesh")[1]["consul"][0]
    steps = " ".join(advice["steps"])
    assert steps.index("global.acls.bootstrapToken") < steps.index("snapshot restore") < steps.index("log in again")


def test_runbook_command_has_the_build_options(tmp_path: Path) -> None:
    flags = ("--mirror", "registry.example/m", "--late", "global.logLevel")
    (advice,) = compare(tmp_path, "", "server.storage=20Gi", *flags)[1]["consul"]
    (command,) = advice["actions"][0]["commands"]
    assert "--late global.logLevel --mirror registry.example/m" in command


def test_procedure_stays_on_the_running_consul_version(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text(json.dumps(RUNNING))
    assert run_chartgen("build", "-f", "values.yaml", "--consul=2.0", cwd=tmp_path).returncode == 0
    states = ("charts/consul-0.1.0.tgz", "values.yaml,server.storageClass=fast")
    assert "1. Stay on Consul 2.0" in run_chartgen("diff", *states, "--consul=2.1", cwd=tmp_path).stdout


@pytest.mark.parametrize(
    ("old", "new", "subject", "text"),
    [
        # without transparent proxy, the DNS Service is disabled by default
        ("", "connectInject.transparentProxy.defaultEnabled=false", "other changes", "CoreDNS"),
        ("global.tls.verify=false", "dns-port.yaml", "agent ports", "ports.dns"),
        (f"allow.yaml,{TOKEN}=a", f"{TOKEN}=b", "ACL bootstrap token", "copy the existing bootstrap token"),
        ("", f"global.tls.httpsOnly=false,{GOSSIP}", "agent ports", "will open ports that are closed now"),
    ],
)
def test_advice_is_kept_next_to_another_procedure(tmp_path: Path, old: str, new: str, subject: str, text: str) -> None:
    advice = {item["about"]: json.dumps(item) for item in compare(tmp_path, old, new, "--lenient")[1]["consul"]}
    assert len(advice) > 1 and text in advice[subject]
