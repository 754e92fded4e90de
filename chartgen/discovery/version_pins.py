"""Find the versions of the official chart that a repository uses, in deployments, commands and vendored copies."""

import re
from collections.abc import Iterator
from pathlib import PurePosixPath
from typing import NamedTuple

from chartgen.discovery import charts
from chartgen.discovery.repository import Repository
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Span

# scripts, documentation and CI jobs
_COMMAND_FILES = (".sh", ".bash", ".ps1", ".md", ".mdx", ".adoc", ".txt", ".mk", ".yaml", ".yml", ".tf", ".hcl", "file")
# a command, with its continuation lines
_COMMAND = re.compile(
    r"\b(?:helm3?|consul-k8s)[ \t]+(?:[\w=./-]+[ \t]+){0,4}?(?:install|upgrade|template)\b(?:[\\`]\n|.)*"
)
_OFFICIAL_CHART = re.compile(
    r"^consul-k8s|(?:hashicorp/consul|consul-helm)(?![\w.-])|\sconsul\s.*helm\.releases\.hashicorp"
)
# how tools without a reader, such as Ansible, refer to the chart
_OTHER_REFERENCE = re.compile(r"""(?i)chart(?:_ref)?["']?[ \t]*[:=][ \t]*["']?hashicorp/consul(?![\w-])""")
_VERSION_FLAG = re.compile(r"""--version[=\s]+["']?(?:\$[{(]?(?P<variable>\w+)|v?(?P<version>\d+\.\d+\.\d+))""")
_VALUES_FLAG = re.compile(r"""\s(?:-f|--values|--?config-file)[=\s]+["']?([^\s"'`]+)""")


class VersionPin(NamedTuple):
    """A place in a repository that installs the official chart."""

    # None if the version is not pinned or cannot be resolved
    version: str | None
    span: Span
    # the values files that a command passes, as it spells them
    values_paths: tuple[str, ...] = ()
    # whether a command merges several values files, or sets values with flags
    has_layers: bool = False


def find_version_pins(snapshot: Snapshot) -> list[VersionPin]:
    """Return a pin for each deployment, installation command and vendored copy of the official chart."""
    repository, discovery = snapshot
    return [
        *(VersionPin(entry.chart_version, entry.chart_version_span or entry.span) for entry in discovery.deployments),
        *(pin for name in repository.find_files(_COMMAND_FILES, "consul") for pin in _read_commands(repository, name)),
        *(
            VersionPin(identity.version, identity.version_span or Span(f"{directory}/Chart.yaml", 0, 0))
            for directory, identity in charts.find_vendored_charts(repository).items()
        ),
    ]


def is_passed_by_command(repository: Repository, pin: VersionPin, name: str) -> bool:
    """Return whether a command passes a values file. It may run in the directory of its file, or in any parent."""
    for path in pin.values_paths:
        if path.rpartition("/")[2] != name.rpartition("/")[2]:
            continue
        candidates = (repository.resolve(str(parent), path) for parent in PurePosixPath(pin.span.source).parents)
        if next((file for file in candidates if file and repository.is_file(file)), None) == name:
            return True
    return False


def _read_commands(repository: Repository, name: str) -> Iterator[VersionPin]:
    """Yield a pin for each command or task in a file that installs the official chart."""
    text, line, offset = repository.read_text(name) or "", 1, 0
    for match in _COMMAND.finditer(text):
        line, offset = line + text.count("\n", offset, match.start()), match.start()
        command = re.sub(r"[\\`]\n", " ", match[0])
        if _OFFICIAL_CHART.search(command):
            paths = tuple(path for argument in _VALUES_FLAG.findall(command) for path in argument.split(","))
            has_layers = len(paths) > 1 or "-set" in command
            yield VersionPin(_read_version(command, text), Span(name, line, 1), paths, has_layers)
    if reference := _OTHER_REFERENCE.search(text):
        yield VersionPin(None, Span(name, text.count("\n", 0, reference.start()) + 1, 1))


def _read_version(command: str, text: str) -> str | None:
    """Return a command's --version. For a variable, look for its assignment in `text`."""
    flag = _VERSION_FLAG.search(command)
    if flag and flag["variable"]:
        flag = re.search(rf"""\b{flag["variable"]}[ ?:=-]+["']?v?(?P<version>\d+\.\d+\.\d+)""", text)
    return flag["version"] if flag else None
