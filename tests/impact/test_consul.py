"""The advice of `diff` for changes that affect a Consul cluster."""

import json
import shlex
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from chartgen.cli.commands import cli

ACLS = "global.acls.manageSystemACLs=true"
TLS = "global.tls.enabled=true"
NO_MESH = "connectInject.enabled=false"
FILES = {
    "values.yaml": {"global": {"name": "consul"}, "server": {"replicas": 3, "storage": "20Gi"}},
    "allow.yaml": {"server": {"extraConfig": '{"acl": {"default_policy": "allow"}}'}},
    "moved.yaml": {"server": {"extraConfig": '{"data_dir": "/tmp/consul"}'}},
    "unmoved.yaml": {"server": {"extraConfig": '{"data_dir": "/consul/data/"}'}},
    "deny.yaml": {"server": {"extraConfig": '{"default_intention_policy": "deny"}'}},
}


@pytest.fixture(autouse=True)
def _write_values(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name, values in FILES.items():
        Path(name).write_text(json.dumps(values))


def run(*arguments: str) -> str:
    result = CliRunner().invoke(cli, arguments)
    assert result.exit_code == 0, result.output
    return result.stdout


def compare(old: str, new: str) -> dict[str, Any]:
    """Compare values.yaml with two sets of additions."""
    states = (f"values.yaml,{additions}".rstrip(",") for additions in (old, new))
    return dict(json.loads(run("diff", *states, "--namespace", "infra", "--format", "json"))["difference"])


def describe_version_change(old: str, new: str, *assignments: str) -> str:
    flags = [f"--set={assignment}" for assignment in assignments]
    run("build", "-f", "values.yaml", "--consul", old, "--version", "1.0.0", "--folder", "none")
    return run("diff", "charts/consul-1.0.0.tgz", "values.yaml", "--consul", new, "--namespace", "infra", *flags)


@pytest.mark.parametrize(
    ("old", "new", "warning"),
    [
        (f"allow.yaml,{ACLS}", ACLS, "calls without an intention will be denied"),
        ("", "deny.yaml", "calls without an intention will be denied"),
        ("", f"allow.yaml,{ACLS}", "Restart the mesh workloads"),
        ("", f"{TLS},global.tls.verify=false", "Omit --wait"),
        ("server.replicas=1", f"server.replicas=1,{TLS}", "Restart the mesh workloads"),
        ("server.replicas=1", "", "Disable automatic rollbacks"),
        ("", "server.replicas=4", "Disable automatic rollbacks"),
        ("", "server.replicas=5", "Disable automatic rollbacks"),
        ("", "connectInject.multiportServiceRegistration.conversionStrategy=TRANSLATE", "back to NONE"),
        ("", "global.generateManifests=true", "disable global.generateManifests"),
        ("", "global.image=hashicorp/consul:2.1.0", "Save a snapshot"),
    ],
)
def test_step_that_needs_an_operator_is_major_and_keeps_its_warning(old: str, new: str, warning: str) -> None:
    difference = compare(old, new)
    (advice,) = difference["consul"]
    assert (difference["consequence"], difference["bump"]) == ("restarts", "major")
    assert warning in " ".join(advice["steps"])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("", "server.replicas=1"),
        ("server.replicas=2", "server.replicas=1"),
        ("server.replicas=1", "server.replicas=1,server.storage=5Gi"),
        (TLS, f"{TLS},global.domain=example"),
    ],
)
def test_change_without_a_safe_procedure_says_so(old: str, new: str) -> None:
    (advice,) = compare(f"{NO_MESH},{old}".rstrip(","), f"{NO_MESH},{new}")["consul"]
    assert "no safe way" in advice["reason"]
    assert not any(action["edits"] for action in advice["actions"])


@pytest.mark.parametrize(("old", "new"), [("", "moved.yaml"), ("moved.yaml", "")])
def test_moving_the_data_directory_loses_data(old: str, new: str) -> None:
    difference = compare(old, new)
    assert (difference["consequence"], difference["bump"]) == ("loses-data", "major")
    assert [advice["about"] for advice in difference["consul"]] == ["data directory"]


def test_spelling_out_the_data_directory_is_harmless() -> None:
    assert compare(NO_MESH, f"unmoved.yaml,{NO_MESH}")["consul"] == []


