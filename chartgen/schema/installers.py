"""Finds the values in objects of Argo CD, Flux and k3s and in helmfiles that install a chart, and the command to pass them on."""

import shlex
from collections.abc import Mapping, Sequence
from pathlib import PurePath
from typing import Any, NamedTuple

from chartgen.findings import Hint, running_command
from chartgen.findings.hints import run
from chartgen.secrets.redact import redact_text
from chartgen.values import tree

# commands that take files without -f, and no flags
_WITHOUT_FLAGS = ("diff", "fix", "migrate", "tidy")


class _Input(NamedTuple):
    """A file in a repository, or a command that prints values."""

    file: str = ""
    command: str = ""


class _Values(NamedTuple):
    """The values of an object: files and commands, then flags, each in Helm's order."""

    inputs: Sequence[_Input] = ()
    flags: Sequence[str] = ()


def hint(installer: Mapping[str, Any], file: str) -> Hint:
    """How to run the command with the values of the object in a file; empty for objects that install nothing."""
    kind = installer.get("kind")
    if kind == "Application":
        found = _argo_cd(installer, ("spec",), file)
    elif kind == "ApplicationSet":
        found = _argo_cd(installer, ("spec", "template", "spec"), file)
    elif kind == "HelmRelease":
        found = _flux(installer, file)
    elif kind in ("HelmChart", "HelmChartConfig"):
        found = _Values(_printed(installer, ("spec", "valuesContent"), file))
    else:
        return Hint()
    if not any(found):
        return Hint("the object has no values: it installs the chart with its defaults")
    return _command(found, "pass the values of the object: ")


def helmfile_hint(helmfile: Mapping[str, Any], file: str) -> Hint:
    """How to get the values of Consul's release from a helmfile. `helmfile write-values` leaves out what `set` has."""
    releases = [_map(release) for release in _list(helmfile.get("releases"))]
    release = next((release for release in releases if "consul" in str(release.get("chart"))), {})
    flags = [_set_flag(_map(item)) for item in _list(release.get("set"))]
    if flags and not release.get("values") and not release.get("secrets"):
        return _command(_Values(flags=flags), "pass the values of the release: ")
    also = f", except for {' '.join(flags)}" if flags else ""
    return run(f"helmfile --file {file} write-values", "name the values of the release: ").but(f" writes them{also}")


def is_kustomization(data: Mapping[str, Any], file: str) -> bool:
    """Return whether a file is kustomize's, which needs neither `apiVersion` nor `kind`."""
    is_named = PurePath(file).name in ("kustomization.yaml", "kustomization.yml", "Kustomization")
    return is_named or "helmCharts" in data or str(data.get("apiVersion")).startswith("kustomize.config.k8s.io/")


def suggest_kustomization_values(kustomization: Mapping[str, Any], file: str) -> Hint:
    """Return the command that passes on the values of the Consul chart in a kustomization's `helmCharts`."""
    directory = "/".join(PurePath(file).as_posix().split("/")[:-1])
    for number, chart in enumerate(map(_map, _list(kustomization.get("helmCharts")))):
        first, more = (
            [_in_repository(str(name), directory) for name in names if name]
            for names in ([chart.get("valuesFile")], _list(chart.get("additionalValuesFiles")))
        )
        inputs = [*first, *_printed(kustomization, ("helmCharts", number, "valuesInline"), shlex.quote(file)), *more]
        if inputs and chart.get("name") == "consul":
            return _command(_Values(inputs), "pass the values of its Consul chart: ")
    return Hint("Consul's values go in valuesFile or valuesInline under helmCharts; this kustomization has none")


def _set_flag(item: Mapping[str, Any]) -> str:
    flag, value = "--set", _text(item.get("value"))
    if "file" in item:
        flag, value = "--set-file", str(item["file"])
    elif "values" in item:
        value = f"{{{','.join(map(_text, _list(item['values'])))}}}"
    assignment = f"{item.get('name')}={value}"
    return f"{flag} {shlex.quote(assignment if flag == '--set-file' else redact_text(assignment))}"


