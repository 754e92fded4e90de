"""Find the deployments that the paths on a command line refer to."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from chartgen.discovery import charts
from chartgen.discovery.classify import PART_OF_DEPLOYMENT, FileClassification
from chartgen.discovery.declarations import TEMPLATE_SUFFIXES
from chartgen.discovery.deployment import Deployment, Discovery
from chartgen.discovery.repository import Repository
from chartgen.discovery.snapshot import Snapshot, take_snapshot
from chartgen.discovery.walk import find_git_root
from chartgen.findings import Finding, Span
from chartgen.values import files


class DeploymentSearch(NamedTuple):
    """The deployments found under the searched paths, and the findings from reading them."""

    deployments: Sequence[Deployment] = ()
    findings: Sequence[Finding] = ()
    # the resolved paths of these deployments' files
    own_files: frozenset[Path] = frozenset()
    # the files whose owner is known from the releases that refer to them, by resolved path
    classifications: Mapping[Path, FileClassification] = {}
    # whether the repository has another chart named `consul`; only determined if there are no deployments
    has_other_consul_chart: bool = False
    # the repositories that were searched, with all of their deployments
    snapshots: Sequence[Snapshot] = ()

    def describe_vendored_chart(self, paths: Sequence[str]) -> str:
        """Describe a copy of HashiCorp's chart under `paths`, or return "". Call it if there are no deployments."""
        descriptions = (
            f"{Path(directory, 'values.yaml').as_posix()} has only the defaults of HashiCorp's chart {chart.version}"
            for repository, _ in self.snapshots
            for directory, chart in charts.find_vendored_charts(repository).items()
            if any(Path(directory).resolve().is_relative_to(Path(path).resolve()) for path in paths)
        )
        return next(descriptions, "")


def find_deployments(paths: Sequence[str]) -> DeploymentSearch:
    """Find the deployments that use any file at or under `paths`.

    Each repository is searched as a whole, because a deployment's module calls and sources may be anywhere in it.
    """
    wanted = {Path(path).resolve() for path in paths}

    def is_wanted(name: str) -> bool:
        path = Path(name).resolve()
        return not wanted.isdisjoint((path, *path.parents))

    deployments: list[Deployment] = []
    findings: list[Finding] = []
    classifications: dict[Path, FileClassification] = {}
    repositories = _open_repositories(paths)
    snapshots = [*map(take_snapshot, repositories)]
    for _, discovery in snapshots:
        deployments += [deployment for deployment in discovery.deployments if any(map(is_wanted, deployment.files))]
        findings += [finding for finding in discovery.findings if any(is_wanted(span.source) for span in finding.spans)]
        classifications |= _classify_release_files(discovery)
    own_files = frozenset(Path(name).resolve() for deployment in deployments for name in deployment.files)
    has_other_chart = not deployments and any(map(charts.has_other_consul_chart, repositories))
    return DeploymentSearch(deployments, findings, own_files, classifications, has_other_chart, snapshots)


def report_unread_files(deployments: Sequence[Deployment]) -> Iterator[Finding]:
    """Yield a note for each file that Terraform turns into values in a way that chartgen cannot follow."""
    layers = [layer for deployment in deployments for layer in deployment.layers]
    read = {span.source for layer in layers for span in layer.source.spans.values()}
    reasons = {
        name: unknown.reason
        for deployment in deployments
        if deployment.tool == "terraform"
        for layer in deployment.layers
        for unknown in layer.unknown
        if not unknown.path
        for name in deployment.files - read
        if name.endswith((".yaml", ".yml", *TEMPLATE_SUFFIXES)) and Path(name).name != "Chart.yaml"
    }
    for name, reason in sorted(reasons.items()):
        hint = "to check its values, pass the output of `terraform show -json` for a plan"
        yield Finding("file-skipped", f"{name} was not checked: {reason}", spans=(Span(name, 0, 0),), hint=hint)


def add_terraform_plan(search: DeploymentSearch, name: str, content: bytes) -> DeploymentSearch:
    """Return `search` with the deployments in `terraform show -json` output added, or an error if it is invalid."""
    # imported lazily: it loads the HCL parser
    from chartgen.discovery.terraform.plan import read_plan

    text = content.decode(files.detect_encoding(content), errors="replace").removeprefix("\ufeff")
    if (plan := read_plan(Repository(), name, text)) is None:
        hint = "save a plan with `terraform plan -out FILE`, and pass the output of `terraform show -json FILE`"
        error = Finding(
            "nothing-checked", f"{name} is not a complete Terraform plan", spans=(Span(name, 0, 0),), hint=hint
        )
        plan = Discovery(findings=(error,))
    return search._replace(
        deployments=(*search.deployments, *plan.deployments), findings=(*search.findings, *plan.findings)
    )


def _open_repositories(paths: Sequence[str]) -> list[Repository]:
    """Return the git repository of each path or, outside git, its directory. Omit nested non-git directories."""
    directories: dict[Path, Path] = {}
    for path in map(Path, paths):
        directory = path if path.is_dir() else path.parent
        directories.setdefault(find_git_root(directory) or directory.resolve(), directory)
    return [
        Repository(directory)
        for root, directory in directories.items()
        if directories.keys().isdisjoint(root.parents) or (root / ".git").exists()
    ]


def _classify_release_files(discovery: Discovery) -> Iterator[tuple[Path, FileClassification]]:
    """Yield each file that a Helm release refers to, classified as Consul values, other values or a declaration."""
    for name in discovery.foreign_files:
        yield Path(name).resolve(), FileClassification("other", "the values of another chart's release")
    for deployment in discovery.deployments:
        values_files = {layer.source.name for layer in deployment.layers if layer.source.lines}
        for name in deployment.files:
            is_values_file = name in values_files and name != deployment.span.source
            yield Path(name).resolve(), FileClassification("ours") if is_values_file else PART_OF_DEPLOYMENT
