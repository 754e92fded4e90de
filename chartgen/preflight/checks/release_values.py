"""Check the values that were passed to Helm for the running release, and that the upgrade does not keep."""

from collections.abc import Iterator

from chartgen.diff.recompile import read_install_time_keys
from chartgen.findings import Finding, KeyPath, format_path
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.live_objects import format_names
from chartgen.preflight.cluster.snapshot import Snapshot
from chartgen.preflight.installation import Installation
from chartgen.values import tree


def _find_install_time_key(path: KeyPath, installation: Installation) -> str:
    """Return the install-time key of the running chart that covers a path, or ""."""
    keys = read_install_time_keys(installation.existing.chart_yaml) if installation.existing else ()
    return next((key for key in keys if f"{format_path(path)}.".startswith(f"{key}.")), "")


def list_dropped_keys(installation: Installation) -> list[KeyPath]:
    """Return the keys of the release's values that the upgrade probably drops by mistake.

    A key that the new values set is changed on purpose, unless the release has overridden it at install time.
    """
    return [
        path
        for path in installation.rejected_keys
        if _find_install_time_key(path, installation) or not tree.has_path(installation.merged.user, path)
    ]


@check(
    "The upgrade keeps the values that were passed to Helm",
    applies=lambda installation: installation.existing and installation.existing.values,
)
def check_dropped_values(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report values of the release that are lost because of a forgotten --late or values file."""
    if not (paths := list_dropped_keys(installation)):
        return
    message = f"the upgrade will drop values that were passed to Helm: {format_names(map(format_path, paths))}"
    hint = "to keep them, copy them from the release to your values"
    if late := [*dict.fromkeys(filter(None, (_find_install_time_key(path, installation) for path in paths)))]:
        flags = " ".join(f"--late {key}" for key in late)
        message += f". The running chart was built with {flags}, but this chart is not"
        hint = f"to keep them, compile the chart with {flags}, or copy them from the release to your values"
    yield installation.locate_value(*paths).report("release-values-dropped", message, hint=hint)
