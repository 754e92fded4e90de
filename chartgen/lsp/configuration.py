"""Find the layers and compiler options of a document, from the client's settings and from chartgen.yaml."""

import os.path
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from chartgen import project
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Rejected
from chartgen.kubernetes.accessors import as_map
from chartgen.project import BuildFile
from chartgen.project.build import Build
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles
from chartgen.project.targets import TargetFinder
from chartgen.schema import consul_versions
from chartgen.target import TargetCandidate
from chartgen.values import files, source
from chartgen.values.inputs import load_sources
from chartgen.values.source import Source


@dataclass(frozen=True, slots=True)
class ClientSettings:
    """The settings that the editor sends to the language server."""

    # which files to check: `auto` (only Consul values files) or `all`
    files: str = "auto"
    strict: bool = True
    consul: str | None = None
    kube_version: str | None = None
    # values files to merge below every other file, relative to the build file's directory
    base: tuple[str, ...] = ()


def parse_client_settings(payload: Any) -> ClientSettings:
    """Parse the settings that a client sends, using the default for any invalid setting."""
    settings = as_map(as_map(payload).get("chartgen", payload))
    base, consul, kube_version = settings.get("base"), settings.get("consul"), settings.get("kubeVersion")
    return ClientSettings(
        files="all" if settings.get("files") == "all" else "auto",
        strict=settings.get("strict") is not False,
        consul=consul if isinstance(consul, str) and consul in consul_versions.load_supported_versions() else None,
        kube_version=kube_version if isinstance(kube_version, str) and kube_version else None,
        base=tuple(layer for layer in base if isinstance(layer, str)) if isinstance(base, list) else (),
    )


@dataclass(frozen=True, slots=True)
class ProjectContext:
    """The chartgen project that a file belongs to."""

    # the directory of the nearest build file, or else the workspace root
    directory: Path
    build_file: BuildFile
    # the file's path relative to `directory`
    name: str
    # the charts that use the file as a values file
    builds: tuple[Build, ...] = ()


def find_project_context(file: Path, roots: Sequence[Path]) -> ProjectContext:
    """Return a file's project context, based on the nearest build file or else the workspace root.

    An invalid build file is treated as empty. Its own findings appear when it is open.
    """
    if file.name == project.FILE:
        return ProjectContext(file.parent, BuildFile(), file.name)
    root = next((root for root in roots if file.is_relative_to(root)), file.parent)
    ancestors = [directory for directory in file.parents if directory.is_relative_to(root)]
    directory = next((directory for directory in ancestors if (directory / project.FILE).is_file()), root)
    name = file.relative_to(directory).as_posix()
    try:
        parsed = project.parse_build_file(files.read_input(str(directory / project.FILE)))
        builds = expand_charts(parsed, DiskFiles(str(directory))).builds
    except Rejected:
        return ProjectContext(directory, BuildFile(), name)
    return ProjectContext(directory, parsed, name, tuple(build for build in builds if name in build.files))


@dataclass(frozen=True, slots=True)
class SurroundingLayers:
    """The other values sources that are merged with a document."""

    # sources that the document overrides
    below: tuple[Source, ...] = ()
    # sources that override the document
    above: tuple[Source, ...] = ()
    # errors from reading the sources
    findings: tuple[Finding, ...] = ()


def load_layers(context: ProjectContext, settings: ClientSettings) -> SurroundingLayers:
    """Load the values that are merged below and above a file, from the client's settings or the build file.

    A file used by one chart gets all of that chart's layers. A file used by several charts gets the lower layers that
    they all share.
    """
    if settings.base:
        is_base = context.directory / context.name in [context.directory / name for name in settings.base]
        return _read_surrounding_layers(context, () if is_base else settings.base)
    if not context.builds:
        return SurroundingLayers()
    prefixes = [build.files[: build.files.index(context.name)] for build in context.builds]
    below = [name for name in prefixes[0] if all(name in prefix for prefix in prefixes)]
    if len(context.builds) > 1:
        return _read_surrounding_layers(context, below)
    (build,) = context.builds
    return _read_surrounding_layers(context, below, build.files[len(below) + 1 :], build.inline_values)


def _read_surrounding_layers(
    context: ProjectContext, below: Sequence[str], above: Sequence[str] = (), sets: Sequence[Source] = ()
) -> SurroundingLayers:
    """Read the values files below and above a document, and append the inline values `sets`."""

    def read_layer(name: str) -> Source:
        file = os.path.normpath(context.directory / name)
        return source.read_text(files.read_input(file), file if Path(name).is_absolute() else name)

    lower, upper = (load_sources(partial(read_layer, name) for name in names) for names in (below, above))
    return SurroundingLayers(lower.sources, (*upper.sources, *sets), (*lower.findings, *upper.findings))


def build_options(context: ProjectContext, settings: ClientSettings) -> Options:
    """Build compiler options from the client's settings, falling back to the charts that use the file."""
    lenient = bool(context.builds) and not any(build.strict for build in context.builds)
    return Options(
        strict=settings.strict and not lenient,
        consul=settings.consul,
        candidates=_find_target_candidates(context),
        kube_version=settings.kube_version or _find_common_value([build.kube_version for build in context.builds]),
        selection=context.build_file.selection,
    )


def _find_target_candidates(context: ProjectContext) -> tuple[TargetCandidate, ...]:
    """Return the candidate Consul versions and other build targets from the build file and previously built charts."""
    finder = TargetFinder(context.build_file, str(context.directory))
    return tuple(finder.inspect_files([str(context.directory / context.name)]))


def _find_common_value(chart_values: Sequence[str | None]) -> str | None:
    """Return the value that all charts share, or None if they differ."""
    return chart_values[0] if len(set(chart_values)) == 1 else None
