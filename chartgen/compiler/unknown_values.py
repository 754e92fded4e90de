"""Check values that are partly unknown, dropping each finding that depends on an unknown value."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from chartgen.compiler import checks
from chartgen.compiler.checks import CheckResult
from chartgen.discovery.deployment import Layer, Unknown
from chartgen.findings import Finding, KeyPath
from chartgen.schema import removed
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap
from chartgen.values.source import Source


def collect_unknown_values(layers: Sequence[Layer]) -> tuple[Unknown, ...]:
    """Return the unknown values that no later layer replaces."""
    return tuple(
        dict.fromkeys(
            unknown
            for index, layer in enumerate(layers)
            for unknown in layer.unknown
            if not any(_is_replaced_by_source(unknown.path, later.source) for later in layers[index + 1 :])
        )
    )


def _is_replaced_by_source(path: KeyPath, source: Source) -> bool:
    if source.edits:
        return any(path[: len(assigned)] == assigned for assigned, _ in source.edits)
    return any(_has_leaf(source.data, ancestor) for ancestor in tree.iter_ancestors(path))


def _has_leaf(data: Any, path: KeyPath) -> bool:
    return tree.has_path(data, path) and not isinstance(tree.get_value(data, path), Mapping)


def build_null_sources(layers: Sequence[Layer], user: Mapping[str, Any]) -> Iterator[Source]:
    """Yield a source that sets null for each unknown value missing from `user`, so that its key is still validated."""
    for layer in layers:
        for path, span, _ in layer.unknown:
            if tree.has_path(user, path) or any(_has_leaf(user, parent) for parent in tree.iter_ancestors(path)):
                continue
            data = tree.replace_value({}, path, None)
            spans = {parent: layer.source.spans.get(parent, span) for parent in tree.iter_ancestors(path)}
            user = tree.replace_value(user, path, None)
            yield Source(layer.source.name, data, spans, is_embedded=True)


def select_certain_findings(checked: CheckResult, unknown_paths: Collection[KeyPath]) -> list[Finding]:
    """Return the findings that do not depend on any unknown value."""
    if not unknown_paths:
        return list(checked.findings)
    findings = [finding for finding in checked.findings if _is_finding_certain(finding, checked, unknown_paths)]
    if any(finding.code == "rules-wait" for finding in checked.findings):
        invalid_paths = [
            path
            for path in checked.blocking_paths
            if not any(unknown and paths_overlap(path, unknown) for unknown in unknown_paths)
        ]
        findings += checks.report_skipped_rules(invalid_paths, checked.findings)
    return findings


def _is_finding_certain(finding: Finding, checked: CheckResult, unknown_paths: Collection[KeyPath]) -> bool:
    """Return whether a finding holds regardless of the values at `unknown_paths`."""
    if finding.code in ("rules-wait", "ignore-unused"):
        return False
    if finding.about in ("key", "setup", "text", "whole text") or removed.find_removal(finding.path):
        return True
    if finding.path and finding.path in unknown_paths:
        return False
    if finding.code in checked.reads:
        # rules that read an unknown value did not run, but an unknown source may replace any default
        reads = checked.reads[finding.code]
        return () not in unknown_paths or all(_has_leaf(checked.merged.user, path) for path in reads)
    if finding.about == "entry":
        return not any(path and paths_overlap(finding.path, path) for path in unknown_paths)
    return finding.about != "no effect" or not any(map(checks.can_enable_feature, unknown_paths))
