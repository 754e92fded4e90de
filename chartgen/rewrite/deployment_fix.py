"""Apply fixes to deployments' values by editing the files that define them.

After each edit, the repository is read again. The edit is kept only if each deployment has the intended values.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen import schema
from chartgen.compiler.deployments import check_deployment, merge_findings
from chartgen.compiler.options import Options
from chartgen.discovery.deployment import Deployment, Layer
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Finding, Fix, KeyPath, Span, flatten_findings
from chartgen.rewrite import deployment_values, safety, shared_text, span_edits
from chartgen.rewrite.apply import apply_fix_to_data
from chartgen.rewrite.deployment_values import merge_with_unknown_markers
from chartgen.rewrite.fix import MAX_PASSES, report_unsafe_fix, report_unsafe_rollback
from chartgen.schema import removed
from chartgen.values import merging, tree


class ManualEditError(Exception):
    """Raised with the reason when a fix cannot be applied automatically."""


class SkippedFix(NamedTuple):
    """A fix that the user has to apply by hand, and why."""

    fix: Fix
    span: Span
    reason: str


class DeploymentEdits(NamedTuple):
    """The result of applying fixes to a repository's deployments."""

    # the repository with the edits applied
    snapshot: Snapshot
    fixed: Sequence[Finding]
    # the findings after the edits, including a note for each unsafe fix
    remaining: Sequence[Finding]
    # the fixes that the user must apply by hand
    manual: Sequence[SkippedFix]


