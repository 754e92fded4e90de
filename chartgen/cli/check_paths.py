"""Decide what `check` checks for its arguments: values files, deployments, manifests, or a `chartgen.yaml`."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from chartgen.cli.output import Output
from chartgen.discovery import declarations
from chartgen.discovery.compiled_charts import is_chart_argument
from chartgen.findings import Finding, Rejected, Span
from chartgen.project import FILE, BuildFile
from chartgen.values import files
from chartgen.values.inputs import ValuesArguments

if TYPE_CHECKING:
    from chartgen.cli.check_directories import Project
    from chartgen.cli.deployment_search import DeploymentSearch
    from chartgen.cli.manifest_paths import DiscoveredManifests
    from chartgen.discovery.deployment import Deployment
    from chartgen.discovery.snapshot import Snapshot


class CheckSubjects(NamedTuple):
    """The values files, deployments and manifests that remain to be checked, and the findings so far."""

    files: Sequence[str] = ()
    deployments: Sequence["Deployment"] = ()
    findings: Sequence[Finding] = ()
    # whether a search found nothing to check
    is_empty: bool = False
    # the repositories that were searched
    snapshots: Sequence["Snapshot"] = ()
    # the files and directories that were passed as manifests
    manifests: Sequence[str] = ()
    discovered_manifests: Sequence["DiscoveredManifests"] = ()
    # the compiled charts that were passed in place of values
    charts: Sequence[str] = ()
    projects: Sequence["Project"] = ()

    @property
    def has_manifests(self) -> bool:
        return bool(self.manifests or self.discovered_manifests) or any(item.has_manifests for item in self.projects)


def resolve_check_subjects(
    paths: Sequence[str],
    inputs: ValuesArguments,
    read_build_file: Callable[[], BuildFile],
    output: Output,
    *,
    skip_others: bool,
) -> CheckSubjects:
    """Split `paths` into values files, deployments and manifests, and check the charts of any `chartgen.yaml`.

    Call this function within `cache_pipes`.
    """
    directories = [path for path in paths if path and Path(path).is_dir()]
    contents = {path: _read_file_or_empty(path) for path in paths if path not in directories}
    texts = {
        path: content.decode(files.detect_encoding(content), errors="replace") for path, content in contents.items()
    }
    plans = [path for path, content in contents.items() if declarations.is_terraform_plan(content)]
    declaring = [
        path
        for path, content in contents.items()
        if content and not files.is_pipe(path) and (skip_others or declarations.can_declare_deployment(path, content))
    ]
    if not (
        directories or plans or declaring or skip_others or any(map(declarations.can_hold_objects, texts.values()))
    ):
        return CheckSubjects(paths)
    # imported lazily: checking a plain values file needs neither a search nor the readers
    from chartgen.cli import check_directories, deployment_search, manifest_paths

    search = deployment_search.find_deployments([*directories, *declaring])
    for path in plans:
        search = deployment_search.add_terraform_plan(search, files.get_display_name(path), contents[path])
    handled = {path for path in declaring if _is_deployment_or_template_file(path, search, skip_others=skip_others)} | {
        *plans
    }
    for path in declaring:
        if path in handled and Path(path).resolve() not in search.own_files:
            output.info(f"skipped {path}: not part of a release of HashiCorp's Consul chart")
    remaining = [path for path in paths if path not in handled]
    # a hook passes the changed files of all charts and applications, and most commits touch none of Consul's
    manifests = (
        []
        if skip_others
        else manifest_paths.select_manifest_files({path: texts[path] for path in remaining if path in texts})
    )
    candidates = (
        []
        if skip_others
        else manifest_paths.select_manifest_directories(
            directories, search.own_files, has_other_inputs=len(paths) > 1 or inputs != ValuesArguments()
        )
    )
    charts = [*filter(is_chart_argument, remaining)] if manifests or candidates else []
    other_paths = {*manifests, *charts}
    remaining = [path for path in remaining if path not in other_paths]
    subjects = CheckSubjects(
        remaining, search.deployments, search.findings, snapshots=search.snapshots, manifests=manifests, charts=charts
    )
    has_charts = False
    if directories or skip_others:
        result = check_directories.check_discovered_projects(
            remaining, inputs, read_build_file, output, search, skip_others=skip_others, manifest_directories=candidates
        )
        searched = [path for path in directories if Path(path) not in result.manifest_directories]
        repositories = (snapshot.repository for snapshot in search.snapshots)
        has_charts = result.has_charts
        subjects = subjects._replace(
            files=result.files,
            findings=(*search.findings, *result.findings),
            manifests=(*manifests, *map(str, result.manifest_directories)),
            discovered_manifests=manifest_paths.discover_manifests(repositories, searched),
            projects=result.projects,
        )
    is_hook = skip_others and not directories
    if subjects.files or subjects.deployments or subjects.has_manifests or has_charts or is_hook:
        empty = () if skip_others else filter(_is_empty_directory, directories)
        return subjects._replace(findings=(*subjects.findings, *map(_report_empty_directory, empty)))
    if all(finding.code != "nothing-checked" for finding in subjects.findings):
        nothing = _report_nothing_checked(paths, search, is_search=bool(directories))
        subjects = subjects._replace(findings=(*subjects.findings, nothing))
    return subjects._replace(is_empty=True)


def _is_empty_directory(path: str) -> bool:
    return not any(entry.is_file() for entry in Path(path).rglob("*"))


def _report_empty_directory(path: str) -> Finding:
    hint = "check the command that writes the files, or omit the directory"
    # only a warning, because the other inputs were checked and existing jobs pass such directories
    return Finding("nothing-checked", f"the directory {path} is empty", "unwise", spans=(Span(path, 0, 0),), hint=hint)


def _read_file_or_empty(path: str) -> bytes:
    """Return a file's content, or empty bytes if it is unreadable. The error is reported later."""
    try:
        return files.read_input(path)
    except Rejected:
        return b""


def _is_deployment_or_template_file(path: str, search: "DeploymentSearch", *, skip_others: bool) -> bool:
    """Return whether a file is part of a deployment, a Terraform file or, with `skip_others`, a template."""
    if Path(path).resolve() in search.own_files or path.endswith(declarations.TERRAFORM_SUFFIXES):
        return True
    return skip_others and path.endswith(declarations.TEMPLATE_SUFFIXES)


def _report_nothing_checked(paths: Sequence[str], search: "DeploymentSearch", *, is_search: bool) -> Finding:
    """Return a finding that explains why `paths` contain nothing to check."""
    names = ", ".join(map(files.get_display_name, paths))
    if search.has_other_consul_chart:
        message = f"the chart named consul in {names} is not HashiCorp's, so nothing was checked"
        # nothing in the repository is wrong; the exit code still says that nothing was checked
        return Finding("nothing-checked", message, "unwise")
    if is_search and (vendored := search.describe_vendored_chart(paths)):
        message = f"no Consul values found in {names}; {vendored}"
        return Finding("nothing-checked", message, hint="pass the values file that you install this chart with")
    if is_search:
        hint = f"pass the values file directly, or list it in {FILE}; -v shows why each file was skipped"
        return Finding("nothing-checked", f"no Consul values found in {names}", hint=hint)
    message = f"no release of HashiCorp's Consul chart found in {names}"
    spans = (Span(files.get_display_name(paths[0]), 0, 0),)
    return Finding("nothing-checked", message, spans=spans, hint="to search the whole repository, pass its directory")
