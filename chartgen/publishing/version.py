"""Choose a chart's version: reuse the newest published version if nothing has changed, and otherwise bump it.

`chartgen.impact` determines the size of the bump, and the semver library applies it.
"""

import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, NamedTuple, TypeAlias, get_args

from semver import Version

from chartgen.chart import Chart, index, metadata, publish, reader
from chartgen.chart.archive import pack_chart
from chartgen.chart.index import Entry, Index
from chartgen.chart.models import ChangelogEntries, ChartContent, Folder, Published
from chartgen.chart.published import compute_chart_digest, read_published_charts
from chartgen.compiler.selection import Selection, Selector
from chartgen.findings import Finding, Rejected
from chartgen.findings.hints import suggest_command
from chartgen.publishing.next_step import NextStep
from chartgen.target import Target
from chartgen.transforms import PreservedBaselineObjects
from chartgen.values import source
from chartgen.values.findings import reject

if TYPE_CHECKING:
    from chartgen.publishing.version_changes import VersionChanges

VersionBump: TypeAlias = Literal["major", "minor", "patch", "prerelease"]
VERSION_BUMPS: tuple[VersionBump, ...] = get_args(VersionBump)
AUTO, FIRST_VERSION = "auto", "0.1.0"
# files of a chart that do not change what it installs; the last two are in charts of chartgen 0.1
_DESCRIPTIVE_FILES = (
    "Chart.yaml", "README.md", "LICENSE", ".helmignore", "values.schema.json", "frozen.json",
    "templates/zzz-frozen.yaml", "templates/NOTES.txt", "SHA256SUMS", "global.json", "templates/frozen.yaml",
)  # fmt: skip
# attempts to publish, since concurrent builds may take the chosen version first
_MAX_ATTEMPTS = 20


class VersionDecision(NamedTuple):
    """A chart with its chosen version, and how that version was chosen."""

    chart: Chart
    # the previous chart version
    previous: str | None = None
    # the bump from the previous version
    step: VersionBump | None = None
    # why the changes need that bump
    reason: str = ""
    # whether the newest published version is the same chart
    unchanged: bool = False
    # the newest published version, if it differs only in descriptive files such as README.md
    published_content: ChartContent | None = None
    # warnings about the previous version and the running Helm release
    warnings: tuple[Finding, ...] = ()
    next_step: NextStep = NextStep("preflight")

    @property
    def content(self) -> ChartContent:
        """The chart content to write."""
        return self.published_content or self.chart.content

    def collect_findings(self, selection: Selection) -> tuple[Finding, ...]:
        """Return the chart's findings and the selected versioning warnings."""
        return (*self.chart.diagnostics, *filter(Selector(selection, ()).record_and_select, self.warnings))


class PublishOutcome(NamedTuple):
    """A version decision and the location of the published chart."""

    decision: VersionDecision
    published: Published


class ChartSummary(NamedTuple):
    """The facts about a built chart that `build` prints."""

    name: str
    version: str
    previous: str | None
    step: VersionBump | None
    changes: ChangelogEntries
    # the kind, name and file of each object
    objects: Sequence[Mapping[str, str]]
    published: Published
    # the baseline objects whose formatting the chart preserves
    kept: PreservedBaselineObjects | None = None
    # the reason for the version bump
    reason: str = ""
    next_step: NextStep = NextStep("preflight")

    @property
    def target(self) -> Target:
        """The target that the chart was built for."""
        return self.next_step.target


def summarize_outcome(outcome: PublishOutcome) -> ChartSummary:
    """Summarize an outcome for printing."""
    decision, chart = outcome.decision, outcome.decision.chart
    return ChartSummary(
        chart.name, chart.version, decision.previous, decision.step, chart.changes, chart.listed(), outcome.published,
        chart.done.kept if chart.done is not None else None, decision.reason, decision.next_step,
    )  # fmt: skip


