"""A generated CA or gossip key whose Secret is gone."""

import pytest

from chartgen.preflight.checks.generated_secrets import check_lost_secrets
from tests.support.preflight import make_installation, make_release, run_check
from tests.support.storage import make_secret

PLAIN = "global: {name: consul}"
GENERATED = "global: {name: consul, tls: {enabled: true}, gossipEncryption: {autoGenerate: true}}"
CERTIFICATE, KEY, GOSSIP = "consul-ca-cert", "consul-ca-key", "consul-gossip-encryption-key"


def check_upgrade(running, secrets):
    release = make_release(running)
    installation = make_installation(GENERATED, existing=release)
    return run_check(check_lost_secrets, installation, [*release.objects, *map(make_secret, secrets)]).findings


@pytest.mark.parametrize(
    ("secrets", "lost"),
    [
        ([CERTIFICATE, KEY, GOSSIP], []),
        ([GOSSIP], ["global.tls.enabled"]),
        ([KEY, GOSSIP], []),
        ([CERTIFICATE, KEY], ["global.gossipEncryption.autoGenerate"]),
    ],
)
def test_secret_that_the_running_servers_use_must_exist(secrets, lost):
    assert [".".join(finding.path) for finding in check_upgrade(GENERATED, secrets)] == lost


def test_first_generation_is_no_loss():
    assert run_check(check_lost_secrets, GENERATED).status == "passed"
    assert check_upgrade(PLAIN, []) == ()


def test_hint_restores_the_gossip_key_instead_of_generating_one():
    (finding,) = check_upgrade(GENERATED, [CERTIFICATE, KEY])
    assert finding.hint.command.endswith(f"{GOSSIP} --namespace consul --from-file=key=gossip.key")
