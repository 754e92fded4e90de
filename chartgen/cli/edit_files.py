"""Run an edit on values files for `fix`, `migrate` and `tidy`: write the files, and report the results."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TypeAlias

import yaml

from chartgen.cli import edit_deployments
from chartgen.cli.output import Output
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.discovery import classify, parent_values
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Finding, Rejected, Span, flatten_findings, format_path, has_errors
from chartgen.rewrite import fix as fixes
from chartgen.rewrite import subchart
from chartgen.rewrite.deployment_fix import DeploymentEdits
from chartgen.rewrite.upgrade_steps import NEEDS_NEWER_CHART
from chartgen.rewrite.yaml_edits import NotEditable
from chartgen.values import merge_sources, source
from chartgen.values.files import get_display_name
from chartgen.values.inputs import LoadedValues
from chartgen.values.writing import write_file

# a file's new text, the fixed findings and the remaining findings
EditResult: TypeAlias = tuple[str, Sequence[Finding], Sequence[Finding]]
# takes a file's text and name
FileEditor: TypeAlias = Callable[[str, str], EditResult]
# takes a file's new text and name; returns findings that replace those of the editor's check, or None to keep them
FileRechecker: TypeAlias = Callable[[str, str], Sequence[Finding] | None]

# what `migrate` reports about the upgrade; these findings have no location
_UPGRADE_ADVICE = ("default-changed", "upgrade-step")


def apply_deployment_edits(
    snapshot: Snapshot, edits: DeploymentEdits, output: Output, *, only_diff: bool
) -> DeploymentEdits:
    """Write the edits of a repository's deployments, and print the changes and the remaining findings."""
    edit_deployments.write_edits(snapshot, edits, output, only_diff=only_diff)
    for finding in edits.fixed:
        output.info(
            f"{finding.spans[0].source}: {'would fix' if only_diff else 'fixed'}: {_describe_applied_fix(finding)}"
        )
    output.warn(edits.remaining)
    for line in edit_deployments.describe_manual_fixes(edits):
        output.info(line)
    return edits


def edit_files(
    paths: Sequence[str],
    edit: FileEditor,
    output: Output,
    *,
    only_diff: bool,
    alone: bool,
    earlier: Sequence[DeploymentEdits] = (),
    recheck: FileRechecker | None = None,
    explains_unfixed: bool = False,
) -> int:
    """Edit files, print the changes and the remaining findings, and return the exit code.

    `earlier` holds the deployment edits that were already made. They count toward the totals and the exit code.
    `explains_unfixed` adds why suggested keys were not applied.
    """
    unreadable: list[Finding] = []
    all_fixed = [finding for edits in earlier for finding in edits.fixed]
    all_remaining = [
        finding for edits in earlier for finding in edits.remaining if finding.code not in fixes.EDIT_NOTES
    ]
    for file in paths:
        try:
            fixed, remaining = _edit_file(file, edit, output, only_diff=only_diff, alone=alone, recheck=recheck)
        except Rejected as rejected:
            unreadable += rejected.diagnostics
            continue
        prefix = f"{file}: " if len(paths) > 1 else ""
        for finding in fixed:
            output.info(f"{prefix}{'would fix' if only_diff else 'fixed'}: {_describe_applied_fix(finding)}")
        output.warn([finding for finding in remaining if not _is_pinned_chart_error(finding)])
        all_fixed += fixed
        all_remaining += [finding for finding in remaining if finding.code not in (*fixes.EDIT_NOTES, "upgrade-step")]
    if explains_unfixed and (keys := _list_suggested_keys(all_remaining)):
        output.info(
            f"not fixed: {', '.join(keys)}. The suggested key is a guess, or the value may not be valid there; "
            "check the suggestion and edit the file by hand"
        )
    if earlier or len(paths) > len(unreadable):
        output.info(
            f"{len(all_fixed)} fixable, {len(all_remaining)} remaining; no files were changed"
            if only_diff
            else f"{len(all_fixed)} fixed, {len(all_remaining)} remaining"
        )
    # last, so that it is not lost among the notes
    output.warn([*dict.fromkeys(filter(_is_pinned_chart_error, all_remaining))])
    if unreadable:
        raise Rejected(unreadable)
    return int(has_errors(all_remaining) or (only_diff and bool(all_fixed)))


def _list_suggested_keys(findings: Sequence[Finding]) -> list[str]:
    """Return the unknown keys that have a suggestion but no automatic fix."""
    keys = (format_path(finding.path) for finding in flatten_findings(findings) if finding.meant and not finding.fix)
    return [*dict.fromkeys(keys)]


def _is_pinned_chart_error(finding: Finding) -> bool:
    return finding.code == NEEDS_NEWER_CHART and finding.severity == "error"


