"""Check, compare or compile a batch of builds. New charts are staged next to their destinations."""

import gc
import pickle
import sys
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple, TypeVar

from chartgen.chart import Chart, publish
from chartgen.chart.index import Entry, Index
from chartgen.chart.models import ChartContent, Published
from chartgen.chart.publish import StagedChart
from chartgen.compiler import pipeline
from chartgen.compiler.selection import Selection
from chartgen.findings import Finding, Rejected
from chartgen.findings.kinds import Weight
from chartgen.project import stale
from chartgen.project.build import Build
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.project.pulls import PullResult
from chartgen.project.stale import StalenessResult
from chartgen.publishing.version import (
    FIRST_VERSION,
    ChartSummary,
    PublishOutcome,
    VersionBump,
    choose_version,
    summarize_outcome,
)

T = TypeVar("T")


class Batch(NamedTuple):
    """A group of builds and the settings that they share."""

    builds: tuple[Build, ...]
    selection: Selection = Selection()
    # the version bump that --bump forces
    step: VersionBump | None = None
    fail_on: str = "error"
    # by output directory: its index, or the error from reading it
    indexes: Mapping[str, Index | Rejected | OSError] = {}
    # by output directory and chart name: the newest versions in the registry, or the error from pulling them
    pulled: Mapping[tuple[str, str], PullResult] = {}
    # by output directory: its staging directory; empty on remote workers
    stagings: Mapping[str, Path] = {}

    def get_index(self, output: str) -> Index:
        """Return the index of an output directory, or raise the error from reading it."""
        index = self.indexes[output]
        if isinstance(index, Index):
            return index
        raise index

    def get_pulled_charts(self, build: Build) -> tuple[Entry, ...]:
        """Return the index entries pulled from a build's registry; empty if the registry could not be read."""
        pulled = self.pulled.get((build.output, build.name), ())
        return () if isinstance(pulled, Rejected) else pulled

    def check_registry(self, build: Build) -> tuple[Finding, ...]:
        """Report an unreadable registry. The findings are errors only if the chart version depends on the registry.

        A build file may specify a registry only for `push` and be built offline. The next version then follows the
        earlier charts in the output directory. If there are none, only the registry knows the next version: a build
        that guessed 0.1.0 would succeed, but its push would fail. Without Helm's engine this machine cannot push, so
        the registry is assumed to be meant for other machines.
        """
        pulled = self.pulled.get((build.output, build.name), ())
        if not isinstance(pulled, Rejected):
            return ()
        is_known = build.name in self.get_index(build.output).entries
        is_push_only = any(finding.code == "needs-helm-engine" for finding in pulled.diagnostics)
        if is_known or is_push_only:
            weight: Weight = "unwise"
            hint = f"the next version is based on the charts in {build.output}"
        else:
            weight = "refused"
            hint = f"to build {FIRST_VERSION} without the registry, add --version {FIRST_VERSION}"
        return tuple(
            replace(finding, weight=weight, hint="; ".join(filter(None, (finding.hint, hint))))
            for finding in pulled.diagnostics
        )


class BuildResult(NamedTuple):
    """The outcome of a build: its findings and its chart."""

    build: Build
    findings: tuple[Finding, ...] = ()
    # None if the chart was rejected or only checked
    summary: ChartSummary | None = None
    # the chart, if it has not been staged yet
    content: ChartContent | None = None
    # the staged chart, ready to be moved into the output directory
    staged: StagedChart | None = None
    # the error if a file could not be read or written
    io_error: OSError | None = None


def map_builds(function: Callable[[Build, Batch, ValuesFiles], T], batch: Batch) -> list[T]:
    """Call `function` for each build in a batch and return the results. Shared values files are read once."""
    files = ValuesFiles(DiskFiles())
    results = []
    for build in batch.builds:
        results.append(function(build, batch, files))
        # Jinja macros form reference cycles; collecting them now takes less time and memory than doing so later
        gc.collect(0)
    return results


def check_build(build: Build, batch: Batch, files: ValuesFiles) -> BuildResult:
    """Validate a build and return its findings."""
    try:
        return BuildResult(
            build, pipeline.run_pipeline(build.load_values(files), build.make_options(batch.selection)).findings
        )
    except Rejected as rejected:
        return BuildResult(build, rejected.diagnostics)


def check_build_staleness(build: Build, batch: Batch, files: ValuesFiles) -> StalenessResult:
    """Compare a build with its published chart and return the result. Raise `OSError` if the chart is unreadable."""
    try:
        return stale.check_staleness(compile_chart(build, batch, files), build, batch.get_index(build.output))
    except Rejected as rejected:
        return StalenessResult(build, rejected.diagnostics, rejected=True)


def compile_chart(build: Build, batch: Batch, files: ValuesFiles) -> Chart:
    """Compile a build into a chart whose version is not chosen yet. Raise `Rejected` on errors."""
    # an unreadable index is reported when the version is chosen, after the findings about the values
    index = batch.indexes[build.output]
    if isinstance(index, Index):
        build = build.with_previous_version(index, batch.get_pulled_charts(build))
    return pipeline.compile_sources(build.load_values(files), build.make_options(batch.selection))


def compile_and_stage_build(build: Build, batch: Batch, files: ValuesFiles) -> BuildResult:
    """Compile a build, choose its chart version and stage it. Errors are returned in the result."""
    try:
        compiled = compile_chart(build, batch, files)
        index = batch.get_index(build.output)
        decision = choose_version(
            compiled, build.output, build.version, batch.step, index, batch.get_pulled_charts(build)
        )
        findings = (*batch.check_registry(build), *decision.collect_findings(batch.selection))
        # errors always keep a chart from being written
        severities = ("error", "warning") if batch.fail_on == "warning" else ("error",)
        if any(finding.severity in severities for finding in findings):
            return BuildResult(build, findings)
    except Rejected as rejected:
        return BuildResult(build, rejected.diagnostics)
    except OSError as error:
        return BuildResult(build, io_error=error)
    content = decision.content
    destinations = publish.get_chart_paths(content.metadata, Path(build.output), build.folder)
    published = Published(*destinations, content.digest, written=True)
    return stage_result(
        BuildResult(build, findings, summarize_outcome(PublishOutcome(decision, published)), content),
        batch,
    )


def stage_result(result: BuildResult, batch: Batch) -> BuildResult:
    """Write a result's chart to the batch's staging directory, and return the updated result.

    A result without a chart or a staging directory is returned unchanged.
    """
    build, findings, summary, content, *_ = result
    staging = batch.stagings.get(build.output)
    if content is None or summary is None or staging is None:
        return result
    index_entry = batch.get_index(build.output).find_entry(content.name, content.version)
    try:
        outcome = publish.stage_chart(content, index_entry, staging, Path(build.output), folder=build.folder)
    except Rejected as rejected:
        return BuildResult(build, rejected.diagnostics)
    except OSError as error:
        return BuildResult(build, findings, io_error=error)
    if isinstance(outcome, Published):
        return BuildResult(build, findings, summary._replace(published=outcome))
    return BuildResult(build, findings, summary, staged=outcome)


def main() -> None:
    """Compile a pickled `Batch` from standard input and write the pickled results to standard output."""
    sys.stdout.buffer.write(pickle.dumps(map_builds(compile_and_stage_build, pickle.load(sys.stdin.buffer))))
