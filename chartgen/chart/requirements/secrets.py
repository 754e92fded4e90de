"""The Secrets and ConfigMaps that a chart's pods use, and who creates each of them."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Literal, NamedTuple, TypeAlias

from chartgen import render, schema
from chartgen.chart.requirements.workloads import Workload
from chartgen.findings import KeyPath
from chartgen.kubernetes.accessors import as_map, iter_list_items
from chartgen.manifests.reference_extraction import CLUSTER_CA, find_key_references
from chartgen.schema import names
from chartgen.schema.facts import Facts
from chartgen.values import tree

# who creates a Secret: the user, the chart, one of its Jobs, or the user by copying it from the primary datacenter
Owner: TypeAlias = Literal["user", "chart", "job", "primary"]

GOSSIP_KEY = ("global", "gossipEncryption")
CA_CERTIFICATE = ("global", "tls", "caCert")
CA_KEY = ("global", "tls", "caKey")
SERVER_CERTIFICATE = ("server", "serverCert")
BOOTSTRAP_TOKEN = ("global", "acls", "bootstrapToken")
REPLICATION_TOKEN = ("global", "acls", "replicationToken")
LICENSE = ("global", "enterpriseLicense")
# the key of the federation Secret with the configuration for the servers of a secondary datacenter
FEDERATION_CONFIG = "serverConfigJSON"
_VAULT_CA = ("global", "secretsBackend", "vault", "ca")
# the keys that pods read if a section has no `secretKey`
_DEFAULT_KEYS: Mapping[KeyPath, tuple[str, ...]] = {
    CA_CERTIFICATE: ("tls.crt",), CA_KEY: ("tls.key",), SERVER_CERTIFICATE: ("tls.crt", "tls.key"),
}  # fmt: skip
# the agent options with which servers join the servers outside the release, over the LAN or the WAN
_JOIN_OPTION = re.compile("retry_join|start_join")
# what all datacenters of a federation share
_FEDERATED_SECTIONS = (GOSSIP_KEY, CA_CERTIFICATE, CA_KEY, REPLICATION_TOKEN)
# Secrets that a container reads through the Kubernetes API, by the flag that names them
_SECTIONS_BY_FLAG = {
    "-bootstrap-token-secret-name=": BOOTSTRAP_TOKEN,
    "-global-config-acl-token-secret-name=": ("connectInject", "globalConfigACLToken"),
}


class RequiredKey(NamedTuple):
    """A key that a Secret or ConfigMap must have."""

    name: str
    # the section of the values that names the key or its Secret, such as `GOSSIP_KEY`; () if there is none
    section: KeyPath = ()


class SecretRequirement(NamedTuple):
    """A Secret or ConfigMap that a pod uses or the chart creates."""

    kind: str
    name: str
    namespace: str
    owner: Owner
    keys: tuple[RequiredKey, ...] = ()
    # the names of the workloads that use it
    used_by: tuple[str, ...] = ()
    # the path of the value that names it; () if the name comes from the chart, a patch or an extra manifest
    path: KeyPath = ()
    # whether it is used only to pull images
    is_pull_secret: bool = False
    # whether a gossip key or token can be newly generated, because no servers outside the release must know it
    can_be_new: bool = False

    @property
    def is_prerequisite(self) -> bool:
        """Whether it must exist before the installation."""
        return self.owner in ("user", "primary")


class _Use(NamedTuple):
    """One workload's use of a Secret or ConfigMap."""

    workload: Workload
    kind: str
    name: str
    keys: Sequence[str] = ()
    is_pull: bool = False


def list_secret_requirements(
    objects: Sequence[Mapping[str, Any]],
    workloads: Iterable[Workload],
    values: Mapping[str, Any],
    release: str,
    namespace: str,
) -> tuple[SecretRequirement, ...]:
    """Return the Secrets and ConfigMaps that the workloads use or the chart creates, sorted by kind and name.

    The pods of `helm test` are not considered, because an installation does not depend on them.
    """
    view = schema.create_values_view(schema.fill_removed_defaults(values))
    facts, fullname = Facts(view), names.get_fullname(values, release)
    generated = {("Secret", f"{fullname}-{suffix}", namespace) for suffix in render.list_generated_secrets(view, facts)}
    rendered = {
        (data["kind"], data["metadata"]["name"], data["metadata"].get("namespace") or namespace): data
        for data in objects
    }
    created = generated | {identity for identity in rendered if identity[0] == "Secret"}
    uses: dict[tuple[str, str, str], list[_Use]] = {identity: [] for identity in created}
    for workload in (workload for workload in workloads if not workload.is_test):
        account = rendered.get(("ServiceAccount", workload.spec.get("serviceAccountName"), workload.namespace))
        for use in _find_uses(workload, account, values, facts):
            uses.setdefault((use.kind, use.name, workload.namespace), []).append(use)
    secrets = []
    for identity in sorted(uses):
        owner: Owner = "chart" if identity in rendered else "job" if identity in generated else "user"
        secret = SecretRequirement(
            *identity,
            owner=owner,
            keys=tuple(map(RequiredKey, sorted({key for use in uses[identity] for key in use.keys}))),
            used_by=tuple(sorted({use.workload.name for use in uses[identity]})),
            is_pull_secret=owner == "user" and all(use.is_pull for use in uses[identity]),
        )
        secrets.append(_trace_to_values(secret, values, facts) if owner == "user" else secret)
    return tuple(secrets)


