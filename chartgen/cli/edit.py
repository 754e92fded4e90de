"""The commands `fix`, `migrate` and `tidy`, which rewrite values files."""

import os
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TypeAlias

import click

from chartgen.cli import folders
from chartgen.cli.command import command
from chartgen.cli.options import CONSUL, SKIP_OTHERS, Command, output_options, separated, with_options
from chartgen.cli.output import Output
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.discovery import classify, parent_values
from chartgen.findings import Finding, Rejected, any_error, single
from chartgen.findings import Path as KeyPath
from chartgen.findings.hints import on_files
from chartgen.rewrite import fix as fixing
from chartgen.rewrite import subchart
from chartgen.rewrite import tidy as tidying
from chartgen.rewrite.yaml_edits import NotEditable
from chartgen.schema import chart_versions
from chartgen.values import layer, source
from chartgen.values.files import display_name
from chartgen.values.inputs import Inputs, Read
from chartgen.values.source import Source
from chartgen.values.writing import write_file

# a file's new text, the fixed findings and the remaining findings
Edited: TypeAlias = tuple[str, Sequence[Finding], Sequence[Finding]]
# takes a file's text and name
Edit: TypeAlias = Callable[[str, str], Edited]
# takes a file's name and returns the key paths at which other files override a default
ListOverrides: TypeAlias = Callable[[str], Sequence[KeyPath]]

_FILES = click.argument(
    "files", nargs=-1, required=True, metavar="FILE...", type=click.Path(exists=True, allow_dash=True)
)
_DIFF = click.option("--diff", "only_diff", is_flag=True, help="Print the change and leave the file unchanged.")
_OTHERS = click.option(
    "-f", "--values", "others", multiple=True, metavar="FILE", type=click.Path(), callback=separated,
    help="The chart's other values files. An old setting is removed if none of the files enables what it belongs to.",
)  # fmt: skip


def _resolve_chart_version(_: click.Context, __: click.Parameter, text: str | None) -> str | None:
    """Return the recorded chart version for the argument of --from."""
    if text is None:
        return None
    if version := chart_versions.find_version(text):
        return version
    versions = chart_versions.list_versions()
    raise click.BadParameter(
        f"{text} is not a version of the official chart. Expected MAJOR.MINOR.PATCH between {versions[0]} and "
        f"{versions[-1]}, as in the CHART column of `helm list` (not the Consul version under APP VERSION)."
    )


_FROM = click.option(
    "--from", "since", metavar="CHART_VERSION", callback=_resolve_chart_version,
    help="The version of the official chart that the values are deployed with, as `helm list` shows it. "
    "Without it, values that any chart version needs are kept.",
)  # fmt: skip


def _edit_options(*options: Callable[[Command], Command]) -> Callable[[Command], Command]:
    """Return a decorator that adds `options`, followed by the options that all editing commands share."""
    return lambda command: with_options(
        command, *options, _FROM, _DIFF, CONSUL, SKIP_OTHERS, _FILES, output_options(())
    )


@command()
@_edit_options(_OTHERS)
def fix(
    output: Output, files: Sequence[str], only_diff: bool, skip_others: bool, others: Sequence[str], since: str | None
) -> int:
    """Fix mistakes that have only one solution.

    For example a typo in a key, a number in quotes, or a key in the wrong place. Comments and order stay. It lists the findings
    that it leaves to you. In a folder, it fixes the files that contain values of Consul's chart. With -, it reads standard input
    and writes the fixed text to standard output.

    \b
      chartgen fix --diff values.yaml
      chartgen fix values.yaml
      chartgen fix .
    """
    paths = _find_files(files, output, skip_others=skip_others, only_diff=only_diff)
    edit = partial(_edit_with_other_files, partial(fixing.fixed, since=since), others, _index_overrides(paths))
    return _edit_files(paths, edit, output, only_diff=only_diff, alone=not others)


@command()
@_edit_options(_OTHERS)
def migrate(
    output: Output, files: Sequence[str], only_diff: bool, skip_others: bool, others: Sequence[str], since: str | None
) -> int:
    """Convert values of older charts to the current names.

    With --from, it converts the values that this chart version reads, and lists the defaults that have changed since. The result
    may no longer work with that version. Without --from, it only makes changes that no chart version notices.

    Comments and order stay. With -, it reads standard input and writes the new text to standard output.

    \b
      chartgen migrate --from 0.49.8 --diff values.yaml
      chartgen migrate --from 0.49.8 values.yaml
      chartgen migrate --from 1.4.10 -f base.yaml production.yaml
    """
    paths = _find_files(files, output, skip_others=skip_others, only_diff=only_diff)
    if since is None:
        output.info("no chart version given (--from CHART_VERSION); keeping every value that some chart version needs")
    edit = partial(_edit_with_other_files, partial(fixing.migrate, since=since), others, _index_overrides(paths))
    return _edit_files(paths, edit, output, only_diff=only_diff, alone=not others)


