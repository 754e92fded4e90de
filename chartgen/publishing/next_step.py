"""The step to suggest after a build: check the cluster, and then install the chart or upgrade to it."""

import shlex
from pathlib import Path
from typing import Literal, NamedTuple, TypeAlias

from chartgen.target import Target, resolve_target
from chartgen.target.helm_get import format_helm_get

Action: TypeAlias = Literal["install", "upgrade", "preflight"]
# a first installation creates its release and namespace, so it may propose their names
PROPOSED_NAME = "consul"


class NextStep(NamedTuple):
    """The commands to suggest after a build."""

    action: Action
    target: Target = resolve_target()
    # whether the chart has install-time values
    has_install_values: bool = False
    # the kubeconfig context from chartgen.yaml
    context: str | None = None

    def format_preflight_command(self, archive: str | Path) -> str:
        """Return the command line that checks the cluster, and previews the upgrade if the release exists."""
        release, namespace = self._choose_names()
        release_flag = () if release == PROPOSED_NAME else ("--release", release)
        context_flag = ("--context", self.context) if self.context else ()
        return shlex.join(
            ("chartgen", "preflight", str(archive), *release_flag, "--namespace", namespace, *context_flag)
        )

    def format_helm_command(self, archive: str | Path) -> str:
        """Return the Helm command line, or "" if only a preflight can tell whether the upgrade is safe."""
        if self.action == "preflight":
            return ""
        release, namespace = self._choose_names()
        if self.action == "install":
            flags = ["--create-namespace"]
        else:
            # Helm reuses the previous values, and the new chart rejects values that are baked into it
            flags = [] if self.has_install_values else ["--reset-values"]
        flags += ("--kube-context", self.context) if self.context else ()
        return shlex.join(("helm", self.action, release, str(archive), "--namespace", namespace, *flags))

    def _choose_names(self) -> tuple[str, str]:
        """Return the release name and namespace. Unknown names are proposed for an install, or else placeholders."""
        target = self.target
        if self.action != "install":
            return target.printed_release, target.printed_namespace
        return (
            target.release if target.is_known("release") else PROPOSED_NAME,
            target.namespace if target.is_known("namespace") else PROPOSED_NAME,
        )


def format_install_values_flag(target: Target) -> str:
    """Return the `--install-values` option that passes the Helm release's values to `diff`."""
    get_values = format_helm_get("values", target.printed_release, target.printed_namespace, "--output yaml")
    return f"--install-values <({get_values})"
