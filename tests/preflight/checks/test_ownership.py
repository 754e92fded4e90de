"""Checks of who owns existing objects and their fields."""

import pytest

from chartgen.preflight.checks import ownership, webhooks
from chartgen.preflight.cluster.snapshot import Unreadable
from tests.support.preflight import (
    make_helm_metadata,
    make_installation,
    make_object,
    make_pod_webhook,
    make_release,
    run_check,
)

OTHER_RELEASE = make_helm_metadata("old", "elsewhere")


@pytest.mark.parametrize(
    ("metadata", "status"),
    [
        (None, "failed"),
        (make_helm_metadata("consul", "elsewhere"), "failed"),
        ({"annotations": make_helm_metadata()["annotations"]}, "failed"),
        (make_helm_metadata(), "passed"),
    ],
)
def test_existing_object_must_belong_to_the_release(metadata: dict | None, status: str) -> None:
    live = make_object("Service", "consul-consul-dns", "consul", metadata=metadata)
    assert run_check(ownership.check_ownership, "{}", [live]).status == status


def test_hooks_and_deployed_objects_need_no_owner() -> None:
    hook = make_object("Job", "consul-consul-gateway-resources", "consul")
    assert hook["metadata"]["name"] in [job["metadata"]["name"] for job in make_installation().list_objects("Job")]
    assert run_check(ownership.check_ownership, "{}", [hook]).status == "passed"
    live = make_object("Service", "consul-consul-dns", "consul")
    assert run_check(ownership.check_ownership, make_installation(existing=make_release()), [live]).status == "passed"


def test_foreign_gateway_api_crds_are_added_to_the_existing_ones() -> None:
    gateways, routes = "gateways.gateway.networking.k8s.io", "httproutes.gateway.networking.k8s.io"
    live = [make_object("CustomResourceDefinition", name) for name in (gateways, routes)]
    (finding,) = run_check(ownership.check_ownership, f"global: {{crds: {{existing: {gateways}}}}}", live).findings
    assert finding.hint == f"set global.crds.existing: {gateways} {routes}"
    assert (
        run_check(ownership.check_ownership, f"global: {{crds: {{existing: {gateways} {routes}}}}}", live).status
        == "passed"
    )


@pytest.mark.parametrize(
    ("metadata", "is_installed", "manager"),
    [
        (OTHER_RELEASE, True, "Helm release old in namespace elsewhere"),
        ({"annotations": OTHER_RELEASE["annotations"]}, True, "Helm release old"),
        (OTHER_RELEASE, Unreadable("forbidden"), "may still exist"),
        ({"annotations": {"argocd.argoproj.io/tracking-id": "x"}}, False, "Argo CD"),
        ({"labels": {"app.kubernetes.io/instance": "mesh"}}, False, "application mesh"),
        ({**OTHER_RELEASE, "labels": {"helm.toolkit.fluxcd.io/name": "x"}}, False, "Flux"),
        ({"labels": {"addonmanager.kubernetes.io/mode": "Reconcile"}}, False, "add-on manager"),
        ({"labels": {"app.kubernetes.io/managed-by": "pulumi"}}, False, "pulumi"),
        ({"ownerReferences": [{"kind": "Mesh", "name": "main"}]}, False, "Mesh main"),
        (OTHER_RELEASE, False, ""),
        (None, False, ""),
    ],
)
def test_only_abandoned_objects_may_be_adopted_or_deleted(
    metadata: dict | None, is_installed: object, manager: str
) -> None:
    service = make_object("Service", "consul-consul-dns", "consul", metadata=metadata)
    injector = make_pod_webhook("old-connect-injector.consul.hashicorp.com", metadata=metadata)
    for check, live in ((ownership.check_ownership, service), (webhooks.check_other_injectors, injector)):
        (finding,) = run_check(check, "{}", [live], is_owner_installed=is_installed).findings
        assert manager in finding.message
        assert ("kubectl" in finding.hint) == (not manager)