class DeploymentFixer:
    """Applies fixes to the deployments that use `files`, editing only these files.

    `read_only` maps each file that must not be edited to the reason.
    """

    def __init__(self, files: Collection[str], options: Options, read_only: Mapping[str, str]) -> None:
        self._files, self._options, self._read_only = files, options, read_only
        self._findings: list[tuple[Deployment, tuple[Finding, ...]]] = []

    def fix_all(self, snapshot: Snapshot, *, unsafe_fixes: bool = False) -> DeploymentEdits:
        """Apply the fixes in turn. Unless `unsafe_fixes` is set, skip a fix if it makes the combined edit unsafe."""
        original, fixed = snapshot, list[Finding]()
        for _ in range(MAX_PASSES):
            before, unsafe, manual = snapshot, dict[Span, Finding](), dict[Span, SkippedFix]()
            for index, finding, fix in list(self.iter_fixable_findings(snapshot)):
                span = finding.spans[0] if finding.spans else snapshot.discovery.deployments[index].span
                try:
                    edited = self.apply_fix(snapshot, index, fix)
                except ManualEditError as error:
                    manual[span] = SkippedFix(fix, span, str(error))
                    continue
                if edited is snapshot:
                    continue
                if not unsafe_fixes and (risk := self.find_risk(original, edited, snapshot)):
                    unsafe[span] = report_unsafe_fix(fix, risk, span)
                else:
                    snapshot, fixed = edited, [*fixed, replace(finding, spans=(span,))]
            if snapshot is before:
                break
        results = [check_deployment(deployment, self._options) for deployment in snapshot.list_deployments(self._files)]
        rollback_risks = () if unsafe_fixes else self.iter_rollback_risks(original, snapshot)
        notes = [*unsafe.values(), *(report_unsafe_rollback(risk, span) for risk, span in rollback_risks)]
        return DeploymentEdits(snapshot, fixed, [*merge_findings(results), *notes], [*manual.values()])

    def iter_rollback_risks(self, running: Snapshot, edited: Snapshot) -> Iterator[tuple[str, Span]]:
        """Yield the risk and the location of each deployment that cannot safely roll back its edits."""
        for old, new in zip(running.discovery.deployments, edited.discovery.deployments, strict=True):
            before, after = (deployment_values.merge_known_values(side.layers) for side in (old, new))
            release = deployment_values.build_release_context(old, self._options)
            if risk := safety.find_rollback_risk(before, after, release):
                yield risk, new.span

    def iter_fixable_findings(self, snapshot: Snapshot) -> Iterator[tuple[int, Finding, Fix]]:
        """Yield each fixable finding with the index of its deployment, deeper keys first."""
        for index, deployment in enumerate(snapshot.discovery.deployments):
            if not deployment.files.isdisjoint(self._files):
                fixable = [(finding, finding.fix) for finding in self._get_cached_findings(deployment) if finding.fix]
                yield from ((index, *entry) for entry in sorted(fixable, key=lambda entry: -len(entry[1].path)))

    def apply_fix(self, snapshot: Snapshot, index: int, fix: Fix) -> Snapshot:
        """Apply a fix to the deployment at `index`. Return the same snapshot if the fix no longer applies.

        Raise `ManualEditError` unless every deployment ends up with the intended values.
        """
        deployments = snapshot.discovery.deployments
        if _compute_fixed_values(deployments[index].layers, fix) is None:
            return snapshot
        spans = _collect_edited_spans(deployments[index], fix)
        edited = snapshot
        for position, deployment in enumerate(deployments):
            if position == index or (
                spans & _collect_edited_spans(deployment, fix) and self._has_finding_with_fix(deployment, fix)
            ):
                edited = self._edit_layers(edited, position, fix)
        for old, new in zip(deployments, edited.discovery.deployments, strict=True):
            is_changed = not tree.is_identical(
                merge_with_unknown_markers(old.layers), merge_with_unknown_markers(new.layers)
            )
            if old is deployments[index] and not _has_fixed_values(old.layers, new.layers, fix):
                raise ManualEditError("the edit would not produce the intended values")
            if is_changed and not (
                self._has_finding_with_fix(old, fix) and _has_fixed_values(old.layers, new.layers, fix)
            ):
                raise ManualEditError(f"the edit would also change {old.name} ({old.span.source})")
        return edited

    def find_risk(self, running: Snapshot, edited: Snapshot, assessed: Snapshot | None = None) -> str:
        """Return why the change from `running` to `edited` is unsafe, or "" if it is safe.

        Skip each deployment whose values are the same as in `assessed`, a snapshot that is known to be safe.
        """
        states = (snapshot.discovery.deployments for snapshot in (running, edited, assessed or running))
        risks = (
            deployment_values.find_deployment_risk(old, new, self._options)
            for old, new, safe in zip(*states, strict=True)
            if not tree.is_identical(merge_with_unknown_markers(new.layers), merge_with_unknown_markers(safe.layers))
        )
        return next(filter(None, risks), "")

    def _has_finding_with_fix(self, deployment: Deployment, fix: Fix) -> bool:
        return any(finding.fix == fix for finding in self._get_cached_findings(deployment))

    def _get_cached_findings(self, deployment: Deployment) -> tuple[Finding, ...]:
        """Return a deployment's findings, without fixes that would remove a key needed by the pinned chart."""
        # a list, because deployments are not hashable
        if (known := next((findings for other, findings in self._findings if other == deployment), None)) is not None:
            return known
        user = deployment_values.merge_known_values(deployment.layers)
        effective = merging.apply_defaults(user, schema.load_defaults())
        since = deployment_values.find_pinned_version([deployment], self._options)
        findings = tuple(
            removed.drop_unsafe_fix(finding, effective, since)
            if finding.fix and removed.is_removed_value_finding(finding)
            else finding
            for finding in flatten_findings(check_deployment(deployment, self._options).findings)
        )
        self._findings.append((deployment, findings))
        return findings

    def _edit_layers(self, snapshot: Snapshot, index: int, fix: Fix) -> Snapshot:
        """Edit each layer of a deployment that has the key, or only the last one if the fix replaces a value."""
        for _ in snapshot.discovery.deployments[index].layers:
            layers = snapshot.discovery.deployments[index].layers
            layer = next((layer for layer in reversed(layers) if _has_key(layer, fix.path)), None)
            if layer is None or (fix.action == "replace" and _compute_fixed_values(layers, fix) is None):
                break
            snapshot = self._edit_layer(snapshot, index, layer, fix)
        return snapshot

    def _edit_layer(self, snapshot: Snapshot, index: int, layer: Layer, fix: Fix) -> Snapshot:
        """Return a snapshot with a fix applied to one layer. Raise `ManualEditError` if the edit is unreliable."""
        span = span_edits.find_edited_span(layer.source, fix)
        text = snapshot.repository.read_text(span.source) if span else None
        if span is None or text is None:
            raise ManualEditError("the value is computed")
        if span.source not in self._files:
            raise ManualEditError(f"the value is written in {span.source}, which you did not pass")
        if reason := self._read_only.get(span.source) or shared_text.explain_other_use(
            snapshot.repository, layer.source, fix, span
        ):
            raise ManualEditError(reason)
        has_local_chart = any(name.endswith("Chart.yaml") for name in snapshot.discovery.deployments[index].files)
        if has_local_chart and layer.source.data.keys() == {"global"}:
            raise ManualEditError("a parent chart may share `global` with other charts")
        expected = _compute_fixed_values([layer], fix)
        for new_text in span_edits.propose_edits(text, layer.source, fix, span):
            edited = snapshot.overlay({span.source: new_text})
            if new_text != text and _list_deployment_identities(edited) == _list_deployment_identities(snapshot):
                new_layers = edited.discovery.deployments[index].layers
                if any(
                    tree.is_identical(merge_with_unknown_markers([new_layer]), expected) for new_layer in new_layers
                ):
                    return edited
        raise ManualEditError("the value cannot be edited reliably")


def _has_key(layer: Layer, path: KeyPath) -> bool:
    data = merge_with_unknown_markers([layer])
    return tree.has_path(data, path) or tree.get_value(data, path) is not None


def _collect_edited_spans(deployment: Deployment, fix: Fix) -> set[Span]:
    return {span for layer in deployment.layers if (span := span_edits.find_edited_span(layer.source, fix))}


def _compute_fixed_values(layers: Sequence[Layer], fix: Fix) -> Any:
    """Return the merged values after a fix, or None if it does not apply or changes nothing."""
    before = merge_with_unknown_markers(layers)
    after = tree.copy_tree(before)
    return after if apply_fix_to_data(after, fix) and not tree.is_identical(before, after) else None


def _has_fixed_values(old: Sequence[Layer], new: Sequence[Layer], fix: Fix) -> bool:
    return tree.is_identical(merge_with_unknown_markers(new), _compute_fixed_values(old, fix))


def _list_deployment_identities(snapshot: Snapshot) -> list[tuple[object, ...]]:
    """Return each deployment's name, chart version, release, namespace and files, which no fix may change."""
    return [
        (deployment.name, deployment.chart_version, deployment.release, deployment.namespace, deployment.files)
        for deployment in snapshot.discovery.deployments
    ]
