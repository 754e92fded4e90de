"""Live workloads and Consul resources before an upgrade."""

from typing import Any

import yaml

from chartgen.preflight.checks.mesh import check_mesh_resources, check_mesh_workloads, check_resource_sync
from tests.support.mesh import make_deployment, make_resource, make_service
from tests.support.preflight import make_installation, make_object, make_release, run_check

ACLS = "global: {acls: {manageSystemACLs: true}}"
PORTS = "          ports: [{name: a, containerPort: 80}, {name: b, containerPort: 81}]\n"


def make_live_objects(text: str) -> list[Any]:
    objects = [{**data, "metadata": {**data["metadata"], "namespace": "shop"}} for data in yaml.safe_load_all(text)]
    return [make_object("Namespace", "shop"), *objects]


def test_workloads_that_the_upgrade_breaks_are_named() -> None:
    already_broken = make_deployment("old", connect_service_upstreams="db") + make_service("old")
    text = make_deployment("web", account="other") + make_service("web") + make_deployment("api") + make_service("api")
    outcome = run_check(
        check_mesh_workloads, make_installation(ACLS, existing=make_release()), make_live_objects(text + already_broken)
    )
    assert outcome is not None and outcome.status == "failed"
    (finding,) = outcome.findings
    assert finding.code == "pod-account-mismatch" and "Deployment/web in namespace shop: " in finding.message


def test_new_consul_version_rejects_several_ports() -> None:
    names = [f"web{number}" for number in range(52)]
    objects = make_live_objects("".join(make_deployment(name) + PORTS + make_service(name) for name in names))
    outcome = run_check(check_mesh_workloads, make_installation(existing=make_release(consul="2.0")), objects)
    assert outcome is not None and {finding.code for finding in outcome.findings} == {"multiport-disabled"}
    assert len(outcome.findings) == 51 and "Deployment/web51 in namespace shop" in outcome.findings[-1].message


def test_unreadable_workloads_do_not_pass() -> None:
    outcome = run_check(check_mesh_workloads, make_installation(existing=make_release()), forbidden=["Deployment"])
    assert outcome is not None and outcome.status == "not checked"
    assert run_check(check_mesh_workloads) is None


def test_resource_that_the_new_values_do_not_allow_is_a_warning() -> None:
    objects = make_live_objects(make_resource("TerminatingGateway", "terminating-gateway", "{services: [{name: db}]}"))
    installation = make_installation(existing=make_release("terminatingGateways: {enabled: true}"))
    outcome = run_check(check_mesh_resources, installation, objects)
    assert outcome is not None and outcome.status == "warning"
    assert "TerminatingGateway/terminating-gateway" in outcome.findings[0].message


def test_resources_that_are_not_synced_are_named() -> None:
    text = "".join(
        f"{make_resource('ServiceDefaults', name)}status: {{conditions: [{{type: Synced, status: '{status}'}}]}}\n"
        for name, status in (("a", "True"), ("b", "False"), ("c", "Unknown"))
    )
    outcome = run_check(check_resource_sync, make_installation(existing=make_release()), make_live_objects(text))
    assert outcome is not None
    assert outcome.findings[0].message.endswith(
        ": ServiceDefaults/b in namespace shop, ServiceDefaults/c in namespace shop"
    )