def test_adding_crds_is_major_because_a_rollback_deletes_them() -> None:
    run("build", "-f", "values.yaml", "--set", NO_MESH)
    output = run("build", "-f", "values.yaml")
    assert "consul 1.0.0" in output and "a rollback will delete this object and lose data" in output
    difference = compare(NO_MESH, "")
    assert difference["bump"] == "major" and difference["consequence"] not in ("refused", "loses-data")


def test_first_installation_has_no_rollback_warning() -> None:
    result = CliRunner().invoke(cli, ["diff", "-", "values.yaml"], input="")
    assert "added" in result.stdout and "rollback" not in result.stdout


def test_shrinking_a_volume_replaces_it_instead_of_expanding_it() -> None:
    (advice,) = compare(NO_MESH, f"{NO_MESH},server.storage=5Gi")["consul"]
    assert "cannot shrink" in advice["reason"]
    assert "kubectl delete pvc data-infra-consul-server-$N" in advice["steps"][-1]


@pytest.mark.parametrize(
    ("old", "new", "runbook"),
    [
        (
            "global.gossipEncryption.autoGenerate=true",
            "global.gossipEncryption.secretName=a,global.gossipEncryption.secretKey=b",
            "rotate-gossip",
        ),
        (
            TLS,
            f"{TLS},"
            + ",".join(
                f"global.tls.{pair}.{key}=a" for pair in ("caCert", "caKey") for key in ("secretName", "secretKey")
            ),
            "rotate-ca",
        ),
        (NO_MESH, TLS, "enable-tls"),
        (NO_MESH, ACLS, "enable-acls"),
        (NO_MESH, "server.storage=50Gi", "resize-storage"),
    ],
)
def test_runbook_command_works(old: str, new: str, runbook: str) -> None:
    (advice,) = compare(f"{NO_MESH},{old}", f"{NO_MESH},{new}")["consul"]
    (command,) = advice["actions"][0]["commands"]
    assert command.startswith(f"chartgen runbook {runbook} ")
    assert "--namespace infra" in run(*shlex.split(command)[1:])


def test_second_runbook_waits_for_the_first() -> None:
    first, second = compare(NO_MESH, f"{NO_MESH},{TLS},{ACLS}")["consul"]
    assert [len(advice["actions"][0]["commands"]) for advice in (first, second)] == [1, 0]


def test_enabling_peering_is_not_a_tls_change_for_client_agents() -> None:
    running = f"{TLS},client.enabled=true,meshGateway.enabled=true"
    advice = compare(running, f"{running},global.peering.enabled=true")["consul"]
    assert [item["about"] for item in advice] == ["other changes"]


def test_renamed_deployment_names_its_replacement() -> None:
    changes = {(change["kind"], change["name"]): change for change in compare("", "global.name=mesh")["changes"]}
    (effect,) = changes["Deployment", "consul-webhook-cert-manager"]["effects"]
    assert effect["reason"] == "its pods will stop, and Deployment/mesh-webhook-cert-manager will replace them"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "assignments", "expected"),
    [
        (
            "2.0",
            "2.1",
            ["global.installK8sNetworkingCRDs=false", "global.crds.existing=tcproutes.gateway.networking.k8s.io"],
            "TCPRoute CRD serves v1",
        ),
        (
            "2.0",
            "2.1",
            ["global.argocd.enabled=true", "connectInject.multiportServiceRegistration.conversionStrategy=TRANSLATE"],
            "no effect with Argo CD",
        ),
        ("2.0", "2.1", [], "without the negation"),
        ("2.1", "2.0", [], "without the negation"),
        (
            "1.21",
            "2.0",
            ["global.openshift.enabled=true", "connectInject.cni.enabled=true", "connectInject.cni.multus=true"],
            "migrate Gateways",
        ),
        ("1.21", "2.0", ["terminatingGateways.enabled=true"], "through SDS"),
    ],
)
def test_version_change_lists_the_steps_of_its_guide(old: str, new: str, assignments: list[str], expected: str) -> None:
    assert expected in describe_version_change(old, new, *assignments)


def test_registry_name_does_not_make_an_image_enterprise() -> None:
    advice = describe_version_change("1.21", "2.0", "global.image=ecr.eu-central-1.example/enterprise/consul:2.0.4")
    assert "before the upgrade to Consul 2.0" in advice
    assert "license" not in advice and "multiport services" not in advice


def test_consul_1_22_points_to_its_upgrade_path() -> None:
    result = CliRunner().invoke(cli, ["build", "-f", "values.yaml", "--consul", "1.22"])
    assert result.exit_code == 2
    assert "use --consul 2.0" in result.stderr
