"""Compute a deployment's merged values and chart version, and assess the risk of changing its values."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from chartgen import values
from chartgen.compiler import unknown_values
from chartgen.compiler.options import Options
from chartgen.discovery.deployment import Deployment, Layer
from chartgen.findings import format_path
from chartgen.rewrite import safety
from chartgen.rewrite.safety import ReleaseContext
from chartgen.schema import chart_versions, consul_versions
from chartgen.schema.chart_pin import resolve_pin
from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.validation.install_time import can_be_install_time
from chartgen.values import set_flag, tree
from chartgen.values.access_tracking import paths_overlap
from chartgen.values.source import Source

# stands for an unknown value, and for the unknown keys of a map; no input can contain it
_UNKNOWN = "\0unknown"


def merge_known_values(layers: Sequence[Layer]) -> dict[str, Any]:
    """Merge the known values of layers, skipping the assignments that Helm rejects."""
    merged: dict[str, Any] = {}
    for layer in layers:
        with suppress(set_flag.AssignmentConflictError):
            merged = values.merge_sources([Source("", merged), layer.source])
    return merged


def merge_with_unknown_markers(layers: Sequence[Layer]) -> Any:
    """Merge layers, with a marker for each unknown value, so that two results can be compared."""
    merged = merge_known_values(layers)
    for path, _, _ in unknown_values.collect_unknown_values(layers):
        is_map = isinstance(tree.get_value(merged, path), Mapping)
        merged = tree.replace_value(merged, (*path, _UNKNOWN) if is_map else path, _UNKNOWN)
    return merged


def find_pinned_version(deployments: Sequence[Deployment], options: Options) -> str | None:
    """Return the oldest of `options.chart_version` and the chart versions that the deployments pin.

    Without a version in the options, return None unless each deployment pins an exact version.
    """
    pins = [chart_versions.find_recorded_version(deployment.chart_version or "") for deployment in deployments]
    stated = chart_versions.find_recorded_version(options.chart_version or "")
    if stated is None and None in pins:
        return None
    return min(filter(None, (stated, *pins)), key=consul_versions.parse_version_number, default=None)


def build_release_context(deployment: Deployment, options: Options) -> ReleaseContext:
    """Return a deployment's chart version, release name and namespace as a `ReleaseContext` without layers."""
    since = find_pinned_version([deployment], options)
    if since is None and (pin := resolve_pin(deployment.chart_version or "")).is_before("1.0.0"):
        # the whole range, such as 0.49.x, predates the current defaults
        since = pin.version
    consul = resolve_pin(since).consul if since else None
    target = TargetCandidate(TargetOrigin.DEPLOYMENT, deployment.name, consul, deployment.release, deployment.namespace)
    return ReleaseContext(since=since, options=Options(consul=options.consul, candidates=(target,)))


def find_deployment_risk(old: Deployment, new: Deployment, options: Options) -> str:
    """Return why a change of a deployment's values is unsafe for its running release, or "" if it is safe."""
    changed = safety.find_changed_paths(merge_with_unknown_markers(old.layers), merge_with_unknown_markers(new.layers))
    for path, span, _ in unknown_values.collect_unknown_values(new.layers) if changed else ():
        # an install-time value cannot change which objects and fields the chart has
        if any(paths_overlap(path, other) for other in changed) or not can_be_install_time(format_path(path)):
            subject = format_path(path) or f"the source at {span}"
            return f"the effect of the change cannot be determined because {subject} is unknown"
    return safety.find_upgrade_risk(
        merge_known_values(old.layers), merge_known_values(new.layers), build_release_context(old, options)
    )
