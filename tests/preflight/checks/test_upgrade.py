"""Checks before an upgrade."""

from dataclasses import replace
from typing import Any

import pytest

from chartgen.diff.text import format_diff
from chartgen.preflight.checks import upgrade
from tests.support.preflight import (
    make_helm_metadata,
    make_installation,
    make_object,
    make_snapshot,
    plan_upgrade,
    run_check,
)

RUNNING = "connectInject: {enabled: false}\nserver: {replicas: 3}\n"
RESTARTING = f"{RUNNING}global: {{logLevel: debug}}\n"
MESH = make_object("Mesh", "mesh", "apps", api_version="consul.hashicorp.com/v1alpha1")


def make_servers(ready: int = 3, updated: int = 3) -> dict[str, Any]:
    (servers,) = make_installation(RUNNING).list_objects("StatefulSet")
    return {**servers, "status": {"readyReplicas": ready, "updatedReplicas": updated}}


def test_harmful_upgrade_is_located_at_its_value() -> None:
    installation = plan_upgrade(RUNNING, RUNNING.replace("3}", "5, storage: 20Gi}"))
    (finding,) = run_check(upgrade.check_upgrade_impact, installation, [make_servers()]).findings
    assert (finding.code, finding.path, finding.spans[0].line) == ("upgrade-unsafe", ("server", "storage"), 2)
    assert run_check(upgrade.check_upgrade_impact, plan_upgrade(RUNNING, RESTARTING)).status == "passed"


@pytest.mark.parametrize("change", ["storageClass: fast", "storage: 20Gi"])
def test_immutable_change_is_accepted_after_the_statefulset_was_deleted(change: str) -> None:
    check, installation = upgrade.check_upgrade_impact, plan_upgrade(RUNNING, RUNNING.replace("3}", f"3, {change}}}"))
    assert run_check(check, installation, [make_servers()]).status == "failed"
    assert run_check(check, installation, forbidden=["StatefulSet"]).status == "failed"
    assert run_check(check, installation).status == "passed"


@pytest.mark.parametrize(("sizes", "patched"), [(("20Gi", "20Gi", "20Gi"), ""), (("20Gi", "10Gi", "20Gi"), "server-1")])
def test_only_the_remaining_resize_steps_are_shown(sizes: tuple[str, ...], patched: str) -> None:
    installation = plan_upgrade(RUNNING, RUNNING.replace("3}", "3, storage: 20Gi}"))
    prefix = "data-consul-consul-consul-"
    claims = [
        make_object(
            "PersistentVolumeClaim",
            f"{prefix}server-{number}",
            "consul",
            spec={"resources": {"requests": {"storage": size}}},
        )
        for number, size in enumerate(sizes)
    ]
    cluster = make_snapshot([upgrade.check_upgrade_impact], installation, claims)
    (advice,) = upgrade.refine_difference(installation, installation.difference, cluster).advice
    commands = [command.partition(" --namespace")[0] for step in advice.steps for command in step.commands]
    assert commands == [f"kubectl patch pvc {prefix}{patched}"] * bool(patched)
    assert ("only the upgrade remains" in advice.reason) == (not patched)


@pytest.mark.parametrize(
    ("change", "code", "severity"),
    [
        ("ui: {ingress: {enabled: true, hosts: [{host: ui.example.com}]}}", "upgrade-needs-review", "warning"),
        ("global: {domain: example}", "upgrade-needs-steps", "error"),
    ],
)
def test_only_real_steps_block_the_upgrade(change: str, code: str, severity: str) -> None:
    (finding,) = run_check(
        upgrade.check_manual_steps, plan_upgrade(RUNNING, RUNNING + change), [make_servers()]
    ).findings
    assert (finding.code, finding.severity) == (code, severity)


def test_servers_without_data_get_no_migration_steps() -> None:
    installation = plan_upgrade(RUNNING, RUNNING.replace("3}", "3, storageClass: fast}"))
    (finding,) = run_check(upgrade.check_upgrade_impact, installation, [make_servers()]).findings
    assert finding.message.endswith("They are empty, so you can reinstall")


def test_removing_two_servers_at_once_is_an_error() -> None:
    installation = plan_upgrade(RUNNING.replace("3", "5"), RUNNING)
    assert run_check(upgrade.check_upgrade_impact, installation, [make_servers()]).status == "failed"


def test_deleting_a_crd_is_an_error_only_if_objects_are_lost() -> None:
    installation = plan_upgrade("server: {replicas: 3}", RUNNING)
    (finding,) = run_check(upgrade.check_deleted_crds, installation, [MESH]).findings
    assert finding.message.endswith("apps/mesh") and finding.path == ("connectInject", "enabled")
    keep = {"annotations": {"helm.sh/resource-policy": "keep"}}
    kept = make_object("CustomResourceDefinition", "meshes.consul.hashicorp.com", metadata=keep)
    for objects in ([], [MESH, kept]):
        assert run_check(upgrade.check_deleted_crds, installation, objects).status == "passed"