def publish_chart(
    chart: Chart,
    directory: str | os.PathLike[str],
    requested: str = AUTO,
    step: VersionBump | None = None,
    *,
    folder: Folder = "version",
    decision: VersionDecision | None = None,
    pulled: Sequence[Entry] = (),
) -> PublishOutcome:
    """Choose a chart's version, and write the chart to an output directory.

    The version `auto` is bumped by `step`, or according to the changes.

    Pass `decision` if `choose_version` was already called. `pulled` are charts from a registry, as for
    `choose_version`.

    Raise `Rejected` if the version is invalid or already published with different content, or if the previous chart
    cannot be read. Raise `FileExistsError` if something other than a chart occupies the destination.
    """
    for attempt in range(_MAX_ATTEMPTS):
        decision = decision or choose_version(chart, directory, requested, step, pulled=pulled)
        try:
            return PublishOutcome(decision, publish.publish_content(decision.content, directory, folder=folder))
        except Rejected as rejected:
            # another build has taken the version in the meantime
            is_taken = [finding.code for finding in rejected.diagnostics] == ["version-published"]
            if requested != AUTO or not is_taken or attempt == _MAX_ATTEMPTS - 1:
                raise
            decision = None
    raise AssertionError("the last attempt returns or raises")


def choose_version(
    chart: Chart,
    directory: str | os.PathLike[str],
    requested: str = AUTO,
    step: VersionBump | None = None,
    output_index: Index | None = None,
    pulled: Sequence[Entry] = (),
) -> VersionDecision:
    """Choose a chart's version, and the command to suggest after the build.

    Pass `output_index` if the index is already loaded. `pulled` are the newest charts in a registry
    (`registry.pull_newest_versions`), which the version `auto` also takes into account.
    """
    root = Path(directory)
    output_index = read_published_charts(root) if output_index is None else output_index
    decision = _resolve_requested_version(chart, root, requested, step, output_index, pulled)
    versions = {entry["version"] for entry in (*output_index.entries.get(chart.name, ()), *pulled)}
    warnings, next_step = _choose_next_step(decision.chart, root, is_first=versions <= {decision.chart.version})
    return decision._replace(warnings=(*decision.warnings, *warnings), next_step=next_step)


def _choose_next_step(chart: Chart, root: Path, *, is_first: bool) -> tuple[tuple[Finding, ...], NextStep]:
    """Return any warnings about an unsafe upgrade from the baseline, and the step to suggest after the build."""
    # earlier chart versions do not show which one is running, and Helm rejects installing an existing release
    step = NextStep("install" if is_first else "preflight", chart.target, has_install_values=bool(chart.late))
    baseline = chart.done.baseline if chart.done is not None else None
    if baseline is None:
        return (), step
    step = step._replace(action="preflight")
    if not baseline.is_complete:
        return (), step
    # imported lazily, since few builds have a baseline
    from chartgen.diff import upgrade

    impact = upgrade.assess_baseline_upgrade(baseline, chart)
    if not impact.harm_reason:
        return (), step._replace(action="upgrade") if impact.is_routine_upgrade else step
    warning = Finding(
        "harmful-upgrade",
        f"upgrading release {baseline.release} directly to this chart is unsafe: {impact.harm_reason}",
        weight="unwise",
        hint=suggest_command(step.format_preflight_command(root / f"{chart.name}-{chart.version}.tgz")).with_suffix(
            " shows the steps to take before upgrading"
        ),
    )
    return (warning,), step


