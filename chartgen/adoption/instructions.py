"""Explain what an adoption plan carries over, and how to switch the running release to the compiled chart."""

import json
import os
import shlex
from collections.abc import Iterator, Sequence
from pathlib import Path
from textwrap import indent
from typing import Any, NamedTuple

import yaml

from chartgen.adoption.files import CHART_NAME
from chartgen.adoption.plan import AdoptionPlan
from chartgen.discovery.deployment import Deployment, Tool, Unknown
from chartgen.findings import format_path, truncate_text
from chartgen.report.deployments import describe_deployment
from chartgen.target.helm_get import format_helm_get
from chartgen.values import tree

_FIRST_VERSION = "0.1.0"
_ARCHIVE = f"charts/{CHART_NAME}-{_FIRST_VERSION}.tgz"
_REGISTRY = "registry.example.com/charts"
_HELM_EXPORT = "{helm_get_manifest}"


class _ToolSteps(NamedTuple):
    """The instructions for switching charts with one tool, as format strings for `_build_template_fields`."""

    # prints the running manifests
    export: str
    instruction: str
    edit: str
    # the key that takes install-time values, with its indentation in `edit`
    values_key: str
    needs_registry: bool = False


_STEPS: dict[Tool, _ToolSteps] = {
    "terraform": _ToolSteps(
        _HELM_EXPORT,
        "remove `chart`, `repository`, `version`, `values`, `reuse_values`, `reset_values`,\n"
        "and every `set`, `set_list`, `set_sensitive` and `set_wo`, including `dynamic` blocks.\n"
        "Keep `name` and `namespace`, and add these lines",
        'chart        = "${{path.module}}/{archive}"\nreuse_values = false\nreset_values = true\n',
        "values",
    ),
    "flux": _ToolSteps(
        _HELM_EXPORT,
        "remove `chart`, `chartRef`, `values` and `valuesFrom`, also from any patches.\n"
        "Keep the names and namespaces, and add an OCIRepository for\n"
        f"oci://{_REGISTRY}/{CHART_NAME} with the tag {_FIRST_VERSION} (see docs/guides/flux.md). Then set",
        f"spec:\n  chartRef:\n    kind: OCIRepository\n    name: {CHART_NAME}\n  upgrade:\n    preserveValues: false\n",
        "  values",
        needs_registry=True,
    ),
    "argocd": _ToolSteps(
        "argocd app manifests {application}",
        "disable automated sync until you have reviewed Argo CD's diff. Then replace the chart's\n"
        "whole source, including `path` and the values, value files and parameters under `helm`, with",
        f"repoURL: {_REGISTRY}\nchart: {CHART_NAME}\ntargetRevision: {_FIRST_VERSION}\n"
        "helm:\n  releaseName: {release}\n",
        "  valuesObject",
        needs_registry=True,
    ),
    "helmfile": _ToolSteps(
        _HELM_EXPORT,
        "remove `chart`, `version`, `values`, `valuesTemplate`, `secrets`, `reuseValues`,\n"
        "`set`, `setString` and `setTemplate`, including any that the release inherits from a template.\n"
        "Keep `name` and `namespace`, and add these lines",
        "chart: ./{archive}\nreuseValues: false\n",
        "values",
    ),
    "kustomize": _ToolSteps(
        "kustomize build --enable-helm {declaring_directory}",
        "replace the chart's entry with the following, and remove the pre-delete hooks (see docs/guides/kustomize.md)",
        f"- name: {CHART_NAME}\n  repo: oci://{_REGISTRY}\n  version: {_FIRST_VERSION}\n"
        "  releaseName: {release}\n  namespace: {namespace}\n",
        "  valuesInline",
        needs_registry=True,
    ),
    "k3s": _ToolSteps(
        _HELM_EXPORT,
        "remove `chart`, `chartContent`, `repo`, `version`, `values`, `valuesContent`,\n"
        "`valuesSecrets`, `set` and any HelmChartConfig, and keep the names and namespaces. Set\n"
        "`failurePolicy`, or the controller will uninstall Consul if the upgrade fails. Add",
        f"spec:\n  chart: oci://{_REGISTRY}/{CHART_NAME}\n  version: {_FIRST_VERSION}\n  failurePolicy: abort\n"
        "  # without any values, Helm reuses the old ones\n  valuesContent: 'global: {{}}'\n",
        "  values",
        needs_registry=True,
    ),
    "umbrella": _ToolSteps(
        _HELM_EXPORT,
        "change these fields of the dependency, remove its values from the parent's values files\n"
        "(except the key that its `condition` reads), delete any copy of the old chart in charts/, and run\n"
        "`helm dependency update`",
        f"repository: file://{{unpacked}}\nversion: {_FIRST_VERSION}\n",
        "",
    ),
    "vendored": _ToolSteps(
        _HELM_EXPORT,
        "stop using the vendored chart, and upgrade with",
        f"helm upgrade {{release}} {_ARCHIVE} --namespace {{namespace}} --reset-values\n",
        "",
    ),
}
# how to change one of the deployments that share a declaration, for the tools that do not use kustomize's patches
_OVERRIDES: dict[Tool, str] = {
    "terraform": "variables or conditions",
    "argocd": "a conditional `templatePatch` or an overlay",
    "helmfile": "a condition on the environment",
    "umbrella": "a copy of the parent chart",
    "vendored": "a command of its own",
}


