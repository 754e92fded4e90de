"""Prepare the parts of the HTML report that describe Secrets which no pod needs in order to start."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.chart.requirements import Requirements
from chartgen.diff.html_upgrade import Procedure
from chartgen.impact.steps import Step
from chartgen.kubernetes.accessors import get_map
from chartgen.values import tree

# the fields of pods, Ingresses and PodMonitors whose value has the `name` of a Secret
_SELECTORS = (
    "secret", "secretRef", "secretKeyRef", "nodePublishSecretRef", "bearerTokenSecret", "keySecret", "credentials",
)  # fmt: skip
_KINDS = ("CronJob", "DaemonSet", "Deployment", "Ingress", "Job", "PodMonitor", "ServiceMonitor", "StatefulSet")


class SecretMention(NamedTuple):
    """A field of an object that names a Secret."""

    secret: str
    keys: tuple[str, ...]
    # the kind and name of the object
    kind: str
    name: str


def list_mentions(objects: Sequence[Mapping[str, Any]]) -> list[SecretMention]:
    """Return the Secrets that objects name, including optional ones and those of Ingresses and monitors."""
    mentions = []
    for data in (data for data in objects if data.get("kind") in _KINDS):
        kind, name = str(data["kind"]), str(get_map(data, "metadata").get("name"))
        for path, node in tree.walk_tree(get_map(data, "spec")):
            if not path or not isinstance(node, dict):
                continue
            if kind == "Ingress" and path[0] == "tls" and node.get("secretName"):
                mentions.append(SecretMention(str(node["secretName"]), ("tls.crt", "tls.key"), kind, name))
            elif path[-1] in _SELECTORS and (secret := node.get("secretName") or node.get("name")):
                mentions.append(SecretMention(str(secret), (str(node["key"]),) if "key" in node else (), kind, name))
    return mentions


def describe_users(mentions: Sequence[SecretMention], secret: str, workloads: Sequence[str] = ()) -> str:
    """Name the workloads that require a Secret, followed by the other objects that mention it."""
    others = (f"{each.kind} {each.name}" for each in mentions if each.secret == secret and each.name not in workloads)
    return ", ".join(dict.fromkeys((*workloads, *others)))


def iter_other_rows(mentions: Sequence[SecretMention], requirements: Requirements) -> Iterator[tuple[str, ...]]:
    """Yield the name, creator, keys and users of each Secret that is not among the chart's requirements."""
    for secret, group in _group_other_secrets(mentions, requirements).items():
        is_certificate = any(mention.kind == "Ingress" for mention in group)
        owner = "you, or a certificate controller" if is_certificate else "you"
        keys = sorted({key for mention in group for key in mention.keys})
        yield secret, owner, "\n".join(keys), describe_users(group, secret)


def iter_procedures(
    mentions: Sequence[SecretMention], old_mentions: Sequence[SecretMention], requirements: Requirements
) -> Iterator[Procedure]:
    """Yield the procedure that provides the certificates of Ingresses, except those that the old state already uses."""
    existing = {mention.secret for mention in old_mentions}
    steps = [
        Step(f"Create the TLS Secret `{secret}`, unless a controller such as cert-manager issues it.")
        for secret, group in _group_other_secrets(mentions, requirements).items()
        if secret not in existing and any(mention.kind == "Ingress" for mention in group)
    ]
    if steps:
        reason = "Pods will start without the certificate, but the Ingress will not be able to present it."
        yield Procedure("Provide the Ingress certificate", reason, steps)


def _group_other_secrets(
    mentions: Sequence[SecretMention], requirements: Requirements
) -> dict[str, list[SecretMention]]:
    """Return the mentions of the Secrets that are not among the chart's requirements, by Secret."""
    listed = {secret.name for secret in requirements.secrets if secret.kind == "Secret"}
    groups: dict[str, list[SecretMention]] = {}
    for mention in mentions:
        if mention.secret not in listed:
            groups.setdefault(mention.secret, []).append(mention)
    return groups