def _resolve_requested_version(
    chart: Chart, root: Path, requested: str, step: VersionBump | None, output_index: Index, pulled: Sequence[Entry]
) -> VersionDecision:
    """Assign the `requested` chart version, or choose one for `auto`, and add the changelog to the chart."""
    if requested == AUTO:
        # a chart that was never pushed may have the version of a different one in the registry
        taken = any(
            (local_entry := output_index.find_entry(chart.name, entry["version"])) is not None
            and local_entry.get("digest") != entry["digest"]
            for entry in pulled
        )
        return _choose_auto_version(chart, root, output_index.with_entries(pulled), step, taken=taken)
    version = _normalize_chart_version(requested)
    entry = output_index.find_entry(chart.name, version)
    if entry is not None:
        return VersionDecision(_apply_published_metadata(chart, entry))
    earlier = list_comparison_entries(output_index, chart.name, version)
    if not earlier:
        return VersionDecision(chart._replace(version=version))
    changes = _compare_with_published_chart(chart, root, earlier[0])
    changed = chart._replace(version=version, changes=changes.format_changelog())
    return VersionDecision(
        changed, earlier[0]["version"], warnings=_collect_version_warnings(changes, earlier[0], version)
    )


def list_comparison_entries(output_index: Index, name: str, requested: str = AUTO) -> list[Entry]:
    """Return the index entries of the earlier versions that `choose_version` needs for comparison."""
    entries = [entry for entry in output_index.entries.get(name, ()) if index.try_parse_version(entry["version"])]
    if requested == AUTO:
        stable = [entry for entry in entries if index.parse_version(entry["version"]).prerelease is None]
        return [*entries[:1], *stable[:1]]
    upper_bound = index.try_parse_version(requested)
    return [
        entry for entry in entries if upper_bound is not None and index.parse_version(entry["version"]) < upper_bound
    ][:1]


def _choose_auto_version(
    chart: Chart, root: Path, output_index: Index, step: VersionBump | None, *, taken: bool
) -> VersionDecision:
    """Reuse the newest version if the chart is unchanged, and otherwise bump it.

    `taken` forces a bump: it means that a registry has the same version with different content.
    """
    entries = [entry for entry in output_index.entries.get(chart.name, ()) if index.try_parse_version(entry["version"])]
    if not entries:
        return VersionDecision(chart._replace(version=_choose_first_version(step)), step=step)
    newest = entries[0]
    as_newest = _apply_published_metadata(chart, newest)
    if step is None and not taken and as_newest.digest == newest.get("digest"):
        return VersionDecision(as_newest, newest["version"], unchanged=True)
    changes = _compare_with_published_chart(chart, root, newest)
    bump = step or changes.step
    if bump is None and not taken:
        content = _read_published_content(root, newest)
        if _strip_descriptive_files(content.files) == _strip_descriptive_files(as_newest.files):
            return VersionDecision(as_newest, newest["version"], unchanged=True, published_content=content)
    bump = bump or "patch"
    next_version = str(_bump_version(entries, bump, step, chart, root))
    changed = chart._replace(version=next_version, changes=changes.format_changelog())
    return VersionDecision(
        changed,
        newest["version"],
        bump,
        "" if step else changes.reason,
        warnings=_collect_version_warnings(changes, newest, next_version),
    )


def _collect_version_warnings(changes: "VersionChanges", previous: Entry, version: str) -> tuple[Finding, ...]:
    """Return the warnings in `changes`, adding a warning if the Consul version changes without a major bump."""
    old, new = index.parse_version(previous["version"]), index.parse_version(version)
    # all prereleases of 2.0.0 belong to one major version, which is not published yet
    is_major = new.major > old.major or (old.prerelease is not None and (old.minor, old.patch) == (0, 0))
    if changes.consul_change is None or is_major:
        return changes.warnings
    message = f"{changes.consul_change} requires a major chart version, but {version} follows {previous['version']}"
    return (*changes.warnings, Finding("consul-change-not-major", message))


def _choose_first_version(step: VersionBump | None) -> str:
    if step is None:
        return FIRST_VERSION
    return str(Version(0).next_version(step, "rc"))


