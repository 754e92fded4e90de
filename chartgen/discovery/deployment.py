"""A deployment: one Helm release of HashiCorp's Consul chart, as a repository declares it."""

from dataclasses import dataclass
from typing import Literal, NamedTuple

from chartgen.findings import Finding, KeyPath, Span
from chartgen.values.source import Source

Tool = Literal["terraform", "flux", "argocd", "helmfile", "kustomize", "k3s", "umbrella", "vendored"]


class Unknown(NamedTuple):
    """A Helm value that cannot be determined from the repository."""

    # `()` means that any key may be set
    path: KeyPath
    span: Span
    reason: str


class Layer(NamedTuple):
    """One source of a deployment's values, such as a values file or a `set` entry."""

    # the known values, named after the file that contains the layer; spans point to the lines that the user edits
    source: Source
    unknown: tuple[Unknown, ...] = ()
    # errors and warnings from reading the layer, such as invalid YAML
    findings: tuple[Finding, ...] = ()
    # text that the tool marks as sensitive, which findings never show
    secrets: tuple[str, ...] = ()
    # the same layer with a harmless string in place of each sensitive string that is unknown here, to check its type
    stand_in: "Layer | None" = None


@dataclass(frozen=True)
class Deployment:
    """A release of HashiCorp's chart. A field is None if the repository does not determine it."""

    tool: Tool
    # how the tool names the release, such as `helm_release.consul["eu"]` or `HelmRelease/consul`
    name: str
    # where the release is declared
    span: Span
    # from lowest to highest precedence
    layers: tuple[Layer, ...] = ()
    # an exact version or a range, without a leading `v`
    chart_version: str | None = None
    # without `chart_version`, a span means that a version is pinned but unknown
    chart_version_span: Span | None = None
    release: str | None = None
    namespace: str | None = None
    # every file that the deployment was read from
    files: frozenset[str] = frozenset()
    # errors and warnings from reading the deployment, excluding its layers' findings
    findings: tuple[Finding, ...] = ()


class Discovery(NamedTuple):
    """The deployments in a repository, the values files of other charts, and any read errors."""

    deployments: tuple[Deployment, ...] = ()
    # values files of other charts' releases, which are never Consul's
    foreign_files: frozenset[str] = frozenset()
    # files that may declare a deployment but could not be read
    findings: tuple[Finding, ...] = ()
    # values files that Consul's release shares with other charts' releases; readers list them in `foreign_files`
    shared_files: frozenset[str] = frozenset()
