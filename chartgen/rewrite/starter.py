"""Create a starter values file or build file whose first line points editors to its schema."""

import json
import os
import re
from pathlib import Path
from typing import NamedTuple

from chartgen import bundle, project
from chartgen.schema import read_schema_file

_STARTER_VALUES = """\
# Consul Helm values. Validate them with `chartgen check FILE`; look up a key with `chartgen explain server.replicas`.
global:
  name: consul
server:
  replicas: 3  # each server needs its own node and a volume; on a single node (kind, minikube), use 1
"""
STARTER_REQUIREMENTS = (
    "needs 3 nodes and a default StorageClass; on a laptop with one node (kind, minikube), set server.replicas to 1"
)
_STARTER_BUILD_FILE = """\
# The charts that `chartgen check` and `chartgen build` process.
charts:
  - name: consul
    values:
      - values.yaml
"""
# the modeline, which yaml-language-server accepts on any comment line
_SCHEMA_LINE = re.compile(r"(?m)^#[ \t]*yaml-language-server[ \t]*:[ \t]*\$schema=[^\r\n]*")


class StarterFileType(NamedTuple):
    """A file type: its starter content and the name of its schema file."""

    starter: str
    schema_file: str


VALUES = StarterFileType(_STARTER_VALUES, "consul-values.schema.json")
BUILD_FILE = StarterFileType(_STARTER_BUILD_FILE, "chartgen.schema.json")


def detect_file_type(file: Path) -> StarterFileType:
    """Return `BUILD_FILE` for a file named chartgen.yaml, and `VALUES` for any other file."""
    return BUILD_FILE if file.name == project.FILE else VALUES


def create_starter_text(kind: StarterFileType, location: str | None, *, full: bool = False) -> str:
    """Return the starter content, or all values with `full`.

    If `location` (a path or URL) is given, the first line points to the schema there.
    """
    content = read_schema_file("values.yaml").decode() if full else kind.starter
    return set_schema_comment(content, location) if location else content


def set_schema_comment(text: str, location: str) -> str:
    """Replace the schema modeline, or prepend one if there is none."""
    line = f"# yaml-language-server: $schema={location}"
    if _SCHEMA_LINE.search(text):
        return _SCHEMA_LINE.sub(lambda _: line, text, count=1)
    bom = "\ufeff" if text.startswith("\ufeff") else ""
    newline = "\r\n" if "\r\n" in text else "\n"
    return f"{bom}{line}{newline}{text.removeprefix(bom)}"


def find_nearest_schema(kind: StarterFileType, directory: Path) -> Path | None:
    """Return the nearest schema file in or above a directory, within the same repository, or None."""
    for candidate in (directory.resolve(), *directory.resolve().parents):
        if (candidate / kind.schema_file).is_file():
            return candidate / kind.schema_file
        if (candidate / ".git").exists():
            return None
    return None


def format_relative_path(schema: Path, file: Path) -> str:
    """Return a schema's path relative to a file's directory, starting with `./` or `../`."""
    path = Path(os.path.relpath(schema.resolve(), file.resolve().parent)).as_posix()
    return path if path.startswith("../") else f"./{path}"


def is_json_schema_file(file: Path) -> bool:
    """Return whether a file is a JSON object with a `$schema` key."""
    try:
        document = json.loads(file.read_bytes())
    except (OSError, ValueError):
        return False
    return isinstance(document, dict) and "$schema" in document


def read_schema(kind: StarterFileType) -> bytes:
    """Return the JSON Schema for a file type."""
    return (
        read_schema_file("values.schema.json")
        if kind is VALUES
        else bundle.read_bundled_file("schema/chartgen.schema.json")
    )
