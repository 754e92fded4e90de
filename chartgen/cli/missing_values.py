"""Warn when a command uses the defaults although the current directory has values or deployments."""

import os
import re
import shlex
from itertools import islice
from pathlib import Path

import click

from chartgen import schema
from chartgen.cli.command import format_command_line
from chartgen.cli.output import Output
from chartgen.values.inputs import ValuesArguments

# a larger tree that is not a git repository, such as a home directory, is not searched just for a warning
_MAX_DIRECTORIES = 500


def _has_top_level_consul_key(file: Path) -> bool:
    """Return whether a YAML or JSON file mentions a top-level Consul key at the start of a line."""
    if file.suffix not in (".yaml", ".yml", ".json") or not file.is_file():
        return False
    keys = "|".join(schema.load_defaults())
    # files saved on Windows may be UTF-16
    text = file.read_bytes().replace(b"\0", b"").decode(errors="replace")
    return bool(re.search(rf"""^[\s{{]*["']?(?:{keys})["']?\s*:""", text, re.MULTILINE))


def find_local_values_files() -> list[str]:
    """Return the Consul values files directly in the current directory."""
    try:
        if not any(map(_has_top_level_consul_key, Path().iterdir())):
            return []
        # deferred until here: the search also reads subdirectories, and few commands need it
        from chartgen.cli import values_search

        files = values_search.find_values_files(["."], Output(quiet=True)).files
    except OSError:
        # a file or directory is unreadable
        return []
    return [name for name in files if Path(name).parent == Path()]


def warn_about_unused_values(inputs: ValuesArguments, output: Output) -> None:
    """Warn if no values file was given but the current directory has a values file or deployments."""
    if files := find_local_values_files() if not inputs.files else []:
        command = format_command_line(extra_arguments=("-f", files[0]))
        output.info(
            f"warning: {files[0]} is not used because no values file was given. To use the file, run:\n\n  {command}\n"
        )
    elif inputs == ValuesArguments():
        _warn_about_deployments(output)


def _warn_about_deployments(output: Output) -> None:
    """Warn that the command ignores the deployments under the current directory, if there are any."""
    if not Path(".git").exists() and _has_many_subdirectories(Path()):
        return
    # imported lazily: only a command without any values gets here
    from chartgen.cli.deployment_search import find_deployments
    from chartgen.report.deployments import describe_deployment

    if deployments := find_deployments(["."]).deployments:
        listing = "".join(f"  {describe_deployment(deployment)}\n" for deployment in deployments)
        command = shlex.join(["chartgen", "init", "--from", deployments[0].span.source])
        output.info(
            f"warning: no values were given, so the values of these deployments are not used:\n\n{listing}\n"
            f"To turn a deployment into a values file, run:\n\n  {command}\n"
        )


def _has_many_subdirectories(directory: Path) -> bool:
    return next(islice(os.walk(directory), _MAX_DIRECTORIES, None), None) is not None


def reject_defaults_as_next_version(inputs: ValuesArguments, output_directory: str, name: str) -> None:
    """Raise UsageError if no values were given, but the previous chart version has non-default values.

    Nothing is raised if there is no values file to suggest.
    """
    if inputs.files or inputs.flags:
        return
    from chartgen.chart import metadata, published

    entries = published.read_published_charts(Path(output_directory)).entries.get(name, ())
    annotations = (entries[0].get("annotations") or {}) if entries else {}
    flags = str(annotations.get(metadata.FLAGS) or "").split()
    defaults_digest = f"sha256:{metadata.hash_inputs(schema.load_defaults(), flags)}"
    if annotations.get(metadata.INPUTS, defaults_digest) == defaults_digest:
        return
    if files := metadata.parse_values_files(annotations) or find_local_values_files()[:1]:
        command = format_command_line(extra_arguments=[argument for file in files for argument in ("-f", file)])
        raise click.UsageError(
            f"No values were given, but {name} {entries[0]['version']} was built from values, and its next version "
            f"would reset them to the defaults. Pass the values:\n\n  {command}\n\n"
            f"To publish the defaults, pass an empty map:\n\n  echo '{{}}' | {format_command_line(extra_arguments=('-f', '-'))}"
        )
