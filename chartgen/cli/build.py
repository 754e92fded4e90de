"""The `build` command."""

import re
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import Any, NamedTuple

import click

from chartgen.chart import Chart, index
from chartgen.chart.index import Entry
from chartgen.chart.requirements.text import summarize_requirements
from chartgen.cli import options as common
from chartgen.cli.chart_options import ChartSelection, chart_options, is_project_run
from chartgen.cli.command import command
from chartgen.cli.exit_codes import FINDINGS, SUCCESS, get_exit_code
from chartgen.cli.missing_values import reject_defaults_as_next_version, warn_about_unused_values
from chartgen.cli.output import Output, format_table
from chartgen.cli.target import print_next_step, print_target
from chartgen.compiler import pipeline
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.selection import Selection
from chartgen.findings import Rejected
from chartgen.project import FILE, BuildFile
from chartgen.project.build import Build
from chartgen.project.targets import TargetFinder
from chartgen.publishing.version import (
    AUTO,
    VERSION_BUMPS,
    PublishOutcome,
    VersionBump,
    choose_version,
    publish_chart,
    summarize_outcome,
)
from chartgen.report.finding import attach_fallback_locations
from chartgen.report.formats import FORMATS
from chartgen.secrets.search import find_secrets
from chartgen.target import TargetCandidate, resolve_target
from chartgen.target.inputs import inspect_manifests
from chartgen.transforms import PreservedBaselineObjects, Transforms
from chartgen.values.inputs import ValuesArguments
from chartgen.values.writing import write_file


class BuildOptions(NamedTuple):
    """The build options that have no key in `chartgen.yaml`."""

    bump: VersionBump | None
    plain_http: bool
    # whether to only report stale charts, without writing anything
    check: bool
    # the address of a Dask scheduler
    scheduler: str | None


def _parse_maintainers(
    _: click.Context, __: click.Parameter, arguments: tuple[str, ...]
) -> tuple[Mapping[str, str], ...]:
    """Parse --maintainer arguments into the structure that chartgen.yaml uses."""
    maintainers = []
    for text in arguments:
        name, email = (part.strip(' "<>') for part in text.partition("<")[::2])
        if not name:
            raise click.BadParameter(
                f"{text!r} has no maintainer name; expected a value such as 'Platform team <platform@example.com>'"
            )
        maintainers.append({"name": name, "email": email} if email else {"name": name})
    return tuple(maintainers)


def _parse_sign_key(
    _: click.Context, __: click.Parameter, arguments: tuple[str, str] | None
) -> Mapping[str, str] | None:
    """Validate the --sign-key arguments and return them in the structure that chartgen.yaml uses."""
    if arguments is None:
        return None
    fingerprint, url = arguments[0].replace(" ", "").upper(), arguments[1]
    if not re.fullmatch("[0-9A-F]{40}", fingerprint):
        raise click.BadParameter(
            f"{arguments[0]} is not a key fingerprint; expected 40 hex digits, as in `gpg --list-keys`"
        )
    if not url.startswith(("https://", "http://")):
        raise click.BadParameter(f"{url} is not a public key URL; expected a URL that starts with https://")
    return {"fingerprint": fingerprint, "url": url}