def _find_uses(
    workload: Workload, account: Mapping[str, Any] | None, values: Mapping[str, Any], facts: Facts
) -> Iterator[_Use]:
    """Yield each Secret and ConfigMap without which a workload does not work. `account` is its ServiceAccount."""
    for reference, keys in find_key_references(workload.spec):
        if reference.kind != "PersistentVolumeClaim" and reference.name != CLUSTER_CA:
            yield _Use(workload, reference.kind, str(reference.name), keys)
    for holder in (workload.spec, account):
        for _, entry in iter_list_items(holder, "imagePullSecrets"):
            if name := as_map(entry).get("name"):
                yield _Use(workload, "Secret", name, is_pull=True)
    annotations = as_map(tree.get_value(workload.data, (*workload.template_path, "metadata", "annotations")))
    if name := annotations.get("vault.hashicorp.com/agent-extra-secret"):
        yield _Use(workload, "Secret", str(name))
    for flag, section in _SECTIONS_BY_FLAG.items():
        name = tree.get_value(values, (*section, "secretName"))
        is_in_vault = facts.vault and section == BOOTSTRAP_TOKEN
        if name and not is_in_vault and any(flag in str(container.get("command")) for container in workload.containers):
            yield _Use(workload, "Secret", str(name))


def _trace_to_values(secret: SecretRequirement, values: Mapping[str, Any], facts: Facts) -> SecretRequirement:
    """Add what only the values show: the value that names a Secret, the purpose of each key, and its origin."""
    paths = [path for path in _find_string(values, secret.name, ()) if _can_name_secret(path)]
    mounted = {key.name for key in secret.keys}
    keys: dict[str, KeyPath] = {}
    for path in paths:
        section = path[:-1]
        key = tree.get_value(values, (*section, str(path[-1]).replace("Name", "Key"))) if path[-1] != "name" else None
        for name in (str(key),) if key else _DEFAULT_KEYS.get(section, ()):
            # pods mount these Secrets whole or read them through the API, so their objects do not show the keys
            if name in mounted or section in (SERVER_CERTIFICATE, LICENSE, _VAULT_CA, *_SECTIONS_BY_FLAG.values()):
                keys.setdefault(name, section)
    is_copied = facts.federation_secondary and any(section in _FEDERATED_SECTIONS for section in keys.values())
    joins_others = bool(_JOIN_OPTION.search(str(tree.get_value(values, ("server", "extraConfig")))))
    return secret._replace(
        can_be_new=facts.server and not facts.federation_secondary and not joins_others,
        owner="primary" if is_copied or FEDERATION_CONFIG in mounted else "user",
        keys=tuple(RequiredKey(name, keys.get(name, ())) for name in sorted({*mounted, *keys})),
        path=next((path for path in paths if path[:-1] in keys.values()), paths[0] if paths else ()),
    )


def _find_string(node: Any, text: str, path: KeyPath) -> list[KeyPath]:
    """Return the path of each occurrence of a string in the values."""
    paths = []
    for key, item in node.items() if isinstance(node, dict) else enumerate(node):
        if item == text:
            paths.append((*path, key))
        elif item and isinstance(item, (dict, list)):
            paths += _find_string(item, text, (*path, key))
    return paths


def _can_name_secret(path: KeyPath) -> bool:
    """Return whether the value at a path may name a Secret or ConfigMap, rather than a volume or the release."""
    if path[-1] == "name":
        return len(path) > 3 and path[-3] not in ("volumes", "volumeMounts", "env")
    return str(path[-1]).endswith(("secretName", "SecretName"))
