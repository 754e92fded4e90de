"""Hints that extract values from Argo CD, Flux and k3s objects, helmfiles and kustomizations for chartgen."""

import shlex
from collections.abc import Mapping, Sequence
from pathlib import PurePath
from typing import Any, NamedTuple

from chartgen.findings import Hint, running_command
from chartgen.findings.hints import suggest_command
from chartgen.secrets.redact import redact_text
from chartgen.values import tree

# commands that take files without -f, and no flags
_COMMANDS_WITHOUT_FLAGS = ("diff", "fix", "migrate", "tidy")


class _ValuesOrigin(NamedTuple):
    """A file in a repository, or a command that prints values."""

    file: str = ""
    command: str = ""


class _InstallerValues(NamedTuple):
    """The values that an installer passes to Helm: files and commands, then flags, each in Helm's order."""

    inputs: Sequence[_ValuesOrigin] = ()
    flags: Sequence[str] = ()


def suggest_installer_values(installer: Mapping[str, Any], file: str) -> Hint:
    """Return a hint that reruns the command with an object's values; empty if the object installs no chart."""
    kind = installer.get("kind")
    if kind == "Application":
        values = _extract_argo_cd_values(installer, ("spec",), file)
    elif kind == "ApplicationSet":
        values = _extract_argo_cd_values(installer, ("spec", "template", "spec"), file)
    elif kind == "HelmRelease":
        values = _extract_flux_values(installer, file)
    elif kind in ("HelmChart", "HelmChartConfig"):
        values = _InstallerValues(_build_yq_inputs(installer, ("spec", "valuesContent"), file))
    else:
        return Hint()
    if not any(values):
        return Hint("the object sets no values, so it installs the chart with its defaults")
    return _build_command_hint(values, "pass the object's values instead: ")


def suggest_helmfile_values(helmfile: Mapping[str, Any], file: str) -> Hint:
    """Return a hint for extracting the Consul release's values. `helmfile write-values` omits the `set` entries."""
    releases = [_as_map(release) for release in _as_list(helmfile.get("releases"))]
    release = next((release for release in releases if "consul" in str(release.get("chart"))), {})
    flags = [_format_set_flag(_as_map(item)) for item in _as_list(release.get("set"))]
    if flags and not release.get("values") and not release.get("secrets"):
        return _build_command_hint(_InstallerValues(flags=flags), "pass the release's values instead: ")
    extra_flags = f" together with {' '.join(flags)}" if flags else ""
    return suggest_command(
        f"helmfile --file {file} write-values",
        f"write the release's values to a file, then pass that file{extra_flags}: ",
    )


def is_kustomization(data: Mapping[str, Any], file: str) -> bool:
    """Return whether a file is kustomize's, which needs neither `apiVersion` nor `kind`."""
    is_named = PurePath(file).name in ("kustomization.yaml", "kustomization.yml", "Kustomization")
    return is_named or "helmCharts" in data or str(data.get("apiVersion")).startswith("kustomize.config.k8s.io/")


def suggest_kustomization_values(kustomization: Mapping[str, Any], file: str) -> Hint:
    """Return the command that passes on the values of the Consul chart in a kustomization's `helmCharts`."""
    directory = "/".join(PurePath(file).as_posix().split("/")[:-1])
    for number, chart in enumerate(map(_as_map, _as_list(kustomization.get("helmCharts")))):
        main_files, additional_files = (
            [_resolve_values_file(str(name), directory) for name in names if name]
            for names in ([chart.get("valuesFile")], _as_list(chart.get("additionalValuesFiles")))
        )
        inputs = [
            *main_files,
            *_build_yq_inputs(kustomization, ("helmCharts", number, "valuesInline"), shlex.quote(file)),
            *additional_files,
        ]
        if inputs and chart.get("name") == "consul":
            return _build_command_hint(_InstallerValues(inputs), "pass the Consul chart's values instead: ")
    return Hint("this kustomization sets no Consul values in valuesFile or valuesInline under helmCharts")


def _format_set_flag(item: Mapping[str, Any]) -> str:
    flag, value = "--set", _format_flag_value(item.get("value"))
    if "file" in item:
        flag, value = "--set-file", str(item["file"])
    elif "values" in item:
        value = f"{{{','.join(map(_format_flag_value, _as_list(item['values'])))}}}"
    assignment = f"{item.get('name')}={value}"
    return f"{flag} {shlex.quote(assignment if flag == '--set-file' else redact_text(assignment))}"