def format_instructions(plan: AdoptionPlan, values_file: Path, siblings: Sequence[Deployment] = ()) -> str:
    """Return the report that `init --from` prints: kept defaults, omitted values, errors and next steps.

    `siblings` are the other deployments that the same declaration produces.
    """
    defaults = [
        f"{format_path(path)}: {truncate_text(json.dumps(value), 60)}" for path, value in plan.kept_defaults.items()
    ]
    sections = {
        f"Added to {values_file} to keep the defaults of chart {plan.chart_version}": defaults,
        "Set at install time, so keep passing these values. Pods that use them may restart once": [
            *map(_describe_withheld_value, plan.install_time)
        ],
        f"Not carried over. Add these values to {values_file} before you build; put secrets in Kubernetes Secrets": [
            *map(_describe_withheld_value, plan.missing)
        ],
        "Differences from the running chart": plan.notes,
        "The chart will not build until you resolve these errors (`chartgen check` has the details)": [
            error.message for error in plan.errors
        ],
    }
    paragraphs = [f"{title}:\n{_indent_lines(lines)}" for title, lines in sections.items() if lines]
    steps = (f"{number}. {step}" for number, step in enumerate(_iter_next_steps(plan, values_file, siblings), 1))
    return "\n".join([*paragraphs, "Next steps:\n", *steps])


def _describe_withheld_value(value: Unknown) -> str:
    return f"{format_path(value.path) or 'any key'} ({value.span.source}:{value.span.line}): {value.reason}"


def _indent_lines(lines: Sequence[str], margin: int = 2) -> str:
    return indent("".join(f"{line}\n" for line in lines), " " * margin)


def _iter_next_steps(plan: AdoptionPlan, values_file: Path, siblings: Sequence[Deployment]) -> Iterator[str]:
    """Yield the steps to build, preview, push and deploy the compiled chart."""
    directory = values_file.parent
    steps, fields = _STEPS[plan.deployment.tool], _build_template_fields(plan, directory)
    target = "--release {release} --namespace {namespace}".format_map(fields)
    late = "".join(f" --late {key}" for key in plan.late_keys)
    commands = [
        *([f"cd {shlex.quote(str(directory))}"] if directory != Path() else []),
        f"{steps.export.format_map(fields)} > running.yaml",
        f"chartgen build -f {shlex.quote(values_file.name)} --baseline running.yaml {target}{late}",
    ]
    yield f"Build the chart with a baseline, so that unchanged pods do not restart:\n{_indent_lines(commands, 5)}"
    assignments = "".join(f",{format_path(value.path)}=VALUE" for value in plan.install_time)
    preview = f"chartgen diff running.yaml {shlex.quote(_ARCHIVE + assignments)} {target}"
    yield (
        "Preview the upgrade, and continue only if you accept every change. Do not commit running.yaml, which may\n"
        f"   contain secrets:\n{_indent_lines([preview], 5)}"
    )
    if steps.needs_registry:
        yield f"Push the chart to your registry:\n{_indent_lines([f'chartgen push {_ARCHIVE} oci://{_REGISTRY}'], 5)}"
    span, edit = plan.deployment.span, steps.edit.format_map(fields) + _format_install_values(plan, steps)
    instruction = steps.instruction.replace("\n", "\n   ")
    location = f"In {span.source}:{span.line}"
    if siblings:
        yield (
            f"{span.source}:{span.line} also declares these deployments, which must not get this chart's values:\n"
            f"{_indent_lines([*map(describe_deployment, siblings)], 5)}"
            f"   Limit the next edit to {plan.deployment.name} with {_OVERRIDES.get(plan.deployment.tool, 'a patch')}.\n"
            "   Do not remove the release from the shared declaration: that may uninstall it.\n"
        )
        location = "For this deployment only"
    yield f"{location}, {instruction}:\n{indent(edit, ' ' * 5)}"


def _build_template_fields(plan: AdoptionPlan, directory: Path) -> dict[str, str]:
    """Return the release name, namespace and paths to substitute into `_ToolSteps`.

    Commands run in `directory`. Paths in edits are relative to the file that declares the deployment.
    """
    declaring_directory = Path(plan.deployment.span.source).parent
    unpacked = directory / "charts" / CHART_NAME / _FIRST_VERSION
    kind, _, name = plan.deployment.name.partition(" ")[0].partition("/")
    release = shlex.quote(plan.deployment.release or "RELEASE")
    namespace = shlex.quote(plan.deployment.namespace or "NAMESPACE")
    return {
        "application": shlex.quote(name if kind == "Application" and name else "APPLICATION"),
        "release": release,
        "namespace": namespace,
        "helm_get_manifest": format_helm_get("manifest", release, namespace),
        "archive": Path(os.path.relpath(directory / _ARCHIVE, declaring_directory)).as_posix(),
        "unpacked": Path(os.path.relpath(unpacked, declaring_directory)).as_posix(),
        "declaring_directory": shlex.quote(os.path.relpath(declaring_directory, directory)),
    }


def _format_install_values(plan: AdoptionPlan, steps: _ToolSteps) -> str:
    """Return the lines that pass the install-time values, with a placeholder for each."""
    placeholders: Any = {}
    for value in plan.install_time:
        placeholders = tree.replace_value(placeholders, value.path, "VALUE")
    if not placeholders or not steps.values_key:
        return ""
    if plan.deployment.tool == "terraform":
        entries = json.dumps(placeholders, indent=2).replace('"VALUE"', "VALUE").replace('": ', '" = ')
        return f"values = [yamlencode({entries})]\n"
    key = steps.values_key.lstrip()
    text = yaml.safe_dump({key: [placeholders] if plan.deployment.tool == "helmfile" else placeholders})
    return indent(text, steps.values_key.removesuffix(key))
