"""Check the PVCs and generated Secrets that an earlier installation left behind. They only work together."""

import re
from collections.abc import Iterator

from chartgen.chart.requirements import RequiredKey, Volume
from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.findings.words import join_words
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.preflight.secrets.secret_data import (
    SecretEntry,
    find_generated_secret,
    get_live_secret,
    list_secret_queries,
)
from chartgen.preflight.storage.server_data import find_server_volume, list_bound_claims
from chartgen.preflight.storage.volume_binding import predict_bindings


def _list_generated_tokens(installation: Installation) -> list[str]:
    """Return the names of the Secrets in which the ACL Job stores tokens for the chart's own servers."""
    secrets = installation.requirements.secrets if find_server_volume(installation) else ()
    return [secret.name for secret in secrets if secret.owner == "job" and secret.name.endswith("-acl-token")]


def _find_bootstrap_token(installation: Installation) -> SecretEntry | None:
    """Return where the ACL Job stores the bootstrap token, or None if it does not bootstrap ACLs."""
    secret = find_generated_secret(installation, "bootstrap-acl-token")
    return SecretEntry(secret, RequiredKey("token")) if secret is not None else None


@check("No data is left from earlier servers", reads=list_secret_queries, applies=find_server_volume)
def check_leftover_data(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Warn about PVCs that new servers will reuse, at an install or when the number of servers grows."""
    volume = find_server_volume(installation)
    if volume is None or not (claims := list_bound_claims(volume, cluster)):
        return
    live = cluster.get_object("StatefulSet", volume.name, volume.namespace)
    if live is not None:
        if removed := [name for name in claims if name in volume.claims[live["spec"].get("replicas", 1) :]]:
            message = f"the added servers will start with the data of servers that were removed: {join_words(removed)}"
            advice = (
                "the running servers have the current data. To delete the old PVCs and their data permanently, run "
            )
            hint = suggest_command(_format_deletion("persistentvolumeclaims", removed, volume, cluster), advice)
            yield installation.locate_value("server.replicas").report("leftover-data", message, hint=hint)
    elif installation.existing is None:
        all_claims = list_bound_claims(_include_higher_ordinals(volume, cluster), cluster)
        message = f"the servers will start with the data of an earlier installation, in {join_words(all_claims)}"
        command = _format_deletion("persistentvolumeclaims", all_claims, volume, cluster)
        if tokens := _list_generated_tokens(installation):
            command += f" && {_format_deletion('secrets', tokens, volume, cluster)} --ignore-not-found"
        keep = "install as planned"
        if all_claims != claims:
            keep = f"install as many servers as last ran (up to {len(all_claims)}), because fewer may lack a quorum"
        advice = f"to keep the data, {keep}. To start empty, which permanently deletes all Consul data, run "
        yield installation.locate_value("server").report(
            "leftover-data", message, hint=suggest_command(command, advice)
        )
    gossip_key = find_generated_secret(installation, "gossip-encryption-key")
    if gossip_key is not None and live is None and get_live_secret(gossip_key, cluster) is None:
        message = f"the servers' data may hold an old gossip key, but the Job will generate a new {gossip_key.name}"
        advice = (
            "if the servers used gossip encryption, restore this Secret; agents with the new key could not join them"
        )
        yield installation.locate_value("global.gossipEncryption.autoGenerate").report(
            "leftover-data", message, hint=advice
        )


@check("ACL tokens match the servers' data", reads=list_secret_queries, applies=_list_generated_tokens)
def check_acl_tokens(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report stored tokens without the data that makes them valid, and data without its bootstrap token."""
    volume, bootstrap = find_server_volume(installation), _find_bootstrap_token(installation)
    if volume is None:
        return
    location = installation.locate_value("global.acls.manageSystemACLs")
    if list_bound_claims(volume, cluster):
        if bootstrap is not None and not bootstrap.read(cluster) and _may_be_bootstrapped(installation):
            message = (
                f"the servers have data, but {bootstrap} is missing or empty. If ACLs were already bootstrapped, "
                "the ACL Job will fail"
            )
            hint = bootstrap.suggest_replacement(
                cluster, "if the token is lost, `chartgen runbook recover-bootstrap-token` prints the steps"
            )
            if get_live_secret(bootstrap.secret, cluster) is None:
                command = (
                    f"{cluster.kubectl} create secret generic {bootstrap.secret.name} --namespace {volume.namespace}"
                )
                advice = "if the token is lost, see `chartgen runbook recover-bootstrap-token`. To restore it from a file, run "
                hint = suggest_command(f"{command} --from-file=token=bootstrap.token", advice)
            yield location.report("bootstrap-token-missing", message, hint=hint)
        return
    stale = [
        name for name in _list_generated_tokens(installation) if cluster.get_object("Secret", name, volume.namespace)
    ]
    if not stale:
        return
    stops_job = bootstrap is not None and bootstrap.secret.name in stale
    consequence = "the ACL Job will fail with `ACL not found`" if stops_job else "the ACL Job will not replace them"
    message = (
        f"the new servers will not know the tokens of an earlier installation in {join_words(stale)}, so {consequence}"
    )
    is_restorable = _may_get_old_volumes(volume, installation, cluster)
    if is_restorable:
        message += ", unless the existing PersistentVolumes hold that installation's data"
    advice = "keep a copy if you will restore a snapshot, which needs the old tokens. To delete them permanently, run "
    hint = suggest_command(_format_deletion("secrets", stale, volume, cluster), advice)
    yield location.report("leftover-acl-token", message, is_certain=stops_job and not is_restorable, hint=hint)


def _include_higher_ordinals(volume: Volume, cluster: Snapshot) -> Volume:
    """Return the volume with enough PVCs to cover those of an earlier installation that had more servers."""
    prefix = volume.claims[0].removesuffix("0")
    names = (claim["metadata"]["name"] for claim in cluster.list_objects("PersistentVolumeClaim", volume.namespace))
    ordinals = [int(match[1]) for name in names if (match := re.fullmatch(rf"{re.escape(prefix)}(\d{{1,3}})", name))]
    return volume._replace(claim_count=max(volume.claim_count - 1, *ordinals) + 1)


def _may_be_bootstrapped(installation: Installation) -> bool:
    """Return whether the data may have ACLs: it is left from an unknown installation, or the release manages ACLs."""
    if (existing := installation.existing) is None:
        return True
    return any(data["metadata"]["name"] == f"{installation.fullname}-server-acl-init" for data in existing.objects)


def _may_get_old_volumes(volume: Volume, installation: Installation, cluster: Snapshot) -> bool:
    """Return whether the servers may get existing PersistentVolumes instead of new, empty ones."""
    if not all(cluster.can_read(Query(kind)) for kind in ("StorageClass", "PersistentVolume")):
        return True
    return any(binding.volume is not None for binding in predict_bindings(volume, installation, cluster))


def _format_deletion(resource: str, names: list[str], volume: Volume, cluster: Snapshot) -> str:
    return f"{cluster.kubectl} delete {resource} {' '.join(names)} --namespace {volume.namespace}"
