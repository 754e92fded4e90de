"""Check that the Secrets and ConfigMaps that pods need exist, and that Consul can use their content."""

import base64
import binascii
import json
import shlex
from collections.abc import Iterator, Sequence

from chartgen.chart.requirements import RequiredKey, SecretRequirement, secrets
from chartgen.chart.requirements.commands import format_create_command, format_patch_command
from chartgen.findings import Finding, Hint
from chartgen.findings.hints import suggest_command
from chartgen.findings.words import join_words
from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.cluster.suppliers import find_secrets_operator
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.secrets.secret_data import (
    SecretEntry,
    find_generated_secret,
    get_live_secret,
    list_secret_entries,
    list_secret_queries,
)
from chartgen.preflight.storage.server_data import has_server_data
from chartgen.values import tree

_REGISTRY_CREDENTIAL_TYPES = ("kubernetes.io/dockerconfigjson", "kubernetes.io/dockercfg")
_CERTIFICATE_SECTIONS = (secrets.CA_CERTIFICATE, secrets.CA_KEY, secrets.SERVER_CERTIFICATE)
_MAX_LISTED_NAMES = 6


def _list_required_secrets(installation: Installation) -> list[SecretRequirement]:
    return [secret for secret in installation.requirements.prerequisite_secrets if not secret.is_pull_secret]


def _list_pull_secrets(installation: Installation) -> list[SecretRequirement]:
    return [secret for secret in installation.requirements.prerequisite_secrets if secret.is_pull_secret]


def _list_gossip_keys(installation: Installation) -> list[SecretEntry]:
    if generated := find_generated_secret(installation, "gossip-encryption-key"):
        return [SecretEntry(generated._replace(can_be_new=True), RequiredKey("key", secrets.GOSSIP_KEY))]
    return list_secret_entries(installation, secrets.GOSSIP_KEY)


def _list_token_and_license_entries(installation: Installation) -> list[SecretEntry]:
    """Return the ACL tokens, the license and the server configuration of a federation."""
    sections = (secrets.BOOTSTRAP_TOKEN, secrets.REPLICATION_TOKEN, secrets.LICENSE)
    entries = (SecretEntry(secret, key) for secret in _list_required_secrets(installation) for key in secret.keys)
    return [entry for entry in entries if entry.key.section in sections or entry.key.name == secrets.FEDERATION_CONFIG]


