"""Detect a Consul version change between two states, in the chart's templates and CRDs or in the running images.

Pinned images stay the same when the chart moves to another Consul version, so the images alone do not show every
change.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from chartgen.diff.state import ReleaseState
from chartgen.impact.object_diff import Change
from chartgen.impact.servers import read_servers
from chartgen.impact.steps import Advice
from chartgen.schema import consul_versions
from chartgen.target.inputs import find_consul_version, find_control_plane_version, parse_consul_version

_ABOUT = "Consul version of the chart"
_SOURCE = "Consul on Kubernetes version compatibility"


class ConsulChange(NamedTuple):
    """A change from one Consul version to another, such as from `1.21` to `2.0`."""

    old: str
    new: str

    def __str__(self) -> str:
        return f"Consul {self.old} → {self.new}"


def find_consul_change(changes: Sequence[Change], old: ReleaseState, new: ReleaseState) -> ConsulChange | None:
    """Return the first Consul version change found in the chart, the servers or the control plane, or None."""
    return (
        _find_chart_change(changes, old, new)
        or _find_version_change(_find_server_version(old), _find_server_version(new))
        or _find_version_change(find_control_plane_version(old.objects), find_control_plane_version(new.objects))
    )


def check_chart_consul_version(changes: Sequence[Change], old: ReleaseState, new: ReleaseState) -> Iterator[Advice]:
    """Report an unsafe change of the Consul version that the chart was built for.

    The change is unsafe if it skips a required version, or if the control plane image stays pinned to the old version.
    """
    change = _find_chart_change(changes, old, new)
    if change is None:
        return
    first, last = consul_versions.parse_version_number(change.old), consul_versions.parse_version_number(change.new)
    stops = [
        name
        for name in consul_versions.load_supported_versions()
        if first < consul_versions.parse_version_number(name) < last
    ]
    control_plane = find_control_plane_version(new.objects)
    # the advice about the servers has the upgrade path if they make the same change
    if stops and _find_version_change(_find_server_version(old), _find_server_version(new)) != change:
        reason = (
            f"unsupported upgrade path: {change.old} → {change.new} must go through {' and '.join(stops)}. "
            f"Build with --consul {change.old} to keep the current version, "
            f"or with --consul {stops[0]} and matching images to upgrade"
        )
        yield Advice("loses-data", _ABOUT, reason, (), _SOURCE, "skips a required Consul version")
    elif control_plane == change.old:
        reason = (
            f"the chart moves from Consul {change.old} to {change.new}, "
            f"but the pinned control plane image stays on {change.old}. "
            f"Build with --consul {change.old} to keep the current version, or unpin global.imageK8S"
        )
        yield Advice("loses-data", _ABOUT, reason, (), _SOURCE, "runs the control plane of another Consul version")


def find_running_version(state: ReleaseState) -> str | None:
    """Return the newer Consul version of the servers and the control plane, or else that of any other workload.

    An extra manifest, such as a snapshot CronJob, may run the CLI of another version.
    """
    versions = filter(None, (_find_server_version(state), find_control_plane_version(state.objects)))
    return max(versions, key=consul_versions.parse_version_number, default=None) or find_consul_version(state.objects)


def _find_chart_change(changes: Sequence[Change], old: ReleaseState, new: ReleaseState) -> ConsulChange | None:
    """Return the change of the Consul version that the chart was built for, or None if there is no sign of a change."""
    # Manifests do not record their chart's Consul version, and their images may be pinned to another one.
    if "manifests" in (old.kind, new.kind) and not any(map(_is_crd_or_control_plane_change, changes)):
        return None
    return _find_version_change(_find_chart_consul_version(old), _find_chart_consul_version(new))


def _is_crd_or_control_plane_change(change: Change) -> bool:
    """Return whether a change alters the behavior of a CRD or of the control plane's command line."""
    if change.kind == "CustomResourceDefinition":
        return change.weight == "meaning"
    has_new_command = any(field.changes_behavior and "command" in field.path for field in change.fields)
    return has_new_command and find_control_plane_version([change.new or {}]) is not None


def _find_chart_consul_version(state: ReleaseState) -> str | None:
    """Return the Consul version that a state's chart was built for, falling back to the version of its images."""
    if state.kind == "values" or (state.kind == "chart" and state.target.is_known("consul")):
        return state.target.consul
    return find_control_plane_version(state.objects) or _find_server_version(state)


def _find_server_version(state: ReleaseState) -> str | None:
    running = read_servers(state.objects)
    return parse_consul_version(running.image) if running is not None else None


def _find_version_change(old: str | None, new: str | None) -> ConsulChange | None:
    return ConsulChange(old, new) if old and new and old != new else None