@command()
@_edit_options(
    click.option(
        "-f", "--values", "below", multiple=True, metavar="FILE", type=click.Path(), callback=separated,
        help="A file that FILE is merged over. Values that repeat this file are removed, instead of those that repeat the default.",
    ),
    click.option("--sort", "ordered", is_flag=True, help="Also sort the sections as the schema does."),
)  # fmt: skip
def tidy(
    output: Output,
    files: Sequence[str],
    only_diff: bool,
    skip_others: bool,
    ordered: bool,
    below: Sequence[str],
    since: str | None,
) -> int:
    """Remove values that repeat the default.

    A value stays if another chart version has a different default; --from rules out the versions before it. Comments directly
    above and beside a removed value are removed with it; everything else stays as it is. With -, it reads standard input and
    writes to standard output.

    \b
      chartgen tidy --diff values.yaml
      chartgen tidy --from 2.0.3 --sort values.yaml
      chartgen tidy -f base.yaml production.yaml
    """
    sources, paths = _read(below), _find_files(files, output, skip_others=skip_others, only_diff=only_diff)
    list_overrides = _index_overrides(() if below else paths)

    def tidied(text: str, name: str) -> Edited:
        return tidying.tidied(text, name, sources, ordered=ordered, set_elsewhere=list_overrides(name), since=since)

    return _edit_files(paths, tidied, output, only_diff=only_diff, alone=not below)


def suggest_fix(findings: Sequence[Finding]) -> str:
    """Return a sentence saying how many findings `chartgen fix` corrects, or "" for none, based on a dry run."""
    fixable = {
        (finding.spans[0].source, finding.code, finding.path)
        for finding in single(findings)
        if finding.fix and finding.spans
    }
    paths = sorted({file for file, _, _ in fixable if Path(file).is_file() and not classify.is_default(Path(file))})
    edit = partial(_edit_with_other_files, fixing.fixed, (), _index_overrides(paths))
    corrected = []
    for file in paths:
        with suppress(Rejected):
            _, fixed, _ = _edit_text(fixing.read(file), file, edit, lambda _: None, alone=True)
            corrected += [file for finding in fixed if (file, finding.code, finding.path) in fixable]
    return f"{on_files('fix', corrected)} corrects {len(corrected)} of them" if corrected else ""


def _index_overrides(paths: Sequence[str]) -> ListOverrides:
    """Return a function that lists the defaults changed by the other files, which a given file may be merged over."""
    changed = _find_changed_defaults(paths)
    counts = Counter(path for key_paths in changed.values() for path in key_paths)

    def list_overrides(file: str) -> list[KeyPath]:
        own_paths = changed.get(os.path.realpath(file), ())
        return [path for path, count in counts.items() if count > (path in own_paths)]

    return list_overrides


def _find_changed_defaults(paths: Sequence[str]) -> dict[str, frozenset[KeyPath]]:
    """Map each Consul values file among `paths` and their siblings to the key paths whose defaults it changes.

    Siblings are included because they may be merged with these files.
    """
    files = [Path(path) for path in paths if path != "-"]
    changed = {}
    for file in sorted({*files, *(sibling for path in files for sibling in path.parent.glob("*.y*ml"))}):
        try:
            loaded = source.read_file(str(file))
        except Rejected:
            continue
        if classify.of_file(file, loaded.data).verdict == "ours":
            layers = [layer(chart_values.sources) for chart_values in parent_values.separated(Read((loaded,)))]
            changed[os.path.realpath(file)] = frozenset().union(*map(tidying.changed_defaults, layers))
    return changed


def _edit_with_other_files(
    edit: Callable[..., Edited], others: Sequence[str], list_overrides: ListOverrides, text: str, file: str
) -> Edited:
    """Edit a file's text, taking the chart's other values files into account.

    If `others` is empty, those files are unknown, and `list_overrides` supplies the defaults that they may change.
    """
    real_path = os.path.realpath(file)
    sources = _read([other for other in others if os.path.realpath(other) != real_path]) if others else None
    overrides = list_overrides(file) if sources is None else tidying.changed_defaults(layer(sources))
    return edit(text, file, others=sources, set_elsewhere=overrides)