def _bump_version(
    entries: list[Entry], bump: VersionBump, step: VersionBump | None, chart: Chart, root: Path
) -> Version:
    """Return the version that comes after the newest of `entries`.

    A prerelease is followed by another prerelease unless `step` is given. Its base version rises if the changes since
    the last stable version need a larger bump.
    """
    newest = index.parse_version(entries[0]["version"])
    if step is not None or newest.prerelease is None:
        return newest.next_version(bump, "rc")
    last_stable = next((entry for entry in entries if index.parse_version(entry["version"]).prerelease is None), None)
    if last_stable is None:
        return newest.bump_prerelease()
    changes = _compare_with_published_chart(chart, root, last_stable)
    needed = index.parse_version(last_stable["version"]).next_version(changes.step or "patch")
    return newest.bump_prerelease() if newest.finalize_version() >= needed else needed.replace(prerelease="rc.1")


def _normalize_chart_version(text: str) -> str:
    """Parse and normalize a semantic version. Raise `Rejected` if it is invalid."""
    if version := index.try_parse_version(text):
        return str(version)
    expected = "auto, or a version such as 1.4.0 or 2.0.0-rc.1"
    return reject(
        "bad-version", "the chart version must be a semantic version", "--version", found=text, expected=expected
    )


def _find_published_chart(root: Path, entry: Entry) -> Path:
    """Return the path of a published chart's archive or directory, preferring one that matches the index's digest.

    Raise `Rejected` if there is neither an archive nor a matching directory.
    """
    name, version = str(entry["name"]), str(entry["version"])
    urls = [str(url) for url in entry.get("urls") or ()]
    # a pulled chart is in a different directory
    url_paths = [Path(os.path.normpath(root / url)) for url in urls]
    archives = [path for path in (*url_paths, root / f"{name}-{version}.tgz") if path.is_file()]
    renamed = [root / url.rpartition("/")[2] for url in urls]
    for path in (*archives, root / name / version, root / name, *renamed):
        is_chart = path.is_file() or (path / "Chart.yaml").is_file()
        if is_chart and compute_chart_digest(name, path) == entry.get("digest"):
            return path
    if archives:
        return archives[0]
    return reject(
        "previous-missing",
        f"cannot compare with {name} {version}: the version is published, but its archive is missing",
        str(root / f"{name}-{version}.tgz"),
    )


def _compare_with_published_chart(chart: Chart, root: Path, entry: Entry) -> "VersionChanges":
    """Return the changes since a published chart version."""
    # imported lazily, since the first version of a chart has nothing to compare with
    from chartgen.publishing import version_changes

    return version_changes.compare_with_chart(chart, str(_find_published_chart(root, entry)), entry)


def _read_published_content(root: Path, entry: Entry) -> ChartContent:
    """Read a published chart's files and archive from the output directory."""
    path = _find_published_chart(root, entry)
    files = {name: data.decode(errors="replace") for name, data in sorted(reader.read_chart_files(path).items())}
    chart_yaml = source.read_text(files["Chart.yaml"].encode(), f"{path}/Chart.yaml").data
    archive = path.read_bytes() if path.is_file() else pack_chart(entry["name"], files)
    return ChartContent(entry["name"], entry["version"], files, chart_yaml, archive, str(entry["digest"]))


def _strip_descriptive_files(files: Mapping[str, str]) -> dict[str, Any]:
    """Drop the files that do not affect what Helm installs, such as README.md.

    values.yaml is reduced to its non-default values, because new versions of chartgen add values.
    """
    installed: dict[str, Any] = {name: text for name, text in files.items() if name not in _DESCRIPTIVE_FILES}
    values = source.read_text(files["values.yaml"].encode(), "values.yaml").data
    return {**installed, "values.yaml": metadata.extract_overrides(values)}


def _apply_published_metadata(chart: Chart, entry: Entry) -> Chart:
    """Return the chart with the version, changelog and values file names of a published chart."""
    annotations = entry.get("annotations") or {}
    return chart._replace(
        version=entry["version"],
        changes=metadata.parse_changelog(annotations),
        values_files=metadata.parse_values_files(annotations),
    )
