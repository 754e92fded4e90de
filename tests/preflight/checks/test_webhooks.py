"""Checks of other injectors, dead webhooks and the Vault Agent Injector."""

from typing import Any

import pytest

from chartgen.preflight.checks import webhooks
from tests.support.paths import ROOT
from tests.support.preflight import make_helm_metadata, make_object, make_pod_webhook, run_check

INJECTOR = "old-connect-injector.consul.hashicorp.com"
ONLY_MESH = {"matchLabels": {"mesh": "true"}}
SERVICE = make_object("Service", "backend", "default", spec={"selector": {"app": "backend"}})


def make_backend(is_ready: bool) -> dict[str, Any]:
    status = {"conditions": [{"type": "Ready", "status": str(is_ready)}]}
    return make_object("Pod", "backend", "default", metadata={"labels": {"app": "backend"}}, status=status)


@pytest.mark.parametrize(
    ("name", "owner", "status"),
    [(INJECTOR, "old", "failed"), (INJECTOR, "consul", "passed"), ("policy.example.com", "old", "passed")],
)
def test_only_one_release_may_have_an_injector(name: str, owner: str, status: str) -> None:
    live = make_pod_webhook(name, metadata=make_helm_metadata(owner))
    assert run_check(webhooks.check_other_injectors, "{}", [live]).status == status


@pytest.mark.parametrize(
    ("objects", "status"),
    [
        ([make_pod_webhook()], "failed"),
        ([make_pod_webhook(kind="ValidatingWebhookConfiguration")], "failed"),
        ([make_pod_webhook(), SERVICE, make_backend(is_ready=False)], "failed"),
        ([make_pod_webhook(), SERVICE, make_backend(is_ready=True)], "passed"),
        ([make_pod_webhook(failurePolicy="Ignore")], "passed"),
        ([make_pod_webhook(namespaceSelector=ONLY_MESH)], "passed"),
        ([make_pod_webhook(objectSelector=ONLY_MESH)], "passed"),
        ([make_pod_webhook(INJECTOR, namespaceSelector=ONLY_MESH)], "failed"),
    ],
)
def test_webhook_that_rejects_pods_needs_a_backend(objects: list, status: str) -> None:
    assert run_check(webhooks.check_webhook_backends, "{}", objects).status == status


def test_vault_injector_must_cover_the_namespace() -> None:
    values = (ROOT / "examples" / "vault.yaml").read_text(encoding="utf-8")
    selective = make_pod_webhook("vault.hashicorp.com", namespaceSelector=ONLY_MESH)
    labeled = make_object("Namespace", "consul", metadata={"labels": {"mesh": "true"}})
    clusters = ([], [selective], [selective, labeled], [make_pod_webhook("vault.hashicorp.com")])
    statuses = [run_check(webhooks.check_vault_injector, values, objects).status for objects in clusters]
    assert statuses == ["failed", "failed", "passed", "passed"]
    assert run_check(webhooks.check_vault_injector) is None