@command()
@common.values_options
@common.transform_options
@click.option(
    "-o", "--output-dir", default="charts", show_default=True, type=click.Path(),
    help="The output directory.",
)  # fmt: skip
@click.option(
    "--folder", type=click.Choice(("version", "name", "none")), default="version", show_default=True,
    help="Where to write the unpacked chart: NAME/VERSION (version); NAME, replaced by each build so that git shows "
    "the changes (name); or nowhere, leaving only the archive (none).",
)  # fmt: skip
@click.option(
    "--name", default="consul", show_default=True, callback=common.validate_chart_name, help="The chart name."
)
@click.option(
    "--version", default=AUTO, show_default=True, metavar="VERSION",
    help="The chart version. `auto` starts at 0.1.0, then bumps the version according to what changed.",
)  # fmt: skip
@click.option(
    "--bump", type=click.Choice(VERSION_BUMPS),
    help="Force this version bump, regardless of what changed.",
)  # fmt: skip
@click.option(
    "--registry", metavar="oci://…",
    help="Base the next chart version on the latest version in this OCI registry.",
)  # fmt: skip
@common.PLAIN_HTTP
@click.option(
    "--validate", is_flag=True,
    help="Also validate every object against the strict schemas for --kube-version, or for the latest Kubernetes.",
)  # fmt: skip
@click.option("--check", is_flag=True, help="Write nothing; fail if the built charts are out of date.")
@click.option(
    "--baseline", metavar="FILE|CHART", type=click.Path(),
    help="Preserve the formatting of a running release, given as its chart or its manifests (- reads the output of "
    "`helm get manifest` from standard input).",
)  # fmt: skip
@common.target_options
@click.option(
    "--scheduler", metavar="ADDRESS",
    help="Build the charts in chartgen.yaml on the Dask scheduler at this address, such as tcp://10.0.0.1:8786.",
)  # fmt: skip
@chart_options
@click.option(
    "--sign-key", nargs=2, metavar="FINGERPRINT URL", callback=_parse_sign_key,
    help="Record the signing key's fingerprint and the public key's URL in the chart.",
)  # fmt: skip
@click.option(
    "--maintainer", "maintainers", multiple=True, metavar="'NAME <EMAIL>'", callback=_parse_maintainers,
    help="A chart maintainer. Can be repeated.",
)  # fmt: skip
@click.option("--home", metavar="URL", help="The chart's home page.")
@click.option(
    "--source", "sources", multiple=True, metavar="URL",
    help="A source URL for the chart, such as the repository with the values. Can be repeated.",
)  # fmt: skip
@click.option("--icon", metavar="URL", help="The URL of the chart's icon (SVG or PNG).")
@common.compile_options
@common.IGNORE
@common.FAIL_ON
@common.output_options(FORMATS)
@common.bundle_options(extra=BuildOptions)
def build(
    inputs: ValuesArguments,
    adjustments: common.TransformFlags,
    extra: BuildOptions,
    target_flags: TargetCandidate,
    compiling: common.CompileFlags,
    choice: ChartSelection,
    output: Output,
    output_dir: str,
    ignore: Sequence[str],
    fail_on: str | None,
    **fields: Any,
) -> int:
    """Compile values into a chart.

    Writes the chart directory OUTPUT_DIR/NAME/VERSION/ (see --folder), the archive OUTPUT_DIR/NAME-VERSION.tgz and an
    entry in OUTPUT_DIR/index.yaml. The same values always produce the same files, byte for byte. Nothing is written if
    the values are rejected or the chart is unchanged. A published version is never overwritten with different content.

    Without --consul, the chart keeps the Consul version of its pinned images or its previous version. Changing the
    Consul version bumps the major chart version. --release and --namespace only affect printed commands.

    With --baseline, the chart preserves the formatting of a running release, so `helm upgrade` does not restart pods
    for formatting-only differences. The baseline is saved as VALUES.adopted.yaml next to the values file.

    Without values, builds the charts in chartgen.yaml, or only those selected with --chart. A rejected chart does not
    stop the other builds.

    \b
      chartgen build -f values.yaml
      chartgen build -f base.yaml -f production.yaml --set server.replicas=5 --version 1.4.0
      chartgen build -f values.yaml --bump prerelease
      chartgen build -f values.yaml --kube-version 1.33 --validate -o dist
      chartgen build -f values.yaml --format json
      chartgen build
      chartgen build --chart 'consul-eu-*'
      chartgen build --changed-since origin/main
      chartgen build --check
      helm get manifest consul -n consul | chartgen build -f values.yaml --baseline -

    After a failed upgrade, pass the deployed revision to `helm get` with --revision.
    """
    # the remaining options are named after fields of Build
    requested = Build(files=inputs.files, output=output_dir, **fields, **compiling._asdict())
    _reject_conflicting_options(requested, extra)
    if output_dir in ("json", "yaml"):
        output.info(f"writing charts to a directory named {output_dir}; to choose the output format, use --format")
    build_file = common.read_build_file(ignore=ignore)
    fail_level = fail_on or build_file.fail_on
    if is_project_run(build_file, inputs, choice):
        return _build_charts(build_file, choice, adjustments, requested, extra, output, fail_level)
    if extra.scheduler is not None:
        raise click.UsageError(f"--scheduler only builds the charts in {FILE}. Omit -f and --set, or --scheduler.")
    reject_defaults_as_next_version(inputs, requested.output, requested.name)
    warn_about_unused_values(inputs, output)
    try:
        finder = TargetFinder(build_file)
        requested = requested.with_target_candidates(target_flags, finder.inspect_build_file(requested.files))
        transforms = _add_baseline(requested, adjustments.load())
        with _pull_newest_charts(requested, plain_http=extra.plain_http) as pulled:
            chart = _compile_chart(
                finder.add_previous_version(requested, pulled), inputs, transforms, build_file.selection
            )
            if extra.check:
                # imported lazily: the multi-chart code takes as long to import as one chart takes to build
                from chartgen.cli import charts
                from chartgen.project import stale

                return charts.print_stale_charts([stale.check_staleness(chart, requested)], (), output, fail_level)
            return _write_chart(chart, requested, extra.bump, pulled, build_file.selection, output, fail_level)
    except Rejected as rejected:
        raise Rejected(attach_fallback_locations(rejected.diagnostics, inputs.files)) from None


