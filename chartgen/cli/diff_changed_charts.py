"""The implementation of `diff --changed-since` for the charts of `chartgen.yaml`."""

import gc
import textwrap
from collections.abc import Callable, Iterator, Sequence
from contextlib import nullcontext
from dataclasses import replace
from itertools import zip_longest
from typing import Any

from chartgen import diff
from chartgen.cli.build_file import apply_command_line_options, load_project_charts, open_revision, select_charts
from chartgen.cli.chart_options import ChartSelection, is_project_run
from chartgen.cli.diff_manifests import ManifestAdvisor
from chartgen.cli.exit_codes import FINDINGS, SUCCESS
from chartgen.cli.output import Output
from chartgen.cli.target import print_chart_targets
from chartgen.compiler.selection import Selection
from chartgen.diff import gate, groups, upgrade
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.groups import ChartChange
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, Rejected, has_errors
from chartgen.project import BuildFile, fleet
from chartgen.project.batch import BuildResult
from chartgen.project.build import Build
from chartgen.project.changed import ChangedChart, find_changed_charts
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.revision import Revision
from chartgen.project.states import RevisionTargets, compile_release_state
from chartgen.target import Target, TargetCandidate, TargetOrigin
from chartgen.values.inputs import ValuesArguments
from chartgen.values.user_text import replace_nonprintable

# the columns "charts", "impact" and "changed values" wrap at these widths
_COLUMN_WIDTHS = (32, 40, 40)


def compare_changed_charts(
    build_file: BuildFile,
    names: Sequence[str],
    since: str,
    fail_on: str,
    format_details: Callable[[UpgradeDiff], Any],
    output: Output,
    advisor: ManifestAdvisor,
) -> int:
    """Compare the charts that a branch changes, print the result, and return the exit code."""
    revision, warnings = open_revision(since)
    current = load_project_charts(build_file)
    changes = find_changed_charts(current, revision)
    if not changes.removed:
        is_project_run(build_file, ValuesArguments(), ChartSelection(changed_since=since))
    selected = select_charts(current._replace(builds=(*current.builds, *changes.removed)), tuple(names))
    selected_names = {build.name for build in selected.builds}

    comparer = _RevisionComparer(
        revision, groups.abbreviate_revision(since), build_file.selection, changes.old_errors, format_details, advisor
    )
    charts = [*comparer.compare_pairs([pair for pair in changes.changed if pair.new.name in selected_names])]
    charts += [ChartChange(old.name, "removed", "loses-data") for old in changes.removed if old.name in selected_names]
    findings = [*warnings, *current.findings, *comparer.list_errors()]
    _print_chart_changes(charts, findings, since, output)
    print_chart_targets(comparer.targets, output)

    if has_errors(current.findings) or any(chart.what == "wrong" for chart in charts):
        return FINDINGS
    if fail_on != "never" and has_errors(findings):
        return FINDINGS
    fails = (gate.is_fail_level_reached(fail_on, chart.consequence, is_changed=chart.is_changed) for chart in charts)
    return FINDINGS if any(fails) else SUCCESS