def _format_flag_value(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def _build_command_hint(values: _InstallerValues, before: str) -> Hint:
    """Build a hint with a bash command line that passes the values, preceded by the text `before`."""
    commands = [values_input.command for values_input in values.inputs if values_input.command]
    name = running_command.get_command_name()
    if name in _COMMANDS_WITHOUT_FLAGS:
        if commands:
            return running_command.suggest_pipe(commands[-1], prefix=before)
        if values.inputs:
            return suggest_command(
                f"chartgen {name} {shlex.join(values_input.file for values_input in values.inputs)}", before
            )
        name = "check"
    is_piped = len(commands) == 1
    words = ["chartgen", name]
    for values_input in values.inputs:
        words += [
            "-f",
            shlex.quote(values_input.file) if values_input.file else "-" if is_piped else f"<({values_input.command})",
        ]
    return suggest_command((f"{commands[0]} | " if is_piped else "") + " ".join([*words, *values.flags]), before)


def _extract_argo_cd_values(installer: Mapping[str, Any], spec: tuple[str, ...], file: str) -> _InstallerValues:
    """Return an Application's values. With multiple sources, prefer the source of the Consul chart."""
    sources = _as_list(tree.get_value(installer, (*spec, "sources")))
    source_paths: list[tuple[str | int, ...]] = [(*spec, "sources", number) for number in range(len(sources))]

    def rank_source(source_path: Sequence[str | int]) -> tuple[bool, bool]:
        source = _as_map(tree.get_value(installer, source_path))
        return "consul" in f"{source.get('chart')} {source.get('path')}", bool(source.get("helm"))

    source_path = max(source_paths, key=rank_source, default=(*spec, "source"))
    helm = _as_map(tree.get_value(installer, (*source_path, "helm")))
    directory = str(tree.get_value(installer, (*source_path, "path")) or "")
    files = [_resolve_values_file(str(name), directory) for name in _as_list(helm.get("valueFiles"))]
    # Argo CD ignores `values` if `valuesObject` is set
    inline_key = "valuesObject" if helm.get("valuesObject") else "values"
    flags = []
    for parameter in map(_as_map, _as_list(helm.get("parameters"))):
        assignment = shlex.quote(f"{parameter.get('name')}={parameter.get('value', '')}")
        flags.append(f"--set{'-string' if parameter.get('forceString') else ''} {assignment}")
    return _InstallerValues([*files, *_build_yq_inputs(installer, (*source_path, "helm", inline_key), file)], flags)


def _resolve_values_file(name: str, directory: str) -> _ValuesOrigin:
    """Return a values file's path in its repository, or the command that downloads it if it is a URL.

    `$name/` refers to the repository root of another source.
    """
    if "://" in name:
        return _ValuesOrigin(command=f"curl -fsSL {shlex.quote(name)}")
    if name.startswith("$"):
        return _ValuesOrigin(name.partition("/")[2])
    return _ValuesOrigin(name if not directory or name.startswith("/") else f"{directory}/{name}")


def _extract_flux_values(installer: Mapping[str, Any], file: str) -> _InstallerValues:
    """Return a HelmRelease's `valuesFrom` entries, followed by its inline `values`."""
    namespace = tree.get_value(installer, ("metadata", "namespace"))
    namespace_flag = f" --namespace {shlex.quote(str(namespace))}" if namespace else ""
    commands = []
    for origin in map(_as_map, _as_list(tree.get_value(installer, ("spec", "valuesFrom")))):
        kind, decode_pipe = ("secret", " | base64 --decode") if origin.get("kind") == "Secret" else ("configmap", "")
        key = str(origin.get("valuesKey", "values.yaml")).replace(".", "\\.")
        name, field = shlex.quote(str(origin.get("name"))), shlex.quote(f"{{.data.{key}}}")
        commands.append(
            _ValuesOrigin(command=f"kubectl get {kind} {name}{namespace_flag} -o jsonpath={field}{decode_pipe}")
        )
    return _InstallerValues([*commands, *_build_yq_inputs(installer, ("spec", "values"), file)])


def _build_yq_inputs(installer: Mapping[str, Any], path: Sequence[str | int], file: str) -> list[_ValuesOrigin]:
    """Return a list with the yq command that prints the values at a path, or an empty list if there are none."""
    if not tree.get_value(installer, path):
        return []
    name = "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in path)
    # there are two programs called yq, and one of them needs -r to print strings without quotes
    return [_ValuesOrigin(command=f"yq -r '{name}' {file}")]


def _as_map(node: Any) -> Mapping[str, Any]:
    return node if isinstance(node, Mapping) else {}


def _as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []
