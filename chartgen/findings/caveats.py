"""Add caveats to hints that can disrupt a running cluster, or that only work with chartgen."""

import re
from dataclasses import replace
from fnmatch import fnmatchcase

from chartgen import bundle
from chartgen.findings import Finding, KeyPath, format_path
from chartgen.findings.hints import REMOVED, Edit, Hint

# keys that a running cluster must keep, or can change only in several steps
_DISRUPTIVE_KEYS = (
    "global.datacenter",
    "global.domain",
    "global.acls.manageSystemACLs",
    "global.adminPartitions.enabled",
    "global.enableConsulNamespaces",
    "global.federation.enabled",
    "global.gossipEncryption.autoGenerate",
    "global.gossipEncryption.secretKey",
    "global.gossipEncryption.secretName",
    "global.openshift.isOcpGreaterthan4_18",
    "global.secretsBackend.vault.enabled",
    "global.tls.caKey.secretName",
    "global.tls.enabled",
    "connectInject.consulNamespaces.mirroringK8S",
    "syncCatalog.consulNamespaces.mirroringK8S",
    "server.ports.serflan.port",
    "server.replicas",
    "server.storage",
    "server.storageClass",
)
# keys that are safe to enable, but take the servers, the mesh or its custom resources with them when disabled
_DISRUPTIVE_WHEN_DISABLED = ("global.enabled", "server.enabled", "server.connect", "connectInject.enabled")
# the last key of a name or an image
_IDENTITY_KEY = re.compile(r"name|\w*[nN]ameOverride|\w+Prefix|consul\w*Namespace|image(?!Pull)\w*")
# mistakes in a file's layout that make Helm skip a part of the file
_IGNORED_TEXT_CODES = ("duplicate-key", "first-key-indented", "merge-after-key")
_RUN_DIFF = "run `chartgen diff` first"
_PODS_KEY = re.compile(r"(?<![\w.])pods\.[a-z<]")


def add_caveats(finding: Finding) -> Finding:
    """Return the finding with a caveat added to its hint if the hint is disruptive or only works with chartgen."""
    hint = finding.hint if isinstance(finding.hint, Hint) else Hint(finding.hint)
    # a finding about `pods` is for a user who already relies on it
    if _PODS_KEY.search(hint) and finding.path[:1] != ("pods",):
        hint = _append_sentence(hint, "The official chart ignores `pods`")
    # removing an unknown key is harmless; only setting the intended key can disrupt a cluster
    unknown_key = finding.path if finding.code == "unknown-key" else None
    edits = (edit for edits in hint.alternatives for edit in edits if edit.path != unknown_key)
    keys = [format_path(edit.path) for edit in edits if _is_disruptive(edit)]
    # the fix for a vulnerability is a patch release of the same image
    if keys and finding.code != "known-hole" and "`chartgen diff`" not in hint:
        hint = warn_of_disruption(hint, keys[0])
    if _activates_ignored_values(finding, hint):
        hint = warn_of_activation(hint)
    return finding if hint == finding.hint else replace(finding, hint=hint)


def warn_of_disruption(hint: Hint, key: str) -> Hint:
    """Return the hint with a warning that changing `key` can disrupt a running cluster.

    `add_caveats` detects most such hints. Call this function directly if the hint's edits do not show the risk.
    """
    # `did you mean KEY?` has just named the key
    subject = "Fixing it" if hint.endswith(f" {key}?") else f"Changing {key}"
    return _append_sentence(hint, f"{subject} can disrupt a running cluster; {_RUN_DIFF}")


def warn_of_activation(hint: Hint) -> Hint:
    """Return the hint with a warning that it activates values that Helm ignores, unless it already has a warning.

    `add_caveats` detects most such hints. Call this function directly if the finding's code does not show the risk.
    """
    if "`chartgen diff`" in hint:
        return hint
    subject = "Fixing it" if hint.endswith("?") else "Activating ignored values"
    return _append_sentence(hint, f"{subject} changes a running release; {_RUN_DIFF}")


def adapt_caveat_to_deployment(finding: Finding) -> Finding:
    """Reword the disruption caveat for values in a deployment, whose files `chartgen diff` cannot read."""
    if not isinstance(finding.hint, Hint) or _RUN_DIFF not in finding.hint:
        return finding
    text = finding.hint.replace(_RUN_DIFF, "first run `chartgen diff` on the rendered manifests before and after")
    return replace(finding, hint=finding.hint.with_text(text))


def _activates_ignored_values(finding: Finding, hint: Hint) -> bool:
    """Return whether following a hint makes Helm read values that it ignores today."""
    if finding.code in _IGNORED_TEXT_CODES:
        return bool(hint)
    # Helm passes unknown agent options on to Consul
    if finding.code != "unknown-key" or "extraConfig" in finding.path[:-1]:
        return False
    sets_key = any(edit.value != REMOVED for edits in hint.alternatives for edit in edits)
    return sets_key or bool(finding.meant) or hint.startswith("did you mean")


def _is_disruptive(edit: Edit) -> bool:
    """Return whether applying an edit can disrupt a running cluster."""
    key = format_path(edit.path)
    if edit.path[1:2] == ("extraConfig",):
        return not _is_safe_agent_option(".".join(step for step in edit.path[2:] if isinstance(step, str)))
    if key in _DISRUPTIVE_WHEN_DISABLED:
        return edit.value is False
    return key in _DISRUPTIVE_KEYS or _is_identity_key(edit.path)


def _is_identity_key(path: KeyPath) -> bool:
    """Return whether a key holds a name or an image."""
    return any(_IDENTITY_KEY.fullmatch(str(step)) for step in path[-1:])


def _is_safe_agent_option(option: str) -> bool:
    return any(fnmatchcase(option, pattern) for pattern in bundle.load_table("component_options")["safe_options"])


def _append_sentence(hint: Hint, sentence: str) -> Hint:
    # a multiline hint ends with a command, which must stay on its own line
    separator = "\n" if "\n" in hint else " " if hint.endswith((".", "?")) else ". "
    return hint.with_suffix(f"{separator}{sentence}")
