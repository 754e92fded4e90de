"""Which version a chart gets: the newest one if nothing has changed, otherwise the next one.

`chartgen.changes` says how important the changes are, and the semver library counts up.
"""

import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, NamedTuple, TypeAlias

from semver import Version

from chartgen.adjust import KeptBaseline
from chartgen.chart import Chart, existing, index, metadata, publish, released
from chartgen.chart.archive import tgz
from chartgen.chart.fields import Changes, Content, Folder, Published
from chartgen.chart.index import Entry, Index
from chartgen.compiler.selection import Selection, Selector
from chartgen.findings import Finding, Rejected
from chartgen.findings.hints import run
from chartgen.publishing.next_step import NextStep
from chartgen.target import Target
from chartgen.values import source
from chartgen.values.findings import reject

if TYPE_CHECKING:
    from chartgen.publishing.since import Since

Step: TypeAlias = Literal["major", "minor", "patch", "prerelease"]
STEPS: tuple[Step, ...] = ("major", "minor", "patch", "prerelease")
AUTO, FIRST = "auto", "0.1.0"
# files of a chart that do not change what it installs; the last two are in charts of chartgen 0.1
_DESCRIPTION = (
    "Chart.yaml", "README.md", "LICENSE", ".helmignore", "values.schema.json", "frozen.json", "templates/zzz-frozen.yaml",
    "templates/NOTES.txt", "SHA256SUMS", "global.json", "templates/frozen.yaml",
)  # fmt: skip
# how often another build may take the chosen version first
_TRIES = 20


class Decision(NamedTuple):
    """A chart with its version, the previous version, the step between them, and the reason for the step.

    `unchanged` is true if the newest version is the same chart. `released` is that version if only its description differs.
    `warnings` are about the previous version and the running release.
    """

    chart: Chart
    previous: str | None = None
    step: Step | None = None
    reason: str = ""
    unchanged: bool = False
    released: Content | None = None
    warnings: tuple[Finding, ...] = ()
    next_step: NextStep = NextStep("diff")

    @property
    def content(self) -> Content:
        """The chart as it is written."""
        return self.released or self.chart.content

    def findings(self, selection: Selection) -> tuple[Finding, ...]:
        """The findings about the chart, and the warnings that count."""
        return (*self.chart.diagnostics, *filter(Selector(selection, ()).counts, self.warnings))


class Outcome(NamedTuple):
    """The decision about a version, and the chart in its folder."""

    decision: Decision
    published: Published


class Summary(NamedTuple):
    """What commands print about a chart that was built: `objects` has the kind, name and file of each object, `reason` says why
    it is this step."""

    name: str
    version: str
    previous: str | None
    step: Step | None
    changes: Changes
    objects: Sequence[Mapping[str, str]]
    published: Published
    kept: KeptBaseline | None = None
    reason: str = ""
    next_step: NextStep = NextStep("diff")

    @property
    def target(self) -> Target:
        """What the chart was built for."""
        return self.next_step.target


def summary(outcome: Outcome) -> Summary:
    """What commands print about an outcome."""
    decision, chart = outcome.decision, outcome.decision.chart
    return Summary(
        chart.name, chart.version, decision.previous, decision.step, chart.changes, chart.listed(), outcome.published,
        chart.done.kept if chart.done is not None else None, decision.reason, decision.next_step,
    )  # fmt: skip


def published(
    chart: Chart,
    directory: str | os.PathLike[str],
    requested: str = AUTO,
    step: Step | None = None,
    *,
    folder: Folder = "version",
    decision: Decision | None = None,
    pulled: Sequence[Entry] = (),
) -> Outcome:
    """Writes a chart to a folder of charts. The version `auto` is the next one, by `step` or by what has changed.
    `decision` is the result of `decided`, if it was called before. `pulled` are charts of a registry, as for `decided`.

    Raises Rejected if the version is invalid or is released with different content, or if the previous chart cannot be read;
    FileExistsError if something else than a chart is in its place.
    """
    for tried in range(_TRIES):
        decision = decision or decided(chart, directory, requested, step, pulled=pulled)
        try:
            return Outcome(decision, publish.publish(decision.content, directory, folder=folder))
        except Rejected as rejected:
            # another build has taken the version in the meantime
            taken = [finding.code for finding in rejected.diagnostics] == ["version-published"]
            if requested != AUTO or not taken or tried == _TRIES - 1:
                raise
            decision = None
    raise AssertionError("the last try returns or raises")


