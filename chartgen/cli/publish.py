"""The `push`, `verify` and `index` commands, which operate on built charts."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

import click

from chartgen.chart.index import FILE as INDEX_FILE
from chartgen.cli.build_file import resolve_charts
from chartgen.cli.chart_options import ChartSelection, chart_options, is_project_run
from chartgen.cli.command import command
from chartgen.cli.exit_codes import SUCCESS, get_exit_code
from chartgen.cli.options import PLAIN_HTTP, output_options, read_build_file
from chartgen.cli.output import Output, format_chart_counts, format_table
from chartgen.findings import Finding, Rejected
from chartgen.project.build import Build
from chartgen.publishing import merge, rebuild, registry
from chartgen.publishing.registry import PushResult
from chartgen.publishing.signatures import SigningKey
from chartgen.values.inputs import ValuesArguments


@command()
@PLAIN_HTTP
@click.option("--sign", is_flag=True, help="Sign the archive first, writing a .prov file next to it.")
@click.option("--key", metavar="NAME", help="The name, or part of the name, of the signing key.")
@click.option("--keyring", metavar="FILE", type=click.Path(), help="The keyring that contains the secret key.")
@click.option(
    "--passphrase-file", metavar="FILE", type=click.Path(), help="A file whose first line is the key's passphrase."
)
@chart_options
@output_options(("text", "json"))
@click.argument("arguments", metavar="[CHART... REGISTRY]", nargs=-1, type=click.Path())
def push(
    output: Output,
    choice: ChartSelection,
    arguments: Sequence[str],
    plain_http: bool,
    sign: bool,
    key: str | None,
    keyring: str | None,
    passphrase_file: str | None,
) -> int:
    """Push charts to an OCI registry.

    Requires the `helm` extra, and uses the credentials from `helm registry login` or `docker login`. Never overwrites a
    version that has different content in the registry. A .prov file next to an archive is pushed with it.

    Without CHART, pushes the latest version of each chart in chartgen.yaml that has a `registry`.

    \b
      chartgen push charts/consul-0.1.0.tgz oci://registry.example.com/charts
      chartgen push charts/consul-0.1.0.tgz oci://localhost:5000/charts --plain-http
      chartgen push consul-0.1.0.tgz oci://registry.example.com/charts --sign --key ops --keyring secring.gpg
      chartgen push
    """
    if sign and not (key and keyring):
        raise click.UsageError("--sign requires --key and --keyring.")
    if not sign and (key or keyring or passphrase_file):
        raise click.UsageError("--key, --keyring and --passphrase-file require --sign.")
    signing_key = SigningKey(key, keyring, passphrase_file) if key and keyring else None
    if not arguments or choice != ChartSelection():
        build_file = read_build_file()
        if is_project_run(build_file, ValuesArguments(), choice, has_paths=bool(arguments)):
            charts = resolve_charts(build_file, choice, output)
            uploads = {
                build.name: partial(_push_build, build, signing_key, plain_http)
                for build in charts.builds
                if build.registry
            }
            return _push_charts(uploads, output, charts.findings, without_registry=len(charts.builds) - len(uploads))
    *archives, remote = arguments or ("",)
    if not archives:
        raise click.UsageError("Specify a chart and a registry:\n\n  chartgen push CHART oci://HOST/NAME")
    if len(archives) > 1:
        push_one = partial(registry.push_chart, remote=remote, plain_http=plain_http, key=signing_key)
        return _push_charts({archive: partial(push_one, archive) for archive in archives}, output)
    pushed = registry.push_chart(archives[0], remote, plain_http=plain_http, key=signing_key)
    if output.format == "json":
        output.write_json((), pushed=_serialize_push_result(pushed))
    elif not output.quiet:
        result = "was pushed" if pushed.written else "is up to date; nothing was pushed"
        output.write(
            f"{pushed.reference} {result}\n  archive   sha256:{pushed.digest}\n  manifest  {pushed.manifest}\n"
        )
        if pushed.provenance:
            output.write(f"  signed    {pushed.provenance}\n")
    return SUCCESS


def _push_charts(
    uploads: Mapping[str, Callable[[], PushResult]],
    output: Output,
    initial_findings: Sequence[Finding] = (),
    without_registry: int = 0,
) -> int:
    """Push several charts, continuing after a rejection. `without_registry` is the number of skipped charts."""
    findings = [*initial_findings]
    pushed: dict[str, PushResult] = {}
    rejected = []
    for name, upload in uploads.items():
        try:
            pushed[name] = upload()
        except Rejected as error:
            findings += error.diagnostics
            rejected.append(name)
    if output.format == "json":
        output.write_json(
            findings,
            charts=[{"name": name, **_serialize_push_result(result)} for name, result in pushed.items()],
            rejected=rejected,
        )
        return get_exit_code(findings)
    output.warn(findings)
    rows = [
        (name, result.reference, result.manifest) for name, result in pushed.items() if result.written or output.verbose
    ]
    if rows and not output.quiet:
        output.write(format_table(("chart", "reference", "manifest"), rows) + "\n\n")
    written = sum(result.written for result in pushed.values())
    counts = {"pushed": written, "unchanged": len(pushed) - written, "rejected": len(rejected)}
    output.info(format_chart_counts({**counts, "without a registry": without_registry}, rejected))
    return get_exit_code(findings)


def _push_build(build: Build, key: SigningKey | None, plain_http: bool) -> PushResult:
    """Push a chart of chartgen.yaml to its registry: the configured version, or the newest one for `auto`."""
    try:
        archive = registry.find_built_archive(build.output, build.name, build.version)
        return registry.push_chart(archive, str(build.registry), plain_http=plain_http, key=key)
    except Rejected as error:
        command = f"chartgen build --chart {build.name}{' --plain-http' if plain_http else ''}"
        hints = {"version-published": f"build the next version with `{command}`, then push again"}
        findings = [
            replace(finding, charts=(build.name,), hint=hints.get(finding.code, finding.hint))
            for finding in error.diagnostics
        ]
        raise Rejected(findings) from None


def _serialize_push_result(pushed: PushResult) -> dict[str, Any]:
    return {**pushed._asdict(), "digest": f"sha256:{pushed.digest}"}


@command()
@output_options(("text", "json"))
@click.argument("chart", type=click.Path())
def verify(output: Output, chart: str) -> int:
    """Verify a chart by rebuilding it from its own values.

    CHART is an archive or a chart directory, which records its values, build flags and chartgen version. Reports each
    file that differs from the rebuilt chart, and exits with 1 if any does.

    \b
      chartgen verify charts/consul-0.1.0.tgz
      chartgen verify charts/consul/0.1.0 --format json
    """
    verification = rebuild.verify_chart(chart)
    if output.format == "json":
        result = {field: getattr(verification, field) for field in ("name", "version", "inputs", "flags", "same")}
        output.write_json(verification.findings, verified=result)
    elif verification.findings:
        output.report_rejection(verification.findings)
    elif not output.quiet:
        flags = f" with {' '.join(verification.flags)}" if verification.flags else ""
        output.write(f"{verification.name} {verification.version} matches a rebuild from its values{flags}\n")
    return get_exit_code(verification.findings)


@click.group()
def index() -> None:
    """Manage the index of a chart repository.

    \b
      chartgen index merge shard-1 shard-2
    """


@index.command("merge")
@click.option(
    "-o", "--output-dir", default="charts", show_default=True, type=click.Path(),
    help="The directory to copy the charts to.",
)  # fmt: skip
@output_options(("text", "json"))
@click.argument("directories", nargs=-1, required=True, metavar="DIRECTORY...", type=click.Path())
def merge_indexes(output: Output, output_dir: str, directories: Sequence[str]) -> int:
    """Merge several output directories into one.

    Each DIRECTORY contains built charts, such as the output of one --shard job. Copies all archives, chart directories
    and index.yaml entries. If a chart version has different content in two directories, nothing is copied.

    \b
      chartgen build --shard 1/2 -o shard-1
      chartgen build --shard 2/2 -o shard-2
      chartgen index merge shard-1 shard-2 -o charts
    """
    merged = merge.merge_directories(directories, output_dir)
    added = [(str(entry["name"]), str(entry["version"])) for entry in merged.added]
    if output.format == "json":
        rows = [{"name": name, "version": version} for name, version in added]
        output.write_json((), merged={"index": f"{output_dir}/{INDEX_FILE}", "added": rows})
        return SUCCESS
    if added and not output.quiet:
        output.write(format_table(("chart", "version"), added) + "\n")
    count = sum(len(versions) for versions in merged.index.entries.values())
    output.info(f"chart versions added to {output_dir}/{INDEX_FILE}: {len(added)} ({count} in total)")
    return SUCCESS
