"""Read the content of the Secrets that a chart requires. Checks may validate the content, but never print it."""

import base64
from collections.abc import Iterator
from typing import NamedTuple

from chartgen.chart.requirements import RequiredKey, SecretRequirement
from chartgen.chart.requirements.commands import format_patch_command
from chartgen.findings import Hint, KeyPath
from chartgen.findings.hints import suggest_command
from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.values import tree


class SecretEntry(NamedTuple):
    """One key of a required Secret."""

    secret: SecretRequirement
    key: RequiredKey

    def __str__(self) -> str:
        return f"Secret {self.secret.name} (key `{self.key.name}`)"

    def read(self, cluster: Snapshot) -> bytes | None:
        """Return the content, or None if the Secret or the key does not exist."""
        encoded = get_map(get_live_secret(self.secret, cluster), "data").get(self.key.name)
        return None if encoded is None else base64.b64decode(encoded)

    def locate(self, installation: Installation) -> Location:
        """Locate the value that names the Secret, or that makes the chart generate it."""
        section = self.key.section
        if not section:
            return installation.locate_value(self.secret.path) if self.secret.path else Location()
        return installation.locate_value((*section, "secretName"), section)

    def suggest_replacement(self, cluster: Snapshot, advice: str) -> Hint:
        """Return a hint that ends with the command that overwrites this key."""
        command = format_patch_command(self.secret, [self.key], cluster.kubectl)
        return suggest_command(command, f"{advice}. To overwrite the key, run ")


def list_secret_queries(installation: Installation) -> Iterator[Query]:
    """Yield a query for each Secret and ConfigMap that the user supplies or a Job generates."""
    for secret in installation.requirements.secrets:
        if secret.owner != "chart":
            yield Query(secret.kind, secret.namespace, secret.name)


def get_live_secret(secret: SecretRequirement, cluster: Snapshot) -> KubernetesObject | None:
    """Return the Secret or ConfigMap as it is in the cluster, or None if it does not exist."""
    return cluster.get_object(secret.kind, secret.name, secret.namespace)


def list_secret_entries(installation: Installation, section: KeyPath) -> list[SecretEntry]:
    """Return the keys that a section of the values names, in the Secrets that the user supplies."""
    secrets = installation.requirements.prerequisite_secrets
    return [SecretEntry(secret, key) for secret in secrets for key in secret.keys if key.section == section]


def find_generated_secret(installation: Installation, suffix: str) -> SecretRequirement | None:
    """Return the Secret with this name suffix, or None if no Job of the chart generates it."""
    name = f"{installation.fullname}-{suffix}"
    return next(
        (secret for secret in installation.requirements.secrets if (secret.name, secret.owner) == (name, "job")), None
    )


def is_used_by_live_servers(secret: SecretRequirement, installation: Installation, cluster: Snapshot) -> bool:
    """Return whether the pod template of the servers' existing StatefulSet refers to a Secret."""
    live = cluster.get_object("StatefulSet", f"{installation.fullname}-server", installation.namespace)
    return any(value == secret.name for _, value in tree.walk_tree(get_map(get_map(live, "spec"), "template")))