def _reject_conflicting_options(requested: Build, extra: BuildOptions) -> None:
    """Raise UsageError for mutually exclusive options."""
    has_version = requested.version != AUTO
    for is_conflict, message in (
        (extra.bump and has_version, "--bump and --version cannot be used together."),
        (
            requested.registry and has_version,
            "--registry cannot be used with --version, because the registry determines the next version.",
        ),
        (
            extra.check and requested.registry,
            "--check cannot be used with --registry; only charts in the output directory are compared.",
        ),
        (extra.check and extra.bump, "--check cannot be used with --bump, which always creates a new version."),
        (extra.check and extra.scheduler, "--check cannot be used with --scheduler; charts are compared locally."),
    ):
        if is_conflict:
            raise click.UsageError(message)


def _build_charts(
    build_file: BuildFile,
    choice: ChartSelection,
    adjustments: common.TransformFlags,
    requested: Build,
    extra: BuildOptions,
    output: Output,
    fail_on: str,
) -> int:
    """Build the selected charts of chartgen.yaml, or only compare them with --check, and return the exit code."""
    if requested.baseline is not None:
        raise click.UsageError(f"--baseline requires -f. In {FILE}, set the `baseline` key of each chart instead.")
    # imported lazily: a single-chart build does not need them
    from chartgen.cli import charts
    from chartgen.cli.build_file import is_on_command_line, resolve_charts

    if is_on_command_line("name"):
        raise click.UsageError(f"--name requires -f or --set. To select a chart from {FILE}, use --chart.")
    # report invalid files once rather than for each chart
    adjustments.load()
    chosen_charts = resolve_charts(build_file, choice, output)
    if extra.check:
        return charts.report_staleness(chosen_charts, output, fail_on)
    if choice.shard is not None and not chosen_charts.builds:
        # `index merge` reads the directory of every shard, even one without charts
        all_builds = resolve_charts(build_file, ChartSelection(), output).builds
        for directory in {build.output for build in all_builds} or {requested.output}:
            _create_empty_index(Path(directory))
    return charts.build_and_report_charts(
        chosen_charts, output, fail_on, extra.bump, extra.scheduler, plain_http=extra.plain_http
    )


def _create_empty_index(directory: Path) -> None:
    """Write an index without charts to a directory, unless it has an index."""
    if not (directory / index.FILE).exists():
        directory.mkdir(parents=True, exist_ok=True)
        write_file(directory / index.FILE, index.Index().format_yaml().encode())


def _compile_chart(build: Build, inputs: ValuesArguments, transforms: Transforms | None, selection: Selection) -> Chart:
    """Compile the command-line values into a chart, for the baseline's Helm release if --baseline is given."""
    options = build._replace(baseline=None).make_options(selection)._replace(transforms=transforms)
    if build.baseline is not None and transforms is not None and (baseline := transforms.baseline) is not None:
        running = inspect_manifests(baseline.objects) if baseline.is_complete else baseline.helm_release
        options = options.with_target_candidates(
            running._replace(release=baseline.release, namespace=baseline.namespace)
        )
    return pipeline.compile_sources(inputs.load_inputs(expected=True), options)


def _add_baseline(requested: Build, transforms: Transforms | None) -> Transforms | None:
    """Return the transforms with the baseline from --baseline or, if one exists, the stored baseline file."""
    if requested.baseline is None:
        return baseline_file.add_stored_baseline(requested.files, transforms)
    if baseline_file.get_baseline_path(requested.files) is None:
        raise click.UsageError("--baseline requires a values file, next to which the baseline is saved. Pass -f FILE.")
    from chartgen.compiler import baseline
    from chartgen.diff import charts as other_charts

    read_baseline = (
        other_charts.render_baseline if other_charts.is_chart_path(requested.baseline) else baseline.read_baseline
    )
    target = resolve_target(requested.candidates)
    loaded = read_baseline(requested.baseline, target.sources["release"].release, target.sources["namespace"].namespace)
    return (transforms or Transforms())._replace(baseline=loaded)


