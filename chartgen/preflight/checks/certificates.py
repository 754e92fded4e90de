"""Check the CA and the server certificate, whether the user supplies them or a Job has generated them."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from chartgen.chart.requirements import RequiredKey, secrets
from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import Snapshot
from chartgen.preflight.installation import Installation
from chartgen.preflight.secrets.secret_data import (
    SecretEntry,
    find_generated_secret,
    get_live_secret,
    is_used_by_live_servers,
    list_secret_entries,
    list_secret_queries,
)
from chartgen.preflight.storage.server_data import find_server_volume

# the checks import this module only when they have a certificate, because `cryptography` is slow to load
if TYPE_CHECKING:
    from chartgen.preflight.secrets.certificate_problems import CertificateProblem


def _find_generated_ca(installation: Installation) -> list[SecretEntry]:
    """Return the certificate and key of the CA that the Job generates or reuses, or [] if there is none."""
    generated = {"tls.crt": "ca-cert", "tls.key": "ca-key"}
    found = {key: find_generated_secret(installation, suffix) for key, suffix in generated.items()}
    return [SecretEntry(secret, RequiredKey(key)) for key, secret in found.items() if secret is not None]


@check(
    "CA is valid",
    reads=list_secret_queries,
    applies=lambda installation: list_secret_entries(installation, secrets.CA_CERTIFICATE),
)
def check_ca(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Validate the user's CA certificate, and its key if a pod signs with it."""
    certificate = list_secret_entries(installation, secrets.CA_CERTIFICATE)[0]
    key = next(iter(list_secret_entries(installation, secrets.CA_KEY)), None)
    if (content := certificate.read(cluster)) is not None:
        from chartgen.preflight.secrets.certificate_problems import find_ca_problems

        problems = find_ca_problems(content, key.read(cluster) if key else None, cluster.time, is_signer=bool(key))
        for problem in problems:
            yield _report_problem(problem, key if key and problem.part == "key" else certificate, installation, cluster)


@check(
    "Server certificate is valid",
    reads=list_secret_queries,
    applies=lambda installation: list_secret_entries(installation, secrets.SERVER_CERTIFICATE),
)
def check_server_certificate(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Validate the user's server certificate: its key, dates, names, usages and chain."""
    certificate, key = list_secret_entries(installation, secrets.SERVER_CERTIFICATE)
    content, key_content = certificate.read(cluster), key.read(cluster)
    if content is None or key_content is None:
        return
    from chartgen.preflight.secrets.certificate_problems import find_server_problems

    ca = next((entry.read(cluster) for entry in list_secret_entries(installation, secrets.CA_CERTIFICATE)), None)
    names = [*_list_verified_names(installation)]
    # servers present their certificate to each other as clients
    roles = ("server", "client") if installation.get_value("global.tls.verify") else ("server",)
    for problem in find_server_problems(content, key_content, ca, cluster.time, names=names, roles=roles):
        yield _report_problem(problem, key if problem.part == "key" else certificate, installation, cluster)


@check("Generated certificates are reusable", reads=list_secret_queries, applies=_find_generated_ca)
def check_generated_ca(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Validate a CA that already exists under the generated names, because the Job will reuse it."""
    certificate, key = entries = _find_generated_ca(installation)
    present = [entry.secret.name for entry in entries if get_live_secret(entry.secret, cluster) is not None]
    if not present:
        return
    location = installation.locate_value("global.tls.enabled")
    command = f"{cluster.kubectl} delete secret {' '.join(present)} --namespace {installation.namespace}"
    advice = "restore both Secrets from a backup, or delete the CA permanently, so that the Job generates a new one: "
    if is_used_by_live_servers(certificate.secret, installation, cluster):
        advice = (
            "restore both Secrets from a backup. Without a backup, plan an outage, because the running servers will "
            "not trust a new CA. Then delete the CA permanently, and run preflight again: "
        )
    deletion = suggest_command(command, advice)
    if len(present) == 1:
        missing = key if present == [certificate.secret.name] else certificate
        message = f"Secret {present[0]} exists without {missing.secret.name}, so the certificate Job will fail"
        yield location.report("generated-ca-incomplete", message, hint=deletion)
        return
    from chartgen.preflight.secrets.certificate_problems import find_ca_problems

    content, key_content = certificate.read(cluster) or b"", key.read(cluster) or b""
    for problem in find_ca_problems(content, key_content, cluster.time, is_signer=True):
        message = (
            f"{key if problem.part == 'key' else certificate} {problem.text}, and the certificate Job will reuse it"
        )
        rotation = "`chartgen runbook rotate-ca` prints the steps that replace the CA of a running release"
        yield location.report(
            problem.code, message, hint=rotation if problem.code == "certificate-expiring" else deletion
        )


@check(
    "Running servers' certificate is not about to expire",
    reads=list_secret_queries,
    applies=lambda installation: find_generated_secret(installation, "server-cert") and installation.existing,
)
def check_generated_server_certificate(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Warn about the generated certificate. Each upgrade issues a new one, but servers load it only at startup."""
    secret = find_generated_secret(installation, "server-cert")
    if secret is not None and (content := SecretEntry(secret, RequiredKey("tls.crt")).read(cluster)):
        from chartgen.preflight.secrets.certificate_problems import find_expiry

        if expiry := find_expiry(content, cluster.time):
            verb = "expired" if expiry < cluster.time else "expires"
            message = f"the servers' certificate in Secret {secret.name} {verb} on {expiry:%Y-%m-%d}"
            hint = (
                "the upgrade issues a new certificate, which the servers use after a restart; "
                "`chartgen runbook rotate-server-certificate` prints the steps"
            )
            yield installation.locate_value("global.tls.enabled").report("certificate-expiring", message, hint=hint)


def _list_verified_names(installation: Installation) -> Iterator[str]:
    """Yield the DNS names that agents and the control plane expect in the server certificate."""
    domain = str(installation.get_value("global.domain") or "consul").removesuffix(".")
    server = f"server.{installation.get_value('global.datacenter') or 'dc1'}.{domain}"
    if installation.get_value("global.tls.verify"):
        yield server
    service = f"{installation.fullname}-server.{installation.namespace}.svc"
    containers = (container for workload in installation.requirements.workloads for container in workload.containers)
    if any({"name": "CONSUL_ADDRESSES", "value": service} in (container.get("env") or ()) for container in containers):
        yield service
    if installation.get_value("global.federation.enabled") and (volume := find_server_volume(installation)):
        # mesh gateways route to each server by this name
        yield from (f"{volume.name}-{ordinal}.{server}" for ordinal in range(volume.claim_count))


def _report_problem(
    problem: "CertificateProblem", entry: SecretEntry, installation: Installation, cluster: Snapshot
) -> Finding:
    hint = entry.suggest_replacement(cluster, problem.advice)
    return entry.locate(installation).report(problem.code, f"{entry} {problem.text}", hint=hint)
