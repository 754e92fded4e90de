"""What `diff --changed-since` does: it compares the charts of the build file that a branch changes."""

from collections.abc import Sequence
from dataclasses import replace

import click

from chartgen import diff as comparison
from chartgen.cli.build_file import chosen
from chartgen.cli.chart_options import Choice, names_charts
from chartgen.cli.output import Output, table
from chartgen.diff import groups, upgrade
from chartgen.diff.groups import Compared
from chartgen.findings import Rejected
from chartgen.project import BuildFile, revision
from chartgen.project.build import Build
from chartgen.project.states import RevisionTargets, compile_state
from chartgen.project.trees import Disk, ValuesFiles
from chartgen.values.inputs import Inputs


def compared(found: BuildFile, choice: Choice, since: str, output: Output) -> list[Compared]:
    """Each chart that has changed since a git revision, with what the change does. Raises BadParameter if there is no such revision."""
    names_charts(found, Inputs(), choice._replace(changed_since=since))
    try:
        then = revision.Revision(since)
    except revision.NoRevision as error:
        raise click.BadParameter(str(error), param_hint="--changed-since") from None
    changed = revision.changed(chosen(found, choice, output), then)
    files, old_files, targets = ValuesFiles(Disk()), ValuesFiles(then), RevisionTargets(then)

    def compare(build: Build, old: Build | None) -> Compared:
        try:
            new_state = compile_state(targets.prepare_new(build, old), files, found.selection)
        except Rejected:
            return Compared(build.name, "wrong")
        if old is None:
            return Compared(build.name, "new")
        try:
            old_build = targets.prepare_old(old, build)._replace(strict=False)
            old_state = compile_state(old_build, old_files, found.selection, name=f"{build.name} at {since}")
        except Rejected:
            # what was wrong before has no release
            return Compared(build.name, "new")
        if old.strict:
            # it is read leniently only because it may have mistakes
            old_state = replace(old_state, flags=tuple(flag for flag in old_state.flags or () if flag != "--lenient"))
        found_changes = comparison.compared_objects(old_state, new_state, new_state.target)
        difference = upgrade.decided(found_changes, old_state, new_state)
        return Compared(build.name, "changed", difference, groups.settings(new_state, old_state))

    gone = [Compared(build.name, "removed") for build in changed.gone if not choice.charts]
    return [*map(compare, changed.builds, changed.before), *gone]


def write(charts: Sequence[Compared], since: str, output: Output) -> None:
    """Prints the charts in groups that change in the same way."""
    if output.format == "json":
        output.data((), charts=groups.data(charts))
    elif output.format == "markdown":
        output.write(groups.markdown(charts, since))
    elif charts:
        output.write(table(("charts", "what happens", "because of", "version"), [*groups.rows(charts)]) + "\n")
    else:
        output.write(f"No chart has changed since {since}.\n")
