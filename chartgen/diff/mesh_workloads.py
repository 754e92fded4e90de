"""Advice that names the users' workloads and Consul resources that an upgrade will break."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from chartgen.compiler.mesh_findings import ManifestSelector
from chartgen.compiler.mesh_upgrade import describe_release, find_new_findings
from chartgen.compiler.selection import Selection
from chartgen.diff.difference import UpgradeDiff, format_object_count
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, Rejected
from chartgen.impact.advice_table import create_advice
from chartgen.impact.steps import Step
from chartgen.mesh.loader import ManifestSet
from chartgen.mesh.namespace_changes import iter_namespace_warnings
from chartgen.mesh.runner import check_groups

# the row of `schema/_consul_changes.yaml` for the new findings of each severity
_ADVICE_NAMES = {"error": "manifests-invalid", "warning": "manifests-affected"}


def add_manifest_advice(
    difference: UpgradeDiff, old: ReleaseState, new: ReleaseState, manifests: ManifestSet, selection: Selection
) -> UpgradeDiff:
    """Return the diff with advice about each finding that the upgrade adds to the manifests.

    Raise `Rejected` if a manifest is unreadable or the new state has no values, so that no workload passes unchecked.
    """
    if errors := [error for file in manifests.files for error in file.findings]:
        raise Rejected(errors)
    if new.values is None:
        message = f"cannot check the manifests because {new.name} does not contain its values"
        raise Rejected([Finding("cannot-compare", message, hint="pass a values file or a compiled chart as NEW")])
    old_release, new_release = (
        describe_release(state.values, state.objects, state.target.consul) for state in (old, new)
    )
    added = find_new_findings(partial(check_groups, manifests.groups), old_release, new_release)
    warnings = iter_namespace_warnings(manifests.groups, old_release, new_release)
    findings = ManifestSelector(manifests.files, selection).select((*added.findings, *warnings))
    caveat = "" if added.is_certainly_new else ". The old values are unknown, so some findings may apply already"
    advice = []
    for severity, name in _ADVICE_NAMES.items():
        if selected := [finding for finding in findings if finding.severity == severity]:
            item = create_advice(name, objects=_count_objects(selected), caveat=caveat)
            advice.append(replace(item, steps=(*map(_make_step, selected), *item.steps)))
    return replace(difference, advice=(*advice, *difference.advice))


def _count_objects(findings: Sequence[Finding]) -> str:
    """Count the objects by their file and by the kind and name that start each message."""
    return format_object_count(
        len({(finding.spans[0].source, finding.message.partition(": ")[0]) for finding in findings})
    )


def _make_step(finding: Finding) -> Step:
    span, hint = finding.spans[0], " ".join(finding.hint.split())
    return Step(f"{span.source}:{span.line}: {finding.message} [{finding.code}]. {hint[:1].upper()}{hint[1:]}")
