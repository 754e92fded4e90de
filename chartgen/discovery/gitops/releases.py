"""Turn the Helm releases that a tool declares into deployments of HashiCorp's chart."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from pathlib import PurePosixPath
from typing import NamedTuple

from chartgen.discovery import charts
from chartgen.discovery.charts import ChartIdentity
from chartgen.discovery.deployment import Deployment, Discovery, Layer
from chartgen.discovery.local_charts import can_contain_consul, find_chart_uses
from chartgen.discovery.repository import Repository
from chartgen.discovery.yaml_nodes import YamlCursor
from chartgen.findings import Finding

# a remote chart, the directory of a local chart, or None if the repository does not say which chart it is
Chart = ChartIdentity | str | None


class GitOpsRelease(NamedTuple):
    """A Helm release of any chart, as a GitOps tool declares it."""

    # the release's name and location; the layers and chart version are added later
    deployment: Deployment
    chart: Chart
    # reads the values; called only if the chart may be Consul's
    read_layers: Callable[[], Iterable[Layer]]
    # None stands for a file that cannot be resolved
    values_files: Iterable[str | None] = ()
    # whether the values replace the chart's own values.yaml instead of overriding it
    replaces_defaults: bool = False


def collect_deployments(
    repository: Repository, releases: Iterable[GitOpsRelease], findings: Iterable[Finding] = ()
) -> Discovery:
    """Return the distinct Consul deployments in `releases`, and the values files of other charts."""
    deployments: dict[str, Deployment] = {}
    foreign_files: set[str] = set()
    for release in releases:
        own = list(_build_deployments(repository, release))
        for deployment in own:
            deployments.setdefault(_make_deduplication_key(deployment), deployment)
        if not own and _is_other_chart(repository, release.chart):
            foreign_files.update(filter(None, release.values_files))
    return Discovery(tuple(deployments.values()), frozenset(foreign_files), tuple(findings))


def _build_deployments(repository: Repository, release: GitOpsRelease) -> Iterator[Deployment]:
    """Yield a deployment for each instance of HashiCorp's chart that a release installs."""
    deployment, chart, read_layers, values_files, replaces_defaults = release
    files = deployment.files.union(filter(None, values_files))
    if isinstance(chart, str) and can_contain_consul(repository, chart):
        for use in find_chart_uses(repository, chart, tuple(read_layers()), replaces_defaults=replaces_defaults):
            yield use.fill_deployment(replace(deployment, files=files))
    elif isinstance(chart, ChartIdentity) and chart.kind in ("official", "uncertain"):
        layers = tuple(read_layers())
        if charts.is_consul_release(repository, chart, layers):
            yield replace(
                deployment,
                layers=layers,
                chart_version=chart.version,
                chart_version_span=chart.version_span,
                files=files,
            )


def _make_deduplication_key(deployment: Deployment) -> str:
    """Return a key that is the same for overlays and environments that do not change a release."""
    layers = [(layer.source.name, layer.source.data, layer.unknown) for layer in deployment.layers]
    return repr((deployment.span, deployment.chart_version, deployment.release, deployment.namespace, layers))


def _is_other_chart(repository: Repository, chart: Chart) -> bool:
    if isinstance(chart, str):
        return not can_contain_consul(repository, chart)
    return chart is not None and chart.kind == "other"


def format_deployment_name(kind: str, name: str | None) -> str:
    """Return a name for `Deployment.name`, such as `HelmRelease/consul`."""
    return f"{kind}/{name}" if name else kind


def identify_versioned_chart(name: str | None, url: str | None, version: YamlCursor) -> ChartIdentity | None:
    """Identify a chart in a Helm or OCI repository, with the version or range in `version`. Return None if unnamed."""
    if not name:
        return None
    identity = charts.identify_remote_chart(name, url)
    if not version.is_set:
        return identity
    return identity._replace(version=charts.normalize_version(version.text), version_span=version.value_span)


def identify_git_chart(repository: Repository, url: str | None, path: YamlCursor, revision: YamlCursor) -> Chart:
    """Identify the chart at a path in a Git repository.

    Return an identity for HashiCorp's own repositories, the directory if the chart exists locally, an uncertain
    identity for any other chart named `consul`, and otherwise None.
    """
    # without a path, the chart can only be at the root
    if url and (path.text is not None or not path.is_set) and charts.is_official_git_chart(url, path.text or ""):
        is_tag = re.fullmatch(r"v?\d+\.\d+\.\d+\S*", revision.text or "")
        version = charts.normalize_version(revision.text) if is_tag else None
        return ChartIdentity("official", version, revision.value_span if is_tag else None)
    if path.text is None:
        return None
    if metadata := find_path_from_root(repository, f"{path.text or '.'}/Chart.yaml", path.document.name):
        return str(PurePosixPath(metadata).parent)
    identity = charts.identify_remote_chart(path.text, url)
    # a chart in another repository may wrap Consul's under any name
    return None if identity.kind == "other" else identity._replace(kind="uncertain")


def find_path_from_root(repository: Repository, path: str, referrer: str) -> str | None:
    """Resolve a path that is relative to a Git repository's root. Return None if no such file or directory exists.

    Try the root of `repository` first, and then each parent directory of the file `referrer`.
    """
    roots = (repository.root, *map(str, reversed(PurePosixPath(referrer).parents)))
    names = filter(None, (repository.resolve(root, path.lstrip("/")) for root in roots))
    return next((name for name in names if repository.is_file(name) or repository.is_directory(name)), None)