class _RevisionComparer:
    """Compares charts with their state at a git revision, keeping only summaries to limit memory use."""

    def __init__(
        self,
        revision: Revision,
        since: str,
        selection: Selection,
        old_errors: Sequence[Finding],
        format_details: Callable[[UpgradeDiff], Any],
        advisor: ManifestAdvisor,
    ) -> None:
        self._revision, self._since, self._selection = revision, since, selection
        self._old_errors, self._format_details, self._advisor = old_errors, format_details, advisor
        self._files, self._old_files = ValuesFiles(DiskFiles()), ValuesFiles(revision)
        self._revision_targets = RevisionTargets(revision)
        self._failures: list[BuildResult] = []
        self.targets: dict[str, Target] = {}

    def compare_pairs(self, pairs: Sequence[ChangedChart]) -> Iterator[ChartChange]:
        """Yield a summary of the change between each pair of old and new charts."""
        for pair in pairs:
            yield self._compare_chart(apply_command_line_options(pair.new), pair.old)
            # Jinja macros form reference cycles, and automatic garbage collection rarely runs
            gc.collect(0)

    def list_errors(self) -> list[Finding]:
        """Return the old and new charts' errors so far, deduplicated and labeled with chart names."""
        build_file_errors = [gate.convert_old_revision_error(error, self._since) for error in self._old_errors]
        return [*build_file_errors, *fleet.merge_findings(self._failures)]

    def _compare_chart(self, build: Build, old: Build | None) -> ChartChange:
        """Summarize how a chart differs from `old`, its build at the revision. Compile errors are recorded."""
        try:
            new_state = compile_release_state(
                self._revision_targets.prepare_new_build(build, old), self._files, self._selection
            )
        except Rejected as rejected:
            self._failures.append(BuildResult(build, gate.select_errors(rejected.diagnostics)))
            return ChartChange(build.name, "wrong")
        self.targets[build.name] = new_state.target
        if old is None:
            return ChartChange(build.name, "unknown" if self._old_errors else "new")
        try:
            old_state = self._compile_old_chart(old, build)
        except Rejected as rejected:
            self._record_old_errors(build, gate.select_errors(rejected.diagnostics))
            return ChartChange(build.name, "unknown")
        changes = diff.compare_objects(old_state, new_state, new_state.target)
        difference = upgrade.assess_upgrade(changes, old_state, new_state)
        difference = self._advisor.add_advice(difference, old_state, new_state, [build])
        chart = groups.summarize_chart_change(build.name, difference, groups.list_changed_values(new_state, old_state))
        chart = chart._replace(details=self._format_details(difference))
        return chart if old.name == build.name else chart._replace(what="new", is_changed=True, old_name=old.name)

    def _compile_old_chart(self, old: Build, new: Build) -> ReleaseState:
        """Compile a chart from the revision's files. Raise `Rejected` if it fails even in lenient mode."""
        # flags apply to both sides, but --consul must not hide the Consul version that the old chart is known to have
        old = apply_command_line_options(old)._replace(consul=old.consul, candidates=())
        old = self._revision_targets.prepare_old_build(old, new)
        flags = (candidate for candidate in new.candidates if candidate.origin is TargetOrigin.FLAG)
        old = old.with_target_candidates(*(TargetCandidate(TargetOrigin.DEFAULT, consul=flag.consul) for flag in flags))
        paths = [path for path in (old.digests, *old.patches, old.baseline) if path]
        old_paths = {path: None if self._revision.is_unversioned(path) else path for path in paths}
        with self._revision.check_out(old_paths) if paths else nullcontext():
            name = f"{old.name} at {self._since}"
            state = compile_release_state(old._replace(strict=False), self._old_files, self._selection, name=name)
        if not old.strict:
            return state
        errors = [finding for finding in state.findings if finding.weight == "harmful"]
        self._record_old_errors(new, errors, gate.LENIENT_HINT)
        return replace(state, flags=tuple(flag for flag in state.flags or () if flag != "--lenient"))

    def _record_old_errors(self, build: Build, errors: Sequence[Finding], hint: str = "") -> None:
        findings = (replace(gate.convert_old_revision_error(error, self._since), hint=hint) for error in errors)
        self._failures.append(BuildResult(build, tuple(findings)))


def _print_chart_changes(
    charts: Sequence[ChartChange], findings: Sequence[Finding], since: str, output: Output
) -> None:
    """Print the changed charts and the findings in the selected output format."""
    if output.format == "json":
        output.write_json(findings, charts=groups.serialize_charts(charts))
        return
    output.warn(findings)
    if output.format == "markdown":
        output.write(groups.format_groups_comment(charts, findings, since))
    elif charts:
        details = [f"\n{first.name}\n{first.details}" for first, *_ in groups.group_charts(charts) if first.details]
        output.write(_format_impact_table(charts) + "".join(details))
    else:
        output.write("No chart was compared.\n" if has_errors(findings) else f"No chart has changed since {since}.\n")


def _format_impact_table(charts: Sequence[ChartChange]) -> str:
    """Format a table of each chart group's impact, changed values and version bump, wrapping long cells."""
    lines: list[Sequence[str]] = []
    for *cells, version in groups.iter_table_rows(charts):
        wrapped = [
            textwrap.wrap(cell, width, break_long_words=False, break_on_hyphens=False)
            for cell, width in zip(cells, _COLUMN_WIDTHS, strict=True)
        ]
        lines += zip_longest(*wrapped, [version], fillvalue="")
    lines.insert(0, ("charts", "impact", "changed values", "version bump"))
    widths = [max(map(len, column)) for column in zip(*lines, strict=True)]
    return "".join(replace_nonprintable("  ".join(map(str.ljust, line, widths)).rstrip()) + "\n" for line in lines)
