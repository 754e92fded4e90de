"""The part of `check` that checks manifests against the values of the run."""

from collections.abc import Iterator, Sequence
from contextlib import chdir
from pathlib import Path

from chartgen.cli.build_file import apply_command_line_options
from chartgen.cli.check_paths import CheckSubjects
from chartgen.cli.check_values import CheckedValues
from chartgen.cli.manifest_results import ManifestResults
from chartgen.compiler import deployments, installations, mesh_findings
from chartgen.compiler.mesh_findings import Pairing
from chartgen.compiler.options import Options
from chartgen.findings import apply_strictness
from chartgen.mesh import files as manifest_files
from chartgen.mesh.context import Installation
from chartgen.mesh.loader import ManifestSet, load_manifests
from chartgen.mesh.values_scope import list_files_out_of_scope
from chartgen.project import FILE, BuildFile
from chartgen.project import manifests as project_manifests
from chartgen.project.entries import expand_charts
from chartgen.values import tree
from chartgen.values.inputs import ValuesArguments


def check_subject_manifests(
    subjects: CheckSubjects,
    checked: Sequence[CheckedValues],
    inputs: ValuesArguments,
    options: Options,
    build_file: BuildFile,
) -> ManifestResults:
    """Check the manifests that were passed, listed in a chartgen.yaml or discovered.

    They are checked against each installation that the user passed, or else against those that the search found.
    """
    results = ManifestResults()
    for project in subjects.projects:
        results.add_project(*project)
    if not subjects.manifests and not subjects.discovered_manifests:
        return results
    passed = [installations.load_chart_installation(chart, inputs) for chart in subjects.charts]
    passed += (
        installations.load_installation(part, values.options)
        for values in checked
        if values.discovered_file is None
        for part in values.parts
    )
    discovered = [] if passed else [*_iter_discovered_installations(subjects, checked, inputs, options)]
    against = passed or [_intersect_discovered(discovered, build_file)]
    if subjects.manifests:
        findings = results.add(
            manifest_files.load_paths(subjects.manifests), [*map(Pairing, against)], options.selection
        )
        results.findings += apply_strictness(findings, strict=options.strict)
    # with injection by default, a workload is in the mesh even if its manifest does not mention Consul
    only_mesh = not (passed and all(map(_injects_by_default, passed)))
    shared = installations.intersect_installations(against)
    results.discovered_values = [name for name, _ in discovered]
    for repository, names in subjects.discovered_manifests:
        unchecked = [
            name for name in names if not results.object_counts or Path(name).resolve() not in results.object_counts
        ]
        manifests = load_manifests(unchecked, repository.read_text, only_mesh=only_mesh)
        pairings = _pair_discovered_manifests(manifests, shared, results.discovered_values)
        findings = results.add(manifests, pairings, options.selection)
        results.advisories += map(mesh_findings.downgrade_to_warning, findings)
    return results


def _pair_discovered_manifests(
    manifests: ManifestSet, installation: Installation, values_files: Sequence[str]
) -> list[Pairing]:
    """Pair manifests with the installation, but without its values if they are outside the scope of `values_files`."""
    if not (unrelated := list_files_out_of_scope(manifests, values_files)):
        return [Pairing(installation)]
    related = {file.name for file in manifests.files} - unrelated
    return [Pairing(installation, related), Pairing(installation._replace(effective=None), unrelated)]


def _injects_by_default(installation: Installation) -> bool:
    return tree.get_value(installation.effective, ("connectInject", "default")) is True


def _iter_discovered_installations(
    subjects: CheckSubjects, checked: Sequence[CheckedValues], inputs: ValuesArguments, options: Options
) -> Iterator[tuple[str, Installation]]:
    """Yield each installation of the values files, deployments and charts that were found, with its file."""
    for values in checked:
        for part in values.parts:
            yield str(values.discovered_file), installations.load_installation(part, values.options)
    overrides = inputs.load_inputs()
    for deployment in subjects.deployments:
        layered = deployments.add_command_line_values(deployment, overrides)
        yield deployment.span.source, installations.load_installation(*deployments.load_deployment(layered, options))
    for directory, build_file, builds in subjects.projects:
        with chdir(directory):
            of_charts = project_manifests.load_installations(build_file, builds) if builds else ()
        yield from (((directory / FILE).as_posix(), installation) for installation in of_charts)


def _intersect_discovered(discovered: Sequence[tuple[str, Installation]], build_file: BuildFile) -> Installation:
    """Return what all discovered installations agree on, or else the charts of the current chartgen.yaml."""
    if discovered:
        return installations.intersect_installations([installation for _, installation in discovered])
    builds = [*map(apply_command_line_options, expand_charts(build_file).builds)]
    return installations.intersect_installations(project_manifests.load_installations(build_file, builds))
