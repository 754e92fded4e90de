"""The `init` and `schema` commands, which write the starter files for a new project."""

import shlex
from pathlib import Path

import click

from chartgen.cli.command import command
from chartgen.cli.exit_codes import get_exit_code
from chartgen.cli.options import CONSUL
from chartgen.cli.output import Output
from chartgen.findings import Rejected
from chartgen.rewrite import starter
from chartgen.rewrite.starter import StarterFileType
from chartgen.schema import consul_versions
from chartgen.values.files import decode_text, read_input
from chartgen.values.writing import write_file


@command()
@click.argument("file", required=False, type=click.Path(dir_okay=False))
@click.option("--full", is_flag=True, help="Include every value with its default and description.")
@click.option(
    "--schema", "location", metavar="LOCATION",
    help="The schema for editors: a URL, or the path of a file to create.",
)  # fmt: skip
@click.option("--force", is_flag=True, help="Overwrite FILE; with --schema, overwrite only the schema file.")
@click.option(
    "--from",
    "deployment_path",
    metavar="PATH",
    type=click.Path(exists=True),
    help="Convert the deployment of the official chart in this directory or file.",
)
@click.option("--deployment", metavar="NAME", help="With --from, select a deployment by number, name or release name.")
@click.option(
    "--chart-version",
    metavar="VERSION",
    help="With --from, the running version of the official chart, if the deployment does not pin one.",
)
@CONSUL
def init(
    file: str | None,
    full: bool,
    location: str | None,
    force: bool,
    deployment_path: str | None,
    deployment: str | None,
    chart_version: str | None,
) -> int:
    """Create a starter values file or chartgen.yaml, or convert an existing deployment.

    Without FILE, print the starter values. With --schema, a comment on the first line points editors to the schema; an
    existing FILE only gets this comment. Without --schema, the comment points to the nearest consul-values.schema.json
    (or chartgen.schema.json) in the repository, if there is one.

    With --from, merge the values of a Terraform, Flux, Argo CD, helmfile or kustomize deployment into FILE (default:
    values.yaml), create chartgen.yaml next to it, and print the steps that switch the release to the compiled chart.
    No existing file is changed.

    \b
      chartgen init values.yaml
      chartgen init --full values.yaml
      chartgen init --schema consul-values.schema.json values.yaml
      chartgen init --schema https://example.com/consul-values.schema.json values.yaml
      chartgen init --schema chartgen.schema.json chartgen.yaml
      chartgen init --from . consul-chart/values.yaml
    """
    if deployment_path is None:
        if deployment or chart_version:
            raise click.UsageError("--deployment and --chart-version apply only with --from.")
        return _create_starter_file(file, location, full=full, force=force)
    if full or location or force:
        raise click.UsageError("--from cannot be combined with --full, --schema or --force.")
    # imported lazily: only a conversion needs the compiler and ruamel.yaml
    from chartgen.cli.init_from import convert_deployment

    try:
        convert_deployment(deployment_path, Path(file or "values.yaml"), deployment, chart_version)
    except Rejected as rejected:
        Output().report_rejection(rejected.diagnostics)
        return get_exit_code(rejected.diagnostics)
    return 0


