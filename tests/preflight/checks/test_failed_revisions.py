"""Checks of what a failed revision leaves in the cluster."""

from typing import Any

import pytest

from chartgen.preflight.checks.failed_revisions import check_failed_revisions
from chartgen.preflight.cluster.helm_storage import FailedRevision
from chartgen.preflight.cluster.surviving_fields import find_surviving_fields
from tests.support.preflight import make_installation, make_object, make_release, run_check

SELECTOR = "server: {nodeSelector: 'pool: consul'}"
DNS_PROXY = "dns: {proxy: {enabled: true}}"
ROLLBACK = "helm rollback consul --namespace consul 1"


def check_after(*failed: str, new: str = "{}", live: str = "", forbidden: Any = (), **fields: Any) -> Any:
    """Check an upgrade of a default release, after upgrades to the `failed` values. The first of them is live."""
    is_server_side = fields.get("uses_server_side_apply", False)
    revisions = [FailedRevision(n, make_release(values).objects, is_server_side) for n, values in enumerate(failed, 2)]
    fields = {"status": "failed", "revision": len(failed) + 1, "failed_revisions": tuple(revisions[::-1]), **fields}
    installation = make_installation(new, existing=make_release(**fields))
    return run_check(check_failed_revisions, installation, make_release(live or failed[0]).objects, forbidden=forbidden)


@pytest.mark.parametrize(
    ("values", "name"),
    [
        (SELECTOR, "StatefulSet/consul-consul-server spec.template.spec.nodeSelector"),
        ("server: {extraEnvironmentVars: {A: b}}", "containers[consul].env[A]"),
        ("connectInject: {nodeSelector: 'pool: consul'}", "connect-injector spec.template.spec.nodeSelector"),
    ],
)
def test_field_of_a_failed_revision_needs_a_rollback(values: str, name: str) -> None:
    (finding,) = check_after(values).findings
    assert (finding.severity, finding.hint.command) == ("error", ROLLBACK) and name in finding.message
    assert check_after(values, live="{}", forbidden=["StatefulSet", "Deployment"]).status == "failed"
    for harmless in ({"new": values}, {"live": "{}"}, {"uses_server_side_apply": True}):
        assert check_after(values, **harmless).status == "passed"


def test_changed_field_is_reset_but_another_map_key_survives() -> None:
    assert check_after("server: {resources: {limits: {memory: 1Gi}}}").status == "passed"
    (finding,) = check_after(SELECTOR, new="server: {nodeSelector: 'disk: ssd'}").findings
    assert finding.message.endswith("nodeSelector.pool")


def test_added_object_survives_server_side_apply_too() -> None:
    (finding,) = check_after(DNS_PROXY, uses_server_side_apply=True).findings
    assert "Deployment/consul-consul-dns-proxy" in finding.message


@pytest.mark.parametrize(
    ("failed", "fields"),
    [
        ((SELECTOR, "{}"), {}),
        ((SELECTOR, "{}"), {"status": "pending-upgrade"}),
        ((SELECTOR,), {"deployed_revision": None}),
        (("server: {nodeSelector: 'pool: consul', replicas: 5}",), {}),
    ],
    ids=["earlier failure", "failure before an interruption", "never deployed", "rollback loses quorum"],
)
def test_useless_or_harmful_rollback_is_not_suggested(failed: tuple[str, ...], fields: dict) -> None:
    (finding,) = check_after(*failed, **fields).findings
    assert "nodeSelector" in finding.message and "helm rollback" not in finding.hint


def test_changed_field_of_a_custom_resource_survives() -> None:
    old, failed = (make_object("Mesh", "a", api_version="example.com/v1", spec={"size": size}) for size in (1, 2))
    assert [*map(str, find_surviving_fields(failed, old, old))] == ["spec.size"]
