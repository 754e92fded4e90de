"""The commands `push`, `verify` and `index`, which operate on built charts."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

import click

from chartgen.chart.index import FILE as INDEX
from chartgen.cli.build_file import chosen
from chartgen.cli.chart_options import Choice, chart_options, names_charts
from chartgen.cli.command import command
from chartgen.cli.exit_codes import FINE, exit_code
from chartgen.cli.options import PLAIN_HTTP, output_options, read_build_file
from chartgen.cli.output import Output, summary, table
from chartgen.findings import Finding, Rejected
from chartgen.project.build import Build
from chartgen.publishing import merge, rebuild, registry
from chartgen.publishing.registry import Key, Pushed
from chartgen.values.inputs import Inputs


@command()
@PLAIN_HTTP
@click.option("--sign", is_flag=True, help="Sign the archive first, into a .prov file beside it.")
@click.option("--key", metavar="NAME", help="The name of the key to sign with, or a part of it.")
@click.option("--keyring", metavar="FILE", type=click.Path(), help="The file that contains the secret key.")
@click.option(
    "--passphrase-file", metavar="FILE", type=click.Path(), help="A file with the key's passphrase in its first line."
)
@chart_options
@output_options(("text", "json"))
@click.argument("named", metavar="[CHART... REGISTRY]", nargs=-1, type=click.Path())
def push(
    output: Output,
    choice: Choice,
    named: Sequence[str],
    plain_http: bool,
    sign: bool,
    key: str | None,
    keyring: str | None,
    passphrase_file: str | None,
) -> int:
    """Push charts to an OCI registry.

    It uses Helm's engine, the extra `helm`, and the logins of `helm registry login` and `docker login`. It never
    overwrites a version that has different content in the registry. A .prov file beside an archive is pushed with it.

    Without a chart, it pushes the newest versions of all charts in chartgen.yaml that have a registry there.

    \b
      chartgen push charts/consul-0.1.0.tgz oci://registry.example.com/charts
      chartgen push charts/consul-0.1.0.tgz oci://localhost:5000/charts --plain-http
      chartgen push consul-0.1.0.tgz oci://registry.example.com/charts --sign --key ops --keyring secring.gpg
      chartgen push
    """
    if sign and not (key and keyring):
        raise click.UsageError("--sign needs --key and --keyring.")
    if not sign and (key or keyring or passphrase_file):
        raise click.UsageError("--key, --keyring and --passphrase-file belong to --sign.")
    signing_key = Key(key, keyring, passphrase_file) if key and keyring else None
    if not named or choice != Choice():
        build_file = read_build_file()
        if names_charts(build_file, Inputs(), choice, files=bool(named)):
            charts = chosen(build_file, choice, output)
            uploads = {
                build.name: partial(_push_build, build, signing_key, plain_http)
                for build in charts.builds
                if build.registry
            }
            return _push_all(uploads, output, charts.findings, without=len(charts.builds) - len(uploads))
    *archives, remote = named or ("",)
    if not archives:
        raise click.UsageError("Name a chart and a registry: `chartgen push CHART oci://HOST/NAME`")
    if len(archives) > 1:
        push_one = partial(registry.push, remote=remote, plain_http=plain_http, key=signing_key)
        return _push_all({archive: partial(push_one, archive) for archive in archives}, output)
    pushed = registry.push(archives[0], remote, plain_http=plain_http, key=signing_key)
    if output.format == "json":
        output.data((), pushed=_data(pushed))
    elif not output.quiet:
        result = "is pushed" if pushed.written else "exists with this content; nothing is pushed"
        output.write(
            f"{pushed.reference} {result}\n  archive   sha256:{pushed.digest}\n  manifest  {pushed.manifest}\n"
        )
        if pushed.provenance:
            output.write(f"  signed    {pushed.provenance}\n")
    return FINE


def _push_all(
    uploads: Mapping[str, Callable[[], Pushed]],
    output: Output,
    initial_findings: Sequence[Finding] = (),
    without: int = 0,
) -> int:
    """Push several charts, continuing after a rejected one. `without` is the number of charts with no registry."""
    findings = [*initial_findings]
    pushed: dict[str, Pushed] = {}
    rejected = []
    for name, upload in uploads.items():
        try:
            pushed[name] = upload()
        except Rejected as error:
            findings += error.diagnostics
            rejected.append(name)
    if output.format == "json":
        output.data(
            findings, charts=[{"name": name, **_data(result)} for name, result in pushed.items()], rejected=rejected
        )
        return exit_code(findings)
    output.warn(findings)
    rows = [
        (name, result.reference, result.manifest) for name, result in pushed.items() if result.written or output.verbose
    ]
    if rows and not output.quiet:
        output.write(table(("chart", "reference", "manifest"), rows) + "\n\n")
    written = sum(result.written for result in pushed.values())
    counts = {"pushed": written, "unchanged": len(pushed) - written, "rejected": len(rejected)}
    output.info(summary({**counts, "without a registry": without}, rejected))
    return exit_code(findings)


def _push_build(build: Build, key: Key | None, plain_http: bool) -> Pushed:
    """Push the newest version of a chart in chartgen.yaml."""
    try:
        archive = registry.built(build.output, build.name, build.version)
        return registry.push(archive, str(build.registry), plain_http=plain_http, key=key)
    except Rejected as error:
        command = f"chartgen build --chart {build.name}{' --plain-http' if plain_http else ''}"
        hints = {"version-published": f"`{command}` makes the next version after the newest one there; then push again"}
        findings = [
            finding._replace(charts=(build.name,), hint=hints.get(finding.code, finding.hint))
            for finding in error.diagnostics
        ]
        raise Rejected(findings) from None


def _data(pushed: Pushed) -> dict[str, Any]:
    return {**pushed._asdict(), "digest": f"sha256:{pushed.digest}"}


@command()
@output_options(("text", "json"))
@click.argument("chart", type=click.Path())
def verify(output: Output, chart: str) -> int:
    """Build a chart again from the values in it, and compare.

    CHART is an archive or a chart's folder. It contains its values, the flags and the version of chartgen. Each file that differs
    from the new build is reported. Exits with 1 if there is one.

    \b
      chartgen verify charts/consul-0.1.0.tgz
      chartgen verify charts/consul/0.1.0 --format json
    """
    verification = rebuild.verified(chart)
    if output.format == "json":
        result = {field: getattr(verification, field) for field in ("name", "version", "inputs", "flags", "same")}
        output.data(verification.findings, verified=result)
    elif verification.findings:
        output.refuse(verification.findings)
    elif not output.quiet:
        flags = f" with {' '.join(verification.flags)}" if verification.flags else ""
        output.write(f"{verification.name} {verification.version} is exactly what its values make{flags}\n")
    return exit_code(verification.findings)


@click.group()
def index() -> None:
    """Work on the index of a folder of charts.

    \b
      chartgen index merge shard-1 shard-2
    """


@index.command("merge")
@click.option(
    "-o", "--output-dir", default="charts", show_default=True, type=click.Path(),
    help="The folder to copy the charts to.",
)  # fmt: skip
@output_options(("text", "json"))
@click.argument("folders", nargs=-1, required=True, metavar="FOLDER...", type=click.Path())
def merge_indexes(output: Output, output_dir: str, folders: Sequence[str]) -> int:
    """Copy the charts of several folders into one.

    Each FOLDER contains charts that were built, for example by a worker with --shard. All archives, folders and entries of
    index.yaml are copied, or none: it refuses a version that has different content in two folders.

    \b
      chartgen build --shard 1/2 -o shard-1
      chartgen build --shard 2/2 -o shard-2
      chartgen index merge shard-1 shard-2 -o charts
    """
    merged = merge.merge(folders, output_dir)
    added = [(str(entry["name"]), str(entry["version"])) for entry in merged.added]
    if output.format == "json":
        rows = [{"name": name, "version": version} for name, version in added]
        output.data((), merged={"index": f"{output_dir}/{INDEX}", "added": rows})
        return FINE
    if added and not output.quiet:
        output.write(table(("chart", "version"), added) + "\n")
    count = sum(len(versions) for versions in merged.index.entries.values())
    output.info(f"{len(added)} added to {output_dir}/{INDEX}, which now has {count}")
    return FINE