def _create_starter_file(file: str | None, location: str | None, *, full: bool, force: bool) -> int:
    """Write or print a starter file, or add the schema comment to an existing file. Return the exit code."""
    output = Output()
    path = Path(file) if file else Path("values.yaml")
    # whether to add the schema comment to an existing file instead of writing a new file
    only_adds_comment = bool(file and location and path.exists() and not full)
    if file and path.exists() and not force and not only_adds_comment:
        raise click.UsageError(
            f"{file} already exists. Pass --schema to add the schema comment, or --force to overwrite the file."
        )
    kind = starter.detect_file_type(path)
    if full and kind is starter.BUILD_FILE:
        raise click.UsageError("--full applies only to values files.")
    if only_adds_comment and path.suffix == ".json":
        raise click.UsageError(
            f"{file} is JSON, which has no comments. Map the file to the schema in the editor's settings."
        )
    if location and "://" not in location:
        schema = Path(location)
        if force and schema.exists() and not starter.is_json_schema_file(schema):
            raise click.UsageError(f"{schema} exists and is not a JSON Schema. Pass another path to --schema.")
        if file and (force or not schema.exists()):
            write_file(schema, starter.read_schema(kind))
            output.write(f"wrote {schema}\n")
        location = starter.format_relative_path(schema, path)
    elif location is None and (nearest_schema := starter.find_nearest_schema(kind, path.parent)):
        location = starter.format_relative_path(nearest_schema, path)
    if only_adds_comment and location:
        try:
            before = decode_text(read_input(str(path)), str(path))
        except Rejected as rejected:
            raise click.UsageError(str(rejected)) from None
        write_file(path, starter.set_schema_comment(before, location).encode())
        output.write(f"updated {path} to use the schema {location}\n")
        return 0
    text = starter.create_starter_text(kind, location, full=full)
    if file is None:
        output.write(text)
        return 0
    write_file(path, text.encode())
    output.write(f"wrote {path}" + (f" with the schema {location}" if location else "") + "\n")
    if kind is starter.VALUES and not full:
        output.write(f"{starter.STARTER_REQUIREMENTS}\n")
    output.write(_format_next_commands(path, kind, with_schema=location is not None))
    return 0


def _format_next_commands(path: Path, kind: StarterFileType, *, with_schema: bool) -> str:
    """Format the commands to suggest after `init`."""
    file = shlex.quote(str(path))
    if kind is starter.BUILD_FILE:
        values = path.with_name("values.yaml")
        commands = ["chartgen check", "chartgen build"]
        if not values.exists():
            commands.insert(0, f"chartgen init {shlex.quote(str(values))}")
    else:
        commands = [f"chartgen check {file}", f"chartgen build -f {file}"]
    if not with_schema:
        commands.append(f"chartgen init --schema {kind.schema_file} {file}   # adds the schema for editors")
    return "\n" + "".join(f"  {command}\n" for command in commands)


@command("schema")
@CONSUL
@click.option("--build-file", is_flag=True, help="Print the schema of chartgen.yaml instead.")
@click.option(
    "--crds",
    "crds_directory",
    metavar="DIRECTORY",
    type=click.Path(file_okay=False),
    help="Write the schemas of Consul's custom resources to this directory instead.",
)
def print_schema(build_file: bool, crds_directory: str | None) -> int:
    """Print the JSON Schema for values files, or write those of Consul's custom resources.

    With --crds, the schemas have the layout that kubeconform and yaml-language-server expect. Only files that chartgen
    wrote are replaced.

    \b
      chartgen schema > consul-values.schema.json
      chartgen schema --build-file > chartgen.schema.json
      chartgen schema --crds schemas
    """
    if crds_directory is None:
        Output().write(starter.read_schema(starter.BUILD_FILE if build_file else starter.VALUES).decode())
    elif build_file:
        raise click.UsageError("--crds cannot be combined with --build-file.")
    elif crds_directory in ("", "-"):
        raise click.UsageError("--crds writes several files. Pass a directory.")
    else:
        _write_crd_schemas(Path(crds_directory))
    return 0


def _write_crd_schemas(directory: Path) -> None:
    from chartgen.mesh.resources import json_schemas

    try:
        files = json_schemas.write_schemas(directory)
    except json_schemas.ForeignFilesError as error:
        paths = "".join(f"\n  {path}" for path in error.paths)
        raise click.UsageError(
            f"chartgen did not write these files and will not replace them. Move them, or pass another directory:{paths}"
        ) from None
    consul = consul_versions.get_current_version().name
    Output().write(f"wrote {len(files)} schemas for Consul {consul} to {files[0].parent}\n")
