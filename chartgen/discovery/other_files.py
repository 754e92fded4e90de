"""Detection of inputs that are not Consul values: other charts' values, Kubernetes objects and encrypted files."""

import shlex
from collections.abc import Mapping, Sequence
from pathlib import PurePath
from typing import Any

from chartgen import bundle, schema
from chartgen.discovery import classify, installers
from chartgen.discovery.declarations import KUSTOMIZATION_NAMES
from chartgen.findings import Finding, Hint, running_command
from chartgen.findings.hints import suggest_command
from chartgen.schema import removed
from chartgen.values.source import Source

# the keys of other charts and files (`schema/_other_charts.yaml`)
_OTHER_CHARTS = bundle.load_table("other_charts")
# keys that every chart has
_UNIVERSAL_KEYS = frozenset(("global", "nameOverride", "fullnameOverride"))
# these commands accept a directory, but neither chartgen.yaml nor a patch as an argument
_EDITING_COMMANDS = ("fix", "migrate", "tidy")


def summarize_wrong_file(
    findings: Sequence[Finding], user: Mapping[str, Any], sources: Sequence[Source] = ()
) -> list[Finding]:
    """Replace schema findings that share a root cause with a finding about that cause.

    For example, the values may belong to another chart or to a parent chart. Commands in hints include the file name if
    there is only one file.
    """
    files = [source.name for source in sources if not source.name.startswith(("--", "<"))]
    name = files[0] if len(files) == 1 else "FILE"
    file = shlex.quote(name)
    # the name of a file that embeds the values says nothing about them
    own_name = "FILE" if any(source.is_embedded for source in sources) else name
    if (wrong_file := _detect_kustomization(user, own_name) or _detect_non_values_file(user, name)) is not None:
        return [wrong_file]
    if subchart_keys := classify.classify_values(user).subchart_keys:
        # in a file, the other keys belong to other charts; flags are all for this one
        other_findings = [
            finding for finding in findings if not files and finding.path and finding.path[0] not in subchart_keys
        ]
        return [
            *(_report_parent_chart((key,), user[key], user.get("global"), file) for key in subchart_keys),
            *other_findings,
        ]
    if outer_key := classify.find_intermediate_chart_key(user):
        return [_report_parent_chart((outer_key, "consul"), user[outer_key]["consul"], user.get("global"), file)]
    unknown_keys = [
        str(finding.path[0]) for finding in findings if finding.code == "unknown-key" and len(finding.path) == 1
    ]
    consul_keys = [key for key in user if key in _get_consul_keys() or removed.find_removal((key,))]
    for key in unknown_keys:
        section = user[key] if isinstance(user[key], Mapping) else {}
        known_keys = [name for name in section if name in _get_consul_keys() | _UNIVERSAL_KEYS]
        chart = _identify_chart([name for name in section if name not in known_keys], known_keys)
        if chart and not consul_keys and "consul" in key.lower():
            return [_report_other_chart(*chart, prefix=(key,))]
    chart = _identify_chart(unknown_keys, consul_keys)
    if chart is None and len(unknown_keys) > 2 and classify.classify_values(user, chosen=True).verdict == "other":
        chart = ("another chart", unknown_keys)
    return [_report_other_chart(*chart)] if chart else list(findings)


def _detect_kustomization(user: Mapping[str, Any], name: str) -> Finding | None:
    """Return the finding for a kustomization that was passed as a values file."""
    if not user or user.keys() & _get_consul_keys() or not _is_kustomization(user, name):
        return None
    code = "object-as-values" if "kind" in user and "apiVersion" in user else "file-without-values"
    path = ("helmCharts" if "helmCharts" in user else next(iter(user)),)
    return Finding(
        code, "this is a kustomization, not a values file", path=path, hint=_suggest_command_for_deployment_file(name)
    )


def _is_kustomization(data: Mapping[str, Any], name: str) -> bool:
    """Return whether a file is a kustomization, judging by its name, `helmCharts` or `apiVersion`."""
    is_named = PurePath(name).name in KUSTOMIZATION_NAMES
    return is_named or "helmCharts" in data or str(data.get("apiVersion")).startswith("kustomize.config.k8s.io/")


def _suggest_command_for_deployment_file(name: str) -> Hint:
    """Return the hint for a deployment tool's file that was passed as a values file."""
    if running_command.get_command_name() in ("check", *_EDITING_COMMANDS):
        return suggest_command("chartgen check .", "list and check the repository's releases of the Consul chart: ")
    if running_command.get_command_name() == "diff":
        return installers.suggest_rendered_manifests()
    command = f"chartgen init --from {shlex.quote(name)} consul-chart/values.yaml"
    return suggest_command(command, "extract the Consul chart's values first: ")


