"""Decide whether a release installs HashiCorp's Consul chart. The name `consul` alone does not identify it."""

import re
from collections.abc import Iterable, Mapping
from typing import Any, Literal, NamedTuple

from chartgen import values
from chartgen.discovery import classify
from chartgen.discovery.compiled_charts import is_compiled_by_chartgen
from chartgen.discovery.deployment import Layer
from chartgen.discovery.documents import AssembledDocument
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.segments import TextFile
from chartgen.findings import Span

# the Git repositories that hold or held the chart
_GIT_REPOSITORY = r"(?i)hashicorp/consul-(?:k8s|helm)(?![\w-])"
# publishers of other charts named `consul`, including the former `stable` repository
_OTHER_PUBLISHERS = r"(?i)bitnami|charts\.helm\.sh|kubernetes-charts|(?:^|[@:])stable(?:/|$)"
_ARCHIVE = r"(?:^|/)consul-v?(\d+\.\d+\.\d+[\w.+-]*?)\.(?:tgz|tar\.gz)$"


class ChartIdentity(NamedTuple):
    """The origin of a referenced chart, and its version if the reference or a vendored Chart.yaml specifies one.

    - `official`: HashiCorp's chart.
    - `uncertain`: a chart named `consul` from a mirror or an unknown repository; `is_consul_release` decides.
    - `compiled`: a chart that chartgen compiled, which takes only install-time values.
    - `other`: any other chart.
    """

    kind: Literal["official", "uncertain", "compiled", "other"]
    version: str | None = None
    version_span: Span | None = None


def identify_remote_chart(chart: str, repository_url: str | None = None) -> ChartIdentity:
    """Identify a chart by its name, `alias/name` or URL, and the URL or alias of its repository, if known."""
    reference = f"{repository_url.rstrip('/')}/{chart}" if repository_url else chart
    archive = re.search(_ARCHIVE, chart)
    if re.search(_GIT_REPOSITORY, chart):
        tag = re.search(r"(?:/|ref=)v?(\d+\.\d+\.\d+)(?:\.tar\.gz|\.tgz|\.zip|$)", chart)
        return ChartIdentity("official", archive[1] if archive else tag[1] if tag else None)
    is_named_consul = archive or re.search(r"(?:^|/)consul(?:[:@][^/]*)?/?$", chart)
    if not is_named_consul or re.search(_OTHER_PUBLISHERS, reference):
        return ChartIdentity("other")
    return ChartIdentity(
        "official" if "hashicorp" in reference.lower() else "uncertain", archive[1] if archive else None
    )


def is_official_git_chart(url: str, path: str) -> bool:
    """Return whether a directory of a Git repository is the chart in one of HashiCorp's own repositories."""
    match = re.search(_GIT_REPOSITORY, url)
    directory = "charts/consul" if match and match[0].lower().endswith("k8s") else ""
    return match is not None and path.strip("./") == directory


def identify_local_chart(repository: Repository, directory: str) -> ChartIdentity | None:
    """Identify the chart in a directory by its Chart.yaml. Return None if the directory has no chart."""
    name = repository.resolve(directory, "Chart.yaml")
    text = repository.read_text(name) if name else None
    if name is None or text is None:
        return None
    if is_compiled_by_chartgen(text):
        return ChartIdentity("compiled")
    document = AssembledDocument(name, TextFile(name, text).make_segments())
    metadata = document.data if isinstance(document.data, Mapping) else {}
    if "consul" not in str(metadata.get("name")) or "bitnami" in text.lower() or _has_consul_dependency(metadata):
        return ChartIdentity("other")
    version = normalize_version(metadata.get("version"))
    is_official = re.search(_GIT_REPOSITORY, text) or "Official HashiCorp Consul Chart" in text
    if metadata["name"] == "consul" and (is_official or _has_official_defaults(repository, directory, metadata)):
        return ChartIdentity("official", version, document.value_spans.get(("version",)))
    return ChartIdentity("other")


def find_vendored_charts(repository: Repository) -> dict[str, ChartIdentity]:
    """Return the copies of HashiCorp's chart in a repository, by directory."""
    directories = map(get_directory, repository.find_files("Chart.yaml", "consul"))
    identities = {directory: identify_local_chart(repository, directory) for directory in directories}
    return {directory: chart for directory, chart in identities.items() if chart and chart.kind == "official"}


def _has_consul_dependency(metadata: Mapping[str, Any]) -> bool:
    dependencies = metadata.get("dependencies")
    return isinstance(dependencies, list) and any(
        isinstance(dependency, Mapping) and dependency.get("name") == "consul" for dependency in dependencies
    )


def _has_official_defaults(repository: Repository, directory: str, metadata: Mapping[str, Any]) -> bool:
    """Return whether a local chart looks like HashiCorp's.

    Either values.yaml has a section unique to that chart, or `home` is consul.io and values.yaml is empty or has
    `global` or `server`.
    """
    name = repository.resolve(directory, "values.yaml")
    text = (repository.read_text(name) if name else None) or ""
    if re.search(r"(?m)^(?:connectInject|syncCatalog|meshGateway):", text):
        return True
    has_official_home = str(metadata.get("home")).rstrip("/") == "https://www.consul.io"
    return has_official_home and (not text.strip() or re.search(r"(?m)^(?:global|server):", text) is not None)


def is_consul_release(repository: Repository, identity: ChartIdentity, layers: Iterable[Layer]) -> bool:
    """Return whether a release installs HashiCorp's chart. For an uncertain chart, the keys of its values decide."""
    if identity.kind != "uncertain":
        return identity.kind == "official"
    if repository.find_files("chartgen.yaml"):
        # a private repository probably serves the charts that are compiled here
        return False
    data: dict[str, Any] = {}
    for layer in layers:
        data = values.merge_sources([layer.source._replace(data=data, edits=()), layer.source._replace(edits=())])
    return bool(data) and classify.classify_values(data, "consul").verdict == "ours"


def has_other_consul_chart(repository: Repository) -> bool:
    """Return whether a repository installs Bitnami's `consul` chart or contains a custom chart named `consul`."""
    for name in repository.find_files((".tf", ".yaml", ".yml"), "consul"):
        text = repository.read_text(name) or ""
        if re.search(r"bitnami(?:charts)?/consul|charts\.bitnami\.com", text):
            return True
        is_named_consul = name.endswith("Chart.yaml") and re.search(r"(?m)^name: *consul$", text)
        if is_named_consul and identify_local_chart(repository, get_directory(name)) == ChartIdentity("other"):
            return True
    return False


def normalize_version(version: Any) -> str | None:
    """Strip whitespace and a leading `v` from a chart version or range. Return None if it is blank."""
    text = "" if version is None else str(version).strip()
    return re.sub(r"^v(?=\d)", "", text) or None
