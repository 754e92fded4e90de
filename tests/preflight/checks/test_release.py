"""Checks of the Helm release's state and of permissions."""

import pytest

from chartgen.preflight.checks import release
from chartgen.preflight.cluster.helm_storage import HelmRelease
from chartgen.preflight.cluster.snapshot import Permission
from tests.support.preflight import make_installation, make_object, make_release, run_check


@pytest.mark.parametrize(
    ("fields", "status", "command"),
    [
        ({}, "passed", None),
        ({"status": "failed"}, "warning", "helm history consul --namespace consul"),
        ({"status": "pending-upgrade", "revision": 2}, "failed", "helm rollback consul --namespace consul 1"),
        (
            {"status": "pending-install", "deployed_revision": None},
            "failed",
            "helm uninstall consul --namespace consul",
        ),
        ({"status": "uninstalling"}, "failed", "helm uninstall consul --namespace consul"),
    ],
)
def test_unfinished_operation_blocks_the_release(fields: dict, status: str, command: str | None) -> None:
    outcome = run_check(release.check_release_state, make_installation(existing=make_release(**fields)))
    assert (outcome.status, next((finding.hint.command for finding in outcome.findings), None)) == (status, command)


def test_release_name_must_be_free_and_short() -> None:
    other = HelmRelease(chart_yaml={"name": "redis"}, objects=(make_object("Service", "redis", "consul"),))
    for installation in (make_installation(existing=other), make_installation(release="x" * 50)):
        (finding,) = run_check(release.check_release_state, installation).findings
        assert finding.code == "release-name-unusable"


def test_missing_permission_is_an_error_unless_the_user_is_read_only() -> None:
    (finding,) = run_check(release.check_permissions, forbidden=[Permission("create", "ClusterRole")]).findings
    assert (finding.severity, finding.message.rpartition(": ")[2]) == ("error", "create ClusterRole")
    writes = [item for item in release.check_permissions.reads(make_installation()) if item.verb not in ("get", "list")]
    assert run_check(release.check_permissions, forbidden=writes).status == "warning"


def test_creating_namespaces_is_needed_only_for_a_new_namespace() -> None:
    forbidden = [Permission("create", "Namespace")]
    for name, status in (("other", "failed"), ("consul", "passed")):
        assert (
            run_check(release.check_permissions, "{}", [make_object("Namespace", name)], forbidden=forbidden).status
            == status
        )
