"""The kubectl commands that create the Secrets and ConfigMaps that a chart requires."""

from collections.abc import Mapping, Sequence
from shlex import quote

from chartgen.chart.requirements import secrets
from chartgen.chart.requirements.secrets import RequiredKey, SecretRequirement
from chartgen.findings import KeyPath

_NEW_TOKEN = r"openssl rand -hex 16 | sed -E 's/(.{8})(.{4})(.{4})(.{4})/\1-\2-\3-\4-/'"
# the commands that print new content for a key, by the section of the values that names the key
_GENERATORS: Mapping[KeyPath, str] = {
    secrets.GOSSIP_KEY: "openssl rand -base64 32",
    secrets.BOOTSTRAP_TOKEN: _NEW_TOKEN,
    secrets.REPLICATION_TOKEN: _NEW_TOKEN,
}
# example names for the files that hold the content
_FILES: Mapping[KeyPath, str] = {
    secrets.GOSSIP_KEY: "gossip.key",
    secrets.BOOTSTRAP_TOKEN: "bootstrap.token",
    secrets.REPLICATION_TOKEN: "replication.token",
    secrets.CA_CERTIFICATE: "ca.crt",
    secrets.CA_KEY: "ca.key",
    secrets.LICENSE: "consul.hclic",
}


def format_create_command(secret: SecretRequirement, kubectl: str = "kubectl") -> str:
    """Return the command that creates a Secret or ConfigMap. `kubectl` may include options, such as a context."""
    target = _format_target(secret)
    if secret.owner == "primary":
        return f"kubectl get secret {target} --context PRIMARY_CONTEXT --output yaml | {kubectl} create --filename -"
    if secret.is_pull_secret:
        login = "--docker-server=REGISTRY --docker-username=USER --docker-password=PASSWORD"
        return f"{kubectl} create secret docker-registry {target} {login}"
    return f"{kubectl} {_format_create_arguments(secret, secret.keys)}"


def format_patch_command(secret: SecretRequirement, keys: Sequence[RequiredKey], kubectl: str = "kubectl") -> str:
    """Return the command that sets keys of an existing Secret or ConfigMap, and keeps its other keys."""
    patch = f"{kubectl} patch {secret.kind.lower()} {_format_target(secret)} --patch-file /dev/stdin"
    return f"{kubectl} {_format_create_arguments(secret, keys)} --dry-run=client --output yaml | {patch}"


def _format_target(secret: SecretRequirement) -> str:
    return f"{quote(secret.name)} --namespace {quote(secret.namespace)}"


def _format_create_arguments(secret: SecretRequirement, keys: Sequence[RequiredKey]) -> str:
    options = [
        f'--from-literal={quote(key.name)}="$({_GENERATORS[key.section]})"'
        if secret.can_be_new and key.section in _GENERATORS
        else f"--from-file={quote(f'{key.name}={_FILES.get(key.section, key.name)}')}"
        for key in keys
    ]
    kind = "secret generic" if secret.kind == "Secret" else "configmap"
    return f"create {kind} {_format_target(secret)} {' '.join(options) or '--from-file=FILE'}"