def _read(files: Sequence[str]) -> Sequence[Source]:
    loaded = Inputs(tuple(files)).read()
    if loaded.findings:
        raise Rejected(loaded.findings)
    return loaded.sources


def _find_files(files: Sequence[str], output: Output, *, skip_others: bool, only_diff: bool) -> Sequence[str]:
    """Return the files to edit, replacing each directory with the values files in it."""
    if "-" in files and len(files) > 1:
        raise click.UsageError("- is standard input, and must be the only file.")
    paths = folders.values_files(files, output, to_write=True, skip_others=skip_others).files
    # the exit code of --diff is a gate, except in a hook, which also gets the files of other charts
    if not paths and only_diff and not skip_others:
        message = f"found no file in {', '.join(files)} that certainly has values for Consul"
        raise Rejected([Finding("nothing-checked", message, hint="pass the values file itself")])
    return paths


def _edit_files(paths: Sequence[str], edit: Edit, output: Output, *, only_diff: bool, alone: bool) -> int:
    """Edit files, print the changes and the remaining findings, and return the exit code."""
    unreadable: list[Finding] = []
    all_fixed: list[Finding] = []
    all_remaining: list[Finding] = []
    for file in paths:
        try:
            fixed, remaining = _edit_file(file, edit, output, only_diff=only_diff, alone=alone)
        except Rejected as rejected:
            unreadable += rejected.diagnostics
            continue
        prefix = f"{file}: " if len(paths) > 1 else ""
        for finding in fixed:
            output.info(f"{prefix}{'would do' if only_diff else 'done'}: {finding.message}; {finding.hint}")
        output.warn(remaining)
        all_fixed += fixed
        all_remaining += remaining
    if len(paths) > len(unreadable):
        output.info(
            f"{len(all_fixed)} to fix, {len(all_remaining)} would be left; nothing is written"
            if only_diff
            else f"{len(all_fixed)} fixed, {len(all_remaining)} left"
        )
    if unreadable:
        raise Rejected(unreadable)
    return int(any_error(all_remaining) or (only_diff and bool(all_fixed)))


def _edit_file(
    file: str, edit: Edit, output: Output, *, only_diff: bool, alone: bool
) -> tuple[Sequence[Finding], Sequence[Finding]]:
    """Edit a file and print the diff, or the new text for standard input. Return the fixed and remaining findings."""
    is_stdin = file == "-"
    before = fixing.read(file)
    if not is_stdin and classify.is_default(Path(file)):
        output.info(
            f"{file} stays as it is: it has the defaults of the chart in its folder, which the chart's templates need. "
            "Write your values into a file of your own."
        )
        return (), ()
    after, fixed, remaining = _edit_text(before, file, edit, output.info, alone=alone)
    if is_stdin and not only_diff:
        output.write(after)
    else:
        output.write(fixing.unified_diff(before, after, file))
        if after != before and not only_diff:
            write_file(file, after.encode())
    return fixed, remaining


def _edit_text(text: str, file: str, edit: Edit, inform: Callable[[str], object], *, alone: bool) -> Edited:
    """Return the edited text, the fixed findings and the remaining findings.

    `alone` means that no other values files were passed on the command line.
    """
    name = display_name(file)
    loaded = source.read_text(text, name)
    if subchart_keys := parent_values.keys([loaded]):
        after = text
        fixed: list[Finding] = []
        for key in subchart_keys:
            if not alone or parent_values.has_global(loaded.data):
                reason = "the parent's `global` counts too" if alone else "-f is for values at the top"
                inform(f"{name}: the values below {key} stay as they are: {reason}")
                continue
            try:
                after, applied = subchart.edited(after, key, lambda subchart_text: edit(subchart_text, name)[:2])
                fixed += applied
            except NotEditable:
                inform(f"{name}: the values below {key} stay as they are: their YAML cannot be edited safely")
        subcharts = parent_values.separated(Read((source.read_text(after, name),)))
        return (
            after,
            fixed,
            [finding for subchart in subcharts for finding in pipeline.check(subchart, Options()).findings],
        )
    after, applied, remaining = edit(text, name)
    if (
        after != text
        and file != "-"
        and (ownership := classify.of_file(Path(file), loaded.data)).verdict in ("other", "none")
    ):
        inform(f"{file} stays as it is: {ownership.reason}")
        return text, (), fixing.findings(text, name)
    return after, applied, remaining
