"""Check an open manifest together with the manifests near it, against the values in its repository."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import chdir, suppress
from functools import lru_cache
from pathlib import Path

from chartgen.compiler import deployments, installations
from chartgen.compiler.mesh_findings import ManifestSelector
from chartgen.compiler.options import Options
from chartgen.discovery import classify, declarations
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Finding, Rejected, apply_strictness
from chartgen.lsp.configuration import ClientSettings, ProjectContext, load_layers
from chartgen.lsp.deployments import rename_file
from chartgen.mesh.context import Installation
from chartgen.mesh.files import list_manifest_files
from chartgen.mesh.loader import ManifestSet, load_manifests
from chartgen.mesh.reader import read_manifests
from chartgen.mesh.runner import check_groups
from chartgen.mesh.values_scope import list_files_out_of_scope
from chartgen.project import manifests as project_manifests
from chartgen.project.entries import expand_charts
from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.values import source
from chartgen.values.inputs import LoadedValues

# a document is checked with the largest surrounding directory that has at most this many files, to keep it fast
_MAX_FILES = 300

_read_manifests_cached = lru_cache(maxsize=2 * _MAX_FILES)(read_manifests)


class ManifestChecker:
    """Checks open manifests. Create a new checker when a file on disk changes."""

    def __init__(self) -> None:
        self._installations: dict[tuple[Path, ClientSettings], Installation] = {}

    def check(
        self,
        file: Path,
        texts: Mapping[Path, str],
        snapshot: Snapshot | None,
        context: ProjectContext,
        settings: ClientSettings,
    ) -> tuple[Finding, ...]:
        """Return the findings located in a file. `texts` holds the unsaved text of the open documents.

        Syntax errors are left to the editor's YAML support.
        """
        name, unsaved = file.as_posix(), {path.as_posix(): text for path, text in texts.items()}

        def read_text(other: str) -> str | None:
            if other in unsaved:
                return unsaved[other]
            return snapshot.repository.read_text(other) if snapshot else None

        nearby = _list_nearby_files(file, snapshot)
        manifests = load_manifests((name, *nearby), read_text, only_mesh=True, parse=_read_manifests_cached)
        if not any(declarations.has_mesh_marker(read_text(loaded.name) or "") for loaded in manifests.files):
            return ()
        if (file, settings) not in self._installations:
            self._installations[file, settings] = _load_installation(
                name, manifests, snapshot, context, settings, nearby
            )
        result = check_groups(manifests.groups, self._installations[file, settings], only_files={name})
        findings = ManifestSelector(manifests.files, context.build_file.selection).select(result.findings)
        local = (rename_file(finding, name, context.name) for finding in findings if finding.spans[0].source == name)
        return apply_strictness(local, strict=settings.strict)


def _list_nearby_files(file: Path, snapshot: Snapshot | None) -> list[str]:
    names = [
        name
        for name in (snapshot.repository.files if snapshot else ())
        if declarations.is_manifest_file_name(name.rpartition("/")[2])
    ]
    for directory in reversed(file.parents):
        prefix = f"{directory.as_posix().rstrip('/')}/"
        if len(names := [name for name in names if name.startswith(prefix)]) <= _MAX_FILES:
            break
    return names[:_MAX_FILES]


def _load_installation(
    name: str,
    manifests: ManifestSet,
    snapshot: Snapshot | None,
    context: ProjectContext,
    settings: ClientSettings,
    nearby: Sequence[str],
) -> Installation:
    """Return what is known from the client's settings, or else chartgen.yaml, the deployments or nearby values files."""
    options = Options(consul=settings.consul)
    if settings.base:
        layers = load_layers(context, settings)
        return installations.load_installation(LoadedValues(layers.below, layers.findings), options)
    found = [] if context.build_file.has_charts else [*_iter_repository_installations(snapshot, nearby, options)]
    shared = installations.intersect_installations(
        [installation for _, installation in found] or _load_chart_installations(context, settings)
    )
    is_unrelated = name in list_files_out_of_scope(manifests, (values_file for values_file, _ in found))
    return shared._replace(effective=None) if is_unrelated else shared


def _load_chart_installations(context: ProjectContext, settings: ClientSettings) -> list[Installation]:
    """Return the installations of the charts that list a file among their manifests, or else of all charts."""
    flag = TargetCandidate(TargetOrigin.FLAG, consul=settings.consul)
    if not context.build_file.source.data:
        return [Installation(target=Options(candidates=(flag,)).resolve_target(()))]
    with chdir(context.directory):
        builds = [build.with_target_candidates(flag) for build in expand_charts(context.build_file).builds]
        listing = [
            build
            for paths, charts in project_manifests.group_by_manifests(context.build_file, builds).items()
            if any(context.name in list_manifest_files(path) for path in paths)
            for build in charts
        ]
        return project_manifests.load_installations(context.build_file, listing or builds)


def _iter_repository_installations(
    snapshot: Snapshot | None, nearby: Sequence[str], options: Options
) -> Iterator[tuple[str, Installation]]:
    """Yield the file and installation of each deployment or, if there is none, of each nearby Consul values file."""
    if snapshot is None:
        return
    for deployment in snapshot.discovery.deployments:
        yield deployment.span.source, installations.load_installation(*deployments.load_deployment(deployment, options))
    for name in () if snapshot.discovery.deployments else nearby:
        text = snapshot.repository.read_text(name) or ""
        with suppress(Rejected):
            if classify.classify_without_parsing(Path(name), text) is None:
                values = source.read_text(text, name)
                owner = classify.classify_file(Path(name), values.data, Path(snapshot.repository.root), text=text)
                if owner == classify.FileClassification("ours"):
                    yield name, installations.load_installation(LoadedValues((values,)), options)