@check("Required Secrets and ConfigMaps exist", reads=list_secret_queries, applies=_list_required_secrets)
def check_required_secrets(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report each missing Secret, ConfigMap or key."""
    for secret in _list_required_secrets(installation):
        live = get_live_secret(secret, cluster)
        present = sorted({*get_map(live, "data"), *get_map(live, "binaryData")})
        missing = [key for key in secret.keys if key.name not in present]
        if live is not None and not missing:
            continue
        # servers that have data expect the key and tokens that they were started with
        secret = secret._replace(can_be_new=secret.can_be_new and not has_server_data(installation, cluster))
        subject = f"{secret.kind} {secret.name}"
        if live is None:
            code, problem = "secret-missing", f"{subject} does not exist in namespace {secret.namespace}"
            hint = _suggest_creation(secret, cluster)
        else:
            code, problem = "secret-key-missing", f"{subject} lacks {_describe_keys([key.name for key in missing])}"
            command = format_patch_command(secret, missing, cluster.kubectl)
            hint = suggest_command(command, "correct the key name in the values, or add what is missing with ")
        users = _format_some_names(secret.used_by) if live is None else "the pods that read it"
        message = f"{problem}, so {users} will not start"
        if supplier := _find_supplier(secret, cluster):
            message += f" unless {supplier} supplies it"
        found = _describe_keys(present) if present else ""
        yield _locate_secret(secret, installation).report(
            code, message, is_certain=not supplier, found=found, hint=hint
        )


@check("Image pull Secrets exist", reads=list_secret_queries, applies=_list_pull_secrets)
def check_pull_secrets(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report each image pull Secret that is missing or is not a registry credential."""
    for secret in _list_pull_secrets(installation):
        live, location = get_live_secret(secret, cluster), _locate_secret(secret, installation)
        consequence = "so images that require a login cannot be pulled"
        if live is None:
            message = f"image pull Secret {secret.name} does not exist in namespace {secret.namespace}, {consequence}"
            yield location.report("pull-secret-unusable", message, hint=_suggest_creation(secret, cluster))
        elif live.get("type") not in _REGISTRY_CREDENTIAL_TYPES:
            message = f"image pull Secret {secret.name} is not a registry credential, {consequence}"
            command = format_create_command(secret._replace(name="NAME"), cluster.kubectl)
            hint = suggest_command(command, "the type of a Secret is immutable; use a new Secret, created with ")
            found, expected = f"type {live.get('type', 'Opaque')}", f"type {_REGISTRY_CREDENTIAL_TYPES[0]}"
            yield location.report("pull-secret-unusable", message, found=found, expected=expected, hint=hint)


@check("Gossip key is valid", reads=list_secret_queries, applies=_list_gossip_keys)
def check_gossip_key(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Validate the user's gossip key, or the key that the Job will keep without looking at it."""
    for entry in _list_gossip_keys(installation):
        content = entry.read(cluster)
        is_kept_without_key = entry.secret.owner == "job" and get_live_secret(entry.secret, cluster) is not None
        if content is None and not is_kept_without_key:
            continue
        size, location = _measure_gossip_key(content or b""), entry.locate(installation)
        if size in (16, 24):
            message = f"the gossip key in {entry} has {size} bytes; Consul recommends 32"
            hint = "for running servers, `chartgen runbook rotate-gossip` prints the steps; otherwise replace the key"
            yield location.report("gossip-key-invalid", message, is_certain=False, hint=hint)
        elif size != 32:
            problem = "is not Base64 text" if size is None else f"decodes to {size} bytes"
            consequence = "agents will not start" if content != b"" else "gossip will not be encrypted"
            message = f"the gossip key in {entry} {problem if content else 'is missing or empty'}, so {consequence}"
            can_be_new = entry.secret.can_be_new and not has_server_data(installation, cluster)
            advice = "use a new key" if can_be_new else "save the key of the existing servers as gossip.key"
            entry = entry._replace(secret=entry.secret._replace(can_be_new=can_be_new))
            yield location.report("gossip-key-invalid", message, hint=entry.suggest_replacement(cluster, advice))


@check(
    "Tokens, license and federation data are well-formed",
    reads=list_secret_queries,
    applies=_list_token_and_license_entries,
)
def check_secret_content(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report content that is empty, or that Consul cannot parse."""
    for entry in _list_token_and_license_entries(installation):
        content, location = entry.read(cluster), entry.locate(installation)
        if content is None:
            continue
        entry = entry._replace(secret=entry.secret._replace(can_be_new=False))
        if entry.key.name == secrets.FEDERATION_CONFIG:
            if not _is_json_object(content):
                hint = entry.suggest_replacement(cluster, "save the primary datacenter's value in a file")
                message = f"{entry} is not a JSON object, so the servers will exit at startup"
                yield location.report("secret-content-invalid", message, hint=hint)
        elif not content.strip():
            hint = entry.suggest_replacement(cluster, "save the content in a file")
            is_license = entry.key.section == secrets.LICENSE
            yield location.report("secret-content-invalid", f"{entry} is empty", is_certain=is_license, hint=hint)
        elif entry.key.section != secrets.LICENSE and content != content.strip():
            hint = entry.suggest_replacement(cluster, "save the token in a file with `printf %s`")
            message = f"the token in {entry} starts or ends with whitespace, such as a newline; Consul may reject it"
            yield location.report("secret-content-invalid", message, is_certain=False, hint=hint)


def _measure_gossip_key(content: bytes) -> int | None:
    """Return the number of bytes that a gossip key decodes to, or None. Consul's decoder skips line breaks."""
    try:
        return len(base64.b64decode(content.translate(None, b"\r\n"), validate=True))
    except binascii.Error:
        return None


def _is_json_object(content: bytes) -> bool:
    try:
        return isinstance(json.loads(content), dict)
    except (ValueError, RecursionError):
        return False


def _suggest_creation(secret: SecretRequirement, cluster: Snapshot) -> Hint:
    """Return a hint with the command that creates a Secret or ConfigMap, and its namespace if that is missing too."""
    command = format_create_command(secret, cluster.kubectl)
    query = Query("Namespace", name=secret.namespace)
    if cluster.can_read(query) and cluster.get_object("Namespace", secret.namespace) is None:
        # not `&&`, because the hint for another Secret may have created the namespace
        command = f"{cluster.kubectl} create namespace {shlex.quote(secret.namespace)}; {command}"
    verb = "copy it from the primary datacenter" if secret.owner == "primary" else "create it"
    return suggest_command(command, f"to {verb}, run ")


def _find_supplier(secret: SecretRequirement, cluster: Snapshot) -> str:
    """Return the name of an installed operator that may still create a Secret, or ""."""
    if secret.kind != "Secret":
        return "trust-manager" if cluster.has_api_group("trust.cert-manager.io") else ""
    is_certificate = secret.keys and all(key.section in _CERTIFICATE_SECTIONS for key in secret.keys)
    if is_certificate and cluster.has_api_group("cert-manager.io"):
        return "cert-manager"
    return find_secrets_operator(cluster)


def _locate_secret(secret: SecretRequirement, installation: Installation) -> Location:
    """Locate the value, patch or extra manifest that names a Secret or ConfigMap."""
    if secret.path:
        return installation.locate_value(secret.path)
    for workload in installation.requirements.workloads:
        for path, value in tree.walk_tree(workload.data) if workload.name in secret.used_by else ():
            if value == secret.name and path[0] == "spec":
                return installation.locate_field(workload.data, path)
    return Location()


def _describe_keys(names: list[str]) -> str:
    return f"the {'key' if len(names) == 1 else 'keys'} {_format_some_names(names)}"


def _format_some_names(names: Sequence[str]) -> str:
    hidden = len(names) - _MAX_LISTED_NAMES
    return join_words([*names[:_MAX_LISTED_NAMES], *([f"{hidden} more"] if hidden > 0 else [])])
