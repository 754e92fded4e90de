"""The Helm command that applies what a preflight has checked."""

import json
import shlex
from collections.abc import Sequence
from typing import Literal, NamedTuple

from chartgen.preflight.candidate import Candidate
from chartgen.preflight.checks.manual_changes import list_field_conflicts
from chartgen.preflight.cluster.helm_storage import HelmRelease
from chartgen.preflight.cluster.kubectl import Kubectl
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.secrets.redact import redact_data
from chartgen.values import merge_sources, tree


class HelmCommand(NamedTuple):
    """A `helm install` or `helm upgrade`, without its chart."""

    action: Literal["install", "upgrade"]
    release: str
    flags: tuple[str, ...]
    # the install-time keys that the user must pass in a file, because their values are secret
    secret_keys: tuple[str, ...] = ()

    def format_command(self, chart: str, kubectl: Kubectl, values_flags: Sequence[str] = ()) -> str:
        """Return the command line for a chart, on the cluster that `kubectl` selects."""
        return shlex.join(
            ("helm", self.action, self.release, chart, *self.flags, *values_flags, *kubectl.list_flags("helm"))
        )


def plan_helm_command(
    candidate: Candidate, installation: Installation, cluster: Snapshot, *, has_history: bool
) -> HelmCommand:
    """Choose the action and its flags. `has_history` means that Helm remembers an uninstalled release."""
    flags: tuple[str, ...] = ("--namespace", installation.namespace)
    if (existing := installation.existing) is None:
        # Helm needs permission to create the namespace for this flag, even if the namespace exists
        if not _has_namespace(cluster, installation.namespace):
            flags += ("--create-namespace",)
        return HelmCommand("install", installation.release, flags + ("--replace",) * has_history)
    if existing.uses_server_side_apply and list_field_conflicts(installation.objects, installation, cluster):
        # the command is printed only if the user has ignored `field-conflict`
        flags += ("--force-conflicts",)
    if candidate.options.late and not installation.rejected_keys:
        # Helm keeps the release's values by default, but only if it is given no others
        return HelmCommand(
            "upgrade", installation.release, flags + ("--reset-then-reuse-values",) * bool(candidate.overrides)
        )
    return _plan_upgrade_with_reset(candidate, existing, HelmCommand("upgrade", installation.release, flags))


def _has_namespace(cluster: Snapshot, name: str) -> bool:
    return cluster.can_read(Query("Namespace", name=name)) and cluster.get_object("Namespace", name) is not None


def _plan_upgrade_with_reset(candidate: Candidate, existing: HelmRelease, command: HelmCommand) -> HelmCommand:
    """Drop the release's values, which the chart would reject, and pass its install-time values again."""
    overrides = merge_sources(candidate.overrides)
    flags, secret_keys = [*command.flags, "--reset-values"], []
    for key in candidate.options.late:
        for path, value in _list_kept_values(tuple(key.split(".")), existing, overrides):
            if redact_data(value, path) == value:
                escaped_key = ".".join(part.replace(".", "\\.") for part in path)
                flags += ("--set-json", f"{escaped_key}={json.dumps(value)}")
            else:
                secret_keys.append(key)
    return command._replace(flags=(*flags, *("--values", "FILE") * bool(secret_keys)), secret_keys=tuple(secret_keys))


def _list_kept_values(
    path: tuple[str, ...], existing: HelmRelease, overrides: object
) -> list[tuple[tuple[str, ...], object]]:
    """Return the parts of a release's value that the overrides do not replace."""
    if not tree.has_path(existing.values, path):
        return []
    value = tree.get_value(existing.values, path)
    if not tree.has_path(overrides, path):
        return [(path, value)]
    keys = value if isinstance(value, dict) and isinstance(tree.get_value(overrides, path), dict) else ()
    return [kept for key in keys for kept in _list_kept_values((*path, key), existing, overrides)]
