"""Check that a Job will not replace a lost CA or gossip key under running servers."""

from collections.abc import Iterator

from chartgen.chart.requirements import RequiredKey, SecretRequirement, secrets
from chartgen.chart.requirements.commands import format_create_command
from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import Snapshot
from chartgen.preflight.installation import Installation
from chartgen.preflight.secrets.secret_data import (
    find_generated_secret,
    get_live_secret,
    is_used_by_live_servers,
    list_secret_queries,
)

_CODE = "generated-secret-missing"
_CA_CERTIFICATE, _CA_KEY, _GOSSIP_KEY = "ca-cert", "ca-key", "gossip-encryption-key"


def _generates_keys(installation: Installation) -> bool:
    return any(find_generated_secret(installation, suffix) for suffix in (_CA_CERTIFICATE, _GOSSIP_KEY))


@check("No generated CA or gossip key is lost", reads=list_secret_queries, applies=_generates_keys)
def check_lost_secrets(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report a generated Secret that the running servers use, and that no longer exists."""

    def find_lost(suffix: str) -> SecretRequirement | None:
        secret = find_generated_secret(installation, suffix)
        if secret and is_used_by_live_servers(secret, installation, cluster) and not get_live_secret(secret, cluster):
            return secret
        return None

    ca_key = find_generated_secret(installation, _CA_KEY)
    # `check_generated_ca` reports half of a CA
    if (ca := find_lost(_CA_CERTIFICATE)) and ca_key and not get_live_secret(ca_key, cluster):
        message = (
            f"Secrets {ca.name} and {ca_key.name} are gone, so the Job will generate a new CA, "
            "which the running servers do not trust"
        )
        hint = (
            "restore both Secrets from a backup. Without a backup, plan an outage: pass "
            f"--ignore {_CODE}, upgrade, and then restart all servers at once, the release's other pods and all mesh pods"
        )
        yield installation.locate_value("global.tls.enabled").report(_CODE, message, hint=hint)
    if gossip := find_lost(_GOSSIP_KEY):
        message = (
            f"Secret {gossip.name} is gone, so the Job will generate a new gossip key, "
            "with which new agents cannot join the running servers"
        )
        restored = gossip._replace(keys=(RequiredKey("key", secrets.GOSSIP_KEY),), can_be_new=False)
        hint = suggest_command(
            format_create_command(restored, cluster.kubectl),
            "save the key that `consul keyring -list-primary` prints as gossip.key, and run ",
        )
        yield installation.locate_value("global.gossipEncryption.autoGenerate").report(_CODE, message, hint=hint)
