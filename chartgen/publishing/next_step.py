"""The step to suggest after a build: install the chart, upgrade to it, or preview the upgrade."""

import shlex
from pathlib import Path
from typing import Literal, NamedTuple, TypeAlias

from chartgen.target import Target, resolve_target

Action: TypeAlias = Literal["install", "upgrade", "diff"]
# a first installation creates its release and namespace, so it may propose their names
PROPOSED_NAME = "consul"


class NextStep(NamedTuple):
    """The command to suggest after a build."""

    action: Action
    target: Target = resolve_target()
    # whether the chart has install-time values
    has_install_values: bool = False

    def format_command(self, archive: str | Path, *, comment: bool = True) -> str:
        """Return the command line for a chart, with placeholders for an unknown Helm release name or namespace."""
        chart, target = shlex.quote(str(archive)), self.target
        if self.action == "install":
            release = target.release if target.is_known("release") else PROPOSED_NAME
            namespace = target.namespace if target.is_known("namespace") else PROPOSED_NAME
            return f"helm install {release} {chart} --namespace {namespace} --create-namespace"
        if self.action == "upgrade":
            # Helm reuses the previous values, and the new chart rejects values that are baked into it
            reset = "" if self.has_install_values else " --reset-values"
            return f"helm upgrade {target.printed_release} {chart} --namespace {target.printed_namespace}{reset}"
        get_manifest = f"helm get manifest {target.printed_release} --namespace {target.printed_namespace}"
        values = f" {format_install_values_flag(target)}" if self.has_install_values else ""
        trailing_comment = "   # preview the upgrade" if comment else ""
        # the manifests tell `diff` the release name and namespace, but they are empty if the release does not exist
        release = (
            f" --release {target.release}" if target.is_known("release") and target.release != PROPOSED_NAME else ""
        )
        namespace = f" --namespace {target.namespace}" if target.is_known("namespace") else ""
        return f"{get_manifest} | chartgen diff - {chart}{release}{namespace}{values}{trailing_comment}"


def format_install_values_flag(target: Target) -> str:
    """Return the `--install-values` option that passes the Helm release's values to `diff`."""
    release = f"{target.printed_release} --namespace {target.printed_namespace}"
    return f"--install-values <(helm get values {release} --output yaml)"