def decided(
    chart: Chart,
    directory: str | os.PathLike[str],
    requested: str = AUTO,
    step: Step | None = None,
    folder_index: Index | None = None,
    pulled: Sequence[Entry] = (),
) -> Decision:
    """The chart with the version that `published` writes. `folder_index` is the index of the folder, if it was read before.

    `pulled` are the newest charts of a registry (`registry.pull_newest`), which the version `auto` follows, too.
    """
    root = Path(directory)
    folder_index = released.released(root) if folder_index is None else folder_index
    decision = _decided(chart, root, requested, step, folder_index, pulled)
    versions = {entry["version"] for entry in (*folder_index.entries.get(chart.name, ()), *pulled)}
    warnings, after = _after(decision.chart, root, is_first=versions <= {decision.chart.version})
    return decision._replace(warnings=(*decision.warnings, *warnings), next_step=after)


def _after(chart: Chart, root: Path, *, is_first: bool) -> tuple[tuple[Finding, ...], NextStep]:
    """The next step after a build, with a warning if an upgrade of the running release does harm."""
    # older versions of a chart do not say which of them runs, and Helm refuses an installation if the release exists
    step = NextStep("install" if is_first else "diff", chart.target, has_install_values=bool(chart.late))
    baseline = chart.done.baseline if chart.done is not None else None
    if baseline is None:
        return (), step
    step = step._replace(action="diff")
    if not baseline.is_whole:
        return (), step
    # few builds have a baseline
    from chartgen.diff import upgrade

    found = upgrade.from_baseline(baseline, chart)
    if not found.harm:
        return (), step._replace(action="upgrade") if found.is_simple else step
    warning = Finding(
        "harmful-upgrade",
        f"release {baseline.release} cannot simply be upgraded to this chart: {found.harm}",
        weight="unwise",
        hint=run(step.command(root / f"{chart.name}-{chart.version}.tgz", comment=False)).but(
            " says what to do before the upgrade"
        ),
    )
    return (warning,), step


def _decided(
    chart: Chart, root: Path, requested: str, step: Step | None, folder_index: Index, pulled: Sequence[Entry]
) -> Decision:
    if requested == AUTO:
        # a chart that was never pushed may have the version of a different one in the registry
        taken = any(
            (own := folder_index.entry(chart.name, entry["version"])) is not None
            and own.get("digest") != entry["digest"]
            for entry in pulled
        )
        return _next(chart, root, folder_index.with_entries(pulled), step, taken=taken)
    version = _semantic(requested)
    entry = folder_index.entry(chart.name, version)
    if entry is not None:
        return Decision(_as_released(chart, entry))
    before = compared_with(folder_index, chart.name, version)
    if not before:
        return Decision(chart._replace(version=version))
    found = _compared(chart, root, before[0])
    changed = chart._replace(version=version, changes=found.listed())
    return Decision(changed, before[0]["version"], warnings=_list_warnings(found, before[0], version))


def compared_with(folder_index: Index, name: str, requested: str = AUTO) -> list[Entry]:
    """The index entries of the charts with which `decided` may compare a new one."""
    entries = [entry for entry in folder_index.entries.get(name, ()) if index.parsed_if_any(entry["version"])]
    if requested == AUTO:
        last = [entry for entry in entries if index.parsed(entry["version"]).prerelease is None]
        return [*entries[:1], *last[:1]]
    below = index.parsed_if_any(requested)
    return [entry for entry in entries if below is not None and index.parsed(entry["version"]) < below][:1]


def _next(chart: Chart, root: Path, folder_index: Index, step: Step | None, *, taken: bool) -> Decision:
    """The next version, or the newest one if the chart is the same. If that one is `taken`, it is always the next."""
    entries = [entry for entry in folder_index.entries.get(chart.name, ()) if index.parsed_if_any(entry["version"])]
    if not entries:
        return Decision(chart._replace(version=_first(step)), step=step)
    newest = entries[0]
    same = _as_released(chart, newest)
    if step is None and not taken and same.digest == newest.get("digest"):
        return Decision(same, newest["version"], unchanged=True)
    found = _compared(chart, root, newest)
    weight = step or found.step
    if weight is None and not taken:
        content = _content(root, newest)
        if _without_description(content.files) == _without_description(same.files):
            return Decision(same, newest["version"], unchanged=True, released=content)
    weight = weight or "patch"
    following = str(_following(entries, weight, step, chart, root))
    changed = chart._replace(version=following, changes=found.listed())
    return Decision(
        changed,
        newest["version"],
        weight,
        "" if step else found.reason,
        warnings=_list_warnings(found, newest, following),
    )


