"""Find the workloads and Consul resources that are valid before an upgrade and invalid after it."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen.compiler.installations import load_installation
from chartgen.compiler.options import Options
from chartgen.mesh.context import Installation
from chartgen.mesh.runner import MeshResult, ObjectFinding
from chartgen.schema import consul_versions
from chartgen.target import TargetCandidate, TargetOrigin, resolve_target
from chartgen.target.inputs import find_control_plane_version
from chartgen.values.inputs import LoadedValues
from chartgen.values.source import Source


class NewFindings(NamedTuple):
    """The findings that an upgrade adds."""

    findings: Sequence[ObjectFinding]
    # false if some of their checks could not run before the upgrade, because the old values are unknown
    is_certainly_new: bool


def describe_release(
    values: Mapping[str, Any] | None, objects: Sequence[Mapping[str, Any]], fallback_consul: str
) -> Installation:
    """Return the installation of a release with these effective values and objects.

    The control plane's image decides which rules apply. An unsupported version counts as the supported one before it.
    """
    running = consul_versions.parse_version_number(find_control_plane_version(objects) or fallback_consul)
    supported = consul_versions.load_supported_versions().values()
    consul = [version.name for index, version in enumerate(supported) if not index or version.sort_key <= running][-1]
    candidate = TargetCandidate(TargetOrigin.FLAG, consul=consul)
    if values is None:
        return Installation(target=resolve_target([candidate]))
    return load_installation(LoadedValues((Source("the release's values", values),)), Options(candidates=(candidate,)))


def find_new_findings(check: Callable[[Installation], MeshResult], old: Installation, new: Installation) -> NewFindings:
    """Run `check` for both installations, and return the findings that are new or have become errors."""
    after = check(new)
    before = check(old) if after.findings else after
    known = {(object_, finding.code, finding.path, finding.severity) for object_, finding in before.findings}
    added = [
        ObjectFinding(object_, finding)
        for object_, finding in after.findings
        if all((object_, finding.code, finding.path, severity) not in known for severity in ("error", finding.severity))
    ]
    return NewFindings(added, before.skipped.isdisjoint(entry.finding.code for entry in added))