def _detect_non_values_file(user: Mapping[str, Any], name: str) -> Finding | None:
    """Return the finding for another program's file, a Kubernetes object, or SOPS-encrypted values."""
    file = shlex.quote(name)
    kind = str(user.get("kind", ""))
    if kind and "apiVersion" in user:
        message, hint = (
            f"this is a Kubernetes object ({kind}), not a values file",
            _suggest_command_for_deployment_file(name) if kind in installers.INSTALLER_KINDS else Hint(),
        )
        return Finding("object-as-values", message, path=("kind",), found=kind, hint=hint)
    if isinstance(user.get("sops"), Mapping) and "mac" in user["sops"]:
        message, expected = "the values are encrypted with SOPS", "decrypted values"
        hint = running_command.suggest_pipe(f"sops --decrypt {file}", file, "decrypt the values first: ")
        return Finding("encrypted-values", message, path=("sops",), expected=expected, hint=hint)
    for key, row in _OTHER_CHARTS["contents"].items():
        if key in user and not user.keys() & schema.load_defaults().keys():
            message, hint = f"this is {row['description']}, not a values file", row["hint"]
            if not hint:
                hint = _suggest_command_for_deployment_file(name)
            elif (command := running_command.get_command_name()) in _EDITING_COMMANDS:
                directory = shlex.quote(PurePath(name).parent.as_posix())
                hint = suggest_command(f"chartgen {command} {directory}", "pass values files or their directory: ")
            return Finding("file-without-values", message, path=(key,), hint=hint)
    return None


def _get_consul_keys() -> set[str]:
    """Return the Consul chart's top-level keys, except for keys that every chart has."""
    return set(schema.load_defaults()) - _UNIVERSAL_KEYS


def _identify_chart(unknown_keys: Sequence[str], consul_keys: Sequence[str]) -> tuple[str, list[str]] | None:
    """Return the chart that the unknown keys belong to and the matching keys, or None if that is unclear."""
    keys_by_chart = {
        chart: [key for key in unknown_keys if key in keys] for chart, keys in _OTHER_CHARTS["charts"].items()
    }
    chart = max(keys_by_chart, key=lambda chart: len(keys_by_chart[chart]))
    keys = keys_by_chart[chart] + [key for key in unknown_keys if key in _OTHER_CHARTS["common"]]
    if len(keys) <= max(1, len(consul_keys)):
        return None
    return (chart if keys_by_chart[chart] else "another chart", keys)


def _report_other_chart(chart: str, keys: Sequence[str], prefix: tuple[str, ...] = ()) -> Finding:
    message, found = f"these look like values for {chart}, not for HashiCorp's Consul chart", ", ".join(keys[:6])
    return Finding("values-of-another-chart", message, path=(*prefix, keys[0]), found=found + ", …" * (len(keys) > 6))


def _report_parent_chart(path: tuple[str, ...], values: Mapping[str, Any], parent_global: Any, file: str) -> Finding:
    """Return the finding for values nested under a parent chart's key, with a yq command that extracts the values."""
    key, yq_expression = ".".join(path), "." + "".join(f'["{part}"]' for part in path)
    if "enabled" in values:
        # `enabled` is the parent chart's condition for the dependency
        yq_expression = f"{yq_expression} | del(.enabled)"
    if inherited := filter_known_globals(parent_global):
        # Helm passes globals to subcharts, and the parent's take precedence
        yq_expression = (
            f'({yq_expression}) * {{"global": {{{", ".join(f"{name}: .global.{name}" for name in inherited)}}}}}'
        )
    message, found = f"the values are nested under {key}, as in a parent chart", ", ".join([*values][:6])
    hint = running_command.suggest_pipe(f"yq {shlex.quote(yq_expression)} {file}", file, "pass only that section: ")
    return Finding("values-of-a-parent-chart", message, path=path, found=f"{found} under {key}", hint=hint)


def filter_known_globals(parent_global: Any) -> dict[str, Any]:
    """Return the entries of a parent chart's `global` that the Consul chart also reads."""
    global_values = parent_global if isinstance(parent_global, Mapping) else {}
    return {key: value for key, value in global_values.items() if key in schema.load_defaults()["global"]}
