"""The part of `check` that checks manifests against the values of the run."""

from collections.abc import Iterator, Sequence
from contextlib import chdir
from functools import partial
from pathlib import Path

from chartgen.cli.build_file import apply_command_line_options
from chartgen.cli.check_discovered import DiscoveredFileChecker
from chartgen.cli.check_paths import CheckSubjects
from chartgen.cli.manifest_results import ManifestResults
from chartgen.compiler import deployments, installations, mesh_findings, pipeline
from chartgen.compiler.options import Options
from chartgen.discovery import parent_values
from chartgen.findings import Finding, apply_strictness
from chartgen.mesh import files as manifest_files
from chartgen.mesh.context import Installation
from chartgen.mesh.loader import load_manifests
from chartgen.project import BuildFile
from chartgen.project import manifests as project_manifests
from chartgen.project.entries import expand_charts
from chartgen.project.targets import TargetFinder
from chartgen.values import tree
from chartgen.values.inputs import LoadedValues, ValuesArguments


def check_subject_manifests(
    subjects: CheckSubjects, paths: Sequence[str], inputs: ValuesArguments, options: Options, build_file: BuildFile
) -> ManifestResults:
    """Check the manifests that were passed, listed in a chartgen.yaml or discovered."""
    results = ManifestResults()
    for project in subjects.projects:
        results.add_project(*project)
    if not subjects.manifests and not subjects.discovered_manifests:
        return results
    against = _choose_installations(subjects, paths, inputs, options, build_file)
    if subjects.manifests:
        manifests = manifest_files.load_paths(subjects.manifests)
        results.findings += apply_strictness(results.add(manifests, against, options.selection), strict=options.strict)
    has_passed_values = bool(subjects.charts) or any(file in paths for file in subjects.files)
    # with injection by default, a workload is in the mesh even if its manifest does not mention Consul
    only_mesh = not (has_passed_values and all(map(_injects_by_default, against)))
    if subjects.discovered_manifests and not has_passed_values:
        results.discovered_values = [*subjects.files, *(deployment.span.source for deployment in subjects.deployments)]
    for repository, names in subjects.discovered_manifests:
        unchecked = [
            name for name in names if not results.object_counts or Path(name).resolve() not in results.object_counts
        ]
        manifests = load_manifests(unchecked, repository.read_text, only_mesh=only_mesh)
        shared = [installations.intersect_installations(against)]
        results.advisories += map(mesh_findings.downgrade_to_warning, results.add(manifests, shared, options.selection))
    return results


def _injects_by_default(installation: Installation) -> bool:
    return tree.get_value(installation.effective, ("connectInject", "default")) is True


def _check_values(loaded: LoadedValues, options: Options) -> list[Finding]:
    return [*pipeline.run_pipeline(loaded, options).findings]


def _choose_installations(
    subjects: CheckSubjects, paths: Sequence[str], inputs: ValuesArguments, options: Options, build_file: BuildFile
) -> list[Installation]:
    """Return each installation that the user passed; or else what those in the searched directories agree on."""
    finder, checker = TargetFinder(build_file), DiscoveredFileChecker(subjects.snapshots)

    def load_values(arguments: ValuesArguments, *, is_discovered: bool = False) -> Iterator[Installation]:
        with_target = options.with_target_candidates(*finder.inspect_files(arguments.files))
        for part in parent_values.split_by_subchart(arguments.load_inputs()):
            if is_discovered:
                with_pin = checker.apply_pin(arguments.files[-1], partial(_check_values, part), with_target)
                yield installations.load_installation(part, with_pin)
            else:
                yield installations.load_installation(part, with_target)

    passed = [installations.load_chart_installation(chart, inputs) for chart in subjects.charts]
    discovered: list[Installation] = []
    for file in subjects.files:
        loaded = load_values(inputs._replace(files=(*inputs.files, file)), is_discovered=file not in paths)
        (passed if file in paths else discovered).extend(loaded)
    for deployment in subjects.deployments:
        layered = deployments.add_command_line_values(deployment, inputs.load_inputs())
        discovered.append(installations.load_installation(*deployments.load_deployment(layered, options)))
    for project in subjects.projects:
        with chdir(project.directory):
            discovered += (
                project_manifests.load_installations(project.build_file, project.builds) if project.builds else ()
            )
    if passed or discovered:
        return passed or [installations.intersect_installations(discovered)]
    if inputs != ValuesArguments():
        return [*load_values(inputs)]
    builds = [*map(apply_command_line_options, expand_charts(build_file).builds)]
    return [installations.intersect_installations(project_manifests.load_installations(build_file, builds))]
