"""PVCs and Secrets that an earlier installation left behind."""

import pytest

from chartgen.preflight.checks import leftovers
from tests.support.paths import ROOT
from tests.support.preflight import make_installation, make_object, make_release, run_check
from tests.support.storage import CLAIMS, make_claim, make_class, make_secret, make_volume

PLAIN = "global: {name: consul}"
ACLS = "global: {name: consul, acls: {manageSystemACLs: true}}"
TOKEN = make_secret("consul-bootstrap-acl-token", {"token": b"old"})
OTHER_TOKEN = make_secret("consul-connect-inject-operator-read-acl-token", {"token": b"old"})
DATA, DEFAULT_CLASS = make_claim(CLAIMS[0]), make_class("standard", is_default=True)


def test_old_data_is_a_warning_whose_hint_also_deletes_the_tokens():
    (finding,) = run_check(leftovers.check_leftover_data, ACLS, [DATA]).findings
    assert finding.severity == "warning"
    assert "permanently deletes all Consul data" in finding.hint
    assert (
        f"{CLAIMS[0]} --namespace consul && kubectl delete secrets consul-bootstrap-acl-token" in finding.hint.command
    )


def test_unbound_pvc_is_not_data():
    assert run_check(leftovers.check_leftover_data, PLAIN, [make_claim(CLAIMS[0], "Pending")]).status == "passed"


def test_scale_up_reports_only_the_pvcs_of_added_servers():
    release = make_release(PLAIN)
    installation = make_installation(PLAIN + "\nserver: {replicas: 3}", existing=release)
    assert not run_check(leftovers.check_leftover_data, installation, [*release.objects, DATA]).findings
    objects = [*release.objects, DATA, make_claim(CLAIMS[2])]
    (finding,) = run_check(leftovers.check_leftover_data, installation, objects).findings
    assert finding.hint.command == f"kubectl delete persistentvolumeclaims {CLAIMS[2]} --namespace consul"


def test_old_data_without_its_gossip_key_is_reported():
    values = "global: {name: consul, gossipEncryption: {autoGenerate: true}}"
    assert "old gossip key" in run_check(leftovers.check_leftover_data, values, [DATA]).findings[-1].message


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([], []),
        ([DATA, TOKEN], []),
        ([DATA], [("bootstrap-token-missing", "warning")]),
        ([DEFAULT_CLASS, TOKEN], [("leftover-acl-token", "error")]),
        ([DEFAULT_CLASS, OTHER_TOKEN], [("leftover-acl-token", "warning")]),
        ([make_volume("retained"), TOKEN], [("leftover-acl-token", "warning")]),
    ],
)
def test_tokens_and_data_belong_together(objects, expected):
    outcome = run_check(leftovers.check_acl_tokens, ACLS, objects)
    assert [(finding.code, finding.severity) for finding in outcome.findings] == expected


def test_hint_deletes_every_stale_token():
    (finding,) = run_check(leftovers.check_acl_tokens, ACLS, [DEFAULT_CLASS, TOKEN, OTHER_TOKEN]).findings
    assert all(secret["metadata"]["name"] in finding.hint.command for secret in (TOKEN, OTHER_TOKEN))


@pytest.mark.parametrize(("running", "status"), [(PLAIN, "passed"), (ACLS, "warning")])
def test_upgrade_needs_the_token_only_if_acls_are_already_enabled(running, status):
    installation = make_installation(ACLS, existing=make_release(running))
    assert run_check(leftovers.check_acl_tokens, installation, [DATA]).status == status


def test_secondary_datacenter_has_no_bootstrap_token():
    values = (ROOT / "examples/federation-secondary.yaml").read_text("utf-8")
    assert run_check(leftovers.check_acl_tokens, values, [DATA]) is None


def test_unreadable_pvcs_never_lead_to_deleting_a_token():
    outcome = run_check(leftovers.check_acl_tokens, ACLS, [TOKEN], forbidden=["PersistentVolumeClaim"])
    assert (outcome.status, outcome.findings) == ("not checked", ())


def test_leftover_data_includes_the_pvcs_of_surplus_servers() -> None:
    names = [f"data-consul-consul-consul-server-{ordinal}" for ordinal in range(5)]
    claims = [make_object("PersistentVolumeClaim", name, "consul", status={"phase": "Bound"}) for name in names]
    (finding,) = run_check(leftovers.check_leftover_data, "server: {replicas: 3}", claims).findings
    assert " ".join(names) in finding.hint.command and "up to 5" in finding.hint