def _text(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def _command(found: _Values, before: str) -> Hint:
    """The command line, for a shell such as bash, after some text."""
    commands = [given.command for given in found.inputs if given.command]
    name = running_command.name()
    if name in _WITHOUT_FLAGS:
        if commands:
            return running_command.piped(commands[-1], before=before)
        if found.inputs:
            return run(f"chartgen {name} {shlex.join(given.file for given in found.inputs)}", before)
        name = "check"
    is_piped = len(commands) == 1
    words = ["chartgen", name]
    for given in found.inputs:
        words += ["-f", shlex.quote(given.file) if given.file else "-" if is_piped else f"<({given.command})"]
    return run((f"{commands[0]} | " if is_piped else "") + " ".join([*words, *found.flags]), before)


def _argo_cd(installer: Mapping[str, Any], spec: tuple[str, ...], file: str) -> _Values:
    """The values of an Application. Among several sources, the one with Consul's chart counts."""
    sources = _list(tree.at(installer, (*spec, "sources")))
    places: list[tuple[str | int, ...]] = [(*spec, "sources", number) for number in range(len(sources))]

    def priority(place: Sequence[str | int]) -> tuple[bool, bool]:
        source = _map(tree.at(installer, place))
        return "consul" in f"{source.get('chart')} {source.get('path')}", bool(source.get("helm"))

    place = max(places, key=priority, default=(*spec, "source"))
    helm = _map(tree.at(installer, (*place, "helm")))
    folder = str(tree.at(installer, (*place, "path")) or "")
    files = [_in_repository(str(name), folder) for name in _list(helm.get("valueFiles"))]
    # Argo CD ignores the text if there is an object
    own = "valuesObject" if helm.get("valuesObject") else "values"
    flags = []
    for parameter in map(_map, _list(helm.get("parameters"))):
        assignment = shlex.quote(f"{parameter.get('name')}={parameter.get('value', '')}")
        flags.append(f"--set{'-string' if parameter.get('forceString') else ''} {assignment}")
    return _Values([*files, *_printed(installer, (*place, "helm", own), file)], flags)


def _in_repository(name: str, folder: str) -> _Input:
    """The path of a values file in its repository, or the download of an address.

    `$name/` is the top of the repository of another source.
    """
    if "://" in name:
        return _Input(command=f"curl -fsSL {shlex.quote(name)}")
    if name.startswith("$"):
        return _Input(name.partition("/")[2])
    return _Input(name if not folder or name.startswith("/") else f"{folder}/{name}")


def _flux(installer: Mapping[str, Any], file: str) -> _Values:
    """The values of a HelmRelease: those from objects in the cluster, then its own."""
    namespace = tree.at(installer, ("metadata", "namespace"))
    where = f" --namespace {shlex.quote(str(namespace))}" if namespace else ""
    commands = []
    for origin in map(_map, _list(tree.at(installer, ("spec", "valuesFrom")))):
        kind, decoded = ("secret", " | base64 --decode") if origin.get("kind") == "Secret" else ("configmap", "")
        key = str(origin.get("valuesKey", "values.yaml")).replace(".", "\\.")
        name, field = shlex.quote(str(origin.get("name"))), shlex.quote(f"{{.data.{key}}}")
        commands.append(_Input(command=f"kubectl get {kind} {name}{where} -o jsonpath={field}{decoded}"))
    return _Values([*commands, *_printed(installer, ("spec", "values"), file)])


def _printed(installer: Mapping[str, Any], path: Sequence[str | int], file: str) -> list[_Input]:
    """The command that prints the values at a path; nothing if there are none."""
    if not tree.at(installer, path):
        return []
    name = "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in path)
    # there are two programs called yq, and one of them needs -r to print text without quotes
    return [_Input(command=f"yq -r '{name}' {file}")]


def _map(node: Any) -> Mapping[str, Any]:
    return node if isinstance(node, Mapping) else {}


def _list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []
