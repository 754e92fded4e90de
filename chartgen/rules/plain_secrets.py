"""Warn about secrets in plain text, and suggest how to move each secret into a Kubernetes Secret."""

import json
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from chartgen import values
from chartgen.findings import Finding, Hint, KeyPath, format_path
from chartgen.findings.hints import remove, set_to, set_to_user_choice
from chartgen.secrets.redact import is_redacted
from chartgen.secrets.search import find_secrets
from chartgen.values import MergedValues, tree
from chartgen.values.source import Source

# The name of the Secret in hints.
_EXAMPLE_SECRET_NAME = "consul-secrets"
# Values that refer to a Secret, and that people mistake for the secret itself.
_SECRET_REFERENCES = (
    "connectInject.aclInjectToken",
    "dns.proxy.aclToken",
    "global.acls.bootstrapToken",
    "global.acls.partitionToken",
    "global.acls.replicationToken",
    "global.enterpriseLicense",
    "global.gossipEncryption",
    "global.tls.caKey",
    "syncCatalog.aclSyncToken",
)


def check_values_for_secrets(merged: MergedValues, reported: Collection[KeyPath]) -> Iterator[Finding]:
    """Report plain-text secrets and redacted values. Secrets at the `reported` paths are skipped."""
    for path, secrets in _group_secrets_by_path(merged.user).items():
        if path not in reported:
            detail = "" if secrets == [path[-1]] else f" ({', '.join(secrets)})"
            yield Finding(
                "secret-in-values",
                f"{format_path(path)} contains a secret{detail} in plain text",
                path=path,
                spans=values.find_key_spans(path, merged.sources),
                hint=_suggest_moving_secret(merged.user, path),
            )
    for path, value in tree.walk_tree(merged.user):
        if is_redacted(value):
            message = f"{format_path(path)} contains a placeholder from chartgen's output instead of the secret"
            yield Finding("redacted-value", message, path=path, spans=values.find_key_spans(path, merged.sources))


def check_patches_for_secrets(patches: Source) -> Iterator[Finding]:
    """Yield a warning for each plain-text secret in a patches file, except under keys that end in `.crt`."""
    for path in _group_secrets_by_path(patches.data):
        if str(path[-1]).endswith(".crt"):
            continue
        if tree.get_value(patches.data, path[:2]).get("kind") == "Secret":
            hint = (
                "remove the Secret from this file and create it in the cluster, for example with `kubectl create "
                "secret`"
            )
        else:
            hint = "store it in a Secret in the cluster, and reference it with `valueFrom.secretKeyRef` or a volume"
        message = f"{format_path(path)} contains a secret in plain text, and the chart will include this file"
        yield Finding("secret-in-values", message, path=path, spans=values.find_key_spans(path, [patches]), hint=hint)


def suggest_config_secret(user: Mapping[str, Any], component: str, path: KeyPath, option: str) -> Hint:
    """Return a hint to move a secret agent option into a configuration file in a Secret."""
    volume = {"type": "secret", "name": f"consul-{component}-secrets", "load": True}
    volumes = (component, "extraVolumes")
    return (remove(path) & _suggest_append(user, volumes, volume)).with_text(
        f"move {option} to a JSON file, store the file in a Secret under the key `secrets.json`, "
        f"and add {json.dumps(volume)} to {format_path(volumes)}"
    )


def _group_secrets_by_path(data: Any) -> dict[KeyPath, list[str]]:
    """Return the names of the plain-text secrets in `data`, by key path."""
    names: dict[KeyPath, list[str]] = {}
    for secret in find_secrets(data):
        if secret.name not in names.setdefault(secret.path, []):
            names[secret.path].append(secret.name)
    return names


def _suggest_moving_secret(user: Mapping[str, Any], path: KeyPath) -> Hint | str:
    """Return a hint for moving the secret at `path` into a Kubernetes Secret."""
    match path:
        case (str(component), *_, "extraEnvironmentVars", str(name)):
            variable, env = {"name": name, "valueFrom": _make_secret_key_ref(name)}, ("pods", component, "env")
            return (remove(path) & _suggest_append(user, env, variable)).with_text(
                f"move it to a Secret, and add {json.dumps(variable)} to {format_path(env)} instead"
            )
        case ("pods", _, "env", int(), "value"):
            source = _make_secret_key_ref(str(tree.get_value(user, (*path[:-1], "name"))))
            return (remove(path) & set_to((*path[:-1], "valueFrom"), source)).with_text(
                f"move it to a Secret, and replace `value` with `valueFrom: {json.dumps(source)}`"
            )
        case ("server" | "client" as component, "extraConfig", *_):
            return suggest_config_secret(user, component, path, "the option")
        case ("global", "secretsBackend", "vault", "connectCA", "additionalConfig", *_):
            return suggest_config_secret(user, "server", path, "the option")
        case ("client", "join", *_):
            return suggest_config_secret(user, "client", path, "this entry, as the list `retry_join`,")
        case ("telemetryCollector", "customExporterConfig", *_):
            return "use ${env:NAME} instead, and set NAME from a Secret with `valueFrom` in pods.telemetryCollector.env"
    for reference in _SECRET_REFERENCES:
        if reference in map(format_path, tree.iter_ancestors(path)):
            edits = (
                remove(path)
                & set_to_user_choice(f"{reference}.secretName", _EXAMPLE_SECRET_NAME)
                & set_to_user_choice(f"{reference}.secretKey", "key")
            )
            return edits.with_text(f"move it to a Secret, and reference it with {reference}.secretName and secretKey")
    return "move it to a Secret, and reference it from `pods.<workload>.env` or `pods.<workload>.volumes`"


def _make_secret_key_ref(key: str) -> dict[str, Any]:
    return {"secretKeyRef": {"name": _EXAMPLE_SECRET_NAME, "key": key}}


def _suggest_append(user: Mapping[str, Any], path: KeyPath, item: Any) -> Hint:
    """Return a hint to append `item` to the user's list at `path`."""
    items = tree.get_value(user, path)
    return set_to(path, [*(items if isinstance(items, list) else ()), item])