def _describe_applied_fix(finding: Finding) -> str:
    """Describe the edit that resolved a finding, or return the finding's message if it has no fix."""
    if finding.fix is None:
        return finding.message
    description = fixes.describe_fix(finding.fix, is_done=True)
    # the reason for a rename or a new value is obvious, but not the reason for a removal or conversion
    return description if finding.fix.action in ("rename", "replace") else f"{description} ({finding.message})"


def _edit_file(
    file: str, edit: FileEditor, output: Output, *, only_diff: bool, alone: bool, recheck: FileRechecker | None
) -> tuple[Sequence[Finding], Sequence[Finding]]:
    """Edit a file and print the diff, or the new text for standard input. Return the fixed and remaining findings.

    With `only_diff`, only print the diff. A chart's own values.yaml is skipped.
    """
    is_stdin = file == "-"
    before = fixes.read_values_text(file)
    if not is_stdin and classify.is_chart_defaults_file(Path(file)):
        output.info(
            f"skipped {file}: it holds the defaults of the chart in its directory. Put your values in a separate file."
        )
        return (), ()
    after, fixed, remaining = edit_text(before, file, edit, output.info, alone=alone)
    if recheck and not is_stdin and (findings := recheck(after, file)) is not None:
        notes = [finding for finding in remaining if finding.code in (*fixes.EDIT_NOTES, *_UPGRADE_ADVICE)]
        # the upgrade steps take the place of the finding that suggests `migrate`
        remaining = [*(finding for finding in findings if finding.code != "chart-outdated"), *notes]
    if is_stdin and not only_diff:
        output.write(after)
    else:
        output.write(fixes.format_unified_diff(before, after, file))
        if after != before and not only_diff:
            write_file(file, after.encode())
    return fixed, remaining


def edit_text(text: str, file: str, edit: FileEditor, inform: Callable[[str], object], *, alone: bool) -> EditResult:
    """Return the edited text, the fixed findings and the remaining findings.

    `alone` means that no other values files were passed on the command line.
    """
    name = get_display_name(file)
    loaded = source.read_text(text, name)
    if subchart_keys := parent_values.find_subchart_keys([loaded]):
        if alone and not parent_values.has_consul_globals(loaded.data):
            return _edit_subcharts(text, name, subchart_keys, edit, inform)
        reason = "the parent chart's `global` values also apply" if alone else "-f only supports top-level values"
        for key in subchart_keys:
            inform(f"{name}: skipped the values under {key}: {reason}")
        # the values stay as they are, but the advice for the upgrade still applies
        merged = (merge_sources(chart.sources) for chart in parent_values.split_by_subchart(LoadedValues((loaded,))))
        findings = (finding for user in merged for finding in edit(yaml.safe_dump(user), name)[2])
        advice = [finding for finding in findings if finding.code in _UPGRADE_ADVICE]
        return text, (), [*_check_subcharts(text, name), *advice]
    after, applied, remaining = edit(text, name)
    if (
        after != text
        and file != "-"
        and (ownership := classify.classify_file(Path(file), loaded.data)).verdict in ("other", "none")
    ):
        inform(f"skipped {file}: {ownership.reason}")
        return text, (), fixes.check_values_text(text, name)
    return after, applied, remaining


def _edit_subcharts(
    text: str, name: str, keys: Sequence[str], edit: FileEditor, inform: Callable[[str], object]
) -> EditResult:
    """Edit the subchart values under `keys` in a parent chart's values file."""
    fixed: list[Finding] = []
    notes: list[Finding] = []

    def edit_subchart(subchart_text: str) -> tuple[str, Sequence[Finding]]:
        new_text, applied, remaining = edit(subchart_text, name)
        # their lines are those of the extracted text
        whole_file = (Span(name, 0, 0),)
        notes.extend(replace(finding, spans=whole_file) for finding in remaining if finding.code in fixes.EDIT_NOTES)
        notes.extend(finding for finding in remaining if finding.code in (NEEDS_NEWER_CHART, *_UPGRADE_ADVICE))
        return new_text, applied

    for key in keys:
        try:
            text, applied = subchart.edit_subchart_values(text, key, edit_subchart)
            fixed += applied
        except NotEditable:
            inform(f"{name}: skipped the values under {key}: their YAML cannot be edited safely")
    return text, fixed, [*_check_subcharts(text, name), *notes]


def _check_subcharts(text: str, name: str) -> list[Finding]:
    """Return the findings for each Consul subchart's values in a parent chart's values file."""
    subcharts = parent_values.split_by_subchart(LoadedValues((source.read_text(text, name),)))
    return [finding for values in subcharts for finding in pipeline.run_pipeline(values, Options()).findings]
