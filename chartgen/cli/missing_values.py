"""Warns when a command uses the defaults although the current directory has a values file."""

import re
from pathlib import Path

import click

from chartgen import schema
from chartgen.cli.command import typed
from chartgen.cli.output import Output
from chartgen.values.inputs import Inputs


def _may_have_values(file: Path) -> bool:
    """Whether a line of a file begins with a key that Consul's values have at the top."""
    if file.suffix not in (".yaml", ".yml", ".json") or not file.is_file():
        return False
    keys = "|".join(schema.defaults())
    # Windows saves files in UTF-16, too
    text = file.read_bytes().replace(b"\0", b"").decode(errors="replace")
    return bool(re.search(rf"""^[\s{{]*["']?(?:{keys})["']?\s*:""", text, re.MULTILINE))


def values_here() -> list[str]:
    """The files in the current folder that contain values of Consul's chart."""
    try:
        if not any(map(_may_have_values, Path().iterdir())):
            return []
        # it reads the folders below, too, and few commands need it
        from chartgen.cli import folders

        found = folders.values_files(["."], Output(quiet=True)).files
    except OSError:
        # something here cannot be read
        return []
    return [name for name in found if Path(name).parent == Path()]


def warn_about_unused_values(inputs: Inputs, output: Output) -> None:
    """Print a warning and the corrected command if no values file is given although there is one here."""
    if files := values_here() if not inputs.files else []:
        command = typed(more=("-f", files[0]))
        output.info(f"warning: {files[0]} is not used because no values file was given. To use it:\n\n  {command}\n")


def reject_defaults_as_next_version(inputs: Inputs, output_directory: str, name: str) -> None:
    """Raise UsageError if a build without any values would succeed a chart version that was built from values."""
    if inputs.files or inputs.flags:
        return
    from chartgen.chart import metadata, released

    entries = released.released(Path(output_directory)).entries.get(name, ())
    annotations = (entries[0].get("annotations") or {}) if entries else {}
    flags = str(annotations.get(metadata.FLAGS) or "").split()
    of_defaults = f"sha256:{metadata.inputs_digest(schema.defaults(), flags)}"
    if annotations.get(metadata.INPUTS, of_defaults) == of_defaults:
        return
    if files := metadata.values_files_in(annotations) or values_here()[:1]:
        with_values = typed(more=[argument for file in files for argument in ("-f", file)])
        raise click.UsageError(
            f"No values were given, but {name} {entries[0]['version']} was built from values, and its next version "
            f"would reset them all. Pass the values:\n\n  {with_values}\n\n"
            f"To publish the defaults, pass an empty map:\n\n  echo '{{}}' | {typed(more=('-f', '-'))}"
        )
