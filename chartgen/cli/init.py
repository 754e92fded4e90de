"""The commands `init` and `schema`, which write the starter files for a new project."""

import shlex
from pathlib import Path

import click

from chartgen.cli.command import command
from chartgen.cli.options import CONSUL
from chartgen.cli.output import Output
from chartgen.findings import Rejected
from chartgen.rewrite import starter
from chartgen.rewrite.starter import Kind
from chartgen.values.files import decoded, read
from chartgen.values.writing import write_file


@command()
@click.argument("file", required=False, type=click.Path(dir_okay=False))
@click.option("--full", is_flag=True, help="Every setting with its default and description.")
@click.option(
    "--schema", "location", metavar="LOCATION",
    help="Where editors find the schema: an address, or a file, which is written.",
)  # fmt: skip
@click.option("--force", is_flag=True, help="Replace FILE if it exists; with --schema, replace only the schema's file.")
@CONSUL
def init(file: str | None, full: bool, location: str | None, force: bool) -> int:
    """Write a first file of values, or a first chartgen.yaml.

    With --schema, its first line names the schema for editors: an address, or a file, which is written. If FILE exists, it only
    gets this line, and all else in it stays. Without --schema, the line names the consul-values.schema.json (or
    chartgen.schema.json) beside FILE or in a folder above it in the repository, if there is one.

    \b
      chartgen init values.yaml
      chartgen init --full values.yaml
      chartgen init --schema consul-values.schema.json values.yaml
      chartgen init --schema https://example.com/consul-values.schema.json values.yaml
      chartgen init --schema chartgen.schema.json chartgen.yaml
    """
    output = Output()
    path = Path(file) if file else Path("values.yaml")
    # whether to add the schema comment to an existing file instead of writing a new file
    adds_line = bool(file and location and path.exists() and not full)
    if file and path.exists() and not force and not adds_line:
        raise click.UsageError(
            f"{file} exists and stays as it is. --schema adds the schema for editors; --force replaces the file, and what is in it is lost."
        )
    kind = starter.kind(path)
    if full and kind is starter.BUILD_FILE:
        raise click.UsageError("--full is for values.")
    if adds_line and path.suffix == ".json":
        raise click.UsageError(
            f"{file} is JSON, which has no comments. Map the file to the schema in the editor's settings."
        )
    if location and "://" not in location:
        schema = Path(location)
        if force and schema.exists() and not starter.is_schema(schema):
            raise click.UsageError(f"{schema} exists and is no schema. Name a new file for the schema.")
        if file and (force or not schema.exists()):
            write_file(schema, starter.schema_of(kind))
            output.write(f"wrote {schema}, which editors read\n")
        location = starter.relative_path(schema, path)
    elif location is None and (nearest_schema := starter.nearest_schema(kind, path.parent)):
        location = starter.relative_path(nearest_schema, path)
    if adds_line and location:
        try:
            before = decoded(read(str(path)), str(path))
        except Rejected as rejected:
            raise click.UsageError(str(rejected)) from None
        write_file(path, starter.with_schema(before, location).encode())
        output.write(f"{path} names its schema at {location}; all else in it is as before\n")
        return 0
    text = starter.text(kind, location, full=full)
    if file is None:
        output.write(text)
        return 0
    write_file(path, text.encode())
    output.write(f"wrote {path}" + (f", with its schema at {location}" if location else "") + "\n")
    output.write(_format_next_commands(path, kind, with_schema=location is not None))
    return 0


def _format_next_commands(path: Path, kind: Kind, *, with_schema: bool) -> str:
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
@click.option("--build-file", is_flag=True, help="The schema of the build file, chartgen.yaml.")
def print_schema(build_file: bool) -> int:
    """Print the JSON Schema of the values.

    \b
      chartgen schema > consul-values.schema.json
      chartgen schema --build-file > chartgen.schema.json
    """
    Output().write(starter.schema_of(starter.BUILD_FILE if build_file else starter.VALUES).decode())
    return 0