def test_deleting_a_crd_is_unsafe_if_its_objects_are_unknown() -> None:
    installation, forbidden = plan_upgrade("server: {replicas: 3}", RUNNING), ["Mesh.consul.hashicorp.com"]
    assert run_check(upgrade.check_upgrade_impact, installation).status == "passed"
    assert run_check(upgrade.check_upgrade_impact, installation, forbidden=forbidden).status == "failed"


@pytest.mark.parametrize(
    ("values", "ready", "updated", "status"),
    [
        (RESTARTING, 3, 3, "passed"),
        (RESTARTING, 2, 3, "failed"),
        (RESTARTING, 0, 3, "warning"),
        (RUNNING, 2, 3, "warning"),
        (RESTARTING, 3, 1, "failed"),
        (RUNNING, 3, 1, "passed"),
    ],
)
def test_servers_must_be_settled_before_a_restart(values: str, ready: int, updated: int, status: str) -> None:
    objects = [make_servers(ready, updated)]
    assert run_check(upgrade.check_server_health, plan_upgrade(RUNNING, values), objects).status == status


@pytest.mark.parametrize(("tag", "status"), [("1.21.5", "failed"), ("2.9.0", "failed"), ("2.0.1", "passed")])
def test_upgrade_path_starts_at_the_image_that_really_runs(tag: str, status: str) -> None:
    servers = make_servers()
    spec = {"containers": [{"name": "consul", "image": f"hashicorp/consul:{tag}"}]}
    pod = make_object("Pod", "server-0", "consul", metadata=servers["spec"]["template"]["metadata"], spec=spec)
    assert run_check(upgrade.check_running_version, plan_upgrade(RUNNING, RUNNING), [servers, pod]).status == status


@pytest.mark.parametrize(
    ("replicas", "manager", "is_server_side", "is_reset"),
    [(2, "kube-controller-manager", True, False), (2, "helm", True, True), (1, "kube-controller-manager", False, True)],
)
def test_autoscaler_takeover_follows_the_live_count(
    replicas: int, manager: str, is_server_side: bool, is_reset: bool
) -> None:
    old = f"meshGateway: {{enabled: true, replicas: {replicas}}}"
    planned = plan_upgrade(old, old.replace("}", ", autoscaling: {enabled: true}}"))
    installation = replace(planned, stored_release=planned.existing._replace(uses_server_side_apply=is_server_side))
    metadata = {
        **make_helm_metadata(),
        "managedFields": [{"manager": manager, "fieldsV1": {"f:spec": {"f:replicas": {}}}}],
    }
    live = make_object("Deployment", "consul-consul-mesh-gateway", "consul", metadata=metadata, spec={"replicas": 4})
    errors = [
        item
        for item in run_check(upgrade.check_manual_steps, installation, [live]).findings
        if item.severity == "error"
    ]
    assert len(errors) == is_reset
    cluster = make_snapshot([upgrade.check_manual_steps], installation, [live])
    assert "→ 1" not in format_diff(upgrade.refine_difference(installation, installation.difference, cluster))
    assert all("from 4 pods" in error.message and "second field manager" in error.hint for error in errors)


@pytest.mark.parametrize(("change", "subjects"), [(", storageClass: fast", ["storage"]), ("", [])])
def test_servers_that_never_started_get_no_quorum_procedure(change: str, subjects: list[str]) -> None:
    installation = plan_upgrade(RUNNING.replace("3", "5"), RUNNING.replace("3", f"3{change}"))

    def list_subjects(phase: str, **options: Any) -> list[str]:
        claim = make_object(
            "PersistentVolumeClaim", "data-consul-consul-consul-server-4", "consul", status={"phase": phase}
        )
        cluster = make_snapshot([upgrade.check_upgrade_impact], installation, [make_servers(0), claim], **options)
        return [item.about for item in upgrade.refine_difference(installation, installation.difference, cluster).advice]

    assert list_subjects("Pending") == subjects
    assert "number of servers" in list_subjects("Bound")
    assert "number of servers" in list_subjects("Pending", forbidden=["PersistentVolumeClaim"])


def test_version_upgrade_omits_what_preflight_checks() -> None:
    values = "global: {acls: {manageSystemACLs: true}}"
    installation = plan_upgrade(values, values, "2.0")
    cluster = make_snapshot([upgrade.check_manual_steps], installation)
    preview = format_diff(upgrade.refine_difference(installation, installation.difference, cluster))
    for step in ("Linux 5.2", "kubectl version"):
        assert step in format_diff(installation.difference) and step not in preview
    assert "CRDs (changed)" in preview and "openAPIV3Schema" not in preview
    assert not any(".. " in item.summary for item in installation.difference.advice)


@pytest.mark.parametrize("details", [False, True])
def test_preview_names_no_option_of_diff(details: bool) -> None:
    old, new = (RUNNING.replace("3}", f"3, extraConfig: '{{\"log_json\":{space}true}}'}}") for space in ("", "  "))
    difference = plan_upgrade(old, new).difference
    assert "--spelling" in format_diff(difference, details=details)
    assert "--spelling" not in format_diff(difference, details=details, has_diff_options=False)
