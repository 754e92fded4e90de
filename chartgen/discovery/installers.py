"""Detect deployment tool files, such as a HelmRelease, that are passed in place of rendered manifests."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from chartgen.findings import Finding, Hint, Rejected, Span, running_command
from chartgen.findings.hints import suggest_command
from chartgen.values import tree

# the objects of Argo CD, Flux, k3s and kustomize that install charts
INSTALLER_KINDS = (
    "Application",
    "ApplicationSet",
    "HelmRelease",
    "HelmChart",
    "HelmChartConfig",
    "HelmChartInflationGenerator",
    "Kustomization",
)
_VALUES_KEY = r".*values.*\.ya?ml"
_RENDER = "helm template RELEASE consul --repo https://helm.releases.hashicorp.com --version CHART_VERSION"


def reject_deployment_objects(name: str, objects: Sequence[Mapping[str, Any]]) -> None:
    """Raise `Rejected` if a file contains a deployment tool's objects and no object rendered by the Consul chart."""
    installer = next(filter(_is_deployment_object, objects), None)
    if installer is not None and not any(map(_is_rendered_by_chart, objects)):
        raise Rejected([report_deployment_file(name, f"{installer['kind']}/{installer['metadata']['name']}")])


def report_deployment_file(name: str, content: str) -> Finding:
    """Return the error for a deployment tool's file that was passed in place of values or manifests."""
    message = f"{name} configures a deployment tool ({content}), so it does not show which objects the chart installs"
    return Finding("cannot-compare", message, spans=(Span(name, 0, 0),), hint=suggest_rendered_manifests())


def suggest_rendered_manifests() -> Hint:
    """Return a hint that explains how to get the rendered manifests of an official chart release."""
    if running_command.get_command_name() != "diff":
        return Hint("pass the rendered manifests, as printed by `helm get manifest` or `argocd app manifests`")
    return suggest_command(
        f"chartgen diff <({_RENDER} -f old.yaml) <({_RENDER} -f new.yaml)",
        "save only the chart's values, before and after the change, as old.yaml and new.yaml. Then, with the release "
        "and chart version that `chartgen check .` lists, run ",
    )


def _is_deployment_object(data: Mapping[str, Any]) -> bool:
    """Return whether an object installs a Helm chart, or is a ConfigMap or Secret that holds a values file."""
    if data["kind"] not in ("ConfigMap", "Secret"):
        return data["kind"] in INSTALLER_KINDS
    sections = (data[field] for field in ("data", "stringData") if isinstance(data.get(field), Mapping))
    return any(re.fullmatch(_VALUES_KEY, str(key)) for section in sections for key in section)


def _is_rendered_by_chart(data: Mapping[str, Any]) -> bool:
    # the label is `consul-helm`, or has the alias of a subchart in place of `consul`
    return str(tree.get_value(data, ("metadata", "labels", "chart"))).endswith("-helm")
