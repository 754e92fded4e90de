"""Checks, compares or compiles a few builds of a fleet. New charts are written beside their places."""

import gc
import pickle
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import NamedTuple, TypeVar

from chartgen.chart import Chart, publish
from chartgen.chart.fields import Content, Published
from chartgen.chart.index import Entry, Index
from chartgen.chart.publish import Staged
from chartgen.compiler import pipeline
from chartgen.compiler.selection import Selection
from chartgen.findings import Finding, Rejected
from chartgen.findings.kinds import Weight
from chartgen.project import stale
from chartgen.project.build import Build
from chartgen.project.pulls import Pulled
from chartgen.project.stale import Compared
from chartgen.project.trees import Disk, ValuesFiles
from chartgen.publishing import version as versions
from chartgen.publishing.version import FIRST, Step, Summary

T = TypeVar("T")


class Portion(NamedTuple):
    """A few builds, and what the build file and the command line say about all of them.

    `indexes` has the published charts of each output folder, or the reason why its index cannot be read. `pulled` has the newest
    charts of the registry for each output folder and name, or the reason why the registry cannot be read. `stagings` are the
    folders for new charts, by output folder; on other machines there are none.
    """

    builds: tuple[Build, ...]
    selection: Selection = Selection()
    step: Step | None = None
    fail_on: str = "error"
    indexes: Mapping[str, Index | Rejected | OSError] = {}
    pulled: Mapping[tuple[str, str], Pulled] = {}
    stagings: Mapping[str, Path] = {}

    def published(self, output: str) -> Index:
        """The published charts of an output folder. Raises the reason why its index cannot be read."""
        found = self.indexes[output]
        if isinstance(found, Index):
            return found
        raise found

    def newest(self, build: Build) -> tuple[Entry, ...]:
        """The newest charts of a build's registry; none if it cannot be read."""
        found = self.pulled.get((build.output, build.name), ())
        return () if isinstance(found, Rejected) else found

    def about_registry(self, build: Build) -> tuple[Finding, ...]:
        """Errors if a build's registry cannot be read, but the version has to be found there. Otherwise warnings.

        A build file may name a registry for `push` alone, and be built without a network. Then the charts that were built before
        are in the output folder, and the next version follows them. If there is none, only the registry knows the next version:
        a build that guessed 0.1.0 would succeed, and fail at the push. Without Helm's engine nothing here can push to the
        registry, so it is there for other machines.
        """
        found = self.pulled.get((build.output, build.name), ())
        if not isinstance(found, Rejected):
            return ()
        is_known = build.name in self.published(build.output).entries
        is_for_others = any(finding.code == "needs-helm-engine" for finding in found.diagnostics)
        if is_known or is_for_others:
            weight: Weight = "unwise"
            hint = f"the version follows the charts in {build.output}"
        else:
            weight = "refused"
            hint = f"to build {FIRST} without the registry, add --version {FIRST}"
        return tuple(
            finding._replace(weight=weight, hint="; ".join(filter(None, (finding.hint, hint))))
            for finding in found.diagnostics
        )


class Result(NamedTuple):
    """What came of a build: the findings about it, and its chart.

    `summary` describes the chart; it is None if the chart was rejected. `content` is what has to be written, and `staged` says
    where it was written. `failed` is the reason why a file could not be read or written.
    """

    build: Build
    findings: tuple[Finding, ...] = ()
    summary: Summary | None = None
    content: Content | None = None
    staged: Staged | None = None
    failed: OSError | None = None


def for_each(function: Callable[[Build, Portion, ValuesFiles], T], portion: Portion) -> list[T]:
    """What a function of this module returns for each build. Files that several builds use are read once."""
    files = ValuesFiles(Disk())
    results = []
    for build in portion.builds:
        results.append(function(build, portion, files))
        # Jinja's macros refer to themselves; to free them at once takes less time and memory than to search for them later
        gc.collect(0)
    return results


def check(build: Build, portion: Portion, files: ValuesFiles) -> Result:
    """The findings about a build."""
    try:
        return Result(build, pipeline.check(build.read(files), build.options(portion.selection)).findings)
    except Rejected as rejected:
        return Result(build, rejected.diagnostics)


def compare(build: Build, portion: Portion, files: ValuesFiles) -> Compared:
    """A build compared with what is published. Raises OSError if that cannot be read."""
    try:
        return stale.compare(chart(build, portion, files), build, portion.published(build.output))
    except Rejected as rejected:
        return Compared(build, rejected.diagnostics, rejected=True)


def chart(build: Build, portion: Portion, files: ValuesFiles) -> Chart:
    """The chart of a build, without its version. Raises Rejected."""
    # an unreadable index is reported when the version is chosen, after the findings about the values
    index = portion.indexes[build.output]
    if isinstance(index, Index):
        build = build.with_previous_version(index, portion.newest(build))
    return pipeline.compile_sources(build.read(files), build.options(portion.selection))


def compile_build(build: Build, portion: Portion, files: ValuesFiles) -> Result:
    """The chart of a build, with its version, or what went wrong."""
    try:
        made = chart(build, portion, files)
        index = portion.published(build.output)
        decision = versions.decided(made, build.output, build.version, portion.step, index, portion.newest(build))
        findings = (*portion.about_registry(build), *decision.findings(portion.selection))
        # errors always keep a chart from being written
        severities = ("error", "warning") if portion.fail_on == "warning" else ("error",)
        if any(finding.severity in severities for finding in findings):
            return Result(build, findings)
    except Rejected as rejected:
        return Result(build, rejected.diagnostics)
    except OSError as error:
        return Result(build, failed=error)
    content = decision.content
    places = publish.places(content.metadata, Path(build.output), build.folder)
    place = Published(*places, content.digest, written=True)
    return staged(Result(build, findings, versions.summary(versions.Outcome(decision, place)), content), portion)


def staged(result: Result, portion: Portion) -> Result:
    """The chart, written beside its place if there is a folder for that, so that `publish.place` only has to rename it."""
    build, findings, summary, content, *_ = result
    staging = portion.stagings.get(build.output)
    if content is None or summary is None or staging is None:
        return result
    known = portion.published(build.output).entry(content.name, content.version)
    try:
        place = publish.stage(content, known, staging, Path(build.output), folder=build.folder)
    except Rejected as rejected:
        return Result(build, rejected.diagnostics)
    except OSError as error:
        return Result(build, findings, failed=error)
    if isinstance(place, Published):
        return Result(build, findings, summary._replace(published=place))
    return Result(build, findings, summary, staged=place)


def main() -> None:
    """Reads a pickled Portion from standard input, and writes its pickled results."""
    sys.stdout.buffer.write(pickle.dumps(for_each(compile_build, pickle.load(sys.stdin.buffer))))