@contextmanager
def _pull_newest_charts(build: Build, *, plain_http: bool) -> Iterator[Sequence[Entry]]:
    """Pull the newest chart versions to a temporary directory, and yield their index entries.

    The result is empty if the build has no registry. Raise `Rejected` if the registry cannot be read.
    """
    if build.registry is None:
        yield ()
        return
    from chartgen.project import pulls

    with tempfile.TemporaryDirectory() as directory:
        (result,) = pulls.pull_latest_charts([build], directory, plain_http=plain_http)
        if isinstance(result, Rejected):
            raise result
        yield result


def _write_chart(
    chart: Chart,
    requested: Build,
    bump: VersionBump | None,
    pulled: Sequence[Entry],
    selection: Selection,
    output: Output,
    fail_on: str,
) -> int:
    """Write the chart unless `fail_on` rejects its warnings, print the result, and return the exit code."""
    decision = choose_version(chart, requested.output, requested.version, bump, pulled=pulled)
    findings = attach_fallback_locations(decision.collect_findings(selection), requested.files)
    if fail_on == "warning" and get_exit_code(findings, "warning"):
        output.report_rejection(findings)
        output.info("nothing was written because of --fail-on warning")
        return FINDINGS
    if output.format != "json":
        output.warn(findings)
    kept = chart.done.kept if chart.done is not None else None
    baseline_path = baseline_file.get_baseline_path(requested.files) if requested.baseline is not None else None
    with baseline_file.write_with_rollback(baseline_path, kept) if baseline_path is not None else nullcontext():
        outcome = publish_chart(
            chart, requested.output, requested.version, bump, folder=requested.folder, decision=decision, pulled=pulled
        )
    if baseline_path is not None and kept is not None:
        _warn_about_baseline_secrets(kept, baseline_path, decision.chart.values)
    if output.format == "json":
        from chartgen.cli import charts

        output.write_json(
            outcome.decision.collect_findings(selection),
            chart=charts.serialize_chart(summarize_outcome(outcome)),
        )
    elif output.format == "text" and not output.quiet:
        print_target(chart.target, output)
        output.write(_format_build_summary(outcome, output) + _describe_baseline(kept, baseline_path))
        if outcome.decision.next_step.action == "install":
            output.write(_describe_requirements(outcome.decision.chart))
        print_next_step(outcome.decision.next_step, outcome.published.archive, output)
    return SUCCESS


def _format_build_summary(outcome: PublishOutcome, output: Output) -> str:
    """Format the chart's version bump, object count and location, or a line saying that it is up to date."""
    decision, published = outcome.decision, outcome.published
    name = f"{decision.chart.name} {decision.chart.version}"
    if not published.written:
        return f"{name} is up to date; nothing was written\n"
    if decision.unchanged:
        name += ", unchanged"
    elif decision.previous and decision.step:
        name += f", a {decision.step} bump from {decision.previous}"
        name += f": {decision.reason}" if decision.reason else ""
    objects = decision.chart.listed()
    rows = [(f"{entry['kind']}/{entry['name']}", entry["file"]) for entry in objects]
    listing = "\n\n" + format_table(("object", "file"), rows) if output.verbose else ""
    return f"{name}\n{len(objects)} objects in {published.place}{listing}\n"


def _describe_requirements(chart: Chart) -> str:
    """Return a line with the chart's main requirements, or "" if it has none."""
    summary = summarize_requirements(chart.overview.requirements) if chart.overview is not None else ""
    return f"{summary}\n" if summary else ""


def _describe_baseline(kept: PreservedBaselineObjects | None, file: str | None) -> str:
    """Describe how many objects keep the baseline's formatting, or return "" if there is no baseline."""
    if kept is None:
        return "" if file is None else "\nno objects need the baseline's formatting\n"
    objects = "1 object keeps" if kept.total == 1 else f"{kept.total} objects keep"
    suffix = f" (baseline saved in {file})" if file is not None else ""
    return f"\n{objects} the formatting of release {kept.release} in namespace {kept.namespace}{suffix}\n"


def _warn_about_baseline_secrets(kept: PreservedBaselineObjects, file: str, values: Mapping[str, Any]) -> None:
    """Warn about each secret of the values that the baseline file holds, even with --quiet."""
    stored = str(kept.objects)
    for name in dict.fromkeys(secret.name for secret in find_secrets(values) if secret.text in stored):
        click.echo(f"warning: {file} contains the secret {name} in plain text; do not commit the file", err=True)
