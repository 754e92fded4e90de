"""Checks of fields that someone changed with another tool than Helm."""

import copy
import json
from typing import Any

import pytest

from chartgen.preflight.checks import manual_changes, release
from chartgen.values import tree
from tests.support.preflight import make_helm_metadata, make_installation, make_object, make_release, run_check

LARGE = "server: {resources: {limits: {memory: 1024Mi}}}"


def make_edited_servers(memory: str, manager: str = "kubectl-set") -> dict:
    """Return the live StatefulSet after a field manager has set the memory limit."""
    (live,) = copy.deepcopy(make_installation().list_objects("StatefulSet"))
    live["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]["memory"] = memory
    container = {'k:{"name":"consul"}': {"f:resources": {"f:limits": {"f:memory": {}}}}}
    fields = {"f:spec": {"f:template": {"f:spec": {"f:containers": container}}}}
    live["metadata"].update(make_helm_metadata(), managedFields=[{"manager": manager, "fieldsV1": fields}])
    return live


def test_field_conflicts_only_if_another_manager_set_a_different_value() -> None:
    check, upgrade = (
        manual_changes.check_field_conflicts,
        make_installation(existing=make_release(uses_server_side_apply=True)),
    )
    (finding,) = run_check(check, upgrade, [make_edited_servers("400Mi")]).findings
    assert finding.severity == "error" and finding.message.endswith(
        'containers[consul].resources.limits.memory (live: "400Mi", chart: "200Mi")'
    )
    assert finding.hint.startswith('to keep these changes, set server.resources.limits.memory: "400Mi". ')
    same = upgrade.get_value("server.resources.limits.memory")
    for live in (make_edited_servers(same), make_edited_servers("400Mi", "helm")):
        assert run_check(check, upgrade, [live]).status == "passed"
    assert run_check(check, upgrade, forbidden=["StatefulSet"]).status == "not checked"
    assert run_check(check, make_installation(existing=make_release())) is None
    assert run_check(check, "{}", [make_edited_servers("400Mi")]).status == "warning"


def test_rollback_hint_forces_conflicts() -> None:
    busy = make_installation(existing=make_release(status="pending-upgrade", uses_server_side_apply=True))
    (finding,) = run_check(release.check_release_state, busy, [make_edited_servers("400Mi")]).findings
    assert finding.hint.command.endswith(" 1 --force-conflicts")


def check_client_side(live: dict, values: str = "{}", deployed: str = "{}") -> Any:
    installation = make_installation(values, existing=make_release(deployed))
    return run_check(manual_changes.check_reverted_changes, installation, [live])


def test_conflict_between_equal_amounts_is_explained_at_the_value() -> None:
    upgrade = make_installation(LARGE, existing=make_release(uses_server_side_apply=True))
    (finding,) = run_check(manual_changes.check_field_conflicts, upgrade, [make_edited_servers("1Gi")]).findings
    assert '(live: "1Gi", chart: "1024Mi"; Kubernetes compares the text' in finding.message
    assert finding.path == ("server", "resources", "limits", "memory") and finding.spans


def test_client_side_upgrade_warns_about_the_change_that_it_reverts() -> None:
    (finding,) = check_client_side(make_edited_servers("1Gi")).findings
    assert (finding.code, finding.severity) == ("manual-change-reverted", "warning")
    assert "kubectl-set changed StatefulSet/consul-consul-server" in finding.message
    assert finding.hint == 'to keep these changes, set server.resources.limits.memory: "1Gi"'
    check = manual_changes.check_reverted_changes
    assert run_check(check, make_installation(existing=make_release()), forbidden=["Service"]).status == "not checked"
    assert run_check(check, make_installation(existing=make_release(uses_server_side_apply=True))) is None
    assert run_check(check) is None


@pytest.mark.parametrize(
    ("manager", "values", "deployed"),
    [("kubectl-set", LARGE, "{}"), ("kubectl-set", "{}", LARGE), ("helm-controller", "{}", "{}")],
    ids=["the values have the change", "the release has the change", "Flux runs Helm"],
)
def test_intended_change_is_not_reported(manager: str, values: str, deployed: str) -> None:
    assert check_client_side(make_edited_servers("1Gi", manager), values, deployed).status == "passed"


def test_client_side_upgrade_keeps_changes_to_crds() -> None:
    live = copy.deepcopy(make_installation().list_objects("CustomResourceDefinition")[0])
    live["spec"]["versions"][0]["served"] = False
    entry = {"manager": "kubectl-edit", "fieldsV1": {"f:spec": {"f:versions": {}}}}
    live["metadata"].update(make_helm_metadata(), managedFields=[entry])
    assert check_client_side(live).status == "passed"


def test_live_value_that_may_be_secret_is_not_printed() -> None:
    values, live = "server: {extraEnvironmentVars: {UPSTREAM: first}}", make_edited_servers("200Mi")
    tree.get_value(live, ("spec", "template", "spec", "containers", 0, "env")).append(
        {"name": "UPSTREAM", "value": "Zq7secret"}
    )
    container = {'k:{"name":"consul"}': {"f:env": {'k:{"name":"UPSTREAM"}': {"f:value": {}}}}}
    live["metadata"]["managedFields"][0]["fieldsV1"]["f:spec"]["f:template"]["f:spec"]["f:containers"] = container
    (finding,) = check_client_side(live, values, values).findings
    assert finding.message.endswith("env[UPSTREAM].value") and "Zq7" not in str(finding)
    assert finding.hint.endswith("change server.extraEnvironmentVars.UPSTREAM")


@pytest.mark.parametrize("values", ["{}", "connectInject: {failurePolicy: Fail}"])
def test_value_is_named_only_for_the_field_that_it_produces(values: str) -> None:
    for is_named in (False, True):
        (live,) = copy.deepcopy(make_installation(values).list_objects("MutatingWebhookConfiguration"))
        pod_webhook = next(item for item in live["webhooks"] if item["rules"][0]["resources"] == ["pods"])
        webhook = pod_webhook if is_named else live["webhooks"][0]
        webhook["failurePolicy"] = "Ignore"
        fields = {"f:webhooks": {f"k:{json.dumps({'name': webhook['name']})}": {"f:failurePolicy": {}}}}
        live["metadata"].update(make_helm_metadata(), managedFields=[{"manager": "kubectl-patch", "fieldsV1": fields}])
        (finding,) = check_client_side(live, values, values).findings
        assert ("connectInject.failurePolicy" in finding.hint) == is_named
        assert bool(finding.path) == (is_named and values != "{}")


@pytest.mark.parametrize(
    ("component", "advice"),
    [
        ("mesh-gateway", "set meshGateway.autoscaling.enabled: true"),
        ("ingress-gateway", "set ingressGateways.defaults.autoscaling.enabled: true"),
        ("connect-injector", "remove spec.replicas with a patch"),
    ],
)
def test_autoscaler_is_named_instead_of_a_fixed_count(component: str, advice: str) -> None:
    values, name = "meshGateway: {enabled: true}\ningressGateways: {enabled: true}", f"consul-consul-{component}"
    installation = make_installation(values, existing=make_release(values))
    live = copy.deepcopy(
        next(data for data in installation.list_objects("Deployment") if data["metadata"]["name"] == name)
    )
    live["spec"]["replicas"] = 4
    entry = {"manager": "kube-controller-manager", "fieldsV1": {"f:spec": {"f:replicas": {}}}}
    live["metadata"].update(make_helm_metadata(), managedFields=[entry])
    kind = "HorizontalPodAutoscaler"
    autoscaler = make_object(kind, "mine", "consul", spec={"scaleTargetRef": {"kind": "Deployment", "name": name}})
    for forbidden, subject in (([], f"{kind}/mine"), ([kind], f"the {kind}")):
        check = manual_changes.check_reverted_changes
        (finding,) = run_check(check, installation, [live, autoscaler], forbidden=forbidden).findings
        assert f"{subject} changed" in finding.message and advice in finding.hint