def _list_warnings(since: "Since", previous: Entry, version: str) -> tuple[Finding, ...]:
    """Return the warnings about the previous chart, and one if --version or --bump hides a change of Consul version."""
    old, new = index.parsed(previous["version"]), index.parsed(version)
    # all prereleases of 2.0.0 belong to one major version, which is not published yet
    is_major = new.major > old.major or (old.prerelease is not None and (old.minor, old.patch) == (0, 0))
    if since.consul_change is None or is_major:
        return since.warnings
    message = f"{since.consul_change} needs a major chart version, but {version} follows {previous['version']}"
    return (*since.warnings, Finding("consul-change-not-major", message))


def _first(step: Step | None) -> str:
    if step is None:
        return FIRST
    return str(Version(0).next_version(step, "rc"))


def _following(entries: list[Entry], weight: Step, step: Step | None, chart: Chart, root: Path) -> Version:
    """The version after the newest.

    After a pre-release comes the next pre-release. Its number grows if there are more important changes since the last
    release. `step` ends the pre-releases.
    """
    newest = index.parsed(entries[0]["version"])
    if step is not None or newest.prerelease is None:
        return newest.next_version(weight, "rc")
    last = next((version for version in entries if index.parsed(version["version"]).prerelease is None), None)
    if last is None:
        return newest.bump_prerelease()
    since = _compared(chart, root, last)
    needed = index.parsed(last["version"]).next_version(since.step or "patch")
    return newest.bump_prerelease() if newest.finalize_version() >= needed else needed.replace(prerelease="rc.1")


def _semantic(text: str) -> str:
    """The semantic version in a text. Raises Rejected if there is none."""
    if version := index.parsed_if_any(text):
        return str(version)
    expected = "auto, or a version such as 1.4.0 or 2.0.0-rc.1"
    return reject("bad-version", "a chart needs a semantic version", "--version", found=text, expected=expected)


def _archive(root: Path, entry: Entry) -> Path:
    """The archive of a released chart, or a folder with the same content.

    Raises Rejected if there is no archive, and no folder with the released content.
    """
    name, version = str(entry["name"]), str(entry["version"])
    urls = [str(url) for url in entry.get("urls") or ()]
    # a pulled chart is in a different folder
    named = [Path(os.path.normpath(root / url)) for url in urls]
    archives = [path for path in (*named, root / f"{name}-{version}.tgz") if path.is_file()]
    renamed = [root / url.rpartition("/")[2] for url in urls]
    for path in (*archives, root / name / version, root / name, *renamed):
        is_chart = path.is_file() or (path / "Chart.yaml").is_file()
        if is_chart and released.digest(name, path) == entry.get("digest"):
            return path
    if archives:
        return archives[0]
    return reject(
        "previous-missing",
        f"{name} {version} is released, but its archive is not here to compare with",
        str(root / f"{name}-{version}.tgz"),
    )


def _compared(chart: Chart, root: Path, entry: Entry) -> "Since":
    """The changes since a released chart."""
    # the first version of a chart has nothing to compare with
    from chartgen.publishing import since

    return since.compared(chart, str(_archive(root, entry)), entry)


def _content(root: Path, entry: Entry) -> Content:
    """A released chart as it was written."""
    path = _archive(root, entry)
    files = {name: data.decode(errors="replace") for name, data in sorted(existing.files(path).items())}
    about = source.read_text(files["Chart.yaml"].encode(), f"{path}/Chart.yaml").data
    archive = path.read_bytes() if path.is_file() else tgz(entry["name"], files)
    return Content(entry["name"], entry["version"], files, about, archive, str(entry["digest"]))


def _without_description(files: Mapping[str, str]) -> dict[str, Any]:
    """The files that say what is installed. The others describe it, and each version of chartgen may write them differently.

    Of the values, only those that differ from the defaults count: a new version of chartgen has new settings.
    """
    installed: dict[str, Any] = {name: text for name, text in files.items() if name not in _DESCRIPTION}
    values = source.read_text(files["values.yaml"].encode(), "values.yaml").data
    return {**installed, "values.yaml": metadata.own(values)}


def _as_released(chart: Chart, entry: Entry) -> Chart:
    """The chart with the version, the list of changes and the names of files that a released chart has."""
    annotations = entry.get("annotations") or {}
    return chart._replace(
        version=entry["version"],
        changes=metadata.changes_in(annotations),
        values_files=metadata.values_files_in(annotations),
    )
